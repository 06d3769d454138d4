//! CMYK JPEGs, as print shops deliver them. Their colours depend on the embedded profile, but the `image` crate turns the inks
//! into RGB by a formula before a profile can be applied. So the inks are decoded here.

use image::{DynamicImage, RgbImage};
use moxcms::{ColorProfile, DataColorSpace, Layout, TransformOptions};
use zune_jpeg::JpegDecoder;
use zune_jpeg::zune_core::bytestream::ZCursor;
use zune_jpeg::zune_core::colorspace::ColorSpace;
use zune_jpeg::zune_core::options::DecoderOptions;

use crate::SIDE_MAX;

/// The image in sRGB. `None` unless both the file and its profile are CMYK and can be read.
pub(crate) fn decode(jpeg: &[u8], profile: &[u8]) -> Option<DynamicImage> {
    let profile = ColorProfile::new_from_slice(profile).ok().filter(|icc| icc.color_space == DataColorSpace::Cmyk)?;
    // moxcms lays CMYK out like RGBA
    let srgb = ColorProfile::new_srgb();
    let transform =
        profile.create_transform_8bit(Layout::Rgba, &srgb, Layout::Rgb, TransformOptions::default()).ok()?;

    let side = SIDE_MAX as usize;
    let options = DecoderOptions::default().set_strict_mode(false).set_max_width(side).set_max_height(side);
    let mut headers = JpegDecoder::new_with_options(ZCursor::new(jpeg), options);
    headers.decode_headers().ok()?;
    let space = headers.input_colorspace().filter(|space| matches!(space, ColorSpace::CMYK | ColorSpace::YCCK))?;
    let (width, height) = headers.dimensions()?;
    let mut decoder = JpegDecoder::new_with_options(ZCursor::new(jpeg), options.jpeg_set_out_colorspace(space));
    let mut pixels = decoder.decode().ok().filter(|pixels| pixels.len() == width * height * 4)?;

    // row by row into the same buffer: a second one would nearly double the memory that a large photo takes
    let mut row = vec![0; width * 4];
    for y in 0..height {
        row.copy_from_slice(pixels.get(y * width * 4..(y + 1) * width * 4)?);
        for pixel in row.as_chunks_mut::<4>().0 {
            *pixel = inks(*pixel, space);
        }
        transform.transform(&row, pixels.get_mut(y * width * 3..(y + 1) * width * 3)?).ok()?;
    }
    pixels.truncate(width * height * 3);
    RgbImage::from_raw(width.try_into().ok()?, height.try_into().ok()?, pixels).map(DynamicImage::from)
}

/// The amount of each ink, 0 for none. Files follow Adobe in storing the inks inverted; YCCK then stores the first three as if
/// they were RGB, with the equations of JFIF.
fn inks(stored: [u8; 4], space: ColorSpace) -> [u8; 4] {
    if space != ColorSpace::YCCK {
        return stored.map(|value| 255 - value);
    }
    let [luma, blue, red, black] = stored;
    let (luma, blue, red) = (f32::from(luma), f32::from(blue) - 128.0, f32::from(red) - 128.0);
    // the cast saturates
    let byte = |value: f32| (value + 0.5) as u8;
    [byte(luma + 1.402 * red), byte(luma - 0.344_136 * blue - 0.714_136 * red), byte(luma + 1.772 * blue), 255 - black]
}

#[cfg(test)]
mod tests {
    use crate::take;

    fn segment(marker: u8, content: &[u8]) -> Vec<u8> {
        [&[0xff, marker][..], &(content.len() as u16 + 2).to_be_bytes(), content].concat()
    }

