//! Posts a week, languages and other instructions: set with a command, or read by a writer in a note.

use serde_json::{Value, json};
use testkit::TeamServer;

use super::news_notes::{Asked, paste};
use super::week_plan::{drafts, keep_and_schedule, list, set_up};
use crate::ada::{Program, ask};
use crate::computer::Computer;
use crate::personas::add_persona;
use crate::teams::bakery;

/// An hour before that day's slot.
const MONDAY: &str = "2027-01-04T08:00:00Z";
const RYE: &str = "Our seeded rye costs £5.20. It is dense and moist, with sunflower and pumpkin seeds.";
const SPANISH: &str = "Nuestro pan de centeno cuesta £5.20. Es denso y jugoso, con semillas de girasol y de calabaza.";
const SENTENCES: [&str; 5] = [
    RYE,
    "Knotted by hand each morning from a buttery dough.",
    "Almond pastry under slices of poached fruit.",
    "Twenty seats stand beneath an old walnut tree.",
    "Printed on recycled paper and valid at the counter.",
];

fn settings(program: &impl Program) -> Value {
    ask(program, "get_plan_settings", json!({}))
}

fn set_count(program: &impl Program, count: u8) -> Value {
    ask(program, "set_plan_settings", json!({ "posts_per_week": count }))
}

fn slots(program: &impl Program) -> Value {
    ask(program, "list_queues", json!({}))[0]["text"]["slots"].take()
}

fn undo(program: &impl Program, done: &Value) {
    for step in list(&done["undo"]) {
        ask(program, "undo", json!({ "undo": step }));
    }
}

/// A bakery that posts five times a week.
fn busy_bakery() -> Computer {
    let laptop = Computer::at(MONDAY);
    set_up(&laptop, &["linkedin"]);
    set_count(&laptop, 5);
    laptop
}

/// An answer that reads the note as this instruction, and still has a post for every slot.
fn answer(asked: &Asked, mut instruction: Value) -> Value {
    instruction["kind"] = json!("instruction");
    let post = |(slot, text): (&Value, &str)| json!({ "slot": slot["local"], "text": text, "support": [text] });
    json!({ "items": [instruction], "posts": Vec::from_iter(list(&asked.brief["slots"]).iter().zip(SENTENCES).map(post)) })
}

#[test]
fn the_number_changes_the_queues_days_and_keeps_its_hour() {
    let laptop = Computer::at(MONDAY);
    set_up(&laptop, &["x"]);
    assert_eq!(settings(&laptop), json!({ "posts_per_week": 3, "fewest_posts": 1, "languages": ["en"] }));
    let before = slots(&laptop);
    let raised = set_count(&laptop, 4);
    assert_eq!(slots(&laptop), json!([{ "time": "09:00:00", "days": ["MO", "WE", "FR", "SA"] }]));
    undo(&laptop, &raised);
    assert_eq!(slots(&laptop), before);
    assert_eq!(set_count(&laptop, 3)["undo"], json!([]));
    set_count(&laptop, 2);
    let laptop = laptop.restarted();
    assert_eq!(slots(&laptop), json!([{ "time": "09:00:00", "days": ["MO", "FR"] }]));
    for bad in
        [json!({ "posts_per_week": 0 }), json!({ "posts_per_week": 15 }), json!({ "languages": ["en", "es", "fr"] })]
    {
        assert!(laptop.call("set_plan_settings", bad).is_err());
    }
}

#[test]
fn a_lower_number_removes_only_untouched_drafts_and_teaches_nothing() {
    let laptop = busy_bakery();
    let asked = Asked::new(&laptop, "be cheerful");
    paste(&laptop, &answer(&asked, json!({ "words": "be cheerful" })));
    let week = drafts(&laptop);
    assert_eq!(list(&keep_and_schedule(&laptop, &week[1..2])["scheduled"]).len(), 1);
    ask(&laptop, "keep_planned_draft", json!({ "post": week[2]["post"], "kept": true }));
    let before = drafts(&laptop);

    let done = set_count(&laptop, 3);
    assert_eq!(list(&done["removed"]).len(), 2);
    assert_eq!(drafts(&laptop).len(), 2);
    assert_eq!(ask(&laptop, "list_plan_lessons", json!({}))["discarded"], 0);
    undo(&laptop, &done);
    assert_eq!(drafts(&laptop), before);

    set_count(&laptop, 1);
    assert_eq!(Vec::from_iter(drafts(&laptop).iter().map(|draft| &draft["post"])), [&week[2]["post"]]);
    assert_eq!(ask(&laptop, "get_post", json!({ "post": week[1]["post"] }))["post"]["status"], "scheduled");
}

#[test]
fn a_queue_that_other_personas_use_is_never_changed() {
    let laptop = Computer::at(MONDAY);
    let persona = set_up(&laptop, &["x"]);
    let account = ask(&laptop, "list_personas", json!({}))[0]["persona"]["text"]["accounts"][0].take();
    add_persona(&laptop, "Cafe", &json!([account]));
    let times = json!([{ "time": "15:00:00", "days": ["TU", "SA"] }]);
    let text = json!({ "name": "Shared", "persona": null, "accounts": [account], "zone": "UTC", "slots": times });
    let shared = ask(&laptop, "save_queue", json!({ "text": text }))["queue"].take();
    let set = |count: u8| laptop.call("set_plan_settings", json!({ "persona": persona, "posts_per_week": count }));
    assert!(set(2).unwrap_err().message.contains("at least 3 posts"));
    for count in [3, 9] {
        set(count).unwrap();
        assert_eq!(ask(&laptop, "get_plan_settings", json!({ "persona": persona }))["posts_per_week"], count);
        assert!(list(&ask(&laptop, "list_queues", json!({}))).contains(&shared));
    }
}

