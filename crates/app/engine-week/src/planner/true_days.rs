//! The days on which a post's words are true: for a new draft, and before a post is moved.

use assistant::week::Week;
use contract::ApiError;
use contract::many::{CheckMove, ListPostsOutsideDays, NamesDay};
use days::{Answer, Meaning, Mention, Period};
use domain::clearance::Obstacle;
use domain::days::Days;
use domain::id::PostId;
use domain::mutation::PostsChange;
use domain::post::{Draft, Post, PostStatus};
use domain::shown;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_delivery::clearance::obstacles;
use jiff::civil::Date;

use super::commands::check_count;
use super::{sources, stored};

/// A question quotes no more of a post's words.
const QUOTED_MAX: usize = 3;

/// What a text says about days.
pub(super) struct Named {
    true_on: Answer<Period>,
    words: Vec<String>,
    /// Of each mention that can turn wrong.
    meanings: Vec<Meaning>,
}

impl Named {
    /// Reads it as of `day`.
    pub(super) fn in_text(text: &str, day: Date) -> Self {
        let language = sources::language_of(text);
        let reading = days::read(text, language.as_deref(), day);
        let can_turn_wrong = |mention: &&Mention| match mention.meaning {
            Meaning::Habit => false,
            Meaning::Past => mention.is_relative,
            Meaning::Days(_) | Meaning::Unclear(_) => true,
        };
        let mut words: Vec<String> = Vec::new();
        for found in reading.mentions().iter().filter(can_turn_wrong).filter_map(|one| text.get(one.span.clone())) {
            if words.len() < QUOTED_MAX && !words.iter().any(|known| known.to_lowercase() == found.to_lowercase()) {
                words.push(found.to_owned());
            }
        }
        let meanings = reading.mentions().iter().filter(can_turn_wrong).map(|one| one.meaning.clone()).collect();
        Self { true_on: reading.true_on(), words, meanings }
    }

    /// Reads its captions and the words on its pictures.
    #[boxed::boxed]
    pub(super) async fn in_draft(engine: &Engine, draft: &Draft, day: Date) -> Result<Self, ApiError> {
        let files = engine.file_texts(&draft.images()).await?;
        Ok(Self::in_text(&shown::statements(draft, &files), day))
    }

    /// Every day, unless the reader is certain.
    pub(super) const fn certain(&self) -> Days {
        match &self.true_on {
            Answer::These(period) => Days { from: period.from, until: period.until },
            Answer::None | Answer::Unclear(_) => Days::ALL,
        }
    }

    /// Whether this reading, as of `day`, is likely true on it, and means the same days as the `earlier` one.
    fn means_the_same(&self, earlier: &Self, day: Date) -> bool {
        let has_day = |period: &Period| period.contains(day);
        let is_true = match &self.true_on {
            Answer::These(period) => has_day(period),
            Answer::Unclear(likely) => likely.iter().any(has_day),
            Answer::None => false,
        };
        let is_known = |meaning: &Meaning| match meaning {
            Meaning::Days(_) | Meaning::Habit => true,
            Meaning::Unclear(choices) => !choices.is_empty(),
            Meaning::Past => false,
        };
        is_true && !self.meanings.is_empty() && self.meanings == earlier.meanings && self.meanings.iter().all(is_known)
    }

    /// The days that the post can move to from `due` without a doubt about these words.
    #[boxed::boxed]
    pub(super) async fn safe_days(&self, engine: &Engine, post: &Post, due: Date) -> Result<Days, ApiError> {
        if !matches!(self.true_on, Answer::Unclear(_)) {
            return Ok(self.certain());
        }
        // whoever gave it days has settled what the reader can't, but a plan's days were for the plan's words
        let is_edited = stored::find(engine, post.id).await?.is_some_and(|entry| entry.is_edited());
        Ok(if post.draft.days.is_all() || is_edited { Days::only(due) } else { Days::ALL })
    }
}

/// The days of a writer's post. Its words are read as of the day that it was written for, which may not be its `slot` any more.
#[boxed::boxed]
pub(super) async fn of_written(
    engine: &Engine,
    week: &Week,
    post: &assistant::week::Post,
    draft: &Draft,
    slot: Date,
) -> Result<Days, ApiError> {
    let meant_for = post.day.unwrap_or(slot);
    let mut quoted = week.sources.iter().filter(|source| post.quotes(&source.topic.source.text));
    // several sources may have the same words, so the one that the writer names comes first
    let named = post.source.and_then(|at| week.sources.get(at)).filter(|one| post.quotes(&one.topic.source.text));
    let until = named.or_else(|| quoted.next()).and_then(|source| source.days.1);
    let read = Named::in_draft(engine, draft, meant_for).await?.certain();
    Ok(post.true_days(meant_for).within(Days { from: None, until }).within(read))
}

/// The day that this change gives a post that is due on `from`.
fn new_day(change: &PostsChange, post: &Post, from: Date) -> Option<Date> {
    match change {
        PostsChange::Shift { days } => from.checked_add(jiff::Span::new().try_days(*days).ok()?).ok(),
        PostsChange::MoveTo { when } => Some(when.local.date()),
        PostsChange::MoveEach { times } => Some(times.get(&post.id)?.local.date()),
        _ => None,
    }
}

#[handler]
async fn check_move(call: &Call, command: CheckMove) -> Result<Vec<NamesDay>, ApiError> {
    check_count(command.posts.len())?;
    let engine = &*call.engine;
    let mut posts = engine.store.posts(&command.posts).await.map_err(storage)?;
    let mut found = Vec::new();
    for id in &command.posts {
        let Some(post) = posts.remove(id) else { continue };
        if post.deleted || post.status == PostStatus::Published || !post.id.is_original() {
            continue;
        }
        let from = match &post.schedule {
            Some(time) => Some(time.local.date()),
            None => stored::find(engine, post.id).await?.map(|entry| entry.time.local.date()),
        };
        // its words weren't written for a day outside its days, so a move into them can only help
        let Some(from) = from.filter(|from| post.draft.days.contains(*from)) else { continue };
        // outside its days, the move itself is refused
        let to = new_day(&command.change, &post, from).filter(|to| *to != from && post.draft.days.contains(*to));
        let Some(to) = to else { continue };
        let named = Named::in_draft(engine, &post.draft, from).await?;
        if named.safe_days(engine, &post, from).await?.contains(to) {
            continue;
        }
        let moved = Named::in_draft(engine, &post.draft, to).await?;
        if !moved.means_the_same(&named, to) {
            found.push(NamesDay { post: post.id, title: post.draft.shown_title(), words: named.words, to });
        }
    }
    Ok(found)
}

#[handler]
async fn list_posts_outside_days(call: &Call, _: ListPostsOutsideDays) -> Result<Vec<PostId>, ApiError> {
    let posts = call.engine.store.waiting_posts_with_days().await.map_err(storage)?;
    let found = obstacles(&call.engine, &Vec::from_iter(&posts)).await?;
    let is_outside = |post: &PostId| matches!(found.of_post(*post), Some(Obstacle::OutsideDays(_)));
    Ok(posts.iter().map(|post| post.id).filter(is_outside).collect())
}
