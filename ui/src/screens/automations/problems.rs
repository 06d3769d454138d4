//! A rule's problems, each with the quickest way to fix it.

use contract::accounts::ListAccounts;
use contract::automations::{ListAutomations, ProblemKind, RuleProblem};
use contract::personas::{ListPersonas, SavePersona};
use domain::automation::Level;
use domain::document::automation::Automation;
use domain::people::PersonaText;
use yew::prelude::*;

use crate::backend::use_query;
use crate::components::{Button, Icon, Notice, NoticeTone};
use crate::frame::context::use_frame;
use crate::frame::team::use_team;
use crate::screens::queues::NewQueueDialog;

/// Accounts that are offered for a persona that has none.
const OFFERED: usize = 4;

/// The lowest level at which the rule does all of its steps.
pub fn level_for(rule: &Automation) -> Level {
    match (rule.schedules(), rule.writes_drafts()) {
        (true, _) => Level::Prepare,
        (false, true) => Level::Draft,
        (false, false) => Level::Suggest,
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub rule: Automation,
    pub problems: Vec<RuleProblem>,
    pub onlevel: Callback<Level>,
    pub onqueue: Callback<()>,
}

/// A callback that opens the form for a new queue, and that form while it is open.
#[hook]
pub fn use_new_queue() -> (Callback<()>, Html) {
    let open = use_state_eq(|| false);
    let set = open.setter().to_callback();
    (set.reform(|()| true), html! { if *open { <NewQueueDialog onclose={set.reform(|()| false)} /> } })
}

#[component]
pub fn Problems(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.automations;
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let accounts = use_query(ListAccounts {}).data.unwrap_or_default();
    let cap = use_query(ListAutomations {}).data.map(|all| all.policy.cap);
    let may = use_team().is_none_or(|team| team.role.may_manage_personas());
    let persona = personas.iter().map(|view| &view.persona).find(|persona| Some(persona.id) == props.rule.persona);
    let accounts: Vec<_> = accounts.iter().map(|view| &view.account).filter(|account| !account.removed).collect();
    let level = level_for(&props.rule);
    let fix = |kind: ProblemKind| match (kind, persona) {
        _ if !may => Html::default(),
        (ProblemKind::Level, Some(_)) if cap >= Some(level) => {
            let name = t.level(level);
            let label = t.raise_level(name);
            html! { <Button onclick={props.onlevel.reform(move |_: MouseEvent| level)}>{ label }</Button> }
        }
        (ProblemKind::NoQueue, _) => {
            html! { <Button onclick={props.onqueue.reform(|_: MouseEvent| ())}>{ t.create_a_queue() }</Button> }
        }
        (ProblemKind::NoAccounts, Some(persona))
            if !accounts.iter().any(|one| persona.text.accounts.contains(&one.id)) =>
        {
            let buttons = accounts.iter().take(OFFERED).map(|account| {
                let name = format!("{} ({})", account.network.name(), account.full_handle());
                let text = PersonaText { accounts: vec![account.id], ..persona.text.clone() };
                let save = SavePersona { persona: Some(persona.id), text, base: Some(persona.text.clone()) };
                let (toaster, said) = (toaster.clone(), t.account_added());
                let onclick = move |_: MouseEvent| toaster.run(save.clone(), said);
                html! { <Button icon={Icon::Plus} {onclick}>{ t.add_account(&name) }</Button> }
            });
            buttons.collect::<Html>()
        }
        _ => Html::default(),
    };
    let notices = props.problems.iter().map(|problem| {
        let tone = if problem.blocks { NoticeTone::Warn } else { NoticeTone::Info };
        html! { <Notice {tone} actions={fix(problem.kind)}>{ problem.sentence.clone() }</Notice> }
    });
    notices.collect::<Html>()
}
