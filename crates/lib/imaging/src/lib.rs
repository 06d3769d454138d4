//! Images on their way in: decoded within limits, turned upright, freed of camera and location data, made to fit the
//! networks. Bytes in, bytes out: a crate of its own because it is optimised in every build. It depends on none of our
//! other crates, so that a change there never rebuilds it.

mod animation;
mod cmyk;
pub mod detail;
mod encode;
mod error;
mod exif;
mod fit;
#[cfg(test)]
mod fit_tests;
mod heif;
pub mod looks;
mod photo;
#[cfg(test)]
mod tests;

use std::io::Cursor;

use image::metadata::Orientation;
use image::{DynamicImage, ImageDecoder, ImageError, ImageFormat, ImageReader, Limits};

pub use animation::duration_ms;
pub use error::{Error, Problem};
pub use fit::{Edit, Rect, Retouch, fit, retouch};
pub use heif::Decoders;
pub use photo::{Fingerprint, Photo};

/// Bytes of a file as it comes.
pub const FILE_MAX: usize = 30 * 1024 * 1024;
const SIDE_MAX: u32 = 12_000;
/// Takes a 64-megapixel phone's 9,248 by 6,936. With transparency, it still fits in [`DECODE_MAX`].
const PIXELS_MAX: u64 = 65_000_000;
const DECODE_MAX: u64 = 256 * 1024 * 1024;
/// Longer sides are scaled down: no network shows more.
pub const STORED_SIDE: u32 = 2_560;
/// The most bytes of a stored opaque image. Every network takes that many.
pub const OPAQUE_BYTES: usize = 1_950_000;
/// The most bytes of a stored image with transparency. Only PNG keeps that, and a photo as PNG is several times as large.
pub const TRANSPARENT_BYTES: usize = 16_000_000;
/// Pixels of the longer side of what stands beside a text.
pub const PREVIEW_SIDE: u32 = 640;
/// What the camera wrote, as far as it fits into one segment of a JPEG.
const EXIF_MAX: usize = 65_000;

/// The formats in which images are stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    Jpeg,
    Png,
    /// Animations only.
    Gif,
}

/// An image that may be stored.
pub struct Taken {
    pub format: Format,
    pub width: u32,
    pub height: u32,
    /// 1 for a still image.
    pub frames: u32,
    /// The file still has its EXIF data.
    pub metadata: bool,
    pub bytes: Vec<u8>,
    pub preview: Vec<u8>,
    /// It was an animation of a type of which only the first picture is kept.
    pub first_only: bool,
}

impl std::fmt::Debug for Taken {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Taken({:?}, {} x {}, {} bytes)", self.format, self.width, self.height, self.bytes.len())
    }
}

/// The decoder fills what is missing of a JPEG with grey; a file whose scans have no end is not whole. Behind that end may lie
/// anything: phones put a film there.
fn cut_short(jpeg: &[u8]) -> bool {
    // filling, restarts within a scan and the beginning have no length; all others do, but for the end
    let is_marker = |two: &[u8]| matches!(two, [0xff, code] if !matches!(code, 0x00 | 0x01 | 0xd0..=0xd8 | 0xff));
    let (mut rest, mut scanned) = (jpeg, false);
    while let Some(at) = rest.windows(2).position(is_marker) {
        match rest.get(at..) {
            Some([_, 0xd9, ..]) => return !scanned,
            Some([_, code, high, low, ..]) => {
                scanned |= *code == 0xda;
                let length = usize::from(u16::from_be_bytes([*high, *low]));
                rest = rest.get(at + 2 + length..).unwrap_or_default();
            }
            _ => return true,
        }
    }
    true
}

/// Matroska, WMV, FLV, MPEG, MXF, AVI, or a transport stream with or without a camcorder's time stamps.
fn is_video(bytes: &[u8]) -> bool {
    let starts = [b"\x1a\x45\xdf\xa3", b"\x30\x26\xb2\x75", b"FLV\x01", b"\0\0\x01\xba", b"\x06\x0e\x2b\x34"];
    let has_packets = |first: usize, size: usize| (0..4).all(|index| bytes.get(first + index * size) == Some(&0x47));
    starts.iter().any(|start| bytes.starts_with(*start))
        || bytes.get(8..12).is_some_and(|kind| kind == b"AVI ")
        || has_packets(0, 188)
        || has_packets(4, 192)
}

/// What a file that is no image for the program is, as far as its first bytes tell.
fn foreign(bytes: &[u8]) -> Problem {
    let brand = bytes.get(4..8).filter(|kind| *kind == b"ftyp").and_then(|_| bytes.get(8..12));
    let head = bytes.get(..bytes.len().min(512)).unwrap_or_default();
    let says = |word: &[u8]| head.windows(word.len()).any(|window| window.eq_ignore_ascii_case(word));
    match brand {
        Some(b"avif" | b"avis") => Problem::Avif,
        Some(b"heic" | b"heix" | b"hevc" | b"hevx" | b"heim" | b"heis" | b"mif1" | b"msf1") => Problem::Heic,
        Some(_) => Problem::Video,
        None if bytes.is_empty() => Problem::Empty,
        None if is_video(bytes) => Problem::Video,
        None if says(b"<svg") => Problem::Svg,
        None if says(b"<html") || says(b"<!doctype") || says(b"<script") => Problem::WebPage,
        None => Problem::Unknown,
    }
}

