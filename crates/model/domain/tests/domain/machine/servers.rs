//! Servers that ignore keys, equal posts, posts that are deleted on the network, and posts that are late.

use domain::account::Limits;
use domain::job::{Claims, Decision, JobState, Lookup, Outcome, Reason, plus};
use domain::post::PostStatus;
use domain::server::{PdsLimits, Software};
use domain::text::Rule;
use domain::text::mastodon::MastodonLimits;
use domain::{Mutation, Record, Reject};
use serde_json::json;

use super::desk::{BLUESKY, Desk, MASTODON, desk};

fn runs(world: &mut Desk, software: Software) {
    let mut account = world.account(MASTODON).clone();
    account.profile.limits = Limits::Mastodon(MastodonLimits { software, ..MastodonLimits::default() });
    world.put(Record::Account(account));
}

#[test]
fn nothing_is_repeated_to_a_server_that_is_not_known_to_honour_keys() {
    for software in [Software::GoToSocial, Software::Akkoma, Software::Pleroma, Software::Unknown] {
        let world = &mut desk();
        runs(world, software);
        let post = world.waiting(&["ada"], &[MASTODON], 0);
        let mut job = world.loses(post, MASTODON);
        let may_arrive_until = plus(job.deadline.unwrap(), 180);
        while job.state == JobState::Reconciling {
            world.now = job.not_before.unwrap().as_millisecond();
            job = world.looks(&job, Lookup::Absent);
        }
        assert_eq!((job.state, job.attempt), (JobState::Unsure, 1), "{software:?}");
        assert!(world.shown() >= may_arrive_until, "nobody is asked while the request may still arrive");
    }
}

#[test]
fn a_repeat_gets_no_ticket_once_the_server_turns_out_to_ignore_keys() {
    let world = &mut desk();
    let post = world.waiting(&["ada"], &[MASTODON], 0);
    let lost = world.loses(post, MASTODON);
    world.wait(240);
    assert_eq!(world.looks(&lost, Lookup::Absent).state, JobState::Prepared);
    runs(world, Software::GoToSocial);
    let repeat = world.prepare(post, MASTODON);
    assert_eq!(world.refuses(&Mutation::BeginSend { job: repeat.id, fence: repeat.fence }), Reject::TooLate);
}

#[test]
fn a_post_that_may_have_been_deleted_is_not_sent_again() {
    let world = &mut desk();
    let post = world.waiting(&["ada"], &[BLUESKY], 0);
    let mut job = world.loses(post, BLUESKY);
    for _ in 0..3 {
        job = world.looks(&job, Lookup::MaybeDeleted);
    }
    assert_eq!((job.state, job.attempt), (JobState::Unsure, 1));
}

#[test]
fn a_refused_repeat_is_the_last_one() {
    let world = &mut desk();
    let post = world.waiting(&["ada"], &[MASTODON], 0);
    let lost = world.loses(post, MASTODON);
    world.wait(240);
    world.looks(&lost, Lookup::Absent);
    let repeat = world.ticket(post, MASTODON);
    let (status, detail) = (404, "Record not found".to_owned());
    let mut job = world.report(&repeat, Outcome::Refused { status, detail: detail.clone() });
    while job.state == JobState::Reconciling {
        world.wait(240);
        job = world.looks(&job, Lookup::Absent);
    }
    assert_eq!((job.state, job.reason), (JobState::Unsure, Some(Reason::RefusedByNetwork { status, detail })));
}

#[test]
fn a_remote_post_belongs_to_one_delivery() {
    let world = &mut desk();
    let [first, second, third] = [(); 3].map(|()| world.waiting(&["ada"], &[MASTODON], 0));
    let taken = world.sends(first, MASTODON).remote().unwrap().clone();
    let job = world.loses(second, MASTODON);
    assert_eq!(Claims::against(&job, world.jobs()).choose(vec![taken.clone()], |_, _| true), Lookup::Absent);
    let own = world.posts(&job);
    let both = vec![taken, own.clone()];
    assert_eq!(Claims::against(&job, world.jobs()).choose(both.clone(), |_, _| true), Lookup::Found { remote: own });
    world.loses(third, MASTODON);
    let contested = Claims::against(&job, world.jobs()).choose(both, |_, _| true);
    assert!(matches!(contested, Lookup::Unknown { .. }), "it may be the third one's: {contested:?}");
}

