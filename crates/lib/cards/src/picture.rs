//! Reads photos and logos, and writes the finished card.

use std::io::Cursor;
use std::sync::{Arc, OnceLock};

use image::{DynamicImage, ImageReader, Limits, RgbImage, RgbaImage};
use jpeg_encoder::{ChromaSubsamplingMethod, ColorType, SamplingFactor};
use subject::Subject;

use crate::color::WHITE;
use crate::grading::{Curve, SAMPLE_SIDE};
use crate::logo::Logo;
use crate::{Error, Rgb, Size};

const SIDE_MAX: u32 = 12_000;
const DECODE_MAX: u64 = 256 * 1024 * 1024;
/// Every network takes an image of this size.
const BYTES_WANTED: usize = 950_000;

/// Two flat colours whose channels differ by more show where they meet.
const SEAM: u8 = 3;

/// A decoded image. Clones share its pixels.
#[derive(Clone)]
pub struct Picture {
    pixels: Arc<Pixels>,
    /// In place of what was found in the pixels.
    marked: Option<Arc<Subject>>,
}

struct Pixels {
    /// RGB or RGBA, with eight bits each.
    image: DynamicImage,
    logo: OnceLock<Option<Logo>>,
    correction: OnceLock<Option<Curve>>,
    subject: OnceLock<(Subject, Option<Rgb>)>,
}

impl std::fmt::Debug for Picture {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Picture({} x {})", self.pixels.image.width(), self.pixels.image.height())
    }
}

impl Picture {
    /// Takes an image as the library stores it: upright and in sRGB. Blocks.
    ///
    /// # Errors
    /// It isn't a JPEG, PNG, WebP or GIF, is damaged, or is too large.
    pub fn decode(bytes: &[u8]) -> Result<Self, Error> {
        let unreadable = |error: &dyn std::error::Error| Error::Picture(error.to_string());
        let mut reader = ImageReader::new(Cursor::new(bytes)).with_guessed_format().map_err(|e| unreadable(&e))?;
        let mut limits = Limits::default();
        (limits.max_image_width, limits.max_image_height) = (Some(SIDE_MAX), Some(SIDE_MAX));
        limits.max_alloc = Some(DECODE_MAX);
        reader.limits(limits);
        let image = reader.decode().map_err(|error| unreadable(&error))?;
        if image.width() == 0 || image.height() == 0 {
            return Err(Error::Picture("it has no pixels".to_owned()));
        }
        Ok(Self::new(if image.color().has_alpha() { image.into_rgba8().into() } else { image.into_rgb8().into() }))
    }

    pub(crate) fn new(image: DynamicImage) -> Self {
        let pixels = Pixels { image, logo: OnceLock::new(), correction: OnceLock::new(), subject: OnceLock::new() };
        Self { pixels: Arc::new(pixels), marked: None }
    }

    /// With its subject's left, top, right and bottom from 0 to 1, if they are known. Automatic crops keep that box whole and
    /// uncovered, except that one which fills the photo may lose its sides and its base. Blocks.
    #[must_use]
    pub fn marked(self, mark: Option<[f32; 4]>) -> Self {
        let marked = mark.map(|mark| Arc::new(self.found().0.marked(mark.into())));
        Self { marked, ..self }
    }

    /// Its width by its height.
    pub(crate) fn ratio(&self) -> f32 {
        self.pixels.image.width() as f32 / self.pixels.image.height() as f32
    }

    pub(crate) fn image(&self) -> &DynamicImage {
        &self.pixels.image
    }

    pub(crate) fn size(&self) -> Size {
        Size { width: self.pixels.image.width(), height: self.pixels.image.height() }
    }

    /// `None` if nothing of it is visible.
    pub(crate) fn as_logo(&self) -> Option<&Logo> {
        self.pixels.logo.get_or_init(|| Logo::new(self)).as_ref()
    }

    /// What lifts it, if it is a dull photo. A product on a plain ground and a graphic keep their colours.
    pub(crate) fn correction(&self) -> Option<&Curve> {
        let is_photo = !self.found().0.is_cut_out() && !self.image().color().has_alpha();
        let measured = || is_photo.then(|| self.within(SAMPLE_SIDE, SAMPLE_SIDE)).and_then(Curve::if_dull);
        self.pixels.correction.get_or_init(measured).as_ref()
    }

    pub(crate) fn subject(&self) -> &Subject {
        self.marked.as_deref().unwrap_or_else(|| &self.found().0)
    }

    /// The plain colour around its subject, if there is one.
    pub(crate) fn ground(&self) -> Option<Rgb> {
        self.found().1
    }

    /// Transparency counts as white.
    fn found(&self) -> &(Subject, Option<Rgb>) {
        self.pixels.subject.get_or_init(|| {
            let Size { width, height } = self.size();
            let small = self.within(width.min(subject::SIDE), height.min(subject::SIDE)).into_rgba8();
            let on_white = |x, y| {
                let [red, green, blue, alpha] = small.get_pixel(x, y).0;
                image::Rgb(crate::color::mix(WHITE, [red, green, blue], f32::from(alpha) / 255.0))
            };
            let small = RgbImage::from_fn(small.width(), small.height(), on_white);
            let subject = Subject::find(&small, small.width(), small.height());
            (subject, even_border(&small))
        })
    }

