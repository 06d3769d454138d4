//! Trimming, cropping and subtitling with the real ffmpeg. ffprobe and the pictures themselves judge the result.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::Ordering;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde_json::{Value, json};
use testkit::inside::Inside;
use testkit::{HandClock, TeamServer, film, until};

use crate::ada::{self, LONG, ask};
use crate::media::films::{brought, with_film};
use crate::teams::bakery;

/// A second each of red, green and blue. The right third is white.
const COLOURS: &str = "-f lavfi -i color=red:s=192x108:d=1[r];color=lime:s=192x108:d=1[g];color=blue:s=192x108:d=1[b];\
    [r][g][b]concat=3,drawbox=x=128:c=white:t=fill";

/// `arguments` are separated by spaces.
pub(super) fn run(program: &str, arguments: &str, file: &Path) -> Vec<u8> {
    let arguments = arguments.split(' ').map(|argument| if argument == "FILE" { file } else { Path::new(argument) });
    let output = Command::new(program).args(["-v", "error"]).args(arguments).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    output.stdout
}

pub(super) fn make(laptop: &Inside, name: &str, arguments: &str) -> Value {
    let folder = tempfile::tempdir().unwrap();
    run("ffmpeg", &format!("{arguments} FILE"), &folder.path().join(name));
    brought(laptop, name, &std::fs::read(folder.path().join(name)).unwrap())["id"].take()
}

/// A video as a network would get it.
pub(super) struct Output {
    id: Value,
    pub file: tempfile::NamedTempFile,
    streams: Value,
}

impl Output {
    pub fn of(laptop: &Inside, edit: Value) -> Self {
        let (id, file) =
            (ask(laptop, "edit_video", edit)["media"]["id"].take(), tempfile::NamedTempFile::new().unwrap());
        let chunk = ask(laptop, "read_video", json!({ "media": id }));
        std::fs::write(&file, BASE64.decode(chunk["data"].as_str().unwrap()).unwrap()).unwrap();
        let mut probe: Value =
            serde_json::from_slice(&run("ffprobe", "-show_streams -of json FILE", file.path())).unwrap();
        Self { id, file, streams: probe["streams"].take() }
    }

    fn size(&self) -> (u64, u64) {
        (self.streams[0]["width"].as_u64().unwrap(), self.streams[0]["height"].as_u64().unwrap())
    }

    fn assert_lasts(&self, seconds: f64, streams: usize) {
        let all = self.streams.as_array().unwrap();
        let lengths: Vec<f64> =
            all.iter().map(|stream| stream["duration"].as_str().unwrap().parse().unwrap()).collect();
        assert!(lengths.len() == streams && lengths.iter().all(|length| (length - seconds).abs() < 0.1), "{lengths:?}");
    }

    /// Each pixel's red, green and blue: on or off.
    fn pixels(&self, second: f64) -> Vec<[bool; 3]> {
        let rgb =
            run("ffmpeg", &format!("-ss {second} -i FILE -frames:v 1 -f rawvideo -pix_fmt rgb24 -"), self.file.path());
        rgb.as_chunks::<3>().0.iter().map(|pixel| pixel.map(|value| value > 160)).collect()
    }

    /// The first and last rows with white in them, and the number of white pixels.
    fn text(&self, second: f64) -> (u64, u64, usize) {
        let white = (0..).zip(self.pixels(second)).filter(|(_, pixel)| *pixel == [true; 3]);
        let rows: Vec<u64> = white.map(|(index, _): (u64, _)| index / self.size().0).collect();
        (rows.first().copied().unwrap_or(0), rows.last().copied().unwrap_or(0), rows.len())
    }
}

fn sentences(laptop: &Inside, media: &Value) -> Vec<(u64, u64, String)> {
    let stored = ask(laptop, "get_subtitles", json!({ "media": media }));
    let read = |one: &Value| {
        (one["start_ms"].as_u64().unwrap(), one["end_ms"].as_u64().unwrap(), one["text"].as_str().unwrap().to_owned())
    };
    stored["sentences"].as_array().unwrap().iter().map(read).collect()
}

fn problem(laptop: &Inside, command: &str, body: Value) -> String {
    laptop.call(command, body).unwrap_err().message
}

