//! Figures from the networks' export files, and the reports made of them.

use std::process::Command;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use report::{Sheet, Value as Cell};
use serde_json::{Value, json};
use testkit::picture;

use crate::assistant::pasting::chat_reply;
use crate::computer::Computer;

const X_POSTS: &str = "\u{FEFF}Post id,Date,Post text,Post Link,Impressions,Likes,Engagements,Bookmarks,Shares,New follows,Replies,Reposts,\
    Profile visits,Detail Expands,URL Clicks\r\n\
    1897000000000000101,\"Tue, Mar 4, 2025\",\"=Rye 🥖\nis back\",https://x.com/ada/status/1897000000000000101,\"12,345\",417,600,3,9,1,23,58,4,5,31\r\n\
    1.897E+18,\"Thu, Mar 20, 2025\",新鮮なパン,https://x.com/ada/status/1897000000000000202,655,13,20,0,0,0,1,2,0,0,-\r\n\
    1897000000000000303,\"Fri, Mar 21, 2025\",Spelt,https://x.com/ada/status/1897000000000000303,many,1,1,0,0,0,0,0,0,0,0\r\n";

struct Studio {
    app: Computer,
}

impl Studio {
    fn new() -> Self {
        Self { app: Computer::new() }
    }

    fn ask(&self, command: &str, body: Value) -> Value {
        self.app.call(command, body).unwrap()
    }

    fn account(&self, network: &str, handle: &str) -> Value {
        let manual = json!({ "network": network, "handle": handle, "url": "", "premium": false, "account": null });
        self.ask("add_by_hand", manual)["account"].take()
    }

    fn march(&self) -> Value {
        self.ask("get_insights", json!({ "from": "2025-03-01", "to": "2025-03-31" }))
    }

    /// Returns the reply and the path.
    fn export(&self, format: &str, settings: Value) -> (Value, String) {
        let request = json!({ "format": format, "from": "2025-03-01", "to": "2025-03-31", "settings": settings });
        let reply = self.ask("export_report", request);
        let path = reply["path"].as_str().unwrap().to_owned();
        (reply, path)
    }
}

fn changes(new: u64, changed: u64, same: u64) -> Value {
    json!({ "new": new, "changed": changed, "same": same })
}

