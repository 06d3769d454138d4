//! A card's pictures as files of the library.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use contract::ApiError;
use contract::image_cards::CardWarning;
use contract::posts::ImageSize;
use domain::document::image_card::{ImageCard, Picture};
use domain::id::MediaId;
use domain::image_cards::{CardSize, Slide};
use domain::media::{Fit, MadeFrom, Media, MediaType, Size};
use engine_core::dispatch::Call;
use engine_core::errors::internal;
use engine_core::files::Folder;
use engine_media::images::{self, Taken};
use futures::future::try_join_all;
use image::RgbImage;
use jiff::Timestamp;

use crate::brand::Branding;
use crate::painter::{Page, Painted, Painter, add_new};
use crate::recipe::Recipe;

fn record(card: &ImageCard, picture: Picture, bytes: usize, now: Timestamp) -> Media {
    let title = card.slides.first().map(Slide::title).unwrap_or_default();
    let title: String = title.chars().filter(|c| !c.is_control()).take(60).collect();
    let number = if card.slides.len() > 1 { format!(" {}", picture.slide + 1) } else { String::new() };
    // the library lists the first size, with the others as its versions
    let first = card.pictures_of(picture.slide).next().filter(|first| first.media != picture.media);
    Media {
        id: picture.media,
        kind: MediaType::Jpeg,
        width: picture.size.pixels().width,
        height: picture.size.pixels().height,
        bytes: bytes as u64,
        frames: 1,
        video: None,
        metadata: false,
        name: format!("{}{number}.jpg", title.trim_end_matches(['.', ' '])),
        alt: card.alts.get(picture.slide).cloned().unwrap_or_default(),
        folder: String::new(),
        tags: Vec::new(),
        deleted: false,
        made_from: first.map(|first| MadeFrom { media: first.media, fit: Fit::default() }),
        owners: domain::owners::Owners::of(card.persona),
        created_at: now,
    }
}

/// A photo that the first picture to need it decodes, and the last one frees.
type SharedPhoto = Arc<OnceLock<Result<cards::Picture, ApiError>>>;

/// A picture that a card lacks.
struct Missing {
    page: Page,
    size: CardSize,
    photos: Vec<(MediaId, SharedPhoto)>,
}

/// A picture that is on disk.
struct Stored {
    picture: Picture,
    bytes: usize,
    warnings: Vec<CardWarning>,
}

fn missing(recipe: &Recipe, sizes: &[CardSize]) -> Vec<Missing> {
    let card = &recipe.card;
    let mut photos = BTreeMap::<MediaId, SharedPhoto>::new();
    let mut missing = Vec::new();
    for (index, slide) in card.slides.iter().enumerate() {
        for &size in sizes.iter().filter(|size| card.pictures_of(index).all(|picture| picture.size != **size)) {
            let design = recipe.design_of(index);
            let points = card.slides.iter().filter_map(Slide::point).collect();
            let page =
                Page { slide: slide.clone(), design, index, count: card.slides.len(), points, size: size.pixels() };
            let photos = slide.photos().map(|id| (id, Arc::clone(photos.entry(id).or_default()))).collect();
            missing.push(Missing { page, size, photos });
        }
    }
    missing
}

/// A small JPEG, made from the pixels so that the full one needn't be decoded.
pub(crate) fn preview(mut rendered: cards::Rendered) -> Result<Vec<u8>, cards::Error> {
    let cards::Size { width, height } = rendered.size;
    let small = Size::new(width, height).within(Size::new(imaging::PREVIEW_SIDE, imaging::PREVIEW_SIDE));
    let pixels = RgbImage::from_raw(width, height, std::mem::take(&mut rendered.rgb)).ok_or(cards::Error::Size)?;
    rendered.rgb = resizer::resized(pixels.into(), small.width, small.height).into_bytes();
    rendered.size = cards::Size { width: small.width, height: small.height };
    rendered.jpeg()
}

impl Missing {
    /// Writes it as a JPEG, because Instagram and TikTok take no PNG. Blocks.
    fn draw(self, painter: &Painter, folder: &Folder, card: &ImageCard, now: Timestamp) -> Result<Stored, ApiError> {
        let mut photos = Vec::new();
        for (id, shared) in self.photos {
            let picture = shared.get_or_init(|| painter.photo(id)).clone()?;
            photos.push(cards::looks::Photo { picture, full_size: None });
        }
        let Painted { rendered, warnings, .. } = painter.draw(&self.page, &photos)?;
        let bytes = rendered.jpeg().map_err(|error| internal(&error))?;
        let preview = preview(rendered).map_err(|error| internal(&error))?;
        let picture = Picture { media: MediaId::of(&bytes), slide: self.page.index, size: self.size };
        let stored = Stored { picture, bytes: bytes.len(), warnings };
        let media = record(card, picture, bytes.len(), now);
        images::store(folder, &Taken { media, bytes, preview, first_only: false })?;
        Ok(stored)
    }
}

/// What drawing added to a card.
#[derive(Debug, Default)]
pub struct Added {
    /// The records of its new pictures.
    pub files: Vec<Media>,
    pub warnings: Vec<CardWarning>,
}

fn add(card: &mut ImageCard, pictures: Vec<Stored>, now: Timestamp) -> Added {
    let mut added = Added::default();
    for Stored { picture, bytes, warnings } in pictures {
        card.pictures.push(picture);
        if added.files.iter().all(|file| file.id != picture.media) {
            added.files.push(record(card, picture, bytes, now));
        }
        add_new(&mut added.warnings, warnings);
    }
    added
}

/// Draws the sizes that the card lacks, writes them to disk and adds them to the card. Blocks.
pub fn draw_sizes(
    folder: &Folder,
    recipe: &mut Recipe,
    branding: Branding,
    sizes: &[CardSize],
    now: Timestamp,
) -> Result<Added, ApiError> {
    let painter = Painter::new(folder.clone(), ImageSize::Full, branding, recipe.card.style, recipe.design.look)?;
    let pictures = missing(recipe, sizes).into_iter().map(|one| one.draw(&painter, folder, &recipe.card, now));
    let pictures = pictures.collect::<Result<_, _>>()?;
    Ok(add(&mut recipe.card, pictures, now))
}

/// As [`draw_sizes`], with as many pictures at a time as the program allows.
pub(crate) async fn draw_sizes_at_once(
    call: &Call,
    recipe: &mut Recipe,
    branding: Branding,
    sizes: &[CardSize],
) -> Result<Added, ApiError> {
    let folder = call.engine.content_folder();
    let now = call.engine.now();
    let style = recipe.card.style;
    let look = recipe.design.look;
    let source = folder.clone();
    let painter = Arc::new(call.decoding(move || Painter::new(source, ImageSize::Full, branding, style, look)).await?);
    let card = Arc::new(recipe.card.clone());
    let mut drawings = Vec::new();
    for one in missing(recipe, sizes) {
        let painter = Arc::clone(&painter);
        let card = Arc::clone(&card);
        let folder = folder.clone();
        drawings.push(call.decoding(move || one.draw(&painter, &folder, &card, now)));
    }
    Ok(add(&mut recipe.card, try_join_all(drawings).await?, now))
}
