//! The owner's news: a dated fact with a draft, which outranks the other facts until it expires.

use jiff::civil::Date;
use jiff::{SignedDuration, ToSpan as _};
use serde_json::{Value, json};
use testkit::TeamServer;

use super::Scene;
use super::questions::midweek;
use super::week_plan::{drafts, edit, list, schedule, set_up};
use crate::ada::{Program, ask};
use crate::teams::bakery;

const DEAL: &str = "Our seeded rye costs £4.50.";
const CLOSURE: &str = "We're closed on Saturday.";

fn add(program: &impl Program, text: &str) -> Value {
    ask(program, "save_news", json!({ "text": text }))
}

fn listed(program: &impl Program) -> Vec<Value> {
    list(&ask(program, "list_news", json!({}))).to_vec()
}

fn texts(all: &[Value]) -> Vec<&str> {
    all.iter().map(|one| one["text"].as_str().unwrap()).collect()
}

fn undo(scene: &Scene, done: &Value) {
    for step in list(&done["undo"]) {
        scene.ask("undo", json!({ "undo": step }));
    }
}

fn day_after(saved: &Value, days: i32) -> Date {
    saved["news"]["written"].as_str().unwrap().parse::<Date>().unwrap() + days.days()
}

#[test]
fn news_gets_one_draft_and_can_be_corrected_removed_and_undone() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    for bad in [json!({ "text": " " }), json!({}), json!({ "text": DEAL, "until": "2001-01-01" })] {
        assert!(scene.laptop.call("save_news", bad).is_err());
    }
    let saved = add(&scene.laptop, CLOSURE);
    let id = &saved["news"]["id"];
    let saturday = day_after(&saved, 3);
    assert_eq!(json!([saved["news"]["until"], saved["news"]["closed"]]), json!([saturday, [saturday]]));
    assert_eq!(add(&scene.laptop, CLOSURE)["post"], saved["post"], "a repeated request adds nothing");
    assert_eq!(texts(&drafts(&scene.laptop)), [CLOSURE]);

    let corrected = scene.ask("save_news", json!({ "news": id, "text": "We're closed on Sunday." }));
    assert_eq!(corrected["news"]["until"], json!(day_after(&saved, 4)));
    assert_eq!(texts(&drafts(&scene.laptop)), ["We're closed on Sunday."]);
    undo(&scene, &corrected);
    assert_eq!(listed(&scene.laptop), [saved["news"].clone()]);
    assert_eq!(texts(&drafts(&scene.laptop)), [CLOSURE]);

    scene.ask("save_news", json!({ "news": id, "until": day_after(&saved, 20) }));
    let reworded = scene.ask("save_news", json!({ "news": id, "text": DEAL }));
    assert_eq!(reworded["news"]["until"], json!(day_after(&saved, 20)), "a chosen day stays");

    let deleted = scene.ask("delete_news", json!({ "news": id }));
    assert!(listed(&scene.laptop).is_empty() && drafts(&scene.laptop).is_empty());
    assert_eq!(scene.ask("list_plan_lessons", json!({}))["discarded"], 0);
    undo(&scene, &deleted);
    edit(&scene.laptop, &drafts(&scene.laptop)[0], "Rye for less!");
    assert_eq!(scene.ask("delete_news", json!({ "news": id }))["remaining"], reworded["post"]);
    assert_eq!(texts(&drafts(&scene.laptop)), ["Rye for less!"]);
}

#[test]
fn a_chats_post_about_news_takes_the_place_of_its_untouched_draft() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let news =
        "Our seeded rye costs £4.50 this Saturday only, and the whole bakery smells of caraway and toasted seeds.";
    let saved = add(&scene.laptop, news);
    let before = drafts(&scene.laptop);
    let text = "Don't make breakfast plans yet. Bring a friend, find a table and treat yourselves to rye.";
    let post = json!({ "slot": before[0]["when"]["local"], "title": "Rye", "text": text, "support": [news] });

    let imported = scene.ask("import_week_plan", json!({ "text": json!({ "posts": [post] }).to_string() }));
    let week = drafts(&scene.laptop);
    assert_eq!(texts(&week), [text], "{imported}");
    assert_eq!(json!([week[0]["at"], week[0]["topic"]["item"]]), json!([before[0]["at"], saved["news"]["id"]]));
}

