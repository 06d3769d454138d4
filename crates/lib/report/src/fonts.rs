//! The bundled font, and the system's fonts for emoji and for the scripts that it lacks.

use std::collections::BTreeSet;
use std::sync::Arc;

use krilla::text::Font;
use rustybuzz::ttf_parser::{Face, Permissions, Tag};

use crate::Error;

/// Static instances of the interface's font, at weights 400 and 600.
const BUNDLED: [&[u8]; 2] =
    [include_bytes!("../fonts/Inter-Regular.ttf"), include_bytes!("../fonts/Inter-SemiBold.ttf")];

const BUNDLED_FAMILY: &str = "Inter";

/// An index into [`Fonts`].
pub type FontId = usize;
pub const REGULAR: FontId = 0;
pub const BOLD: FontId = 1;

#[derive(Debug)]
struct Fallback {
    font: Font,
    data: Arc<Vec<u8>>,
    index: u32,
    is_emoji: bool,
}

pub struct Fonts {
    bundled: Vec<(Font, rustybuzz::Face<'static>)>,
    fallbacks: Vec<Fallback>,
    /// How many of the first fallbacks replace the bundled fonts, in their order.
    preferred: usize,
    /// Read on first use, since most reports need none of them.
    system: Option<fontdb::Database>,
    /// Graphemes for which the system's fonts were searched.
    searched: BTreeSet<String>,
    missing: BTreeSet<char>,
}

impl Fonts {
    pub fn new() -> Result<Self, Error> {
        let load = |data: &'static [u8]| Font::new(data.into(), 0).zip(rustybuzz::Face::from_slice(data, 0));
        let bundled = BUNDLED.into_iter().map(load).collect::<Option<_>>();
        let bundled = bundled.ok_or_else(|| Error::Pdf("the bundled font is damaged".to_owned()))?;
        Ok(Self {
            bundled,
            fallbacks: Vec::new(),
            preferred: 0,
            system: None,
            searched: BTreeSet::new(),
            missing: BTreeSet::new(),
        })
    }

    /// Uses an installed family wherever it has the characters. `false` if it is missing or may not be embedded.
    pub fn prefer(&mut self, family: &str) -> bool {
        if family.is_empty() || family.eq_ignore_ascii_case(BUNDLED_FAMILY) {
            return true;
        }
        let system = &*self.system.get_or_insert_with(system_fonts);
        let load = |weight: u16| {
            let faces =
                system.faces().filter(|face| face.families.iter().any(|(name, _)| name.eq_ignore_ascii_case(family)));
            let info = faces.min_by_key(|face| {
                (
                    face.style != fontdb::Style::Normal,
                    face.stretch != fontdb::Stretch::Normal,
                    face.weight.0.abs_diff(weight),
                )
            })?;
            let (data, index) = system.with_face_data(info.id, |data, index| (Arc::new(data.to_vec()), index))?;
            let is_usable = |face: Face<'_>| is_drawable(&face) && face.permissions() != Some(Permissions::Restricted);
            Face::parse(&data, index).is_ok_and(is_usable).then_some(())?;
            Some(Fallback { font: Font::new(Arc::clone(&data).into(), index)?, data, index, is_emoji: false })
        };
        self.fallbacks = [400, 650].into_iter().map(load).collect::<Option<_>>().unwrap_or_default();
        self.preferred = self.fallbacks.len();
        self.preferred > 0
    }

    pub fn font(&self, id: FontId) -> Option<Font> {
        match id.checked_sub(BUNDLED.len()) {
            None => self.bundled.get(id).map(|(font, _)| font.clone()),
            Some(at) => self.fallbacks.get(at).map(|fallback| fallback.font.clone()),
        }
    }

