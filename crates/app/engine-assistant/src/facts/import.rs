//! Facts from files and pages. Only their text is kept.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::facts::{FactKind, FactSaved, ImportFact, SourceProblem};
use contract::program::Language;
use contract::{ApiError, BadInput, Code};
use domain::document::fact::Fact;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::texts::texts;
use facts::read::{self, Contents, Page, Unreadable};
use networks::fetch::{Fetched, Validators};

use super::blocking;
use super::commands::shortened;
use super::recognise::Recogniser;

/// Pages that a warning lists.
const LISTED_MAX: usize = 12;

#[handler]
async fn import_fact(call: &Call, ImportFact { persona, name, data, url }: ImportFact) -> Result<FactSaved, ApiError> {
    call.engine.live_persona(persona).await?;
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
    let page = Box::pin(extract_or_recognise(&call.engine, source.clone(), bytes, content_type)).await?;
    let Page { title, text } = page.map_err(|problem| refusal(&source, problem))?;
    // a URL's query can hold a token, and titles appear in the audit log
    let name = source.split_once('?').filter(|_| kind == FactKind::Page).map_or(source.as_str(), |(name, _)| name);
    let title = shortened(if title.is_empty() { name } else { &title }, Fact::TITLE_MAX);
    let new = Fact { persona: Some(persona), kind, title, text, source, ..Fact::default() };
    crate::ai::website::save_added(call, persona, new).await
}

pub fn refusal(source: &str, problem: SourceProblem) -> ApiError {
    BadInput::FactSource { name: shortened(source, Fact::TITLE_MAX), problem }.into()
}

pub async fn decode(name: &str, data: String) -> Result<Vec<u8>, ApiError> {
    // the `base64` program wraps its lines
    let data = if data.contains('\n') { data.lines().collect() } else { data };
    if data.len() > tabular::BYTES_MAX.div_ceil(3) * 4 {
        return Err(refusal(name, SourceProblem::TooLarge));
    }
    blocking(move || BASE64.decode(data))
        .await?
        .map_err(|_| ApiError::new(Code::BadRequest, "`data` must be the file in Base64."))
}

pub async fn download(engine: &Engine, url: &str) -> Result<(Vec<u8>, String), ApiError> {
    let error = refusal(url, SourceProblem::Unreachable);
    match engine.fetch_document(url, "text/html,*/*;q=0.8", &Validators::default(), "").await {
        Ok(Fetched::Document { body, content_type, .. }) => Ok((body, content_type)),
        Ok(Fetched::Unchanged) => Err(error),
        Err(failure) => Err(error.with_detail(failure.sentence(engine.texts().language))),
    }
}

/// The text of a page or a file, without text recognition. Blocks.
pub(crate) fn extract(name: &str, bytes: &[u8], content_type: &str, language: Language) -> Result<Page, SourceProblem> {
    let (title, contents) = contents(name, bytes, content_type)?;
    with_warnings(title, &contents, false, language)
}

pub async fn extract_or_recognise(
    engine: &Engine,
    name: String,
    bytes: Vec<u8>,
    content_type: String,
) -> Result<Result<Page, SourceProblem>, ApiError> {
    let (language, decoders) = (engine.texts().language, engine_media::images::decoders(engine));
    let reading = blocking(move || match contents(&name, &bytes, &content_type) {
        Ok((title, contents)) => Ok(Input::Document { title, contents, bytes }),
        Err(SourceProblem::Unsupported) => match imaging::take_with(&bytes, false, &decoders) {
            Ok(photo) => Ok(Input::Photo(photo.bytes)),
            Err(error) if error.problem == imaging::Problem::Damaged => Err(SourceProblem::Damaged),
            Err(_) => Err(SourceProblem::Unsupported),
        },
        Err(problem) => Err(problem),
    });
    Ok(match reading.await? {
        Err(problem) => Err(problem),
        Ok(Input::Photo(photo)) => match Recogniser::find(engine).await {
            Some(recogniser) => {
                let pages = Vec::from_iter(recogniser.picture(&photo).await);
                with_warnings(String::new(), &Contents { pages, scans: Vec::new() }, true, language)
            }
            None => Err(SourceProblem::NeedsRecognition),
        },
        Ok(Input::Document { title, mut contents, bytes }) => {
            let recogniser = if contents.scans.is_empty() { None } else { Recogniser::find(engine).await };
            let is_recognised = match recogniser {
                Some(recogniser) => recogniser.scans(&bytes, &mut contents).await?,
                None => false,
            };
            with_warnings(title, &contents, is_recognised, language)
        }
    })
}

enum Input {
    Document { title: String, contents: Contents, bytes: Vec<u8> },
    Photo(Vec<u8>),
}

/// With the title of a page.
fn contents(name: &str, bytes: &[u8], content_type: &str) -> Result<(String, Contents), SourceProblem> {
    if content_type.contains("html") || read::is_html(name, bytes) {
        let Page { title, text } = read::page(&networks::page::decode(bytes, content_type));
        return Ok((title, Contents { pages: vec![text], scans: Vec::new() }));
    }
    let name = if content_type.contains("csv") { ".csv" } else { name };
    let contents = read::contents(name, bytes).map_err(|error| match error {
        Unreadable::TooLarge => SourceProblem::TooLarge,
        Unreadable::TooLong => SourceProblem::TooLong,
        Unreadable::NoText => SourceProblem::NoText,
        Unreadable::Encrypted => SourceProblem::Encrypted,
        Unreadable::Damaged => SourceProblem::Damaged,
        Unreadable::Unsupported => SourceProblem::Unsupported,
        Unreadable::OldWord => SourceProblem::OldWord,
    })?;
    Ok((String::new(), contents))
}

/// The warnings are the text's first lines, so they sync with it and every version of Sendoff shows them.
fn with_warnings(
    title: String,
    contents: &Contents,
    is_recognised: bool,
    language: Language,
) -> Result<Page, SourceProblem> {
    let (t, scans) = (texts(language).facts, &contents.scans);
    let empty = if scans.is_empty() { SourceProblem::NoText } else { SourceProblem::NeedsRecognition };
    let body = contents.text().map_err(|_| empty)?;
    let mut pages: Vec<String> = scans.iter().take(LISTED_MAX).map(|scan| (scan.page + 1).to_string()).collect();
    pages.extend((scans.len() > LISTED_MAX).then(|| "…".to_owned()));
    let warnings = [
        is_recognised.then(|| t.recognised().to_owned()),
        (!scans.is_empty()).then(|| t.unread_pages(scans.len(), &pages.join(", "))),
        body.contains(read::LOST).then(|| t.lost_characters().to_owned()),
    ];
    let lines = warnings.into_iter().flatten().map(|warning| format!("{}{warning}", read::WARNING));
    let text = lines.chain([body]).collect::<Vec<_>>().join("\n");
    if Fact::is_too_long(&text) { Err(SourceProblem::TooLong) } else { Ok(Page { title, text }) }
}
