//! The week's Reel: planned on each route, made in the background, and published once.

use std::sync::atomic::Ordering;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use domain::network::Network;
use domain::publishing_service::Service;
use jiff::ToSpan as _;
use jiff::civil::Date;
use serde_json::{Value, json};
use testkit::inside::{Ground, Inside};
use testkit::picture::{self, camera_jpeg};
use testkit::services::ServiceServer;
use testkit::until;

use super::week_plan::{drafts, edit, list, next_week, plan, schedule, set_up, stored};
use super::{Scene, post_changes};
use crate::ada;
use crate::ffmpeg_gate::Gate;

const HOOK: &str = "A bun is born";
const QUESTION: &str = "How does a cardamom bun get its knot?";
const RENDERING: Duration = Duration::from_secs(240);

fn add_photos(scene: &Scene, seeds: std::ops::Range<u8>) {
    for seed in seeds {
        ada::import(&scene.laptop, "IMG.png", &picture::png(400, 600, seed)).unwrap();
    }
}

/// A persona with three slots and four photos.
fn bakery(networks: &[&str]) -> Scene {
    let scene = Scene::bare();
    set_up(&scene.laptop, networks);
    add_photos(&scene, 0..4);
    scene
}

fn brief(scene: &Scene, from: Date) -> Value {
    scene.ask("get_week_brief", json!({ "from": from }))
}

fn asks_for(brief: &Value, which: &str) -> bool {
    brief["text"].as_str().unwrap().contains(&format!("Make {which} a Reel"))
}

/// A Reel of three scenes and a closing card.
fn reel(brief: &Value, slot: usize, text: &str, support: &str) -> Value {
    let photo = |at: usize| &brief["photos"][at][0];
    json!({ "slot": brief["slots"][slot]["local"], "title": "Buns", "text": text, "support": [support], "hashtags": ["buns"],
        "reel": true, "photo": photo(0), "card": { "headline": HOOK }, "slides": [
            { "headline": "First the dough", "photo": photo(1) },
            { "headline": "Then the knot", "photo": photo(2) },
            { "headline": "Come and try one", "photo": photo(3) },
    ] })
}

/// The Reel, and a plain post.
fn answer(brief: &Value) -> Value {
    let caption =
        format!("{QUESTION} It is knotted by hand each morning, while the rest of the street is still asleep.");
    let terrace = "Twenty seats stand beneath an old walnut tree.";
    json!({ "posts": [
        reel(brief, 0, &caption, "Knotted by hand each morning"),
        { "slot": brief["slots"][1]["local"], "text": terrace, "support": [terrace], "card": { "headline": "Sit outside" } },
    ] })
}

fn paste(scene: &Scene, answer: &Value) -> Value {
    scene.ask("import_week_plan", json!({ "text": answer.to_string() }))
}

/// They were taken together, so they are one group.
fn describe_three_photos(app: &Inside, line: &str) -> Value {
    let read = [1, 2, 3].map(|seed| {
        let photo = camera_jpeg(&picture::scene(400, 300, seed), Some("2026:05:03 07:00:00"));
        ada::ask(app, "read_photo", json!({ "name": "IMG.jpg", "data": BASE64.encode(photo) }))
    });
    ada::ask(app, "add_photos", json!({ "read": read }));
    let group = ada::ask(app, "list_photo_groups", json!({}))[0]["group"].take();
    ada::ask(app, "describe_photos", json!({ "group": group, "line": line }))
}

fn running(scene: &Scene) -> Vec<Value> {
    let renders = scene.ask("list_reel_renders", json!({}));
    list(&renders).iter().filter(|render| render["state"]["is"] == "rendering").cloned().collect()
}

fn lines(render: &Value) -> Value {
    list(&render["script"]["scenes"]).iter().map(|scene| scene["line"].clone()).collect()
}

/// The state that the last render ends in.
fn rendered(scene: &Scene) -> Value {
    until("the Reel is made", RENDERING, || running(scene).is_empty().then_some(()));
    list(&scene.ask("list_reel_renders", json!({}))).last().unwrap()["state"].clone()
}

fn holds(scene: &Scene) -> Value {
    list(&scene.ask("get_week_schedule", json!({}))["held"]).iter().map(|held| held["hold"].clone()).collect()
}

