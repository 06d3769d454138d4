//! A browser tab outlives a restart of Sendoff or a failed refresh, and asks before it is closed with unsaved typing.

use serde_json::{Value, json};
use testkit::process::Process;
use testkit::window::Window;
use testkit::{Device, until, until_is};
use url::Url;

use crate::desk::{PATIENCE, choose, inspect};

fn serve(laptop: &Device, port: u16) -> (Process, Url) {
    let process = Process::start(laptop.command(&["serve", "--browser", "--port", &port.to_string()]));
    let link = until("the link is printed", PATIENCE, || {
        let said = process.said();
        said.lines().find_map(|line| serde_json::from_str::<Value>(line).ok()?["url"].as_str()?.parse().ok())
    });
    (process, link)
}

#[test]
#[ignore = "full suite"]
fn typing_survives_a_restart_and_the_tab_asks_before_losing_it() {
    let Some(window) = Window::chromium() else { return };
    let laptop = Device::new();
    laptop.call("finish_welcome", json!({})).unwrap();
    let is_stored = |text: &str| {
        let post = window.script("return location.hash.split('/')[2] ?? null", &[]);
        let stored = laptop.call("get_post", json!({ "post": post })).ok()?;
        (stored["post"]["draft"]["base"]["parts"][0]["text"] == text).then_some(())
    };
    // the driver would accept the real prompt unseen
    let asks = || window.script("return !dispatchEvent(new Event('beforeunload', { cancelable: true }))", &[]);
    let (first, old_link) = serve(&laptop, 0);
    window.resize(1280, 800);
    window.visit(old_link.as_str());
    window.find("//nav");
    assert_eq!(window.script("return location.href.includes('secret')", &[]), false);
    window.show("#/compose", "textarea");
    window.field("Text of part 1").write("Rye");
    until("the draft is stored", PATIENCE, || is_stored("Rye"));

    first.end();
    window.see("This page can’t reach Sendoff");
    window.type_keys(" is back");
    assert_eq!(asks(), true);
    let (_second, link) = serve(&laptop, old_link.port().unwrap());
    window.see("This page needs Sendoff’s current link");
    window.shot("browser-restarted");
    inspect(&window, "a tab after a restart");
    window.visit(link.as_str());
    until("what was typed meanwhile is stored", PATIENCE, || is_stored("Rye is back"));

    // an old link from the history must not lock the tab out
    window.visit(old_link.as_str());
    window.field("Text of part 1").write(" today");
    until("the last word is stored", PATIENCE, || is_stored("Rye is back today"));
    until_is("whether closing asks", &json!(false), PATIENCE, asks);
}

#[test]
#[ignore = "full suite"]
fn the_cursor_stays_in_the_text_when_a_refresh_fails_and_the_next_one_works() {
    let Some(window) = Window::chromium() else { return };
    let laptop = Device::new();
    laptop.call("finish_welcome", json!({})).unwrap();
    let (_server, link) = serve(&laptop, 0);
    window.resize(1280, 800);
    window.visit(link.as_str());
    window.find("//nav");
    window.show("#/compose", "textarea");
    let text = window.field("Text of part 1");

    // storing a draft refreshes the lists that the editor needs
    let fail = "const real = window.realFetch = fetch; \
        const error = { code: 'storage', message: 'The disk failed.', retry: true }; \
        window.fetch = async (path, options) => \
            /list_(accounts|personas)/.test(path) ? Response.json(error, { status: 500 }) : real(path, options)";
    window.script(fail, &[]);
    text.write("Rye");
    window.see("Couldn’t refresh");

    window.script("window.fetch = realFetch", &[]);
    window.type_keys(" is");
    until("the note is gone", PATIENCE, || (!window.text().contains("Couldn’t refresh")).then_some(()));
    window.type_keys(" back");
    let field = "const { value, selectionStart } = document.activeElement; return [value, selectionStart]";
    assert_eq!(window.script(field, &[]), json!(["Rye is back", 11]));
    text.write(" today");
}

#[test]
fn insights_asks_for_the_overview_only_when_it_is_shown() {
    let Some(window) = Window::chromium() else { return };
    let laptop = Device::new();
    laptop.call("finish_welcome", json!({})).unwrap();
    let account = json!({ "network": "x", "handle": "shop", "url": "", "premium": false, "account": null });
    laptop.call("add_by_hand", account).unwrap();
    let (_server, link) = serve(&laptop, 0);
    window.resize(1280, 800);
    window.visit(link.as_str());
    window.find("//nav");
    // only the overview counts a post's copies once
    let watch = "const real = fetch; window.askedForOverview = false; window.fetch = (path, options) => { \
        askedForOverview ||= /get_insights/.test(path) && /count_once.:true/.test(options.body); return real(path, options) }";
    window.script(watch, &[]);
    let has_asked = || window.script("return askedForOverview", &[]);
    window.show("#/insights", ".customer-figure");
    window.find("//*[@id='open-report']");
    assert_eq!(has_asked(), false);
    choose(&window, "Followers and views");
    until_is("whether it has asked", &json!(true), PATIENCE, has_asked);
}
