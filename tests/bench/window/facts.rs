//! `check_facts` with 10,000 passages.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use testkit::window::Window;

use crate::{page, row};

const POST: &str = "Blend 4711 is back for €3, and blend 42 costs €52. We're open until 6 pm on Friday.";

/// Returns the persona that has the facts.
pub fn measure(window: &Window) -> Result<Value> {
    let persona = window.call("list_personas", &json!({})).pointer("/0/persona/id").context("a persona")?.clone();
    for part in 0..10 {
        let line = |number: u32| format!("Blend {number} costs €{} and is roasted in Hamburg.", 10 + number % 50);
        let lines: Vec<String> = (part * 1_000..(part + 1) * 1_000).map(line).collect();
        window.call("save_fact", &json!({ "persona": persona, "title": "Prices", "text": lines.join("\n") }));
    }
    let request = json!({ "persona": persona, "text": POST });
    row("check_facts, 10,000 passages", &page::calls(window, "check_facts", &request, 100).both(), "< 200");
    let check = window.call("check_facts", &request);
    ensure!(check.pointer("/contradictions/0/expected") == Some(&json!("€21")), "the wrong price was missed: {check}");
    Ok(persona)
}
