//! A profile that a release encrypted, with its backup and its plug-ins.

use std::fs;
use std::net::TcpListener;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;
use sha2::{Digest as _, Sha256};
use testkit::scripted::{Response, answer_once};
use testkit::until;

use crate::compare::{differences, lost};
use crate::release::{self, PORT_PATIENCE, Release};

/// A file's id is the hash of its plain bytes.
fn assert_media_decrypts(release: &Release, profile: &str, passphrase: &str) {
    let call = |command, request| release.call(profile, Some(passphrase), command, &request);
    for (kind, media) in release.facts["media"].as_object().unwrap() {
        let bytes = if kind == "image" {
            let image = call("get_image", json!({ "media": media, "size": "full" }));
            STANDARD.decode(image["data"].as_str().unwrap()).unwrap()
        } else {
            fs::read(call("export_attachment", json!({ "media": media }))["path"].as_str().unwrap()).unwrap()
        };
        assert_eq!(hex::encode(Sha256::digest(bytes)), *media, "{}: {kind}", release.name);
    }
}

#[test]
fn the_recovery_key_opens_the_files_and_the_profile_stays_encrypted() {
    for release in release::encrypted() {
        let protection = json!({ "protection": "passphrase", "passphrase": "another passphrase" });
        let request = json!({ "key": release.fact("/recovery_key"), "protection": protection });
        release.call("profile", None, "recover_vault", &request);
        assert_media_decrypts(&release, "profile", "another passphrase");
        crate::profile::assert_no_plain_database(&release, "profile");
        let refused = release.try_call("profile", None, "count_posts", &json!({})).unwrap_err();
        assert!(refused.contains("\"vault_locked\""), "{refused}");
    }
}

#[test]
fn the_backup_restores_on_a_new_computer() {
    for release in release::encrypted() {
        let backup = json!({ "folder": release.path("backup"), "recovery_key": release.fact("/recovery_key") });
        let snapshots = release.call("restored", None, "list_backups", &backup);
        let mut wrong = lost(&release.facts["snapshots"], &snapshots, "snapshots");
        release.call("restored", None, "restore_workspace", &backup);
        wrong.extend(differences(&release, "restored", "backup-answers.json"));
        assert!(wrong.is_empty(), "since {}:\n{}", release.name, wrong.join("\n"));
        assert_media_decrypts(&release, "restored", release.fact("/passphrase"));
    }
}

#[test]
fn the_installed_plugin_runs_with_its_stored_key() {
    for release in release::encrypted() {
        let call = |command, request| release.call("profile", Some(release.fact("/passphrase")), command, &request);
        let (port, short) = (release.port(), "https://s.example.org/a");
        let socket = until("the fixtures' port is free", PORT_PATIENCE, || TcpListener::bind(("127.0.0.1", port)).ok());
        let shlink = std::thread::spawn(move || answer_once(&socket, Response::new(200, json!({ "shortUrl": short }))));
        call("change_settings", json!({ "settings": { "private_servers": [format!("127.0.0.1/32:{port}")] } }));
        assert_eq!(call("shorten_link", json!({ "url": "https://example.org/long" }))["short_url"], short);
        assert_eq!(shlink.join().unwrap().unwrap().header("x-api-key"), release.fact("/plugin_key"));
    }
}
