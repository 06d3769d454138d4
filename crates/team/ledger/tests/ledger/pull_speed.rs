//! What it costs a first pull that posts belong to their accounts' personas.

use std::time::Instant;

use domain::Mutation;
use domain::id::AccountId;
use domain::people::PersonaText;
use domain::post::{Draft, Target};
use wire::pull::{PAGE_MAX, Pull};

use crate::desk::{self, ADA, Desk, fresh, new_text, noon, person, persona, post};
use crate::upgrade::bluesky;

const PERSONAS: usize = 50;
const POSTS: usize = 100_000;
const PER_PUSH: usize = 250;

/// Half the posts name their persona. The rest are shared, as in 0.3.0, unless the personas `list` their accounts.
async fn fill(desk: &mut Desk, list: bool) {
    let mut drafts = Vec::new();
    for client in (100..).take(PERSONAS) {
        let account = AccountId::new(fresh());
        desk.does(&Mutation::ConnectAccount { account: bluesky(account) }).await;
        let accounts = Vec::from_iter(list.then_some(account));
        let text = PersonaText { name: format!("Client {client}"), accounts, ..PersonaText::default() };
        desk.does(&Mutation::AddPersona { persona: persona(client), text }).await;
        for named in [Some(client), None] {
            drafts.push(Draft { targets: vec![Target { account, variant: None }], ..new_text(named) });
        }
    }
    let mut posts = drafts.into_iter().cycle().map(|draft| Mutation::CreatePost { post: post(), draft });
    for _ in 0..POSTS / PER_PUSH {
        let sealed = posts.by_ref().take(PER_PUSH).map(|post| desk.ada.seal(&post)).collect();
        desk.push(&desk.ada, sealed).await.unwrap();
    }
}

async fn pull_seconds(desk: &Desk) -> f64 {
    let (started, client, mut cursor, mut rows) = (Instant::now(), fresh(), None, 0);
    loop {
        let pull = Pull { client, cursor, seen_n: 0, limit: PAGE_MAX };
        let reply = desk.ledger.pull(desk.org, person(ADA), pull).await.unwrap();
        rows += reply.rows.len();
        if reply.complete {
            assert!(rows > POSTS, "{rows}");
            return started.elapsed().as_secs_f64();
        }
        cursor = Some(reply.cursor);
    }
}

async fn compare(mut shared: Desk, mut owned: Desk) {
    tokio::join!(fill(&mut shared, false), fill(&mut owned, true));
    let mut ratios = Vec::new();
    for _ in 0..5 {
        let (before, after) = (pull_seconds(&shared).await, pull_seconds(&owned).await);
        println!("shared {before:.2} s, owned {after:.2} s");
        ratios.push(after / before);
    }
    let started = Instant::now();
    owned.ledger.update_owners(owned.org, noon()).await.unwrap();
    ratios.sort_by(f64::total_cmp);
    println!("median ratio {:.2}; a survey takes {:.1?}", ratios[2], started.elapsed());
    assert!(ratios[2] <= 1.2);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "a benchmark"]
async fn on_sqlite() {
    compare(desk::sqlite().await.unwrap(), desk::sqlite().await.unwrap()).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "a benchmark"]
async fn on_postgres() {
    compare(desk::postgres().await.unwrap(), desk::postgres().await.unwrap()).await;
}
