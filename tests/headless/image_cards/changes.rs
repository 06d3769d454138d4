//! Another design, another photo and other words for one post.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::{
    accounts, card_of, column, design_of, edit, images, library, parts, photo, sizes, stored, undo_all, write,
};
use crate::ada::{self, ask};
use crate::assistant::week_plan::{drafts, next_week, schedule, set_up};

#[test]
fn another_design_keeps_each_accounts_size_slides_and_alt_text_and_can_be_undone() {
    let (_folder, _, _, app) = ada::start();
    let [instagram, x, linkedin] = accounts(&app, ["instagram", "x", "linkedin"]);
    let all = [instagram.clone(), x.clone(), linkedin.clone()];
    let post = write(&app, &Value::Null, &["Two tips", "Weigh it.", "Let it rest."], &all);
    ask(&app, "make_carousel", json!({ "post": post, "photo": photo(&app, "A loaf", 1) }));
    edit(&app, &post, |draft| {
        for (target, count) in [(1, 1), (2, 0)] {
            if draft["targets"][target]["variant"].is_null() {
                draft["targets"][target]["variant"] = draft["base"].clone();
            }
            draft["targets"][target]["variant"]["parts"][0]["images"].as_array_mut().unwrap().truncate(count);
        }
        draft["targets"][1]["variant"]["parts"][0]["images"][0]["alt"] = json!("My words");
    });
    ada::schedule(&app, post.as_str().unwrap(), 3_600).unwrap();
    let before = stored(&app, &post)["draft"].take();
    let files = library(&app);
    let shape = || {
        all.each_ref()
            .map(|account| (sizes(&app, &post, account), column(&json!(images(&app, &post, account)), "/alt")))
    };
    let shape_before = shape();

    let mut covers = BTreeSet::from([images(&app, &post, &x)[0]["media"].to_string()]);
    let mut changes = Vec::new();
    for _ in 0..2 {
        changes.push(ask(&app, "next_design", json!({ "post": post })));
        assert!(covers.insert(images(&app, &post, &x)[0]["media"].to_string()));
        assert_eq!(shape(), shape_before);
        assert_eq!(library(&app), files, "the replaced pictures have left the library");
    }
    assert_eq!(changes[0]["card"]["post"]["status"], "in_review");
    changes.iter().rev().for_each(|change| undo_all(&app, change));
    assert_eq!((stored(&app, &post)["draft"].take(), library(&app)), (before, files));
}

#[test]
fn another_photo_on_a_card_resets_its_framing_and_updates_the_generated_alt_text() {
    let (_folder, _, _, app) = ada::start();
    let [x, instagram] = accounts(&app, ["x", "instagram"]);
    let post = write(&app, &Value::Null, &["Rye is back."], &[x.clone(), instagram.clone()]);
    let card = json!({ "fields": { "headline": "Rye" }, "photo": photo(&app, "A loaf", 1), "post": post });
    let design = json!({ "layout": "inset", "variation": 2, "framing": { "zoom": 150, "x": 0, "y": 0 } });
    ask(&app, "render_design", json!({ "card": card, "designs": [design] }));
    edit(&app, &post, |draft| draft["base"]["parts"][0]["images"][0]["alt"] = json!("My words"));
    let alts = || BTreeSet::from([&x, &instagram].map(|account| images(&app, &post, account)[0]["alt"].to_string()));
    let expected = |alt: &str| BTreeSet::from([json!(alt).to_string(), json!("My words").to_string()]);

    let bun = photo(&app, "A bun", 2);
    ask(&app, "change_photo", json!({ "post": post, "photo": bun }));
    let card = card_of(&app, &post);
    assert_eq!(card["text"]["slides"][0]["photo"], bun);
    assert_eq!(
        design_of(&app, &card)["designs"],
        json!([{ "layout": null, "variation": 2, "stress": "", "framing": null }])
    );
    assert_eq!(alts(), expected("Rye. A bun"));
    assert_eq!([sizes(&app, &post, &x), sizes(&app, &post, &instagram)], [[(1_600, 900)], [(1_080, 1_350)]]);

    ask(&app, "change_photo", json!({ "post": post, "photo": null }));
    assert_eq!(alts(), expected("Rye"));
    let refusal = app.call("change_photo", json!({ "post": post, "photo": bun, "slide": 1 })).unwrap_err();
    assert!(refusal.message.contains("no such slide"), "{}", refusal.message);
}

