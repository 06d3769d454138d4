//! What makes a picture of a few words: a band behind the stressed line, a glow, and grain.

use shaping::Area;

use super::block::{Block, Mark};
use super::column::Manner;
use super::faces::Role;
use super::palette::Tone;
use super::sheet::Sheet;
use crate::color::{contrast, mix};
use crate::{CONTRAST_MIN, Rgb};

/// The size of the line above or below the large ones.
pub const SMALL_LINE: f32 = 49.0;
/// Between a band's edge and the words on either side of it.
const BAND_PADDING: f32 = 40.0;
/// How far the grain moves a colour, of 255.
const GRAIN: u8 = 5;
/// Grains across a card. Finer ones would be lost in a feed.
const GRAINS_ACROSS: u32 = 540;
/// How much of a glow's colour is tried, from the most down.
const GLOWS: [f32; 5] = [0.85, 0.65, 0.5, 0.35, 0.2];

/// Words that are set around a band.
pub struct Banded {
    pub block: Block,
    /// Where the block begins.
    pub top: f32,
    /// Across the card. `None` if no word is stressed.
    pub band: Option<Area>,
}

impl Sheet<'_> {
    /// A list or a carousel's slide is for reading, and stays plain.
    fn takes_texture(&self) -> bool {
        self.slide.is_none() && self.words.field("items").is_empty()
    }

    /// Whether a few large words are the card's picture.
    pub fn is_display(&self) -> bool {
        let words = self.words;
        let is_alone = words.emblem().is_none() && !words.is_quotation && words.field("text").len() <= 1;
        self.takes_texture() && words.is_short && is_alone && !self.is_wide()
    }

    /// Sets the words in the middle of the area, with room for a band behind the stressed lines, which get this `ink`.
    pub fn set_banded(&mut self, area: Area, ink: Rgb) -> Banded {
        let manner = Manner { text_size_max: SMALL_LINE, ..self.manner(self.tone) };
        let mut block = self.set(Area { height: area.height - 4.0 * BAND_PADDING, ..area }, manner);
        let stressed = Vec::from_iter(block.marks.iter().filter_map(|((_, baseline), mark)| match mark {
            Mark::Text(text) if text.pen.role == Role::Stress => Some(*baseline),
            _ => None,
        }));
        let Some((&first, &last)) = stressed.first().zip(stressed.last()) else {
            return Banded { top: area.y + (area.height - block.height).max(0.0) / 2.0, block, band: None };
        };
        let mut from = first;
        let mut to = last;
        for ((_, y), mark) in &mut block.marks {
            let is_on_band = (first - 0.5..=last + 0.5).contains(y);
            if let Mark::Text(text) = mark
                && is_on_band
            {
                text.pen.color = ink;
                from = from.min(*y - text.ink.above * text.pen.size);
                to = to.max(*y + text.ink.below * text.pen.size);
            }
            if is_on_band {
                *y += 2.0 * BAND_PADDING;
            } else if *y > last {
                *y += 4.0 * BAND_PADDING;
            }
        }
        let top = area.y + (area.height - block.height - 4.0 * BAND_PADDING).max(0.0) / 2.0;
        let band = Area { y: top + from + BAND_PADDING, height: to - from + 2.0 * BAND_PADDING, ..self.area };
        Banded { block, top, band: Some(band) }
    }

    /// Lights the page from its far lower corner, as strongly as leaves the tone's words legible.
    pub fn glow(&mut self, page: Area, color: Rgb, tone: Tone) {
        let is_legible = |share: &f32| {
            let lit = mix(tone.ground, color, *share);
            contrast(lit, tone.ink) >= CONTRAST_MIN && contrast(lit, tone.stress) >= 3.0
        };
        let Some(most) = GLOWS.into_iter().find(is_legible).filter(|_| self.takes_texture()) else { return };
        let [left, top, right, bottom] = self.pixels(page).map(|edge| edge as f32);
        let source = if self.setter.is_right_to_left { left } else { right };
        let reach = (right - left).max(bottom - top) * 0.8;
        let is_whole_card = page.x <= 0.0;
        self.canvas.tint(color, |x, y| {
            let is_on_page = is_whole_card || ((left..right).contains(&x) && (top..bottom).contains(&y));
            let nearness = (1.0 - ((x - source).powi(2) + (y - bottom).powi(2)).sqrt() / reach).max(0.0);
            if is_on_page { most * nearness * nearness * (3.0 - 2.0 * nearness) } else { 0.0 }
        });
    }

    /// Roughens all that is drawn so far, like paper.
    pub fn grain(&mut self) {
        if self.takes_texture() {
            let size = self.canvas.0.width().min(self.canvas.0.height());
            self.canvas.grain(GRAIN, (size / GRAINS_ACROSS).max(1) as usize);
        }
    }
}
