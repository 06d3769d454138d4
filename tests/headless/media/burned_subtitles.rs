//! Burned-in subtitles in the frames that the real ffmpeg writes.

use serde_json::{Value, json};
use testkit::inside::Inside;

use super::video_editor::{Output, make, run};
use crate::ada::{self, ask};
use crate::personas::add_persona;

fn subtitle(laptop: &Inside, media: &Value, sentences: &[(u32, u32, &str)]) -> Value {
    let sentence = |(start, end, text): &(u32, u32, &str)| json!({ "start_ms": start, "end_ms": end, "text": text });
    let sentences: Vec<Value> = sentences.iter().map(sentence).collect();
    ask(laptop, "save_subtitles", json!({ "media": media, "sentences": sentences }))["sentences"].take()
}

#[test]
#[ignore = "full suite"]
fn subtitles_have_the_personas_colour_and_the_previews_times_and_place() {
    let (_folder, _, _, laptop) = ada::start();
    let persona = add_persona(&laptop, "Bakery", &json!([]));
    ask(&laptop, "save_persona_brand", json!({ "brand": { "persona": persona, "colours": ["#c81e3c"] } }));
    let media = make(&laptop, "talk.mp4", "-f lavfi -i color=black:s=180x320:d=2:r=25");
    // a pause too short to show, then two speakers at once
    let sentences = subtitle(&laptop, &media, &[(200, 560, "One"), (600, 1_600, "Two"), (1_000, 1_400, "Three")]);
    let request = json!({ "for_persona": persona, "media": media, "sentences": sentences });
    let preview = ask(&laptop, "preview_subtitles", request);
    let pictures = preview["pictures"].as_array().unwrap().iter();
    assert_eq!(
        pictures.map(|one| json!([one["start_ms"], one["end_ms"], one["lines"]])).collect::<Value>(),
        json!([[200, 600, ["One"]], [600, 1000, ["Two"]], [1000, 1400, ["Two", "Three"]], [1400, 1600, ["Two"]]])
    );

    let clip = Output::of(&laptop, json!({ "for_persona": persona, "media": media, "burn_subtitles": true }));
    let middle = run("ffmpeg", "-i FILE -vf crop=24:320,format=rgb24 -f rawvideo -", clip.file.path());
    let frames: Vec<_> = middle.as_chunks::<3>().0.chunks(24 * 320).collect();
    let rows = |frame: &[[u8; 3]]| (0..320).filter(|y| frame[y * 24 + 12][0] > 100).collect::<Vec<usize>>();
    // a box is about 16 pixels high
    let boxes: Vec<usize> = frames.iter().map(|frame| (rows(frame).len() + 8) / 16).collect();
    assert_eq!(boxes, [(0, 5), (1, 20), (2, 10), (1, 5), (0, 10)].map(|(boxes, frames)| vec![boxes; frames]).concat());
    let bottom = rows(frames[10]).pop().unwrap();
    let previewed = (preview["area"][1].as_u64().unwrap() + preview["area"][3].as_u64().unwrap()) / 3;
    assert!(bottom < 320 * 65 / 100 && previewed.abs_diff(bottom as u64) <= 3, "{bottom}, {previewed}");
    let is_brand = |pixel: &&[u8; 3]| pixel.iter().zip([200, 30, 60]).all(|(got, brand)| got.abs_diff(brand) < 10);
    assert!(frames[10].iter().filter(is_brand).count() > 10);
}

#[test]
#[ignore = "full suite"]
fn emoji_have_their_colours_and_letters_without_a_font_are_refused() {
    let (_folder, _, _, laptop) = ada::start();
    let media = make(&laptop, "talk.mp4", "-f lavfi -i color=black:s=360x640:d=0.4:r=25");
    let edit = json!({ "media": media, "burn_subtitles": true });
    subtitle(&laptop, &media, &[(0, 400, "Ready ✅")]);
    let clip = Output::of(&laptop, edit.clone());
    let frame = run("ffmpeg", "-i FILE -frames:v 1 -f rawvideo -pix_fmt rgb24 -", clip.file.path());
    let is_green = |[red, green, blue]: &&[u8; 3]| green.saturating_sub(*red.max(blue)) > 30;
    assert!(frame.as_chunks::<3>().0.iter().filter(is_green).count() > 50);

    // no system comes with a font for Tulu-Tigalari or Garay
    subtitle(&laptop, &media, &[(0, 400, "Ready \u{11392} \u{10d50}")]);
    assert_eq!(ask(&laptop, "preview_subtitles", json!({ "media": media }))["warnings"][0]["kind"], "missing_glyphs");
    let message = laptop.call("edit_video", edit).unwrap_err().message;
    assert!(message.ends_with("Install Noto Sans Garay, Noto Sans Tulu Tigalari."), "{message}");
}

#[test]
#[ignore = "full suite"]
fn each_of_three_thousand_subtitles_shows_in_its_own_frames_after_a_cancelled_edit() {
    let (_folder, _, _, laptop) = ada::start();
    let media = make(&laptop, "long.mp4", "-f lavfi -i color=white:s=54x96:d=600:r=25");
    subtitle(&laptop, &media, &(0..3_000).map(|index| (index * 200, index * 200 + 80, ". . . .")).collect::<Vec<_>>());
    let edit = json!({ "media": media, "burn_subtitles": true });
    std::thread::scope(|scope| {
        let cancelled = scope.spawn(|| laptop.call("edit_video", edit.clone()));
        let percent = || ask(&laptop, "encode_progress", json!({ "media": media }))["percent"].as_u64();
        testkit::until("ffmpeg reads pictures", ada::LONG, || percent().filter(|percent| *percent > 0));
        ask(&laptop, "cancel_encode", json!({ "media": media }));
        assert_eq!(cancelled.join().unwrap().unwrap_err().code, "stopped");
    });
    let clip = Output::of(&laptop, edit);
    let pixels = run("ffmpeg", "-i FILE -vf format=gray,crop=1:1:26:59 -f rawvideo -", clip.file.path());
    let wrong = pixels.iter().enumerate().position(|(frame, value)| (*value < 128) != (frame % 5 < 2));
    assert_eq!((pixels.len(), wrong), (15_000, None));
}
