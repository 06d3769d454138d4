//! A post's Story, and a planned post that is only a Story.

use serde_json::{Value, json};
use testkit::TeamServer;

use super::Scene;
use super::post_changes::{accept, answer, wish};
use super::week_brief::{brief, paste};
use super::week_plan::{drafts, edit, list, next_week, schedule, set_up, stored};
use crate::ada::{self, Program, ask};
use crate::teams::bakery;

const RYE: &str = "Dense, moist and full of seeds. Our seeded rye is £5.20.";

fn rye(slot: &Value) -> Value {
    json!({ "slot": slot["local"].as_str().unwrap().replace('T', " "), "format": "offer", "title": "Rye", "text": RYE,
        "support": ["Our seeded rye costs £5.20"], "card": { "headline": "Seeded rye", "price": "£5.20" } })
}

/// Plans one post for Instagram, Facebook and X, and returns it.
fn plan_post(program: &impl Program) -> Value {
    let persona = set_up(program, &["instagram", "facebook", "x"]);
    let post = rye(&brief(program, &persona)["slots"][0]);
    paste(program, &persona, &json!({ "posts": [post] }).to_string());
    drafts(program).remove(0)
}

/// The Story, as far as `stored` needs it.
fn add_story(program: &impl Program, post: &Value) -> Value {
    json!({ "post": ask(program, "add_story", json!({ "post": post["post"] }))["story"] })
}

fn status(program: &impl Program, post: &Value) -> Value {
    stored(program, post)["status"].take()
}

fn card(program: &impl Program, post: &Value) -> Value {
    let media = stored(program, post)["draft"]["base"]["parts"][0]["images"][0]["media"].take();
    ask(program, "find_cards", json!({ "media": [media] }))[0]["card"]["text"].take()
}

fn change(program: &impl Program, post: &Value, change: &str) -> Value {
    ask(program, "change_posts", json!({ "posts": [post["post"]], "change": { "change": change } }))
}

#[test]
fn a_post_gets_one_upright_story_with_one_undo_and_is_scheduled_with_it() {
    let scene = Scene::bare();
    let post = plan_post(&scene.laptop);
    let story = add_story(&scene.laptop, &post);
    assert_eq!(
        scene.ask("add_story", json!({ "post": post["post"] })),
        json!({ "story": story["post"], "undo": null })
    );
    ada::undo(&scene.laptop);
    assert_eq!(drafts(&scene.laptop), std::slice::from_ref(&post));
    assert_eq!(add_story(&scene.laptop, &post), story);

    let scene = scene.restarted();
    let laptop = &scene.laptop;
    let week = drafts(laptop);
    assert_eq!(json!([week.len(), week[1]["is_story"], week[1]["story_of"]]), json!([2, true, post["post"]]));
    assert_eq!(list(&week[1]["networks"]).len(), 2, "X has no Stories");
    assert_eq!(week[1]["when"]["local"], post["when"]["local"].as_str().unwrap().replace("T09:00", "T12:05"));
    let drawn = card(laptop, &story);
    assert_eq!(json!([drawn["pictures"][0]["size"], drawn["slides"][0]["fields"]["price"]]), json!(["story", "£5.20"]));
    assert_eq!(scene.ask("get_story", story.clone())["accounts"], json!([]));

    assert_eq!(list(&schedule(laptop, &week[1..])["left"]).len(), 1, "it waits for its post");
    let done = schedule(laptop, &week);
    assert_eq!(list(&done["scheduled"]).len(), 2, "{done}");
    scene.ask("undo", json!({ "undo": done["undo"] }));
    assert_eq!([status(laptop, &post), status(laptop, &story)], ["draft", "draft"]);
}

#[test]
fn one_call_has_each_posts_card_and_story_and_leaves_out_a_discarded_post() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    let post = plan_post(laptop);
    let story = add_story(laptop, &post);
    let request = json!({ "posts": [post["post"], story["post"]] });
    let all = scene.ask("get_post_details", request.clone());
    for one in [&post, &story] {
        let id = json!({ "post": one["post"] });
        let details = list(&all).iter().find(|details| details["view"]["post"]["id"] == one["post"]).unwrap();
        assert_eq!(details["view"], scene.ask("get_post", id.clone()));
        assert_eq!(details["story"], scene.ask("get_story", id.clone()));
        assert_eq!(details["policies"], scene.ask("check_policies", id));
        assert_eq!(details["cards"][0]["card"]["text"], card(laptop, one));
    }

    scene.ask("discard_planned_drafts", json!({ "posts": [post["post"]] }));
    assert_eq!(scene.ask("get_post_details", request), json!([]));
    let too_many = json!({ "posts": vec![&post["post"]; 201] });
    assert_eq!(laptop.call("get_post_details", too_many).unwrap_err().code, "bad_request");
}

#[test]
fn a_story_follows_its_posts_words_time_hold_and_discard() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    let post = plan_post(laptop);
    let story = add_story(laptop, &post);
    let discarded = scene.ask("discard_planned_drafts", json!({ "posts": [post["post"]] }));
    assert_eq!(drafts(laptop).len(), 0);
    scene.ask("undo", json!({ "undo": discarded["undo"] }));
    let day = next_week().tomorrow().unwrap();
    let when = json!({ "local": format!("{day}T19:00:00"), "zone": "UTC" });
    scene.ask("move_planned_draft", json!({ "post": post["post"], "when": when }));
    schedule(laptop, &drafts(laptop));
    assert_eq!(stored(laptop, &story)["schedule"]["local"], format!("{day}T20:35:00"));

    wish(laptop, &post, json!({ "words": "Call it dark rye on the card" }));
    answer(laptop, json!({ "text": RYE, "card": { "headline": "Dark rye", "price": "£5.20" } }));
    accept(laptop);
    assert_eq!(card(laptop, &story)["slides"][0]["fields"]["headline"], "Dark rye");
    assert_eq!([status(laptop, &post), status(laptop, &story)], ["scheduled", "scheduled"]);

    change(laptop, &post, "hold");
    assert_eq!(status(laptop, &story), "draft");
    change(laptop, &post, "resume");
    assert_eq!(status(laptop, &story), "scheduled");

    scene.ask("change_slide", json!({ "post": post["post"], "slide": 0, "fields": { "price": "£4.90" } }));
    assert_eq!(card(laptop, &story)["slides"][0]["fields"]["price"], "£4.90");
    assert_eq!(status(laptop, &story), "draft", "its post needs a new sign-off");
}

