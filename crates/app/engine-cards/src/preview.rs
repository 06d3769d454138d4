//! Small pictures of a slide or a look, which store nothing.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use cards::looks::Photo;
use contract::ApiError;
use contract::image_cards::{CardPreview, PreviewCard};
use contract::looks::{DesignPreview, LookNote, LookPreview, PreviewDesign, PreviewLook};
use contract::posts::ImageSize;
use domain::document::field;
use domain::document::persona_brand::PersonaBrand;
use domain::id::MediaId;
use domain::image_cards::{CardSize, Slide, Style};
use domain::looks::{Design, PHOTO_WIDTH_MIN};
use domain::media::{Media, Size};
use domain::post::Content;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::{bad_field, internal, storage};

use crate::brand::{self, Branding};
use crate::draw::{Prepared, prepared};
use crate::painter::{Page, Painted, Painter};
use crate::{invalid, looks};

/// Pixels of a preview's longer side.
pub(crate) const SIDE_MIN: u32 = 200;
const SIDE_MAX: u32 = 1_080;
/// A smaller image doesn't show what a look does with a photo.
const PHOTO_SIDE_MIN: u32 = 600;
/// So many of the library's newest images are looked at for a photo.
const PHOTOS_MAX: usize = 500;

fn reply(painted: Painted, alt: String) -> Result<DesignPreview, ApiError> {
    let Painted { rendered, warnings, photo, next, .. } = painted;
    let jpeg = rendered.jpeg().map_err(|error| internal(&error))?;
    let image = format!("data:image/jpeg;base64,{}", BASE64.encode(jpeg));
    Ok(DesignPreview { preview: CardPreview { image, alt, warnings }, photo, next })
}

/// The small copy of a photo in the library. Blocks.
fn small_copy(painter: &Painter, photo: &Media) -> Result<Photo, ApiError> {
    let full_size = Some(cards::Size { width: photo.width, height: photo.height });
    Ok(Photo { picture: painter.photo(photo.id)?, full_size })
}

#[handler]
async fn preview_card(call: &Call, card: PreviewCard) -> Result<CardPreview, ApiError> {
    Ok(preview(call, PreviewDesign { card, ..PreviewDesign::default() }).await?.preview)
}

#[handler]
async fn preview_design(call: &Call, command: PreviewDesign) -> Result<DesignPreview, ApiError> {
    preview(call, command).await
}

#[boxed::boxed]
pub(crate) async fn preview(call: &Call, command: PreviewDesign) -> Result<DesignPreview, ApiError> {
    let PreviewCard { persona, slide, style, size, side, position, points } = command.card;
    let call = &call.for_persona(persona.or(call.persona())).await?;
    let design = command.design.checked().map_err(invalid)?;
    let look = looks::requested(command.look, looks::of(call).await?, style)?;
    let Prepared { slide, photos, alt } = prepared(call, slide).await?;
    let side = side.unwrap_or(imaging::PREVIEW_SIDE).clamp(SIDE_MIN, SIDE_MAX);
    let (index, count) = position.unwrap_or((0, 1));
    if index >= count || count > Content::IMAGES_MAX {
        return Err(bad_field(
            "position",
            "No carousel has this slide. Give its index from 0, and the number of slides.",
        ));
    }
    let design = design.nearest(look, style, index);
    let page = Page { slide, design, index, count, points, size: size.pixels().within(Size::new(side, side)) };
    let folder = call.engine.content_folder();
    let branding = brand::of(call).await?;
    call.decoding(move || {
        let painter = Painter::new(folder, ImageSize::Preview, branding, style, look)?;
        let photos = photos.iter().map(|photo| small_copy(&painter, photo)).collect::<Result<Vec<_>, _>>()?;
        reply(painter.draw(&page, &photos)?, alt)
    })
    .await
}

/// The bytes of the image in a request's `field`.
fn image_bytes(field: &str, url: &str) -> Result<Vec<u8>, ApiError> {
    let data = url.strip_prefix("data:").and_then(|rest| rest.split_once(";base64,"));
    data.and_then(|(_, data)| BASE64.decode(data).ok()).ok_or_else(|| unreadable(field))
}

