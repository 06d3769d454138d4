//! A persona's own posts, and `check_voice`.

use std::collections::BTreeSet;

use assistant::voice::{Habits, closest, fingerprint};
use contract::ApiError;
use contract::analytics::{Filter, PostResult};
use contract::assistant::{CheckVoice, Hint, VoiceCheck};
use domain::document::planned_draft::PlannedDraft;
use domain::document::voice::Voice;
use domain::id::{PersonaId, PostId};
use domain::post::Content;
use domain::text::phrases::Words;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_metrics::public::{limited_posts, only_public};
use engine_metrics::query::post_results;

use super::{bad_request, brief};

/// A persona's newest posts that went out or are going to, with the start of their first text.
const OWN_POSTS: &str = "SELECT id, status = 'published', json_extract(data, '$.draft.assisted_by') IS NOT NULL, \
    substr(ifnull(json_extract(data, '$.draft.base.parts[0].text'), ''), 1, 3000) FROM post INDEXED BY post_by_change \
    WHERE deleted = 0 AND status IN ('published', 'scheduled') AND persona IS ? ORDER BY updated_at DESC LIMIT 100";
/// The newest posts with figures that are read.
const MEASURED_MAX: u32 = 100;

#[derive(Debug)]
pub struct OwnPost {
    /// Absent if it was made outside Sendoff.
    pub id: Option<PostId>,
    pub published: bool,
    /// A model helped, so it says little about the persona's own habits.
    pub assisted: bool,
    /// It went out as the plan made it from a note or a passage, so nobody wrote it as a post. Only [`posts_of`] finds out.
    is_as_planned: bool,
    pub text: String,
    /// On the account where it did best.
    pub engagements: u64,
}

impl OwnPost {
    /// A prompt may show it.
    pub(super) const fn is_example(&self) -> bool {
        self.published && !self.assisted && !self.is_as_planned
    }
}

/// The public ones, which a model may see: those made in Sendoff, and then those that were collected or imported. Each group has
/// its newest first.
#[boxed::boxed]
pub async fn posts_of(engine: &Engine, persona: Option<PersonaId>) -> Result<Vec<OwnPost>, ApiError> {
    let results = only_public(engine, newest_results(engine, persona).await?).await?;
    let mut posts = posts_with(engine, persona, results).await?;
    let ids: Vec<PostId> = posts.iter().filter_map(|post| post.id).collect();
    let limited = limited_posts(engine, &ids).await?;
    posts.retain(|post| post.id.is_none_or(|id| !limited.contains(&id)));
    for post in posts.iter_mut().filter(|post| post.is_example()) {
        let Some(id) = post.id else { continue };
        let Some(planned) = engine.document::<PlannedDraft>(PlannedDraft::id(id)).await? else { continue };
        post.is_as_planned = planned.text.proposals.iter().any(|proposal| proposal.text.trim() == post.text.trim());
    }
    Ok(posts)
}

/// As [`posts_of`], whatever their audience. For checks that run on this computer.
#[boxed::boxed]
async fn all_posts_of(engine: &Engine, persona: Option<PersonaId>) -> Result<Vec<OwnPost>, ApiError> {
    posts_with(engine, persona, newest_results(engine, persona).await?).await
}

async fn newest_results(engine: &Engine, persona: Option<PersonaId>) -> Result<Vec<PostResult>, ApiError> {
    post_results(engine, &Filter { persona, ..Filter::default() }, None, None, MEASURED_MAX).await
}

