//! Setting up a client on its page, and reaching everything from the palette in the smallest window.

use serde_json::json;
use testkit::until_is;
use testkit::window::key;

use crate::desk::{Desk, PATIENCE, add_manual, by_id, go, inspect};

#[test]
fn a_client_is_set_up_on_one_page_and_the_palette_reaches_the_rest() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    window.resize(900, 600);
    for (name, accounts) in [("Bakery", vec![add_manual(&window, "linkedin", "Ada bakes")]), ("Florist", Vec::new())] {
        let text = json!({ "name": name, "color": "fern", "voice": "", "audience": "", "accounts": accounts });
        window.call("save_persona", &json!({ "persona": null, "text": text }));
    }
    window.call(
        "save_idea",
        &json!({ "idea": null, "text": { "title": "Rye week", "note": "", "link": "", "tags": [] } }),
    );
    let florist = || window.call("list_personas", &json!({}))[1]["persona"].take();
    window.switch_persona("Florist");

    go(&window, "Accounts");
    window.see("This business has no accounts yet");
    by_id(&window, "connect-account").click();
    by_id(&window, "choose-linkedin").click();
    by_id(&window, "connect-manually").click();
    window.field("Account name").write("tulips");
    window.find("//dialog[@open]//button[contains(., 'Add')]").click();
    window.find("//ul[contains(@class, 'accounts')][count(li)=1][contains(., 'tulips')][contains(., 'Florist')]");
    assert_eq!(florist()["text"]["accounts"].as_array().unwrap().len(), 1);

    go(&window, "Businesses");
    let accounts = "//*[@aria-labelledby='persona-accounts']";
    window.find(&format!("{accounts}[contains(., 'tulips')][not(contains(., 'Ada bakes'))]"));
    by_id(&window, "other-accounts").click();
    window.find(&format!("{accounts}/button[@aria-pressed='false'][contains(., 'Ada bakes')]"));

    go(&window, "Businesses > Brand");
    window.find("//h1[.='Florist']");
    by_id(&window, "add-colour").click();
    window.see("Brand saved");
    for (typed, shown) in [("red", "//*[@class='field-error']"), ("B84A31", "//*[contains(@style, '184, 74, 49')]")] {
        by_id(&window, "persona-colour-0").click();
        window.press(&[key::CONTROL, "a"]);
        window.type_keys(typed);
        window.press(&[key::TAB]);
        window.find(shown);
    }
    let colours = || window.call("get_persona_brand", &json!({ "persona": florist()["id"] }))["colours"].take();
    until_is("the colours", &json!(["#b84a31"]), PATIENCE, colours);
    window.find("//*[@aria-label='Colour in the calendar']//label[@title='Plum']").click();
    until_is("the calendar's colour", &json!("plum"), PATIENCE, || florist()["text"]["color"].take());
    inspect(&window, "persona-brand");
    window.switch_persona("Bakery");
    window.find("//main[.//h1='Bakery'][.//*[@id='add-colour']][not(.//*[@id='persona-colour-0'])]");

    window.command("shared with");
    window.button("Ideas").click();
    window.field("Rye week").click();
    inspect(&window, "persona-shared");
    window.button("Assign to").click();
    window.find("//main//*[@role='menuitem'][contains(., 'Bakery')]").click();
    window.see("No shared content");
    window.press(&["z"]);
    window.button("Ideas");

    for (words, title) in [
        ("campaigns", "Campaigns"),
        ("all posting times", "Posting times"),
        ("trash", "Trash"),
        ("holidays", "Holidays and events"),
    ] {
        window.command(words);
        window.find(&format!("//dialog[@open][@aria-label='{title}']"));
        window.press(&[key::ESCAPE]);
    }
    for (title, ready) in [
        ("Drafts", "calendar-filter"),
        ("Notifications", "notify-titles"),
        ("Your data", "backups"),
        ("Advanced", "keep-posts"),
    ] {
        window.command(title);
        window.find(&format!("//main[.//h1='{title}']//*[@id='{ready}']"));
        let text = window.text();
        assert!(["organisation", "team posts", "Legal hold"].iter().all(|word| !text.contains(word)), "{text}");
    }
}

#[test]
#[ignore = "full suite"]
fn a_new_account_joins_the_only_persona_unless_that_is_unticked() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    let text = json!({ "name": "Florist", "color": "fern", "voice": "", "audience": "", "accounts": [] });
    window.call("save_persona", &json!({ "text": text }));
    go(&window, "Accounts");
    for (name, joins) in [("private", false), ("tulips", true)] {
        by_id(&window, "connect-account").click();
        let offer = by_id(&window, "connect-persona");
        if !joins {
            offer.click();
        }
        by_id(&window, "choose-linkedin").click();
        by_id(&window, "connect-manually").click();
        window.field("Account name").write(name);
        window.find("//dialog[@open]//button[contains(., 'Add')]").click();
        window.find(&format!("//body[not(.//dialog[@open])]//ul[contains(@class, 'accounts')][contains(., '{name}')]"));
    }
    let accounts = || window.call("list_personas", &json!({}))[0]["persona"]["text"]["accounts"].take();
    until_is("the persona's accounts", &json!(1), PATIENCE, || json!(accounts().as_array().unwrap().len()));
    // a row names its persona only when there are several
    let text = json!({ "name": "Bakery", "color": "clay", "voice": "", "audience": "", "accounts": [] });
    window.call("save_persona", &json!({ "text": text }));
    window.find("//ul[contains(@class, 'accounts')]/li[contains(., 'tulips')][contains(., 'Florist')]");
}
