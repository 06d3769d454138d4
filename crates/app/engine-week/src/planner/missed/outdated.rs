//! Checks whether a missed post would still be true on another day.

use contract::ApiError;
use domain::days::Days;
use domain::document::campaign::Campaign;
use domain::document::news::News;
use domain::post::Post;
use domain::shown;
use engine_assistant::facts::confirmed::Confirmations;
use engine_assistant::facts::outdated::drop_waived;
use engine_core::engine::Engine;
use jiff::civil::Date;

use crate::planner::stored;
use crate::planner::true_days::Named;

/// The days that it may move to: its own, those that its words allow, and those of its campaign.
#[boxed::boxed]
pub(super) async fn true_days(engine: &Engine, post: &Post, was_due: Date) -> Result<Days, ApiError> {
    let by_words = Named::in_draft(engine, &post.draft, was_due).await?.safe_days(engine, post, was_due).await?;
    let campaigns = engine.documents::<Campaign>().await?;
    let ends = campaigns.iter().filter(|one| post.draft.labels.contains(&one.text.label)).map(|one| one.text.to);
    let until = ends.filter(|last| *last >= was_due).chain(end_of_news(engine, post).await?).min();
    Ok(post.draft.days.within(by_words).within(Days { from: None, until }))
}

/// For a draft that was planned from news before posts had days.
async fn end_of_news(engine: &Engine, post: &Post) -> Result<Option<Date>, ApiError> {
    let entry = stored::find(engine, post.id).await?;
    let Some(entry) = entry.filter(|_| post.draft.days.is_all()) else { return Ok(None) };
    let facts = engine_assistant::facts::stored(engine, entry.persona).await?;
    let news = facts.iter().filter_map(|fact| News::of(&fact.text));
    let own = news.filter(|news| entry.proposal.topic.source.text.contains(&news.text));
    Ok(own.filter_map(|news| news.item.days.until).min())
}

#[boxed::boxed]
pub(super) async fn contradicts_facts(
    engine: &Engine,
    post: &Post,
    day: Date,
    confirmations: &mut Confirmations,
) -> Result<bool, ApiError> {
    let files = engine.file_texts(&post.draft.images()).await?;
    let text = shown::statements(&post.draft, &files);
    let personas =
        post.draft.persona.map_or_else(|| Vec::from_iter(post.owners.personas.iter().copied()), |id| vec![id]);
    for persona in personas {
        let mut found = confirmations.unconfirmed_conflicts(engine, (persona, post.id), &text, day).await?;
        drop_waived(post, &mut found);
        if !found.is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}
