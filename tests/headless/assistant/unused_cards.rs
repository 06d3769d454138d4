//! The plan's cards leave the disk once nothing names them.

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::SignedDuration;
use serde_json::{Value, json};
use testkit::{TeamServer, picture, until};

use super::post_changes::{answer, wish};
use super::shots::plan_with_shots;
use super::week_plan::{drafts, list, schedule, stored};
use crate::ada::{self, ask};
use crate::computer::Computer;
use crate::teams::{Laptop, PATIENCE, bakery};

/// The size of each stored file and preview, by name.
fn on_disk(laptop: &Computer) -> BTreeMap<String, u64> {
    let shelves = std::fs::read_dir(laptop.folder.path().join("profile/media")).unwrap();
    let files = shelves.flatten().flat_map(|shelf| std::fs::read_dir(shelf.path())).flatten().flatten();
    files.filter_map(|file| Some((file.file_name().into_string().ok()?, file.metadata().ok()?.len()))).collect()
}

fn name(file: &Value) -> &str {
    file.as_str().unwrap()
}

#[test]
fn the_card_of_a_dropped_rewrite_goes_by_default_and_that_of_an_offered_one_stays() {
    let laptop = Computer::new();
    let week = plan_with_shots(&laptop);
    schedule(&laptop, &week);
    let offer = |draft: &Value, headline: &str| {
        wish(&laptop, draft, json!("funnier"));
        answer(&laptop, json!({ "text": draft["text"], "card": { "headline": headline } }));
    };
    offer(&week[0], "Tied in knots");
    let kept = on_disk(&laptop);
    offer(&week[1], "Nuts about shade");
    let changes = ask(&laptop, "list_post_changes", json!({}));
    let dropped = changes.as_array().unwrap().iter().find(|change| change["post"] == week[1]["post"]).unwrap();
    ask(&laptop, "drop_post_change", json!({ "change": dropped["id"] }));
    let before = on_disk(&laptop);
    assert!(before.len() > kept.len() && before.values().sum::<u64>() > kept.values().sum::<u64>());

    let laptop = laptop.restarted_after(Duration::from_secs(25 * 3_600));
    until("the dropped card is deleted", ada::LONG, || {
        laptop.clock.sleep_through(Duration::from_secs(30));
        (on_disk(&laptop).len() <= kept.len()).then_some(())
    });
    assert_eq!(on_disk(&laptop), kept);
}

#[test]
fn cards_of_drafts_that_left_the_trash_go_and_versions_and_the_users_files_stay() {
    let laptop = Computer::new();
    let week = plan_with_shots(&laptop);
    let photo = ada::import(&laptop, "rye.jpg", &picture::jpeg(1_200, 1_500, 1)).unwrap()["id"].take();
    let own =
        ask(&laptop, "render_card", json!({ "fields": { "headline": "Our own card" } }))["images"][0]["media"].take();
    // now only a version names the first draft's card
    let mut post = stored(&laptop, &week[0]);
    post["draft"]["base"]["parts"][0]["images"] = json!([{ "media": photo, "alt": "Rye" }]);
    ask(&laptop, "edit_draft", json!({ "post": post["id"], "read": post["version"], "draft": post["draft"] }));
    ask(&laptop, "change_photo", json!({ "post": week[1]["post"], "photo": photo }));
    let redrawn = drafts(&laptop);
    let cards = |at: usize| [&week, &redrawn].map(|drafts| drafts[at]["image"]["media"].clone());
    ask(&laptop, "discard_planned_drafts", json!({ "posts": [week[1]["post"]] }));
    let before = on_disk(&laptop);

    // in the trash it can be restored
    let laptop = laptop.restarted_after(Duration::from_secs(31 * 86_400));
    laptop.clock.sleep_through(Duration::from_secs(60));
    assert_eq!(on_disk(&laptop), before);

    ask(&laptop, "set_retention", json!({ "retention": { "posts_days": 30 } }));
    let is_discarded = |file: &String| cards(1).iter().any(|card| file.starts_with(name(card)));
    laptop.clock.set_by(SignedDuration::from_hours(25));
    until("the discarded draft's cards are deleted", ada::LONG, || {
        laptop.clock.sleep_through(Duration::from_secs(86_400));
        (!on_disk(&laptop).keys().any(is_discarded)).then_some(())
    });
    let after = on_disk(&laptop);
    let freed = before.values().sum::<u64>() - after.values().sum::<u64>();
    println!("{} of {} files and {freed} bytes were freed", before.len() - after.len(), before.len());
    assert_eq!(after, BTreeMap::from_iter(before.into_iter().filter(|(file, _)| !is_discarded(file))));
    assert!(freed > 0);
    for file in cards(0).into_iter().chain([photo, own]) {
        ask(&laptop, "get_image", json!({ "media": file, "size": "full" }));
    }
    assert_eq!(ask(&laptop, "find_cards", json!({ "media": cards(1) })), json!([]));
    assert_eq!(stored(&laptop, &week[0])["status"], "draft");
}

fn card(draft: &Value) -> Value {
    draft["image"]["media"].clone()
}

