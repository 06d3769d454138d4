//! What a downloaded image looks like: whether it is a photo, the same as another, and its colours.

use std::collections::BTreeMap;

use crate::colours::{self, Rgb};

/// Cells on each side of the grid that stands for an image.
const SIDE: usize = 12;
/// Samples on each side of a cell.
const SAMPLES: usize = 4;
/// Copies in another size or quality differ by less, on average, in a channel of a cell.
const SAME: usize = 7;
/// A drawing or a banner of text has this many flat colours, which cover this percentage of it.
const FLAT_COLOURS: usize = 4;
const FLAT_PERCENT: usize = 88;
/// How far a channel of a flat colour may vary in a compressed file.
const FLAT_RANGE: u8 = 8;
/// The least percentage of a logo that is transparent or has the colour of its background.
const BACKGROUND_PERCENT: usize = 25;

#[derive(Debug, Clone)]
pub struct Picture {
    width: u32,
    height: u32,
    /// Evenly spread pixels, cell by cell.
    samples: Vec<[u8; 4]>,
}

impl Picture {
    /// `thumbnail` is a small copy of an image of this size.
    pub fn new(thumbnail: &[u8], width: u32, height: u32) -> Option<Self> {
        let image = image::load_from_memory(thumbnail).ok()?.into_rgba8();
        let place = |cell: usize, sample: usize, length: u32| {
            u32::try_from((2 * (cell * SAMPLES + sample) + 1) * length as usize / (2 * SIDE * SAMPLES)).ok()
        };
        let samples = (0..SIDE * SIDE * SAMPLES * SAMPLES).map(|at| {
            let (cell, sample) = (at / (SAMPLES * SAMPLES), at % (SAMPLES * SAMPLES));
            let x = place(cell % SIDE, sample % SAMPLES, image.width())?;
            Some(image.get_pixel_checked(x, place(cell / SIDE, sample / SAMPLES, image.height())?)?.0)
        });
        Some(Self { width, height, samples: samples.collect::<Option<_>>()? })
    }

    pub fn pixels(&self) -> u64 {
        u64::from(self.width) * u64::from(self.height)
    }

    /// Large enough for a post, no strip, no cut-out, not blank and no flat graphic.
    pub fn is_photo(&self) -> bool {
        let (short, long) = (self.width.min(self.height), self.width.max(self.height));
        let transparent = self.samples.iter().filter(|[.., alpha]| *alpha < 128).count();
        let brightness = || self.cells().map(|cell| cell.iter().sum::<usize>());
        let contrast = brightness().max().unwrap_or(0) - brightness().min().unwrap_or(0);
        let is_large = short >= 250 && long >= 400 && long <= short * 3;
        is_large && transparent * 4 < self.samples.len() && contrast > 60 && !self.is_graphic()
    }

    /// An icon, a logo or a banner of text. A small product on white differs in that the rest of it isn't flat.
    fn is_graphic(&self) -> bool {
        let mut rest: Vec<Rgb> = self.samples.iter().map(|[red, green, blue, _]| [*red, *green, *blue]).collect();
        remove_commonest(&mut rest);
        let foreground = rest.len();
        for _ in 1..FLAT_COLOURS {
            remove_commonest(&mut rest);
        }
        rest.len() * 100 <= self.samples.len() * (100 - FLAT_PERCENT) && rest.len() * 4 <= foreground * 3
    }

    /// A mark stands on a plain or transparent background, while a photo of a scene fills its frame.
    pub(crate) fn has_plain_background(&self) -> bool {
        let opaque = self.samples.iter().filter(|[.., alpha]| *alpha >= 128);
        let mut rest: Vec<Rgb> = opaque.map(|[red, green, blue, _]| [*red, *green, *blue]).collect();
        remove_commonest(&mut rest);
        rest.len() * 100 <= self.samples.len() * (100 - BACKGROUND_PERCENT)
    }

    /// Large enough for a card, and visible on white.
    pub(crate) fn is_logo(&self) -> bool {
        let is_visible = |[red, green, blue, alpha]: &[u8; 4]| *alpha >= 128 && *red.min(green).min(blue) < 225;
        self.width.max(self.height) >= 96 && self.width.min(self.height) >= 24 && self.samples.iter().any(is_visible)
    }

