//! Takes a rejected post through every operation and every reader. The team server's readers have their own rows in its tests.

use std::time::Duration;

use contract::ask::Tool;
use contract::{Access, TABLE, Tag};
use domain::mutation::PostsChange;
use serde_json::{Value, json};
use testkit::inside::Inside;
use testkit::{TeamServer, block_on};

use super::{day, draft, persona};
use crate::ada::{self, Program, ask};
use crate::teams::bakery;

/// Every command that writes posts or jobs, or reads jobs, has a row below or is named here with the reason why it needs none.
const WITHOUT_A_ROW: &[&str] = &[
    // They make a new post, which is stopped if it has the rejected words (the row `create_post`).
    "accept_planned_post draft_week import_week_plan draft_piece draft_template draft_idea draft_trend describe_photos
    import_from_service follow_recommendation make_carousel",
    // They edit a draft or move it through the mutations that the rows use.
    "answer_question import_answers replace_planned_draft discard_planned_drafts schedule_planned_drafts answer_suggested_name
    accept_proposal join_thread shorten_links reorder_instagram_grid render_card render_design next_design change_photo
    take_shot make_reel remove_reel delete_service_originals
    change_slide redraw_cards settle_merge settle_refused correct_outdated_post fix_plan_warning save_news delete_news add_account_to_drafts
    save_campaign save_customer_question post_review
    correct_item delete_note post_as_typed import_second_reading take_last_look confirm_plan_warning
    answer_reel_question set_plan_settings",
    // They edit a draft and sign it off in the same way (`assistant/post_changes.rs`).
    "ask_for_change carry_out_changes accept_post_change",
    // It makes a new post, which stops with its own (`assistant/stories.rs`).
    "add_story get_story",
    // It takes only a draft without accounts, which can't go out.
    "assign_persona",
    // They leave out a post that has any obstacle, or read only what is past (`delivery/missed.rs`).
    "get_missed_posts move_missed_posts put_back_missed_posts get_last_week",
    // They need a published post, a message or a scheduler (`approvals/clients.rs` of `domain`, and the delivery simulator).
    "take_down_post edit_published_post cancel_post_edit republish_post schedule_repost reply_to_conversation decide_reply
    sync_remote_schedule abandon_remote_copy",
    // They change accounts, publishing or the team's chains, which a client's answer doesn't depend on.
    "remove_account connect_service switch_to_manual accept_persona pause_automations set_publishing install_plugin remove_plugin
    enable_plugin allow_plugin save_chain delete_chain review_posts withdraw_review go_away come_back name_client_guests
    accept_website start_service_sign_in",
    // They open, move, restore or leave a whole workspace, with all of its documents.
    "open_sample leave_sample restore_workspace confirm_restore found_team join_team pair_machine move_to_machine cancel_move
    take_back_workspace open_team leave_team delete_my_account",
    // They have their own tests in this file, or only undo one of them.
    "lift_client_stop decide_job bring_to_team take_back_from_team",
    // It has its own tests in `reviews/waiting.rs`.
    "publish_without_answer",
    // They have their own test in `services/change_over.rs`.
    "get_automatic_publishing confirm_kept_manual",
    // They only record that a post is out.
    "mark_posted list_posted_early dismiss_missed_stop dismiss_scheduler_posts",
    // They list posts or figures, and neither offer to send one nor promise that it will go.
    "list_outdated_computers list_senders list_remote_warnings list_costs list_persona_summaries get_campaign_results get_upcoming list_posts find_posts
    find_posts_by_meaning get_calendar get_post get_post_details find_repeats check_policies list_versions count_posts list_post_edits list_reposts
    list_shots list_posts_outside_days list_trash get_instagram_grid get_post_metrics get_collection check_first_comment list_series list_reply_bursts
    list_automation_runs get_automation_inbox list_replies list_recommendations get_approval get_conversation get_job_log",
];

/// A post that its client rejected. It is due in ten minutes on two manual accounts.
struct Rejected<'a> {
    app: &'a dyn Program,
    persona: Value,
    accounts: [Value; 2],
    post: String,
    review: Value,
    text: String,
}

