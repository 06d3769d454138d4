//! Redrawing a persona's cards after its look or its brand has changed.

use serde_json::{Value, json};
use testkit::inside::Inside;

use super::{
    ADD_STYLES, DELETE_DESIGNS, accounts, card_of, change_database, design_of, photo, stored, undo_all, write,
};
use crate::ada::{self, Program, ask};
use crate::personas::add_persona;

fn post_with_card(app: &impl Program, persona: &Value, account: &Value, headline: &str) -> Value {
    let post = write(app, persona, &[headline], std::slice::from_ref(account));
    ask(app, "render_card", json!({ "fields": { "headline": headline }, "post": post }));
    post
}

fn to_redraw(app: &impl Program, persona: &Value) -> Value {
    ask(app, "list_cards_to_redraw", json!({ "persona": persona }))
}

#[test]
fn a_new_look_colour_logo_font_or_name_makes_a_card_out_of_date() {
    let (_folder, _, _, app) = ada::start();
    let [x, linkedin] = accounts(&app, ["x", "linkedin"]);
    let persona = add_persona(&app, "Harbour", &json!([x]));
    let other = add_persona(&app, "Zenith", &json!([linkedin]));
    let post = post_with_card(&app, &persona, &x, "Rye");
    let others_post = post_with_card(&app, &other, &linkedin, "Yoga");
    let others_before = stored(&app, &others_post);
    let logo = photo(&app, "", 1);
    let text = json!({ "name": "Harbour Bakery", "color": "fern", "voice": "", "audience": "", "accounts": [x] });
    for (command, request) in [
        ("save_look", json!({ "persona": persona, "look": "soft" })),
        ("save_persona_brand", json!({ "brand": { "persona": persona, "colours": ["#b84a31"] } })),
        ("save_persona", json!({ "persona": persona, "text": text })),
        ("save_headline_font", json!({ "persona": persona, "family": "DM Serif Display" })),
        ("save_persona_brand", json!({ "brand": { "persona": persona, "colours": ["#b84a31"], "logo": logo } })),
    ] {
        assert_eq!(to_redraw(&app, &persona)["posts"], json!([]), "before {request}");
        ask(&app, command, request.clone());
        assert_eq!(to_redraw(&app, &persona)["posts"], json!([post]), "{request}");
        ask(&app, "redraw_cards", json!({ "persona": persona }));
    }
    assert_eq!(to_redraw(&app, &persona)["posts"], json!([]));
    assert_eq!(stored(&app, &others_post), others_before);
}

#[test]
fn a_brand_that_changes_back_without_showing_is_not_offered_for_ever() {
    let (_folder, _, clock, app) = ada::start();
    let [x] = accounts(&app, ["x"]);
    let persona = add_persona(&app, "Harbour", &json!([x]));
    let post = post_with_card(&app, &persona, &x, "Rye");
    let before = stored(&app, &post);
    // a font that isn't installed changes no picture
    for family in ["No Such", ""] {
        clock.set_by(jiff::SignedDuration::from_secs(1));
        ask(&app, "save_headline_font", json!({ "persona": persona, "family": family }));
        assert_eq!(ask(&app, "redraw_cards", json!({ "persona": persona }))["posts"], json!([]));
        assert_eq!(to_redraw(&app, &persona)["posts"], json!([]));
    }
    assert_eq!(stored(&app, &post), before);
}

