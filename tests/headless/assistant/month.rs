//! Two or four weeks, written one at a time.

use jiff::ToSpan as _;
use serde_json::{Value, json};
use testkit::model::Reply;
use testkit::{TeamServer, picture};

use super::Scene;
use super::week_brief::paste;
use super::week_plan::{drafts, list, next_week, schedule, set_up};
use crate::ada::{self, Program, ask};
use crate::teams::bakery;

/// One for each slot of four weeks.
const TOPICS: [(&str, &str); 12] = [
    ("Baguette", "Our baguette rests overnight under linen cloths."),
    ("Pretzel", "Each pretzel is dipped and sprinkled with coarse salt."),
    ("Brioche", "Plenty of butter makes the brioche golden."),
    ("Focaccia", "Rosemary from the yard tops our focaccia."),
    ("Strudel", "Strudel dough gets stretched across a whole table."),
    ("Bagel", "A bagel takes a bath before it meets the oven."),
    ("Scone", "Clotted cream belongs beside every scone."),
    ("Ciabatta", "Wet dough gives ciabatta its wide holes."),
    ("Meringue", "Meringue dries slowly as the oven cools."),
    ("Gingerbread", "Honey and cloves go into our gingerbread."),
    ("Croissant", "Folding and chilling build the layers of a croissant."),
    ("Shortbread", "We prick shortbread with an old fork."),
];

fn with_topics(program: &impl Program) -> Value {
    let persona = set_up(program, &["linkedin"]);
    let text = TOPICS.map(|(title, words)| format!("# {title}\n{words}")).join("\n\n");
    ask(program, "save_fact", json!({ "persona": persona, "title": "Counter", "text": text }));
    persona
}

fn month() -> Value {
    json!({ "from": next_week(), "weeks": 4 })
}

fn slot(brief: &Value, at: usize) -> String {
    brief["slots"][at]["local"].as_str().unwrap().replace('T', " ").chars().take(16).collect()
}

fn posts(brief: &Value) -> Vec<Value> {
    let post = |(at, (title, words)): (usize, (&str, &str))| json!({ "slot": slot(brief, at), "title": title, "text": words, "support": [words], "card": { "headline": title } });
    TOPICS.into_iter().take(list(&brief["slots"]).len()).enumerate().map(post).collect()
}

/// With the code that the `request` asks for, which comes first as in a chat's answer.
fn answer(request: &Value, posts: &[Value]) -> String {
    let code = request.as_str().unwrap().split("\"plan\": \"").nth(1).unwrap().split('"').next().unwrap();
    format!("{{\"plan\": \"{code}\", \"posts\": {}}}", json!(posts))
}

fn titles(program: &impl Program) -> Vec<Value> {
    drafts(program).iter().map(|draft| draft["topic"]["source"]["title"].clone()).collect()
}

fn missing(program: &impl Program) -> usize {
    ask(program, "get_week_schedule", month())["missing"].as_array().map_or(0, Vec::len)
}

fn streamed(posts: &[Value]) -> Reply {
    Reply::text(&json!({ "posts": posts }).to_string())
}

#[test]
#[ignore = "full suite"]
fn a_connected_writer_fills_the_weeks_in_order_and_continues_after_a_failure() {
    let scene = Scene::bare();
    with_topics(&scene.laptop);
    let posts = posts(&scene.ask("get_week_brief", month()));
    scene.model.set_context(32_768);
    scene.choose("relayed");
    let write = || scene.ask("draft_week", json!({ "from": next_week(), "weeks": 4, "by": "writer" }));
    scene.model.will([streamed(&posts[..3]), Reply::error(401, "no")]);
    let stopped = write();
    assert_eq!(
        json!([stopped["written"], stopped["stopped"]["model"], missing(&scene.laptop)]),
        json!([3, "bad_key", 9])
    );
    let run = scene.ask("list_planned_drafts", json!({}))["runs"][0].clone();
    assert_eq!(json!([run["week"], run["weeks"], run["done"], run["total"]]), json!([2, 4, 3, 12]));

    scene.model.take_requests();
    scene.model.will([
        streamed(&posts[3..6]),
        streamed(&posts[6..9]),
        streamed(&posts[9..]),
        Reply::text("All is well."),
    ]);
    let rest = write();
    assert_eq!(json!([rest["written"], rest["stopped"], missing(&scene.laptop)]), json!([9, null, 0]));
    assert_eq!(titles(&scene.laptop), TOPICS.map(|(title, _)| title));
    let requests = scene.model.take_requests();
    let requests = Vec::from_iter(requests.iter().map(|request| String::from_utf8_lossy(&request.body)));
    assert_eq!(requests.len(), 4, "three weeks and one last look");
    assert!(requests[1].contains("Write only week 3 now") && requests[1].contains("Week 4: "), "{}", requests[1]);
    assert!(requests[1].contains(&format!("{} [used ", TOPICS[5].1)), "{}", requests[1]);
    assert!(TOPICS.iter().all(|(_, words)| requests[3].contains(words)));

    let month = drafts(&scene.laptop);
    let done = schedule(&scene.laptop, &month);
    assert_eq!(list(&done["scheduled"]).len(), 12, "{done}");
    scene.ask("undo", json!({ "undo": done["undo"] }));
    assert_eq!(drafts(&scene.laptop).len(), 12);
}

