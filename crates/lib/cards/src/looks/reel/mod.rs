//! Draws a Reel: a carousel played in time, as frames for an encoder.
//!
//! Each scene is laid out once (`staging`, `scenery`) as two layers: what surrounds the footage, and the words.
//! A frame is those layers over a clip's frame, or over the photo as `camera` sees it at that moment. Scenes join by cuts.

mod calm;
mod camera;
mod closing;
mod labels;
mod planes;
mod scenery;
mod shot;
mod staging;
mod timing;
mod zones;

use tiny_skia::{PixmapPaint, Transform};

pub use self::closing::BUTTON_MAX;
use self::closing::Signature;
use self::scenery::Layers;
pub use self::shot::{ClipCrop, Shot};
use self::staging::Staging;
pub use self::timing::frame_count;
pub use self::zones::is_clear_of_buttons;
use super::api::{Card, Design, Look, Photo};
use super::crop::Source;
use super::faces::Typesetter;
use super::sheet::Sheet;
use super::style;
use super::words::Words;
use crate::canvas::Canvas;
use crate::color::WHITE;
use crate::content::Content;
use crate::{Brand, Error, Fields, Font, Picture, Rendered, Size, Template};

pub const SIZE: Size = Size::STORY;
pub const FPS: u32 = 30;
/// A frame is planar YUV 4:2:0, in BT.709's limited range.
pub const FRAME_BYTES: usize = SIZE.width as usize * SIZE.height as usize * 3 / 2;

/// What all scenes share.
#[derive(Debug, Clone)]
pub struct Reel {
    pub look: Look,
    pub brand: Brand,
    /// By default the brand's font.
    pub headline_font: Option<Font>,
    /// As [`Design::variation`].
    pub variation: u16,
}

#[derive(Debug, Clone, Default)]
pub struct Scene {
    pub role: Role,
    /// Those of the carousel's slide with the same role. Without any, the footage is shown alone.
    pub fields: Fields,
    /// As [`Design::stress`].
    pub stress: String,
    pub footage: Footage,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Role {
    /// The first scene, whose first frame is also the cover.
    Hook,
    #[default]
    Point,
    Closing,
}

#[derive(Debug, Clone, Default)]
pub enum Footage {
    #[default]
    None,
    Photo(Picture),
    /// One upright frame of the clip at its full size, which decides the layout.
    Clip(Picture),
}

impl Role {
    fn template(self) -> Option<&'static Template> {
        crate::template(match self {
            Self::Hook => "carousel_first",
            Self::Point => "carousel_middle",
            Self::Closing => "carousel_last",
        })
    }
}

/// What a scene says, as [`crate::words`] returns it.
pub fn words(role: Role, fields: &Fields) -> Vec<String> {
    role.template().map(|template| crate::words(template, fields)).unwrap_or_default()
}

impl Reel {
    /// Lays out the scene at this place, from 0, to last so many frames. Blocks.
    ///
    /// # Errors
    /// A bundled font or template is damaged.
    pub fn shot(&self, index: usize, scene: &Scene, frames: u32) -> Result<Shot, Error> {
        self.staged(index, scene, SIZE, |sheet, staging, layers| Shot::new(sheet, staging, layers, scene, frames))
    }

    /// The scene as it begins, with its words in their place. Blocks.
    ///
    /// # Errors
    /// The width is out of range.
    pub fn still(&self, index: usize, scene: &Scene, width: u32) -> Result<Rendered, Error> {
        let size = Size { width, height: width.saturating_mul(SIZE.height) / SIZE.width };
        if !size.is_allowed() {
            return Err(Error::Size);
        }
        self.staged(index, scene, size, |sheet, staging, layers| {
            let mut canvas = Canvas::new(size, WHITE)?;
            if let Some(camera) = &staging.camera {
                let [left, top, ..] = sheet.pixels(camera.frame);
                canvas.image(&staging.photo_part(sheet, camera.from, camera.frame)?, left, top, 0.0);
            }
            for layer in [&layers.ground, &layers.words] {
                canvas.0.draw_pixmap(0, 0, layer.as_ref(), &PixmapPaint::default(), Transform::identity(), None);
            }
            Some(Rendered {
                size,
                rgb: canvas.into_rgb(),
                findings: layers.findings,
                texts: sheet.texts.clone(),
                has_photo: staging.camera.is_some(),
            })
        })
    }

    fn staged<T>(
        &self,
        index: usize,
        scene: &Scene,
        size: Size,
        finish: impl FnOnce(&Sheet<'_>, &Staging<'_>, Layers) -> Option<T>,
    ) -> Result<T, Error> {
        let damaged = || Error::Encode("a bundled font or template is damaged".to_owned());
        let photo = match &scene.footage {
            Footage::None => None,
            Footage::Photo(picture) | Footage::Clip(picture) => {
                Some(Photo { picture: picture.clone(), full_size: None })
            }
        };
        let is_closing = scene.role == Role::Closing;
        let mut fields = scene.fields.clone();
        let button = if is_closing { closing::take_button(&mut fields) } else { None };
        let detail = if is_closing { closing::take_detail(&mut fields) } else { None };
        // stressing all of a call to action leaves it upright
        let stress = fields.get("headline").filter(|_| is_closing).unwrap_or(&scene.stress).clone();
        let design = Design { variation: self.variation, stress, ..Design::default() };
        let card = Card {
            look: self.look,
            design: &design,
            template: scene.role.template().ok_or_else(damaged)?,
            fields: &fields,
            photo: photo.as_ref(),
            more_photos: &[],
            brand: &self.brand,
            headline_font: self.headline_font.as_ref(),
            size,
            slide: None,
        };
        let style = style::of(self.look);
        let content = Content::new(card.template, card.fields);
        let mut findings = Vec::new();
        let taken = [&detail, &button].map(|words| words.as_deref().unwrap_or_default()).join(" ");
        let text = format!("{} {taken}", content.all_text());
        let mut setter = Typesetter::new(&card, style.faces(), &text, &mut findings).ok_or_else(damaged)?;
        let words = Words::new(&card, content, &mut setter, style.headlines());
        let mut sheet = Sheet::new(&card, style, &words, setter).ok_or(Error::Size)?;
        sheet.tone = labels::tone(&sheet, self.look);
        let signature = is_closing.then(|| Signature::new(&mut sheet, &text, detail, button));
        let staging = staging::choose(&mut sheet, scene, signature, index, photo.as_ref().map(Source::new));
        let layers = scenery::draw(&mut sheet, self.look, &staging, findings).ok_or(Error::Size)?;
        finish(&sheet, &staging, layers).ok_or(Error::Size)
    }
}
