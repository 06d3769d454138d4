use serde_json::{Value, json};
use testkit::{TeamServer, until};

use super::super::collect;
use super::{Bakery, add_account, file, insights, pick, with};
use crate::teams::{Laptop, PATIENCE, bakery};

#[test]
fn importing_again_corrects_times_and_each_import_can_be_undone() {
    let bakery = Bakery::on("instagram");
    let wrong = bakery.import(with(file("meta-instagram-posts.csv"), "zone", "Europe/Berlin"));
    let right = bakery.import(file("meta-instagram-posts.csv"));
    assert_eq!((&right["posts"]["changed"], bakery.post("published_at")), (&json!(3), json!(["2025-03-19T06:30:00Z"])));
    assert!(bakery.import(file("meta-instagram-posts.csv"))["import"].is_null());

    let bakery = Bakery { computer: bakery.computer.restart(|_, _| {}), ..bakery };
    let listed = bakery.ask("list_metrics_imports", json!({}));
    assert_eq!(
        pick(&listed, "0/id 1/id 0/name"),
        json!([right["import"], wrong["import"], "meta-instagram-posts.csv"])
    );
    assert_eq!(bakery.undo(&right)["restored"], 3);
    assert_eq!(bakery.post("published_at"), json!(["2025-03-18T22:30:00Z"]));
    assert_eq!(bakery.undo(&wrong)["removed"], 3);
    assert_eq!(
        (bakery.totals("summary/posts"), bakery.ask("list_metrics_imports", json!({}))),
        (json!([0]), json!([]))
    );
    let twice = bakery.computer.program.call("undo_metrics_import", json!({ "import": wrong["import"] }));
    assert_eq!(twice.unwrap_err().code, "not_found");
}

#[test]
fn undoing_an_earlier_import_keeps_what_later_ones_gave() {
    let bakery = Bakery::on("threads");
    let first = bakery.table("Date,Views,Likes\n2025-03-17,100,1\n2025-03-18,20,2");
    let second = bakery.table("Date,Views\n2025-03-18,20\n2025-03-19,3");
    bakery.undo(&first);
    assert_eq!(bakery.totals("activity/views activity/engagements"), json!([23, null]));
    assert_eq!(bakery.undo(&second)["removed"], 2);
    assert_eq!(bakery.totals("activity/views"), json!([null]));
}

#[test]
fn a_cancelled_import_stores_nothing() {
    let bakery = Bakery::on("instagram");
    // holds the import between reading and storing
    let lock = std::fs::File::create(bakery.computer.folder.path().join("profile/metrics.lock")).unwrap();
    lock.lock().unwrap();
    std::thread::scope(|scope| {
        let import = scope.spawn(|| bakery.refusal(file("meta-instagram-posts.csv")));
        let half = json!({ "done": 3, "all": 6 });
        until("the rows are read", PATIENCE, || (bakery.ask("transfer_progress", json!({})) == half).then_some(()));
        bakery.ask("cancel_transfer", json!({}));
        assert!(import.join().unwrap().contains("Cancelled"));
    });
    drop(lock);
    assert_eq!(bakery.import(file("meta-instagram-posts.csv"))["posts"]["new"], 3);
}

#[test]
#[ignore = "full suite"]
fn an_undo_made_offline_reaches_the_team_and_spares_a_members_newer_figures() {
    let Some(mut server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    add_account(&ada, "instagram");
    ada.settles();
    ben.settles();
    let synced = |laptop: &Laptop| -> Value {
        collect(laptop);
        pick(&insights(laptop)["totals"], "summary/posts summary/figures/views activity/views")
    };
    let import =
        || ["meta-instagram-posts.csv", "meta-daily-views.csv"].map(|name| ada.ask("import_metrics", file(name)));
    let imports = import();
    assert_eq!([&ada, &ben].map(synced), [(); 2].map(|()| json!([3, 6_500, 2_220])));
    let newer = "Post ID,Date,Permalink,Views\n18000000000000101,2025-03-19,https://www.instagram.com/p/Bake0101/,1700";
    ben.ask("import_metrics", json!({ "table": newer }));
    // Ada's views come back to her with this day
    ben.ask("import_metrics", json!({ "table": "Reach\nDate,Primary\n2025-03-17T00:00:00,300" }));
    collect(&ben);

    server.stop();
    for imported in imports {
        ada.ask("undo_metrics_import", json!({ "import": imported["import"] }));
    }
    server.begin();
    ada.settles();
    assert_eq!([&ada, &ben].map(synced), [(); 2].map(|()| json!([1, 1_700, null])));
    import();
    assert_eq!([&ada, &ben].map(synced), [(); 2].map(|()| json!([3, 6_500, 2_220])));
}

#[test]
#[ignore = "full suite"]
fn the_sample_has_an_import_to_undo() {
    let bakery = Bakery::on("x");
    bakery.ask("open_sample", json!({ "kind": "stress" }));
    let import = bakery.ask("list_metrics_imports", json!({}))[0]["id"].take();
    assert_eq!(bakery.ask("undo_metrics_import", json!({ "import": import }))["removed"], 1);
}