#[test]
fn a_late_post_is_sent_now_on_request_and_one_that_is_not_due_is_not() {
    let world = &mut desk();
    let post = world.waiting(&["ada"], &[BLUESKY], 600);
    let job = world.delivery(post, BLUESKY);
    let early = world.decision(&job, Decision::PublishNow);
    assert_eq!(world.refuses(&early), Reject::JobIs { state: JobState::Scheduled });
    world.wait(690);
    assert!(job.is_late(world.shown()));
    let released = world.decides(&job, Decision::PublishNow);
    assert!(!released.is_late(world.shown()));
    assert_eq!(world.sends(post, BLUESKY).state, JobState::Published);
}

#[test]
fn the_rest_of_a_thread_that_was_taken_down_is_never_sent() {
    let world = &mut desk();
    let post = world.waiting(&["ada", "bread"], &[BLUESKY], 0);
    let between = world.sends(post, BLUESKY);
    let too_soon = world.decision(&between, Decision::TakenDown);
    assert_eq!(world.refuses(&too_soon), Reject::JobIs { state: JobState::Scheduled });
    let ticket = world.ticket(post, BLUESKY);
    let refused = world.report(&ticket, Outcome::Refused { status: 400, detail: String::new() });
    let gone = world.decides(&refused, Decision::TakenDown);
    assert!(refused.is_live() && !gone.is_live());
    let rest = world.decision(&gone, Decision::PublishNow);
    assert_eq!(world.refuses(&rest), Reject::JobIs { state: JobState::Skipped });
}

#[test]
fn an_unconfirmed_post_is_looked_for_at_a_falling_rate_for_a_week() {
    let world = &mut desk();
    let post = world.waiting(&["ada"], &[MASTODON], 0);
    let job = world.gives_up(post, MASTODON);
    let looks: Vec<_> = std::iter::successors(job.finished_at, |last| job.recheck_at(Some(*last))).take(100).collect();
    let gaps: Vec<i64> = looks.windows(2).map(|pair| pair[1].as_second() - pair[0].as_second()).collect();
    assert!(gaps.is_sorted() && gaps[0] == 30 && gaps.len() < 65, "{gaps:?}");
    assert!(gaps.iter().sum::<i64>() >= 7 * 24 * 3_600);
}

#[test]
fn a_refused_post_that_is_skipped_is_not_in_doubt() {
    let world = &mut desk();
    let post = world.waiting(&["ada"], &[MASTODON], 0);
    let ticket = world.ticket(post, MASTODON);
    let refused = world.report(&ticket, Outcome::Refused { status: 422, detail: String::new() });
    let skipped = world.decides(&refused, Decision::Skip);
    assert!(!refused.may_be_live() && !skipped.may_be_live());
    assert_eq!((skipped.parts, skipped.lookups), (refused.parts, 0), "as earlier versions stored it");

    let post = world.waiting(&["ben"], &[MASTODON], 0);
    let unanswered = world.ticket(post, MASTODON);
    assert!(world.decides(&unanswered, Decision::Skip).may_be_live());
}

#[test]
fn a_post_from_the_trash_is_a_draft() {
    let world = &mut desk();
    let post = world.waiting(&["ada"], &[BLUESKY], 600);
    world.does(&Mutation::DeletePost { post });
    let keys = world.fresh_keys();
    world.does(&Mutation::RestorePost { post, as_draft: true, keys });
    let restored = world.read(post);
    assert_eq!((restored.deleted, restored.status, restored.schedule), (false, PostStatus::Draft, None));
    assert_eq!(world.delivery(post, BLUESKY).state, JobState::Cancelled);
}

#[test]
fn the_upload_limit_of_a_pds_counts_and_older_versions_read_it() {
    let mut account = desk().account(BLUESKY).clone();
    assert_eq!(serde_json::to_value(&account.profile.limits).unwrap(), json!({ "network": "bluesky" }));
    assert_eq!(serde_json::from_value::<Limits>(json!({ "network": "bluesky" })).unwrap(), Limits::Bluesky);
    let images = account.rules().limit(Rule::ImageBytes);
    account.profile.limits = Limits::of_pds(PdsLimits { upload_limit: Some(52_428_800), ..Default::default() });
    assert_eq!(
        (account.rules().limit(Rule::VideoBytes), account.rules().limit(Rule::ImageBytes)),
        (52_428_800, images)
    );

    /// As version 0.1 declares it.
    #[derive(Debug, PartialEq, serde::Deserialize)]
    #[serde(tag = "network", rename_all = "snake_case")]
    enum Older {
        Bluesky,
    }
    let stored = serde_json::to_string(&account.profile.limits).unwrap();
    assert_eq!(serde_json::from_str::<Older>(&stored).unwrap(), Older::Bluesky);
    assert_eq!(serde_json::from_str::<Limits>(&stored).unwrap(), account.profile.limits);
}
