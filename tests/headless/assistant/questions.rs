//! Three questions a week, and starting without a website.

use std::collections::BTreeSet;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use jiff::SignedDuration;
use serde_json::{Value, json};
use testkit::TeamServer;

use super::Scene;
use super::week_plan::{drafts, list, next_week, schedule, set_up};
use crate::ada::{self, Program, ask};
use crate::inbox;
use crate::personas::add_persona;
use crate::teams::bakery;

const WEEK: SignedDuration = SignedDuration::from_hours(7 * 24);

/// It is Wednesday, so no week ends during a test.
pub(super) fn midweek() -> Scene {
    let scene = Scene::bare();
    let weekday = testkit::scripted::now().to_zoned_datetime(jiff::tz::TimeZone::UTC).weekday();
    scene.clock.set_by(SignedDuration::from_hours(24 * i64::from(weekday.until(jiff::civil::Weekday::Wednesday))));
    scene
}

pub(super) fn open(program: &impl Program) -> Vec<Value> {
    list(&ask(program, "list_questions", json!({}))["questions"]).to_vec()
}

fn answer(question: &Value, text: &str) -> Value {
    json!({ "question": question["id"], "text": text })
}

#[test]
fn a_fragment_becomes_a_fact_and_a_whole_post_once_and_can_be_undone() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let week = open(&scene.laptop);
    assert_eq!(json!([week.len(), week[0]["kind"], week[0]["subject"]]), json!([3, "product", "Seeded rye"]));
    for nothing in ["No idea, sorry", "yes", "🤷"] {
        assert_eq!(scene.fault("answer_question", answer(&week[1], nothing)), "bad_request");
    }
    assert!(scene.laptop.call("answer_question", answer(&week[1], &"long ".repeat(400))).is_err());

    let request = answer(&week[1], "the rye. takes 3 days");
    for undo in list(&scene.ask("answer_question", request.clone())["undo"]) {
        scene.ask("undo", json!({ "undo": undo }));
    }
    assert_eq!((open(&scene.laptop), drafts(&scene.laptop).len()), (week.clone(), 0));
    assert_eq!(list(&scene.ask("list_facts", json!({}))).len(), 1);

    let saved = scene.ask("answer_question", request.clone());
    let scene = scene.restarted();
    assert_eq!(scene.ask("answer_question", request)["post"], saved["post"]);
    assert_eq!(scene.fault("answer_question", answer(&week[1], "Croissants")), "bad_request");
    assert_eq!(scene.ask("get_fact", json!({ "fact": saved["fact"] }))["text"], "The rye. Takes 3 days.");
    assert_eq!(open(&scene.laptop), [week[0].clone(), week[2].clone()]);
    let planned = drafts(&scene.laptop);
    assert_eq!(planned[0]["text"], "What takes longest to get right:\n\nThe rye. Takes 3 days.");
    let draft = scene.ask("get_post", json!({ "post": saved["post"] }))["post"]["draft"].take();
    let cards = scene.ask("find_cards", json!({ "media": [draft["base"]["parts"][0]["images"][0]["media"]] }));
    let fields = json!({ "label": "What takes longest to get right", "headline": "The rye. Takes 3 days." });
    assert_eq!(cards[0]["card"]["text"]["slides"][0]["fields"], fields);
    assert_eq!(list(&schedule(&scene.laptop, &planned)["scheduled"]).len(), 1);
}

#[test]
fn no_question_returns_in_half_a_year_and_a_skipped_one_never_does() {
    let scene = midweek();
    set_up(&scene.laptop, &[]);
    let mut seen = BTreeSet::new();
    for week in 0..26 {
        seen.extend(open(&scene.laptop).iter().map(|question| question["text"].to_string()));
        scene.clock.set_by(WEEK);
        assert_eq!(seen.len(), 3 * (week + 1));
    }
    let skipped = open(&scene.laptop).remove(1);
    scene.ask("skip_question", json!({ "question": skipped["id"] }));
    for _ in 0..2 {
        let week = open(&scene.laptop);
        assert!(week.len() == 3 && !week.contains(&skipped), "{week:?}");
        scene.clock.set_by(WEEK * 26);
    }
}

