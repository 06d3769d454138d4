//! A photo that lies darkened behind a card's words.

use image::{DynamicImage, Rgb as Pixel};

use super::oklch::{Oklch, oklch};
use super::palette::{Palette, Tone};
use crate::Rgb;
use crate::color::mix;

/// The lightness of the photo's darkest and lightest parts. Pale words can be read on both.
const SHADOW: f32 = 0.14;
const LIGHT: f32 = 0.53;
/// A paler photo would turn grey, so it takes the brand's hue, or else sepia.
const PALE: f32 = 0.66;
const SEPIA: Oklch = Oklch { lightness: LIGHT, chroma: 0.06, hue: 55.0 };
/// Below 1 it lifts the middle tones, so that the photo stays recognisable.
const MIDTONES: f32 = 0.85;
/// One in so many pixels, at each end, becomes the darkest and the lightest colour.
const CLIPPED: usize = 50;

/// Darkens a photo of this mean colour. Also returns the colours for words on it, of which `ground` is the backdrop's darkest
/// and `soft` its lightest.
pub fn darkened(photo: DynamicImage, mean: Oklch, palette: &Palette) -> (DynamicImage, Tone) {
    let keeps_hues = mean.lightness <= PALE;
    let own = palette.brand_color().filter(|own| !own.turns_muddy()).unwrap_or(SEPIA);
    let chroma = if keeps_hues { 0.0 } else { (own.chroma * 0.8).clamp(SEPIA.chroma, 0.1) };
    let ground = oklch(SHADOW, chroma * 0.4, own.hue);
    let tone = Tone { ground, soft: oklch(LIGHT, chroma, own.hue), ..palette.dark }.legible();
    (toned(photo, tone, keeps_hues), tone)
}

/// The photo between the tone's two colours.
fn toned(photo: DynamicImage, tone: Tone, keeps_hues: bool) -> DynamicImage {
    let mut photo = photo.into_rgb8();
    let brightness =
        |[red, green, blue]: Rgb| (u16::from(red) * 77 + u16::from(green) * 150 + u16::from(blue) * 29) >> 8;
    let mut samples: Vec<u16> = photo.pixels().step_by(97).map(|Pixel(pixel)| brightness(*pixel)).collect();
    samples.sort_unstable();
    let darkest = f32::from(samples.get(samples.len() / CLIPPED).copied().unwrap_or(0));
    let lightest = f32::from(samples.iter().rev().nth(samples.len() / CLIPPED).copied().unwrap_or(255));
    let level = |value: u8| ((f32::from(value) - darkest) / (lightest - darkest).max(96.0)).clamp(0.0, 1.0);
    let shades: Vec<Rgb> =
        (0..=u8::MAX).map(|value| mix(tone.ground, tone.soft, level(value).powf(MIDTONES))).collect();
    let shade = |value: u16| shades.get(usize::from(value)).copied().unwrap_or(tone.soft);
    for Pixel(pixel) in photo.pixels_mut() {
        *pixel = if keeps_hues { pixel.map(|channel| shade(channel.into())[0]) } else { shade(brightness(*pixel)) };
    }
    photo.into()
}
