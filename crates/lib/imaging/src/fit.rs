//! An image made of a stored one: a part of it, smaller, lighter, of another type.

use std::io::Cursor;

use image::metadata::Orientation;
use image::{DynamicImage, ImageDecoder, ImageFormat, ImageReader, Rgb, RgbImage};

use crate::{Error, Format, PREVIEW_SIDE, Problem, Taken, encode, exif, explain, limits, looks};

/// Of JPEG, the best first. Below the last one, fewer pixels look better than these.
const QUALITIES: [u8; 11] = [90, 86, 82, 78, 74, 70, 66, 62, 58, 54, 50];
/// How often an image that is too heavy is scaled down.
const ROUNDS: usize = 8;

/// A part of an image, in pixels.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rect {
    pub left: u32,
    pub top: u32,
    pub width: u32,
    pub height: u32,
}

/// What to make of a stored image. It is cropped first, then scaled.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Edit {
    pub crop: Option<Rect>,
    /// Width and height of the result. An image is never scaled up.
    pub size: Option<(u32, u32)>,
    /// The most bytes of the result. Quality goes down first, then the size.
    pub bytes: Option<usize>,
    /// JPEG or PNG.
    pub format: Option<Format>,
    pub keep_metadata: bool,
}

/// What [`retouch`] does besides an [`Edit`].
#[derive(Debug, Clone, Copy, Default)]
pub struct Retouch<'a> {
    /// Clockwise, before the crop.
    pub quarter_turns: u8,
    /// A stored image, and its place on the result.
    pub logo: Option<(&'a [u8], Rect)>,
}

/// Makes a new image from a stored one. Blocks: run it on a thread of its own.
///
/// # Errors
/// Why it cannot be made.
pub fn fit(bytes: &[u8], edit: &Edit) -> Result<Taken, Error> {
    retouch(bytes, edit, Retouch::default())
}

/// As [`fit`], and also rotates the image and puts a logo on it.
///
/// # Errors
/// Why it cannot be made.
pub fn retouch(bytes: &[u8], edit: &Edit, more: Retouch<'_>) -> Result<Taken, Error> {
    make(bytes, edit, more, None)
}

pub(crate) fn make(bytes: &[u8], edit: &Edit, more: Retouch<'_>, canvas: Option<(u32, u32)>) -> Result<Taken, Error> {
    let Retouch { quarter_turns, logo } = more;
    let mut reader = ImageReader::new(Cursor::new(bytes)).with_guessed_format().map_err(|_| Problem::Unknown)?;
    let had = match reader.format() {
        Some(ImageFormat::Gif) => return Err(Problem::Moves.into()),
        Some(ImageFormat::Jpeg) => Format::Jpeg,
        _ => Format::Png,
    };
    reader.limits(limits());
    let mut decoder = reader.into_decoder().map_err(|error| explain(&error))?;
    let written = if edit.keep_metadata { decoder.exif_metadata().map_err(|error| explain(&error))? } else { None };
    let mut image = DynamicImage::from_decoder(decoder).map_err(|error| explain(&error))?;
    image.apply_orientation(match quarter_turns % 4 {
        1 => Orientation::Rotate90,
        2 => Orientation::Rotate180,
        3 => Orientation::Rotate270,
        _ => Orientation::NoTransforms,
    });
    let cropped = edit.crop.filter(|rect| (rect.width, rect.height) != (image.width(), image.height()));
    if let Some(rect) = cropped {
        image = image.crop_imm(rect.left, rect.top, rect.width, rect.height);
    }
    let whole = (image.width(), image.height());
    let size = edit.size.map_or(whole, |(width, height)| (width.min(whole.0), height.min(whole.1)));
    if size.0 == 0 || size.1 == 0 {
        return Err(Problem::Damaged.into());
    }
    if size != whole {
        image = resizer::resized(image, size.0, size.1);
    }
    if let Some((logo, place)) = logo {
        image = with_logo(image, logo, place)?;
    }
    if let Some(canvas) = canvas {
        image = looks::centred_on(image, canvas);
    }
    let written = written.and_then(|mut chunk| {
        let _ = Orientation::remove_from_exif_chunk(&mut chunk);
        // the camera's own small picture shows what was cut away
        if cropped.is_some() || quarter_turns > 0 { exif::without_thumbnail(chunk) } else { Some(chunk) }
    });
    let most = edit.bytes.unwrap_or(usize::MAX);
    let (image, format, bytes) = lightened(image, edit.format, had, most, written.as_deref())?;
    let preview = encode::look(&image.thumbnail(PREVIEW_SIDE, PREVIEW_SIDE))?;
    let (width, height) = (image.width(), image.height());
    Ok(Taken { format, width, height, frames: 1, metadata: written.is_some(), bytes, preview, first_only: false })
}

