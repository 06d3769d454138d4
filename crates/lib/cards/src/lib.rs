//! Draws branded cards: a template's fields, in a brand's colours and one of five [`looks`], at any size.
//!
//! It knows nothing about posts or personas. A field's text is only ever shaped into glyphs, so it can't be markup.

mod canvas;
mod color;
mod color_glyphs;
mod contact_sheet;
mod content;
mod glyphs;
mod grading;
mod logo;
pub mod looks;
mod picture;
mod points;
mod proportions;
mod split;
mod strokes;
mod subtitle_lines;
pub mod subtitles;
mod template;
mod text;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
pub use shaping::font_families;

pub use self::color::{CONTRAST_MIN, contrast};
pub use self::contact_sheet::ContactSheet;
pub use self::content::words;
pub use self::logo::Stamp;
use self::picture::Encoding;
pub use self::picture::Picture;
pub use self::points::split_by_point;
pub use self::split::{SlideText, TooLong, split};
pub use self::template::{Field, FieldKind, Template, all_templates, template, templates, templates_of_several_photos};

/// Red, green and blue.
pub type Rgb = [u8; 3];

/// Plain text by field id. Ids that the template doesn't have are ignored.
pub type Fields = BTreeMap<String, String>;

#[derive(Debug, Clone, Default)]
pub struct Brand {
    /// A name or a handle.
    pub name: String,
    pub logo: Option<Picture>,
    /// The main colour, then the accents. May be empty.
    pub colors: Vec<Rgb>,
    pub font: Font,
    /// Of its cards, as a BCP 47 tag. May be empty.
    pub language: String,
}

#[derive(Debug, Clone, Default)]
pub enum Font {
    #[default]
    Bundled,
    /// An installed family. An empty name is the bundled font.
    Family(String),
    /// A TrueType or OpenType file.
    File(Arc<Vec<u8>>),
}

/// In pixels. The layout depends only on the ratio, so a small preview looks like the full card.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Size {
    pub width: u32,
    pub height: u32,
}

impl Size {
    pub const SQUARE: Self = Self { width: 1080, height: 1080 };
    pub const PORTRAIT: Self = Self { width: 1080, height: 1350 };
    pub const STORY: Self = Self { width: 1080, height: 1920 };
    pub const WIDE: Self = Self { width: 1600, height: 900 };
    pub const LINK: Self = Self { width: 1200, height: 627 };
    pub const PIN: Self = Self { width: 1000, height: 1500 };
    pub const ALL: [Self; 6] = [Self::SQUARE, Self::PORTRAIT, Self::STORY, Self::WIDE, Self::LINK, Self::PIN];

    fn is_allowed(self) -> bool {
        let (short, long) = (self.width.min(self.height), self.width.max(self.height));
        short >= 64 && long <= 4096 && long <= 3 * short
    }
}

/// A card's place in a carousel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Slide {
    /// From 1.
    pub number: u32,
    pub count: u32,
    /// The carousel's headlines number its points, so a slide without a number gets none.
    #[serde(default)]
    pub has_own_numbers: bool,
}

impl Slide {
    /// `points` are the headlines of all the carousel's inner slides.
    pub fn among(number: u32, count: u32, points: &[String]) -> Self {
        let is_numbered = |point: &String| points::numbered(point).is_some_and(|(own, _)| own <= count);
        Self { number, count, has_own_numbers: points.iter().any(is_numbered) }
    }
}

#[derive(Clone)]
pub struct Rendered {
    pub size: Size,
    /// Three bytes per pixel, row by row.
    pub rgb: Vec<u8>,
    pub findings: Vec<Finding>,
    /// Where the fields and the brand's name were drawn.
    pub texts: Vec<DrawnText>,
    has_photo: bool,
}

impl Rendered {
    /// # Errors
    /// `rgb` no longer matches `size`.
    pub fn jpeg(&self) -> Result<Vec<u8>, Error> {
        let encoding = if self.has_photo { Encoding::Photo } else { Encoding::Graphic };
        picture::encode(&self.rgb, self.size, encoding)
    }
}

impl std::fmt::Debug for Rendered {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Rendered({:?}, {:?})", self.size, self.findings)
    }
}

/// A line of a field's text, or a part of one. Lengths are in pixels.
#[derive(Debug, Clone, PartialEq)]
pub struct DrawnText {
    /// `None` for the brand's name and for numbers.
    pub field: Option<String>,
    pub lines: Vec<String>,
    pub font_size: f32,
    pub color: Rgb,
    /// Left, top, right and bottom.
    pub bounds: [f32; 4],
}

/// What the user should know about a card.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Finding {
    /// It didn't fit at the smallest size, and ends in an ellipsis.
    TextCut { field: String },
    /// No font has these characters, so they show as boxes. `font` is a free one to install.
    MissingGlyphs { script: String, characters: String, font: String },
    /// The bundled font replaced the brand's. `family` is empty for a file that isn't a font.
    MissingFont { family: String },
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    #[error("a card's sides must be 64 to 4096 pixels long, and one at most three times the other")]
    Size,
    #[error("the image couldn't be read: {0}")]
    Picture(String),
    #[error("the card couldn't be written: {0}")]
    Encode(String),
}
