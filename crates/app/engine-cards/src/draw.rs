//! Calls the `cards` library with stored files and the model's types.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::ApiError;
use contract::image_cards::{CardPreview, CardWarning, PreviewCard};
use contract::posts::ImageSize;
use domain::id::MediaId;
use domain::image_cards::{Align, Focus, Scheme, Slide, Style, Typeface};
use domain::media::Size;
use domain::post::Content;
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::internal;
use engine_core::files::Folder;
use engine_media::images;

use crate::brand::{self, Branding};
use crate::invalid;
use crate::templates::built_in;

/// Draws slides in one brand and style. All of its methods block.
pub(crate) struct Painter {
    folder: Folder,
    /// Which copy of the photos and the logo it reads.
    quality: ImageSize,
    brand: cards::Brand,
    headline_font: Option<cards::Font>,
    variation: cards::Variation,
    pub warnings: Vec<CardWarning>,
}

fn variation(style: Style) -> cards::Variation {
    cards::Variation {
        scheme: style.scheme.map(|scheme| match scheme {
            Scheme::Brand => cards::Scheme::Brand,
            Scheme::Light => cards::Scheme::Light,
            Scheme::Dark => cards::Scheme::Dark,
            Scheme::Tint => cards::Scheme::Tint,
        }),
        align: style.align.map(|align| match align {
            Align::Start => cards::Align::Start,
            Align::Center => cards::Align::Center,
        }),
        typeface: style.typeface.map(|typeface| match typeface {
            Typeface::Sans => cards::Typeface::Sans,
            Typeface::Serif => cards::Typeface::Serif,
        }),
        hide_logo: style.hide_logo,
        hide_name: style.hide_name,
        ..cards::Variation::default()
    }
}

pub(crate) fn picture(folder: &Folder, id: MediaId, quality: ImageSize) -> Result<Option<cards::Picture>, ApiError> {
    let bytes = match images::load(folder, id, quality)? {
        None if quality != ImageSize::Full => images::load(folder, id, ImageSize::Full)?,
        bytes => bytes,
    };
    Ok(bytes.and_then(|bytes| cards::Picture::decode(&bytes).ok()))
}

impl Painter {
    pub fn new(folder: Folder, quality: ImageSize, branding: Branding, style: Style) -> Result<Self, ApiError> {
        let wanted = branding.logo.filter(|_| !style.hide_logo);
        let logo = wanted.map(|logo| picture(&folder, logo, quality)).transpose()?.flatten();
        let warnings = Vec::from_iter((wanted.is_some() && logo.is_none()).then_some(CardWarning::MissingLogo));
        let font = cards::Font::Family(branding.font);
        let brand = cards::Brand { name: branding.name, logo, colors: branding.colors, font };
        let headline_font = Some(branding.headline_font).filter(|family| !family.is_empty()).map(cards::Font::Family);
        Ok(Self { folder, quality, brand, headline_font, variation: variation(style), warnings })
    }

    /// The slide as a JPEG in each size, because Instagram and TikTok take no PNG. It is slide `index` of `count`.
    pub fn draw(
        &mut self,
        slide: &Slide,
        (index, count): (usize, usize),
        sizes: &[Size],
    ) -> Result<Vec<Vec<u8>>, ApiError> {
        let focus = match slide.focus {
            // subjects tend to be a little above the middle
            Focus::Center => (0.5, 0.4),
            Focus::Top => (0.5, 0.0),
            Focus::Bottom => (0.5, 1.0),
            Focus::Left => (0.0, 0.5),
            Focus::Right => (1.0, 0.5),
        };
        let load = |id| picture(&self.folder, id, self.quality)?.ok_or_else(brand::missing_photo);
        let photo = slide.photo.map(load).transpose()?.map(|picture| cards::Photo { picture, focus });
        let narrow = |number: usize| u32::try_from(number).unwrap_or(u32::MAX);
        let mut files = Vec::new();
        for size in sizes {
            let card = cards::Card {
                template: built_in(&slide.template)?,
                variation: &self.variation,
                fields: &slide.fields,
                photo: photo.as_ref(),
                brand: &self.brand,
                size: cards::Size { width: size.width, height: size.height },
                slide: (count > 1).then(|| cards::Slide { number: narrow(index + 1), count: narrow(count) }),
            };
            let rendered = cards::render_with_headline_font(&card, self.headline_font.as_ref())
                .map_err(|error| internal(&error))?;
            files.push(rendered.jpeg().map_err(|error| internal(&error))?);
            for warning in rendered.findings.into_iter().filter_map(|finding| warning(finding, index)) {
                if !self.warnings.contains(&warning) {
                    self.warnings.push(warning);
                }
            }
        }
        Ok(files)
    }
}

fn warning(finding: cards::Finding, slide: usize) -> Option<CardWarning> {
    Some(match finding {
        cards::Finding::TextCut { field } => CardWarning::TextCut { slide, field },
        cards::Finding::MissingGlyphs { characters, font, .. } => CardWarning::MissingGlyphs { characters, font },
        cards::Finding::MissingFont { family } => CardWarning::MissingFont { family },
        cards::Finding::ColorAdjusted { .. } => return None,
    })
}

/// The slide's words as sentences, then its photo's description.
pub fn alt_text(slide: &Slide, photo_alt: &str) -> Result<String, ApiError> {
    let mut fields = slide.fields.clone();
    // a screen reader can't see that it is struck through
    if let (Some(old), Some(price)) = (fields.remove(Slide::OLD_PRICE), fields.get_mut("price")) {
        *price = format!("{old} → {price}");
    }
    let words = cards::words(built_in(&slide.template)?, &cards::Variation::default(), &fields);
    let mut alt = String::new();
    for text in words.iter().map(String::as_str).chain([photo_alt]).filter(|text| !text.is_empty()) {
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

/// The slide with nothing that its template doesn't draw, and its photo's description.
pub(crate) async fn prepared(call: &Call, slide: Slide) -> Result<(Slide, String), ApiError> {
    let mut slide = slide.checked().map_err(invalid)?;
    let template = built_in(&slide.template)?;
    slide.fields.retain(|id, _| crate::templates::has_field(template, id));
    match slide.photo.filter(|_| !matches!(template.photo, cards::PhotoUse::None)) {
        Some(photo) => Ok((slide, brand::photo(&call.engine, photo).await?.alt)),
        None => Ok((Slide { photo: None, focus: Focus::Center, ..slide }, String::new())),
    }
}

#[handler]
async fn preview_card(call: &Call, command: PreviewCard) -> Result<CardPreview, ApiError> {
    let PreviewCard { persona, slide, style, size, side, position } = command;
    let call = &call.for_persona(persona.or(call.persona())).await?;
    let (slide, photo_alt) = prepared(call, slide).await?;
    let side = side.unwrap_or(imaging::PREVIEW_SIDE).clamp(200, 1_080);
    let size = size.pixels().within(Size::new(side, side));
    let position = position.filter(|(index, count)| index < count && *count <= Content::IMAGES_MAX).unwrap_or((0, 1));
    let (folder, branding) = (call.engine.content_folder(), brand::of(call).await?);
    let _place = call.host.image_places().acquire().await.map_err(|error| internal(&error))?;
    blocking(move || {
        let mut painter = Painter::new(folder, ImageSize::Preview, branding, style)?;
        let jpeg = painter.draw(&slide, position, &[size])?.concat();
        let image = format!("data:image/jpeg;base64,{}", BASE64.encode(jpeg));
        Ok(CardPreview { image, alt: alt_text(&slide, &photo_alt)?, warnings: painter.warnings })
    })
    .await?
}