fn give_to_persona(scene: &Scene, accounts: impl Iterator<Item = Value>) {
    let mut persona = scene.ask("list_personas", json!({}))[0]["persona"].take();
    persona["text"]["accounts"] = accounts.collect();
    scene.ask("save_persona", json!({ "persona": persona["id"], "text": persona["text"] }));
}

fn answer_question(scene: &Scene, network: &str, key: &str, answer: &str) -> Value {
    scene.ask("answer_reel_question", json!({ "network": network, "key": key, "answer": answer }))
}

#[test]
#[ignore = "full suite"]
fn a_planned_reel_asks_its_questions_and_reaches_each_network_once() {
    const NETWORKS: [Network; 4] = [Network::Instagram, Network::Facebook, Network::TikTok, Network::YouTube];
    let scene = bakery(&[]);
    let server = ServiceServer::start(Service::Zernio);
    server.state().channels = NETWORKS.into();
    ada::make_vault(&scene.laptop);
    crate::services::allow(&scene.laptop, &server);
    let connected = scene.ask("connect_service", server.connection(&NETWORKS));
    give_to_persona(&scene, list(&connected).iter().map(|one| one["account"].clone()));
    let answer = answer(&brief(&scene, next_week() - 6.days()));

    let imported = paste(&scene, &answer);
    assert_eq!(json!([imported["doubtful"], imported["notes"], imported["left_over"]]), json!([[], [], null]));
    let state = rendered(&scene);
    assert_eq!(state["is"], "done", "{state}");
    let week = drafts(&scene.laptop);
    assert_eq!(json!([week[0]["image"]["media"], week[0]["edited"]]), json!([state["video"], false]));
    assert_eq!([list(&week[0]["networks"]).len(), list(&week[1]["networks"]).len()], [4, 3]);
    let again = paste(&scene, &answer);
    assert_eq!(json!([again["unchanged"], drafts(&scene.laptop), running(&scene)]), json!([2, week, []]));

    let questions = || scene.ask("get_week_reels", json!({}))["questions"].take();
    let unanswered = json!([
        { "network": "tiktok", "key": "privacy", "answer": null },
        { "network": "youtube", "key": "made_for_kids", "answer": null },
    ]);
    assert_eq!(json!([questions(), holds(&scene)]), json!([unanswered, ["rule", "rule"]]));
    let guess = json!({ "network": "youtube", "key": "made_for_kids", "answer": "maybe" });
    assert_eq!(scene.fault("answer_reel_question", guess), "bad_request");
    for undo in list(&answer_question(&scene, "youtube", "made_for_kids", "yes")["undo"]) {
        scene.ask("undo", json!({ "undo": undo }));
    }
    assert_eq!(questions(), unanswered);
    answer_question(&scene, "youtube", "made_for_kids", "no");
    answer_question(&scene, "tiktok", "privacy", "PUBLIC_TO_EVERYONE");
    let lessons = scene.ask("list_plan_lessons", json!({}));
    assert_eq!(json!([holds(&scene), lessons["edited"], lessons["kept"]]), json!([[], 0, 0]));

    let done = schedule(&scene.laptop, &drafts(&scene.laptop)[..1]);
    assert_eq!(done["scheduled"], json!([week[0]["post"]]), "{done}");
    until("Zernio has the Reel", ada::LONG, || {
        scene.ask("sync_remote_schedule", json!({}));
        (server.posts().len() >= NETWORKS.len()).then_some(())
    });
    scene.ask("sync_remote_schedule", json!({}));
    let mut posts = server.posts();
    posts.sort_by(|one, other| one.channel.cmp(&other.channel));
    assert!(posts.len() == NETWORKS.len() && posts.windows(2).all(|pair| pair[0].channel != pair[1].channel));
    let files = server.state().zernio.files.clone();
    for post in &posts {
        let types = Vec::from_iter(files.iter().filter(|file| post.files.contains(&file.url)).map(|file| &file.mime));
        assert_eq!(types, ["video/mp4"], "{post:?}");
    }
    let settings = Value::from_iter(posts.iter().map(|post| post.settings.clone())).to_string();
    for setting in [r#""contentType":"reel""#, "PUBLIC_TO_EVERYONE", r#""madeForKids":false"#, QUESTION] {
        assert!(settings.contains(setting), "{setting}: {settings}");
    }
}