impl<'a> Rejected<'a> {
    fn new(app: &'a impl Program, name: &str) -> Self {
        let accounts = ["linkedin", "facebook"].map(|network| ada::add_manual(app, network, name));
        let persona = persona(app, name, &json!(accounts));
        let text = format!("Half price at {name}");
        let draft = draft(&text, &persona, &accounts.each_ref());
        let post = ask(app, "create_post", json!({ "draft": draft }))["post"].as_str().unwrap().to_owned();
        ada::schedule(app, &post, 600).unwrap();
        let review = ask(app, "export_review", json!({ "persona": persona, "posts": [post] }))["review"].take();
        ask(app, "import_review", json!({ "review": review, "changes_requested": [1] }));
        Self { app, persona, accounts, post, review, text }
    }

    fn ask(&self, command: &str, body: Value) -> Value {
        self.app.call(command, body).unwrap_or_else(|error| panic!("{command}: {}", error.message))
    }

    fn stored(&self) -> Value {
        self.ask("get_post", json!({ "post": self.post }))["post"].take()
    }

    fn as_read(&self, command: &str, mut body: Value) -> Value {
        body["post"] = json!(self.post);
        body["read"] = self.stored()["version"].take();
        self.ask(command, body)
    }

    fn when(&self) -> Value {
        json!({ "local": self.stored()["schedule"]["local"], "zone": "UTC" })
    }

    fn rewrite(&self) -> Value {
        let draft = draft("Other words", &self.persona, &self.accounts.each_ref());
        self.as_read("edit_draft", json!({ "draft": draft }))
    }

    fn change(&self, change: &Value) {
        self.ask("change_posts", json!({ "posts": [self.post], "change": change }));
    }

    fn repeat(&self) {
        self.as_read("repeat_post", json!({ "rule": "FREQ=DAILY;COUNT=2", "when": self.when() }));
    }

    fn add_queue(&self) {
        let slots = json!([{ "time": "09:00:00", "days": ["MO", "TU", "WE", "TH", "FR", "SA", "SU"] }]);
        let text = json!({ "name": "Daily", "persona": self.persona, "accounts": self.accounts, "zone": "UTC", "slots": slots });
        self.ask("save_queue", json!({ "text": text }));
        self.ask("unschedule_post", json!({ "post": self.post }));
    }

    fn publish(&self, post: &Value) {
        let read = self.ask("get_post", json!({ "post": post }))["post"]["version"].take();
        self.ask("publish_now", json!({ "post": post, "read": read }));
    }

    fn posts(&self) -> Vec<Value> {
        let listed = self.ask("list_posts", json!({ "for_persona": self.persona, "filter": {}, "limit": 20 }));
        listed["lines"].as_array().unwrap().clone()
    }

    /// The words are changed first, so that only what the file says of the client can stop the imported post.
    fn export_and_import(&self, format: &str) {
        self.rewrite();
        self.as_read("sign_off", json!({}));
        let exported = self.ask("export_posts", json!({ "for_persona": self.persona, "filter": {}, "format": format }));
        let table = std::fs::read_to_string(exported["path"].as_str().unwrap()).unwrap();
        self.ask("delete_post", json!({ "post": self.post }));
        self.ask("import_posts", json!({ "table": table, "accounts": [], "zone": "UTC" }));
        let [imported] = self.posts().try_into().unwrap();
        assert_eq!(imported["status"], "draft");
        self.publish(&imported["post"]);
    }

