//! Reels: their scripts, and what happens to a post while one is made and afterwards. `media::video_reels` looks at the videos.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;

use super::*;
use crate::ffmpeg_gate::Gate;

fn photos<const N: usize>(app: &impl Program) -> [Value; N] {
    std::array::from_fn(|index| photo(app, &format!("Loaf number {index}"), index as u8 * 20))
}

fn show(app: &impl Program, post: &Value, files: &[Value]) {
    let images = Vec::from_iter(files.iter().map(|file| json!({ "media": file, "alt": "Bread" })));
    edit(app, post, |draft| draft["base"]["parts"][0]["images"] = json!(images));
}

fn slide(template: &str, headline: &str, text: &str, photo: &Value) -> Value {
    json!({ "template": format!("carousel_{template}"), "fields": { "headline": headline, "text": text }, "photo": photo })
}

/// As short as a Reel gets.
fn script(photos: &[Value; 3], hook: &str) -> Value {
    json!({ "scenes": [{ "media": photos[0], "line": hook }, { "media": photos[1] }, { "media": photos[2] }] })
}

fn reel(app: &impl Program, post: &Value) -> Value {
    ask(app, "get_reel", json!({ "post": post }))
}

fn hook(app: &impl Program, post: &Value) -> Value {
    reel(app, post)["made"]["script"]["scenes"][0]["line"].take()
}

fn until_ended(app: &impl Program) -> Value {
    testkit::until("the render ends", ada::LONG, || {
        let state = ask(app, "list_reel_renders", json!({}))[0]["state"].clone();
        (!state.is_null() && state["is"] != "rendering").then_some(state)
    })
}

/// A cancelled render is listed as ended at once, but keeps its lock file until its task has ended.
fn until_idle(folder: &Path) {
    testkit::until("no render is claimed", ada::LONG, || {
        let mut names = std::fs::read_dir(folder.join("profile")).unwrap().map(|entry| entry.unwrap().file_name());
        names.all(|name| !name.to_string_lossy().starts_with("reel-")).then_some(())
    });
}

fn files_in(folder: &Path) -> BTreeSet<PathBuf> {
    let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| if path.is_dir() { files_in(&path) } else { BTreeSet::from([path]) }).collect()
}

/// A draft for X with three photos.
fn post_with_photos(app: &impl Program) -> (Value, [Value; 3]) {
    let post = write(app, &Value::Null, &["Rye is back."], &accounts(app, ["x"]));
    let photos = photos(app);
    show(app, &post, &photos);
    (post, photos)
}

fn words(app: &impl Program, file: &Value) -> Value {
    ask(app, "get_file_texts", json!({ "media": [file] }))[file.as_str().unwrap()]["text"].take()
}

fn is_refused(app: &impl Program, command: &str, request: Value, words: &str) {
    let refusal = app.call(command, request).unwrap_err();
    assert!(refusal.message.contains(words), "{command}: {}", refusal.message);
}

#[test]
fn slides_become_short_lines_and_what_has_no_room_is_named() {
    let (_folder, _, _, app) = ada::start();
    let [a, b, c] = photos(&app);
    let none = Value::Null;
    let slides = [
        slide("first", "How we bake our rye in three days", "It is slower than you think.", &a),
        slide(
            "middle",
            "Day one",
            "We feed the starter at 5 a.m. sharp. It then rests in the cellar until the next morning.",
            &none,
        ),
        slide("middle", "The dough rests overnight", "Cold makes it sour.", &b),
        slide("middle", "", "“Never rush it,” says Ada. “It knows.”", &none),
        slide("middle", "Shape", "", &c),
        slide("middle", "Bake", "", &none),
        slide("middle", "Wait", "Cut it tomorrow.", &none),
        slide("last", "Try a loaf", "From six", &none),
    ];
    let made = ask(&app, "render_card", json!({ "slides": slides }));
    let view = ask(&app, "get_reel", json!({ "media": column(&made["images"], "/media") }));
    let scenes = &view["script"]["scenes"];
    let lines = [
        "How we bake our rye in three days",
        "Day one: We feed the starter at 5 a.m. sharp.",
        "The dough rests overnight. Cold makes it sour.",
        "“Never rush it,” says Ada. “It knows.”",
        "Shape",
        "Bake",
    ];
    assert_eq!(column(scenes, "/line"), lines);
    let rest = "It then rests in the cellar until the next morning.";
    assert_eq!(view["left_out"], json!(["It is slower than you think.", rest, "Wait. Cut it tomorrow."]));
    assert_eq!(view["script"]["closing"], json!({ "line": "Try a loaf", "detail": "From six", "photo": null }));
    assert!(column(scenes, "/media").windows(2).all(|pair| pair[0] != pair[1]), "{scenes}");
}

