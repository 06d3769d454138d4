//! The two-page report. With `SENDOFF_SHOTS` set to a folder, the sample's is kept there.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use serde_json::{Value, json};
use testkit::picture;

use crate::ada::{self, add_manual, ask, content};
use crate::computer::Computer;
use crate::personas::add_persona;
use crate::reports::pdf_text;

fn poppler(program: &str, arguments: &[&str]) -> String {
    String::from_utf8(Command::new(program).args(arguments).output().unwrap().stdout).unwrap()
}

fn march(app: &Computer, mut request: Value) -> String {
    request["from"] = json!("2026-03-01");
    request["to"] = json!("2026-03-31");
    ask(app, "export_report", request)["path"].as_str().unwrap().to_owned()
}

fn has_all(text: &str, expected: &[&str]) {
    for one in expected {
        assert!(text.contains(one), "{one} is not in {text}");
    }
}

#[test]
fn two_pages_count_each_post_once_and_show_only_what_was_counted() {
    let app = Computer::at("2026-03-10T12:00:00Z");
    let [x, linkedin, gym] =
        [("x", "bakery"), ("linkedin", "Bakery"), ("x", "gym")].map(|(on, name)| add_manual(&app, on, name));
    let bakery = add_persona(&app, "Bakery", &json!([x, linkedin]));
    add_persona(&app, "Gym", &json!([gym]));
    let two_pages = json!({ "layout": "two_pages", "persona": bakery });
    has_all(&pdf_text(&march(&app, two_pages.clone())), &["No posts went out", "No posts are scheduled yet", "2/2"]);

    let mut with_photo = content(&["We are hiring"]);
    let photo = ada::import(&app, "team.png", &picture::png(400, 500, 1)).unwrap()["id"].take();
    with_photo["parts"][0]["images"] = json!([{ "media": photo, "alt": "The team" }]);
    let both = [&x, &linkedin].map(|account| account.as_str().unwrap());
    let hiring = ada::write(&app, &with_photo, &both);
    ada::schedule(&app, &hiring, 120).unwrap();
    app.clock.sleep_through(Duration::from_secs(130));
    for job in ada::jobs(&app, &hiring) {
        ask(&app, "decide_job", json!({ "job": job["id"], "decision": { "decision": "it_is_there", "url": "" } }));
    }
    let table = "Date,Post text,Post Link,Impressions\n\
        2026-03-02,Rye,https://x.com/bakery/status/1,2700\n2026-03-04,Oats,https://x.com/bakery/status/2,800";
    ask(&app, "import_metrics", json!({ "account": x, "table": table }));
    let [_, rejected, _] = [("Buns https://bakery.example/buns", &x), ("Cheap rolls", &linkedin), ("Barbells", &gym)]
        .map(|(text, account)| {
            let post = ada::write(&app, &content(&[text]), &[account.as_str().unwrap()]);
            ada::schedule(&app, &post, 24 * 86_400).unwrap();
            post
        });
    let review = ask(&app, "export_review", json!({ "persona": bakery, "posts": [rejected] }))["review"].take();
    ask(&app, "import_review", json!({ "review": review, "changes_requested": [1] }));
    for _ in 0..2 {
        ask(&app, "add_enquiry", json!({ "for_persona": bakery, "post": hiring }));
    }
    ask(&app, "add_enquiry", json!({ "post": hiring, "for_persona": bakery, "is_booking": true }));
    assert_eq!(ask(&app, "get_customers", json!({ "for_persona": bakery }))["posts"][0]["picture"], photo);
    assert_eq!(app.call("add_enquiry", json!({})).unwrap_err().code, "bad_request", "it would count for no business");
    let color = |request: Value| ask(&app, "get_report_defaults", request)["color"].take();
    assert_ne!(color(json!({ "for_persona": bakery })), color(json!({})), "it has the colour of its cards");

    ask(&app, "set_country", json!({ "persona": bakery, "country": "GB" }));
    let path = march(&app, two_pages.clone());
    let text = pdf_text(&path);
    has_all(&text, &["March 2026", "Enquiries", "3,500", "2 enquiries, 1 booking 2,700 views 800 views", "Mon 2 Mar"]);
    has_all(&text, &["3 posts, on LinkedIn, X", "Mon 2 Wed 4 Tue 10", "In April", "At least 1 post", "Buns"]);
    has_all(&text, &["Enquiries Booking Views", "The enquiries and bookings were recorded manually."]);
    for absent in ["Calls", "Direction", "February", "Cheap", "Barbells", "Gym", "://"] {
        assert!(!text.contains(absent), "{absent} is in {text}");
    }
    assert!(poppler("pdfinfo", &[&path]).contains("(A4)"));
    assert_eq!(poppler("pdfimages", &["-list", &path]).matches(" image ").count(), 2);

    ask(&app, "set_country", json!({ "persona": bakery, "country": "US" }));
    ask(
        &app,
        "import_metrics",
        json!({ "account": x, "table": "Date,Post text,Post Link,Impressions\n2026-02-03,Spelt,https://x.com/bakery/status/3,950" }),
    );
    let path = march(&app, two_pages);
    has_all(&pdf_text(&path), &["Mon, Mar 2", "950 in February"]);
    assert!(poppler("pdfinfo", &[&path]).contains("(letter)"));

    ask(&app, "add_enquiry", json!({ "for_persona": bakery, "day": "2026-02-04" }));
    ask(&app, "add_enquiry", json!({ "for_persona": bakery, "day": "2026-02-25" }));
    let so_far = json!({ "layout": "two_pages", "persona": bakery, "from": "2026-03-01", "to": "2026-03-10" });
    let running = pdf_text(ask(&app, "export_report", so_far)["path"].as_str().unwrap());
    // the days may wrap within their tile
    has_all(&running, &["So far", "Previously: 1", "(Feb", "1–10)"]);

    let long = march(&app, json!({ "persona": bakery }));
    has_all(&pdf_text(&long), &["Social media report", "3 posts went out"]);
    assert!(poppler("pdfinfo", &[&long]).contains("(A4)"));
}

