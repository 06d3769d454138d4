//! Planning a week by copy and paste, with the system's clipboard and keys.

use std::path::PathBuf;
use std::process::Command;

use engine::ports::Clock as _;
use jiff::civil::Weekday;
use jiff::tz::TimeZone;
use serde_json::{Value, json};
use testkit::model::ScriptedModel;
use testkit::picture::{camera_jpeg, scene};
use testkit::window::{Input, Window, key};
use testkit::{until, until_is};

use crate::assistant::open_bakery;
use crate::desk::{Desk, PATIENCE, add_manual, by_id, inspect};
use crate::onboarding::count_actions;
use crate::week_plan::{MENU, drafts, focus_matches, shows};

/// What the window has copied, once it has this format and starts with these bytes.
pub fn copied(format: &str, start: &[u8]) -> Vec<u8> {
    until("the clipboard has it", PATIENCE, || {
        let mut xclip = Command::new("xclip");
        let bytes = xclip.args(["-out", "-selection", "clipboard", "-target", format]).output().unwrap().stdout;
        bytes.starts_with(start).then_some(bytes)
    })
}

/// Chooses copy and paste first, if nobody writes yet.
pub fn copy_brief(window: &Window) -> String {
    if window.call("get_assistant", &json!({}))["writer"].is_null() {
        window.call("choose_pasting", &json!({}));
    }
    shows(window, "#plan-copy-brief:not([aria-busy])", 1);
    by_id(window, "plan-copy-brief").click();
    shows(window, "#plan-ask[data-copied='true']", 1);
    String::from_utf8(copied("UTF8_STRING", b"# Brief")).unwrap()
}

/// The id of the source that has `quotation`.
pub fn source_of(brief: &str, quotation: &str) -> Option<String> {
    let before = brief.rsplit_once(quotation).unwrap_or_else(|| panic!("{quotation} isn't in {brief}")).0;
    (1..50).rev().map(|number| format!("S{number}")).find(|id| before.contains(&format!("{id} (")))
}

/// A chat's answer to `brief`. It gives each post a slot, and the source that has its first quotation.
pub fn answer(brief: &str, mut posts: Vec<Value>) -> String {
    let after = |start: &str| brief.rsplit_once(start).unwrap().1;
    let slots = after("## Slots").lines().filter_map(|line| line.strip_prefix("- ")?.split_once(" ("));
    let mut items = Vec::new();
    for (post, (slot, _)) in posts.iter_mut().zip(slots) {
        let quotation = post["support"][0].as_str().unwrap();
        match source_of(brief, quotation) {
            Some(source) => post["source"] = json!(source),
            // the owner's notes come before the sources
            None => items.push(json!({ "words": quotation, "kind": "offer" })),
        }
        post["slot"] = json!(slot);
    }
    let code = after("\"plan\": \"").split('"').next().unwrap();
    let items = Value::from(items);
    let posts = serde_json::to_string_pretty(&posts).unwrap();
    format!(
        "Here’s your week!\n\n```json\n{{\"plan\": \"{code}\", \"writer\": \"Scripted\", \"items\": {items}, \"posts\": {posts}}}\n```\n\nShall I change anything?"
    )
}

/// A post about each of the menu's first seven dishes.
pub fn menu_posts() -> Vec<Value> {
    posts_about(MENU)
}

pub fn menu_post(line: &str, format: &str) -> Value {
    let dish = line.split(':').next().unwrap();
    let text = format!("On the counter: {}", line.replacen(':', ",", 1));
    json!({ "format": format, "title": dish, "text": text, "support": [line], "hashtags": ["bakery"], "card": { "headline": dish } })
}

fn posts_about(menu: &str) -> Vec<Value> {
    let post = |(line, format)| menu_post(line, format);
    menu.split("\n\n").zip(["offer", "tip", "season"].into_iter().cycle()).take(7).map(post).collect()
}

fn written(window: &Window) -> usize {
    drafts(window).iter().filter(|draft| draft["model"] == "Scripted").count()
}

