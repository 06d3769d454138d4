//! Settling a planned draft's warnings, and the last look at its words.

use serde_json::{Value, json};

use super::Scene;
use super::week_plan::{drafts, edit, list, next_week, schedule, set_up, stored};

const RYE: &str = "Our seeded rye costs £5.20";

/// A plan of one post, whose draft it returns.
fn paste(scene: &Scene, mut post: Value) -> Value {
    let brief = scene.ask("get_week_brief", json!({ "from": next_week() }));
    post["slot"] = json!(brief["slots"][0]["local"].as_str().unwrap().replace('T', " "));
    scene.ask("import_week_plan", json!({ "text": json!([post]).to_string() }));
    drafts(&scene.laptop).remove(0)
}

fn checks(scene: &Scene) -> Value {
    scene.ask("list_plan_warnings", json!({}))
}

fn warnings(scene: &Scene) -> Vec<Value> {
    list(&checks(scene)["drafts"][0]["warnings"]).to_vec()
}

fn schedules(scene: &Scene) -> bool {
    schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"] != json!([])
}

#[test]
fn a_confirmation_settles_one_warning_and_can_be_undone() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let draft = paste(&scene, json!({ "text": "Our seeded rye is gluten-free. It is vegan.", "support": [RYE] }));
    let confirm = |words: &str, confirmed: bool| {
        scene.ask("confirm_plan_warning", json!({ "post": draft["post"], "words": words, "confirmed": confirmed }))
    };
    let open = || list(&drafts(&scene.laptop)[0]["problems"]).len();
    assert_eq!(open(), 2);
    let done = confirm("vegan", true);
    assert!(open() == 1 && !schedules(&scene));
    scene.ask("undo", json!({ "undo": done["undo"] }));
    assert_eq!(open(), 2);

    confirm("vegan", true);
    confirm("vegan", false);
    assert_eq!(open(), 2);
    let unknown = json!({ "post": draft["post"], "words": "rye", "confirmed": true });
    assert!(scene.laptop.call("confirm_plan_warning", unknown).is_err());
    confirm("vegan", true);
    confirm("gluten-free", true);
    edit(&scene.laptop, &draft, "Our seeded rye is gluten-free. It is vegan. Come by!");
    assert!(warnings(&scene).iter().all(|warning| warning["confirmed"] == true) && schedules(&scene));
}

#[test]
fn a_confirmed_contradiction_is_settled_everywhere_until_the_fact_changes() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["instagram"]);
    let text = "Our seeded rye costs £4.20.";
    let card = json!({ "headline": "Seeded rye", "price": "£4.20" });
    let draft = paste(&scene, json!({ "format": "offer", "text": text, "support": [RYE], "card": card }));
    let confirm =
        |post: &Value| scene.ask("confirm_plan_warning", json!({ "post": post, "words": "£4.20", "confirmed": true }));
    let is_true = |post: &Value| {
        scene.ask("check_post_facts", json!({ "persona": persona, "text": text, "post": post }))["ok"] == true
    };
    let outdated = || ["list_outdated_posts", "list_outdated_cards"].map(|all| list(&scene.ask(all, json!({}))).len());
    assert!(!is_true(&draft["post"]) && outdated() == [0, 1]);
    confirm(&draft["post"]);
    assert!(schedules(&scene) && is_true(&draft["post"]) && !is_true(&Value::Null));
    assert_eq!(outdated(), [0, 0]);

    // Today confirms a post that is scheduled already
    scene.ask(
        "save_news",
        json!({ "text": "Our seeded rye costs £4.50.", "until": next_week() + jiff::Span::new().days(14) }),
    );
    assert!(!is_true(&draft["post"]) && outdated()[0] == 1);
    let done = confirm(&draft["post"]);
    assert!(is_true(&draft["post"]) && outdated()[0] == 0);
    scene.ask("undo", json!({ "undo": done["undo"] }));
    assert_eq!(outdated()[0], 1);

    let own = scene.ask("create_post", json!({ "draft": stored(&scene.laptop, &draft)["draft"] }))["post"].take();
    assert!(!is_true(&own));
    confirm(&own);
    assert!(is_true(&own));
}