    /// The match has no wildcard, so a new kind of bulk change has to be added here.
    fn change_in_every_way(&self) {
        let [first, second] = &self.accounts;
        let speaker = json!({ "persona": self.persona, "accounts": self.accounts, "signature": "Yours, Kim" });
        for change in [
            json!({ "change": "hold" }),
            json!({ "change": "resume" }),
            json!({ "change": "label", "label": "Spring", "on": true }),
            json!({ "change": "remove_account", "account": second }),
            json!({ "change": "replace_account", "from": first, "to": second }),
            json!({ "change": "add_account", "account": first }),
            json!({ "change": "replace_text", "find": "Half", "with": "Full" }),
            json!({ "change": "shift", "days": 1 }),
            json!({ "change": "persona", "persona": null }),
            json!({ "change": "speak", "now": speaker, "before": [] }),
            json!({ "change": "unschedule" }),
            json!({ "change": "move_to", "when": self.when() }),
        ] {
            use PostsChange::*;
            match serde_json::from_value(change.clone()).unwrap() {
                Hold | Resume | Label { .. } | Shift { .. } | MoveTo { .. } | Unschedule => {}
                Persona { .. } | Speak { .. } => {}
                RemoveAccount { .. } | ReplaceAccount { .. } | AddAccount { .. } | ReplaceText { .. } => {}
                MoveEach { .. } | Rezone { .. } | Delete => unreachable!("these only move or delete it"),
                HoldOutdated { .. } | HoldAgain { .. } | ReleaseOutdated { .. } | SendAnyway => {
                    unreachable!("these work as a hold and its end")
                }
            }
            self.change(&change);
            assert!(self.is_stopped(&json!(self.post)), "{change}");
        }
    }

    fn is_stopped(&self, post: &Value) -> bool {
        self.ask("list_client_posts", json!({}))[post.as_str().unwrap()]["stopped"] == true
    }
}

/// The commands that a row covers, and what it does.
type Row = (&'static str, fn(&Rejected<'_>));

const OPERATIONS: &[Row] = &[
    ("edit_draft sign_off", |it| {
        it.rewrite();
        it.as_read("sign_off", json!({}));
    }),
    ("restore_version undo", |it| {
        it.rewrite();
        let versions = it.ask("list_versions", json!({ "post": it.post }));
        let entry = &versions["versions"].as_array().unwrap().last().unwrap()["entry"];
        let restored = it.as_read("restore_version", json!({ "entry": entry }));
        it.ask("undo", json!({ "undo": restored["undo"] }));
        it.as_read("sign_off", json!({}));
    }),
    ("change_posts", |it| it.change_in_every_way()),
    ("unschedule_post schedule_post publish_now", |it| {
        let when = it.when();
        it.ask("unschedule_post", json!({ "post": it.post }));
        it.as_read("schedule_post", json!({ "when": when }));
        assert!(it.app.call("publish_now", json!({ "post": it.post, "read": it.stored()["version"] })).is_err());
    }),
    ("delete_post restore_post", |it| {
        it.ask("delete_post", json!({ "post": it.post }));
        it.ask("restore_post", json!({ "post": it.post }));
        it.publish(&json!(it.post));
    }),
    ("queue_post queue_posts", |it| {
        it.add_queue();
        it.as_read("queue_post", json!({}));
        it.ask("unschedule_post", json!({ "post": it.post }));
        it.ask("queue_posts", json!({ "posts": [it.post] }));
    }),
    ("duplicate_posts", |it| {
        it.rewrite();
        it.as_read("sign_off", json!({}));
        it.ask("duplicate_posts", json!({ "posts": [it.post], "days": 1 }));
    }),
    ("create_post", |it| {
        let retyped = draft(&format!("{}! #offer", it.text.to_uppercase()), &it.persona, &[&it.accounts[0]]);
        it.publish(&it.ask("create_post", json!({ "draft": retyped }))["post"]);
    }),
    ("repeat_post edit_series", |it| {
        it.repeat();
        it.rewrite();
        it.as_read("sign_off", json!({}));
        it.as_read("edit_series", json!({}));
    }),
    ("stop_series", |it| {
        it.repeat();
        let series = it.stored()["place"]["series"].take();
        let stopped = it.ask("stop_series", json!({ "series": series }));
        it.ask("undo", json!({ "undo": stopped["undo"] }));
    }),
    ("import_posts", |it| it.export_and_import("document")),
    ("import_posts", |it| it.export_and_import("table")),
    ("export_review import_review require_client_approval", |it| {
        it.ask("import_review", json!({ "review": it.review, "approved": [1] }));
        let again = it.ask("export_review", json!({ "persona": it.persona, "posts": [it.post] }));
        it.ask("import_review", json!({ "review": again["review"], "approved": [1] }));
        for required in [true, false] {
            it.ask("require_client_approval", json!({ "persona": it.persona, "required": required }));
        }
    }),
    ("save_persona", |it| {
        let text = json!({ "name": "Renamed", "color": "fern", "voice": "", "audience": "", "accounts": [] });
        it.ask("save_persona", json!({ "persona": it.persona, "text": text }));
    }),
];

