//! Reels from a real ffmpeg, as a network and a viewer get them.

mod judder;
mod reading;

use std::path::Path;
use std::process::Command;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use domain::looks::Look;
use domain::media::Media;
use domain::network::Network;
use domain::text::{ImageFacts, NetworkRules, PartText, check};
use serde_json::{Value, json};
use tempfile::TempDir;
use testkit::inside::Inside;
use testkit::{film, picture, until};

use crate::ada::{self, LONG, ask};
use crate::media::films::brought;

const SAMPLES_PER_MS: usize = 48;
/// ffmpeg's `sine` has a peak of 4,096.
const LOUD: u16 = 1_500;
const QUIET: u16 = 150;
/// Pixels. See [`judder::of`].
const JUDDER_MAX: f64 = 0.25;
const LINES: [&str; 3] = ["Why our rye takes two days", "The starter is fed at dawn", "Every loaf is shaped by hand"];

/// Returns its output.
fn ffmpeg(folder: &Path, arguments: &str) -> Vec<u8> {
    let output = Command::new("ffmpeg").current_dir(folder).args(arguments.split_whitespace()).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    output.stdout
}

fn generated(name: &str, arguments: &str) -> Vec<u8> {
    let folder = tempfile::tempdir().unwrap();
    ffmpeg(folder.path(), &format!("{arguments} {name}"));
    std::fs::read(folder.path().join(name)).unwrap()
}

fn add_photo(laptop: &Inside, photo: &image::DynamicImage) -> Value {
    ada::import(laptop, "photo.jpg", &picture::camera_jpeg(photo, None)).unwrap()["id"].take()
}

/// An upright, a wide and a square photo, each with a line.
pub fn photo_scenes(laptop: &Inside) -> Vec<Value> {
    let scene = |((width, height), line): ((u32, u32), &str)| json!({ "media": add_photo(laptop, &picture::scene(width, height, width.into())), "line": line });
    [(600, 800), (900, 600), (700, 700)].into_iter().zip(LINES).map(scene).collect()
}

pub fn import_sound(laptop: &Inside, name: &str, file: &[u8]) -> Value {
    ask(laptop, "import_sound", json!({ "name": name, "data": BASE64.encode(file) }))["media"].take()
}

/// A stored video, copied to `video.mp4` in a folder.
pub struct Played {
    id: Value,
    folder: TempDir,
}

impl Played {
    pub fn reel(laptop: &Inside, request: Value) -> Self {
        let mut render = ask(laptop, "make_reel", request);
        assert_eq!(render["state"]["is"], "done", "{render}");
        Self::video(laptop, render["state"]["video"].take())
    }

