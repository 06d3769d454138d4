//! Posts from a table: shown before anything is written, brought in together, taken back at one stroke.

use std::fmt::Write as _;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use base64::Engine as _;
use engine::ports::{Clock as _, NetworkSettings, Networks};
use jiff::ToSpan;
use networks::CallError;
use networks::page::Page;
use serde_json::{Value, json};
use testkit::inside::Ground;
use testkit::{HandClock, TeamServer, picture};

use crate::ada;
use crate::computer::Computer;
use crate::teams::{Laptop, joins};

struct Scene {
    laptop: Computer,
    account: String,
}

impl Scene {
    fn new() -> Self {
        Self::on(Ground::default())
    }

    fn on(ground: Ground) -> Self {
        let laptop = Computer::on(ground, HandClock::real()).used_by("Ada");
        let account = ada::add_manual(&laptop, "x", "@bakery").as_str().unwrap().to_owned();
        Self { laptop, account }
    }

    fn preview(&self, table: &str) -> Value {
        let body = json!({ "table": table, "columns": null, "accounts": [self.account], "zone": "Europe/Oslo" });
        self.laptop.call("preview_import", body).unwrap()
    }

    fn import(&self, table: &str, columns: &Value) -> Value {
        let body = json!({ "table": table, "columns": columns, "accounts": [self.account], "zone": "Europe/Oslo" });
        self.laptop.call("import_posts", body).unwrap()
    }

    fn posts(&self) -> u64 {
        let page = json!({ "filter": {}, "limit": 1 });
        self.laptop.call("list_posts", page).unwrap()["total"].as_u64().unwrap()
    }

    /// Images that lie in the profile, each with the small one that is shown of it.
    fn stored(&self) -> usize {
        let shelves =
            std::fs::read_dir(self.laptop.folder.path().join("profile/media")).into_iter().flatten().flatten();
        shelves.flat_map(|shelf| std::fs::read_dir(shelf.path()).into_iter().flatten()).count()
    }
}

/// Half a year of posts as Buffer writes them, three of them bad.
fn half_a_year(now: jiff::Timestamp) -> String {
    let begin = now.to_zoned_datetime(jiff::tz::TimeZone::UTC).datetime();
    let mut table = "Text,Image URL,Tags,Posting Time\n".to_owned();
    for number in 0..500 {
        let at = begin.checked_add((1 + i64::from(number) / 3).days().hours(i64::from(number) % 3)).unwrap();
        let at = at.strftime("%Y-%m-%d %H:%M");
        match number {
            99 => writeln!(table, "\"Rye, day {number}\",,,one day").unwrap(),
            199 => writeln!(table, ",,,{at}").unwrap(),
            299 => writeln!(table, "{},,,{at}", "rye ".repeat(100)).unwrap(),
            _ => writeln!(table, "\"Rye, day {number}: \"\"fresh\"\"\nand warm\",,,{at}").unwrap(),
        }
    }
    table
}

#[test]
#[ignore = "full suite"]
fn five_hundred_rows_come_in_and_go_out_at_one_stroke() {
    let scene = Scene::new();
    let table = half_a_year(scene.laptop.clock.now());
    let begun = Instant::now();
    let preview = scene.preview(&table);
    let looked = begun.elapsed();
    assert_eq!((&preview["layout"], &preview["good"]), (&json!("buffer"), &json!(497)));
    let rows = preview["rows"].as_array().unwrap();
    assert_eq!(rows.len(), 500);
    let problems: Vec<&str> = rows
        .iter()
        .flat_map(|row| row["problems"].as_array().unwrap())
        .map(|problem| problem["problem"].as_str().unwrap())
        .collect();
    assert_eq!(problems, ["no_date", "no_text", "breaks_rule"]);
    assert_eq!(scene.posts(), 0, "nothing is written before it is wanted");

    let begun = Instant::now();
    let imported = scene.import(&table, &preview["columns"]);
    println!("500 rows: looked at in {looked:?}, written in {:?}", begun.elapsed());
    assert_eq!((&imported["posts"], &imported["left_out"]), (&json!(497), &json!(3)));
    assert_eq!(scene.posts(), 497);
    let page = json!({ "filter": { "statuses": ["scheduled"], "text": "fresh warm" }, "limit": 1 });
    let first = scene.laptop.call("list_posts", page).unwrap();
    assert_eq!(first["total"], 497);
    let post = scene.laptop.call("get_post", json!({ "post": first["lines"][0]["post"] })).unwrap();
    assert_eq!(post["post"]["schedule"]["zone"], "Europe/Oslo");
    assert!(post["post"]["draft"]["base"]["parts"][0]["text"].as_str().unwrap().ends_with("\"fresh\"\nand warm"));

    // half an hour of looking at it later
    scene.laptop.clock.sleep_through(Duration::from_secs(1_800));
    let begun = Instant::now();
    scene.laptop.call("undo", json!({ "undo": imported["undo"] })).unwrap();
    println!("taken back in {:?}", begun.elapsed());
    assert_eq!(scene.posts(), 0);
    let waiting = scene.laptop.call("list_accounts", json!({})).unwrap();
    assert_eq!(waiting[0]["waiting"], 0);
    scene.laptop.end();
}

