//! The checks of meaning, through `suggest_text`.

use serde_json::{Value, json};

use super::Scene;

fn suggestion(scene: &Scene, request: Value, answer: &str, attempts: usize) -> Value {
    scene.model.will_say(&vec![answer; attempts]);
    scene.ask("suggest_text", request)["suggestions"][0].take()
}

/// The answers are model-labelled.
#[test]
#[ignore = "full suite"]
fn hard_answers_are_judged_without_a_second_model() {
    let scene = Scene::new();
    for line in include_str!("answers.jsonl").lines() {
        let mut case: Value = serde_json::from_str(line).unwrap();
        let attempts = if case["good"] == true { 1 } else { 3 };
        let result = suggestion(&scene, case["request"].take(), case["answer"].as_str().unwrap(), attempts);
        assert_eq!((&result["ok"], &result["attempts"]), (&case["good"], &json!(attempts)), "{result}");
        assert!(case["good"] == false || result["warnings"] == json!([]), "{result}");
    }
}

#[test]
fn a_dropped_statement_is_a_warning_and_the_reply_says_what_was_checked() {
    let scene = Scene::new();
    let text = "We interviewed 40 customers. Exports are now much faster.";
    let short = suggestion(&scene, json!({ "task": "shorten", "text": text }), "Exports are now much faster.", 1);
    assert_eq!(
        (&short["ok"], &short["warnings"]),
        (&json!(true), &json!([{ "warning": "lost", "original": "40", "text": "" }]))
    );
    assert_eq!(short["checked"], json!(["form", "numbers", "dates", "names", "negations", "promises"]));
    let request = json!({ "task": "translate", "text": text, "language": "ja" });
    let translated = suggestion(&scene, request, "40人のお客様に聞きました。エクスポートがとても速くなりました。", 1);
    assert_eq!((&translated["ok"], &translated["checked"]), (&json!(true), &json!(["form", "numbers"])));
}

#[test]
fn a_translation_may_translate_a_country_but_not_add_a_denial() {
    let scene = Scene::new();
    let text = "Our new coffee comes from a small farm in Indonesia.";
    let request = json!({ "task": "translate", "text": text, "language": "de" });
    let good = suggestion(&scene, request.clone(), "Unser neuer Kaffee kommt von einer kleinen Farm in Indonesien.", 1);
    assert_eq!((&good["ok"], &good["warnings"]), (&json!(true), &json!([])));
    let wrong = suggestion(&scene, request, "Unser neuer Kaffee kommt nicht von einer kleinen Farm in Indonesien.", 1);
    assert_eq!(wrong["warnings"][0]["warning"], "added");
}

#[test]
fn a_reply_repeats_a_customers_values_but_grants_no_promise() {
    let scene = Scene::new();
    let request = json!({ "task": "reply", "text": "Can I get 2 loaves on Friday, with free delivery?" });
    let good = suggestion(&scene, request.clone(), "We will check on your two loaves for Friday.", 1);
    assert_eq!((&good["problems"], &good["warnings"]), (&json!([]), &json!([])));
    let wrong = suggestion(&scene, request, "Of course, and with free delivery!", 3);
    assert_eq!(wrong["problems"], json!([{ "problem": "invented", "text": "free delivery" }]));
}

#[test]
#[ignore = "full suite"]
fn the_entailment_model_warns_of_a_reversal_in_other_words() {
    let scene = Scene::new();
    if !testkit::text_models::install(&scene.folder.path().join("profile")) {
        return;
    }
    let request =
        json!({ "task": "shorten", "text": "We are happy to say that the council approved our terrace at 7:30 pm." });
    let good = suggestion(&scene, request.clone(), "The council approved our terrace at 19:30.", 1);
    assert_eq!((&good["warnings"], &good["checked"][6]), (&json!([]), &json!("contradictions")));
    let wrong = suggestion(&scene, request, "The council vetoed our terrace at 19:30.", 1);
    assert_eq!((&wrong["ok"], &wrong["warnings"][0]["warning"]), (&json!(true), &json!("contradiction")));
}