    /// Also if one of them is the other's middle, cut to another shape.
    pub fn is_same(&self, other: &Self) -> bool {
        let are_alike = |one: Vec<[usize; 3]>, other: Vec<[usize; 3]>| {
            let channels = one.iter().flatten().zip(other.iter().flatten());
            channels.map(|(one, other)| one.abs_diff(*other)).sum::<usize>() < SAME * SIDE * SIDE * 3
        };
        are_alike(self.cells().collect(), other.cells().collect())
            || are_alike(self.cells_as(other), other.cells().collect())
            || are_alike(self.cells().collect(), other.cells_as(self))
    }

    /// The cells of its middle, in the shape of the other picture.
    fn cells_as(&self, other: &Self) -> Vec<[usize; 3]> {
        let ratio = |picture: &Self| picture.width as f32 / picture.height.max(1) as f32;
        let stretch = ratio(other) / ratio(self);
        let moved = |cell: usize, sample: usize, share: f32| {
            let middle = (SIDE * SAMPLES) as f32 / 2.0;
            // the cast saturates
            (middle + ((cell * SAMPLES + sample) as f32 + 0.5 - middle) * share.min(1.0)) as usize
        };
        let samples = (0..self.samples.len()).filter_map(|at| {
            let cell = at / (SAMPLES * SAMPLES);
            let sample = at % (SAMPLES * SAMPLES);
            let x = moved(cell % SIDE, sample % SAMPLES, stretch);
            let y = moved(cell / SIDE, sample / SAMPLES, 1.0 / stretch);
            let cell = y / SAMPLES * SIDE + x / SAMPLES;
            self.samples.get(cell * SAMPLES * SAMPLES + y % SAMPLES * SAMPLES + x % SAMPLES).copied()
        });
        Self { width: other.width, height: other.height, samples: samples.collect() }.cells().collect()
    }

    /// The colours but black, white and grey, the most frequent first, each with its share of them.
    pub(crate) fn colours(&self) -> Vec<(Rgb, f32)> {
        let mut similar: BTreeMap<Rgb, Vec<Rgb>> = BTreeMap::new();
        let opaque = || {
            self.samples.iter().filter(|[.., alpha]| *alpha >= 200).map(|[red, green, blue, _]| [*red, *green, *blue])
        };
        for colour in opaque().filter(|colour| colours::is_colourful(*colour)) {
            similar.entry(colour.map(|channel| channel / 32)).or_default().push(colour);
        }
        let mut groups: Vec<Vec<Rgb>> = similar.into_values().collect();
        groups.sort_by_key(|group| std::cmp::Reverse(group.len()));
        let total: usize = groups.iter().map(Vec::len).sum();
        let mut found: Vec<(Rgb, f32)> = Vec::new();
        for mut group in groups {
            group.sort_unstable();
            let (Some(colour), share) = (group.get(group.len() / 2), group.len() as f32 / total as f32) else {
                continue;
            };
            match found.iter_mut().find(|(known, _)| colours::is_shade(*known, *colour)) {
                Some((_, known)) => *known += share,
                None => found.push((*colour, share)),
            }
        }
        found.retain(|(_, share)| *share >= 0.1 && total * 50 >= opaque().count());
        found.sort_by(|one, other| other.1.total_cmp(&one.1));
        found
    }

    fn cells(&self) -> impl Iterator<Item = [usize; 3]> {
        self.samples.chunks(SAMPLES * SAMPLES).map(|cell| {
            let sum = |channel: usize| {
                cell.iter().filter_map(|pixel| pixel.get(channel)).map(|value| usize::from(*value)).sum::<usize>()
            };
            [0, 1, 2].map(|channel| sum(channel) / cell.len())
        })
    }
}

/// Removes the most frequent colour, with those that are nearly the same.
fn remove_commonest(pixels: &mut Vec<Rgb>) {
    let mut counts: BTreeMap<Rgb, usize> = BTreeMap::new();
    for pixel in pixels.iter() {
        *counts.entry(pixel.map(|channel| channel / FLAT_RANGE * FLAT_RANGE + FLAT_RANGE / 2)).or_default() += 1;
    }
    if let Some((commonest, _)) = counts.into_iter().max_by_key(|(_, count)| *count) {
        pixels.retain(|pixel| pixel.iter().zip(commonest).any(|(one, other)| one.abs_diff(other) > FLAT_RANGE));
    }
}
