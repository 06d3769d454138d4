//! The owner's notes: private as typed, and items once a writer has read them.

use jiff::ToSpan as _;
use jiff::civil::Date;
use serde_json::{Value, json};
use testkit::TeamServer;

use super::Scene;
use super::questions::midweek;
use super::week_plan::{drafts, list, schedule, set_up};
use crate::ada::{Program, ask};
use crate::computer::Computer;
use crate::teams::bakery;

pub const OFFER: &str = "plum slice £3.20 for a while";
const QUIZ: &str = "quiz night soon";
const REVIEW: &str = "Jo says: the best crust in town!";
const WISH: &str = "keep my posts short please";
const REST: &str = "ask Sam about the van";

/// A note, and the request that lists it.
pub struct Asked {
    pub today: Date,
    pub label: String,
    pub brief: Value,
}

impl Asked {
    pub fn new(program: &impl Program, text: &str) -> Self {
        let today =
            ask(program, "add_note", json!({ "text": text }))["note"]["written"].as_str().unwrap().parse().unwrap();
        let brief = ask(program, "get_week_brief", json!({}));
        let line = brief["text"].as_str().unwrap().lines().rfind(|line| line.contains(" (typed on ")).unwrap();
        Self { today, label: line.split(' ').next().unwrap().to_owned(), brief }
    }

    fn several(program: &impl Program) -> Self {
        Self::new(program, &format!("{OFFER}, {QUIZ}. {REVIEW} {WISH}\n{REST}"))
    }

    pub fn day(&self, days: i32) -> Date {
        self.today + days.days()
    }

    pub fn post(&self, slot: usize, text: &str, support: &str) -> Value {
        json!({ "slot": self.brief["slots"][slot]["local"], "text": text, "source": self.label, "support": [support] })
    }

    fn items(&self) -> Value {
        let note = &self.label;
        json!([
            { "note": note, "words": OFFER, "kind": "offer", "until": self.day(12) },
            { "note": note, "words": QUIZ, "kind": "event", "from": self.day(9), "until": self.day(9), "ask": "Which Friday?",
                "choices": [self.day(9), self.day(16)] },
            { "note": note, "words": REVIEW, "kind": "review" },
            { "note": note, "words": WISH, "kind": "instruction" },
        ])
    }

    fn answer(&self) -> Value {
        let posts =
            [self.post(0, "Our plum slice is £3.20.", OFFER), self.post(1, "Who is coming to our quiz night?", QUIZ)];
        json!({ "items": self.items(), "posts": posts })
    }
}

pub fn paste(program: &impl Program, answer: &Value) -> Value {
    ask(program, "import_week_plan", json!({ "text": answer.to_string() }))
}

pub fn undo(scene: &Scene, done: &Value) {
    for step in list(&done["undo"]) {
        scene.ask("undo", json!({ "undo": step }));
    }
}

fn listed(program: &impl Program) -> Value {
    ask(program, "list_notes", json!({}))
}

fn item(program: &impl Program, text: &str) -> Value {
    list(&listed(program)["items"]).iter().find(|item| item["text"] == text).unwrap().clone()
}

#[test]
fn a_note_is_private_until_it_is_posted_as_typed() {
    let scene = midweek();
    let persona = set_up(&scene.laptop, &["x"]);
    for bad in [" ".to_owned(), "a".repeat(4_001)] {
        assert!(scene.laptop.call("add_note", json!({ "text": bad })).is_err());
    }
    let text = "Zinnia has joined us at the counter.";
    let asked = Asked::new(&scene.laptop, text);
    let note = scene.ask("add_note", json!({ "text": text }));
    assert!(note["undo"].is_null() && drafts(&scene.laptop).is_empty());
    let typed = format!("(typed on Wednesday, {}):", asked.today);
    assert!(asked.brief["text"].as_str().unwrap().contains(&typed));
    assert_eq!(scene.ask("search_facts", json!({ "persona": persona, "query": "Zinnia" }))["passages"], json!([]));

    let scene = scene.restarted();
    let posted = scene.ask("post_as_typed", json!({ "id": note["note"]["id"] }));
    let week = drafts(&scene.laptop);
    assert_eq!(json!([week.len(), week[0]["text"], week[0]["kept"]]), json!([1, text, true]));
    assert_eq!(json!([listed(&scene.laptop)["notes"], item(&scene.laptop, text)["posts"]]), json!([[], 1]));
    assert_eq!(scene.ask("post_as_typed", json!({ "id": posted["news"]["id"] }))["undo"], json!([]));
    undo(&scene, &posted);
    assert_eq!(listed(&scene.laptop), json!({ "notes": [note["note"]], "items": [] }));
    scene.ask("delete_note", json!({ "id": note["note"]["id"] }));
    assert_eq!(listed(&scene.laptop)["notes"], json!([]));
}

