//! Changing the photos, the name and the look of cards that are already in posts.

use base64::Engine as _;
use serde_json::{Value, json};
use testkit::window::{Window, key};
use testkit::{picture, until, until_is};

use crate::cards::design;
use crate::desk::{Desk, PATIENCE, add_manual, by_id, inspect};
use crate::week_chat::{answer, menu_posts};
use crate::week_plan::{MENU, drafts, shows};

/// Adds the persona "Home" with two planned drafts, whose writer read its name as "Harbour Bakery".
pub fn plan_two_drafts(window: &Window) -> Value {
    let accounts = [add_manual(window, "linkedin", "bakery")];
    let text = json!({ "name": "Home", "color": "fern", "voice": "", "audience": "", "accounts": accounts });
    window.call("save_persona", &json!({ "text": text }));
    let persona = window.call("list_personas", &json!({}))[0]["persona"]["id"].take();
    window.call("save_fact", &json!({ "persona": persona, "title": "The menu of Harbour Bakery", "text": MENU }));
    let brief = window.call("get_week_brief", &json!({}))["text"].take();
    let answer = answer(brief.as_str().unwrap(), menu_posts().into_iter().take(2).collect());
    let answer = answer.replace("\"writer\"", "\"business\": \"Harbour Bakery\", \"writer\"");
    window.call("import_week_plan", &json!({ "text": answer }));
    persona
}

fn first_photo(window: &Window) -> Value {
    let media = drafts(window)[0]["image"]["media"].take();
    window.call("find_cards", &json!({ "media": [media] }))[0]["card"]["text"]["slides"][0]["photo"].take()
}

fn change_the_photo(window: &Window) {
    window.find("//article//footer").click();
    window.press(&["f"]);
    by_id(window, "planned-all-photos").click();
    window.see("There are no photos in the library yet.");
    inspect(window, "photo-picker-empty");
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("loaf.png");
    std::fs::write(&file, picture::png(1_200, 900, 1)).unwrap();
    window.choose_files("#photo-file", &[&file]);
    window.see_within("Photo changed.", 3 * PATIENCE);
    let photo = first_photo(window);
    assert!(photo.is_string());

    shows(window, ".planned-post [aria-busy]", 0);
    window.press(&["f"]);
    shows(window, ".planned-photo[aria-pressed='true']", 1);
    inspect(window, "photo-picker");
    by_id(window, "planned-no-photo").click();
    window.see_within("Photo removed.", 3 * PATIENCE);
    assert_eq!(first_photo(window), Value::Null);
    window.press(&["z"]);
    until_is("the photo is back", &photo, PATIENCE, || first_photo(window));
}

#[test]
#[ignore = "full suite"]
fn planned_cards_get_another_photo_name_and_look() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_past_welcome();
    window.resize(1280, 800);
    let persona = plan_two_drafts(window);
    let outdated =
        || window.call("list_cards_to_redraw", &json!({ "persona": persona }))["posts"].as_array().unwrap().len();
    window.show("#/calendar/plan", ".planned-post img");
    window.see("Is your business called “Harbour Bakery”? Your cards say “Home”.");
    inspect(window, "suggested-name");
    change_the_photo(window);

    by_id(window, "use-name").click();
    window.see("Redraw 2 cards?");
    shows(window, "#suggested-name", 0);
    inspect(window, "redraw-drafts");
    by_id(window, "redraw-cards").click();
    window.see_within("Redrew 2 cards.", 3 * PATIENCE);
    shows(window, "#redraw-question", 0);
    assert_eq!(outdated(), 0);
    by_id(window, "plan-schedule-all").click();
    shows(window, "#plan-outcome", 1);

    window.show("#/personas/brand", "#looks");
    by_id(window, "look-poster").click();
    window.see("2 posts won’t go out until they are confirmed or approved again.");
    shows(window, ".look-card img", 5);
    inspect(window, "redraw-scheduled");
    by_id(window, "redraw-later").click();
    shows(window, "#redraw-question", 0);
    by_id(window, "look-clean").click();
    by_id(window, "redraw-cards").click();
    let undo = "//*[contains(@class, 'toast')][contains(., 'Redrew 2 cards. 2 posts won’t go out')]/button[@class='toast-undo']";
    let undo = until("the cards are redrawn", 3 * PATIENCE, || window.look_for(undo));
    assert_eq!(outdated(), 0);
    undo.click();
    until_is("the earlier cards are back", &2, PATIENCE, outdated);
}

#[test]
#[ignore = "full suite"]
fn a_scripts_card_opens_in_the_nearest_look_and_the_dialog_offers_no_picture_twice() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_past_welcome();
    window.resize(1280, 800);
    let data = base64::engine::general_purpose::STANDARD.encode(picture::png(1_200, 900, 1));
    window.call("import_image", &json!({ "name": "loaf.png", "data": data }));
    let card = json!({ "fields": { "headline": "Rye is back" }, "style": { "scheme": "dark", "align": "center" } });
    let images = window.call("render_card", &card)["images"].take();
    let base = json!({ "parts": [{ "text": "Rye", "images": images }], "content_warning": "", "visibility": "public" });
    let post =
        window.call("create_post", &json!({ "draft": { "title": "", "base": base, "targets": [] } }))["post"].take();
    let picture = || {
        let mut draft = window.call("get_post", &json!({ "post": post }))["post"]["draft"].take();
        draft["base"]["parts"][0]["images"][0]["media"].take()
    };
    window.show(&format!("#/compose/{}", post.as_str().unwrap()), "textarea");
    let edit = || window.find("//button[contains(@class, 'edit-card')]").click();
    let save = || {
        let before = picture();
        window.press(&[key::CONTROL, key::ENTER]);
        until("the card is saved", 3 * PATIENCE, || Some(picture()).filter(|now| *now != before))
    };

    edit();
    by_id(window, "card-preview");
    // statement, quote, list, figure, event, offer, a last slide, before and after, and collage
    shows(window, ".designer-template img", 9);
    inspect(window, "card-own-style");
    by_id(window, "card-field-headline").write(" today");
    let saved = design(window, &save());
    assert_eq!(json!([saved["look"], saved["designs"][0]["variation"]]), json!(["classic", 6]));

    edit();
    by_id(window, "card-photo").click();
    shows(window, "dialog .media-tile", 1);
    // WebKit drops a click if the placeholder under it gives way to the picture
    window.find("//dialog//*[contains(@class, 'media-tile')]//img");
    window.settle();
    window.find("//dialog//*[contains(@class, 'media-tile')]").click();
    by_id(window, "card-zoom");
    assert_eq!(design(window, &save())["look"], "classic");
}
