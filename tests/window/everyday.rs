//! Closing dialogs, typing dates, finding old posts and working in a small window, in the sample business.

use serde_json::json;
use testkit::until;
use testkit::window::{Window, key};

use crate::desk::{Desk, PATIENCE, choose};

const CLOSED: &str = "!document.querySelector('dialog[open]')";

fn holds(window: &Window, condition: &str) {
    let code = format!(
        "const all = selector => [...document.querySelectorAll(selector)], box = one => one.getBoundingClientRect(); return {condition}"
    );
    until(condition, PATIENCE, || (window.script(&code, &[]) == true).then_some(()));
}

fn sample(desk: &Desk) -> Window {
    let window = desk.open_welcome();
    window.resize(1440, 900);
    window.call("finish_welcome", &json!({}));
    window.call("open_sample", &json!({}));
    window.see("Bring your own cup");
    window
}

#[test]
fn escape_and_the_cross_ask_before_edits_are_lost() {
    let Some(desk) = Desk::new() else { return };
    let window = &sample(&desk);
    window.show("#/calendar", ".day .ev");
    window.press(&["e"]);
    window.find("//*[@id='entry-title']").write("Fair");
    window.find("//*[@id='entry-from']").click();
    window.type_keys("3/4/2099");
    holds(window, "all('#entry-from')[0].value == '3/4/2099' && all('.date-hint').length == 1");
    window.shot("date-hint");
    window.press(&[key::CONTROL, "a"]);
    window.type_keys("3.4.2099");
    window.press(&[key::UP]);
    window.press(&[key::TAB]);
    holds(window, "document.activeElement.id == 'entry-to' && all('#entry-from')[0].value == '4 Apr 2099'");
    window.press(&[key::ESCAPE]);
    holds(window, "document.activeElement.id == 'dialog-keep'");
    window.shot("close-warning");
    window.press(&[key::ESCAPE]);
    holds(window, "document.activeElement.id == 'entry-to' && all('#entry-title')[0].value == 'Fair'");
    window.find("//dialog[@open]//header/button").click();
    window.button("Close anyway").click();
    holds(window, CLOSED);

    window.show("#/approvals", "#approve");
    window.button("Request changes").click();
    window.find("//dialog[@open]//textarea").write("Shorter");
    window.press(&[key::ESCAPE]);
    window.button("Close anyway").click();
    holds(window, CLOSED);

    window.command("backup");
    window.see("The sample isn’t backed up");
    window.shot("backups");
    window.press(&[key::ESCAPE]);
    holds(window, CLOSED);
}

#[test]
#[ignore = "full suite"]
fn a_post_made_elsewhere_is_found_and_duplicated() {
    let Some(desk) = Desk::new() else { return };
    let window = &sample(&desk);
    window.show("#/insights", ".best-posts img");
    window.press(&["3"]);
    window.find("//*[contains(@class, 'ranked-posts')]//*[@class='post-thumb']");
    window.script("document.querySelector('.ranked-posts').scrollIntoView()", &[]);
    window.shot("best-posts");
    window.press(&["2"]);
    window.find("//*[@id='insights-search']");
    holds(window, "all('.post-table .post-thumb').length > 0");
    window.press(&["/"]);
    window.type_keys("our guides place");
    holds(
        window,
        "all('.post-cell').length > 0 && all('.post-cell').every(row => row.innerText.includes('brew guides'))",
    );
    window.shot("insights-search");
    window.type_keys("xq");
    window.see("No post with figures matches");

    window.show("#/calendar", ".day .ev");
    // the list shows three months, and scrolls to today if that is among them
    for _ in 0..3 {
        window.command("Previous month");
    }
    for (view, selector) in [("Month", ".day"), ("Week", ".week-stack"), ("List", ".list-line")] {
        choose(window, view);
        holds(window, &format!("all('{selector} .external').length > 0"));
        window.shot(&format!("external-{view}"));
    }

    window.ask_the_palette("our brew guides place");
    window.find("//*[@aria-label='Posted outside Sendoff']/*[@aria-selected='true']");
    window.shot("palette-external");
    window.press(&[key::ENTER]);
    let duplicate = window.button("Duplicate this post");
    window.shot("result");
    duplicate.click();
    holds(window, "all('textarea').some(field => field.value.startsWith('All our brew guides'))");
    holds(window, CLOSED);
}

#[test]
#[ignore = "full suite"]
fn what_matters_is_in_sight_in_a_large_and_a_small_window() {
    let Some(desk) = Desk::new() else { return };
    let window = &sample(&desk);
    let found = window.call("find_posts", &json!({ "text": "On pricing", "limit": 1 }));
    for (width, height) in [(1440, 900), (900, 650)] {
        window.resize(width, height);
        window.show("#/approvals", ".approval-text");
        window.shot(&format!("approvals-{width}"));
        holds(window, "box(all('.approval-text')[0]).bottom < innerHeight");
        holds(window, "box(all('#approve')[0]).top > 0 && all('.approval-text')[0].querySelector('img')?.height > 80");
        holds(window, &format!("all('.side.collapsed').length == {}", u8::from(width < 960)));
        window.show("#/accounts", ".account");
        window.shot(&format!("accounts-{width}"));
        holds(window, "all('.account').length > 4 && all('.account').every(row => box(row).height < 70)");
        window.show("#/calendar", ".day .ev");
        window.shot(&format!("month-{width}"));
        holds(window, "all('.day > *').every(row => box(row).bottom <= box(row.parentNode).bottom)");
        holds(
            window,
            "all('.ev-nets').every(icons => box(icons).width > 8 && box(icons).right <= box(icons.parentNode).right)",
        );
        holds(
            window,
            "all('.day:has(.free):not(:has(.failed, .changes_requested))').every(day => \
            [...day.querySelectorAll('time')].every((time, at, times) => !at || times[at - 1].textContent <= time.textContent))",
        );
        window.show(&format!("#/compose/{}", found[0]["line"]["post"].as_str().unwrap()), ".approval");
        window.shot(&format!("published-{width}"));
        holds(window, "all('.decisions button').length == 0");
    }

    window.resize(900, 600);
    crate::desk::change_settings(window, |settings| settings["language"] = json!("french"));
    holds(window, "document.documentElement.lang == 'fr'");
    window.show("#/calendar", ".day.now");
    holds(window, "box(all('.filters')[0]).height < 60 && box(all('.day.now .day-head')[0]).bottom < innerHeight");
    window.show("#/inbox", ".inbox-facts .inbox-tag");
    window.shot("inbox-900-french");
    holds(window, "all('.inbox-facts').every(row => row.scrollWidth <= row.clientWidth)");
    holds(window, "all('.inbox-tags > span').every(tag => tag.scrollWidth <= tag.clientWidth + 1)");
    holds(window, "all('.side-scroll').every(side => side.scrollHeight == side.clientHeight)");
}
