//! `draft_piece`: one long piece as several posts. A writer gets the week's brief with the piece as its only source.

mod read;

use assistant::by_rules::piece::{Piece, Point};
use assistant::shortened;
use assistant::week::code::short_id;
use contract::ApiError;
use contract::models::ModelFault;
use contract::program::Language;
use contract::week_brief::{DraftPiece, PieceDrafted, WeekImported};
use contract::week_plan::{Topic, TopicKind};
use domain::Reject;
use domain::document::fact::FactKind;
use domain::post::Draft;
use engine_assistant::ai::bad_request;
use engine_assistant::ai::conversation::has_capable_model;
use engine_assistant::ai::model::Model;
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::texts::texts;
use jiff::ToSpan as _;

use super::brief::of_fact;
use super::capable::{Drafting, Ending};
use super::own::OwnKind;
use super::runs::Run;
use super::slots::{self, Place};
use super::sources::language_of;
use super::stored::Entry;
use super::{OwnWords, Planner, draft_own_words, persona_of};

/// The posts are spread over this many days, if those have enough free slots.
const SPREAD_DAYS: i64 = 14;
/// Bytes of a sentence that can be a card's headline.
const HEADLINE_MAX: usize = 110;

#[handler]
async fn draft_piece(call: &Call, command: DraftPiece) -> Result<PieceDrafted, ApiError> {
    let (engine, persona) = (&*call.engine, persona_of(call, command.persona).await?);
    let (call, run) = (&call.for_persona(Some(persona)).await?, Run::of(engine, persona));
    let cancellation = run.cancellation();
    let was_fetched = command.video.is_none() && command.data.is_empty() && command.text.trim().is_empty();
    let (piece, link) = cancellation.run(read::read(call, command)).await?;
    let _one_at_a_time = run.planning.lock().await;
    let progress = run.start(engine, persona);
    let saved = read::keep(call, persona, &piece, link, was_fetched).await?;
    let mut planner = Planner::new(call, Some(persona), &[], slots::week(engine, None)?.start).await?;
    planner.choose_piece(&short_id(saved.fact.id)).await?;
    let mut result = PieceDrafted::default();
    (result.piece, result.title) = (Some(saved.fact.id), saved.fact.title);
    result.unchanged = u32::try_from(planner.piece_drafts().len()).unwrap_or(u32::MAX);
    let drafting = Drafting { call, persona, accounts: &[], progress: &progress, cancellation: &cancellation };
    let asked = planner.write_piece(&drafting).await;
    let (stored, ending) = asked.unwrap_or_else(|error| (WeekImported::default(), Ending::Stopped(error)));
    result.written = matches!(ending, Ending::Planned) || !stored.added.is_empty();
    result.added = stored.added;
    result.undo = stored.undo;
    match ending {
        Ending::Stopped(error) if error.model == Some(ModelFault::Cancelled) && !result.written => return Err(error),
        Ending::Stopped(error) => result.stopped = Some(error),
        _ => {}
    }
    if !result.written && result.unchanged == 0 {
        let passages = cancellation.run(planner.passages(piece)).await?;
        let drafted = draft_own_words(call, persona, passages).await?;
        (result.added, result.undo) = (drafted.posts, drafted.undo);
    }
    result.undo.extend(saved.undo);
    Ok(result)
}

/// `count` of them, evenly apart.
fn spread<T: Clone>(all: &[T], count: usize) -> Vec<T> {
    let count = count.min(all.len());
    (0..count).filter_map(|at| all.get(at * (all.len() - 1) / (count - 1).max(1)).cloned()).collect()
}

/// A passage as a post that says what it is from. `title` may be empty.
fn worded(Point { heading, text }: Point, title: &str, language: &str) -> OwnWords {
    let joined = |above: &str, below: &str| format!("{above}\n\n{below}").trim().to_owned();
    let from = match Language::from_tag(language).filter(|_| !title.is_empty()) {
        Some(language) => texts(language).week_plan.piece_from(title),
        None => title.to_owned(),
    };
    let short = joined(&heading, &text);
    // without a title, the first sentence is the card's headline
    let is_long = meaning::sentences(&text).first().is_some_and(|first| first.len() > HEADLINE_MAX);
    let title = if heading.is_empty() && is_long { title.to_owned() } else { heading };
    OwnWords { kind: OwnKind::Passage, text: joined(&short, &from), short, title, ..OwnWords::default() }
}

impl Planner {
    /// Plans only from the fact with this code from now on.
    pub(super) async fn choose_piece(&mut self, code: &str) -> Result<(), ApiError> {
        let engine = &*self.call.engine;
        let facts = engine_assistant::facts::stored(engine, self.call.persona().ok_or(Reject::NotFound)?).await?;
        let piece = facts.into_iter().find(|fact| short_id(fact.id) == code && fact.text.kind != FactKind::Avoid);
        self.piece = Some(piece.ok_or_else(|| bad_request(engine.texts().week_plan.piece_gone()))?);
        Ok(())
    }

