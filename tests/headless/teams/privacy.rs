//! Exports and erasure, as they reach members' computers.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use serde_json::{Value, json};
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{Connection as _, SqliteConnection};
use testkit::teams::PASSWORD;
use testkit::{TeamServer, until};

use crate::ada::Program;
use crate::teams::{Laptop, PATIENCE, bakery, joins};

const NAME: &str = "Benedikt Quastenflosser";

fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    entries.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

/// The files below a folder whose name or bytes contain one of these lower-case words.
pub fn holding(folder: &Path, words: &[&str]) -> Vec<PathBuf> {
    let holds = |path: &PathBuf| {
        let bytes = std::fs::read(path).unwrap_or_default();
        let text = format!("{}{}", path.display(), String::from_utf8_lossy(&bytes)).to_ascii_lowercase();
        words.iter().any(|word| text.contains(word))
    };
    files(folder).into_iter().filter(holds).collect()
}

fn writes(laptop: &Laptop, text: &str, images: Value) -> String {
    let base = json!({ "parts": [{ "text": text, "images": images }], "content_warning": "", "visibility": "public" });
    let draft = json!({ "title": "", "persona": null, "base": base, "targets": [] });
    laptop.ask("create_post", json!({ "draft": draft }))["post"].as_str().unwrap().to_owned()
}

fn has_no_teams(laptop: &Laptop) {
    until("the organisation leaves the computer", PATIENCE, || {
        // there may be no organisation to sync any more
        let _ = laptop.call("sync_now", json!({}));
        let teams = laptop.call("get_teams", json!({})).ok()?;
        (teams["teams"] == json!([]) && files(&laptop.profile().join("teams")).is_empty()).then_some(())
    });
}

#[test]
fn an_erasure_reaches_every_computer_also_one_that_was_offline() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, mut cleo) = bakery(&server);
    let (mut ben, mut his_other) = (Laptop::new(NAME, &server), Laptop::new("Ben", &server));
    ben.email = TeamServer::address("ben");
    ben.registers(&server);
    joins(&ada, &ben, &server, "creator");
    his_other.signs_in(&server, &ben.email);
    his_other.closes();

    let picture = ben.ask("import_image", testkit::picture::upload("portrait.png", 7))["id"].take();
    writes(&ben, "A sketch of quinces.", json!([{ "media": picture, "alt": "" }]));
    let shared = writes(&cleo, &format!("Rye by {NAME}, {}.", ben.email), json!([]));
    for laptop in [&ben, &cleo, &ada, &cleo] {
        laptop.settles();
    }
    let picture = picture.as_str().unwrap();
    let traces = ["quastenflosser", ben.email.as_str(), "quinces"];
    for laptop in [&ada, &cleo] {
        let fetched = || files(&laptop.profile()).iter().any(|path| path.ends_with(picture));
        until("his picture arrives", PATIENCE, || fetched().then_some(()));
        assert!(!holding(&laptop.profile(), &traces).is_empty());
    }
    cleo.closes();

    let exported = ben.ask("export_my_data", json!({ "server": server.origin }));
    assert_eq!((&exported["files"], &exported["missing"]), (&json!(1), &json!(0)), "{exported}");
    assert_eq!(holding(Path::new(exported["path"].as_str().unwrap()), &["quinces"]).len(), 1);
    ben.ask("delete_my_account", json!({ "server": server.origin, "password": PASSWORD }));
    assert_eq!(ben.ask("get_teams", json!({})), json!({ "open": null, "servers": [], "teams": [] }));

    cleo.opens();
    for laptop in [&ada, &cleo] {
        laptop.reads(&shared, "Rye by [removed], [removed].");
        until("no byte of him is left", PATIENCE, || {
            laptop.ask("sync_now", json!({}));
            holding(&laptop.profile(), &traces).is_empty().then_some(())
        });
        assert!(!files(&laptop.profile()).iter().any(|path| path.to_string_lossy().contains(picture)));
        assert_eq!(laptop.team()["former"][0]["name"], "Deleted user");
        laptop.settles();
    }
    his_other.opens();
    has_no_teams(&his_other);

    let exported = ada.ask("export_organisation", json!({}));
    let folder = Path::new(exported["path"].as_str().unwrap());
    assert_eq!((holding(folder, &["rye by"]).len(), holding(folder, &traces).len()), (1, 0));
    // the copies from before each migration of a new server hold nobody
    assert_eq!(holding(server.data(), &traces), Vec::<PathBuf>::new());
    let verify =
        Command::new(testkit::programs::server()).arg("--data").arg(server.data()).args(["audit", "verify"]).output();
    assert!(verify.unwrap().status.success());
}

#[test]
#[ignore = "full suite"]
fn a_deleted_organisation_leaves_its_members_computers() {
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let retention = json!({ "posts_days": 365, "figures_days": null, "audit_days": null, "hold": false });
    assert_eq!(ada.ask("preview_retention", json!({ "retention": retention }))["posts"], 0);
    ada.ask("set_retention", json!({ "retention": retention }));
    assert_eq!(ben.call("delete_organisation", json!({ "name": "Bakery" })).unwrap_err().code, "forbidden");
    ada.ask("delete_organisation", json!({ "name": "Bakery" }));
    assert!(ada.ask("keep_organisation", json!({}))["delete_at"].is_null());
    let scheduled = ada.ask("delete_organisation", json!({ "name": "Bakery" }));
    assert_eq!(
        ben.ask("get_privacy", json!({})),
        json!({ "retention": retention, "delete_at": scheduled["delete_at"] })
    );

    server.stop();
    server.clock.sleep_through(Duration::from_secs(31 * 24 * 60 * 60));
    server.begin();
    ben.signs_in(&server, &ben.email);
    has_no_teams(&ben);
}

#[test]
#[ignore = "full suite"]
fn retention_reaches_the_figures_on_a_computer() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let database = files(&ben.profile().join("teams")).into_iter().find(|path| path.ends_with("sendoff.db")).unwrap();
    let days_after = |sql: &'static str| -> i64 {
        testkit::block_on(async {
            let options = SqliteConnectOptions::new().filename(&database);
            let mut database = SqliteConnection::connect_with(&options).await.unwrap();
            sqlx::query(sql).execute(&mut database).await.unwrap();
            let days = sqlx::query_scalar("SELECT count(*) FROM bulk_metric_day").fetch_one(&mut database).await;
            database.close().await.unwrap();
            days.unwrap()
        })
    };
    let two_days = "INSERT INTO bulk_metric_day (account, day, source, read_at) \
        SELECT '0199aaaa-bbbb-7ccc-8ddd-eeeeffff0005', value, 'import', 0 FROM json_each(json_array('2020-01-01', date()))";
    assert_eq!(days_after(two_days), 2);
    for (hold, days) in [(true, 2), (false, 1)] {
        ada.ask("set_retention", json!({ "retention": { "figures_days": 30, "hold": hold } }));
        ben.ask("collect_metrics", json!({}));
        assert_eq!(days_after("SELECT 1"), days, "hold: {hold}");
    }
}
