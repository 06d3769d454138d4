//! Calls the `imaging` crate, which knows only bytes and pixels, with library records and API errors.

use contract::{ApiError, BadFile};
use domain::id::MediaId;
use domain::media::{Fit, Media, MediaType, Size};
use engine_core::engine::Engine;
use engine_core::errors::storage_io;
use imaging::{Decoders, Edit, Format, Problem, Retouch, STORED_SIDE};
use jiff::Timestamp;

const _: () = assert!(imaging::OPAQUE_BYTES == Media::STILL_BYTES as usize);

/// An image that may be stored.
#[derive(Clone)]
pub struct Taken {
    pub media: Media,
    pub bytes: Vec<u8>,
    pub preview: Vec<u8>,
    /// It was an animation in a format of which only the first frame is kept.
    pub first_only: bool,
}

impl std::fmt::Debug for Taken {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Taken").field("media", &self.media).finish_non_exhaustive()
    }
}

/// See [`imaging::take`]. Blocks.
pub fn take(name: &str, bytes: &[u8], keep_metadata: bool, now: Timestamp) -> Result<Taken, ApiError> {
    Ok(described(imaging::take(bytes, keep_metadata).map_err(refusal)?, name, now))
}

/// The installed programs that decode HEIC and AVIF.
pub fn decoders(engine: &Engine) -> Decoders {
    Decoders::find(|name| {
        if name == "ffmpeg" { crate::videos::ffmpeg::find(engine) } else { engine.ports.programs.find(name) }
    })
}

/// As [`take`], for a file that the user chose: it may also be HEIC or AVIF. Blocks.
pub fn take_with(
    name: &str,
    bytes: &[u8],
    keep_metadata: bool,
    decoders: &Decoders,
    now: Timestamp,
) -> Result<Taken, ApiError> {
    Ok(described(imaging::take_with(bytes, keep_metadata, decoders).map_err(refusal)?, name, now))
}

/// Applies `fit` to `bytes`, which are those of `media`. The result keeps its name, alt text, folder and tags. Blocks.
pub fn fit(media: &Media, bytes: &[u8], fit: &Fit, now: Timestamp) -> Result<Taken, ApiError> {
    retouch(media, bytes, fit, Retouch::default(), now)
}

/// As [`fit`], and also rotates the image and puts a logo on it. The crop is of the rotated image. Blocks.
pub fn retouch(media: &Media, bytes: &[u8], fit: &Fit, more: Retouch<'_>, now: Timestamp) -> Result<Taken, ApiError> {
    let whole = if more.quarter_turns % 2 == 1 { Size::new(media.height, media.width) } else { media.size() };
    let made = imaging::retouch(bytes, &edit(media, whole, fit)?, more);
    Ok(copy_of(media, made.map_err(refusal)?, now))
}

/// As [`fit`], and adds bars that bring the result to exactly `fit.size`. Blocks.
pub fn pad(media: &Media, bytes: &[u8], fit: &Fit, now: Timestamp) -> Result<Taken, ApiError> {
    let canvas = fit.size.unwrap_or(media.size());
    let made = imaging::looks::padded(bytes, &edit(media, media.size(), fit)?, (canvas.width, canvas.height));
    Ok(copy_of(media, made.map_err(refusal)?, now))
}

fn copy_of(media: &Media, image: imaging::Taken, now: Timestamp) -> Taken {
    let taken = described(image, &media.name, now);
    Taken { media: taken.media.with(media.text()), ..taken }
}

/// `whole` is the image's size after any rotation.
fn edit(media: &Media, whole: Size, fit: &Fit) -> Result<Edit, ApiError> {
    if media.frames > 1 || !matches!(media.kind, MediaType::Jpeg | MediaType::Png | MediaType::Webp) {
        return Err(BadFile::Moves.into());
    }
    let rect = fit.crop.map(|crop| crop.rect(whole));
    let size = rect.map_or(whole, |rect| rect.size).within(Size::new(STORED_SIDE, STORED_SIDE));
    let size = fit.size.map_or(size, |most| size.within(most));
    Ok(Edit {
        crop: rect.map(|rect| imaging::Rect {
            left: rect.left,
            top: rect.top,
            width: rect.size.width,
            height: rect.size.height,
        }),
        size: Some((size.width, size.height)),
        bytes: fit.bytes.map(|most| most as usize),
        format: fit.kind.map(|kind| if kind == MediaType::Jpeg { Format::Jpeg } else { Format::Png }),
        keep_metadata: media.metadata,
    })
}

/// The file as a network gets it. `most` comes from [`domain::text::fit::bytes_on_delivery`]. Blocks.
pub fn for_network(media: Media, bytes: Vec<u8>, most: Option<u32>) -> Result<(Media, Vec<u8>), ApiError> {
    let Some(most) = most else { return Ok((media, bytes)) };
    let smaller = fit(&media, &bytes, &Fit { bytes: Some(most), ..Fit::default() }, media.created_at)?;
    Ok((smaller.media, smaller.bytes))
}

/// See [`imaging::thumbnail`].
pub fn thumbnail(bytes: &[u8], side: u32) -> Result<Vec<u8>, ApiError> {
    imaging::thumbnail(bytes, side).map_err(refusal)
}

