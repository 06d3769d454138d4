//! What the plan has learned from the user's decisions, and how to make it forget.

use contract::week_plan::{ForgetPlanLessons, ListPlanLessons};
use domain::id::PersonaId;
use yew::prelude::*;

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
    let body = view(&learned, Html::default(), |learned| {
        let lessons = learned.lessons.iter().map(|lesson| {
            let key = lesson.key.clone();
            html! {
                <li key={lesson.key.clone()} class="row">
                    <span class="grow">{ &lesson.sentence }</span>
                    if props.may_edit {
                        <IconButton icon={Icon::Cross} label={format!("{}: {}", t.forget(), lesson.sentence)} onclick={forget.reform(move |_: MouseEvent| Some(key.clone()))} />
                    }
                </li>
            }
        });
        html! {
            <>
                if learned.lessons.is_empty() { <p class="muted">{ t.nothing_learned() }</p> } else { <ul>{ for lessons }</ul> }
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
    html! { <section class="stack sm plan-lessons" aria-label={t.learned()}><h2>{ t.learned() }</h2>{ body }</section> }
}
