//! The parts of a promotion, and their days.

use domain::days::Days;
use domain::document::news::Kind;
use domain::promotion::Part::{Announce, LastCall, Remind, Start};
use domain::promotion::{Part, Promotion};
use jiff::ToSpan as _;
use jiff::civil::{Date, date};

/// Counted from 31 December, so the first 31 are the days of January.
fn day(number: i32) -> Date {
    date(2026, 12, 31) + number.days()
}

fn run(kind: Kind, from: Option<i32>, until: Option<i32>) -> Promotion {
    Promotion::new(kind, Days { from: from.map(day), until: until.map(day) })
}

#[track_caller]
fn assert_parts(promotion: Promotion, told: i32, closed: &[i32], expected: &[(Part, i32)]) {
    let dues = promotion.parts(day(told), &|one| closed.iter().any(|closed| day(*closed) == one));
    let expected = Vec::from_iter(expected.iter().map(|(part, number)| (*part, day(*number))));
    assert_eq!(Vec::from_iter(dues.iter().map(|due| (due.part, due.day))), expected);
}

#[test]
fn an_offer_gets_four_parts_on_open_days_however_long_it_is() {
    let offer = run(Kind::Offer, Some(18), Some(32));
    assert_parts(offer, 4, &[], &[(Announce, 15), (Start, 18), (Remind, 24), (LastCall, 31)]);
    assert_parts(offer, 4, &[18, 25, 31], &[(Announce, 15), (Start, 19), (Remind, 24), (LastCall, 30)]);
    let long = run(Kind::Offer, Some(18), Some(300));
    assert_parts(long, 4, &[], &[(Announce, 15), (Start, 18), (Remind, 158), (LastCall, 299)]);
}

#[test]
fn one_that_is_short_has_begun_or_has_no_end_gets_fewer_parts() {
    assert_parts(run(Kind::Offer, Some(18), Some(19)), 4, &[], &[(Announce, 15), (Start, 18)]);
    assert_parts(run(Kind::Offer, Some(18), Some(20)), 18, &[], &[(Start, 18), (LastCall, 20)]);
    assert_parts(run(Kind::Offer, Some(1), Some(14)), 4, &[], &[(Announce, 4), (Remind, 8), (LastCall, 13)]);
    assert_parts(run(Kind::Offer, Some(18), None), 4, &[], &[(Announce, 15), (Start, 18)]);
    assert_parts(run(Kind::Offer, Some(1), Some(3)), 4, &[], &[]);
    assert_parts(run(Kind::News, Some(18), Some(32)), 4, &[], &[]);
}

#[test]
fn a_single_day_gets_at_most_three() {
    let event = run(Kind::Event, Some(22), Some(22));
    assert_parts(event, 4, &[], &[(Announce, 16), (Remind, 21)]);
    assert_parts(event, 22, &[], &[(Start, 22)]);
    assert_parts(Promotion { notice: Some(14), ..event }, 4, &[], &[(Announce, 8), (Remind, 15), (LastCall, 21)]);
    assert_parts(run(Kind::Offer, Some(22), Some(22)), 4, &[], &[(Announce, 19), (Remind, 21), (Start, 22)]);
}

#[test]
fn a_closure_is_announced_once_and_shortly_before() {
    assert_parts(run(Kind::Closure, Some(43), Some(45)), 4, &[43, 44, 45], &[(Announce, 40)]);
    assert_parts(run(Kind::Closure, Some(4), Some(5)), 4, &[4, 5], &[(Announce, 4)]);
}

#[test]
fn parts_are_in_order_on_open_days_and_never_after_the_end() {
    let mut random = fastrand::Rng::with_seed(11);
    for _ in 0..5_000 {
        let kind = [Kind::Offer, Kind::Event, Kind::Closure][random.usize(..3)];
        let first = random.i32(-10..40);
        let last = first + if random.bool() { random.i32(0..3) } else { random.i32(0..90) };
        let mut promotion = run(kind, (random.u8(..5) > 0).then_some(first), (random.u8(..5) > 0).then_some(last));
        promotion.notice = random.bool().then(|| random.u8(..=90));
        let closed = Vec::from_iter((0..random.usize(..30)).map(|_| day(random.i32(0..50))));
        let dues = promotion.parts(day(0), &|day| closed.contains(&day));
        let days = promotion.days;
        let most = match kind {
            Kind::Closure => 1,
            _ if days.from == days.until => 3,
            _ => 4,
        };
        assert!(dues.len() <= most, "{promotion:?}: {dues:?}");
        for (at, due) in dues.iter().enumerate() {
            let allowed = Days { from: Some(day(0)), until: None }.within(promotion.true_days(due.part));
            assert!(due.near.contains(due.day) && due.near.within(allowed) == due.near, "{promotion:?}: {due:?}");
            assert!(kind == Kind::Closure || !closed.contains(&due.day), "{promotion:?}: {due:?}");
            let is_later =
                dues[..at].iter().all(|earlier| earlier.part != due.part && earlier.near.until < due.near.from);
            assert!(is_later, "{promotion:?}: {dues:?}");
        }
    }
}
