//! What the assistant takes from other features: web pages and rising trends.

use contract::ApiError;
use contract::assistant::Source;
use contract::models::ModelFault;
use contract::trends::Trend;
use domain::id::PersonaId;
use engine_core::blocking::blocking;
use engine_core::engine::Engine;
use engine_insights::trends::list::rising_trends;
use networks::fetch::{Fetched, Validators};

pub async fn read_page(engine: &Engine, link: &str) -> Result<Source, ApiError> {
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
pub async fn rising(engine: &Engine, persona: PersonaId) -> Result<Vec<(Source, String)>, ApiError> {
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
