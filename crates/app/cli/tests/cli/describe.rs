//! `sendoff describe` against the real request types: what a schema allows is accepted, and what it requires is needed.

use std::collections::HashSet;
use std::process::Command;

use serde_json::{Map, Value, json};

/// More than any request's enum has variants, so that each is tried.
const EXAMPLES: usize = 40;

fn describe(command: &str) -> Value {
    let output = Command::new(env!("CARGO_BIN_EXE_sendoff")).args(["describe", command]).output().unwrap();
    assert!(output.status.success(), "{command}: {}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

type Reader = fn(&Value) -> serde_json::Result<Value>;

/// Each command's name, and a function that reads its request and writes it back.
fn readers() -> Vec<(&'static str, Reader)> {
    fn read<C: contract::Command>(request: &Value) -> serde_json::Result<Value> {
        serde_json::to_value(C::deserialize(request)?)
    }
    macro_rules! readers {
        ($($module:ident :: $command:ident => $reply:ty, $name:literal, $access:ident $tags:tt;)+) => {
            vec![$(($name, read::<contract::$module::$command> as Reader)),+]
        };
    }
    contract::commands!(readers)
}

fn resolve<'a>(root: &'a Value, schema: &'a Value) -> &'a Value {
    match schema["$ref"].as_str() {
        Some(reference) => resolve(root, root.pointer(reference.trim_start_matches('#')).unwrap()),
        None => schema,
    }
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// A value that fits the schema. `choice` picks among alternatives; without `full` it has only the required fields.
fn example(root: &Value, schema: &Value, choice: usize, full: bool) -> Value {
    let schema = resolve(root, schema);
    let pick = |options: &[Value]| options[choice % options.len()].clone();
    let of = |schema: &Value| example(root, schema, choice, full);
    if let Some(options) = schema["oneOf"].as_array().or(schema["anyOf"].as_array()) {
        return example(root, &pick(options), choice / options.len(), full);
    }
    if let Some(options) = schema["enum"].as_array().or(schema["examples"].as_array()) {
        return pick(options);
    }
    match schema["type"].as_str() {
        None => schema["const"].clone(),
        Some("null") => Value::Null,
        Some("boolean") => json!(true),
        Some("integer" | "number") => json!(1),
        Some("string") if schema["format"] == "uuid" => json!("01936f00-0000-7000-8000-000000000000"),
        Some("string") => json!("text"),
        Some("array") if schema["items"].is_null() => list(&schema["prefixItems"]).iter().map(of).collect(),
        Some("array") => json!([of(&schema["items"])]),
        Some("object") if schema["properties"].is_null() => {
            json!({ of(&schema["propertyNames"]).as_str().unwrap(): of(&schema["additionalProperties"]) })
        }
        Some("object") => {
            let mut fields = Map::new();
            for (name, field) in schema["properties"].as_object().unwrap() {
                if full || list(&schema["required"]).contains(&json!(name)) {
                    fields.insert(name.clone(), of(field));
                }
            }
            fields.extend(list(&schema["allOf"]).iter().flat_map(|part| of(part).as_object().unwrap().clone()));
            Value::Object(fields)
        }
        Some(other) => panic!("{other} is not a JSON Schema type"),
    }
}

/// Validates with the structural keywords that the schemas use.
fn fits(root: &Value, schema: &Value, value: &Value) -> bool {
    let schema = resolve(root, schema);
    let matching = |key: &str| list(&schema[key]).iter().filter(|option| fits(root, option, value)).count();
    let has_type = match (schema["type"].as_str(), value) {
        (None, _) | (Some("null"), Value::Null) | (Some("boolean"), Value::Bool(_)) => true,
        (Some("string"), Value::String(_)) | (Some("number"), Value::Number(_)) => true,
        (Some("integer"), Value::Number(number)) => !number.is_f64(),
        (Some("array"), Value::Array(items)) => items.iter().all(|item| fits(root, &schema["items"], item)),
        (Some("object"), Value::Object(fields)) => {
            let field_fits = |(name, field): (&String, &Value)| match schema["properties"].get(name) {
                Some(known) => fits(root, known, field),
                None => schema["additionalProperties"] != false && fits(root, &schema["additionalProperties"], field),
            };
            fields.iter().all(field_fits)
                && list(&schema["required"]).iter().all(|name| fields.contains_key(name.as_str().unwrap()))
        }
        _ => false,
    };
    has_type
        && schema.get("const").is_none_or(|only| only == value)
        && schema.get("enum").is_none_or(|options| list(options).contains(value))
        && (schema["oneOf"].is_null() || matching("oneOf") == 1)
        && (schema["anyOf"].is_null() || matching("anyOf") > 0)
        && matching("allOf") == list(&schema["allOf"]).len()
}

#[test]
fn every_command_has_a_schema_that_agrees_with_its_request_type() {
    let readers = readers();
    assert_eq!(readers.len(), contract::TABLE.len());
    for (name, read) in readers {
        let schema = describe(name);
        assert_eq!((schema["title"].as_str(), schema["type"].as_str()), (Some(name), Some("object")));
        assert!(
            !schema.to_string().contains("x-unknown"),
            "add this type to `primitive` in build/schema.rs: {schema:#}"
        );
        let examples = |choice| [true, false].map(|full| example(&schema, &schema, choice, full));
        let distinct: HashSet<Value> = (0..EXAMPLES).flat_map(examples).collect();
        for request in distinct {
            let written = read(&request).unwrap_or_else(|error| panic!("{name} refuses {request}: {error}"));
            assert!(fits(&schema, &schema, &written), "the schema of {name} refuses {written}");
        }
        for required in list(&schema["required"]) {
            let mut request = example(&schema, &schema, 0, true);
            request.as_object_mut().unwrap().remove(required.as_str().unwrap());
            assert!(read(&request).is_err(), "{name} works without {required}");
        }
    }
}

#[test]
fn requests_of_the_first_release_fit() {
    let post = "01a2b2c5-ce1e-7943-bf91-eefa85c0217d";
    let media = "a86306b2874b621f5a143b62c3346d390e38da448740fb0b96dfc85ec9a49e39";
    let filter = json!({ "text": "", "statuses": [], "personas": [], "accounts": [] });
    let when = json!({ "local": "2036-03-01T02:30:00", "zone": "Europe/Oslo" });
    for (command, request) in [
        ("list_media", json!({})),
        ("find_posts", json!({ "text": "rye", "limit": 20 })),
        ("find_repeats", json!({ "post": post })),
        ("get_calendar", json!({ "from": "2036-05-01", "to": "2036-05-31", "filter": filter })),
        ("preview_series", json!({ "rule": "FREQ=WEEKLY;BYDAY=MO;COUNT=3", "when": when })),
        ("list_posts", json!({ "filter": filter, "after": null, "limit": 200 })),
        ("get_version", json!({ "post": post, "entry": 58 })),
        ("get_image", json!({ "media": media, "size": "full" })),
    ] {
        let schema = describe(command);
        assert!(fits(&schema, &schema, &request), "{command} {request}");
    }
    for (command, request) in [
        ("find_posts", json!({ "text": "rye" })),
        ("find_posts", json!({ "text": "rye", "limit": 20, "page": 2 })),
        ("get_image", json!({ "media": media, "size": "huge" })),
        ("list_posts", json!({ "filter": { "statuses": ["asleep"] }, "limit": 200 })),
        ("create_vault", json!({ "protection": { "protection": "passphrase" } })),
    ] {
        let schema = describe(command);
        assert!(!fits(&schema, &schema, &request), "{command} {request}");
    }
}

#[test]
fn a_schema_has_the_doc_comments_and_the_names_of_the_networks() {
    assert_eq!(describe("find_posts")["properties"]["limit"]["description"], "1 to 50.");
    let networks = describe("add_by_hand")["properties"]["network"]["enum"].take();
    assert!(list(&networks).contains(&json!("linkedin")), "{networks}");
}