/// They run while the post waits, and again once its time has passed.
const READERS: &[Row] = &[
    ("get_today", |it| {
        let today = it.ask("get_today", json!({ "for_persona": it.persona }));
        assert!(today["blocked"].to_string().contains(&it.post), "{today}");
        assert_eq!([&today["late"], &today["trouble"]], [&json!([]); 2]);
    }),
    ("list_overdue", |it| {
        let overdue = it.ask("list_overdue", json!({ "for_persona": it.persona }));
        assert!(overdue["deliveries"].as_array().unwrap().iter().all(|one| one["cause"] == "awaiting_approval"));
    }),
    ("list_manual_posts save_week save_post_files", |it| {
        let week = json!({ "persona": it.persona, "from": day(-1), "to": day(1) });
        assert_eq!(it.ask("list_manual_posts", week.clone()), json!({ "posts": [], "withheld": 1 }));
        it.app.call("save_week", week).unwrap_err();
        let job = it.ask("get_post", json!({ "post": it.post }))["jobs"][0]["id"].take();
        it.app.call("save_post_files", json!({ "job": job })).unwrap_err();
    }),
    ("list_client_posts", |it| assert!(it.is_stopped(&json!(it.post)))),
];

/// What a local agent or Ask sends to a tool that shows posts.
fn tool_arguments(tool: Tool, it: &Rejected<'_>) -> Option<Value> {
    use Tool::*;
    match tool {
        GetPost => Some(json!({ "post": it.post })),
        FindPosts => Some(json!({ "text": it.text })),
        GetCalendar => Some(json!({ "from": day(-1), "to": day(1) })),
        ListAccounts | ListPersonas | ListIdeas | ListTrends | GetInsights | GetBestTimes | CheckText | CreateIdea
        | CreateDraft | SearchFacts | ReadPage | MovePost | GetInbox | PlanWeek => None,
    }
}

