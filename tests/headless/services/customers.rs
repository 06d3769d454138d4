//! `get_customers`: Google's days through Zernio, marked and entered enquiries, and who else gets the counts.

use domain::job::{DAY_S, plus};
use domain::network::Network;
use domain::publishing_service::Service;
use jiff::ToSpan as _;
use jiff::civil::Date;
use serde_json::{Value, json};
use testkit::TeamServer;
use testkit::services::{Performance, ServiceServer};

use super::zernio::{assert_follows_the_specification, connected};
use super::{Fixture, allow};
use crate::ada::{Program, ask};
use crate::teams::bakery;

fn ago(days: i64) -> Date {
    Performance::today() - days.days()
}

/// Of the last 30 days.
fn collected(program: &impl Program) -> Value {
    ask(program, "collect_metrics", json!({}));
    ask(program, "get_customers", json!({ "from": ago(29), "to": ago(0) }))
}

fn compared(figure: &Value) -> Value {
    json!([figure["value"], figure["previous"]])
}

fn add_persona(program: &impl Program, name: &str, accounts: &[&str]) -> Value {
    let text = json!({ "name": name, "color": "clay", "voice": "", "audience": "", "accounts": accounts });
    ask(program, "save_persona", json!({ "persona": null, "text": text }));
    let all = ask(program, "list_personas", json!({}));
    all.as_array().unwrap().iter().find(|one| one["persona"]["text"]["name"] == name).unwrap()["persona"]["id"].clone()
}

#[test]
fn late_days_are_never_zero_and_a_plan_without_figures_is_explained() {
    let (f, _) = connected(Network::GoogleBusiness);
    assert_eq!(collected(&f.app)["calls"]["missing"], "not_counted");
    let at_google = |ages, counts| f.server.state().zernio.performance.count(ages, counts);
    let mut history = Performance::default();
    history.count(30..=500, [1, 2, 3, 0]);
    history.count(6..=29, [2, 2, 1, 0]);
    f.server.state().zernio.performance = history;
    let first = collected(&f.app);
    assert_eq!([compared(&first["calls"]), compared(&first["website_clicks"])], [json!([48, 24]), json!([24, 72])]);
    assert_eq!(first["calls"]["counted_until"], json!(ago(6)));
    assert_eq!(first["calls"]["days"][24], json!({ "day": ago(5), "count": null, "is_late": true }));
    assert!(first["summary"]["text"].as_str().unwrap().contains("brought more calls, but fewer website clicks"));
    assert_eq!(first["bookings"]["value"], Value::Null);
    let oldest = f.ask("get_customers", json!({ "from": ago(529), "to": ago(491) }));
    assert_eq!(compared(&oldest["calls"]), json!([10, null]), "the profile is 500 days old");

    at_google(3..=5, [0, 0, 0, 0]);
    at_google(10..=10, [7, 2, 1, 1]);
    let second = collected(&f.app);
    assert_eq!([compared(&second["calls"]), compared(&second["bookings"])], [json!([53, 27]), json!([1, 0])]);
    assert_eq!(second["calls"]["days"][24], json!({ "day": ago(5), "count": 0, "is_late": false }));

    f.server.state().zernio.performance.lacks_analytics = true;
    let refused = collected(&f.app);
    assert_eq!(refused["calls"]["value"], 53);
    assert!(refused["calls"]["error"]["text"].as_str().unwrap().contains("Zernio plan"), "{refused}");
    assert_eq!(refused["enquiries"]["error"], Value::Null);
    f.server.state().zernio.performance.lacks_analytics = false;
    assert_eq!(collected(&f.app)["calls"]["error"], Value::Null);
    assert_follows_the_specification(&f);
}

#[test]
fn enquiries_and_reviews_count_for_their_business_and_the_brief_gets_no_customers_words() {
    let f = Fixture::new(Service::Zernio);
    assert_eq!(f.ask("get_customers", json!({}))["calls"]["missing"], "no_google_account");
    f.server.state().channels = vec![Network::GoogleBusiness];
    f.server.state().zernio.performance.count(3..=10, [1, 0, 0, 0]);
    f.server.state().zernio.reviews.write("dan", Some("Dan Whitfield"), 5, "Do you cater for weddings?");
    f.server.state().zernio.reviews.write("quiet", None, 2, "");
    let account = f.connect(Network::GoogleBusiness);
    let shop = add_persona(&f.app, "Shop", &[&account]);
    let other = add_persona(&f.app, "Other", &[]);
    let of = |persona: &Value| f.ask("get_customers", json!({ "for_persona": persona }));
    let post = f.send(&account, &crate::ada::content(&["Rye is back."]));
    f.ends(&post, "published");
    f.ask("collect_metrics", json!({}));
    f.ask("collect_inbox", json!({}));
    assert_eq!(of(&shop)["enquiries"]["missing"], "nothing_marked");

    let dan = f.ask("list_conversations", json!({ "search": "Whitfield" }))["conversations"][0]["id"].take();
    f.ask("update_conversations", json!({ "conversations": [dan], "enquiry": true, "booking": true }));
    f.ask("add_enquiry", json!({ "for_persona": shop, "post": post }));
    assert_eq!(f.app.call("add_enquiry", json!({ "day": ago(-3) })).unwrap_err().code, "bad_request");
    let counted = of(&shop);
    assert_eq!([compared(&counted["enquiries"]), compared(&counted["bookings"])], [json!([2, null]), json!([1, null])]);
    assert_eq!(json!([counted["posts"][0]["post"]["post"], counted["posts"][0]["enquiries"]]), json!([post, 1]));
    assert_eq!(json!([counted["reviews"]["total"], counted["reviews"]["average"]]), json!([2, 3.5]));
    let others = of(&other);
    assert!(
        others["enquiries"]["value"].is_null() && others["calls"]["value"].is_null() && others["reviews"].is_null()
    );

    f.ask("save_fact", json!({ "persona": shop, "text": "A sourdough loaf costs €6.50." }));
    let brief = f.ask("get_week_brief", json!({ "for_persona": shop })).to_string();
    assert!(brief.contains("enquiries 2, bookings 1, calls 8") && brief.contains("From “Rye is back.”"), "{brief}");
    assert!(!brief.contains("Whitfield") && !brief.contains("cater for weddings"), "{brief}");

    let entered = f.ask("list_enquiries", json!({}))[0]["id"].take();
    f.ask("delete_enquiry", json!({ "enquiry": entered }));
    assert_eq!(of(&shop)["enquiries"]["value"], 1);
}