#[test]
#[ignore = "full suite"]
fn only_x_without_premium_gets_a_smaller_copy_of_a_reel() {
    const NETWORKS: [Network; 2] = [Network::Instagram, Network::X];
    let scene = bakery(&[]);
    let server = ServiceServer::start(Service::Zernio);
    server.state().channels = NETWORKS.into();
    ada::make_vault(&scene.laptop);
    crate::services::allow(&scene.laptop, &server);
    let connected = scene.ask("connect_service", server.connection(&NETWORKS));
    give_to_persona(&scene, list(&connected).iter().map(|one| one["account"].clone()));
    paste(&scene, &answer(&brief(&scene, next_week() - 6.days())));

    let state = rendered(&scene);
    assert_eq!(state["is"], "done", "{state}");
    assert_eq!(holds(&scene), json!([]));
    let post = drafts(&scene.laptop)[0]["post"].clone();
    let shown = |network: &str| {
        let accounts = scene.ask("list_accounts", json!({}));
        let account = &list(&accounts).iter().find(|one| one["account"]["network"] == network).unwrap()["account"];
        let draft = scene.ask("get_post", json!({ "post": post }))["post"]["draft"].take();
        let target = list(&draft["targets"]).iter().find(|target| target["account"] == account["id"]).unwrap();
        let content = if target["variant"].is_null() { &draft["base"] } else { &target["variant"] };
        scene.ask("get_media", json!({ "media": content["parts"][0]["images"][0]["media"] }))["media"].take()
    };
    let sizes = || ["instagram", "x"].map(shown).map(|video| json!([video["width"], video["height"]]));
    assert_eq!(sizes(), [json!([1_080, 1_920]), json!([720, 1_280])]);

    let first = shown("x");
    let mut script = scene.ask("get_reel", json!({ "post": post }))["script"].take();
    script["scenes"][1]["line"] = json!("The dough comes first");
    scene.ask("make_reel", json!({ "post": post, "script": script }));
    assert_eq!(sizes(), [json!([1_080, 1_920]), json!([720, 1_280])]);
    assert_ne!(shown("x")["id"], first["id"], "the copy follows a correction");

    scene.ask("remove_reel", json!({ "post": post }));
    assert!(["instagram", "x"].map(shown).iter().all(|file| file["video"].is_null()));
}

#[test]
#[ignore = "full suite"]
fn a_rendering_reel_is_held_made_once_and_cancelled_with_its_draft() {
    let scene = bakery(&["instagram", "x"]);
    let _gate = Gate::close(&scene.laptop);
    let brief = brief(&scene, next_week());
    assert!(asks_for(&brief, "one post a week"));
    let mut answer = answer(&brief);
    let second = reel(&brief, 2, "Almond pastry, and then the fruit.", "Almond pastry under slices of poached fruit.");
    answer["posts"].as_array_mut().unwrap().push(second);
    paste(&scene, &answer);
    let week = drafts(&scene.laptop);
    let first = running(&scene);
    assert_eq!(json!([first.len(), first[0]["post"], week.len()]), json!([1, week[0]["post"], 3]));
    assert_eq!(lines(&first[0]), json!([HOOK, "First the dough", "Then the knot"]));
    let closing = json!({ "line": "Come and try one", "detail": "", "photo": brief["photos"][3][1] });
    assert_eq!(first[0]["script"]["closing"], closing);
    assert_eq!(list(&holds(&scene))[0], "rendering");
    let persona = &week[0]["persona"];
    let review = json!({ "persona": persona, "posts": [week[0]["post"], week[1]["post"]] });
    assert!(scene.laptop.call("export_review", review).unwrap_err().message.contains("Reel"));
    let done = schedule(&scene.laptop, &week[..2]);
    assert_eq!(json!([done["scheduled"], done["left"][0]["post"]]), json!([[week[1]["post"]], week[0]["post"]]));

    paste(&scene, &answer);
    plan(&scene.laptop);
    assert_eq!(Value::from_iter(running(&scene).iter().map(|render| render["id"].clone())), json!([first[0]["id"]]));
    answer["posts"][0]["slides"][0]["headline"] = json!("Dough comes first");
    paste(&scene, &answer);
    let later = running(&scene);
    assert_eq!(json!([later.len(), lines(&later[0])[1]]), json!([1, "Dough comes first"]));
    scene.ask("discard_planned_drafts", json!({ "posts": [week[0]["post"]] }));
    assert_eq!(running(&scene), [] as [Value; 0]);
}

