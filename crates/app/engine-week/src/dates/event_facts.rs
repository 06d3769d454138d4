//! The facts of ticked events. The first paragraph follows the calendar. So does the rest, until the user edits it.

use std::collections::BTreeMap;

use contract::ApiError;
use contract::program::Language;
use domain::document::audience::Audience;
use domain::document::event_calendar::{CalendarEvent, EventCalendar};
use domain::document::fact::Fact;
use domain::document::{Change, Document, Typed, Write};
use domain::id::DocumentId;
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;

use crate::planner::sources;

pub(super) fn day_in(calendar: &EventCalendar, at: Timestamp) -> Date {
    TimeZone::get(&calendar.zone).unwrap_or(TimeZone::UTC).to_datetime(at).date()
}

/// The facts of one calendar's events, deleted ones too.
pub(super) struct EventFacts<'a> {
    calendar: &'a Typed<EventCalendar>,
    stored: BTreeMap<DocumentId, Document>,
    today: Date,
}

impl<'a> EventFacts<'a> {
    pub async fn load(engine: &Engine, calendar: &'a Typed<EventCalendar>) -> Result<Self, ApiError> {
        let ids: Vec<_> = calendar.text.events.iter().map(|event| event.fact_id(calendar.id)).collect();
        let stored = engine.store.documents_by_id(&ids).await.map_err(storage)?;
        let stored = stored.into_iter().map(|document| (document.id, document)).collect();
        Ok(Self { calendar, stored, today: day_in(&calendar.text, engine.now()) })
    }

    fn of(&self, event: &CalendarEvent) -> Option<&Document> {
        self.stored.get(&event.fact_id(self.calendar.id))
    }

    pub fn is_ticked(&self, event: &CalendarEvent) -> bool {
        self.of(event).is_some_and(|fact| !fact.deleted)
    }

    pub fn untick(&self, event: &CalendarEvent) -> Option<Write> {
        self.is_ticked(event).then(|| Write::delete::<Fact>(event.fact_id(self.calendar.id)))
    }

    /// What makes `event` a fact that is up to date. `before` is its stored version.
    pub fn tick(&self, before: &CalendarEvent, event: &CalendarEvent, language: Option<Language>) -> Vec<Write> {
        let (id, calendar) = (event.fact_id(self.calendar.id), &self.calendar.text);
        let schedule = dates::wording::schedule(event, self.today, language);
        let with = |rest: &str| format!("{schedule}\n\n{rest}").trim().to_owned();
        let stored = self.of(event).and_then(|fact| Document { deleted: false, ..fact.clone() }.read::<Fact>());
        let Some(Typed { text: old, .. }) = stored else {
            let (title, text) = (event.title.clone(), with(&event.description));
            // a source that is a URL would become the link of its posts
            let source = if calendar.name.starts_with("http") { String::new() } else { calendar.name.clone() };
            return vec![Write::add(id, &Fact { persona: calendar.persona, title, text, source, ..Fact::default() })];
        };
        let rest = dates::wording::without_schedule(&old.text);
        let new = Fact {
            title: if old.title == before.title { event.title.clone() } else { old.title.clone() },
            text: with(if rest == before.description { &event.description } else { rest }),
            ..old.clone()
        };
        let restore = (!self.is_ticked(event)).then(|| Write { change: Change::Restore, ..Write::delete::<Fact>(id) });
        // without a base, because merging two computers' dates word by word would mix them
        restore.into_iter().chain((new != old).then(|| Write::edit(id, &new, None))).collect()
    }

    /// What brings the facts in line with the copy `new`, and with today's date.
    pub async fn follow(&self, call: &Call, new: &EventCalendar) -> Result<Vec<Write>, ApiError> {
        let (mut writes, mut due) = (Vec::new(), Vec::new());
        for (before, fact) in self.calendar.text.events.iter().filter_map(|event| Some((event, self.of(event)?))) {
            let next = |event: &CalendarEvent, day| event.coming(day).next().map(|time| time.day);
            let Some(event) =
                new.events.iter().find(|event| event.id == before.id && next(event, self.today).is_some())
            else {
                writes.extend(self.untick(before));
                continue;
            };
            let is_back = next(before, self.today).is_none() && before.changes.iter().any(|change| change.ticked);
            let is_stale = before != event || next(event, day_in(new, fact.updated_at)) != next(event, self.today);
            if is_back || (is_stale && !fact.deleted) {
                due.push((before, event));
            }
        }
        if !due.is_empty() {
            let language = language(call, new).await?;
            writes.extend(due.into_iter().flat_map(|(before, event)| self.tick(before, event, language)));
        }
        Ok(writes)
    }
}

/// That of the persona's posts, if Sendoff can write dates in it.
pub(super) async fn language(call: &Call, calendar: &EventCalendar) -> Result<Option<Language>, ApiError> {
    let call = call.for_persona(calendar.persona).await?;
    let mut audiences: Vec<Audience> = call.documents().await?.into_iter().map(|audience| audience.text).collect();
    audiences.retain(|audience| calendar.persona.is_some_and(|persona| audience.personas.contains(&persona)));
    // the user's language, unless an audience or the facts have another
    audiences.push(Audience { language: call.engine.texts().language.code().to_owned(), ..Audience::default() });
    Ok(Language::from_tag(&sources::language(&call, &audiences).await?))
}
