//! Asking for a change to a post: by copy and paste, and with a connected writer.

use serde_json::{Value, json};
use testkit::model::Reply;
use testkit::{TeamServer, picture, until};

use super::Scene;
use super::week_plan::{drafts, edit, list, next_week, plan, schedule, set_up, stored};
use crate::ada::{self, Program, ask};
use crate::personas::add_persona;
use crate::teams::{PATIENCE, bakery};

const RYE: &str = "Dense, moist and full of seeds, and good with everything. Our seeded rye is £5.20.";
const SHORT: &str = "Our seeded rye is £5.20.";
const LOAF: &str = "A dark loaf on a board.";
const PRICE: &str = "Our seeded rye costs £5.20";

/// An offer with a photo, and a second post. Returns the persona and the plan's answer.
fn write_week(program: &impl Program) -> (Value, String) {
    let persona = set_up(program, &["instagram", "x"]);
    ada::import(program, "rye.png", &picture::png(900, 700, 1)).unwrap();
    let brief = ask(program, "get_week_brief", json!({ "from": next_week() }));
    let slot = |at: usize| brief["slots"][at]["local"].as_str().unwrap().replace('T', " ");
    let answer = json!({ "posts": [
        { "slot": slot(0), "format": "offer", "title": "Rye", "text": RYE, "hashtags": ["rye"], "support": [PRICE],
            "photo": brief["photos"][0][0], "alt": LOAF, "card": { "headline": "Seeded rye", "price": "£5.20" } },
        { "slot": slot(1), "format": "tip", "title": "Buns", "text": "Each cardamom bun is knotted by hand.",
            "support": ["Knotted by hand each morning"], "card": { "headline": "A bun in the making" } },
    ] });
    ask(program, "import_week_plan", json!({ "text": answer.to_string() }));
    (persona, answer.to_string())
}

/// The scripted model's usual context has no room for a request.
fn connect_writer(scene: &Scene) {
    scene.model.set_context(32_768);
    scene.choose("tiny");
}

pub(super) fn wish(program: &impl Program, draft: &Value, wish: Value) -> Value {
    ask(program, "ask_for_change", json!({ "post": draft["post"], "wish": wish }))
}

fn request(program: &impl Program) -> String {
    ask(program, "get_change_request", json!({}))["text"].as_str().unwrap().to_owned()
}

fn labels(request: &str) -> Vec<String> {
    let headings = request.lines().filter_map(|line| line.strip_prefix("### "));
    headings.map(|heading| heading.split(' ').next().unwrap().to_owned()).collect()
}

fn paste(program: &impl Program, posts: Value) -> Value {
    ask(program, "import_week_plan", json!({ "text": json!({ "posts": posts }).to_string() }))
}

/// Answers the request's first post.
pub(super) fn answer(program: &impl Program, mut post: Value) -> Value {
    post["rewrite"] = json!(labels(&request(program))[0]);
    paste(program, json!([post]))
}

fn changes(program: &impl Program) -> Vec<Value> {
    list(&ask(program, "list_post_changes", json!({}))).to_vec()
}

fn states(program: &impl Program) -> Vec<Value> {
    changes(program).iter().map(|change| change["state"]["kind"].clone()).collect()
}

pub(super) fn accept(program: &impl Program) -> Value {
    let change = changes(program).remove(0);
    ask(program, "accept_post_change", json!({ "change": change["id"], "seen": change["state"]["rewrite"]["seen"] }))
}

fn undo(program: &impl Program, done: &Value) {
    for undo in list(&done["undo"]) {
        ask(program, "undo", json!({ "undo": undo }));
    }
}

fn caption(program: &impl Program, draft: &Value) -> String {
    let mut post = stored(program, draft);
    let text = post["draft"]["base"]["parts"][0]["text"].take();
    text.as_str().unwrap().lines().next().unwrap().to_owned()
}

fn card(program: &impl Program, draft: &Value) -> Value {
    ask(program, "find_cards", json!({ "media": [draft["image"]["media"]] }))[0]["card"]["text"]["slides"][0].take()
}