#[test]
fn chosen_sentences_become_a_vertical_clip_with_their_subtitles_as_plain_text() {
    // on Windows a name can't have a colon or a backslash, but every path has both
    let name = if cfg!(windows) { "it's a [b],c" } else { r"it's a: [b],\c" };
    let (folder, ground, clock) =
        (tempfile::Builder::new().prefix(name).tempdir().unwrap(), Default::default(), HandClock::real().into());
    let laptop = Inside::start(folder.path(), &ground, &clock).unwrap();
    let media = make(&laptop, "talk.mp4", &format!("{COLOURS} -f lavfi -i sine=d=3"));
    let markup = r"{\an8}<h1>\N';[v]%{n}";
    let srt = format!(
        "\u{feff}1\r\n00:00:00,200 --> 00:00:00,800\r\n<i>Rot</i>\r\n\r\n2\r\n00:00:01,200 --> 00:00:01,800\r\nGrün\r\n\r\n\
         3\r\n00:00:02,200 --> 00:00:02,800\r\n{markup}\r\n"
    );
    let utf16: Vec<u8> = srt.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let base =
        ask(&laptop, "import_subtitles", json!({ "media": media, "data": BASE64.encode(utf16) }))["sentences"].take();
    // corrections from the same start are all kept
    for (index, text) in [(0, " Red "), (1, "Green"), (2, markup)] {
        let mut corrected = base.clone();
        corrected[index]["text"] = text.into();
        ask(&laptop, "save_subtitles", json!({ "media": media, "sentences": corrected, "base": base }));
    }
    laptop.end();
    let laptop = Inside::start(folder.path(), &ground, &clock).unwrap();
    let expected = [(200, 800, "Red".into()), (1_200, 1_800, "Green".into()), (2_200, 2_800, markup.into())];
    assert_eq!(sentences(&laptop, &media), expected);

    let edit = json!({ "media": media, "sentences": [2, 0], "shape": "9:16", "position": 0, "burn_subtitles": true });
    let clip = Output::of(&laptop, edit);
    assert_eq!(clip.size(), (360, 640));
    clip.assert_lasts(2.0, 2);
    assert_eq!([0.9, 1.1].map(|second| clip.pixels(second)[0]), [[true, false, false], [false, false, true]]);
    let [between, red, marked] = [1.0, 0.5, 1.5].map(|second| clip.text(second));
    assert_eq!(between.2, 0);
    // as markup it would be at the top, on two lines, or shorter
    for (top, bottom, _) in [red, marked] {
        assert!(top > 380 && bottom < 640 * 65 / 100, "{top} to {bottom}");
    }
    assert!(red.2 > 50 && marked.2 > 3 * red.2, "{red:?} {marked:?}");
    assert_eq!(sentences(&laptop, &clip.id), [(200, 800, "Red".into()), (1_200, 1_800, markup.into())]);
    assert_eq!(ask(&laptop, "get_subtitles", json!({ "media": clip.id }))["burned_in"], true);
    assert_eq!(sentences(&laptop, &media), expected, "the original is as it was");

    let file = ask(&laptop, "save_caption_file", json!({ "media": clip.id }))["media"].take();
    let srt = format!("1\n00:00:00,200 --> 00:00:00,800\nRed\n\n2\n00:00:01,200 --> 00:00:01,800\n{markup}\n\n");
    assert_eq!(
        (&file["name"], &file["id"]),
        (&json!("talk-edit.srt"), &json!(domain::id::MediaId::of(srt.as_bytes())))
    );

    let right = Output::of(
        &laptop,
        json!({ "media": media, "start_ms": 1_000, "end_ms": 1_400, "shape": "9:16", "position": 100 }),
    );
    right.assert_lasts(0.4, 2);
    assert!(right.pixels(0.2).iter().all(|pixel| *pixel == [true; 3]));
}

