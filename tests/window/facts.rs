//! A price changes: from the note to Today and Compose.

use serde_json::json;
use testkit::until_is;
use testkit::window::key;

use crate::desk::{Desk, PATIENCE, add_manual, lists_persona};

#[test]
#[ignore = "full suite"]
fn a_changed_price_finds_exactly_the_two_scheduled_posts_that_name_the_old_one() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    window.resize(1280, 800);
    let account = add_manual(&window, "linkedin", "Ada bakes");
    let text = json!({ "name": "Bakery", "color": "fern", "voice": "", "audience": "", "accounts": [account] });
    window.call("save_persona", &json!({ "persona": null, "text": text }));
    let persona = window.call("list_personas", &json!({}))[0]["persona"]["id"].take();
    for (day, title, text) in [
        (11, "Fresh bread", "Our sourdough loaf is just €6.50."),
        (12, "Cake", "Carrot cake for €6.50."),
        (13, "Weekend", "The sourdough is back! Only 6.50 euros."),
        (14, "Patience", "Our sourdough rests for 36 hours."),
        (15, "Soup", "Pumpkin soup is €6.50."),
    ] {
        let base = json!({ "parts": [{ "text": text, "images": [] }], "content_warning": "", "visibility": "public" });
        let draft = json!({ "title": title, "persona": persona, "base": base, "targets": [{ "account": account, "variant": null }] });
        let post = window.call("create_post", &json!({ "draft": draft }));
        let when = json!({ "local": format!("2036-05-{day}T09:00:00"), "zone": "UTC", "fold": "first" });
        window.call("schedule_post", &json!({ "post": post["post"], "read": post["version"], "when": when }));
    }
    lists_persona(&window, "Bakery");

    window.type_keys("gf");
    window.see("No facts yet");
    window.shot("facts-empty");
    window.press(&["n"]);
    window.find("//dialog[@open]//*[@id='fact-title']").write("Bread");
    window.find("//*[@id='fact-text']").write("A sourdough loaf costs 6.50 EUR.");
    window.shot("facts-note");
    window.press(&[key::CONTROL, key::ENTER]);
    window.see("Saved “Bread”.");
    window.choose_file("fact-file", "cakes.csv", "Product;Price (EUR)\nCarrot cake;6,50\n");
    window.see("Carrot cake | 6,50");
    window.choose_file("fact-file", "menu.pdf", "%PDF-1.7");
    window.see("“menu.pdf” is damaged");
    assert_eq!(window.call("list_outdated_posts", &json!({})), json!([]));

    window.find("//button[@aria-label='Edit “Bread”']").click();
    window.find("//dialog[@open]//*[@id='fact-text']").click();
    window.press(&[key::CONTROL, "a"]);
    window.type_keys("A sourdough loaf costs 7 EUR.");
    window.find("//*[@id='save-fact']").click();
    window.see("Your facts say 7 EUR, not €6.50.");
    window.shot("facts");

    let listed = || {
        window.script(
            "return [...document.querySelectorAll('.today #outdated-posts a.attn-title')].map((a) => a.textContent)",
            &[],
        )
    };
    window.show("#/", ".today");
    crate::desk::open_task(&window, "#outdated");
    until_is("the posts on Today", &json!(["Fresh bread", "Weekend"]), PATIENCE, listed);
    window.shot("facts-today");
    window.find("//*[@id='outdated-posts']//a").click();
    window.find("//*[@id='outdated-hold']");
    window.find("//*[@class='contradiction'][.//mark='€6.50'][contains(., 'A sourdough loaf costs 7 EUR.')]");
    window.shot("facts-compose");
    window.find("//textarea").click();
    window.press(&[key::CONTROL, "a"]);
    window.type_keys("Sourdough is 7 euros.");
    window.find("//body[not(.//*[@class='contradiction'])]");
    window.show("#/", ".today");
    crate::desk::open_task(&window, "#outdated");
    until_is("the posts on Today", &json!(["Weekend"]), PATIENCE, listed);
}

#[test]
#[ignore = "full suite"]
fn an_approver_sees_the_contradiction_in_the_sample() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_welcome();
    window.call("open_sample", &json!({}));
    window.resize(1280, 800);
    crate::desk::open_task(&window, "#outdated");
    window.see("Your facts say £49, not £45.");
    assert_eq!(window.call("list_outdated_posts", &json!({})).as_array().unwrap().len(), 1);
    window.shot("facts-sample-today");
    window.show("#/facts", ".card.fact");
    window.shot("facts-sample");
    window.find("//li[contains(., 'recognised from a picture')]//button[.='Check the text']").click();
    window.see("Saving marks the text as checked.");
    window.shot("facts-check");
    window.find("//*[@id='save-fact']").click();
    window.find("//li[contains(., 'Plum Danish')][not(contains(., 'recognised'))]");
    let prices = window.call("list_facts", &json!({}))[1].take();
    window.call(
        "save_fact",
        &json!({ "fact": prices["id"], "text": prices["text"].as_str().unwrap().replace("11.50", "12") }),
    );
    window.show("#/approvals", ".approval-detail");
    window.find("//article//ul[count(li)=1]/*[@class='contradiction'][contains(., 'Your facts say £12, not £11.50.')]");
    window.shot("facts-approval");
}

#[test]
#[ignore = "full suite"]
fn a_post_that_contradicts_the_facts_goes_to_the_client_only_if_it_is_ticked() {
    let Some(mut desk) = Desk::new() else { return };
    // about noon, so that the week doesn't end before the posts are due
    let hour = testkit::scripted::now().to_zoned_datetime(jiff::tz::TimeZone::UTC).hour();
    desk.set("TZ", &format!("Etc/GMT{:+}", hour - 12));
    let window = desk.open_past_welcome();
    let account = add_manual(&window, "x", "@bakery");
    let text = json!({ "name": "Bakery", "color": "fern", "voice": "", "audience": "", "accounts": [account] });
    window.call("save_persona", &json!({ "text": text }));
    let persona = window.call("list_personas", &json!({}))[0]["persona"]["id"].take();
    window.call("save_fact", &json!({ "persona": persona, "text": "A sourdough loaf costs €7." }));
    let now: jiff::Timestamp = window.call("get_program", &json!({}))["now"].as_str().unwrap().parse().unwrap();
    let local = (now + jiff::SignedDuration::from_hours(1)).strftime("%Y-%m-%dT%H:%M:00").to_string();
    for text in ["Rye is back.", "A sourdough loaf costs €5."] {
        let base = json!({ "parts": [{ "text": text, "images": [] }], "content_warning": "", "visibility": "public" });
        let draft = json!({ "title": "", "persona": persona, "base": base, "targets": [{ "account": account }] });
        let post = window.call("create_post", &json!({ "draft": draft }))["post"].take();
        window.call("schedule_post", &json!({ "post": post, "read": 1, "when": { "local": local, "zone": "UTC" } }));
    }
    window.show("#/calendar", ".calendar");
    window.command("Send to client");
    let tick = window.find("//label[contains(., '€5')][contains(., 'Contradicts your facts')]/input");
    window.see("Export 1 post");
    tick.click();
    window.see("Export 2 posts");
}
