//! `sendoff serve --browser` in Chromium, and what only Windows and macOS do.

use std::time::Duration;

use serde_json::json;
use testkit::scripted::{self, Response};
use testkit::window::{Input, Window, key};
use testkit::{BlueskyPerson, film, picture, servers, until, until_is};

use crate::desk::{Desk, PATIENCE, add_manual, create_post, go};
use crate::{films, first_day, onboarding};

#[test]
#[ignore = "full suite"]
fn a_post_with_a_dropped_image_is_scheduled_and_published_once() {
    let (Some((pds, _)), Some(desk)) = (servers::servers(), Desk::new()) else { return };
    let ada = BlueskyPerson::new(pds, "ada");
    let window = desk.open_welcome();
    onboarding::use_local_server(&window, pds);
    window.button("Start writing").click();
    window.field("Text of part 1").write("Rye is back");
    onboarding::connects_from_compose(&window, &ada);

    let input = Input::for_dragging(&window);
    let photo = input.file("rye 100%.png", &picture::png(60, 40, 1));
    let _drag = input.drop_files(&window, &window.field("Text of part 1"), &[&photo]);
    window.find("//*[contains(@class, 'tile')]//img");
    first_day::schedule(&window);
    window.shot("browser-scheduled");
    let published = "//*[@id='deliveries']//li[contains(., 'Published')]";
    until("it is published", Duration::from_secs(200), || window.look_for(published));

    window.kill();
    let window = desk.open();
    window.see("Your first post is out: “Rye is back”");
    let posts = ada.posts();
    assert_eq!(posts.len(), 1, "{posts:?}");
    assert_eq!(posts[0]["value"]["text"], "Rye is back");
    let blob = ada.blob(posts[0]["value"]["embed"]["images"][0]["image"]["ref"]["$link"].as_str().unwrap());
    let image = image::load_from_memory(&blob).unwrap();
    assert_eq!((image.width(), image.height()), (60, 40));
}

#[test]
fn a_page_on_another_port_cannot_call_even_with_the_secret() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    let [origin, secret] =
        ["location.origin", "localStorage.secret"].map(|it| window.script(&format!("return {it}"), &[]));
    // `no-cors` sends the request without asking first, and hides the answer
    let save_idea = |title: &str, mode: &str| {
        let code = "const [origin, secret, title, mode, done] = arguments; \
            const body = JSON.stringify({ body: { idea: null, text: { title, note: '', link: '', tags: [] } }, caller: 1 }); \
            const headers = { authorization: `Bearer ${secret}`, 'content-type': 'application/json' }; \
            fetch(`${origin}/call/save_idea`, { method: 'POST', mode, headers, body }) \
                .then((answer) => done(answer.status), () => done('blocked'))";
        window.script_until_done(code, &[origin.clone(), secret.clone(), json!(title), json!(mode)])
    };
    assert_eq!(save_idea("From its own page", "cors"), 200);

    let port =
        scripted::serve(|_| Response::file(b"Another page".to_vec()).with("content-type", "text/html".to_owned()));
    window.visit(&format!("http://127.0.0.1:{port}/"));
    window.see("Another page");
    assert_eq!(window.script("return localStorage.length", &[]), 0);
    assert_eq!(save_idea("From another page", "cors"), "blocked");
    assert_ne!(save_idea("From another page", "no-cors"), 200);

    window.visit(&format!("{}/#/ideas", origin.as_str().unwrap()));
    window.see("From its own page");
    assert!(!window.text().contains("From another page"));
}

#[test]
#[ignore = "full suite"]
fn the_recovery_key_is_downloaded() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_welcome();
    window.button("Start writing").click();
    window.field("Text of part 1");
    // the reminder waits for the first account
    window.see("All changes saved");
    crate::desk::add_manual(&window, "x", "bakery");
    window.find("//nav//a[.='Save the key']").click();
    window.button("Show recovery key").click();
    let key = window.find("//*[@class='recovery-key']").read();
    window.button("Save as a file").click();
    let saved = std::fs::read_to_string(window.saved_file(".txt")).unwrap().to_lowercase();
    assert!(key.to_lowercase().split_whitespace().all(|group| saved.contains(group)), "{saved}");
    window.shot("browser-recovery-key");
}

#[test]
#[ignore = "full suite"]
fn on_a_mac_shortcuts_use_cmd_and_the_delete_key_and_video_plays_from_a_blob() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    go(&window, "Ideas");
    window.press(&["n"]);
    window.type_keys("Rye weekk");
    window.press(&[key::BACKSPACE]);
    confirms_a_japanese_word(&window);
    window.press(&[key::ENTER]);
    window.find("//*[contains(@class, 'idea')]//*[.='Rye weekパン!']");
    let ideas = || window.script("return document.querySelectorAll('.idea').length", &[]);
    assert_eq!(ideas(), 1, "confirming the word saved nothing");

    window.press(&[key::ESCAPE]);
    window.script("document.activeElement.blur()", &[]);
    window.press(&["j"]);
    window.press(&[key::BACKSPACE]);
    until_is("the number of ideas", &json!(0), PATIENCE, ideas);
    window.press(&[key::COMMAND, "k"]);
    window.find("//dialog[@open]//kbd[.='⌘']");
    window.shot("mac-palette");
    window.press(&[key::ESCAPE]);

    let post = create_post(&window, "Fresh rye", &[add_manual(&window, "x", "bakery")])["post"].take();
    window.show(&format!("#/compose/{}", post.as_str().unwrap()), "textarea");
    films::choose(&window, "input[type=file][data-part=\"0\"]", "oven.mp4", film::BREAD);
    window.find("//*[contains(@class, 'pv-image')]//button[@aria-label='Play video']").click();
    let played =
        "const video = document.querySelector('video'); return [video?.src.slice(0, 5), video?.currentTime > 0]";
    until_is("the video's source, and whether it ran", &json!(["blob:", true]), PATIENCE, || {
        window.script(played, &[])
    });
}

/// In Safari's order: the composition ends, and then Enter comes with key code 229.
fn confirms_a_japanese_word(window: &Window) {
    window.devtools("Input.imeSetComposition", &json!({ "text": "ぱん", "selectionStart": 2, "selectionEnd": 2 }));
    window.devtools("Input.insertText", &json!({ "text": "パン" }));
    for kind in ["rawKeyDown", "keyUp"] {
        window
            .devtools("Input.dispatchKeyEvent", &json!({ "type": kind, "key": "Enter", "windowsVirtualKeyCode": 229 }));
    }
    window.type_keys("!");
}
