//! Converts HDR and wide-gamut video to BT.709 with a lookup table. Every ffmpeg has `lut3d`, while many lack `zscale`.
//!
//! The curves are those of ITU-R BT.2100, and the level of white is that of BT.2408.

use std::fmt::Write as _;

use domain::media::Size;

const WHITE_NITS: f32 = 203.0;
const PEAK_NITS: f32 = 1_000.0;
/// Light up to this share of white, which includes faces, stays as it is.
const KNEE: f32 = 0.5;
const GAMMA: f32 = 2.4;

/// From linear light in these primaries to BT.709.
type Gamut = [[f32; 3]; 3];
const BT709: Gamut = [[1.0, 0.0, 0.0], [0.0, 1.0, 0.0], [0.0, 0.0, 1.0]];
const BT2020: Gamut = [[1.6605, -0.5876, -0.0729], [-0.1246, 1.1329, -0.0083], [-0.0182, -0.1006, 1.1188]];
const DISPLAY_P3: Gamut = [[1.2249, -0.2249, 0.0], [-0.0421, 1.0421, 0.0], [-0.0196, -0.0786, 1.0982]];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Transfer {
    Standard,
    Hlg,
    Pq,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct Colour {
    /// As the `scale` filter calls it.
    pub matrix: &'static str,
    gamut: Gamut,
    transfer: Transfer,
}

impl Colour {
    /// From the words of ffmpeg's line about a stream. It writes `matrix/primaries/transfer`, or one name for all three.
    pub fn read(words: &[&str], size: Size) -> Self {
        let tags = words.iter().find_map(|word| match *word {
            "bt709" | "smpte170m" | "bt470bg" | "smpte240m" => Some([*word; 3]),
            _ => <[&str; 3]>::try_from(word.split('/').collect::<Vec<_>>()).ok(),
        });
        let [matrix, primaries, transfer] = tags.unwrap_or_default();
        let transfer = match transfer {
            "arib-std-b67" => Transfer::Hlg,
            "smpte2084" => Transfer::Pq,
            _ => Transfer::Standard,
        };
        let gamut = match (primaries, transfer) {
            ("smpte432", _) => DISPLAY_P3,
            ("bt2020", _) | ("unknown", Transfer::Hlg | Transfer::Pq) => BT2020,
            _ => BT709,
        };
        let matrix = match matrix {
            "bt709" | "smpte240m" => "bt709",
            "smpte170m" | "bt470bg" | "fcc" => "bt601",
            _ if matrix.starts_with("bt2020") || gamut == BT2020 => "bt2020",
            // without a tag, players go by the size
            _ if size.width >= 1_280 || size.height > 576 => "bt709",
            _ => "bt601",
        };
        Self { matrix, gamut, transfer }
    }

    pub fn is_hdr(self) -> bool {
        self.transfer != Transfer::Standard
    }

    /// A `.cube` file, unless the colours are standard already.
    pub fn table(self) -> Option<String> {
        let steps: u8 = match self.transfer {
            Transfer::Standard if self.gamut == BT709 => return None,
            // it spends nearly half of its range above white
            Transfer::Pq => 48,
            _ => 32,
        };
        let levels: Vec<f32> = (0..=steps).map(|step| self.linear(f32::from(step) / f32::from(steps))).collect();
        let mut table = format!("LUT_3D_SIZE {}\n", levels.len());
        for blue in &levels {
            for green in &levels {
                for red in &levels {
                    let [red, green, blue] = self.convert([*red, *green, *blue]);
                    let _ = writeln!(table, "{red:.4} {green:.4} {blue:.4}");
                }
            }
        }
        Some(table)
    }

    /// White is 1, except in HLG, where the peak is.
    fn linear(self, signal: f32) -> f32 {
        match self.transfer {
            Transfer::Standard => signal.powf(GAMMA),
            Transfer::Hlg if signal <= 0.5 => signal * signal / 3.0,
            Transfer::Hlg => (((signal - 0.559_911) / 0.178_833).exp() + 0.284_669) / 12.0,
            Transfer::Pq => {
                let root = signal.powf(32.0 / 2_523.0);
                let ratio = (root - 107.0 / 128.0).max(0.0) / ((2_413.0 - 2_392.0 * root) / 128.0);
                ratio.powf(8_192.0 / 1_305.0) * 10_000.0 / WHITE_NITS
            }
        }
    }

    fn convert(self, [red, green, blue]: [f32; 3]) -> [f32; 3] {
        let gain = match self.transfer {
            Transfer::Hlg => (0.2627 * red + 0.678 * green + 0.0593 * blue).powf(0.2) * PEAK_NITS / WHITE_NITS,
            _ => 1.0,
        };
        let light = self.gamut.map(|[r, g, b]| (r * red + g * green + b * blue) * gain);
        // all three are dimmed alike, which keeps the hue
        let brightest = light.into_iter().fold(0.0, f32::max);
        let dimming = if self.is_hdr() && brightest > KNEE { roll_off(brightest) / brightest } else { 1.0 };
        light.map(|light| (light * dimming).max(0.0).powf(GAMMA.recip()))
    }
}

/// Fits the light between the knee and the peak below 1, on Reinhard's curve.
fn roll_off(light: f32) -> f32 {
    let [over, peak] = [light, PEAK_NITS / WHITE_NITS].map(|light| (light - KNEE) / (1.0 - KNEE));
    (KNEE + (1.0 - KNEE) * over * (1.0 + over / (peak * peak)) / (1.0 + over)).min(1.0)
}
