//! What leaves a member's computer with a persona, what stays, and what comes back.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use serde_json::{Value, json};
use testkit::model::ScriptedModel;
use testkit::picture::upload;
use testkit::{Fault, TeamServer, until, until_is};

use super::{Agency, Gym, MARKER, day, draft, leaks, persona, report, sync};
use crate::ada::{self, Program as _};
use crate::inbox;
use crate::sweep::{Seen, Sweep, query};
use crate::teams::{Laptop, PATIENCE};

fn disk(laptop: &Laptop) -> Seen {
    let mut seen = Seen::default();
    seen.add_files(&laptop.profile());
    seen
}

fn has_file(laptop: &Laptop, team: &str, file: &str) -> bool {
    laptop.profile().join(format!("teams/{team}/media/{file:.2}/{file}")).exists()
}

fn until_none(laptop: &Laptop, what: &str, find: impl Fn(&Seen) -> BTreeSet<String>) {
    until_is(what, &BTreeSet::new(), PATIENCE, || {
        sync(laptop);
        find(&disk(laptop))
    });
}

fn with_image(laptop: &Laptop, mut draft: Value, name: &str, seed: u8) -> (Value, String) {
    let image = laptop.ask("import_image", upload(name, seed))["id"].take();
    draft["base"]["parts"][0]["images"] = json!([{ "media": image, "alt": "" }]);
    (draft, image.as_str().unwrap().to_owned())
}

#[test]
#[ignore = "full suite"]
fn a_persona_leaves_without_a_trace_and_comes_back_with_the_unsent_work() {
    lose_a_persona(false);
}

#[test]
#[ignore = "full suite"]
fn no_read_shows_a_lost_persona() {
    lose_a_persona(true);
}