#[test]
fn a_first_report_is_in_the_clients_language_and_counts_and_shows_posts_without_results() {
    let app = Computer::at("2026-03-10T12:00:00Z");
    let x = add_manual(&app, "x", "fleurs");
    let florist = add_persona(&app, "Fleurs", &json!([x]));
    let write = |text: &str| ada::write(&app, &content(&[text]), &[x.as_str().unwrap()]);
    let [roses, ..] = ["Roses", "Tulipes", "Pivoines", "Lilas"].map(|text| {
        let post = write(text);
        ada::schedule(&app, &post, 120).unwrap();
        app.clock.sleep_through(Duration::from_secs(130));
        for job in ada::jobs(&app, &post) {
            ask(&app, "decide_job", json!({ "job": job["id"], "decision": { "decision": "it_is_there", "url": "" } }));
        }
        post
    });
    ask(&app, "add_enquiry", json!({ "post": roses, "is_booking": true }));
    ask(&app, "export_review", json!({ "persona": florist, "posts": [write("Muguet")], "language": "french" }));

    let french = pdf_text(&march(&app, json!({ "layout": "two_pages", "persona": florist })));
    has_all(&french, &["Vos meilleurs et derniers posts", "réservation"]);
    assert!(!french.contains("ooking") && !french.contains("March"), "{french}");
    assert_eq!(ask(&app, "get_report_defaults", json!({ "for_persona": florist }))["language"], "french");
    has_all(&pdf_text(&march(&app, json!({ "persona": florist }))), &["Social media report"]);

    let english = pdf_text(&march(&app, json!({ "layout": "two_pages", "persona": florist, "language": "english" })));
    let (first, _) = english.split_once("What went out").unwrap();
    has_all(first, &["1 4", "Booking Posts", "Your best and latest posts", "Roses", "Lilas", "Pivoines"]);
    assert!(!first.contains("Tulipes"), "{first}");
}

#[test]
#[ignore = "full suite"]
fn the_samples_two_pages_have_the_figures_of_get_customers() {
    let (_folder, _ground, _clock, app) = ada::start();
    ask(&app, "open_sample", json!({}));
    let persona = ask(&app, "list_personas", json!({}))[0]["persona"]["id"].take();
    let settings = json!({ "note": "Please send us a photo of the new counter." });
    let report = ask(&app, "export_report", json!({ "layout": "two_pages", "persona": persona, "settings": settings }));
    let path = report["path"].as_str().unwrap();
    if let Some(folder) = std::env::var_os("SENDOFF_SHOTS") {
        std::fs::copy(path, Path::new(&folder).join("two-page-report.pdf")).unwrap();
    }
    assert_eq!(report["pages"], 2);
    let customers = ask(&app, "get_customers", json!({ "for_persona": persona }));
    let text = pdf_text(path).replace(',', "");
    let figures = ["enquiries", "bookings", "calls", "direction_requests", "website_clicks"];
    let values =
        Vec::from_iter(figures.iter().filter_map(|figure| Some(customers[figure]["value"].as_u64()?.to_string())));
    assert!(!values.is_empty(), "{customers}");
    has_all(&text, &[&values.join(" "), &customers["summary"]["text"].as_str().unwrap().replace(',', "")]);

    let preview = ask(&app, "preview_report", json!({ "layout": "two_pages", "for_persona": persona, "page": 9 }));
    assert_eq!([&preview["page"], &preview["pages"]], [2, 2]);
    assert!(preview["svg"].as_str().unwrap().contains("clip-path"), "the grid has pictures");
}
