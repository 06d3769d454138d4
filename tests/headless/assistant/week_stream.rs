//! The connected writer's week, while its answer arrives.

use serde_json::{Value, json};
use testkit::model::Reply;
use testkit::until;

use super::Scene;
use super::week_brief::{RYE, answer, brief, paste};
use super::week_plan::{drafts, edit, list, next_week, set_up};
use crate::teams::PATIENCE;

/// The answer to a last look.
const ALL_WELL: &str = "All is well.";

/// A bakery with a hosted writer, and the three posts for its slots.
fn bakery() -> (Scene, Value, Vec<Value>) {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    let posts = list(&answer(&brief(&scene.laptop, &persona))["posts"]).to_vec();
    scene.choose("relayed");
    scene.model.take_requests();
    (scene, persona, posts)
}

/// An answer's text until the end of its first `count` posts, and the rest.
fn split(posts: &[Value], count: usize) -> (String, String) {
    let texts: Vec<String> = posts.iter().map(Value::to_string).collect();
    let start = format!("{{\"posts\": [{}", texts[..count].join(", "));
    let whole = format!("{{\"posts\": [{}]}}", texts.join(", "));
    let rest = whole.strip_prefix(&start).unwrap().to_owned();
    (start, rest)
}

fn write(scene: &Scene) -> Value {
    scene.ask("draft_week", json!({ "from": next_week(), "by": "writer" }))
}

fn run(scene: &Scene) -> Value {
    scene.ask("list_planned_drafts", json!({}))["runs"][0].clone()
}

fn texts(scene: &Scene) -> Vec<Value> {
    drafts(&scene.laptop).iter().map(|draft| draft["text"].clone()).collect()
}

fn wait_for_posts(scene: &Scene, count: usize) {
    until("the posts are stored", PATIENCE, || (run(scene)["done"] == count).then_some(()));
}

/// Writes the week, and holds the stream for `meanwhile` once `count` posts are stored. `later` are the further answers.
fn write_held(
    scene: &Scene,
    (start, rest): (String, String),
    count: usize,
    later: &[&str],
    meanwhile: impl FnOnce(),
) -> Value {
    let (reply, gate) = Reply::held(&start, Reply::text(&rest));
    scene.model.will([reply]);
    scene.model.will_say(later);
    std::thread::scope(|scope| {
        let writing = scope.spawn(|| write(scene));
        wait_for_posts(scene, count);
        meanwhile();
        gate.open();
        writing.join().unwrap()
    })
}

#[test]
fn the_first_post_is_stored_while_the_stream_is_held_and_the_week_equals_a_pasted_one() {
    let (scene, persona, posts) = bakery();
    let (start, rest) = split(&posts, 1);
    let mut first = Value::Null;
    let written = write_held(&scene, (start.clone(), rest.clone()), 1, &[ALL_WELL], || {
        let run = run(&scene);
        assert_eq!(json!([run["running"], run["step"], run["total"]]), json!([true, "writing", 3]));
        assert_eq!(texts(&scene), [RYE]);
        first = drafts(&scene.laptop).remove(0);
        assert!(first["image"].is_object(), "{first}");
    });
    let week = drafts(&scene.laptop);
    assert_eq!(written["added"], Value::from_iter(week.iter().map(|draft| draft["post"].clone())));
    assert_eq!(json!([written["written"], written["stopped"], week[0]]), json!([3, null, first]));
    assert_eq!(scene.model.take_requests().len(), 2, "the plan and the last look");

    let pasted =
        scene.ask("import_week_plan", json!({ "persona": persona, "text": start + &rest, "model": "relayed" }));
    assert_eq!(json!([pasted["added"], pasted["unchanged"], drafts(&scene.laptop)]), json!([[], 3, week]));
}

#[test]
fn a_post_without_a_slot_waits_for_those_that_name_theirs() {
    let (scene, _, mut posts) = bakery();
    let expected: Vec<Value> = posts.iter().map(|post| post["text"].clone()).collect();
    posts[2]["slot"] = json!("");
    posts.rotate_right(1);
    write_held(&scene, split(&posts, 2), 1, &[ALL_WELL], || assert_eq!(texts(&scene), [RYE]));
    let week = texts(&scene);
    assert_eq!(week.len(), 3);
    for (stored, written) in week.iter().zip(&expected) {
        assert!(stored.as_str().unwrap().starts_with(written.as_str().unwrap()), "{week:?}");
    }
}

