//! The ideas beside the plan, which the owner ticks, drops or answers.

use contract::ideas::{DeleteIdea, IdeaKind, ListOpenIdeas, OpenIdea, TickIdea};
use contract::questions::AnswerQuestion;
use domain::id::PersonaId;
use yew::prelude::*;

use super::side::SIDE;
use crate::backend::{call, use_action, use_query};
use crate::components::{Field, FormDialog, Icon, IconButton, TextArea};
use crate::frame::context::use_frame;
use crate::platform;
use crate::screens::questions::refusal;

/// The others are behind "more".
const SHOWN: usize = 6;
const ANSWER: &str = "idea-answer";

#[derive(Properties, PartialEq)]
struct AnswerProps {
    persona: PersonaId,
    question: String,
    title: String,
    onclose: Callback<()>,
}

#[component]
fn AnswerDialog(props: &AnswerProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.ideas;
    let action = use_action();
    let words = use_state_eq(String::new);
    let onsave = {
        let action = action.clone();
        let onclose = props.onclose.clone();
        let answer =
            AnswerQuestion { persona: Some(props.persona), question: props.question.clone(), text: (*words).clone() };
        Callback::from(move |()| {
            if answer.text.trim().is_empty() || action.is_busy() {
                return platform::focus_id(ANSWER);
            }
            let answer = answer.clone();
            let toaster = toaster.clone();
            let onclose = onclose.clone();
            action.try_spawn(async move {
                let undo = call(answer).await?.undo;
                // its row is gone
                platform::after_dialog(|| platform::focus_id(SIDE));
                onclose.emit(());
                toaster.done_in_steps(t.answered(), &undo);
                Ok(())
            });
        })
    };
    html! {
        <FormDialog title={props.title.clone()} save_id="save-idea-answer" changed={!words.is_empty()} {onsave} onclose={props.onclose.clone()}>
            <Field id={ANSWER} label={t.your_answer()} hint={t.answer_hint()}>
                <TextArea id={ANSWER} rows=4 value={(*words).clone()} oninput={words.setter().to_callback()} />
            </Field>
            if let Some(error) = action.error() { { refusal(error, texts) } }
        </FormDialog>
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub may_edit: bool,
}

#[component]
pub fn IdeasPanel(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.ideas;
    let may_edit = props.may_edit;
    let query = use_query(ListOpenIdeas { persona: Some(props.persona) });
    let shows_all = use_state_eq(|| false);
    let answering = use_state_eq(|| None::<OpenIdea>);
    let Some(ideas) = query.data else { return Html::default() };

    let row = |one: &OpenIdea| {
        let idea = one.idea;
        let ticked = !one.ticked;
        let onchange = {
            let toaster = toaster.clone();
            move |_: Event| toaster.run_quietly(TickIdea { idea, ticked })
        };
        let ondrop = {
            let toaster = toaster.clone();
            let said = t.deleted(&one.title);
            move |_: MouseEvent| {
                platform::focus_id(SIDE);
                toaster.run(DeleteIdea { idea }, said.clone());
            }
        };
        let onanswer = {
            let answering = answering.setter();
            let one = one.clone();
            move |_: MouseEvent| answering.set(Some(one.clone()))
        };
        let awaits_answer = one.suggested == Some(IdeaKind::Ask) && one.question.is_some();
        let id = format!("open-idea-{idea}");
        html! {
            <li key={id.clone()} class="open-idea">
                if !awaits_answer {
                    <input type="checkbox" checked={one.ticked} disabled={!may_edit} id={id.clone()} {onchange} />
                }
                <div>
                    if awaits_answer { <bdi>{ &one.title }</bdi> } else { <label for={id.clone()}><bdi>{ &one.title }</bdi></label> }
                    <p class="sm muted">
                        { t.origin(one.suggested) }
                        if may_edit && one.question.is_some() {
                            { " · " }<button type="button" class="text-link" onclick={onanswer}>{ t.answer() }</button>
                        }
                    </p>
                </div>
                if may_edit { <IconButton icon={Icon::Cross} label={t.drop_named(&one.title)} onclick={ondrop} /> }
            </li>
        }
    };
    let hidden = ideas.len().saturating_sub(SHOWN);
    let shown = if *shows_all { ideas.len() } else { SHOWN };
    let next = !*shows_all;
    let toggle = shows_all.setter().to_callback().reform(move |_: MouseEvent| next);
    let asked = (*answering).clone().and_then(|one| Some((one.question?, one.title)));
    html! {
        <section id="plan-ideas" class="card plan-ideas">
            <header class="row">
                <h2>{ t.title() }</h2>
                if hidden > 0 {
                    <button type="button" class="text-link sm" aria-expanded={shows_all.to_string()} onclick={toggle}>
                        if *shows_all { { t.fewer() } } else { { t.more(hidden) } }
                    </button>
                }
            </header>
            if ideas.is_empty() {
                <p class="sm muted">{ t.none_open() }</p>
            } else {
                <p class="sm muted">{ t.ticked_first() }</p>
                <ul>{ for ideas.iter().take(shown).map(row) }</ul>
            }
            if let Some((question, title)) = asked {
                <AnswerDialog persona={props.persona} {question} {title} onclose={answering.setter().to_callback().reform(|()| None)} />
            }
        </section>
    }
}
