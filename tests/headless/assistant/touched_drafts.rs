//! A planned draft that a person touched is theirs, and a pasted plan says what became of each of its posts.

use base64::Engine as _;
use serde_json::{Value, json};
use testkit::{TeamServer, until};

use super::Scene;
use super::week_plan::{drafts, edit, list, next_week, plan, schedule, set_up, stored};
use crate::ada::{Program, ask};
use crate::teams::{PATIENCE, bakery};

const RYE: &str = "Our seeded rye costs £5.20.";
const TERRACE: &str = "Twenty seats stand beneath an old walnut tree.";
const VOUCHERS: &str = "Printed on recycled paper and valid at the counter.";
const ANSWER: &str = "Croissants take three days of patient folding.";

fn post(draft: &Value, title: &str, text: &str) -> Value {
    json!({ "slot": draft["when"]["local"], "title": title, "text": text, "support": [text] })
}

fn paste(program: &impl Program, posts: &[Value]) -> String {
    ask(program, "import_week_plan", json!({ "text": json!({ "posts": posts }).to_string() }))["notes"].to_string()
}

fn answer(program: &impl Program) {
    let question = ask(program, "list_questions", json!({}))["questions"][0]["id"].take();
    ask(program, "answer_question", json!({ "question": question, "text": ANSWER }));
}

#[test]
fn drafts_that_the_client_saw_outlast_a_paste_and_are_scheduled_as_the_client_answered() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    plan(&scene.laptop);
    let week = drafts(&scene.laptop);
    let posts: Value = week.iter().map(|draft| draft["post"].clone()).collect();
    let review = scene.ask("export_review", json!({ "persona": persona, "posts": posts }))["review"].take();
    scene.ask("import_review", json!({ "review": review, "approved": [1], "changes_requested": [2] }));

    let mut vague = post(&week[0], "Vouchers", VOUCHERS);
    vague["slot"] = json!("whenever");
    let marked = format!("{TERRACE}[web:2]");
    let notes = paste(&scene.laptop, &[post(&week[0], "Rye", RYE), post(&week[0], "Terrace", &marked), vague]);
    for said in ["“Rye” was written for", "“Terrace” was written for", "read the time “whenever”", "know: [web:2]"]
    {
        assert!(notes.contains(said), "{said}: {notes}");
    }
    let after = drafts(&scene.laptop);
    assert!(after.len() == 6 && week.iter().all(|draft| after.contains(draft)), "{after:?}");

    let due: jiff::Timestamp = week[0]["at"].as_str().unwrap().parse().unwrap();
    let ahead = due.duration_since(testkit::scripted::now()) - jiff::SignedDuration::from_hours(1);
    scene.clock.set_by(ahead);
    let scene = scene.restarted();
    let is_reminder = |body: &String| body.starts_with("1 draft that the client approved is due");
    until("the user is reminded", PATIENCE, || scene.ground.desktop.bodies().into_iter().find(is_reminder));

    scene.ask("require_client_approval", json!({ "persona": persona, "required": true }));
    let done = schedule(&scene.laptop, &week);
    assert_eq!(
        json!([done["scheduled"], done["left"][0]["post"], done["in_review"]]),
        json!([[posts[0]], posts[1], [posts[2]]]),
        "{done}"
    );
}

#[test]
fn a_draft_with_a_new_title_or_label_outlasts_a_paste() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    plan(&scene.laptop);
    let week = drafts(&scene.laptop);
    for (draft, field, value) in [(&week[0], "title", json!("Mine")), (&week[1], "labels", json!(["Spring"]))] {
        let mut post = stored(&scene.laptop, draft);
        post["draft"][field] = value;
        scene.ask("edit_draft", json!({ "post": draft["post"], "read": post["version"], "draft": post["draft"] }));
    }
    let posts = [post(&week[0], "Rye", RYE), post(&week[1], "Terrace", TERRACE), post(&week[2], "Gifts", VOUCHERS)];
    paste(&scene.laptop, &posts);
    let texts: Value = drafts(&scene.laptop).iter().take(3).map(|draft| draft["text"].clone()).collect();
    assert_eq!(texts, json!([week[0]["text"], week[1]["text"], VOUCHERS]));
}

#[test]
fn a_writer_may_tidy_an_answer_but_not_replace_it() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    answer(&scene.laptop);
    let own = drafts(&scene.laptop).remove(0);
    let mut written = post(&own, "Pastry", ANSWER);
    written["text"] = json!("Good things come to those who wait.");
    paste(&scene.laptop, &[written]);
    assert_eq!(drafts(&scene.laptop)[0], own);
    paste(&scene.laptop, &[post(&own, "Pastry", ANSWER)]);
    assert_eq!(drafts(&scene.laptop)[0]["text"], ANSWER);
}