/// Plans and schedules a week about drinks, and marks all of it as posted.
fn post_a_week(window: &Window, persona: &Value) {
    const DRINKS: &str = "Flat white: a double shot with silky milk, £3.30.\n\nHot chocolate: melted from dark drops, £3.60.\n\n\
        Mint tea: a pot of fresh leaves, £2.40.\n\nOrange juice: pressed while you wait, £3.50.\n\n\
        Chai latte: simmered with ginger and cloves, £3.70.\n\nFilter coffee: roasted down the road, £2.70.\n\n\
        Elderflower soda: sparkling and lightly sweet, £2.80.";
    window.call("save_fact", &json!({ "persona": persona, "title": "Drinks", "text": DRINKS }));
    let brief = window.call("get_week_brief", &json!({}))["text"].take();
    window.call("import_week_plan", &json!({ "text": answer(brief.as_str().unwrap(), posts_about(DRINKS)) }));
    let seen: Value = drafts(window).iter().map(|it| json!({ "post": it["post"], "seen": it["seen"] })).collect();
    assert_eq!(window.call("schedule_planned_drafts", &json!({ "drafts": seen }))["left"], json!([]));
    let manual = window.call("list_manual_posts", &json!({}))["posts"].take();
    let jobs: Value = manual.as_array().unwrap().iter().map(|one| one["job"].clone()).collect();
    window.call("mark_posted", &json!({ "jobs": jobs, "posted": true }));
}

/// Counted: the news, the photos, Plan my week, Copy and open, the paste, and Schedule.
#[test]
#[ignore = "full suite"]
fn a_later_monday_with_news_and_five_photos_takes_at_most_six_actions() {
    const NEWS: &str = "New on weekdays: waffles and a coffee for £8.";
    let (Some(mut desk), model) = (Desk::new(), ScriptedModel::start()) else { return };
    desk.patient_browser();
    let (window, persona) = open_bakery(&desk, &model);
    drop(window);
    let today = testkit::HandClock::real().now().to_zoned_datetime(TimeZone::UTC).date();
    let monday = today.nth_weekday(2, Weekday::Monday).unwrap();
    let window = desk.open_at(&format!("{}T06:00:00Z", monday.nth_weekday(-1, Weekday::Monday).unwrap()));
    post_a_week(&window, &persona);
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    drop(window);
    let window = &desk.open_at(&format!("{monday}T06:00:00Z"));
    until_is("last week's posts", &json!(7), 3 * PATIENCE, || {
        window.call("get_last_week", &json!({}))["published"].take()
    });
    window.resize(1280, 720);
    window.show("#/", "#today-news");
    let input = Input::of_the_app();
    let photo = |seed| input.file(&format!("IMG_{seed}.jpg"), &camera_jpeg(&scene(1200, 900, seed), None));
    let photos = [1, 2, 3, 4, 5].map(photo);
    count_actions(window);
    // a click into a field belongs to its text, Ctrl+V is one action, and so is a choice of files
    let count = "actions.push = (it) => ['Shift', 'Control'].includes(event.key) \
            || (it === 'click' && event.target.matches('input')) || [].push.call(actions, it); \
        addEventListener('change', (event) => event.target.type === 'file' && [].push.call(actions, 'files'), true)";
    window.script(count, &[]);

    by_id(window, "today-news").click();
    window.type_at_once(&[], NEWS);
    window.choose_files("#today-photo-files", &photos.each_ref().map(PathBuf::as_path));
    window.see_within("Added 5 photos", 3 * PATIENCE);
    by_id(window, "today-plan").click();
    window.find("//*[contains(@class, 'note-chip')][contains(., 'waffles')]");
    shows(window, ".planned-post", 0);
    inspect(window, "week-unwritten");
    let brief = copy_brief(window);
    assert_eq!(desk.opened(), "https://chatgpt.com/");
    by_id(window, "plan-copy-photos");
    inspect(window, "week-waiting");
    let mut posts = menu_posts();
    posts.insert(0, json!({ "format": "offer", "title": "Waffles", "text": NEWS, "support": [NEWS] }));
    posts.truncate(7);
    let listed = brief.split_once("## Photos").unwrap().1.lines();
    let numbers = listed.filter_map(|line| line.strip_prefix("- ")?.split_once(':')?.0.parse::<u32>().ok());
    for (post, number) in posts.iter_mut().zip(numbers) {
        post["photo"] = json!(number);
    }
    assert_eq!(posts.iter().filter(|post| post["photo"].is_number()).count(), 5, "{brief}");
    let _clipboard = input.copy("UTF8_STRING", answer(&brief, posts).as_bytes());
    input.press("ctrl+v");
    until_is("the drafts", &7, 3 * PATIENCE, || written(window));
    shows(window, "#week-plan[data-writing='false'] .planned-post", 7);
    let planned = drafts(window);
    by_id(window, "plan-schedule-all").click();
    by_id(window, "plan-outcome");

    let actions = window.script("return actions.map(String)", &[]);
    assert!(actions.as_array().unwrap().len() <= 6, "{actions}");
    assert_eq!(window.call("count_posts", &json!({}))["scheduled"], 7, "{planned:#?}");
    assert!(planned[0]["text"].as_str().unwrap().contains("£8"), "{planned:#?}");
}