    /// With its whole text.
    pub(super) fn piece_topic(&self) -> Option<Topic> {
        let topic = of_fact(self.piece.clone()?);
        let origin = shortened(&topic.source.title, Draft::TITLE_MAX);
        let reason = self.call.engine.texts().week_plan.reason_piece().to_owned();
        Some(Topic { kind: TopicKind::Idea, origin, reason, ..topic })
    }

    /// Those that weren't discarded. An earlier piece may have had the same title.
    fn piece_drafts(&self) -> Vec<&Entry> {
        let Some(piece) = self.piece_topic() else { return Vec::new() };
        let is_its = |entry: &&Entry| {
            let topic = &entry.proposal.topic;
            let longest =
                topic.source.text.lines().filter(|line| !line.contains(&piece.origin)).max_by_key(|line| line.len());
            topic.is_own()
                && topic.origin == piece.origin
                && piece.source.text.contains(longest.unwrap_or_default().trim_start_matches("• "))
        };
        self.history.iter().filter(|entry| !entry.post.deleted).filter(is_its).collect()
    }

    async fn spread_slots(&self, count: usize) -> Result<Vec<slots::Slot>, ApiError> {
        let last = self.first_day().saturating_add((SPREAD_DAYS - 1).days());
        let mut free = self.slots_ahead(count, last).await?;
        free.truncate(free.partition_point(|slot| slot.day() <= last).max(count));
        Ok(spread(&free, count))
    }

    fn with_piece_drafts(&self, free: Vec<slots::Slot>) -> Vec<Place> {
        let drafts =
            self.piece_drafts().into_iter().filter(|entry| entry.is_untouched() && entry.time.at >= self.around);
        let mut places: Vec<Place> = drafts.cloned().map(Place::from).collect();
        places.extend(free.into_iter().map(|slot| Place { slot, entry: None }));
        places.sort_by_key(|place| place.slot.at);
        places
    }

    /// What a writer is asked to fill: the piece's untouched drafts, and as many free slots as it is still good for.
    #[boxed::boxed]
    pub(super) async fn piece_places(&self) -> Result<Vec<Place>, ApiError> {
        let wanted = self.piece.as_ref().map_or(0, |piece| Piece::posts_for(&piece.text.text));
        let count = wanted.saturating_sub(self.piece_drafts().len());
        Ok(self.with_piece_drafts(self.spread_slots(count).await?))
    }

    /// What an answer may fill. Slots have come and gone since its brief.
    #[boxed::boxed]
    pub(super) async fn all_piece_places(&self) -> Result<Vec<Place>, ApiError> {
        let last = self.first_day().saturating_add(SPREAD_DAYS.days());
        Ok(self.with_piece_drafts(self.slots_ahead(Piece::POSTS_MAX, last).await?))
    }

    /// It asks nothing if there is no capable model, or if somebody has written a post of the piece already.
    #[boxed::boxed]
    async fn write_piece(&self, drafting: &Drafting<'_>) -> Result<(WeekImported, Ending), ApiError> {
        let engine = &*self.call.engine;
        let is_written = self.piece_drafts().iter().any(|entry| !entry.is_unwritten());
        let places = self.piece_places().await?;
        if is_written || places.is_empty() || !has_capable_model(engine).await? {
            return Ok((WeekImported::default(), Ending::Incapable));
        }
        let week = self.week(&places, Vec::new()).await?.for_writer();
        let model = drafting.cancellation.run(Box::pin(Model::open(engine, self.call.persona()))).await?;
        drafting.ask_for_plan(&model, week, slots::week(engine, None)?, &places).await
    }

    /// Its passages, each with its day.
    #[boxed::boxed]
    async fn passages(&self, piece: Piece) -> Result<Vec<OwnWords>, ApiError> {
        let (topic, usual) = (self.piece_topic().ok_or(Reject::NotFound)?, self.language.clone());
        let mut passages: Vec<OwnWords> = blocking(move || {
            let language = language_of(&piece.text).unwrap_or(usual);
            let points = piece.points(Piece::posts_for(&piece.text));
            points.into_iter().map(|point| worded(point, &piece.title, &language)).collect()
        })
        .await?;
        let mut slots = self.spread_slots(passages.len()).await?.into_iter();
        for own in &mut passages {
            (own.context, own.reason, own.link) =
                (topic.origin.clone(), topic.reason.clone(), topic.source.link.clone());
            own.day = slots.next().map(|slot| slot.day());
        }
        Ok(passages)
    }
}
