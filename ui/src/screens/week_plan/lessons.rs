//! What the writer is told, in one list: the owner's own rules, and what the plan has learned from their decisions.

use contract::plan_feedback::{EditView, ListPlanFeedback};
use contract::week_plan::{ForgetPlanLessons, ListPlanLessons};
use domain::id::PersonaId;
use yew::prelude::*;

use super::told::use_own_rules;
use crate::backend::use_query;
use crate::components::{Button, Icon, IconButton, Look, view};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub may_edit: bool,
}

#[component]
pub fn Lessons(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, persona) = (texts.week_plan, Some(props.persona));
    let learned = use_query(ListPlanLessons { persona });
    let forget = Callback::from(move |lesson| toaster.run(ForgetPlanLessons { persona, lesson }, t.forgotten()));
    let feedback = use_query(ListPlanFeedback { persona });
    let own = use_own_rules(props.persona);
    let pair = |edit: &EditView| {
        html! { <blockquote class="plan-edit"><p class="muted" dir="auto"><del>{ &edit.draft }</del></p><p dir="auto">{ &edit.edited }</p></blockquote> }
    };
    let row = |sentence: &str, key: Option<&String>, edits: &[EditView]| {
        let onclick =
            key.filter(|_| props.may_edit).cloned().map(|key| forget.reform(move |_: MouseEvent| Some(key.clone())));
        html! {
            <li>
                <div class="row">
                    <span class="grow" dir="auto">{ sentence.to_owned() }</span>
                    if let Some(onclick) = onclick {
                        <IconButton icon={Icon::Cross} label={format!("{}: {sentence}", t.forget())} {onclick} />
                    }
                </div>
                if !edits.is_empty() {
                    <details><summary class="muted">{ t.show_edits() }</summary>{ edits.iter().map(pair).collect::<Html>() }</details>
                }
            </li>
        }
    };
    let body = view(&learned, Html::default(), |learned| {
        let items = feedback.data.iter().flat_map(|all| all.iter());
        // results don't come from the user's decisions
        let has_taught = !learned.lessons.is_empty() || items.clone().any(|item| item.key.is_some());
        let lessons = learned.lessons.iter().map(|lesson| row(&lesson.sentence, Some(&lesson.key), &[]));
        let mut rows = own.rows.clone();
        rows.extend(lessons.chain(items.map(|item| row(&item.sentence, item.key.as_ref(), &item.edits))));
        html! {
            <>
                if !rows.is_empty() { <ul class="stack">{ rows.into_iter().collect::<Html>() }</ul> }
                { own.below.clone() }
                if !has_taught && feedback.data.is_some() { <p class="muted">{ t.nothing_learned() }</p> }
                if learned.kept + learned.edited + learned.discarded > 0 {
                    <div class="row wrap">
                        <p class="grow muted">{ t.decisions(learned.kept, learned.edited, learned.discarded) }</p>
                        if props.may_edit {
                            <Button id="forget-lessons" look={Look::Quiet} onclick={forget.reform(|_: MouseEvent| None)}>{ t.forget_all() }</Button>
                        }
                    </div>
                }
            </>
        }
    });
    html! { <div class="stack plan-lessons">{ body }</div> }
}
