//! Automations: rules that read as sentences, their recipes and their log.

mod card;
mod choices;
mod dry_run;
mod editor;
mod form;
mod gallery;
mod level;
mod log;
mod part;
mod problems;
mod save;
mod sentence;
mod sign_off;
mod targets;
mod today;
mod words;

use contract::automations::{AutomationSaved, Automations, DryRunAutomation, ListAutomations, PauseAutomations};
use contract::personas::ListPersonas;
use domain::document::automation::Automation;
use domain::id::DocumentId;
use domain::plan::{Feature, Need};
use domain::team::Permission;
use ui_state::screens::automations::{DELETE, EDIT, NEW, NEXT, PREVIOUS, kinds};
use yew::platform::spawn_local;
use yew::prelude::*;

use self::card::{RuleCard, card_id};
use self::choices::{Named, Names, use_names};
use self::dry_run::DryRunResult;
pub use self::editor::Editor;
use self::gallery::Gallery;
pub use self::level::LevelControl;
use self::level::Limits;
use self::log::RunLog;
pub use self::sign_off::SignOffDialog;
pub use self::today::use_automation_rows;
use crate::backend::{call, use_query};
use crate::components::{Bar, Button, Dialog, Icon, Look, Notice, NoticeTone, Section, Skeleton, view};
use crate::frame::context::{Bound, Toaster, use_commands, use_frame};
use crate::frame::team::{use_may, use_team};
use crate::i18n::AutomationsTexts;
use crate::platform;
use crate::screens::plan::PlanGate;
use crate::state::keys::Cmd;

/// The dialog that is open.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Open {
    Nothing,
    Gallery,
    Editor(Option<DocumentId>, Box<Automation>),
    DryRun(DocumentId),
    Log(DocumentId),
    SignOff(DocumentId),
    Webhook(String),
    Limits,
}

fn pause(paused: bool, toaster: &Toaster, t: AutomationsTexts) {
    let toaster = toaster.clone();
    spawn_local(async move {
        match call(PauseAutomations { paused }).await.map(|done| done.held) {
            Ok(0) if !paused => toaster.say(t.resumed()),
            Ok(0) => toaster.say(t.paused_all_rules()),
            Ok(held) => toaster.say(t.paused_and_held(held)),
            Err(error) => toaster.fail(&error),
        }
    });
}

#[component]
pub fn AutomationsScreen() -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.automations;
    let query = use_query(ListAutomations {});
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let names = use_names();
    let may = use_may(Permission::Write);
    let manages = use_team().is_none_or(|team| team.role.may_manage_personas());
    let open = use_state_eq(|| Open::Nothing);
    let chosen = use_state_eq(|| None::<DocumentId>);
    let (set_open, set_chosen) = (open.setter(), chosen.setter());
    let (onopen, onfocus) = (
        Callback::from(move |next: Open| set_open.set(next)),
        Callback::from(move |id: DocumentId| set_chosen.set(Some(id))),
    );

    let rules = query.data.as_ref().map(|all| all.automations.as_slice()).unwrap_or_default();
    let paused = query.data.as_ref().is_some_and(|all| all.paused);
    let at = rules.iter().position(|rule| Some(rule.id) == *chosen).unwrap_or(0);
    let mut bound = Vec::new();
    for (shortcut, place) in [(&NEXT, at + 1), (&PREVIOUS, at.saturating_sub(1))] {
        let target = rules.get(place).or(rules.get(at)).map(|rule| rule.id);
        bound.extend(target.map(|id| Bound::new(Cmd::Own(shortcut), move || platform::focus_id(&card_id(id)))));
    }
    if may {
        bound.push(Bound { cmd: Cmd::Own(&NEW), run: onopen.reform(|()| Open::Gallery), title: None });
    }
    if let Some(rule) = rules.get(at).filter(|_| may).cloned() {
        let (edit, toaster) = (Open::Editor(Some(rule.id), Box::new(rule.text.clone())), toaster.clone());
        bound.push(Bound { cmd: Cmd::Own(&EDIT), run: onopen.reform(move |()| edit.clone()), title: None });
        bound.push(Bound::new(Cmd::Own(&DELETE), move || card::delete(&rule, &toaster, t)));
    }
    use_commands(bound);

    let switch = {
        let toaster = toaster.clone();
        Callback::from(move |_: MouseEvent| pause(!paused, &toaster, t))
    };
    let runs_while = t.runs_while_open();
    let body = view(&query, html! { <Skeleton rows=4 /> }, |all| {
        if all.automations.is_empty() {
            return html! {
                <div class="stack automations-start">
                    <h2>{ t.empty_title() }</h2>
                    <p class="muted">{ t.empty_hint() }</p>
                    if may { { gallery(&onopen) } } else { <p>{ t.may_not_add() }</p> }
                </div>
            };
        }
        let cards = all.automations.iter().enumerate().map(|(place, rule)| {
            let persona = personas.iter().find(|view| Some(view.persona.id) == rule.text.persona).cloned();
            html! { <RuleCard key={rule.id.to_string()} rule={rule.clone()} {persona} names={names.clone()} {may} current={place == at} onopen={onopen.clone()} onfocus={onfocus.clone()} /> }
        });
        html! {
            <div class="automations">
                <Section title={t.rules()} note={runs_while}><ul class="stack">{ for cards }</ul></Section>
                <Section title={t.run_log()}><RunLog automation={None::<DocumentId>} rules={rule_names(all)} /></Section>
            </div>
        }
    });
    let resume =
        html! { if may { <Button look={Look::Go} icon={Icon::Play} onclick={switch.clone()}>{ t.resume() }</Button> } };
    html! {
        <>
            <Bar title={t.title()}>
                if manages { <Button look={Look::Quiet} icon={Icon::Settings} onclick={onopen.reform(|_: MouseEvent| Open::Limits)}>{ t.limits() }</Button> }
                if may && !rules.is_empty() {
                    if !paused { <Button id="pause-automations" icon={Icon::Hold} onclick={switch}>{ t.pause_all() }</Button> }
                    <Button id="new-rule" look={Look::Go} icon={Icon::Plus} keys={Cmd::Own(&NEW)} onclick={onopen.reform(|_: MouseEvent| Open::Gallery)}>{ t.new_rule() }</Button>
                }
            </Bar>
            <PlanGate need={Need::Feature(Feature::Automations)} />
            <div class="automations-screen">
                if paused {
                    <Notice tone={NoticeTone::Warn} actions={resume}>{ t.paused_notice() }</Notice>
                }
                { body }
            </div>
            if let Some(all) = &query.data { { dialog(&open, all, &names, &onopen, &toaster, t) } }
        </>
    }
}