    fn video(laptop: &Inside, id: Value) -> Self {
        let mut bytes = Vec::new();
        loop {
            let chunk = ask(laptop, "read_video", json!({ "media": id, "offset": bytes.len() }));
            bytes.extend(BASE64.decode(chunk["data"].as_str().unwrap()).unwrap());
            if chunk["next"].is_null() {
                break;
            }
        }
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("video.mp4"), bytes).unwrap();
        Self { id, folder }
    }

    fn decode(&self, options: &str) -> Vec<u8> {
        ffmpeg(self.folder.path(), &format!("-i video.mp4 {options}"))
    }

    /// The peak of each millisecond.
    fn levels(&self) -> Vec<u16> {
        let sound = self.decode("-ac 1 -f s16le -");
        let peak = |samples: &[[u8; 2]]| samples.iter().map(|bytes| i16::from_le_bytes(*bytes).unsigned_abs()).max();
        sound.as_chunks::<2>().0.chunks(SAMPLES_PER_MS).filter_map(peak).collect()
    }

    pub fn loud_ms(&self) -> usize {
        self.levels().into_iter().filter(|level| *level > LOUD).count()
    }

    fn assert_networks_take_it(&self, laptop: &Inside) {
        let media = ask(laptop, "get_media", json!({ "media": self.id }))["media"].take();
        let media: Media = serde_json::from_value(media).unwrap();
        assert_eq!((media.width, media.height, media.video.unwrap().rate), (1_080, 1_920, 30_000));
        let options = json!({ "facebook": { "reel": "yes" }, "instagram": { "placement": "reel_only" } });
        let options = serde_json::from_value(options).unwrap();
        let part = PartText { text: "Fresh rye", images: &[ImageFacts::of(&media, "Loaves")], ..PartText::default() };
        for network in [Network::Instagram, Network::Facebook, Network::TikTok, Network::YouTube, Network::Bluesky] {
            let rules = NetworkRules::Api { network, premium: false };
            assert_eq!([check(rules, part), check(rules.placed(&options), part)].concat(), []);
        }
        // Instagram also asks for what Sendoff's rules can't see
        let file = std::fs::read(self.folder.path().join("video.mp4")).unwrap();
        let place = |name: &[u8]| file.windows(4).position(|window| window == name).unwrap_or(usize::MAX);
        assert!(place(b"moov") < place(b"mdat"), "the index comes first");
        assert!(place(b"elst") > place(b"mdat"), "it has no edit list");
        let log = Command::new("ffmpeg").current_dir(&self.folder).args(["-i", "video.mp4"]).output().unwrap().stderr;
        let log = String::from_utf8_lossy(&log);
        for expected in
            ["yuv420p(tv, bt709, progressive)", "SAR 1:1", "aac (LC)", "48000 Hz, stereo", "start: 0.000000"]
        {
            assert!(log.contains(expected), "no {expected} in {log}");
        }
    }
}

#[test]
#[ignore = "full suite"]
fn the_networks_take_a_reel_and_its_clip_is_in_sync() {
    let (_folder, _, _, laptop) = ada::start();
    // from 1.5 s on it is green and has a tone
    let slides = "color=blue:s=720x1280:r=30:d=3,drawbox=c=lime:t=fill:enable='gte(n,45)'";
    let clip = generated(
        "clip.mp4",
        &format!("-f lavfi -i {slides} -f lavfi -i sine=1000:d=1.5,adelay=1500 -preset ultrafast"),
    );
    let grey = json!({ "media": add_photo(&laptop, &judder::waves(300, 400)) });
    let trimmed = json!({ "media": brought(&laptop, "clip.mp4", &clip)["id"], "start_ms": 700, "end_ms": 2_000 });
    let reel = Played::reel(&laptop, json!({ "script": { "scenes": [grey, trimmed, grey] } }));
    reel.assert_networks_take_it(&laptop);

    let frames = reel.decode("-vf scale=9:16:flags=neighbor -pix_fmt rgb24 -f rawvideo -");
    let first_ms = |channel: usize| {
        let has_colour = |pixel: &&[u8]| pixel[channel] > 150 && pixel.iter().filter(|part| **part < 50).count() == 2;
        frames.chunks(9 * 16 * 3).position(|frame| frame.chunks(3).filter(has_colour).count() > 20).unwrap() * 100 / 3
    };
    let [green_ms, blue_ms] = [1, 2].map(first_ms);
    assert_eq!(green_ms - blue_ms, 800, "the clip starts where it was trimmed");
    let levels = reel.levels();
    let tone_ms = levels.iter().position(|level| *level > LOUD).unwrap();
    assert!(tone_ms.abs_diff(green_ms) <= 5, "the tone starts at {tone_ms} ms, the colour at {green_ms} ms");
    assert!(reel.loud_ms().abs_diff(500) <= 20, "the clip ends where it was trimmed");
    assert!(levels[..tone_ms - 50].iter().chain(&levels[tone_ms + 550..]).all(|level| *level < QUIET));
    assert!(levels.len().abs_diff(frames.len() / (9 * 16 * 3) * 100 / 3) < 30, "both tracks end together");
}

