//! Having next week's drafts written unasked. It is the rule "Plan next week", with the level and the consent that it needs.

use contract::ApiError;
use contract::automations::{
    AutomationView, Automations, ListAutomationRecipes, ListAutomations, SaveAutomation, SetAutomationLevel,
};
use contract::models::{Assistant, GetAssistant};
use contract::personas::ListPersonas;
use contract::writers::ChangeWriter;
use domain::Reject;
use domain::automation::Level;
use domain::document::automation::Automation;
use domain::id::PersonaId;
use yew::prelude::*;

use super::suggestion::failure;
use crate::backend::{call, use_action, use_query, use_query_for};
use crate::components::{Button, Icon, Look, Notice, Switch};
use crate::frame::context::{use_frame, use_program};
use crate::i18n::{Texts, use_texts};
use crate::platform;

const RECIPE: &str = "plan_next_week";

fn rule_of(automations: &Automations, persona: PersonaId) -> Option<&AutomationView> {
    let rules = automations.automations.iter();
    rules
        .filter(|rule| rule.text.plans_week() && rule.text.persona == Some(persona))
        .max_by_key(|rule| rule.text.enabled)
}

fn lacks_consent(assistant: &Assistant) -> bool {
    assistant.writer.as_ref().is_some_and(|writer| !writer.background)
}

/// Rules may write the persona's drafts, or nobody has decided yet that they mustn't.
fn may_draft(automations: &Automations, persona: PersonaId) -> bool {
    let level = automations.levels.iter().find(|level| level.persona == persona);
    !automations.paused
        && automations.policy.cap >= Level::Draft
        && level.is_some_and(|level| level.is_default || level.level >= Level::Draft)
}

/// Names the persona's other rules that begin to write drafts, because all of its rules share one level.
fn others_raised(automations: &Automations, persona: PersonaId, texts: &'static Texts) -> Option<String> {
    let own = rule_of(automations, persona).map(|rule| rule.id);
    let is_raised = |rule: &&AutomationView| {
        let is_held_back = rule.level < Level::Draft && automations.policy.cap >= Level::Draft;
        let is_another = rule.text.persona == Some(persona) && Some(rule.id) != own;
        is_another && is_held_back && rule.text.enabled && rule.text.writes_drafts()
    };
    let names: Vec<&str> = automations.automations.iter().filter(is_raised).map(|rule| &*rule.text.name).collect();
    (!names.is_empty()).then(|| texts.unwritten_week.weekly_raises(&names.join(", ")))
}

/// The consent comes last, so that none is left behind if the rule is refused.
async fn turn_on(automations: &Automations, persona: PersonaId) -> Result<(), ApiError> {
    let rule = rule_of(automations, persona);
    let text = match rule {
        Some(rule) => rule.text.clone(),
        None => {
            let recipes = call(ListAutomationRecipes {}).await?;
            recipes.into_iter().find(|recipe| recipe.key == RECIPE).ok_or(Reject::NotFound)?.text
        }
    };
    if automations.levels.iter().any(|level| level.persona == persona && level.level < Level::Draft) {
        call(SetAutomationLevel { persona, level: Level::Draft }).await?;
    }
    let text = Automation { enabled: true, persona: Some(persona), ..text };
    call(SaveAutomation { automation: rule.map(|rule| rule.id), text }).await?;
    if lacks_consent(&call(GetAssistant {}).await?) {
        call(ChangeWriter { background: Some(true), ..ChangeWriter::default() }).await?;
    }
    Ok(())
}

async fn turn_off(automations: &Automations, persona: PersonaId) -> Result<(), ApiError> {
    let Some(rule) = rule_of(automations, persona) else { return Ok(()) };
    let text = Automation { enabled: false, ..rule.text.clone() };
    call(SaveAutomation { automation: Some(rule.id), text }).await.map(drop)
}

#[derive(Properties, PartialEq)]
pub struct OfferProps {
    pub persona: PersonaId,
    /// The connected writer's name.
    pub writer: AttrValue,
    /// It has just written a whole week.
    pub has_finished: bool,
}

