//! Photos and clips from the phone.

use std::time::Duration;

use serde_json::{Value, json};
use testkit::{film, picture, until};

use super::phone::{Answer, Phone};
use super::{add_persona, bakery};
use crate::ada::{Program, ask};
use crate::assistant::shots::{BUN, LATER, photo_on_card, plan_with_shots, shots};
use crate::computer::Computer;

const PATIENCE: Duration = Duration::from_secs(30);

fn upload(phone: &Phone, kind: &str, name: &str, bytes: &[u8]) -> Answer {
    let chunks: Vec<&[u8]> = bytes.chunks(10_000).collect();
    phone.send(&phone.seal_file(kind, name, bytes.len() as u64, &chunks))
}

pub(super) fn library(program: &impl Program, persona: &str) -> Vec<Value> {
    ask(program, "list_media", json!({ "for_persona": persona }))["lines"].as_array().unwrap().clone()
}

#[test]
fn photos_and_clips_reach_one_personas_library_once_and_can_be_undone() {
    let (laptop, account) = bakery();
    let harbour = add_persona(&laptop, "<b>Harbour</b>", &[&account]);
    let zenith = add_persona(&laptop, "Zenith", &[]);
    let phone = Phone::scans(&laptop, "open_phone_upload", json!({ "persona": harbour }));
    assert!(phone.get("").text().contains("&lt;b&gt;Harbour&lt;/b&gt;"));

    let photo = picture::camera_jpeg(&picture::scene(320, 240, 1), Some("2027:02:27 09:30:00"));
    for expected in ["Added", "Already in the library"] {
        assert_eq!(upload(&phone, "image", "../../rye.jpg", &photo).text(), expected);
        assert_eq!(upload(&phone, "video", "oven.mp4", film::BREAD).text(), expected);
    }
    for kind in ["image", "video"] {
        assert_eq!(upload(&phone, kind, "page.jpg", b"<html><script>alert(1)</script></html>").status, 422);
    }
    let received = phone.seen_from(&laptop)["received"].take();
    assert_eq!((&received["photos"], &received["known"]), (&json!(1), &json!(2)));
    assert_eq!(received["problems"][0]["names"][0], "page.jpg");
    let video = ask(&laptop, "get_media", json!({ "media": received["videos"][0] })).to_string();
    assert!(video.contains("\"metadata\":false"), "{video}");
    assert_eq!((library(&laptop, &harbour).len(), library(&laptop, &zenith).len()), (2, 0));
    assert_eq!(ask(&laptop, "list_photo_groups", json!({ "persona": harbour }))[0]["taken"], "2027-02-27T09:30:00");

    for undo in received["undo"].as_array().unwrap() {
        ask(&laptop, "undo", json!({ "undo": undo }));
    }
    assert_eq!(library(&laptop, &harbour).len(), 0);
}

#[test]
fn each_shots_photo_lands_on_its_post_or_in_the_library_with_one_undo() {
    let laptop = Computer::new();
    let week = plan_with_shots(&laptop);
    let listed = shots(&laptop);
    let phone = Phone::scans(&laptop, "open_phone_upload", json!({ "shots": true }));
    let page = phone.get("").text();
    assert!(page.contains(BUN) && page.contains(LATER) && page.matches("capture=").count() == 3, "{page}");
    let send = |shot: &Value, seed: u8| {
        let bytes = picture::jpeg(900, 1_200, seed);
        let length = bytes.len().to_string();
        let head = [
            ("method", "POST"),
            ("path", "files"),
            ("type", "image/*"),
            ("name", "image.jpg"),
            ("length", length.as_str()),
            ("shot", shot["id"].as_str().unwrap()),
        ];
        phone.send(&phone.seal(&head, &Vec::from_iter(bytes.chunks(10_000)))).text()
    };

    assert_eq!(send(&listed[0], 1), "It’s on its post.");
    let photo = photo_on_card(&laptop, &week[0]);
    assert_eq!(ask(&laptop, "get_media", json!({ "media": photo }))["media"]["alt"], BUN);
    let undo = phone.seen_from(&laptop)["received"]["undo"].take();
    assert_eq!(undo.as_array().unwrap().len(), 1);
    ask(&laptop, "undo", json!({ "undo": undo[0] }));
    assert_eq!((photo_on_card(&laptop, &week[0]), shots(&laptop)), (Value::Null, listed.clone()));
    laptop.call("get_media", json!({ "media": photo })).unwrap_err();

    ask(&laptop, "discard_planned_drafts", json!({ "posts": [week[1]["post"]] }));
    for (seed, shot) in (2..).zip(&listed[1..]) {
        assert_eq!(send(shot, seed), "It’s in your library, for your next plan.");
    }
    assert_eq!(ask(&laptop, "list_photo_groups", json!({})), json!([]));
}

