//! Importing a file or subscribing to a URL: as a new calendar, or in place of the one that it is a newer copy of.

use std::collections::BTreeSet;
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::dates::{CalendarSaved, ImportCalendar};
use contract::notes::{ImportNote, ImportNoteKind};
use contract::{ApiError, Code};
use dates::ical::Reading;
use dates::{changes, updates};
use domain::Reject;
use domain::document::event_calendar::EventCalendar;
use domain::document::{Body as _, FieldError, Problem, Type, Typed, Write};
use domain::id::{DocumentId, PersonaId};
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_planning::dates::calendars_of;

use super::calendars::{find, lock, note_check, read, update, view, write};
use super::event_facts::day_in;
use super::holidays::home_zone;
use super::notes;
use super::subscription::Subscription;
use crate::persona::persona_of;
use crate::shared_id;

/// The persona's calendar that an import is a newer copy of. A file never takes a subscription's place unasked.
async fn earlier(
    engine: &Engine,
    persona: PersonaId,
    subscription: Option<&Subscription>,
    reading: &Reading,
    zone: &str,
) -> Result<Option<Typed<EventCalendar>>, ApiError> {
    let mut similar = None;
    for calendar in calendars_of(engine, persona).await? {
        if let Some(new) = subscription
            && Subscription::stored(engine, &calendar).await.is_ok_and(|old| old.url == new.url)
        {
            return Ok(Some(calendar));
        }
        let may_replace = subscription.is_some() || !calendar.text.subscribed;
        if may_replace && changes::is_copy_of(reading, &updates::in_zone(&calendar.text, zone, reading)) {
            similar = Some(calendar);
        }
    }
    Ok(similar)
}

async fn contents(engine: &Engine, request: &mut ImportCalendar) -> Result<(Option<Subscription>, Vec<u8>), ApiError> {
    let bad = |message| ApiError::new(Code::BadRequest, message);
    match (request.url.is_empty(), request.name.trim().is_empty()) {
        (true, false) => {
            let data = std::mem::take(&mut request.data);
            let bytes = blocking(move || BASE64.decode(data.lines().collect::<String>())).await?;
            Ok((None, bytes.map_err(|_| bad("`data` must be the file in Base64."))?))
        }
        (false, _) if request.data.is_empty() => {
            if engine.sample {
                return Err(ApiError::new(Code::Unreachable, engine.texts().feeds.sample()));
            }
            let subscription = Subscription::typed(engine, request)?;
            engine.keeper().may_connect()?;
            let bytes = subscription.download(engine).await?;
            Ok((Some(subscription), bytes))
        }
        _ => Err(bad("Give either a file’s `name` and `data`, or a calendar’s `url`.")),
    }
}

/// Follows from the URL, or else from the events, so that two members who add one calendar get the same id.
async fn new_id(
    engine: &Engine,
    persona: PersonaId,
    subscription: Option<&Subscription>,
    reading: &Reading,
) -> Result<DocumentId, ApiError> {
    if engine.documents::<EventCalendar>().await?.len() >= EventCalendar::COUNT_MAX {
        let error = FieldError::new(Type::EventCalendar.wire(), Problem::TooMany { limit: EventCalendar::COUNT_MAX });
        return Err(Reject::Field { error }.into());
    }
    let key = match subscription {
        Some(subscription) => subscription.url.to_string(),
        None => {
            let mut lines = BTreeSet::from([reading.name.clone()]);
            for event in &reading.events {
                lines.extend(event.times.iter().map(|time| format!("{} {} {}", time.day, event.title, event.place)));
            }
            Vec::from_iter(lines).join("\n")
        }
    };
    shared_id::unused(engine, persona, &format!("event_calendar/{key}")).await
}

#[handler]
async fn import_calendar(call: &Call, request: ImportCalendar) -> Result<CalendarSaved, ApiError> {
    let mut request = request;
    let engine = &*call.engine;
    let persona = persona_of(call, request.persona).await?;
    let (subscription, bytes) = contents(engine, &mut request).await?;
    let bytes = Arc::new(bytes);
    let (source, code) = match &subscription {
        Some(subscription) => (subscription.url.host_str().unwrap_or_default(), Code::BadAnswer),
        None => (request.name.as_str(), Code::BadRequest),
    };
    let now = engine.now();
    let home = home_zone(engine, persona, &bytes).await?;
    let known_zone = match request.zone.clone() {
        Some(zone) => Some(zone),
        None => {
            let bytes = Arc::clone(&bytes);
            let home = home.clone();
            blocking(move || updates::own_zone(&bytes, &home, now)).await?
        }
    };
    let mut zone = known_zone.clone().unwrap_or(home);
    let mut reading = read(engine, Arc::clone(&bytes), &zone, code).await?;

    let _writing = lock(engine).await;
    let old = match request.calendar {
        Some(id) => {
            Some(calendars_of(engine, persona).await?.into_iter().find(|one| one.id == id).ok_or(Reject::NotFound)?)
        }
        None => earlier(engine, persona, subscription.as_ref(), &reading, &zone).await?,
    };
    // a guess doesn't replace the zone that a calendar has
    if let Some(old) = old.as_ref().filter(|old| known_zone.is_none() && old.text.zone != zone) {
        zone.clone_from(&old.text.zone);
        reading = read(engine, bytes, &zone, code).await?;
    }
    let mut head = old.as_ref().map(|old| updates::in_zone(&old.text, &zone, &reading)).unwrap_or_default();
    head.persona = Some(persona);
    head.zone.clone_from(&zone);
    head.source = feeds::one_line(source, EventCalendar::NAME_MAX - 1);
    head.subscribed = subscription.is_some();
    head.name = if reading.name.is_empty() { head.source.clone() } else { reading.name.clone() };

    let language = engine.texts().language;
    let today = day_in(&head, now);
    let unreadable = notes::unreadable_titles(&reading);
    let mut saved = CalendarSaved {
        updated: old.is_some(),
        notes: notes::of_reading(&reading, &zone, language),
        ..CalendarSaved::default()
    };
    let calendar = if let Some(old) = old {
        saved.undo = write(engine, update(call, &old, head.clone(), reading).await?).await?;
        let calendar = find(engine, old.id).await?;
        if old.text.zone != zone {
            let message = dates::texts(language).dates.new_zone(&old.text.zone, &zone);
            saved.notes.insert(0, ImportNote::new(ImportNoteKind::Zone, message));
        }
        saved.notes.extend(notes::of_update(&head, &calendar.text, today, language));
        calendar
    } else {
        let id = new_id(engine, persona, subscription.as_ref(), &reading).await?;
        let new = changes::updated(&head, reading, &BTreeSet::new(), today, now);
        saved.undo = write(engine, vec![Write::add(id, &new)]).await?;
        find(engine, id).await?
    };
    if let Some(subscription) = subscription {
        note_check(engine, &calendar, Ok(unreadable.clone())).await?;
        subscription.store(engine, &calendar).await?;
    }
    saved.notes.sort_by_key(|note| note.kind);
    saved.calendar = view(engine, &calendar).await?;
    saved.calendar.unreadable_titles = unreadable;
    Ok(saved)
}
