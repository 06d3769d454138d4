//! The words in a post's files reach the fact check and a team's approval rules.

use base64::Engine as _;

use super::*;

/// A card, the card rotated, and a smaller copy of that.
fn card_and_copies(app: &impl Program, fields: &Value) -> [Value; 3] {
    let card = ask(app, "render_card", json!({ "template": "offer", "fields": fields }))["images"][0]["media"].take();
    let crop = json!({ "left": 0, "top": 0, "width": 400_000, "height": 400_000 });
    let rotated = ask(app, "edit_photo", json!({ "media": card, "rotate": 90, "crop": crop }))["media"]["id"].take();
    let cropped = ask(app, "fit_image", json!({ "media": rotated, "fit": { "crop": crop } }))["media"]["id"].take();
    [card, rotated, cropped]
}

fn caption_file(app: &impl Program, [first, second]: [&str; 2]) -> Value {
    let file = format!("WEBVTT\n\n00:00.000 --> 00:01.000\n{first}\n\n00:01.000 --> 00:02.000\n{second}\n");
    let data = base64::engine::general_purpose::STANDARD.encode(file);
    ask(app, "import_attachment", json!({ "name": "talk.vtt", "data": data }))["media"]["id"].take()
}

fn schedule_with(app: &impl Program, persona: &Value, accounts: &[Value], image: &Value) -> Value {
    let post = write(app, persona, &[&format!("New: {image}")], accounts);
    edit(app, &post, |draft| draft["base"]["parts"][0]["images"] = json!([{ "media": image, "alt": "An offer" }]));
    ada::schedule(app, post.as_str().unwrap(), 3_600).unwrap();
    post
}

#[test]
fn the_fact_check_reads_copies_of_a_card_and_captions() {
    let (_folder, _, _, app) = ada::start();
    let x = accounts(&app, ["x"]);
    let persona = add_persona(&app, "Harbour", &json!(x));
    ask(&app, "save_fact", json!({ "persona": persona, "text": "A sourdough loaf costs €7." }));
    for image in card_and_copies(&app, &json!({ "headline": "Sourdough loaf", "price": "€6.50", "old_price": "€8" }))
    {
        schedule_with(&app, &persona, &x, &image);
    }
    let outdated = ask(&app, "list_outdated_posts", json!({}));
    let found = outdated.as_array().unwrap().iter().map(|post| column(&post["contradictions"], "/found").join(" "));
    assert_eq!(Vec::from_iter(found), ["€6.50"; 3]);

    let file = caption_file(&app, ["A sourdough loaf", "costs €5."]);
    let texts = ask(&app, "get_file_texts", json!({ "media": [file] }));
    assert_eq!(texts[file.as_str().unwrap()]["text"], "A sourdough loaf costs €5.");
}

#[test]
fn a_claim_to_avoid_is_found_however_it_is_typed() {
    let (_folder, _, _, app) = ada::start();
    let persona = add_persona(&app, "Harbour", &json!([]));
    ask(&app, "save_fact", json!({ "persona": persona, "kind": "avoid", "text": "激安、最高\norganic" }));
    for (text, found) in [
        ("𝗡𝗲𝘄 今日はパンが激安です", "激安"),
        ("#OrganicBread", "Organic"),
        ("It is not ｏｒｇａｎｉｃ", ""),
        ("Thanks, @organic", ""),
    ] {
        let check = ask(&app, "check_facts", json!({ "persona": persona, "text": text }));
        assert_eq!(column(&check["contradictions"], "/found").join(" "), found, "{text}");
    }
}

#[test]
fn a_files_words_do_not_keep_it_from_retention() {
    let (_folder, _, clock, app) = ada::start();
    let files = card_and_copies(&app, &json!({ "headline": "Quinces", "price": "€2" }));
    ask(&app, "delete_media", json!({ "media": files }));
    clock.set_by(SignedDuration::from_hours(31 * 24));
    // the copy goes first, and then its original
    for _ in 0..2 {
        ask(&app, "set_retention", json!({ "retention": { "posts_days": 30 } }));
    }
    assert_eq!(ask(&app, "get_file_texts", json!({ "media": files })), json!({}));
}

#[test]
#[ignore = "full suite"]
fn an_approver_is_asked_about_the_words_in_a_teammates_files() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let x = accounts(&ada, ["x"]);
    let persona = add_persona(&ada, "Harbour", &json!(x));
    let (id, only_if) = ("00000000-0000-0000-0000-000000000000", json!([{ "mentions": ["money back"] }]));
    let step = json!({ "id": id, "name": "Legal", "people": [ada.team()["me"]], "only_if": only_if });
    ada.ask(
        "save_chain",
        json!({ "chain": null, "read": 0, "text": { "name": "Claims", "covers": {}, "time_counts": false, "steps": [step] } }),
    );
    ada.settles();
    ben.settles();

    let files = card_and_copies(&ben, &json!({ "headline": "Money-back offer", "price": "€2" }));
    let posts = files.map(|image| schedule_with(&ben, &persona, &x, &image));
    let captioned = [["Your money", "back"], ["Your money", "well spent"]].map(|cues| {
        let (post, file) = (write(&ben, &persona, &["Watch"], &x), caption_file(&ben, cues));
        edit(&ben, &post, |draft| draft["base"]["options"] = json!({ "x": { "captions": file } }));
        post
    });
    ben.settles();
    ada.settles();
    let needs_approval = |post: Value| ada.ask("get_approval", json!({ "post": post }))["approval"] == "not_submitted";
    assert_eq!(captioned.map(needs_approval), [true, false]);
    assert_eq!(ada.ask("get_to_approve", json!({}))["count"], 3);
    let read = json!([{ "post": posts[1], "read": stored(&ada, &posts[1])["version"] }]);
    ada.ask("review_posts", json!({ "posts": read, "verdict": "approve", "note": "" }));
    ada.settles();
    ben.settles();
    assert_eq!(posts.map(|post| stored(&ben, &post)["status"].take()), ["in_review", "scheduled", "in_review"]);
}
