//! HEIC and AVIF (ADR 107). The container is read here, and an installed program decodes the pixels.

mod boxes;
mod container;
mod converter;
mod ffmpeg;
mod process;
#[cfg(test)]
mod tests;

use std::path::PathBuf;

use image::DynamicImage;
use image::metadata::Orientation;

use self::container::{Container, Picture, Transform};
use self::converter::Converter;
use crate::{EXIF_MAX, Error, Problem, STORED_SIDE, encode};

/// The installed programs that can decode HEIC and AVIF. The default has none.
#[derive(Debug, Clone, Default)]
pub struct Decoders {
    ffmpeg: Option<PathBuf>,
    converter: Option<Converter>,
}

impl Decoders {
    /// `find` returns the path of the program with that name, if it is installed.
    pub fn find(find: impl Fn(&str) -> Option<PathBuf>) -> Self {
        Self { ffmpeg: find("ffmpeg"), converter: Converter::find(find) }
    }
}

/// An upright image in sRGB, no larger than it is stored.
pub(crate) struct Decoded {
    pub image: DynamicImage,
    /// Without the orientation, which is applied.
    pub exif: Option<Vec<u8>>,
    /// The file also has an animation or a burst.
    pub is_sequence: bool,
}

/// `missing` is the problem to report if no installed program has a decoder for the file.
pub(crate) fn decode(bytes: &[u8], decoders: &Decoders, missing: Problem) -> Result<Decoded, Error> {
    if decoders.ffmpeg.is_none() && decoders.converter.is_none() {
        return Err(missing.into());
    }
    let container = Container::read(bytes)?;
    let picture = container.primary()?;
    let by_ffmpeg = match &decoders.ffmpeg {
        Some(program) => ffmpeg::decode(program, &container, &picture),
        None => Ok(None),
    };
    let decoded = match (by_ffmpeg?, &decoders.converter) {
        (Some(image), _) => Some((image, None)),
        (None, Some(converter)) => converter.decode(bytes, &container, &picture)?,
        (None, None) => None,
    };
    let Some((image, profile)) = decoded else {
        // installing ffmpeg doesn't help with an overlay or another codec
        let problem = if container.tiles(&picture)?.is_some() { missing } else { Problem::Unsupported };
        return Err(problem.into());
    };
    let image = upright(image, &picture)?;
    let image = encode::in_srgb(image, profile.or_else(|| picture.colour.profile()).as_deref());
    let exif = container.exif().filter(|exif| exif.len() <= EXIF_MAX).map(|mut exif| {
        let _ = Orientation::remove_from_exif_chunk(&mut exif);
        exif
    });
    Ok(Decoded { image, exif, is_sequence: container.is_sequence })
}

/// Applies the container's transforms in their order. In these formats the EXIF orientation is only informative.
fn upright(mut image: DynamicImage, picture: &Picture<'_>) -> Result<DynamicImage, Error> {
    let cropping = picture.transforms.iter().rposition(|step| matches!(step, Transform::Crop(_)));
    for (at, transform) in picture.transforms.iter().enumerate() {
        if cropping.is_none_or(|last| at > last) {
            // small first: turning needs a second copy
            image = encode::shrunk(image, STORED_SIDE);
        }
        match transform {
            Transform::Orient(orientation) => image.apply_orientation(*orientation),
            Transform::Crop(aperture) => {
                let rect = aperture.within(image.width(), image.height()).ok_or(Problem::Damaged)?;
                image = image.crop_imm(rect.left, rect.top, rect.width, rect.height);
            }
        }
    }
    Ok(encode::shrunk(image, STORED_SIDE))
}

fn wrong_size(decoded: (u32, u32), declared: (u32, u32)) -> Error {
    let detail = format!("decoded {decoded:?} pixels, but the file declares {declared:?}");
    Error { problem: Problem::Damaged, detail: Some(detail) }
}
