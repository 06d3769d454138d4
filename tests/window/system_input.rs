//! Compose with the system's own keys, clipboard and drags.

use std::process::Command;

use serde_json::{Value, json};
use testkit::process::Process;
use testkit::window::{Input, Window};
use testkit::{picture, programs, until, until_is};

use crate::desk::{Desk, PATIENCE, add_manual, by_id, create_post, inspect};

/// Opens a new post for one account, with the caret in its text.
fn composing(desk: &Desk) -> (Window, Input) {
    let window = desk.open_past_welcome();
    window.resize(1280, 800);
    let account = add_manual(&window, "x", "bakery");
    create_post(&window, "Fresh #bread", &[]);
    let post = create_post(&window, "", &[account])["post"].take();
    window.show(&format!("#/compose/{}", post.as_str().unwrap()), "textarea");
    window.field("Text of part 1").click();
    (window, Input::of_the_app())
}

fn reads(window: &Window, text: &str) {
    until_is("the text", text, PATIENCE, || window.field("Text of part 1").read());
}

fn counts(window: &Window, selector: &str, count: u32) {
    let found = || window.script("return document.querySelectorAll(arguments[0]).length", &[json!(selector)]);
    until_is(selector, &json!(count), PATIENCE, found);
}

#[test]
fn dropped_and_pasted_images_are_attached_and_no_path_is_written() {
    let Some(desk) = Desk::new() else { return };
    let (window, input) = composing(&desk);
    let [rye, spelt] =
        [("rye 100%.png", 1), ("spelt.png", 2)].map(|(name, seed)| input.file(name, &picture::png(60, 40, seed)));

    // a drag that leaves again takes the overlay with it
    let drag = input.drag(&[&rye]);
    drag.hold_over(&window, &window.field("Text of part 1"));
    counts(&window, ".drop-here", 1);
    input.point_at(&window, &window.find("//nav"));
    counts(&window, ".drop-here", 0);
    drag.hold_over(&window, &window.field("Text of part 1"));
    drag.release();
    counts(&window, ".part .tile img", 1);
    assert!(window.focus().contains("Text of part 1"), "the caret stays in the text: {}", window.focus());
    counts(&window, ".drop-here", 0);

    let _screenshot = input.copy("image/png", &picture::png(50, 50, 3));
    input.press("ctrl+v");
    counts(&window, ".part .tile img", 2);
    let _file = input.copy_files(&[&spelt]);
    window.field("Text of part 1").click();
    input.press("ctrl+v");
    counts(&window, ".part .tile img", 3);
    let oats = input.file("oats.png", &picture::png(60, 40, 4));
    let _drag = input.drop_files(&window, &by_id(&window, "format-bold"), &[&oats]);
    counts(&window, ".part .tile img", 4);
    reads(&window, "");
}

#[test]
fn a_large_image_does_not_pass_through_the_isolation_frame() {
    let Some(desk) = Desk::new() else { return };
    let (window, input) = composing(&desk);
    let watch = "window.largest = 0; addEventListener('message', ({ data }) => { \
                 window.largest = Math.max(window.largest, data.payload?.payload?.length ?? 0) })";
    window.script(watch, &[]);
    let photo = picture::cutout(500, 400);
    assert!(photo.len() > 128 * 1024, "{}", photo.len());
    let _drag = input.drop_files(&window, &window.field("Text of part 1"), &[&input.file("rye.png", &photo)]);
    counts(&window, ".part .tile img", 1);
    let largest = window.script("return window.largest", &[]).as_u64().unwrap();
    assert!((1..10_000).contains(&largest), "the largest call had {largest} bytes");
}

/// xclip sends over 1 MB in pieces, and ignores other requests meanwhile.
#[test]
fn the_page_does_not_read_the_clipboard_while_a_large_image_arrives() {
    let Some(desk) = Desk::new() else { return };
    let (window, input) = composing(&desk);
    window.script(
        "window.pastes = []; addEventListener('paste', (event) => window.pastes.push(event.isTrusted), true)",
        &[],
    );
    let mut screenshot = picture::png(60, 40, 1);
    screenshot.resize(2_000_000, 0);
    let _screenshot = input.copy("image/png", &screenshot);
    input.press("ctrl+v");
    counts(&window, ".part .tile img", 1);
    assert_eq!(window.script("return window.pastes", &[]), json!([false]));
}

