//! Insights and the two-page report, with two years of figures and 5,000 reviews.

use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

use domain::network::Network;
use domain::publishing_service::Service;
use jiff::{SignedDuration, ToSpan as _};
use serde_json::{Value, json};
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{Connection as _, SqliteConnection};
use testkit::inside::{Ground, Inside};
use testkit::scripted::now;
use testkit::services::{Performance, ServiceServer};
use testkit::{HandClock, block_on};

use crate::{percentile, row};

const DAYS: i64 = 730;
const REVIEWS: i64 = 5_000;
const RUNS: usize = 9;

/// Google keeps only 18 months, so the older days are what a workspace collected earlier.
const OLDER_DAYS: &str = "WITH RECURSIVE ages(n) AS (SELECT 500 UNION ALL SELECT n + 1 FROM ages WHERE n < $1) \
    INSERT OR IGNORE INTO bulk_metric_day (account, day, source, read_at, calls, direction_requests, website_clicks, bookings) \
    SELECT (SELECT account FROM bulk_metric_day WHERE calls NOTNULL), date('now', -n || ' days'), 'api', 0, 2, 7, 9, 0 FROM ages";

pub fn measure() {
    let folder = tempfile::tempdir().unwrap();
    let clock = Arc::new(HandClock::real());
    let ground = Ground::default();
    let zernio = google();
    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    fill(&app, &zernio);
    app.end();
    add_older_days(&folder.path().join("profile"));

    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    let both_years = app.call("get_customers", json!({ "days": DAYS })).unwrap();
    assert_eq!(both_years["reviews"]["total"], REVIEWS);
    assert!(both_years["calls"]["value"].as_i64().unwrap() >= 2 * (DAYS - 5));
    let median_ms = |command: &str, request: Value| {
        let mut times = [(); RUNS].map(|()| {
            let begun = Instant::now();
            block_on(app.host().call(command, request.clone(), 0)).expect(command);
            begun.elapsed().as_secs_f64() * 1_000.0
        });
        percentile(&mut times, 50)
    };
    for days in [30, 365] {
        let customers = median_ms("get_customers", json!({ "days": days }));
        row(&format!("customers of {days} days, with 5,000 reviews, ms"), customers, "<= 200");
        let overview = median_ms("get_insights", json!({ "days": days, "count_once": true, "limit": 1 }));
        row(&format!("followers and views of {days} days, ms"), overview, "<= 200");
    }
    let report = median_ms("export_report", json!({ "layout": "two_pages" }));
    row("the two-page report, with 5,000 reviews, ms", report, "<= 2000");
    app.end();
}

fn google() -> ServiceServer {
    let server = ServiceServer::start(Service::Zernio);
    let mut state = server.state();
    state.channels = vec![Network::GoogleBusiness];
    state.zernio.performance.count(3..=DAYS, [2, 7, 9, 0]);
    for number in 0..REVIEWS {
        let words = format!("Visit {number}: lovely rye, friendly people, and the coffee was hot. We'll be back.");
        let review =
            state.zernio.reviews.write(&number.to_string(), Some("Dan Whitfield"), 1 + number as usize % 5, &words);
        review.created_at = now() - SignedDuration::from_mins(number * DAYS * 24 * 60 / REVIEWS);
        review.updated_at = review.created_at;
    }
    drop(state);
    server
}

/// Collects Google's figures and reviews, and imports a post a day on each of two more accounts.
fn fill(app: &Inside, zernio: &ServiceServer) {
    let call = |command: &str, body: Value| app.call(command, body).expect(command);
    let vault = call("create_vault", json!({ "protection": { "protection": "keyring" } }));
    call("confirm_recovery_key", json!({ "key": vault["key"] }));
    let mut settings = call("get_program", json!({}))["settings"].take();
    zernio.allow_in(&mut settings);
    call("change_settings", json!({ "settings": settings }));
    call("connect_service", zernio.connection(&[Network::GoogleBusiness]));
    call("collect_metrics", json!({}));
    call("collect_inbox", json!({}));
    for network in ["x", "linkedin"] {
        let add = json!({ "network": network, "handle": "shop", "url": "", "premium": false, "account": null });
        let post = |age: i64| {
            let day = Performance::today() - age.days();
            format!(
                "{day},Loaf {age} is baked on stone: https://shop.example/{age},{},{},{}\n",
                400 + age,
                age % 40,
                age % 9
            )
        };
        let table = format!("Date,Post text,Impressions,Likes,Clicks\n{}", String::from_iter((1..=DAYS).map(post)));
        let account = call("add_by_hand", add)["account"].take();
        call(
            "import_metrics",
            json!({ "account": account, "table": table, "zone": "UTC", "accept_suggestions": true }),
        );
    }
}

fn add_older_days(profile: &Path) {
    block_on(async {
        let options = SqliteConnectOptions::new().filename(profile.join("sendoff.db"));
        let mut database = SqliteConnection::connect_with(&options).await.unwrap();
        sqlx::query(OLDER_DAYS).bind(DAYS).execute(&mut database).await.unwrap();
        database.close().await.unwrap();
    });
}
