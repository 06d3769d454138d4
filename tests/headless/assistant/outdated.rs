//! A changed fact, a closure or a cancelled event puts the posts that it contradicts on hold.

use std::sync::Arc;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde_json::{Value, json};
use testkit::inside::{Ground, Inside};
use testkit::{HandClock, TeamServer};

use crate::ada::{self, Program};
use crate::teams::bakery;

const PRICES: &str = "A sourdough loaf costs €6.50.\nCarrot cake costs €6.50.\nA croissant costs €2.40.";
const LOAF: &str = "A sourdough loaf costs €6.50. Come early!";

fn ask(program: &impl Program, command: &str, body: Value) -> Value {
    program.call(command, body).unwrap()
}

fn status(program: &impl Program, post: &Value) -> Value {
    ask(program, "get_post", json!({ "post": post }))["post"]["status"].take()
}

fn held_by(reply: &Value) -> Vec<&Value> {
    reply["held_posts"].as_array().into_iter().flatten().map(|held| &held["post"]).collect()
}

fn change(program: &impl Program, posts: &Value, change: &str) {
    ask(program, "change_posts", json!({ "posts": posts, "change": { "change": change } }));
}

/// A persona with a manual account and [`PRICES`].
struct Shop {
    persona: Value,
    account: Value,
    fact: Value,
}

impl Shop {
    fn new(program: &impl Program, name: &str) -> Self {
        let account = ada::add_manual(program, "linkedin", name);
        let text = json!({ "name": name, "color": "fern", "voice": "", "audience": "", "accounts": [account] });
        ask(program, "save_persona", json!({ "persona": null, "text": text }));
        let all = ask(program, "list_personas", json!({}));
        let own = all.as_array().unwrap().iter().find(|view| view["persona"]["text"]["name"] == name).unwrap();
        let persona = own["persona"]["id"].clone();
        let mut saved = ask(program, "save_fact", json!({ "persona": persona, "title": "Prices", "text": PRICES }));
        Self { persona, account, fact: saved["fact"]["id"].take() }
    }

    fn write(&self, program: &impl Program, base: &Value) -> Value {
        let targets = json!([{ "account": self.account, "variant": null }]);
        let draft = json!({ "title": "", "persona": self.persona, "base": base, "targets": targets });
        ask(program, "create_post", json!({ "draft": draft }))
    }

    fn schedule(&self, program: &impl Program, text: &str) -> Value {
        let post = self.write(program, &ada::content(&[text]))["post"].take();
        ada::schedule(program, post.as_str().unwrap(), 3_600).unwrap();
        post
    }

    fn price_loaf(&self, program: &impl Program, price: &str) -> Value {
        ask(program, "save_fact", json!({ "fact": self.fact, "text": PRICES.replacen("6.50", price, 1) }))
    }
}

/// On Friday, 1 March 2030.
fn start() -> (tempfile::TempDir, Ground, Arc<HandClock>, Inside) {
    let clock = Arc::new(HandClock::at("2030-03-01T09:00:00Z".parse().unwrap()));
    let (folder, ground) = (tempfile::tempdir().unwrap(), Ground::default());
    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    ask(&app, "change_settings", json!({ "settings": { "zone": "UTC" } }));
    (folder, ground, clock, app)
}

