//! From connecting Google to a report of what it brought, against a scripted Zernio.

use std::ops::Range;
use std::process::Command;

use domain::network::Network;
use jiff::ToSpan as _;
use serde_json::{Value, json};
use testkit::services::{KEY, Performance, ServiceServer};
use testkit::window::{Window, key};
use testkit::{until, until_is};

use crate::desk::{Desk, PATIENCE, by_id, choose_in_menu, create_post, inspect};
use crate::inbox;
use crate::one_key::{self, CLOSED, has_focus, sign_in};

const POST: &str = "Rye is back on Saturday.";
const REPLY: &str = "Sorry, Mia. Your next one is on us.";
/// In the order of [`Performance::days`].
const GOOGLES: [&str; 3] = ["calls", "direction_requests", "website_clicks"];

fn bring_customers(zernio: &ServiceServer) {
    let mut state = zernio.state();
    let there = &mut state.zernio;
    // the last three days are late, and nothing happens near a period's end, which midnight would move
    there.performance.count(3..=70, [0; 4]);
    there.performance.count(10..=19, [4, 7, 11, 0]);
    there.performance.count(20..=20, [3, 1, 2, 0]);
    there.performance.count(40..=48, [3, 5, 14, 0]);
    // a profile's history starts with its first customer
    there.performance.count(70..=70, [1, 0, 0, 0]);
    there.reviews.write("dan", Some("Dan Whitfield"), 5, "I cross town for this rye.");
    there.reviews.write("mia", Some("Mia Okafor"), 2, "My coffee was cold.");
    there.chats.add(Network::Instagram, "hannah", "Could you bake our wedding cake?");
    there.chats.add(Network::Instagram, "ben", "How much is a tray of buns?");
}

/// Each of [`GOOGLES`], over the days that are so many days old.
fn counted(zernio: &ServiceServer, ages: Range<i64>) -> [u64; 3] {
    let days = zernio.state().zernio.performance.days.clone();
    let counts = Vec::from_iter(ages.filter_map(|age| days.get(&(Performance::today() - age.days()))));
    [0, 1, 2].map(|figure| counts.iter().map(|day| day[figure]).sum())
}

fn connect(desk: &Desk, window: &Window, zernio: &ServiceServer) {
    window.show("#/accounts", ".account");
    window.button("Publish automatically").click();
    by_id(window, "one-key").write(KEY);
    window.press(&[key::ENTER]);
    has_focus(window, "one-key-sign-in");
    window.press(&[key::ENTER]);
    // one leads on to the other
    sign_in(desk, zernio);
    sign_in(desk, zernio);
    window.find(&format!("{CLOSED}[count(.//li[contains(@class, 'account')][contains(., 'Through Zernio')]) = 2]"));
}

fn publish(window: &Window, zernio: &ServiceServer, google: &Value) {
    let post = create_post(window, POST, std::slice::from_ref(google))["post"].take();
    window.show(&format!("#/compose/{}", post.as_str().unwrap()), "textarea");
    window.command("Publish now");
    by_id(window, "confirm-publish").click();
    let published = "//*[@id='deliveries']//li[contains(., 'Published')]";
    until("it is published", 6 * PATIENCE, || window.look_for(published).map(drop));
    assert_eq!(Vec::from_iter(zernio.posts().into_iter().map(|post| post.text)), [POST]);
}

fn check_for_messages(window: &Window) {
    window.find("//*[@id='collect-inbox'][not(@aria-busy)]").click();
}

fn answer_the_review(window: &Window, zernio: &ServiceServer) {
    inbox::open(window, "My coffee was cold.");
    inbox::write(window, REPLY);
    inbox::drafted(window, REPLY);
    inspect(window, "customers-review");
    by_id(window, "inbox-send").click();
    until_is("the reply", &Some(REPLY.to_owned()), 6 * PATIENCE, || zernio.state().zernio.reviews.reply_to("mia"));
    inbox::until_all_sent(window);
    check_for_messages(window);
    window.see("This review has a reply.");
}

fn mark(window: &Window, words: &str, leads: &[&str]) {
    inbox::open(window, words);
    for lead in leads {
        window.find(&format!("//*[@id='inbox-{lead}'][@aria-pressed='false']")).click();
        window.find(&format!("//*[@id='inbox-{lead}'][@aria-pressed='true']"));
    }
}

/// The PDF's text, row by row.
fn export_report(window: &Window) -> String {
    by_id(window, "open-report").click();
    window.see("Page 1 of 2");
    // the last 30 days, also at the start of a month
    window.set("report-period", "1");
    inspect(window, "customers-report");
    by_id(window, "report-go").click();
    let path = window.saved_file(&by_id(window, "report-path").read());
    let text = Command::new("pdftotext").arg("-layout").arg(path).arg("-").output().unwrap().stdout;
    Vec::from_iter(String::from_utf8(text).unwrap().split_whitespace()).join(" ")
}

#[test]
#[ignore = "full suite"]
fn google_a_post_a_review_and_a_booking_end_in_a_report_with_the_services_numbers() {
    let Some(mut desk) = Desk::new() else { return };
    let (window, zernio, accounts) =
        one_key::open(&mut desk, &[("instagram", "@bakery"), ("google_business", "bakery")]);
    let window = &window;
    bring_customers(&zernio);
    connect(&desk, window, &zernio);
    publish(window, &zernio, &accounts[1]);

    window.show("#/inbox", "#collect-inbox");
    check_for_messages(window);
    mark(window, "wedding cake", &["enquiry", "booking"]);
    mark(window, "tray of buns", &["enquiry"]);
    answer_the_review(window, &zernio);

    window.show("#/insights", ".customers");
    choose_in_menu(window, "insights-more", "Collect now");
    let now = counted(&zernio, 0..30);
    for (figure, count) in [("enquiries", 2), ("bookings", 1)].into_iter().chain(GOOGLES.into_iter().zip(now)) {
        window.find(&format!("//li[@data-figure='{figure}']//b[@class='num'][.='{count}']"));
    }
    by_id(window, "late-days");
    inspect(window, "customers");

    let report = export_report(window);
    let row = format!("2 1 {}", now.map(|count| count.to_string()).join(" "));
    for expected in [row.as_str(), "3.5", "2 new reviews", "1 post, on Google", "Google hasn’t counted", "2/2"] {
        assert!(report.contains(expected), "{expected} is not in {report}");
    }
    for count in counted(&zernio, 30..60) {
        // the period before may happen to be a month
        let is_there = [format!(" {count} ("), format!(" {count} in ")].iter().any(|words| report.contains(words));
        assert!(is_there, "{count} is not in {report}");
    }
    assert!(!report.contains("Whitfield") && !report.contains("Okafor"), "{report}");
    let replies =
        zernio.state().requests.iter().filter(|one| one.method == "POST" && one.path().ends_with("/reply")).count();
    assert_eq!(json!([replies, zernio.posts().len()]), json!([1, 1]));
}
