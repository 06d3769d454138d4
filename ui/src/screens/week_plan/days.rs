//! The days of the unwritten week, drawn as sketches.

use contract::week_plan::PlannedDraftView;
use domain::mutation::When;
use jiff::civil::{Date, DateTime};
use ui_state::screens::week_plan::period::WEEK_DAYS;
use yew::prelude::*;

use crate::i18n::Texts;
use crate::state::month::moved;
use crate::state::time::time;

/// Paths in a box of 100 by 125, one for each day of the week.
const SKETCHES: [&str; 7] = [
    "M11 13h46v2H11zM11 24h32v2H11zM72 20a8 8 0 1 0 16 0 8 8 0 1 0-16 0zM11 42h78v72H11z",
    "M11 11h78v78H11zM26 101h48v2H26zM34 112h32v2H34z",
    "M20 88V42a30 30 0 0 1 60 0v46zM22 101h56v2H22zM36 112h28v2H36z",
    "M11 16h62v6H11zM11 32h44v6H11zM11 48h70v6H11zM61 100a14 14 0 1 0 28 0 14 14 0 1 0-28 0z",
    "M11 11h78v103H11z",
    "M16 47a34 34 0 1 0 68 0 34 34 0 1 0-68 0zM28 97h44v2H28zM20 108h60v2H20z",
    "M11 11h78v72H11zM11 97h62v2H11zM11 108h34v2H11z",
];

#[derive(Clone, PartialEq, Eq)]
pub struct Day {
    pub date: Date,
    /// Its first free slot.
    at: Option<DateTime>,
    /// The owner's news or answer that waits there.
    own_words: Option<String>,
}

/// The days of the first week that have a slot. While none is known, the week from `first` on.
pub fn days_of(slots: &[When], first: Date, drafts: &[&PlannedDraftView]) -> Vec<Day> {
    let day = |date: Date, at: Option<DateTime>| {
        let is_own = |draft: &&&PlannedDraftView| draft.topic.is_own() && draft.when.local.date() == date;
        Day { date, at, own_words: drafts.iter().find(is_own).map(|draft| draft.text.clone()) }
    };
    if slots.is_empty() {
        return (0..WEEK_DAYS).map(|ahead| day(moved(first, ahead), None)).collect();
    }
    let last = slots.first().map(|slot| moved(slot.local.date(), WEEK_DAYS));
    let slots = slots.iter().filter(|slot| Some(slot.local.date()) <= last);
    let mut days: Vec<Day> = slots.map(|slot| day(slot.local.date(), Some(slot.local))).collect();
    // the slot of a kept draft isn't free
    let kept = drafts.iter().filter(|draft| draft.kept && draft.topic.is_own()).map(|draft| draft.when.local);
    let in_week = kept.filter(|at| (first..moved(first, WEEK_DAYS)).contains(&at.date()));
    days.extend(in_week.map(|at| day(at.date(), Some(at))));
    days.sort_by_key(|day| day.date);
    days.dedup_by_key(|day| day.date);
    days
}

pub fn strip(days: &[Day], texts: &'static Texts) -> Html {
    let tiles = days.iter().zip(SKETCHES.into_iter().cycle()).map(|(day, sketch)| {
        html! {
            <li>
                <p class="sm">
                    <b>{ format!("{} {}", texts.time.weekday_short(day.date), day.date.day()) }</b>
                    if let Some(at) = day.at { { " " }<span class="muted">{ time(at) }</span> }
                </p>
                <div class="unwritten-day">
                    if let Some(words) = &day.own_words {
                        <p class="sm" dir="auto">{ words }</p>
                    } else {
                        <svg viewBox="0 0 100 125" aria-hidden="true"><path d={sketch} /></svg>
                    }
                </div>
            </li>
        }
    });
    html! { <ul class="unwritten-days" aria-label={texts.unwritten_week.days()}>{ for tiles }</ul> }
}
