//! Which stored event each event of a new reading is. A `UID` is only one sign: some websites make up new ones for each download,
//! and others number their events from the top.

use std::collections::{BTreeMap, BTreeSet};

use domain::document::event_calendar::CalendarEvent;
use jiff::civil::Date;

use crate::changes::{Slot, slot};
use crate::ical::{Reading, hashed};
use crate::mentions::word_set;

/// What two events have in common.
#[derive(Debug, Clone, Copy)]
enum Match {
    Everything,
    TitleAndAllTimes,
    TitleAndTime,
    TitleAndDay,
    IdAndTitle,
    IdAndPartOfTitle,
    TimeAndPartOfTitle,
    /// No other stored event that is left has it.
    Title,
    IdAndTime,
    Id,
}

const STRONGEST_FIRST: [Match; 10] = [
    Match::Everything,
    Match::TitleAndAllTimes,
    Match::TitleAndTime,
    Match::TitleAndDay,
    Match::IdAndTitle,
    Match::IdAndPartOfTitle,
    Match::TimeAndPartOfTitle,
    Match::Title,
    Match::IdAndTime,
    Match::Id,
];

struct Signs<'a> {
    event: &'a CalendarEvent,
    words: BTreeSet<String>,
    slots: BTreeSet<Slot>,
    days: BTreeSet<Date>,
}

impl<'a> Signs<'a> {
    fn of(event: &'a CalendarEvent) -> Self {
        let cancelled = event.changes.iter().map(|change| &change.from).filter(|_| event.times.is_empty());
        let slots: BTreeSet<Slot> = event.times.iter().chain(cancelled).map(slot).collect();
        let days = slots.iter().map(|(day, ..)| *day).collect();
        Self { event, words: word_set(&event.title), slots, days }
    }

    /// One title has all the words of the other, such as "Jazz night" and "Jazz night (sold out)".
    fn has_related_title(&self, other: &Self) -> bool {
        let have_words = !self.words.is_empty() && !other.words.is_empty();
        have_words && (self.words.is_subset(&other.words) || other.words.is_subset(&self.words))
    }
}

struct Matching<'a> {
    /// The stored events that have no match yet.
    left: Vec<Signs<'a>>,
    /// The ids of the events that the file still has, but as cancelled, past or unreadable.
    dormant: BTreeSet<&'a String>,
    /// The file's ids aren't known to be positions.
    trusts_ids: bool,
    today: Date,
}

impl Matching<'_> {
    fn agree(&self, kind: Match, old: &Signs<'_>, new: &Signs<'_>) -> bool {
        let id = || old.event.id == new.event.id;
        let title = || old.event.title == new.event.title;
        let time = || !old.slots.is_disjoint(&new.slots);
        let is_series = old.slots.len() > 1;
        match kind {
            Match::Everything => id() && title() && (time() || (self.trusts_ids && is_series)),
            Match::TitleAndAllTimes => title() && old.slots == new.slots,
            Match::TitleAndTime => title() && time(),
            Match::TitleAndDay => title() && !old.days.is_disjoint(&new.days),
            Match::IdAndTitle => id() && title(),
            Match::IdAndPartOfTitle => id() && old.has_related_title(new) && (self.trusts_ids || time()),
            Match::TimeAndPartOfTitle => time() && old.has_related_title(new),
            Match::Title => title() && self.is_missed(old.event),
            Match::IdAndTime => id() && time(),
            Match::Id => id() && self.trusts_ids,
        }
    }

    /// It isn't over, and the file doesn't say what became of it.
    fn is_missed(&self, event: &CalendarEvent) -> bool {
        let is_over = !event.times.is_empty() && event.coming(self.today).next().is_none();
        let is_explained = self.trusts_ids && self.dormant.contains(&event.id);
        !is_over && !is_explained
    }

    /// Returns the id of the stored event that matches.
    fn take(&mut self, kind: Match, new: &Signs<'_>) -> Option<String> {
        let mut found = self.left.iter().enumerate().filter(|(_, old)| self.agree(kind, old, new));
        let (at, _) = found.next()?;
        if matches!(kind, Match::Title) && found.next().is_some() {
            return None;
        }
        Some(self.left.remove(at).event.id.clone())
    }
}

/// The stored id of each event that has one, by the event's id in the reading.
fn stored_ids(old: &[CalendarEvent], reading: &Reading, today: Date) -> BTreeMap<String, String> {
    let known: BTreeSet<&String> = old.iter().map(|event| &event.id).collect();
    let listed: BTreeSet<&String> = reading.events.iter().map(|event| &event.id).collect();
    let mut matching = Matching {
        left: old.iter().map(Signs::of).collect(),
        dormant: reading.ids.iter().filter(|id| !listed.contains(id)).collect(),
        trusts_ids: !reading.has_numbered_ids,
        today,
    };
    let mut unmatched: Vec<Signs<'_>> = reading.events.iter().map(Signs::of).collect();
    let mut ids = BTreeMap::new();
    for kind in STRONGEST_FIRST {
        unmatched.retain(|new| {
            let Some(stored) = matching.take(kind, new) else { return true };
            let has_id_of_another = stored != new.event.id && known.contains(&new.event.id);
            matching.trusts_ids &= !has_id_of_another;
            ids.insert(new.event.id.clone(), stored);
            false
        });
    }
    ids
}

/// Gives each event the id of the stored event that it is, or else one that no other event had.
pub(crate) fn keep_ids(old: &[CalendarEvent], reading: &mut Reading, today: Date) {
    if old.is_empty() {
        return;
    }
    let mut stored = stored_ids(old, reading, today);
    let mut taken: BTreeSet<String> = old.iter().map(|event| event.id.clone()).collect();
    for event in &mut reading.events {
        if let Some(id) = stored.remove(&event.id) {
            event.id = id;
            continue;
        }
        // an event that is long gone may have left a fact under this position
        if reading.has_numbered_ids {
            let day = event.times.first().map(|time| time.day).unwrap_or_default();
            event.id = hashed(&format!("{}/{day}", event.title));
        }
        while !taken.insert(event.id.clone()) {
            event.id = hashed(&format!("{}/{}", event.id, event.title));
        }
    }
}