#[test]
fn photos_take_the_captions_opening_and_a_script_that_cannot_work_is_refused_at_once() {
    let (folder, _, _, app) = ada::start();
    let [x, other_x] = ["harbour", "zenith"].map(|handle| ada::add_manual(&app, "x", handle));
    let persona = add_persona(&app, "Harbour", &json!([x]));
    let other = add_persona(&app, "Zenith", &json!([other_x]));
    let [a, b, c, theirs] = photos(&app);
    show(&app, &write(&app, &other, &["Lift"], &[other_x]), std::slice::from_ref(&theirs));
    let post = write(&app, &persona, &["Rye is back! Come early. #bread"], &[x]);
    show(&app, &post, &[a.clone(), b.clone()]);
    is_refused(&app, "make_reel", json!({ "post": post }), "at least three");
    show(&app, &post, &[a.clone(), b.clone(), c.clone()]);
    assert_eq!(column(&reel(&app, &post)["script"]["scenes"], "/line"), ["Rye is back!", "Come early.", ""]);

    let captions = BASE64.encode("1\n00:00:01,000 --> 00:00:02,000\nRye\n");
    let captions = ask(&app, "import_attachment", json!({ "name": "a.srt", "data": captions }))["media"]["id"].take();
    let mut good = script(&[a.clone(), b, c], "Rye");
    good["closing"] = json!({});
    for (pointer, value, words) in [
        ("/scenes/1/media", Value::Null, "needs a photo"),
        ("/scenes/1/media", theirs.clone(), "isn’t on this computer"),
        ("/closing", json!({ "photo": theirs }), "isn’t on this computer"),
        ("/closing", json!({ "photo": captions }), "closing card needs a photo"),
        ("/scenes/1/media", captions, "isn’t a photo or a video"),
        ("/scenes/0/line", json!("rye ".repeat(40)), "too long"),
        ("/scenes/2", json!({ "media": a, "start_ms": 900, "end_ms": 100 }), "end_ms"),
        ("/scenes", json!(vec![&good["scenes"][0]; 7]), "too many"),
    ] {
        let mut script = good.clone();
        *script.pointer_mut(pointer).unwrap() = value;
        is_refused(&app, "make_reel", json!({ "post": post, "script": script, "background": true }), words);
    }
    let with_sound = json!({ "scenes": good["scenes"], "sound": { "file": a } });
    is_refused(&app, "make_reel", json!({ "script": with_sound }), "no sound");
    is_refused(&app, "remove_reel", json!({ "post": post }), "no Reel");
    assert_eq!(ask(&app, "list_reel_renders", json!({})), json!([]));

    let before = stored(&app, &post);
    let files = files_in(&folder.path().join("profile/media"));
    let gate = Gate::close(&app);
    ask(&app, "make_reel", json!({ "post": post, "background": true }));
    assert_eq!(ask(&app, "list_reel_renders", json!({ "for_persona": other })), json!([]));
    ask(&app, "cancel_reel", json!({ "post": post }));
    gate.open();
    until_idle(folder.path());
    assert_eq!((until_ended(&app), stored(&app, &post)), (json!({ "is": "cancelled" }), before));
    let cancelled = ask(&app, "list_reel_renders", json!({}));
    assert_eq!(cancelled[0]["script"]["scenes"], json!([]));
    assert_eq!(files_in(&folder.path().join("profile/media")), files);
    ada::schedule(&app, post.as_str().unwrap(), 3_600).unwrap();
    is_refused(&app, "make_reel", json!({ "post": post }), "Only a draft");
}

