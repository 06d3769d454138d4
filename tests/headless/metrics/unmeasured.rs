//! Insights and reports count posts without figures, and compare months with months.

use std::time::Duration;

use serde_json::{Value, json};

use super::sample::{list, sum};
use crate::ada::{self, add_manual, ask, content};
use crate::computer::Computer;
use crate::media::films::{brought, with_film};
use crate::personas::add_persona;
use crate::reports::pdf_text;

struct Shop {
    app: Computer,
}

impl Shop {
    fn new() -> Self {
        Self { app: Computer::at("2026-03-10T12:00:00Z") }
    }

    /// Returns the delivery, which is due.
    fn due(&self, account: &Value, base: &Value) -> Value {
        let post = ada::write(&self.app, base, &[account.as_str().unwrap()]);
        ada::schedule(&self.app, &post, 120).unwrap();
        self.app.clock.sleep_through(Duration::from_secs(130));
        ada::jobs(&self.app, &post)[0]["id"].take()
    }

    fn post(&self, account: &Value, text: &str) {
        self.mark(self.due(account, &content(&[text])));
    }

    fn mark(&self, job: Value) {
        let decision = json!({ "decision": "it_is_there", "url": "" });
        ask(&self.app, "decide_job", json!({ "job": job, "decision": decision }));
    }

    fn import(&self, account: &Value, rows: &str) {
        let table = format!("Date,Post text,Post Link,Likes\n{rows}");
        ask(&self.app, "import_metrics", json!({ "account": account, "table": table }));
    }

    fn march(&self, command: &str, mut request: Value) -> Value {
        (request["from"], request["to"]) = (json!("2026-03-01"), json!("2026-03-31"));
        ask(&self.app, command, request)
    }

    fn texts(&self, request: Value) -> Vec<String> {
        let insights = self.march("get_insights", request);
        list(&insights["posts"]).iter().map(|post| post["text"].as_str().unwrap().to_owned()).collect()
    }
}

pub fn missing(insights: &Value) -> Option<&str> {
    list(&insights["definitions"]).iter().find(|one| one["figure"] == "missing")?["text"].as_str()
}

#[test]
fn every_format_counts_manual_posts_and_says_that_their_figures_are_missing() {
    let shop = Shop::new();
    let [x, linkedin, gym] =
        [("x", "bakery"), ("linkedin", "Bakery"), ("x", "gym")].map(|(on, name)| add_manual(&shop.app, on, name));
    let bakery = add_persona(&shop.app, "Bakery", &json!([x, linkedin]));
    add_persona(&shop.app, "Gym", &json!([gym]));
    shop.import(&x, "2026-03-02,Rye,https://x.com/bakery/status/1,7");
    shop.post(&linkedin, "We are hiring");
    shop.post(&gym, "Barbells");
    shop.due(&linkedin, &content(&["Never posted"]));

    let insights = shop.march("get_insights", json!({ "for_persona": bakery }));
    let summary = &insights["totals"]["summary"];
    assert_eq!(json!([summary["posts"], summary["engagements"], summary["figures"]["views"]]), json!([2, 7, null]));
    for part in ["series", "by_account", "by_network", "by_persona", "by_format", "by_label", "by_audience"] {
        assert_eq!(sum(list(&insights[part]), "/summary/posts"), 2, "{part}");
    }
    let note = "Posts that are counted but have no figures: LinkedIn · Bakery (1).";
    assert_eq!((missing(&insights), list(&insights["best"]).len()), (Some(note), 1));
    let opened = ask(&shop.app, "get_post_metrics", json!({ "id": insights["posts"][0]["id"] }));
    assert_eq!(opened["results"][0]["result"], insights["posts"][0]);

    let [pdf, csv, _] = ["pdf", "csv", "xlsx"].map(|format| {
        let reply = shop.march("export_report", json!({ "format": format, "persona": bakery }));
        assert_eq!(json!([reply["posts"], reply["warnings"]]), json!([2, [note]]));
        reply["path"].as_str().unwrap().to_owned()
    });
    let (pdf, csv) = (pdf_text(&pdf), std::fs::read_to_string(csv).unwrap());
    assert!(pdf.contains(note) && pdf.matches("Rye").count() == 1 && !pdf.contains("gym"), "{pdf}");
    assert!(csv.lines().any(|row| row.contains("We are hiring") && row.ends_with(",,,missing")), "{csv}");
    assert_eq!(csv.lines().count(), 3);
    let manual = shop.march("export_report", json!({ "format": "pdf", "settings": { "accounts": [linkedin] } }));
    assert!(pdf_text(manual["path"].as_str().unwrap()).contains("Latest post We are hiring"));

    let april =
        ask(&shop.app, "get_insights", json!({ "from": "2026-04-01", "to": "2026-04-30", "for_persona": bakery }));
    assert_eq!(april["previous_totals"]["summary"], *summary);
    let report = json!({ "format": "pdf", "from": "2026-04-01", "to": "2026-04-30", "persona": bakery });
    let report = pdf_text(ask(&shop.app, "export_report", report)["path"].as_str().unwrap());
    assert!(report.contains("compared with 1 Mar – 31 Mar 2026"), "{report}");
    assert_eq!(missing(&april), Some("Posts without figures in the comparison period: 1."));
}

