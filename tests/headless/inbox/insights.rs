//! Volume and response times, in Insights and in reports.

use jiff::SignedDuration;
use serde_json::{Value, json};
use testkit::scripted;

use super::{collect, connect, find, says};
use crate::ada::ask;
use crate::metrics::Computer;
use crate::reports::pdf_text;

#[test]
fn a_response_time_runs_from_the_first_unanswered_message() {
    let computer = Computer::new();
    let (program, (network, _)) = (&computer.program, connect(&computer.program));
    let start = scripted::now();
    let said = |hours_ago: i64, text: &str, fields: Value| {
        network.state().now = Some(start - SignedDuration::from_hours(hours_ago));
        says(&network, "ben", text, fields)
    };
    said(40 * 24, "barley", json!({}));
    let rye = said(9, "rye", json!({}));
    said(3, "anyone there", json!({ "in_reply_to_id": rye }));
    for (hours_ago, text) in [(2, "spelt"), (1, "emmer"), (1, "millet")] {
        said(hours_ago, text, json!({}));
    }
    network.state().now = None;
    collect(program);
    for words in ["barley", "rye", "spelt", "emmer"] {
        ask(program, "reply_to_conversation", json!({ "conversation": find(program, words)["id"], "text": "Yes" }));
    }
    let insights = testkit::until("the replies are sent", crate::teams::PATIENCE, || {
        Some(ask(program, "get_inbox_insights", json!({}))).filter(|insights| insights["totals"]["sent"] == 4)
    });
    let hours = |period: &str| {
        ["median", "mean", "slowest"]
            .map(|name| (insights[period][format!("{name}_response_s")].as_i64().unwrap() + 60) / 3_600)
    };
    assert_eq!([hours("totals"), hours("previous_totals")], [[2, 4, 9], [960; 3]]);
    assert_eq!(["received", "answered"].map(|name| insights["totals"][name].clone()), [5, 4]);
    assert_eq!(insights["by_account"][0]["figures"], insights["totals"]);
    let days = insights["series"].as_array().unwrap();
    assert_eq!(days.iter().filter_map(|day| day["figures"]["received"].as_u64()).sum::<u64>(), 5);
    assert_eq!(ask(program, "get_inbox_insights", json!({ "filter": { "networks": ["x"] } }))["totals"]["received"], 0);

    let export = |request: Value| ask(program, "export_report", request)["path"].as_str().unwrap().to_owned();
    let pdf = pdf_text(&export(json!({})));
    assert!(pdf.contains("5 4 80% 2 h") && !pdf.contains("millet"), "{pdf}");
    assert!(!pdf_text(&export(json!({ "settings": { "without": ["audience"] } }))).contains("Response rate"));
    let book = tabular::read(&std::fs::read(export(json!({ "format": "xlsx" }))).unwrap(), None).unwrap();
    let row = &book.sheets.iter().find(|sheet| sheet.name == "Inbox").unwrap().rows[1];
    assert_eq!(
        [2, 3, 5].map(|column| row.get(column)),
        ["5", "4", &insights["totals"]["median_response_s"].to_string()]
    );
}
