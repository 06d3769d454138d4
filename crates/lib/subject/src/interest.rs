//! A coarse map of how much each part of the photo matters.

use crate::Region;
use crate::faces::Face;
use crate::photo::Photo;
use crate::plane::{Plane, likelihood, ramp};

// The cues' weights, as log odds. They were tuned on photos from small businesses' websites.
const BASE: f32 = -3.9;
const ENCLOSED: f32 = 3.3;
const DETAIL: f32 = 2.6;
const HEAD: f32 = 1.8;
const LETTERING: f32 = 1.8;
const FOLIAGE: f32 = -0.9;
const OFF_CENTRE_ACROSS: f32 = -5.5;
const OFF_CENTRE_DOWN: f32 = -9.0;
const LOW: f32 = -1.5;

/// What is known about the photo, cell by cell.
#[derive(Debug)]
pub(crate) struct Cues {
    pub enclosed: Plane,
    pub detail: Plane,
    pub foliage: Plane,
    pub heads: Plane,
    pub lettering: Plane,
}

impl Cues {
    pub fn of(photo: &Photo, cell: usize, enclosed: Plane, faces: &[Face], words: &[Region]) -> Self {
        let green = |red, yellow| ramp(red, 0.0, -0.1) * ramp(yellow, 0.0, 0.2);
        let heads = faces.iter().map(|face| (face.head(), face.certainty()));
        Self {
            detail: photo.edges.shrunk(cell),
            foliage: photo.red.shrunk(cell).with(&photo.yellow.shrunk(cell), green),
            heads: painted(&enclosed, heads),
            lettering: painted(&enclosed, words.iter().map(|word| (*word, 1.0))),
            enclosed,
        }
    }
}

/// A plane of the size of `like`, with the highest value of the regions that hold each cell's middle.
fn painted(like: &Plane, regions: impl Iterator<Item = (Region, f32)>) -> Plane {
    let mut plane = like.map(|_| 0.0);
    let cells = |from: f32, to: f32, of: usize| (from * of as f32).round() as usize..(to * of as f32).round() as usize;
    for (region, value) in regions {
        let columns = cells(region.left, region.right, like.width);
        for y in cells(region.top, region.bottom, like.height) {
            let row = plane.values.get_mut(y * like.width + columns.start..y * like.width + columns.end);
            row.into_iter().flatten().for_each(|cell| *cell = cell.max(value));
        }
    }
    plane
}

/// A half where the value is the photo's mean, so that a soft photo and a harsh one count alike. Less than `noise` counts little.
fn relative(plane: &Plane, noise: f32) -> Plane {
    let usual = plane.mean() + noise;
    plane.map(|value| value.max(0.0) / (value.max(0.0) + usual))
}

/// The cells add up to 1.
#[derive(Debug, Clone)]
pub(crate) struct Interest(Plane);

impl Interest {
    pub fn even() -> Self {
        Self(Plane::from_fn(1, 1, |_, _| 1.0))
    }

    pub fn of(cues: &Cues) -> Self {
        let enclosed = relative(&cues.enclosed, 0.02);
        let detail = relative(&cues.detail.blurred(1), 0.005);
        let map = Plane::from_fn(detail.width, detail.height, |x, y| {
            let across = (x as f32 + 0.5) / detail.width as f32;
            let down = (y as f32 + 0.5) / detail.height as f32;
            let place =
                OFF_CENTRE_ACROSS * (across - 0.5).powi(2) + OFF_CENTRE_DOWN * (down - 0.5).powi(2) + LOW * down;
            let content = ENCLOSED * enclosed.at(x, y)
                + DETAIL * detail.at(x, y)
                + HEAD * cues.heads.at(x, y)
                + LETTERING * cues.lettering.at(x, y)
                + FOLIAGE * cues.foliage.at(x, y);
            likelihood(BASE + place + content)
        });
        let total: f32 = map.values.iter().sum();
        Self(map.map(|value| value / total))
    }

    pub fn share_in(&self, region: Region) -> f32 {
        let overlap = |cell: usize, from: f32, to: f32, of: usize| {
            ((to * of as f32).min(cell as f32 + 1.0) - (from * of as f32).max(cell as f32)).max(0.0)
        };
        let in_row = |row: &[f32]| -> f32 {
            row.iter().enumerate().map(|(x, value)| value * overlap(x, region.left, region.right, row.len())).sum()
        };
        let rows = self.0.values.chunks(self.0.width).enumerate();
        let share: f32 = rows.map(|(y, row)| in_row(row) * overlap(y, region.top, region.bottom, self.0.height)).sum();
        share.clamp(0.0, 1.0)
    }

    /// The place that has this share of the interest to its left.
    pub fn across(&self, share: f32) -> f32 {
        let Self(map) = self;
        quantile((0..map.width).map(|x| (0..map.height).map(|y| map.at(x, y)).sum()), share)
    }

    /// The place that has this share of the interest above it.
    pub fn down(&self, share: f32) -> f32 {
        quantile(self.0.values.chunks(self.0.width).map(|row| row.iter().sum()), share)
    }
}

fn quantile(strips: impl ExactSizeIterator<Item = f32>, share: f32) -> f32 {
    let count = strips.len() as f32;
    let mut missing = share;
    for (index, strip) in strips.enumerate() {
        if strip > missing {
            return (index as f32 + missing / strip) / count;
        }
        missing -= strip;
    }
    1.0
}
