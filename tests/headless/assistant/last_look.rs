//! A last look's fixes apply to untouched drafts, and are offered for the others.

use serde_json::{Value, json};
use testkit::picture;

use super::Scene;
use super::week_plan::{drafts, list, next_week, schedule, set_up};
use crate::ada;

const RYE: &str = "It is dense and moist, with sunflower and pumpkin seeds.";

/// One draft with a card on the first of two photos, which it returns.
fn planned(scene: &Scene) -> [Value; 2] {
    set_up(&scene.laptop, &["linkedin"]);
    let photos =
        [1, 200].map(|seed| ada::import(&scene.laptop, "IMG.png", &picture::png(400, 300, seed)).unwrap()["id"].take());
    let brief = scene.ask("get_week_brief", json!({ "from": next_week() }));
    let number = &list(&brief["photos"]).iter().find(|one| one[1] == photos[0]).unwrap()[0];
    let post = json!({
        "slot": brief["slots"][0]["local"], "text": "Our rye is airy. It has sunflower seeds.", "support": [RYE],
        "photo": number, "card": { "headline": "Made for slow days" },
    });
    scene.ask("import_week_plan", json!({ "text": json!([post]).to_string() }));
    photos
}

/// It finds a wrong sentence and a wrong photo.
fn answer(scene: &Scene) -> Value {
    let request = scene.ask("get_last_look", json!({}));
    assert!(request["sheet"].as_str().unwrap().starts_with("data:image/jpeg"));
    let text = request["text"].as_str().unwrap();
    let id = text.lines().find_map(|line| line.strip_prefix("## Post ")).unwrap();
    let spare = text.split("## Spare photos on the sheet\n> ").nth(1).unwrap().split(':').next().unwrap();
    let wrong = json!([
        { "fault": "untrue", "sentence": 1, "why": "It is dense.", "fix": "Our rye is dense." },
        { "fault": "photo", "picture": 11, "why": "It shows a sprinkler.", "fix": spare },
    ]);
    json!({ "text": json!({ "saw_pictures": true, "checked": [{ "id": id, "wrong": wrong }] }).to_string() })
}

/// Its first sentence, and its card's photo.
fn shown(scene: &Scene) -> Value {
    let draft = drafts(&scene.laptop).remove(0);
    let card = scene.ask("find_cards", json!({ "media": [draft["image"]["media"]] }));
    json!([draft["text"].as_str().unwrap().split('.').next(), card[0]["card"]["text"]["slides"][0]["photo"]])
}

fn checks(scene: &Scene) -> Value {
    scene.ask("list_plan_warnings", json!({}))["drafts"][0].take()
}

#[test]
#[ignore = "full suite"]
fn a_connected_writers_last_look_can_be_tried_again() {
    let scene = Scene::bare();
    planned(&scene);
    let answer = answer(&scene);
    scene.choose("relayed");
    scene.model.will_say(&["Lovely posts!"]);
    assert!(scene.laptop.call("take_last_look", json!({})).is_err());
    assert_eq!(checks(&scene)["last_look"], Value::Null);
    scene.model.will_say(&[answer["text"].as_str().unwrap()]);
    assert_eq!(list(&scene.ask("take_last_look", json!({}))["read"]).len(), 1);
    assert_eq!(scene.ask("list_plan_warnings", json!({}))["unread"], json!([]));
}

#[test]
#[ignore = "full suite"]
fn an_untouched_draft_is_fixed_and_one_undo_list_takes_that_back() {
    let scene = Scene::bare();
    let [wrong, right] = planned(&scene);
    assert_eq!(checks(&scene)["last_look"], Value::Null);
    let done = scene.ask("import_second_reading", answer(&scene));
    assert_eq!(json!([list(&done["fixed"]).len(), done["doubtful"]]), json!([1, []]));
    assert_eq!(shown(&scene), json!(["Our rye is dense", right]));
    assert_eq!(json!([checks(&scene)["last_look"], checks(&scene)["warnings"]]), json!(["words_and_pictures", []]));
    assert_eq!(list(&checks(&scene)["fixed"]).len(), 2);
    assert_eq!(drafts(&scene.laptop)[0]["edited"], false);
    assert_eq!(scene.ask("get_last_look", json!({})), Value::Null);

    for undo in list(&done["undo"]) {
        scene.ask("undo", json!({ "undo": undo }));
    }
    assert_eq!(shown(&scene), json!(["Our rye is airy", wrong]));
    assert_eq!(checks(&scene)["last_look"], Value::Null);
}

#[test]
#[ignore = "full suite"]
fn a_fix_that_only_adds_to_its_sentence_settles_it() {
    let scene = Scene::bare();
    planned(&scene);
    let answer =
        answer(&scene)["text"].as_str().unwrap().replace("Our rye is dense.", "Joking aside: our rye is airy.");
    let done = scene.ask("import_second_reading", json!({ "text": answer }));
    assert_eq!(json!([shown(&scene)[0], done["doubtful"]]), json!(["Joking aside: our rye is airy", []]));
}

#[test]
#[ignore = "full suite"]
fn a_kept_draft_waits_with_the_fixes_on_offer() {
    let scene = Scene::bare();
    let [wrong, right] = planned(&scene);
    let post = drafts(&scene.laptop)[0]["post"].take();
    scene.ask("keep_planned_draft", json!({ "post": post, "kept": true }));
    let done = scene.ask("import_second_reading", answer(&scene));
    assert_eq!(json!([done["fixed"], done["doubtful"]]), json!([[], [post]]));
    assert_eq!(checks(&scene)["fixed"], json!([]));
    assert_eq!(shown(&scene), json!(["Our rye is airy", wrong]));

    for kind in ["meaning", "picture"] {
        assert_eq!(schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"], json!([]));
        let warning = checks(&scene)["warnings"][0].take();
        assert_eq!(warning["why"]["kind"], kind);
        scene.ask("fix_plan_warning", json!({ "post": post, "words": warning["words"], "fix": warning["fix"] }));
    }
    assert_eq!(shown(&scene), json!(["Our rye is dense", right]));
    assert_eq!(schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"], json!([post]));
}