#[test]
fn a_note_sets_the_number_for_its_own_answer_and_the_control_overrules_it() {
    let laptop = busy_bakery();
    let asked = Asked::new(&laptop, "2 posts a week");
    let answer = answer(&asked, json!({ "words": "2 posts a week", "posts_per_week": 2 }));
    undo(&laptop, &paste(&laptop, &answer));
    assert_eq!(json!([settings(&laptop)["posts_per_week"], drafts(&laptop)]), json!([5, []]));
    for _ in 0..2 {
        paste(&laptop, &answer);
        assert_eq!(json!([settings(&laptop)["posts_per_week"], drafts(&laptop).len()]), json!([2, 2]));
    }
    assert_eq!(ask(&laptop, "list_notes", json!({}))["items"][0]["sets"], json!({ "posts_per_week": 2 }));
    set_count(&laptop, 4);
    paste(&laptop, &answer);
    assert_eq!(settings(&laptop)["posts_per_week"], 4);
    assert_eq!(ask(&laptop, "list_notes", json!({}))["items"], json!([]));
}

#[test]
fn a_number_for_this_week_leaves_the_queue_and_the_next_week_alone() {
    let laptop = busy_bakery();
    let before = slots(&laptop);
    let words = "Only 3 posts this week";
    let asked = Asked::new(&laptop, words);
    paste(&laptop, &answer(&asked, json!({ "words": words, "posts_per_week": 3 })));
    assert_eq!(ask(&laptop, "draft_week", json!({ "from": asked.today }))["added"], json!([]));
    assert_eq!(json!([drafts(&laptop).len(), slots(&laptop)]), json!([3, before]));
    assert_eq!(list(&ask(&laptop, "get_week_brief", json!({ "from": asked.day(7) }))["slots"]).len(), 5);
}

#[test]
fn a_setting_that_the_owner_did_not_name_changes_nothing() {
    let laptop = busy_bakery();
    let before = settings(&laptop);
    let asked = Asked::new(&laptop, "never use emoji");
    let russian = json!([{ "code": "ru", "name": "Russian" }]);
    let mut answer = answer(&asked, json!({ "words": "never use emoji", "posts_per_week": 1, "languages": russian }));
    answer["items"]
        .as_array_mut()
        .unwrap()
        .push(json!({ "words": "1 post a week", "kind": "instruction", "posts_per_week": 1 }));
    paste(&laptop, &answer);
    assert_eq!(json!([settings(&laptop), drafts(&laptop).len()]), json!([before, 5]));
}

#[test]
fn an_instruction_reaches_drafts_rewrites_and_replies_of_its_persona() {
    let laptop = Computer::at(MONDAY);
    let persona = set_up(&laptop, &["x"]);
    let asked = Asked::new(&laptop, "never use emoji");
    paste(&laptop, &answer(&asked, json!({ "words": "never use emoji" })));
    let other = add_persona(&laptop, "Cafe", &json!([]));
    for task in ["draft", "shorten", "reply"] {
        let is_told = |persona: &Value| {
            let request = json!({ "task": task, "persona": persona, "text": RYE });
            ask(&laptop, "preview_prompt", json!({ "request": request })).to_string().contains("never use emoji")
        };
        assert_eq!([&persona, &other].map(is_told), [true, false], "{task}");
    }
}

#[test]
fn a_caption_in_two_languages_passes_unless_its_translation_is_wrong() {
    let laptop = busy_bakery();
    let asked = Asked::new(&laptop, "English and Spanish");
    let languages = json!([{ "code": "en", "name": "English" }, { "code": "es", "name": "Spanish" }]);
    let mut answer = answer(&asked, json!({ "words": "English and Spanish", "languages": languages }));
    let mut problems = |text: String| {
        answer["posts"][0]["text"] = json!(text);
        paste(&laptop, &answer);
        drafts(&laptop)[0]["problems"].take()
    };
    assert_eq!(problems(format!("{RYE}\n\n{SPANISH}")), json!([]));
    assert_ne!(problems(format!("{RYE}\n\n{}", SPANISH.replace("5.20", "4.20"))), json!([]));
    assert_eq!(problems(SPANISH.to_owned()), json!([]));
    assert_eq!(settings(&laptop)["languages"], json!(["en", "es"]));
    let brief = ask(&laptop, "get_week_brief", json!({ "from": asked.day(7) }))["text"].take();
    assert!(brief.as_str().unwrap().contains("Write the posts in English and Spanish,"));
}

#[test]
fn a_team_shares_the_settings() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    set_up(&ada, &["x"]);
    ada.settles();
    ben.settles();
    ask(&ben, "set_plan_settings", json!({ "posts_per_week": 4, "languages": ["de", "en"] }));
    ben.settles();
    ada.settles();
    assert_eq!(settings(&ada), json!({ "posts_per_week": 4, "fewest_posts": 1, "languages": ["de", "en"] }));
}