#[test]
fn a_wish_survives_a_restart_and_its_rewrite_keeps_the_rest_and_is_undone() {
    let scene = Scene::bare();
    let (_, answered) = write_week(&scene.laptop);
    let before = drafts(&scene.laptop);
    assert!(scene.ask("get_change_request", json!({})).is_null());
    wish(&scene.laptop, &before[0], json!("shorter"));
    wish(&scene.laptop, &before[0], json!("shorter"));
    let scene = scene.restarted();
    let laptop = &scene.laptop;
    assert_eq!(states(laptop), ["waiting"]);
    let asked = request(laptop);
    assert!(asked.contains(RYE) && asked.contains("Quince tart") && labels(&asked).len() == 1, "{asked}");
    assert!(laptop.call("import_week_plan", json!({ "text": asked })).is_err());

    let rewrite = json!([{ "rewrite": labels(&asked)[0], "text": SHORT }]);
    let done = paste(laptop, rewrite.clone());
    let after = drafts(laptop);
    assert_eq!(json!([done["added"], done["doubtful"], states(laptop)]), json!([[before[0]["post"]], [], ["done"]]));
    for kept in ["post", "image", "at", "accounts", "edited"] {
        assert_eq!(after[0][kept], before[0][kept], "{kept}");
    }
    let draft = stored(laptop, &after[0])["draft"].to_string();
    assert!(!draft.contains("Dense") && draft.contains("#rye"), "every version follows: {draft}");
    assert_eq!(after[1], before[1]);

    assert_eq!(paste(laptop, rewrite)["unchanged"], 1);
    assert_eq!(drafts(laptop), after);
    undo(laptop, &done);
    assert_eq!(json!([drafts(laptop), states(laptop)]), json!([before, []]));

    wish(laptop, &before[0], json!("shorter"));
    answer(laptop, json!({ "text": SHORT }));
    assert_eq!(scene.ask("import_week_plan", json!({ "text": answered }))["added"], json!([]));
    assert_eq!(caption(laptop, &before[0]), SHORT, "no plan replaces what the owner asked for");
}

#[test]
fn a_subject_that_the_owner_names_is_no_repeat() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    wish(laptop, &drafts(laptop)[0], json!({ "words": "make it about sliced rye" }));
    let text = "Ask for it sliced, and breakfast is half done. The seeded rye costs £5.20.";
    let rewrite = json!({ "new_topic": true, "title": "Sliced rye", "text": text, "support": [PRICE, "sliced rye"] });
    assert_eq!(json!([answer(laptop, rewrite)["doubtful"], states(laptop)]), json!([[], ["done"]]));
}

#[test]
fn what_the_owner_states_is_true_for_that_post_and_its_card_follows() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    let before = drafts(laptop);
    let facts = scene.ask("list_facts", json!({}));
    let stated = json!({ "words": "the price is 6 now" });
    let mut post = json!({ "text": "Our seeded rye is £6.", "support": [PRICE, "the price is 6 now"] });
    wish(laptop, &before[0], stated.clone());
    let stale = answer(laptop, post.clone());
    assert_eq!(list(&stale["doubtful"]).len(), 1, "its card still has the old price");
    undo(laptop, &stale);

    wish(laptop, &before[0], stated);
    post["card"] = json!({ "headline": "Seeded rye", "price": "£6" });
    answer(laptop, post);
    let now = drafts(laptop).remove(0);
    assert_eq!(json!([now["problems"], now["contradictions"]]), json!([[], []]));
    let slide = card(laptop, &now);
    assert_eq!(json!([slide["fields"]["price"], slide["photo"]]), json!(["£6", card(laptop, &before[0])["photo"]]));
    assert_eq!(scene.ask("list_facts", json!({})), facts);

    wish(laptop, &now, json!("funnier"));
    let again = answer(laptop, json!({ "text": "Rye not? Our seeded rye is £6." }));
    assert_eq!(again["doubtful"], json!([]), "the statement stays with the post");
}

