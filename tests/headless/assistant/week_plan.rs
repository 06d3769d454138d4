//! "Plan my week" as drafts.

use std::collections::BTreeSet;

use jiff::{SignedDuration, ToSpan as _};
use serde_json::{Value, json};
use testkit::model::Reply;
use testkit::sites::Site;
use testkit::{TeamServer, picture, until};

use super::Scene;
use crate::ada::{self, Program, ask};
use crate::personas::add_persona;
use crate::teams::privacy::holding;
use crate::teams::{PATIENCE, bakery};

const MENU: &str = "# Seeded rye\nOur seeded rye costs £5.20. It is dense and moist, with sunflower and pumpkin seeds.\n\n\
    # Cardamom bun\nKnotted by hand each morning from a buttery dough.\n\n\
    # Quince tart\nAlmond pastry under slices of poached fruit.\n\n\
    # Garden terrace\nTwenty seats stand beneath an old walnut tree.\n\n\
    # Gift vouchers\nPrinted on recycled paper and valid at the counter.\n\n\
    # Harvest supper\nA long table with soup and cider on 3 October 2020.\n\n\
    # Cookies\nThis website uses cookies to measure visits and improve your experience.";

pub fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

pub fn drafts(program: &impl Program) -> Vec<Value> {
    list(&ask(program, "list_planned_drafts", json!({}))["drafts"]).to_vec()
}

fn title(draft: &Value) -> &str {
    draft["topic"]["source"]["title"].as_str().unwrap()
}

fn titles(drafts: &[Value]) -> BTreeSet<&str> {
    drafts.iter().map(title).collect()
}

/// A persona with the menu and three slots a week.
pub fn set_up(program: &impl Program, networks: &[&str]) -> Value {
    let accounts: Value = networks.iter().map(|network| ada::add_manual(program, network, "bakery")).collect();
    let persona = add_persona(program, "Bakery", &accounts);
    ask(program, "save_fact", json!({ "persona": persona, "title": "Menu", "text": MENU }));
    let slots = json!([{ "time": "09:00:00", "days": ["MO", "WE", "FR"] }]);
    let queue = json!({ "name": "Mornings", "persona": persona, "accounts": [], "zone": "UTC", "slots": slots });
    ask(program, "save_queue", json!({ "text": queue }));
    persona
}

pub fn next_week() -> jiff::civil::Date {
    testkit::scripted::now().to_zoned_datetime(jiff::tz::TimeZone::UTC).date() + 7.days()
}

/// A fixed week, so that no slot comes or goes while a test runs.
pub fn plan(program: &impl Program) -> Value {
    ask(program, "draft_week", json!({ "from": next_week() }))
}

pub fn schedule(program: &impl Program, drafts: &[Value]) -> Value {
    let seen: Value = drafts.iter().map(|draft| json!({ "post": draft["post"], "seen": draft["seen"] })).collect();
    ask(program, "schedule_planned_drafts", json!({ "drafts": seen }))
}

/// Keeps each draft first, as a website's passages need.
pub fn keep_and_schedule(program: &impl Program, drafts: &[Value]) -> Value {
    for draft in drafts {
        ask(program, "keep_planned_draft", json!({ "post": draft["post"], "kept": true }));
    }
    schedule(program, drafts)
}

pub fn stored(program: &impl Program, draft: &Value) -> Value {
    ask(program, "get_post", json!({ "post": draft["post"] }))["post"].take()
}

pub fn edit(program: &impl Program, draft: &Value, text: &str) {
    let mut post = stored(program, draft);
    post["draft"]["base"]["parts"][0]["text"] = json!(text);
    ask(program, "edit_draft", json!({ "post": draft["post"], "read": post["version"], "draft": post["draft"] }));
}

/// What a model that keeps to its source would write.
fn answer(draft: &Value, ending: &str) -> String {
    format!("{} is waiting for you. {} {ending}", title(draft), draft["topic"]["source"]["text"].as_str().unwrap())
}