#[test]
#[ignore = "full suite"]
fn the_last_wish_survives_a_quit_reaches_the_client_and_has_a_way_back() {
    let (folder, _, clock, app) = ada::start();
    let [instagram, x] = accounts(&app, ["instagram", "x"]);
    let persona = add_persona(&app, "Harbour", &json!([instagram, x]));
    let photos = photos::<3>(&app);
    let post = write(&app, &persona, &["Rye is back."], &[instagram.clone(), x.clone()]);
    let slides = Vec::from_iter(photos.iter().map(|photo| slide("middle", "Rye", "", photo)));
    ask(&app, "render_card", json!({ "slides": slides, "post": post }));
    let gate = Gate::close(&app);
    ask(&app, "make_reel", json!({ "post": post, "background": true }));
    ask(&app, "make_reel", json!({ "post": post, "script": script(&photos, "Rye <b>&"), "background": true }));
    let refusal = ada::schedule(&app, post.as_str().unwrap(), 3_600).unwrap_err();
    assert!(refusal.message.contains("still being made"), "{}", refusal.message);
    let review = json!({ "persona": persona, "posts": [post] });
    is_refused(&app, "export_review", review.clone(), "still being made");
    edit(&app, &post, |draft| draft["title"] = json!("Typed meanwhile"));
    let carousel = stored(&app, &post)["draft"].take();
    app.end();
    gate.open();

    let app = Inside::start(folder.path(), &Ground::default(), &clock).unwrap();
    let done = until_ended(&app);
    let video = &done["video"];
    let alt = "Rye <b>&";
    for account in [&instagram, &x] {
        assert_eq!(images(&app, &post, account), [json!({ "media": video, "alt": alt })], "{done}");
    }
    let draft = stored(&app, &post)["draft"].take();
    let scene_ends = reel(&app, &post)["made"]["scene_ends_ms"].take();
    assert_eq!(scene_ends.as_array().unwrap().len(), 3, "the name alone makes no closing card");
    assert_eq!(reel(&app, &post)["made"]["is_silent"], true);
    assert_eq!(draft["base"]["options"], json!({ "instagram": { "cover_ms": 1_000 } }));
    assert_eq!(library(&app).iter().filter(|name| name.starts_with("Rye <b>&")).count(), 1, "the cover isn't listed");

    // its subtitles are another matter
    let spoken = json!([{ "start_ms": 0, "end_ms": 900, "text": "Hello" }]);
    assert_eq!(ask(&app, "save_subtitles", json!({ "media": video, "sentences": spoken }))["sentences"], spoken);
    assert_eq!(words(&app, video), "Rye <b>&\nHello");

    let sent = ask(&app, "export_review", review);
    let page = std::fs::read_to_string(sent["path"].as_str().unwrap()).unwrap();
    assert_eq!((page.matches("src=\"data:video/mp4;base64,").count(), &sent["warnings"]), (1, &json!([])));

    let other = write(&app, &persona, &["Rye again."], std::slice::from_ref(&x));
    show(&app, &other, std::slice::from_ref(video));
    is_refused(&app, "remove_reel", json!({ "post": other }), "didn’t replace pictures in this post");
    show(&app, &other, &[]);

    let last = reel(&app, &post)["script"].take();
    let removed = ask(&app, "remove_reel", json!({ "post": post }));
    assert_eq!(stored(&app, &post)["draft"], carousel);
    let proposed = reel(&app, &post);
    assert_eq!((&proposed["script"], &proposed["made"]), (&last, &Value::Null));
    undo_all(&app, &removed);
    assert_eq!(stored(&app, &post)["draft"], draft);

    // its photos are kept for as long as its video is
    ask(&app, "delete_media", json!({ "media": photos }));
    clock.set_by(SignedDuration::from_hours(31 * 24));
    ask(&app, "set_retention", json!({ "retention": { "posts_days": 30 } }));
    ask(&app, "get_image", json!({ "media": photos[0], "size": "full" }));
}

