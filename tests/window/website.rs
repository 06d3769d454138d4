//! From a website to a scheduled week, as a new user.

use std::time::Duration;

use base64::Engine as _;
use serde_json::{Value, json};
use testkit::model::Reply;
use testkit::picture::{camera_jpeg, scene};
use testkit::sites::Site;
use testkit::window::{Input, Window, key};
use testkit::writers::Writers;
use testkit::{BlueskyPerson, Pds, servers, until, until_is};

use crate::cards::design;
use crate::desk::{Desk, PATIENCE, add_manual, by_id, inspect};
use crate::onboarding::count_actions;
use crate::week_chat::{answer, copied, copy_brief};
use crate::week_plan::{drafts, shows};

/// For reading a website in a debug build.
const READING: Duration = Duration::from_secs(90);
const HOME: &str = include_str!("../support/testkit/sites/bakery/index.html");

/// Each post's format, headline, text, and the words of the bakery's website that support it.
const WEEK: [[&str; 4]; 7] = [
    [
        "behind_the_scenes",
        "Meet Mabel",
        "Our sourdough starter is called Mabel, and she is older than the shop. Come and taste her work.",
        "The starter is called Mabel, and she is older than the shop.",
    ],
    [
        "offer",
        "Cakes to order",
        "A birthday or a wedding coming up? We bake cakes to order, from £38.",
        "We bake birthday and wedding cakes to order, from £38.",
    ],
    [
        "behind_the_scenes",
        "Local flour",
        "Good bread starts in the field. All our wheat grows at Trewen Farm, 12 miles from the shop.",
        "All our wheat grows at Trewen Farm, 12 miles from the shop.",
    ],
    [
        "answer",
        "Dogs are welcome",
        "Can you bring your dog? Yes, dogs are welcome, and there are twelve seats inside.",
        "There are twelve seats inside, and dogs are welcome.",
    ],
    [
        "person",
        "Shaped by hand",
        "Nine of us work here, and we still shape every loaf by hand.",
        "Today we are a team of nine, and we still shape every loaf by hand.",
    ],
    [
        "tip",
        "Come early",
        "A tip for the buns with freshly ground cardamom: come early. They are usually gone by 11am.",
        "Knotted by hand, with freshly ground cardamom. Usually gone by 11am.",
    ],
    [
        "behind_the_scenes",
        "No wasted bread",
        "What happens to unsold bread? Whatever is left at closing time goes to the Saltmouth Community Larder.",
        "Whatever is left at closing time goes to the Saltmouth Community Larder.",
    ],
];

/// The week, where the posts about sourdough and cakes have the brief's photos of them, and only two have none.
fn week(brief: &str) -> Vec<Value> {
    let post = |[format, title, text, support]: [&str; 4]| json!({ "format": format, "title": title, "text": text, "support": [support], "card": { "headline": title } });
    let mut posts = WEEK.map(post).to_vec();
    let listed = brief.split_once("## Photos").unwrap().1.lines();
    let number = |line: &str| line.strip_prefix("- ")?.split(':').next()?.parse::<u32>().ok();
    let mut photos = Vec::from_iter(listed.filter_map(|line| Some((number(line)?, line.to_lowercase()))));
    for (post, subject) in posts.iter_mut().zip(["sourdough", "cake", "", "", ""]) {
        let at = photos.iter().position(|(_, line)| line.contains(subject)).unwrap();
        post["photo"] = json!(photos.remove(at).0);
    }
    posts
}

fn actions(window: &Window) -> u64 {
    window.script("return actions.length", &[]).as_u64().unwrap()
}

/// Steps that the user could skip, and that aren't counted.
fn optional(window: &Window, steps: impl FnOnce()) {
    let before = actions(window);
    steps();
    window.script("actions.length = arguments[0]", &[json!(before)]);
}

/// Picks Poster with the mouse, and goes on to Soft with the arrow keys.
fn pick_a_look(window: &Window, input: &Input) {
    shows(window, ".look-card img", 5);
    window.find("//label[contains(., 'Suggested')][contains(@class, ' on')]");
    by_id(window, "look-poster").click();
    for look in ["Editorial", "Soft"] {
        input.press("Right");
        window.find(&format!("//label[@class='look on'][contains(., '{look}')]"));
    }
}

fn another_design(window: &Window, input: &Input) {
    let before = drafts(window)[0]["image"]["media"].take();
    window.find("//article[1]//*[contains(@class, 'another-design')]");
    window.find("//article//footer").click();
    input.press("d");
    window.see_within("Design changed.", READING);
    assert_ne!(drafts(window)[0]["image"]["media"], before);
    shows(window, ".planned-post [aria-busy]", 0);
}