#[test]
fn without_a_model_a_week_has_topics_and_pictures_survives_a_restart_and_is_scheduled() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["instagram", "x"]);
    let photo = ada::import(&scene.laptop, "tart.png", &picture::png(900, 320, 1)).unwrap()["id"].take();
    let text = json!({ "name": "tart.png", "alt": "A quince tart on a plate", "folder": "", "tags": [] });
    scene.ask("edit_media", json!({ "media": photo, "text": text }));
    let planned = plan(&scene.laptop);
    assert_eq!((list(&planned["added"]).len(), &planned["stopped"]["model"]), (3, &json!("not_chosen")), "{planned}");
    assert_eq!(plan(&scene.laptop)["shortfall"], "no_free_slots");

    let scene = scene.restarted();
    let week = drafts(&scene.laptop);
    assert_eq!(titles(&week).len(), 3, "{week:?}");
    for draft in &week {
        assert_eq!(json!([draft["persona"], draft["topic"]["origin"], draft["model"]]), json!([persona, "Menu", null]));
        assert!(draft["topic"]["reason"].as_str().unwrap().starts_with("No post") && draft["text"] != "", "{draft}");
        let card = scene.ask("find_cards", json!({ "media": [draft["image"]["media"]] }))[0]["card"].take();
        assert!(card["text"]["slides"][0]["photo"].is_null(), "no photo is guessed from its words: {draft}");
        assert!(card.is_object(), "{draft}");
        assert_eq!(stored(&scene.laptop, draft)["status"], "draft");
    }

    let done = schedule(&scene.laptop, &week);
    assert_eq!((list(&done["scheduled"]).len(), &done["left"]), (3, &json!([])), "{done}");
    assert!(week.iter().all(|draft| stored(&scene.laptop, draft)["schedule"]["at"] == draft["at"]));
    assert_eq!(list(&schedule(&scene.laptop, &week)["scheduled"]).len(), 3, "a repeated request has the same reply");

    let later = scene.ask("draft_week", json!({ "from": next_week() + 7.days() }));
    let rest = drafts(&scene.laptop);
    assert_eq!((rest.len(), &later["shortfall"]), (2, &json!("no_topics")), "the supper is over: {rest:?}");
    assert!(titles(&rest).is_disjoint(&titles(&week)));
    scene.ask("undo", json!({ "undo": done["undo"] }));
    assert_eq!(drafts(&scene.laptop).len(), 5);
}

#[test]
fn a_model_that_fails_or_is_cancelled_loses_nothing_and_goes_on_later() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    plan(&scene.laptop);
    let week = drafts(&scene.laptop);
    scene.choose("tiny");
    scene.model.will([Reply::text(&answer(&week[0], "See you!")), Reply::Stalls("Fresh".to_owned())]);
    let cancelled = std::thread::scope(|scope| {
        let planning = scope.spawn(|| plan(&scene.laptop));
        until("the second post is being written", PATIENCE, || {
            let listed = scene.ask("list_planned_drafts", json!({}));
            (listed["runs"][0]["writing"] == week[1]["post"] && listed["drafts"][0]["model"] == "tiny").then_some(())
        });
        let mut requests = 0;
        until("the model is asked for it", PATIENCE, || {
            requests += scene.model.take_requests().len();
            (requests == 2).then_some(())
        });
        scene.ask("cancel_draft_week", json!({}));
        planning.join().unwrap()
    });
    assert_eq!(
        json!([cancelled["added"], cancelled["written"], cancelled["stopped"]["model"]]),
        json!([[], 1, "cancelled"])
    );

    scene.model.will([Reply::error(401, "no")]);
    assert_eq!(plan(&scene.laptop)["stopped"]["model"], "bad_key");
    edit(&scene.laptop, &week[2], "My own words.");
    scene.model.will_say(&[&answer(&week[1], "Come by!")]);
    let continued = plan(&scene.laptop);
    assert_eq!(json!([continued["written"], continued["stopped"]]), json!([1, null]));
    let now = drafts(&scene.laptop);
    assert_eq!(
        json!([now[1]["model"], now[1]["image"], now[2]["text"]]),
        json!(["tiny", week[1]["image"], "My own words."])
    );
    assert_eq!(stored(&scene.laptop, &now[1])["draft"]["assisted_by"], json!({ "tiny": 1 }));

    let reworded = format!("Have you met our {} yet? Ask us about it.", title(&week[0]).to_lowercase());
    scene.model.will_say(&[&reworded]);
    let replaced = scene.ask("replace_planned_draft", json!({ "post": week[0]["post"], "with": "wording" }));
    assert!(drafts(&scene.laptop)[0]["text"].as_str().unwrap().starts_with("Have you met"));
    scene.ask("undo", json!({ "undo": replaced["undo"] }));
    assert_eq!(drafts(&scene.laptop)[0], now[0]);
}