#[test]
#[ignore = "full suite"]
fn news_that_is_still_in_its_field_is_saved_and_copied() {
    let (Some(desk), model) = (Desk::new(), ScriptedModel::start()) else { return };
    let (window, persona) = open_bakery(&desk, &model);
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    window.show("#/calendar/plan", "#plan-news-text");
    by_id(&window, "plan-news-text").rewrite("We have a new oven.");
    assert!(copy_brief(&window).contains("We have a new oven."));
    assert_eq!(window.call("list_notes", &json!({}))["notes"][0]["text"], "We have a new oven.");

    by_id(&window, "plan-news-text").rewrite("Ben has joined us.");
    window.see("Copy again, so that the chat gets it too.");
    let brief = copy_brief(&window);
    assert!(brief.contains("We have a new oven.") && brief.contains("Ben has joined us."), "{brief}");
}

#[test]
#[ignore = "full suite"]
fn an_answer_is_refused_completed_undone_and_pasted_after_a_restart() {
    let (Some(desk), model) = (Desk::new(), ScriptedModel::start()) else { return };
    let (window, persona) = open_bakery(&desk, &model);
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    window.show("#/calendar/plan", "#plan-chat");
    let input = Input::of_the_app();
    by_id(&window, "plan-write-week").click();
    by_id(&window, "writer-paste").click();
    focus_matches(&window, "#plan-copy-brief");
    inspect(&window, "week-chat-empty");
    by_id(&window, "plan-read-brief").click();
    window.find("//dialog[@open]//pre[contains(., 'Rye loaf')]");
    inspect(&window, "week-chat-brief");
    window.press(&[key::ESCAPE]);
    let whole = answer(&copy_brief(&window), menu_posts());

    // in the field, which has the focus now
    let _clipboard = input.copy("UTF8_STRING", b"Sorry, I can't help with that.");
    input.press("ctrl+v");
    window.find("//*[@id='plan-chat']//*[@role='alert']");
    assert_eq!(by_id(&window, "plan-answer").read(), "Sorry, I can't help with that.");
    inspect(&window, "week-chat-refused");
    let _clipboard = input.copy("UTF8_STRING", whole.split("Seeded baguette").next().unwrap().as_bytes());
    input.press("ctrl+v");
    shows(&window, ".planned-post img", 5);
    // the follow-up outlasts the page
    shows(&window, "#plan-follow-up", 1);
    window.show("#/accounts", "h1");
    shows(&window, "#week-plan", 0);
    window.show("#/calendar/plan", "#plan-follow-up");
    window.button("Ask for the missing 2").click();
    copied("UTF8_STRING", b"Software has checked");
    inspect(&window, "week-chat-cut-off");

    // one key undoes all of it
    window.find("//article//footer").click();
    window.press(&["z"]);
    shows(&window, ".planned-post, #plan-remarks", 0);

    // with a model, one button replaces both steps
    window.call("choose_model", &json!({ "url": model.url(), "model": "tiny" }));
    by_id(&window, "plan-write-week");
    shows(&window, "#plan-answer", 0);
    by_id(&window, "plan-switch-writer").click();
    by_id(&window, "plan-later").click();
    let following = answer(&copy_brief(&window), menu_posts());
    assert_ne!(following, whole);
    drop(window);

    let window = &desk.open();
    window.show("#/calendar/plan", "#plan-write-week");
    let _clipboard = input.copy("UTF8_STRING", following.as_bytes());
    let input = Input::of_the_app();
    input.press("ctrl+v");
    until_is("the drafts", &7, 3 * PATIENCE, || written(window));
    shows(window, "#week-plan[data-writing='false']", 1);
    input.press("ctrl+v");
    window.see("These posts are already in your plan.");
    window.find("//*[@id='plan-left-over'][@open]/p[. = 'Shall I change anything?']");
    inspect(window, "week-chat-left-over");
    assert_eq!(drafts(window).len(), 7);
}

