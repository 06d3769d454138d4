//! Organisations that share their trips to the database, and servers that overtake each other.

use std::collections::BTreeSet;
use std::sync::Arc;

use domain::Key;
use domain::id::OrganisationId;
use futures::future::join_all;
use ledger::store::{BatchWrite, ClientRow, LogRow, OrgStore, OrgTx};
use ledger::{Ledger, Limits, StoreError};
use uuid::Uuid;
use wire::push::Answer;

use crate::desk::{ADA, CAFE, CARA, Desk, Laptop, create, fresh, noon, on_all_stores, person, post};

on_all_stores!(each_of_many_organisations_gets_what_is_its_own);

async fn each_of_many_organisations_gets_what_is_its_own(first: Desk) {
    let others = (0..7).map(|_| Desk::judged_by(first.ledger.clone(), Arc::clone(&first.store), None));
    let desks = join_all(others).await;
    // the same ids in all of them, and in each another number of them
    let (posts, client) = ((0..desks.len()).map(|_| post()).collect::<Vec<_>>(), fresh());
    let mut laptop = Laptop { client, ..Laptop::of(ADA) };
    let sealed: Vec<_> = posts.iter().map(|post| laptop.seal(&create(*post, None))).collect();
    let writes = desks.iter().enumerate().map(async |(nth, desk)| {
        let mut cara = Laptop::of(CARA);
        for upto in 0..=nth {
            // what was sent before comes again, and something is refused beside it
            let not_hers = create(post(), Some(CAFE));
            let (reply, refused) =
                tokio::join!(desk.push(&laptop, sealed[..=upto].to_vec()), desk.tries(&mut cara, &not_hers));
            assert!(matches!(refused, Answer::Rejected { .. }), "{refused:?}");
            let reply = reply.unwrap();
            assert_eq!((reply.last_n, reply.results.len()), (upto as u64 + 1, upto + 1));
            assert!(reply.results.iter().all(|one| matches!(one.answer, Answer::Applied { .. })), "{reply:?}");
        }
    });
    join_all(writes).await;
    let keys: Vec<Key> = posts.iter().copied().map(Key::Post).collect();
    for (nth, desk) in desks.iter().enumerate() {
        let rows = desk.store.read(desk.org).await.unwrap().rows(&keys).await.unwrap();
        assert_eq!(rows.iter().map(|row| row.key).collect::<BTreeSet<_>>(), keys[..=nth].iter().copied().collect());
        desk.audit().await;
    }
}

fn line(seq: u64) -> LogRow {
    LogRow {
        seq,
        client: Uuid::nil(),
        n: seq,
        // each line needs one of its own
        mid: Uuid::nil(),
        h: Default::default(),
        v: 1,
        kind: "test".to_owned(),
        actor: person(ADA),
        claimed_at: noon(),
        at: noon(),
        body: "{}".to_owned(),
        result: Default::default(),
        chain: Default::default(),
    }
}

async fn empty(store: &dyn OrgStore) -> OrganisationId {
    let org = OrganisationId::new(fresh());
    assert!(store.create(org, Uuid::nil()).await.unwrap());
    org
}

/// Has written so many lines into an empty ledger, and is not committed. More than one cannot be.
async fn with_lines(mut tx: Box<dyn OrgTx>, lines: u64) -> Box<dyn OrgTx> {
    tx.flush(BatchWrite { seq: lines, log: (1..=lines).map(line).collect(), ..BatchWrite::default() }).await.unwrap();
    tx
}

// one thread: all stand in line before anything is written
#[tokio::test]
async fn what_cannot_be_written_of_one_organisation_fails_no_other() {
    for desk in [crate::desk::sqlite().await, crate::desk::postgres().await].into_iter().flatten() {
        let store = desk.store.as_ref();
        let (bad, good) = (empty(store).await, empty(store).await);
        let both = [
            with_lines(store.batch(bad).await.unwrap(), 2).await,
            with_lines(store.batch(good).await.unwrap(), 1).await,
        ];
        assert_eq!(join_all(both.map(OrgTx::commit)).await, [Err(StoreError::Overtaken); 2]);
        with_lines(store.write(good).await.unwrap(), 1).await.commit().await.unwrap();
        let alone = with_lines(store.batch(bad).await.unwrap(), 2).await.commit().await;
        assert_eq!(alone, Err(StoreError::Unavailable));
        assert_eq!(store.heads(&[bad, good]).await.unwrap(), [(bad, 0), (good, 1)]);
    }
}

#[tokio::test]
async fn on_postgres_organisations_share_a_commit_and_none_waits_for_the_lock_of_another() {
    let (Some(store), Some(owner)) = (crate::postgres::store().await, crate::postgres::owner().await) else { return };
    let orgs = join_all((0..3).map(|_| empty(store.as_ref()))).await;
    let all = join_all(orgs.iter().map(async |org| with_lines(store.batch(*org).await.unwrap(), 1).await)).await;
    let _held = store.write(orgs[1]).await.unwrap();
    assert_eq!(join_all(all.into_iter().map(OrgTx::commit)).await, [Ok(()), Err(StoreError::Overtaken), Ok(())]);
    let count = sqlx::query_as("SELECT count(*), count(DISTINCT xmin::text) FROM ledger_log WHERE org_id = ANY($1)");
    let count = count.bind(orgs.iter().map(|org| org.uuid()).collect::<Vec<_>>());
    let lines_and_commits: (i64, i64) = count.fetch_one(&owner).await.unwrap();
    assert_eq!(lines_and_commits, (2, 1));
}

#[tokio::test]
async fn on_postgres_what_takes_no_number_overtakes_too_and_also_who_writes_nothing() {
    let (Some(here), Some(there)) = (crate::postgres::store().await, crate::postgres::store().await) else { return };
    let org = empty(here.as_ref()).await;
    let (writes, refuses) = (with_lines(here.batch(org).await.unwrap(), 1).await, here.batch(org).await.unwrap());
    let mut other = there.batch(org).await.unwrap();
    let clients = vec![ClientRow { client: Uuid::nil(), person: person(ADA), last_n: 1 }];
    other.flush(BatchWrite { clients, ..BatchWrite::default() }).await.unwrap();
    other.commit().await.unwrap();
    assert_eq!(writes.commit().await, Err(StoreError::Overtaken));
    assert_eq!(refuses.commit().await, Err(StoreError::Overtaken));
    assert_eq!(here.batch(org).await.unwrap().commit().await, Ok(()));
}

#[tokio::test]
async fn no_more_organisations_have_a_batch_open_than_the_limit() {
    let slow = crate::desk::memory().await.unwrap();
    let other = Desk::over(Arc::clone(&slow.store), None).await;
    for (open, waits) in [(1, true), (2, false)] {
        let ledger = Ledger::with(Arc::clone(&slow.store), Limits { open, ..Limits::default() }, domain::apply);
        let push = |desk: &Desk| {
            let mut laptop = Laptop::of(ADA);
            let sealed = vec![laptop.seal(&create(post(), None))];
            Box::pin(ledger.push(desk.org, person(ADA), laptop.push(sealed)))
        };
        let (held, before) = (slow.store.write(slow.org).await.unwrap(), other.head().await.seq);
        let mut both = futures::future::try_join(push(&slow), push(&other));
        assert!(futures::poll!(&mut both).is_pending());
        // one thread and no disk: whatever can go on has done so
        for _ in 0..100 {
            tokio::task::yield_now().await;
        }
        assert_eq!(other.head().await.seq == before, waits);
        drop(held);
        both.await.unwrap();
    }
}
