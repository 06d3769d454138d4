//! The stock of ideas, general advice, and a customer's question as a post.

use jiff::ToSpan as _;
use serde_json::{Value, json};
use testkit::TeamServer;

use super::Scene;
use super::week_brief::{answer, brief, paste};
use super::week_plan::{drafts, list, next_week, plan, schedule, set_up};
use crate::ada::{Program, ask};
use crate::inbox;
use crate::personas::add_persona;
use crate::teams::bakery;

const STORING: &str = "Where a loaf keeps best";
const PRICED: &str = "Spelt loaves for £3.10";
const FIRST_BAKE: &str = "What was the first thing you baked?";
const TOP_UP: &str = "add `ideas`";

fn ideas() -> Value {
    json!([
        { "idea": STORING, "kind": "know_how", "shot": "A loaf in linen" },
        { "idea": PRICED, "kind": "again" },
        { "idea": FIRST_BAKE, "kind": "ask" },
    ])
}

/// Three posts and the `ideas` after them.
fn with_ideas(program: &impl Program, persona: &Value, ideas: &Value) -> String {
    let answer = answer(&brief(program, persona));
    format!(r#"{{"plan": {}, "posts": {}, "ideas": {ideas}}}"#, answer["plan"], answer["posts"])
}

fn open(program: &impl Program) -> Vec<Value> {
    list(&ask(program, "list_open_ideas", json!({}))).to_vec()
}

fn titles(program: &impl Program) -> Vec<Value> {
    open(program).iter().map(|one| one["title"].clone()).collect()
}

fn titled(program: &impl Program, title: &str) -> Value {
    open(program).into_iter().find(|one| one["title"] == title).unwrap()
}

fn later_brief(program: &impl Program) -> Value {
    ask(program, "get_week_brief", json!({ "from": next_week() + 7.days() }))
}

fn text(brief: &Value) -> &str {
    brief["text"].as_str().unwrap()
}

fn label(brief: &Value, title: &str) -> String {
    let line = text(brief).lines().find(|line| line.starts_with("- I") && line.ends_with(title)).unwrap();
    line.split(' ').nth(1).unwrap().to_owned()
}

/// A bakery whose first week has brought three ideas.
fn stocked() -> (Scene, Value, String) {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    let first = with_ideas(&scene.laptop, &persona, &ideas());
    assert_eq!(paste(&scene.laptop, &persona, &first)["left_over"], Value::Null);
    (scene, persona, first)
}

#[test]
fn ideas_are_added_once_and_a_dropped_one_stays_away_but_an_undone_one_returns() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    assert!(text(&brief(&scene.laptop, &persona)).contains("add `ideas`: 30 new"));
    let answer = with_ideas(&scene.laptop, &persona, &ideas());
    for undo in list(&paste(&scene.laptop, &persona, &answer)["undo"]) {
        scene.ask("undo", json!({ "undo": undo }));
    }
    assert!(open(&scene.laptop).is_empty());

    paste(&scene.laptop, &persona, &answer);
    assert_eq!(open(&scene.laptop).len(), 3);
    scene.ask("delete_idea", json!({ "idea": titled(&scene.laptop, PRICED)["idea"] }));
    let scene = scene.restarted();
    paste(&scene.laptop, &persona, &answer.replace(STORING, "WHERE a loaf keeps best!"));
    assert_eq!(open(&scene.laptop).len(), 2);
    let later = later_brief(&scene.laptop);
    assert!(text(&later).split_once("Don't suggest these again").unwrap().1.contains(PRICED));

    let other = add_persona(&scene.laptop, "Gym", &json!([]));
    assert_eq!(scene.ask("list_open_ideas", json!({ "persona": other })), json!([]));
}

