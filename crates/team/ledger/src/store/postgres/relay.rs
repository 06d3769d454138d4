//! Tells the other replicas which organisations have changed, by `LISTEN` and `NOTIFY` on a connection of its own (ADR 203).
//!
//! A notification is only a hint to read the head early. [`Hub::poll`] finds whatever was never announced or never arrived.

use std::collections::BTreeSet;
use std::time::Duration;

use domain::id::OrganisationId;
use sqlx::postgres::{PgListener, PgPool, PgPoolOptions};
use tokio::time::{Instant, sleep_until, timeout};
use uuid::Uuid;

use super::trips;
use crate::error::StoreError;
use crate::hub::Hub;
use crate::store::Stored;

const CHANNEL: &str = "ledger_changed";
/// Commits that follow a notification within this time share the next one.
const GAP: Duration = Duration::from_millis(10);
/// A payload must be shorter than 8,000 bytes.
const IDS_MAX: usize = 200;
/// A connection that only listens wouldn't notice that a firewall has dropped it.
const PING_AFTER: Duration = Duration::from_secs(30);
const PATIENCE: Duration = Duration::from_secs(10);
const RECONNECT_AFTER: Duration = Duration::from_secs(2);

/// Runs until it is dropped, or `pool` is closed.
#[boxed::boxed]
pub(super) async fn run(pool: &PgPool, hub: &Hub) {
    while !pool.is_closed() {
        // converting an error has logged it
        let _ = until_disconnected(pool, hub).await;
        sleep_until(Instant::now() + RECONNECT_AFTER).await;
    }
}

async fn in_time<T>(work: impl Future<Output = Stored<T>>) -> Stored<T> {
    timeout(PATIENCE, work).await.unwrap_or(Err(StoreError::Unavailable))
}

#[boxed::boxed]
async fn until_disconnected(pool: &PgPool, hub: &Hub) -> Stored<()> {
    let (mut listener, own_process) = in_time(connect(pool)).await?;
    let mut quiet_until = Instant::now();
    loop {
        let committed = async move {
            sleep_until(quiet_until).await;
            hub.take_committed().await
        };
        tokio::select! {
            heard = listener.try_recv() => {
                let Some(first) = heard? else { return Ok(()) };
                let mut changed = BTreeSet::new();
                for heard in std::iter::once(first).chain(std::iter::from_fn(|| listener.next_buffered())) {
                    if i64::from(heard.process_id()) != own_process {
                        changed.extend(heard.payload().split(' ').filter_map(|id| Uuid::try_parse(id).ok()));
                    }
                }
                in_time(publish(&mut listener, hub, changed)).await?;
            }
            committed = timeout(PING_AFTER, committed) => {
                quiet_until = Instant::now() + GAP;
                in_time(announce(&mut listener, committed.unwrap_or_default())).await?;
            }
        }
    }
}

/// Also returns the id of the connection's process, which its own notifications carry.
#[boxed::boxed]
async fn connect(pool: &PgPool) -> Stored<(PgListener, i64)> {
    let own = PgPoolOptions::new().max_connections(1).connect_lazy_with(pool.connect_options().as_ref().clone());
    let mut listener = PgListener::connect_with(&own).await?;
    listener.eager_reconnect(false);
    listener.listen(CHANNEL).await?;
    let process = sqlx::query_scalar("SELECT pg_backend_pid()::bigint").fetch_one(&mut listener).await?;
    Ok((listener, process))
}

/// Never part of the write: `NOTIFY` holds a lock on the whole cluster until its transaction is on the disk. This one has nothing
/// to write. Without organisations it only tests the connection.
#[boxed::boxed]
async fn announce(listener: &mut PgListener, organisations: BTreeSet<OrganisationId>) -> Stored<()> {
    let ids: Vec<String> = organisations.iter().map(|org| org.uuid().simple().to_string()).collect();
    let payloads: Vec<String> = ids.chunks(IDS_MAX).map(|ids| ids.join(" ")).collect();
    let notify = sqlx::query("SELECT pg_notify($1, payload) FROM unnest($2::text[]) payload");
    notify.bind(CHANNEL).bind(payloads).execute(listener).await?;
    Ok(())
}

/// Any role can notify, so the numbers come from the tables.
#[boxed::boxed]
async fn publish(listener: &mut PgListener, hub: &Hub, changed: BTreeSet<Uuid>) -> Stored<()> {
    let listened: Vec<Uuid> = changed.into_iter().filter(|org| hub.is_listened(OrganisationId::new(*org))).collect();
    if !listened.is_empty() {
        for (org, (head, _)) in trips::heads(listener, &listened).await? {
            hub.publish(OrganisationId::new(org), head.seq);
        }
    }
    Ok(())
}
