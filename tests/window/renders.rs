//! What a key in Compose and a visit to the month cost, in counts that don't depend on the machine (ADR 201).

use serde_json::{Value, json};
use testkit::window::Window;

use crate::desk::{Desk, add_manual, change_settings, create_post};

/// Components rendered before the frame that shows a letter, and until the preview shows it too.
const BEFORE_THE_LETTER: u64 = 1;
const FOR_A_LETTER: u64 = 22;
/// Components rendered from Today to a month that was shown before.
const FOR_A_VISIT: u64 = 20;
/// Until the month is first in the page. Building it takes nearly twice as many.
const FOR_THE_FIRST_VISIT: u64 = 100;
/// Components rendered when another account is selected.
const FOR_A_SELECTION: u64 = 20;
/// For each week, since a month has four to six.
const ELEMENTS_IN_A_WEEK: u64 = 160;

const HELPERS: &str = "const pause = (ms) => new Promise((go) => setTimeout(go, ms)); \
    const microtasks = async () => { for (let turn = 0; turn < 50; turn++) await null }; \
    const until = async (there) => { while (!there()) await pause(1) }; \
    const rest = async () => { for (let last; last !== renderCount(); await pause(150)) last = renderCount() }; \
    const one = (selector) => document.querySelector(selector);";

fn run(window: &Window, code: &str) -> Value {
    let code =
        format!("{HELPERS} (async () => {{ {code} }})().then(arguments[0], (error) => arguments[0](`${{error}}`))");
    window.script_until_done(&code, &[])
}

/// The lowest of three, because an answer or the clock's tick may come in between.
fn lowest(window: &Window, code: &str) -> u64 {
    let count = |_| run(window, code).as_u64().expect("a count");
    (0..3).map(count).min().unwrap()
}

#[test]
fn a_letter_is_painted_before_the_rest_of_the_editor_renders() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    let accounts = ["x", "linkedin"].map(|network| add_manual(&window, network, "bakery"));
    let post = create_post(&window, "Rye", &accounts)["post"].take();
    window.show(&format!("#/compose/{}", post.as_str().unwrap()), ".pv-text");
    let letter = "const field = one('textarea'), shows = (selector) => one(selector).textContent.includes(field.value); \
        field.focus(); field.setSelectionRange(99, 99); await rest(); const before = renderCount(); \
        document.execCommand('insertText', false, 'a');";

    let first =
        lowest(&window, &format!("{letter} await microtasks(); return shows('.mirror') && renderCount() - before"));
    assert_eq!(first, BEFORE_THE_LETTER);
    let all = lowest(&window, &format!("{letter} await until(() => shows('.pv-text')); return renderCount() - before"));
    assert!(all <= FOR_A_LETTER, "{all} components were rendered for a letter");

    // a shortcut that comes before the next frame must find the editor up to date
    let shortcut = "field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Control', ctrlKey: true, bubbles: true })); \
        await microtasks(); return renderCount() - before";
    assert!(lowest(&window, &format!("{letter} {shortcut}")) > BEFORE_THE_LETTER);
    testkit::until("every letter is stored", crate::desk::PATIENCE, || {
        let stored = window.call("get_post", &json!({ "post": post }));
        (stored["post"]["draft"]["base"]["parts"][0]["text"] == "Ryeaaaaaaaaa").then_some(())
    });
}

#[test]
#[ignore = "full suite"]
fn a_month_is_built_once_before_its_first_visit() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_welcome();
    window.call("open_sample", &json!({ "kind": "stress" }));
    window.see("Sample workspace");
    window.resize(1280, 800);
    testkit::until("the month is built", 3 * crate::desk::PATIENCE, || {
        (window.script("return performance.getEntriesByName('built ahead').length", &[]) != 0).then_some(())
    });
    // it is out of the page, and takes no keys
    assert_eq!(run(&window, "await rest(); return one('.planner, .day')"), Value::Null);
    window.press(&["2"]);
    let first_visit = "await rest(); const before = renderCount(); location.hash = '#/calendar'; \
        await until(() => one('.day .ev.owned')); return renderCount() - before";
    let renders = run(&window, first_visit).as_u64().unwrap();
    assert!(renders <= FOR_THE_FIRST_VISIT, "{renders} components were rendered for the first visit");
    let elements = run(&window, "await rest(); return document.querySelectorAll('.month *').length");
    let weeks = run(&window, "return document.querySelectorAll('.month-week').length").as_u64().unwrap();
    assert!(elements.as_u64().unwrap() <= weeks * ELEMENTS_IN_A_WEEK, "the month has {elements} elements");

    let visit = "const screen = one('.planner'); location.hash = '#/'; await until(() => one('.today') && !one('.day')); \
        await rest(); const before = renderCount(); location.hash = '#/calendar'; await until(() => one('.day')); \
        await rest(); return one('.planner') === screen && renderCount() - before";
    let renders = lowest(&window, visit);
    assert!(renders <= FOR_A_VISIT, "{renders} components were rendered for a visit");

    // a month that learns only after its first frame that it scrolls is laid out and painted twice
    window.resize(1280, 600);
    window.find("//*[contains(@class, 'month scrolls')]");
    let changes = "location.hash = '#/'; await until(() => !one('.month')); await rest(); let changes = 0; \
        const count = (all) => changes += all.filter(({ target }) => target.matches('.month')).length; \
        new MutationObserver(count).observe(document.body, { subtree: true, attributeFilter: ['class'] }); \
        location.hash = '#/calendar'; await until(() => one('.month.scrolls')); await rest(); return changes";
    assert_eq!(run(&window, changes), 0);
    window.resize(1280, 800);

    // selecting an account renders two rows, and not all of them
    window.show("#/accounts", ".account");
    let select = "const rows = document.querySelectorAll('.account'); \
        const select = async (row) => { row.dispatchEvent(new FocusEvent('focusin', { bubbles: true })); \
            await until(() => row.matches('.selected')); await rest() }; \
        await select(rows[0]); const before = renderCount(); await select(rows[1]); return renderCount() - before";
    let renders = lowest(&window, select);
    assert!(renders <= FOR_A_SELECTION, "{renders} components were rendered for a selection");
    window.show("#/calendar", ".day .ev.scheduled");

    // the kept screen ignores keys, and follows what changed meanwhile
    let post = run(&window, "return one('.day .ev.scheduled').id.replace('event-', '')");
    window.show("#/", ".today");
    window.press(&["2"]);
    window.call("unschedule_post", &json!({ "post": post }));
    change_settings(&window, |settings| settings["language"] = json!("german"));
    window.show("#/calendar", ".day[aria-label^='Montag']");
    window.find(&format!("//*[@class='planner'][not(.//*[@id='event-{}'])]", post.as_str().unwrap()));
    window.find("//*[contains(@class, 'day')]/a[contains(@class, 'ev')]").click();
    window.find("//*[@id='calendar-panel']//textarea");
}