#[test]
fn typed_lines_survive_a_quit_and_a_failure_until_they_are_dismissed() {
    let (folder, ground, clock, app) = ada::start();
    let (post, photos) = post_with_photos(&app);
    let gate = Gate::close(&app);
    ask(&app, "make_reel", json!({ "script": script(&photos, "For the library"), "background": true }));
    ask(&app, "make_reel", json!({ "post": post, "script": script(&photos, "For the post"), "background": true }));
    app.end();
    gate.fail();

    let failed_lines = |app: &Inside| {
        let renders = ask(app, "list_reel_renders", json!({}));
        let failed = renders.as_array().unwrap().iter().filter(|render| render["state"]["is"] == "failed");
        Vec::from_iter(failed.map(|render| render["script"]["scenes"][0]["line"].clone()))
    };
    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    testkit::until("both renders fail", ada::LONG, || (failed_lines(&app).len() == 2).then_some(()));
    app.end();
    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    assert_eq!(failed_lines(&app), ["For the library", "For the post"]);
    ada::schedule(&app, post.as_str().unwrap(), 3_600).unwrap();
    ask(&app, "cancel_reel", json!({ "post": post }));
    assert_eq!(failed_lines(&app), ["For the library"]);
}

#[test]
fn an_interrupted_reel_holds_its_post_until_it_is_cancelled() {
    let device = testkit::Device::new();
    let clock = std::sync::Arc::new(testkit::HandClock::real());
    let app = Inside::start(device.folder(), &Ground::default(), &clock).unwrap();
    let (post, _) = post_with_photos(&app);
    let _gate = Gate::close(&app);
    ask(&app, "make_reel", json!({ "post": post, "background": true }));
    app.end();

    let schedule = || ada::schedule(&device, post.as_str().unwrap(), 3_600);
    assert!(schedule().unwrap_err().message.contains("still being made"));
    assert_eq!(ask(&device, "list_reel_renders", json!({}))[0]["post"], post);
    ask(&device, "cancel_reel", json!({ "post": post }));
    schedule().unwrap();
}

#[test]
fn an_undo_does_not_schedule_a_post_while_its_reel_is_made() {
    let (_folder, _, _, app) = ada::start();
    let (post, _) = post_with_photos(&app);
    ada::schedule(&app, post.as_str().unwrap(), 3_600).unwrap();
    let moved = ask(&app, "change_posts", json!({ "posts": [post], "change": { "change": "unschedule" } }));
    let _gate = Gate::close(&app);
    ask(&app, "make_reel", json!({ "post": post, "background": true }));
    is_refused(&app, "undo", json!({ "undo": moved["undo"] }), "still being made");
    ask(&app, "cancel_reel", json!({ "post": post }));
    ask(&app, "undo", json!({ "undo": moved["undo"] }));
    assert_eq!(stored(&app, &post)["status"], "scheduled");
}

#[test]
fn a_render_that_waits_for_its_turn_ends_when_it_is_cancelled() {
    let (_folder, _, _, app) = ada::start();
    let (first, photos) = post_with_photos(&app);
    let second = write(&app, &Value::Null, &["Spelt is back."], &[]);
    let gate = Gate::close(&app);
    ask(&app, "make_reel", json!({ "post": first, "background": true }));
    gate.until_reached();
    std::thread::scope(|scope| {
        let request = json!({ "post": second, "script": script(&photos, "Spelt") });
        let waiting = scope.spawn(|| app.call("make_reel", request));
        let ended = testkit::wait::poll(ada::LONG, || {
            ask(&app, "cancel_reel", json!({ "post": second }));
            waiting.is_finished().then_some(())
        });
        ask(&app, "cancel_reel", json!({ "post": first }));
        assert_eq!((ended, waiting.join().unwrap().unwrap_err().code.as_str()), (Some(()), "stopped"));
    });
}

#[test]
#[ignore = "full suite"]
fn a_command_finishes_its_reel_before_its_process_ends() {
    let device = testkit::Device::new();
    let (post, photos) = post_with_photos(&device);
    ask(&device, "make_reel", json!({ "post": post, "script": script(&photos, "Rye"), "background": true }));
    assert_eq!(hook(&device, &post), "Rye");

    // other pictures get a script of their own
    ask(&device, "remove_reel", json!({ "post": post }));
    assert_eq!(reel(&device, &post)["script"]["scenes"][0]["line"], "Rye");
    show(&device, &post, &[photos[2].clone(), photos[1].clone(), photos[0].clone()]);
    assert_eq!(reel(&device, &post)["script"]["scenes"][0]["line"], "Rye is back.");
    ada::schedule(&device, post.as_str().unwrap(), 3_600).unwrap();
}