fn unreadable(field: &str) -> ApiError {
    bad_field(field, "The image couldn’t be read. Give a JPEG, PNG, WebP or GIF as a Base64 data: URL.")
}

/// Blocks.
fn given_photo(url: &str, size: Option<Size>) -> Result<Photo, ApiError> {
    let picture = cards::Picture::decode(&image_bytes("photo", url)?).map_err(|_| unreadable("photo"))?;
    Ok(Photo { picture, full_size: size.map(|Size { width, height }| cards::Size { width, height }) })
}

/// The persona's newest photo that is neither its logo nor a card.
async fn library_photo(call: &Call, logo: Option<MediaId>) -> Result<Option<Media>, ApiError> {
    if call.persona().is_none() {
        return Ok(None);
    }
    let mut files = call.engine.store.library().await.map_err(storage)?;
    files.retain(|file| {
        let is_original = brand::is_image(file) && file.made_from.is_none() && Some(file.id) != logo;
        let is_offered = call.shows(None, &file.owners) && file.owners.privacy.is_none();
        is_original && is_offered && file.width.min(file.height) >= PHOTO_SIDE_MIN
    });
    files.truncate(PHOTOS_MAX);
    let cards = call.engine.cards_with(&Vec::from_iter(files.iter().map(|file| file.id))).await?;
    let photo = files.into_iter().find(|file| cards.iter().all(|card| card.text.picture(file.id).is_none()));
    let Some(photo) = photo else { return Ok(None) };
    brand::file(&call.engine, photo.id).await
}

fn colors(colours: Vec<String>) -> Result<Vec<[u8; 3]>, ApiError> {
    let count = colours.len();
    let colors = PersonaBrand { colours, ..PersonaBrand::default() }.rgb();
    if colors.len() < count || count > PersonaBrand::COLOURS_MAX {
        return Err(bad_field("colours", "Give at most six colours, each as #rrggbb."));
    }
    Ok(colors)
}

#[handler]
async fn preview_look(call: &Call, command: PreviewLook) -> Result<LookPreview, ApiError> {
    let PreviewLook { look, persona, name, colours, logo, photo, photo_size, headline } = command;
    let call = &call.for_persona(persona).await?;
    let mut branding = if persona.is_some() { brand::of(call).await? } else { Branding::default() };
    if let Some(name) = name {
        branding.name = field::text("name", &name, Slide::TEXT_MAX).map_err(invalid)?;
    }
    if let Some(colours) = colours {
        branding.colors = colors(colours)?;
    }
    let own_photo = if photo.is_none() { library_photo(call, branding.logo).await? } else { None };
    let headline = if headline.trim().is_empty() { branding.name.clone() } else { headline };
    let fields = [("headline".to_owned(), headline)].into();
    let slide = Slide { template: "headline".to_owned(), fields, ..Slide::default() };
    let Prepared { slide, alt, .. } = prepared(call, slide).await?;
    let size = CardSize::Portrait.pixels().within(Size::new(imaging::PREVIEW_SIDE, imaging::PREVIEW_SIDE));
    let page = Page { slide, design: Design::default(), index: 0, count: 1, points: Vec::new(), size };
    let folder = call.engine.content_folder();
    call.decoding(move || {
        let mut painter = Painter::new(folder, ImageSize::Preview, branding, Style::default(), look)?;
        if let Some(logo) = logo {
            painter.set_logo(cards::Picture::decode(&image_bytes("logo", &logo)?).map_err(|_| unreadable("logo"))?);
        }
        let photo = match photo {
            Some(url) => Some(given_photo(&url, photo_size)?),
            // nobody asked for this one, so the look is shown without it if it isn't on this computer
            None => own_photo.and_then(|photo| small_copy(&painter, &photo).ok()),
        };
        let painted = painter.draw(&page, photo.as_slice())?;
        let is_small = photo.is_some_and(|photo| photo.size().width < PHOTO_WIDTH_MIN);
        let mut notes = Vec::from_iter(is_small.then_some(LookNote::SmallPhoto));
        if !painted.has_logo {
            notes.extend(painter.why_no_logo());
        }
        Ok(LookPreview { preview: reply(painted, alt)?.preview, notes })
    })
    .await
}
