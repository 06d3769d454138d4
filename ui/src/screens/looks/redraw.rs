//! Offers to redraw a persona's unpublished cards when its brand or name has changed.

use std::rc::Rc;

use contract::looks::{GetLook, ListCardsToRedraw, RedrawCards};
use contract::personas::{GetHeadlineFont, GetPersonaBrand};
use domain::document::persona_brand::PersonaBrand;
use domain::id::PersonaId;
use ui_state::screens::looks::{consequences, outcome};
use yew::prelude::*;

use super::use_name;
use crate::backend::{use_action, use_query, use_query_if};
use crate::components::{Button, Look, Notice, NoticeTone};
use crate::frame::context::use_frame;

/// Everything of a persona that its cards show.
#[derive(Clone, PartialEq)]
struct Appearance {
    name: String,
    look: Rc<domain::looks::Look>,
    brand: Rc<PersonaBrand>,
    headline_font: Rc<String>,
}

#[hook]
fn use_appearance(persona: PersonaId) -> Option<Appearance> {
    let name = use_name(persona);
    let look = use_query(GetLook { persona }).data;
    let brand = use_query(GetPersonaBrand { persona }).data;
    let headline_font = use_query(GetHeadlineFont { persona }).data;
    Some(Appearance { name: name?, look: look?, brand: brand?, headline_font: headline_font? })
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    /// It also asks about changes that were made before it was shown.
    #[prop_or_default]
    pub at_once: bool,
}

/// It isn't modal, because a brand is saved with every change, and several changes need only one answer.
#[component]
pub fn RedrawQuestion(&Props { persona, at_once }: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.looks;
    let action = use_action();
    let appearance = use_appearance(persona);
    let first = use_memo(appearance.is_some(), |_| appearance.clone());
    let declined = use_state_eq(|| None::<Appearance>);
    let is_due = (at_once || appearance != *first) && appearance != *declined;
    let cards = use_query_if(is_due.then_some(ListCardsToRedraw { persona })).data;
    if action.is_busy() {
        return html! {
            <div id="redraw-question" class="redraw-question">
                <Notice><p role="status">{ t.redrawing() }</p><progress aria-label={t.redrawing()} /></Notice>
            </div>
        };
    }
    let Some(cards) = cards.filter(|cards| !cards.posts.is_empty()) else { return Html::default() };
    let error = action.error().map(|error| texts.error(error));
    let request = RedrawCards { persona, posts: Some(cards.posts.clone()) };
    let redraw = move |_: MouseEvent| {
        let toaster = toaster.clone();
        action.run(request.clone(), move |done| toaster.done_in_steps(outcome(&done, texts), &done.undo));
    };
    let decline = move |_: MouseEvent| declined.set(appearance.clone());
    let actions = html! {
        <>
            <Button id="redraw-later" look={Look::Quiet} onclick={decline}>{ t.not_now() }</Button>
            <Button id="redraw-cards" look={Look::Go} onclick={redraw}>{ t.redraw() }</Button>
        </>
    };
    let tone = if cards.signed_off.is_empty() { NoticeTone::Info } else { NoticeTone::Warn };
    html! {
        <div id="redraw-question" class="redraw-question" aria-live="polite">
            <Notice {tone} {actions}>
                <p><b>{ t.redraw_question(cards.posts.len()) }</b>{ " " }{ t.redraw_why() }</p>
                { for consequences(&cards, texts).into_iter().map(|sentence| html! { <p>{ sentence }</p> }) }
                if let Some(error) = error { <p class="field-error" role="alert">{ error }</p> }
            </Notice>
        </div>
    }
}
