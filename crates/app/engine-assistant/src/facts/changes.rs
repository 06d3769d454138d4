//! Names the changes that may hold a post: a replaced value, a closed day, and a moved or cancelled event.

use dates::updates::moves;
use domain::document::Typed;
use domain::document::event_calendar::{CalendarEvent, EventCalendar, EventChange, EventTime};
use domain::document::fact::{Fact, ReplacedValue};
use domain::hash::ContentHash;
use domain::outdated::FactChange;
use jiff::Timestamp;
use jiff::civil::Date;

pub(super) fn of_value(subject: &str, old: &str, new: &str) -> FactChange {
    FactChange { old: ContentHash::of_fact(&["value", subject, old]), new: ContentHash::of_fact(&[new]) }
}

pub(super) fn of_closure(day: Date) -> FactChange {
    FactChange { old: ContentHash::of_fact(&["open", &day.to_string()]), new: ContentHash::of_fact(&[]) }
}

pub(super) fn of_event(event: &CalendarEvent, change: &EventChange) -> FactChange {
    let slot = |time: &EventTime| time.day.to_datetime(time.start.unwrap_or_default()).to_string();
    let new = change.to.as_ref().map(slot).unwrap_or_default();
    FactChange {
        old: ContentHash::of_fact(&["event", &event.id, &slot(&change.from)]),
        new: ContentHash::of_fact(&[&new]),
    }
}

/// A change that the facts or calendars record.
#[derive(Debug)]
pub(super) struct Recorded {
    /// As in [`FactChange`].
    pub old: ContentHash,
    /// `None` if it was made before the upgrade.
    pub at: Option<Timestamp>,
    /// The subject and its old value, which a later edit may put back.
    pub value: Option<(String, String)>,
}

/// Closures and events have a time in every version, so they count only `since` the first start of one that holds posts.
pub(super) fn recorded(
    facts: &[Typed<Fact>],
    calendars: &[Typed<EventCalendar>],
    business: &str,
    since: Timestamp,
) -> Vec<Recorded> {
    let dated =
        |change: FactChange, at: Timestamp| Recorded { old: change.old, at: (at >= since).then_some(at), value: None };
    let mut all = Vec::new();
    for fact in facts {
        if let Some(news) = assistant::news::of(&fact.text, business) {
            all.extend(news.item.closed.into_iter().map(|day| dated(of_closure(day), fact.updated_at)));
            continue;
        }
        all.extend(fact.text.replaced.iter().map(|ReplacedValue { subject, old, at, .. }| Recorded {
            old: of_value(subject, old, "").old,
            at: *at,
            value: Some((subject.clone(), old.clone())),
        }));
    }
    for event in calendars.iter().flat_map(|calendar| &calendar.text.events) {
        all.extend(moves(event).map(|change| dated(of_event(event, change), change.noticed_at)));
    }
    all
}

/// [`Fact::replaced`] after `old` is given this `text`.
pub(super) fn replaced_after(old: &Fact, text: &str, now: Timestamp) -> Vec<ReplacedValue> {
    let new = facts::replaced_values(super::source(old, &[]), text);
    let is_new = |known: &ReplacedValue| new.iter().any(|one| one.subject == known.subject && one.old == known.old);
    let earlier: Vec<_> = old.replaced.iter().filter(|known| !is_new(known)).cloned().collect();
    let dated = |facts::Replacement { subject, old, new }| ReplacedValue { subject, old, at: Some(now), new };
    new.into_iter().map(dated).chain(earlier).collect()
}