#[test]
fn they_are_sorted_paged_filtered_and_found_with_the_others() {
    let shop = Shop::new();
    let x = add_manual(&shop.app, "x", "bakery");
    shop.post(&x, "Oats");
    shop.post(&x, "Rye rolls");
    shop.app.clock.sleep_through(Duration::from_secs(5 * 86_400));
    shop.import(&x, "2026-03-02,Rye,https://x.com/bakery/status/1,7\n2026-03-14,Spelt,https://x.com/bakery/status/2,3");
    for (sort, ascending, expected) in [
        ("published", false, ["Spelt", "Rye rolls", "Oats", "Rye"]),
        ("published", true, ["Rye", "Oats", "Rye rolls", "Spelt"]),
        ("likes", false, ["Rye", "Spelt", "Rye rolls", "Oats"]),
        ("likes", true, ["Spelt", "Rye", "Rye rolls", "Oats"]),
    ] {
        let page =
            |offset: u32| shop.texts(json!({ "sort": sort, "ascending": ascending, "offset": offset, "limit": 1 }));
        assert_eq!(Vec::from_iter((0..5).flat_map(page)), expected);
    }
    assert_eq!(shop.texts(json!({ "search": "rye" })), ["Rye rolls", "Rye"]);
    assert_eq!(shop.march("get_insights", json!({ "search": "rye" }))["found"], 2);
    for filter in [json!({ "format": "video" }), json!({ "label": "Sale" }), json!({ "networks": ["linkedin"] })] {
        assert!(shop.texts(json!({ "filter": filter })).is_empty(), "{filter}");
    }
}

#[test]
fn a_post_counts_once_whenever_its_figures_arrive() {
    let shop = Shop::new();
    let x = add_manual(&shop.app, "x", "bakery");
    shop.import(&x, "2026-03-10,Imported first,https://x.com/bakery/status/1,1");
    for text in ["Imported first", "Imported later", "Imported without its text"] {
        shop.post(&x, text);
    }
    assert_eq!(shop.texts(json!({})).len(), 3);
    shop.import(
        &x,
        "2026-03-10,Imported later,https://x.com/bakery/status/2,1\n2026-03-10,,https://x.com/bakery/status/3,1",
    );
    let insights = shop.march("get_insights", json!({}));
    assert_eq!((list(&insights["posts"]).len(), missing(&insights)), (3, None));
}

#[test]
fn reports_and_insights_count_a_post_on_two_networks_once() {
    let shop = Shop::new();
    let [x, linkedin] = ["x", "linkedin"].map(|network| add_manual(&shop.app, network, "bakery"));
    let post = ada::write(&shop.app, &content(&["We are hiring"]), &[x.as_str().unwrap(), linkedin.as_str().unwrap()]);
    ada::schedule(&shop.app, &post, 120).unwrap();
    shop.app.clock.sleep_through(Duration::from_secs(130));
    for mut job in ada::jobs(&shop.app, &post) {
        shop.mark(job["id"].take());
    }
    // made elsewhere: one text on both networks, and two texts that only share their time
    shop.import(&x, "2026-03-02,Rye,https://x.com/bakery/status/1,7\n2026-03-04,Oats,https://x.com/bakery/status/2,1");
    let link = "https://www.linkedin.com/feed/update/urn:li:activity:";
    shop.import(&linkedin, &format!("2026-03-02,Rye,{link}1,5\n2026-03-04,Spelt,{link}2,9"));

    let [pdf, csv] = ["pdf", "csv"].map(|format| {
        let reply = shop.march("export_report", json!({ "format": format }));
        assert_eq!(reply["posts"], 4);
        reply["path"].as_str().unwrap().to_owned()
    });
    let pdf = pdf_text(&pdf);
    assert!(pdf.contains("4 posts went out in this period and got 22 engagements."), "{pdf}");
    // the best post comes before the list, and each has one row in that
    assert_eq!(["Rye", "Spelt", "We are hiring"].map(|text| pdf.matches(text).count()), [2, 1, 0], "{pdf}");
    assert!(pdf.contains("X + LinkedIn"), "{pdf}");
    assert!(!pdf.contains("once for each account"), "{pdf}");
    assert_eq!(std::fs::read_to_string(csv).unwrap().lines().count(), 7);

    for (request, posts, ranking) in
        [(json!({ "count_once": true }), 4, json!([12, 9, 1])), (json!({}), 6, json!([9, 7, 5, 1]))]
    {
        let insights = shop.march("get_insights", request);
        let best: Value = list(&insights["best"]).iter().map(|post| post["engagements"].clone()).collect();
        assert_eq!(best, ranking);
        assert_eq!(insights["totals"]["summary"]["posts"], posts);
        assert_eq!(list(&insights["posts"]).len(), 6);
    }
}