#[test]
#[ignore = "full suite"]
fn replaced_and_discarded_topics_do_not_come_back_and_both_can_be_undone() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    plan(&scene.laptop);
    let week = drafts(&scene.laptop);
    let another = json!({ "post": week[0]["post"], "with": "topic" });
    let replaced = scene.ask("replace_planned_draft", another.clone());
    let fourth = drafts(&scene.laptop).remove(0);
    assert!(!titles(&week).contains(title(&fourth)) && fourth["at"] == week[0]["at"], "{fourth}");
    scene.ask("undo", json!({ "undo": replaced["undo"] }));
    let discarded = scene.ask("discard_planned_drafts", json!({ "posts": [week[1]["post"]] }));
    assert_eq!(drafts(&scene.laptop).len(), 2);
    scene.ask("undo", json!({ "undo": discarded["undo"] }));
    assert_eq!(drafts(&scene.laptop), week);

    scene.ask("discard_planned_drafts", json!({ "posts": [week[1]["post"]] }));
    plan(&scene.laptop);
    let fifth = drafts(&scene.laptop).remove(1);
    assert!(!titles(&week).contains(title(&fifth)) && title(&fifth) != title(&fourth), "{fifth}");
    let refused = scene.laptop.call("replace_planned_draft", another).unwrap_err();
    assert_eq!(refused.answer["input"]["problem"]["kind"], "no_other_topic");
}

#[test]
fn schedule_all_leaves_what_changed_contradicts_the_facts_or_is_only_a_note() {
    let scene = Scene::bare();
    let persona = add_persona(&scene.laptop, "Bakery", &json!([ada::add_manual(&scene.laptop, "linkedin", "bakery")]));
    scene.ask("save_fact", json!({ "persona": persona, "title": "Menu", "text": MENU }));
    let idea = json!({ "title": "Our birthday", "note": "ask Nora for the old photo", "link": "", "tags": [] });
    let (idea, day) = (scene.ask("save_idea", json!({ "text": idea }))["idea"].take(), next_week() + 2.days());
    scene.ask("set_idea_day", json!({ "idea": idea, "day": day, "time": "16:30:00" }));
    let campaign = json!({ "name": "Picnic weeks", "from": next_week(), "to": day, "brief": "Margin is 70%" });
    scene.ask("save_campaign", json!({ "text": campaign }));
    plan(&scene.laptop);
    let week = drafts(&scene.laptop);
    assert_eq!(week.len(), 7, "without a queue, each day gets a post");
    assert_eq!(json!([title(&week[2]), week[2]["when"]["local"]]), json!(["Our birthday", format!("{day}T16:30:00")]));
    assert_eq!(scene.ask("list_dated_ideas", json!({}))[0]["post"], week[2]["post"]);
    let campaign = stored(&scene.laptop, &week[0])["draft"].take();
    assert!(campaign["labels"] == json!(["Picnic weeks"]) && !campaign.to_string().contains("Margin"), "{campaign}");

    scene.ask("keep_planned_draft", json!({ "post": week[0]["post"], "kept": true }));
    edit(&scene.laptop, &week[3], "Our seeded rye costs £9.90.");
    scene.ask("move_planned_draft", json!({ "post": week[5]["post"], "when": week[4]["when"] }));
    let seen = drafts(&scene.laptop);
    edit(&scene.laptop, &week[6], "Changed after it was read.");
    let done = schedule(&scene.laptop, &seen);
    let why = |left: &Value| json!([left["why"]["input"]["problem"]["kind"], left["why"]["reject"]["reject"]]);
    let reasons: Value = list(&done["left"]).iter().map(why).collect();
    let expected =
        json!([["needs_review", null], ["contradiction", null], ["time_taken", null], [null, "not_as_read"]]);
    assert_eq!((reasons, list(&done["scheduled"]).len()), (expected, 3), "{done}");
}

