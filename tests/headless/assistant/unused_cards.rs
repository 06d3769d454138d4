//! The plan's cards leave the disk once nothing names them.

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::SignedDuration;
use serde_json::{Value, json};
use testkit::{picture, until};

use super::shots::plan_with_shots;
use super::week_plan::{drafts, stored};
use crate::ada::{self, ask};
use crate::computer::Computer;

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
fn cards_of_drafts_that_left_the_trash_go_and_versions_and_the_users_files_stay() {
    let laptop = Computer::new();
    let week = plan_with_shots(&laptop);
    let photo = ada::import(&laptop, "rye.jpg", &picture::jpeg(1_200, 1_500, 1)).unwrap()["id"].take();
    let own =
        ask(&laptop, "render_card", json!({ "fields": { "headline": "Our own card" } }))["images"][0]["media"].take();
    for draft in &week {
        ask(&laptop, "change_photo", json!({ "post": draft["post"], "photo": photo }));
    }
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
