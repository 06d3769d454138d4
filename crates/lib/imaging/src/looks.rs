//! What a photo needs to take a network's shape without losing its subject.

use std::io::Cursor;

use image::{DynamicImage, GenericImageView, ImageReader, Rgba, RgbaImage};

use crate::fit::{make, on_white};
use crate::{Edit, Error, Problem, Retouch, Taken, explain, limits};

/// Three bytes for each pixel, row by row.
#[derive(Debug)]
pub struct Pixels {
    pub rgb: Vec<u8>,
    pub width: u32,
    pub height: u32,
}

/// A stored image on white, scaled to at most `side` pixels on its longer side. Blocks.
///
/// # Errors
/// What is wrong with the file.
pub fn pixels(bytes: &[u8], side: u32) -> Result<Pixels, Error> {
    let mut reader = ImageReader::new(Cursor::new(bytes)).with_guessed_format().map_err(|_| Problem::Unknown)?;
    reader.limits(limits());
    let image = on_white(reader.decode().map_err(|error| explain(&error))?);
    let longer = image.width().max(image.height()).max(1);
    let scaled = |length: u32| (length * side.min(longer) / longer).max(1);
    let width = scaled(image.width());
    let height = scaled(image.height());
    let rgb = resizer::resized(image, width, height).into_rgb8().into_raw();
    Ok(Pixels { rgb, width, height })
}

/// As [`fit`](crate::fit), and then centres the result on a canvas of this width and height. Blocks.
///
/// # Errors
/// Why it cannot be made.
pub fn padded(bytes: &[u8], edit: &Edit, canvas: (u32, u32)) -> Result<Taken, Error> {
    make(bytes, edit, Retouch::default(), Some(canvas))
}

/// The bars take the colour of the edges that they touch, so that a plain ground continues without a seam.
pub(crate) fn centred_on(image: DynamicImage, canvas: (u32, u32)) -> DynamicImage {
    let width = canvas.0.max(image.width());
    let height = canvas.1.max(image.height());
    let left = (width - image.width()) / 2;
    let top = (height - image.height()) / 2;
    let edges = if left >= top { side_edges(&image) } else { upper_and_lower_edges(&image) };
    let had_alpha = image.color().has_alpha();
    let mut ground = RgbaImage::from_pixel(width, height, median(edges));
    image::imageops::replace(&mut ground, &image.into_rgba8(), left.into(), top.into());
    let ground = DynamicImage::from(ground);
    if had_alpha { ground } else { ground.into_rgb8().into() }
}

fn side_edges(image: &DynamicImage) -> Vec<Rgba<u8>> {
    (0..image.height()).flat_map(|y| [image.get_pixel(0, y), image.get_pixel(image.width() - 1, y)]).collect()
}

fn upper_and_lower_edges(image: &DynamicImage) -> Vec<Rgba<u8>> {
    (0..image.width()).flat_map(|x| [image.get_pixel(x, 0), image.get_pixel(x, image.height() - 1)]).collect()
}

/// By brightness, so that it is a colour that the photo has.
fn median(mut colours: Vec<Rgba<u8>>) -> Rgba<u8> {
    colours.sort_by_key(|colour| colour.0.map(u32::from).iter().sum::<u32>());
    colours.get(colours.len() / 2).copied().unwrap_or(Rgba([u8::MAX; 4]))
}
