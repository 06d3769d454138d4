use serde_json::json;

use super::Scene;
use crate::ada;

#[test]
fn a_quiet_persona_is_recognised_however_much_others_have_posted_since() {
    let scene = Scene::bare();
    let [quiet, busy] = ["Quiet", "Busy"].map(|name| scene.persona(name, &["linkedin"]));
    let personas = scene.ask("list_personas", json!({}));
    for (persona, text, count) in [(&quiet, "WOW!!! 🔥 #sale", 12), (&busy, "Our bread is ready, as usual. Batch", 500)]
    {
        let view = personas.as_array().unwrap().iter().find(|view| view["persona"]["id"] == *persona).unwrap();
        let targets = json!([{ "account": view["persona"]["text"]["accounts"][0], "variant": null }]);
        for number in 0..count {
            let base = ada::content(&[&format!("{text} {number}")]);
            let draft = json!({ "title": "", "persona": persona, "base": base, "targets": targets });
            let written = scene.ask("create_post", json!({ "draft": draft }));
            let when = json!({ "local": "2035-01-01T09:00:00", "zone": "UTC", "fold": "first" });
            scene.ask("schedule_post", json!({ "post": written["post"], "read": written["version"], "when": when }));
        }
    }
    assert_eq!(scene.ask("check_voice", json!({ "text": "HUGE!!! 🔥 #deal 7" }))["closest"], quiet);
}