#[test]
fn an_invented_price_and_a_wishs_own_words_hold_the_rewrite() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    for text in ["Our seeded rye is £4.10.", "Make it sound less formal: our seeded rye is £5.20."] {
        wish(laptop, &drafts(laptop)[0], json!({ "words": "make it sound less formal" }));
        let done = answer(laptop, json!({ "text": text }));
        assert_eq!(schedule(laptop, &drafts(laptop)[..1])["scheduled"], json!([]), "{text}");
        undo(laptop, &done);
    }
}

#[test]
fn an_edited_draft_is_rewritten_but_a_later_edit_only_gets_an_offer() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    let rye = drafts(laptop).remove(0);
    edit(laptop, &rye, "My own rye, for £5.20. It keeps for 9 days.");
    let edited = drafts(laptop);
    wish(laptop, &rye, json!("shorter"));
    let asked = request(laptop);
    assert!(asked.contains("My own rye"));
    let rewrite = |asked: &str| json!([{ "rewrite": labels(asked)[0], "text": "Rye for £5.20. It keeps for 9 days." }]);
    let done = paste(laptop, rewrite(&asked));
    assert_eq!(json!([done["added"], done["doubtful"]]), json!([[rye["post"]], []]));
    undo(laptop, &done);
    assert_eq!(drafts(laptop), edited);

    wish(laptop, &rye, json!("shorter"));
    let asked = request(laptop);
    edit(laptop, &rye, "Typed meanwhile.");
    paste(laptop, rewrite(&asked));
    assert_eq!(caption(laptop, &rye), "Typed meanwhile.");
    let offer = changes(laptop).remove(0);
    assert_eq!(offer["state"]["rewrite"]["replaces_edit"], true);
    edit(laptop, &rye, "Typed again.");
    let stale = json!({ "change": offer["id"], "seen": offer["state"]["rewrite"]["seen"] });
    assert!(laptop.call("accept_post_change", stale).is_err());
    scene.ask("drop_post_change", json!({ "change": offer["id"] }));
    assert!(changes(laptop).is_empty());
}

#[test]
fn a_scheduled_post_stays_until_its_rewrite_is_accepted_and_a_doubtful_one_stops_it() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    let rye = drafts(laptop).remove(0);
    schedule(laptop, std::slice::from_ref(&rye));
    let now = || json!([stored(laptop, &rye)["status"], caption(laptop, &rye)]);
    wish(laptop, &rye, json!("shorter"));
    answer(laptop, json!({ "text": SHORT }));
    assert_eq!(json!([now(), states(laptop)]), json!([["scheduled", RYE], ["offered"]]));
    let accepted = accept(laptop);
    assert_eq!(now(), json!(["scheduled", SHORT]));
    undo(laptop, &accepted);
    assert_eq!(now(), json!(["scheduled", RYE]));

    wish(laptop, &rye, json!("funnier"));
    answer(laptop, json!({ "text": "Our seeded rye is £4.10." }));
    assert_eq!(states(laptop), ["offered"; 2], "one rewrite does both");
    accept(laptop);
    assert_eq!(stored(laptop, &rye)["status"], "draft");
    assert_eq!(schedule(laptop, &drafts(laptop)[..1])["scheduled"], json!([]));
}

#[test]
fn an_answer_changes_only_what_was_asked_about_and_may_decline() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    let (persona, _) = write_week(laptop);
    let before = drafts(laptop);
    wish(laptop, &before[1], json!("funnier"));
    let dropped = labels(&request(laptop)).remove(0);
    scene.ask("drop_post_change", json!({ "change": changes(laptop)[0]["id"] }));
    wish(laptop, &before[0], json!({ "words": "add our phone number" }));
    let own = labels(&request(laptop)).remove(0);
    let slot = before[1]["when"]["local"].as_str().unwrap().replace('T', " ");
    paste(
        laptop,
        json!([
            { "rewrite": own, "cannot": "I have no phone number." },
            { "rewrite": dropped, "text": "Knots!" },
            { "slot": slot, "text": "Almond pastry today.", "support": ["Almond pastry under slices of poached fruit."] },
        ]),
    );
    assert_eq!(drafts(laptop), before);
    assert_eq!(changes(laptop)[0]["state"], json!({ "kind": "declined", "reason": "I have no phone number." }));

    wish(laptop, &before[0], json!("shorter"));
    let rewrite = json!({ "rewrite": labels(&request(laptop))[0], "text": SHORT }).to_string();
    let other = add_persona(laptop, "Gym", &json!([]));
    assert_eq!(scene.ask("import_week_plan", json!({ "persona": other, "text": rewrite }))["added"], json!([]));
    assert_eq!(scene.ask("list_post_changes", json!({ "persona": other })), json!([]));
    assert_eq!(scene.ask("list_post_changes", json!({ "persona": persona }))[0]["state"]["kind"], "waiting");
}

