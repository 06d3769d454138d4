//! Line drawings for cards without a photo. They are Phosphor's icons, as a font whose glyphs have the icons' names.

use shaping::ttf_parser::{Face, GlyphId};
use tiny_skia::{Path, Transform};

use super::shapes::{Shape, centre};
use crate::scene::Area;

static FONT: &[u8] = include_bytes!("../../fonts/Phosphor-Light.ttf");
/// A writer that needs more tries doesn't know the icons.
const NAMES_MAX: usize = 8;

pub struct Icon(Path);

impl Icon {
    /// The first that exists of some names with commas between them, such as "Paw print, dog".
    pub fn named(names: &str) -> Option<Self> {
        let face = Face::parse(FONT, 0).ok()?;
        let glyph = |name: &str| {
            let words = name.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
            let name = words.collect::<Vec<_>>().join("-").to_ascii_lowercase();
            face.glyph_index_by_name(&name).filter(|glyph| *glyph != GlyphId(0))
        };
        let glyph = names.split([',', '\n']).take(NAMES_MAX).find_map(glyph)?;
        crate::glyphs::outline(&face, glyph, Transform::from_scale(1.0, -1.0)).map(Self)
    }

    /// As large as it can be in the middle of the area.
    pub fn within(&self, area: Area) -> Shape {
        let bounds = self.0.compute_tight_bounds()?;
        let scale = (area.width / bounds.width()).min(area.height / bounds.height());
        let (x, y) = centre(area);
        let to_origin =
            Transform::from_translate(-bounds.x() - bounds.width() / 2.0, -bounds.y() - bounds.height() / 2.0);
        self.0.clone().transform(to_origin.post_scale(scale, scale).post_translate(x, y))
    }
}