#[test]
fn an_answer_that_is_cut_off_in_its_ideas_loses_no_post_and_a_full_stock_is_not_topped_up() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    let many: Value =
        (0..20).map(|number| json!({ "idea": format!("Loaf number {number}"), "kind": "look" })).collect();
    let whole = with_ideas(&scene.laptop, &persona, &many);
    let imported = paste(&scene.laptop, &persona, whole.split_once("number 5").unwrap().0);
    assert_eq!(
        json!([list(&imported["added"]).len(), imported["missing"], open(&scene.laptop).len()]),
        json!([3, null, 5])
    );
    assert!(text(&later_brief(&scene.laptop)).contains("add `ideas`: 25 new"));

    let code = answer(&brief(&scene.laptop, &persona))["plan"].take();
    paste(&scene.laptop, &persona, &json!({ "plan": code, "ideas": many }).to_string());
    assert_eq!(open(&scene.laptop).len(), 20);
    assert!(!text(&later_brief(&scene.laptop)).contains(TOP_UP));
}

#[test]
fn the_connected_writers_ideas_are_stored_too() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    let answer = with_ideas(&scene.laptop, &persona, &ideas());
    scene.choose("relayed");
    scene.model.will_say(&[answer.as_str(), "All is well."]);
    scene.ask("draft_week", json!({ "from": next_week(), "by": "writer" }));
    assert_eq!(titles(&scene.laptop), [STORING, PRICED, FIRST_BAKE]);
}

#[test]
fn a_post_uses_its_idea_up_and_advice_is_scheduled_but_an_idea_supports_no_claim() {
    let (scene, persona, first) = stocked();
    scene.ask("tick_idea", json!({ "idea": titled(&scene.laptop, PRICED)["idea"], "ticked": true }));
    let later = later_brief(&scene.laptop);
    let places = [PRICED, STORING].map(|title| text(&later).find(title).unwrap());
    assert!(places.is_sorted() && text(&later).contains("(ticked, again)"));

    let mut second = answer(&later);
    let slots = [0, 1].map(|at| second["posts"][at]["slot"].take());
    second["posts"] = json!([
        { "slot": slots[0], "format": "tip", "basis": "general", "idea": label(&later, STORING), "title": "Storing bread",
            "text": "Wrap a loaf in linen and leave it out of the fridge. It stays soft for 4 days.", "common": ["4 days"] },
        { "slot": slots[1], "format": "tip", "basis": "general", "idea": label(&later, PRICED), "title": "Spelt",
            "text": "Spelt loaves for £3.10 make the best toast.", "support": [PRICED] },
    ]);
    let imported = paste(&scene.laptop, &persona, &second.to_string());
    let week = drafts(&scene.laptop).split_off(3);
    assert_eq!(json!([week[0]["topic"]["is_general"], imported["doubtful"]]), json!([true, [week[1]["post"]]]));
    assert_eq!(paste(&scene.laptop, &persona, &second.to_string())["unchanged"], 2);
    assert!(scene.ask("get_last_look", json!({})).to_string().contains("Check the advice"));
    assert_eq!(schedule(&scene.laptop, &week)["scheduled"], json!([week[0]["post"]]));

    scene.ask("discard_planned_drafts", json!({ "posts": [week[1]["post"]] }));
    paste(&scene.laptop, &persona, &first);
    assert_eq!(titles(&scene.laptop), [FIRST_BAKE]);
}

#[test]
fn without_a_writer_its_ideas_make_no_drafts() {
    let (scene, _, _) = stocked();
    let written = Value::from_iter(drafts(&scene.laptop).iter().map(|draft| draft["post"].clone()));
    scene.ask("discard_planned_drafts", json!({ "posts": written }));
    plan(&scene.laptop);
    assert!(drafts(&scene.laptop).iter().all(|draft| draft["topic"]["idea"].is_null()));
    assert_eq!(open(&scene.laptop).len(), 3);
}

