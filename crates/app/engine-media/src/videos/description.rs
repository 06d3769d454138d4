//! Reads what ffmpeg says about its input. ffprobe would answer in JSON, but many installations lack it.

use domain::media::Size;

use super::colour::Colour;

/// OBS records up to six.
const TRACKS_MAX: usize = 16;
const USUAL_RATE: u32 = 30_000;
const STANDARD_RATES: [u32; 8] = [23_976, 24_000, 25_000, 29_970, 30_000, 50_000, 59_940, 60_000];

/// Rates are frames in a thousand seconds.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Description {
    /// Upright and in square pixels.
    pub size: Size,
    pub colour: Colour,
    pub is_interlaced: bool,
    /// Dolby Vision's profile 5, which has no ordinary HDR picture underneath.
    pub is_dolby_only: bool,
    /// The constant rate that suits it.
    pub rate: u32,
    /// The sound tracks to mix, by their position among all sound tracks.
    pub tracks: Vec<usize>,
    /// All sound tracks that have one channel.
    pub mono: Vec<usize>,
    pub drops_tracks: bool,
}

impl Description {
    /// `None` without a picture.
    pub fn read(log: &str) -> Option<Self> {
        let lines = log.lines().skip_while(|line| !line.starts_with("Input #0")).skip(1);
        let lines = lines.take_while(|line| !line.starts_with("Output #") && !line.starts_with("Stream mapping"));
        let lines: Vec<&str> = lines.map(str::trim).collect();
        let streams = || lines.chunk_by(|_, next| !next.starts_with("Stream #0:")).filter_map(<[_]>::split_first);
        let (line, details) =
            streams().find(|(line, _)| line.contains(": Video: ") && !line.contains("(attached pic)"))?;
        let words: Vec<&str> = line.split([' ', ',', '(', ')', '[', ']']).filter(|word| !word.is_empty()).collect();
        let pairs = || words.iter().zip(words.iter().skip(1));
        let (width, height) = words.iter().find_map(|word| two_numbers(word, 'x'))?;
        // the container's comes last, and overrides the codec's
        let pixel = pairs().rev().filter(|(name, _)| **name == "SAR").find_map(|(_, ratio)| two_numbers(ratio, ':'));
        let shown = video::in_square_pixels(Size::new(width, height), pixel.unwrap_or((1, 1)));
        let side_data = || details.iter().skip_while(|line| **line != "Side data:");
        let degrees = side_data().find_map(|line| line.split_once("rotation of ")?.1.split(' ').next()?.parse().ok());
        let is_turned = degrees.is_some_and(|degrees: f64| (degrees.abs() % 180.0 - 90.0).abs() < 1.0);
        let rate = |unit: &str| pairs().find(|(_, name)| **name == unit).and_then(|(number, _)| thousandths(number));
        let is_interlaced = words.contains(&"first");
        let all: Vec<Track<'_>> = streams().filter_map(|(line, _)| Track::read(line)).collect();
        let mono = all.iter().enumerate().filter(|(_, track)| track.is_mono).map(|(index, _)| index).collect();
        let (tracks, drops_tracks) = tracks(&all);
        Some(Self {
            size: if is_turned { Size::new(shown.height, shown.width) } else { shown },
            colour: Colour::read(&words, Size::new(width, height)),
            is_interlaced,
            is_dolby_only: side_data().any(|line| line.starts_with("DOVI") && line.contains("profile: 5,")),
            // an interlaced video's base rate counts its fields
            rate: constant_rate(rate("fps"), rate("tbr").filter(|_| !is_interlaced)),
            tracks,
            mono,
            drops_tracks,
        })
    }
}

fn two_numbers(word: &str, separator: char) -> Option<(u32, u32)> {
    let (first, second) = word.split_once(separator)?;
    first.parse().ok().zip(second.parse().ok()).filter(|(first, second)| *first > 0 && *second > 0)
}

fn thousandths(rate: &str) -> Option<u32> {
    let rate: f64 = if rate == "23.98" { 23.976 } else { rate.parse().ok()? };
    (0.01..=250.0).contains(&rate).then(|| (rate * 1_000.0).round() as u32)
}

/// `base` is the rate on which all frames lie. Phones stay a little below it, and screen recordings far below.
fn constant_rate(average: Option<u32>, base: Option<u32>) -> u32 {
    let rate = match (average, base) {
        (Some(average), Some(base)) if average.abs_diff(base) <= base / 20 => base,
        (_, Some(base @ 23_000..=60_000)) => base,
        (Some(average @ 23_000..), None) => average,
        (Some(33_000..), _) => 60_000,
        _ => USUAL_RATE,
    };
    let near = STANDARD_RATES.into_iter().filter(|standard| standard.abs_diff(rate) <= rate / 100);
    near.min_by_key(|standard| standard.abs_diff(rate)).unwrap_or(rate)
}

