//! Posts from phone photos, and watched folders.

use std::fs;
use std::path::Path;
use std::sync::atomic::Ordering;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use image::{DynamicImage, GenericImage as _, Rgba};
use serde_json::{Value, json};
use testkit::picture::{camera_jpeg, scene as motif};
use testkit::{TeamServer, until};

use super::Scene;
use super::pasting::chat_reply;
use super::week_plan::{drafts, list, next_week, set_up, stored};
use crate::ada::{self, Program, ask};
use crate::computer::Computer;
use crate::personas::add_persona;
use crate::teams::bakery;

const HEIC: &[u8] = include_bytes!("../../../crates/lib/imaging/src/heif/samples/grid-turned.heic");

fn photo(seed: u64, time: &str) -> Vec<u8> {
    camera_jpeg(&motif(400, 300, seed), Some(&format!("2026:05:03 {time}:00")))
}

fn put(folder: &Path, name: &str, bytes: &[u8]) {
    fs::create_dir_all(folder.join(name).parent().unwrap()).unwrap();
    fs::write(folder.join(name), bytes).unwrap();
}

fn upload(program: &impl Program, files: &[(&str, Vec<u8>)]) -> (Vec<Value>, Value) {
    let read = |(name, bytes): &(&str, Vec<u8>)| {
        let request = json!({ "name": name, "data": BASE64.encode(bytes), "modified": "2026-06-20T12:00:00Z" });
        ask(program, "read_photo", request)
    };
    let read: Vec<Value> = files.iter().map(read).collect();
    let added = ask(program, "add_photos", json!({ "read": read }));
    (read, added)
}

fn groups(program: &impl Program) -> Value {
    ask(program, "list_photo_groups", json!({}))
}

fn undo(scene: &Scene, reply: &Value) {
    for undo in list(&reply["undo"]) {
        scene.ask("undo", json!({ "undo": undo }));
    }
}

#[test]
fn photos_are_grouped_and_sorted_and_one_line_makes_a_draft() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["x"]);
    let (loaf, morning) = (motif(400, 300, 1), Some("2026:05:03 07:01:00"));
    let files = [
        ("IMG_1.JPG", photo(1, "07:00")),
        ("IMG_2.JPG", camera_jpeg(&loaf.crop_imm(4, 3, 390, 292).blur(0.6), morning)),
        ("IMG_3.JPG", camera_jpeg(&motif(400, 300, 2).blur(3.0), morning)),
        ("IMG-20260509-WA0001.jpg", camera_jpeg(&loaf.brighten(2), None)),
        ("IMG_4.JPG", photo(3, "15:00")),
    ];
    let (ids, added) = upload(&scene.laptop, &files);
    assert_eq!(json!([added["added"], upload(&scene.laptop, &files).1["known"]]), json!([5, 5]));
    let scene = scene.restarted();
    let before = groups(&scene.laptop);
    let group = &before[1];
    assert_eq!(
        json!([list(&before).len(), group["taken"], group["photos"]]),
        json!([2, "2026-05-03T07:00:00", [ids[0]]])
    );
    assert_eq!(group["aside"], json!([[ids[1], "similar"], [ids[2], "blurred"], [ids[3], "similar"]]));
    let file = scene.ask("get_image", json!({ "media": ids[0], "size": "full" }));
    let has_exif = |bytes: &[u8]| bytes.windows(6).any(|bytes| bytes == b"Exif\0\0");
    assert!(has_exif(&files[0].1) && !has_exif(&BASE64.decode(file["data"].as_str().unwrap()).unwrap()));

    let moved = scene.ask("move_photo", json!({ "group": group["group"], "photo": ids[1], "to": "kept" }));
    assert_eq!(scene.fault("describe_photos", json!({ "group": group["group"], "line": " " })), "rejected");
    let request = json!({ "group": group["group"], "line": "the first plum cakes are out of the oven" });
    let described = scene.ask("describe_photos", request.clone());
    assert_eq!(scene.ask("describe_photos", request)["post"], described["post"], "a repeat adds nothing");
    let (week, text) = (drafts(&scene.laptop), "The first plum cakes are out of the oven.");
    let part = stored(&scene.laptop, &week[0])["draft"]["base"]["parts"][0].take();
    assert_eq!(json!([week.len(), part["text"]]), json!([1, text]));
    let cover = part["images"][0]["media"].clone();
    assert_eq!(part["images"], json!([{ "media": cover, "alt": text }, { "media": ids[0], "alt": text }]));
    let slide = scene.ask("find_cards", json!({ "media": [cover] }))[0]["card"]["text"]["slides"][0].take();
    assert_eq!(json!([slide["photo"], slide["fields"]]), json!([ids[1], { "headline": text }]));
    assert_eq!(scene.ask("get_media", json!({ "media": ids[2] }))["media"]["alt"], "");
    assert_eq!(list(&groups(&scene.laptop)).len(), 1);
    let day = week[0]["when"]["local"].as_str().unwrap().get(..10);
    let brief = scene.ask("get_week_brief", json!({ "persona": persona, "from": day }));
    assert!(brief["text"].as_str().unwrap().contains(text), "{brief}");

    undo(&scene, &described);
    undo(&scene, &moved);
    assert_eq!(json!([groups(&scene.laptop), drafts(&scene.laptop)]), json!([before, []]));
    let split = scene.ask("move_photo", json!({ "group": group["group"], "photo": ids[2], "to": "new_group" }));
    assert_eq!(groups(&scene.laptop)[1]["photos"], json!([ids[2]]));
    undo(&scene, &split);
    undo(&scene, &added);
    let library = scene.ask("list_media", json!({}));
    assert_eq!(json!([groups(&scene.laptop), library["total"]]), json!([[], 1]));
    assert!(library.to_string().contains(cover.as_str().unwrap()), "only the card that was drawn stays: {library}");
}