/// Decodes and re-encodes. `keep_metadata`: what the camera wrote (EXIF) stays in the file, but for the orientation, which is
/// applied. Blocks: run it on a thread of its own.
///
/// # Errors
/// What is wrong with the file.
pub fn take(bytes: &[u8], keep_metadata: bool) -> Result<Taken, Error> {
    take_with(bytes, keep_metadata, &Decoders::default())
}

/// As [`take`], and also takes HEIC and AVIF if one of `decoders` can decode them.
///
/// # Errors
/// What is wrong with the file.
pub fn take_with(bytes: &[u8], keep_metadata: bool, decoders: &Decoders) -> Result<Taken, Error> {
    let Decoded { image, exif, moving, lossy, has_more: first_only } = decode(bytes, keep_metadata, decoders)?;
    let exif = exif.filter(|exif| keep_metadata && moving.is_none() && exif.len() <= EXIF_MAX);
    let (image, bytes, (format, width, height, frames)) = match moving {
        Some(moving) => (image, moving.bytes, (Format::Gif, moving.width, moving.height, moving.frames)),
        None => {
            let (image, format, bytes) = encode::fitting(image, lossy, exif.as_deref())?;
            let about = (format, image.width(), image.height(), 1);
            (image, bytes, about)
        }
    };
    let preview = encode::look(&image.thumbnail(PREVIEW_SIDE, PREVIEW_SIDE))?;
    Ok(Taken { format, width, height, frames, metadata: exif.is_some(), bytes, preview, first_only })
}

/// An upright image in sRGB, no larger than it is stored.
struct Decoded {
    image: DynamicImage,
    exif: Option<Vec<u8>>,
    moving: Option<animation::Animation>,
    /// Storing it without loss isn't worth a try.
    lossy: bool,
    /// The file has further frames that aren't kept.
    has_more: bool,
}

fn decode(bytes: &[u8], wants_exif: bool, decoders: &Decoders) -> Result<Decoded, Error> {
    if bytes.len() > FILE_MAX {
        return Err(Problem::ManyBytes.into());
    }
    let mut reader = ImageReader::new(Cursor::new(bytes)).with_guessed_format().map_err(|_| Problem::Unknown)?;
    let format = match reader.format() {
        Some(ImageFormat::Avif) | None => {
            return match foreign(bytes) {
                format @ (Problem::Heic | Problem::Avif) => {
                    let heif::Decoded { image, exif, is_sequence } = heif::decode(bytes, decoders, format)?;
                    Ok(Decoded { lossy: !encode::has_alpha(&image), image, exif, moving: None, has_more: is_sequence })
                }
                problem => Err(problem.into()),
            };
        }
        Some(format) => format,
    };
    if format == ImageFormat::Jpeg && cut_short(bytes) {
        return Err(Problem::Damaged.into());
    }
    reader.limits(limits());
    let mut decoder = reader.into_decoder().map_err(|error| explain(&error))?;
    let (width, height) = decoder.dimensions();
    if u64::from(width) * u64::from(height) > PIXELS_MAX || width == 0 || height == 0 {
        return Err(Problem::ManyPixels.into());
    }
    let moving = if format == ImageFormat::Gif { animation::gif(bytes)? } else { None };
    let orientation = decoder.orientation().map_err(|error| explain(&error))?;
    let exif = if wants_exif { decoder.exif_metadata().map_err(|error| explain(&error))? } else { None };
    let exif = exif.map(|mut exif| {
        // it is applied below
        let _ = Orientation::remove_from_exif_chunk(&mut exif);
        exif
    });
    // without one that can be read, colours mean what they mean
    let profile = decoder.icc_profile().ok().flatten();
    let printed = profile.as_deref().filter(|_| format == ImageFormat::Jpeg).and_then(|icc| cmyk::decode(bytes, icc));
    let image = match printed {
        Some(image) => image,
        None => DynamicImage::from_decoder(decoder).map_err(|error| explain(&error))?,
    };
    // small first: turning needs a second one
    let mut image = encode::shrunk(encode::in_eight_bits(image), STORED_SIDE);
    image.apply_orientation(orientation);
    let image = encode::in_srgb(image, profile.as_deref());
    Ok(Decoded {
        image,
        exif,
        moving,
        lossy: format == ImageFormat::Jpeg,
        has_more: animation::has_more(format, bytes),
    })
}

/// A stored image, small: `side` pixels at its longer side at most. For looking at, not for sending.
///
/// # Errors
/// What is wrong with the file.
pub fn thumbnail(bytes: &[u8], side: u32) -> Result<Vec<u8>, Error> {
    let mut reader = ImageReader::new(Cursor::new(bytes)).with_guessed_format().map_err(|_| Problem::Unknown)?;
    reader.limits(limits());
    let image = reader.decode().map_err(|error| explain(&error))?;
    encode::look(&image.thumbnail(side, side))
}

/// Of what is decoded.
fn limits() -> Limits {
    let mut limits = Limits::default();
    limits.max_image_width = Some(SIDE_MAX);
    limits.max_image_height = Some(SIDE_MAX);
    limits.max_alloc = Some(DECODE_MAX);
    limits
}

fn explain(error: &ImageError) -> Error {
    let file = match error {
        ImageError::Limits(_) => Problem::TooLarge,
        ImageError::Unsupported(_) => Problem::Unsupported,
        _ => Problem::Damaged,
    };
    Error::caused(file, error)
}