#[test]
fn a_pasted_month_goes_on_after_cut_off_answers_a_restart_and_a_slot_that_is_left_out() {
    let scene = Scene::bare();
    let persona = with_topics(&scene.laptop);
    let brief = scene.ask("get_week_brief", month());
    let posts = posts(&brief);
    assert_eq!(posts.len(), 12);
    let next = |imported: &Value| json!([imported["next"]["week"], imported["missing"], imported["next"]["missing"]]);

    let whole = answer(&brief["text"], &posts[..3]);
    let cut = paste(&scene.laptop, &persona, whole.split_once("coarse").unwrap().0);
    assert_eq!(next(&cut), json!([1, 2, 11]));
    let first = paste(&scene.laptop, &persona, &answer(&cut["follow_up"], &posts[1..3]));
    assert_eq!(next(&first), json!([2, 3, 9]));
    let request = first["follow_up"].as_str().unwrap();
    assert!(request.contains(&slot(&brief, 3)) && !request.contains(&slot(&brief, 6)), "{request}");
    assert!(request.len() < 1_500, "{request}");

    let scene = scene.restarted();
    let second = paste(&scene.laptop, &persona, &answer(&first["follow_up"], &posts[3..5]));
    assert_eq!(next(&second), json!([3, 3, 6]), "its writer may have had nothing more to say");
    let rest = paste(&scene.laptop, &persona, &answer(&second["follow_up"], &posts[6..]));
    assert_eq!(json!([rest["next"], rest["follow_up"], missing(&scene.laptop)]), json!([null, null, 1]));

    let new_chat = scene.ask("get_week_brief", month());
    assert_eq!(new_chat["slots"], json!([brief["slots"][5]]));
    paste(&scene.laptop, &persona, &answer(&new_chat["text"], &posts[5..6]));
    assert_eq!(titles(&scene.laptop), TOPICS.map(|(title, _)| title));
}

#[test]
#[ignore = "full suite"]
fn a_later_month_may_come_at_once_and_be_cut_off_anywhere() {
    let scene = Scene::bare();
    let persona = with_topics(&scene.laptop);
    let brief = scene.ask("get_week_brief", json!({ "from": next_week() + 300.days(), "weeks": 4 }));
    let whole = answer(&brief["text"], &posts(&brief));
    let cut = paste(&scene.laptop, &persona, whole.split_once("wide holes").unwrap().0);
    assert_eq!(json!([list(&cut["added"]).len(), cut["next"]["week"], cut["missing"]]), json!([7, 3, 2]));
    let all = paste(&scene.laptop, &persona, &whole);
    assert_eq!(json!([list(&all["added"]).len(), all["unchanged"], all["next"]]), json!([5, 7, null]));
    let times = Value::from_iter(drafts(&scene.laptop).iter().map(|draft| draft["when"].clone()));
    assert_eq!(times, brief["slots"]);

    for request in
        [json!({ "weeks": 3 }), json!({ "weeks": 0 }), json!({ "from": next_week() + 400.days(), "weeks": 2 })]
    {
        assert_eq!(scene.fault("get_week_brief", request), "bad_request");
    }
}