#[test]
fn a_writer_keeps_a_described_photo_in_the_look_and_a_long_sentence_leaves_it_bare() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let describe = |seed: u64, time: &str, line: &str| {
        let id = upload(&scene.laptop, &[("a.jpg", photo(seed, time))]).0.remove(0);
        scene.ask("describe_photos", json!({ "group": groups(&scene.laptop)[0]["group"], "line": line }));
        id
    };
    let images =
        |at: usize| stored(&scene.laptop, &drafts(&scene.laptop)[at])["draft"]["base"]["parts"][0]["images"].take();
    let cake = describe(1, "07:00", "plum cake is back at last #plums");
    let tidied = "Plum cake is back.";
    let post =
        json!({ "slot": drafts(&scene.laptop)[0]["when"]["local"], "text": tidied, "support": ["Plum cake is back"] });
    scene.ask("import_week_plan", json!({ "text": json!([post]).to_string() }));
    let shown = images(0);
    let slide = scene.ask("find_cards", json!({ "media": [shown[0]["media"]] }))[0]["card"]["text"]["slides"][0].take();
    assert_eq!(json!([list(&shown).len(), slide["photo"], slide["fields"]["headline"]]), json!([1, cake, tidied]));

    let loaf = describe(2, "15:00", &"a very long story about one loaf ".repeat(5));
    assert_eq!(images(1)[0]["media"], loaf);
}

#[test]
fn a_lookalike_waits_for_its_own_line_and_an_edit_replaces_its_original() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["x"]);
    // only a short stroke, like one digit, tells them apart
    let menu = |week: u32| {
        let mut picture = motif(400, 300, 1);
        (0..6).for_each(|x| picture.put_pixel(40 * week + x, 100, Rgba([0, 0, 0, 255])));
        camera_jpeg(&picture, None)
    };
    upload(&scene.laptop, &[("menu.jpg", menu(1))]);
    scene.ask("describe_photos", json!({ "group": groups(&scene.laptop)[0]["group"], "line": "This week’s menu" }));
    let added = upload(&scene.laptop, &[("second.jpg", menu(2)), ("third.jpg", menu(3))]).1;
    assert_eq!(json!([added["added"], added["aside"], list(&groups(&scene.laptop)).len()]), json!([2, [], 2]));

    for (seed, original, edit) in [(2, "IMG_1234.JPG", "IMG_E1234.JPG"), (3, "PXL_5678.jpg", "PXL_5678-muokattu.jpg")] {
        let time = format!("2026:07:0{seed} 10:00:00");
        let picture = motif(400, 300, seed);
        upload(&scene.laptop, &[(original, camera_jpeg(&picture, Some(&time)))]);
        let (ids, added) = upload(&scene.laptop, &[(edit, camera_jpeg(&picture.blur(3.0), Some(&time)))]);
        assert_eq!(groups(&scene.laptop)[0]["photos"], json!(ids));
        assert_eq!([&added["aside"][0]["name"], &added["aside"][0]["reason"]], [original, "original"]);
    }
}

