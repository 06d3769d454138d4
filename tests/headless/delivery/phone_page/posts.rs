//! Manual posts on the phone.

use std::time::Duration;

use serde_json::{Value, json};
use testkit::{TeamServer, until_is};

use super::phone::Phone;
use super::{HOUR_S, LOOPBACK, bakery, hold, schedule, text};
use crate::ada::{self, ask};
use crate::teams;

const MINUTE: Duration = Duration::from_secs(60);

#[test]
fn a_title_is_copied_apart_from_the_text() {
    let (laptop, _) = bakery();
    let account = text(&ada::add_manual(&laptop, "pinterest", "harbourbakery"));
    let rye = schedule(&laptop, &account, "Rye is back\n\nFrom six.", &[1], 60);
    let page = Phone::scans(&laptop, "open_phone_page", json!({ "jobs": [rye.job] })).get("").text();
    for (words, button) in [("Rye is back", "Copy title"), ("From six.", "Copy text")] {
        let (_, after) = page.split_once(&format!(">{words}</p><button")).unwrap();
        assert!(after.split_once("</button>").unwrap().0.ends_with(button), "{page}");
    }
}

#[test]
fn a_phone_gets_the_files_and_the_text_and_marks_the_post_once() {
    let (laptop, account) = bakery();
    let caption = "Rye </p><script>alert(\"x\")</script> & more";
    let rye = schedule(&laptop, &account, caption, &[1, 2], 60);
    laptop.clock.sleep_through(2 * MINUTE);
    ada::until_status(&laptop, &rye.post, "your_turn");
    let phone = Phone::scans(&laptop, "open_phone_page", json!({ "jobs": [rye.job] }));
    assert_eq!(phone.page["state"], "waiting");
    laptop.clock.sleep_through(MINUTE);
    assert_eq!(phone.seen_from(&laptop)["state"], "no_phone");

    let page = phone.get("").text();
    assert!(page.contains("Rye &lt;/p&gt;&lt;script&gt;alert(&quot;x&quot;)&lt;/script&gt; &amp; more"), "{page}");
    assert!(!page.contains("<script"), "{page}");
    let second = format!("{}/{}", rye.job, rye.pictures[1]);
    let saved = phone.get(&second);
    assert_eq!(domain::id::MediaId::of(&saved.body).to_string(), rye.pictures[1]);
    assert!(saved.name.starts_with("2027-03-01 Mon Rye") && saved.name.ends_with(" 2.jpg"), "{}", saved.name);

    std::thread::scope(|scope| {
        for _ in 0..4 {
            scope.spawn(|| assert_eq!(phone.marks(&rye.job).status, 200));
        }
    });
    let job = &ada::until_status(&laptop, &rye.post, "published")["jobs"][0];
    assert_eq!(ada::steps(&laptop, job), ["schedule_post", "hand_over", "decide"]);
    let seen = phone.seen_from(&laptop);
    assert_eq!((&seen["state"], &seen["posted"]), (&json!("connected"), &json!([rye.job])));
    assert!(!phone.get("").text().contains("Mark as posted"));
}

#[test]
fn an_offer_whose_days_are_over_is_not_shown_but_can_be_marked() {
    let (laptop, account) = bakery();
    let rye = schedule(&laptop, &account, "Rye is half price", &[1], 60);
    let mut post = ask(&laptop, "get_post", json!({ "post": rye.post }))["post"].take();
    post["draft"]["days"] = json!({ "until": "2027-03-01" });
    ask(&laptop, "edit_draft", json!({ "post": rye.post, "read": post["version"], "draft": post["draft"] }));
    // from 07:00 until a minute before midnight
    laptop.clock.sleep_through((17 * 60 - 1) * MINUTE);
    ada::until_status(&laptop, &rye.post, "your_turn");
    let phone = Phone::scans(&laptop, "open_phone_page", json!({ "jobs": [rye.job] }));
    assert!(phone.get("").text().contains("Mark as posted"));
    laptop.clock.sleep_through(2 * MINUTE);
    let page = phone.get("").text();
    assert!(page.contains("days are over") && !page.contains("Copy text"), "{page}");
    assert_eq!(phone.marks(&rye.job).status, 200);
    ada::until_status(&laptop, &rye.post, "published");
}