#[test]
fn a_new_price_holds_only_the_posts_that_show_the_old_one_until_it_is_undone() {
    let (_folder, _, _, app) = start();
    let shop = Shop::new(&app, "Bakery");
    let wrong = shop.schedule(&app, LOAF);
    let paused = shop.schedule(&app, LOAF);
    change(&app, &json!([paused]), "hold");
    let right = [
        shop.schedule(&app, "Carrot cake for €6.50"),
        shop.schedule(&app, "A sourdough loaf costs €5.90."),
        Shop::new(&app, "Rival").schedule(&app, LOAF),
    ];

    let saved = shop.price_loaf(&app, "7.20");
    assert_eq!(held_by(&saved), [&wrong]);
    assert_eq!(saved["held_posts"][0]["contradictions"][0]["expected"], "€7.20");
    assert_eq!(status(&app, &wrong), "held");
    assert!(right.iter().all(|post| status(&app, post) == "scheduled"));

    assert_eq!(
        ask(&app, "list_changes", json!({}))["undo"][0]["undo"],
        saved["undo"],
        "the hold is no step of its own"
    );
    ask(&app, "undo", json!({ "undo": saved["undo"] }));
    assert_eq!([status(&app, &wrong), status(&app, &paused)], ["scheduled", "held"]);

    assert_eq!(held_by(&shop.price_loaf(&app, "7.20")), [&wrong]);
    shop.price_loaf(&app, "6.50");
    assert_eq!(status(&app, &wrong), "scheduled", "the old price was typed again");
}

#[test]
fn a_post_that_is_sent_anyway_or_scheduled_later_waits_only_for_another_change() {
    let (_folder, _, _, app) = start();
    let shop = Shop::new(&app, "Bakery");
    let post = shop.schedule(&app, LOAF);
    shop.price_loaf(&app, "7.20");
    change(&app, &json!([post]), "resume");
    assert_eq!(ask(&app, "list_outdated_posts", json!({})), json!([]));
    let later = shop.schedule(&app, LOAF);

    let text = PRICES.replacen("6.50", "7.20", 1).replace("2.40", "2.60");
    assert!(held_by(&ask(&app, "save_fact", json!({ "fact": shop.fact, "text": text }))).is_empty());
    assert_eq!([status(&app, &post), status(&app, &later)], ["scheduled", "scheduled"]);
    assert_eq!(held_by(&shop.price_loaf(&app, "7.90")), [&post]);
}

#[test]
fn undoing_send_anyway_brings_the_reason_back() {
    let (_folder, _, _, app) = start();
    let shop = Shop::new(&app, "Bakery");
    let post = shop.schedule(&app, LOAF);
    shop.price_loaf(&app, "7.20");
    change(&app, &json!([post]), "send_anyway");
    let undo = ask(&app, "list_changes", json!({}))["undo"][0]["undo"].take();
    ask(&app, "undo", json!({ "undo": undo }));
    assert_eq!(ask(&app, "list_outdated_posts", json!({}))[0]["held"], json!([post]));
    ask(&app, "correct_outdated_post", json!({ "post": post }));
    assert_eq!(status(&app, &post), "scheduled");
}

#[test]
fn ending_a_persons_hold_does_not_accept_a_price_that_changed_meanwhile() {
    let (_folder, _, _, app) = start();
    let shop = Shop::new(&app, "Bakery");
    let posts = [LOAF, "Carrot cake for €6.50"].map(|text| shop.schedule(&app, text));
    change(&app, &json!(posts), "hold");
    shop.price_loaf(&app, "7.20");
    change(&app, &json!(posts), "resume");
    assert_eq!(posts.each_ref().map(|post| status(&app, post)), ["held", "scheduled"]);
    change(&app, &json!([posts[0]]), "send_anyway");
    assert_eq!(status(&app, &posts[0]), "scheduled");
}

#[test]
fn a_post_without_a_persona_follows_the_facts_of_its_accounts_persona() {
    let (_folder, _, _, app) = start();
    let shop = Shop { persona: Value::Null, ..Shop::new(&app, "Bakery") };
    let post = shop.schedule(&app, LOAF);
    assert_eq!(held_by(&shop.price_loaf(&app, "7.20")), [&post]);
    ask(&app, "correct_outdated_post", json!({ "post": post }));
    assert_eq!(status(&app, &post), "scheduled");
}

#[test]
fn removing_the_item_or_the_price_list_releases_nothing() {
    let (_folder, _, _, app) = start();
    let shop = Shop::new(&app, "Bakery");
    let post = shop.schedule(&app, LOAF);
    shop.price_loaf(&app, "7.20");
    ask(&app, "save_fact", json!({ "fact": shop.fact, "text": "A croissant costs €2.40." }));
    assert_eq!(status(&app, &post), "held");
    ask(&app, "delete_fact", json!({ "fact": shop.fact }));
    assert_eq!(status(&app, &post), "held");
}