#[test]
fn a_photo_without_a_capture_time_is_dated_by_its_name_or_its_file() {
    let scene = Scene::bare();
    scene.persona("bakery", &[]);
    scene.ask("change_settings", json!({ "settings": { "zone": "UTC" } }));
    let cases = [
        ("WhatsApp Image 2026-05-01 at 9.11.12 PM (2).jpeg", "2026-05-01T21:11:12"),
        ("IMG-20260502-WA0007.jpg", "2026-05-02T12:00:00"),
        ("signal-2026-05-03-101112_002.jpeg", "2026-05-03T10:11:12"),
        ("photo_12_2026-05-04_10-11-12.jpg", "2026-05-04T10:11:12"),
        ("IMG20260505101112.jpg", "2026-05-05T10:11:12"),
        ("received_51230101.jpeg", "2026-06-20T12:00:00"),
    ];
    for ((name, taken), seed) in cases.into_iter().zip(0..) {
        upload(&scene.laptop, &[(name, camera_jpeg(&motif(60, 40, seed), Some("0000:00:00 00:00:00")))]);
        let group = groups(&scene.laptop)[0].take();
        assert_eq!(json!([group["taken"], group["estimated"]]), json!([taken, true]), "{name}");
    }
    // only the first directory's `DateTime`, as on a Nokia
    let mut file = camera_jpeg(&motif(60, 40, 9), Some("2026:07:01 08:00:00"));
    file[22..34].copy_from_slice(b"\x01\x32\0\x02\0\0\0\x14\0\0\0\x2c");
    upload(&scene.laptop, &[("a.jpg", file)]);
    assert_eq!(groups(&scene.laptop)[0]["taken"], "2026-07-01T08:00:00");
}

#[test]
fn any_name_size_and_damaged_metadata_is_taken() {
    let (scene, mut random) = (Scene::bare(), fastrand::Rng::with_seed(88));
    let pieces = ["2026", "05", "31", "20260503", "999999", "127", "-", " ", " PM", "٣", "é", "_"];
    for _ in 0..60 {
        let image = DynamicImage::new_rgb8(random.u32(1..20), random.u32(1..20));
        let mut file = camera_jpeg(&image, Some("2026:05:03 07:00:00"));
        file[random.usize(12..76)] = random.u8(..);
        let name: String = (0..random.usize(..12)).map(|_| pieces[random.usize(..pieces.len())]).collect();
        scene.ask("read_photo", json!({ "name": name, "data": BASE64.encode(file) }));
    }
}

#[test]
fn a_vision_models_line_reaches_the_brief_and_is_credited() {
    let scene = Scene::new();
    let persona = set_up(&scene.laptop, &["x"]);
    upload(&scene.laptop, &[("a.jpg", photo(1, "07:00"))]);
    let (group, line) = (groups(&scene.laptop)[0]["group"].take(), "Two loaves on a board.");
    scene.model.will_say(&[line]);
    scene.ask("suggest_photo_line", json!({ "group": group }));
    assert_eq!(groups(&scene.laptop)[0]["suggestion"], line);
    let brief = scene.ask("get_week_brief", json!({ "persona": persona, "from": next_week() }));
    assert!(brief["text"].as_str().unwrap().contains(line), "{brief}");
    scene.ask("describe_photos", json!({ "group": group, "line": line }));
    assert_eq!(drafts(&scene.laptop)[0]["model"], "tiny");
}

#[test]
fn a_chat_gets_the_photo_and_its_line_is_taken() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["x"]);
    upload(&scene.laptop, &[("a.jpg", photo(1, "07:00"))]);
    let group = groups(&scene.laptop)[0]["group"].take();
    let request = scene.ask("get_chat_request", json!({ "command": { "suggest_photo_line": { "group": group } } }));
    assert!(request["image"].as_str().unwrap().starts_with("data:image/"));
    let answered = |line| json!({ "group": group, "answer": chat_reply(&request, &[line]) });
    assert_eq!(scene.fault("suggest_photo_line", answered("Two loaves from evil.com.")), "failed_checks");
    scene.ask("suggest_photo_line", answered("Two loaves on a board."));
    assert_eq!(groups(&scene.laptop)[0]["suggestion"], "Two loaves on a board.");
}