#[test]
fn a_client_who_stops_a_post_stops_its_story() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    let post = plan_post(laptop);
    let story = add_story(laptop, &post);
    schedule(laptop, &drafts(laptop));
    let review =
        scene.ask("export_review", json!({ "persona": post["persona"], "posts": [post["post"]] }))["review"].take();
    scene.ask("import_review", json!({ "review": review, "changes_requested": [1] }));
    assert_eq!(status(laptop, &story), "draft");
    assert_eq!(scene.ask("get_week_schedule", json!({}))["ready"], json!([]));
}

#[test]
fn words_alone_become_a_card_that_a_manual_account_saves_as_a_story() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    let [facebook, x] = ["facebook", "x"].map(|network| ada::add_manual(laptop, network, "bakery"));
    let write = |account: &Value| ada::write(laptop, &ada::content(&[RYE]), &[account.as_str().unwrap()]);
    let elsewhere = json!({ "post": write(&x) });
    assert_eq!(scene.ask("get_story", elsewhere.clone()), json!({ "accounts": [], "story": null }));
    assert_eq!(laptop.call("add_story", elsewhere).unwrap_err().code, "bad_request");

    let id = write(&facebook);
    let post = json!({ "post": id });
    let story = add_story(laptop, &post);
    edit(laptop, &post, "Rye is back! A loaf is £4.90.\n\n#rye");
    let words = json!({ "headline": "Rye is back!", "text": "A loaf is £4.90." });
    assert_eq!(card(laptop, &story)["slides"][0]["fields"], words);
    ada::schedule(laptop, &id, 3_600).unwrap();
    let job = ada::jobs(laptop, story["post"].as_str().unwrap()).remove(0);
    let saved = scene.ask("save_post_files", json!({ "job": job["id"] }));
    let names = Vec::from_iter(list(&saved["files"]).iter().map(|name| name.as_str().unwrap()));
    assert!(names.iter().all(|name| name.contains(" Story ")), "{names:?}");
    let read = |name: &&str| std::fs::read(std::path::Path::new(saved["folder"].as_str().unwrap()).join(name)).unwrap();
    assert!(
        names.iter().map(read).any(|bytes| String::from_utf8_lossy(&bytes).contains("Post as a story")),
        "{names:?}"
    );
}

#[test]
fn a_writers_story_takes_no_slot_and_stays_one_through_a_wish_and_a_new_account() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    let persona = set_up(laptop, &["instagram", "x"]);
    let slots = brief(laptop, &persona)["slots"].take();
    let mut post = rye(&slots[0]);
    post["story"] = json!(true);
    let text = json!({ "posts": [post] }).to_string();
    assert_eq!(paste(laptop, &persona, &text)["left_over"], Value::Null);
    assert_eq!(paste(laptop, &persona, &text)["added"], json!([]));
    assert_eq!(brief(laptop, &persona)["slots"], slots);

    wish(laptop, &drafts(laptop)[0], json!({ "words": "Call it dark rye on the card" }));
    answer(laptop, json!({ "text": RYE, "card": { "headline": "Dark rye", "price": "£5.20" } }));
    let story = drafts(laptop).remove(0);
    assert_eq!(json!([story["is_story"], story["networks"]]), json!([true, ["instagram"]]));
    let drawn = card(laptop, &story);
    assert_eq!(
        json!([drawn["pictures"][0]["size"], drawn["slides"][0]["fields"]["headline"]]),
        json!(["story", "Dark rye"])
    );

    let added = ["linkedin", "facebook"].map(|network| ada::add_manual(laptop, network, "bakery"));
    let mut owner = scene.ask("list_personas", json!({}))[0]["persona"]["text"].take();
    let accounts = owner["accounts"].as_array_mut().unwrap();
    accounts.retain(|account| !added.contains(account));
    accounts.extend(added.clone());
    scene.ask("save_persona", json!({ "persona": persona, "text": owner }));
    let changed = added.map(|account| {
        scene.ask("add_account_to_drafts", json!({ "account": account, "posts": [story["post"]] }))["changed"].take()
    });
    assert_eq!(changed, [json!([]), json!([story["post"]])]);
    assert_eq!(schedule(laptop, &drafts(laptop))["scheduled"], json!([story["post"]]));
}

#[test]
#[ignore = "full suite"]
fn two_offline_computers_add_one_story() {
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let post = plan_post(&ada);
    [&ada, &ben].into_iter().for_each(|laptop| laptop.settles());
    server.stop();
    assert_eq!(add_story(&ada, &post), add_story(&ben, &post));
    server.begin();
    [&ada, &ben, &ada, &ben].into_iter().for_each(|laptop| laptop.settles());
    assert_eq!(drafts(&ada).len(), 2);
    assert_eq!(drafts(&ada), drafts(&ben));
    assert_eq!(json!([ada.team()["attention"], ben.team()["attention"]]), json!([[], []]));
}