fn copy_the_photos(window: &Window) {
    by_id(window, "plan-photos").click();
    shows(window, "img.plan-sheet", 1);
    inspect(window, "website-photos");
    window.press(&[key::ESCAPE]);
    shows(window, "img.plan-sheet", 0);
    by_id(window, "plan-copy-photos").click();
    copied("image/png", b"\x89PNG");
}

fn wait_for_focus(window: &Window, field: &str) {
    until(field, PATIENCE, || window.focus().starts_with(field).then_some(()));
}

/// Reads the bakery's website from the welcome screen of an empty profile, and counts the actions from there on.
fn read_website(desk: &Desk, pds: &Pds, site: &Site, ada: &BlueskyPerson) -> (Window, Input) {
    let window = desk.open_welcome();
    let links = format!("https://bsky.app/profile/{}\"></a><a href=\"https://www.instagram.com/", ada.handle);
    site.put("/", 200, HOME.replace("https://instagram.example/", &links));
    window.resize(1280, 720);
    // only what loopback needs: a real user's website and network are found without these settings
    let allowed: Vec<String> = pds.exceptions().into_iter().chain([site.exception()]).collect();
    let settings = json!({ "private_servers": allowed, "plc_directory": pds.plc, "bluesky_server": pds.url });
    window.call("change_settings", &json!({ "settings": settings }));
    let input = Input::of_the_app();
    count_actions(&window);
    // Ctrl+V is one action, and so is a text that needs Shift
    window.script("actions.push = (it) => ['Shift', 'Control'].includes(event.key) || [].push.call(actions, it)", &[]);

    wait_for_focus(&window, "INPUT#welcome-url");
    input.type_text(&site.url());
    input.press("Return");
    window.see_within("Here’s what Sendoff found", READING);
    (window, input)
}

fn schedule_within_eight_actions(window: &Window) {
    by_id(window, "plan-schedule-all").click();
    by_id(window, "plan-outcome");
    let counted = actions(window);
    println!("{counted} actions");
    assert!(counted <= 8, "{counted} actions");
}

fn account_on(window: &Window, network: &str) -> Value {
    let accounts = window.call("list_accounts", &json!({}));
    accounts.as_array().unwrap().iter().find(|view| view["account"]["network"] == network).unwrap().clone()
}

/// Connects the manual Bluesky account, and has it publish the week's first post with its picture.
fn publish_first(window: &Window, ada: &BlueskyPerson, draft: &Value) {
    let account = account_on(window, "bluesky")["account"]["id"].take();
    let password = ada.app_password("sendoff");
    let sign_in =
        json!({ "network": "bluesky", "server": "", "handle": ada.handle, "password": password, "reconnect": account });
    window.call("connect_with_password", &sign_in);
    let first = window.call("get_post", &json!({ "post": draft["post"] }))["post"].take();
    window.call("publish_now", &json!({ "post": first["id"], "read": first["version"] }));
    let sent = until("the post is on the PDS", READING, || ada.posts_with("is called Mabel").pop());
    let blob = ada.blob(sent["value"]["embed"]["images"][0]["image"]["ref"]["$link"].as_str().unwrap());
    let stored = window.call("get_image", &json!({ "media": draft["image"]["media"], "size": "full" }))["data"].take();
    assert!(stored == base64::engine::general_purpose::STANDARD.encode(blob), "the PDS has the new picture");
}