#[test]
fn a_sound_file_stays_out_of_the_library_and_other_files_are_refused() {
    let (folder, _, _, laptop) = ada::start();
    let tone = generated("tone.wav", "-f lavfi -i sine=1000:d=0.5");
    let [first, again] = [0, 1].map(|_| import_sound(&laptop, "tone.wav", &tone));
    assert_eq!((&first["id"], &first["name"]), (&again["id"], &json!("tone.wav")));
    assert_eq!(ask(&laptop, "list_media", json!({}))["total"], 0);
    for file in [&b""[..], b"Not a sound", &picture::png(8, 8, 1), film::TURNED, &tone[..44]] {
        let refused = laptop.call("import_sound", json!({ "name": "a.mp3", "data": BASE64.encode(file) })).unwrap_err();
        assert_eq!(refused.answer["path"], "reel.sound", "{refused:?}");
    }
    assert!(is_nothing_staged(folder.path()));
}

pub fn is_nothing_staged(folder: &Path) -> bool {
    std::fs::read_dir(folder.join("profile/media/incoming")).unwrap().next().is_none()
}

#[test]
#[ignore = "full suite"]
fn a_sound_file_of_each_type_is_read_and_a_short_one_repeats_and_fades() {
    let (folder, ground, clock, laptop) = ada::start();
    let mut sound = Value::Null;
    for name in ["a.mp3", "a.m4a", "a.ogg", "a.opus", "a.flac", "a.wav"] {
        let codec = if name == "a.ogg" { "-c:a vorbis -strict -2" } else { "" };
        let file = generated(name, &format!("-f lavfi -i sine=1000:d=2 -ac 2 {codec}"));
        sound = import_sound(&laptop, name, &file)["id"].take();
        assert!(Played::video(&laptop, sound.clone()).loud_ms().abs_diff(2_000) < 60, "{name}");
    }
    assert!(Played::video(&laptop, import_sound(&laptop, "a.webm", film::WEB)["id"].take()).loud_ms() > 900);
    laptop.end();
    let laptop = Inside::start(folder.path(), &ground, &clock).unwrap();
    let script = json!({ "scenes": photo_scenes(&laptop), "sound": { "file": sound } });
    let levels = Played::reel(&laptop, json!({ "script": script })).levels();
    let peaks: Vec<u16> = levels.rchunks_exact(100).map(|tenth| *tenth.iter().max().unwrap()).collect();
    let (fading, full) = peaks.split_at(15);
    assert!(full.len() > 40 && full.iter().all(|peak| *peak > LOUD), "{peaks:?}");
    assert!(fading.is_sorted() && fading[0] < fading[14] / 10, "{peaks:?}");
}

