//! Documents, captions and covers: added, shared with a team, exported and imported.

use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde_json::{Value, json};
use testkit::inside::Inside;
use testkit::teams::copy_folder;
use testkit::{Failure, TeamServer, picture, until};

use crate::ada::{self, Program};
use crate::teams::{PATIENCE, bakery};

const PDF: &[u8] = include_bytes!("../../../crates/lib/facts/tests/files/reportlab.pdf");
const LOCKED_PDF: &[u8] = include_bytes!("../../../crates/lib/facts/tests/files/password.pdf");
const VTT: &[u8] = b"WEBVTT\n\n00:00.000 --> 00:01.000\nRye\n";
const SRT: &[u8] = b"1\n00:00:00,000 --> 00:00:01,000\nRye\n\n";

fn start() -> (tempfile::TempDir, Inside) {
    let (folder, _, _, laptop) = ada::start();
    laptop.call("name_person", json!({ "name": "Ada" })).unwrap();
    (folder, laptop)
}

fn linkedin(laptop: &impl Program) -> String {
    let request = json!({ "network": "linkedin", "handle": "Bakery", "url": "", "premium": false });
    laptop.call("add_by_hand", request).unwrap()["account"].as_str().unwrap().to_owned()
}

fn import(laptop: &impl Program, name: &str, bytes: &[u8]) -> Result<Value, Failure> {
    Ok(laptop.call("import_attachment", json!({ "name": name, "data": BASE64.encode(bytes) }))?["media"].take())
}

fn exported(laptop: &impl Program, media: &Value) -> Option<Vec<u8>> {
    std::fs::read(laptop.call("export_attachment", json!({ "media": media })).ok()?["path"].as_str()?).ok()
}

fn with_options(options: Value) -> Value {
    let mut content = ada::content(&["Our menu"]);
    content["options"] = options;
    content
}

#[test]
fn a_bad_file_is_refused_with_its_reason_and_nothing_is_stored() {
    let (_folder, laptop) = start();
    let cases: [(&str, &[u8], &str); 4] = [
        ("menu.pdf", &PDF[..100], "damaged"),
        ("menu.pdf", VTT, "damaged"),
        ("menu.pdf", LOCKED_PDF, "password"),
        ("oven.srt", b"Just a transcript.", "WebVTT"),
    ];
    for (name, bytes, reason) in cases {
        let failure = format!("{:?}", import(&laptop, name, bytes).unwrap_err());
        assert!(failure.contains(reason), "{failure}");
    }
    assert_eq!(laptop.call("list_media", json!({ "filter": {}, "sort": "name" })).unwrap()["total"], 0);
    let unknown = with_options(json!({ "linkedin": { "document": "ab".repeat(32), "document_title": "Menu" } }));
    let refused = ada::schedule(&laptop, &ada::write(&laptop, &unknown, &[&linkedin(&laptop)]), 600).unwrap_err();
    assert!(format!("{refused:?}").contains("media_missing"), "{refused:?}");
    laptop.end();
}

#[test]
fn a_pdf_is_stored_without_its_metadata() {
    let (_folder, laptop) = start();
    let names_its_maker = |pdf: &[u8]| String::from_utf8_lossy(pdf).contains("/Author");
    let media = import(&laptop, "menu.pdf", PDF).unwrap();
    assert!(names_its_maker(PDF) && !names_its_maker(&exported(&laptop, &media["id"]).unwrap()));
    laptop.end();
}

#[test]
#[ignore = "full suite"]
fn a_colleague_gets_the_document_and_the_captions() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    for (name, file) in [("menu.pdf", PDF), ("oven.vtt", VTT)] {
        let media = import(&ada, name, file).unwrap();
        let stored = if file == VTT { SRT.to_vec() } else { exported(&ada, &media["id"]).unwrap() };
        ada.settles();
        assert_eq!(until("the file arrives", PATIENCE, || exported(&ben, &media["id"])), stored);
    }
}