#[test]
fn uploads_have_limits_and_an_interrupted_one_leaves_nothing() {
    let (laptop, account) = bakery();
    let harbour = add_persona(&laptop, "Harbour", &[&account]);
    laptop.call("open_phone_upload", json!({ "address": "no address" })).unwrap_err();
    let phone = Phone::scans(&laptop, "open_phone_upload", json!({}));
    // these are refused by their length alone
    for (kind, length) in [("image", 31 << 20), ("video", 4_000_000_001), ("image", 0)] {
        assert_eq!(phone.send(&phone.seal_file(kind, "large", length, &[b"start"])).status, 422, "{kind} {length}");
    }

    let is_arriving = || phone.seen_from(&laptop)["received"]["arriving"].is_object();
    let incoming = || std::fs::read_dir(laptop.folder.path().join("profile/media/incoming")).unwrap().count();
    let half = || phone.seal_file("video", "half.mp4", 10_000_000, &[film::BREAD]);
    let dropped = half();
    let connection = phone.begin("POST", &dropped.id, 4_000_000, &dropped.frames.concat());
    until("the clip is on its way", PATIENCE, || is_arriving().then_some(()));
    drop(connection);
    until("the clip is given up", PATIENCE, || (!is_arriving()).then_some(()));
    assert_eq!(incoming(), 0);

    let cancelled = half();
    assert_eq!(phone.send(&cancelled).status, 202);
    assert!(is_arriving());
    assert!(phone.send(&phone.seal_after(&cancelled, &[])).is_nothing());
    assert!(!is_arriving());
    assert_eq!(incoming(), 0);

    for _ in 0..99 {
        upload(&phone, "image", "noise.jpg", b"noise");
    }
    assert_eq!(upload(&phone, "image", "last.jpg", &picture::jpeg(64, 64, 1)).status, 200);
    let refused = upload(&phone, "image", "more.jpg", b"noise");
    assert!(refused.text().contains("up to 100 files"), "{refused:?}");
    assert_eq!(library(&laptop, &harbour).len(), 1);
}

#[test]
fn an_upload_outlasts_a_hidden_window_and_the_pages_time() {
    let (laptop, account) = bakery();
    let harbour = add_persona(&laptop, "Harbour", &[&account]);
    let phone = Phone::scans(&laptop, "open_phone_upload", json!({ "while_watched": true }));
    assert_eq!(phone.get("").status, 200);
    laptop.clock.sleep_through(Duration::from_secs(5 * 60));
    assert_eq!(phone.seen_from(&laptop)["state"], "connected");

    let photo = picture::jpeg(64, 64, 1);
    let (start, rest) = photo.split_at(100);
    let first = phone.seal_file("image", "slow.jpg", photo.len() as u64, &[start]);
    assert_eq!(phone.send(&first).status, 202);
    laptop.clock.sleep_through(Duration::from_secs(15 * 60));
    assert_eq!(phone.seen_from(&laptop)["state"], "connected");
    assert_eq!(phone.send(&phone.seal_after(&first, &[rest])).status, 200);
    assert_eq!(library(&laptop, &harbour).len(), 1);

    laptop.clock.sleep_through(Duration::from_secs(60));
    assert_eq!(phone.seen_from(&laptop)["state"], "expired");
}
