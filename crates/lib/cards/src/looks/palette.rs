//! The colours that a look makes of a brand's.

use super::oklch::{Oklch, legible};
use crate::color::{contrast, mix};
use crate::{Brand, CONTRAST_MIN, Rgb};

/// WCAG 2's ratio for large text.
const LARGE_CONTRAST_MIN: f32 = 3.0;
/// A lighter grey is a page's background rather than a brand's colour.
const BLACK_LIGHTNESS_MAX: f32 = 0.45;
/// Leaves room for rounding.
const SPARE: f32 = 0.1;

/// The colours that a palette starts from.
#[derive(Debug, Clone, Copy)]
pub struct Seeds {
    pub main: Oklch,
    pub second: Option<Oklch>,
}

impl Seeds {
    /// The brand's colours, or else its logo's. A black or grey brand gets `neutral`, and one without any colour `fallback`.
    pub fn of(brand: &Brand, neutral: Rgb, fallback: Rgb) -> Self {
        let mut own = brand.colors.iter().map(|color| Oklch::of(*color)).filter(|color| !color.is_grey());
        let of_logo = || brand.logo.as_ref().and_then(super::signature::main_color);
        let substitute = Oklch::of(if brand.colors.is_empty() { fallback } else { neutral });
        Self { main: own.next().or_else(of_logo).unwrap_or(substitute), second: own.next() }
    }

    /// For a look whose grounds have the main colour. If the brand's is black or dark grey, its next one is only an accent.
    pub fn for_grounds(brand: &Brand, neutral: Rgb, fallback: Rgb) -> Self {
        let mut colors = brand.colors.iter().map(|color| Oklch::of(*color));
        let is_black = colors.next().is_some_and(|main| main.is_grey() && main.lightness < BLACK_LIGHTNESS_MAX);
        match colors.find(|color| !color.is_grey()) {
            Some(accent) if is_black => Self { main: Oklch::of(neutral), second: Some(accent) },
            _ => Self::of(brand, neutral, fallback),
        }
    }

    /// The main colour, unless that is grey.
    pub fn accent(self) -> Oklch {
        self.second.filter(|_| self.main.is_grey()).unwrap_or(self.main)
    }
}

/// A background, and the colours that go on it.
#[derive(Debug, Clone, Copy)]
pub struct Tone {
    pub ground: Rgb,
    /// Patterns and shapes that words may lie on.
    pub soft: Rgb,
    pub ink: Rgb,
    /// For large words only.
    pub stress: Rgb,
    /// Chips and badges, and the words on them.
    pub patch: Rgb,
    pub on_patch: Rgb,
    /// Lines and ornaments, which no words lie on.
    pub art: [Rgb; 3],
}

impl Tone {
    /// Corrects each text colour, so that it can be read wherever it may lie.
    pub fn legible(self) -> Self {
        Self {
            ink: self.on_both(self.ink, CONTRAST_MIN),
            stress: self.on_both(self.stress, LARGE_CONTRAST_MIN),
            on_patch: legible(self.on_patch, self.patch, CONTRAST_MIN + SPARE),
            ..self
        }
    }

    /// The stress colour for small text, such as a list's numbers.
    pub fn small_stress(self) -> Rgb {
        self.on_both(self.stress, CONTRAST_MIN)
    }

    fn on_both(self, color: Rgb, ratio: f32) -> Rgb {
        legible(legible(color, self.ground, ratio + SPARE), self.soft, ratio + SPARE)
    }

    /// For words that lie on a patch.
    pub fn inverted(self) -> Self {
        let Self { patch, on_patch, ground, ink, art, .. } = self;
        Self { ground: patch, soft: patch, ink: on_patch, stress: on_patch, patch: ground, on_patch: ink, art }
    }

    pub fn hairline(self) -> Rgb {
        mix(self.ground, self.ink, 0.4)
    }
}

#[derive(Debug, Clone, Copy)]
pub struct Palette {
    pub dark: Tone,
    pub paper: Tone,
    /// The tones that cards take in turn. Each differs from its neighbours, which in a grid of three columns are also those
    /// above and below it.
    pub turns: [Tone; 4],
}

impl Palette {
    pub fn tone(&self, variation: u16) -> Tone {
        self.turns.get(usize::from(variation) % self.turns.len()).copied().unwrap_or(self.paper)
    }

    /// The brand's colour as this look uses it. `None` if that is black or grey.
    pub fn brand_color(&self) -> Option<Oklch> {
        Some(Oklch::of(self.paper.stress)).filter(|color| !color.is_grey())
    }

    /// One that stands out on this tone.
    pub fn against(&self, tone: Tone) -> Tone {
        if contrast(tone.ground, self.paper.ground) >= 1.8 { self.paper } else { self.dark }
    }
}