/// Has a writer give the draft another headline, and returns its new card.
fn redraw(laptop: &Computer, draft: &Value, headline: &str) -> Value {
    // edits within a minute are one version
    laptop.clock.set_by(SignedDuration::from_mins(2));
    wish(laptop, draft, json!("funnier"));
    answer(laptop, json!({ "text": draft["text"], "card": { "headline": headline } }));
    card(drafts(laptop).iter().find(|now| now["post"] == draft["post"]).unwrap())
}

/// The images of all of a post's versions, each of which must open.
fn images_of_versions(laptop: &Computer, post: &Value) -> Vec<Value> {
    let versions = ask(laptop, "list_versions", json!({ "post": post }))["versions"].take();
    let draft = |version: &Value| ask(laptop, "get_version", json!({ "post": post, "entry": version["entry"] }));
    let images = |draft: Value| draft["base"]["parts"][0]["images"].as_array().cloned().unwrap_or_default();
    let files = list(&versions).iter().map(draft).flat_map(images).map(|image| image["media"].clone());
    files.inspect(|file| drop(ask(laptop, "get_image", json!({ "media": file, "size": "full" })))).collect()
}

#[test]
#[ignore = "full suite"]
fn a_published_posts_replaced_cards_go_and_what_can_be_restored_or_was_reviewed_stays() {
    let laptop = Computer::new();
    let week = plan_with_shots(&laptop);
    let [published, waiting] = [&week[0]["post"], &week[1]["post"]];
    let reviewed = redraw(&laptop, &week[0], "Tied in knots");
    ask(&laptop, "export_review", json!({ "persona": week[0]["persona"], "posts": [published] }));
    let replaced = redraw(&laptop, &week[0], "Knot again");
    let last = redraw(&laptop, &week[0], "All in a knot");
    let current = redraw(&laptop, &week[1], "Nuts about shade");
    schedule(&laptop, &drafts(&laptop)[..1]);
    let jobs = ask(&laptop, "get_post", json!({ "post": published }))["jobs"].take();
    ask(&laptop, "mark_posted", json!({ "jobs": [jobs[0]["id"]], "posted": true }));
    let before = on_disk(&laptop);

    let laptop = laptop.restarted_after(Duration::from_secs(25 * 3_600));
    laptop.clock.sleep_through(Duration::from_secs(60));
    assert_eq!(on_disk(&laptop), before, "the mark may still be taken back");

    let laptop = laptop.restarted_after(Duration::from_secs(30 * 86_400));
    let is_there = |card: &Value| on_disk(&laptop).keys().any(|file| file.starts_with(name(card)));
    until("the replaced cards are deleted", ada::LONG, || {
        laptop.clock.sleep_through(Duration::from_secs(30));
        (!is_there(&replaced) && !is_there(&card(&week[0]))).then_some(())
    });
    assert_eq!(images_of_versions(&laptop, published), [last, reviewed]);
    assert_eq!(images_of_versions(&laptop, waiting), [current, card(&week[1])]);
}

#[test]
#[ignore = "full suite"]
fn a_member_drops_only_the_copy_of_an_unnamed_card_and_can_download_it_again() {
    let Some(server) = TeamServer::start() else { return };
    let (mut ada, ben) = bakery(&server);
    let week = plan_with_shots(&ada);
    schedule(&ada, &week);
    wish(&ada, &week[0], json!("funnier"));
    answer(&ada, json!({ "text": week[0]["text"], "card": { "headline": "Tied in knots" } }));
    let change = ask(&ada, "list_post_changes", json!({}))[0].take();
    let dropped = &change["state"]["rewrite"]["images"][0]["media"];
    let has = |laptop: &Laptop, file: &Value| {
        let mut teams = std::fs::read_dir(laptop.profile().join("teams")).unwrap().flatten();
        teams.any(|team| team.path().join("media").join(name(file).split_at(2).0).join(name(file)).exists())
    };
    until("the card reaches Ben", PATIENCE, || has(&ben, dropped).then_some(()));
    ask(&ada, "drop_post_change", json!({ "change": change["id"] }));
    ada.settles();
    let drive = tempfile::tempdir().unwrap();
    ask(&ada, "confirm_recovery_key", ask(&ada, "renew_recovery_key", json!({})));
    ask(&ada, "back_up_workspace", json!({ "folder": drive.path() }));

    ada.closes();
    ada.sleeps(Duration::from_secs(31 * 86_400));
    ada.opens();
    until("Ada's copy is dropped", ada::LONG, || {
        ada.sleeps(Duration::from_secs(30));
        (!has(&ada, dropped)).then_some(())
    });
    assert!(week.iter().all(|draft| has(&ada, &card(draft))));
    // the daily backup may be running
    let made = until("a backup is made", ada::LONG, || {
        ada::Program::call(&ada, "back_up_workspace", json!({ "folder": drive.path() })).ok()
    });
    assert_eq!(made["skipped_files"], 0, "a backup doesn't take it for lost");
    until("it is downloaded again", PATIENCE, || {
        ada::Program::call(&ada, "get_image", json!({ "media": dropped, "size": "full" })).ok()
    });
}
