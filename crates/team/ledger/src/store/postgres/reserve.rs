//! Lets replicas take turns with an organisation, so that neither evaluates a batch in vain (ADR 203).
//!
//! A reservation is an advisory lock, held by a transaction that many organisations share and that writes nothing. It only saves
//! work: the write checks the version as always, so a reservation that lapses, or a server that ignores it, does no harm.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use sqlx::postgres::PgPool;
use tokio::sync::{Semaphore, mpsc};
use tokio::time::{Instant, sleep_until, timeout};
use uuid::Uuid;

use super::trips::{self, Version};
use crate::error::StoreError;
use crate::store::Head;
use crate::store::together::{Answers, Together};

/// Organisations of one transaction. Each takes an entry in PostgreSQL's lock table, which has 64 for each connection.
const AT_ONCE: usize = 64;
/// How long a transaction holds its reservations at most.
const HOLD: Duration = Duration::from_secs(1);
/// How long it waits for its other batches once the first has ended.
const STRAGGLERS: Duration = Duration::from_millis(100);
/// PostgreSQL ends a frozen replica's reservations before `lock_timeout` fails those who wait for them.
const BEGIN: &str = "BEGIN READ ONLY; SET LOCAL idle_in_transaction_session_timeout = '1500ms'";
const RETRY_AFTER: Duration = Duration::from_millis(5);
const ATTEMPTS: usize = 20;

/// The key of an organisation's advisory lock. Clients choose the ids, so it is a hash that they can't make collide with another's.
pub(super) fn lock_key(org: Uuid) -> i64 {
    i64::from_le_bytes(wire::hash::row_hash(&org.to_string()).0.first_chunk().copied().unwrap_or_default())
}

/// Dropping it says that the batch has ended.
#[derive(Debug)]
pub(super) struct Reservation(mpsc::UnboundedSender<()>);

impl Drop for Reservation {
    fn drop(&mut self) {
        // fails if it has lapsed
        let _ = self.0.send(());
    }
}

enum Answer {
    Granted(Head, Version, Reservation),
    /// `idle`: no other organisation has asked at the same time, or holds a reservation here.
    Refused {
        idle: bool,
    },
}

#[derive(Debug, Clone)]
pub(super) struct Reservations(Arc<Together<(), Answer>>);

impl Reservations {
    /// They occupy at most `connections` of the pool.
    pub fn new(pool: &PgPool, connections: usize) -> Self {
        let shared = (pool.clone(), Arc::new(Semaphore::new(connections)));
        Self(Together::new(1, AT_ONCE, &shared, move |(pool, free), all| {
            trip(pool, free, connections, all.into_iter().map(|(org, ())| org).collect())
        }))
    }

    /// `None`: the caller must wait for the organisation's lock, whose queue is fair. An idle server does that at once. A busy one
    /// tries again first, because a transaction for a single organisation costs several times as much as a shared one.
    pub async fn take(&self, org: Uuid) -> Option<(Head, Version, Reservation)> {
        for _ in 0..ATTEMPTS {
            match self.0.ask(org, 1, ()).await.ok()?? {
                Answer::Granted(head, version, reservation) => return Some((head, version, reservation)),
                Answer::Refused { idle: true } => break,
                Answer::Refused { idle: false } => sleep_until(Instant::now() + RETRY_AFTER).await,
            }
        }
        None
    }
}

#[boxed::boxed]
async fn trip(pool: PgPool, free: Arc<Semaphore>, connections: usize, orgs: Vec<Uuid>) -> Answers<Answer> {
    let permit = Arc::clone(&free).acquire_owned().await.map_err(|_| StoreError::Unavailable)?;
    let mut transaction = pool.begin_with(BEGIN).await?;
    let mut heads = trips::reserve(&mut *transaction, &orgs).await?;
    let idle = orgs.len() == 1 && free.available_permits().saturating_add(1) == connections;
    let (sender, mut ended) = mpsc::unbounded_channel();
    tokio::spawn(async move {
        let all_ended = async {
            ended.recv().await;
            let _ = timeout(STRAGGLERS, async { while ended.recv().await.is_some() {} }).await;
        };
        let _ = timeout(HOLD, all_ended).await;
        // a connection that fails loses its locks too
        let _ = timeout(HOLD, transaction.rollback()).await;
        drop(permit);
    });
    let mut answers = BTreeMap::new();
    for org in &orgs {
        let answer = match heads.remove(org) {
            Some((head, version)) => Answer::Granted(head, version, Reservation(sender.clone())),
            None => Answer::Refused { idle },
        };
        answers.insert(*org, answer);
    }
    Ok(answers)
}
