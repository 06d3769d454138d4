//! Links, languages and media as the real servers get them.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use testkit::people::unique;
use testkit::{BlueskyPerson, Mastodon, Pds, picture};

use crate::ada;
use crate::computer::Computer;
use crate::servers_or_skip;

struct Scene {
    laptop: Computer,
    person: BlueskyPerson,
    bluesky: String,
    social: String,
    mark: String,
}

impl Scene {
    fn new(pds: &Pds, mastodon: &Mastodon) -> Self {
        let laptop = Computer::new();
        ada::set_up(&laptop, &mastodon.url);
        let person = BlueskyPerson::new(pds, "ada");
        let bluesky = ada::connect_bluesky(&laptop, &person);
        let social = ada::connect_in_browser(&laptop, ada::mastodon_request(&mastodon.url, None), "ada", "").unwrap();
        Self { laptop, person, bluesky, social, mark: format!("{}{}", std::process::id(), unique()) }
    }

    fn import(&self, name: &str, file: &[u8]) -> Value {
        self.laptop.call("import_image", json!({ "name": name, "data": STANDARD.encode(file) })).unwrap()
    }

    fn with_media(&self, media: &[Value]) -> Value {
        let mut base = ada::content(&[&self.mark]);
        base["parts"][0]["images"] =
            media.iter().map(|media| json!({ "media": media["id"], "alt": "A loaf" })).collect();
        base
    }

    /// Publishes to Bluesky and to `others`, and answers with the record on Bluesky.
    fn publish(&self, base: &Value, others: &[&str]) -> Value {
        let post = ada::write(&self.laptop, base, &[&[self.bluesky.as_str()], others].concat());
        self.laptop.call("publish_now", json!({ "post": post, "read": 1 })).unwrap();
        ada::until_status(&self.laptop, &post, "published");
        self.person.posts().pop().unwrap()["value"].take()
    }
}

#[test]
fn a_post_goes_out_with_its_links_and_its_language() {
    let (pds, mastodon) = servers_or_skip!();
    let ada = Scene::new(pds, mastodon);
    let link = "https://bäckerei.example.org/brötchen";
    let text = format!("{} Heute gibt es wieder frisches Brot aus dem Ofen:{link}—kommt vorbei!", ada.mark);
    assert_eq!(ada.laptop.call("detect_language", json!({ "text": text })).unwrap()["language"], "de");
    let mut base = ada::content(&[&text]);
    let record = ada.publish(&base, &[&ada.social]);
    assert_eq!((&record["text"], &record["langs"]), (&json!(text.replace("https://", "")), &json!(["de"])));
    assert_eq!(record["facets"][0]["features"][0]["uri"], link);
    assert_eq!(mastodon.statuses_with(&ada.mark).pop().unwrap()["language"], "de");

    // what the writer chose wins, and a text that tells nothing gets no language
    base["parts"][0]["text"] = json!(format!("{text} Moien!"));
    base["language"] = json!("lb");
    assert_eq!(ada.publish(&base, &[&ada.social])["langs"], json!(["lb"]));
    assert_eq!(mastodon.statuses_with(&ada.mark).pop().unwrap()["language"], "lb");
    assert_eq!(ada.publish(&ada::content(&["🥖"]), &[])["langs"], Value::Null);
    ada.laptop.end();
}

#[test]
#[ignore = "full suite"]
fn bluesky_gets_ten_images_as_a_gallery_and_a_gif_as_a_video() {
    let (pds, mastodon) = servers_or_skip!();
    let ada = Scene::new(pds, mastodon);
    let refusal = |base: &Value| {
        let post = ada::write(&ada.laptop, base, &[&ada.bluesky]);
        ada.laptop.call("publish_now", json!({ "post": post, "read": 1 })).unwrap_err().message
    };
    let loaves: Vec<Value> = (0..11).map(|seed| ada.import("loaf.png", &picture::png(60, 40, seed))).collect();
    assert_eq!(ada.publish(&ada.with_media(&loaves[..4]), &[])["embed"]["$type"], "app.bsky.embed.images");
    let gallery = ada.publish(&ada.with_media(&loaves[..10]), &[])["embed"].take();
    assert_eq!((&gallery["$type"], gallery["items"].as_array().unwrap().len()), (&json!("app.bsky.embed.gallery"), 10));
    assert_eq!(gallery["items"][9]["$type"], "app.bsky.embed.gallery#image");
    assert!(refusal(&ada.with_media(&loaves)).contains("10"));

    let gif = ada.import("moving.gif", include_bytes!("inputs/moving.gif"));
    let said = refusal(&ada.with_media(std::slice::from_ref(&gif)));
    assert!(said.contains("GIF as a still image"), "{said}");
    let video = ada.laptop.call("encode_video", json!({ "media": gif["id"], "room": {} })).unwrap()["media"].take();
    assert_eq!((&video["name"], &video["width"]), (&json!("moving.mp4"), &json!(120)));
    assert!(video["video"]["duration_ms"].as_u64().unwrap() > 100, "{video}");
    assert_eq!(ada.publish(&ada.with_media(&[video]), &[])["embed"]["$type"], "app.bsky.embed.video");
    ada.laptop.end();
}

#[test]
#[ignore = "full suite"]
fn a_transparent_photo_is_stored_whole_and_scaled_only_for_bluesky() {
    let (pds, mastodon) = servers_or_skip!();
    let ada = Scene::new(pds, mastodon);
    let photo = ada.import("cutout.png", &picture::cutout(1_800, 1_200));
    assert_eq!((&photo["kind"], &photo["width"], &photo["height"]), (&json!("png"), &json!(1_800), &json!(1_200)));
    assert!(photo["bytes"].as_u64().unwrap() > 2_000_000);
    let sent = ada.publish(&ada.with_media(std::slice::from_ref(&photo)), &[&ada.social])["embed"]["images"][0].take();
    assert_eq!(sent["image"]["mimeType"], "image/png");
    assert!(sent["image"]["size"].as_u64().unwrap() <= 2_000_000 && sent["aspectRatio"]["width"] != 1_800, "{sent}");
    let status = mastodon.statuses_with(&ada.mark).remove(0);
    assert_eq!(photo["bytes"], mastodon.attachment(&status).len(), "Mastodon gets the stored file");
    ada.laptop.end();
}

#[test]
fn a_post_that_gotosocial_would_refuse_is_not_accepted() {
    let (_, mastodon) = servers_or_skip!();
    let scene = crate::delivery::duplicates::Scene::new(mastodon);
    let account = scene.connect_gotosocial();
    let text = format!("{} https://example.org/{}", "a".repeat(399), "b".repeat(153));
    let post = ada::write(&scene.laptop, &ada::content(&[&text]), &[&account]);
    let said = ada::schedule(&scene.laptop, &post, 3_600).unwrap_err().message;
    assert!(said.contains("73 characters over"), "{said}");
    scene.laptop.end();
}