#[test]
#[ignore = "full suite"]
fn a_writers_items_are_stored_once_and_a_question_holds_only_its_post() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let asked = Asked::several(&scene.laptop);
    let before = listed(&scene.laptop);
    undo(&scene, &paste(&scene.laptop, &asked.answer()));
    assert_eq!(json!([listed(&scene.laptop), drafts(&scene.laptop)]), json!([before, []]));

    assert_eq!(list(&paste(&scene.laptop, &asked.answer())["items"]).len(), 4);
    let again = paste(&scene.laptop, &asked.answer());
    assert_eq!(json!([again["items"], again["added"]]), json!([null, []]));
    assert_eq!(listed(&scene.laptop)["notes"][0]["text"], REST);
    let offer = item(&scene.laptop, OFFER);
    assert_eq!(
        json!([offer["days"], offer["read_by"], offer["posts"]]),
        json!([{ "until": asked.day(12) }, "writer", 1])
    );
    assert_eq!(item(&scene.laptop, REVIEW)["days"], json!({}));
    assert_eq!(list(&scene.ask("list_news", json!({}))).len(), 2, "neither the review nor the instruction");
    let brief = scene.ask("get_week_brief", json!({}))["text"].as_str().unwrap().to_owned();
    assert!(brief.contains(&format!("- {WISH}")) && !brief.contains(REST), "{brief}");

    let quiz = scene.ask("list_item_questions", json!({}))[0].take();
    let warnings = scene.ask("list_plan_warnings", json!({}))["drafts"][1]["warnings"].take();
    assert!(warnings[0]["why"]["reason"].as_str().unwrap().ends_with("Which Friday?"), "{warnings}");
    let week = drafts(&scene.laptop);
    assert_eq!(schedule(&scene.laptop, &week)["scheduled"], json!([week[0]["post"]]));
    let answered = scene.ask("correct_item", json!({ "item": quiz["id"], "days": quiz["question"]["choices"][1] }));
    assert_eq!(
        json!([answered["item"]["days"]["from"], answered["item"]["read_by"]]),
        json!([asked.day(16), "person"])
    );
    assert_eq!(schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"], json!([week[1]["post"]]));
    paste(&scene.laptop, &asked.answer());
    assert_eq!(item(&scene.laptop, QUIZ), answered["item"]);
}

