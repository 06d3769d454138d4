//! A post goes out only on the days on which it is true.

use domain::days::Days;
use domain::id::{AccountId, PostId};
use domain::job::{DAY_S, Decision, JobState, Lookup};
use domain::mutation::PostsChange;
use domain::network::Network;
use domain::post::{Draft, PostStatus};
use domain::{Mutation, Record, Reject};
use jiff::civil::Date;
use jiff::tz::TimeZone;
use uuid::Uuid;

use super::desk::{BLUESKY, Desk, desk};
use super::world;

const LINKEDIN: AccountId = AccountId::new(Uuid::from_u128(9));

/// The zone that the desk schedules in.
fn oslo() -> TimeZone {
    TimeZone::get("Europe/Oslo").unwrap()
}

fn today(world: &Desk) -> Date {
    oslo().to_datetime(world.shown()).date()
}

/// Waits until five minutes before midnight, and returns the days that end then.
fn last_minutes(world: &mut Desk) -> Days {
    let day = today(world).tomorrow().unwrap();
    let late = oslo().to_timestamp(day.at(23, 55, 0, 0)).unwrap();
    world.wait(late.as_second() - world.shown().as_second());
    Days { from: None, until: Some(day) }
}

fn set_days(world: &mut Desk, post: PostId, days: Days) {
    let old = world.read(post);
    world.does(&Mutation::EditDraft { post, read: old.version, draft: Draft { days, ..old.draft }, since: None });
}

#[test]
fn a_post_is_scheduled_and_moved_only_within_its_days() {
    let world = &mut desk();
    let days = last_minutes(world);
    let post = world.write(&["ada"], &[BLUESKY]);
    set_days(world, post, days);
    // by UTC, this is still the same day
    let after_midnight = world.plan_in(post, 600);
    assert_eq!(world.refuses(&after_midnight), Reject::OutsideDays { days });
    let in_time = world.plan_in(post, 60);
    world.does(&in_time);
    let later = world.change(&[post], PostsChange::Shift { days: 1 });
    assert_eq!(world.refuses(&later), Reject::OutsideDays { days });
    set_days(world, post, Days::ALL);
    let later = world.change(&[post], PostsChange::Shift { days: 1 });
    world.does(&later);
}

#[test]
fn days_that_are_shortened_after_a_move_stop_the_post_and_keep_its_sign_off() {
    let world = &mut desk();
    let days = last_minutes(world);
    let post = world.waiting(&["ada"], &[BLUESKY], DAY_S);
    let signed = world.read(post).sign_off;
    set_days(world, post, days);
    assert_eq!((world.read(post).status, world.read(post).sign_off), (PostStatus::Scheduled, signed));
    world.wait(DAY_S);
    let ready = world.prepare(post, BLUESKY);
    let ticket = Mutation::BeginSend { job: ready.id, fence: ready.fence };
    assert_eq!(world.refuses(&ticket), Reject::OutsideDays { days });
    set_days(world, post, Days::ALL);
    world.does(&ticket);
}

#[test]
fn a_late_post_gets_no_ticket_hand_over_or_release_after_its_last_day() {
    let world = &mut desk();
    world.put(Record::Account(world::account(9, Network::LinkedIn)));
    let days = last_minutes(world);
    let post = world.waiting(&["ada"], &[BLUESKY, LINKEDIN], 60);
    set_days(world, post, days);
    world.wait(600);
    let refused = Reject::OutsideDays { days };
    let ready = world.prepare(post, BLUESKY);
    assert_eq!(world.refuses(&Mutation::BeginSend { job: ready.id, fence: ready.fence }), refused);
    let job = world.delivery(post, LINKEDIN).id;
    assert_eq!(world.refuses(&Mutation::HandOver { job }), refused);
    let missed = world.misses(post, BLUESKY);
    let now = world.decision(&missed, Decision::PublishNow);
    assert_eq!(world.refuses(&now), refused);
}

#[test]
fn after_its_last_day_a_thread_is_finished_but_a_lost_request_is_not_repeated() {
    let world = &mut desk();
    let days = last_minutes(world);
    let thread = world.waiting(&["ada", "bread"], &[BLUESKY], 0);
    let single = world.waiting(&["class"], &[BLUESKY], 0);
    set_days(world, thread, days);
    set_days(world, single, days);
    world.sends(thread, BLUESKY);
    let lost = world.loses(single, BLUESKY);
    world.wait(600);
    assert_eq!(world.sends(thread, BLUESKY).state, JobState::Published);
    assert_ne!(world.looks(&lost, Lookup::Absent).state, JobState::Prepared);
}