#[test]
fn a_wish_in_a_note_is_used_up_and_is_no_instruction() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    let before = drafts(laptop);
    let words = "make the second one about the terrace";
    scene.ask("add_note", json!({ "text": words }));
    let label = labels(&request(laptop)).remove(1);
    let terrace = "Twenty seats stand beneath an old walnut tree.";
    let reply = json!({
        "items": [{ "words": words, "kind": "wish", "post": label }],
        "posts": [{ "rewrite": label, "new_topic": true, "title": "Terrace", "text": terrace, "support": [terrace],
            "card": { "headline": "Sit outside" } }],
    });
    connect_writer(&scene);
    scene.model.will_say(&[&reply.to_string()]);
    let made = scene.ask("carry_out_changes", json!({}));
    let after = drafts(laptop);
    assert_eq!(json!([made["stopped"], states(laptop), after[0]]), json!([null, ["done"], before[0]]));
    assert_eq!(card(laptop, &after[1])["fields"]["headline"], "Sit outside");
    assert_eq!(json!([after[1]["at"], after[1]["problems"]]), json!([before[1]["at"], []]));
    assert_eq!(scene.ask("list_notes", json!({})), json!({ "notes": [], "items": [] }));
    assert!(scene.ask("get_change_request", json!({})).is_null());
}

#[test]
#[ignore = "full suite"]
fn fewer_posts_leave_the_draft_with_a_wish() {
    for wished in 0..2 {
        let scene = Scene::bare();
        let laptop = &scene.laptop;
        write_week(laptop);
        let before = drafts(laptop);
        wish(laptop, &before[wished], json!("shorter"));
        scene.ask("set_plan_settings", json!({ "posts_per_week": 1 }));
        assert!(drafts(laptop).contains(&before[wished]), "{wished}");
    }
}

#[test]
#[ignore = "full suite"]
fn a_note_that_asks_for_fewer_posts_leaves_the_draft_of_its_later_wish() {
    for (wished, is_pasted) in [(0, true), (1, true), (0, false), (1, false)] {
        let scene = Scene::bare();
        let laptop = &scene.laptop;
        write_week(laptop);
        let before = drafts(laptop);
        let words = "make that one about the terrace";
        scene.ask("add_note", json!({ "text": format!("1 post a week. And {words}") }));
        let label = labels(&request(laptop)).remove(wished);
        let terrace = "Twenty seats stand beneath an old walnut tree.";
        let reply = json!({
            "items": [{ "words": "1 post a week", "kind": "instruction", "posts_per_week": 1 },
                { "words": words, "kind": "wish", "post": label }],
            "posts": [{ "rewrite": label, "new_topic": true, "title": "Terrace", "text": terrace, "support": [terrace],
                "card": { "headline": "Sit outside" } }],
        });
        let done = if is_pasted {
            scene.ask("import_week_plan", json!({ "text": reply.to_string() }))
        } else {
            connect_writer(&scene);
            scene.model.will_say(&[&reply.to_string()]);
            scene.ask("carry_out_changes", json!({}))
        };
        assert_eq!(json!([done["stopped"], states(laptop)]), json!([null, ["done"]]));
        assert_eq!(caption(laptop, &before[wished]), terrace);
        let left = Vec::from_iter(drafts(laptop).iter().map(|draft| draft["post"].clone()));
        let gone = Vec::from_iter(before.iter().map(|draft| &draft["post"]).filter(|post| !left.contains(post)));
        assert_eq!(json!(done["removed"].as_array().cloned().unwrap_or_default()), json!(gone));
        assert_eq!(scene.ask("list_notes", json!({}))["notes"], json!([]));
        assert_eq!(list(&done["undo"]).len(), 1);
        undo(laptop, &done);
        assert_eq!(json!([drafts(laptop).len(), states(laptop)]), json!([before.len(), []]));
    }
}

