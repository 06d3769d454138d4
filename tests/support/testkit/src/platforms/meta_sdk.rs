//! Checks the names and types of the fields in Facebook's and Instagram's requests with Meta's own Python SDK.

use std::process::Command;

use serde_json::{Value, json};

use super::{Platform, fields};

const CHECK: &str = include_str!("../../../../counterparts/meta/check.py");

/// What the SDK objects to in the POST requests to the Graph API. `None` if it isn't installed.
///
/// # Panics
/// There is no such request, or the check doesn't know an edge.
pub fn objections(platform: &Platform) -> Option<Vec<String>> {
    let python = crate::servers::counterparts()?.join("meta-venv/bin/python");
    if !python.exists() {
        suite::missing("Meta's SDK is not installed");
        return None;
    }
    let requests = platform.state().requests.clone();
    let posts = requests.iter().filter(|request| request.method == "POST" && request.path().starts_with("/v"));
    let calls: Vec<Value> = posts.map(|request| json!([request.path().rsplit('/').next(), fields(request)])).collect();
    let output = Command::new(python).args(["-c", CHECK, &json!(calls).to_string()]).output().expect("Python starts");
    assert!(output.status.success() && !calls.is_empty(), "{}", String::from_utf8_lossy(&output.stderr));
    Some(String::from_utf8_lossy(&output.stdout).lines().map(str::to_owned).collect())
}