#[test]
fn the_planner_knows_of_a_reel_that_another_process_has_yet_to_finish() {
    let device = testkit::Device::new();
    let clock = std::sync::Arc::new(testkit::HandClock::real());
    let app = Inside::start(device.folder(), &Ground::default(), &clock).unwrap();
    set_up(&app, &["instagram"]);
    let _gate = Gate::close(&app);
    let post = describe_three_photos(&app, "The first plum cakes are out.")["post"].take();
    for seed in 0..4 {
        ada::import(&app, "IMG.png", &picture::png(400, 600, seed)).unwrap();
    }
    app.end();

    let wants_reel = || asks_for(&ada::ask(&device, "get_week_brief", json!({})), "one post a week");
    assert!(!wants_reel(), "the week has its Reel");
    ada::ask(&device, "cancel_reel", json!({ "post": post }));
    assert!(wants_reel());
}

#[test]
fn a_reel_goes_on_when_an_account_is_added_during_its_render() {
    let scene = bakery(&["instagram"]);
    let _gate = Gate::close(&scene.laptop);
    paste(&scene, &answer(&brief(&scene, next_week())));
    let draft = drafts(&scene.laptop).remove(0);
    let first = running(&scene).remove(0);
    let added = ada::add_manual(&scene.laptop, "x", "bakery");
    give_to_persona(&scene, [draft["accounts"][0].clone(), added.clone()].into_iter());
    scene.ask("add_account_to_drafts", json!({ "account": added, "posts": [draft["post"]] }));
    // the first render was for a draft without the account, so its video would be discarded
    let later = running(&scene);
    assert_eq!(json!([later.len(), later[0]["post"], later[0]["script"]]), json!([1, draft["post"], first["script"]]));
    assert_ne!(later[0]["id"], first["id"]);
}

#[test]
fn an_answer_leaves_a_drafts_own_choice_alone() {
    let scene = bakery(&[]);
    scene.ground.programs.none.store(true, Ordering::SeqCst);
    let server = ServiceServer::start(Service::Zernio);
    server.state().channels = vec![Network::YouTube];
    ada::make_vault(&scene.laptop);
    crate::services::allow(&scene.laptop, &server);
    let youtube = scene.ask("connect_service", server.connection(&[Network::YouTube]))[0]["account"].take();
    give_to_persona(&scene, [youtube].into_iter());
    let brief = brief(&scene, next_week());
    let first = reel(&brief, 0, QUESTION, "Knotted by hand each morning");
    let second = reel(&brief, 1, "Almond pastry, and then the fruit.", "Almond pastry under slices of poached fruit.");
    paste(&scene, &json!([first, second]));
    let week = drafts(&scene.laptop);
    let mut post = stored(&scene.laptop, &week[1]);
    post["draft"]["targets"][0]["variant"] = post["draft"]["base"].clone();
    post["draft"]["targets"][0]["variant"]["options"] = json!({ "youtube": { "made_for_kids": "yes" } });
    scene.ask("edit_draft", json!({ "post": week[1]["post"], "read": post["version"], "draft": post["draft"] }));
    let choice = |draft: &Value| {
        stored(&scene.laptop, draft)["draft"]["targets"][0]["variant"]["options"]["youtube"]["made_for_kids"].take()
    };

    answer_question(&scene, "youtube", "made_for_kids", "no");
    assert_eq!([choice(&week[0]), choice(&week[1])], ["no", "yes"]);
    answer_question(&scene, "youtube", "made_for_kids", "yes");
    assert_eq!(choice(&week[0]), "yes", "an earlier answer can be changed");
}