#[test]
fn what_went_out_since_stays_when_the_rest_is_taken_back() {
    let scene = Scene::new();
    let now = scene.laptop.clock.now().to_zoned_datetime(jiff::tz::TimeZone::get("Europe/Oslo").unwrap()).datetime();
    let at = |minutes: i64| now.checked_add(minutes.minutes()).unwrap().strftime("%Y-%m-%d %H:%M").to_string();
    let table = format!("Text,Date,Account\nFirst,{},X\nSecond,{},@bakery\nThird,,\n", at(2), at(200));
    let preview = scene.preview(&table);
    assert_eq!(preview["good"], 3, "{preview}");
    let imported = scene.import(&table, &preview["columns"]);
    scene.laptop.clock.sleep_through(Duration::from_secs(180));
    let find = |text: &str| {
        let page = json!({ "filter": { "text": text }, "limit": 1 });
        scene.laptop.call("list_posts", page).unwrap()["lines"][0]["post"].as_str().unwrap().to_owned()
    };
    let first = find("First");
    ada::until_status(&scene.laptop, &first, "your_turn");
    let job = ada::jobs(&scene.laptop, &first).pop().unwrap();
    let there = json!({ "job": job["id"], "decision": { "decision": "it_is_there", "url": "" } });
    scene.laptop.call("decide_job", there).unwrap();
    scene.laptop.call("undo", json!({ "undo": imported["undo"] })).unwrap();
    assert_eq!(scene.posts(), 1);
    assert_eq!(find("First"), first);
    scene.laptop.end();
}

#[test]
fn what_an_account_gets_anyway_stays_out_unless_it_is_wanted() {
    let scene = Scene::new();
    let now = scene.laptop.clock.now().to_zoned_datetime(jiff::tz::TimeZone::get("Europe/Oslo").unwrap()).datetime();
    let at = |hours: i64| now.checked_add(hours.hours()).unwrap().strftime("%Y-%m-%d %H:%M").to_string();
    let table = format!("Text,Date\nRye,{}\nOats,{}\nRye,{}\nRye,{}\n", at(30), at(30), at(40), at(60));
    let preview = scene.preview(&table);
    assert_eq!((&preview["good"], &preview["repeats"]), (&json!(3), &json!(1)), "{preview}");
    assert_eq!(preview["rows"][2]["problems"][0]["problem"], "repeats", "a day and more later is none");
    scene.import(&table, &preview["columns"]);
    assert_eq!(scene.posts(), 3);

    // the same file once more
    let again = scene.preview(&table);
    assert_eq!((&again["good"], &again["repeats"]), (&json!(0), &json!(4)), "{again}");
    assert_eq!(scene.import(&table, &again["columns"])["left_out"], 4);
    let mut wanted =
        json!({ "table": table, "columns": again["columns"], "accounts": [scene.account], "zone": "Europe/Oslo" });
    wanted["repeats"] = json!(true);
    assert_eq!(scene.laptop.call("import_posts", wanted).unwrap()["posts"], 4);
    scene.laptop.end();
}