#[test]
fn a_menu_without_prices_has_products_and_a_short_page_has_none() {
    let scene = midweek();
    let dishes = ["Leek", "Onion", "Pumpkin", "Tomato"]
        .map(|main| {
            ["soup", "tart", "salad", "pie"].map(|dish| format!("# {main} {dish}\nWith herbs from the garden.\n"))
        })
        .concat();
    for (count, subject) in [(4, ""), (16, "Leek soup")] {
        let persona = scene.persona(&format!("Kitchen {count}"), &[]);
        scene.ask("save_fact", json!({ "persona": persona, "title": "Kitchen", "text": dishes[..count].concat() }));
        assert_eq!(scene.ask("list_questions", json!({ "persona": persona }))["questions"][0]["subject"], subject);
    }
}

#[test]
fn services_and_pages_without_prices_are_asked_about_but_not_people_or_places() {
    let scene = midweek();
    let cases = [
        ("Cardápio", "", "# Entradas\n# Sopa de Cebola\n# Salada Verde", "Sopa de Cebola"),
        ("Garage", "", "# Our services\n- Wheel truing\n- Brake repair\n- Bike fitting", "Wheel truing"),
        ("Dogs", "", "Warm bath\nNail care\nPuppy cut\nWe offer baths, nail care and more.", "Warm bath"),
        ("Aerial yoga", "aerial-yoga/", "Stretch in a hammock.", "Aerial yoga"),
        ("Mia Brown", "team/mia-brown/", "Mia teaches on Mondays.", ""),
        ("Studio", "", "Mill Lane\nOld Town\nLeeds\nWe offer lessons in Old Town, Leeds.", ""),
    ];
    for (title, page, text, subject) in cases {
        let facts = json!([{ "title": title, "text": text, "url": format!("https://example.com/{page}") }]);
        let persona =
            scene.ask("accept_persona", json!({ "proposal": { "name": title, "facts": facts } }))["persona"].take();
        assert_eq!(scene.ask("list_questions", json!({ "persona": persona }))["questions"][0]["subject"], subject);
    }
}

#[test]
fn a_ticked_event_is_asked_about_and_its_post_comes_before_it() {
    let (scene, day) = (midweek(), next_week() + WEEK);
    set_up(&scene.laptop, &["x"]);
    let event = format!("UID:1\nSUMMARY:Open day\nDTSTART;VALUE=DATE:{}", day.strftime("%Y%m%d"));
    let file = format!("BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\n{event}\nEND:VEVENT\nEND:VCALENDAR\n");
    scene.ask("import_calendar", json!({ "name": "events.ics", "data": BASE64.encode(file) }));
    assert_ne!(open(&scene.laptop)[0]["kind"], "date");
    let calendar = scene.ask("get_dates", json!({}))["calendars"][0].take();
    scene.ask("tick_event", json!({ "calendar": calendar["id"], "event": calendar["events"][0]["id"] }));
    scene.ask("answer_question", answer(&open(&scene.laptop)[0], "oven tours, just drop in"));
    let draft = drafts(&scene.laptop).remove(0);
    assert_eq!(draft["text"], "Coming up: Open day\n\nOven tours, just drop in.");
    assert!(draft["at"].as_str().unwrap() < day.to_string().as_str(), "{draft}");
}

#[test]
fn questions_are_in_the_personas_language_and_no_post_mixes_two() {
    let scene = midweek();
    for (language, lead_in) in [
        ("de-AT", "Was hier am meisten Zeit braucht:"),
        ("es", "Lo que más tiempo lleva hacer bien:"),
        ("fr", "Ce qui demande le plus de temps\u{a0}:"),
        ("pt-BR", "O que mais demora para ficar bom:"),
        ("it", ""),
    ] {
        let accepted = scene.ask("accept_persona", json!({ "proposal": { "name": language, "language": language } }));
        let listed = scene.ask("list_questions", json!({ "persona": accepted["persona"] }));
        assert_eq!(listed["questions"][0]["lead_in"], lead_in);
    }
}

