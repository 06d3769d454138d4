//! A rule as a sentence: when, if, then.

use domain::automation::{Condition, Step, Timing, Trigger};
use domain::document::automation::Automation;
use domain::queue::Day;
use jiff::civil::{Date, Time};
use yew::prelude::*;

use super::choices::Names;
use crate::i18n::Texts;
use crate::state::time;

fn clock(at: Time) -> String {
    time::time(Date::ZERO.to_datetime(at))
}

fn host(url: &str) -> Option<String> {
    url::Url::parse(url).ok()?.host_str().map(str::to_owned)
}

fn trigger(when: &Trigger, texts: &'static Texts) -> String {
    let t = texts.automations;
    match when {
        Trigger::Feed { url, .. } => match host(url) {
            Some(host) => t.when_feed_at(&host),
            None => t.when_feed().to_owned(),
        },
        Trigger::Trend => t.when_trend().to_owned(),
        Trigger::Schedule { time, days, month_day, .. } => {
            let names = Day::ALL.iter().zip(texts.time.weekdays()).filter(|(day, _)| days.contains(day));
            let names = names.map(|(_, name)| name).collect::<Vec<_>>().join(", ");
            let on = match month_day {
                Some(day) => t.on_month_day(day),
                None if names.is_empty() => t.on_any_day().to_owned(),
                None => t.on_weekdays(&names),
            };
            t.when_schedule(&clock(*time), &on)
        }
        Trigger::EmptySlot { hours } => t.when_empty_slot(hours),
        Trigger::PostApproved => t.when_post_approved().to_owned(),
        Trigger::PostPublished => t.when_post_published().to_owned(),
        Trigger::PostFailed => t.when_post_failed().to_owned(),
        Trigger::Engagement { above } => t.when_engagement(above),
        Trigger::Message { category: None } => t.when_message().to_owned(),
        Trigger::Message { category: Some(category) } => t.when_sorted_message(texts.sorting.category(*category)),
        Trigger::Webhook { .. } => t.when_webhook().to_owned(),
    }
}

fn condition(condition: &Condition, names: &Names, texts: &'static Texts) -> String {
    let t = texts.automations;
    let list = |any: &[String]| {
        let words = any.iter().filter(|word| !word.trim().is_empty()).map(|word| t.quoted(word.trim()));
        words.collect::<Vec<_>>().join(t.or())
    };
    match condition {
        Condition::Words { any } => t.if_words(&list(any)),
        Condition::WithoutWords { any } => t.if_without_words(&list(any)),
        Condition::Language { language } => {
            let name = crate::platform::language_names(texts.language.code())(language.as_str());
            t.if_language(&name)
        }
        Condition::Label { label } => t.if_label(label),
        Condition::Network { network } => t.if_network(network.name()),
        Condition::Audience { audience } => {
            let name = Names::find(&names.audiences, audience);
            t.if_audience(name)
        }
        Condition::Age { hours } => t.if_age(hours),
        Condition::Hours { from, to, .. } => {
            let (from, to) = (clock(*from), clock(*to));
            t.if_hours(&from, &to)
        }
    }
}

fn step(step: &Step, names: &Names, texts: &'static Texts) -> String {
    let t = texts.automations;
    match step {
        Step::Notify { .. } => t.then_notify().to_owned(),
        Step::SaveIdea => t.then_save_idea().to_owned(),
        Step::Draft { .. } => t.then_draft().to_owned(),
        Step::DraftWithAssistant { .. } => t.then_draft_with_assistant().to_owned(),
        Step::Recycle { label, .. } => t.then_recycle(label),
        Step::FollowUp { .. } => t.then_follow_up().to_owned(),
        Step::Repost => texts.reposts.then().to_owned(),
        Step::PlanWeek => texts.week_plan.then().to_owned(),
        Step::Adapt => t.then_adapt().to_owned(),
        Step::AddCard { .. } => t.then_add_card().to_owned(),
        Step::Label { label } => t.then_label(label),
        Step::Assign { to: None } => t.then_assign_me().to_owned(),
        Step::Assign { to: Some(person) } => t.then_assign(Names::find(&names.people, person)),
        Step::Hide => t.then_hide().to_owned(),
        Step::AskApproval { chain: None } => t.then_ask_me().to_owned(),
        Step::AskApproval { chain: Some(chain) } => {
            let name = Names::find(&names.chains, chain);
            t.then_ask_chain(name)
        }
        Step::Schedule { timing: Timing::Queue } => t.then_queue().to_owned(),
        Step::Schedule { timing: Timing::BestTime } => t.then_best_time().to_owned(),
        Step::Schedule { timing: Timing::Soon } => t.then_soon().to_owned(),
        Step::Wait { minutes } => {
            let span = texts.time.span(i64::from(*minutes) * 60);
            t.then_wait(&span)
        }
        Step::EmailReport { to, .. } if to.is_empty() => t.then_save_report().to_owned(),
        Step::EmailReport { to, .. } => {
            let people = to.iter().map(|person| Names::find(&names.people, person)).collect::<Vec<_>>().join(", ");
            t.then_email_report(&people)
        }
        Step::RunPlugin { plugin, .. } => {
            t.root().catalogue.then_run(names.plugin(plugin).map_or(plugin, |it| &it.name))
        }
        Step::CallWebhook { url, .. } => match host(url) {
            Some(host) => t.then_webhook_at(&host),
            None => t.then_webhook().to_owned(),
        },
    }
}

pub fn sentence(rule: &Automation, names: &Names, texts: &'static Texts) -> Html {
    let t = texts.automations;
    let conditions: Vec<String> = rule.conditions.iter().map(|one| condition(one, names, texts)).collect();
    let mut steps: Vec<String> = rule.steps.iter().map(|one| step(one, names, texts)).collect();
    let last = steps.pop().unwrap_or_else(|| "…".to_owned());
    let and = t.and();
    let steps = if steps.is_empty() { last } else { format!("{}{and}{last}", steps.join(", ")) };
    html! {
        <p class="rule-sentence">
            <b>{ t.sentence_when() }</b>{ format!(" {}, ", trigger(&rule.when, texts)) }
            if !conditions.is_empty() { <b>{ t.sentence_if() }</b>{ format!(" {}, ", conditions.join(and)) } }
            <b>{ t.sentence_then() }</b>{ format!(" {steps}.") }
        </p>
    }
}
