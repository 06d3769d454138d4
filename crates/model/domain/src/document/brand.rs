//! The name, logo and colour that guest pages, emails and reports show.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::id::{DocumentId, MediaId};
use crate::media::Media;
use crate::plan::Feature;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Brand {
    /// Empty uses the organisation's name.
    pub name: String,
    /// `#rrggbb`, or empty.
    pub colour: String,
    /// An image in the library.
    pub logo: Option<MediaId>,
}

impl Brand {
    pub const NAME_MAX: usize = 80;
    pub const LOGO_BYTES_MAX: u64 = 2_000_000;

    /// A workspace has one.
    pub fn id() -> DocumentId {
        DocumentId::of("brand", uuid::Uuid::nil())
    }

    pub fn is_blank(&self) -> bool {
        *self == Self::default()
    }

    /// Whether a file can be the logo.
    pub fn fits(media: &Media) -> bool {
        !media.kind.is_video() && media.bytes <= Self::LOGO_BYTES_MAX
    }

    pub fn rgb(&self) -> Option<[u8; 3]> {
        rgb(&self.colour)
    }

    /// Black or white, whichever has more contrast on the colour. That is always at least 4.5:1 (WCAG 2.2).
    pub fn ink(&self) -> &'static str {
        if Self::luminance(self.rgb().unwrap_or_default()) > 0.179 { "#000000" } else { "#ffffff" }
    }

    /// Relative luminance, from 0 to 1.
    pub fn luminance(rgb: [u8; 3]) -> f64 {
        let linear = |channel: u8| match f64::from(channel) / 255.0 {
            low if low <= 0.04045 => low / 12.92,
            high => ((high + 0.055) / 1.055).powf(2.4),
        };
        let [red, green, blue] = rgb.map(linear);
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }
}

/// Reads `#rrggbb`.
pub(super) fn rgb(colour: &str) -> Option<[u8; 3]> {
    let digits = colour.strip_prefix('#')?;
    let valid = digits.len() == 6 && digits.bytes().all(|digit| digit.is_ascii_hexdigit());
    let [_, red, green, blue] = u32::from_str_radix(digits, 16).ok().filter(|_| valid)?.to_be_bytes();
    Some([red, green, blue])
}

impl Body for Brand {
    const RIGHT: Right = Right::Personas;
    const FEATURE: Option<Feature> = Some(Feature::Branding);

    fn checked(self) -> Result<Self, FieldError> {
        let name = field::text("name", &self.name, Self::NAME_MAX)?;
        if name.chars().any(char::is_control) {
            return Err(FieldError::new("name", Problem::Invalid));
        }
        let brand = Self { name, colour: self.colour.trim().to_ascii_lowercase(), logo: self.logo };
        if !brand.colour.is_empty() && brand.rgb().is_none() {
            return Err(FieldError::new("colour", Problem::Invalid));
        }
        Ok(brand)
    }

    fn title(&self) -> String {
        self.name.clone()
    }

    fn derived_id(&self) -> Option<DocumentId> {
        Some(Self::id())
    }
}
