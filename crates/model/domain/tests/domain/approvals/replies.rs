//! The rules for replies that a server enforces, whatever a client sends.

use domain::approval::{ChainText, Quorum};
use domain::hash::ContentHash;
use domain::id::{ConversationId, PostId};
use domain::network::inbox::{MessageKind, Target};
use domain::post::{Draft, Post};
use domain::reply::{Privacy, ReplyChange, ReplyTo};
use domain::{Mutation, Record, Reject, Scope};
use jiff::Timestamp;

use crate::office::*;

fn answer(kind: MessageKind, message: &str) -> Draft {
    let conversation = ConversationId::of(account_id(ACCOUNT), "thread", kind == MessageKind::Direct);
    let target = Target { kind, id: message.to_owned(), ..Target::default() };
    Draft {
        reply_to: Some(Box::new(ReplyTo { conversation, target, seen_until: Timestamp::UNIX_EPOCH })),
        ..draft("Yes")
    }
}

fn write(office: &mut Office, actor: u128, turn: u16, kind: MessageKind) -> Result<Post, Reject> {
    let change = ReplyChange::Write {
        turn,
        after: Some(person(actor)),
        draft: Box::new(answer(kind, "1")),
        at: Timestamp::MAX,
        keys: KEYS,
    };
    let mut writes = office.ask(actor, &Mutation::Reply(change))?;
    office.set.overlay(&writes);
    match writes.pop() {
        Some(Record::Post(post)) => Ok(post),
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_chain_applies_to_replies_only_if_it_says_so() {
    for (replies, ticket) in [(false, Ok(())), (true, Err(Reject::NotApproved))] {
        let mut office = Office::with(ChainText { replies, ..chain(vec![step(1, &[BEN], Quorum::Any)]) });
        let reply = write(&mut office, DAN, 0, MessageKind::Reply).unwrap();
        assert_eq!(office.ticket_of(&reply, account_id(ACCOUNT)), ticket);
    }
}

#[test]
fn an_unseen_reply_stops_the_next_unless_it_was_cancelled() {
    let mut office = Office::open();
    let post: PostId = write(&mut office, DAN, 0, MessageKind::Reply).unwrap().id;
    // Eve wrote three in a row while she was offline
    for turn in 0..3 {
        assert_eq!(write(&mut office, EVE, turn, MessageKind::Reply), Err(Reject::ConversationChanged));
    }
    let cancel = |author| Mutation::Reply(ReplyChange::Cancel { post, author: person(author) });
    assert_eq!(office.ask(EVE, &cancel(EVE)), Err(Reject::NotFound), "she meant her own");
    assert_eq!(office.ask(DAN, &Mutation::DeletePost { post }), Err(Reject::IsReply));
    office.done(DAN, &cancel(DAN));
    assert_eq!(write(&mut office, EVE, 0, MessageKind::Reply).unwrap().id.turn(), 1);
}

#[test]
fn a_direct_reply_needs_its_own_right() {
    let mut office = Office::open();
    assert_eq!(write(&mut office, DAN, 0, MessageKind::Direct), Err(Reject::NotFound));
    let scope = write(&mut office, ADA, 0, MessageKind::Direct).unwrap().scope();
    assert_eq!(scope.to_string().parse(), Ok(Scope::Replies(None, Privacy::Direct)));
}

#[test]
fn the_sign_off_covers_what_a_reply_answers() {
    let drafts = [
        draft("Yes"),
        answer(MessageKind::Reply, "1"),
        answer(MessageKind::Reply, "2"),
        answer(MessageKind::Direct, "1"),
    ];
    assert_eq!(std::collections::BTreeSet::from(drafts.each_ref().map(ContentHash::of_text)).len(), 4);
}

proptest::proptest! {
    #[test]
    fn any_text_mentions_its_recipient_and_gets_the_mention_once(text in "(@|ben|@oslo.town|[ ./=é🍞]){0,12}") {
        let sent = domain::reply::with_mention(&text, "ben@oslo.town");
        assert!(domain::text::mastodon::mentioned(&sent).contains(&"ben@oslo.town"), "{sent}");
        assert_eq!(domain::reply::with_mention(&sent, "ben@oslo.town"), sent);
    }
}