/// It comes with a persona's first finished week, and stays until it is answered.
#[component]
pub fn WeeklyOffer(props: &OfferProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.unwritten_week;
    let persona = props.persona;
    let offered = format!("weekly-plan-offered-{persona}");
    let answered = format!("weekly-plan-answered-{persona}");
    let is_due = props.has_finished || platform::recall(&offered).is_some();
    let is_open = use_state_eq(|| platform::recall(&answered).is_none());
    let is_sample = use_program().sample;
    let saving = use_action();
    let automations = use_query_for(Some(persona), ListAutomations {}).data;
    // the rule may be saved although the consent then fails
    let has_begun = saving.is_busy() || saving.error().is_some();
    let automations = automations.filter(|all| {
        is_due && *is_open && !is_sample && (has_begun || (rule_of(all, persona).is_none() && may_draft(all, persona)))
    });
    use_effect_with(automations.is_some(), move |is_shown| {
        if *is_shown {
            platform::remember(&offered, "yes");
        }
    });
    let Some(automations) = automations else { return Html::default() };
    let close = is_open.setter().to_callback().reform(move |()| {
        platform::remember(&answered, "yes");
        platform::focus_id("week-plan");
        false
    });
    let others = others_raised(&automations, persona, texts);
    let accept = {
        let saving = saving.clone();
        let close = close.clone();
        move |_: MouseEvent| {
            let automations = automations.clone();
            let toaster = toaster.clone();
            let close = close.clone();
            saving.try_spawn(async move {
                turn_on(&automations, persona).await?;
                toaster.say(t.weekly_on());
                close.emit(());
                Ok(())
            });
        }
    };
    let actions = html! {
        <>
            <Button id="plan-weekly-yes" icon={Icon::Sparkle} busy={saving.is_busy()} onclick={accept}>{ t.weekly_yes() }</Button>
            <Button id="plan-weekly-no" look={Look::Quiet} onclick={close.reform(|_: MouseEvent| ())}>{ t.weekly_no() }</Button>
        </>
    };
    html! {
        <div id="plan-weekly" class="stack">
            <Notice {actions}>
                { t.weekly_offer(props.writer.as_str()) }
                if let Some(others) = others { <p><b>{ others }</b></p> }
            </Notice>
            if let Some(error) = saving.error() { { failure(error, texts) } }
        </div>
    }
}

/// In Settings: a switch for the only persona, or for each one that has the rule.
#[component]
pub fn WeeklySwitches() -> Html {
    let texts = use_texts();
    let t = texts.unwritten_week;
    let saving = use_action();
    let assistant = use_query(GetAssistant {}).data;
    let personas = use_query_for(None, ListPersonas {}).data.unwrap_or_default();
    let automations = use_query_for(None, ListAutomations {}).data;
    let is_sample = use_program().sample;
    let Some((automations, assistant)) = automations.zip(assistant).filter(|_| !is_sample) else {
        return Html::default();
    };
    let is_only = personas.len() == 1;
    let switches = personas.iter().enumerate().filter_map(|(at, view)| {
        let persona = view.persona.id;
        let rule = rule_of(&automations, persona);
        if rule.is_none() && !(is_only && assistant.model.is_some() && may_draft(&automations, persona)) {
            return None;
        }
        let on =
            rule.is_some_and(|rule| rule.text.enabled) && !(assistant.model.is_some() && lacks_consent(&assistant));
        let label = if is_only { t.weekly().to_owned() } else { t.weekly_for(&view.persona.text.name) };
        let hint = match others_raised(&automations, persona, texts).filter(|_| !on) {
            Some(others) => format!("{} {others}", t.weekly_hint()),
            None => t.weekly_hint().to_owned(),
        };
        let saving = saving.clone();
        let automations = automations.clone();
        let onchange = Callback::from(move |on: bool| {
            let automations = automations.clone();
            saving.try_spawn(async move {
                if on { turn_on(&automations, persona).await } else { turn_off(&automations, persona).await }
            });
        });
        Some(html! { <Switch id={format!("weekly-plan-{at}")} {label} {hint} {on} {onchange} /> })
    });
    let switches: Vec<Html> = switches.collect();
    html! {
        if !switches.is_empty() {
            <div class="setting stack">
                { switches.into_iter().collect::<Html>() }
                if let Some(error) = saving.error() { { failure(error, texts) } }
            </div>
        }
    }
}