#[test]
#[ignore = "full suite"]
fn it_learns_from_edits_tells_the_model_and_forgets() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    plan(&scene.laptop);
    let week = drafts(&scene.laptop);
    scene.choose("tiny");
    let praised = |draft: &Value| answer(draft, "").replace("is waiting", "is delightful and waiting");
    scene.model.will(week.iter().map(|draft| Reply::text(&praised(draft))));
    assert_eq!(plan(&scene.laptop)["written"], 3);
    let lessons = || scene.ask("list_plan_lessons", json!({}));
    let word = || list(&lessons()["lessons"]).iter().find(|one| one["key"] == "word:delightful").cloned();
    for draft in &week {
        assert_eq!(word(), None);
        edit(&scene.laptop, draft, &answer(draft, ""));
        scene.ask("keep_planned_draft", json!({ "post": draft["post"], "kept": true }));
    }
    assert_eq!(word().unwrap()["sentence"], "Avoid “delightful”. You removed it from 3 of 3 posts.");
    assert_eq!(lessons()["edited"], 3);

    scene.model.take_requests();
    scene.ask("draft_week", json!({ "from": next_week() + 7.days() }));
    assert!(String::from_utf8_lossy(&scene.model.take_requests()[0].body).contains("delightful"));
    let forgotten = scene.ask("forget_plan_lessons", json!({}));
    assert_eq!(json!([lessons()["lessons"], lessons()["edited"]]), json!([[], 0]));
    scene.ask("undo", json!({ "undo": forgotten["undo"] }));
    assert!(word().is_some());
}

#[test]
#[ignore = "full suite"]
fn two_computers_fill_a_slot_once_and_approval_is_still_needed() {
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    set_up(&ada, &["linkedin"]);
    crate::teams::approvals::covers_everything(&ada, &[&ada], &json!("any"));
    ada.settles();
    ben.settles();
    server.stop();
    let planned = [&ada, &ben].map(|laptop| plan(laptop)["added"].take());
    assert_eq!((list(&planned[0]).len(), &planned[0]), (3, &planned[1]));
    server.begin();
    [&ada, &ben, &ada].into_iter().for_each(|laptop| laptop.settles());
    let week = drafts(&ben);
    assert_eq!((week.len(), &week), (3, &drafts(&ada)));
    assert!(week.iter().all(|draft| draft["edited"] == false), "{week:?}");
    assert_eq!(json!([ada.team()["attention"], ben.team()["attention"]]), json!([[], []]));

    let done = schedule(&ben, &week);
    assert_eq!((list(&done["in_review"]).len(), &done["scheduled"]), (3, &json!([])), "{done}");
    ben.settles();
    ada.settles();
    assert_eq!((drafts(&ada).len(), &stored(&ada, &week[0])["status"]), (0, &json!("in_review")));
}

#[test]
fn retention_removes_a_discarded_draft_with_what_was_kept_beside_it() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    plan(&scene.laptop);
    let draft = drafts(&scene.laptop).remove(0);
    scene.ask("discard_planned_drafts", json!({ "posts": [draft["post"]] }));
    scene.clock.set_by(SignedDuration::from_hours(31 * 24));
    scene.ask("set_retention", json!({ "retention": { "posts_days": 30 } }));
    assert_eq!(scene.ask("list_plan_lessons", json!({}))["discarded"], 0);
    scene.laptop.end();
    let profile = scene.folder.path().join("profile");
    let mut traces = holding(&profile, &[draft["post"].as_str().unwrap()]);
    traces.retain(|path| !path.starts_with(profile.join("backups")));
    assert!(traces.is_empty(), "{traces:?}");
}

/// Sets up a persona from a site, for three networks that need three sizes of card.
pub(super) fn from_site(scene: &Scene, site: &Site) {
    scene.ask("change_settings", json!({ "settings": { "private_servers": [site.exception()] } }));
    for network in ["instagram", "linkedin", "x"] {
        ada::add_manual(&scene.laptop, network, "shop");
    }
    let proposed = scene.ask("propose_persona", json!({ "url": site.url() }));
    scene.ask("accept_persona", json!({ "proposal": proposed["proposal"] }));
}

