//! Mentioning a contact, and importing from a service.

use std::time::Duration;

use domain::network::Network::{Instagram, LinkedIn, X};
use domain::publishing_service::Service;
use serde_json::json;
use testkit::services::{Existing, KEY, ServiceServer};
use testkit::until;
use testkit::window::{Window, key};

use crate::desk::{Desk, change_settings, inspect};

const PATIENCE: Duration = Duration::from_secs(20);

fn has_focus(window: &Window, id: &str) {
    until(&format!("{id} has the focus"), PATIENCE, || {
        (window.script("return document.activeElement.id", &[]) == id).then_some(())
    });
}

#[test]
#[ignore = "full suite"]
fn a_contact_is_added_and_mentioned_by_keyboard() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open();
    window.resize(1280, 900);
    window.see("Welcome to Sendoff");
    window.call("finish_welcome", &json!({}));
    let targets = ["x", "linkedin", "pinterest"].map(|network| {
        json!({ "account": window.call("add_by_hand", &json!({ "network": network, "handle": "bakery", "url": "", "premium": false }))["account"], "variant": null })
    });
    let base = json!({ "parts": [{ "text": "", "images": [] }], "content_warning": "", "visibility": "public" });
    let post = window.call("create_post", &json!({ "draft": { "title": "Flour", "base": base, "targets": targets } }))
        ["post"]
        .take();
    window.see("Today");
    window.command("Show contacts");
    window.see("No contacts yet");
    window.shot("contacts-empty");
    window.button("New contact").click();
    has_focus(&window, "contact-name");
    window.type_keys(&format!("Alte Mühle{0}https://x.com/the_old_mill_uk{0}mill", key::TAB));
    window.press(&[key::CONTROL, key::ENTER]);
    window.see("This needs the page’s numeric ID");
    inspect(&window, "contact-form");
    window.find("//*[@id='contact-handles-linkedin']").rewrite("7");
    window.press(&[key::CONTROL, key::ENTER]);
    window.see("X · LinkedIn");
    window.shot("contacts");
    window.press(&[key::ESCAPE]);

    window.show(&format!("#/compose/{}", post.as_str().unwrap()), "textarea");
    window.field("Text of part 1").click();
    window.type_keys("Flour by @alte m");
    window.find("//*[@role='option'][contains(., 'Alte Mühle')]");
    window.shot("mention-list");
    window.press(&[key::ENTER]);
    window.type_keys("today");
    window.see("Flour by @the_old_mill_uk today");
    window.see("31 / 280");
    window.see("Alte Mühle (name only)");
    let stored = |handle: &str| {
        until("the mention is saved", PATIENCE, || {
            let draft = window.call("get_post", &json!({ "post": post }))["post"]["draft"].take();
            (draft["base"]["parts"][0]["text"] == "Flour by @Alte Mühle today"
                && draft["mentions"][0]["handles"]["x"] == handle)
                .then_some(())
        });
    };
    stored("the_old_mill_uk");

    let contact = window.call("list_contacts", &json!({}))[0]["id"].take();
    window.call(
        "save_contact",
        &json!({ "contact": contact, "text": { "name": "Alte Mühle", "handles": { "x": "mill" } } }),
    );
    window.see("This contact has changed");
    window.see("Flour by @the_old_mill_uk today");
    inspect(&window, "mention");
    window.button("Update mention").click();
    stored("mill");
}

#[test]
#[ignore = "full suite"]
fn posts_are_imported_from_postiz() {
    let Some(desk) = Desk::new() else { return };
    let postiz = ServiceServer::start(Service::Postiz);
    let due_at = Some(domain::job::plus(testkit::scripted::now(), 86_400));
    postiz.state().existing = vec![
        Existing { due_at, ..Existing::draft("1", X, &[&"Rye is back. ".repeat(20)]) },
        Existing::draft("2", LinkedIn, &["Spelt"]),
        Existing {
            files: vec![format!("{}/uploads/gone.png", postiz.origin())],
            ..Existing::draft("3", Instagram, &["Oats"])
        },
    ];
    let window = desk.open();
    window.resize(1280, 900);
    window.see("Welcome to Sendoff");
    change_settings(&window, |settings| postiz.allow_in(settings));
    window.call("finish_welcome", &json!({}));
    window.see("Today");
    window.command("Import posts");
    window.button("Import from Postiz");
    window.shot("import-sources");
    window.button("Import from Postiz").click();
    has_focus(&window, "service-key");
    window.type_keys(&format!("{KEY}{}{}", key::TAB, postiz.origin()));
    window.shot("import-key");
    window.press(&[key::ENTER]);
    window.find("//label[contains(., 'Spelt')]").click();
    inspect(&window, "import-preview");
    window.button("Import 2 drafts").click();
    window.see("1 original is still scheduled in Postiz");
    window.shot("import-done");
    window.button("Import without the failed files").click();
    window.see("Imported 2 drafts");
}
