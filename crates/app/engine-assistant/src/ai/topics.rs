//! What the assistant takes from other features: web pages, rising trends and the posts that did best.

use contract::ApiError;
use contract::analytics::Filter;
use contract::assistant::Source;
use contract::models::ModelFault;
use contract::trends::Trend;
use domain::id::{PersonaId, PostId};
use engine_core::blocking::blocking;
use engine_core::engine::Engine;
use engine_insights::trends::list::rising_trends;
use networks::fetch::{Fetched, Validators};

/// The newest measured posts, among which the best are looked for.
const MEASURED_MAX: u32 = 100;

pub(super) async fn read_page(engine: &Engine, link: &str) -> Result<Source, ApiError> {
    let unreadable = || ApiError::from(ModelFault::PageUnreadable);
    let fetched = engine.fetch_document(link, "text/html,application/xhtml+xml", &Validators::default(), "").await;
    let fetched = fetched.map_err(|failure| unreadable().with_detail(failure.sentence(engine.texts().language)))?;
    let Fetched::Document { body, content_type, .. } = fetched else { return Err(unreadable()) };
    let link = link.to_owned();
    let read = move || assistant::page::read(&networks::page::decode(&body, &content_type), &link);
    let page = blocking(read).await?;
    if page.title.is_empty() && page.text.is_empty() { Err(unreadable()) } else { Ok(page) }
}

/// Each with its evidence. Only those that match an audience's topics: a trend that doesn't may be a disaster in the news.
pub(super) async fn rising(engine: &Engine, persona: PersonaId) -> Result<Vec<(Source, String)>, ApiError> {
    let trends = rising_trends(engine, Some(persona), None).await?.into_iter().filter(Trend::fits);
    let source = |trend: Trend| {
        let headlines = trend.examples.into_iter().map(|example| example.title);
        let text = std::iter::once(trend.about).chain(headlines).collect::<Vec<_>>().join("\n");
        // a hashtag's link is only its timeline
        let link = trend.link.filter(|_| !trend.title.starts_with('#')).unwrap_or_default();
        (Source { title: trend.title, text, link }, trend.evidence)
    };
    Ok(trends.map(source).collect())
}

/// Those with the most engagements first.
pub(super) async fn best_posts(engine: &Engine, persona: Option<PersonaId>) -> Result<Vec<PostId>, ApiError> {
    let mut results = engine.post_results(&Filter { persona, ..Filter::default() }, None, None, MEASURED_MAX).await?;
    results.retain(|result| result.engagements > Some(0));
    results.sort_by_key(|result| std::cmp::Reverse(result.engagements));
    Ok(results.into_iter().filter_map(|result| result.measured.post).collect())
}
