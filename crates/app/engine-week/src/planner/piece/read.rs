//! Reads a piece from wherever it is, and keeps it as a fact, so that any computer can check a writer's answer against it.

use assistant::by_rules::piece::Piece;
use assistant::shortened;
use contract::ApiError;
use contract::facts::{FactSaved, SourceProblem};
use contract::video_editor::{GetSubtitles, VideoProblem};
use contract::week_brief::DraftPiece;
use domain::document::fact::{Fact, FactKind};
use domain::id::PersonaId;
use engine_assistant::ai::bad_request;
use engine_assistant::facts::import::{decode, download, extract_or_recognise, refusal};
use engine_core::blocking::blocking;
use engine_core::dispatch::Call;
use url::Url;

/// Letters below which it is one post at most.
const LETTERS_MIN: usize = 150;
/// Bytes. Only a changelog, of which one release is kept, may be longer than a fact.
const TEXT_MAX: usize = 4 * Fact::TEXT_BYTES_MAX;
const TITLE_MAX: usize = 120;

/// The piece, and the link for its posts.
#[boxed::boxed]
pub(super) async fn read(call: &Call, command: DraftPiece) -> Result<(Piece, String), ApiError> {
    let (engine, t) = (&*call.engine, call.engine.texts().week_plan);
    let DraftPiece { url, name, data, text, video, title, .. } = command;
    let link = match url.trim() {
        "" => None,
        url => {
            let url = Url::parse(&if url.contains("://") { url.to_owned() } else { format!("https://{url}") }).ok();
            Some(
                url.filter(|url| matches!(url.scheme(), "http" | "https"))
                    .ok_or_else(|| bad_request(t.piece_bad_link()))?,
            )
        }
    };
    let is_file = !data.is_empty() || !name.is_empty();
    let mut piece = match (video, is_file, text.trim().is_empty(), &link) {
        (Some(media), false, true, _) => {
            let sentences = call.run(GetSubtitles { media }).await?.sentences;
            if sentences.is_empty() {
                return Err(VideoProblem::NoSubtitles.into());
            }
            Piece::spoken(&Vec::from_iter(sentences.into_iter().map(|sentence| sentence.text)))
        }
        (None, true, true, _) => of_file(call, &name, decode(&name, data).await?, String::new()).await?,
        (None, false, false, _) => of_text(&shortened(&text, 40), text).await?,
        (None, false, true, Some(link)) => {
            let (bytes, content_type) = Box::pin(download(engine, link.as_str())).await?;
            of_file(call, link.as_str(), bytes, content_type).await?
        }
        _ => return Err(bad_request(t.piece_one_source())),
    };
    if facts::read::letters(&piece.text) < LETTERS_MIN {
        return Err(bad_request(t.piece_too_short()));
    }
    let own_name = call.chosen.as_ref().map_or("", |persona| persona.text.name.as_str());
    let release = piece.version.as_ref().map(|version| format!("{own_name} {version}")).unwrap_or_default();
    let title = [&title, &piece.title, &release].into_iter().find(|title| !title.trim().is_empty());
    piece.title = title.map(|title| shortened(title, TITLE_MAX)).unwrap_or_default();
    Ok((piece, link.map(String::from).unwrap_or_default()))
}

async fn of_text(name: &str, text: String) -> Result<Piece, ApiError> {
    let piece = blocking(move || (text.len() <= TEXT_MAX || is_captions(&text)).then(|| Piece::read(&text))).await?;
    piece.ok_or_else(|| refusal(name, SourceProblem::TooLong))
}

/// Captions are mostly times and repeats, so only their words count towards the limit.
fn is_captions(text: &str) -> bool {
    text.len() <= tabular::BYTES_MAX && domain::captions::sentences(text).is_ok()
}

#[boxed::boxed]
async fn of_file(call: &Call, name: &str, bytes: Vec<u8>, content_type: String) -> Result<Piece, ApiError> {
    if content_type.contains("html") || facts::read::is_html(name, &bytes) {
        // only its links and pictures would need the page's own URL
        let url = Url::parse("https://file.invalid/").map_err(|_| refusal(name, SourceProblem::Damaged))?;
        return blocking(move || {
            let page = website::Page::read(&networks::page::decode(&bytes, &content_type), &url);
            Piece::of_page(&page.title, &page.text)
        })
        .await;
    }
    let (captions, bytes) =
        blocking(move || (tabular::read_text(&bytes).ok().filter(|text| is_captions(text)), bytes)).await?;
    if let Some(captions) = captions {
        return of_text(name, captions).await;
    }
    let page = Box::pin(extract_or_recognise(&call.engine, name.to_owned(), bytes, content_type)).await?;
    of_text(name, page.map_err(|problem| refusal(name, problem))?.text).await
}

/// The same text again changes nothing, and a page that `was_fetched` replaces its earlier text.
#[boxed::boxed]
pub(super) async fn keep(
    call: &Call,
    persona: PersonaId,
    piece: &Piece,
    link: String,
    was_fetched: bool,
) -> Result<FactSaved, ApiError> {
    let title =
        if piece.title.is_empty() { shortened(piece.text.trim_start_matches("# "), 60) } else { piece.title.clone() };
    if Fact::is_too_long(&piece.text) {
        return Err(refusal(&title, SourceProblem::TooLong));
    }
    let stored = engine_assistant::facts::stored(&call.engine, persona).await?;
    let earlier = stored
        .into_iter()
        .find(|fact| fact.text.source == link && (was_fetched || fact.text.text == piece.text.trim()));
    let kind = if link.is_empty() { FactKind::Note } else { FactKind::Page };
    let replaced = earlier.as_ref().map(|earlier| earlier.text.replaced.clone()).unwrap_or_default();
    let fact =
        Fact { persona: Some(persona), kind, title, text: piece.text.clone(), source: link, replaced, item: None };
    engine_assistant::facts::commands::save(call, fact, earlier).await
}
