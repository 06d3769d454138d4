//! What pushes cost on PostgreSQL, counted in statements and commits, and how replicas take turns and hear of each other's commits.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use futures::future::join_all;
use ledger::store::{BatchWrite, OrgStore, PgStore};
use ledger::{Ledger, StoreError};
use sqlx::postgres::PgSslMode;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::time::timeout;
use wire::push::{Answer, Base, Push};

use crate::desk::{ADA, Desk, Laptop, create, person, post};

const ORGANISATIONS: usize = 24;
const PATIENCE: Duration = Duration::from_secs(60);

/// A ledger whose connections go through a proxy that counts the completed statements.
struct Counted {
    ledger: Ledger,
    store: Arc<dyn OrgStore>,
    statements: Arc<AtomicUsize>,
}

impl Counted {
    async fn start() -> Option<Self> {
        let options = crate::postgres::options().await?;
        let (proxy, port) = (TcpListener::bind("127.0.0.1:0").await.unwrap(), options.get_port());
        let options = options.port(proxy.local_addr().unwrap().port()).ssl_mode(PgSslMode::Disable);
        let statements = Arc::new(AtomicUsize::new(0));
        let counter = Arc::clone(&statements);
        tokio::spawn(async move {
            while let Ok((client, _)) = proxy.accept().await {
                tokio::spawn(forward(client, port, Arc::clone(&counter)));
            }
        });
        let store: Arc<dyn OrgStore> = Arc::new(PgStore::connect(options, 16).await.unwrap());
        Some(Self { ledger: Ledger::new(Arc::clone(&store)), store, statements })
    }

    /// Each organisation, with a point in its history that is no longer the head, as a client names it.
    async fn organisations(&self) -> Vec<(Desk, Base)> {
        let found = async |_: usize| {
            let mut desk = Desk::judged_by(self.ledger.clone(), Arc::clone(&self.store), None).await;
            let base = desk.head().await;
            desk.does(&create(post(), None)).await;
            (desk, base)
        };
        join_all((0..ORGANISATIONS).map(found)).await
    }

    /// Pushes a post to all of them at once. Returns the number of statements.
    async fn push_to(&self, organisations: &[(Desk, Base)]) -> usize {
        let before = self.statements.load(Ordering::Relaxed);
        let pushes = organisations.iter().map(|(desk, base)| {
            let mut laptop = Laptop::of(ADA);
            let sealed = laptop.seal(&create(post(), None));
            self.ledger.push(desk.org, person(ADA), Push { base: Some(*base), ..laptop.push(vec![sealed]) })
        });
        for reply in join_all(pushes).await {
            assert!(matches!(reply.unwrap().results[0].answer, Answer::Applied { .. }));
        }
        self.statements.load(Ordering::Relaxed) - before
    }
}

async fn forward(client: TcpStream, port: u16, statements: Arc<AtomicUsize>) -> std::io::Result<()> {
    const COMMAND_COMPLETE: u8 = b'C';
    let database = TcpStream::connect(("127.0.0.1", port)).await?;
    client.set_nodelay(true)?;
    database.set_nodelay(true)?;
    let (mut from_client, mut to_client) = client.into_split();
    let (mut from_database, mut to_database) = database.into_split();
    tokio::spawn(async move { tokio::io::copy(&mut from_client, &mut to_database).await });
    loop {
        // a type, and a length that includes its own four bytes
        let mut message = vec![0_u8; 5];
        from_database.read_exact(&mut message).await?;
        message.resize(1 + u32::from_be_bytes(message[1..].try_into().unwrap()) as usize, 0);
        from_database.read_exact(&mut message[5..]).await?;
        statements.fetch_add(usize::from(message[0] == COMMAND_COMPLETE), Ordering::Relaxed);
        to_client.write_all(&message).await?;
    }
}

// one thread, so that all are queued before the first trip starts
#[tokio::test]
async fn pushes_to_many_organisations_share_three_statements() {
    let Some(server) = Counted::start().await else { return };
    let organisations = server.organisations().await;
    // the first also counts the ends of the transactions before it
    let counts = [server.push_to(&organisations).await, server.push_to(&organisations).await];
    assert_eq!(counts[1], 3, "{counts:?}");
}

