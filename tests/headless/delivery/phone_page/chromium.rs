//! Chromium at a phone's size, on a private address. Unlike loopback, that is no secure context, just as on a real phone.

use std::io::Write;
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use serde_json::{Value, json};
use testkit::process::Process;
use testkit::window::{Axe, Window, key};
use testkit::{Device, film, picture, suite, until};

use super::upload::library;
use super::{add_persona, bakery, schedule, text};
use crate::ada::{self, ask};
use crate::assistant::shots::{photo_on_card, plan_with_shots};
use crate::computer::Computer;

/// It exists only in the test's own network namespace.
const ADDRESS: &str = "192.168.77.2";
const INSIDE: &str = "SENDOFF_TEST_OWN_NETWORK";
const PHOTOS: usize = 20;
const CLIP_MEGABYTES: u32 = 200;
const MORE_MEMORY_MAX_MB: u64 = 50;

/// Runs the current test once more in a namespace that has only loopback and [`ADDRESS`]. True in that second run.
fn is_in_own_network() -> bool {
    if std::env::var_os(INSIDE).is_some() {
        return true;
    }
    let works = |way: &&[&str]| Command::new("unshare").args(*way).arg("true").status().is_ok_and(|it| it.success());
    let ways: [&[&str]; 2] = [&["--net"], &["--net", "--map-root-user"]];
    let Some(way) = ways.into_iter().find(works) else {
        suite::skip("this system allows no network namespace");
        return false;
    };
    let set_up =
        format!(r#"PATH="$PATH:/usr/sbin"; ip link set lo up && ip address add {ADDRESS}/24 dev lo && exec "$0" "$@""#);
    let mut again = Command::new("unshare");
    again.args(way).args(["sh", "-c", &set_up]).arg(std::env::current_exe().unwrap()).env(INSIDE, "1");
    again.args([std::thread::current().name().unwrap(), "--exact", "--include-ignored", "--nocapture"]);
    let output = again.output().unwrap();
    let said = String::from_utf8_lossy(&output.stdout);
    println!("{said}{}", String::from_utf8_lossy(&output.stderr));
    assert!(output.status.success() && said.contains("1 passed"));
    false
}

fn phone_at(page: &Value) -> Option<Window> {
    assert_eq!(page["address"]["ip"], ADDRESS);
    let browser = Window::chromium_reaching(ADDRESS)?;
    let screen = json!({ "width": 375, "height": 812, "deviceScaleFactor": 2, "mobile": true });
    browser.devtools("Emulation.setDeviceMetricsOverride", &screen);
    browser.visit(&text(&page["url"]));
    browser.find("//h1");
    assert_eq!(browser.script("return [isSecureContext, 'clipboard' in navigator]", &[]), json!([false, false]));
    Some(browser)
}

/// Checks the page's width, and its accessibility in both themes. `SENDOFF_SHOTS` names a folder for pictures of it.
fn inspect(browser: &Window, name: &str) {
    assert_eq!(browser.script("return document.documentElement.scrollWidth", &[]), 375, "{name}");
    let axe = Axe::installed();
    for theme in ["dark", "light"] {
        let features = json!({ "features": [{ "name": "prefers-color-scheme", "value": theme }] });
        browser.devtools("Emulation.setEmulatedMedia", &features);
        if let Some(folder) = std::env::var_os("SENDOFF_SHOTS") {
            std::fs::write(Path::new(&folder).join(format!("{name}-{theme}.png")), browser.picture()).unwrap();
        }
        assert_eq!(axe.as_ref().map(|axe| axe.violations(browser)).unwrap_or_default(), [""; 0], "{name}, {theme}");
    }
}

fn tap(browser: &Window, words: &str) {
    browser.find(&format!("//button[normalize-space(.) = '{words}']")).click();
}

fn is_listening(page: &Value) -> bool {
    TcpStream::connect(text(&page["url"]).split('/').nth(2).unwrap()).is_ok()
}

#[test]
#[ignore = "full suite"]
fn a_phone_saves_a_carousel_copies_its_text_and_marks_it_as_posted_once() {
    if !is_in_own_network() {
        return;
    }
    let (laptop, account) = bakery();
    let caption = "Waffles\n\nFrom 8 o'clock,  <b>while</b> they last. #harbourbakery";
    let waffles = schedule(&laptop, &account, caption, &[1, 2, 3], 60);
    laptop.clock.sleep_through(Duration::from_secs(120));
    ada::until_status(&laptop, &waffles.post, "your_turn");
    let page = ask(&laptop, "open_phone_page", json!({}));
    let Some(browser) = phone_at(&page) else { return };
    until("the pictures are shown", Duration::from_secs(30), || {
        let widths = browser.script("return Array.from(document.images, image => image.naturalWidth)", &[]);
        (widths == json!([400, 400, 400])).then_some(())
    });
    inspect(&browser, "phone-post");

    tap(&browser, "Save all 3");
    for (number, id) in (1..).zip(&waffles.pictures) {
        let saved = std::fs::read(browser.saved_file(&format!("2027-03-01 Mon Waffles {number}.jpg"))).unwrap();
        assert_eq!(domain::id::MediaId::of(&saved).to_string(), *id);
    }
    tap(&browser, "Copy text");
    browser.see("Copied");
    browser.script("document.body.appendChild(document.createElement('textarea')).focus()", &[]);
    browser.press(&[key::CONTROL, "v"]);
    let pasted = "const field = document.querySelector('textarea'); field.remove(); return field.value";
    assert_eq!(browser.script(pasted, &[]), caption);

    tap(&browser, "Mark as posted");
    browser.find("//p[contains(@class, 'done')]");
    let job = &ada::until_status(&laptop, &waffles.post, "published")["jobs"][0];
    assert_eq!(ada::steps(&laptop, job), ["schedule_post", "hand_over", "decide"]);
    let url = text(&page["url"]);
    let (without_key, whole_key) = url.split_once('#').unwrap();
    let half_key: String = whole_key.chars().take(20).collect();
    for incomplete in [without_key.to_owned(), format!("{without_key}#{half_key}")] {
        browser.visit("about:blank");
        browser.visit(&incomplete);
        browser.see("This link is incomplete");
    }
    // a URL with a fragment isn't loaded again while it is shown
    browser.visit("about:blank");
    browser.visit(&text(&page["url"]));
    browser.find("//h1[. = 'Posted']");
    inspect(&browser, "phone-posted");

    assert!(is_listening(&page));
    laptop.clock.sleep_through(Duration::from_secs(15 * 60));
    assert_eq!(ask(&laptop, "get_phone_page", json!({ "page": page["page"] }))["state"], "expired");
    assert!(!is_listening(&page));
}

#[test]
#[ignore = "full suite"]
fn a_phone_takes_and_retakes_a_shot_for_its_post() {
    if !is_in_own_network() {
        return;
    }
    let laptop = Computer::new();
    let week = plan_with_shots(&laptop);
    let Some(browser) = phone_at(&ask(&laptop, "open_phone_upload", json!({ "shots": true }))) else { return };
    inspect(&browser, "phone-shots");
    let mut photos = Vec::new();
    for seed in [1, 2] {
        let path = laptop.folder.path().join(format!("image-{seed}.jpg"));
        std::fs::write(&path, picture::jpeg(900, 1_200, seed)).unwrap();
        browser.choose_files(".shot .camera input", &[path.as_path()]);
        browser.see(&format!("Sent: {seed} / {seed}"));
        browser.see("It’s on its post.");
        browser.see("Retake");
        photos.push(photo_on_card(&laptop, &week[0]));
    }
    assert!(photos.iter().all(Value::is_string) && photos[0] != photos[1], "{photos:?}");
    inspect(&browser, "phone-shot-taken");
}

/// Photos of 12 megapixels, and a real clip whose media data goes on for [`CLIP_MEGABYTES`].
fn camera_roll(folder: &Path) -> Vec<PathBuf> {
    let mut scene = picture::scene(4032, 3024, 1);
    let mut files = Vec::new();
    for number in 0..PHOTOS {
        let path = folder.join(format!("IMG_{number:04}.jpg"));
        // a white band that grows makes each another photo
        let band = &mut **scene.as_mut_rgb8().unwrap();
        band[..number * 100_000].fill(255);
        std::fs::write(&path, picture::camera_jpeg(&scene, Some(&format!("2026:05:03 {number:02}:00:00")))).unwrap();
        files.push(path);
    }
    let path = folder.join("oven.mp4");
    let mut clip = std::fs::File::create(&path).unwrap();
    let size = CLIP_MEGABYTES * 1_000_000 + 8;
    clip.write_all(&[film::BREAD, &size.to_be_bytes(), b"mdat"].concat()).unwrap();
    let mut megabyte = vec![0; 1_000_000];
    fastrand::Rng::with_seed(1).fill(&mut megabyte);
    (0..CLIP_MEGABYTES).for_each(|_| clip.write_all(&megabyte).unwrap());
    files.push(path);
    files
}

#[test]
#[ignore = "full suite"]
fn twenty_photos_and_a_clip_of_200_mb_arrive_in_under_50_mb_more_memory() {
    if !is_in_own_network() {
        return;
    }
    let device = Device::new();
    let persona = add_persona(&device, "Harbour Bakery", &[]);
    let files = camera_roll(device.folder());
    let sendoff = Process::start(device.command(&["call", "open_phone_upload"]));
    let page = until("Sendoff prints the page", Duration::from_secs(60), || {
        sendoff.said().lines().find_map(|line| serde_json::from_str::<Value>(line).ok())
    });
    let Some(browser) = phone_at(&page) else { return };
    inspect(&browser, "phone-upload");

    // a small photo and clip page in the code, which is 15 MB in a development build
    let small = [("small.jpg", &picture::jpeg(800, 600, 1)[..]), ("small.mov", film::TURNED)].map(|(name, bytes)| {
        let path = device.folder().join(name);
        std::fs::write(&path, bytes).unwrap();
        path
    });
    browser.choose_files("#files", &small.each_ref().map(PathBuf::as_path));
    browser.see("Sent: 2 / 2");
    sendoff.reset_peak_memory();
    let before = sendoff.memory_kb();
    browser.choose_files("#files", &files.iter().map(PathBuf::as_path).collect::<Vec<_>>());
    browser.see_within("Sent: 23 / 23", Duration::from_secs(240));
    let more_mb = (sendoff.peak_memory_kb() - before) * 1024 / 1_000_000;
    println!("{PHOTOS} photos and a clip of {CLIP_MEGABYTES} MB took {more_mb} MB more memory");
    inspect(&browser, "phone-uploaded");

    assert!(sendoff.end().success());
    assert!(!is_listening(&page));
    let library = library(&device, &persona);
    assert_eq!(library.len(), small.len() + files.len());
    let clip = library.iter().find(|line| line["name"] == "oven.mp4").unwrap();
    let stored = ask(&device, "read_video", json!({ "media": clip["media"], "offset": 0 }));
    assert!(stored["bytes"].as_u64().unwrap() > u64::from(CLIP_MEGABYTES) * 1_000_000);
    assert!(more_mb < MORE_MEMORY_MAX_MB);
}