#[test]
#[ignore = "full suite"]
fn news_about_a_later_week_gets_a_reminder_that_follows_it() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let first = add(&scene.laptop, DEAL);
    scene.ask("delete_news", json!({ "news": first["news"]["id"] }));
    let tasting = |days: i32| format!("Our bread tasting is on {}.", day_after(&first, days).strftime("%A, %-d %B"));
    for text in [tasting(3), format!("We're closed tomorrow. {}", tasting(17))] {
        let saved = scene.ask("save_news", json!({ "text": text, "until": day_after(&first, 17) }));
        assert_eq!(texts(&drafts(&scene.laptop)), [text], "too near, or untrue by then");
        undo(&scene, &saved);
    }

    let id = &add(&scene.laptop, &tasting(17))["news"]["id"].take();
    let reword = |text: &str| scene.ask("save_news", json!({ "news": id, "text": text }));
    for days in [17, 17, 24] {
        let text = tasting(days);
        reword(&text);
        let week = drafts(&scene.laptop);
        assert_eq!(texts(&week), [text.clone(), format!("Reminder: {text}")]);
        // the date is a Saturday, and Friday has a slot
        let day: Date = week[1]["when"]["local"].as_str().unwrap().parse().unwrap();
        assert_eq!(
            json!([day, week[1]["problems"], week[1]["contradictions"]]),
            json!([day_after(&first, days - 1), [], []])
        );
    }
    let start = day_after(&first, 45).first_of_month() + 19.days();
    reword(&format!("We're closed from 20 to 27 {}.", start.strftime("%B")));
    let day: Date = drafts(&scene.laptop)[1]["when"]["local"].as_str().unwrap().parse().unwrap();
    assert!(day < start, "{day}");
    let deleted = scene.ask("delete_news", json!({ "news": id }));
    assert!(drafts(&scene.laptop).is_empty());
    undo(&scene, &deleted);
    assert_eq!(drafts(&scene.laptop).len(), 2);
}

#[test]
fn a_new_price_leaves_a_listed_item_with_a_similar_name_alone() {
    let scene = midweek();
    let persona = set_up(&scene.laptop, &["x"]);
    let prices = "Manicure £10\nLuxury Manicure £15\nMini Facial £10\nFull Facial £15\nLuxury Facial £20";
    scene.ask("save_fact", json!({ "persona": persona, "title": "Prices", "text": prices }));
    add(&scene.laptop, "New prices: mini facial £12, full facial £18, manicure £12");
    let expected = |text: &str| {
        let checked = scene.ask("check_facts", json!({ "persona": persona, "text": text }));
        checked["contradictions"][0]["expected"].clone()
    };
    let posts = [
        "Treat yourself to a luxury facial for £20.",
        "Book a luxury manicure for £15.",
        "A full facial is £15.",
        "Book a manicure for £10.",
    ];
    assert_eq!(json!(posts.map(expected)), json!([null, null, "£18", "£12"]));
}

