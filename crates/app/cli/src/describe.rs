//! `sendoff describe`: the JSON Schema of a command's request. The build script generates the schemas.

use std::collections::HashMap;

use domain::api::{ApiScope, WebhookEvent};
use domain::network::Network;
use serde_json::value::RawValue;
use serde_json::{Value, json};

use crate::call;
use crate::outcome::Outcome;

const SCHEMAS: &str = include_str!(concat!(env!("OUT_DIR"), "/schemas.json"));

pub fn run(command: &str) -> Outcome {
    schema(command).map_or_else(|| call::no_such_command(command), |schema| Outcome::Reply(format!("{schema:#}")))
}

pub fn schema(command: &str) -> Option<Value> {
    let all: HashMap<&str, &RawValue> = serde_json::from_str(SCHEMAS).ok()?;
    let mut schema = serde_json::from_str(all.get(command)?.get()).ok()?;
    add_values(&mut schema);
    Some(schema)
}

/// Every schema by its command's name, without the values that [`schema`] adds.
pub fn schemas() -> Value {
    serde_json::from_str(SCHEMAS).unwrap_or_default()
}

/// Macros define the networks, scopes and events, so the build script leaves a mark in place of their names.
fn add_values(schema: &mut Value) {
    match schema {
        Value::Object(fields) => {
            if let Some(keys) = fields
                .get_mut("propertyNames")
                .filter(|keys| keys.get("x-values").is_some_and(|mark| mark == "networks"))
            {
                let plugin = json!({ "type": "string", "pattern": "^plugin:.+", "examples": ["plugin:wordpress"] });
                *keys = json!({ "anyOf": [keys.take(), plugin] });
            }
            if let Some(mark) = fields.remove("x-values") {
                let values = match mark.as_str() {
                    Some("scopes") => json!(ApiScope::ALL),
                    Some("events") => json!(WebhookEvent::ALL),
                    _ => json!(Network::ALL.as_slice()),
                };
                fields.insert("enum".to_owned(), values);
            }
            fields.values_mut().for_each(add_values);
        }
        Value::Array(items) => items.iter_mut().for_each(add_values),
        _ => {}
    }
}