#[test]
fn one_undo_takes_a_whole_change_back_after_a_restart() {
    let scene = Scene::bare();
    write_week(&scene.laptop);
    let before = drafts(&scene.laptop);
    connect_writer(&scene);
    scene.model.will_say(&[&json!({ "text": SHORT, "support": [PRICE] }).to_string()]);
    let made = wish(&scene.laptop, &before[0], json!("shorter"));
    let scene = scene.restarted();
    let laptop = &scene.laptop;
    let newest = |way: &str| scene.ask("list_changes", json!({}))[way][0].take();
    let number = changes(laptop)[0]["undo"].take();
    assert_eq!(made["undo"], json!([number]));
    assert_eq!(json!([newest("undo")["undo"], newest("undo")["kind"]]), json!([number, "edit_post"]));

    scene.ask("undo", json!({ "undo": number }));
    assert_eq!(json!([drafts(laptop), states(laptop)]), json!([before, []]));
    scene.ask("undo", json!({ "undo": newest("redo")["undo"] }));
    assert_eq!(json!([caption(laptop, &before[0]), states(laptop)]), json!([SHORT, ["done"]]));
    scene.ask("undo", json!({ "undo": changes(laptop)[0]["undo"] }));
    assert_eq!(drafts(laptop), before);
}

#[test]
fn a_post_offers_its_undo_only_as_a_draft_that_was_changed_alone() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    let before = drafts(laptop);
    for draft in &before {
        wish(laptop, draft, json!("shorter"));
    }
    let both = labels(&request(laptop));
    let knots = "Each bun is knotted by hand.";
    let done = paste(laptop, json!([{ "rewrite": both[0], "text": SHORT }, { "rewrite": both[1], "text": knots }]));
    assert!(list(&done["undo"]).len() == 1 && changes(laptop).iter().all(|change| change["undo"].is_null()));
    undo(laptop, &done);
    assert_eq!(drafts(laptop), before);

    wish(laptop, &before[0], json!("shorter"));
    answer(laptop, json!({ "text": SHORT }));
    assert!(changes(laptop)[0]["undo"].is_u64());
    schedule(laptop, &drafts(laptop)[..1]);
    assert_eq!(json!([states(laptop), changes(laptop)[0]["undo"]]), json!([["done"], null]));
}

#[test]
fn a_connected_writer_can_be_cancelled_and_asked_again() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    let before = drafts(laptop);
    connect_writer(&scene);
    scene.model.take_requests();
    scene.model.will([Reply::Stalls("{".to_owned())]);
    let cancelled = std::thread::scope(|scope| {
        let asking = scope
            .spawn(|| scene.ask("ask_for_change", json!({ "post": before[0]["post"], "wish": "shorter", "job": 7 })));
        until("the model is asked", PATIENCE, || scene.model.take_requests().pop());
        scene.ask("cancel_model_job", json!({ "job": 7 }));
        asking.join().unwrap()
    });
    assert_eq!(json!([cancelled["stopped"]["model"], states(laptop)]), json!(["cancelled", ["waiting"]]));

    scene.model.will_say(&[&json!({ "text": SHORT, "support": [PRICE] }).to_string()]);
    let made = wish(laptop, &before[0], json!("shorter"));
    assert_eq!(json!([made["stopped"], states(laptop), caption(laptop, &before[0])]), json!([null, ["done"], SHORT]));
    undo(laptop, &made);
    assert_eq!(drafts(laptop), before);
}