/// See [`imaging::duration_ms`].
pub fn animation_ms(gif: &[u8]) -> Result<u64, ApiError> {
    imaging::duration_ms(gif).map_err(refusal)
}

/// The image with its library record.
pub fn described(image: imaging::Taken, name: &str, now: Timestamp) -> Taken {
    let imaging::Taken { format, width, height, frames, metadata, bytes, preview, first_only } = image;
    let kind = match format {
        Format::Jpeg => MediaType::Jpeg,
        Format::Png => MediaType::Png,
        Format::Gif => MediaType::Gif,
    };
    let shown: String = name.chars().filter(|c| !c.is_control()).take(Media::NAME_MAX).collect();
    let media = Media {
        id: MediaId::of(&bytes),
        kind,
        width,
        height,
        bytes: bytes.len() as u64,
        frames,
        video: None,
        metadata,
        name: if shown.trim().is_empty() { format!("image.{}", kind.extension()) } else { shown },
        alt: String::new(),
        folder: String::new(),
        tags: Vec::new(),
        deleted: false,
        made_from: None,
        created_at: now,
        owners: Default::default(),
    };
    Taken { media, bytes, preview, first_only }
}

pub fn refusal(error: imaging::Error) -> ApiError {
    let file = match error.problem {
        Problem::Empty => BadFile::Empty,
        Problem::ManyBytes => BadFile::ManyBytes,
        Problem::ManyPixels => BadFile::ManyPixels,
        Problem::TooLarge => BadFile::TooLarge,
        Problem::Damaged => BadFile::Damaged,
        Problem::Heic => BadFile::Heic,
        Problem::Avif => BadFile::Avif,
        Problem::System => return storage_io(&std::io::Error::other(error)),
        Problem::Video => BadFile::Video,
        Problem::Svg => BadFile::Svg,
        Problem::WebPage => BadFile::WebPage,
        Problem::Unsupported => BadFile::Unsupported,
        Problem::Unknown => BadFile::Unknown,
        Problem::Incompressible => BadFile::Incompressible,
        Problem::LongAnimation => BadFile::LongAnimation,
        Problem::LargeAnimation => BadFile::LargeAnimation,
        Problem::Moves => BadFile::Moves,
    };
    match error.detail {
        Some(detail) => ApiError::from(file).with_detail(detail),
        None => file.into(),
    }
}

#[cfg(test)]
mod tests {
    use contract::Code;
    use domain::media::{Crop, Rect};

    use super::*;

    const NOW: Timestamp = Timestamp::UNIX_EPOCH;

    fn jpeg() -> Vec<u8> {
        let mut file = std::io::Cursor::new(Vec::new());
        image::RgbImage::new(400, 200).write_to(&mut file, image::ImageFormat::Jpeg).unwrap();
        file.into_inner()
    }

    #[test]
    fn a_name_is_only_a_name() {
        let named = |name: &str| take(name, &jpeg(), false, NOW).unwrap().media.name;
        assert_eq!(named("../../etc/\u{0}passwd\r\n"), "../../etc/passwd");
        assert_eq!(named(" \u{7}"), "image.jpg");
        assert_eq!(named(&"ä".repeat(5_000)).chars().count(), 200);
    }

    #[test]
    fn a_refusal_is_a_sentence_that_names_the_problem() {
        assert_eq!(take("a.jpg", b"", false, NOW).unwrap_err().code, Code::BadImage);
        for (problem, words) in [
            (Problem::Avif, "AVIF"),
            (Problem::Heic, "HEIC"),
            (Problem::TooLarge, "too large"),
            (Problem::LongAnimation, "500"),
            (Problem::WebPage, "web page"),
            (Problem::Svg, "SVG"),
            (Problem::Damaged, "damaged"),
            (Problem::Empty, "empty"),
            (Problem::Unsupported, "supported"),
            (Problem::Unknown, "use this file"),
            (Problem::Incompressible, "small enough"),
            (Problem::Moves, "still image"),
        ] {
            let sentence = refusal(problem.into()).message;
            assert!(sentence.contains(words) && sentence.ends_with('.'), "{sentence}");
        }
    }

    #[test]
    fn a_fitted_image_keeps_its_shape_and_text_and_is_named_by_its_hash() {
        let source = take("loaf.jpg", &jpeg(), false, NOW).unwrap();
        assert_eq!(source.media.id, MediaId::of(&source.bytes));
        let media = Media { alt: "A loaf".to_owned(), ..source.media };
        let made = |how: Fit| fit(&media, &source.bytes, &how, NOW).unwrap();
        let small = made(Fit { size: Some(Size::new(100, 100)), ..Fit::default() });
        assert_eq!((small.media.size(), small.media.text()), (Size::new(100, 50), media.text()));
        assert_eq!((small.media.id, small.media.bytes), (MediaId::of(&small.bytes), small.bytes.len() as u64));
        let rect = Rect { left: 150, top: 100, size: Size::new(30, 50) };
        assert_eq!(made(Fit { crop: Some(Crop::of(rect, media.size())), ..Fit::default() }).media.size(), rect.size);
    }
}