#[test]
fn images_without_words_come_in_once_and_no_file_stays_of_what_does_not() {
    let scene = Scene::new();
    let now = scene.laptop.clock.now().to_zoned_datetime(jiff::tz::TimeZone::get("Europe/Oslo").unwrap()).datetime();
    let at = now.checked_add(30.hours()).unwrap().strftime("%Y-%m-%d %H:%M").to_string();
    let exported = scene.laptop.folder.path().join("documents/sendoff-posts-1/images");
    std::fs::create_dir_all(&exported).unwrap();
    // under names that tell nothing of what is in them, as addresses do
    let [rye, oats, gone] = ["a", "b", "c"].map(|letter| letter.repeat(64));
    std::fs::write(exported.join(format!("{rye}.png")), picture::png(60, 40, 7)).unwrap();
    std::fs::write(exported.join(format!("{oats}.png")), picture::png(60, 40, 9)).unwrap();
    let table =
        format!("Text,Date,Images\n,{at},images/{rye}.png\nOats,{at},\"images/{oats}.png, images/{gone}.png\"\n");
    let preview = scene.preview(&table);
    assert_eq!((&preview["good"], &preview["files"]), (&json!(2), &json!(3)), "{preview}");
    let problems = |imported: &Value| {
        let rows = imported["failed"].as_array().unwrap().iter();
        rows.map(|row| row["problems"][0]["problem"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    let imported = scene.import(&table, &preview["columns"]);
    assert_eq!((&imported["posts"], problems(&imported)), (&json!(1), vec!["no_file".to_owned()]));
    assert_eq!(scene.stored(), 2, "the one that a post shows");

    let again = scene.import(&table, &preview["columns"]);
    assert_eq!((&again["posts"], problems(&again)), (&json!(0), vec!["repeats".to_owned(), "no_file".to_owned()]));
    assert_eq!((scene.posts(), scene.stored()), (1, 2));
    scene.laptop.end();
}

#[test]
fn a_table_reaches_into_no_private_network_and_the_other_rows_come_in() {
    let scene = Scene::new();
    ada::change_settings(&scene.laptop, |settings| settings["private_servers"] = json!(["127.0.0.1/32:9"]));
    let table = "Text,Image URL\nRye,https://127.0.0.1:9/rye.png\nOats,\n";
    let preview = scene.preview(table);
    assert_eq!((&preview["good"], &preview["files"]), (&json!(2), &json!(1)), "{preview}");
    let imported = scene.import(table, &preview["columns"]);
    assert_eq!((&imported["posts"], &imported["left_out"]), (&json!(1), &json!(1)));
    let problem = json!({ "problem": "no_file", "found": "https://127.0.0.1:9/rye.png" });
    assert_eq!(imported["failed"][0]["problems"], json!([problem]));
    assert_eq!(scene.posts(), 1);
    scene.laptop.end();
}

#[test]
fn a_spreadsheet_is_imported_from_its_bytes() {
    let scene = Scene::new();
    let request = |name: &str, bytes: &[u8]| {
        let data = base64::engine::general_purpose::STANDARD.encode(bytes);
        json!({ "name": name, "data": data, "accounts": [scene.account], "zone": "Europe/Berlin" })
    };
    let plan = request("plan.xlsx", include_bytes!("../../crates/lib/tabular/tests/files/plan.xlsx"));
    let preview = scene.laptop.call("preview_import", plan.clone()).unwrap();
    assert_eq!(preview["rows"][0]["text"], "Rye is back 🥖");
    assert_eq!(preview["rows"][1]["when"]["local"], "2031-03-07T17:00:00");
    let refused = scene.laptop.call("import_posts", request("loaf.csv", &picture::png(60, 40, 7))).unwrap_err();
    assert!(refused.message.starts_with("“loaf.csv” isn't a spreadsheet"), "{}", refused.message);

    // sending the preview's columns back answers nothing
    let ambiguous = "04/03/2099 09:30,Oats\n";
    let mut columns = scene.preview(ambiguous)["columns"].take();
    assert_eq!(scene.import(ambiguous, &columns)["posts"], 0);
    columns["order"] = json!("day_first");
    assert_eq!(scene.import(ambiguous, &columns)["posts"], 1);
    scene.laptop.end();
}

#[test]
#[ignore = "full suite"]
fn one_undo_removes_an_import_of_several_batches() {
    let scene = Scene::new();
    scene.import("Kept", &json!({ "text": 0 }));
    let table = (0..2_100).map(|number| format!("Loaf {number}")).collect::<Vec<_>>().join("\n");
    let imported = scene.import(&table, &Value::Null);
    assert_eq!((&imported["posts"], scene.posts()), (&json!(2_100), 2_101));
    let counts = || {
        let changes = scene.laptop.call("list_changes", json!({})).unwrap();
        let imports = changes["undo"].as_array().unwrap().iter().filter(|change| change["kind"] == "import_posts");
        imports.map(|change| change["count"].as_u64().unwrap()).collect::<Vec<_>>()
    };
    assert_eq!(counts(), [2_100, 1]);
    scene.laptop.call("undo", json!({ "undo": imported["undo"] })).unwrap();
    assert_eq!((scene.posts(), counts()), (1, vec![1]));
    scene.laptop.end();
}

#[test]
#[ignore = "full suite"]
fn a_team_gets_an_import_that_is_larger_than_one_change() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = (Laptop::new("Ada", &server), Laptop::new("Ben", &server));
    ada.registers(&server);
    ben.registers(&server);
    ada.ask("found_team", json!({ "server": server.origin, "name": "Bakery" }));
    joins(&ada, &ben, &server, "creator");
    let bens_posts = || {
        ada.settles();
        ben.settles();
        ben.ask("list_posts", json!({ "filter": {}, "limit": 1 }))["total"].take()
    };
    let table = (0..300).map(|number| format!("{number} {}", "rye ".repeat(1_000))).collect::<Vec<_>>().join("\n");
    assert!(table.len() > 1_000_000);
    let imported = ada.ask("import_posts", json!({ "table": table, "accounts": [], "zone": "UTC" }));
    assert_eq!(bens_posts(), 300);
    ada.ask("undo", json!({ "undo": imported["undo"] }));
    assert_eq!(bens_posts(), 0);
}

#[test]
fn a_link_card_is_never_fetched_from_a_private_network() {
    let scene = Scene::new();
    let server = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    server.set_nonblocking(true).unwrap();
    let port = server.local_addr().unwrap().port();
    ada::change_settings(&scene.laptop, |settings| {
        settings["private_servers"] = json!([format!("127.0.0.1/32:{port}")])
    });
    let table = format!("Text,Link\nRye,http://127.0.0.1:{port}/rye\nOats,\n");
    assert_eq!(scene.preview(&table)["links"], 1);
    let request = json!({ "table": table, "accounts": [], "zone": "UTC", "cards": true });
    let imported = scene.laptop.call("import_posts", request).unwrap();
    assert_eq!([&imported["posts"], &imported["cards"], &imported["cards_failed"]], [2, 0, 1]);
    assert_eq!(server.accept().unwrap_err().kind(), std::io::ErrorKind::WouldBlock, "nobody connected");
    scene.laptop.end();
}

/// A public web with one page.
#[derive(Debug, Default)]
struct Web(AtomicUsize);

#[async_trait::async_trait]
impl Networks for Web {
    fn adapter(&self, _: domain::network::Network) -> Option<Arc<dyn networks::Adapter>> {
        None
    }
    async fn read_page(&self, _: &str) -> Result<Page, CallError> {
        panic!("an import reads public pages only")
    }
    async fn read_public_page(&self, url: &str) -> Result<Page, CallError> {
        self.0.fetch_add(1, Ordering::Relaxed);
        let page =
            Page { title: "Our rye".to_owned(), description: String::new(), picture: Some(picture::png(60, 40, 7)) };
        if url.ends_with("/rye") { Ok(page) } else { Err(CallError::NoAnswer { detail: networks::Detail::default() }) }
    }
    async fn read_file(&self, _: &str, _: usize) -> Result<Vec<u8>, CallError> {
        panic!("no file is named")
    }
    async fn clock_ahead_s(&self, _: &str) -> Option<i64> {
        None
    }
    fn team_server(&self, _: &str) -> remote::Server {
        panic!("there is no team")
    }
    fn configure(&self, _: &NetworkSettings) -> Result<(), String> {
        Ok(())
    }
}

#[test]
fn link_cards_are_fetched_on_request_and_each_link_once() {
    let web = Arc::new(Web::default());
    let scene = Scene::on(Ground { networks: Some(Arc::clone(&web) as _), ..Ground::default() });
    let table = "Text,Link,Date\nFresh,https://a.example/rye,2099-03-04\nWarm https://a.example/rye,,\nOats,https://a.example/gone,\n";
    scene.import("Text\nSpelt https://a.example/rye\n", &Value::Null);
    assert_eq!((&scene.preview(table)["links"], web.0.load(Ordering::Relaxed)), (&json!(3), 0));
    let request = json!({ "table": table, "accounts": [scene.account], "zone": "UTC", "cards": true });
    let imported = scene.laptop.call("import_posts", request).unwrap();
    assert_eq!([&imported["posts"], &imported["cards"], &imported["cards_failed"]], [3, 2, 1]);
    assert_eq!(web.0.load(Ordering::Relaxed), 2);
    let page = scene.laptop.call("list_posts", json!({ "filter": { "text": "Fresh" }, "limit": 1 })).unwrap();
    let post = scene.laptop.call("get_post", json!({ "post": page["lines"][0]["post"] })).unwrap();
    let card = &post["post"]["draft"]["base"]["parts"][0]["card"];
    assert_eq!(
        [&card["url"], &card["title"], &post["post"]["status"]],
        ["https://a.example/rye", "Our rye", "scheduled"]
    );
    assert!(card["picture"].is_string());
    scene.laptop.end();
}
