//! A word that is taken back in the last moment, and who publishes then.

use domain::account::{Account, Limits, SignIn};
use domain::approval::{Quorum, Verdict};
use domain::id::{JobId, PublisherId};
use domain::job::{Decision, Job, JobState, Outcome, Reason, Remote};
use domain::network::Network;
use domain::post::{Draft, PostStatus, Target};
use domain::{Mutation, Reject};
use jiff::{SignedDuration, Timestamp};
use uuid::Uuid;

use crate::office::*;

const LINKEDIN: u128 = 32;

fn job_to(account: u128) -> JobId {
    JobId::of(POST, account_id(account))
}

fn due(office: &Office) -> Timestamp {
    office.post().schedule.as_ref().unwrap().at
}

/// Ben agreed to a post for Bluesky, and for LinkedIn, where Dan posts by hand; it is time.
fn handed(accounts: &[u128]) -> Office {
    let mut office = Office::open();
    let by_hand = account(LINKEDIN, Network::LinkedIn);
    let profile = domain::account::Profile { limits: Limits::Book { premium: false }, ..by_hand.profile.clone() };
    let by_hand = Account { sign_in: SignIn::ByHand, profile, ..by_hand };
    office.done(ADA, &Mutation::ConnectAccount { account: Box::new(by_hand) });
    office.done(ADA, &Mutation::AddChain { chain: CHAIN, text: chain(vec![step(1, &[BEN], Quorum::Any)]) });
    let targets = accounts.iter().map(|account| Target { account: account_id(*account), variant: None }).collect();
    office.done(DAN, &Mutation::CreatePost { post: POST, draft: Draft { targets, ..draft("Rye is back.") } });
    office.schedule(DAN, "2026-12-02T09:00:00");
    office.approve(BEN);
    office.now = due(&office);
    office.done(DAN, &Mutation::HandOver { job: job_to(LINKEDIN) });
    assert_eq!(office.status(), PostStatus::YourTurn);
    office
}

fn there(office: &Office) -> Mutation {
    let (job, decision) = (job_to(LINKEDIN), Decision::ItIsThere { url: String::new() });
    Mutation::Decide { job, decision, seen: Some(office.post().seen()), keys: KEYS }
}

#[test]
fn what_was_handed_over_is_taken_back_and_handed_over_again_once_it_is_approved() {
    let mut office = handed(&[LINKEDIN]);
    // later than it would be sent by itself
    office.now += SignedDuration::from_hours(3);
    office.says(BEN, Verdict::Reject).unwrap();
    let job = office.job(job_to(LINKEDIN));
    assert_eq!((office.status(), job.state), (PostStatus::Rejected, JobState::Scheduled));
    assert_eq!(job.reason, Some(Reason::NotApproved));
    let hand_over = Mutation::HandOver { job: job.id };
    assert_eq!(office.ask(DAN, &hand_over), Err(Reject::NotApproved));
    let miss = Mutation::Miss { job: job.id, reason: Reason::NotApproved };
    assert_eq!(office.ask(DAN, &miss), Err(Reject::NotYet), "there is time to agree again");
    office.approve(BEN);
    office.done(DAN, &hand_over);
    assert_eq!(office.status(), PostStatus::YourTurn);
    // and the same where nobody said anything, and who has to agree is different
    office.done(ADA, &Mutation::RemoveMember { person: person(BEN) });
    office.done(ADA, &Mutation::Recount { posts: vec![POST] });
    assert_eq!((office.status(), office.job(job.id).state), (PostStatus::InReview, JobState::Scheduled));
    assert!(matches!(office.ask(ADA, &Mutation::Recount { posts: vec![POST] }), Err(Reject::Empty { .. })));
}

#[test]
fn whoever_had_posted_it_by_hand_can_still_say_so() {
    let mut rejected = handed(&[LINKEDIN]);
    rejected.says(BEN, Verdict::Reject).unwrap();
    let mut missed = rejected.clone();
    missed.now += SignedDuration::from_hours(3);
    missed.done(DAN, &Mutation::Miss { job: job_to(LINKEDIN), reason: Reason::NotApproved });
    for mut office in [rejected, missed] {
        let there = there(&office);
        office.done(DAN, &there);
        assert_eq!((office.status(), office.job(job_to(LINKEDIN)).state), (PostStatus::Published, JobState::Published));
    }
    // of what was never to be posted by hand, or is to come, nobody says it
    let mut office = handed(&[LINKEDIN]);
    office.schedule(DAN, "2026-12-03T09:00:00");
    let there = there(&office);
    assert_eq!(office.ask(DAN, &there), Err(Reject::JobIs { state: JobState::Scheduled }));
}

fn begins(office: &mut Office, actor: u128, job: JobId) -> Result<Job, Reject> {
    office.done(actor, &Mutation::Claim { job });
    let fence = office.job(job).fence;
    office.done(actor, &Mutation::Prepare { job, fence, request: "{}".to_owned() });
    let writes = office.ask(actor, &Mutation::BeginSend { job, fence })?;
    office.set.overlay(&writes);
    Ok(office.job(job))
}

fn reports(office: &mut Office, actor: u128, ticket: &Job, outcome: Outcome) {
    office.done(actor, &Mutation::Report { job: ticket.id, attempt: ticket.attempt, outcome });
}

fn is_there() -> Outcome {
    Outcome::Published { remote: Remote { id: "1".to_owned(), url: String::new(), cid: String::new() } }
}