#[tokio::test]
async fn two_replicas_that_write_to_the_same_organisations_still_share_statements_and_commits() {
    const ROUNDS: usize = 4;
    let (Some(here), Some(there)) = (Counted::start().await, Counted::start().await) else { return };
    let organisations = here.organisations().await;
    for _ in 0..ROUNDS {
        tokio::join!(here.push_to(&organisations), there.push_to(&organisations));
    }
    let owner = crate::postgres::owner().await.unwrap();
    let sql = "SELECT count(*), count(DISTINCT xmin::text) FROM ledger_log WHERE org_id = ANY($1) AND seq > $2";
    let ids: Vec<_> = organisations.iter().map(|(desk, _)| desk.org.uuid()).collect();
    let count = sqlx::query_as(sql).bind(ids).bind(i64::try_from(organisations[0].1.seq + 1).unwrap());
    let (pushes, commits): (i64, i64) = count.fetch_one(&owner).await.unwrap();
    assert_eq!(usize::try_from(pushes).unwrap(), 2 * ROUNDS * ORGANISATIONS);
    assert!(commits <= pushes / 4, "{commits} commits for {pushes} pushes");

    // each finds that the other has written since, so what it kept is out of date
    let mut counts = Vec::new();
    for replica in [&here, &there, &here, &there] {
        counts.push(replica.push_to(&organisations).await);
    }
    assert!(counts[1..].iter().any(|count| *count <= 12), "{counts:?} statements for {ORGANISATIONS} pushes");
    organisations[0].0.audit().await;
}

#[tokio::test]
async fn a_reservation_makes_the_other_replica_wait_until_it_lapses_and_never_replaces_the_version_check() {
    let (Some(desk), Some(there)) = (crate::desk::postgres().await, crate::postgres::store().await) else { return };
    let started = tokio::time::Instant::now();
    let stalled = desk.store.batch_in_turn(desk.org).await.unwrap();
    let mut next = loop {
        match there.batch_in_turn(desk.org).await {
            Err(StoreError::Busy) if started.elapsed() < PATIENCE => {}
            next => break next.unwrap(),
        }
    };
    assert!(started.elapsed() >= Duration::from_secs(1), "it didn't wait for its turn");
    let write = BatchWrite { seq: next.head().seq, chain: next.head().chain, ..BatchWrite::default() };
    next.flush(write).await.unwrap();
    next.commit().await.unwrap();
    assert_eq!(stalled.commit().await, Err(StoreError::Overtaken));
}

#[tokio::test]
async fn a_commit_reaches_the_other_replica_without_the_poll_also_after_a_lost_connection() {
    const NAME: &str = "listening replica";
    let (Some(mut desk), Some(store)) = (crate::desk::postgres().await, crate::postgres::store_named(NAME).await)
    else {
        return;
    };
    let (here, there) = (desk.ledger.clone(), Ledger::new(store));
    let mut heard = there.hub().subscribe(desk.org);
    let owner = crate::postgres::owner().await.unwrap();
    let story = async {
        for _ in 0..2 {
            // what is announced before the other one listens is left to the poll
            let before = desk.head().await.seq;
            while *heard.borrow() <= before {
                desk.does(&create(post(), None)).await;
                let _ = timeout(Duration::from_millis(200), heard.changed()).await;
            }
            sqlx::query("SELECT pg_notify('ledger_changed', 'no id 99999')").execute(&owner).await.unwrap();
            let seq = desk.does(&create(post(), None)).await;
            heard.wait_for(|heard| *heard == seq).await.unwrap();
            let end = "SELECT pg_terminate_backend(pid, 30000) FROM pg_stat_activity WHERE application_name = $1";
            sqlx::query(end).bind(NAME).execute(&owner).await.unwrap();
        }
    };
    tokio::select! {
        () = here.store().relay(here.hub()) => panic!("the relay ended"),
        () = there.store().relay(there.hub()) => panic!("the relay ended"),
        done = timeout(PATIENCE, story) => done.unwrap(),
    }
}
