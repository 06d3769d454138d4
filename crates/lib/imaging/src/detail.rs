//! Compares two pictures closely. A [`Fingerprint`](crate::Fingerprint) can't tell two menus in one layout apart.

use std::io::Cursor;

use image::{DynamicImage, ImageReader};

use crate::fit::on_white;
use crate::{Error, Problem, explain, limits};

/// Pixels on each side at which they are compared. One digit of a price still shows, and a JPEG's noise doesn't.
const SIDE: u32 = 256;
/// The most by which scaling and compression change a pixel's brightness at that size.
const NOISE_MAX: u8 = 18;

/// Whether two stored images show the same, although one may be scaled or compressed again. Blocks.
///
/// # Errors
/// What is wrong with one of the files.
pub fn is_same_picture(one: &[u8], other: &[u8]) -> Result<bool, Error> {
    let one = decoded(one)?;
    let other = decoded(other)?;
    // at half the smaller one's size, both lose their grain
    let width = (one.width().min(other.width()) / 2).clamp(1, SIDE);
    let height = (one.height().min(other.height()) / 2).clamp(1, SIDE);
    let [one, other] = [one, other].map(|image| resizer::resized(image, width, height).into_luma8().into_raw());
    Ok(one.iter().zip(&other).all(|(one, other)| one.abs_diff(*other) <= NOISE_MAX))
}

fn decoded(bytes: &[u8]) -> Result<DynamicImage, Error> {
    let mut reader = ImageReader::new(Cursor::new(bytes)).with_guessed_format().map_err(|_| Problem::Unknown)?;
    reader.limits(limits());
    Ok(on_white(reader.decode().map_err(|error| explain(&error))?))
}
