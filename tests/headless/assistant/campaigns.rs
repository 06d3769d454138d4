//! A campaign's brief in the assistant's prompt.

use serde_json::json;

use super::Scene;

#[test]
fn a_draft_may_draw_on_the_brief_of_its_campaign() {
    let scene = Scene::new();
    let text =
        json!({ "name": "Rye week", "from": "2031-03-01", "to": "2031-03-07", "brief": "A rye loaf costs €4.20." });
    let campaign = scene.ask("save_campaign", json!({ "text": text }))["campaign"]["id"].take();
    scene.model.will_say(&["Our rye is back on the shelf, at €4.20 a loaf."]);
    let answer =
        scene.ask("suggest_text", json!({ "task": "draft", "instruction": "Our rye is back", "campaign": campaign }));
    assert_eq!(answer["suggestions"][0]["ok"], true, "{answer}");
    assert!(scene.model.take_requests().iter().any(|request| request.json().to_string().contains("A rye loaf costs")));
}
