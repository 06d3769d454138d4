//! What the programs offer their callers: commands, requests, flags, tools and routes.

use std::fs;

use serde_json::{Value, json};
use testkit::http;
use testkit::servers::free_port;

use crate::release::{Release, output};
use crate::{commands, mcp};

/// Asks the programs in `copy`, and writes the files into `new`.
pub fn record(copy: &Release, new: &Release) {
    let write = |name: &str, text: String| fs::write(new.path(name), text).unwrap();
    let listed = output(copy.program("sendoff").arg("commands")).unwrap();
    let rows: Vec<Value> = serde_json::from_str(&listed).unwrap();
    write("commands.json", listed);
    write("requests.jsonl", rows.iter().map(|row| request(copy, row["name"].as_str().unwrap())).collect());
    write("help.txt", help(copy, &["sendoff"]) + &help(copy, &["sendoff-server"]));
    write("mcp.json", Value::from(mcp::tools(copy)).to_string());
    let port = free_port();
    let server = copy.serve(port);
    write("openapi.json", http::json(http::client().get(format!("http://127.0.0.1:{port}/openapi.json"))).to_string());
    server.end();
}

/// A line with a request that has every field.
fn request(copy: &Release, command: &str) -> String {
    let schema = output(copy.program("sendoff").args(["describe", command])).unwrap();
    let schema: Value = serde_json::from_str(&schema).unwrap();
    let request = example(&schema, &schema);
    assert_eq!(commands::parse(command, request.clone()), Ok(()), "{command} {request}");
    format!("{}\n", json!({ "command": command, "request": request }))
}

/// A value that the schema allows, with the first of any alternatives.
fn example(document: &Value, schema: &Value) -> Value {
    let of = |schema: &Value| example(document, schema);
    if let Some(path) = schema["$ref"].as_str() {
        return of(document.pointer(path.trim_start_matches('#')).unwrap());
    }
    if let Some(given) = ["/const", "/enum/0", "/examples/0"].iter().find_map(|path| schema.pointer(path)) {
        return given.clone();
    }
    if let Some(first) = ["/oneOf/0", "/anyOf/0"].iter().find_map(|path| schema.pointer(path)) {
        return of(first);
    }
    match schema["type"].as_str().unwrap_or_else(|| panic!("no example of {schema}")) {
        "object" if schema.get("propertyNames").is_some() => {
            let name = of(&schema["propertyNames"]);
            json!({ name.as_str().unwrap(): of(&schema["additionalProperties"]) })
        }
        "object" => {
            let fields = schema["properties"].as_object().into_iter().flatten();
            Value::Object(fields.map(|(name, field)| (name.clone(), of(field))).collect())
        }
        "array" => match schema["prefixItems"].as_array() {
            Some(items) => items.iter().map(of).collect(),
            None => json!([of(&schema["items"])]),
        },
        "string" if schema["format"] == "uuid" => json!("01234567-89ab-7def-8123-456789abcdef"),
        "string" => json!("T"),
        "boolean" => json!(true),
        _ => json!(1),
    }
}

/// The help of a program or a subcommand, and of all below it.
fn help(copy: &Release, words: &[&str]) -> String {
    let text = output(copy.program(words[0]).args(&words[1..]).arg("--help")).unwrap();
    let listed = text.lines().skip_while(|line| *line != "Commands:").skip(1).take_while(|line| !line.is_empty());
    let names = listed.filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let names = names.filter(|name| !["", "help"].contains(name));
    let below: String = names.map(|name| help(copy, &[words, &[name]].concat())).collect();
    format!("$ {} --help\n{text}\n{below}", words.join(" "))
}
