//! Automations: rules that read as sentences, their recipes and their log.

mod card;
mod choices;
mod dry_run;
mod editor;
mod form;
mod gallery;
mod kinds;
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
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use self::card::{RuleCard, card_id};
use self::choices::{Named, Names, use_names};
use self::dry_run::DryRunResult;
use self::editor::Editor;
use self::gallery::Gallery;
pub use self::level::LevelControl;
use self::level::Limits;
use self::log::RunLog;
use self::sign_off::SignOffDialog;
pub use self::today::AutomationsToday;
use self::words::Say;
pub use self::words::german as reason_in_german;
use crate::backend::{call, use_query};
use crate::components::{Bar, Button, Dialog, Icon, Look, Notice, NoticeTone, Section, Skeleton, view};
use crate::frame::context::{Bound, Toaster, use_commands, use_frame};
use crate::frame::team::{use_may, use_team};
use crate::i18n::Localized;
use crate::platform;
use crate::route::Route;
use crate::screen::Entry;
use crate::screens::plan::PlanGate;
use crate::state::keys::{Cmd, Shortcut};

const TITLE: Localized<&str> = Localized { en: "Automations", de: "Automatisierung" };

const NEW: Shortcut = Shortcut::new(Route::Automations, "n", ["New rule", "Neue Regel"]);
const NEXT: Shortcut = Shortcut::new(Route::Automations, "j", ["Next rule", "Nächste Regel"]).step();
const PREVIOUS: Shortcut = Shortcut::new(Route::Automations, "k", ["Previous rule", "Vorige Regel"]).step();
const EDIT: Shortcut = Shortcut::new(Route::Automations, "e", ["Edit rule", "Regel bearbeiten"]);
const DELETE: Shortcut = Shortcut::new(Route::Automations, "Delete", ["Delete rule", "Regel löschen"]);

pub const ENTRY: Entry = Entry::new(Icon::Bolt, |t| *TITLE.get(t), "b", ["Go to Automations", "Zur Automatisierung"])
    .with_shortcuts(&[NEW, NEXT, PREVIOUS, EDIT, DELETE]);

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

fn pause(paused: bool, toaster: &Toaster, say: Say) {
    let toaster = toaster.clone();
    spawn_local(async move {
        match call(PauseAutomations { paused }).await.map(|done| done.held) {
            Ok(0) if !paused => toaster.say(say.t("Rules run again.", "Die Regeln laufen wieder.")),
            Ok(0) => toaster.say(say.t("Paused all rules.", "Alle Regeln pausiert.")),
            Ok(held) => toaster.say(say.t(
                format!("Paused all rules. Autopilot posts now on hold: {held}."),
                format!("Alle Regeln pausiert. Angehaltene Beiträge des Autopiloten: {held}."),
            )),
            Err(error) => toaster.fail(&error),
        }
    });
}

