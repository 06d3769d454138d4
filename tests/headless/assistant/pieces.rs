//! One long piece as several posts, and a plan that repeats nothing.

use base64::Engine as _;
use jiff::ToSpan as _;
use serde_json::{Value, json};

use super::Scene;
use super::week_plan::{drafts, list, next_week, schedule, set_up};
use crate::ada;
use crate::personas::add_persona;

const STARTER: &str =
    "A sourdough starter needs equal weights of flour and water once a day, and a warm corner of the kitchen.";
const STEAM: &str =
    "Steam keeps the crust of a sourdough loaf soft for the first ten minutes, which lets the bread rise fully.";
const STORAGE: &str =
    "Sourdough keeps best in a linen bag with its cut side down, because plastic traps moisture and invites mould.";
const LINK: &str = "https://bakery.example.com/guide";

fn article() -> String {
    format!(
        "# Sourdough at home\n\n## Feeding a starter\n\n{STARTER}\n\nThis is why the sourdough in the picture above looks so much \
         livelier than the one that we showed you at first.\n\n## Baking with steam\n\n{STEAM}\n\n## Storing a loaf\n\n{STORAGE}\n"
    )
}

/// A post with its support for each of the brief's first slots.
fn answer(brief: &Value, posts: &[(&str, &str)]) -> String {
    let code = brief["text"].as_str().unwrap().split("\"plan\": \"").nth(1).unwrap().split('"').next().unwrap();
    let post = |((text, support), slot): (&(&str, &str), &Value)| json!({ "slot": slot["local"], "format": "tip", "text": text, "support": [support], "shot": "a jar on the sill" });
    json!({ "plan": code, "posts": Value::from_iter(posts.iter().zip(list(&brief["slots"])).map(post)) }).to_string()
}