#[test]
fn a_wrong_secret_or_host_gets_nothing_and_the_right_ones_only_the_offered_posts() {
    let (laptop, account) = bakery();
    let rye = schedule(&laptop, &account, "Rye", &[1], HOUR_S);
    let other = schedule(&laptop, &account, "Spelt", &[2], 2 * HOUR_S);
    let phone = Phone::scans(&laptop, "open_phone_page", json!({ "jobs": [rye.job] }));
    let picture = format!("{}/{}", rye.job, rye.pictures[0]);
    let strangers = [
        Phone { secret: phone.secret.chars().skip(1).collect(), ..phone.clone() },
        Phone { secret: String::new(), ..phone.clone() },
        Phone { host: phone.host.replace(LOOPBACK, "rebound.example"), ..phone.clone() },
    ];
    for stranger in strangers {
        let script = stranger.unencrypted("GET", "page.js", &[]);
        for answer in [stranger.get(""), script, stranger.get(&picture), stranger.marks(&rye.job)] {
            assert!(answer.is_nothing(), "{answer:?}");
        }
    }
    assert_eq!(phone.seen_from(&laptop)["state"], "waiting");
    for answer in [
        phone.get(&format!("{}/{}", other.job, other.pictures[0])),
        phone.get(&format!("{}/{}", rye.job, other.pictures[0])),
        phone.get(&format!("{}/posted", rye.job)),
        phone.marks(&other.job),
        phone.post("files"),
    ] {
        assert!(answer.is_nothing(), "{answer:?}");
    }
    assert_eq!(phone.get(&picture).status, 200);
    assert_eq!(phone.seen_from(&laptop)["posted"], json!([]));
}

#[test]
fn the_port_closes_with_the_code_after_fifteen_minutes_or_when_nobody_watches() {
    let (laptop, account) = bakery();
    schedule(&laptop, &account, "Rye", &[1], 5 * HOUR_S);
    let open = |request: Value| Phone::scans(&laptop, "open_phone_page", request);

    let replaced = open(json!({}));
    let closed = open(json!({}));
    assert!(Phone { secret: replaced.secret.clone(), ..closed.clone() }.get("").is_nothing());
    ask(&laptop, "close_phone_page", json!({ "page": replaced.page["page"] }));
    assert_eq!(closed.get("").status, 200);
    ask(&laptop, "close_phone_page", json!({ "page": closed.page["page"] }));
    assert!(replaced.is_shut_out() && closed.is_shut_out());

    let expiring = open(json!({}));
    laptop.clock.sleep_through(10 * MINUTE);
    assert_eq!(expiring.get("").status, 200);
    laptop.clock.sleep_through(5 * MINUTE);
    assert!(expiring.is_shut_out());
    assert_eq!(expiring.seen_from(&laptop)["state"], "expired");

    let watched = open(json!({ "while_watched": true }));
    for _ in 0..4 {
        laptop.clock.sleep_through(MINUTE / 3);
        assert_ne!(watched.seen_from(&laptop)["state"], "closed");
    }
    laptop.clock.sleep_through(2 * MINUTE);
    assert!(watched.is_shut_out());

    let left = open(json!({}));
    ask(&laptop, "open_sample", json!({}));
    assert!(left.is_shut_out());
}

