use contract::analytics::Compare;
use domain::inbox::Lead::{Booking, Enquiry};
use jiff::ToSpan as _;
use jiff::civil::date;
use serde_json::json;

use super::*;

const DECEMBER: Date = date(2026, 12, 1);
const JANUARY: Date = date(2027, 1, 1);

fn month(first: Date, today: Date) -> Records {
    let period = Period { from: first, to: first.last_of_month() };
    Records {
        period,
        previous_period: crate::periods::previous(period, Compare::PreviousPeriod).unwrap(),
        today,
        zone: TimeZone::UTC,
        filter: Filter::default(),
        listings: Vec::new(),
        leads: Vec::new(),
        posts: Vec::new(),
        previous_posts: Vec::new(),
    }
}

/// Each run is a first day, a number of days, and each day's calls and website clicks.
fn listing(runs: &[(Date, usize, u64, u64)]) -> Listing {
    let days = runs.iter().flat_map(|(first, length, calls, clicks)| {
        let actions =
            Actions { calls: Some(*calls), website_clicks: Some(*clicks), bookings: Some(0), ..Actions::default() };
        first.series(1.day()).take(*length).map(move |day| AccountDay { day, actions, ..AccountDay::default() })
    });
    Listing { days: days.collect(), error: None, is_collected: true }
}

fn id(number: usize) -> String {
    format!("00000000-0000-7000-8000-{number:012}")
}

fn post_id(number: usize) -> Option<PostId> {
    id(number).parse().ok()
}

/// Published on the day of January that has its number, with a link.
fn copy(post: usize, network: &str, clicks: Option<u64>, views: u64) -> PostResult {
    let at = format!("2027-01-{post:02}T10:00:00Z");
    let copy = json!({
        "id": id(100 * post + network.len()), "account": id(network.len()), "post": id(post), "remote_id": "", "url": "",
        "published_at": at, "read_at": at, "has_time": true, "text": "", "format": "text", "has_link": true, "source": "api",
        "figures": { "clicks": clicks, "views": views }, "network": network, "handle": "", "labels": [],
    });
    serde_json::from_value(copy).unwrap()
}

fn compared(figure: &Figure) -> (Option<u64>, Option<u64>) {
    (figure.value, figure.previous)
}

#[test]
fn late_days_are_left_out_of_both_months_and_the_sentence_names_falls() {
    let mut records = month(JANUARY, date(2027, 2, 1));
    records.listings = vec![listing(&[(DECEMBER, 31, 1, 5), (JANUARY, 29, 2, 4)])];
    records.leads = [(12, 31), (1, 30), (1, 31)]
        .map(|(month, day)| Lead::marked(Enquiry, date(2027 - i16::from(month / 12), month, day), None))
        .into();
    let customers = count(records, Language::English);
    assert_eq!(compared(&customers.calls), (Some(58), Some(29)));
    assert_eq!(compared(&customers.enquiries), (Some(2), Some(1)), "marks are never late");
    assert_eq!([compared(&customers.bookings), compared(&customers.direction_requests)], [(None, None); 2]);
    assert_eq!(Vec::from_iter(customers.calls.days[28..].iter().map(|day| day.count)), [Some(2), None, None]);
    assert_eq!(customers.summary.text, "January brought more enquiries and calls, but fewer website clicks.");
    assert_eq!(
        customers.late_note.unwrap(),
        "Google hasn’t counted 30 January to 31 January yet. Its figures compare the same 29 days of each period."
    );
}

#[test]
fn a_running_month_names_the_days_that_each_figure_is_compared_with() {
    let today = date(2027, 1, 9);
    let december = |last: i8| Some(Period { from: DECEMBER, to: date(2026, 12, last) });
    for to in [today, JANUARY.last_of_month()] {
        let period = Period { from: JANUARY, to };
        let customers = count(
            Records {
                period,
                previous_period: crate::periods::previous_for_customers(period, Compare::PreviousPeriod, today)
                    .unwrap(),
                listings: vec![listing(&[(DECEMBER, 6, 1, 1), (date(2026, 12, 7), 25, 9, 9), (JANUARY, 6, 2, 1)])],
                leads: [9, 10].map(|day| Lead::marked(Enquiry, date(2026, 12, day), None)).into(),
                ..month(JANUARY, today)
            },
            Language::English,
        );
        assert_eq!((compared(&customers.calls), customers.calls.previous_days), ((Some(12), Some(6)), december(6)));
        assert_eq!((customers.enquiries.previous, customers.enquiries.previous_days), (Some(1), december(9)));
        assert_eq!(
            customers.summary.text,
            "So far, January has brought more calls, but fewer enquiries than the same days of December."
        );
    }
}

