//! Downloads the images that may be the logo or photos, and keeps those that are.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::website::{PersonaProposal, ProposedPhoto, SkippedPage, WebsiteProblem};
use domain::document::brand::Brand;
use engine_core::blocking::blocking;
use engine_core::dispatch::Call;
use engine_media::images::{self, Taken};
use futures::FutureExt as _;
use url::Url;
use website::images::Image;
use website::logo::Candidate;
use website::picture::Picture;
use website::svg;

use super::crawl::Reader;
use super::fetch::{AT_ONCE, File, Wanted, together};

/// The most images that are downloaded to find the photos.
pub(super) const CANDIDATES_MAX: usize = 36;
/// A photo with fewer pixels can't fill a card, so it only takes a place that no larger one needs.
const LARGE_PIXELS: u64 = 400_000;

#[derive(Debug)]
pub(super) struct Seen {
    /// Where it was found, which may be the original of the file that was asked for.
    pub url: Url,
    pub picture: Picture,
    /// A `data:` URL.
    pub preview: String,
    /// Of the full image.
    pub size: domain::media::Size,
    fits_brand: bool,
}

/// The file of a logo that is drawn in its page.
pub(super) fn embedded(url: &str) -> Option<File> {
    Some(File { body: svg::embedded(url)?, url: Url::parse("file:///logo.svg").ok()?, content_type: String::new() })
}

/// Decodes the file as the library would, and draws an SVG. Nothing is stored.
pub(super) async fn decode(call: &Call, file: File) -> Option<Taken> {
    let _place = call.host.image_places().acquire().await.ok()?;
    let now = call.engine.now();
    let take = move || {
        let body = if svg::is_svg(&file.body) { svg::to_png(&file.body)? } else { file.body };
        images::take(&website::links::file_name(&file.url), &body, false, now).ok()
    };
    blocking(take).await.ok()?
}

/// `None` if it is no image. The full size of a reduced copy is tried first.
async fn load(call: &Call, reader: &Reader<'_>, url: &Url) -> Result<Option<Seen>, WebsiteProblem> {
    if let Some(file) = embedded(url.as_str()) {
        return Ok(look_at(call, url.clone(), file).await);
    }
    if let Some(original) = website::looks::original(url)
        && let Ok(file) = reader.visit.get(&original, Wanted::IMAGE).await
        && let Some(seen) = look_at(call, original, file).await
    {
        reader.advance();
        return Ok(Some(seen));
    }
    Ok(look_at(call, url.clone(), reader.get(url, Wanted::IMAGE).await?).await)
}

async fn look_at(call: &Call, url: Url, file: File) -> Option<Seen> {
    let taken = decode(call, file).await.filter(|taken| taken.media.frames == 1)?;
    let seen = move || {
        let kind = if taken.preview.starts_with(b"\xff\xd8") { "jpeg" } else { "png" };
        Some(Seen {
            url,
            picture: Picture::new(&taken.preview, taken.media.width, taken.media.height)?,
            preview: format!("data:image/{kind};base64,{}", BASE64.encode(&taken.preview)),
            size: taken.media.size(),
            fits_brand: Brand::fits(&taken.media),
        })
    };
    blocking(seen).await.ok()?
}

pub(super) async fn logo(call: &Call, reader: &Reader<'_>, candidates: Vec<Candidate>) -> Option<Seen> {
    for candidate in candidates {
        let seen = load(call, reader, &candidate.url).await.ok().flatten();
        if let Some(seen) = seen.filter(|seen| seen.fits_brand && candidate.accepts(&seen.picture)) {
            return Some(seen);
        }
    }
    None
}

/// Of two copies of a photo, it keeps the texts of the first that has alt text, and the larger one's file.
/// The first photo that `robots.txt` keeps out is added to `skipped`, and so is the first that its server refuses.
pub(super) async fn photos(
    call: &Call,
    reader: &Reader<'_>,
    mut candidates: Vec<Image>,
    logo: Option<&Picture>,
    skipped: &mut Vec<SkippedPage>,
) -> Vec<(ProposedPhoto, Seen)> {
    candidates.truncate(CANDIDATES_MAX);
    let mut photos: Vec<(ProposedPhoto, Seen)> = Vec::new();
    let mut untold = vec![WebsiteProblem::Robots, WebsiteProblem::Blocked];
    let is_large = |seen: &Seen| seen.picture.pixels() >= LARGE_PIXELS;
    for batch in candidates.chunks(AT_ONCE) {
        if photos.iter().filter(|(_, seen)| is_large(seen)).count() >= PersonaProposal::PHOTOS_MAX {
            break;
        }
        let looks = batch.iter().map(|image| load(call, reader, &image.url).boxed()).collect();
        let results = together(looks).await;
        for (image, seen) in batch.iter().zip(results) {
            if let Some(problem) = seen.as_ref().err().copied().filter(|problem| untold.contains(problem)) {
                untold.retain(|other| *other != problem);
                skipped.push(SkippedPage { url: image.url.to_string(), problem });
            }
            let Some(seen) = seen.ok().flatten().filter(|seen| seen.picture.is_photo()) else { continue };
            match photos.iter_mut().find(|(_, known)| known.picture.is_same(&seen.picture)) {
                Some((photo, known)) => {
                    if photo.alt.is_empty() && !image.alt.is_empty() {
                        *photo = proposed(image, &known.url);
                    }
                    if known.picture.pixels() < seen.picture.pixels() {
                        photo.url = seen.url.to_string();
                        *known = seen;
                    }
                }
                None if logo.is_some_and(|logo| logo.is_same(&seen.picture)) => {}
                None => photos.push((proposed(image, &seen.url), seen)),
            }
        }
    }
    photos.sort_by_key(|(_, seen)| !is_large(seen));
    photos.truncate(PersonaProposal::PHOTOS_MAX);
    photos
}

fn proposed(image: &Image, file: &Url) -> ProposedPhoto {
    ProposedPhoto {
        url: file.to_string(),
        alt: if image.alt.is_empty() { image.heading.clone() } else { image.alt.clone() },
        page: image.page.to_string(),
        context: image.context.clone(),
    }
}