pub fn pdf_text(path: &str) -> String {
    let output = Command::new("pdftotext").args(["-layout", path, "-"]).output().unwrap();
    String::from_utf8(output.stdout).unwrap().split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn an_x_export_is_previewed_imported_once_and_reported() {
    let studio = Studio::new();
    let (x, linkedin) = (studio.account("x", "ada"), studio.account("linkedin", "Ada bakes"));
    let preview = studio.ask("import_metrics", json!({ "table": X_POSTS, "preview": true }));
    assert_eq!(json!([preview["account"], preview["posts"], preview["skipped"]]), json!([x, changes(2, 0, 0), 1]));
    let problem = &preview["problems"][0];
    assert_eq!(
        json!([problem["line"], problem["column"], problem["reason"]]),
        json!([5, "Impressions", "not_a_count"])
    );
    assert_eq!(studio.march()["totals"]["summary"]["posts"], 0);
    let wrong = studio.app.call("import_metrics", json!({ "table": X_POSTS, "account": linkedin })).unwrap_err();
    assert!(wrong.message.contains("is from X"), "{wrong:?}");

    assert_eq!(studio.ask("import_metrics", json!({ "table": X_POSTS }))["posts"], changes(2, 0, 0));
    assert_eq!(studio.ask("import_metrics", json!({ "table": X_POSTS }))["posts"], changes(0, 0, 2));
    let figures = studio.march()["totals"]["summary"]["figures"].take();
    assert_eq!(
        json!([figures["views"], figures["reposts"], figures["clicks"], figures["quotes"]]),
        json!([13_000, 60, 31, null])
    );

    let logo = json!({ "name": "logo.png", "data": STANDARD.encode(picture::png(300, 100, 1)) });
    let logo = studio.ask("import_image", logo)["id"].take();
    let (reply, pdf) = studio.export("pdf", json!({ "title": "March", "color": "#B4571C", "logo": logo }));
    assert_eq!((&reply["posts"], &reply["warnings"]), (&json!(2), &json!([])));
    let text = pdf_text(&pdf);
    for expected in ["March", "13,000", "12,345 417 23 58 501", "🥖", "新鮮なパン"] {
        assert!(text.contains(expected), "{expected} is not in {text}");
    }

    let preview = |page: u32, title: &str| {
        let settings = json!({ "title": title, "color": "#B4571C", "logo": logo });
        studio.ask(
            "preview_report",
            json!({ "from": "2025-03-01", "to": "2025-03-31", "settings": settings, "page": page }),
        )
    };
    let (first, last) = (preview(0, "<script>&"), preview(99, "March"));
    assert_eq!([&first["page"], &last["page"], &last["pages"]], [&json!(1), &reply["pages"], &reply["pages"]]);
    let svg = first["svg"].as_str().unwrap();
    assert!(svg.contains("#b4571c") && svg.contains("href='data:image/png") && !svg.contains("script"), "{svg}");

    let mut csv = csv::Reader::from_path(studio.export("csv", json!({})).1).unwrap();
    let rows: Vec<Vec<String>> = csv.records().map(|row| row.unwrap().iter().map(str::to_owned).collect()).collect();
    assert_eq!((rows[1][0].as_str(), rows[1][3].as_str()), ("2025-03-04", "'=Rye 🥖\nis back"));
    assert_eq!(rows[1][7..15], ["12345", "501", "417", "23", "58", "", "3", "31"]);

    // what was exported as a workbook reads back as the same posts
    let workbook = STANDARD.encode(std::fs::read(studio.export("xlsx", json!({})).1).unwrap());
    assert_eq!(studio.ask("import_metrics", json!({ "data": workbook, "preview": true }))["posts"]["new"], 0);

    let (reply, _) = studio.export("pdf", json!({ "summary": true }));
    assert!(reply["warnings"][0].as_str().unwrap().starts_with("The report has no summary."), "{reply}");
    assert_eq!(reply["summary_error"]["model"], "not_chosen");
    let mut export = json!({ "from": "2025-03-01", "to": "2025-03-31", "settings": { "summary": true } });
    let request = studio.ask("get_chat_request", json!({ "command": { "export_report": export } }));
    export["answer"] = chat_reply(&request, &["Our posts had 98,765 views."]).into();
    assert_eq!(studio.app.call("export_report", export.clone()).unwrap_err().answer["model"], "failed_checks");
    let summary = "The posts brought views and engagements.";
    export["answer"] = chat_reply(&request, &[summary]).into();
    let printed = pdf_text(studio.ask("export_report", export)["path"].as_str().unwrap());
    assert!(printed.contains(summary) && !printed.contains("my take"), "{printed}");
    assert_eq!(studio.app.call("open_report", json!({ "path": "/bin/sh" })).unwrap_err().code, "not_found");
}

#[test]
fn a_linkedin_workbook_gives_posts_days_followers_and_demographics() {
    let sheet = |name: &str, rows: &[&str]| {
        let cell = |text: &str| if text.is_empty() { Cell::Empty } else { Cell::Text(text.to_owned()) };
        Sheet {
            name: name.to_owned(),
            columns: Vec::new(),
            rows: rows.iter().map(|row| row.split('|').map(cell).collect()).collect(),
        }
    };
    let post = |id: u8| format!("https://www.linkedin.com/feed/update/urn:li:activity:{id}");
    let sheets = [
        sheet("DISCOVERY", &["Overall Performance|3/1/2025 - 3/31/2025", "Impressions|1500", "Members reached|900"]),
        sheet("ENGAGEMENT", &["Date|Impressions|Engagements", "3/4/2025|1,000|40", "3/5/2025|500|7"]),
        sheet(
            "TOP POSTS",
            &[
                "Maximum of 50 posts available to include in this list",
                "Post URL|Post publish date|Engagements||Post URL|Post publish date|Impressions",
                &format!("{}|3/4/2025|40||{}|3/5/2025|1100", post(1), post(2)),
                &format!("||||{}|3/4/2025|400", post(1)),
            ],
        ),
        sheet("FOLLOWERS", &["Total followers on 3/31/2025:|2,048", "Date|New followers", "3/4/2025|12"]),
        sheet("DEMOGRAPHICS", &["Top Demographics|Value|Percentage", "Job titles|Baker|0.25", "Locations|Oslo|< 1%"]),
    ];
    let studio = Studio::new();
    studio.account("linkedin", "Ada bakes");
    let imported = studio.ask("import_metrics", json!({ "data": STANDARD.encode(report::xlsx(&sheets).unwrap()) }));
    let counts = ["posts", "days", "demographics"].map(|kind| imported[kind]["new"].clone());
    assert_eq!(json!([counts, imported["order"], imported["problems"]]), json!([[2, 3, 2], "month_first", []]));
    let totals = studio.march()["totals"].take();
    assert_eq!(json!([totals["followers"], totals["activity"]["views"]]), json!([2_048, 1_500]));
    // only the post that has both figures counts for the rate
    assert_eq!(totals["summary"]["rate_by_views"]["value"], 0.1);
    assert!(pdf_text(&studio.export("pdf", json!({})).1).contains("Oslo < 1%"));
}

#[test]
fn a_meta_export_of_two_pages_imports_only_this_one() {
    let file = "Post ID;Page ID;Page name;Title;Description;Publish time;Permalink;Post type;Date;Views;Reach;Reactions;Comments;Shares\n\
        122101;7;Ada bakes;Rye;;03/04/2025 18:12;https://www.facebook.com/a/posts/x;Photos;Lifetime;1.200;800;30;4;2\n\
        122102;8;Ben brews;Ale;;03/05/2025 09:00;https://www.facebook.com/b/posts/y;Videos;Lifetime;5;4;3;2;1\n";
    let studio = Studio::new();
    studio.account("facebook", "Ada bakes");
    let imported = studio.ask("import_metrics", json!({ "table": file, "zone": "America/Los_Angeles" }));
    assert_eq!(imported["problems"][0]["reason"], "other_account");
    let posts = studio.march()["posts"].take();
    let [post] = posts.as_array().unwrap().as_slice() else { panic!("{posts}") };
    let read =
        json!([post["text"], post["published_at"], post["format"], post["figures"]["views"], post["engagements"]]);
    assert_eq!(read, json!(["Rye", "2025-03-05T02:12:00Z", "image", 1_200, 36]));
}

#[test]
fn unknown_columns_and_unclear_dates_are_asked_about() {
    let studio = Studio::new();
    let mut request =
        json!({ "account": studio.account("threads", "ada"), "table": "When,Fans\n04/03/2025,90\n05/03/2025,95\n" });
    let refusal = |request: &Value| studio.app.call("import_metrics", request.clone()).unwrap_err().message;
    assert!(refusal(&request).contains("`columns`"));
    request["columns"] =
        json!([{ "table": 0, "column": 0, "field": "date" }, { "table": 0, "column": 1, "field": "followers" }]);
    assert!(refusal(&request).contains("`order`"));
    request["order"] = json!("day_first");
    assert_eq!(studio.ask("import_metrics", request)["to"], "2025-03-05");
    assert_eq!(studio.march()["totals"]["followers"], 95);
}

#[test]
fn the_samples_preset_gives_a_report_that_is_marked_as_sample() {
    let studio = Studio::new();
    studio.ask("open_sample", json!({ "kind": "stress" }));
    let preset = studio.ask("list_report_presets", json!({}))[0]["id"].take();
    let report = studio.ask("export_report", json!({ "preset": preset }));
    assert!(report["posts"].as_u64().unwrap() > 0 && report["from"].as_str().unwrap().ends_with("-01"), "{report}");
    let text = pdf_text(report["path"].as_str().unwrap());
    assert!(text.matches("Sample data").count() as u64 > report["pages"].as_u64().unwrap(), "{text}");
}

#[test]
#[ignore = "full suite"]
fn a_pdf_has_the_default_colour_thumbnails_and_the_period_before() {
    let studio = Studio::new();
    let plain = studio.ask("get_report_defaults", json!({}));
    studio.ask("open_sample", json!({}));
    let defaults = studio.ask("get_report_defaults", json!({}));
    assert_ne!(defaults["color"], plain["color"], "the sample has a brand");
    let report = studio.ask("export_report", json!({}));
    let path = report["path"].as_str().unwrap();
    let corner = Command::new("pdftoppm").args(["-l", "1", "-x", "2", "-y", "2", "-W", "1", "-H", "1", path]).output();
    let [red, green, blue] = *corner.unwrap().stdout.last_chunk().unwrap();
    assert_eq!(defaults["color"], format!("#{red:02x}{green:02x}{blue:02x}"));
    let images = String::from_utf8(Command::new("pdfimages").args(["-list", path]).output().unwrap().stdout).unwrap();
    assert!(images.matches(" image ").count() > 3, "{images}");
    let text = pdf_text(path);
    assert_eq!(
        (text.matches("dashed: the period").count(), text.matches("grey: the period").count()),
        (1, 2),
        "{text}"
    );

    let refusal = |path: &str| studio.app.call("save_report_as", json!({ "path": path })).unwrap_err().code;
    assert_eq!([refusal(path), refusal("other.pdf")], ["bad_request", "not_found"]);
}

#[test]
fn the_first_report_of_a_single_business_has_its_brand_and_repeats_nothing() {
    let studio = Studio::new();
    let account = studio.account("x", "ada");
    let persona = |name: &str| {
        let text = json!({ "name": name, "color": "fern", "voice": "", "audience": "", "accounts": [account] });
        studio.ask("save_persona", json!({ "text": text }));
    };
    persona("Ada's Bakery");
    let bakery = studio.ask("list_personas", json!({}))[0]["persona"]["id"].take();
    studio.ask("save_persona_brand", json!({ "brand": { "persona": bakery, "colours": ["#c81e3c"] } }));
    let one_post: String = X_POSTS.split_inclusive("\r\n").take(2).collect();
    studio.ask("import_metrics", json!({ "table": one_post }));

    assert_eq!(studio.ask("get_report_defaults", json!({}))["color"], "#c81e3c");
    let text = pdf_text(&studio.export("pdf", json!({})).1);
    assert!(text.contains("Ada's Bakery") && !text.contains("compared with"), "{text}");
    assert_eq!(text.matches("is back").count(), 1, "{text}");

    persona("Ada's Cafe");
    let text = pdf_text(&studio.export("pdf", json!({})).1);
    assert!(text.starts_with("Social media report All accounts"), "{text}");
}
