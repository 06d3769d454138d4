//! Facts from files and pages. Only their text is kept.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::facts::{FactKind, FactSaved, ImportFact, SourceProblem};
use contract::{ApiError, BadInput, Code};
use domain::document::fact::Fact;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use facts::read::{self, Page, Unreadable};
use networks::fetch::{Fetched, Validators};

use super::commands::{require_persona, save, shortened};
use super::{blocking, stored};

#[handler]
async fn import_fact(call: &Call, ImportFact { persona, name, data, url }: ImportFact) -> Result<FactSaved, ApiError> {
    require_persona(&call.engine, persona).await?;
    let (kind, source) = match (name.trim(), url.trim()) {
        (name, "") if !name.is_empty() => (FactKind::File, name.to_owned()),
        (_, url) if url.is_empty() || !data.is_empty() => {
            return Err(ApiError::new(Code::BadRequest, "Give either a file’s `name` and `data`, or a page’s `url`."));
        }
        (_, url) if url.contains("://") => (FactKind::Page, url.to_owned()),
        (_, url) => (FactKind::Page, format!("https://{url}")),
    };
    let (bytes, content_type) = match kind {
        FactKind::Page => Box::pin(download(&call.engine, &source)).await?,
        _ => (decode(&source, data).await?, String::new()),
    };
    let name = source.clone();
    let page = blocking(move || extract(&name, &bytes, &content_type)).await?;
    let Page { title, text } = page.map_err(|problem| refusal(&source, problem))?;
    let earlier = stored(&call.engine, persona).await?.into_iter().find(|fact| fact.text.source == source);
    let title = shortened(if title.is_empty() { &source } else { &title }, Fact::TITLE_MAX);
    let fact = match &earlier {
        Some(earlier) => Fact { text, ..earlier.text.clone() },
        None => Fact { persona: Some(persona), kind, title, text, source, replaced: Vec::new() },
    };
    save(call, fact, earlier).await
}

fn refusal(source: &str, problem: SourceProblem) -> ApiError {
    BadInput::FactSource { name: shortened(source, Fact::TITLE_MAX), problem }.into()
}

async fn decode(name: &str, data: String) -> Result<Vec<u8>, ApiError> {
    // the `base64` program wraps its lines
    let data = if data.contains('\n') { data.lines().collect() } else { data };
    if data.len() > tabular::BYTES_MAX.div_ceil(3) * 4 {
        return Err(refusal(name, SourceProblem::TooLarge));
    }
    blocking(move || BASE64.decode(data))
        .await?
        .map_err(|_| ApiError::new(Code::BadRequest, "`data` must be the file in Base64."))
}

async fn download(engine: &Engine, url: &str) -> Result<(Vec<u8>, String), ApiError> {
    let error = refusal(url, SourceProblem::Unreachable);
    match engine.fetch_document(url, "text/html,*/*;q=0.8", &Validators::default(), "").await {
        Ok(Fetched::Document { body, content_type, .. }) => Ok((body, content_type)),
        Ok(Fetched::Unchanged) => Err(error),
        Err(failure) => Err(error.with_detail(failure.sentence(engine.texts().language))),
    }
}

fn extract(name: &str, bytes: &[u8], content_type: &str) -> Result<Page, SourceProblem> {
    let page = if content_type.contains("html") || read::is_html(name, bytes) {
        read::page(&networks::page::decode(bytes, content_type))
    } else {
        let name = if content_type.contains("csv") { ".csv" } else { name };
        let text = read::file(name, bytes).map_err(|error| match error {
            Unreadable::TooLarge => SourceProblem::TooLarge,
            Unreadable::TooLong => SourceProblem::TooLong,
            Unreadable::NoText => SourceProblem::NoText,
            Unreadable::Encrypted => SourceProblem::Encrypted,
            Unreadable::Damaged => SourceProblem::Damaged,
            Unreadable::Unsupported => SourceProblem::Unsupported,
        })?;
        Page { title: String::new(), text }
    };
    match &page.text {
        text if text.is_empty() => Err(SourceProblem::NoText),
        text if Fact::is_too_long(text) => Err(SourceProblem::TooLong),
        _ => Ok(page),
    }
}