#[test]
#[ignore = "full suite"]
fn a_guest_sees_the_document_that_they_approve() {
    let Some(server) = TeamServer::start() else { return };
    let ((ada, _ben), email) = (bakery(&server), TeamServer::address("Finn"));
    let finn = ada.ask("add_guest", json!({ "email": email, "name": "Finn" }))["person"].take();
    ada.settles();
    let steps = json!([{ "id": "00000000-0000-0000-0000-000000000000", "name": "Client", "people": [finn] }]);
    ada.ask(
        "save_chain",
        json!({ "read": 0, "text": { "name": "Client", "covers": {}, "time_counts": false, "steps": steps } }),
    );
    let document = import(&ada, "<b>menu.pdf", PDF).unwrap()["id"].take();
    let content = with_options(json!({ "linkedin": { "document": document, "document_title": "Winter menu" } }));
    let post = ada::write(&ada, &content, &[&linkedin(&ada)]);
    ada::schedule(&ada, &post, 3_600).unwrap();
    ada::until_status(&ada, &post, "in_review");
    let page = server.guest_says(&email, "approve");
    let link = format!("/media/{}\">&lt;b&gt;menu.pdf</a>", document.as_str().unwrap());
    assert!(page.contains("Winter menu") && page.contains(&link), "{page}");
    ada::until_status(&ada, &post, "scheduled");
}

#[test]
fn the_files_of_options_move_with_an_export() {
    let ((folder, laptop), (other_folder, other)) = (start(), start());
    let document = import(&laptop, "menu.pdf", PDF).unwrap()["id"].take();
    let cover = ada::import(&laptop, "cover.png", &picture::png(64, 36, 1)).unwrap()["id"].take();
    let options =
        json!({ "linkedin": { "document": document, "document_title": "Menu" }, "youtube": { "cover": cover } });
    ada::write(&laptop, &with_options(options), &[&linkedin(&laptop)]);
    assert_eq!(laptop.call("delete_media", json!({ "media": [document] })).unwrap()["used"], 1);

    let export = laptop.call("export_posts", json!({ "filter": {}, "format": "document" })).unwrap();
    let path = Path::new(export["path"].as_str().unwrap());
    let from = path.parent().unwrap();
    copy_folder(from, &other_folder.path().join(from.strip_prefix(folder.path()).unwrap()));
    linkedin(&other);
    let request = json!({ "table": std::fs::read_to_string(path).unwrap(), "accounts": [], "zone": "UTC" });
    assert_eq!(other.call("import_posts", request).unwrap()["posts"], 1);
    let post = other.call("list_posts", json!({ "filter": {}, "limit": 1 })).unwrap()["lines"][0]["post"].take();
    let options = other.call("get_post", json!({ "post": post })).unwrap()["post"]["draft"]["base"]["options"].take();
    assert_eq!(exported(&other, &options["linkedin"]["document"]).unwrap(), exported(&laptop, &document).unwrap());
    assert_eq!(
        other.call("get_image", json!({ "media": options["youtube"]["cover"], "size": "full" })).unwrap()["width"],
        64
    );
    laptop.end();
    other.end();
}

#[test]
fn a_posts_images_become_a_pdf_with_a_page_for_each() {
    let (_folder, laptop) = start();
    let image = |bytes: Vec<u8>| json!({ "media": ada::import(&laptop, "page.png", &bytes).unwrap()["id"], "alt": "" });
    let mut content = with_options(json!({ "linkedin": { "document_from_images": "yes", "document_title": "Menu" } }));
    content["parts"][0]["images"] = [picture::png(600, 400, 1), picture::png(560, 600, 2)].map(image).into();
    let post = ada::write(&laptop, &content, &[&linkedin(&laptop)]);
    ada::schedule(&laptop, &post, 600).unwrap();
    let saved = laptop.call("save_images", json!({ "job": ada::jobs(&laptop, &post)[0]["id"] })).unwrap();
    let pdf = std::fs::read(Path::new(saved["folder"].as_str().unwrap()).join("3.pdf")).unwrap();
    assert_eq!(import(&laptop, "menu.pdf", &pdf).unwrap()["frames"], 2);
    laptop.end();
}