#[test]
#[ignore = "full suite"]
fn a_connected_model_plans_a_reel_and_a_cancelled_one_leaves_its_carousel() {
    let scene = bakery(&["instagram"]);
    let _gate = Gate::close(&scene.laptop);
    scene.choose("relayed");
    let answer = answer(&brief(&scene, next_week()));
    scene.model.will_say(&[&answer.to_string()]);
    plan(&scene.laptop);
    let week = drafts(&scene.laptop);
    assert_eq!(running(&scene)[0]["post"], week[0]["post"]);
    scene.ask("cancel_reel", json!({ "post": week[0]["post"] }));
    paste(&scene, &answer);
    assert_eq!(json!([running(&scene), holds(&scene), drafts(&scene.laptop)]), json!([[], [], week]));
    assert_eq!(list(&stored(&scene.laptop, &week[0])["draft"]["base"]["parts"][0]["images"]).len(), 4);
}

#[test]
fn without_a_model_a_described_group_is_the_weeks_reel() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["instagram"]);
    let _gate = Gate::close(&scene.laptop);
    let described = describe_three_photos(&scene.laptop, "The first plum cakes are out. They are still warm.");
    let render = running(&scene).remove(0);
    assert_eq!(
        json!([render["post"], lines(&render)]),
        json!([described["post"], ["The first plum cakes are out.", "They are still warm.", ""]])
    );
    add_photos(&scene, 0..4);
    assert!(!asks_for(&scene.ask("get_week_brief", json!({})), "one post a week"), "the week has its Reel");
    assert!(asks_for(&brief(&scene, next_week() + 7.days()), "one post a week"));
}

#[test]
fn accounts_that_take_only_videos_get_a_reel_for_each_post() {
    let scene = bakery(&["youtube"]);
    let _gate = Gate::close(&scene.laptop);
    let brief = brief(&scene, next_week());
    assert!(asks_for(&brief, "every post"));
    let first = reel(&brief, 0, QUESTION, "Knotted by hand each morning");
    let second = reel(&brief, 1, "Almond pastry, and then the fruit.", "Almond pastry under slices of poached fruit.");
    paste(&scene, &json!([first, second]));
    assert_eq!(running(&scene).len(), 2);
}

#[test]
fn without_ffmpeg_the_plan_makes_the_carousel_and_says_so_once() {
    let scene = bakery(&["instagram", "youtube"]);
    scene.ground.programs.none.store(true, Ordering::SeqCst);
    let mut answer = answer(&brief(&scene, next_week()));
    paste(&scene, &answer);
    let week = drafts(&scene.laptop);
    let hint = |scene: &Scene| scene.ask("get_week_reels", json!({}))["lacks_ffmpeg"].take();
    assert_eq!(json!([hint(&scene), week[0]["networks"], holds(&scene)]), json!([week[0]["post"], ["instagram"], []]));
    assert_eq!(list(&stored(&scene.laptop, &week[0])["draft"]["base"]["parts"][0]["images"]).len(), 4);
    scene.ask("dismiss_ffmpeg_hint", json!({}));
    let scene = scene.restarted();
    answer["posts"][0]["card"]["headline"] = json!("Another hook");
    assert_eq!(list(&paste(&scene, &answer)["added"]).len(), 1);
    assert_eq!(hint(&scene), Value::Null);
}

#[test]
#[ignore = "full suite"]
fn a_late_render_leaves_an_edited_or_kept_draft_alone() {
    for is_edited in [true, false] {
        let scene = bakery(&["instagram", "youtube"]);
        let gate = Gate::close(&scene.laptop);
        paste(&scene, &answer(&brief(&scene, next_week())));
        let draft = drafts(&scene.laptop).remove(0);
        if is_edited {
            edit(&scene.laptop, &draft, "Swipe to see the knot.");
        } else {
            scene.ask("keep_planned_draft", json!({ "post": draft["post"], "kept": true }));
        }
        let touched = stored(&scene.laptop, &draft);
        gate.open();
        assert_eq!(rendered(&scene)["is"], "post_changed", "{is_edited}");
        assert_eq!(stored(&scene.laptop, &draft), touched);
    }
}

