//! One rule in the list.

use contract::automations::{
    AutomationView, CheckAutomation, CreateAutomationWebhook, DeleteAutomation, ExportAutomation, FloodChoice,
    SaveAutomation, SetAutomationLevel, SignOffAutomation, Trouble,
};
use contract::personas::PersonaView;
use domain::automation::{Level, Trigger};
use domain::document::Body as _;
use domain::document::automation::Automation;
use domain::id::DocumentId;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::Open;
use super::choices::Names;
use super::problems::{Problems, use_new_queue};
use super::sentence::sentence;
use crate::backend::{call, use_action};
use crate::components::{Button, Dot, Glyph, Icon, Look, Menu, MenuItem, Notice, NoticeTone};
use crate::frame::context::{Clock, Toaster, use_frame, use_program};
use crate::i18n::AutomationsTexts;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub rule: AutomationView,
    pub persona: Option<PersonaView>,
    pub names: Names,
    pub may: bool,
    pub current: bool,
    pub onopen: Callback<Open>,
    pub onfocus: Callback<DocumentId>,
}

pub fn card_id(rule: DocumentId) -> String {
    format!("automation-{rule}")
}

pub fn delete(rule: &AutomationView, toaster: &Toaster, t: AutomationsTexts) {
    let name = &rule.text.name;
    toaster.run(DeleteAutomation { automation: rule.id }, t.deleted(name));
}

/// Where the rule runs, and when it last looked.
fn status(rule: &AutomationView, is_sample: bool, clock: &Clock) -> String {
    let t = clock.texts.automations;
    if !rule.text.enabled {
        return t.switched_off().to_owned();
    }
    if is_sample {
        return t.sample_rule().to_owned();
    }
    if !rule.runs_here {
        let owner = &rule.owner;
        return t.runs_elsewhere(owner);
    }
    let last = rule.last_check.map(|at| t.checked(&clock.moment(at)));
    let next = rule.next_check.map(|at| t.next_check(&clock.moment(at)));
    let last = last.unwrap_or_else(|| t.not_checked_yet().to_owned());
    std::iter::once(last).chain(next).collect::<Vec<_>>().join(", ")
}