#[test]
fn a_clients_comment_states_no_fact_and_their_no_stays() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    let (persona, _) = write_week(laptop);
    let rye = drafts(laptop).remove(0);
    let sent = scene.ask("export_review", json!({ "persona": persona, "posts": [rye["post"]] }));
    let comment = "The rye is £3.10 now.";
    let rejected = json!({ "review": sent["review"], "reply": comment, "confirmed": true, "changes_requested": [1] });
    scene.ask("import_review", rejected);
    assert_eq!(changes(laptop)[0]["asked_by"], "client");

    connect_writer(&scene);
    scene.model.take_requests();
    scene.ask("carry_out_changes", json!({}));
    assert!(scene.model.take_requests().is_empty(), "only the user's own wishes spend their plan");

    let done = answer(laptop, json!({ "text": "Our seeded rye is £3.10.", "support": [comment] }));
    assert_eq!(done["doubtful"], json!([rye["post"]]));
    assert_eq!(scene.ask("get_week_schedule", json!({}))["held"][0]["hold"], "client");
}

#[test]
#[ignore = "full suite"]
fn a_wish_and_its_rewrite_reach_a_colleague() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    write_week(&ada);
    let rye = drafts(&ada).remove(0);
    wish(&ada, &rye, json!("shorter"));
    ada.settles();
    ben.settles();
    assert_eq!(changes(&ben)[0]["asked_by"], "colleague");
    answer(&ben, json!({ "text": SHORT }));
    ben.settles();
    ada.settles();
    assert_eq!(json!([states(&ada), caption(&ada, &rye)]), json!([["done"], SHORT]));
}

#[test]
fn a_quotation_may_span_the_items_of_the_wishs_note() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    let words = "make the second one about the spelt loaf";
    let offer = "it costs £3.80 with a free roll";
    scene.ask("add_note", json!({ "text": format!("{words}, {offer}") }));
    let asked = request(laptop);
    assert!(asked.contains("`wish` (a change") && asked.contains("\"true_until\":"), "{asked}");
    assert!(asked.contains("\nphoto: ") && asked.contains(&format!("description: {LOAF}")), "{asked}");
    let label = labels(&asked).remove(1);
    let reply = json!({
        "items": [{ "words": words, "kind": "wish", "post": label }, { "words": offer, "kind": "offer" }],
        "posts": [{ "rewrite": label, "new_topic": true, "title": "Spelt", "text": "Our spelt loaf is £3.80.",
            "support": [format!("the spelt loaf, {offer}")], "card": { "headline": "Spelt is here" } }],
    });
    let done = scene.ask("import_week_plan", json!({ "text": reply.to_string() }));
    assert_eq!(json!([states(laptop), done["doubtful"]]), json!([["done"], []]), "{:?}", drafts(laptop));
}

#[test]
#[ignore = "full suite"]
fn a_wishs_new_price_needs_no_citation_and_its_old_one_is_held() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    let raised = json!({ "words": "it went up to £5.60, the menu still says 5.20" });
    let priced = |text: &str, card: &str| {
        let text = format!("Our seeded rye is {text}.");
        json!({ "text": text, "card": { "headline": "Seeded rye", "price": card } })
    };
    for (text, card) in [("£5.20", "£5.20"), ("£5.60", "£5.20"), ("£5.90", "£5.90")] {
        wish(laptop, &drafts(laptop)[0], raised.clone());
        let done = answer(laptop, priced(text, card));
        assert_eq!(list(&done["doubtful"]).len(), 1, "{text} {card}");
        undo(laptop, &done);
    }
    wish(laptop, &drafts(laptop)[0], raised);
    assert_eq!(answer(laptop, priced("£5.60", "£5.60"))["doubtful"], json!([]));
    let alt = drafts(laptop)[0]["image"]["alt"].as_str().unwrap().to_owned();
    assert!(alt.contains("£5.60") && alt.ends_with(LOAF), "{alt}");
}