fn lose_a_persona(sweeps: bool) {
    let Some((server, proxy)) = TeamServer::start_behind_a_proxy() else { return };
    let agency = Agency::new(&server);
    let Agency { ada, ben, cafe, manager, .. } = &agency;
    let owner = Sweep::new(ada, &server);
    let (gym, team) = (Gym::plant(&owner), &owner.organisation);
    // nobody downloads a deleted file, such as a card that was replaced
    let library = query(ada, "SELECT id, id FROM media WHERE NOT deleted");
    let files = Vec::from_iter(library.into_iter().map(|(file, _)| file).filter(|file| gym.ids.contains(file)));
    let gets_everything = || {
        agency.grant(manager, &[cafe, &gym.persona]);
        until_none(ben, "what hasn't arrived", |seen| {
            // only the server has these two
            let markers =
                gym.markers.iter().filter(|marker| !["zenithlink", "zenithversion"].contains(&marker.as_str()));
            let markers = markers.filter(|marker| !seen.0.iter().any(|(_, text)| text.contains(*marker)));
            markers.chain(files.iter().filter(|file| !has_file(ben, team, file))).cloned().collect()
        });
    };
    gets_everything();

    // his own traces: history, accepted changes, prompts, a chat, an avatar and a backup
    ben.writes(gym.post.as_str().unwrap(), "rye zenithpost", "rye zenithpost zenithedit");
    let idea = json!({ "title": "zenithhours", "note": "", "link": "", "tags": [] });
    ben.ask("save_idea", json!({ "for_persona": gym.persona, "text": idea }));
    ben.ask("add_conversation_note", json!({ "conversation": gym.conversation, "text": "zenithsent" }));
    let photos = tempfile::Builder::new().prefix("zenithfolder").tempdir().unwrap();
    ben.ask("watch_photo_folder", json!({ "persona": gym.persona, "folder": photos.path() }));
    ben.ask("set_avatar", json!({ "account": gym.account, "data": upload("face.png", 8)["data"] }));
    let model = ScriptedModel::start();
    ben.ask("choose_model", json!({ "url": model.url(), "model": "tiny" }));
    model.will_say(&["Try zenithanswer."]);
    ben.ask("ask_assistant", json!({ "question": "What about zenithquestion?", "persona": gym.persona }));
    let kept = ben.ask("create_post", json!({ "draft": draft("Flat white", cafe, &[]) }))["post"].take();
    let (unsent, image) = with_image(ben, draft("Quinces", &gym.persona, &[&gym.account]), "quinces.png", 9);
    ben.ask("assign_persona", json!({ "items": [{ "kind": "media", "id": image }], "persona": gym.persona }));
    sync(ben);
    until("his image is uploaded", PATIENCE, || has_file(ada, team, &image).then_some(()));
    let folder = ben.profile().join("teams").join(team);
    testkit::block_on(async {
        let store = store::Store::open(&folder, testkit::scripted::now()).await.unwrap();
        store.backup(testkit::scripted::now()).await.unwrap();
    });
    assert!(disk(ben).traces("zenithquestion").iter().any(|trace| trace.contains("backups")));

    let only_posts_fail = Arc::new(AtomicBool::new(false));
    let others_pass = Arc::clone(&only_posts_fail);
    proxy.fault(Fault::NeverArrives, u32::MAX, move |asked| {
        asked.text.contains("Quinces") && (asked.text.contains("create_post") || !others_pass.load(Ordering::SeqCst))
    });
    ben.ask("create_post", json!({ "draft": unsent }));
    ben.ask("add_conversation_note", json!({ "conversation": gym.conversation, "text": "Quinces are in" }));
    ben.ask("save_reply_draft", json!({ "conversation": gym.conversation, "text": "Medlars" }));
    let table = format!("Date,Post text,Likes\n{},Quinces sold well,9", day(-3));
    ben.ask(
        "import_metrics",
        json!({ "account": gym.account, "table": table, "zone": "UTC", "accept_suggestions": true }),
    );
    agency.grant(manager, &[cafe]);
    // the server refuses his note and his figures before his computer knows why
    only_posts_fail.store(true, Ordering::SeqCst);
    inbox::collect(ben);
    ben.ask("collect_metrics", json!({}));
    proxy.heal();
    until_none(ben, "what is left", |seen| leaks(seen, &gym));
    assert_eq!(std::fs::read_dir(folder.join("avatars")).unwrap().count(), 0);
    assert_eq!(store::Store::backups(&folder).unwrap().len(), 1);
    assert!(has_file(ben, team, &image));
    let history = query(
        ben,
        "SELECT subject, name FROM mutation_log WHERE subject NOTNULL UNION ALL SELECT post, name FROM acked WHERE post NOTNULL",
    );
    assert_eq!(json!(history), json!([[kept, "create_post"], [kept, "create_post"]]), "the café's history stays");
    let refused = ben.team()["attention"][0].take();
    assert_eq!(refused["words"], "Quinces");
    let keep = json!({ "id": refused["id"], "how": "keep_as_draft" });
    assert_eq!(ben.call("settle_refused", keep.clone()).unwrap_err().code, "forbidden");
    if sweeps {
        // the export of his personal data keeps the note that he wrote, and nothing around it
        let is_his_note = |leak: &String| {
            leak.ends_with(r#"has zenith{"sent"}"#) && (leak.contains("/me/export") || leak.contains("sendoff-my-data"))
        };
        let mut found = leaks(&Sweep::new(ben, &server).read(&gym.ids), &gym);
        assert!(found.iter().any(is_his_note));
        found.retain(|leak| !is_his_note(leak));
        report(&found);
    }

    gets_everything();
    let post = ben.ask("settle_refused", keep)["post"].take();
    assert_eq!(ben.ask("get_reply_form", json!({ "conversation": gym.conversation }))["draft"]["text"], "Medlars");
    sync(ben);
    sync(ada);

    // a creator can't read direct messages, their replies or those replies' images
    agency.grant(&json!("creator"), &[cafe, &gym.persona]);
    until_none(ben, "what is left of direct messages", |seen| seen.traces("zenithdirect"));
    assert_eq!(files.iter().filter(|file| !has_file(ben, team, file)).count(), 1);

    // all of his unsent work has arrived
    ada.reads(post.as_str().unwrap(), "Quinces");
    assert_eq!(inbox::find(ada, "Quinces")["id"], gym.conversation);
    assert!(ada.ask("find_external_posts", json!({ "text": "Quinces", "limit": 5 })).to_string().contains("sold well"));
}

#[test]
#[ignore = "full suite"]
fn a_moved_record_leaves_only_those_who_lack_its_new_persona() {
    let Some(server) = TeamServer::start() else { return };
    let mut agency = Agency::new(&server);
    let team = agency.ada.ask("get_teams", json!({}))["open"].as_str().unwrap().to_owned();
    agency.ben.settles();
    let (network, account) = inbox::connect(&agency.ben);
    agency.ben.settles();
    agency.ada.settles();
    let [shop, gym] =
        [("Shop", json!([account])), ("Gym", json!([]))].map(|(name, accounts)| persona(&agency.ada, name, &accounts));
    // Ben holds the login of an account that he doesn't see for a while
    agency.ada.settles();
    sync(&agency.ben);
    assert!(!agency.ben.ask("list_accounts", json!({})).to_string().contains(&account));
    agency.grant(&agency.manager, &[&agency.cafe, &shop]);
    let Agency { ada, ben, cafe, .. } = &mut agency;
    ben.settles();
    let published =
        ben.ask("create_post", json!({ "draft": draft("Open today", &shop, &[&json!(account)]) }))["post"].take();
    ben.ask("publish_now", json!({ "post": published, "read": 1 }));
    ada::until_status(&*ben, published.as_str().unwrap(), "published");
    assert_eq!(network.thread("Open today").len(), 1);

    let (mut moving, image) = with_image(ben, draft("zenithmoved", cafe, &[]), "zenithfile.png", 1);
    let post = ben.ask("create_post", json!({ "draft": moving }))["post"].take();
    ben.settles();
    until("his image is uploaded", PATIENCE, || has_file(ada, &team, &image).then_some(()));
    let mut move_to = |persona: &Value, read: u32| {
        moving["persona"] = persona.clone();
        ada.settles();
        ada.ask("edit_draft", json!({ "post": post, "read": read, "draft": moving }));
        ada.settles();
    };
    let local = "SELECT 'log', step FROM job_log UNION ALL SELECT 'login', account FROM credential \
                 UNION ALL SELECT 'history', name FROM mutation_log";
    let before = query(ben, local);
    assert!(before.iter().any(|(kind, _)| kind == "log"));
    let folder = ben.profile().join("teams").join(&team);
    let pull_everything = |ben: &mut Laptop| {
        testkit::block_on(async {
            let store = store::Store::open(&folder, testkit::scripted::now()).await.unwrap();
            store.forget_cursor().await.unwrap();
            store.close().await;
        });
        ben.opens();
        ben.settles();
    };
    move_to(&shop, 1);
    ben.settles();
    ben.closes();
    pull_everything(ben);
    // the clean-up after one sync ends before the next begins
    ben.settles();
    assert_eq!((query(ben, local), has_file(ben, &team, &image)), (before, true));

    move_to(&gym, 2);
    until_none(ben, "what is left", |seen| seen.traces(MARKER));
    assert!(!has_file(ben, &team, &image));
    move_to(cafe, 3);
    until("the image is back", PATIENCE, || has_file(ben, &team, &image).then_some(()));

    // a computer that pulls everything again is told of no exit
    ben.closes();
    move_to(&gym, 4);
    pull_everything(ben);
    until_none(ben, "what is left", |seen| seen.traces(MARKER));
    assert!(!has_file(ben, &team, &image));
}

#[test]
#[ignore = "full suite"]
fn a_member_works_beside_accounts_and_ideas_that_are_hidden() {
    let Some(server) = TeamServer::start() else { return };
    let Agency { ada, ben, cafe, cafe_account, .. } = &Agency::new(&server);
    let hidden = ada::add_manual(ada, "linkedin", "zenithhandle");
    let gym = persona(ada, "zenithname", &json!([hidden]));
    let idea = |title: &str| json!({ "title": title, "note": "", "link": "", "tags": [] });
    ada.ask("save_idea", json!({ "for_persona": gym, "text": idea("zenithidea") }));
    let both = draft("rye for both", &Value::Null, &[cafe_account, &hidden]);
    let post = ada.ask("create_post", json!({ "draft": both }))["post"].take();
    ada::schedule(ada, post.as_str().unwrap(), 3_600).unwrap();
    ada.settles();
    ben.reads(post.as_str().unwrap(), "rye for both");

    let member = Sweep::new(ben, &server);
    let seen = member.read(&crate::sweep::Ids::on(ben));
    let mut problems = seen.traces(MARKER);
    for way in
        ["list_posts", "get_calendar", "get_post", "find_posts", "/content", "/phone/{org}/schedule", "documents"]
    {
        let shows = seen.traces("for both").iter().any(|trace| trace.contains(way));
        problems.extend((!shows).then(|| format!("{way} doesn't show the post")));
    }
    problems.extend(seen.failures());
    report(&problems);
    for command in ["delete_post", "unschedule_post"] {
        assert!(ben.call(command, json!({ "post": post })).is_err(), "{command}");
    }
    ben.ask("add_comment", json!({ "post": post, "text": "Fine by the café" }));
    let his = ben.ask("save_idea", json!({ "text": idea("Scones") }))["idea"].take();
    let column = ben.ask("get_ideas", json!({}))["columns"][1]["column"].take();
    ben.ask("move_idea", json!({ "idea": his, "column": column, "before": null }));

    // a file from his own workspace belongs to the persona of the same name here
    ben.ask("open_team", json!({ "organisation": null }));
    let (own, image) = with_image(ben, draft("Brought", &persona(ben, "Harbour", &json!([])), &[]), "own.png", 1);
    let own = ben.ask("create_post", json!({ "draft": own }))["post"].take();
    ben.ask("bring_to_team", json!({ "organisation": member.organisation, "posts": [own], "keep": true }));
    ben.ask("open_team", json!({ "organisation": member.organisation }));
    ben.settles();
    ada.settles();
    assert_eq!(ben.team()["attention"], json!([]));
    assert_eq!(query(ada, "SELECT id, data ->> '$.owners.personas' FROM media"), [(image, json!([cafe]).to_string())]);
    let board = ada.ask("get_ideas", json!({}))["columns"].take();
    assert_eq!([0, 1].map(|column| &board[column]["ideas"][0]["idea"]["text"]["title"]), ["zenithidea", "Scones"]);
}

#[test]
fn a_hidden_personas_chain_asks_for_approval_on_a_shared_account() {
    let Some(server) = TeamServer::start() else { return };
    let agency = Agency::new(&server);
    let Agency { ada, ben, cafe, cafe_account, .. } = &agency;
    let covers = json!({ "personas": [persona(ada, "Gym", &json!([cafe_account]))], "accounts": [], "networks": [] });
    let step = json!({ "id": crate::hostile::NOBODY, "name": "Review", "people": [], "roles": ["approver"],
        "quorum": "any", "only_if": [], "then": [] });
    let chain = json!({ "name": "Gym", "covers": covers, "order": "at_once", "own_work": false, "time_counts": true, "steps": [step] });
    agency.grant(&json!("approver"), &[cafe]);
    ada.ask("save_chain", json!({ "chain": null, "read": 0, "text": chain }));
    let post = ada.ask("create_post", json!({ "draft": draft("Shakes", cafe, &[cafe_account]) }))["post"].take();
    ada::schedule(ada, post.as_str().unwrap(), 3_600).unwrap();
    ada.settles();
    ben.settles();
    assert_eq!(ben.ask("get_approval", json!({ "post": post }))["asked"], true);
    let read = ben.ask("get_post", json!({ "post": post }))["post"]["version"].take();
    ben.ask("review_posts", json!({ "posts": [{ "post": post, "read": read }], "verdict": "approve", "note": "" }));
    ada::until_status(ada, post.as_str().unwrap(), "scheduled");
}
