//! An edit of a published post needs its own approval, whatever a client sends.

use domain::approval::{Quorum, Verdict};
use domain::edit::{EditChange, NewEdit, revision};
use domain::id::{JobId, PostId};
use domain::job::{Outcome, Remote};
use domain::post::Target;
use domain::{Mutation, Reject};

use crate::office::*;

pub fn deliver(office: &mut Office, post: PostId) -> Result<(), Reject> {
    let job = JobId::of(post, account_id(OTHER_ACCOUNT));
    office.done(EVE, &Mutation::Claim { job });
    let fence = office.job(job).fence;
    office.done(EVE, &Mutation::Prepare { job, fence, request: "{}".to_owned() });
    let ticket = office.ask(EVE, &Mutation::BeginSend { job, fence })?;
    office.set.overlay(&ticket);
    let remote = Remote { id: "1".to_owned(), url: String::new(), cid: String::new() };
    office.done(EVE, &Mutation::Report { job, attempt: 1, outcome: Outcome::Published { remote } });
    Ok(())
}

#[test]
fn an_edit_needs_approval_and_the_other_account_keeps_its_own() {
    let (mut office, account) = (Office::with(chain(vec![step(1, &[BEN], Quorum::Any)])), account_id(OTHER_ACCOUNT));
    let mut both = draft("Rey");
    both.targets.push(Target { account, variant: None });
    office.edit(DAN, both);
    office.sign(DAN);
    office.approve(BEN);
    office.now = office.post().schedule.as_ref().unwrap().at;
    deliver(&mut office, POST).unwrap();

    let (after, accounts, text, at) = (revision(None), [account].into(), "Rye".to_owned(), office.now);
    let edit = NewEdit { post: POST, after, accounts, part: 0, text, mentions: Vec::new(), at, keys: KEYS };
    office.done(DAN, &Mutation::EditPublished(EditChange::Write(Box::new(edit))));
    let post = POST.edit(0);
    assert_eq!(deliver(&mut office.clone(), post), Err(Reject::NotApproved));
    office.done(BEN, &Mutation::Review { post, read: 1, seen: None, verdict: Verdict::Approve, note: String::new() });
    deliver(&mut office, post).unwrap();
    let texts = [account, account_id(ACCOUNT)].map(|account| office.post().draft.text_for(account, 0));
    assert_eq!((texts, office.ticket()), ([Some("Rye"), Some("Rey")], Ok(())));
}
