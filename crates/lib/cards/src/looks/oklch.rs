//! Colours by lightness, chroma and hue (Björn Ottosson's Oklab), so that one can change while the others stay.

use crate::Rgb;
use crate::color::{contrast, linear, luminance};

/// A colour with less chroma is a grey.
const GREY: f32 = 0.03;

#[derive(Debug, Clone, Copy)]
pub struct Oklch {
    /// From 0 to 1.
    pub lightness: f32,
    /// From 0 to about 0.32.
    pub chroma: f32,
    /// In degrees.
    pub hue: f32,
}

impl Oklch {
    pub fn of(color: Rgb) -> Self {
        let [red, green, blue] = linear(color);
        let long = (0.41222 * red + 0.53633 * green + 0.05145 * blue).cbrt();
        let medium = (0.2119 * red + 0.6807 * green + 0.1074 * blue).cbrt();
        let short = (0.0883 * red + 0.28172 * green + 0.62998 * blue).cbrt();
        let a = 1.978 * long - 2.42859 * medium + 0.45059 * short;
        let b = 0.0259 * long + 0.78277 * medium - 0.80867 * short;
        Self {
            lightness: 0.21045 * long + 0.79362 * medium - 0.00407 * short,
            chroma: a.hypot(b),
            hue: b.atan2(a).to_degrees().rem_euclid(360.0),
        }
    }

    pub fn rgb(self) -> Rgb {
        oklch(self.lightness, self.chroma, self.hue)
    }

    /// A yellow turns to olive when it is darkened.
    pub fn turns_muddy(self) -> bool {
        (72.0..125.0).contains(&self.hue)
    }

    pub fn is_grey(self) -> bool {
        self.chroma < GREY
    }

    /// An orange, a tan or a yellow, which turns to mud when it is darkened.
    pub fn is_sunny(self) -> bool {
        (42.0..122.0).contains(&self.hue) && self.lightness > 0.52 && !self.is_grey()
    }

    /// A red, whose own tint would be pink.
    pub fn is_red(self) -> bool {
        !(42.0..355.0).contains(&self.hue) && self.lightness < 0.66 && self.chroma > 0.08
    }

    /// In degrees, from 0 to 180.
    pub fn hue_distance(self, other: Self) -> f32 {
        ((self.hue - other.hue).rem_euclid(360.0) - 180.0).abs().mul_add(-1.0, 180.0)
    }
}

/// It loses chroma until a screen can show it.
pub fn oklch(lightness: f32, mut chroma: f32, hue: f32) -> Rgb {
    let (sine, cosine) = hue.to_radians().sin_cos();
    loop {
        let a = chroma.max(0.0) * cosine;
        let b = chroma.max(0.0) * sine;
        let long = (lightness + 0.39634 * a + 0.2158 * b).powi(3);
        let medium = (lightness - 0.10556 * a - 0.06385 * b).powi(3);
        let short = (lightness - 0.08948 * a - 1.29149 * b).powi(3);
        let linear = [
            4.07674 * long - 3.30771 * medium + 0.23097 * short,
            -1.26844 * long + 2.60976 * medium - 0.34132 * short,
            -0.0042 * long - 0.70342 * medium + 1.70761 * short,
        ];
        if chroma <= 0.0 || linear.iter().all(|channel| (-0.002..1.002).contains(channel)) {
            let encoded =
                |share: f32| if share <= 0.0031 { 12.92 * share } else { 1.055 * share.powf(1.0 / 2.4) - 0.055 };
            return linear.map(|channel| (255.0 * encoded(channel)).round() as u8);
        }
        chroma -= 0.004;
    }
}

/// The colour, made lighter or darker until it has this contrast with the background.
pub fn legible(color: Rgb, background: Rgb, ratio: f32) -> Rgb {
    // here black and white have the same contrast
    let step = if luminance(background) > 0.179 { -0.01 } else { 0.01 };
    let mut moved = Oklch::of(color);
    let mut color = color;
    while contrast(color, background) < ratio && (0.0..=1.0).contains(&moved.lightness) {
        moved.lightness += step;
        color = moved.rgb();
    }
    color
}