fn texts(scene: &Scene) -> Vec<String> {
    drafts(&scene.laptop).iter().map(|draft| draft["text"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn an_article_becomes_passages_over_two_weeks_which_only_its_own_posts_replace() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let request = json!({ "text": article(), "url": LINK });
    let drafted = scene.ask("draft_piece", request.clone());
    let passages = [("Feeding a starter", STARTER), ("Baking with steam", STEAM), ("Storing a loaf", STORAGE)]
        .map(|(heading, text)| format!("{heading}\n\n{text}\n\nFrom “Sourdough at home”\n\n{LINK}"));
    assert_eq!(texts(&scene), passages);
    let week = drafts(&scene.laptop);
    let [first, last] = [0, 2].map(|at| week[at]["at"].as_str().unwrap().parse::<jiff::Timestamp>().unwrap());
    assert!((9 * 24..14 * 24).contains(&last.duration_since(first).as_hours()), "{first} to {last}");
    assert_eq!(week[0]["topic"]["shot"], json!({ "what": "", "how": "An example of this from your own work" }));
    let held = || {
        Vec::from_iter(list(&scene.ask("get_week_schedule", json!({}))["held"]).iter().map(|one| one["hold"].clone()))
    };
    assert_eq!(held(), ["starting_point"; 3]);
    let again = scene.ask("draft_piece", request);
    assert_eq!(json!([again["added"], again["unchanged"], again["undo"]]), json!([[], 3, []]));

    let other =
        answer(&scene.ask("get_week_brief", json!({})), &[("We have gift vouchers.", "Printed on recycled paper")]);
    let other = scene.ask("import_week_plan", json!({ "text": other }));
    assert!(passages.iter().all(|passage| texts(&scene).contains(passage)), "another topic takes another slot");

    let brief = scene.ask("get_week_brief", json!({ "piece": drafted["piece"] }));
    assert!(list(&brief["slots"]).len() == 3 && !brief["text"].as_str().unwrap().contains("Quince"));
    let scene = scene.restarted();
    let written =
        scene.ask("import_week_plan", json!({ "text": answer(&brief, &[("Keep your loaf in linen.", STORAGE)]) }));
    assert_eq!(texts(&scene)[0], format!("Keep your loaf in linen.\n\n{LINK}"), "{written}");
    assert_eq!(drafts(&scene.laptop)[0]["topic"]["is_passage"], Value::Null, "a writer's post is finished");
    for undo in [&written, &other, &drafted].into_iter().flat_map(|done| list(&done["undo"])) {
        scene.ask("undo", json!({ "undo": undo }));
    }
    assert_eq!((texts(&scene).len(), list(&scene.ask("list_facts", json!({}))).len()), (0, 1));
}

#[test]
#[ignore = "full suite"]
fn a_capable_model_writes_from_captions_without_sentences_and_bad_input_stores_nothing() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    for (request, advice) in [
        (json!({}), "Give one"),
        (json!({ "text": "Rye is back." }), "too little"),
        (json!({ "text": article(), "url": "ftp://bakery.example.com" }), "https://"),
    ] {
        assert!(scene.laptop.call("draft_piece", request).unwrap_err().message.contains(advice), "{advice}");
    }
    assert_eq!(list(&scene.ask("list_facts", json!({}))).len(), 1);

    let cue = |(at, said): (usize, &&str)| {
        format!("{at}\r\n00:0{at}:00,000 --> 00:0{at}:09,000\r\n{}\r\n\r\n", said.to_lowercase().replace('.', ""))
    };
    let captions: String = [STARTER, STEAM, STORAGE].iter().enumerate().map(cue).collect();
    let request = json!({ "name": "talk.srt", "data": base64::engine::general_purpose::STANDARD.encode(captions) });
    let by_rules = scene.ask("draft_piece", request.clone());
    assert_eq!(by_rules["added"], json!([]));
    let brief = scene.ask("get_week_brief", json!({ "piece": by_rules["piece"] }));
    scene.choose("relayed");
    scene.model.will_say(&[&answer(&brief, &[("Bake with steam.", STEAM)])]);
    assert_eq!(scene.ask("draft_piece", request)["written"], true);
    let draft = drafts(&scene.laptop).remove(0);
    assert_eq!(json!([draft["text"], draft["problems"]]), json!(["Bake with steam.", []]));
    assert_eq!(draft["topic"]["shot"], json!({ "what": "a jar on the sill", "how": "" }));
}

#[test]
fn used_material_comes_last_and_its_topic_is_held_back_for_three_weeks() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    scene.ask("save_fact", json!({ "persona": persona, "title": "Steam", "text": STEAM }));
    let brief = |weeks: i64| scene.ask("get_week_brief", json!({ "from": next_week() + weeks.weeks() }));
    let doubtful = |weeks: i64, text: &str| {
        let text = answer(&brief(weeks), &[(text, "Twenty seats stand beneath an old walnut tree.")]);
        scene.ask("import_week_plan", json!({ "text": text }))["doubtful"].take()
    };
    assert_eq!(doubtful(0, "Come and sit under our walnut tree."), json!([]));
    schedule(&scene.laptop, &drafts(&scene.laptop));
    let text = brief(2)["text"].as_str().unwrap().to_owned();
    assert!(text.find(STEAM).unwrap() < text.find("walnut tree. [used 2").unwrap(), "{text}");
    let repeated = doubtful(2, "Have you tried the terrace yet?");
    assert_eq!(list(&repeated).len(), 1);
    scene.ask("discard_planned_drafts", json!({ "posts": repeated }));
    assert_eq!(doubtful(3, "Have you tried the terrace yet?"), json!([]));
}

#[test]
fn an_answer_gets_a_later_account_and_a_writer_may_polish_it() {
    let scene = Scene::bare();
    let persona = add_persona(&scene.laptop, "Bakery", &json!([]));
    let question = scene.ask("list_questions", json!({ "introduction": true }))["questions"][0]["id"].take();
    let post = scene.ask("answer_question", json!({ "question": question, "text": STEAM }))["post"].take();
    let mut stored = scene.ask("list_personas", json!({}))[0]["persona"].take();
    stored["text"]["accounts"] = json!([ada::add_manual(&scene.laptop, "linkedin", "bakery")]);
    scene.ask("save_persona", json!({ "persona": persona, "text": stored["text"] }));
    scene.ask("draft_week", json!({}));
    let week = drafts(&scene.laptop);
    assert_eq!(json!([week.len(), week[0]["accounts"]]), json!([1, stored["text"]["accounts"]]), "{week:?}");

    let posts = [("Steam lets our bread rise fully.", STEAM), ("Why do we keep the crust soft?", STEAM)];
    let text = answer(&scene.ask("get_week_brief", json!({})), &posts);
    let imported = scene.ask("import_week_plan", json!({ "text": text }));
    assert_eq!(json!([imported["added"][0], imported["doubtful"]]), json!([post, [imported["added"][1]]]));
}