#[test]
fn news_outranks_the_other_facts_until_it_expires() {
    let scene = midweek();
    let persona = set_up(&scene.laptop, &["x"]);
    let old_price = "Our seeded rye costs £5.20.";
    let is_true = |text: &str| scene.ask("check_facts", json!({ "persona": persona, "text": text }))["ok"] == true;
    let brief = || scene.ask("get_week_brief", json!({}))["text"].as_str().unwrap().to_owned();
    assert_eq!([is_true(old_price), is_true(DEAL)], [true, false]);

    let saved = add(&scene.laptop, DEAL);
    assert_eq!(saved["news"]["until"], json!(day_after(&saved, 6)));
    assert_eq!([is_true(old_price), is_true(DEAL)], [false, true]);
    let text = brief();
    assert!(text.find("(the owner's news").unwrap() < text.find("Cardamom bun").unwrap(), "{text}");
    assert_eq!(list(&schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"]).len(), 1);

    scene.clock.set_by(SignedDuration::from_hours(7 * 24));
    assert!(listed(&scene.laptop).is_empty());
    assert_eq!([is_true(old_price), is_true(DEAL)], [true, false]);
    assert!(!brief().contains("(the owner's news"));
}

#[test]
fn a_later_price_overrides_the_facts_only_from_its_first_day() {
    let scene = midweek();
    let persona = set_up(&scene.laptop, &["x"]);
    let first = add(&scene.laptop, "Our seeded rey is new.");
    let start = day_after(&first, 45).first_of_month();
    let from = start.strftime("From %-d %B");
    let rise = format!("{from} our seeded rye costs £6.00.");
    let saved = scene.ask("save_news", json!({ "news": first["news"]["id"], "text": rise }));
    assert_eq!(saved["news"]["from"], json!(start));
    let brief = scene.ask("get_week_brief", json!({}))["text"].as_str().unwrap().to_owned();
    assert!(brief.contains(&format!("all other material from {start}")) && !brief.contains("seeded rey"), "{brief}");
    assert!(drafts(&scene.laptop).iter().all(|draft| draft["contradictions"] == json!([])));

    let expected = |text: &str, day: Date| {
        let mut check = scene.ask("check_post_facts", json!({ "persona": persona, "text": text, "day": day }));
        check["contradictions"].get_mut(0).map(|found| found["expected"].take())
    };
    let old_price = "Our seeded rye costs £5.20.";
    let new_price = "Our seeded rye costs £6.00.";
    let eve = start - 1.day();
    assert_eq!([expected(old_price, eve), expected(new_price, eve)], [None, Some(json!("£5.20"))]);
    for day in [start, start + 100.days()] {
        assert_eq!([expected(old_price, day), expected(new_price, day)], [Some(json!("£6.00")), None]);
    }
    assert_eq!(expected(&rise, eve), None);

    // it may mean the later price, so neither value is offered
    edit(&scene.laptop, &drafts(&scene.laptop)[0], "Our seeded rye will cost £6.00.");
    let warnings = scene.ask("list_plan_warnings", json!({}))["drafts"][0]["warnings"].take();
    assert!(list(&warnings).iter().all(|warning| warning["fix"].is_null()), "{warnings}");
}

#[test]
fn a_note_that_names_both_prices_offers_the_new_one_for_the_old() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    add(&scene.laptop, "From today our seeded rye goes from £5.20 to £7.00.");
    edit(&scene.laptop, &drafts(&scene.laptop)[0], "Our seeded rye costs £5.20.");
    let warnings = scene.ask("list_plan_warnings", json!({}))["drafts"][0]["warnings"].take();
    assert_eq!(json!([warnings[0]["words"], warnings[0]["fix"]]), json!(["£5.20", "£7.00"]), "{warnings}");
}

#[test]
fn one_days_deal_leaves_the_usual_price_true_on_other_days() {
    let scene = midweek();
    let persona = set_up(&scene.laptop, &["x"]);
    let saved = add(&scene.laptop, "Our seeded rye costs £4.50 on Saturday.");
    let is_true = |price: &str, days: i32| {
        let text = format!("Our seeded rye costs {price}.");
        let request = json!({ "persona": persona, "text": text, "day": day_after(&saved, days) });
        scene.ask("check_post_facts", request)["ok"] == true
    };
    assert_eq!([0, 3, 4].map(|days| is_true("£5.20", days)), [true, false, true]);
    assert_eq!([3, 4].map(|days| is_true("£4.50", days)), [true, false]);
    assert!(!is_true("£4.90", 0));
}

#[test]
fn a_post_may_call_off_what_the_news_calls_off() {
    let wordings = ["Classes on Thursday are off.", "No classes on Thursday."];
    for news in wordings {
        let scene = midweek();
        let persona = set_up(&scene.laptop, &["x"]);
        let classes = "We run baking classes on Thursday at 6pm.";
        scene.ask("save_fact", json!({ "persona": persona, "title": "Classes", "text": classes }));
        add(&scene.laptop, news);
        for text in wordings {
            let check = scene.ask("check_post_facts", json!({ "persona": persona, "text": text }));
            assert_eq!(check["contradictions"], json!([]), "{news} / {text}");
        }
    }
}

#[test]
fn planned_and_scheduled_posts_that_news_contradicts_are_flagged() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    scene.ask("draft_week", json!({}));
    let week = drafts(&scene.laptop);
    // the slots are on Monday, Wednesday and Friday, so Saturday is ahead of Friday's post and a week off for Monday's
    let on = |weekday| {
        let day = |draft: &Value| draft["when"]["local"].as_str().unwrap().parse::<Date>().unwrap();
        week.iter().find(|draft| day(draft).weekday() == weekday).unwrap()
    };
    let friday = on(jiff::civil::Weekday::Friday);
    edit(&scene.laptop, friday, "Come to our tasting on Saturday!");
    edit(&scene.laptop, on(jiff::civil::Weekday::Monday), "Bring a friend on Saturday!");

    let saved = add(&scene.laptop, CLOSURE);
    let mut flagged = drafts(&scene.laptop);
    flagged.retain(|draft| draft["contradictions"] != json!([]));
    assert_eq!(json!([flagged.len(), flagged[0]["post"]]), json!([1, friday["post"]]));
    assert_eq!(schedule(&scene.laptop, &flagged)["scheduled"], json!([]));

    undo(&scene, &saved);
    assert_eq!(schedule(&scene.laptop, &flagged)["scheduled"], json!([friday["post"]]));
    let saved = add(&scene.laptop, CLOSURE);
    let outdated = scene.ask("list_outdated_posts", json!({}));
    assert_eq!(outdated[0]["post"], friday["post"]);
    assert_eq!(outdated[0]["contradictions"][0]["passage"]["fact"], saved["news"]["id"]);
}