    /// A printer whose cyan ink is the green L*a*b* 55, -45, 24 and whose other inks are black.
    fn profile() -> Vec<u8> {
        let mut table = b"mft1\0\0\0\0\x04\x03\x02\0".to_vec();
        table.extend((0..9).flat_map(|cell| if cell % 4 == 0 { [0, 1, 0, 0] } else { [0; 4] }));
        (0..4).for_each(|_| table.extend(0..=255_u8));
        table.extend((0..16).flat_map(|corner| match corner {
            0 => [255, 128, 128],
            8 => [140, 83, 152],
            _ => [0, 128, 128],
        }));
        (0..3).for_each(|_| table.extend(0..=255_u8));
        let mut profile = vec![0; 128];
        profile[..4].copy_from_slice(&(144 + table.len() as u32).to_be_bytes());
        profile[8..24].copy_from_slice(b"\x02\x10\0\0prtrCMYKLab ");
        profile[36..40].copy_from_slice(b"acsp");
        profile[68..80].copy_from_slice(&[0, 0, 0xf6, 0xd6, 0, 1, 0, 0, 0, 0, 0xd3, 0x2d]);
        profile.extend(b"\0\0\0\x01A2B0\0\0\0\x90");
        profile.extend((table.len() as u32).to_be_bytes());
        [profile, table].concat()
    }

    /// A baseline JPEG of 8 x 8 pixels that all have these four values. `transform` is Adobe's: 0 for CMYK, 2 for YCCK.
    fn jpeg(values: [u8; 4], transform: u8, profile: Option<&[u8]>) -> Vec<u8> {
        let mut file = vec![0xff, 0xd8];
        file.extend(segment(0xee, &[&b"Adobe\0\x64\0\0\0\0"[..], &[transform]].concat()));
        file.extend(profile.iter().flat_map(|icc| segment(0xe2, &[&b"ICC_PROFILE\0\x01\x01"[..], icc].concat())));
        file.extend(segment(0xdb, &[&[0][..], &[8; 64]].concat()));
        file.extend(segment(0xc0, &[8, 0, 8, 0, 8, 4, 1, 0x11, 0, 2, 0x11, 0, 3, 0x11, 0, 4, 0x11, 0]));
        // DC: the sizes 0 to 8 as codes of four bits. AC: only "end of block", as one bit
        file.extend(segment(0xc4, &[&[0, 0, 0, 0, 9][..], &[0; 12], &[0, 1, 2, 3, 4, 5, 6, 7, 8]].concat()));
        file.extend(segment(0xc4, &[&[0x10, 1][..], &[0; 16]].concat()));
        file.extend(segment(0xda, &[4, 1, 0, 2, 0, 3, 0, 4, 0, 0, 63, 0]));
        let mut bits: Vec<u8> = Vec::new();
        for value in values.map(|value| i32::from(value) - 128) {
            let size = 32 - value.unsigned_abs().leading_zeros();
            let coded = if value < 0 { value - 1 } else { value };
            bits.extend((0..4).rev().map(|bit| (size >> bit & 1) as u8));
            bits.extend((0..size).rev().map(|bit| (coded >> bit & 1) as u8));
            bits.push(0);
        }
        bits.resize(bits.len().next_multiple_of(8), 1);
        for byte in bits.chunks(8).map(|bits| bits.iter().fold(0, |byte, bit| byte << 1 | bit)) {
            file.push(byte);
            file.extend((byte == 0xff).then_some(0));
        }
        [file, vec![0xff, 0xd9]].concat()
    }

    fn assert_colour(file: &[u8], expected: [u8; 3]) {
        let colour = image::load_from_memory(&take(file, false).unwrap().bytes).unwrap().to_rgb8().get_pixel(4, 4).0;
        assert!(colour.iter().zip(expected).all(|(is, wanted)| is.abs_diff(wanted) <= 8), "{colour:?}");
    }

    #[test]
    fn inks_get_the_colours_of_the_embedded_profile() {
        // that L*a*b* colour in sRGB, by the equations of CSS Color 4
        let green = [31, 151, 88];
        assert_colour(&jpeg([0, 255, 255, 255], 0, Some(&profile())), green);
        assert_colour(&jpeg([76, 85, 255, 255], 2, Some(&profile())), green);
        assert_colour(&jpeg([255; 4], 0, Some(&profile())), [255; 3]);
    }

    #[test]
    fn without_a_readable_profile_inks_are_ideal() {
        assert_colour(&jpeg([0, 255, 255, 255], 0, None), [0, 255, 255]);
        assert_colour(&jpeg([0, 255, 255, 255], 0, Some(&profile()[..200])), [0, 255, 255]);
    }
}
