//! Cards, from a dropped photo to the real PDS.

use std::time::Duration;

use base64::Engine as _;
use serde_json::{Value, json};
use testkit::window::{Input, Window, key};
use testkit::{BlueskyPerson, picture, servers, until, until_is};

use crate::desk::{Desk, add_account, add_manual, by_id, create_post, inspect, signed_up};

const PATIENCE: Duration = Duration::from_secs(30);

/// The images of the base text, and then those of each variant.
fn images(window: &Window, post: &Value) -> Vec<Value> {
    let draft = window.call("get_post", &json!({ "post": post }))["post"]["draft"].take();
    let variants = draft["targets"].as_array().unwrap().iter().map(|target| &target["variant"]);
    let contents = std::iter::once(&draft["base"]).chain(variants);
    contents.filter_map(|content| content["parts"][0]["images"].as_array()).flatten().cloned().collect()
}

fn until_alts(window: &Window, post: &Value, alts: &[&str]) {
    let shown = || Value::from_iter(images(window, post).into_iter().map(|image| image["alt"].clone()));
    until_is("the alt texts", &json!(alts), PATIENCE, shown);
}

/// The design of the post's card.
pub fn design(window: &Window, media: &Value) -> Value {
    let card = window.call("find_cards", &json!({ "media": [media] }))[0]["card"]["id"].take();
    window.call("get_card_design", &json!({ "card": card }))
}

/// Does something in the card dialog, and waits for the preview to change.
fn redrawn(window: &Window, what: &str, act: impl FnOnce()) {
    let preview = || window.script("return document.getElementById('card-preview').src", &[]);
    let before = preview();
    act();
    until(what, PATIENCE, || (preview() != before).then_some(()));
}

fn frame_the_photo(window: &Window, input: &Input) {
    redrawn(window, "another design", || by_id(window, "card-another-design").click());
    redrawn(window, "the slider zooms", || by_id(window, "card-zoom").write(key::END));
    redrawn(window, "it is reset", || by_id(window, "card-reset-photo").click());
    input.point_at(window, &by_id(window, "card-frame"));
    redrawn(window, "the wheel zooms", || input.wheel_up());
    redrawn(window, "the mouse moves it", || input.pull(window, &by_id(window, "card-frame"), 200, 0));
    redrawn(window, "a key moves it", || input.press("Down"));
}

#[test]
#[ignore = "full suite"]
fn a_dropped_photo_gets_a_headline_and_reaches_the_pds_with_its_alt_text() {
    let Some((pds, _)) = servers::servers() else { return };
    let Some(desk) = Desk::new() else { return };
    let window = desk.open();
    window.see("Welcome to Sendoff");
    let person = BlueskyPerson::new(pds, "ada");
    let account = json!(signed_up(&window, pds, &person));
    let post = create_post(&window, "Rye is back #bread", &[account])["post"].take();
    window.show(&format!("#/compose/{}", post.as_str().unwrap()), "textarea");

    let input = Input::for_dragging(&window);
    let photo = input.file("loaf.png", &picture::png(1_200, 900, 1));
    let drag = input.drop_files(&window, &window.field("Text of part 1"), &[&photo]);
    window.find("//button[contains(@class, 'add-headline')]").click();
    window.find("//img[@id='card-preview'][@alt='Rye is back']");
    by_id(&window, "card-field-text").write("From six");
    window.find("//img[@id='card-preview'][@alt='Rye is back. From six']");
    drop(drag);
    frame_the_photo(&window, &input);
    inspect(&window, "card-dialog");
    window.press(&[key::CONTROL, key::ENTER]);
    until_alts(&window, &post, &["Rye is back. From six"]);

    window.find("//button[contains(@class, 'edit-card')]").click();
    by_id(&window, "card-field-text").rewrite("From seven");
    by_id(&window, "card-save").click();
    until_alts(&window, &post, &["Rye is back. From seven"]);

    let card = images(&window, &post).remove(0)["media"].take();
    // moved right and down, it shows its top left, also after the edit
    let framing = design(&window, &card)["designs"][0]["framing"].take();
    let [zoom, x, y] = ["zoom", "x", "y"].map(|name| framing[name].as_u64().unwrap());
    assert!(zoom > 100 && x < 500 && y < 500, "{framing}");
    window.command("Publish now");
    by_id(&window, "confirm-publish").click();
    let record = until("the post is on the PDS", PATIENCE, || person.posts_with("Rye is back").pop());
    let sent = &record["value"]["embed"]["images"];
    assert_eq!((sent.as_array().unwrap().len(), &sent[0]["alt"]), (1, &json!("Rye is back. From seven")));
    assert_eq!(sent[0]["aspectRatio"], json!({ "width": 1_080, "height": 1_080 }));
    let stored = window.call("get_image", &json!({ "media": card, "size": "full" }))["data"].take();
    let blob = person.blob(sent[0]["image"]["ref"]["$link"].as_str().unwrap());
    assert!(stored == base64::engine::general_purpose::STANDARD.encode(blob), "the PDS has the card's bytes");
}

#[test]
#[ignore = "full suite"]
fn a_thread_becomes_a_carousel_that_is_fact_checked_and_resized_for_a_new_account() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    let accounts = [add_manual(&window, "linkedin", "Harbour"), add_manual(&window, "instagram", "ryegram")];
    let text = json!({ "name": "Bakery", "color": "fern", "voice": "", "audience": "", "accounts": accounts });
    window.call("save_persona", &json!({ "text": text }));
    let persona = window.call("list_personas", &json!({}))[0]["persona"]["id"].take();
    window.call("save_fact", &json!({ "persona": persona, "text": "A sourdough loaf costs €7." }));
    let texts = ["Our bread", "A sourdough loaf costs €6.50."];
    let parts = texts.map(|text| json!({ "text": text, "images": [] }));
    let base = json!({ "parts": parts, "content_warning": "", "visibility": "public" });
    let draft = json!({ "title": "", "persona": persona, "base": base, "targets": [{ "account": accounts[0] }] });
    let post = window.call("create_post", &json!({ "draft": draft }))["post"].take();
    window.show(&format!("#/compose/{}", post.as_str().unwrap()), "textarea");

    by_id(&window, "make-carousel").click();
    until_alts(&window, &post, &texts);
    window.find("//*[contains(@class, 'notice')][.//*[@class='tag'][.='Card']]//mark[.='€6.50']");

    add_account(&window, "ryegram");
    let height =
        |image: &Value| window.call("get_media", &json!({ "media": image["media"] }))["media"]["height"].take();
    let heights = || Value::from_iter(images(&window, &post).iter().map(height));
    until_is("Instagram gets portraits", &json!([1_080, 1_080, 1_350, 1_350]), PATIENCE, heights);
}