#[test]
fn the_rest_waits_for_those_who_agree_where_some_of_it_is_out() {
    let mut office = handed(&[ACCOUNT, LINKEDIN]);
    let ticket = begins(&mut office, EVE, job_to(ACCOUNT)).unwrap();
    reports(&mut office, EVE, &ticket, is_there());
    office.says(BEN, Verdict::Reject).unwrap();
    assert_eq!(office.status(), PostStatus::Rejected);
    office.approve(BEN);
    assert_eq!(office.status(), PostStatus::Publishing);
    let there = there(&office);
    office.done(DAN, &there);
    assert_eq!(office.status(), PostStatus::Published);
}

#[test]
fn who_takes_their_word_back_is_heard_as_long_as_nothing_is_out() {
    let until = "2026-12-02T09:01:00Z".parse().unwrap();
    let [never_sent, refused] =
        [Outcome::NeverSent { detail: String::new() }, Outcome::Refused { status: 422, detail: String::new() }];
    for outcome in [never_sent, Outcome::RateLimited { until }, Outcome::SignInRefused, refused] {
        let mut office = Office::with(chain(vec![step(1, &[BEN], Quorum::Any)]));
        office.approve(BEN);
        office.now = due(&office);
        let ticket = begins(&mut office, EVE, job_to(ACCOUNT)).unwrap();
        reports(&mut office, EVE, &ticket, outcome.clone());
        office.says(BEN, Verdict::Reject).unwrap();
        office.now += SignedDuration::from_secs(120);
        if office.job(ticket.id).state == JobState::Refused {
            let (decision, seen) = (Decision::PublishNow, Some(office.post().seen()));
            office.done(DAN, &Mutation::Decide { job: ticket.id, decision, seen, keys: KEYS });
        }
        assert_eq!(office.status(), PostStatus::Rejected, "{outcome:?}");
        assert_eq!(begins(&mut office, EVE, ticket.id), Err(Reject::NotApproved), "{outcome:?}");
    }
    // whether this one arrived nobody knows: it is brought to its end
    let mut office = Office::with(chain(vec![step(1, &[BEN], Quorum::Any)]));
    office.approve(BEN);
    office.now = due(&office);
    let ticket = begins(&mut office, EVE, job_to(ACCOUNT)).unwrap();
    reports(&mut office, EVE, &ticket, Outcome::Ambiguous { detail: String::new() });
    office.done(ADA, &Mutation::RemoveMember { person: person(BEN) });
    office.now += SignedDuration::from_secs(60);
    office.done(EVE, &Mutation::LookedUp { job: ticket.id, found: domain::job::Lookup::Absent });
    assert!(begins(&mut office, EVE, ticket.id).is_ok());
}

#[test]
fn for_an_account_that_was_entrusted_to_somebody_nobody_else_publishes() {
    let mut office = Office::with(chain(vec![step(1, &[BEN], Quorum::Any)]));
    office.approve(BEN);
    office.now = due(&office);
    let job = job_to(ACCOUNT);
    office.done(EVE, &Mutation::Claim { job });
    let fence = office.job(job).fence;
    let prepare = Mutation::Prepare { job, fence, request: "{}".to_owned() };
    office.done(EVE, &prepare);
    let entrusts = |office: &mut Office| {
        let publisher = PublisherId::new(Uuid::from_u128(70));
        office.done(ADA, &Mutation::OfferPublishing { publisher, name: "Office".to_owned(), key: "0f".repeat(32) });
        office.done(ADA, &Mutation::Entrust { account: account_id(ACCOUNT), publisher });
    };
    // whoever had sent something before tells what came of it
    let mut sent = office.clone();
    sent.done(EVE, &Mutation::BeginSend { job, fence });
    entrusts(&mut sent);
    let ticket = sent.job(job);
    reports(&mut sent, EVE, &ticket, is_there());
    assert_eq!(sent.status(), PostStatus::Published);

    entrusts(&mut office);
    for begun in [Mutation::Claim { job }, prepare, Mutation::BeginSend { job, fence }] {
        assert_eq!(office.ask(EVE, &begun), Err(Reject::LeaseHeld), "{}", begun.name());
    }
    assert_eq!(office.ask(ADA, &Mutation::Claim { job }), Err(Reject::LeaseHeld), "Eve's lease has not ended yet");
    office.now += SignedDuration::from_secs(Job::LEASE_S);
    assert!(begins(&mut office, ADA, job).is_ok());
}

#[test]
fn a_hold_keeps_approvals_and_is_lifted_by_whoever_set_it() {
    let mut office = Office::with(chain(vec![step(1, &[BEN, CARA], Quorum::All)]));
    office.approve(BEN);
    office.approve(CARA);
    assert_eq!(office.says(DAN, Verdict::Hold), Err(Reject::OwnWork));
    office.says(BEN, Verdict::Hold).unwrap();
    assert_eq!((office.status(), office.ticket()), (PostStatus::InReview, Err(Reject::NotApproved)));
    let lift = Mutation::WithdrawReview { post: POST };
    assert_eq!(office.ask(DAN, &lift), Err(Reject::NotFound));
    office.done(BEN, &lift);
    assert_eq!((office.status(), office.ticket()), (PostStatus::Scheduled, Ok(())));
}

#[test]
fn neither_a_quorum_nor_another_time_gets_round_a_hold() {
    let mut office = Office::with(chain(vec![step(1, &[BEN, CARA], Quorum::Any)]));
    office.says(BEN, Verdict::Hold).unwrap();
    office.schedule(DAN, "2026-12-03T09:00:00");
    office.approve(CARA);
    assert_eq!(office.ticket(), Err(Reject::NotApproved));
    office.done(ADA, &Mutation::RemoveMember { person: person(BEN) });
    assert_eq!(office.ticket(), Ok(()), "nobody holds anything from outside");
}