#[test]
fn drafts_that_are_edited_or_discarded_meanwhile_stay_so_even_if_they_failed_a_check() {
    let (scene, _, mut posts) = bakery();
    posts[0]["text"] = json!(RYE.replace("£5.20", "£4.20"));
    write_held(&scene, split(&posts, 2), 2, &[ALL_WELL], || {
        let week = drafts(&scene.laptop);
        edit(&scene.laptop, &week[0], "My own words.");
        scene.ask("discard_planned_drafts", json!({ "posts": [week[1]["post"]] }));
    });
    let week = drafts(&scene.laptop);
    assert_eq!(
        json!([week.len(), week[0]["text"], week[1]["topic"]["source"]["title"]]),
        json!([2, "My own words.", "Where to sit"])
    );
    assert_eq!(scene.model.take_requests().len(), 2, "nothing is left to follow up");
}

#[test]
fn a_correction_leaves_a_draft_that_was_edited_after_it_was_asked_for() {
    let (scene, _, good) = bakery();
    let mut posts = good.clone();
    posts[0]["text"] = json!(RYE.replace("£5.20", "£4.20"));
    let (correction, gate) = Reply::held("Here it is: ", Reply::text(&good[0].to_string()));
    scene.model.will([Reply::text(&json!({ "posts": posts }).to_string()), correction, Reply::text(ALL_WELL)]);
    std::thread::scope(|scope| {
        scope.spawn(|| write(&scene));
        until("the correction is asked for", PATIENCE, || (run(&scene)["step"] == "correcting").then_some(()));
        edit(&scene.laptop, &drafts(&scene.laptop)[0], "My own words.");
        gate.open();
    });
    let week = texts(&scene);
    assert_eq!(json!([week.len(), week[0]]), json!([3, "My own words."]));
}

#[test]
fn a_broken_stream_keeps_its_finished_posts_and_the_next_attempt_asks_only_for_the_rest() {
    let (scene, _, posts) = bakery();
    let (start, rest) = split(&posts, 1);
    scene.model.will([Reply::Dropped(start + rest.split_once("knot?").unwrap().0)]);
    let broken = write(&scene);
    assert_eq!(json!([broken["written"], broken["stopped"]["model"]]), json!([1, "interrupted"]));
    assert_eq!(texts(&scene), [RYE], "no passage fills the other slots");
    let ended = run(&scene);
    assert_eq!(json!([ended["done"], ended["total"], ended["from"]]), json!([1, 3, next_week()]));

    let first = drafts(&scene.laptop).remove(0);
    scene.model.will_say(&[&json!({ "posts": posts[1..] }).to_string(), ALL_WELL]);
    assert_eq!(write(&scene)["written"], 2);
    let week = drafts(&scene.laptop);
    assert_eq!(json!([run(&scene)["total"], week.len(), week[0]]), json!([2, 3, first]));
}

#[test]
fn a_cancelled_stream_keeps_its_finished_posts_and_a_chat_writes_the_rest() {
    let (scene, persona, posts) = bakery();
    scene.model.will([Reply::Stalls(split(&posts, 2).0)]);
    let cancelled = std::thread::scope(|scope| {
        let writing = scope.spawn(|| write(&scene));
        wait_for_posts(&scene, 2);
        scene.ask("cancel_draft_week", json!({}));
        writing.join().unwrap()
    });
    assert_eq!(json!([cancelled["written"], cancelled["stopped"]["model"]]), json!([2, "cancelled"]));
    until("the connection is closed", PATIENCE, || (scene.model.hang_ups() == 1).then_some(()));

    let brief = scene.ask("get_week_brief", json!({ "from": next_week(), "missing_only": true }));
    assert_eq!(list(&brief["slots"]).len(), 1);
    paste(&scene.laptop, &persona, &posts[2].to_string());
    assert_eq!(json!([texts(&scene).len(), run(&scene)["stopped"]]), json!([3, null]));
}

#[test]
fn a_writer_that_fails_leaves_the_week_empty_and_the_rules_ask_no_writer() {
    let (scene, ..) = bakery();
    for (reply, fault) in [(Reply::error(401, "no"), "bad_key"), (Reply::text("I can’t help with that."), "no_posts")]
    {
        scene.model.will([reply]);
        assert_eq!(json!([write(&scene)["stopped"]["model"], texts(&scene)]), json!([fault, []]));
    }
    scene.model.take_requests();
    let by_rules = scene.ask("draft_week", json!({ "from": next_week(), "by": "rules" }));
    assert_eq!(json!([list(&by_rules["added"]).len(), by_rules["stopped"]]), json!([3, null]));
    assert!(scene.model.take_requests().is_empty());
}