#[test]
fn only_posts_that_may_go_out_are_offered_and_only_for_as_long_as_they_may() {
    let (laptop, account) = bakery();
    let [ready, held, edited] = [("Rye", 1), ("Spelt", 2), ("Barley", 3)]
        .map(|(caption, seed)| schedule(&laptop, &account, caption, &[seed], i64::from(seed) * HOUR_S));
    schedule(&laptop, &account, "Oats", &[4], 8 * 24 * HOUR_S);
    hold(&laptop, &held.post);
    let mut written = ask(&laptop, "get_post", json!({ "post": edited.post }))["post"].take();
    written["draft"]["base"]["parts"][0]["text"] = json!("Barley is gone");
    ask(&laptop, "edit_draft", json!({ "post": edited.post, "read": written["version"], "draft": written["draft"] }));

    for job in [&held.job, &edited.job] {
        laptop.call("open_phone_page", json!({ "jobs": [job], "address": LOOPBACK })).unwrap_err();
        laptop.call("save_post_files", json!({ "job": job })).unwrap_err();
    }
    ask(&laptop, "set_publishing", json!({ "paused": true }));
    assert_eq!(ask(&laptop, "list_manual_posts", json!({})), json!({ "posts": [], "withheld": 3 }));
    ask(&laptop, "set_publishing", json!({ "paused": false }));

    let phone = Phone::scans(&laptop, "open_phone_page", json!({}));
    assert_eq!((&phone.page["jobs"], &phone.page["withheld"]), (&json!([ready.job]), &json!(2)));
    let shown = |page: String| ["Rye", "Spelt", "Barley", "Oats"].map(|caption| page.contains(caption));
    assert_eq!(shown(phone.get("").text()), [true, false, false, false]);
    hold(&laptop, &ready.post);
    assert_eq!(shown(phone.get("").text()), [false; 4]);
    assert!(phone.get(&format!("{}/{}", ready.job, ready.pictures[0])).is_nothing());
}

#[test]
fn a_post_that_was_posted_early_is_marked_at_its_time_even_after_a_restart() {
    let (laptop, account) = bakery();
    let rye = schedule(&laptop, &account, "Rye", &[1], HOUR_S);
    ada::change_settings(&laptop, |settings| settings["language"] = json!(locale::Language::German));
    let phone = Phone::scans(&laptop, "open_phone_page", json!({}));
    assert!(phone.get("").text().contains("Als gepostet markieren"));
    assert_eq!(phone.marks(&rye.job).status, 200);
    assert_eq!(ask(&laptop, "list_manual_posts", json!({}))["posts"], json!([]));

    let laptop = laptop.restarted_after(61 * MINUTE);
    assert!(phone.is_shut_out());
    let job = &ada::until_status(&laptop, &rye.post, "published")["jobs"][0];
    assert_eq!(ada::steps(&laptop, job), ["schedule_post", "decide"]);
}

#[test]
fn an_early_mark_is_listed_and_can_be_taken_back_until_the_posts_time() {
    let (laptop, account) = bakery();
    let [rye, spelt] = ["Rye", "Spelt"].map(|caption| schedule(&laptop, &account, caption, &[1], HOUR_S));
    let early = || ask(&laptop, "list_posted_early", json!({}));
    let phone = Phone::scans(&laptop, "open_phone_page", json!({}));
    phone.marks(&rye.job);
    assert_eq!(early(), json!({ "jobs": [rye.job], "posts": [rye.post], "partly": [] }));
    laptop.call("open_phone_page", json!({ "jobs": [rye.job], "address": LOOPBACK })).unwrap_err();

    assert_eq!(phone.post(&format!("{}/not-posted", rye.job)).status, 200);
    assert_eq!((&early()["jobs"], &phone.seen_from(&laptop)["posted"]), (&json!([]), &json!([])));
    ask(&laptop, "mark_posted", json!({ "jobs": [spelt.job], "posted": true }));
    laptop.clock.sleep_through(61 * MINUTE);
    ada::until_status(&laptop, &rye.post, "your_turn");
    ada::until_status(&laptop, &spelt.post, "published");
    laptop.call("mark_posted", json!({ "jobs": [spelt.job], "posted": false })).unwrap_err();
}