#[test]
fn a_caption_file_is_measured_by_its_words() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let settings = "align:start position:0% ".repeat(100);
    let cue = |at: usize| {
        let time = format!("00:{:02}:{:02}", at / 60, at % 60);
        format!("{time}.000 --> {time}.900 {settings}\nloaf {at}\n\n")
    };
    let captions = format!("WEBVTT\n\n{}", (0..200).map(cue).collect::<String>());
    assert!(captions.len() > 450_000);
    let data = base64::engine::general_purpose::STANDARD.encode(captions);
    let piece = scene.ask("draft_piece", json!({ "name": "talk.vtt", "data": data }))["piece"].take();
    assert!(scene.ask("get_fact", json!({ "fact": piece }))["text"].as_str().unwrap().starts_with("loaf 0 loaf 1 "));
}

#[test]
fn offline_words_outlast_a_colleagues_paste() {
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    set_up(&ada, &["linkedin"]);
    plan(&ada);
    [&ada, &ben].into_iter().for_each(|laptop| laptop.settles());
    let week = drafts(&ben);
    server.stop();
    edit(&ben, &week[0], "Written on the train.");
    ask(&ben, "keep_planned_draft", json!({ "post": week[1]["post"], "kept": true }));
    answer(&ben);
    let own = drafts(&ben).into_iter().find(|draft| draft["text"].as_str().unwrap().contains(ANSWER)).unwrap();
    assert!(own["when"]["local"].as_str().unwrap() < next_week().to_string().as_str());
    paste(&ada, &[post(&own, "Vouchers", VOUCHERS), post(&week[0], "Rye", RYE), post(&week[1], "Terrace", TERRACE)]);
    server.begin();
    [&ada, &ben, &ada, &ben].into_iter().for_each(|laptop| laptop.settles());

    let text = |post: &Value| {
        ask(&ada, "get_post", json!({ "post": post }))["post"]["draft"]["base"]["parts"][0]["text"].take()
    };
    let today = ask(&ada, "get_today", json!({}));
    let planned = drafts(&ada);
    let texts: Vec<Value> = list(&today["drafts"]).iter().chain(&planned).map(|one| text(&one["post"])).collect();
    for words in [&json!("Written on the train."), &week[1]["text"], &own["text"]] {
        assert!(texts.contains(words), "{words}: {texts:?}");
    }
    assert_eq!(json!([ada.team()["attention"], ben.team()["attention"]]), json!([[], []]));
}

#[test]
#[ignore = "full suite"]
fn pasted_posts_outlast_a_colleagues_offline_paste_and_discard() {
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    set_up(&ada, &["linkedin"]);
    plan(&ada);
    [&ada, &ben].into_iter().for_each(|laptop| laptop.settles());
    let week = drafts(&ben);
    server.stop();
    let same = post(&week[1], "Vouchers", VOUCHERS);
    paste(&ada, &[post(&week[0], "Rye", RYE), same.clone(), post(&week[2], "Pastry", ANSWER)]);
    paste(&ben, &[post(&week[0], "Terrace", TERRACE), same]);
    ask(&ben, "discard_planned_drafts", json!({ "posts": [week[2]["post"]] }));
    server.begin();
    [&ada, &ben, &ada, &ben].into_iter().for_each(|laptop| laptop.settles());

    let today = ask(&ben, "get_today", json!({}));
    let is_displaced = |one: &&Value| domain::planning::is_displaced(one["post"].as_str().unwrap().parse().unwrap());
    let text = |one: &Value| stored(&ben, one)["draft"]["base"]["parts"][0]["text"].take();
    let mut texts: Vec<Value> =
        list(&today["drafts"]).iter().filter(is_displaced).chain(&drafts(&ben)).map(text).collect();
    texts.sort_by_key(Value::to_string);
    assert_eq!(texts, [ANSWER, RYE, VOUCHERS, TERRACE]);
}