#[component]
pub fn AutomationsScreen() -> Html {
    let (texts, _, toaster) = use_frame();
    let say = Say::of(texts);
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
        bound.push(Bound::new(Cmd::Own(&DELETE), move || card::delete(&rule, &toaster, say)));
    }
    use_commands(bound);

    let switch = {
        let toaster = toaster.clone();
        Callback::from(move |_: MouseEvent| pause(!paused, &toaster, say))
    };
    let runs_while = say.t("Rules run while Sendoff is open.", "Regeln laufen, solange Sendoff offen ist.");
    let body = view(&query, html! { <Skeleton rows=4 /> }, |all| {
        if all.automations.is_empty() {
            return html! {
                <div class="stack automations-start">
                    <h2>{ say.t("Let Sendoff do the routine work", "Lassen Sie Sendoff die Routine erledigen") }</h2>
                    <p class="muted">{ say.t(
                        "Pick a recipe, try it with a dry run, and switch it on. Nothing goes out without your approval unless you sign a rule off for Autopilot.",
                        "Wählen Sie ein Rezept, machen Sie einen Probelauf und schalten Sie es ein. Ohne Ihre Freigabe geht nichts hinaus, außer Sie geben eine Regel für den Autopiloten frei.",
                    ) }</p>
                    if may { { gallery(&onopen) } } else { <p>{ say.t("Your role can’t add rules.", "Ihre Rolle kann keine Regeln anlegen.") }</p> }
                </div>
            };
        }
        let cards = all.automations.iter().enumerate().map(|(place, rule)| {
            let persona = personas.iter().find(|view| Some(view.persona.id) == rule.text.persona).cloned();
            html! { <RuleCard key={rule.id.to_string()} rule={rule.clone()} {persona} names={names.clone()} {may} current={place == at} onopen={onopen.clone()} onfocus={onfocus.clone()} /> }
        });
        html! {
            <div class="automations">
                <Section title={say.t("Rules", "Regeln")} note={runs_while}><ul class="stack">{ for cards }</ul></Section>
                <Section title={say.t("Run log", "Protokoll")}><RunLog automation={None::<DocumentId>} rules={rule_names(all)} /></Section>
            </div>
        }
    });
    let resume = html! { if may { <Button look={Look::Go} icon={Icon::Play} onclick={switch.clone()}>{ say.t("Resume", "Fortsetzen") }</Button> } };
    html! {
        <>
            <Bar title={*TITLE.get(texts)}>
                if manages { <Button look={Look::Quiet} icon={Icon::Settings} onclick={onopen.reform(|_: MouseEvent| Open::Limits)}>{ say.t("Limits", "Grenzen") }</Button> }
                if may && !rules.is_empty() {
                    if !paused { <Button id="pause-automations" icon={Icon::Hold} onclick={switch}>{ say.t("Pause all", "Alle pausieren") }</Button> }
                    <Button id="new-rule" look={Look::Go} icon={Icon::Plus} keys={Cmd::Own(&NEW)} onclick={onopen.reform(|_: MouseEvent| Open::Gallery)}>{ *NEW.title.get(texts) }</Button>
                }
            </Bar>
            <PlanGate need={Need::Feature(Feature::Automations)} />
            <div class="automations-screen">
                if paused {
                    <Notice tone={NoticeTone::Warn} actions={resume}>{ say.t(
                        "All rules are paused. Posts that Autopilot had scheduled stay on hold until you resume them on Today.",
                        "Alle Regeln sind pausiert. Beiträge des Autopiloten bleiben angehalten, bis Sie sie unter „Heute“ fortsetzen.",
                    ) }</Notice>
                }
                { body }
            </div>
            if let Some(all) = &query.data { { dialog(&open, all, &names, &onopen, &toaster, say) } }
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

fn dialog(open: &Open, all: &Automations, names: &Names, onopen: &Callback<Open>, toaster: &Toaster, say: Say) -> Html {
    let onclose = onopen.reform(|()| Open::Nothing);
    let rule = |id: &DocumentId| all.automations.iter().find(|rule| rule.id == *id);
    let titled =
        |what: &str, id: &DocumentId| format!("{what}: {}", rule(id).map_or("", |rule| rule.text.name.as_str()));
    match open {
        Open::Nothing => Html::default(),
        Open::Gallery => {
            html! { <Dialog open=true wide=true title={say.t("New rule", "Neue Regel")} {onclose}>{ gallery(onopen) }</Dialog> }
        }
        Open::Editor(automation, start) => {
            html! { <Editor automation={*automation} start={(**start).clone()} names={names.clone()} {onclose} /> }
        }
        Open::DryRun(id) => html! {
            <Dialog open=true wide=true reading=true title={titled(say.t("Dry run", "Probelauf"), id)} {onclose}>
                <DryRunResult request={DryRunAutomation { automation: Some(*id), text: None, level: None }} />
            </Dialog>
        },
        Open::Log(id) => html! {
            <Dialog open=true wide=true reading=true title={titled(say.t("Run log", "Protokoll"), id)} {onclose}>
                <RunLog automation={Some(*id)} rules={rule_names(all)} />
            </Dialog>
        },
        Open::SignOff(id) => {
            html! { if let Some(rule) = rule(id) { <SignOffDialog rule={rule.clone()} names={names.clone()} {onclose} /> } }
        }
        Open::Limits => html! { <Limits policy={all.policy} {onclose} /> },
        Open::Webhook(url) => html! {
            <Dialog open=true title={say.t("Webhook URL", "Webhook-URL")} {onclose}>
                <div class="stack">
                    <p>{ say.t(
                        "Send a POST with JSON that has a title, a text or a link. Anyone with this URL can start the rule. It’s shown only once, and any earlier URL has stopped working.",
                        "Senden Sie ein POST mit JSON, das title, text oder link enthält. Wer diese URL kennt, kann die Regel auslösen. Sie wird nur einmal angezeigt, und frühere URLs gelten nicht mehr.",
                    ) }</p>
                    <p class="rule-text" dir="ltr">{ url }</p>
                    <div><Button icon={Icon::Copy} onclick={toaster.copies(url)}>{ say.t("Copy", "Kopieren") }</Button></div>
                </div>
            </Dialog>
        },
    }
}