#[test]
fn an_edit_reaches_each_network_or_names_the_one_that_differs() {
    let Some(desk) = Desk::new() else { return };
    let window = &desk.open_past_welcome();
    window.resize(1280, 800);
    let accounts = ["linkedin", "instagram", "x"].map(|network| add_manual(window, network, "bakery"));
    let text = json!({ "name": "Bakery", "color": "fern", "voice": "", "audience": "", "accounts": accounts });
    window.call("save_persona", &json!({ "persona": null, "text": text }));
    let persona = window.call("list_personas", &json!({}))[0]["persona"]["id"].take();
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    let mut posts = menu_posts();
    posts.truncate(2);
    // too long for X, which gets the short text
    let more = "Come and smell it for yourself, take a seat by the window, and tell us what you would like us to bake next. \
        We bake it slowly, and we think that you can taste the difference. Bring a friend, and share it while it is warm.";
    posts[0]["short"] = posts[0]["text"].clone();
    posts[0]["text"] = json!(format!("{}\n\n{more}", posts[0]["short"].as_str().unwrap()));
    let brief = window.call("get_week_brief", &json!({}))["text"].take();
    window.call("import_week_plan", &json!({ "text": answer(brief.as_str().unwrap(), posts) }));
    window.show("#/calendar/plan", ".planned-post img");
    window.find("//article//button[@class='planned-checked']").click();
    window.find("//article//blockquote[contains(., 'a dark sourdough with caraway')]");
    window.press(&[key::ESCAPE]);

    // another headline changes no caption
    window.find("//article//footer").click();
    window.press(&["w"]);
    by_id(window, "planned-words-headline").rewrite("Dark rye");
    window.press(&[key::CONTROL, key::ENTER]);
    window.see_within("Picture changed.", 3 * PATIENCE);
    assert_eq!(window.call("get_week_schedule", &json!({}))["held"], json!([]));
    shows(window, ".planned-share", 0);

    window.find("//article//footer").click();
    window.press(&[key::ENTER]);
    window.find("//*[@id='calendar-panel']//textarea").rewrite("The rye is taking a break.");
    window.see("X keeps its own text. Edits here don’t reach it.");
    let has = |network: &str, words: &str| {
        let is_it =
            |version: &Value| version["network"] == network && version["text"].as_str().unwrap().starts_with(words);
        drafts(window)[0]["versions"].as_array().unwrap().iter().any(is_it)
    };
    until("Instagram has it", PATIENCE, || has("instagram", "The rye is taking a break.\n\n#bakery").then_some(()));
    inspect(window, "week-plan-other-words");
    window.press(&[key::ESCAPE]);
    window.find("//article[contains(., 'X has a different text.')]");
    by_id(window, "plan-schedule-all").click();
    window.find("//*[@id='plan-outcome'][contains(., 'Scheduled 1 post.')]");
    window.find("//*[@id='plan-held'][contains(., 'needs a fix')][contains(@title, 'its text for X')]");
    window.find("//article[contains(., 'X has a different text.')]");
    shows(window, ".planned-post:has(.planned-share):has(.planned-keep-versions):not(:has(.planned-tick))", 1);
    inspect(window, "week-plan-missed");
    let draft = &drafts(window)[0];
    let seen = json!({ "drafts": [{ "post": draft["post"], "seen": draft["seen"] }] });
    let left = window.call("schedule_planned_drafts", &seen)["left"].take();
    assert!(left[0]["why"]["message"].as_str().unwrap().contains("its text for X"), "{left}");

    window.find("//article//footer").click();
    window.press(&[key::ENTER]);
    by_id(window, "share-text").click();
    shows(window, "#share-text, .planned-doubts", 0);
    // the bar is hidden beside the editor
    window.find("//*[@id='calendar-panel']//textarea").click();
    window.press(&[key::ESCAPE]);
    by_id(window, "plan-schedule-all").click();
    window.find("//*[@id='plan-outcome'][contains(., 'Scheduled 2 posts.')]");
    shows(window, "#plan-held", 0);
}