#[test]
fn new_opening_hours_hold_a_post_with_the_old_ones() {
    let (_folder, _, _, app) = start();
    let shop = Shop::new(&app, "Bakery");
    let hours = |closes: &str| format!("We are open Monday to Friday from 8am to {closes}.");
    let fact = ask(&app, "save_fact", json!({ "persona": shop.persona, "text": hours("6pm") }))["fact"]["id"].take();
    let post = shop.schedule(&app, "We're open until 6pm on Friday.");
    assert_eq!(held_by(&ask(&app, "save_fact", json!({ "fact": fact, "text": hours("5pm") }))), [&post]);
}

#[test]
fn correcting_a_post_changes_its_text_and_card_and_releases_it() {
    let (_folder, _, _, app) = start();
    let shop = Shop::new(&app, "Bakery");
    let typed = shop.schedule(&app, "A sourdough loaf costs 6.50 €. Carrot cake costs €6.50.");
    let drawn = shop.write(&app, &ada::content(&["Fresh from the oven"]))["post"].take();
    let fields = json!({ "headline": "Sourdough loaf", "price": "€6.50" });
    ask(&app, "render_card", json!({ "template": "offer", "fields": fields, "post": drawn }));
    ada::schedule(&app, drawn.as_str().unwrap(), 7_200).unwrap();
    assert_eq!(held_by(&shop.price_loaf(&app, "7.20")), [&typed, &drawn]);

    ask(&app, "correct_outdated_post", json!({ "post": drawn }));
    let corrected = ask(&app, "correct_outdated_post", json!({ "post": typed }));
    assert_eq!([status(&app, &typed), status(&app, &drawn)], ["scheduled", "scheduled"]);
    assert_eq!(ask(&app, "list_outdated_posts", json!({})), json!([]));
    let text = ask(&app, "get_post", json!({ "post": typed }))["post"]["draft"]["base"]["parts"][0]["text"].take();
    assert_eq!(text, "A sourdough loaf costs 7.20 €. Carrot cake costs €6.50.");
    let card = ask(&app, "get_post", json!({ "post": drawn }))["post"]["draft"]["base"]["parts"][0]["images"].take();
    assert_eq!(card[0]["alt"], "Sourdough loaf. €7.20");

    for undo in corrected["undo"].as_array().unwrap() {
        ask(&app, "undo", json!({ "undo": undo }));
    }
    assert_ne!(status(&app, &typed), "scheduled", "it has the old price again");
}

#[test]
fn a_recurring_post_waits_with_its_later_occurrences_and_is_corrected_at_once() {
    let (folder, ground, clock, app) = start();
    let shop = Shop::new(&app, "Bakery");
    let first = shop.write(&app, &ada::content(&[LOAF]));
    let when = json!({ "local": "2030-03-04T09:00:00", "zone": "UTC", "fold": "first" });
    let repeat = json!({ "post": first["post"], "read": first["version"], "rule": "FREQ=WEEKLY", "when": when });
    ask(&app, "repeat_post", repeat);
    let made = held_by(&shop.price_loaf(&app, "7.20")).len();
    assert!(made > 1);

    app.end();
    clock.sleep_through(Duration::from_hours(28 * 24));
    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    let listed = || ask(&app, "list_outdated_posts", json!({}));
    testkit::until("the new occurrences are on hold", Duration::from_secs(60), || {
        (listed()[0]["held"].as_array()?.len() > made).then_some(())
    });
    let held = listed()[0]["held"].take();
    let (passed, ahead) = held.as_array().unwrap().split_at(4);
    ask(&app, "correct_outdated_post", json!({ "post": ahead[0] }));
    assert!(ahead.iter().all(|post| status(&app, post) == "scheduled"));
    assert_eq!(listed()[0]["held"], json!(passed));
}