    pub fn with_face<T>(&self, id: FontId, read: impl FnOnce(&rustybuzz::Face<'_>) -> T) -> Option<T> {
        match id.checked_sub(BUNDLED.len()) {
            None => self.bundled.get(id).map(|(_, face)| read(face)),
            Some(at) => {
                let fallback = self.fallbacks.get(at)?;
                rustybuzz::Face::from_slice(&fallback.data, fallback.index).map(|face| read(&face))
            }
        }
    }

    pub fn missing(&self) -> Vec<char> {
        self.missing.iter().copied().collect()
    }

    /// The font that draws this grapheme: `wanted` if it can.
    pub fn pick(&mut self, grapheme: &str, wanted: FontId) -> FontId {
        let is_emoji = is_emoji(grapheme);
        let preferred = self.fallbacks.get(wanted).filter(|_| wanted < self.preferred && !is_emoji);
        if preferred.is_some_and(|own| Face::parse(&own.data, own.index).is_ok_and(|face| covers(&face, grapheme))) {
            return BUNDLED.len() + wanted;
        }
        if grapheme.is_ascii() || (!is_emoji && self.with_face(wanted, |face| covers(face, grapheme)) == Some(true)) {
            return wanted;
        }
        let loaded = |fonts: &Self, exact: bool| {
            let fits = |fallback: &Fallback| {
                (!exact || fallback.is_emoji == is_emoji)
                    && Face::parse(&fallback.data, fallback.index).is_ok_and(|face| covers(&face, grapheme))
            };
            fonts.fallbacks.iter().position(fits).map(|at| at + BUNDLED.len())
        };
        if let Some(font) = loaded(self, true) {
            return font;
        }
        if self.searched.insert(grapheme.to_owned()) {
            self.search(grapheme, is_emoji);
        }
        loaded(self, true).or_else(|| loaded(self, false)).unwrap_or_else(|| {
            if self.with_face(wanted, |face| covers(face, grapheme)) != Some(true) {
                self.missing.extend(grapheme.chars().next());
            }
            wanted
        })
    }

    /// Loads the system font that suits the grapheme best: an emoji font for emoji, else a regular sans-serif.
    fn search(&mut self, grapheme: &str, wants_emoji: bool) {
        let system = self.system.get_or_insert_with(system_fonts);
        let named = |face: &fontdb::FaceInfo, word: &str| face.families.iter().any(|(name, _)| name.contains(word));
        // LastResort has a placeholder for every character
        let mut faces: Vec<_> = system.faces().filter(|face| !named(face, "LastResort")).collect();
        faces.sort_by_cached_key(|face| {
            let unusual = (face.style != fontdb::Style::Normal, face.weight.0.abs_diff(400), face.monospaced);
            (named(face, "Emoji") != wants_emoji, unusual, !named(face, "Sans"), face.post_script_name.clone())
        });
        let found = faces.into_iter().find_map(|info| {
            let read = |data: &[u8], index| {
                let face = Face::parse(data, index).ok()?;
                (is_drawable(&face) && covers(&face, grapheme)).then(|| (Arc::new(data.to_vec()), index))
            };
            let (data, index) = system.with_face_data(info.id, read)??;
            let font = Font::new(Arc::clone(&data).into(), index)?;
            Some(Fallback { font, data, index, is_emoji: named(info, "Emoji") })
        });
        let is_new = |found: &Fallback| self.fallbacks.iter().all(|loaded| loaded.font != found.font);
        let found = found.filter(is_new);
        self.fallbacks.extend(found);
    }
}

fn system_fonts() -> fontdb::Database {
    let mut system = fontdb::Database::new();
    system.load_system_fonts();
    system
}

/// The bundled family and the installed ones, by name. Blocks.
pub fn font_families() -> Vec<String> {
    let system = system_fonts();
    let names = system.faces().filter_map(|face| face.families.first()).map(|(name, _)| name.as_str());
    // macOS hides the families that begin with a dot
    let names = names.filter(|name| !name.starts_with('.') && !name.contains("Emoji"));
    BTreeSet::from_iter(names.chain([BUNDLED_FAMILY])).into_iter().map(str::to_owned).collect()
}

fn covers(face: &Face<'_>, grapheme: &str) -> bool {
    // joiners, direction marks, variation selectors and tags need no glyph
    let is_invisible = |c: char| matches!(c, '\u{200B}'..='\u{200F}' | '\u{202A}'..='\u{202E}' | '\u{2060}'..='\u{2069}' | '\u{FE00}'..='\u{FE0F}' | '\u{E0000}'..='\u{E01EF}');
    grapheme.chars().all(|c| is_invisible(c) || face.glyph_index(c).is_some())
}

/// It has outlines or colour bitmaps of a kind that a PDF can embed.
fn is_drawable(face: &Face<'_>) -> bool {
    [b"glyf", b"CFF ", b"CBDT", b"sbix"]
        .into_iter()
        .any(|table| face.raw_face().table(Tag::from_bytes(table)).is_some())
}

fn is_emoji(grapheme: &str) -> bool {
    let is_pictograph =
        |c| matches!(c, '\u{FE0F}' | '\u{20E3}' | '\u{2600}'..='\u{27BF}' | '\u{2B50}' | '\u{1F000}'..='\u{1FAFF}');
    grapheme.contains(is_pictograph) && !grapheme.contains('\u{FE0E}')
}
