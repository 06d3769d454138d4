//! A missing or wrong key is never taken for damage, and changes nothing.

use std::fs;
use std::sync::Arc;

use engine::ports::KeyringError;
use serde_json::json;
use testkit::HandClock;
use testkit::inside::{Ground, Inside};

use super::{MARK, laptop, search, state};
use crate::ada::{self, ask};

#[test]
fn the_command_line_says_that_it_is_locked_and_the_recovery_key_opens_it() {
    let mut laptop = laptop();
    ada::write(&laptop, &ada::content(&[MARK]), &[]);
    ask(&laptop, "encrypt_workspace", json!({}));
    let key = ask(&laptop, "renew_recovery_key", json!({}))["key"].take();
    let database = laptop.profile().join("sendoff.db");
    let before = fs::read(&database).unwrap();

    laptop.unset("SENDOFF_PASSPHRASE");
    let protection = json!({ "protection": "passphrase", "passphrase": "a new passphrase" });
    for command in ["replace_vault", "create_vault"] {
        let refused = laptop.call(command, json!({ "protection": protection })).unwrap_err();
        assert_eq!((refused.code.as_str(), refused.exit), ("vault_locked", 3));
        assert!(refused.message.contains("posts cannot go out"), "{refused:?}");
    }
    for task in ["serve", "demo"] {
        assert!(String::from_utf8_lossy(&laptop.run(&[task]).stderr).contains("needs_passphrase"), "{task}");
    }
    laptop.set("SENDOFF_PASSPHRASE", "a new passphrase");
    assert_eq!(laptop.call("get_today", json!({})).unwrap_err().code, "wrong_key");
    assert!(fs::read(&database).unwrap() == before);

    // the vault's second file stands in for the first
    fs::write(laptop.profile().join("vault.json"), "{").unwrap();
    fs::remove_file(laptop.profile().join("encryption.json")).unwrap();
    ask(&laptop, "recover_vault", json!({ "key": key, "protection": protection }));
    assert_eq!((search(&laptop), state(&laptop)), (1, json!("encrypted")));
}

#[test]
fn the_vault_of_another_workspace_is_named_as_the_cause() {
    let (laptop, other) = (laptop(), laptop());
    ask(&laptop, "encrypt_workspace", json!({}));
    fs::copy(other.profile().join("vault.json"), laptop.profile().join("vault.json")).unwrap();
    let refused = laptop.call("get_today", json!({})).unwrap_err();
    assert!(refused.code == "wrong_key" && refused.message.contains("another workspace"), "{refused:?}");
}

#[test]
fn each_state_of_the_keyring_is_reported() {
    let (folder, ground, clock) = (tempfile::tempdir().unwrap(), Ground::default(), Arc::new(HandClock::real()));
    let start = || Inside::start(folder.path(), &ground, &clock);
    let laptop = start().unwrap();
    ask(&laptop, "create_vault", json!({ "protection": { "protection": "keyring" } }));
    ask(&laptop, "encrypt_workspace", json!({}));
    laptop.end();
    for (error, expected) in [
        (KeyringError::Locked, "keyring_locked"),
        (KeyringError::NoBackend, "keyring_unavailable"),
        (KeyringError::Denied, "keyring_denied"),
    ] {
        ground.keyring.be(Some(error));
        assert_eq!(start().unwrap_err().answer["locked"], expected);
    }
    ground.keyring.be(None);
    start().unwrap().end();
    ground.keyring.forget();
    assert_eq!(start().unwrap_err().answer["locked"], "keyring_entry_missing");
}

#[test]
fn a_workspace_stays_plain_if_it_has_posts_or_its_key_would_be_lost() {
    let (_folder, ground, _, laptop) = ada::start();
    ada::write(&laptop, &ada::content(&["From a script"]), &[]);
    ask(&laptop, "finish_welcome", json!({ "encrypt": true }));
    assert_eq!(laptop.call("encrypt_workspace", json!({})).unwrap_err().code, "vault_missing");
    ask(&laptop, "create_vault", json!({ "protection": { "protection": "keyring" } }));
    ground.keyring.forget();
    assert_eq!(laptop.call("encrypt_workspace", json!({})).unwrap_err().code, "wrong_key");
    assert_eq!(state(&laptop), "plain");
}