fn with_logo(image: DynamicImage, logo: &[u8], place: Rect) -> Result<DynamicImage, Error> {
    let mut reader = ImageReader::new(Cursor::new(logo)).with_guessed_format().map_err(|_| Problem::Unknown)?;
    reader.limits(limits());
    let logo = reader.decode().map_err(|error| explain(&error))?.into_rgba8();
    let logo = resizer::resized(logo.into(), place.width.max(1), place.height.max(1)).into_rgba8();
    let had_alpha = image.color().has_alpha();
    let mut image = image.into_rgba8();
    image::imageops::overlay(&mut image, &logo, place.left.into(), place.top.into());
    let image = DynamicImage::from(image);
    Ok(if had_alpha { image } else { image.into_rgb8().into() })
}

/// The best encoding that is not heavier than `most`: of the wanted type, or of the type that it had as long as that does; with
/// fewer pixels, step by step, if none is light enough.
fn lightened(
    mut image: DynamicImage,
    wanted: Option<Format>,
    had: Format,
    most: usize,
    exif: Option<&[u8]>,
) -> Result<(DynamicImage, Format, Vec<u8>), Error> {
    let jpeg = wanted.unwrap_or(had) == Format::Jpeg;
    if jpeg {
        image = on_white(image);
    }
    let most = most.min(encode::stored_bytes(&image));
    // a drawing that is too heavy becomes a JPEG, unless somebody needs a PNG or it is transparent
    let either = wanted.is_none() && !jpeg && !encode::has_alpha(&image);
    for _ in 0..ROUNDS {
        let lightest = if jpeg { None } else { Some(encode::png(&image, exif)?) };
        let lightest = match lightest {
            Some(png) if png.len() <= most => return Ok((image, Format::Png, png)),
            Some(png) if !either => png.len(),
            _ => match best(&image, most, exif)? {
                Ok(bytes) => return Ok((image, Format::Jpeg, bytes)),
                Err(lightest) => lightest,
            },
        };
        let size = (image.width(), image.height());
        let less = shrinking(size, lightest, most);
        if less == size {
            break;
        }
        image = resizer::resized(image, less.0, less.1);
    }
    Err(Problem::Incompressible.into())
}

/// A JPEG of the best quality that is light enough, found by halves; else how many bytes the worst has.
fn best(image: &DynamicImage, most: usize, exif: Option<&[u8]>) -> Result<Result<Vec<u8>, usize>, Error> {
    let [first, rest @ ..] = QUALITIES;
    let whole = encode::jpeg(image, first, exif)?;
    if whole.len() <= most {
        return Ok(Ok(whole));
    }
    let (mut good, mut lightest) = (None, whole.len());
    let mut open = rest.as_slice();
    while let Some(quality) = open.get(open.len() / 2).copied() {
        let middle = open.len() / 2;
        let bytes = encode::jpeg(image, quality, exif)?;
        lightest = lightest.min(bytes.len());
        if bytes.len() <= most {
            good = Some(bytes);
            open = open.get(..middle).unwrap_or_default();
        } else {
            open = open.get(middle + 1..).unwrap_or_default();
        }
    }
    Ok(good.ok_or(lightest))
}

/// How large it may be to have `most` bytes, if bytes grow as pixels do; a little less, and at least a tenth less.
/// Rounding shortens the longer side, so that a shape which a network just accepts stays acceptable.
fn shrinking((width, height): (u32, u32), bytes: usize, most: usize) -> (u32, u32) {
    #[expect(clippy::cast_precision_loss, reason = "a share")]
    let share = ((most as f64 / bytes.max(1) as f64).sqrt() * 0.95).clamp(0.1, 0.9);
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "less than the side itself")]
    let side = |side: u32| ((f64::from(side) * share) as u32).max(1);
    let (shorter, longer) = (width.min(height).max(1), width.max(height));
    let short = side(shorter);
    // a side of one pixel cannot get shorter
    let long = if short == shorter { side(longer) } else { short * longer / shorter };
    if width <= height { (short, long) } else { (long, short) }
}

/// JPEG knows no transparency: what shows through is white, as in the programs that show it.
pub(crate) fn on_white(image: DynamicImage) -> DynamicImage {
    if !image.color().has_alpha() {
        return image;
    }
    let image = image.into_rgba8();
    let mut white = RgbImage::new(image.width(), image.height());
    for (to, from) in white.pixels_mut().zip(image.pixels()) {
        let [red, green, blue, alpha] = from.0;
        let over = |shade: u8| {
            let shade = (u32::from(shade) * u32::from(alpha) + 255 * (255 - u32::from(alpha)) + 127) / 255;
            u8::try_from(shade).unwrap_or(u8::MAX)
        };
        *to = Rgb([over(red), over(green), over(blue)]);
    }
    white.into()
}