#[test]
fn a_draft_that_was_unscheduled_restored_or_commented_on_outlasts_a_paste() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    plan(&scene.laptop);
    let week = drafts(&scene.laptop);
    schedule(&scene.laptop, &week[..1]);
    for (command, draft) in [("unschedule_post", &week[0]), ("delete_post", &week[1]), ("restore_post", &week[1])] {
        scene.ask(command, json!({ "post": draft["post"] }));
    }
    scene.ask("add_comment", json!({ "post": week[2]["post"], "text": "Love it" }));
    let posts = [post(&week[0], "Rye", RYE), post(&week[1], "Terrace", TERRACE), post(&week[2], "Gifts", VOUCHERS)];
    paste(&scene.laptop, &posts);
    let after = drafts(&scene.laptop);
    assert_eq!(after.len(), 6);
    for (before, after) in week.iter().zip(&after) {
        assert_eq!(json!([after["text"], after["kept"]]), json!([before["text"], false]));
    }
    let text = "We mill our own flour from local grain. The stones turn slowly, so the flour stays cool.";
    scene.ask("save_fact", json!({ "persona": persona, "title": "Our mill", "text": text }));
    scene.ask("replace_planned_draft", json!({ "post": week[2]["post"], "with": "topic" }));
}

#[test]
fn a_slot_in_another_zone_and_a_poll_that_does_not_fit_are_named() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["mastodon"]);
    plan(&scene.laptop);
    let week = drafts(&scene.laptop);
    let mut odd = post(&week[0], "Rye", RYE);
    odd["slot"] = json!(format!("{}-09:30", odd["slot"].as_str().unwrap()));
    odd["poll"] = json!(["Rye", "Spelt", "Wheat", "Oat", "Barley", "Corn"]);
    let mut usual = post(&week[1], "Terrace", TERRACE);
    usual["poll"] = json!(["Sun", "Shade"]);
    let notes = paste(&scene.laptop, &[odd, usual]);
    for said in ["-09:30”, and is planned for", "The poll in “Rye” can’t be posted on Mastodon", "Corn"] {
        assert!(notes.contains(said), "{said}: {notes}");
    }
    assert!(!notes.contains("Terrace"), "{notes}");
}

fn free_slot(scene: &Scene, at: usize) -> Value {
    json!({ "when": scene.ask("get_week_brief", json!({ "from": next_week() }))["slots"][at] })
}

#[test]
fn a_warning_outlasts_a_new_account_and_an_edit_that_leaves_it_on_the_card() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let slots = [0, 1].map(|at| free_slot(&scene, at));
    let wrong = "The terrace is vegan.";
    let mut posts = [post(&slots[0], "Terrace", TERRACE), post(&slots[1], "Gifts", VOUCHERS)];
    posts[0]["text"] = json!(wrong);
    posts[0]["card"] = json!({ "headline": wrong });
    posts[1]["text"] = json!("Our gifts are vegan.");
    posts[1]["card"] = json!({ "headline": "Gifts" });
    paste(&scene.laptop, &posts);
    let week = drafts(&scene.laptop);
    let state = |at: usize| {
        let draft = drafts(&scene.laptop).remove(at);
        json!([draft["edited"], list(&draft["problems"]).len()])
    };

    let account = crate::ada::add_manual(&scene.laptop, "facebook", "bakery");
    let mut post = stored(&scene.laptop, &week[0]);
    post["draft"]["targets"].as_array_mut().unwrap().push(json!({ "account": account, "variant": null }));
    scene.ask("edit_draft", json!({ "post": week[0]["post"], "read": post["version"], "draft": post["draft"] }));
    assert_eq!(state(0), json!([false, 1]));
    assert_eq!(scene.ask("list_plan_lessons", json!({}))["edited"], 0);

    edit(&scene.laptop, &week[0], "Come and sit on the terrace.");
    edit(&scene.laptop, &week[1], "Our gifts are on paper.");
    assert_eq!([state(0), state(1)], [json!([true, 1]), json!([true, 0])]);
    assert_eq!(schedule(&scene.laptop, &drafts(&scene.laptop)[..2])["scheduled"], json!([week[1]["post"]]));
    scene.ask("confirm_plan_warning", json!({ "post": week[0]["post"], "words": "vegan", "confirmed": true }));
    assert_eq!(schedule(&scene.laptop, &drafts(&scene.laptop)[..1])["scheduled"], json!([week[0]["post"]]));
}

#[test]
fn a_wrong_price_in_the_text_and_on_the_card_is_one_warning() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let mut wrong = post(&free_slot(&scene, 0), "Rye", RYE);
    wrong["text"] = json!("Our seeded rye costs £4.20.");
    wrong["card"] = json!({ "headline": "Seeded rye", "price": "£4.20" });
    paste(&scene.laptop, &[wrong]);
    let draft = drafts(&scene.laptop).remove(0);
    assert_eq!(json!([draft["problems"], list(&draft["contradictions"]).len()]), json!([[], 1]), "{draft}");
}
