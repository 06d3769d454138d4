//! Labels: never sent, and a reason to ask somebody.

use domain::approval::{ChainStep, ChainText, Condition, Covers, Quorum, Verdict};
use domain::post::{Draft, PostStatus};
use domain::{Mutation, Reject};

use crate::office::*;

const PAID: &str = "Paid partnership";

fn labelled(labels: &[&str]) -> Draft {
    Draft { labels: labels.iter().copied().map(str::to_owned).collect(), ..draft("Rye is back.") }
}

/// Ben agrees to everything, and Cara to what is paid for.
fn legal() -> ChainText {
    let only_if = vec![Condition::Labelled([PAID.to_owned()].into())];
    chain(vec![step(1, &[BEN], Quorum::Any), ChainStep { only_if, ..step(2, &[CARA], Quorum::Any) }])
}

fn edit(office: &Office, draft: Draft) -> Mutation {
    Mutation::EditDraft { post: POST, read: office.post().version, draft, since: None }
}

#[test]
fn who_approved_a_post_may_still_name_and_label_it() {
    let mut office = Office::with(chain(vec![step(1, &[BEN], Quorum::Any)]));
    office.approve(BEN);
    office.edit(BEN, Draft { title: "Monday".to_owned(), ..labelled(&["Bread"]) });
    assert!(!office.post().wrote(person(BEN)));
    assert_eq!((office.status(), office.ticket()), (PostStatus::Scheduled, Ok(())));
    office.edit(BEN, draft("Rye is back!"));
    office.sign(DAN);
    assert_eq!(office.says(BEN, Verdict::Approve), Err(Reject::OwnWork), "a word is another matter");
}

#[test]
fn a_step_is_asked_because_of_a_label() {
    let mut office = Office::with(legal());
    office.approve(BEN);
    assert_eq!(office.ticket(), Ok(()));
    office.edit(DAN, labelled(&["paid Partnership"]));
    assert_eq!((office.status(), office.ticket()), (PostStatus::InReview, Err(Reject::NotApproved)));
    office.approve(CARA);
    assert_eq!((office.status(), office.ticket()), (PostStatus::Scheduled, Ok(())));
    let add = |only_if| {
        let text = chain(vec![ChainStep { only_if: vec![only_if], ..step(3, &[BEN], Quorum::Any) }]);
        Mutation::AddChain { chain: domain::id::ChainId::new(uuid::Uuid::from_u128(51)), text }
    };
    for hole in [&[][..], &[" "], &["x".repeat(Draft::LABEL_MAX + 1).as_str()]] {
        let labels = hole.iter().copied().map(str::to_owned).collect();
        assert!(office.ask(ADA, &add(Condition::Labelled(labels))).is_err(), "{hole:?}");
    }
}

#[test]
fn nobody_leaves_somebody_out_by_taking_a_label_away() {
    let covers = Covers { labels: [PAID.to_owned()].into(), ..Covers::default() };
    let by_chain = ChainText { covers, ..chain(vec![step(1, &[CARA], Quorum::Any)]) };
    for text in [legal(), by_chain] {
        let mut office = Office::open();
        office.done(ADA, &Mutation::AddChain { chain: CHAIN, text });
        office.done(DAN, &Mutation::CreatePost { post: POST, draft: labelled(&[]) });
        // a draft is its writer's
        office.edit(DAN, labelled(&[PAID, "Bread"]));
        office.edit(DAN, labelled(&["Bread"]));
        office.edit(DAN, labelled(&[PAID, "Bread"]));
        office.schedule(DAN, "2026-12-02T09:00:00");
        for who in [DAN, BEN] {
            let without = edit(&office, labelled(&["Bread"]));
            assert_eq!(office.ask(who, &without), Err(Reject::LabelAsked));
        }
        // nobody asks for this one
        office.edit(DAN, labelled(&[PAID]));
        // once it is approved, and while its text is another one, it is the same
        office.says(ADA, Verdict::Override).unwrap();
        assert_eq!(office.status(), PostStatus::Scheduled);
        let without = edit(&office, labelled(&[]));
        assert_eq!(office.ask(DAN, &without), Err(Reject::LabelAsked));
        office.edit(DAN, Draft { labels: [PAID.to_owned()].into(), ..draft("Rye is gone.") });
        let without = edit(&office, draft("Rye is gone."));
        assert_eq!(office.ask(DAN, &without), Err(Reject::LabelAsked));
        // who makes the chains may
        office.done(ADA, &without);
        assert!(office.post().draft.labels.is_empty());
    }
}
