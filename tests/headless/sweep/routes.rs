//! Requests for every route in the server's OpenAPI document.

use serde_json::{Value, json};

use super::{Ids, NOBODY, SEARCHED, Sweep};

pub(super) struct RouteCall {
    /// The method and the path's template.
    pub route: String,
    pub action: String,
    pub body: Value,
    /// Whether its path or its body has one of the ids.
    pub is_aimed: bool,
}

/// A valid value for a field of this name.
fn example(field: &str) -> Option<Value> {
    Some(match field {
        "text" | "title" | "name" | "note" | "sealed" => json!(SEARCHED),
        "email" => json!("guest@agency.test"),
        "role" => json!("viewer"),
        "action" => json!("hold"),
        "limit" => json!(wire::pull::PAGE_MAX),
        "seen_n" => json!(0),
        "client" | "person" | "publisher" => json!(NOBODY),
        _ => return id_example(field),
    })
}

fn id_example(field: &str) -> Option<Value> {
    Some(match field {
        "post" | "persona" | "photo" | "persona_id" | "platform_identity_id" => json!(NOBODY),
        "accounts" | "personas" | "persona_ids" | "platform_identity_ids" => json!([NOBODY]),
        "media" => json!([{ "id": "0".repeat(64) }]),
        "filter" => json!({ "persona": NOBODY }),
        _ => return None,
    })
}

impl Sweep<'_> {
    /// The smallest body that fits a schema, and one more for each optional field that takes an id.
    pub(super) fn examples(&self, schema: &Value) -> Vec<Value> {
        let schema =
            schema["$ref"].as_str().and_then(|to| self.openapi.pointer(to.strip_prefix('#')?)).unwrap_or(schema);
        let fields = || schema["properties"].as_object().into_iter().flat_map(|fields| fields.keys());
        let is_needed = |field: &&String| {
            ["text", "title", "note"].contains(&field.as_str())
                || schema["required"].as_array().is_some_and(|required| required.contains(&json!(field)))
        };
        let smallest = Value::from_iter(fields().filter(is_needed).map(|field| (field.clone(), json!(example(field)))));
        let with_id = |field: &String| {
            let mut body = smallest.clone();
            body[field] = id_example(field)?;
            Some(body)
        };
        fields().filter(|field| !is_needed(field)).filter_map(with_id).chain([smallest.clone()]).collect()
    }

    /// The paths for a template, and whether each has one of the ids. A parameter is named by the segment before it.
    fn paths(&self, template: &str, ids: &Ids) -> Vec<(String, bool)> {
        let (mut paths, mut before) = (vec![(String::new(), false)], "");
        for segment in template.split('/').skip(1) {
            let values = match (before, ids.named(before)) {
                _ if !segment.starts_with('{') => vec![(segment, false)],
                ("orgs" | "organizations" | "phone", _) => vec![(self.organisation.as_str(), false)],
                ("parts", _) => vec![("0", false)],
                (_, Some(known)) if paths.len() == 1 => known.iter().map(|id| (id.as_str(), true)).collect(),
                _ => vec![(NOBODY, false)],
            };
            let longer = paths
                .iter()
                .flat_map(|(path, was)| values.iter().map(move |(value, is)| (format!("{path}/{value}"), *was || *is)));
            (paths, before) = (longer.collect(), segment);
        }
        paths
    }

    pub(super) fn routes(&self, ids: &Ids, writes: bool) -> Vec<RouteCall> {
        let mut calls = Vec::new();
        for (template, methods) in self.openapi["paths"].as_object().unwrap() {
            for (method, operation) in methods.as_object().unwrap() {
                let reads = method == "get" || template.ends_with("/pull") || template.ends_with("/preview");
                // the event stream never ends
                if reads == writes || template.ends_with("/live") {
                    continue;
                }
                let content = operation["requestBody"]["content"].as_object().and_then(|types| types.values().next());
                let mut bodies = Vec::new();
                for body in content.map_or_else(|| vec![Value::Null], |content| self.examples(&content["schema"])) {
                    let aimed = ids.aim(&body);
                    bodies.extend(aimed.is_empty().then_some((body, false)));
                    bodies.extend(aimed.into_iter().map(|body| (body, true)));
                }
                let (method, queries) =
                    (method.to_uppercase(), if reads { queries(operation, ids) } else { vec![String::new()] });
                for (path, in_path) in self.paths(template, ids) {
                    for (body, in_body) in bodies.iter().filter(|(_, in_body)| !(in_path && *in_body)) {
                        calls.extend(queries.iter().map(|query| RouteCall {
                            route: format!("{method} {template}"),
                            action: format!("{method} {path}{query}"),
                            body: body.clone(),
                            is_aimed: in_path || *in_body,
                        }));
                    }
                }
            }
        }
        calls
    }
}

/// No query, and one for each id that a parameter takes.
fn queries(operation: &Value, ids: &Ids) -> Vec<String> {
    let mut queries = vec![String::new()];
    for parameter in operation["parameters"].as_array().into_iter().flatten().filter(|one| one["in"] == "query") {
        let name = parameter["name"].as_str().unwrap();
        let (kind, prefix) = if name == "scopes" { ("persona", "persona:") } else { (name, "") };
        queries.extend(ids.named(kind).into_iter().flatten().map(|id| format!("?{name}={prefix}{id}")));
    }
    queries
}
