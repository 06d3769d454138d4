//! Rotates a photo and puts a logo on it.

use domain::id::{MediaId, PersonaId};
use domain::media::{Crop, Rect, Size};
use serde::{Deserialize, Serialize};

/// Rotates a photo, crops it and adds the persona's logo, in this order. The result is a new image in the library, with the
/// photo's name, alt text, folder and tags. To only crop, use `fit_image`, whose crop can be changed later.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EditPhoto {
    pub media: MediaId,
    /// Degrees clockwise: 0, 90, 180 or 270.
    #[serde(default)]
    pub rotate: u16,
    /// A part of the rotated photo.
    #[serde(default)]
    pub crop: Option<Crop>,
    /// Where the logo goes.
    #[serde(default)]
    pub logo: Option<Corner>,
    /// Whose logo. By default that of the persona that the photo belongs to, or else the workspace's.
    #[serde(default)]
    pub persona: Option<PersonaId>,
}

/// The logo that `edit_photo` would put on this photo. `null` if there is none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetPhotoLogo {
    pub media: MediaId,
    #[serde(default)]
    pub persona: Option<PersonaId>,
}

/// The logo as `edit_photo` would draw it: trimmed, and on a tile if the photo would hide it. `null` if the edit adds none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreviewPhotoLogo {
    pub edit: EditPhoto,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogoPreview {
    /// A `data:` URL.
    pub image: String,
    pub size: Size,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Corner {
    TopLeft,
    TopRight,
    BottomLeft,
    BottomRight,
}

impl Corner {
    pub const ALL: [Self; 4] = [Self::TopLeft, Self::TopRight, Self::BottomLeft, Self::BottomRight];

    /// Where a logo of this shape goes. On a story it keeps clear of the network's own controls.
    pub fn place(self, photo: Size, logo: Size) -> Rect {
        let short = photo.width.min(photo.height);
        let scale = (f64::from(short) * 0.28 / f64::from(logo.width.max(1)))
            .min(f64::from(short) * 0.13 / f64::from(logo.height.max(1)));
        let scaled = |side: u32| ((f64::from(side) * scale) as u32).max(1);
        let (size, margin) = (Size::new(scaled(logo.width), scaled(logo.height)), short / 22);
        let is_story = (17..=19).contains(&(u64::from(photo.height) * 10 / u64::from(photo.width.max(1))));
        let (above, below) = if is_story { (photo.height / 7, photo.height / 100 * 18) } else { (margin, margin) };
        let (right, bottom) =
            (photo.width.saturating_sub(size.width + margin), photo.height.saturating_sub(size.height + below));
        let (left, top) = match self {
            Self::TopLeft => (margin, above),
            Self::TopRight => (right, above),
            Self::BottomLeft => (margin, bottom),
            Self::BottomRight => (right, bottom),
        };
        Rect { left, top, size }
    }
}
