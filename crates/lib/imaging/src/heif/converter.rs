//! Programs that convert a whole file to PNG: `sips`, which is part of macOS, and libheif's.

use std::io::Cursor;
use std::path::PathBuf;

use image::{DynamicImage, ImageDecoder, ImageFormat, ImageReader};

use super::container::{Container, Picture, Transform};
use super::process::{folder, run, system};
use super::wrong_size;
use crate::{Error, Problem, encode, explain, limits};

const OUTPUT: &str = "image.png";
const NO_DECODER: [&str; 2] = ["unsupported codec", "no decoding plugin"];

#[derive(Debug, Clone)]
pub(super) enum Converter {
    Sips(PathBuf),
    Libheif(PathBuf),
}

/// An image and its ICC profile.
type Converted = (DynamicImage, Option<Vec<u8>>);

impl Converter {
    pub fn find(find: impl Fn(&str) -> Option<PathBuf>) -> Option<Self> {
        let sips = cfg!(target_os = "macos").then(|| find("sips")).flatten().map(Self::Sips);
        sips.or_else(|| find("heif-dec").or_else(|| find("heif-convert")).map(Self::Libheif))
    }

    /// The image before its transforms. `None` if this program has no decoder for it.
    pub fn decode(
        &self,
        file: &[u8],
        container: &Container<'_>,
        picture: &Picture<'_>,
    ) -> Result<Option<Converted>, Error> {
        let folder = folder()?;
        let input = if file.get(8..11) == Some(b"avi".as_slice()) { "image.avif" } else { "image.heic" };
        // some programs turn the pixels, some write an EXIF tag and some do both, so none of them gets to see a rotation
        std::fs::write(folder.path().join(input), container.unturned(file)).map_err(system)?;
        let (program, arguments) = match self {
            Self::Sips(program) => (program, vec!["-s", "format", "png", input, "--out", OUTPUT]),
            Self::Libheif(program) => (program, vec![input, OUTPUT]),
        };
        if !run(subprocess::command(program).args(arguments), folder.path(), &NO_DECODER)? {
            return Ok(None);
        }
        // libheif numbers the images of a file that has several, and doesn't say which is the primary one
        let Ok(png) = std::fs::read(folder.path().join(OUTPUT)) else { return Ok(None) };
        let mut reader = ImageReader::with_format(Cursor::new(png.as_slice()), ImageFormat::Png);
        reader.limits(limits());
        let mut decoder = reader.into_decoder().map_err(|error| explain(&error))?;
        let (size, profile) = (decoder.dimensions(), decoder.icc_profile().ok().flatten());
        let (left, top) = placed(size, picture)?;
        let image = encode::in_eight_bits(DynamicImage::from_decoder(decoder).map_err(|error| explain(&error))?);
        if size == picture.size {
            return Ok(Some((image, profile)));
        }
        // back to where the crop will take it from
        let mut whole = DynamicImage::new(picture.size.0, picture.size.1, image.color());
        image::imageops::replace(&mut whole, &image, i64::from(left), i64::from(top));
        Ok(Some((whole, profile)))
    }
}

/// Where a decoded image of this size belongs. It must be the whole picture, or exactly its crop.
fn placed(size: (u32, u32), picture: &Picture<'_>) -> Result<(u32, u32), Error> {
    match picture.transforms.first() {
        _ if size == picture.size => Ok((0, 0)),
        Some(Transform::Crop(aperture)) => match aperture.within(picture.size.0, picture.size.1) {
            Some(rect) if (rect.width, rect.height) == size => Ok((rect.left, rect.top)),
            Some(rect) => Err(wrong_size(size, (rect.width, rect.height))),
            None => Err(Problem::Damaged.into()),
        },
        _ => Err(wrong_size(size, picture.size)),
    }
}