struct Track<'a> {
    codec: &'a str,
    language: Option<&'a str>,
    is_default: bool,
    is_mono: bool,
    /// An iPhone's spatial sound, which repeats its stereo track and which ffmpeg can't decode.
    is_spatial: bool,
}

impl<'a> Track<'a> {
    fn read(line: &'a str) -> Option<Self> {
        let (name, format) = line.split_once(": Audio: ")?;
        let language = name.split(['(', ')']).nth(1).filter(|language| *language != "und");
        let codec = format.split([' ', ',']).next()?;
        Some(Self {
            codec,
            language,
            is_mono: format.contains(", mono,") || format.contains(", 1 channels"),
            is_default: format.contains("(default)"),
            is_spatial: format.contains("(apac "),
        })
    }
}

/// A recorder puts each source on a track of the same kind. A track in another language or codec is an alternative to the main
/// one, and would talk over it.
fn tracks(all: &[Track<'_>]) -> (Vec<usize>, bool) {
    let usual = || all.iter().enumerate().filter(|(_, track)| !track.is_spatial);
    let main =
        usual().map(|(_, track)| track).filter(|track| track.codec != "none").min_by_key(|track| !track.is_default);
    let Some(main) = main else { return (Vec::new(), false) };
    let belongs = |track: &Track<'_>| {
        track.codec == main.codec && track.language.zip(main.language).is_none_or(|(own, other)| own == other)
    };
    let mixed: Vec<usize> =
        usual().filter(|(_, track)| belongs(track)).map(|(index, _)| index).take(TRACKS_MAX).collect();
    let drops = mixed.len() < usual().count();
    (mixed, drops)
}

/// When a frame is decoded and shown, in microseconds from where ffmpeg was told to seek.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Packet {
    pub decoded_us: i64,
    pub shown_us: i64,
}

impl Packet {
    /// The first in ffmpeg's `framecrc` format.
    pub fn read(list: &str) -> Option<Self> {
        let (ticks, second) = two_numbers(list.lines().find_map(|line| line.strip_prefix("#tb 0: "))?.trim(), '/')?;
        let mut times = list.lines().find_map(|line| line.strip_prefix("0,"))?.split(',').map(|time| {
            let micros =
                i128::from(time.trim().parse::<i64>().ok()?) * i128::from(ticks) * 1_000_000 / i128::from(second);
            // an unknown time is the lowest number
            i64::try_from(micros).ok().filter(|micros| micros.unsigned_abs() < 1 << 42)
        });
        let (decoded, shown_us) = (times.next()?, times.next()??);
        Some(Self { decoded_us: decoded.unwrap_or(shown_us), shown_us })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PHONE: &str = "Input #0, mov,mp4,m4a,3gp,3g2,mj2, from 'file:video':
  Metadata:
    title           : Stream #0:0: Video: h264, 16x16
  Stream #0:0[0x1](und): Audio: none (apac / 0x63617061), 48000 Hz, 4.0, 381 kb/s (default)
  Stream #0:1[0x2](und): Video: hevc (Main 10) (hvc1 / 0x31637668), yuv420p10le(tv, bt2020nc/bt2020/arib-std-b67), \
    1920x1080, 8540 kb/s, 29.98 fps, 30.01 tbr, 600 tbn (default)
    Side data:
      DOVI configuration record: version: 1.0, profile: 8, level: 4, rpu flag: 1
      Display Matrix: rotation of -90.00 degrees
  Stream #0:2[0x3](und): Audio: aac (LC) (mp4a / 0x6134706D), 48000 Hz, stereo, fltp, 130 kb/s
Output #0, framecrc, to 'pipe:1':
  Stream #0:0: Audio: aac";

    #[test]
    fn a_phone_video_with_spatial_sound_uses_its_stereo_track() {
        let read = Description::read(PHONE).unwrap();
        assert_eq!((read.size, read.rate, read.tracks), (Size::new(1_080, 1_920), 30_000, vec![1]));
        assert!(read.colour.is_hdr() && !read.is_dolby_only && !read.drops_tracks);
        assert!(Description::read(&PHONE.replace("profile: 8", "profile: 5")).unwrap().is_dolby_only);
    }

    #[test]
    fn a_changed_description_gives_usable_numbers_or_nothing() {
        let mut random = fastrand::Rng::with_seed(90);
        let odd = ["", "0", "NaN", "1k", "-1", "0x0", "4294967295x1", "SAR 4294967295:1", "SAR 0:1", "\n", "é/é/é"];
        for _ in 0..500 {
            let words =
                PHONE.split(' ').map(|word| if random.u8(..12) == 0 { random.choice(odd).unwrap() } else { word });
            if let Some(read) = Description::read(&words.collect::<Vec<_>>().join(" ")) {
                assert!(read.size.width > 0 && read.size.height > 0 && (10..=250_000).contains(&read.rate), "{read:?}");
            }
        }
    }
}