#[test]
fn a_website_and_a_sign_in_give_a_scheduled_week_in_at_most_eight_actions_with_nothing_pasted() {
    let (Some((pds, _)), Some(writers), Some(mut desk)) = (servers::servers(), Writers::start(), Desk::new()) else {
        return;
    };
    let site = Site::bakery();
    let ada = BlueskyPerson::new(pds, "ada");
    let (variable, ports) = writers.environment();
    desk.set(variable, &ports);
    desk.browser(&ada, "ada");
    let (window, _) = read_website(&desk, pds, &site, &ada);
    let window = &window;
    by_id(window, "website-accept").click();
    until("the week is offered", READING, || window.look_for("//*[@id='plan-write-week']"));
    inspect(window, "website-unwritten");

    let brief = window.call("get_week_brief", &json!({}))["text"].take();
    let brief = brief.as_str().unwrap();
    let whole = answer(brief, week(brief));
    let (start, rest) = whole.split_at(whole.find("Cakes to order").unwrap());
    let (reply, gate) = Reply::held(start, Reply::text(rest));
    writers.chatgpt.will([reply, Reply::text("All is well.")]);
    by_id(window, "plan-write-week").click();
    by_id(window, "writer-chatgpt").click();
    shows(window, "#week-plan[data-writing='true'] .planned-post img", 1);
    window.see("Writing post 2 of 7");
    inspect(window, "website-arriving");
    gate.open();
    shows(window, "#week-plan[data-writing='false'] .planned-post img", 7);
    let requests = writers.chatgpt.take_requests();
    assert_eq!(requests.len(), 2, "the plan and the last look");
    assert!(requests.iter().all(|request| request.text().contains("data:image/")), "the writer sees the pictures");
    let planned = drafts(window);
    inspect(window, "website-weekly-offer");
    schedule_within_eight_actions(window);
    assert_eq!(window.call("count_posts", &json!({}))["scheduled"], 7, "{planned:#?}");

    // one click gives the consent and turns the rule on
    let has_consent = || window.call("get_assistant", &json!({}))["writer"]["background"].take();
    let is_weekly = || window.call("list_automations", &json!({}))["automations"][0]["text"]["enabled"].clone();
    assert_eq!(json!([has_consent(), is_weekly()]), json!([false, null]));
    window.script("document.body.id = 'before'; location.reload()", &[]);
    shows(window, "body:not(#before) #plan-weekly", 1);
    by_id(window, "plan-weekly-yes").click();
    shows(window, "#plan-weekly", 0);
    assert_eq!(json!([has_consent(), is_weekly()]), json!([true, true]));
    assert_eq!(window.call("list_automations", &json!({}))["automations"][0]["level"], "draft");
    window.show("#/settings/ai", "#weekly-plan-0[aria-checked='true']");
    by_id(window, "weekly-plan-0").click();
    until_is("the rule", &json!(false), PATIENCE, is_weekly);

    publish_first(window, &ada, &planned[0]);
}

#[test]
#[ignore = "full suite"]
fn a_week_is_scheduled_from_a_website_in_at_most_eight_actions() {
    let (Some((pds, _)), Some(desk)) = (servers::servers(), Desk::new()) else { return };
    let (site, ada) = (Site::bakery(), BlueskyPerson::new(pds, "ada"));
    let (window, input) = read_website(&desk, pds, &site, &ada);
    optional(&window, || pick_a_look(&window, &input));
    inspect(&window, "website-proposal");
    by_id(&window, "website-accept").click();

    until("the week is offered", READING, || window.look_for("//*[@id='plan-write-week']")).click();
    by_id(&window, "writer-paste").click();
    by_id(&window, "plan-copy-brief");
    assert!(drafts(&window).is_empty());
    inspect(&window, "website-chat");
    let brief = copy_brief(&window);
    optional(&window, || copy_the_photos(&window));
    let clipboard = input.copy("UTF8_STRING", answer(&brief, week(&brief)).as_bytes());
    input.press("ctrl+v");
    until("the answer is taken", READING, || (drafts(&window).len() == 7).then_some(()));
    drop(clipboard);
    shows(&window, "#week-plan[data-writing='false'] .planned-post img", 7);
    optional(&window, || another_design(&window, &input));
    inspect(&window, "website-week");
    let planned = drafts(&window);
    let picture = &planned[0]["image"]["media"];
    assert_eq!(design(&window, picture)["look"], "soft");
    schedule_within_eight_actions(&window);

    assert_eq!(window.call("count_posts", &json!({}))["scheduled"], 7, "{planned:#?}");
    assert!(planned.iter().all(|draft| draft["image"].is_object() && draft["model"] == "Scripted"), "{planned:#?}");
    let [instagram, bluesky] = ["instagram", "bluesky"].map(|network| account_on(&window, network));
    assert_eq!(instagram["account"]["profile"]["handle"], "harbourbakery");
    assert_eq!([&instagram["waiting"], &bluesky["waiting"]], [7, 7]);

    publish_first(&window, &ada, &planned[0]);
}