#[test]
#[ignore = "full suite"]
fn the_only_photo_is_offered_while_it_rests_and_otherwise_says_from_when() {
    let scene = Scene::bare();
    let persona = with_topics(&scene.laptop);
    let add_photo = |seed| ada::import(&scene.laptop, "IMG.png", &picture::png(400, 300, seed)).unwrap();
    add_photo(1);
    let brief = scene.ask("get_week_brief", month());
    let mut posts = posts(&brief);
    posts[0]["photo"] = brief["photos"][0][0].clone();
    paste(&scene.laptop, &persona, &answer(&brief["text"], &posts[..3]));
    let second = scene.ask("get_week_brief", month());
    assert_eq!(second["photos"], brief["photos"]);

    add_photo(2);
    let used: jiff::civil::DateTime = slot(&brief, 0).parse().unwrap();
    let rests = format!("{}: only from {}", brief["photos"][0][0], used.date() + 14.days());
    let text = scene.ask("get_week_brief", month())["text"].take();
    assert!(text.as_str().unwrap().contains(&rests), "{text}");
}

#[test]
#[ignore = "full suite"]
fn a_colleague_continues_the_month_on_another_computer() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let persona = with_topics(&ada);
    let brief = ask(&ada, "get_week_brief", json!({ "persona": persona, "from": next_week(), "weeks": 2 }));
    let posts = posts(&brief);
    let first = paste(&ada, &persona, &answer(&brief["text"], &posts[..3]));
    ada.settles();
    ben.settles();
    let second = paste(&ben, &persona, &answer(&first["follow_up"], &posts[3..]));
    assert_eq!(json!([list(&second["added"]).len(), second["next"]]), json!([3, null]));
    ben.settles();
    ada.settles();
    assert_eq!((titles(&ada).len(), titles(&ada)), (6, titles(&ben)));
}

#[test]
#[ignore = "full suite"]
fn a_correction_replaces_its_post_and_a_renewed_message_still_asks_for_it() {
    let scene = Scene::bare();
    let persona = with_topics(&scene.laptop);
    let brief = scene.ask("get_week_brief", month());
    let posts = posts(&brief);
    let mut faulty = posts.clone();
    faulty[0]["text"] = json!("Our baguette costs £9.");
    let first = paste(&scene.laptop, &persona, &answer(&brief["text"], &faulty[..3]));
    ada::import(&scene.laptop, "IMG.png", &picture::png(400, 300, 1)).unwrap();
    let renewed = scene.ask("get_week_brief", json!({ "follow_up": first["follow_up"] }));
    let text = renewed["text"].as_str().unwrap();
    assert!(text.starts_with("Now write") && text.contains("£9") && text.contains("photos that are free"), "{text}");
    paste(&scene.laptop, &persona, &answer(&renewed["text"], &[&posts[..1], &posts[3..6]].concat()));
    assert_eq!(titles(&scene.laptop), TOPICS.map(|(title, _)| title)[..6]);
    assert_eq!(scene.fault("get_week_brief", json!({ "follow_up": "Hello" })), "bad_request");
}

#[test]
#[ignore = "full suite"]
fn a_later_week_offers_only_photos_of_the_first_sheet() {
    let scene = Scene::bare();
    let persona = with_topics(&scene.laptop);
    for seed in 1..30 {
        ada::import(&scene.laptop, "IMG.png", &picture::png(400, 300, seed)).unwrap();
    }
    let brief = scene.ask("get_week_brief", month());
    let mut posts = posts(&brief);
    for (post, photo) in posts.iter_mut().zip(list(&brief["photos"])) {
        post["photo"] = photo[0].clone();
    }
    let first = paste(&scene.laptop, &persona, &answer(&brief["text"], &posts[..3]));
    let second = scene.ask("get_week_brief", json!({ "follow_up": first["follow_up"] }));
    let shown = list(&brief["photos"]);
    assert!(shown.len() < 29, "the sheet must leave some photos out");
    assert!(shown[3..].iter().all(|unused| list(&second["photos"]).contains(unused)), "{second}");
    assert!(list(&second["photos"]).iter().all(|photo| list(&brief["photos"]).contains(photo)), "{second}");
}