#[test]
fn a_manual_post_that_is_due_is_held_too_and_a_correction_frees_it() {
    let (_folder, _, clock, app) = start();
    let shop = Shop::new(&app, "Bakery");
    let post = shop.schedule(&app, LOAF);
    clock.sleep_through(Duration::from_secs(3_660));
    ada::until_status(&app, post.as_str().unwrap(), "your_turn");
    assert_eq!(held_by(&shop.price_loaf(&app, "7.20")), [&post]);
    ask(&app, "correct_outdated_post", json!({ "post": post }));
    assert_ne!(status(&app, &post), "held");
}

#[test]
fn a_closure_with_certain_days_holds_the_posts_that_name_them() {
    let (_folder, _, _, app) = start();
    let shop = Shop::new(&app, "Bakery");
    let dated = shop.schedule(&app, "Join us for brunch on 4 March from 9am.");
    let later = ["Join us for brunch on 7 March from 9am.", "Join us for brunch on 11 March from 9am."];
    let later = later.map(|text| shop.schedule(&app, text));
    let news = |text: &str| ask(&app, "save_news", json!({ "persona": shop.persona, "text": text }));
    assert!(held_by(&news("Closed after Friday.")).is_empty());
    assert_eq!(held_by(&news("We are closed on Thursday.")), [&later[0]]);
    assert_eq!(held_by(&news("We are closed on the 11th.")), [&later[1]]);
    let saved = news("We are closed on Monday 4 March.");
    assert_eq!(held_by(&saved), [&dated]);
    assert_eq!(ask(&app, "list_outdated_posts", json!({})).as_array().unwrap().len(), 3);
    ask(&app, "delete_news", json!({ "news": saved["news"]["id"] }));
    assert!(later.iter().all(|post| status(&app, post) == "held"));
    assert_eq!(status(&app, &dated), "scheduled");
}

#[test]
fn a_cancelled_event_holds_its_announcement_and_not_the_apology() {
    let (_folder, _, _, app) = start();
    let shop = Shop::new(&app, "Bakery");
    let import = |state: &str| {
        let lines = format!(
            "BEGIN:VCALENDAR|VERSION:2.0|BEGIN:VEVENT|UID:a|DTSTART:20300312T190000Z|SUMMARY:Jazz night|STATUS:{state}|\
             END:VEVENT|BEGIN:VEVENT|UID:b|DTSTART:20300313T190000Z|SUMMARY:Quiz|END:VEVENT|END:VCALENDAR|"
        );
        let data = BASE64.encode(lines.replace('|', "\r\n"));
        ask(&app, "import_calendar", json!({ "persona": shop.persona, "name": "events.ics", "data": data }))
    };
    import("CONFIRMED");
    let post = shop.schedule(&app, "Jazz night is on 12 March at 19:00.");
    shop.schedule(&app, "Jazz night on 12 March is cancelled.");
    assert_eq!(held_by(&import("CANCELLED")), [&post]);
    import("CONFIRMED");
    assert_eq!(status(&app, &post), "scheduled");
}

#[test]
#[ignore = "full suite"]
fn a_colleagues_post_is_held_once_when_it_meets_an_offline_change() {
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let shop = Shop::new(&ada, "Bakery");
    ada.settles();
    ben.settles();
    server.stop();
    let post = shop.schedule(&ben, LOAF);
    assert!(held_by(&shop.price_loaf(&ada, "7.20")).is_empty());
    server.begin();
    let settle = || [&ben, &ada, &ben].map(|laptop| laptop.settles());
    testkit::until("both see the hold", Duration::from_secs(60), || {
        settle();
        (status(&ada, &post) == "held" && status(&ben, &post) == "held").then_some(())
    });
    change(&ben, &json!([post]), "resume");
    settle();
    ask(&ada, "save_fact", json!({ "fact": shop.fact, "title": "Price list" }));
    settle();
    assert_eq!([status(&ada, &post), status(&ben, &post)], ["scheduled", "scheduled"]);
}