#[test]
#[ignore = "full suite"]
fn rotated_silent_odd_sized_and_hdr_videos_are_edited() {
    let (_folder, _, _, laptop) = ada::start();
    let turned = brought(&laptop, "turned.mov", film::TURNED)["id"].take();
    let upright = Output::of(&laptop, json!({ "media": turned, "end_ms": 400 }));
    assert_eq!((upright.size(), upright.streams[0].get("side_data_list")), ((180, 320), None));
    upright.assert_lasts(0.4, 1);
    assert_eq!(Output::of(&laptop, json!({ "media": turned, "end_ms": 200, "shape": "4:5" })).size(), (360, 450));

    let hlg = "-pix_fmt yuv420p10le -color_trc arib-std-b67 -color_primaries bt2020 -colorspace bt2020nc";
    let hdr = make(&laptop, "hdr.webm", &format!("-f lavfi -i testsrc=s=161x91:d=0.5:r=10 {hlg}"));
    let edited = ask(&laptop, "edit_video", json!({ "media": hdr }));
    let sdr = Output::of(&laptop, json!({ "media": hdr }));
    assert_eq!((sdr.size(), &sdr.streams[0]["color_transfer"]), ((160, 90), &json!("bt709")));
    ask(&laptop, "undo", json!({ "undo": edited["undo"] }));
    assert_eq!(ask(&laptop, "list_media", json!({ "filter": { "text": "hdr" } }))["found"], 1);
}

#[test]
#[ignore = "full suite"]
fn what_is_missing_is_named_with_what_to_do() {
    let (_folder, ground, _, laptop) = ada::start();
    let mute = brought(&laptop, "mute.mov", film::TURNED)["id"].take();
    let silent = make(&laptop, "silent.mp4", &format!("{COLOURS} -f lavfi -i anoisesrc=a=0.002:d=3"));
    let loud = make(&laptop, "loud.mp4", &format!("{COLOURS} -f lavfi -i sine=d=1,apad=whole_dur=3"));
    let transcribe = |media: &Value| problem(&laptop, "transcribe_video", json!({ "media": media }));
    assert!(transcribe(&mute).starts_with("This video has no sound. Import"));
    assert!(transcribe(&silent).starts_with("No speech was found in this video. Import"));
    let programs = tempfile::tempdir().unwrap();
    let whisper = programs.path().join("whisper-cli");
    if ask(&laptop, "get_video_tools", json!({}))["whisper_cli"].is_null() {
        assert!(transcribe(&loud).starts_with("Transcribing needs whisper.cpp. Install"));
    }
    std::fs::write(&whisper, "").unwrap();
    ask(&laptop, "change_video_tools", json!({ "whisper_cli": whisper }));
    assert!(transcribe(&loud).starts_with("Transcribing needs the speech model. Download"));
    assert!(
        problem(&laptop, "change_video_tools", json!({ "model_file": whisper })).contains("isn’t a whisper.cpp model")
    );
    assert!(problem(&laptop, "change_video_tools", json!({ "whisper_cli": "/bin/sh" })).contains("named whisper-cli"));

    for (mut edit, expected) in [
        (json!({ "start_ms": 2_900 }), "Nothing would be left"),
        (json!({ "burn_subtitles": true }), "no subtitles yet"),
        (json!({ "sentences": [0] }), "no subtitles yet"),
    ] {
        edit["media"] = loud.clone();
        assert!(problem(&laptop, "edit_video", edit).contains(expected), "{expected}");
    }
    let broken = json!({ "media": loud, "data": BASE64.encode("1\n00:00:02,000 --> 00:00:01,000\nBackwards") });
    assert!(problem(&laptop, "import_subtitles", broken).contains("check its times"));
    ground.programs.none.store(true, Ordering::Relaxed);
    assert!(problem(&laptop, "edit_video", json!({ "media": loud })).contains("needs ffmpeg. Install"));
}

#[test]
#[ignore = "full suite"]
fn subtitles_move_into_a_team_where_a_member_edits_a_video_that_they_never_opened() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let organisation = ada.team()["organisation"].clone();
    ask(&ada, "open_team", json!({ "organisation": null }));
    let video = brought(&ada, "oven.mp4", film::BREAD);
    let (media, typed) = (&video["id"], json!([{ "start_ms": 1_000, "end_ms": 1_400, "text": "Rye" }]));
    ask(&ada, "save_subtitles", json!({ "media": media, "sentences": typed }));
    let post = ada::write(&ada, &with_film("Bread at eight.", &video), &[]);
    ask(&ada, "bring_to_team", json!({ "organisation": organisation, "posts": [post], "keep": true }));

    let edit = json!({ "media": media, "sentences": [0] });
    let clip = until("the video reaches Ben", LONG, || ada::Program::call(&ben, "edit_video", edit.clone()).ok());
    let kept = ask(&ben, "get_subtitles", json!({ "media": clip["media"]["id"] }));
    assert_eq!(kept["sentences"], json!([{ "start_ms": 200, "end_ms": 600, "text": "Rye" }]));
}