#[test]
fn a_post_that_repeats_an_instruction_is_held_until_that_is_news() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let asked = Asked::several(&scene.laptop);
    let post = asked.post(0, "Our plum slice is £3.20. Keep my posts short please.", OFFER);
    paste(&scene.laptop, &json!({ "items": asked.items(), "posts": [post] }));
    scene.ask("keep_planned_draft", json!({ "post": drafts(&scene.laptop)[0]["post"], "kept": true }));
    assert_eq!(schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"], json!([]));
    let wish = item(&scene.laptop, WISH)["id"].take();
    assert!(scene.laptop.call("post_as_typed", json!({ "id": wish })).is_err());

    let news = scene.ask("correct_item", json!({ "item": wish, "kind": "news" }))["item"].take();
    assert_eq!(list(&schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"]).len(), 1);
    let back = scene.ask("correct_item", json!({ "item": news["id"], "kind": "instruction" }));
    assert!(!scene.ask("list_facts", json!({})).to_string().contains(WISH));
    undo(&scene, &back);
    assert_eq!(item(&scene.laptop, WISH), news);
}

#[test]
fn an_answer_with_invented_cut_off_or_foreign_items_changes_nothing() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let asked = Asked::several(&scene.laptop);
    let before = listed(&scene.laptop);
    let whole = json!({ "items": asked.items() }).to_string();
    let only =
        |note: &str, words: &str| json!({ "items": [{ "note": note, "words": words, "kind": "offer" }] }).to_string();
    let cut = whole.split_once("keep my").unwrap().0.to_owned();
    for text in
        [only(&asked.label, "everything is free"), only(&asked.label, "plum slice £3"), only("N000000", OFFER), cut]
    {
        assert!(scene.laptop.call("import_week_plan", json!({ "text": text })).is_err(), "{text}");
        assert_eq!(listed(&scene.laptop), before);
    }
    let imported = scene.ask("import_week_plan", json!({ "text": whole }));
    assert_eq!(json!([list(&imported["items"]).len(), imported["added"]]), json!([4, []]));
}

#[test]
fn the_connected_model_reads_the_notes_before_its_posts_are_checked() {
    let scene = midweek();
    set_up(&scene.laptop, &["x"]);
    let answer = Asked::several(&scene.laptop).answer();
    scene.choose("relayed");
    scene.model.will_say(&[&answer.to_string(), "All is well."]);
    scene.ask("draft_week", json!({}));
    let first = drafts(&scene.laptop).remove(0);
    assert_eq!(json!([first["topic"]["item"], first["problems"]]), json!([item(&scene.laptop, OFFER)["id"], []]));
}

#[test]
#[ignore = "full suite"]
fn colleagues_share_notes_and_only_those_who_may_change_facts_store_their_items() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    set_up(&ada, &["x"]);
    let answer = json!({ "items": Asked::several(&ada).items() });
    ada.settles();
    ben.settles();
    assert!(ben.call("add_note", json!({ "text": OFFER })).is_err());
    assert_eq!(list(&paste(&ben, &answer)["notes"]).len(), 1);
    assert_eq!(listed(&ben)["items"], json!([]));
    paste(&ada, &answer);
    ada.settles();
    ben.settles();
    assert_eq!(item(&ben, OFFER), item(&ada, OFFER));
    assert!(ben.call("correct_item", json!({ "item": item(&ben, OFFER)["id"], "kind": "news" })).is_err());
}

#[test]
fn posting_as_typed_adds_no_reminder() {
    let laptop = Computer::at("2027-01-04T08:00:00Z");
    set_up(&laptop, &["x"]);
    let note = ask(&laptop, "add_note", json!({ "text": "Our bread tasting is on 23 January." }));
    ask(&laptop, "post_as_typed", json!({ "id": note["note"]["id"] }));
    assert_eq!(drafts(&laptop).len(), 1);
}

#[test]
fn plain_news_without_a_last_day_holds_for_the_year() {
    let laptop = Computer::at("2027-01-04T08:00:00Z");
    set_up(&laptop, &["x"]);
    let gone = "no more spelt rolls, the mill stopped";
    let asked = Asked::new(&laptop, &format!("{gone}. {OFFER}"));
    let items = json!([
        { "note": asked.label, "words": gone, "kind": "news" },
        { "note": asked.label, "words": OFFER, "kind": "offer" },
    ]);
    paste(&laptop, &json!({ "items": items }));
    assert_eq!(item(&laptop, gone)["days"], json!({ "until": "2028-01-04" }));
    assert_eq!(item(&laptop, OFFER)["days"], json!({ "until": "2027-01-10" }));
}

#[test]
fn a_closure_in_a_full_week_gets_an_extra_time_before_it_is_over() {
    const CLOSED: &str = "closed tuesday too";
    for (named, given) in [("2027-01-04 15:00", "2027-01-04T15:00:00"), ("2027-01-04 09:00", "2027-01-04T12:00:00")] {
        let laptop = Computer::at("2027-01-04T08:00:00Z");
        set_up(&laptop, &["x"]);
        ask(&laptop, "draft_week", json!({}));
        for draft in drafts(&laptop) {
            ask(&laptop, "keep_planned_draft", json!({ "post": draft["post"], "kept": true }));
        }
        let asked = Asked::new(&laptop, CLOSED);
        assert_eq!(asked.brief["slots"], json!([]));
        assert!(asked.brief["text"].as_str().unwrap().contains("2027-01-04 12:00 (Monday), 2027-01-05 12:00"));

        let mut post = asked.post(0, "We are closed on Tuesday too.", CLOSED);
        post["slot"] = json!(named);
        let closure = json!({ "note": asked.label, "words": CLOSED, "kind": "closure", "closed": ["2027-01-05"] });
        let imported = paste(&laptop, &json!({ "items": [closure], "posts": [post] }));
        let draft = drafts(&laptop).into_iter().find(|draft| draft["post"] == imported["added"][0]).unwrap();
        assert_eq!(json!([draft["when"]["local"], draft["problems"]]), json!([given, []]));
    }
}
