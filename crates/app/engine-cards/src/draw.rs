//! What a slide is drawn from: its stored files, its checked fields and its alt text.

use contract::ApiError;
use contract::posts::ImageSize;
use domain::document::{FieldError, Problem};
use domain::id::MediaId;
use domain::image_cards::{Focus, Slide};
use domain::media::Media;
use domain::post::Content;
use engine_core::dispatch::Call;
use engine_core::errors::bad_field;
use engine_core::files::Folder;
use engine_media::images;

use crate::templates::{built_in, check_fields};
use crate::{brand, invalid};

pub(crate) fn picture(folder: &Folder, id: MediaId, quality: ImageSize) -> Result<Option<cards::Picture>, ApiError> {
    let bytes = match images::load(folder, id, quality)? {
        None if quality != ImageSize::Full => images::load(folder, id, ImageSize::Full)?,
        bytes => bytes,
    };
    Ok(bytes.and_then(|bytes| cards::Picture::decode(&bytes).ok()))
}

/// The slide's words as sentences, then the description of each of its photos, after its label if it has one.
pub fn alt_text(slide: &Slide, photo_alts: &[&str]) -> Result<String, ApiError> {
    let mut fields = slide.fields.clone();
    let labels = Slide::PHOTO_LABELS.map(|id| fields.remove(id).filter(|_| !slide.more_photos.is_empty()));
    // a screen reader can't see that it is struck through
    if let (Some(old), Some(price)) = (fields.remove(Slide::OLD_PRICE), fields.get_mut("price")) {
        *price = format!("{old} → {price}");
    }
    let words = cards::words(built_in(&slide.template)?, &fields);
    // the owner's line about a photo is its description and its headline
    let described = (0..slide.photos_max()).map(|place| {
        let photo_alt = photo_alts.get(place).copied().filter(|alt| words.iter().all(|text| text != alt));
        let parts = labels.get(place).and_then(Option::as_deref).into_iter().chain(photo_alt);
        Vec::from_iter(parts.filter(|part| !part.is_empty())).join(": ")
    });
    let mut alt = String::new();
    for text in words.iter().cloned().chain(described).filter(|text| !text.is_empty()) {
        if !alt.is_empty() {
            alt.push_str(if alt.ends_with(['.', '!', '?', ':', '…', '。', '！', '？', '؟']) {
                " "
            } else {
                ". "
            });
        }
        alt.push_str(&text.split_whitespace().collect::<Vec<_>>().join(" "));
    }
    Ok(alt.chars().take(Content::ALT_MAX).collect())
}

/// The slide's words, then a writer's `description` of its photos in place of the library's.
pub fn described_alt_text(slide: &Slide, description: &str) -> Result<String, ApiError> {
    Ok(format!("{} – {description}", alt_text(slide, &[])?))
}

/// A slide that has been checked.
pub(crate) struct Prepared {
    pub slide: Slide,
    pub photos: Vec<Media>,
    pub alt: String,
}

/// Refuses whatever wouldn't be drawn.
pub(crate) async fn prepared(call: &Call, slide: Slide) -> Result<Prepared, ApiError> {
    check_fields(built_in(slide.template.trim())?, &slide.fields)?;
    let slide = slide.checked().map_err(invalid)?;
    if slide.photo.is_none() && slide.focus != Focus::Center {
        return Err(bad_field("focus", "A focus needs a photo. Add one, or leave out the focus."));
    }
    let mut photos = Vec::new();
    for photo in Vec::from_iter(slide.photos()) {
        photos.push(brand::photo(&call.engine, photo).await?);
    }
    let alt = alt_text(&slide, &Vec::from_iter(photos.iter().map(|photo| photo.alt.as_str())))?;
    Ok(Prepared { slide, photos, alt })
}

/// Refuses a slide that lacks a required field.
pub(crate) fn require_complete(slide: &Slide) -> Result<(), ApiError> {
    let missing = built_in(&slide.template)?.fields.iter().find(|field| field.required && slide.lacks(field.id));
    missing.map_or(Ok(()), |field| Err(invalid(FieldError::new(field.id, Problem::Empty))))
}