#[boxed::boxed]
async fn posts_with(
    engine: &Engine,
    persona: Option<PersonaId>,
    results: Vec<PostResult>,
) -> Result<Vec<OwnPost>, ApiError> {
    let values = vec![persona.map(|id| id.to_string()).into()];
    let rows = engine.store.bulk_query(OWN_POSTS, values).await.map_err(storage)?;
    let own = rows.iter().filter_map(|row| {
        let id = Some(row.get::<String>(0).ok()?.parse().ok().filter(|id: &PostId| id.is_original())?);
        let measured = results.iter().filter(|result| result.measured.post == id);
        Some(OwnPost {
            id,
            published: row.get::<i64>(1).ok()? != 0,
            assisted: row.get::<i64>(2).ok()? != 0,
            is_as_planned: false,
            text: row.get::<String>(3).ok().filter(|text| !text.trim().is_empty())?,
            engagements: measured.filter_map(|result| result.engagements).max().unwrap_or(0),
        })
    });
    let mut posts: Vec<OwnPost> = own.collect();
    if results.iter().any(|result| result.measured.post.is_none()) {
        let mut others = engine.store.personas().await.map_err(storage)?;
        others.retain(|other| !other.deleted && Some(other.id) != persona);
        // on an account that personas share, nothing says whose post it was
        let is_own =
            |result: &PostResult| others.iter().all(|one| !one.text.accounts.contains(&result.measured.account));
        add_collected(&mut posts, results.into_iter().filter(is_own));
    }
    Ok(posts)
}

fn add_collected(posts: &mut Vec<OwnPost>, results: impl Iterator<Item = PostResult>) {
    let mut seen: BTreeSet<Vec<String>> = posts.iter().map(|post| fingerprint(&post.text)).collect();
    seen.insert(Vec::new());
    for PostResult { measured, engagements, .. } in results {
        let is_reply_or_repost = measured.text.starts_with('@') || measured.text.starts_with("RT @");
        let text: String = measured.text.chars().take(Voice::EXAMPLE_MAX).collect();
        if measured.post.is_none()
            && measured.deleted_at.is_none()
            && !is_reply_or_repost
            && seen.insert(fingerprint(&text))
        {
            let engagements = engagements.unwrap_or(0);
            posts.push(OwnPost { id: None, published: true, assisted: false, is_as_planned: false, text, engagements });
        }
    }
}

/// Each once: a recurring post isn't a habit.
fn own_words<'a>(posts: impl Iterator<Item = &'a OwnPost>, examples: &'a [String]) -> Vec<&'a str> {
    let texts = posts.filter(|post| !post.assisted).map(|post| post.text.as_str());
    let mut texts: Vec<&str> = texts.chain(examples.iter().map(String::as_str)).collect();
    texts.sort_unstable();
    texts.dedup();
    texts
}

#[handler]
async fn check_voice(
    call: &Call,
    CheckVoice { persona, text, hints_only }: CheckVoice,
) -> Result<VoiceCheck, ApiError> {
    let engine = &*call.engine;
    if text.chars().nth(Content::TEXT_MAX).is_some() {
        return Err(bad_request("The text is longer than 65,000 characters."));
    }
    let voice = match persona {
        Some(id) => {
            brief::persona(engine, id).await?;
            engine_planning::audiences::voice(engine, id).await?
        }
        None => Voice::default(),
    };
    let posts = all_posts_of(engine, persona).await?;
    let own = own_words(posts.iter(), &voice.examples);
    let count = u32::try_from(own.len()).unwrap_or(u32::MAX);
    if text.trim().is_empty() {
        return Ok(VoiceCheck { posts: count, hints: Vec::new(), closest: None });
    }
    let (habits, words) = (Habits::learn(own), Words::of(&text));
    let banned = voice.banned.iter().filter(|phrase| words.contains(phrase));
    let banned = banned.map(|phrase| Hint::Banned { phrase: phrase.clone() });
    let hints = banned.chain(habits.iter().flat_map(|habits| habits.hints(&text))).collect();
    let mut authors = if hints_only { Vec::new() } else { other_personas(engine, persona).await? };
    authors.extend(persona.zip(habits));
    let closest = closest(&text, &authors).copied().filter(|_| authors.len() > 1);
    Ok(VoiceCheck { posts: count, hints, closest })
}

async fn other_personas(engine: &Engine, persona: Option<PersonaId>) -> Result<Vec<(PersonaId, Habits)>, ApiError> {
    let mut learned = Vec::new();
    for other in engine.store.personas().await.map_err(storage)? {
        if !other.deleted && Some(other.id) != persona {
            let (posts, voice) = (
                all_posts_of(engine, Some(other.id)).await?,
                engine_planning::audiences::voice(engine, other.id).await?,
            );
            learned.extend(Habits::learn(own_words(posts.iter(), &voice.examples)).map(|habits| (other.id, habits)));
        }
    }
    Ok(learned)
}
