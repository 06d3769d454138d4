//! "Plan my week": the page behind the calendar on which planned drafts are reviewed, and the ways to it (ADR 188).

mod acts;
mod add;
mod ahead;
mod answer;
mod band_ends;
mod calendar;
mod card;
mod changes;
mod chat;
mod contact_sheet;
mod days;
mod delivery;
mod details;
mod discard;
mod entry;
mod gift_days;
mod ideas;
mod item_form;
mod items;
mod late_copy;
mod lessons;
mod material;
mod month;
mod news;
mod next_week;
mod note_form;
mod notes_panel;
mod notices;
mod period;
mod piece;
mod reels;
mod review;
mod scheduling;
mod selection;
mod settings;
mod side;
mod stopped;
mod stuck;
mod tile;
mod told;
mod unchecked;
mod undo;
mod unwritten;
mod warnings;
mod wishes;
mod writing;

use std::cell::Cell;

use contract::personas::ListPersonas;
use domain::id::PersonaId;
use yew::prelude::*;

pub use self::ahead::PlanAnswers;
pub use self::answer::use_pasted_text;
use self::calendar::use_planned_drafts;
pub use self::calendar::{PlanAhead, is_planned, move_planned, use_chosen_time, use_with_planned};
pub use self::entry::{
    Intent, PlanWeekButton, PlanWeekCommand, use_open_week, use_plan_week, use_planned_week, use_stopped_review_posts,
};
pub use self::gift_days::{GiftDayOnToday, PromotionHint};
pub use self::item_form::corrected_sentence;
pub use self::items::use_item_questions;
pub use self::material::NewsRow;
pub use self::notices::summary as scheduling_summary;
use self::review::Review;
use crate::backend::use_query;
use crate::components::{Bar, Empty, Icon, Select, Skeleton, To, view};
use crate::frame::persona::{use_persona, use_switch};
use crate::i18n::use_texts;
use crate::route::Route;

thread_local! {
    /// Whose plan was shown last.
    static SHOWN: Cell<Option<PersonaId>> = const { Cell::new(None) };
}

/// For a link to the plan, while no persona is chosen.
pub fn prefer_persona(persona: Option<PersonaId>) {
    SHOWN.set(persona);
}

/// Decides whose plan is shown.
#[component]
pub fn WeekPlanScreen() -> Html {
    let texts = use_texts();
    let t = texts.week_plan;
    let (personas, planned) = (use_query(ListPersonas {}), use_planned_drafts());
    let (chosen, switch) = (use_persona(), use_switch());
    let picked = use_mut_ref(entry::requested_persona);
    let redraw = use_force_update();
    let wanted = *picked.borrow();
    use_effect_with(chosen.is_some() && wanted.is_some() && chosen != wanted, move |is_another| {
        // the switch mounts this screen again, and the request waits for that
        if *is_another {
            switch.emit(wanted);
        }
    });
    let all = personas.data.clone().unwrap_or_default();
    let exists = |id: &PersonaId| all.iter().any(|view| view.persona.id == *id);
    let with_drafts = planned.data.as_ref().and_then(|planned| {
        let last = planned.drafts.iter().find(|draft| Some(draft.persona) == SHOWN.get());
        last.or(planned.drafts.first()).map(|draft| draft.persona).or(SHOWN.get())
    });
    let told = SHOWN.get().filter(|_| news::has_brought_words());
    let known = wanted.or(chosen).or(told).or(with_drafts).filter(exists);
    if chosen.is_none() && wanted.is_none() && known.is_some() {
        // the page stays with this persona when its last draft is scheduled
        picked.replace(known);
    }
    let is_settled = planned.data.is_some() || planned.error.is_some();
    let is_switching = chosen.is_some() && known.is_some() && known != chosen;
    let persona = known.or(all.first().map(|view| view.persona.id)).filter(|_| is_settled && !is_switching);
    // a persona that was just created may not be listed yet
    let Some(persona) = persona.filter(|_| known.is_some() || wanted.is_none() || !personas.fetching) else {
        let body = view(&personas, html! { <Skeleton rows=6 /> }, |all| match all.is_empty() && !personas.fetching {
            true => html! {
                <Empty icon={Icon::Sparkle} title={t.no_persona()} text={t.no_persona_text()}>
                    <div class="row wrap">
                        <To route={Route::Website} class="btn go">{ texts.website.title() }</To>
                        <To route={Route::Personas} class="btn">{ t.create_persona() }</To>
                    </div>
                </Empty>
            },
            false => html! { <Skeleton rows=6 /> },
        });
        return html! { <><Bar title={t.title()} />{ body }</> };
    };
    SHOWN.set(Some(persona));
    let options: Vec<(AttrValue, AttrValue)> =
        all.iter().map(|view| (view.persona.id.to_string().into(), view.persona.text.name.clone().into())).collect();
    let onchange = Callback::from(move |id: AttrValue| {
        picked.replace(id.parse().ok());
        redraw.force_update();
    });
    let choice = html! {
        if chosen.is_none() && all.len() > 1 {
            <Select id="plan-persona" label={texts.assistant.persona()} {options} value={persona.to_string()} {onchange} />
        }
    };
    let is_certain = entry::requested_persona().or(chosen).is_some() || all.len() == 1;
    html! { <><Review key={persona.to_string()} {persona} {is_certain} {choice} /></> }
}
