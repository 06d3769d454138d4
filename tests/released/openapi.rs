//! The server's OpenAPI document: every route of a release is still there, takes the same requests and gives the same replies.

use serde_json::{Value, json};
use testkit::http;
use testkit::servers::free_port;

use crate::release;

/// Keywords that are only documentation.
const PROSE: &[&str] = &["description", "summary", "title", "example", "examples", "tags", "deprecated"];
/// A recursive schema is followed only this far.
const DEPTH: usize = 40;

/// Two whole documents, in which references are looked up.
struct Documents<'a> {
    old: &'a Value,
    new: &'a Value,
}

fn resolve<'a>(document: &'a Value, value: &'a Value) -> &'a Value {
    let target = value["$ref"].as_str().and_then(|path| document.pointer(path.trim_start_matches('#')));
    target.map_or(value, |target| resolve(document, target))
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

impl Documents<'_> {
    fn breaks(&self) -> Vec<String> {
        self.lost(&self.old["paths"], &self.new["paths"], &["paths"])
    }

    /// What would break a client of `old`. `at` is the way here.
    fn lost(&self, old: &Value, new: &Value, at: &[&str]) -> Vec<String> {
        let (old, new) = (resolve(self.old, old), resolve(self.new, new));
        let here = |what: String| format!("{}: {what}", at.join(" "));
        let is_request = at.contains(&"requestBody");
        match (old, new) {
            _ if at.len() > DEPTH => Vec::new(),
            (Value::Object(fields), Value::Object(now)) => {
                let are_names = at.last() == Some(&"properties");
                let is_skipped = |key: &str| !are_names && (PROSE.contains(&key) || key == "required" && is_request);
                let mut lost = Vec::new();
                for (key, old) in fields.iter().filter(|(key, _)| !is_skipped(key)) {
                    match now.get(key) {
                        Some(new) => lost.extend(self.lost(old, new, &[at, &[key.as_str()]].concat())),
                        None => lost.push(here(format!("{key} is gone"))),
                    }
                }
                // the only additions that break a client: something more that it must send
                let fields =
                    items(&new["required"]).iter().filter(|name| is_request && !items(&old["required"]).contains(name));
                let was_there = |now: &Value| items(&old["parameters"]).iter().any(|old| old["name"] == now["name"]);
                let parameters =
                    items(&new["parameters"]).iter().filter(|now| now["required"] == true && !was_there(now));
                let demanded = fields.chain(parameters.map(|parameter| &parameter["name"]));
                lost.extend(demanded.map(|name| here(format!("{name} is now required"))));
                lost
            }
            (Value::Array(old), Value::Array(new)) => {
                // each is held against its closest match
                let closest = |old: &Value| new.iter().map(|new| self.lost(old, new, at)).min_by_key(Vec::len);
                let gone = |old: &Value| vec![here(format!("{:.100} is gone", old.to_string()))];
                let is_kept = |old: &Value| new.contains(old) && self.lost(old, old, at).is_empty();
                old.iter()
                    .filter(|old| !is_kept(old))
                    .flat_map(|old| closest(old).unwrap_or_else(|| gone(old)))
                    .collect()
            }
            _ if old == new => Vec::new(),
            _ => vec![here(format!("was {:.100}, is {:.100}", old.to_string(), new.to_string()))],
        }
    }
}

#[test]
fn every_route_still_takes_its_requests_and_gives_its_replies() {
    for release in release::all() {
        let port = free_port();
        let _server = release.serve(port);
        let new = http::json(http::client().get(format!("http://127.0.0.1:{port}/openapi.json")));
        let mut old = release.json("openapi.json");
        if release.name == release::VERSION_0_1 || release.name == release::VERSION_0_2 {
            // both releases take only `flow` here, but document another form of the same name
            let form = json!({ "required": ["flow"], "properties": { "flow": { "type": "string" } } });
            let content = &mut old["paths"]["/authorize/provider"]["post"]["requestBody"]["content"];
            content["application/x-www-form-urlencoded"]["schema"] = form;
            // likewise, a guest's form never took a passkey
            let form = json!({ "required": ["code"], "properties": { "code": { "type": "string" } } });
            let content = &mut old["paths"]["/review/{link}/prove"]["post"]["requestBody"]["content"];
            content["application/x-www-form-urlencoded"]["schema"] = form;
        }
        assert!(old["paths"].as_object().is_some_and(|paths| !paths.is_empty()));
        let breaks = Documents { old: &old, new: &new }.breaks();
        assert!(breaks.is_empty(), "since {}:\n{}", release.name, breaks.join("\n"));
    }
}

#[test]
fn additions_pass_and_removals_renames_and_new_demands_fail() {
    let schema = json!({ "required": ["title"], "properties": { "title": { "type": "string", "enum": ["a", "b"] } } });
    let body = |name: &str| json!({ "schema": { "$ref": format!("#/components/{name}") } });
    let post =
        json!({ "summary": "Old", "parameters": [], "requestBody": body("In"), "responses": { "200": body("Out") } });
    let old = json!({ "paths": { "posts": { "post": post } }, "components": { "In": schema, "Out": schema } });
    let more = json!({ "title": schema["properties"]["title"], "note": { "type": "string" } });
    for (place, value, breaks) in [
        ("/paths", json!({ "posts": { "post": post, "get": post }, "ideas": {} }), false),
        ("/paths/posts/post/summary", json!("New"), false),
        ("/paths/posts/post/parameters", json!([{ "name": "page", "required": false }]), false),
        ("/components/In/properties", more, false),
        ("/components/In/required", json!([]), false),
        ("/components/Out/required", json!(["note", "title"]), false),
        ("/components/Out/properties/title/enum", json!(["c", "b", "a"]), false),
        ("/paths", json!({ "articles": { "post": post } }), true),
        ("/paths/posts", json!({ "put": post }), true),
        ("/paths/posts/post/parameters", json!([{ "name": "page", "required": true }]), true),
        ("/components/In/required", json!(["title", "note"]), true),
        ("/components/In/properties/title/enum", json!(["a"]), true),
        ("/components/Out/required", json!([]), true),
        ("/components/Out/properties", json!({}), true),
        ("/components/Out/properties/title/type", json!("integer"), true),
    ] {
        let mut new = old.clone();
        *new.pointer_mut(place).unwrap() = value;
        let found = Documents { old: &old, new: &new }.breaks();
        assert_eq!(!found.is_empty(), breaks, "{place}: {found:?}");
    }
}
