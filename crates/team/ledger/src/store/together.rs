//! One trip to the database for all organisations that ask the same kind of thing at the same time: of a small batch the trips, and
//! the wait for the disk, cost more than all else.
//!
//! An idle server sends at once, and so does one with a single busy organisation. After a trip for several, the next waits a few
//! milliseconds to fill up. It starts beside one that is under way only if that is slow.

use std::collections::{BTreeMap, BTreeSet};
use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::{Notify, Semaphore, oneshot};
use tokio::time::Instant;
use uuid::Uuid;

use super::Stored;
use crate::error::StoreError;

/// Longer than all of a database's own limits together: a connection that went silent must not keep its turn.
const PATIENCE: Duration = Duration::from_secs(15);

/// How long the queue waits for the trip under way before it starts another. Fewer, fuller trips cost less.
const SLOW: Duration = Duration::from_millis(5);
/// For each organisation in a trip after its first, the next one may start this much later.
const SPACING: Duration = Duration::from_micros(500);
/// A queue of this length doesn't wait for more. It is a quarter of the batches that can be open, so waiting limits no throughput.
const FULL: usize = 12;

/// Ids that one trip asks for.
pub(super) const IDS_MAX: usize = 2_000;

/// What came of a trip, by organisation.
pub(super) type Answers<A> = Stored<BTreeMap<Uuid, A>>;

type Trip<Q, A> = dyn Fn(Vec<(Uuid, Q)>) -> Pin<Box<dyn Future<Output = Answers<A>> + Send>> + Send + Sync;

struct Waits<Q, A> {
    org: Uuid,
    asked: Q,
    weight: usize,
    told: oneshot::Sender<Stored<Option<A>>>,
}

pub(super) struct Together<Q, A> {
    trip: Box<Trip<Q, A>>,
    weight_max: usize,
    line: Mutex<Vec<Waits<Q, A>>>,
    turns: Semaphore,
    /// Held by the trip that the queue waits for.
    leading: Semaphore,
    /// Until when the next trip may wait to fill up.
    due: Mutex<Option<Instant>>,
    full: Notify,
}

impl<Q, A> std::fmt::Debug for Together<Q, A> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Together").field("turns", &self.turns).finish_non_exhaustive()
    }
}

impl<Q: Send + 'static, A: Send + 'static> Together<Q, A> {
    /// At most `turns` trips at a time. Each has an organisation once, and `weight_max` in all unless its first alone has more.
    pub fn new<D, F>(
        turns: usize,
        weight_max: usize,
        database: &D,
        trip: impl Fn(D, Vec<(Uuid, Q)>) -> F + Send + Sync + 'static,
    ) -> Arc<Self>
    where
        D: Clone + Send + Sync + 'static,
        F: Future<Output = Answers<A>> + Send + 'static,
    {
        let database = database.clone();
        let trip: Box<Trip<Q, A>> = Box::new(move |all| Box::pin(trip(database.clone(), all)));
        Arc::new(Self {
            trip,
            weight_max,
            line: Mutex::default(),
            turns: Semaphore::new(turns),
            leading: Semaphore::new(1),
            due: Mutex::default(),
            full: Notify::new(),
        })
    }

    /// `None`: the trip brought nothing for this organisation.
    ///
    /// # Errors
    /// Those of the trip, for all that went with it.
    pub async fn ask(self: &Arc<Self>, org: Uuid, weight: usize, asked: Q) -> Stored<Option<A>> {
        let (told, answer) = oneshot::channel();
        {
            let mut line = self.line.lock().unwrap_or_else(PoisonError::into_inner);
            if line.is_empty() {
                self.schedule();
            }
            line.push(Waits { org, asked, weight, told });
            if line.len() == FULL {
                self.full.notify_waiters();
            }
        }
        answer.await.unwrap_or(Err(StoreError::Unavailable))
    }

    /// A queue that isn't empty has exactly one trip scheduled. That is a task of its own, because a caller may be cancelled.
    fn schedule(self: &Arc<Self>) {
        tokio::spawn(Arc::clone(self).next());
    }