#[test]
fn a_youtube_post_counts_although_its_figures_stay_out_of_the_totals() {
    let shop = Shop::new();
    let [youtube, _] = ["youtube", "x"].map(|network| add_manual(&shop.app, network, "bakery"));
    let video = brought(&shop.app, "dough.mp4", testkit::film::BREAD);
    shop.mark(shop.due(&youtube, &with_film("Kneading", &video)));
    assert_eq!(shop.texts(json!({ "filter": { "format": "video" } })), ["Kneading"]);
    let totals = || {
        let insights = shop.march("get_insights", json!({}));
        let summary = &insights["totals"]["summary"];
        json!([summary["posts"], sum(list(&insights["by_format"]), "/summary/posts"), summary["engagements"]])
    };
    assert_eq!(totals(), json!([1, 1, null]));
    shop.import(&youtube, "2026-03-10,Kneading,https://www.youtube.com/watch?v=kneading001,9");
    assert_eq!(totals(), json!([1, 1, null]));
    assert!(missing(&shop.march("get_insights", json!({}))).unwrap().starts_with("YouTube"));
}

#[test]
fn whole_months_are_compared_with_whole_months() {
    let shop = Shop::new();
    for (compare, [from, to, first, last]) in [
        ("previous_period", ["2026-12-01", "2026-12-31", "2026-11-01", "2026-11-30"]),
        ("previous_period", ["2026-02-01", "2026-02-28", "2026-01-01", "2026-01-31"]),
        ("previous_period", ["2026-04-01", "2026-06-30", "2026-01-01", "2026-03-31"]),
        ("previous_period", ["2025-01-01", "2025-12-31", "2024-01-01", "2024-12-31"]),
        ("previous_period", ["2025-12-01", "2026-01-31", "2025-10-01", "2025-11-30"]),
        ("previous_period", ["2026-03-01", "2026-03-07", "2026-02-22", "2026-02-28"]),
        ("previous_year", ["2025-02-01", "2025-02-28", "2024-02-01", "2024-02-29"]),
    ] {
        let insights = ask(&shop.app, "get_insights", json!({ "from": from, "to": to, "compare": compare }));
        assert_eq!(insights["previous_period"], json!({ "from": first, "to": last }));
    }
    assert_eq!(shop.march("get_inbox_insights", json!({}))["previous_period"]["from"], "2026-02-01");
}

#[test]
fn clicks_are_compared_with_those_on_the_links_of_the_month_before() {
    let shop = Shop::new();
    let x = add_manual(&shop.app, "x", "bakery");
    let table = "Date,Post text,Clicks\n2026-01-05,Rye https://bakery.example/rye,3\n2026-01-06,No link,50\n\
        2026-02-02,Oats https://bakery.example/oats,8";
    ask(&shop.app, "import_metrics", json!({ "account": x, "table": table, "accept_suggestions": true }));
    let february = ask(&shop.app, "get_customers", json!({ "from": "2026-02-01", "to": "2026-02-28" }));
    let clicks = &february["website_clicks"];
    assert_eq!(json!([clicks["value"], clicks["previous"]]), json!([8, 3]));
}

#[test]
fn a_report_in_another_language_warns_in_the_users() {
    let shop = Shop::new();
    let linkedin = add_manual(&shop.app, "linkedin", "Bakery");
    shop.post(&linkedin, "We are hiring");
    let reply = shop.march("export_report", json!({ "layout": "two_pages", "language": "french" }));
    let note = "Posts that are counted but have no figures: LinkedIn · Bakery (1).";
    assert_eq!(reply["warnings"], json!([note]));
    let pdf = pdf_text(reply["path"].as_str().unwrap());
    assert!(pdf.contains("Dernier post") && !pdf.contains("no figures"), "{pdf}");
}
