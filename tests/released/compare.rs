//! What a caller of a release would miss in today's replies.

use serde_json::{Map, Value, json};

use crate::release::{Release, lasts};

/// Differences that correct a wrong result of a release, by the start of their line. Give each one its reason.
const CORRECTED: &[&str] = &[
    // November was compared with the 30 days before it, not with October
    r#"get_insights {"from":"2026-11-01","to":"2026-11-30","interval":"week","fi: reply.previous_period.from was "2026-10-02", is "2026-10-01""#,
    // the campaign's one published post has no figures, and wasn't counted
    r#"get_campaign_results {"campaign":"01a2c530-1fa4-77e2-b2cf-789b4081b5cc"}: reply.summary.posts was 0, is 1"#,
];

/// What of `old` is not in `new`. Objects may have more fields; lists keep their length and order.
pub fn lost(old: &Value, new: &Value, at: &str) -> Vec<String> {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => old
            .iter()
            .flat_map(|(key, old)| match new.get(key) {
                Some(new) => lost(old, new, &format!("{at}.{key}")),
                None => vec![format!("{at}.{key} is gone")],
            })
            .collect(),
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => old
            .iter()
            .zip(new)
            .enumerate()
            .flat_map(|(nth, (old, new))| lost(old, new, &format!("{at}[{nth}]")))
            .collect(),
        _ if old == new => Vec::new(),
        _ => vec![format!("{at} was {:.100}, is {:.100}", old.to_string(), new.to_string())],
    }
}

/// A calendar with its rows as objects, so that a new column counts as a new field.
fn by_name(mut calendar: Value) -> Value {
    let columns = calendar["shared"]["post"].take();
    let names = || columns.as_array().unwrap().iter().map(|name| name.as_str().unwrap().to_owned());
    for day in calendar["days"].as_array_mut().unwrap() {
        for row in day["posts"].as_array_mut().unwrap() {
            *row = Value::Object(names().zip(row.as_array().unwrap().clone()).collect::<Map<_, _>>());
        }
    }
    calendar
}

/// The networks as an object, so that a new network counts as a new field.
fn by_network(networks: &Value) -> Value {
    networks.as_array().unwrap().iter().map(|row| (row["network"].as_str().unwrap(), row.clone())).collect()
}

/// The installed plug-ins as an object, so that the built-in catalogue may change.
fn by_plugin(mut reply: Value) -> Value {
    let installed = reply["plugins"].as_array().unwrap().iter().filter(|row| row["installed"] == true);
    reply["plugins"] = installed.map(|row| (row["id"].as_str().unwrap(), row.clone())).collect();
    reply
}

/// Repeats the requests that are recorded in the file `answers`, and lists what is lost from their replies.
pub fn differences(release: &Release, profile: &str, answers: &str) -> Vec<String> {
    differences_by(release, answers, |one| release.ask(profile, one))
}

/// The same, where `ask` repeats one recorded request.
pub fn differences_by(release: &Release, answers: &str, ask: impl Fn(&Value) -> Result<Value, String>) -> Vec<String> {
    let Value::Array(recorded) = release.json(answers) else { panic!("{answers} is not a list") };
    assert!(!recorded.is_empty(), "{answers} is empty");
    let mut wrong = Vec::new();
    for mut one in recorded.into_iter().filter(|one| one.get("until").is_none_or(lasts)) {
        let (old, command, request) = (one["reply"].take(), one["command"].as_str().unwrap(), &one["request"]);
        let at = format!("{command} {:.60}: reply", request.to_string());
        match ask(&one) {
            Ok(new) if command == "list_networks" => wrong.extend(lost(&by_network(&old), &by_network(&new), &at)),
            Ok(new) if command == "list_plugins" => wrong.extend(lost(&by_plugin(old), &by_plugin(new), &at)),
            Ok(new) if command == "get_calendar" => wrong.extend(lost(&by_name(old), &by_name(new), &at)),
            Ok(new) => wrong.extend(lost(&old, &new, &at)),
            Err(error) => wrong.push(format!("{at} is an error: {error}")),
        }
    }
    wrong.retain(|line| !CORRECTED.iter().any(|corrected| line.starts_with(corrected)));
    wrong
}

#[test]
fn a_new_field_is_no_loss_and_every_other_change_is() {
    let old = json!({ "posts": [{ "id": 1 }] });
    assert!(lost(&old, &json!({ "posts": [{ "id": 1, "new": 2 }], "more": 3 }), "reply").is_empty());
    for posts in [json!([{ "key": 1 }]), json!([{ "id": "1" }]), json!([{ "id": 2 }]), json!([]), json!({ "id": 1 })] {
        assert_eq!(lost(&old, &json!({ "posts": posts }), "reply").len(), 1, "{posts}");
    }
}
