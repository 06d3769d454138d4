//! What a downloaded image looks like: whether it is a photo, the same as another, and its main colour.

use std::collections::BTreeMap;

use crate::colours::{self, Rgb};

/// Cells on each side of the grid that stands for an image.
const SIDE: usize = 12;
/// Samples on each side of a cell.
const SAMPLES: usize = 4;
/// Copies in another size or quality differ by less, on average, in a channel of a cell.
const SAME: usize = 7;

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

    /// Large enough for a post, no strip, no cut-out and not blank.
    pub fn is_photo(&self) -> bool {
        let (short, long) = (self.width.min(self.height), self.width.max(self.height));
        let transparent = self.samples.iter().filter(|[.., alpha]| *alpha < 128).count();
        let brightness = || self.cells().map(|cell| cell.iter().sum::<usize>());
        let contrast = brightness().max().unwrap_or(0) - brightness().min().unwrap_or(0);
        short >= 250 && long >= 400 && long <= short * 3 && transparent * 4 < self.samples.len() && contrast > 60
    }

    /// Large enough for a card, and visible on white.
    pub fn is_logo(&self) -> bool {
        let is_visible = |[red, green, blue, alpha]: &[u8; 4]| *alpha >= 128 && *red.min(green).min(blue) < 225;
        self.width.max(self.height) >= 96 && self.width.min(self.height) >= 24 && self.samples.iter().any(is_visible)
    }

    pub fn is_same(&self, other: &Self) -> bool {
        let channels = self.cells().flatten().zip(other.cells().flatten());
        channels.map(|(one, other)| one.abs_diff(other)).sum::<usize>() < SAME * SIDE * SIDE * 3
    }

    /// The most frequent colour that isn't black, white or grey.
    pub fn main_colour(&self) -> Option<Rgb> {
        self.colours().first().map(|(colour, _)| *colour)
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
