//! Editing a post's video in the window.

use std::time::Duration;

use serde_json::{Value, json};
use testkit::window::{Axe, key};
use testkit::{film, until};

use crate::desk::{Desk, create_post};
use crate::films::choose;

const PATIENCE: Duration = Duration::from_secs(60);
const SUBTITLES: &str = "WEBVTT\n\n00:00.100 --> 00:00.600\nGood morning.\n\n00:01.200 --> 00:01.700\nFresh red today.";

#[test]
#[ignore = "full suite"]
fn a_sentence_of_a_posts_video_becomes_a_vertical_clip_and_can_be_undone() {
    let (Some(desk), Some(axe)) = (Desk::new(), Axe::installed()) else { return };
    let window = desk.open_welcome();
    window.call("name_person", &json!({ "name": "Ada" }));
    window.call("finish_welcome", &json!({}));
    window.resize(1280, 800);
    let account = json!({ "network": "x", "handle": "harbourbakery", "url": "https://x.com/harbourbakery", "premium": false, "account": null });
    let account = window.call("add_by_hand", &account)["account"].take();
    let post = create_post(&window, "Fresh rye", &[account])["post"].as_str().unwrap().to_owned();
    window.show(&format!("#/compose/{post}"), "textarea");
    choose(&window, "input[type=file][data-part=\"0\"]", "oven.mp4", film::BREAD);
    let content = || window.call("get_post", &json!({ "post": post }))["post"]["draft"]["base"].take();
    let video = |content: &Value| content["parts"][0]["images"][0]["media"].clone();
    let before = until("the video is in the post", PATIENCE, || Some(content()).filter(|now| !video(now).is_null()));

    window.button("Edit video 1").click();
    window.see("Transcribe the speech on this computer");
    window.button("Transcribe").click();
    window.see("Transcribing needs");
    window.choose_file("video-file", "oven.vtt", SUBTITLES);
    window.find("//textarea[@aria-label='Sentence 2']").click();
    window.press(&[key::CONTROL, "a"]);
    window.type_keys("Fresh bread today.");
    window.find("//*[@class='video-caption'][@data-text='Fresh bread today.']");
    let move_right = |id: &str| {
        window.find(&format!("//*[@id='{id}']"));
        window.script("document.getElementById(arguments[0]).focus()", &[json!(id)]);
        window.press(&[key::RIGHT]);
    };
    move_right("video-start");
    window.see("Length: 0:01.9");
    window.find("//input[@aria-label='Keep sentence 2']").click();
    window.see("Length: 0:00.9");
    window.find("//dialog//label[contains(., '9:16')]").click();
    move_right("video-frame");
    window.find("//*[@id='video-frame'][@aria-valuenow='52']");
    window.find("//*[@id='video-captions']").click();
    axe.inspect(&window, "video-editor");
    window.find("//*[@id='video-save']").click();

    window.see_within("Video edited.", PATIENCE);
    let after = until("the clip is in the post", PATIENCE, || Some(content()).filter(|now| *now != before));
    let clip = window.call("get_media", &json!({ "media": video(&after) }))["media"].take();
    assert_eq!((&clip["name"], &clip["width"], &clip["height"]), (&json!("oven-edit.mp4"), &json!(360), &json!(640)));
    let sentence = json!({ "start_ms": 200, "end_ms": 700, "text": "Fresh bread today." });
    let subtitles = window.call("get_subtitles", &json!({ "media": clip["id"] }));
    assert_eq!(subtitles, json!({ "sentences": [sentence], "burned_in": true }));
    let file = window.call("get_media", &json!({ "media": after["options"]["x"]["captions"] }));
    assert_eq!(file["media"]["name"], "oven-edit.srt");
    window.button("Undo").click();
    until("the original is back, without the clip's captions", PATIENCE, || (content() == before).then_some(()));
}