#[test]
fn what_several_people_ask_becomes_a_question_that_names_nobody() {
    let scene = Scene::bare();
    scene.ask("create_vault", json!({ "protection": { "protection": "keyring" } }));
    let (network, account) = inbox::connect(&scene.laptop);
    let (shop, other) = (add_persona(&scene.laptop, "Shop", &json!([account])), scene.persona("Other", &[]));
    let from_inbox = |persona: &Value| {
        inbox::collect(&scene.laptop);
        let listed = scene.ask("list_questions", json!({ "persona": persona }));
        list(&listed["questions"]).iter().find(|one| one["kind"] == "inbox").cloned()
    };
    for text in ["@ada do you deliver to maria okafor? 0171 555 0199", "@ada can you deliver order 4817?"] {
        inbox::says(&network, "kim", text, json!({}));
    }
    assert_eq!(from_inbox(&shop), None, "one person isn't several");
    inbox::says(&network, "lou", "@ada is there delivery for maria okafor (@mo, mo@example.com)?", json!({}));
    let question = json!({ "id": "inbox/delivery", "kind": "inbox", "subject": "Do you deliver?", "until": null,
        "text": "People keep asking: “Do you deliver?” What do you tell them?",
        "lead_in": "A question that keeps coming up: “Do you deliver?”" });
    assert_eq!((from_inbox(&shop), from_inbox(&other)), (Some(question), None));
}

#[test]
fn a_profile_leads_to_a_bio_and_five_questions() {
    let scene = midweek();
    ada::add_manual(&scene.laptop, "instagram", "clay.mia");
    assert!(scene.laptop.call("propose_persona", json!({ "url": "@clay.mia" })).unwrap_err().message.contains("bio"));
    let propose =
        |url| scene.ask("propose_persona", json!({ "url": url, "text": "I make mugs in a shed." }))["proposal"].take();
    for url in ["https://www.Instagram.com/clay.mia/?igsh=1", "linkedin.com/in/clay.mia", "social.example/@clay.mia"] {
        assert_eq!(propose(url)["name"], "clay.mia", "{url}");
    }
    assert_eq!(propose("claybox.com/mugs")["name"], "", "it only ends like x.com");
    let pinned = scene.ask("propose_persona", json!({ "text": "Mia\n📍Leeds\nnew mugs in the shop every month" }));
    assert_eq!(json!([pinned["proposal"]["region"], pinned["proposal"]["topics"]]), json!(["Leeds", []]));
    let header = "clay.mia\nFollow\n214 posts\n3.4K followers\nMia Brown | Ceramics\n🏺 Stoneware from a garden shed";
    let copied = scene.ask("propose_persona", json!({ "text": header }))["proposal"].take();
    assert_eq!([&copied["name"], &copied["description"]], ["Mia Brown", "Stoneware from a garden shed"]);
    assert!(!copied["facts"].to_string().contains("followers"), "{copied}");
    scene.ask("accept_persona", json!({ "proposal": propose("@clay.mia") }));
    let first = scene.ask("list_questions", json!({ "introduction": true }))["questions"].take();
    assert_eq!(list(&first).len(), 5);
    scene.ask("answer_question", answer(&first[1], "evening class in Leeds, 2019"));
    assert_eq!(drafts(&scene.laptop)[0]["text"], "How it all started:\n\nEvening class in Leeds, 2019.");
}

#[test]
#[ignore = "full suite"]
fn colleagues_share_what_was_answered_and_skipped() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    set_up(&ada, &["x"]);
    ada.settles();
    ben.settles();
    let saved = ben.ask("answer_question", json!({ "question": "introduction/start", "text": "At a market stall" }));
    assert_eq!(saved["fact"], Value::Null, "Ben may not change facts");
    ada.ask("skip_question", json!({ "question": "introduction/work" }));
    for laptop in [&ben, &ada, &ben] {
        laptop.settles();
    }
    for laptop in [&ada, &ben] {
        assert_eq!(list(&laptop.ask("list_questions", json!({ "introduction": true }))["questions"]).len(), 3);
        assert_eq!(drafts(laptop)[0]["post"], saved["post"]);
    }
}