#[test]
#[ignore = "full suite"]
fn a_warning_about_a_line_outlasts_the_render_and_its_fix_makes_the_reel_again() {
    let scene = bakery(&["instagram", "youtube"]);
    let mut post =
        reel(&brief(&scene, next_week()), 0, "Dense, moist and full of seeds.", "Our seeded rye costs £5.20");
    post["slides"][0]["headline"] = json!("Seeded rye for £6.20");
    paste(&scene, &json!([post]));
    let video = rendered(&scene)["video"].take();
    let warning = scene.ask("list_plan_warnings", json!({}))["drafts"][0]["warnings"][0].take();
    assert_eq!(json!([warning["words"], warning["fix"], holds(&scene)]), json!(["£6.20", "£5.20", ["warning"]]));

    let post = drafts(&scene.laptop)[0]["post"].take();
    scene.ask("fix_plan_warning", json!({ "post": post, "words": "£6.20", "fix": "£5.20" }));
    let fixed = scene.ask("get_reel", json!({ "post": post }));
    assert_eq!(lines(&fixed)[1], "Seeded rye for £5.20");
    let draft = drafts(&scene.laptop).remove(0);
    assert!(draft["image"]["media"] != video && draft["image"]["media"] == fixed["made"]["video"]);
    assert_eq!(json!([draft["edited"], list(&draft["networks"]).len(), holds(&scene)]), json!([false, 2, []]));
}

#[test]
#[ignore = "full suite"]
fn an_answer_is_remembered_and_a_later_account_is_offered_the_reel() {
    let scene = bakery(&["instagram"]);
    answer_question(&scene, "youtube", "made_for_kids", "no");
    let answer = answer(&brief(&scene, next_week()));
    paste(&scene, &answer);
    let video = rendered(&scene)["video"].take();
    let scene = scene.restarted();
    let server = ServiceServer::start(Service::Zernio);
    server.state().channels = vec![Network::YouTube];
    ada::make_vault(&scene.laptop);
    crate::services::allow(&scene.laptop, &server);
    let youtube = scene.ask("connect_service", server.connection(&[Network::YouTube]))[0]["account"].take();
    let draft = drafts(&scene.laptop).remove(0);
    give_to_persona(&scene, [draft["accounts"][0].clone(), youtube.clone()].into_iter());

    let offer = scene.ask("list_unplanned_accounts", json!({}))[0].take();
    assert_eq!(json!([offer["account"], offer["posts"]]), json!([youtube, [draft["post"]]]));
    scene.ask("add_account_to_drafts", json!({ "account": youtube, "posts": offer["posts"] }));
    let part = stored(&scene.laptop, &draft)["draft"]["targets"][1]["variant"]["parts"][0].take();
    assert!(
        part["text"].as_str().unwrap().starts_with(&format!("{QUESTION}\n")) && part["images"][0]["media"] == video,
        "{part}"
    );
    assert_eq!(
        json!([scene.ask("get_week_reels", json!({}))["questions"][0]["answer"], holds(&scene)]),
        json!(["no", []])
    );
}

#[test]
#[ignore = "full suite"]
fn a_scheduled_reel_with_a_changed_slide_is_made_again_and_keeps_its_closing_card() {
    let scene = bakery(&["instagram"]);
    let laptop = &scene.laptop;
    let mut answer = answer(&brief(&scene, next_week()));
    paste(&scene, &answer);
    assert_eq!(rendered(&scene)["is"], "done");
    let before = drafts(laptop).remove(0);
    let reel = || scene.ask("get_reel", json!({ "post": before["post"] }));
    let closing = reel()["script"]["closing"].take();
    assert_eq!(list(&schedule(laptop, std::slice::from_ref(&before))["scheduled"]).len(), 1);

    post_changes::wish(laptop, &before, json!({ "words": "the second slide should mention butter" }));
    let post = &mut answer["posts"][0];
    post["slides"][0]["headline"] = json!("First the buttery dough");
    post_changes::answer(laptop, json!({ "text": post["text"], "slides": post["slides"] }));
    post_changes::accept(laptop);
    assert_eq!(stored(laptop, &before)["status"], "draft");
    assert_eq!(rendered(&scene)["is"], "done");
    let after = reel();
    assert_eq!(lines(&after), json!([HOOK, "First the buttery dough", "Then the knot"]));
    assert_eq!(after["script"]["closing"], closing);
    assert_eq!(drafts(laptop)[0]["image"]["media"], after["made"]["video"]);
}
