//! The commands of the screens, from the page and back to it, and how much of each call its query took.

use std::path::Path;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use testkit::window::Window;

use crate::{Times, page, row};

const CALLS: usize = 500;
/// What `calls.js` says that it is.
const CALLER: u64 = 2;

/// Prints each command, and answers its name with the bytes of its answer. The program of `profile` logs at the level `debug`.
pub fn measure(window: &Window, profile: &Path) -> Result<Vec<(&'static str, usize)>> {
    let (from, to) = month(window)?;
    let mut sizes = Vec::new();
    for (name, body) in [
        ("get_program", json!({})),
        ("get_today", json!({})),
        ("list_personas", json!({})),
        ("list_posts", json!({ "filter": { "text": "" }, "after": null, "limit": 50 })),
        ("get_calendar", json!({ "from": from, "to": to, "filter": { "text": "" } })),
    ] {
        let bytes = window.call(name, &body).to_string().len();
        let whole = page::calls(window, name, &body, CALLS);
        let queries = queries(profile, name)?;
        ensure!(queries.len() == whole.len(), "the log does not tell every call of {name}");
        let beside = whole.iter().zip(&queries).map(|(whole, query)| whole - query).collect();
        row(&format!("{name}, {bytes} bytes: there and back"), &Times::new(whole).both(), "");
        row("  its query", &Times::new(queries).both(), "");
        row("  beside its query", &Times::new(beside).both(), "< 5");
        sizes.push((name, bytes));
    }
    Ok(sizes)
}

/// What the same way takes without a program behind it.
pub fn measure_empty(empty: &Window, sizes: &[(&str, usize)]) {
    for (name, bytes) in sizes {
        let times = Times::new(page::calls(empty, name, &json!({ "bytes": bytes }), CALLS));
        row(&format!("{bytes} bytes through an empty window"), &times.both(), "");
    }
}

/// Milliseconds that the engine took for each of those calls, in their order.
fn queries(profile: &Path, name: &str) -> Result<Vec<f64>> {
    let log = std::fs::read_to_string(profile.join("logs/sendoff.log"))?;
    let took = |line: &str| {
        let line: Value = serde_json::from_str(line).ok()?;
        let fields = line.get("fields")?;
        (fields.get("command")? == name && fields.get("caller")? == CALLER).then(|| fields.get("took.ms")?.as_f64())?
    };
    Ok(log.lines().filter_map(took).collect())
}

/// Five weeks around the program's today, as the calendar shows them.
fn month(window: &Window) -> Result<(String, String)> {
    let program = window.call("get_program", &json!({}));
    let now: jiff::Timestamp = program.get("now").and_then(Value::as_str).context("a time")?.parse()?;
    let today = now.to_zoned(jiff::tz::TimeZone::UTC).date();
    let day = |days: i64| today.checked_add(jiff::Span::new().days(days)).map(|date| date.to_string());
    Ok((day(-17)?, day(17)?))
}
