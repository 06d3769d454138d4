//! A personal profile that a release wrote.

use serde_json::json;

use crate::compare::{differences, differences_by};
use crate::release;

#[test]
fn the_profile_opens_and_gives_the_recorded_replies() {
    for release in release::all() {
        if release.path("profile/encryption.json").exists() {
            release.set_cheap_passphrase("profile", "protect_vault", release.fact("/passphrase"));
        }
        let wrong = differences(&release, "profile", "profile-answers.json");
        assert!(wrong.is_empty(), "since {}:\n{}", release.name, wrong.join("\n"));
    }
}

/// Runs with an empty environment, so this is the test that derives keys at the full cost.
#[test]
fn the_vault_opens_by_passphrase_and_by_recovery_key() {
    for release in release::all() {
        let state = |passphrase| release.call("profile", Some(passphrase), "get_program", &json!({}))["vault"].take();
        assert_eq!(state(release.fact("/passphrase")), "open");
        let protection = json!({ "protection": "passphrase", "passphrase": "another passphrase" });
        let request = json!({ "key": release.fact("/recovery_key"), "protection": protection });
        release.call("profile", None, "recover_vault", &request);
        assert_eq!(state("another passphrase"), "open");
        let file = release.json("profile/vault.json").to_string();
        assert!(file.contains(r#""memory_kib":65536"#) && file.contains(r#""passes":3"#), "{file}");
    }
}

/// Encrypts a profile under a passphrase that is quick to check.
fn encrypt(release: &release::Release, profile: &str, passphrase: &str) {
    release.set_cheap_passphrase(profile, "protect_vault", passphrase);
    assert_eq!(release.call(profile, Some(passphrase), "encrypt_workspace", &json!({}))["state"], "encrypted");
    assert_no_plain_database(release, profile);
}

pub fn assert_no_plain_database(release: &release::Release, profile: &str) {
    let mut grep = std::process::Command::new("grep");
    let found = grep.args(["-rlaE", "SQLite format 3|CREATE TABLE"]).arg(release.path(profile)).output().unwrap();
    assert_eq!(found.status.code(), Some(1), "{found:?}");
}

#[test]
fn the_encrypted_profile_gives_the_recorded_replies() {
    for release in release::unencrypted() {
        let passphrase = release.fact("/passphrase");
        encrypt(&release, "profile", passphrase);
        let mut wrong = differences_by(&release, "profile-answers.json", |one| {
            release.try_call("profile", Some(passphrase), one["command"].as_str().unwrap(), &one["request"])
        });
        // recorded with the vault locked
        wrong.retain(|line| !line.contains("needs_passphrase"));
        assert!(wrong.is_empty(), "since {}:\n{}", release.name, wrong.join("\n"));
    }
}

#[test]
fn an_encrypted_organisation_keeps_its_unsent_changes() {
    for release in release::unencrypted() {
        let passphrase = release.fact("/member/passphrase");
        let waiting = |passphrase| release.call("member", passphrase, "get_team", &json!({}))["waiting"].take();
        let before = waiting(None);
        assert!(!before.as_array().unwrap().is_empty());
        encrypt(&release, "member", passphrase);
        assert_eq!(waiting(Some(passphrase)), before);
    }
}
