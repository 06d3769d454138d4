//! Recommendations: computed from the workspace's own data, each with its evidence and one action.

mod results;
mod rules;

use std::collections::BTreeSet;

use contract::ideas::DraftIdea;
use contract::posts::{CreatePost, Written};
use contract::recommendations::{
    DismissRecommendation, FollowRecommendation, ListRecommendations, Recommendation, Recommendations, Subject,
};
use contract::trends::DraftTrend;
use contract::{ApiError, Code};
use domain::id::{AccountId, PersonaId};
use domain::post::{Content, Draft, Target};
use domain::{Key, Record};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_planning::ideas::draft_of;
use store::bulk::Table;
use trends::DAY_S;

const DISMISSALS: Table<2> = Table::new("dismissal", ["key", "until"]);
const SHOWN_MAX: usize = 5;
/// A queue has an empty slot again next week, and a topic may rise again.
const RECURRING_S: i64 = 7 * DAY_S;

#[handler]
async fn list_recommendations(call: &Call, _: ListRecommendations) -> Result<Recommendations, ApiError> {
    let mut recommendations = candidates(call).await?;
    recommendations.truncate(SHOWN_MAX);
    Ok(Recommendations { recommendations, sample: call.engine.sample })
}

#[handler]
async fn dismiss_recommendation(call: &Call, command: DismissRecommendation) -> Result<(), ApiError> {
    let DismissRecommendation { key, restore } = command;
    if restore {
        let deleted = call.engine.store.bulk_delete(&DISMISSALS, "key = ?", vec![key.into()]).await;
        return deleted.map(drop).map_err(|error| storage(&error));
    }
    if dismissed(&call.engine).await?.contains(&key) {
        return Ok(());
    }
    let subject = find(call, &key).await?.subject;
    dismiss(&call.engine, key, matches!(subject, Subject::EmptySlot { .. } | Subject::RisingTopic { .. })).await
}

#[handler]
async fn follow_recommendation(call: &Call, command: FollowRecommendation) -> Result<Written, ApiError> {
    let Recommendation { key, title, subject, .. } = find(call, &command.key).await?;
    // the others go away when the post is scheduled
    let settles = matches!(subject, Subject::PostAgain { .. } | Subject::MoreLikeThis { .. });
    let draft = match subject {
        Subject::RisingTopic { trend, .. } => {
            return call.handle(DraftTrend { trend, audience: None, persona: None }).await;
        }
        Subject::UnusedIdea { idea } => return call.handle(DraftIdea { idea, persona: None }).await,
        Subject::EmptySlot { slot } => draft_for(call, slot.persona, &slot.accounts).await?,
        Subject::SilentAccount { account } => draft_for(call, None, &[account]).await?,
        Subject::PostAgain { account, persona, post, text } => {
            let mut mentions = Vec::new();
            let base = match post {
                Some(post) => match call.engine.record(Key::Post(post)).await {
                    Ok(Record::Post(post)) => {
                        mentions = post.draft.mentions;
                        let variant = post.draft.targets.into_iter().find(|target| target.account == account);
                        variant.and_then(|target| target.variant).unwrap_or(post.draft.base)
                    }
                    _ => Content::text(text),
                },
                None => Content::text(text),
            };
            Draft { base, mentions, ..draft_for(call, persona, &[account]).await? }
        }
        Subject::MoreLikeThis { account, persona, .. } => {
            Draft { title: feeds::one_line(&title, Draft::TITLE_MAX), ..draft_for(call, persona, &[account]).await? }
        }
    };
    let written = call.handle(CreatePost { draft }).await?;
    if settles {
        dismiss(&call.engine, key, false).await?;
    }
    Ok(written)
}

/// An empty draft. Without a persona it takes the first that has one of the accounts; without accounts, the persona's.
async fn draft_for(call: &Call, persona: Option<PersonaId>, accounts: &[AccountId]) -> Result<Draft, ApiError> {
    let mut personas = call.engine.store.personas().await.map_err(|error| storage(&error))?;
    personas.retain(|persona| !persona.deleted);
    let named = personas.iter().find(|known| Some(known.id) == persona.or(call.persona()));
    let owner = personas.iter().find(|known| known.text.accounts.iter().any(|id| accounts.contains(id)));
    let mut draft = draft_of(call, named.or(owner).map(|persona| persona.id)).await?;
    if !accounts.is_empty() {
        draft.targets = accounts.iter().map(|account| Target { account: *account, variant: None }).collect();
    }
    Ok(draft)
}

/// Everything that isn't dismissed: the best of each kind first, then the second best, and so on.
#[boxed::boxed]
async fn candidates(call: &Call) -> Result<Vec<Recommendation>, ApiError> {
    let dismissed = dismissed(&call.engine).await?;
    let (post_again, more_like_this) = Box::pin(results::good_posts(call)).await?;
    let kinds = [
        Box::pin(rules::rising_topics(call)).await?,
        Box::pin(rules::empty_slots(call)).await?,
        Box::pin(rules::silent_accounts(call)).await?,
        post_again,
        Box::pin(rules::unused_ideas(call)).await?,
        more_like_this,
    ];
    let open = |kind: Vec<Recommendation>| kind.into_iter().filter(|one| !dismissed.contains(&one.key)).enumerate();
    let mut all: Vec<(usize, Recommendation)> = kinds.into_iter().flat_map(open).collect();
    all.sort_by_key(|(rank, _)| *rank);
    Ok(all.into_iter().map(|(_, one)| one).collect())
}

async fn find(call: &Call, key: &str) -> Result<Recommendation, ApiError> {
    let found = candidates(call).await?.into_iter().find(|one| one.key == key);
    found.ok_or_else(|| ApiError::new(Code::NotFound, "This recommendation no longer applies."))
}

async fn dismissed(engine: &Engine) -> Result<BTreeSet<String>, ApiError> {
    let now = engine.now().as_second();
    let rows = engine.store.bulk_query("SELECT key FROM bulk_dismissal WHERE until > ?", vec![now.into()]).await;
    Ok(rows.map_err(|error| storage(&error))?.iter().filter_map(|row| row.get(0).ok()).collect())
}

async fn dismiss(engine: &Engine, key: String, recurs: bool) -> Result<(), ApiError> {
    let now = engine.now().as_second();
    let until = if recurs { now + RECURRING_S } else { i64::MAX };
    engine.store.bulk_delete(&DISMISSALS, "until <= ?", vec![now.into()]).await.map_err(|error| storage(&error))?;
    engine.store.bulk_put(&DISMISSALS, &[[key.into(), until.into()]]).await.map_err(|error| storage(&error))
}

/// A trend that has a draft is no longer recommended.
pub(crate) async fn settle_trend(engine: &Engine, trend: &str) -> Result<(), ApiError> {
    dismiss(engine, rules::trend_key(trend), true).await
}