    async fn next(self: Arc<Self>) {
        self.fill_up().await;
        let _turn = self.turns.acquire().await;
        let _leading = tokio::time::timeout(SLOW, self.leading.acquire()).await;
        // tasks that the last trip has woken can still join
        tokio::task::yield_now().await;
        let (asked, told): (Vec<_>, Vec<_>) =
            self.take().into_iter().map(|one| ((one.org, one.asked), (one.org, one.told))).unzip();
        let mut answers =
            tokio::time::timeout(PATIENCE, (self.trip)(asked)).await.unwrap_or(Err(StoreError::Unavailable));
        for (org, told) in told {
            // whoever waited for it has gone if this fails
            let _ = told.send(answers.as_mut().map(|answers| answers.remove(&org)).map_err(|error| *error));
        }
    }

    async fn fill_up(&self) {
        // created first, so that it misses no notification
        let full = self.full.notified();
        let due = *self.due.lock().unwrap_or_else(PoisonError::into_inner);
        let queued = self.line.lock().unwrap_or_else(PoisonError::into_inner).len();
        if let Some(due) = due.filter(|due| queued < FULL && *due > Instant::now()) {
            let _ = tokio::time::timeout_at(due, full).await;
        }
    }

    /// Those whose turn it is.
    fn take(self: &Arc<Self>) -> Vec<Waits<Q, A>> {
        let mut line = self.line.lock().unwrap_or_else(PoisonError::into_inner);
        let (mut weight, mut taken) = (0_usize, BTreeSet::new());
        let fits = |next: &mut Waits<Q, A>| {
            weight = weight.saturating_add(next.weight);
            (taken.is_empty() || weight <= self.weight_max) && taken.insert(next.org)
        };
        let going: Vec<_> = line.extract_if(.., fits).collect();
        let company = u32::try_from(going.len().min(FULL).saturating_sub(1)).unwrap_or_default();
        *self.due.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now() + SPACING * company);
        if !line.is_empty() {
            self.schedule();
        }
        going
    }
}

/// The answers of a trip that was to write so many parts, and wrote those of these organisations. What cannot be written of one must
/// not fail the others: after an error all count as overtaken, and each finds out under its own lock how things stand.
pub(super) fn written(parts: usize, on: Stored<Vec<Uuid>>) -> Answers<()> {
    match on {
        Err(error) if parts > 1 && error != StoreError::Busy => Ok(BTreeMap::new()),
        on => Ok(on?.into_iter().map(|org| (org, ())).collect()),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[tokio::test]
    async fn those_who_stand_in_line_go_together_each_organisation_once_and_within_the_weight() {
        let trips = Arc::new(Mutex::new(Vec::new()));
        let together = Together::new(1, 10, &trips, |trips, all: Vec<(Uuid, char)>| async move {
            trips.lock().unwrap().push(all.iter().map(|(_, name)| *name).collect::<String>());
            Ok(all.into_iter().filter(|(_, name)| *name != 'b').collect())
        });
        let asked = [(1, 2, 'a'), (2, 2, 'b'), (1, 2, 'c'), (3, 2, 'd'), (4, 50, 'e'), (5, 1, 'f')];
        let asked = asked.map(|(org, weight, name)| together.ask(Uuid::from_u128(org), weight, name));
        let answers = futures::future::try_join_all(asked).await.unwrap();
        assert_eq!(answers, [Some('a'), None, Some('c'), Some('d'), Some('e'), Some('f')]);
        assert_eq!(*trips.lock().unwrap(), ["abd", "c", "e", "f"]);
    }

    #[tokio::test(start_paused = true)]
    async fn only_a_short_queue_after_a_shared_trip_waits_to_fill_up() {
        let together =
            Together::new(1, IDS_MAX, &(), |(), all: Vec<(Uuid, ())>| async move { Ok(all.into_iter().collect()) });
        let mut waited = Vec::new();
        for organisations in [1, 1, 5, 5, FULL, 1, 1] {
            let start = Instant::now();
            let asked = (0..organisations).map(|org| together.ask(Uuid::from_u128(org as u128), 1, ()));
            futures::future::try_join_all(asked).await.unwrap();
            waited.push(start.elapsed() > Duration::ZERO);
        }
        assert_eq!(waited, [false, false, false, true, false, true, false]);
    }
}
