//! How cards are drawn. A template says which words a card has, a *look* is a persona's type, composition and palette, and a
//! *design* is what one slide makes of the look.

use serde::{Deserialize, Serialize};

use crate::document::{FieldError, Problem, field};
use crate::id::MediaId;
use crate::image_cards::{Align, Scheme, Style, Typeface};

/// A photo that is fewer pixels wide would be blurred at a card's width.
pub const PHOTO_WIDTH_MIN: u32 = 540;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Look {
    /// Heavy capitals, hot colours and tape.
    Poster,
    /// A magazine's serif, with hairlines.
    #[default]
    Editorial,
    /// A round serif, muted colours and curves.
    Soft,
    /// Centred and framed, with gold.
    Classic,
    /// A plain sans serif, rounded tiles and a highlighter.
    Clean,
}

impl Look {
    pub const ALL: [Self; 5] = [Self::Poster, Self::Editorial, Self::Soft, Self::Classic, Self::Clean];

    /// This look if it has the style's alignment and typeface, or else the one that has them.
    #[must_use]
    pub fn nearest(self, style: Style) -> Self {
        let (align, typeface) = self.headlines();
        match (style.align.unwrap_or(align), style.typeface.unwrap_or(typeface)) {
            wanted if wanted == self.headlines() => self,
            (Align::Center, Typeface::Sans) => Self::Poster,
            (Align::Start, Typeface::Serif) => Self::Editorial,
            (Align::Center, Typeface::Serif) => Self::Classic,
            (Align::Start, Typeface::Sans) => Self::Clean,
        }
    }

    const fn headlines(self) -> (Align, Typeface) {
        match self {
            Self::Poster => (Align::Center, Typeface::Sans),
            Self::Editorial => (Align::Start, Typeface::Serif),
            Self::Soft | Self::Classic => (Align::Center, Typeface::Serif),
            Self::Clean => (Align::Start, Typeface::Sans),
        }
    }

    /// A variation with the background that is nearest to the scheme. It is 6 and not 2, which has a pale border.
    const fn variation(self, scheme: Scheme) -> u16 {
        match (self, scheme) {
            (Self::Soft, Scheme::Brand | Scheme::Dark) => 1,
            (Self::Soft, Scheme::Tint) | (_, Scheme::Brand) => 0,
            (Self::Poster, Scheme::Dark) | (Self::Soft | Self::Clean, Scheme::Light) => 3,
            (Self::Editorial, Scheme::Tint) => 3,
            (_, Scheme::Dark) => 6,
            (_, Scheme::Light | Scheme::Tint) => 1,
        }
    }
}

/// Where a slide's photo goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Layout {
    /// It fills the card, and the words are on a panel.
    Full,
    /// It runs to the card's edges, and the words have the rest.
    Split,
    /// It has a frame, and is shown whole or nearly so.
    Inset,
    /// It lies darkened behind the words. That doesn't suit a photo of people.
    Backdrop,
}

/// The part of a photo that the user chose to show.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Framing {
    /// In percent, from 100 to 400. At 100 the photo just fills its frame.
    pub zoom: u16,
    /// The point at the frame's centre, in thousandths of the photo's width.
    pub x: u16,
    /// As `x`, of its height.
    pub y: u16,
}

impl Framing {
    pub const ZOOM_MIN: u16 = 100;
    pub const ZOOM_MAX: u16 = 400;
    pub const POSITION_MAX: u16 = 1_000;

    fn is_valid(self) -> bool {
        (Self::ZOOM_MIN..=Self::ZOOM_MAX).contains(&self.zoom) && self.x.max(self.y) <= Self::POSITION_MAX
    }
}

/// Where a photo's subject is, in per cent from its top left corner. Automatic crops keep it whole.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Subject {
    /// It is ignored for any other photo.
    pub photo: MediaId,
    pub left: u8,
    pub top: u8,
    pub right: u8,
    pub bottom: u8,
}

impl Subject {
    /// A narrower box is a point, or was meant in another unit.
    const SIDE_MIN: u8 = 3;

    /// Its left, top, right and bottom from 0 to 1, if it is a box within this photo.
    pub fn within(self, photo: MediaId) -> Option<[f32; 4]> {
        let is_span = |from: u8, to: u8| to <= 100 && to.saturating_sub(from) >= Self::SIDE_MIN;
        let is_box = self.photo == photo && is_span(self.left, self.right) && is_span(self.top, self.bottom);
        is_box.then(|| [self.left, self.top, self.right, self.bottom].map(|edge| f32::from(edge) / 100.0))
    }
}

/// How one slide is drawn in its look.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Design {
    /// By default, and in a size where it would cut the subject, the layout follows the photo.
    pub layout: Option<Layout>,
    /// Chooses the background and the composition. Consecutive numbers give different ones.
    pub variation: u16,
    /// The headline's words to stress. By default they are chosen by their place.
    pub stress: String,
    /// It is accepted, and changes nothing: cards have no drawings.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub icon: String,
    /// By default the subject is kept in view.
    pub framing: Option<Framing>,
}

impl Design {
    /// Characters of `stress`, and of `icon`.
    pub const STRESS_MAX: usize = 200;
    /// Variations go through a look's backgrounds in turn.
    const BACKGROUNDS: u16 = 4;

    /// With the look's background that is nearest to the style's scheme, for the slide with this index.
    #[must_use]
    pub fn nearest(self, look: Look, style: Style, slide: usize) -> Self {
        let Some(scheme) = style.scheme else { return self };
        // every second slide is drawn with the next background, so it starts from the one before
        let wanted = look.variation(scheme) + if slide.is_multiple_of(2) { 0 } else { Self::BACKGROUNDS - 1 };
        let has_background = self.variation % Self::BACKGROUNDS == wanted % Self::BACKGROUNDS;
        if has_background { self } else { Self { variation: wanted, ..self } }
    }

    /// With its texts trimmed.
    ///
    /// # Errors
    /// A text is too long, or `framing` is out of range.
    pub fn checked(self) -> Result<Self, FieldError> {
        if self.framing.is_some_and(|framing| !framing.is_valid()) {
            return Err(FieldError::new("framing", Problem::Invalid));
        }
        let stress = field::text("stress", &self.stress, Self::STRESS_MAX)?;
        let icon = field::text("icon", &self.icon, Self::STRESS_MAX)?;
        Ok(Self { stress, icon, ..self })
    }
}
