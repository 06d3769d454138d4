//! What stands out from the background, which is taken to be whatever the photo's border shows.

use crate::photo::Photo;
use crate::plane::Plane;

/// Passes of the barrier distance, alternately forwards and backwards.
const PASSES: usize = 4;
/// A border is plain if this share of its cells has hardly any detail, and is close to its usual colour.
const PLAIN_SHARE: f32 = 0.9;
const PLAIN_DETAIL: f32 = 0.008;
const PLAIN_DISTANCE: f32 = 0.15;

/// The photo's colours, cell by cell. Equal distances look about equally different.
#[derive(Debug)]
pub(crate) struct Colours {
    channels: [Plane; 3],
}

impl Colours {
    pub fn of(photo: &Photo, cell: usize) -> Self {
        let light = photo.light.shrunk(cell);
        let shade = |colour: f32, light: f32| colour * light;
        let red = photo.red.shrunk(cell).with(&light, shade);
        let yellow = photo.yellow.shrunk(cell).with(&light, shade).map(|yellow| 0.7 * yellow);
        Self { channels: [light, red, yellow] }
    }

    fn at(&self, x: usize, y: usize) -> [f32; 3] {
        self.channels.each_ref().map(|channel| channel.at(x, y))
    }

    /// Whether the border is calm and of one colour all around.
    pub fn has_plain_border(&self, detail: &Plane) -> bool {
        let level = (0..detail.width).flat_map(|x| [(x, 0), (x, detail.height - 1)]);
        let upright = (0..detail.height).flat_map(|y| [(0, y), (detail.width - 1, y)]);
        let border: Vec<(usize, usize)> = level.chain(upright).collect();
        let mut colours: Vec<_> = border.iter().map(|&(x, y)| self.at(x, y)).collect();
        colours.sort_by(|[one, ..], [other, ..]| one.total_cmp(other));
        let usual = colours.get(colours.len() / 2).copied().unwrap_or_default();
        let is_plain = |&&(x, y): &&(usize, usize)| {
            detail.at(x, y) < PLAIN_DETAIL && distance(self.at(x, y), usual) < PLAIN_DISTANCE
        };
        border.iter().filter(is_plain).count() as f32 > PLAIN_SHARE * border.len() as f32
    }

    /// The smallest change of colour on any path from each cell to the border (Zhang and others, "Minimum Barrier Salient
    /// Object Detection at 80 FPS", 2015). It is high all over an enclosed thing, even where that is plain. The lower
    /// border doesn't count, because people and tables reach it.
    pub fn enclosed(&self) -> Plane {
        let [light, red, yellow] = self.channels.each_ref().map(barrier);
        light.with(&red, |light, red| light + red).with(&yellow, |sum, yellow| sum + yellow)
    }
}

fn distance(one: [f32; 3], other: [f32; 3]) -> f32 {
    one.iter().zip(other).map(|(one, other)| (one - other).powi(2)).sum::<f32>().sqrt()
}

/// The lowest and highest value on the best path so far.
#[derive(Clone, Copy)]
struct Path {
    low: f32,
    high: f32,
}

impl Path {
    fn barrier(self) -> f32 {
        self.high - self.low
    }
}

fn barrier(plane: &Plane) -> Plane {
    let Plane { width, height, .. } = *plane;
    let is_border = |index: usize| index < width || index.is_multiple_of(width) || index % width == width - 1;
    let start =
        |(index, value): (usize, &f32)| Path { low: *value, high: if is_border(index) { *value } else { f32::MAX } };
    let mut paths: Vec<Path> = plane.values.iter().enumerate().map(start).collect();
    for pass in 0..PASSES {
        let is_forwards = pass % 2 == 0;
        for step in 0..paths.len() {
            let index = if is_forwards { step } else { paths.len() - 1 - step };
            let value = plane.values.get(index).copied().unwrap_or(0.0);
            for offset in [1, width] {
                let neighbour = if is_forwards { index.wrapping_sub(offset) } else { index + offset };
                let Some(from) = paths.get(neighbour) else { continue };
                let longer = Path { low: from.low.min(value), high: from.high.max(value) };
                if let Some(path) = paths.get_mut(index).filter(|path| longer.barrier() < path.barrier()) {
                    *path = longer;
                }
            }
        }
    }
    Plane { width, height, values: paths.into_iter().map(Path::barrier).collect() }
}