#[test]
#[ignore = "full suite"]
fn an_unreadable_website_offers_pasting_and_corrections_are_kept() {
    let (Some(desk), site, script_only) = (Desk::new(), Site::bakery(), Site::empty()) else { return };
    script_only.put("/", 200, "<html><body><div id='root'></div><script src='/app.js'></script></body></html>");
    let window = desk.open_past_welcome();
    window.resize(1280, 800);
    let allowed = [site.exception(), script_only.exception()];
    window.call("change_settings", &json!({ "settings": { "private_servers": allowed } }));
    let account = add_manual(&window, "linkedin", "Harbour Bakery");

    window.command("Set up from a website");
    by_id(&window, "website-url").write(&format!("{}{}", script_only.url(), key::ENTER));
    window.see("only shows its text with JavaScript");
    by_id(&window, "website-text").write("We repair bicycles in Leith. A full service costs £60.");
    inspect(&window, "website-paste");
    by_id(&window, "website-use-text").click();
    by_id(&window, "website-check").click();
    window.find("//*[@id='website-facts'][contains(., '£60')]");
    by_id(&window, "website-checked").click();

    by_id(&window, "website-back").click();
    assert!(by_id(&window, "website-text").read().ends_with("£60."));
    by_id(&window, "website-url").rewrite(&site.url());
    by_id(&window, "website-read").click();
    window.see_within("on 127.0.0.1", READING);
    let [left_out, kept] =
        [1, 2].map(|place| window.find(&format!("//*[@id='website-photos']//li[{place}]//img")).attribute("alt"));
    window.find("//*[@id='website-photos']//button").click();
    by_id(&window, "website-name").rewrite("Ada’s bakery");
    // reading the site again keeps the name, and the photo stays left out
    by_id(&window, "website-back").click();
    by_id(&window, "website-read").click();
    window.see_within("on 127.0.0.1", READING);
    by_id(&window, "website-check").click();
    by_id(&window, "website-topic").write("Rye starters");
    inspect(&window, "website-corrected");
    by_id(&window, "website-checked").click();

    window.show("#/calendar", ".side");
    window.command("Set up from a website");
    assert_eq!(by_id(&window, "website-name").read(), "Ada’s bakery");
    by_id(&window, "website-accept").click();
    until("the plan opens", READING, || window.look_for("//*[@id='week-plan']").map(drop));
    let persona = window.call("list_personas", &json!({}))[0]["persona"].take();
    assert_eq!(json!([persona["text"]["name"], persona["text"]["accounts"]]), json!(["Ada’s bakery", [account]]));
    let audiences = window.call("list_audiences", &json!({})).to_string();
    assert!(audiences.contains("Rye starters") && !audiences.contains("Harbour Bakery"), "{audiences}");
    let facts = window.call("list_facts", &json!({})).to_string();
    assert!(facts.contains(r#""title":"Ada’s bakery""#), "{facts}");
    let library = window.call("list_media", &json!({})).to_string();
    assert!(library.contains(&kept) && !library.contains(&left_out), "{library}");
}

#[test]
#[ignore = "full suite"]
fn a_bio_gives_the_name_and_the_week_starts_with_own_photos_and_the_ticked_places() {
    let Some(desk) = Desk::new() else { return };
    let window = desk.open_past_welcome();
    window.resize(1280, 720);
    let input = Input::of_the_app();
    let [own, _] = ["claymia", "otherclient"].map(|handle| add_manual(&window, "x", handle));
    window.command("Set up from a website");
    by_id(&window, "website-url").write(&format!("@claymia{}", key::ENTER));
    by_id(&window, "website-text").write("Mia Brown | Stoneware mugs from a garden shed");
    until_is("the name", "Mia Brown", PATIENCE, || by_id(&window, "website-name").read());
    by_id(&window, "website-name").rewrite("Clay Mia");
    by_id(&window, "website-text").write(" in Leeds");
    let described = "Stoneware mugs from a garden shed in Leeds";
    until_is("the description", described, PATIENCE, || by_id(&window, "website-description").read());
    let photo = input.file("mug.jpg", &camera_jpeg(&scene(1200, 900, 1), None));
    window.choose_files("#website-photo-files", &[photo.as_path()]);
    shows(&window, "#website-photos img", 1);
    window.find("//li[@data-network='instagram']//label").click();
    inspect(&window, "website-bio");
    assert_eq!(window.call("list_accounts", &json!({})).as_array().unwrap().len(), 2, "nothing is saved yet");

    by_id(&window, "website-accept").click();
    until("the week opens", READING, || window.look_for("//*[@id='week-plan']").map(drop));
    let persona = window.call("list_personas", &json!({}))[0]["persona"]["text"].take();
    assert_eq!(persona["name"], "Clay Mia");
    let accounts = persona["accounts"].as_array().unwrap();
    assert!(accounts.len() == 2 && accounts.contains(&json!(own)), "{accounts:?}");
    assert!(window.call("list_media", &json!({})).to_string().contains("mug"));
}