#[test]
#[ignore = "full suite"]
fn a_websites_passage_is_scheduled_only_after_a_person_has_kept_or_edited_it() {
    let scene = Scene::bare();
    let site = Site::empty();
    let page = "<!doctype html><html lang=\"en\"><title>Reed Boats</title><main><h1>Reed Boats</h1>\
        <h2>Winter storage</h2><p>Your boat rests on padded racks in a dry barn until the river has thawed.</p>\
        <h2>Lantern tours</h2><p>Now that the midsummer nights are here, we drift down to the weir after dark.</p>\
        <h2>Rowing lessons</h2><p>Beginners learn to feather an oar on the calm water above the mill.</p></main>";
    site.put("/", 200, page);
    from_site(&scene, &site);
    plan(&scene.laptop);
    let passages =
        || Vec::from_iter(drafts(&scene.laptop).into_iter().filter(|one| one["topic"]["is_passage"] == true));
    let week = passages();
    assert_eq!(week.len(), 3, "{week:?}");
    scene.choose("tiny");
    scene.model.will_say(&["I can't write JSON.", &answer(&week[0], "See you!")]);
    scene.ask("replace_planned_draft", json!({ "post": week[0]["post"], "with": "wording" }));
    assert_eq!(passages()[0]["model"], "tiny");

    let done = schedule(&scene.laptop, &passages());
    let kinds: Value = list(&done["left"]).iter().map(|left| left["why"]["input"]["problem"]["kind"].clone()).collect();
    assert_eq!((&done["scheduled"], kinds), (&json!([]), json!(vec!["starting_point"; 3])), "{done}");
    let counted = scene.ask("get_week_schedule", json!({}));
    let waiting = list(&counted["held"]).iter().filter(|held| held["hold"] == "starting_point").count();
    assert_eq!((&counted["ready"], waiting), (&json!([]), 3), "{counted}");

    // without the networks' own versions, which would still have the passage
    let mut post = stored(&scene.laptop, &week[1]);
    post["draft"]["base"]["parts"][0]["text"] = json!("Come out on the river with us.");
    for target in post["draft"]["targets"].as_array_mut().unwrap() {
        target["variant"] = Value::Null;
    }
    scene.ask("edit_draft", json!({ "post": week[1]["post"], "read": post["version"], "draft": post["draft"] }));
    assert_eq!(schedule(&scene.laptop, &passages())["scheduled"], json!([week[1]["post"]]));
    assert_eq!(keep_and_schedule(&scene.laptop, &passages()[..1])["scheduled"], json!([week[0]["post"]]));
}

#[test]
fn a_new_article_is_planned_once_with_its_link() {
    let (scene, site) = (Scene::bare(), Site::bikes());
    from_site(&scene, &site);
    let feed = site.requests().into_iter().find(|path| path.contains(".atom")).unwrap();
    let (link, now) = (format!("{}chains", site.url()), testkit::scripted::now() - SignedDuration::from_hours(1));
    let item = |title: &str, link: &str, at: jiff::Timestamp| {
        format!(
            "<entry><id>{link}</id><title>{title}</title><link href=\"{link}\"/><published>{at}</published></entry>"
        )
    };
    let old = item("Last year’s tour", &format!("{link}/old"), now - SignedDuration::from_hours(400 * 24));
    let items = item("How to oil a chain", &link, now) + &old;
    site.put(&feed, 200, format!("<feed xmlns=\"http://www.w3.org/2005/Atom\"><title>News</title>{items}</feed>"));
    site.put(
        "/chains",
        200,
        "<html><nav>Spring sale</nav><main><p>Wipe each link dry before you ride off.</p></main></html>",
    );
    let brief = scene.ask("get_week_brief", json!({}))["text"].to_string();
    assert!(brief.contains("Wipe each link dry") && !brief.contains("Spring sale"), "a writer gets the whole article");
    let articles =
        |topics: Vec<Value>| Vec::from_iter(topics.into_iter().filter(|link| link.to_string().contains("chains")));
    let outline = || {
        let plan = scene.ask("plan_week", json!({ "outline_only": true }));
        articles(list(&plan["posts"]).iter().map(|post| post["request"]["source"]["link"].clone()).collect())
    };
    assert_eq!(outline(), [json!(link)]);
    let persona = scene.ask("list_personas", json!({}))[0]["persona"]["id"].take();
    let targets = json!([{ "account": ada::add_manual(&scene.laptop, "facebook", "shop") }]);
    let base = ada::content(&[&format!("Read this: {link}")]);
    let draft = json!({ "title": "", "persona": persona, "base": base, "targets": targets });
    let post = scene.ask("create_post", json!({ "draft": draft }))["post"].take();
    ada::schedule(&scene.laptop, post.as_str().unwrap(), 3_600).unwrap();
    assert_eq!(outline(), Vec::<Value>::new());
}

/// Run it with `--nocapture` to read the weeks.
#[test]
#[ignore = "full suite"]
fn each_made_up_business_gets_seven_posts_with_pictures_without_a_model() {
    for site in [Site::bakery(), Site::physio(), Site::bikes()] {
        let scene = Scene::bare();
        from_site(&scene, &site);
        scene.ask("draft_week", json!({}));
        let week = drafts(&scene.laptop);
        for draft in &week {
            println!("{} | {} | {} | {}", draft["topic"]["kind"], title(draft), draft["text"], draft["image"]["alt"]);
        }
        let done = keep_and_schedule(&scene.laptop, &week);
        assert_eq!(list(&done["scheduled"]).len(), 7, "{done}");
    }
}