#[test]
#[ignore = "full suite"]
fn the_video_of_a_post_that_was_deleted_meanwhile_is_not_left_on_disk() {
    let (folder, _, _, app) = ada::start();
    let (post, _) = post_with_photos(&app);
    let files = files_in(&folder.path().join("profile/media"));
    let gate = Gate::close(&app);
    ask(&app, "make_reel", json!({ "post": post, "background": true }));
    ask(&app, "delete_post", json!({ "post": post }));
    gate.open();
    assert_eq!(until_ended(&app)["is"], "cancelled");
    assert_eq!(files_in(&folder.path().join("profile/media")), files);
}

#[test]
#[ignore = "full suite"]
fn a_wish_that_outlasts_its_failed_render_is_not_rendered_again() {
    let device = testkit::Device::new();
    let clock = std::sync::Arc::new(testkit::HandClock::real());
    let app = Inside::start(device.folder(), &Ground::default(), &clock).unwrap();
    let (post, _) = post_with_photos(&app);
    let gate = Gate::close(&app);
    ask(&app, "make_reel", json!({ "post": post, "background": true }));
    // the wishes can't be changed while their lock can't be opened
    let lock = device.profile().join("reels.lock");
    std::fs::remove_file(&lock).unwrap();
    std::fs::create_dir(&lock).unwrap();
    gate.open();
    assert_eq!(until_ended(&app)["is"], "failed");
    std::fs::remove_dir(&lock).unwrap();
    edit(&app, &post, |draft| draft["title"] = json!("Typed afterwards"));
    assert_eq!(until_ended(&device)["is"], "failed");
    assert_eq!((until_ended(&app)["is"].take(), reel(&app, &post)["made"].take()), (json!("failed"), Value::Null));
}

#[test]
#[ignore = "full suite"]
fn a_video_whose_words_cannot_be_stored_stays_out_of_the_library() {
    let (folder, ground, clock, app) = ada::start();
    let photos = photos(&app);
    let before = library(&app);
    app.end();
    let refuse = "CREATE TRIGGER no_words BEFORE INSERT ON document WHEN NEW.type = 'subtitles' \
                  BEGIN SELECT RAISE(ABORT, 'full'); END";
    change_database(folder.path(), refuse);
    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    app.call("make_reel", json!({ "script": script(&photos, "Rye") })).unwrap_err();
    assert_eq!((until_ended(&app)["is"].take(), library(&app)), (json!("failed"), before));
}

#[test]
#[ignore = "full suite"]
fn a_render_stops_once_its_post_has_lost_its_pictures() {
    let (_folder, _, _, app) = ada::start();
    let (post, _) = post_with_photos(&app);
    let gate = Gate::close(&app);
    ask(&app, "make_reel", json!({ "post": post, "background": true }));
    show(&app, &post, &[]);
    ada::schedule(&app, post.as_str().unwrap(), 3_600).unwrap();
    gate.open();
    assert_eq!(until_ended(&app)["is"], "cancelled");
}

#[test]
#[ignore = "full suite"]
fn a_late_video_leaves_other_pictures_alone_and_retention_takes_all_of_it() {
    let (_folder, _, clock, app) = ada::start();
    let (post, photos) = post_with_photos(&app);
    let gate = Gate::close(&app);
    ask(&app, "make_reel", json!({ "post": post, "background": true }));
    show(&app, &post, &[photos.as_slice(), &[super::photo(&app, "A bun", 77)]].concat());
    let edited = stored(&app, &post);
    gate.open();
    let ended = until_ended(&app);
    assert_eq!((&ended["is"], stored(&app, &post)), (&json!("post_changed"), edited));

    show(&app, &post, &[]);
    let video = &ended["video"];
    let cover = ask(&app, "get_reel", json!({ "media": [video] }))["made"]["cover"].take();
    ask(&app, "delete_media", json!({ "media": [video, photos[0]] }));
    clock.set_by(SignedDuration::from_hours(31 * 24));
    // the video goes first, and then what it was made of
    for _ in 0..2 {
        ask(&app, "set_retention", json!({ "retention": { "posts_days": 30 } }));
    }
    assert_eq!(ask(&app, "get_reel", json!({ "media": [video] }))["made"], Value::Null);
    for file in [&cover, &photos[0]] {
        app.call("get_image", json!({ "media": file, "size": "full" })).unwrap_err();
    }
}