#[test]
fn a_long_text_is_pasted_in_one_step_and_one_past_the_limit_is_refused() {
    let Some(desk) = Desk::new() else { return };
    let (window, input) = composing(&desk);
    window.script("window.inputs = 0; addEventListener('input', () => window.inputs++, true)", &[]);
    let text = "Rye  <b> &amp; spelt\n\n".repeat(40) + "Oats\n";
    let _long = input.copy("UTF8_STRING", text.as_bytes());
    input.press("ctrl+v");
    reads(&window, &text);
    let _too_long = input.copy("UTF8_STRING", "Rye\n".repeat(20_000).as_bytes());
    input.press("ctrl+v");
    window.see("Copy at most 65,000 characters.");
    assert_eq!(window.script("return window.inputs", &[]), 1);
    input.press("ctrl+z");
    reads(&window, "");
}

/// WebDriver answers file choosers itself, so only this test sees the way that users' files take.
#[test]
#[ignore = "full suite"]
fn a_copied_file_is_attached_in_a_window_without_a_driver() {
    let Some(desk) = Desk::new() else { return };
    let call = |name: &str, request: Value| -> Value {
        let mut sendoff = Command::new(programs::sendoff());
        sendoff.arg("--profile").arg(desk.profile()).args(["call", name, &request.to_string()]);
        serde_json::from_slice(&sendoff.output().unwrap().stdout).unwrap()
    };
    call("finish_welcome", json!({}));
    let _app = Process::start(desk.command());
    let input = Input::of_the_app();
    let post = until("C opens a post and then is its text", 3 * PATIENCE, || {
        input.press("c");
        let mut list = call("list_posts", json!({ "filter": {}, "limit": 1 }));
        list["lines"].get_mut(0).map(|line| line["post"].take())
    });
    let _file = input.copy_files(&[&input.file("rye%20 ø.png", &picture::png(60, 40, 1))]);
    input.press("ctrl+v");
    let name = || call("get_post", json!({ "post": post }))["media"][0]["name"].clone();
    until_is("the attached file", "rye%20 ø.png", PATIENCE, name);
}

#[test]
#[ignore = "full suite"]
fn text_is_pasted_clean_styled_and_completed() {
    let Some(desk) = Desk::new() else { return };
    let (window, input) = composing(&desk);
    input.type_text("New: ");
    let html = "<p>see&nbsp;<a href='http://127.0.0.1/menu'>our menu</a></p><ol><li>Rye</li></ol><p>\u{F0B7} Spelt</p>";
    let _copied = input.copy_formatted("see\u{A0}our menu\r\nRye\r\n\u{F0B7}\tSpelt", html);
    input.press("ctrl+v");
    reads(&window, "New: see our menu (http://127.0.0.1/menu)\n1. Rye\n• Spelt");
    input.press("ctrl+z");
    reads(&window, "New: ");
    input.press("ctrl+shift+v");
    reads(&window, "New: see our menu\nRye\n• Spelt");

    input.press("ctrl+a");
    input.type_text("Rye #br");
    window.find("//*[@role='listbox'][@aria-label='Your hashtags']//*[@role='option'][contains(., '#bread')]");
    inspect(&window, "hashtags");
    window.shot("hashtags");
    input.press("Return");
    reads(&window, "Rye #bread ");

    let sidebar = || window.script("return document.querySelector('nav').offsetWidth", &[]);
    let width = sidebar();
    counts(&window, "#style-warning", 0);
    input.press("ctrl+a ctrl+b");
    reads(&window, "𝗥𝘆𝗲 #bread ");
    input.press("End ctrl+i");
    window.find("//*[@id='format-italic'][@aria-pressed='true']");
    input.type_text("now");
    reads(&window, "𝗥𝘆𝗲 #bread 𝘯𝘰𝘸");
    window.see("Bold and italic go to X as Unicode symbols");
    counts(&window, "#style-warning", 1);
    assert_eq!(sidebar(), width);
    inspect(&window, "styles");
    window.shot("styles");
    input.press("ctrl+a");
    by_id(&window, "format-bold").click();
    reads(&window, "𝗥𝘆𝗲 #bread 𝙣𝙤𝙬");
}