#[test]
fn a_post_for_two_accounts_counts_once_and_can_be_partly_posted() {
    let (laptop, instagram) = bakery();
    let facebook = text(&ada::add_manual(&laptop, "facebook", "harbourbakery"));
    let linkedin = text(&ada::add_manual(&laptop, "linkedin", "harbourbakery"));
    schedule(&laptop, &instagram, "Spelt", &[1], HOUR_S);
    let [rye, held] = ["Rye", "Barley"].map(|caption| {
        let post = ada::write(&laptop, &ada::content(&[caption]), &[&facebook, &linkedin]);
        ada::schedule(&laptop, &post, 2 * HOUR_S).unwrap();
        post
    });
    hold(&laptop, &held);
    let phone = Phone::scans(&laptop, "open_phone_page", json!({}));
    assert!(phone.get("").text().contains("<h1>2 posts to publish</h1>"));
    let saved = ask(&laptop, "save_week", json!({}));
    assert_eq!([&saved["posts"], &saved["withheld"]], [2, 1]);

    let early = || ask(&laptop, "list_posted_early", json!({}));
    let jobs = ada::jobs(&laptop, &rye);
    phone.marks(&text(&jobs[0]["id"]));
    assert_eq!(json!([early()["posts"], early()["partly"]]), json!([[], [rye]]));
    phone.marks(&text(&jobs[1]["id"]));
    assert_eq!(json!([early()["posts"], early()["partly"]]), json!([[rye], []]));
}

#[test]
fn captions_are_saved_as_files_unless_their_post_was_stopped() {
    let (laptop, account) = bakery();
    let [rye, _, held] = [("Rye 🥖", 1), ("Spelt", 2), ("Barley", 3)]
        .map(|(caption, hours)| schedule(&laptop, &account, caption, &[1], hours * HOUR_S));
    let phone = Phone::scans(&laptop, "open_phone_page", json!({}));
    let page = phone.get("").text();
    for path in ["captions".to_owned(), format!("{}/captions", rye.job)] {
        assert!(page.contains(&format!("data-file=\"{path}\"")), "{page}");
    }
    hold(&laptop, &held.post);

    let one = phone.get(&format!("{}/captions", rye.job));
    assert!(one.name.starts_with("2027-03-01 Mon Rye") && one.name.ends_with(".txt"), "{}", one.name);
    assert_eq!(one.text(), "\u{feff}Rye 🥖");
    let all = phone.get("captions").text();
    assert_eq!(
        ["Rye 🥖", "Spelt", "Barley"].map(|caption| all.contains(&format!("\n{caption}\n"))),
        [true, true, false]
    );
    assert!(phone.get(&format!("{}/captions", held.job)).is_nothing());
}

#[test]
fn the_week_reaches_to_the_last_planned_post() {
    use crate::assistant::week_plan as plan;

    let (_folder, _ground, _clock, app) = ada::start();
    let persona = plan::set_up(&app, &["instagram"]);
    ask(&app, "draft_week", json!({ "persona": persona }));
    let week = plan::drafts(&app);
    plan::schedule(&app, &week);
    let last = week.last().unwrap()["post"].as_str().unwrap();
    ada::schedule(&app, last, 9 * 24 * HOUR_S).unwrap();
    let account = text(&ask(&app, "list_accounts", json!({}))[0]["account"]["id"]);
    schedule(&app, &account, "Next month", &[1], 20 * 24 * HOUR_S);

    let listed = ask(&app, "list_manual_posts", json!({}))["posts"].take();
    let listed = listed.as_array().unwrap();
    assert_eq!((listed.len(), &listed.last().unwrap()["post"]), (week.len(), &json!(last)));
}

#[test]
fn a_colleague_learns_what_was_handed_out_even_if_that_happened_offline() {
    let Some(mut server) = TeamServer::start() else { return };
    let (mut ada, ben) = teams::bakery(&server);
    let account = text(&ada::add_manual(&ada, "x", "harbourbakery"));
    let [online, offline] =
        [("Rye", 1), ("Spelt", 2)].map(|(caption, days)| schedule(&ada, &account, caption, &[], days * 24 * HOUR_S));
    let known_to_ben = || {
        ben.ask("sync_now", json!({}));
        let all = ben.ask("export_all", json!({}));
        std::fs::read_to_string(text(&all["path"])).unwrap().matches("\"handed_out\"").count()
    };
    ada.ask("save_post_files", json!({ "job": online.job }));
    ada.settles();
    assert_eq!(known_to_ben(), 1);

    server.stop();
    ada.ask("save_post_files", json!({ "job": offline.job }));
    server.begin();
    ada.closes();
    ada.opens();
    until_is("Ben has both records", &2, teams::PATIENCE, known_to_ben);
}