#[test]
#[ignore = "full suite"]
fn another_look_redraws_a_reel_unless_the_client_rejected_it() {
    let (_folder, _, _, app) = ada::start();
    let x = accounts(&app, ["x"]);
    let persona = add_persona(&app, "Harbour", &json!(x));
    let post = write(&app, &persona, &["Rye is back."], &x);
    let photos = photos::<3>(&app);
    show(&app, &post, &photos);
    ask(&app, "make_reel", json!({ "post": post, "script": script(&photos, "Rye") }));
    let first = reel(&app, &post)["made"].take();
    let redraw = |look: &str| {
        ask(&app, "save_look", json!({ "persona": persona, "look": look }));
        ask(&app, "redraw_cards", json!({ "persona": persona }))
    };
    let redrawn = redraw("poster");
    let second = reel(&app, &post)["made"].take();
    assert_eq!((&second["look"], &second["replaced"]), (&json!("poster"), &first["replaced"]));
    assert_eq!(ask(&app, "list_cards_to_redraw", json!({ "persona": persona }))["posts"], json!([]));
    undo_all(&app, &redrawn);
    assert_eq!(reel(&app, &post)["made"], first);

    let sent = ask(&app, "export_review", json!({ "persona": persona, "posts": [post] }));
    ask(&app, "import_review", json!({ "review": sent["review"], "changes_requested": [1] }));
    assert_eq!(redraw("clean")["skipped"], json!([post]));
    ask(&app, "make_reel", json!({ "post": post, "script": script(&photos, "Spelt") }));
    assert_eq!(hook(&app, &post), "Spelt");
    assert_eq!(reel(&app, &post)["made"]["replaced"], first["replaced"]);
}

#[test]
#[ignore = "full suite"]
fn an_approver_is_asked_about_a_reels_lines_and_a_teammate_changes_them() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let x = accounts(&ada, ["x"]);
    let persona = add_persona(&ada, "Harbour", &json!(x));
    let only_if = json!([{ "mentions": ["money back"] }]);
    let id = "00000000-0000-0000-0000-000000000000";
    let step = json!({ "id": id, "name": "Legal", "people": [ada.team()["me"]], "only_if": only_if });
    // Ada writes the post, and is also its approver
    let chain = json!({ "name": "Claims", "covers": {}, "own_work": true, "time_counts": false, "steps": [step] });
    ada.ask("save_chain", json!({ "chain": null, "read": 0, "text": chain }));
    let post = write(&ada, &persona, &["Rye is back."], &x);
    let sound = json!({ "for_persona": persona, "name": "tune.mp4", "data": BASE64.encode(testkit::film::BREAD) });
    let mut first = script(&photos(&ada), "Rye");
    first["sound"] = json!({ "file": ada.ask("import_sound", sound)["media"]["id"] });
    ada.ask("make_reel", json!({ "post": post, "script": first }));
    assert_eq!(reel(&ada, &post)["made"]["is_silent"], false);

    testkit::until("Ben can make it again, with the photos and the sound from the server", ada::LONG, || {
        ada.settles();
        ben.settles();
        let mut script = reel(&ben, &post)["script"].take();
        script["scenes"][0]["line"] = json!("Money back");
        match ben.call("make_reel", json!({ "post": post, "script": script })) {
            Err(failure) if failure.code == "unreachable" || failure.code == "not_found" => None,
            result => Some(result.unwrap()),
        }
    });
    ada::schedule(&ben, post.as_str().unwrap(), 3_600).unwrap();
    ben.settles();
    ada.settles();
    assert_eq!(hook(&ada, &post), "Money back");
    assert_eq!(ada.ask("get_to_approve", json!({}))["count"], 1);
}

