use std::sync::atomic::Ordering;

use contract::Code;
use contract::accounts::ListAccounts;
use contract::program::{Misplaced, OpenLink};
use contract::status::GetProgram;
use contract::vault::{CreateVault, Protection, ReplaceVault, UnlockVault};
use domain::Reject;
use domain::account::Health;
use domain::network::Network;
use engine_core::sessions::NoSession;
use engine_fixtures::{DAY_S, Desk, HOUR_S, Laptop, signed_in};
use networks::Credential;

use crate::connect::keep_account;
use crate::watch::look;

/// Lets time pass, and then checks the accounts.
async fn check_after(desk: &Desk, seconds: i64) {
    desk.passes(seconds);
    look(&desk.engine).await.unwrap();
}

#[tokio::test]
async fn who_gives_up_waiting_does_not_cut_a_renewal_off() {
    let desk = Desk::new().await;
    let ada = desk.connect("ada", "old").await;
    let net = &desk.world.net;
    tokio::select! {
        _ = desk.engine.credential_if_soon(&ada) => panic!("nobody has answered yet"),
        () = net.renewing.notified() => {}
    }
    net.answers.notify_one();
    assert_eq!(desk.engine.credential(&ada).await.unwrap().as_bytes(), b"fresh");
    assert_eq!(net.renewals.load(Ordering::Relaxed), 1, "the old one is used up");
}

#[tokio::test]
async fn what_another_process_renewed_is_not_renewed_again() {
    let desk = Desk::new().await;
    let ada = desk.connect("ada", "old").await;
    let other = desk.engine.renewing(ada.id).await.unwrap();
    let fresh = Credential::from_bytes(b"of the other").unwrap();
    let (found, ()) = tokio::join!(desk.engine.credential(&ada), async {
        desk.engine.keep_credential(ada.id, &fresh).await.unwrap();
        drop(other);
    });
    assert_eq!(found.unwrap().as_bytes(), b"of the other");
    assert_eq!(desk.world.net.renewals.load(Ordering::Relaxed), 0);
}

#[tokio::test]
async fn a_browser_that_is_signed_in_as_somebody_else_renews_nothing() {
    let mut desk = Desk::new().await;
    let (ada, ben) = (desk.connect("ada", "of ada").await, desk.connect("ben", "of ben").await);
    let came_back = signed_in("ben", "another of ben");
    let refused = keep_account(&desk.engine, Network::Bluesky, came_back, Some(ada.id)).await.unwrap_err();
    assert_eq!(refused.reject.as_deref(), Some(&Reject::OtherAccount));
    assert_eq!(desk.signed_out.recv().await.unwrap(), b"another of ben", "nobody keeps it");
    for (account, kept) in [(ada, "of ada"), (ben, "of ben")] {
        assert_eq!(desk.engine.credential(&account).await.unwrap().as_bytes(), kept.as_bytes());
    }
}

#[tokio::test]
async fn a_sign_in_that_ends_is_told_of_days_before_and_once() {
    let desk = Desk::new().await;
    let ada = desk.connect("ada", "of ada").await;
    let checks = || desk.world.net.checks.load(Ordering::Relaxed);
    check_after(&desk, HOUR_S).await;
    assert_eq!(checks(), 0, "she has just signed in");
    check_after(&desk, 10 * DAY_S).await;
    assert_eq!((checks(), desk.told().len()), (1, 0));
    for _ in 0..3 {
        check_after(&desk, DAY_S).await;
        assert_eq!(desk.told(), ["Reconnect your Bluesky account"]);
    }
    desk.world.net.ended.store(true, Ordering::Relaxed);
    check_after(&desk, DAY_S).await;
    assert!(matches!(desk.account(ada.id).await.health, Health::ReconnectNeeded { .. }));
    assert_eq!(desk.told().len(), 2);
}

#[tokio::test]
async fn who_did_not_answer_is_asked_until_they_do_and_who_has_no_sign_in_is_named() {
    let desk = Desk::new().await;
    let ada = desk.connect("ada", "of ada").await;
    desk.world.net.silent.store(true, Ordering::Relaxed);
    desk.engine.check_account(&ada).await.unwrap_err();
    assert!(matches!(desk.account(ada.id).await.health, Health::Unreachable { .. }));
    desk.world.net.silent.store(false, Ordering::Relaxed);
    check_after(&desk, 1).await;
    assert_eq!(desk.account(ada.id).await.health, Health::Healthy);
    // as after a removal that was taken back late
    desk.engine.store.delete_credential(ada.id).await.unwrap();
    check_after(&desk, DAY_S).await;
    assert!(matches!(desk.account(ada.id).await.health, Health::ReconnectNeeded { .. }));
}

#[tokio::test]
async fn a_vault_that_nothing_opens_gives_way_to_a_new_one_and_its_accounts_ask_to_be_reconnected() {
    let laptop = Laptop::default();
    let host = laptop.start().await;
    let create = || CreateVault { protection: Protection::Keyring };
    let replace = || ReplaceVault { protection: Protection::Keyring };
    host.open_call(0).run(create()).await.unwrap();
    let id = keep_account(host.teams().own(), Network::Bluesky, signed_in("ada", "of ada"), None).await.unwrap();
    assert_eq!(host.open_call(0).run(replace()).await.unwrap_err().code, Code::VaultExists, "it is open");
    host.shutdown().await;

    // the system was installed anew, and nobody wrote the recovery key down
    *laptop.world.key.lock().unwrap() = None;
    let host = laptop.start().await;
    assert_eq!(host.open_call(0).run(UnlockVault { passphrase: None }).await.unwrap_err().code, Code::WrongKey);
    assert_eq!(host.open_call(0).run(create()).await.unwrap_err().code, Code::VaultExists, "it holds a sign-in");
    host.open_call(0).run(replace()).await.unwrap();
    let account = host.open_call(0).run(ListAccounts {}).await.unwrap().remove(0).account;
    assert!(matches!(account.health, Health::ReconnectNeeded { .. }));
    let own = host.teams().own();
    assert!(matches!(own.credential(&account).await, Err(NoSession::Reconnect)));
    let names = std::fs::read_dir(&own.folder).unwrap().flatten().map(|entry| entry.file_name());
    assert_eq!(names.filter(|name| name.to_string_lossy().starts_with("vault-")).count(), 1, "the old one is kept");

    keep_account(own, Network::Bluesky, signed_in("ada", "anew"), Some(id)).await.unwrap();
    assert_eq!(own.credential(&account).await.unwrap().as_bytes(), b"anew");
    host.shutdown().await;
}

#[tokio::test]
async fn a_profile_in_a_folder_that_is_synced_says_so() {
    let laptop = Laptop::default();
    let host = laptop.start().await;
    let program = host.open_call(0).run(GetProgram {}).await.unwrap();
    assert_eq!(program.misplaced, Some(Misplaced::Synced { by: "Dropbox".to_owned() }));
    host.shutdown().await;
}

#[tokio::test]
async fn a_command_that_panics_is_answered_with_an_error_and_the_next_one_works() {
    let laptop = Laptop::default();
    let host = laptop.start().await;
    // the browser of this machine panics
    let error = host.open_call(0).run(OpenLink { url: "https://example.org/".to_owned() }).await.unwrap_err();
    assert_eq!(error.code, Code::Internal);
    assert!(!format!("{error:?}").contains("nobody opens"), "what a panic says is for the log alone");
    host.open_call(0).run(GetProgram {}).await.unwrap();
    host.shutdown().await;
}