#[test]
fn an_idea_that_only_the_owner_can_answer_is_a_weekly_question() {
    let (scene, _, _) = stocked();
    let question = titled(&scene.laptop, FIRST_BAKE)["question"].take();
    let weekly = scene.ask("list_questions", json!({}))["questions"].take();
    assert!(list(&weekly).iter().any(|one| one["id"] == question && one["text"] == FIRST_BAKE), "{weekly}");
    assert!(!text(&later_brief(&scene.laptop)).contains(&format!("): {FIRST_BAKE}")));

    let answered = scene.ask("answer_question", json!({ "question": question, "text": "A plum cake, with my aunt." }));
    assert!(answered["post"].is_string());
    assert_eq!(titles(&scene.laptop), [STORING, PRICED]);
    for undo in list(&answered["undo"]) {
        scene.ask("undo", json!({ "undo": undo }));
    }
    assert_eq!(open(&scene.laptop).len(), 3);
}

#[test]
fn a_customers_question_reaches_the_writer_only_on_request_and_names_nobody() {
    let scene = Scene::bare();
    scene.ask("create_vault", json!({ "protection": { "protection": "keyring" } }));
    let (network, account) = inbox::connect(&scene.laptop);
    let persona = add_persona(&scene.laptop, "Shop", &json!([account]));
    scene.ask("save_fact", json!({ "persona": persona, "title": "Terrace", "text": "We have a terrace." }));
    let message = "@ada Can I bring my greyhound? zephyrine 0171 555 0199";
    inbox::says(&network, "zephyrine", message, json!({ "visibility": "direct" }));
    inbox::collect(&scene.laptop);
    assert!(!text(&later_brief(&scene.laptop)).contains("greyhound"));

    let conversation = inbox::find(&scene.laptop, "greyhound")["id"].take();
    let request = json!({ "conversation": conversation, "text": message });
    scene.ask("undo", json!({ "undo": scene.ask("save_customer_question", request.clone())["undo"] }));
    assert!(open(&scene.laptop).is_empty() && drafts(&scene.laptop).is_empty());
    let saved = scene.ask("save_customer_question", request.clone());
    assert_eq!(scene.ask("save_customer_question", request.clone())["post"], saved["post"]);
    assert_eq!(schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"], json!([]), "it is only a question");
    let asked = scene.ask("get_change_request", json!({}));
    assert!(text(&asked).contains("text: Can I bring my greyhound?") && !text(&asked).contains("zephyrine"), "{asked}");

    let answered = "A dog in tow? We have a terrace.";
    super::post_changes::answer(&scene.laptop, json!({ "text": answered, "support": ["We have a terrace."] }));
    let draft = drafts(&scene.laptop).remove(0);
    assert!(draft["text"].as_str().unwrap().starts_with(answered), "{draft}");
    assert_eq!(json!([draft["post"], draft["topic"]["idea"]]), json!([saved["post"], saved["idea"]]));
    assert_eq!(scene.ask("save_customer_question", request)["waits_on"], Value::Null);

    scene.ask("erase_conversation", json!({ "conversation": conversation }));
    let export = std::fs::read_to_string(scene.ask("export_all", json!({}))["path"].as_str().unwrap()).unwrap();
    assert!(export.contains("greyhound") && !export.contains("zephyrine") && !export.contains("555 0199"));
}

#[test]
#[ignore = "full suite"]
fn two_computers_add_each_idea_once() {
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let persona = set_up(&ada, &["linkedin"]);
    [&ada, &ben].into_iter().for_each(|laptop| laptop.settles());
    server.stop();
    let answer = json!({ "plan": answer(&brief(&ada, &persona))["plan"], "ideas": ideas() }).to_string();
    for laptop in [&ada, &ben] {
        paste(laptop, &persona, &answer);
    }
    server.begin();
    [&ada, &ben, &ada].into_iter().for_each(|laptop| laptop.settles());
    for laptop in [&ada, &ben] {
        assert_eq!(titles(laptop), [STORING, PRICED, FIRST_BAKE]);
        assert_eq!(laptop.team()["attention"], json!([]));
    }
}
