//! Records of several personas reach exactly those personas' members, under names that every client version reads.

use std::collections::BTreeSet;

use domain::id::AccountId;
use domain::people::PersonaText;
use domain::post::{Draft, Target};
use domain::team::Personas;
use domain::{Key, Mutation, Scope};
use wire::pull::Pull;

use crate::desk::{ADA, BAKERY, CAFE, CARA, Desk, draft, fresh, noon, on_all_stores, person, persona, post};
use crate::replica::{Replica, expected};
use crate::upgrade::bluesky;

on_all_stores!(a_post_follows_its_account_between_personas);

const GYM: u128 = 22;

/// Pulls to the end, one item a page. The replica checks the sums.
async fn has(copy: &mut Replica, desk: &Desk, key: Key) -> bool {
    // a desktop applies the exits after all rows, so an exit must be older than a row that stays
    let pull = Pull { client: copy.client, cursor: copy.cursor.clone(), seen_n: 0, limit: 1_000 };
    let reply = desk.ledger.pull(desk.org, person(copy.person), pull).await.unwrap();
    for row in &reply.rows {
        assert!(!matches!(row.scope, Scope::Joint(_)));
        assert!(!reply.exits.iter().any(|exit| (exit.key, exit.scope) == (row.key, row.scope) && row.q <= exit.q));
    }
    while !copy.page(desk, 1).await.unwrap() {}
    assert!(copy.rows.keys().eq(expected(desk, copy.person).await.keys()));
    copy.rows.contains_key(&key)
}

async fn a_post_follows_its_account_between_personas(mut desk: Desk) {
    let (account, post) = (AccountId::new(fresh()), post());
    let text = |accounts| PersonaText { name: "Client".into(), accounts, ..PersonaText::default() };
    desk.does(&Mutation::AddPersona { persona: persona(GYM), text: text(Vec::new()) }).await;
    desk.does(&Mutation::ConnectAccount { account: bluesky(account) }).await;
    let draft = Draft { targets: vec![Target { account, variant: None }], ..draft("News", None) };
    desk.does(&Mutation::CreatePost { post, draft }).await;
    let (mut ada, mut cara) = (Replica::of(ADA), Replica::of(CARA));
    assert!(has(&mut cara, &desk, Key::Post(post)).await);
    assert!(!cara.rows.contains_key(&Key::Persona(persona(CAFE))));

    for (client, lists, sees) in [(CAFE, true, false), (BAKERY, true, true), (GYM, true, true), (BAKERY, false, false)]
    {
        let before = desk.ledger.owners_stamp(desk.org).await.unwrap().fingerprint;
        let text = text(Vec::from_iter(lists.then_some(account)));
        desk.does(&Mutation::EditPersona { persona: persona(client), text, base: None }).await;
        assert_ne!(desk.ledger.owners_stamp(desk.org).await.unwrap().fingerprint, before);
        let (one, other) =
            tokio::join!(desk.ledger.update_owners(desk.org, noon()), desk.ledger.update_owners(desk.org, noon()));
        assert_eq!((one, other), (Ok(()), Ok(())));
        assert!(has(&mut ada, &desk, Key::Post(post)).await);
        assert_eq!(has(&mut cara, &desk, Key::Post(post)).await, sees);
        assert_eq!(cara.rows.contains_key(&Key::Account(account)), sees);
    }
    for (client, sees) in [(GYM, true), (BAKERY, false)] {
        let personas = Personas::Only([persona(client)].into());
        desk.does(&Mutation::GrantPersonas { person: person(CARA), personas, view_only: BTreeSet::new() }).await;
        assert_eq!(has(&mut cara, &desk, Key::Post(post)).await, sees);
    }
    let lines = desk.audit().await;
    desk.ledger.update_owners(desk.org, noon()).await.unwrap();
    assert_eq!(desk.head().await.seq, lines, "nothing is left to update");
}

#[tokio::test(start_paused = true)]
async fn a_paced_update_rests_after_each_batch() {
    let (mut desk, account) = (crate::desk::memory().await.unwrap(), AccountId::new(fresh()));
    desk.does(&Mutation::ConnectAccount { account: bluesky(account) }).await;
    let draft = Draft { targets: vec![Target { account, variant: None }], ..draft("News", None) };
    for _ in 0..=domain::owners::TOGETHER_MAX {
        desk.does(&Mutation::CreatePost { post: post(), draft: draft.clone() }).await;
    }
    let text = PersonaText { name: "Client".into(), accounts: vec![account], ..PersonaText::default() };
    let before = desk.does(&Mutation::AddPersona { persona: persona(GYM), text }).await;
    let mut updating = Box::pin(desk.ledger.update_owners_paced(desk.org, noon()));
    assert!(tokio::time::timeout(std::time::Duration::from_millis(200), &mut updating).await.is_err());
    assert_eq!(desk.head().await.seq, before + 1);
    updating.await.unwrap();
    assert_eq!(desk.head().await.seq, before + 2);
}
