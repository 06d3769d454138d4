//! Compose's layout: a tall editor, one row of accounts, and previews in each network's shape.

use std::time::Duration;

use base64::Engine;
use serde_json::json;
use testkit::window::key;
use testkit::{picture, until, until_is};

use crate::desk::{Desk, account_tab, add_manual, by_id, inspect};

const PATIENCE: Duration = Duration::from_secs(30);

#[test]
fn ada_writes_one_post_with_a_version_for_instagram() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    window.resize(1280, 800);
    let accounts = ["x", "instagram", "linkedin"].map(|network| add_manual(&window, network, "bakery"));
    let measure = |selector: &str, what: &str| {
        let code =
            format!("const box = document.querySelector(arguments[0])?.getBoundingClientRect(); return box && {what}");
        window.script(&code, &[json!(selector)]).as_f64().unwrap_or_default()
    };
    let has_shape = |selector: &str, ratio: f64| {
        until(&format!("{selector} has the ratio {ratio}"), PATIENCE, || {
            ((measure(selector, "box.width / box.height") - ratio).abs() < 0.02).then_some(())
        });
    };

    window.show("#/compose", ".compose textarea");
    assert!(measure(".paper textarea", "box.height / innerHeight") > 0.5, "the empty text gets most of the height");
    assert!(window.look_for("//*[contains(@class, 'option-panel')]").is_none(), "options are folded");
    inspect(&window, "compose-empty");

    let data = base64::engine::general_purpose::STANDARD.encode(picture::png(800, 600, 1));
    let loaf = window.call("import_image", &json!({ "name": "loaf.png", "data": data }))["id"].take();
    let parts = json!([{ "text": "Rye", "images": [{ "media": loaf, "alt": "A loaf" }] }]);
    let base = json!({ "parts": parts, "content_warning": "", "visibility": "public" });
    let targets = accounts.map(|account| json!({ "account": account }));
    let draft = json!({ "title": "", "base": base, "targets": targets });
    let post = window.call("create_post", &json!({ "draft": draft }))["post"].take();
    let draft = || window.call("get_post", &json!({ "post": post }))["post"]["draft"].take();
    window.show(&format!("#/compose/{}", post.as_str().unwrap()), ".tile img");
    has_shape(".tile", 4.0 / 3.0);

    // a click opens an account's version and its preview
    window.find(&account_tab("Instagram")).click();
    has_shape(".pv-instagram .pv-images", 4.0 / 3.0);
    window.field("Text of part 1").click();
    window.type_keys(" buns");
    window.find(&format!("{}[contains(., '8 / 2,200')][contains(., 'custom text')]", account_tab("Instagram")));
    window.see("3 / 280");
    inspect(&window, "compose-version");

    // a crop for all accounts reaches the one with its own text
    window.button("All accounts").click();
    window.press(&[key::ALT, "x"]);
    window.find("//dialog[@open]//button[contains(., '4:5')]").click();
    by_id(&window, "crop-apply").click();
    has_shape(".pv-x .pv-images", 0.8);
    window.find(&account_tab("Instagram")).click();
    has_shape(".pv-instagram .pv-images", 0.8);
    let own = until("the crop is saved", PATIENCE, || {
        let draft = draft();
        let (own, shared) = (&draft["targets"][1]["variant"]["parts"][0], &draft["base"]["parts"][0]["images"]);
        (shared[0]["media"] != loaf && own["images"] == *shared).then(|| own.clone())
    });
    assert_eq!(own["text"], "Rye buns");

    window.find(&account_tab("LinkedIn")).click();
    by_id(&window, "remove-account").click();
    until_is("the accounts", &2, PATIENCE, || draft()["targets"].as_array().map_or(0, Vec::len));

    window.command("Publish now");
    by_id(&window, "confirm-publish").click();
    window.find("//*[contains(@class, 'toast')][contains(., 'Publishing now')][not(.//*[@class='toast-undo'])]");
}
