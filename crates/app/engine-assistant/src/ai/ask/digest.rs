//! Shortens a tool's result for a model with a small context, and spares it arithmetic: names for ids, local times, percentages.

use std::collections::BTreeMap;

use contract::ask::Tool;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::tools::Tools;

/// The longest list and the longest text, from the most generous.
const LIMITS: [(usize, usize); 8] =
    [(50, 20_000), (31, 5_000), (14, 3_000), (8, 1_500), (8, 200), (5, 120), (3, 120), (1, 80)];
const BOOKKEEPING: &str = "created_at updated_at read_at checked_at version color source sources";

/// The fields that a tool's result does without, at any depth.
const fn omitted(tool: Tool) -> &'static str {
    match tool {
        Tool::GetCalendar | Tool::FindPosts => "accounts zone when name comments",
        Tool::GetPost => "local fold zone media link_tags assisted_by",
        Tool::ListPersonas => "persona zone",
        Tool::ListTrends => "curve key muted retention_days examples audiences ratio usual",
        Tool::GetInsights => {
            "series previous_series definitions by_account by_persona by_audience worst interval zone key account handle \
             remote_id url has_time has_link labels rate_by_followers activity"
        }
        Tool::GetBestTimes => "distinct_posts",
        _ => "",
    }
}

#[derive(Debug)]
struct Digest {
    tool: Tool,
    names: BTreeMap<String, String>,
    zone: TimeZone,
    items_max: usize,
    text_max: usize,
}

/// JSON of about `room` bytes at most.
pub(super) fn digest(tool: Tool, mut result: Value, tools: &Tools<'_>, zone: TimeZone, room: usize) -> String {
    if let Some(fields) = result.as_object_mut().filter(|_| tool == Tool::GetInsights) {
        fields.remove("posts");
        let date = |end: &str| fields.get("period")?.get(end)?.as_str()?.parse::<Date>().ok();
        let days = date("from").zip(date("to")).map(|(from, to)| (to - from).get_days() + 1);
        fields.insert("days".to_owned(), json!(days));
    }
    let personas = tools.workspace.personas.iter().map(|persona| (persona.id.to_string(), persona.text.name.clone()));
    let accounts = tools
        .workspace
        .accounts
        .iter()
        .map(|one| (one.id.to_string(), format!("{}:{}", one.network_word(), one.full_handle())));
    let mut digest = Digest { tool, names: personas.chain(accounts).collect(), zone, items_max: 0, text_max: 0 };
    let mut text = String::new();
    for limits in LIMITS {
        (digest.items_max, digest.text_max) = limits;
        text = digest.of("", &result).unwrap_or_else(|| json!({ "result": "Nothing found." })).to_string();
        if text.len() <= room {
            break;
        }
    }
    text
}

impl Digest {
    /// `None` if it says nothing.
    fn of(&self, key: &str, value: &Value) -> Option<Value> {
        if BOOKKEEPING.split_whitespace().chain(omitted(self.tool).split_whitespace()).any(|field| field == key) {
            return None;
        }
        let percent = |fraction: &Value| Some(json!(format!("{:.1}%", fraction.as_f64()? * 100.0)));
        match value {
            Value::Null => None,
            Value::Bool(false) if !matches!(key, "ok" | "key") => None,
            _ if matches!(key, "rate_by_views" | "change" | "low" | "high") => {
                percent(value.get("value").unwrap_or(value))
            }
            Value::String(text) => self.text(key, text).map(Value::String),
            Value::Array(items) => {
                let mut kept: Vec<Value> =
                    items.iter().take(self.items_max).filter_map(|item| self.of(key, item)).collect();
                if items.len() > self.items_max {
                    kept.push(json!({ "not_shown": items.len() - self.items_max, "total": items.len() }));
                }
                (!kept.is_empty()).then_some(Value::Array(kept))
            }
            Value::Object(fields) => {
                let kept: Value =
                    fields.iter().filter_map(|(key, value)| Some((key.as_str(), self.of(key, value)?))).collect();
                (kept != json!({})).then_some(kept)
            }
            _ => Some(value.clone()),
        }
    }

    fn text(&self, key: &str, text: &str) -> Option<String> {
        if key != "post" && Uuid::try_parse(text).is_ok() {
            return self.names.get(text).cloned();
        }
        match (text.parse::<Timestamp>(), text.parse::<Date>()) {
            (Ok(at), _) => Some(moment(at, &self.zone)),
            (_, Ok(date)) if key == "day" => Some(day(date)),
            _ => (!text.is_empty()).then(|| cut(text, self.text_max)),
        }
    }
}

pub(super) fn day(date: Date) -> String {
    date.strftime("%A %Y-%m-%d").to_string()
}

pub(super) fn moment(at: Timestamp, zone: &TimeZone) -> String {
    zone.to_datetime(at).strftime("%A %Y-%m-%d %H:%M").to_string()
}

/// Cuts between words where there are any, so that no half of a number or a link remains.
pub(super) fn cut(text: &str, bytes: usize) -> String {
    if text.len() <= bytes {
        return text.to_owned();
    }
    let start = (0..=bytes).rev().find_map(|end| text.get(..end)).unwrap_or_default();
    format!("{} …", start.rsplit_once(char::is_whitespace).map_or(start, |(words, _)| words))
}
