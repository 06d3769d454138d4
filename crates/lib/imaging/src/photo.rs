//! Takes in a phone's photo, and measures what is needed to sort it.

use image::{DynamicImage, GrayImage};
use jpeg_encoder::{ColorType, Encoder, SamplingFactor};

use crate::{Decoders, Error, Format, OPAQUE_BYTES, PREVIEW_SIDE, Taken, decode, encode, exif};

/// Sharpness is measured in so many rows and columns.
const TILES: usize = 4;
/// Added to an edge's squared contrast, so that noise on a plain wall doesn't count as detail.
const NOISE: f64 = 200.0;
/// A pixel whose neighbours differ by at least the root of this is on an edge.
const EDGE_MIN: i64 = 64;
/// Added to the edges' squared contrast for each of their pixels, and once, so that a few specks don't count.
const EDGE_NOISE: i64 = 20;
const SPECKS: i64 = 3_000;
/// Noise raises the measure of edges alone, so it counts less.
const EDGE_WEIGHT: f64 = 0.64;
/// Cells on each side of a fingerprint.
const GRID: u32 = 12;

/// A still image without metadata.
#[derive(Debug)]
pub struct Photo {
    pub image: Taken,
    /// The local capture time as the camera wrote it, such as `2026:05:03 10:11:12`.
    pub captured: Option<String>,
    /// Fine detail relative to contrast, in thousandths.
    pub sharpness: u16,
    pub fingerprint: Fingerprint,
}

impl Photo {
    /// Below this sharpness, the blur shows at the size of a feed.
    pub const BLURRED: u16 = 280;

    /// Blocks.
    ///
    /// # Errors
    /// What is wrong with the file.
    pub fn take(bytes: &[u8], decoders: &Decoders) -> Result<Self, Error> {
        let decoded = decode(bytes, true, decoders)?;
        let captured = decoded.exif.as_deref().and_then(exif::capture_time);
        let (image, format, bytes) = match quick_jpeg(&decoded.image) {
            Some(bytes) => (decoded.image, Format::Jpeg, bytes),
            None => encode::fitting(decoded.image, decoded.lossy, None)?,
        };
        let (width, height) = (image.width(), image.height());
        let small = encode::shrunk(image, PREVIEW_SIDE);
        let (preview, first_only) = (encode::look(&small)?, decoded.has_more || decoded.moving.is_some());
        Ok(Self {
            image: Taken { format, width, height, frames: 1, metadata: false, bytes, preview, first_only },
            captured,
            sharpness: sharpness(&small.to_luma8()),
            fingerprint: Fingerprint(small.thumbnail_exact(GRID, GRID).into_rgb8().into_raw()),
        })
    }
}

/// With colour at half the resolution, as phones store it. Other imports keep the slower encoder, whose bytes are their files' ids.
fn quick_jpeg(image: &DynamicImage) -> Option<Vec<u8>> {
    let pixels = image.as_rgb8()?;
    let (width, height) = (pixels.width().try_into().ok()?, pixels.height().try_into().ok()?);
    [90, 82, 74].into_iter().find_map(|quality| {
        let mut bytes = Vec::new();
        let mut encoder = Encoder::new(&mut bytes, quality);
        encoder.set_sampling_factor(SamplingFactor::R_4_2_0);
        encoder.encode(pixels.as_raw(), width, height, ColorType::Rgb).ok()?;
        (bytes.len() <= OPAQUE_BYTES).then_some(bytes)
    })
}

/// The best tile counts, because a portrait's background is blurred on purpose. Its worst direction counts, because shake blurs one.
/// A pale thing on a plain ground has hardly any detail, so its edges are also measured alone.
fn sharpness(image: &GrayImage) -> u16 {
    let (width, pixels) = (image.width() as usize, image.as_raw());
    // two pixels on each side are only neighbours
    let [across, down] = [width, image.height() as usize].map(|side| side.saturating_sub(4) / TILES);
    if across == 0 || down == 0 {
        return 0;
    }
    let value = |at: usize| pixels.get(at).copied().map_or(0, i64::from);
    let detail = |tile: usize, step: usize| {
        let corner = (2 + tile / TILES * down) * width + 2 + tile % TILES * across;
        let mut fine = 0;
        let mut coarse = 0;
        let mut edge_fine = 0;
        let mut edge_coarse = SPECKS;
        for start in (corner..).step_by(width).take(down) {
            for at in start..start + across {
                let curve = (value(at + step) + value(at - step) - 2 * value(at)).pow(2);
                let contrast = (value(at + 2 * step) - value(at - 2 * step)).pow(2);
                fine += curve;
                coarse += contrast;
                if contrast >= EDGE_MIN {
                    edge_fine += curve;
                    edge_coarse += contrast + EDGE_NOISE;
                }
            }
        }
        let of_all = fine as f64 / (coarse as f64 + NOISE * (across * down) as f64);
        of_all.max(EDGE_WEIGHT * edge_fine as f64 / edge_coarse as f64)
    };
    let steps = [1, width - 1, width, width + 1];
    let worst = |tile| steps.iter().map(|step| detail(tile, *step)).fold(f64::MAX, f64::min);
    ((0..TILES * TILES).map(worst).fold(0.0, f64::max).sqrt() * 1_000.0) as u16
}

/// A photo's average colours on a coarse grid, as RGB.
#[derive(Debug, Clone, Default)]
pub struct Fingerprint(pub Vec<u8>);

impl Fingerprint {
    /// The same photo, perhaps scaled or compressed again.
    pub fn is_copy_of(&self, other: &Self) -> bool {
        self.is_comparable(other) && self.0.iter().zip(&other.0).all(|(one, other)| one.abs_diff(*other) <= 8)
    }

    /// Another try at the same picture. The exposure may differ, but a product in another colour is another picture.
    pub fn resembles(&self, other: &Self) -> bool {
        let (mine, theirs) = (self.brightness(), other.brightness());
        let product = |one: &[f32], other: &[f32]| one.iter().zip(other).map(|(one, other)| one * other).sum::<f32>();
        let correlation = product(&mine, &theirs) / (product(&mine, &mine) * product(&theirs, &theirs)).sqrt();
        self.is_comparable(other)
            && correlation >= 0.84
            && self.tints().zip(other.tints()).all(|(one, other)| (one - other).abs() <= 52.0)
    }

    fn is_comparable(&self, other: &Self) -> bool {
        !self.0.is_empty() && self.0.len() == other.0.len()
    }

    /// Of each cell, relative to the average.
    fn brightness(&self) -> Vec<f32> {
        let average = mean(&self.0);
        self.0.chunks(3).map(|cell| mean(cell) - average).collect()
    }

    fn tints(&self) -> impl Iterator<Item = f32> {
        self.0.chunks(3).flat_map(|cell| cell.iter().map(move |channel| f32::from(*channel) - mean(cell)))
    }
}

fn mean(values: &[u8]) -> f32 {
    values.iter().copied().map(f32::from).sum::<f32>() / values.len() as f32
}