#[component]
pub fn RuleCard(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let is_sample = use_program().sample;
    let action = use_action();
    let (t, rule, id) = (texts.automations, &props.rule, props.rule.id);
    let name = &rule.text.name;
    let (onqueue, queue_dialog) = use_new_queue();
    let onlevel = {
        let (toaster, persona) = (toaster.clone(), rule.text.persona);
        Callback::from(move |level: Level| {
            if let Some(persona) = persona {
                toaster.run(SetAutomationLevel { persona, level }, t.promise(level));
            }
        })
    };
    let take_feed = match &rule.trouble {
        Some(Trouble::Check { feed: Some(url), .. }) if props.may => {
            let when = Trigger::Feed { url: url.clone(), own: rule.text.when.is_own() };
            let save = SaveAutomation { automation: Some(id), text: Automation { when, ..rule.text.clone() } };
            let (toaster, said) = (toaster.clone(), t.feed_changed());
            Some(Callback::from(move |_: MouseEvent| toaster.run(save.clone(), said)))
        }
        _ => None,
    };
    let toggle = {
        let (toaster, onopen) = (toaster.clone(), props.onopen.clone());
        let text = Automation { enabled: !rule.text.enabled, ..rule.text.clone() };
        let said = if text.enabled { t.switched_on_notice(name) } else { t.switched_off_notice(name) };
        move |_: MouseEvent| match text.clone().checked() {
            Ok(text) => toaster.run(SaveAutomation { automation: Some(id), text }, said.clone()),
            Err(error) => {
                toaster.say(super::form::explain(&error, texts));
                onopen.emit(Open::Editor(Some(id), Box::new(text.clone())));
            }
        }
    };
    let check = {
        let (toaster, action) = (toaster.clone(), action.clone());
        Callback::from(move |flood: FloodChoice| {
            let toaster = toaster.clone();
            action.spawn(async move {
                if let Err(error) = call(CheckAutomation { automation: id, flood }).await {
                    toaster.fail(&error);
                }
            });
        })
    };
    let open = |what: Open| {
        let onopen = props.onopen.clone();
        move || onopen.emit(what.clone())
    };
    let export = {
        let toaster = toaster.clone();
        move || {
            let toaster = toaster.clone();
            spawn_local(async move {
                match call(ExportAutomation { automation: id }).await {
                    Ok(file) => toaster.say(t.saved_as(&file.path)),
                    Err(error) => toaster.fail(&error),
                }
            });
        }
    };
    let mut items = vec![
        MenuItem::new(t.dry_run(), open(Open::DryRun(id))).icon(Icon::Eye),
        MenuItem::new(t.run_log(), open(Open::Log(id))).icon(Icon::Clock),
        MenuItem::new(t.export_as_a_recipe(), export).icon(Icon::Download),
    ];
    if props.may && props.names.in_team && matches!(rule.text.when, Trigger::Webhook { .. }) {
        let (toaster, onopen) = (toaster.clone(), props.onopen.clone());
        let create = move || {
            let (toaster, onopen) = (toaster.clone(), onopen.clone());
            spawn_local(async move {
                match call(CreateAutomationWebhook { automation: id }).await {
                    Ok(created) => onopen.emit(Open::Webhook(created.url)),
                    Err(error) => toaster.fail(&error),
                }
            });
        };
        items.push(MenuItem::new(t.new_webhook_url(), create).icon(Icon::Key));
    }
    if props.may && rule.sign_off.is_some() {
        let (toaster, end) = (toaster.clone(), SignOffAutomation { automation: id, version: None, model_words: false });
        let run = move || toaster.run(end.clone(), t.autopilot_ended());
        items.push(MenuItem::new(t.end_autopilot(), run).icon(Icon::Hold));
    }
    if props.may {
        let rule = rule.clone();
        items.push(MenuItem::new(texts.frame.delete(), move || delete(&rule, &toaster, t)).icon(Icon::Trash).danger());
    }
    let is_blocked = rule.problems.iter().any(|problem| problem.blocks);
    let actions = html! {
        if let Some(onclick) = take_feed {
            <Button {onclick}>{ t.use_this_feed() }</Button>
        } else if props.may && matches!(rule.trouble, Some(Trouble::Flood { .. })) {
            <Button busy={action.is_busy()} onclick={check.reform(|_: MouseEvent| FloodChoice::Skip)}>{ t.skip_them() }</Button>
            <Button busy={action.is_busy()} onclick={check.reform(|_: MouseEvent| FloodChoice::Run)}>{ t.run_the_rule() }</Button>
        }
    };
    let on_autopilot = rule.level == Level::Autopilot && rule.text.schedules();
    let edit = Open::Editor(Some(id), Box::new(rule.text.clone()));
    html! {
        <li id={card_id(id)} class={classes!("card", "rule", props.current.then_some("on"))} tabindex="-1" onfocusin={props.onfocus.reform(move |_: FocusEvent| id)}>
            <div class="row">
                <h3 class="cut" title={name.clone()}><bdi>{ name }</bdi></h3>
                if let Some(view) = &props.persona {
                    <span class="row sm muted rule-persona"><Dot color={view.persona.text.color} /><bdi class="cut">{ &view.persona.text.name }</bdi></span>
                }
                <span class="tag" title={t.promise(rule.level)}>{ t.level(rule.level) }</span>
                <span class="grow"></span>
                <button type="button" role="switch" class="switch" aria-checked={if rule.text.enabled { "true" } else { "false" }}
                    aria-label={name.clone()} disabled={!props.may} onclick={toggle}><span></span></button>
            </div>
            { sentence(&rule.text, &props.names, texts) }
            if let Some(trouble) = rule.trouble.as_ref().filter(|trouble| !(is_blocked && matches!(trouble, Trouble::Runs { .. }))) {
                <Notice tone={NoticeTone::Warn} {actions}>{ t.trouble(trouble) }</Notice>
            }
            if !rule.problems.is_empty() { <Problems rule={rule.text.clone()} problems={rule.problems.clone()} {onlevel} {onqueue} /> }
            { queue_dialog }
            if let Some(signed) = rule.sign_off.as_ref().filter(|_| on_autopilot) {
                <p class="row sm rule-signed">
                    <Glyph icon={Icon::Signed} />
                    { t.signed_off_at(&clock.relative(signed.at)) }
                    if !signed.by.is_empty() { { format!(" · {}", signed.by) } }
                </p>
            }
            <div class="row wrap">
                <span class="grow sm muted">{ status(rule, is_sample, &clock) }</span>
                if props.may {
                    if on_autopilot && rule.sign_off.is_none() && rule.text.when.is_own() {
                        <Button icon={Icon::Signed} onclick={props.onopen.reform(move |_: MouseEvent| Open::SignOff(id))}>{ t.sign_off_for_autopilot() }</Button>
                    }
                    if rule.runs_here && rule.text.enabled {
                        <Button look={Look::Quiet} icon={Icon::Refresh} busy={action.is_busy()} onclick={check.reform(|_: MouseEvent| FloodChoice::Ask)}>{ t.check_now() }</Button>
                    }
                    <Button look={Look::Quiet} icon={Icon::Compose} onclick={props.onopen.reform(move |_: MouseEvent| edit.clone())}>{ t.edit() }</Button>
                }
                <Menu label={format!("{}: {name}", t.more())} trigger={html! { <Glyph icon={Icon::More} /> }} class={classes!("btn", "quiet", "icon-only")} {items} end=true />
            </div>
        </li>
    }
}
