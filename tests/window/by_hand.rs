//! An account that Ada serves by hand, from adding it to "it was posted".

use std::time::Duration;

use serde_json::{Value, json};
use testkit::until;
use testkit::window::key;

use crate::desk::{Desk, add_manual, create_post, go, inspect};

const PATIENCE: Duration = Duration::from_secs(30);

#[test]
#[ignore = "full suite"]
fn ada_is_told_when_it_is_time_and_posts_to_linkedin_herself() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_welcome();
    window.call("name_person", &json!({ "name": "Ada" }));
    window.call("finish_welcome", &json!({}));
    go(&window, "Accounts");
    window.button("Connect an account").click();
    window.find("//*[@id='choose-linkedin']").click();
    window.find("//*[@id='connect-manually']").click();
    window.button("Add").click();
    window.see("Enter the account name");
    window.field("Account name").write("Harbour Bakery");
    window.field("Profile URL").write("linkedin.com/company/harbour");
    window.button("Add").click();
    window.find("//li[contains(@class, 'account') and contains(., 'Harbour Bakery') and contains(., 'LinkedIn')]");

    window.button("New post").click();
    let field = window.field("Text of part 1");
    field.write("Rye is back.");
    window.see("12 / 3");
    // what comes after three lines, readers have to ask for
    field.write(&["", "Dark.", "Sour.", "From six."].join(key::ENTER));
    window.see("Sour. …");
    window.button("Show more").click();
    window.find("//*[contains(@class, 'pv-text')][contains(., 'From six.')]");
    window.button("More").click();
    window.find("//*[@role='menuitem'][contains(., 'Publish now')]").click();
    window.find("//dialog[@open]//button[contains(., 'Publish now')]").click();
    window.see("Post this on LinkedIn now, then mark it as posted.");
    window.find("//*[@id='deliveries']//button[contains(., 'Post it now')]").click();
    window.button("Copy text").click();
    window.find("//dialog[@open]//*[@role='status'][contains(., 'Copied')]");
    window.press(&[key::ESCAPE]);
    let told = || desk.told().iter().any(|told| told.title == "Time to post");
    until("the desktop says so", PATIENCE, || told().then_some(()));

    // it waits on Today as well, also after a restart
    drop(window);
    let window = desk.open();
    go(&window, "Today");
    window.find("//article[contains(@class, 'your_turn')]");
    window.command("Mark as posted: Rye");
    window.find("//dialog[@open][contains(., 'Link to the post')]");
    window.press(&[key::ESCAPE]);
    window.find("//article[contains(@class, 'your_turn')]//a[contains(@class, 'attn-title')]").click();
    window.find("//*[@id='deliveries']");
    window.button("Mark as posted").click();
    window.field("Link to the post").write("https://www.linkedin.com/posts/1");
    window.find("//dialog[@open]//button[contains(., 'Mark as posted')]").click();
    window.see("Marked as posted");
    let hash = window.script("return location.hash", &[]);
    let post = hash.as_str().and_then(|hash| hash.strip_prefix("#/compose/")).unwrap();
    let view = window.call("get_post", &json!({ "post": post }));
    assert_eq!(view["post"]["status"], "published");
    assert_eq!(view["jobs"][0]["parts"][0]["remote"]["url"], "https://www.linkedin.com/posts/1");
    assert_eq!(view["jobs"][0]["attempt"], Value::from(0), "the program sent nothing");
}

#[test]
#[ignore = "full suite"]
fn today_shows_a_due_post_once_however_many_accounts_it_has() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    let accounts = ["linkedin", "x"].map(|network| add_manual(&window, network, "bakery"));
    let post = create_post(&window, "Rye is back.", &accounts)["post"].take();
    window.call("publish_now", &json!({ "post": post, "read": 1 }));
    window.show("#/", "#to-do .continues.your_turn");
    let code = "return document.querySelector('#to-do').innerText.split('Rye is back').length - 1";
    assert_eq!(window.script(code, &[]), 1);
}

#[test]
#[ignore = "full suite"]
fn a_due_post_is_finished_in_its_sheet_without_leaving_today() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    let post = create_post(&window, "Rye is back.", &[add_manual(&window, "linkedin", "bakery")])["post"].take();
    window.call("publish_now", &json!({ "post": post, "read": 1 }));
    window.show("#/", "#to-do .your_turn");
    window.command("Send the week to my phone");
    window.see("1 post is ready.");
    // it asks for the code at once; a computer without a private network gets an error instead
    window.find("//*[@id='phone-panel'][.//*[@id='phone-url'] or .//button[contains(., 'Try again')]]");
    window.button("Save all as files");
    window.press(&[key::ESCAPE]);

    window.button("Post it now").click();
    window.find("//dialog[@open][contains(., 'Post this on LinkedIn')][contains(., 'Rye is back.')]");
    window.button("Send to my phone");
    window.find("//*[@id='manual-every-post']").click();
    window.see("Videos need Telegram or your own ntfy server.");
    window.press(&[key::ESCAPE]);
    window.button("Done, it’s posted").click();
    window.see("Marked as posted");
    assert_eq!(window.call("get_post", &json!({ "post": post }))["post"]["status"], "published");
}

#[test]
#[ignore = "full suite"]
fn a_small_window_shows_a_long_text_whole_and_its_title_apart() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    window.resize(1280, 720);
    let text = format!("Rye is back\n\n{}", "It rests for two days before we bake it. ".repeat(20));
    let post = create_post(&window, &text, &[add_manual(&window, "reddit", "bakery")])["post"].take();
    window.call("publish_now", &json!({ "post": post, "read": 1 }));
    window.show("#/", "#to-do .your_turn");
    window.button("Post it now").click();
    window.find("//dialog[@open]//h3[. = 'Title']/following-sibling::p[1][. = 'Rye is back']");
    window.find("//dialog[@open]//h3[. = 'Text']/following-sibling::p[1][starts-with(., 'It rests')]");
    inspect(&window, "manual-long");
    let scrolling = "return [...document.querySelectorAll('dialog[open] :is(.manual-post, .manual-caption, .manual-main)')] \
                     .filter((part) => part.scrollHeight > part.clientHeight + 1).map((part) => part.className)";
    assert_eq!(window.script(scrolling, &[]), json!([]));
    window.button("Copy title").click();
    window.find("//dialog[@open]//*[@role='status'][contains(., 'Copied')]");
}
