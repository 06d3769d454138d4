//! Resizes images. This is most of the machine code of `imaging`, whose unit tests would otherwise compile it again.

use fast_image_resize::pixels::{U8x3, U8x4};
use fast_image_resize::{IntoImageViewMut, PixelTrait, ResizeOptions, Resizer};
use image::imageops::FilterType;
use image::{ColorType, DynamicImage};

/// By Lanczos's way. That of `image` takes 16 bytes for a pixel and seconds for a photograph; it serves for what the quick one
/// does not know.
pub fn resized(mut image: DynamicImage, width: u32, height: u32) -> DynamicImage {
    let mut target = DynamicImage::new(width, height, image.color());
    let done = match image.color() {
        ColorType::Rgb8 => resize::<U8x3>(&mut image, &mut target),
        ColorType::Rgba8 => resize::<U8x4>(&mut image, &mut target),
        _ => false,
    };
    if done { target } else { image.resize_exact(width, height, FilterType::Lanczos3) }
}

/// For the two kinds of pixels that `imaging` stores: compiling a resizer that knows all kinds takes minutes.
/// The source is `mut` so that its view has the type of the resizer's own buffers, which halves the generated code.
fn resize<P: PixelTrait>(image: &mut DynamicImage, target: &mut DynamicImage) -> bool {
    let (Some(from), Some(mut to)) = (image.image_view_mut::<P>(), target.image_view_mut::<P>()) else { return false };
    Resizer::new().resize_typed(&from, &mut to, &ResizeOptions::new()).is_ok()
}