#[test]
fn other_words_on_a_slide_reach_every_size_and_the_generated_alt_text() {
    let (_folder, _, _, app) = ada::start();
    let [x, instagram] = accounts(&app, ["x", "instagram"]);
    let post = write(&app, &Value::Null, &["Rye is back."], &[x.clone(), instagram.clone()]);
    let card = json!({ "fields": { "headline": "Rye" }, "photo": photo(&app, "A loaf", 1), "post": post });
    ask(&app, "render_design", json!({ "card": card, "designs": [{ "variation": 2 }] }));
    let before = stored(&app, &post)["draft"].take();
    for request in [
        json!({ "post": post, "fields": { "headline": " " } }),
        json!({ "post": post, "fields": { "colour": "Red" } }),
        json!({ "post": post, "slide": 1 }),
    ] {
        assert!(app.call("change_slide", request.clone()).is_err(), "{request}");
    }

    let changed = ask(&app, "change_slide", json!({ "post": post, "fields": { "headline": "Spelt" } }));
    for account in [&x, &instagram] {
        let image = images(&app, &post, account).remove(0);
        assert_eq!(image["alt"], "Spelt. A loaf");
        assert!(ask(&app, "get_file_texts", json!({ "media": [image["media"]] })).to_string().contains("Spelt"));
    }
    assert_eq!(design_of(&app, &card_of(&app, &post))["designs"][0]["variation"], 2);
    undo_all(&app, &changed);
    assert_eq!(stored(&app, &post)["draft"], before);

    let framing = json!({ "zoom": 150, "x": 0, "y": 0 });
    ask(&app, "change_slide", json!({ "post": post, "design": { "layout": "inset", "framing": framing } }));
    assert_eq!(design_of(&app, &card_of(&app, &post))["designs"][0]["framing"], framing);
}

#[test]
fn a_post_without_a_card_gets_the_new_photo_in_a_shape_that_its_network_takes() {
    let (_folder, _, _, app) = ada::start();
    let [instagram] = accounts(&app, ["instagram"]);
    let post = write(&app, &Value::Null, &["Rye is back."], std::slice::from_ref(&instagram));
    let tall = ada::import(&app, "tall.jpg", &testkit::picture::jpeg(600, 1_500, 3)).unwrap()["id"].take();
    let refusal = |command: &str, request: Value| app.call(command, request).unwrap_err().message;
    assert!(refusal("next_design", json!({ "post": post })).contains("no card"));
    let added = ask(&app, "change_photo", json!({ "post": post, "photo": tall }));
    let first = images(&app, &post, &instagram)[0]["media"].clone();
    assert_eq!(ask(&app, "get_media", json!({ "media": first }))["made_from"]["id"], tall);
    undo_all(&app, &added);
    assert!(images(&app, &post, &instagram).is_empty());

    let shown =
        json!([{ "media": photo(&app, "", 1), "alt": "A loaf" }, { "media": photo(&app, "", 2), "alt": "A bun" }]);
    edit(&app, &post, |draft| draft["base"]["parts"][0]["images"] = shown.clone());
    for (request, words) in [
        (json!({ "post": post, "photo": tall, "slide": 2 }), "no such image"),
        (json!({ "post": post, "photo": "ab".repeat(32) }), "isn’t in the library"),
        (json!({ "post": post }), "needs a photo"),
    ] {
        assert!(refusal("change_photo", request).contains(words), "{words}");
    }
    let changed = ask(&app, "change_photo", json!({ "post": post, "photo": tall, "slide": 1 }));
    let now = images(&app, &post, &instagram);
    assert_eq!(json!([changed["card"], now[0], now[1]["alt"]]), json!([null, shown[0], ""]));
    let copy = ask(&app, "get_media", json!({ "media": now[1]["media"] }));
    assert_eq!(copy["made_from"]["id"], tall);
    undo_all(&app, &changed);
    assert_eq!(parts(&app, &post, &instagram)[0]["images"], shown);
}