fn read_everywhere(app: &Inside, it: &Rejected<'_>) {
    READERS.iter().for_each(|(_, read)| read(it));
    for tool in engine::tools::SHARED {
        if let Some(arguments) = tool_arguments(tool, it) {
            let answer = block_on(app.host().use_tool(tool, arguments)).unwrap().to_string();
            assert!(answer.contains(r#""stopped_by":"client_rejected""#), "{tool:?}: {answer}");
        }
    }
}

fn is_handed_over(app: &Inside, post: &str) -> bool {
    ada::jobs(app, post).iter().any(|job| job["state"] == "handed")
}

#[test]
fn no_operation_releases_a_rejected_post_and_every_reader_knows() {
    let (_folder, _ground, clock, app) = ada::start();
    let untouched = Rejected::new(&app, "untouched");
    read_everywhere(&app, &untouched);
    let mut all = Vec::new();
    for (number, (commands, operate)) in OPERATIONS.iter().enumerate() {
        let it = Rejected::new(&app, &format!("client{number}"));
        operate(&it);
        all.push((*commands, it.posts()));
    }
    let orphan = Rejected::new(&app, "deleted");
    all.push(("delete_persona", orphan.posts()));
    ask(&app, "delete_persona", json!({ "persona": orphan.persona }));

    clock.sleep_through(Duration::from_secs(700));
    app.wait_for_publisher();
    read_everywhere(&app, &untouched);
    let listed = ask(&app, "list_client_posts", json!({}));
    for (commands, posts) in &all {
        assert!(!posts.is_empty(), "{commands}");
        for post in posts.iter().map(|line| line["post"].as_str().unwrap()) {
            assert!(listed[post]["stopped"] == true && !is_handed_over(&app, post), "{commands}: {}", listed[post]);
        }
    }

    let lifted = ask(&app, "lift_client_stop", json!({ "post": untouched.post, "reason": "They phoned" }));
    app.wait_for_publisher();
    assert!(is_handed_over(&app, &untouched.post));
    assert_eq!(ask(&app, "list_client_posts", json!({}))[&untouched.post]["lift_reason"], "They phoned");
    assert!(app.call("lift_client_stop", json!({ "post": untouched.post })).is_err(), "nothing is left to lift");
    ask(&app, "undo", json!({ "undo": lifted["undo"] }));
    assert!(!is_handed_over(&app, &untouched.post));
}

#[test]
fn removing_the_answer_shows_who_lifted_the_stop() {
    let (_folder, _ground, _clock, app) = ada::start();
    ask(&app, "name_person", json!({ "name": "Ada" }));
    let it = Rejected::new(&app, "harbour");
    let removed = it.ask("import_review", json!({ "review": it.review, "unanswered": [1] }));
    let shown = it.ask("list_client_posts", json!({}))[&it.post].take();
    assert_eq!(json!([shown["state"], shown["stopped"], shown["lifted_by"]]), json!(["waiting", true, "Ada"]));
    assert!(shown["lift_reason"].as_str().unwrap().contains("removed"), "{shown}");
    it.ask("undo", json!({ "undo": removed["undo"] }));
    assert_eq!(it.ask("list_client_posts", json!({}))[&it.post]["state"], "changes_requested");
}

#[test]
fn a_missed_post_is_not_offered_for_publishing_once_the_client_rejects_it() {
    let (_folder, _ground, clock, app) = ada::start();
    let it = Rejected::new(&app, "harbour");
    clock.sleep_through(Duration::from_secs(5 * 3_600));
    app.wait_for_publisher();
    let trouble = ask(&app, "get_today", json!({}))["trouble"][0].take();
    let sentence = trouble["sentence"].as_str().unwrap();
    assert!(sentence.contains("rejected") && !sentence.contains("Publish it now"), "{sentence}");
    let now = json!({ "job": trouble["job"]["id"], "decision": { "decision": "publish_now" } });
    assert!(app.call("decide_job", now.clone()).is_err());
    ask(&app, "lift_client_stop", json!({ "post": it.post }));
    ask(&app, "decide_job", now);
}

#[test]
fn a_transfer_brings_the_rejection_and_the_requirement_into_the_organisation() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let organisation = ada.team()["organisation"].take();
    ada.ask("open_team", json!({ "organisation": null }));
    let it = Rejected::new(&ada, "harbour");
    ada.ask("require_client_approval", json!({ "persona": it.persona, "required": true }));
    ada.ask("bring_to_team", json!({ "organisation": organisation, "posts": [it.post], "keep": true }));
    ada.ask("open_team", json!({ "organisation": organisation }));
    ada.settles();
    ben.settles();
    let listed = ben.ask("list_client_posts", json!({}));
    let there = listed.as_object().unwrap().values().next().unwrap();
    assert_eq!(there["state"], "changes_requested");
    assert_eq!(ben.ask("preview_review", json!({ "persona": there["persona"] }))["required"], true);
}

#[test]
fn every_command_about_posts_has_a_row_or_a_reason() {
    let rows = OPERATIONS.iter().chain(READERS).map(|(commands, _)| *commands).chain(["delete_persona"]);
    let named: Vec<&str> = rows.chain(WITHOUT_A_ROW.iter().copied()).flat_map(str::split_whitespace).collect();
    let is_about_posts = |access: Access| match access {
        Access::Writes(tags) => tags.contains(&Tag::Posts) || tags.contains(&Tag::Jobs),
        Access::Reads(tags) => tags.contains(&Tag::Jobs),
    };
    let missing = TABLE.iter().filter(|row| is_about_posts(row.access) && !named.contains(&row.name));
    assert_eq!(Vec::from_iter(missing.map(|row| row.name)), [""; 0], "add a row to clients/rejected.rs");
    assert!(named.iter().all(|name| TABLE.iter().any(|row| row.name == *name)), "a named command doesn't exist");
}