/// The program and the model that the full suite installs.
fn real_whisper() -> Option<(PathBuf, PathBuf)> {
    let folder = PathBuf::from(std::env::var_os("SENDOFF_WHISPER").unwrap_or_default());
    let found = (folder.join("whisper/bin/whisper-cli"), folder.join("whisper-model/ggml-tiny.bin"));
    if !found.1.is_file() {
        suite::missing("whisper.cpp and its model aren't installed");
        return None;
    }
    Some(found)
}

#[test]
#[ignore = "full suite"]
fn a_real_whisper_model_transcribes_speech_and_two_of_its_sentences_make_a_clip() {
    let Some((program, model)) = real_whisper() else { return };
    let (folder, _, _, laptop) = ada::start();
    ask(&laptop, "change_video_tools", json!({ "whisper_cli": program, "model_file": model }));
    let (speech, video) = (folder.path().join("speech.wav"), folder.path().join("talk.mp4"));
    let text = "Good morning and welcome to our kitchen.<break time='900ms'/> Today we are making fresh bread.\
        <break time='2s'/> The shop opens at seven in the morning.<break time='400ms'/> Thank you for watching.<break time='3s'/>";
    let mut espeak = Command::new("espeak-ng");
    assert!(espeak.args(["-v", "en-us", "-s", "140", "-m", "-w"]).arg(&speech).arg(text).status().unwrap().success());
    let mut ffmpeg = Command::new("ffmpeg");
    ffmpeg.args("-v error -f lavfi -i color=navy:s=320x180:d=14 -i".split(' ')).arg(&speech).arg(&video);
    assert!(ffmpeg.status().unwrap().success());
    let media = brought(&laptop, "talk.mp4", &std::fs::read(&video).unwrap())["id"].take();

    std::thread::scope(|scope| {
        let cancelled = scope.spawn(|| laptop.call("transcribe_video", json!({ "media": media })));
        until("it runs", LONG, || ask(&laptop, "encode_progress", json!({ "media": media }))["percent"].as_u64());
        ask(&laptop, "cancel_encode", json!({ "media": media }));
        assert_eq!(cancelled.join().unwrap().unwrap_err().code, "stopped");
    });
    assert!(
        problem(&laptop, "transcribe_video", json!({ "media": media, "language": "zz" })).contains("this language")
    );
    ask(&laptop, "transcribe_video", json!({ "media": media, "language": "en-GB" }));
    let heard = sentences(&laptop, &media);
    assert_eq!(heard.len(), 4, "{heard:?}");
    for ((.., text), words) in
        heard.iter().zip(["welcome to our kitchen", "making fresh", "the morning", "for watching"])
    {
        assert!(text.contains(words), "{heard:?}");
    }

    let clip =
        Output::of(&laptop, json!({ "media": media, "sentences": [0, 2], "shape": "9:16", "burn_subtitles": true }));
    let kept = sentences(&laptop, &clip.id);
    assert_eq!((clip.size(), &kept[0].2, &kept[1].2), ((360, 640), &heard[0].2, &heard[2].2));
    clip.assert_lasts((kept[1].1 + 200) as f64 / 1_000.0, 2);
    assert!(clip.text(1.0).2 > 300);
    // no word is cut: it is quiet on both sides of the cut and at the end, and loud within each sentence
    let sound = run("ffmpeg", "-i FILE -ac 1 -ar 8000 -f s16le -", clip.file.path());
    let peak = |from: u64, to: u64| {
        let samples = &sound.as_chunks::<2>().0[from as usize * 8..to as usize * 8];
        samples.iter().map(|bytes| i16::from_le_bytes(*bytes).unsigned_abs()).max().unwrap()
    };
    let quiet = [peak(kept[0].1 + 50, kept[1].0 - 50), peak(kept[1].1 + 50, kept[1].1 + 150)];
    let loud = [peak(kept[0].1 - 300, kept[0].1), peak(kept[1].0, kept[1].0 + 300)];
    assert!(
        quiet.iter().all(|peak| *peak < 500) && loud.iter().all(|peak| *peak > 2_000),
        "{quiet:?} {loud:?} {heard:?}"
    );
}