#[test]
fn a_wish_may_take_another_posts_photo_and_says_what_it_left_undone() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    let before = drafts(laptop);
    wish(laptop, &before[1], json!({ "words": "put a photo in, and our phone number" }));
    let asked = request(laptop);
    let listed = asked.lines().find(|line| line.contains("in the post \"Rye\"") && line.contains(LOAF)).unwrap();
    let number: u32 = listed.trim_start_matches("- ").split(':').next().unwrap().parse().unwrap();
    let reason = "I have no phone number.";
    let done = answer(laptop, json!({ "text": caption(laptop, &before[1]), "photo": number, "cannot": reason }));
    let after = drafts(laptop);
    assert_eq!(card(laptop, &after[1])["photo"], card(laptop, &before[0])["photo"]);
    assert_eq!(after[0], before[0]);
    let told = Vec::from_iter(list(&done["changes"]).iter().map(|change| change["state"].clone()));
    let expected = [json!({ "kind": "done" }), json!({ "kind": "declined", "reason": reason })];
    assert!(told.len() == 2 && expected.iter().all(|state| told.contains(state)), "{told:?}");
    undo(laptop, &done);
    assert_eq!(json!([drafts(laptop), states(laptop)]), json!([before, []]));
}

#[test]
fn a_redrawn_card_keeps_the_look_of_its_post() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    let card_id = || {
        let media = drafts(laptop)[0]["image"]["media"].clone();
        scene.ask("find_cards", json!({ "media": [media] }))[0]["card"]["id"].take()
    };
    let look = || scene.ask("get_card_design", json!({ "card": card_id() }))["look"].take();
    let other = if look() == "poster" { "soft" } else { "poster" };
    let rye = drafts(laptop).remove(0);
    scene.ask("render_design", json!({ "card": { "card": card_id(), "post": rye["post"] }, "look": other }));
    wish(laptop, &rye, json!({ "words": "a warmer headline please" }));
    answer(laptop, json!({ "text": RYE, "card": { "headline": "Rye for supper", "price": "£5.20" } }));
    let headline = card(laptop, &drafts(laptop)[0])["fields"]["headline"].take();
    assert_eq!(json!([headline, look()]), json!(["Rye for supper", other]));
}

#[test]
fn a_connected_writer_gets_a_failed_rewrite_back_once() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    write_week(laptop);
    let rye = drafts(laptop).remove(0);
    connect_writer(&scene);
    let reply = |text: &str| json!({ "text": text, "support": [PRICE] }).to_string();
    let wrong = "Our seeded rye is £4.10.";
    for (second, contradictions) in [(SHORT, 0), (wrong, 1)] {
        scene.model.take_requests();
        scene.model.will_say(&[&reply(wrong), &reply(second)]);
        let made = wish(laptop, &rye, json!("shorter"));
        let requests = scene.model.take_requests();
        assert!(requests.len() == 2 && String::from_utf8_lossy(&requests[1].body).contains("checked your changes"));
        assert_eq!(caption(laptop, &rye), second);
        let now = drafts(laptop).remove(0);
        assert_eq!(json!([now["problems"], list(&now["contradictions"]).len()]), json!([[], contradictions]));
        undo(laptop, &made);
    }
}

#[test]
fn another_idea_frees_the_boards_idea_until_it_is_undone() {
    let scene = Scene::bare();
    let laptop = &scene.laptop;
    set_up(laptop, &["x"]);
    let text = json!({ "title": "Our mill", "note": "We grind our flour between old stones.", "link": "", "tags": [] });
    let idea = scene.ask("save_idea", json!({ "text": text }))["idea"].take();
    scene.ask("set_idea_day", json!({ "idea": idea, "day": next_week(), "time": "16:30:00" }));
    plan(laptop);
    let linked = || scene.ask("get_ideas", json!({}))["columns"][0]["ideas"][0]["idea"]["post"].take();
    let mill = drafts(laptop).into_iter().find(|draft| draft["post"] == linked()).unwrap();
    let before = caption(laptop, &mill);

    wish(laptop, &mill, json!("another_idea"));
    let vouchers = "Our gift vouchers are printed on recycled paper.";
    let done = answer(laptop, json!({ "text": vouchers, "support": ["Printed on recycled paper"] }));
    assert_eq!(json!([linked(), stored(laptop, &mill)["deleted"]]), json!([null, false]));
    assert_eq!(caption(laptop, &mill), vouchers);
    undo(laptop, &done);
    assert_eq!(json!([linked(), caption(laptop, &mill)]), json!([mill["post"], before]));
}