#[test]
#[ignore = "full suite"]
fn a_redraw_lapses_sign_offs_and_skips_what_a_client_rejected_or_what_is_due() {
    let (_folder, _, clock, app) = ada::start();
    let [linkedin] = accounts(&app, ["linkedin"]);
    let persona = add_persona(&app, "Harbour", &json!([linkedin]));
    let posts = ["Due", "Approved", "Rejected", "Draft"];
    let posts = posts.map(|headline| post_with_card(&app, &persona, &linkedin, headline));
    let [due, approved, rejected, draft] = &posts;
    for (post, ahead) in [(due, 60), (approved, 7_200), (rejected, 10_800)] {
        ada::schedule(&app, post.as_str().unwrap(), ahead).unwrap();
    }
    let review = json!({ "persona": persona, "posts": [approved, rejected], "language": "english" });
    let review = ask(&app, "export_review", review)["review"].take();
    ask(&app, "import_review", json!({ "review": review, "approved": [1], "changes_requested": [2] }));
    let mut edited = stored(&app, rejected);
    edited["draft"]["base"]["parts"][0]["text"] = json!("Other words");
    ask(&app, "edit_draft", json!({ "post": rejected, "read": edited["version"], "draft": edited["draft"] }));
    clock.set_by(jiff::SignedDuration::from_secs(70));
    ada::until_status(&app, due.as_str().unwrap(), "your_turn");
    let drafts = || posts.each_ref().map(|post| stored(&app, post)["draft"].take());
    let before = drafts();

    ask(&app, "save_look", json!({ "persona": persona, "look": "classic" }));
    let listed = to_redraw(&app, &persona);
    assert_eq!(json!([listed["signed_off"], listed["skipped"]]), json!([[approved], [due, rejected]]));
    let one = ask(&app, "redraw_cards", json!({ "persona": persona, "posts": [draft] }));
    assert_eq!(json!([one["posts"], one["signed_off"]]), json!([[draft], []]));
    let rest = ask(&app, "redraw_cards", json!({ "persona": persona }));
    assert_eq!(
        json!([rest["posts"], rest["signed_off"], rest["skipped"]]),
        json!([[approved], [approved], [due, rejected]])
    );
    let changed = Vec::from_iter(drafts().iter().zip(&before).map(|(now, before)| now != before));
    assert_eq!(changed, [false, true, false, true]);
    assert_eq!(stored(&app, approved)["status"], "in_review");
    let clients = ask(&app, "list_client_posts", json!({}));
    let states = [approved, rejected].map(|post| &clients[post.as_str().unwrap()]["state"]);
    assert_eq!(states, ["edited", "changes_requested"]);

    undo_all(&app, &rest);
    undo_all(&app, &one);
    assert_eq!(drafts(), before);
}

#[test]
fn a_card_without_a_look_is_redrawn_in_its_personas() {
    for sql in [DELETE_DESIGNS, ADD_STYLES] {
        let (folder, ground, clock, app) = ada::start();
        let [x] = accounts(&app, ["x"]);
        let persona = add_persona(&app, "Harbour", &json!([x]));
        let post = post_with_card(&app, &persona, &x, "Rye");
        app.end();
        assert_eq!(change_database(folder.path(), sql), 1);
        let app = Inside::start(folder.path(), &ground, &clock).unwrap();

        assert_eq!(to_redraw(&app, &persona)["posts"], json!([post]));
        ask(&app, "save_persona_brand", json!({ "brand": { "persona": persona, "colours": ["#b84a31"] } }));
        assert_eq!(ask(&app, "redraw_cards", json!({ "persona": persona }))["posts"], json!([post]));
        assert_eq!(design_of(&app, &card_of(&app, &post))["look"], "editorial");
        assert_eq!(to_redraw(&app, &persona)["posts"], json!([]));
    }
}

#[test]
#[ignore = "full suite"]
fn the_samples_personas_have_different_looks_and_their_cards_are_up_to_date() {
    let (_folder, _, _, app) = ada::start();
    ask(&app, "open_sample", json!({}));
    let mut looks = std::collections::BTreeSet::new();
    for view in ask(&app, "list_personas", json!({})).as_array().unwrap() {
        let persona = &view["persona"]["id"];
        assert!(looks.insert(ask(&app, "get_look", json!({ "persona": persona })).to_string()));
        assert_eq!(to_redraw(&app, persona), json!({ "posts": [], "signed_off": [], "skipped": [] }));
        ask(&app, "save_look", json!({ "persona": persona, "look": "clean" }));
    }
    let shop = ask(&app, "list_personas", json!({}))[0]["persona"]["id"].take();
    assert_eq!(to_redraw(&app, &shop)["posts"].as_array().unwrap().len(), 5, "four posts and a Story");
}