#[test]
#[ignore = "full suite"]
fn tesseract_reads_each_line_in_every_look() {
    if Command::new("tesseract").arg("--version").output().is_err() {
        return suite::missing("tesseract");
    }
    let (_folder, _, _, laptop) = ada::start();
    let closing = ["Order yours by Friday", "Open daily from seven"];
    let script = json!({ "scenes": photo_scenes(&laptop), "closing": { "line": closing[0], "detail": closing[1] } });
    let mut failures = Vec::new();
    for look in Look::ALL {
        let reel = Played::reel(&laptop, json!({ "script": script, "look": look }));
        reel.assert_networks_take_it(&laptop);
        // from the middle of each second, at the size of a small phone
        reel.decode("-vf select='eq(mod(n,30),15)',scale=540:960 -fps_mode vfr -start_number 0 %d.png");
        let frames = (0..).map(|second| reel.folder.path().join(format!("{second}.png")));
        let has_all = |read: &str, line: &str| line.to_lowercase().split(' ').all(|word| read.contains(word));
        let mut seconds: Vec<String> = Vec::new();
        for frame in frames.take_while(|frame| frame.exists()) {
            seconds.push(reading::text_in(&frame));
            if closing.iter().all(|line| seconds.iter().any(|read| has_all(read, line))) {
                break;
            }
        }
        let first = |line: &&str| seconds.iter().position(|read| has_all(read, line));
        let firsts: Vec<Option<usize>> = LINES.iter().chain(&closing).map(first).collect();
        // a line that was never read sorts first
        if firsts[0] != Some(0) || !firsts.is_sorted() {
            failures.push(format!("{look:?}: {firsts:?} in {seconds:#?}, frames in {}", reel.folder.keep().display()));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
#[ignore = "full suite"]
fn photos_move_evenly_where_zoompan_judders() {
    let (_folder, _, _, laptop) = ada::start();
    let sampled = "-ss 0.7 -frames:v 45 -pix_fmt gray -f rawvideo -";
    for (width, height) in [(1_500, 2_000), (2_000, 1_300)] {
        let scene = json!({ "media": add_photo(&laptop, &judder::waves(width, height)), "line": LINES.join(". ") });
        let others = photo_scenes(&laptop);
        let reel = Played::reel(&laptop, json!({ "script": { "scenes": [scene, others[1], others[2]] } }));
        let ours = judder::of(&reel.decode(sampled));
        println!("{width} x {height}: {ours:.3} pixels");
        assert!(ours < JUDDER_MAX, "{ours} pixels for {width} x {height}");
    }
    let folder = tempfile::tempdir().unwrap();
    judder::waves(1_350, 2_400).save(folder.path().join("waves.png")).unwrap();
    let zoom = "zoompan=z=1+on/1200:x=(iw-iw/zoom)/2:y=(ih-ih/zoom)/2:d=90:s=1080x1920:fps=30";
    let theirs = judder::of(&ffmpeg(folder.path(), &format!("-i waves.png -vf {zoom} {sampled}")));
    println!("zoompan: {theirs:.3} pixels");
    assert!(theirs > 2.0 * JUDDER_MAX, "the measure misses zoompan's judder: {theirs} pixels");
}

#[test]
#[ignore = "full suite"]
fn an_edited_reel_keeps_its_lines_and_tells_whether_its_subtitles_are_burned_in() {
    let (_folder, _, _, laptop) = ada::start();
    let reel = Played::reel(&laptop, json!({ "script": { "scenes": photo_scenes(&laptop) } })).id;
    let spoken = json!([{ "start_ms": 0, "end_ms": 500, "text": "Good morning" }]);
    ask(&laptop, "save_subtitles", json!({ "media": reel, "sentences": spoken }));
    for burn in [false, true] {
        let edit = json!({ "media": reel, "end_ms": 600, "burn_subtitles": burn });
        let edited = ask(&laptop, "edit_video", edit)["media"]["id"].take();
        let subtitles = ask(&laptop, "get_subtitles", json!({ "media": edited }));
        assert_eq!(subtitles, json!({ "sentences": spoken, "burned_in": burn }));
        let texts = ask(&laptop, "get_file_texts", json!({ "media": [edited] })).to_string();
        assert!(LINES.iter().all(|line| texts.contains(line)), "{texts}");
    }
}

#[test]
#[ignore = "full suite"]
fn a_cancelled_render_leaves_no_file() {
    let (folder, _, _, laptop) = ada::start();
    let scenes = [photo_scenes(&laptop), photo_scenes(&laptop)].concat();
    let library = ask(&laptop, "list_media", json!({}));
    let render = ask(&laptop, "make_reel", json!({ "script": { "scenes": scenes }, "background": true }));
    let state = || ask(&laptop, "list_reel_renders", json!({}))[0]["state"].take();
    until("frames are being encoded", LONG, || state()["percent"].as_u64().filter(|percent| *percent > 0));
    assert!(!is_nothing_staged(folder.path()));
    ask(&laptop, "cancel_reel", json!({ "render": render["id"] }));
    until("its file is gone", LONG, || is_nothing_staged(folder.path()).then_some(()));
    until("it has ended", LONG, || (state()["is"] != "rendering").then_some(()));
    assert_eq!(ask(&laptop, "list_media", json!({})), library);
}
