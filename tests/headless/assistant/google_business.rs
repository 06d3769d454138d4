//! What the plan gives a Google Business Profile. The bakery posts on Monday, Wednesday and Friday.

use serde_json::{Value, json};

use super::Scene;
use super::news_notes::{self, Asked};
use super::week_brief::{answer, brief, paste};
use super::week_plan::{drafts, list, plan, schedule, set_up, stored};
use crate::ada::{self, Program, ask};
use crate::computer::Computer;

/// What Google gets of each draft that it has. It is the persona's last account.
fn on_google(program: &impl Program) -> Vec<Value> {
    let mut all = drafts(program);
    all.retain(|draft| list(&draft["networks"]).contains(&json!("google_business")));
    let content = |draft: &Value| {
        let draft = stored(program, draft)["draft"].take();
        let variant = &list(&draft["targets"]).last().unwrap()["variant"];
        if variant.is_null() { draft["base"].clone() } else { variant.clone() }
    };
    all.iter().map(content).collect()
}

#[test]
#[ignore = "full suite"]
fn google_gets_one_plain_post_with_a_button_and_without_a_phone_number() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    let persona = set_up(laptop, &["instagram", "google_business"]);
    plan(laptop);
    assert_eq!((drafts(laptop).len(), on_google(laptop).len()), (3, 1));

    let mut written = answer(&brief(laptop, &persona));
    // the carousel comes first
    let slots = [0, 1].map(|at| written["posts"][at]["slot"].take());
    written["posts"][0]["slot"] = slots[1].clone();
    written["posts"][1]["slot"] = slots[0].clone();
    written["posts"][0]["text"] =
        json!("Our seeded rye is £5.20. Call 0117 496 0123 for yours.\n\nhttps://bakery.example/order");
    paste(laptop, &persona, &written.to_string());
    assert_eq!(paste(laptop, &persona, &written.to_string())["added"], json!([]), "the same posts are chosen again");
    let google = on_google(laptop);
    let parts = list(&google[0]["parts"]);
    assert_eq!((google.len(), parts.len(), list(&parts[0]["images"]).len()), (1, 1, 1), "{google:?}");
    assert_eq!(parts[0]["text"], "Our seeded rye is £5.20.");
    let button = json!({ "button": "order", "link": "https://bakery.example/order" });
    assert_eq!(google[0]["options"]["google_business"], button);
}

#[test]
#[ignore = "full suite"]
fn an_offer_goes_to_google_once_with_its_days_and_follows_their_correction() {
    const PIE: &str = "pie and a coffee for £5";
    let laptop = Computer::at("2027-01-04T08:00:00Z");
    set_up(&laptop, &["x", "google_business"]);
    let asked = Asked::new(&laptop, PIE);
    let item =
        json!({ "note": asked.label, "words": PIE, "kind": "offer", "from": "2027-01-12", "until": "2027-01-24" });
    let part = |slot: &str, part: &str, text: &str| json!({ "slot": slot, "part": part, "text": text, "support": [PIE], "card": { "headline": "Pie and a coffee" } });
    let announcement = part("2027-01-08 09:00", "announce", "Something warm is on its way: pie and a coffee for £5.");
    let item = news_notes::paste(&laptop, &json!({ "items": [item], "posts": [announcement] }))["items"][0].take();
    let brief = ask(&laptop, "get_week_brief", json!({ "from": "2027-01-11" }));
    let code = brief["text"].as_str().unwrap().split_once("\"plan\": \"").unwrap().1.split_once('"').unwrap().0;
    let start = part("2027-01-12 12:00", "start", "The oven is on, so come in. Pie and a coffee for £5.");
    news_notes::paste(&laptop, &json!({ "plan": code, "posts": [start] }));

    let offers = || Value::from_iter(on_google(&laptop).iter().map(|one| one["options"]["google_business"].clone()));
    let until = |last: &str| json!([{ "offer": "Pie and a coffee", "first_day": "2027-01-12", "last_day": last }]);
    assert_eq!((drafts(&laptop).len(), offers()), (2, until("2027-01-24")));
    ask(&laptop, "correct_item", json!({ "item": item, "days": { "from": "2027-01-12", "until": "2027-01-31" } }));
    assert_eq!(offers(), until("2027-01-31"));
}

#[test]
fn a_profile_that_is_added_later_is_offered_one_of_the_weeks_drafts() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    let persona = set_up(laptop, &["instagram"]);
    plan(laptop);
    let account = ada::add_manual(laptop, "google_business", "bakery");
    let base = ask(laptop, "list_personas", json!({}))[0]["persona"]["text"].take();
    let mut text = base.clone();
    text["accounts"].as_array_mut().unwrap().push(json!(account));
    ask(laptop, "save_persona", json!({ "persona": persona, "text": text, "base": base }));

    let offered = ask(laptop, "list_unplanned_accounts", json!({}))[0]["posts"].take();
    ask(laptop, "add_account_to_drafts", json!({ "account": account, "posts": offered }));
    let google = on_google(laptop);
    assert!(google.len() == 1 && !google[0]["parts"][0]["text"].as_str().unwrap().contains('#'), "{google:?}");
    assert_eq!(list(&schedule(laptop, &drafts(laptop))["scheduled"]).len(), 3);
}
