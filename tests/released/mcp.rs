//! The tools of `sendoff mcp`.

use std::io::{BufRead as _, BufReader, Write as _};
use std::process::Stdio;

use serde_json::{Value, json};

use crate::release::{self, Release};

pub fn tools(release: &Release) -> Vec<Value> {
    let mut command = release.sendoff("empty", None);
    let mut server = command.arg("mcp").stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let client = json!({ "name": "test", "version": "1" });
    let hello = json!({ "protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": client });
    for message in [
        json!({ "jsonrpc": "2.0", "id": 1, "method": "initialize", "params": hello }),
        json!({ "jsonrpc": "2.0", "method": "notifications/initialized" }),
        json!({ "jsonrpc": "2.0", "id": 2, "method": "tools/list" }),
    ] {
        writeln!(server.stdin.as_mut().unwrap(), "{message}").unwrap();
    }
    let listed = BufReader::new(server.stdout.take().unwrap()).lines().nth(1).unwrap().unwrap();
    server.wait().unwrap();
    serde_json::from_str::<Value>(&listed).unwrap()["result"]["tools"].as_array().unwrap().clone()
}

#[test]
fn every_tool_keeps_its_arguments_and_requires_no_new_one() {
    for release in release::with("mcp.json") {
        let today = tools(&release);
        for tool in release.json("mcp.json").as_array().unwrap() {
            let (name, old) = (&tool["name"], &tool["inputSchema"]);
            let now = today.iter().find(|now| now["name"] == *name).unwrap_or_else(|| panic!("{name} is gone"));
            let now = &now["inputSchema"];
            for argument in old["properties"].as_object().unwrap().keys() {
                assert!(now["properties"].get(argument).is_some(), "{name} lost {argument}");
            }
            for argument in now["required"].as_array().into_iter().flatten() {
                assert!(old["required"].as_array().unwrap().contains(argument), "{name} now requires {argument}");
            }
        }
    }
}