#[test]
#[ignore = "full suite"]
fn a_planned_draft_keeps_its_problems_and_only_a_chosen_picture_outlasts_the_next_paste() {
    let (_folder, _, _, app) = ada::start();
    let persona = set_up(&app, &["linkedin"]);
    let slots = ask(&app, "get_week_brief", json!({ "persona": persona, "from": next_week() }))["slots"].take();
    let slots = column(&slots, "/local");
    let paste = |posts: [(&str, &str); 2]| {
        let post = |((text, support), slot): (&(&str, &str), &String)| {
            let card = json!({ "headline": "Come by" });
            json!({ "slot": slot.replace('T', " "), "text": text, "support": [support], "card": card })
        };
        let text = Value::from_iter(posts.iter().zip(&slots).map(post)).to_string();
        ask(&app, "import_week_plan", json!({ "persona": persona, "text": text }))
    };
    let wrong = "Our seeded rye is gluten-free.";
    let terrace = "Twenty seats stand beneath an old walnut tree.";
    paste([(wrong, "Our seeded rye costs £5.20"), (terrace, terrace)]);
    let week = drafts(&app);
    assert_ne!(week[0]["problems"], json!([]));
    let state = || {
        let one = |draft: &Value| json!([draft["problems"], draft["warnings"], draft["edited"], draft["kept"]]);
        (Vec::from_iter(drafts(&app).iter().map(one)), ask(&app, "list_plan_lessons", json!({ "persona": persona })))
    };
    let before = state();

    // more often than a draft has room for proposals
    for _ in 0..13 {
        ask(&app, "next_design", json!({ "post": week[0]["post"] }));
    }
    ask(&app, "save_look", json!({ "persona": persona, "look": "poster" }));
    let redrawn = ask(&app, "redraw_cards", json!({ "persona": persona }));
    assert_eq!(redrawn["posts"].as_array().unwrap().len(), 2);
    assert_eq!(state(), before);
    assert_eq!(schedule(&app, &drafts(&app)[..1])["scheduled"], json!([]), "it is still held");
    undo_all(&app, &redrawn);
    assert_eq!(state(), before);
    ask(&app, "redraw_cards", json!({ "persona": persona }));

    let bun = "Knotted by hand each morning from a buttery dough.";
    let tart = "Almond pastry under slices of poached fruit.";
    paste([(bun, bun), (tart, tart)]);
    let texts = column(&json!(drafts(&app)), "/text");
    assert!(texts.iter().any(|text| text == wrong) && texts.iter().all(|text| text != terrace), "{texts:?}");
}

#[test]
fn each_photo_of_a_before_and_after_is_described_kept_and_can_be_changed() {
    let (_folder, _, _, app) = ada::start();
    let [x] = accounts(&app, ["x"]);
    let post = write(&app, &Value::Null, &["Two hours."], std::slice::from_ref(&x));
    let [dough, loaf, bun] = [("Dough", 1), ("A loaf", 2), ("A bun", 3)].map(|(alt, seed)| photo(&app, alt, seed));
    let fields = json!({ "headline": "Rye", "before": "Before", "after": "After" });
    let mut card = json!({ "template": "before_after", "fields": fields, "photo": dough, "post": post });
    card["more_photos"] = json!([loaf, bun]);
    app.call("render_card", card.clone()).unwrap_err();
    card["more_photos"] = json!([loaf]);
    ask(&app, "render_card", card);
    let alt = || images(&app, &post, &x)[0]["alt"].clone();
    assert_eq!(alt(), "Rye. Before: Dough. After: A loaf");

    ask(&app, "change_photo", json!({ "post": post, "photo": bun, "place": 1 }));
    ask(&app, "next_design", json!({ "post": post }));
    assert_eq!(alt(), "Rye. Before: Dough. After: A bun");
    assert!(card_of(&app, &post)["text"]["media"].as_array().unwrap().contains(&bun));

    app.call("change_photo", json!({ "post": post, "photo": loaf, "place": 2 })).unwrap_err();
    ask(&app, "change_photo", json!({ "post": post, "photo": null }));
    assert_eq!(alt(), "Rye. A bun");
}