#[test]
#[ignore = "full suite"]
fn two_offline_computers_lose_neither_reel_and_a_backup_keeps_the_way_back() {
    let Some(mut server) = TeamServer::start() else { return };
    let (mut ada, ben) = bakery(&server);
    let x = accounts(&ada, ["x"]);
    let persona = add_persona(&ada, "Harbour", &json!(x));
    let post = write(&ada, &persona, &["Rye is back."], &x);
    let photos = photos::<3>(&ada);
    show(&ada, &post, &photos);
    for photo in &photos {
        testkit::until("Ben has the photo", ada::LONG, || {
            ada.settles();
            ben.settles();
            ben.call("get_image", json!({ "media": photo, "size": "full" })).ok()
        });
    }
    server.stop();
    for (laptop, line) in [(&ada, "Rye"), (&ben, "Spelt")] {
        laptop.ask("make_reel", json!({ "post": post, "script": script(&photos, line) }));
    }
    server.begin();
    for laptop in [&ada, &ben, &ada] {
        laptop.settles();
    }
    let shown = images(&ada, &post, &x[0]);
    assert_eq!((shown.len(), &shown), (1, &images(&ben, &post, &x[0])));
    assert!(!stored(&ada, &post)["merge"].is_null(), "the other Reel is offered");
    let line = hook(&ben, &post);
    assert_eq!(words(&ada, &shown[0]["media"]), line);

    let backup = ada.backup();
    ada.restore(&backup);
    assert_eq!(hook(&ada, &post), line);
    ada.ask("remove_reel", json!({ "post": post }));
    assert_eq!(Vec::from_iter(images(&ada, &post, &x[0]).iter().map(|image| image["media"].clone())), photos);
}

#[test]
#[ignore = "full suite"]
fn a_reel_stays_editable_when_its_post_moves_to_an_organisation() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, _ben) = bakery(&server);
    let organisation = ada.team()["organisation"].take();
    ada.ask("open_team", json!({ "organisation": null }));
    let post = write(&ada, &Value::Null, &["Rye is back."], &[]);
    let photos = photos::<3>(&ada);
    let video =
        ada.ask("make_reel", json!({ "post": post, "script": script(&photos, "Rye") }))["state"]["video"].take();
    ada.ask("bring_to_team", json!({ "organisation": organisation, "posts": [post], "keep": false }));
    ada.ask("open_team", json!({ "organisation": organisation }));
    assert_eq!(words(&ada, &video), "Rye");
    assert_eq!(ada.ask("get_reel", json!({ "media": [video] }))["script"]["scenes"][2]["media"], photos[2]);
    assert_eq!(library(&ada), ["0.jpg", "20.jpg", "40.jpg", "Rye.mp4"]);
}

#[test]
#[ignore = "full suite"]
fn a_reel_keeps_its_slides_marks_and_goes_back_to_cards_in_the_current_look() {
    let (_folder, _, _, app) = ada::start();
    let [x] = accounts(&app, ["x"]);
    let persona = add_persona(&app, "Harbour", &json!([x]));
    let photos = photos::<3>(&app);
    let post = write(&app, &persona, &["Rye is back."], &[x]);
    let mut slides = Vec::from_iter(photos.iter().map(|photo| slide("middle", "Rye", "", photo)));
    let mark = json!({ "photo": photos[1], "left": 10, "top": 10, "right": 50, "bottom": 60 });
    slides[1]["subject"] = mark.clone();
    ask(&app, "render_card", json!({ "slides": slides, "post": post }));
    ask(&app, "make_reel", json!({ "post": post }));
    assert_eq!(reel(&app, &post)["made"]["script"]["subjects"], json!([mark]));

    ask(&app, "save_look", json!({ "persona": persona, "look": "poster" }));
    ask(&app, "remove_reel", json!({ "post": post }));
    assert_eq!(ask(&app, "list_cards_to_redraw", json!({ "persona": persona }))["posts"], json!([]));
}