#[test]
fn an_enquiry_before_both_periods_shows_since_when_its_business_counts_its_kind() {
    let f = Fixture::new(Service::Zernio);
    let [shop, other] = ["Shop", "Other"].map(|name| add_persona(&f.app, name, &[]));
    for (persona, age, is_booking) in
        [(&other, 400, true), (&shop, 300, false), (&shop, 200, false), (&shop, 5, true), (&shop, 5, true)]
    {
        f.ask("add_enquiry", json!({ "for_persona": persona, "day": ago(age), "is_booking": is_booking }));
    }
    let counted = f.ask("get_customers", json!({ "for_persona": shop, "from": ago(30), "to": ago(2) }));
    assert_eq!([compared(&counted["enquiries"]), compared(&counted["bookings"])], [json!([0, 0]), json!([2, null])]);
}

#[test]
fn an_edited_review_counts_when_it_was_first_written() {
    let (f, _) = connected(Network::GoogleBusiness);
    let write = |comment: &str| {
        let long_ago = plus(testkit::scripted::now(), -300 * DAY_S);
        let mut state = f.server.state();
        let review = state.zernio.reviews.write("dan", Some("Dan Whitfield"), 5, comment);
        review.created_at = review.created_at.min(long_ago);
    };
    // the first edit comes before the first read
    for comment in ["Good rye", "Still good rye"] {
        write(comment);
        f.ask("collect_inbox", json!({}));
        let now = f.ask("get_customers", json!({}))["reviews"].take();
        assert_eq!(json!([now["total"], now["new"], now["latest"]]), json!([1, 0, []]));
        let then = f.ask("get_customers", json!({ "from": ago(310), "to": ago(290) }))["reviews"].take();
        assert_eq!(json!([then["new"], then["latest"][0]["text"]]), json!([1, comment]));
    }
}

#[test]
fn all_reviews_are_counted_and_the_newest_twenty_are_listed() {
    let (f, _) = connected(Network::GoogleBusiness);
    let mut state = f.server.state();
    for age in 1..=25 {
        let stars = if age <= 20 { 5 } else { 1 };
        let review = state.zernio.reviews.write(&age.to_string(), Some("Dan"), stars, &format!("Visit {age}"));
        review.created_at = plus(testkit::scripted::now(), -age * DAY_S);
        review.updated_at = review.created_at;
    }
    drop(state);
    f.ask("collect_inbox", json!({}));
    let reviews = f.ask("get_customers", json!({}))["reviews"].take();
    assert_eq!(json!([reviews["total"], reviews["new"], reviews["average"]]), json!([25, 25, 4.2]));
    let texts = Value::from_iter(reviews["latest"].as_array().unwrap().iter().map(|review| review["text"].clone()));
    assert_eq!(texts, Value::from_iter((1..=20).map(|age| format!("Visit {age}"))));
}

#[test]
fn a_team_shares_googles_days_within_its_personas_and_its_retention() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let zernio = ServiceServer::start(Service::Zernio);
    zernio.state().channels = vec![Network::GoogleBusiness];
    zernio.state().zernio.performance.count(3..=70, [1, 2, 3, 0]);
    allow(&ada, &zernio);
    let connected = ada.ask("connect_service", zernio.connection(&[Network::GoogleBusiness]));
    let shop = add_persona(&ada, "Shop", &[connected[0]["account"].as_str().unwrap()]);
    let other = add_persona(&ada, "Other", &[]);
    ada.ask("add_enquiry", json!({ "for_persona": shop, "day": ago(5) }));
    ada.settles();
    assert_eq!(compared(&collected(&ada)["calls"]), json!([27, 27]));
    ben.settles();
    let shared = collected(&ben);
    assert_eq!([compared(&shared["calls"]), compared(&shared["enquiries"])], [json!([27, 27]), json!([1, null])]);

    ada.ask("set_retention", json!({ "retention": { "figures_days": 40, "hold": false } }));
    assert_eq!(compared(&collected(&ben)["calls"]), json!([27, null]));

    let members = ada.team()["members"].take();
    let person = members.as_array().unwrap().iter().find(|member| member["name"] == "Ben").unwrap()["person"].clone();
    ada.ask("change_member", json!({ "person": person, "role": "creator", "personas": { "only": [other] } }));
    ada.settles();
    ben.settles();
    let hidden = collected(&ben);
    assert!(hidden["calls"]["value"].is_null() && hidden["enquiries"]["value"].is_null(), "{hidden}");
}