    /// The part between these shares of its width and height (left, top, right and bottom), at this size.
    pub(crate) fn part(&self, [left, top, right, bottom]: [f32; 4], width: u32, height: u32) -> Option<DynamicImage> {
        let span = |from: f32, to: f32, length: u32| {
            let start = ((from * length as f32).round() as u32).min(length - 1);
            (start, ((to * length as f32).round() as u32).clamp(start + 1, length) - start)
        };
        let (x, across) = span(left, right, self.pixels.image.width());
        let (y, down) = span(top, bottom, self.pixels.image.height());
        Some(resizer::resized(self.crop(x, y, across, down)?, width, height))
    }

    /// Scaled and cropped to fill this size, with the focus as near to the middle as it can be.
    pub(crate) fn cover(&self, width: u32, height: u32, focus: (f32, f32)) -> Option<DynamicImage> {
        if width == 0 || height == 0 {
            return None;
        }
        let image = &self.pixels.image;
        let scale = (image.width() as f32 / width as f32).min(image.height() as f32 / height as f32);
        let span = |wanted: u32, whole: u32, focus: f32| {
            let length = ((wanted as f32 * scale).round() as u32).clamp(1, whole);
            let middle = whole as f32 * if focus.is_finite() { focus } else { 0.5 };
            (((middle - length as f32 / 2.0) as u32).min(whole - length), length)
        };
        let ((x, across), (y, down)) = (span(width, image.width(), focus.0), span(height, image.height(), focus.1));
        Some(resizer::resized(self.crop(x, y, across, down)?, width, height))
    }

    /// Scaled to fit this size, with nothing cut off.
    pub(crate) fn within(&self, width: u32, height: u32) -> DynamicImage {
        let image = &self.pixels.image;
        let scale = (width as f32 / image.width() as f32).min(height as f32 / image.height() as f32);
        let scaled = |side: u32, most: u32| ((side as f32 * scale).round() as u32).min(most).max(1);
        resizer::resized(image.clone(), scaled(image.width(), width), scaled(image.height(), height))
    }

    /// Copies whole rows, which is several times as fast as `image`'s own crop.
    pub(crate) fn crop(&self, x: u32, y: u32, width: u32, height: u32) -> Option<DynamicImage> {
        let image = &self.pixels.image;
        let bytes = |pixels: u32| pixels as usize * usize::from(image.color().channel_count());
        let mut cropped = Vec::with_capacity(bytes(width) * height as usize);
        for row in image.as_bytes().chunks_exact(bytes(image.width())).skip(y as usize).take(height as usize) {
            cropped.extend_from_slice(row.get(bytes(x)..bytes(x + width))?);
        }
        if image.color().has_alpha() {
            RgbaImage::from_raw(width, height, cropped).map(DynamicImage::from)
        } else {
            RgbImage::from_raw(width, height, cropped).map(DynamicImage::from)
        }
    }
}

/// The colour of its border, if that is so even that it can be continued without a seam.
fn even_border(image: &RgbImage) -> Option<Rgb> {
    let is_border = |x, y| x == 0 || y == 0 || x + 1 == image.width() || y + 1 == image.height();
    let mut border: Vec<Rgb> =
        image.enumerate_pixels().filter(|(x, y, _)| is_border(*x, *y)).map(|(.., pixel)| pixel.0).collect();
    border.sort_unstable();
    let usual = *border.get(border.len() / 2)?;
    let is_alike = |pixel: &&Rgb| pixel.iter().zip(usual).all(|(one, other)| one.abs_diff(other) <= SEAM);
    (border.iter().filter(is_alike).count() * 10 >= border.len() * 9).then_some(usual)
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Encoding {
    /// JPEG with all of its colour, since coloured text blurs if that has less resolution.
    Graphic,
    /// JPEG with its colour at half the resolution, as networks store photos. It takes two thirds of the time.
    Photo,
}

/// The best JPEG that is small enough, or the smallest.
pub fn encode(rgb: &[u8], Size { width, height }: Size, encoding: Encoding) -> Result<Vec<u8>, Error> {
    if rgb.len() != width as usize * height as usize * 3 {
        return Err(Error::Encode("its pixels don't match its size".to_owned()));
    }
    let failed = |error: &dyn std::error::Error| Error::Encode(error.to_string());
    let mut bytes = Vec::new();
    let side = |length: u32| u16::try_from(length).map_err(|error| failed(&error));
    for quality in [90, 80, 65, 50] {
        bytes.clear();
        let mut jpeg = jpeg_encoder::Encoder::new(&mut bytes, quality);
        jpeg.set_sampling_factor(if encoding == Encoding::Photo {
            SamplingFactor::R_4_2_0
        } else {
            SamplingFactor::R_4_4_4
        });
        jpeg.set_chroma_subsampling_method(ChromaSubsamplingMethod::Average);
        jpeg.encode(rgb, side(width)?, side(height)?, ColorType::Rgb).map_err(|error| failed(&error))?;
        if bytes.len() <= BYTES_WANTED {
            break;
        }
    }
    Ok(bytes)
}