fn rule_names(all: &Automations) -> Named {
    all.automations.iter().map(|rule| (rule.id.to_string(), rule.text.name.clone())).collect()
}

fn gallery(onopen: &Callback<Open>) -> Html {
    let onchoose = onopen.reform(|rule: Automation| Open::Editor(None, Box::new(rule)));
    let onimported = onopen
        .reform(|saved: AutomationSaved| Open::Editor(Some(saved.automation.id), Box::new(saved.automation.text)));
    html! { <Gallery {onchoose} {onimported} /> }
}

fn dialog(
    open: &Open,
    all: &Automations,
    names: &Names,
    onopen: &Callback<Open>,
    toaster: &Toaster,
    t: AutomationsTexts,
) -> Html {
    let onclose = onopen.reform(|()| Open::Nothing);
    let rule = |id: &DocumentId| all.automations.iter().find(|rule| rule.id == *id);
    let titled =
        |what: &str, id: &DocumentId| format!("{what}: {}", rule(id).map_or("", |rule| rule.text.name.as_str()));
    match open {
        Open::Nothing => Html::default(),
        Open::Gallery => {
            html! { <Dialog open=true wide=true title={t.new_rule()} {onclose}>{ gallery(onopen) }</Dialog> }
        }
        Open::Editor(automation, start) => {
            html! { <Editor automation={*automation} start={(**start).clone()} names={names.clone()} {onclose} /> }
        }
        Open::DryRun(id) => html! {
            <Dialog open=true wide=true reading=true title={titled(t.dry_run(), id)} {onclose}>
                <DryRunResult request={DryRunAutomation { automation: Some(*id), text: None, level: None }} />
            </Dialog>
        },
        Open::Log(id) => html! {
            <Dialog open=true wide=true reading=true title={titled(t.run_log(), id)} {onclose}>
                <RunLog automation={Some(*id)} rules={rule_names(all)} />
            </Dialog>
        },
        Open::SignOff(id) => {
            html! { if let Some(rule) = rule(id) { <SignOffDialog rule={rule.clone()} names={names.clone()} {onclose} /> } }
        }
        Open::Limits => html! { <Limits policy={all.policy} {onclose} /> },
        Open::Webhook(url) => html! {
            <Dialog open=true title={t.webhook_url()} {onclose}>
                <div class="stack">
                    <p>{ t.webhook_hint() }</p>
                    <p class="rule-text" dir="ltr">{ url }</p>
                    <div><Button icon={Icon::Copy} onclick={toaster.copies(url)}>{ t.copy() }</Button></div>
                </div>
            </Dialog>
        },
    }
}
