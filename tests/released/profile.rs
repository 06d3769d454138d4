//! A personal profile that a release wrote.

use serde_json::json;

use crate::compare::differences;
use crate::release;

#[test]
fn the_profile_opens_and_gives_the_recorded_replies() {
    for release in release::all() {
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
