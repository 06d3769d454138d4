//! From an earlier release's encrypted workspace to a card on Bluesky's real server. With `--installed`, this proves an installation.

use serde_json::json;
use testkit::BlueskyPerson;
use testkit::servers::servers;

use crate::release::{self, Release};

#[test]
fn the_encrypted_workspace_of_0_3_0_publishes_a_card() {
    let Some((pds, _)) = servers() else { return };
    let release = Release::copy(release::VERSION_0_3);
    let passphrase = release.fact("/passphrase");
    release.set_cheap_passphrase("profile", "protect_vault", passphrase);
    let call = |command, request| release.call("profile", Some(passphrase), command, &request);
    assert_eq!(call("get_program", json!({}))["version"], env!("CARGO_PKG_VERSION"));

    let settings = json!({ "private_servers": pds.exceptions(), "plc_directory": pds.plc, "bluesky_server": pds.url });
    call("change_settings", json!({ "settings": settings }));
    let person = BlueskyPerson::new(pds, "potter");
    let password = person.app_password("sendoff");
    let login = json!({ "network": "bluesky", "server": "", "handle": person.handle, "password": password });
    let account = call("connect_with_password", login)["account"].take();

    let base = json!({ "parts": [{ "text": "The kiln is open.", "images": [] }], "content_warning": "", "visibility": "public" });
    let draft =
        json!({ "title": "", "persona": null, "base": base, "targets": [{ "account": account, "variant": null }] });
    let post = call("create_post", json!({ "draft": draft }))["post"].take();
    // the photo is one that 0.3.0 encrypted
    let photo = release.fact("/media/image");
    call("render_card", json!({ "fields": { "headline": "New glazes" }, "photo": photo, "post": post }));
    let stored = || call("get_post", json!({ "post": post }))["post"].take();
    call("publish_now", json!({ "post": post, "read": stored()["version"] }));
    assert_eq!(stored()["status"], "published");

    let [published] = &person.posts()[..] else { panic!("{:?}", person.posts()) };
    let card = &published["value"]["embed"]["images"][0];
    assert_eq!((&published["value"]["text"], &card["alt"]), (&json!("The kiln is open."), &json!("New glazes")));
    let file = image::load_from_memory(&person.blob(card["image"]["ref"]["$link"].as_str().unwrap())).unwrap();
    assert!(file.width() >= 1_080 && card["aspectRatio"]["width"] == file.width(), "{card}");
    crate::profile::assert_no_plain_database(&release, "profile");
}