#[test]
fn the_newest_change_after_an_import_with_a_finding_belongs_to_it() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let slot = scene.ask("get_week_brief", json!({ "from": next_week() }))["slots"][0]["local"].take();
    let post = json!({ "slot": slot, "text": "Our seeded rye costs £5.20.", "support": [RYE, "Our rye is airy"] });
    let imported = scene.ask("import_week_plan", json!({ "text": json!([post]).to_string() }));
    assert_eq!(warnings(&scene)[0]["why"]["cause"], "quotation_not_found");
    assert_eq!(scene.ask("list_changes", json!({}))["undo"][0]["undo"], imported["undo"][0]);
}

fn card_text(scene: &Scene) -> String {
    scene.ask("get_file_texts", json!({ "media": [drafts(&scene.laptop)[0]["image"]["media"]] })).to_string()
}

#[test]
fn the_card_follows_a_price_that_was_changed_in_the_caption_and_confirmed() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let card = json!({ "headline": "Worth the walk", "price": "£5.20" });
    let draft = paste(&scene, json!({ "format": "offer", "text": RYE, "support": [RYE], "card": card }));
    let retype = |text: &str| edit(&scene.laptop, &draft, text);
    // the facts can't tell what this price is for
    retype("Now £5.60. Come early!");
    assert_eq!(warnings(&scene)[0]["why"], json!({ "kind": "mismatch", "other": "£5.20", "on_card": true }));
    assert!(!schedules(&scene));

    retype("Our seeded rye costs £5.60.");
    scene.ask("confirm_plan_warning", json!({ "post": draft["post"], "words": "£5.60", "confirmed": true }));
    assert!(card_text(&scene).contains("£5.60") && !card_text(&scene).contains("£5.20"));
    assert!(schedules(&scene));
    assert_eq!(checks(&scene)["scheduled"][0]["warnings"][0]["confirmed"], true);
    assert_eq!(scene.ask("get_week_schedule", json!({}))["scheduled"][0]["contradictions"], json!([]));
}

#[test]
fn a_warning_says_when_only_the_card_has_its_words() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let card = json!({ "headline": "Seeded rye", "price": "£4.20" });
    paste(&scene, json!({ "format": "offer", "text": "Seeded rye is back.", "support": [RYE], "card": card }));
    assert_eq!(checks(&scene)["drafts"][0]["on_card"], json!(["£4.20"]));
}

#[test]
fn a_post_that_agrees_with_its_quotation_is_held_only_by_news_and_shows_that_once_scheduled() {
    const LOAF: &str = "A walnut loaf with honey is yours for £6.80.";
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    scene.ask(
        "save_fact",
        json!({ "persona": persona, "title": "Market", "text": "At the market it is yours for £6.80." }),
    );
    scene.ask(
        "save_fact",
        json!({ "persona": persona, "title": "Shop", "text": "A walnut loaf with honey costs £6.20." }),
    );
    let draft = paste(&scene, json!({ "text": LOAF, "support": ["At the market it is yours for £6.80."] }));
    assert!(warnings(&scene).is_empty() && schedules(&scene));
    let is_true = || {
        scene.ask("check_post_facts", json!({ "persona": persona, "text": LOAF, "post": draft["post"] }))["ok"] == true
    };
    let outdated = || list(&scene.ask("list_outdated_posts", json!({}))).len();
    assert!(is_true() && outdated() == 0);

    let until = next_week() + jiff::Span::new().days(14);
    scene.ask("save_news", json!({ "text": "A walnut loaf with honey costs £7.40.", "until": until }));
    assert_eq!(checks(&scene)["scheduled"][0]["warnings"][0]["words"], "£6.80");
    assert!(!is_true() && outdated() == 1);
}

#[test]
fn keeping_a_draft_confirms_none_of_its_words() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let draft = paste(&scene, json!({ "text": "Our seeded rye is vegan.", "support": [RYE] }));
    scene.ask("keep_planned_draft", json!({ "post": draft["post"], "kept": true }));
    assert!(!schedules(&scene));
    scene.ask("confirm_plan_warning", json!({ "post": draft["post"], "words": "vegan", "confirmed": true }));
    assert!(schedules(&scene));
}

#[test]
fn the_last_look_has_the_news_that_a_post_doesnt_quote() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    paste(&scene, json!({ "text": "Our seeded rye costs £5.20. Ask Mira for it.", "support": [RYE] }));
    let request = || scene.ask("get_second_reading", json!({})).as_str().unwrap().to_owned();
    assert!(!request().contains("news"));
    scene.ask("save_news", json!({ "text": "Mira has joined us at the counter." }));
    let text = request();
    assert!(text.contains("> Mira has joined us at the counter.") && !text.contains("[News]"), "{text}");
}

