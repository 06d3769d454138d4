//! The shapes behind a card's content.

use crate::color::{Palette, WHITE, contrast, differs};
use crate::page::{BORDER, SIDE};
use crate::scene::{Area, Item, Kind};
use crate::template::{Decoration, Role};
use crate::{Rgb, Slide};

/// Between rings and the content.
const CLEARANCE: f32 = 56.0;
/// Smaller rings would look like a mistake.
const RADIUS_MIN: f32 = 130.0;

pub struct Decorator<'a> {
    /// The card, without the logo's band.
    pub page: Area,
    pub sheet: Area,
    pub palette: Palette,
    pub brand: &'a [Rgb],
    pub slide: Option<Slide>,
    pub content: &'a [Item],
}

pub fn fill(area: Area, color: Rgb, radius: f32) -> Item {
    Item { area, kind: Kind::Fill { color, radius } }
}

impl Decorator<'_> {
    pub fn draw(&self, shape: Decoration) -> Vec<Item> {
        let Self { page, palette, .. } = *self;
        let scale = page.height.min(page.width) / SIDE;
        let point = |[x, y]: [f32; 2]| Area::new(x * page.width, y * page.height, 0.0, 0.0);
        match shape {
            Decoration::Circle { at, radius, line, color } => {
                let (area, color) = (point(at).inset(-radius * scale), palette.get(color));
                let ring = |line| Item { area, kind: Kind::Ring { color, line: line * scale } };
                vec![line.map_or(fill(area, color, radius * scale), ring)]
            }
            Decoration::Rings { at, radius } => self.rings(point(at), radius * scale),
            Decoration::Stripe { height } => self.stripe(Area { height, ..page }),
            Decoration::Bar { height, color } => {
                let width = page.width * self.slide.map_or(1.0, |slide| slide.number as f32 / slide.count as f32);
                let track = fill(Area { height, ..page }, palette.get(Role::Soft), 0.0);
                vec![track, fill(Area { width, height, ..page }, palette.get(color), 0.0)]
            }
            Decoration::Sheet { color } => {
                vec![fill(page, palette.get(color), 0.0), fill(self.sheet, palette.background, BORDER * 0.8)]
            }
        }
    }

    /// Those that show on the background. Never empty.
    fn colors(&self) -> Vec<Rgb> {
        let own: Vec<Rgb> =
            self.brand.iter().copied().filter(|color| differs(*color, self.palette.background)).collect();
        if own.is_empty() { vec![self.palette.get(Role::Soft)] } else { own }
    }

    pub fn stripe(&self, area: Area) -> Vec<Item> {
        let colors = self.colors();
        let piece = |(index, color): (usize, &Rgb)| {
            let before = index as f32 / colors.len() as f32;
            let area = match area.width > area.height {
                true => Area { x: area.x + area.width * before, ..area },
                false => Area { y: area.y + area.height * before, ..area },
            };
            fill(area, *color, 0.0)
        };
        colors.iter().enumerate().map(piece).collect()
    }

    fn rings(&self, center: Area, radius: f32) -> Vec<Item> {
        let distance = |Item { area, .. }: &Item| {
            let across = (area.x - center.x).max(center.x - area.right()).max(0.0);
            across.hypot((area.y - center.y).max(center.y - area.bottom()).max(0.0)) - CLEARANCE
        };
        let radius = self.content.iter().map(distance).fold(radius, f32::min);
        if radius < RADIUS_MIN {
            return Vec::new();
        }
        // a disc of the most prominent colour, in thin rings of the others
        let (mut others, prominent) = (self.colors(), self.palette.get(Role::Fill));
        let inner = others.first().copied().filter(|_| !others.contains(&prominent)).unwrap_or(prominent);
        // on a coloured card, thin lines of a similar lightness look muddy
        let background = self.palette.background;
        others.retain(|color| {
            *color != inner && (contrast(background, WHITE) < 1.7 || contrast(*color, background) >= 2.6)
        });
        if others.is_empty() {
            others.push(inner);
        }
        let step = radius * 0.13;
        let ring = |(index, color): (usize, &Rgb)| Item {
            area: center.inset(index as f32 * step - radius),
            kind: Kind::Ring { color: *color, line: step * 0.26 },
        };
        let disc = fill(center.inset(others.len().min(4) as f32 * step - radius), inner, radius);
        others.iter().take(4).rev().enumerate().map(ring).chain([disc]).collect()
    }
}
