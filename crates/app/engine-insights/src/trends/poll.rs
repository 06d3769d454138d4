//! Checks the sources when they are due, in the process that publishes.

use std::time::Duration;

use contract::{ApiError, Event, Origin, Tag};
use domain::document::Typed;
use domain::document::audience::Audience;
use domain::document::trend_source::{SourceKind, TrendSource};
use domain::id::DocumentId;
use engine_core::blocking::blocking;
use engine_core::engine::{Engine, Shared};
use engine_core::feed::{FeedFailure, FeedRead, Validators};
use futures::StreamExt as _;
use networks::fetch::Fetched;
use tokio::sync::broadcast::Receiver;
use tokio::sync::broadcast::error::RecvError;
use trends::source::{self, SourceError};
use trends::{DAY_S, HOUR_S, Reading, Watch};

use super::alarms;
use super::stored::{self, State, Stored};

/// Wikimedia allows three requests at a time.
const AT_ONCE: usize = 3;
/// A sleep doesn't count the time that the computer is suspended, so the clock is read at least this often.
const NAP_S: i64 = 5 * 60;
/// A source that was just read isn't asked again on request.
const FRESH_S: i64 = 60;
/// The wait after a failure doubles from the first of these to the second.
const BACKOFF_S: (i64, i64) = (5 * 60, 6 * HOUR_S);
/// The history of a deleted source is kept for an undo.
const DELETED_S: i64 = DAY_S;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Which {
    Due,
    /// At the user's request: one source, or all.
    Asked(Option<DocumentId>),
    /// Contacts nobody, and applies the retention limit to every history.
    Prune,
}

