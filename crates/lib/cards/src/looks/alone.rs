//! The words of a card without a photo. A price, a figure or a quotation mark stands out from them.

use shaping::Area;

use super::block::{Block, Pen};
use super::column::Manner;
use super::display::SMALL_LINE;
use super::faces::Role;
use super::sheet::Sheet;
use super::words::Emblem;

/// The headline's size below which an emblem gives way.
const HEADLINE_MIN: f32 = 110.0;
const EMBLEM_MAX: f32 = 520.0;
const EMBLEM_MIN: f32 = 250.0;
/// The share of the height that an emblem may take.
const EMBLEM_SHARE: f32 = 0.56;
const QUOTATION_MARK: std::ops::Range<f32> = 50.0..130.0;
const GAP: f32 = 48.0;

impl Sheet<'_> {
    pub fn write_alone(&mut self, area: Area, manner: Manner) {
        let text_size_max = match self.words.step {
            Some(_) => 66.0,
            None if self.is_story() => 66.0,
            None if self.is_display() => SMALL_LINE,
            None => 60.0,
        };
        let manner = Manner { text_size_max, ..manner };
        let need = self.need(area.width, HEADLINE_MIN).or_else(|| self.need(area.width, HEADLINE_MIN * 0.7));
        let spare = area.height - need.unwrap_or(area.height);
        let Some(emblem) = self.words.emblem() else {
            let mark = (spare * 0.4).min(QUOTATION_MARK.end);
            return match self.words.is_quotation && mark >= QUOTATION_MARK.start {
                true => self.write_quotation(area, manner, mark),
                false => self.write(area, manner),
            };
        };
        let side = EMBLEM_MAX.min(area.height * EMBLEM_SHARE).min(spare - 2.0 * GAP);
        let beside_emblem = Manner { has_emblem: true, ..manner };
        let place = if self.is_wide() {
            self.write_beside(area, beside_emblem, emblem, (1.25 * EMBLEM_MAX).min(area.height))
        } else if side >= EMBLEM_MIN {
            self.write_stacked(area, beside_emblem, emblem, side)
        } else {
            return self.write(area, manner);
        };
        let (text, field) = match emblem {
            Emblem::Price(price) => (price, Some("price")),
            Emblem::Figure(figure) => (figure, Some("figure")),
        };
        let (inner, color) = self.style.emblem(self, place, manner.tone);
        let mut block = Block::default();
        block.centred(&mut self.setter, text, Pen { field, ..Pen::new(Role::Headline, EMBLEM_MAX, color) }, inner);
        self.draw(block, 0.0, 0.0);
    }

    /// Returns the emblem's place.
    fn write_beside(&mut self, area: Area, manner: Manner, emblem: Emblem<'_>, side: f32) -> Area {
        let side = side.min(area.width * 0.42);
        let is_last = emblem.follows_words();
        let taken = side + 1.5 * GAP;
        self.write(
            Area { x: if is_last { area.x } else { area.x + taken }, width: area.width - taken, ..area },
            manner,
        );
        Area::new(if is_last { area.right() - side } else { area.x }, area.y + (area.height - side) / 2.0, side, side)
    }

    /// As [`Self::write_beside`], one above the other.
    fn write_stacked(&mut self, area: Area, manner: Manner, emblem: Emblem<'_>, side: f32) -> Area {
        let block = self.set(Area { height: area.height - side - GAP, ..area }, manner);
        let top = area.y + (area.height - block.height - side - GAP).max(0.0) / 2.0;
        let is_last = emblem.follows_words();
        let y = if is_last { top + block.height + GAP } else { top };
        self.draw(block, area.x, if is_last { top } else { top + side + GAP });
        Area { y, height: side, ..area }
    }

    /// Below a quotation mark of this height.
    fn write_quotation(&mut self, area: Area, manner: Manner, mark: f32) {
        let above = mark * 1.35;
        let block = self.set(Area { height: area.height - above, ..area }, manner);
        let top = area.y + (area.height - above - block.height).max(0.0) / 2.0;
        self.draw(block, area.x, top + above);
        let width = mark * 1.3;
        self.quotation_mark(
            Area::new(area.x + (area.width - width) * manner.align, top, width, mark),
            manner.tone.stress,
        );
    }
}
