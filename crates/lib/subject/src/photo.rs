//! The photo as planes of lightness, colour, skin and edges.

use crate::SIDE;
use crate::plane::{Plane, ramp};

/// A shorter side of fewer pixels shows nothing that can be found.
const SIDE_MIN: usize = 16;
/// Added to each channel, so that the noise of dark pixels doesn't count as colour.
const DARK: f32 = 8.0;

#[derive(Debug)]
pub(crate) struct Photo {
    /// From 0 to 1.
    pub light: Plane,
    /// The logarithm of red over green. Like `yellow`, it is the same in light and shade, and for light and dark skin.
    pub red: Plane,
    /// The logarithm of green over blue.
    pub yellow: Plane,
    /// From 0 to 1. Wood and bread have this colour too.
    pub skin: Plane,
    /// The change in lightness to the next pixel on the right.
    pub across: Plane,
    /// The change in lightness to the next pixel below.
    pub down: Plane,
    /// Both changes together.
    pub edges: Plane,
}

impl Photo {
    /// `None` if it is too small, or if `rgb` doesn't have this size. Of one that is larger than [`SIDE`], pixels are skipped.
    pub fn read(rgb: &[u8], width: u32, height: u32) -> Option<Self> {
        let step = width.max(height).div_ceil(SIDE).max(1) as usize;
        let stride = width as usize;
        let pixels = rgb.as_chunks::<3>().0;
        let is_whole = stride.checked_mul(height as usize) == Some(pixels.len());
        let width = stride / step;
        let height = height as usize / step;
        if !is_whole || width.min(height) < SIDE_MIN {
            return None;
        }
        let pixel = |x: usize, y: usize| pixels.get((y * stride + x) * step).copied().unwrap_or_default();
        let logarithms: [f32; 256] = std::array::from_fn(|shade| (shade as f32 + DARK).ln());
        let log = |shade: u8| logarithms.get(usize::from(shade)).copied().unwrap_or(0.0);
        let channel =
            |index: usize| Plane::from_fn(width, height, |x, y| pixel(x, y).get(index).copied().map_or(0.0, log));
        let green = channel(1);
        let light = Plane::from_fn(width, height, |x, y| lightness(pixel(x, y)));
        let red = channel(0).with(&green, |red, green| red - green);
        let yellow = green.with(&channel(2), |green, blue| green - blue);
        let skin = Plane::from_fn(width, height, |x, y| skin(light.at(x, y), red.at(x, y), yellow.at(x, y)));
        let across = Plane::from_fn(width, height, |x, y| (light.at(x + 1, y) - light.at(x, y)).abs());
        let down = Plane::from_fn(width, height, |x, y| (light.at(x, y + 1) - light.at(x, y)).abs());
        let edges = across.with(&down, |across, down| across + down);
        Some(Self { light, red, yellow, skin, across, down, edges })
    }

    pub fn width(&self) -> usize {
        self.light.width
    }

    pub fn height(&self) -> usize {
        self.light.height
    }
}

fn lightness(pixel: [u8; 3]) -> f32 {
    let [red, green, blue] = pixel.map(f32::from);
    ((0.3 * red + 0.59 * green + 0.11 * blue) / 255.0).sqrt()
}

/// Skin of every tone has about the same hue. Lightness only rules out what is nearly black.
fn skin(light: f32, red: f32, yellow: f32) -> f32 {
    let reddish = ramp(red, 0.04, 0.14) * ramp(red, 0.8, 0.55);
    let yellowish = ramp(yellow, -0.14, 0.0) * ramp(yellow, 0.7, 0.45);
    let more_red_than_yellow = ramp(yellow - red, 0.2, 0.0);
    reddish * yellowish * more_red_than_yellow * ramp(light, 0.2, 0.32)
}