#[test]
#[ignore = "full suite"]
fn a_pasted_article_becomes_drafts_and_a_brief_of_its_own() {
    let (Some(desk), model) = (Desk::new(), ScriptedModel::start()) else { return };
    let (window, _) = open_bakery(&desk, &model);
    window.show("#/calendar/plan", "#plan-chat");
    window.press(&["l"]);
    by_id(&window, "piece-text").click();
    let article = "Keeping rye\n\nRye keeps best in a linen bag with its cut side down, because plastic traps moisture and invites \
        mould.\n\nStale rye makes good crumbs for dumplings, and a slice or two will thicken any winter soup nicely.";
    let input = Input::of_the_app();
    let _clipboard = input.copy("UTF8_STRING", article.as_bytes());
    input.press("ctrl+v");
    shows(&window, "#piece-link", 1);
    inspect(&window, "week-piece");
    by_id(&window, "piece-start").click();
    window.find("//*[@id='plan-chat']//h2[contains(., 'Keeping rye')]");
    assert!(copy_brief(&window).contains("Every post is about the long piece"));
    by_id(&window, "plan-back").click();
    // they are spread over two weeks
    shows(&window, ".planned-post", 1);
    window.see("1 draft waits in another week.");
}

#[test]
#[ignore = "full suite"]
fn a_pasted_week_is_scheduled_by_the_earliest_possible_click() {
    let (Some(desk), model) = (Desk::new(), ScriptedModel::start()) else { return };
    let (window, persona) = open_bakery(&desk, &model);
    let window = &window;
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    window.show("#/calendar/plan", "#plan-chat");
    let brief = copy_brief(window);
    let click_at_once = "new MutationObserver((_, observer) => { \
            const button = document.querySelector('#plan-schedule-all:enabled:not([aria-disabled=true])'); \
            if (button) { observer.disconnect(); button.click(); } \
        }).observe(document.body, { subtree: true, childList: true, attributes: true })";
    window.script(click_at_once, &[]);
    let input = Input::of_the_app();
    let _clipboard = input.copy("UTF8_STRING", answer(&brief, menu_posts()).as_bytes());
    input.press("ctrl+v");
    let scheduled = || window.call("count_posts", &json!({}))["scheduled"].take();
    until_is("the scheduled posts", &json!(7), 3 * PATIENCE, scheduled);
}

#[test]
#[ignore = "full suite"]
fn toasts_cover_no_post_and_the_calendar_names_its_phone_button() {
    let (Some(desk), model) = (Desk::new(), ScriptedModel::start()) else { return };
    let (window, persona) = open_bakery(&desk, &model);
    let window = &window;
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    window.call("draft_week", &json!({}));
    window.resize(1280, 720);
    window.show("#/calendar/plan", "#plan-schedule-all:enabled");
    by_id(window, "plan-schedule-all").click();
    let is_clear = "const box = (it) => it.getBoundingClientRect(), week = box(document.getElementById('week-plan')); \
        const toasts = [...document.querySelectorAll('.toast')].map(box); \
        return toasts.length > 0 && toasts.every((toast) => toast.right <= week.left || toast.bottom <= week.top)";
    until_is("the toast is beside the week", &json!(true), PATIENCE, || window.script(is_clear, &[]));
    window.script("document.querySelector('.app').classList.add('collapsed')", &[]);
    until_is("the toast is above the week", &json!(true), PATIENCE, || window.script(is_clear, &[]));

    window.show("#/calendar", "#week-to-phone");
    assert_eq!(window.script("return document.getElementById('week-to-phone').offsetWidth > 100", &[]), true);
    window.find("//*[@id='week-to-phone'][contains(., 'Send to my phone')]");
}