#[test]
fn one_fix_corrects_every_text_and_the_card_and_is_no_edit() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["instagram", "x"]);
    let text = "Our seeded rye costs £4.20. It is dense and moist, with sunflower and pumpkin seeds. Cut it thin, \
        toast it slowly, and spread the butter right to the edges. It likes cheese, it likes soup, and it likes being left \
        alone with you in a quiet kitchen. Which way do you like yours best, and who gets the crust?";
    let card = json!({ "headline": "Seeded rye", "price": "£4.20" });
    let post =
        json!({ "format": "offer", "text": text, "short": "Seeded rye, £4.20.", "support": [RYE], "card": card });
    let draft = paste(&scene, post);
    let found = warnings(&scene);
    assert_eq!(json!([found.len(), found[0]["words"], found[0]["fix"]]), json!([1, "£4.20", "£5.20"]));
    let fix = |value: &str| json!({ "post": draft["post"], "words": "£4.20", "fix": value });
    assert!(scene.laptop.call("fix_plan_warning", fix("£9.00")).is_err());

    let fixed = scene.ask("fix_plan_warning", fix("£5.20"));
    let now = drafts(&scene.laptop).remove(0);
    let on_card = scene.ask("get_file_texts", json!({ "media": [now["image"]["media"]] })).to_string();
    assert!(on_card.contains("£5.20") && !stored(&scene.laptop, &now)["draft"].to_string().contains("£4.20"));
    assert_eq!(json!([now["edited"], warnings(&scene)]), json!([false, []]));
    for undo in list(&fixed["undo"]) {
        scene.ask("undo", json!({ "undo": undo }));
    }
    assert_eq!(drafts(&scene.laptop)[0], draft);
    scene.ask("fix_plan_warning", fix("£5.20"));
    assert!(schedules(&scene));
}

#[test]
fn a_last_looks_finding_holds_the_draft_until_its_sentence_goes() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let card = json!({ "headline": "Seeded rye" });
    let draft = paste(
        &scene,
        json!({ "text": "Our seeded rye costs £5.20. Our rye is airy.", "support": [RYE], "card": card }),
    );
    let before = checks(&scene);
    assert_eq!(before["unread"], json!([draft["post"]]));
    assert_eq!(draft["problems"], json!([]));

    let request = scene.ask("get_second_reading", json!({}));
    assert!(scene.laptop.call("import_second_reading", json!({ "text": request })).is_err());
    let id = request.as_str().unwrap().lines().find_map(|line| line.strip_prefix("## Post ")).unwrap();
    let answer = json!({ "checked": [{ "id": id, "wrong": [{ "sentences": [2], "why": "It is dense." }] }] });
    let read = scene.ask("import_second_reading", json!({ "text": answer.to_string() }));
    assert_eq!(json!([read["doubtful"], checks(&scene)["unread"]]), json!([[draft["post"]], []]));
    assert_eq!(scene.ask("get_second_reading", json!({})), Value::Null);
    assert_eq!(warnings(&scene)[0]["why"], json!({ "kind": "meaning", "reason": "It is dense." }));

    edit(&scene.laptop, &draft, "Our seeded rye costs £5.20. Our rye is airy. Come by!");
    assert!(!schedules(&scene));
    edit(&scene.laptop, &draft, "Our seeded rye costs £5.20. It is dense.");
    assert!(schedules(&scene));
}

#[test]
fn a_language_without_word_lists_is_still_named_once_the_week_is_scheduled() {
    const SOUP: &str = "Onze erwtensoep wordt elke ochtend vers gemaakt met rookworst en groenten uit de buurt.";
    let scene = Scene::bare();
    let account = crate::ada::add_manual(&scene.laptop, "linkedin", "eetcafe");
    let persona = crate::personas::add_persona(&scene.laptop, "Eetcafé", &json!([account]));
    let menu = format!("{SOUP}\n\nWij zijn een gezellig eetcafé in het centrum van de stad, waar iedereen welkom is.");
    scene.ask("save_fact", json!({ "persona": persona, "title": "Menukaart", "text": menu }));
    paste(&scene, json!({ "text": SOUP, "support": [SOUP] }));
    assert_eq!(checks(&scene)["lacks_word_lists"], true);
    assert!(schedules(&scene));
    assert_eq!(checks(&scene)["lacks_word_lists"], true);
}