/// Without sources it sets no timer, and waits for a document to change.
#[boxed::boxed]
pub async fn watch(engine: Shared) {
    let mut events = engine.events.subscribe();
    loop {
        let wait_s = Box::pin(round(&engine, Which::Due)).await.unwrap_or_else(|error| {
            tracing::warn!(error.code = ?error.code, "the trend sources could not be checked");
            Some(NAP_S)
        });
        let timer = async {
            match wait_s {
                Some(wait_s) => engine.ports.clock.sleep(Duration::from_secs(wait_s.unsigned_abs())).await,
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            () = timer => {}
            () = documents_change(&mut events) => {}
        }
    }
}

async fn documents_change(events: &mut Receiver<Event>) {
    loop {
        match events.recv().await {
            Ok(Event::Changed(changed)) if changed.tags.contains(&Tag::Documents) => return,
            Ok(_) => {}
            Err(RecvError::Lagged(_)) => return,
            Err(RecvError::Closed) => std::future::pending().await,
        }
    }
}

/// Returns the seconds until the next round; `None` if there is nothing to wait for.
#[boxed::boxed]
pub(super) async fn round(engine: &Engine, which: Which) -> Result<Option<i64>, ApiError> {
    let sources = engine.documents::<TrendSource>().await?;
    let mut states = stored::states(engine).await?;
    if sources.is_empty() && states.is_empty() {
        return Ok(None);
    }
    let audiences = engine.documents::<Audience>().await?;
    let (now, retention_s) = (engine.now().as_second(), i64::from(stored::retention_days(engine).await?) * DAY_S);
    let included = engine.require_feature(domain::plan::Feature::Trends).await.is_ok();
    let mut checks = Vec::new();
    for Typed { id, text, .. } in &sources {
        let state = states.remove(id).filter(|state| state.identity == stored::identity(text));
        let watch = watched(text, &audiences);
        if included && !text.paused && is_wanted(which, *id, state.as_ref(), now) {
            checks.push(check(engine, *id, text, watch, true));
        } else if state.as_ref().is_some_and(|state| now - state.tried_at > retention_s) {
            stored::forget(engine, *id).await?;
        } else if state.is_some_and(|state| which == Which::Prune || state.watch != watch) {
            checks.push(check(engine, *id, text, watch, false));
        }
    }
    for (id, _) in states.iter().filter(|(_, state)| now - state.tried_at > DELETED_S) {
        stored::forget(engine, *id).await?;
    }
    let results: Vec<Result<(), ApiError>> = futures::stream::iter(checks).buffer_unordered(AT_ONCE).collect().await;
    results.into_iter().collect::<Result<(), ApiError>>()?;

    let (states, now) = (stored::states(engine).await?, engine.now().as_second());
    let active = sources.iter().filter(|source| included && !source.text.paused);
    let next =
        active.filter_map(|source| states.get(&source.id)).map(|state| (state.next_at - now).clamp(1, NAP_S)).min();
    // paused and deleted sources still have a history to expire
    Ok(next.or((!states.is_empty()).then_some(DAY_S)))
}

fn is_wanted(which: Which, id: DocumentId, state: Option<&State>, now: i64) -> bool {
    // a last check in the future means that the clock was set back
    let is_due = state.is_none_or(|state| state.next_at <= now || state.tried_at > now + HOUR_S);
    let is_fresh = |state: &State| state.error.is_none() && now - state.tried_at < FRESH_S;
    match which {
        Which::Due => is_due,
        Which::Asked(only) if only.is_some_and(|only| only != id) => false,
        Which::Asked(_) => is_due || state.is_some_and(|state| !state.rate_limited && !is_fresh(state)),
        Which::Prune => false,
    }
}

/// A feed is searched for the topics of its audiences.
fn watched(source: &TrendSource, audiences: &[Typed<Audience>]) -> Watch {
    let mut watch = Watch::default();
    for audience in audiences.iter().filter(|audience| source.kind == SourceKind::Feed && source.is_for(audience.id)) {
        if watch.language.is_empty() {
            watch.language.clone_from(&audience.text.language);
        }
        watch.topics.extend(audience.text.topics.iter().cloned());
    }
    watch.topics.sort_by_cached_key(|topic| trends::words::key(topic));
    watch.topics.dedup_by_key(|topic| trends::words::key(topic));
    watch.topics.truncate(Audience::ITEMS_MAX);
    watch
}

async fn check(
    engine: &Engine,
    id: DocumentId,
    source: &TrendSource,
    watch: Watch,
    fetch: bool,
) -> Result<(), ApiError> {
    let mut stored = stored::load(engine, id, source).await?;
    if fetch {
        let outcome = Box::pin(read(engine, source, &stored)).await;
        note(&mut stored, source.kind, outcome, engine.now().as_second());
    }
    Box::pin(update(engine, id, source, stored, watch)).await
}

/// Stores a reading as if a check had brought it just now. For the sample.
pub async fn record(engine: &Engine, id: DocumentId, source: &TrendSource, reading: Reading) -> Result<(), ApiError> {
    let mut stored = Stored::default();
    note(&mut stored, source.kind, Ok((reading, Validators::default())), engine.now().as_second());
    update(engine, id, source, stored, watched(source, &engine.documents::<Audience>().await?)).await
}

async fn read(engine: &Engine, source: &TrendSource, stored: &Stored) -> Result<(Reading, Validators), FeedFailure> {
    let (known, known_until, now) =
        (&stored.state.validators, stored.history.observed_until(), engine.now().as_second());
    if source.kind == SourceKind::Plugin {
        let listed = Box::pin(engine.plugin_trends(&source.url, &source.language)).await;
        let listed = listed.map_err(|error| FeedFailure::Plugin(error.message))?;
        let topics = listed.iter().filter_map(|it| source::popular(&it.title, &it.summary, &it.url, it.count, now));
        return Ok((Reading::Topics(topics.collect()), Validators::default()));
    }
    let source = &follow_redirect(engine, source).await?;
    let requests = source::requests(source, known_until, now);
    if source.kind == SourceKind::Feed {
        return match engine.read_feed(&requests.main, known).await? {
            FeedRead::Unchanged => Ok((Reading::Unchanged, known.clone())),
            FeedRead::Read { feed, validators } => {
                Ok((source::read_feed(feed, now).map_err(FeedFailure::Source)?, validators))
            }
        };
    }
    let main = read_json(engine, source, &requests.main).await?;
    let extra = match &requests.extra {
        Some(url) => match read_json(engine, source, url).await {
            Err(failure) if failure.retry_after_s(now).is_some() => return Err(failure),
            answer => answer.ok(),
        },
        None => None,
    };
    Ok((
        source::read(source, &main, extra.as_deref(), known_until, now).map_err(FeedFailure::Source)?,
        Validators::default(),
    ))
}

/// The source with the title that its Wikipedia article has now. Asked at every check, because articles get renamed.
async fn follow_redirect(engine: &Engine, source: &TrendSource) -> Result<TrendSource, FeedFailure> {
    if source.kind != SourceKind::Wikipedia {
        return Ok(source.clone());
    }
    let target = match read_json(engine, source, &source::redirect_request(source)).await {
        Ok(answer) => source::redirect_target(&answer),
        Err(failure) if source.url.is_empty() || failure.retry_after_s(engine.now().as_second()).is_some() => {
            return Err(failure);
        }
        // a mirror may serve only the page views
        Err(_) => None,
    };
    Ok(TrendSource { query: target.unwrap_or_else(|| source.query.clone()), ..source.clone() })
}

async fn read_json(engine: &Engine, source: &TrendSource, url: &str) -> Result<Vec<u8>, FeedFailure> {
    match engine.fetch_document(url, "application/json", &Validators::default(), &source.contact).await? {
        Fetched::Document { body, .. } => Ok(body),
        Fetched::Unchanged => Err(FeedFailure::Source(SourceError::Format)),
    }
}

fn note(stored: &mut Stored, kind: SourceKind, outcome: Result<(Reading, Validators), FeedFailure>, now: i64) {
    let state = &mut stored.state;
    state.tried_at = now;
    match outcome {
        Ok((reading, validators)) => {
            stored.history.add(reading, now);
            let next_at = now + source::interval_s(kind);
            *state = State { validators, tried_at: now, read_at: Some(now), next_at, ..State::default() };
        }
        Err(failure) => {
            let backoff_s = (BACKOFF_S.0 << state.failures.min(10)).min(BACKOFF_S.1);
            state.next_at = now + backoff_s.max(failure.retry_after_s(now).map_or(0, i64::from));
            state.rate_limited = failure.retry_after_s(now).is_some();
            state.failures = state.failures.saturating_add(1);
            state.error = Some(locale::Language::offered().map(|language| failure.sentence(language)).collect());
        }
    }
}

/// Applies the retention limit, computes the signals and stores everything.
async fn update(
    engine: &Engine,
    id: DocumentId,
    source: &TrendSource,
    mut stored: Stored,
    watch: Watch,
) -> Result<(), ApiError> {
    let cutoff = engine.now().as_second() - i64::from(stored::retention_days(engine).await?) * DAY_S;
    let before = std::mem::take(&mut stored.signals);
    (stored.state.identity, stored.state.watch) = (stored::identity(source), watch);
    let source = source.clone();
    let assessing = blocking(move || {
        stored.history.forget_before(cutoff);
        if stored.state.read_at.is_some_and(|at| at >= cutoff) {
            stored.signals = trends::assess(&source, &stored.history, &stored.state.watch);
        }
        stored
    });
    let stored = assessing.await?;
    // first, so that a crash in between loses no alarm
    alarms::raise(engine, id, &before, &stored, cutoff).await?;
    stored::save(engine, id, &stored).await?;
    engine.announce(&[Tag::Trends], Origin::Scheduler);
    Ok(())
}