#[test]
#[ignore = "full suite"]
fn a_writers_post_about_news_is_true_whichever_came_first() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let slot = scene.ask("get_week_brief", json!({}))["slots"][1]["local"].as_str().unwrap().replace('T', " ");
    let post =
        json!({ "slot": slot, "text": "Our quince tart is just £3.10.", "support": ["Almond pastry under slices"] });
    let paste = json!({ "text": json!({ "posts": [post] }).to_string() });
    let problems = || {
        let mut week = drafts(&scene.laptop);
        week.retain(|draft| draft["text"] == post["text"]);
        week[0]["problems"].take()
    };
    let imported = scene.ask("import_week_plan", paste.clone());
    assert_ne!(problems(), json!([]));
    let saved = add(&scene.laptop, "The quince tart costs £3.10.");
    assert_eq!(problems(), json!([]));

    undo(&scene, &saved);
    undo(&scene, &imported);
    add(&scene.laptop, "The quince tart costs £3.10.");
    assert_eq!(scene.ask("import_week_plan", paste)["doubtful"], json!([]), "the news's own draft makes it no repeat");
}

#[test]
#[ignore = "full suite"]
fn news_from_a_chat_loses_its_stamps_senders_and_marks() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let first = add(&scene.laptop, DEAL);
    undo(&scene, &first);
    let stamp = format!("[{}, 19:05] Noor Haddad:", day_after(&first, -1).strftime("%d/%m/%Y"));
    let saved = add(&scene.laptop, &format!("{stamp} We're *closed* on Saturday.\n{stamp} Sorry, ~folks~ _everyone_!"));
    assert_eq!(texts(&drafts(&scene.laptop)), ["We're closed on Saturday.\nSorry, everyone!"]);
    assert_eq!(saved["news"]["closed"], json!([day_after(&first, 3)]));

    let late = add(&scene.laptop, &format!("{stamp} We're closed tomorrow."));
    assert!(late["news"]["question"].is_object() && late["news"]["closed"] == json!([]), "{late}");
    let plain = "A 5* rye from @the_old_mill, ready in ~10 or ~15 minutes.";
    assert_eq!(add(&scene.laptop, plain)["news"]["text"], plain);
}

#[test]
fn news_with_an_impossible_day_waits_for_the_answer_and_for_the_right_words() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let first = add(&scene.laptop, DEAL);
    undo(&scene, &first);
    let saturday = day_after(&first, 3);
    let saved = add(&scene.laptop, &format!("We're closed on Friday {}.", saturday.strftime("%-d %B")));
    assert!(saved["news"]["question"].is_object(), "{saved}");
    scene.ask("keep_planned_draft", json!({ "post": saved["post"], "kept": true }));
    assert_eq!(schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"], json!([]));

    let days = json!({ "from": saturday, "until": saturday });
    let answered = scene.ask("correct_item", json!({ "item": saved["news"]["id"], "days": days }));
    assert_eq!(json!([answered["item"]["question"], answered["item"]["closed"]]), json!([null, [saturday]]));
    let week = drafts(&scene.laptop);
    let is_scheduled = schedule(&scene.laptop, &week)["scheduled"] != json!([]);
    assert!(week.len() == 1 && is_scheduled != texts(&week)[0].contains("Friday"), "{week:?}");
}

#[test]
#[ignore = "full suite"]
fn colleagues_share_news_and_only_those_who_may_change_facts_add_it() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    set_up(&ada, &["x"]);
    let saved = add(&ada, DEAL);
    ada.settles();
    ben.settles();
    assert_eq!(listed(&ben), [saved["news"].clone()]);
    assert!(ben.call("save_news", json!({ "text": CLOSURE })).is_err());
    assert_eq!(texts(&drafts(&ben)), [DEAL]);
}

#[test]
fn a_long_piece_of_news_has_its_lead_as_the_headline_and_its_reminder_a_label() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let first = add(&scene.laptop, DEAL);
    undo(&scene, &first);
    let day = day_after(&first, 17).strftime("%-d %B");
    let terms = format!("Students get a free slice on {day}, just show your Campus 1 card.");
    add(&scene.laptop, &format!("Back to school deal: {terms}"));
    let fields = |draft: &Value| {
        let cards = scene.ask("find_cards", json!({ "media": [draft["image"]["media"]] }));
        cards[0]["card"]["text"]["slides"][0]["fields"].clone()
    };
    let week = drafts(&scene.laptop);
    assert_eq!(fields(&week[0]), json!({ "headline": "Back to school deal", "text": terms }));
    assert_eq!(fields(&week[1]), json!({ "label": "Reminder", "headline": "Back to school deal", "text": terms }));
}