#[test]
fn a_watched_folder_waits_for_whole_files_and_adds_each_once() {
    let (scene, cloud) = (Scene::bare(), tempfile::tempdir().unwrap());
    let (persona, folder) = (scene.persona("bakery", &[]), cloud.path().join("Photos"));
    scene.ground.programs.none.store(true, Ordering::SeqCst);
    let (whole, late, other) = (photo(1, "07:00"), photo(2, "07:20"), photo(3, "07:00"));
    put(&folder, "2026/IMG_1.JPG", &whole);
    put(&folder, "2026/IMG_1.MOV", b"a Live Photo's clip");
    put(&folder, "half.jpg", &late[..late.len() / 2]);
    put(&folder, "empty.jpg", b"");
    put(&folder, "reserved.heic", &[HEIC, &[0; 5_000]].concat());
    let unfinished = [".a.HEIC.icloud", "b.jpg.nextcloud", ".c.jpg.~1f2e", "~syncthing~d.jpg.tmp"];
    for name in unfinished.into_iter().chain(["._IMG_1.JPG", ".stversions/e.jpg", "@eaDir/f.jpg", "IMG_1.AAE"]) {
        put(&folder, name, &other);
    }
    (0..20).for_each(|number| put(&folder, &format!("{number}.HEIC"), HEIC));
    scene.ask("watch_photo_folder", json!({ "folder": folder }));
    let check = |scene: &Scene| {
        let found = scene.ask("check_photo_folder", json!({ "persona": persona }));
        let problems =
            list(&found["problems"]).iter().map(|one| (one["error"]["file"].as_str().unwrap(), one["files"].clone()));
        json!([found["added"], found["waiting"], Value::from_iter(problems)])
    };
    assert_eq!(check(&scene), json!([1, 7, { "heic": 20 }]));
    assert_eq!(scene.ask("get_photo_folder", json!({ "persona": persona }))["skipped"], json!(["IMG_1.MOV"]));

    let newest_change = |scene: &Scene| scene.ask("list_changes", json!({}))["undo"][0]["undo"].as_u64();
    let users_own = newest_change(&scene);
    put(&folder, "half.jpg", &late);
    let scene = scene.restarted();
    until("the finished photo joins its group", Duration::from_secs(60), || {
        scene.clock.sleep_through(Duration::from_secs(30));
        (list(&groups(&scene.laptop)[0]["photos"]).len() == 2).then_some(())
    });
    assert!(newest_change(&scene) <= users_own, "Undo doesn't list what the folder added");
    scene.ask("discard_photo_group", json!({ "group": groups(&scene.laptop)[0]["group"] }));
    fs::rename(folder.join("half.jpg"), folder.join("2026/half.jpg")).unwrap();
    scene.clock.sleep_through(Duration::from_secs(600));
    let stalled = json!([0, 5, { "damaged": 1, "heic": 20 }]);
    assert_eq!(check(&scene), stalled, "discarded photos don't return, and a stalled one is reported");
    assert_eq!(scene.ask("list_media", json!({}))["total"], 0);
    assert_eq!(fs::read(folder.join("2026/IMG_1.JPG")).unwrap(), whole);

    let gym = add_persona(&scene.laptop, "Gym", &json!([]));
    for wrong in [cloud.path(), &folder.join("2026"), &cloud.path().join("none")] {
        assert_eq!(scene.fault("watch_photo_folder", json!({ "persona": gym, "folder": wrong })), "bad_request");
    }
    let error = || scene.ask("get_photo_folder", json!({ "persona": persona }))["error"].take();
    fs::rename(&folder, cloud.path().join("unplugged")).unwrap();
    assert_eq!(scene.fault("check_photo_folder", json!({ "persona": persona })), error()["code"]);
    fs::rename(cloud.path().join("unplugged"), &folder).unwrap();
    assert_eq!(json!([check(&scene)[0], error()]), json!([0, null]));
}

#[test]
#[ignore = "full suite"]
fn one_member_adds_photos_and_another_describes_them() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    set_up(&ada, &["linkedin"]);
    upload(&ada, &[("a.jpg", photo(1, "07:00"))]);
    [&ada, &ben].into_iter().for_each(|laptop| laptop.settles());
    upload(&ada, &[("b.jpg", photo(2, "07:10"))]);
    upload(&ben, &[("c.jpg", photo(3, "07:20"))]);
    [&ada, &ben, &ada].into_iter().for_each(|laptop| laptop.settles());
    assert_eq!((list(&groups(&ada)[0]["photos"]).len(), groups(&ada)), (3, groups(&ben)));
    ask(&ben, "describe_photos", json!({ "group": groups(&ben)[0]["group"], "line": "Plum cake is back!" }));
    [&ben, &ada].into_iter().for_each(|laptop| laptop.settles());
    assert_eq!(json!([groups(&ada), drafts(&ada)[0]["text"]]), json!([[], "Plum cake is back!"]));
}

