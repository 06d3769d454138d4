//! What layout hands to painting, in the templates' units.

use std::ops::Range;
use std::rc::Rc;

pub use shaping::Area;
use shaping::Paragraph;

use crate::color::Palette;
use crate::template::FontRole;
use crate::{Picture, Rgb};

pub struct Scene {
    pub width: f32,
    pub palette: Palette,
    /// From back to front. Text is drawn last.
    pub items: Vec<Item>,
    /// Laid out from left to right, and to be drawn as its mirror image.
    pub is_mirrored: bool,
}

pub struct Item {
    pub area: Area,
    pub kind: Kind,
}

pub enum Kind {
    Fill {
        color: Rgb,
        radius: f32,
    },
    Ring {
        color: Rgb,
        line: f32,
    },
    Icon {
        color: Rgb,
        icon: Icon,
    },
    Photo {
        radius: f32,
    },
    /// Shades the photo from the top of its area down, as much as the text on it needs.
    Scrim,
    Logo(Picture),
    Text(Text),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Icon {
    Arrow,
    Calendar,
    Pin,
    Quote,
}

pub struct Text {
    pub field: Option<String>,
    pub font: FontRole,
    pub paragraph: Rc<Paragraph>,
    pub lines: Vec<Range<usize>>,
    /// The last line ends in an ellipsis, within the area's width.
    pub is_cut: bool,
    pub size: f32,
    /// From the top of the area to the first baseline, and from there to the next.
    pub ascent: f32,
    pub leading: f32,
    pub color: Rgb,
    pub is_centered: bool,
    pub is_struck: bool,
    /// It has a background of its own, and needs no scrim.
    pub is_on_patch: bool,
}

/// Items that move together. Its origin is its top left corner.
#[derive(Default)]
pub struct Block {
    pub width: f32,
    pub height: f32,
    pub items: Vec<Item>,
}

impl Block {
    pub fn of(width: f32, height: f32, kind: Kind) -> Self {
        Self { width, height, items: vec![Item { area: Area::new(0.0, 0.0, width, height), kind }] }
    }

    pub fn fill(width: f32, height: f32, color: Rgb, radius: f32) -> Self {
        Self::of(width, height, Kind::Fill { color, radius })
    }

    /// Grows to hold it.
    pub fn put(&mut self, x: f32, y: f32, block: Self) {
        self.width = self.width.max(x + block.width);
        self.height = self.height.max(y + block.height);
        let moved = |item: Item| Item { area: Area { x: item.area.x + x, y: item.area.y + y, ..item.area }, ..item };
        self.items.extend(block.items.into_iter().map(moved));
    }

    /// Side by side, with their middles on one line.
    pub fn beside(blocks: impl IntoIterator<Item = Self>, gap: f32) -> Self {
        let blocks: Vec<_> = blocks.into_iter().collect();
        let height = blocks.iter().map(|block| block.height).fold(0.0, f32::max);
        let (mut row, mut x) = (Self::default(), 0.0);
        for block in blocks {
            row.put(x, (height - block.height) / 2.0, block);
            x = row.width + gap;
        }
        row
    }

    /// Each below the one before, after the gap that comes with it.
    pub fn stack(blocks: impl IntoIterator<Item = (f32, Self)>, is_centered: bool) -> Self {
        let blocks: Vec<_> = blocks.into_iter().collect();
        let width = blocks.iter().map(|(_, block)| block.width).fold(0.0, f32::max);
        let mut stack = Self::default();
        for (gap, block) in blocks {
            let y = if stack.items.is_empty() { 0.0 } else { stack.height + gap };
            stack.put(if is_centered { (width - block.width) / 2.0 } else { 0.0 }, y, block);
        }
        stack
    }

    pub fn texts(&mut self) -> impl DoubleEndedIterator<Item = (&mut Area, &mut Text)> {
        self.items.iter_mut().filter_map(|item| match &mut item.kind {
            Kind::Text(text) => Some((&mut item.area, text)),
            _ => None,
        })
    }

    /// Of its first line of text.
    pub fn baseline(&mut self) -> f32 {
        let height = self.height;
        self.texts().next().map_or(height, |(area, text)| area.y + text.ascent)
    }
}
