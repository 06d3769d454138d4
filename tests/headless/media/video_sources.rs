//! The same three slides, stored as phones, cameras and screen recorders do, must come out of every operation alike.

use std::path::Path;
use std::process::Command;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde_json::{Value, json};
use testkit::film;
use testkit::inside::Inside;

use crate::ada::{self, ask};
use crate::media::films::brought;

/// A second each, in standard colours. The top left quarter is always [`MARK`].
const SLIDES: [[u8; 3]; 3] = [[180, 70, 60], [70, 170, 80], [70, 90, 180]];
const MARK: [u8; 3] = [40; 3];
const WIDTH: u32 = 96;
const HEIGHT: u32 = 64;

/// Matrix, primaries, transfer and range.
type Colour = [&'static str; 4];
const HD: Colour = ["bt709", "bt709", "bt709", "tv"];
const SD: Colour = ["smpte170m", "smpte170m", "smpte170m", "tv"];
const LIVE_PHOTO: Colour = ["smpte170m", "smpte432", "bt709", "pc"];
const HLG: Colour = ["bt2020nc", "bt2020", "arib-std-b67", "tv"];
const PQ: Colour = ["bt2020nc", "bt2020", "smpte2084", "tv"];

/// Filters on 120 frames a second.
const STEADY: &str = "fps=25";
const PAUSES: &str = "fps=30,select='lt(mod(n,30),6)+gt(n,83)'";
const BURST: &str = "select='lt(t,0.5)+not(mod(n,6))+gt(n,354)'";

const MOV: &str = "-f mov";
const FRAGMENTS: &str = "-movflags frag_keyframe -bf 0 -f mp4";
const LATE_MKV: &str = "-output_ts_offset 30 -f matroska";

#[derive(Debug, Clone, Copy)]
struct Source {
    colour: Colour,
    timing: &'static str,
    container: &'static str,
    wide_pixels: bool,
    /// Quarters, clockwise.
    turns: usize,
    /// The first has a tone during the first slide and then ends. The second has one during the last slide.
    tracks: usize,
    /// Where the edit starts and the cover is taken.
    start_ms: u32,
}

/// Returns its log.
fn ffmpeg(folder: &Path, arguments: &str) -> String {
    let output = Command::new("ffmpeg").current_dir(folder).args(arguments.split_whitespace()).output().unwrap();
    let log = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(output.status.success(), "{log}");
    log
}

/// Y, Cb and Cr in ten bits, by ITU-R BT.2087 and BT.2100 with white at 203 nits.
fn encoded(rgb: [u8; 3], [matrix, primaries, transfer, range]: Colour) -> [u16; 3] {
    let dot = |row: [f64; 3], of: [f64; 3]| row[0] * of[0] + row[1] * of[1] + row[2] * of[2];
    let rows = match primaries {
        "bt2020" => [[0.6274, 0.3293, 0.0433], [0.0691, 0.9195, 0.0114], [0.0164, 0.088, 0.8956]],
        "smpte432" => [[0.8225, 0.1775, 0.0], [0.0332, 0.9668, 0.0], [0.0171, 0.0724, 0.9105]],
        _ => [[1.0, 0.0, 0.0], [0.0, 1.0, 0.0], [0.0, 0.0, 1.0]],
    };
    let weights = match matrix {
        "bt2020nc" => [0.2627, 0.678, 0.0593],
        "bt709" => [0.2126, 0.7152, 0.0722],
        _ => [0.299, 0.587, 0.114],
    };
    let light = rows.map(|row| dot(row, rgb.map(|value| (f64::from(value) / 255.0).powf(2.4))));
    let signal = light.map(|part| match transfer {
        "smpte2084" => {
            let power = (part * 0.0203).powf(0.1593);
            ((0.835_937_5 + 18.851_562_5 * power) / (1.0 + 18.6875 * power)).powf(78.843_75)
        }
        "arib-std-b67" => match part * 0.203 * (dot(weights, light) * 0.203).powf(-1.0 / 6.0) {
            scene if scene <= 1.0 / 12.0 => (3.0 * scene).sqrt(),
            scene => 0.178_832_77 * (12.0 * scene - 0.284_668_92).ln() + 0.559_910_73,
        },
        _ => part.powf(1.0 / 2.4),
    });
    let luma = dot(weights, signal);
    let (black, white, swing) = if range == "pc" { (0.0, 1_023.0, 511.0) } else { (64.0, 876.0, 448.0) };
    let chroma = |index: usize| 512.0 + swing * (signal[index] - luma) / (1.0 - weights[index]);
    [black + white * luma, chroma(2), chroma(0)].map(|value| value.round() as u16)
}

impl Source {
    fn random(seed: u64) -> Self {
        let mut random = fastrand::Rng::with_seed(seed);
        let container =
            random.choice([MOV, "-f mp4", "-output_ts_offset 30 -f mp4", FRAGMENTS, "-f matroska", LATE_MKV]).unwrap();
        Self {
            colour: random.choice([HD, SD, LIVE_PHOTO, HLG, PQ]).unwrap(),
            timing: random.choice([STEADY, "fps=30000/1001", "fps=120", PAUSES, BURST]).unwrap(),
            container,
            wide_pixels: random.bool(),
            turns: if container.contains("matroska") { 0 } else { random.usize(..4) },
            tracks: random.usize(..3),
            start_ms: random.u32(..2) * 1_000 + random.u32(150..850),
        }
    }

    fn is_hdr(self) -> bool {
        [HLG, PQ].contains(&self.colour)
    }

    fn file(self) -> Vec<u8> {
        let (folder, mut raw) = (tempfile::tempdir().unwrap(), Vec::new());
        for slide in SLIDES {
            for (plane, (slide, mark)) in
                encoded(slide, self.colour).into_iter().zip(encoded(MARK, self.colour)).enumerate()
            {
                let [width, height] = [WIDTH, HEIGHT].map(|side| if plane == 0 { side } else { side / 2 });
                for at in 0..width * height {
                    let value = if at % width < width / 2 && at / width < height / 2 { mark } else { slide };
                    if self.is_hdr() { raw.extend(value.to_le_bytes()) } else { raw.push(((value + 2) / 4) as u8) }
                }
            }
        }
        std::fs::write(folder.path().join("raw"), raw).unwrap();
        let Self { colour: [matrix, primaries, transfer, range], timing, container, .. } = self;
        let sound = ["-f lavfi -i sine=d=1", "-f lavfi -i sine=d=1,adelay=2000"][..self.tracks].join(" ");
        let maps = ["-map 1", "-map 2"][..self.tracks].join(" ");
        let (format, pixel) =
            (if self.is_hdr() { "yuv420p10le" } else { "yuv420p" }, if self.wide_pixels { "4/3" } else { "1" });
        let tags =
            format!("-colorspace {matrix} -color_primaries {primaries} -color_trc {transfer} -color_range {range}");
        let arguments = format!(
            "-f rawvideo -pix_fmt {format} -s {WIDTH}x{HEIGHT} -framerate 1 {tags} -i raw {sound} -map 0 {maps} \
             -vf fps=120,{timing},setsar={pixel} -fps_mode vfr -c:v libx264 -crf 10 -force_key_frames 1,2 {tags} -c:a aac {container} video"
        );
        ffmpeg(folder.path(), &arguments);
        let mut bytes = std::fs::read(folder.path().join("video")).unwrap();
        // no option for this works in all versions of ffmpeg
        if self.turns > 0 {
            let (cos, sin): (i32, i32) = [(1, 0), (0, 1), (-1, 0), (0, -1)][self.turns];
            let at = bytes.windows(4).position(|kind| kind == b"tkhd").unwrap() + 44;
            bytes[at..at + 20]
                .copy_from_slice([cos, sin, 0, -sin, cos].map(|value| (value << 16).to_be_bytes()).as_flattened());
        }
        bytes
    }

    fn size(self) -> (u32, u32) {
        let width = if self.wide_pixels { WIDTH * 4 / 3 } else { WIDTH };
        if self.turns % 2 == 1 { (HEIGHT, width) } else { (width, HEIGHT) }
    }

    fn assert_picture(self, what: &str, rgb: &[u8], at_ms: u32) {
        let (width, height) = self.size();
        for (quarter, (x, y)) in [(1, 1), (3, 1), (3, 3), (1, 3)].into_iter().enumerate() {
            let seen = rgb.as_chunks::<3>().0[(height * y / 4 * width + width * x / 4) as usize];
            let expected = if quarter == self.turns { MARK } else { SLIDES[at_ms as usize / 1_000] };
            let is_close = seen.into_iter().zip(expected).all(|(seen, expected)| seen.abs_diff(expected) <= 8);
            assert!(is_close, "{what} at {at_ms} ms: {seen:?}, not {expected:?}, in {self:?}");
        }
    }

    /// Checks every frame and every tenth of a second of sound, except where the slide changes.
    fn assert_video(self, what: &str, base64: &str, start_ms: u32) {
        let (folder, (width, height)) = (tempfile::tempdir().unwrap(), self.size());
        std::fs::write(folder.path().join("video"), BASE64.decode(base64).unwrap()).unwrap();
        let sound = if self.tracks > 0 { "-ac 1 -ar 8000 -f s16le sound" } else { "" };
        let picture =
            "-vf scale=in_color_matrix=bt709:flags=accurate_rnd+full_chroma_int -pix_fmt rgb24 -fps_mode passthrough";
        let log = ffmpeg(folder.path(), &format!("-i video {picture} -f rawvideo frames {sound}"));
        let stream = log.lines().find(|line| line.contains("Video: ")).unwrap();
        for expected in ["yuv420p(tv, bt709,", &format!(" {width}x{height}"), "SAR 1:1"] {
            assert!(stream.contains(expected), "{what}: {stream} of {self:?}");
        }
        assert_eq!(log.contains("Audio: "), self.tracks > 0, "{what} of {self:?}");
        let rate: f64 = stream.split(", ").find_map(|part| part.strip_suffix(" fps")).unwrap().parse().unwrap();
        assert!(
            (23.0..=60.0).contains(&rate) && (self.timing != STEADY || rate == 25.0),
            "{what}: {stream} of {self:?}"
        );
        let time = |index: usize, rate: f64| start_ms + (index as f64 * 1_000.0 / rate) as u32;
        let is_clear = |at_ms: u32| at_ms < 3_000 && (90..910).contains(&(at_ms % 1_000));
        let frames = std::fs::read(folder.path().join("frames")).unwrap();
        let frames = frames.chunks((width * height * 3) as usize);
        assert!(time(frames.len(), rate).abs_diff(3_000) < 100, "{what}: {} frames of {self:?}", frames.len());
        for (index, frame) in frames.enumerate().filter(|(index, _)| is_clear(time(*index, rate))) {
            self.assert_picture(what, frame, time(index, rate));
        }
        let Ok(sound) = std::fs::read(folder.path().join("sound")) else { return };
        assert!(
            time(sound.len(), 16_000.0).abs_diff(3_000) < 120,
            "{what}: {} bytes of sound of {self:?}",
            sound.len()
        );
        for (index, samples) in sound.as_chunks::<2>().0.as_chunks::<800>().0.iter().enumerate() {
            let peak = samples[..80].iter().map(|bytes| i16::from_le_bytes(*bytes).unsigned_abs()).max().unwrap();
            let at_ms = time(index, 10.0);
            let expected = if at_ms < 1_000 || at_ms >= 2_000 && self.tracks == 2 { 3_400..6_000 } else { 0..200 };
            assert!(
                index == 0 || !is_clear(at_ms) || expected.contains(&peak),
                "{what} at {at_ms} ms: {peak} in {self:?}"
            );
        }
    }

    fn check(self, laptop: &Inside) {
        let added = brought(laptop, "slides", &self.file());
        let (media, duration_ms) = (&added["id"], added["video"]["duration_ms"].as_u64().unwrap());
        assert_eq!(json!([added["width"], added["height"]]), json!(self.size()), "{self:?}");
        assert!(duration_ms.abs_diff(3_000) < 100, "{duration_ms} ms of {self:?}");
        let expected = [self.is_hdr().then_some("hdr_converted"), (self.tracks == 2).then_some("tracks_mixed")];
        for (command, request, start_ms) in [
            ("edit_video", json!({ "media": media, "start_ms": self.start_ms }), self.start_ms),
            ("encode_video", json!({ "media": media, "room": { "rate": 60_000 } }), 0),
        ] {
            let made = ask(laptop, command, request);
            assert_eq!(warnings(&made), Vec::from_iter(expected.into_iter().flatten()), "{made} of {self:?}");
            let video = ask(laptop, "read_video", json!({ "media": made["media"]["id"] }));
            self.assert_video(command, video["data"].as_str().unwrap(), start_ms);
        }
        let preview = ask(laptop, "get_video_preview", json!({ "media": media }));
        self.assert_video("preview", preview.as_str().unwrap().split_once(',').unwrap().1, 0);
        let cover = ask(laptop, "save_video_frame", json!({ "media": media, "at_ms": self.start_ms }));
        let cover = ask(laptop, "get_image", json!({ "media": cover["media"]["id"], "size": "full" }));
        let cover =
            image::load_from_memory(&BASE64.decode(cover["data"].as_str().unwrap()).unwrap()).unwrap().to_rgb8();
        assert_eq!(cover.dimensions(), self.size(), "{self:?}");
        self.assert_picture("cover", &cover, self.start_ms);
    }
}

fn warnings(reply: &Value) -> Vec<&str> {
    reply["warnings"].as_array().unwrap().iter().map(|warning| warning["kind"].as_str().unwrap()).collect()
}

#[test]
#[ignore = "full suite"]
fn awkward_videos_keep_their_frames_colours_length_and_sound() {
    let (_folder, _, _, laptop) = ada::start();
    let first =
        Source { colour: HLG, timing: PAUSES, container: MOV, wide_pixels: true, turns: 1, tracks: 1, start_ms: 1_600 };
    first.check(&laptop);
    Source { colour: SD, timing: BURST, container: LATE_MKV, turns: 0, tracks: 2, start_ms: 450, ..first }
        .check(&laptop);
    let fragments = brought(
        &laptop,
        "fragments",
        &Source { colour: HD, timing: STEADY, container: FRAGMENTS, tracks: 0, ..first }.file(),
    );
    assert_eq!(fragments["video"]["duration_ms"], 3_000);
}

#[test]
#[ignore = "full suite"]
fn seeded_videos_keep_their_frames_colours_length_and_sound() {
    let (_folder, _, _, laptop) = ada::start();
    for seed in 0..24 {
        if seed == 16 {
            ask(&laptop, "create_vault", json!({ "protection": { "protection": "keyring" } }));
            ask(&laptop, "encrypt_workspace", json!({}));
        }
        Source::random(seed).check(&laptop);
    }
}

#[test]
#[ignore = "full suite"]
fn a_second_language_and_damage_are_reported() {
    let (_folder, _, _, laptop) = ada::start();
    let container = "-metadata:s:a:0 language=eng -metadata:s:a:1 language=deu -f mp4";
    let dubbed = Source { colour: HD, container, tracks: 2, ..Source::random(0) }.file();
    let mut damaged = film::BREAD.to_vec();
    let middle = damaged.len() / 2;
    damaged[middle..middle + 1_000].fill(0xff);
    for (file, expected) in [(dubbed, "tracks_dropped"), (damaged, "damaged")] {
        let edit = json!({ "media": brought(&laptop, expected, &file)["id"] });
        assert_eq!(warnings(&ask(&laptop, "edit_video", edit)), [expected]);
    }
}

#[test]
#[ignore = "full suite"]
fn a_clip_of_many_parts_does_not_drift() {
    let (folder, _, _, laptop) = ada::start();
    let slides = "color=black:s=16x16:d=60,drawbox=c=white:t=fill:enable='gte(t,57.5)'";
    ffmpeg(folder.path(), &format!("-f lavfi -i {slides} -f lavfi -i sine=d=60:r=8000 long.mp4"));
    let media = brought(&laptop, "long", &std::fs::read(folder.path().join("long.mp4")).unwrap())["id"].take();
    // with its padding, each part lasts 625 ms, which is no whole number of frames
    let sentence = |at: u32| json!({ "start_ms": at * 1_000 + 200, "end_ms": at * 1_000 + 425, "text": "Rye" });
    ask(&laptop, "save_subtitles", json!({ "media": media, "sentences": Vec::from_iter((0..60).map(sentence)) }));
    let made = ask(&laptop, "edit_video", json!({ "media": media, "sentences": Vec::from_iter((0..60).step_by(2)) }));
    let clip = ask(&laptop, "read_video", json!({ "media": made["media"]["id"] }));
    std::fs::write(folder.path().join("clip"), BASE64.decode(clip["data"].as_str().unwrap()).unwrap()).unwrap();
    ffmpeg(folder.path(), "-i clip -pix_fmt gray -f rawvideo frames");
    let frames = std::fs::read(folder.path().join("frames")).unwrap();
    assert_eq!(frames.chunks(16 * 16).position(|frame| frame[0] > 128), Some(29 * 625 / 40));
}

#[test]
fn an_unsupported_video_is_not_taken_for_an_image() {
    let (_folder, _, _, laptop) = ada::start();
    let camcorder = [&[0, 0, 0, 0, 0x47][..], &[0; 187]].concat().repeat(5);
    for file in [&b"RIFF\0\0\0\0AVI LIST"[..], &camcorder] {
        let refused = laptop.call("read_media", json!({ "name": "clip", "data": BASE64.encode(file) })).unwrap_err();
        assert!(refused.message.starts_with("This type of video"), "{refused:?}");
    }
}
