//! Edits of a published post keep their order, whatever reports and decisions arrive.

use domain::edit::{EditChange, NewEdit, revision};
use domain::id::{AccountId, PostId};
use domain::job::{Decision, JobState, Outcome};
use domain::{Mutation, Reject};

use super::desk::{BLUESKY, Desk, MASTODON, desk, draft};

fn edit(world: &mut Desk, post: PostId, turn: u16, account: AccountId, text: &str) -> Mutation {
    let after = revision(turn.checked_sub(1).map(|turn| world.read(post.edit(turn))).as_ref());
    let (accounts, at, keys) = ([account].into(), world.shown(), world.fresh_keys());
    let edit = NewEdit { post, after, accounts, part: 0, text: text.to_owned(), mentions: Vec::new(), at, keys };
    Mutation::EditPublished(EditChange::Write(Box::new(edit)))
}

fn write(world: &mut Desk, post: PostId, turn: u16, text: &str) -> PostId {
    let mutation = edit(world, post, turn, MASTODON, text);
    world.does(&mutation);
    post.edit(turn)
}

/// It is published on Mastodon and still waits for Bluesky.
fn published(world: &mut Desk) -> (PostId, Outcome) {
    let post = world.waiting(&["Rey"], &[BLUESKY, MASTODON], 60);
    (post, Outcome::Published { remote: world.sends(post, MASTODON).remote().unwrap().clone() })
}

/// Why an edit for Bluesky is refused whose writer has seen `seen` of the one edit that there is.
pub fn refusal(world: &mut Desk, seen: u16) -> Reject {
    let (post, _) = published(world);
    write(world, post, 0, "Rye");
    let second = edit(world, post, seen, BLUESKY, "Spelt");
    world.refuses(&second)
}

#[test]
fn a_replaced_edit_is_never_sent_and_its_late_report_changes_nothing() {
    let mut world = desk();
    let (post, applied) = published(&mut world);
    let first = write(&mut world, post, 0, "Rye");
    let unconfirmed = world.gives_up(first, MASTODON);
    let second = write(&mut world, post, 1, "Spelt");
    let prepared = world.prepare(second, MASTODON);
    let third = write(&mut world, post, 2, "Barley");
    let retry = world.decision(&unconfirmed, Decision::PublishNow);
    for late in [retry, Mutation::BeginSend { job: prepared.id, fence: prepared.fence }] {
        assert_eq!(world.refuses(&late), Reject::JobIs { state: JobState::Skipped });
    }
    let ticket = world.ticket(third, MASTODON);
    world.report(&ticket, applied.clone());
    world.report(&unconfirmed, applied);
    let draft = world.read(post).draft;
    assert_eq!([MASTODON, BLUESKY].map(|account| draft.text_for(account, 0)), [Some("Barley"), Some("Rey")]);
    assert_eq!(world.sends(post, BLUESKY).state, JobState::Published, "it needs no new sign-off");
}

#[test]
fn the_base_gets_the_new_text_and_no_variant_is_left_over() {
    let mut edited = draft(&["Rey"], &[BLUESKY, MASTODON]);
    for account in [MASTODON, BLUESKY] {
        edited.set_text_for(account, 0, "Rye");
        assert_eq!(edited.shown_title(), "Rye");
    }
    assert_eq!(edited, draft(&["Rye"], &[BLUESKY, MASTODON]));
}