#[test]
#[ignore = "full suite"]
fn the_same_photos_and_calendar_from_two_computers_exist_once() {
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    set_up(&ada, &["linkedin"]);
    ada.ask("change_member", json!({ "person": ben.team()["me"], "role": "administrator", "personas": "all" }));
    [&ada, &ben].into_iter().for_each(|laptop| laptop.settles());
    server.stop();
    let files = [("a.jpg", photo(1, "07:00")), ("b.jpg", photo(2, "07:10")), ("c.jpg", photo(3, "07:20"))];
    upload(&ada, &files[..2]);
    upload(&ben, &files);
    let file =
        "BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:Quiz\nDTSTART:20260101\nRRULE:FREQ=WEEKLY\nEND:VEVENT\nEND:VCALENDAR";
    for (laptop, name) in [(&ada, "events.ics"), (&ben, "events (1).ics")] {
        ask(laptop, "import_calendar", json!({ "name": name, "data": BASE64.encode(file) }));
    }
    server.begin();
    [&ada, &ben, &ada].into_iter().for_each(|laptop| laptop.settles());
    for laptop in [&ada, &ben] {
        let shown = groups(laptop);
        let calendars = ask(laptop, "get_dates", json!({}))["calendars"].take();
        assert_eq!([list(&shown).len(), list(&shown[0]["photos"]).len(), list(&calendars).len()], [1, 3, 1]);
        assert_eq!(laptop.team()["attention"], json!([]));
    }
}

#[test]
fn a_pale_sharp_photo_is_kept_and_a_blurred_one_has_a_way_back_after_its_group_is_described() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["x"]);
    let shade = |x: u32, y: u32| if (x as f32 - 600.0).hypot(y as f32 - 440.0) < 260.0 { 226 } else { 244 };
    // larger than its preview, as a camera's photo is: at that size, compression itself would blur so faint an edge
    let plate = DynamicImage::from(image::RgbImage::from_fn(1280, 960, |x, y| image::Rgb([shade(x, y); 3])));
    let taken = Some("2026:05:03 07:00:00");
    let files = [("a.jpg", camera_jpeg(&plate, taken)), ("b.jpg", camera_jpeg(&motif(400, 300, 2).blur(3.0), taken))];
    let (ids, _) = upload(&scene.laptop, &files);
    let group = groups(&scene.laptop)[0].take();
    assert_eq!(group["photos"], json!([ids[0]]));

    scene.ask("describe_photos", json!({ "group": group["group"], "line": "Our new plates" }));
    let described = || scene.ask("list_photo_groups", json!({ "described": true }));
    assert_eq!(described()[0]["aside"], json!([[ids[1], "blurred"]]));
    scene.ask("move_photo", json!({ "group": group["group"], "photo": ids[1], "to": "kept" }));
    assert_eq!(described(), json!([]));
}

#[test]
fn a_published_photo_is_not_offered_until_it_has_rested() {
    let laptop = Computer::at("2026-05-04T08:00:00Z");
    let x = ada::add_manual(&laptop, "x", "bakery");
    let persona = add_persona(&laptop, "Bakery", &json!([x]));
    let files = [("a.jpg", photo(1, "07:00")), ("b.jpg", photo(2, "07:01")), ("c.jpg", photo(3, "15:00"))];
    let (ids, _) = upload(&laptop, &files);
    let offered = || {
        let all = ask(&laptop, "list_photo_groups", json!({ "persona": persona }));
        Value::from_iter(list(&all).iter().map(|group| list(&group["photos"]).len()))
    };
    assert_eq!(offered(), json!([1, 2]));

    let mut content = ada::content(&["Rye is back"]);
    content["parts"][0]["images"] = json!([{ "media": ids[0], "alt": "Rye" }, { "media": ids[2], "alt": "Oats" }]);
    let post = ada::write(&laptop, &content, &[x.as_str().unwrap()]);
    ada::schedule(&laptop, &post, 120).unwrap();
    laptop.clock.sleep_through(Duration::from_secs(130));
    let decision = json!({ "decision": "it_is_there", "url": "" });
    ask(&laptop, "decide_job", json!({ "job": ada::jobs(&laptop, &post)[0]["id"], "decision": decision }));
    assert_eq!(json!([offered(), groups(&laptop)[0]["photos"]]), json!([[1], [ids[1]]]));

    laptop.clock.sleep_through(Duration::from_hours(15 * 24));
    assert_eq!(offered(), json!([1, 2]));
}
