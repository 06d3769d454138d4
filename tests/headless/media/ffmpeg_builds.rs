//! Choosing an ffmpeg, and working with one that lacks something.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::Ordering;

use serde_json::{Value, json};
use testkit::film;
use testkit::inside::Inside;

use crate::ada::{self, ask};
use crate::media::films::brought;
use crate::media::video_reels::{is_nothing_staged, photo_scenes};

/// A shell writes it: a file that this process had open may still be busy in a child that another test is starting.
fn script(path: PathBuf, line: &str) -> PathBuf {
    let write = r#"printf '#!/bin/sh\n%s\n' "$1" > "$0" && chmod +x "$0""#;
    assert!(Command::new("sh").args(["-c", write]).arg(&path).arg(line).status().unwrap().success());
    path
}

fn choose_without(laptop: &Inside, folder: &Path, names: &str) -> PathBuf {
    std::fs::write(folder.join("without"), include_str!("../../counterparts/ffmpeg/without")).unwrap();
    let path = script(folder.join("ffmpeg"), &format!(r#"exec sh "${{0%/*}}/without" '{names}' ffmpeg "$@""#));
    ask(laptop, "set_ffmpeg", json!({ "path": folder }));
    path
}

#[test]
fn a_chosen_ffmpeg_is_kept_and_what_it_lacks_is_replaced_or_named() {
    let ((folder, ground, clock, laptop), programs) = (ada::start(), tempfile::tempdir().unwrap());
    ground.programs.none.store(true, Ordering::Relaxed);
    let video = json!({ "media": brought(&laptop, "oven.mp4", film::BREAD)["id"] });
    let other = script(programs.path().join("other"), "echo ffmpeg version 9");
    for path in [other, script(programs.path().join("ffmpeg-not"), "true"), "ffmpeg".into()] {
        assert!(laptop.call("set_ffmpeg", json!({ "path": path })).unwrap_err().message.contains("named ffmpeg"));
    }
    let path = choose_without(&laptop, programs.path(), "libx264|libopenh264|h264_[a-z]+|libvorbis|png");
    laptop.end();
    let laptop = Inside::start(folder.path(), &ground, &clock).unwrap();
    let status = ask(&laptop, "get_ffmpeg", json!({}));
    assert_eq!((&status["path"], &status["encoder"]), (&json!(path), &Value::Null));
    assert!(ask(&laptop, "get_video_preview", video.clone()).as_str().unwrap().starts_with("data:video/webm"));
    for (command, cause, part) in
        [("edit_video", "H.264 encoder", "ffmpeg.encoder"), ("get_video_frame", "lacks a codec", "ffmpeg.build")]
    {
        let refused = laptop.call(command, video.clone()).unwrap_err();
        assert!(refused.code == "program_missing" && refused.message.contains(cause), "{refused:?}");
        assert_eq!(refused.answer["path"], part);
    }
    ask(&laptop, "set_ffmpeg", json!({ "path": "" }));
    assert_eq!(ask(&laptop, "get_ffmpeg", json!({}))["path"], Value::Null);
}

#[test]
#[ignore = "full suite"]
fn without_x264_an_encoder_is_used_only_if_it_works() {
    let ((_folder, _, _, laptop), programs) = (ada::start(), tempfile::tempdir().unwrap());
    let media = brought(&laptop, "oven.mp4", film::BREAD)["id"].take();
    choose_without(&laptop, programs.path(), "libx264");
    // Debian's lists only encoders that need hardware, and conda-forge's has OpenH264
    let listed = Command::new("ffmpeg").arg("-encoders").output().unwrap().stdout;
    match laptop.call("edit_video", json!({ "media": media, "end_ms": 1_000 })) {
        Ok(made) => assert_eq!(json!([made["media"]["video"]["codec"], made["warnings"]]), json!(["h264", []])),
        Err(refused) => {
            assert!(refused.message.contains("H.264 encoder"), "{refused:?}");
            assert!(!String::from_utf8_lossy(&listed).contains("libopenh264"));
        }
    }
}

#[test]
#[ignore = "full suite"]
fn a_systems_encoder_is_tried_and_used_with_its_own_options() {
    let ((_folder, _, _, laptop), programs) = (ada::start(), tempfile::tempdir().unwrap());
    let media = brought(&laptop, "oven.mp4", film::BREAD)["id"].take();
    for (encoder, needed, harmful) in
        [("h264_videotoolbox", "-allow_sw 1", "-maxrate"), ("h264_mf", "-profile:v 100", "-profile:v high")]
    {
        // it lists only this encoder, notes how it is called, and lets x264 do the work
        let stand_in = format!(
            r#"case "$*" in *-encoders*) echo " V..... {encoder} H.264"; exit;; *{encoder}*) echo "$*" >> "$0.log";; esac
            for a; do
                shift
                if [ "$skip" ]; then skip=; continue; fi
                case $a in -allow_sw | -rate_control | -scenario | -profile:v) skip=1; continue;; {encoder}) a=libx264;; esac
                set -- "$@" "$a"
            done
            exec ffmpeg "$@""#
        );
        let path = script(programs.path().join(format!("ffmpeg-{encoder}")), &stand_in);
        ask(&laptop, "set_ffmpeg", json!({ "path": path }));
        let made = ask(&laptop, "edit_video", json!({ "media": media, "end_ms": 1_000 }));
        assert_eq!(made["warnings"], json!([]));
        let calls = std::fs::read_to_string(path.with_extension("log")).unwrap();
        assert!(calls.contains("-f null") && calls.contains("-f mp4"), "{calls}");
        assert!(calls.lines().all(|call| call.contains(needed) && !call.contains(harmful)), "{calls}");
    }
}

#[test]
fn a_result_that_differs_from_the_request_is_reported() {
    let ((_folder, _, _, laptop), programs) = (ada::start(), tempfile::tempdir().unwrap());
    let media = brought(&laptop, "oven.mp4", film::BREAD)["id"].take();
    let meddle = r#"for a; do shift; [ "$a" = -movflags ] && set -- "$@" -t 1 -s 64x36 -r 50; set -- "$@" "$a"; done"#;
    let path = script(programs.path().join("ffmpeg"), &format!(r#"{meddle}; exec ffmpeg "$@""#));
    ask(&laptop, "set_ffmpeg", json!({ "path": path }));
    let made = ask(&laptop, "encode_video", json!({ "media": media, "room": {} }));
    let details: Vec<&Value> = made["warnings"].as_array().unwrap().iter().map(|warning| &warning["detail"]).collect();
    assert_eq!(json!(details), json!(["2.0 s → 1.0 s", "320 × 180 → 64 × 36", "25 fps → 50 fps"]));
}

#[test]
fn an_encoder_that_fails_within_a_reel_is_named_and_leaves_nothing() {
    let ((folder, _, _, laptop), programs) = (ada::start(), tempfile::tempdir().unwrap());
    let fail = r#"case "$*" in *pipe:0*) head -c 4000000 > /dev/null; echo Out of luck >&2; exit 1;; esac"#;
    let path = script(programs.path().join("ffmpeg"), &format!(r#"{fail}; exec ffmpeg "$@""#));
    ask(&laptop, "set_ffmpeg", json!({ "path": path }));
    let refused = laptop.call("make_reel", json!({ "script": { "scenes": photo_scenes(&laptop) } })).unwrap_err();
    assert_eq!(refused.answer["detail"], "Out of luck", "{refused:?}");
    assert!(is_nothing_staged(folder.path()));
    assert_eq!(ask(&laptop, "list_media", json!({}))["total"], 3);
}