#[test]
fn clicks_from_google_and_from_posts_each_name_their_days() {
    let mut earlier = copy(1, "x", Some(3), 10);
    earlier.measured.published_at = "2026-12-08T10:00:00Z".parse().unwrap();
    let records = Records {
        listings: vec![listing(&[(DECEMBER, 31, 1, 1), (JANUARY, 6, 2, 2)])],
        posts: vec![copy(2, "x", Some(5), 10)],
        previous_posts: vec![BarePost::from(&earlier)],
        ..month(JANUARY, date(2027, 1, 9))
    };
    let clicks = count(records, Language::English).website_clicks;
    assert_eq!((compared(&clicks), clicks.previous_days), ((Some(17), Some(9)), None));
    let days = Vec::from_iter(clicks.sources.iter().map(|share| share.previous_days));
    assert_eq!(days, [6, 9].map(|last| Some(Period { from: DECEMBER, to: date(2026, 12, last) })));
}

#[test]
fn a_manual_profile_counts_as_none_unless_it_has_figures() {
    let calls = |runs: &[(Date, usize, u64, u64)]| {
        let listings = vec![Listing { is_collected: false, ..listing(runs) }];
        count(Records { listings, ..month(JANUARY, date(2027, 2, 1)) }, Language::English).calls
    };
    assert_eq!(calls(&[]).missing, Some(Missing::NoGoogleAccount));
    assert_eq!(calls(&[(JANUARY, 3, 1, 0)]).value, Some(3));
}

#[test]
fn whole_months_compare_whole_and_a_new_source_is_no_growth() {
    let february = date(2027, 2, 1);
    let calls = |listings| {
        let customers = count(Records { listings, ..month(february, date(2027, 3, 9)) }, Language::English);
        (compared(&customers.calls), customers.summary.text)
    };
    assert_eq!(calls(vec![listing(&[(JANUARY, 59, 1, 0)])]).0, (Some(28), Some(31)));
    let with_new = calls(vec![listing(&[(JANUARY, 59, 1, 0)]), listing(&[(date(2027, 1, 20), 40, 1, 0)])]);
    assert_eq!(with_new, ((Some(56), None), "February brought 56 calls and 0 website clicks.".to_owned()));
    assert_eq!(calls(Vec::new()), ((None, None), "No customers have been counted for this period.".to_owned()));
}

#[test]
fn a_first_booking_is_not_compared_with_a_month_of_enquiries() {
    let leads = vec![Lead::marked(Enquiry, DECEMBER, None), Lead::marked(Booking, JANUARY, None)];
    let customers = count(Records { leads, ..month(JANUARY, date(2027, 2, 1)) }, Language::English);
    assert_eq!([compared(&customers.enquiries), compared(&customers.bookings)], [(Some(0), Some(1)), (Some(1), None)]);
}

#[test]
fn a_post_counts_once_and_gets_only_what_can_be_traced_to_it() {
    let mut records = month(JANUARY, date(2027, 2, 9));
    records.listings = vec![listing(&[(JANUARY, 31, 3, 1)])];
    records.posts = vec![
        copy(1, "x", Some(4), 100),
        copy(1, "linkedin", Some(5), 50),
        copy(1, "youtube", Some(70), 9_000),
        copy(2, "x", None, 10),
        copy(3, "x", None, 500),
        copy(4, "google_business", Some(30), 0),
        PostResult {
            measured: domain::metrics::MeasuredPost { has_link: false, ..copy(5, "x", Some(99), 20).measured },
            ..copy(5, "x", None, 0)
        },
    ];
    let day = date(2027, 1, 9);
    records.leads = vec![
        Lead::marked(Enquiry, day, post_id(2)),
        Lead::marked(Booking, day, post_id(2)),
        Lead::marked(Enquiry, day, None),
    ];
    let customers = count(records, Language::English);
    let ranked = customers.posts.iter().map(|one| (one.post.measured.post, one.enquiries, one.clicks, one.views));
    assert_eq!(
        Vec::from_iter(ranked),
        [
            (post_id(2), 1, None, Some(10)),
            (post_id(1), 0, Some(9), Some(150)),
            (post_id(3), 0, None, Some(500)),
            (post_id(5), 0, None, Some(20)),
        ]
    );
    let clicks = &customers.website_clicks;
    assert_eq!(
        Vec::from_iter(clicks.sources.iter().map(|share| (share.source, share.value))),
        [(Source::Google, 31), (Source::Posts, 9)]
    );
    assert_eq!(clicks.days.iter().filter_map(|day| day.count).sum::<u64>(), 40);
    assert_eq!([compared(&customers.enquiries), compared(&customers.bookings)], [(Some(2), None), (Some(1), None)]);
}
