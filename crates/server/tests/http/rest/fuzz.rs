//! schemathesis against the routes outside `/v1`, with ids that exist so that it gets past the look-ups.

use std::process::Command;

use serde_json::json;

use super::bakery;
use crate::schemathesis::{CHECKS, program};
use crate::stage::{Stage, Store, has_postgres};
use suite::size;

async fn fuzz(store: Store) {
    let Some(schemathesis) = program() else { return };
    // no generated address is contacted: the server refuses every URL without a lookup, and sends email only to the test's mailbox
    let stage = Stage::new(store).await;
    assert!(stage.app.config.outbound.only_allowed && stage.app.config.outbound.allow.is_empty());
    assert!(stage.app.config.sso_allow.is_empty());
    let Some((ada, org)) = bakery(&stage).await else { return };
    let identity = ada.manual_identity("Bakery").await;
    let post = ada.send("POST /content", json!({ "text": "Rye", "platform_identity_ids": [identity] })).await.id();
    let mut settings = format!("[parameters]\n\"header.If-Match\" = \"*\"\n\"query.organization_id\" = \"{org}\"\n");
    for (prefix, id) in [("organizations", &org), ("content", &post), ("platform-identities", &identity)] {
        settings += &format!(
            "[[operations]]\ninclude-path-regex = \"^/{prefix}/\"\nparameters = {{ \"path.id\" = \"{id}\" }}\n"
        );
    }
    let folder = tempfile::TempDir::new().unwrap();
    std::fs::write(folder.path().join("schemathesis.toml"), settings).unwrap();
    let mut command = Command::new(schemathesis);
    command
        .args(["run", &format!("{}/openapi.json", stage.origin), "--checks", CHECKS, "--no-color"])
        .args(["--seed", "1", "--generation-database", "none", "--request-timeout", "20"])
        .args(["-H", &format!("Authorization: Bearer {}", ada.token)])
        .args([
            "--include-path-regex",
            "^/(auth/[^l]|auth/login|content|media|organizations|platform-identities|invitations)",
        ])
        // these would remove what the other requests are about
        .args(["--exclude-name-regex", "^(DELETE /[a-z-]+/\\{id\\}|POST /organizations)$"])
        .args(size(
            ["--phases", "examples,fuzzing", "--max-examples", "2"],
            ["--phases", "examples,coverage,fuzzing", "--max-examples", "25"],
        ))
        .current_dir(folder.path());
    let output = tokio::task::spawn_blocking(move || command.output().unwrap()).await.unwrap();
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{text}\n{}", String::from_utf8_lossy(&output.stderr));
    let summary = text.lines().find(|line| line.contains(" generated, ")).unwrap().trim();
    println!("{summary}");
    assert!(summary.split(' ').next().unwrap().parse::<u32>().unwrap() > 60, "{text}");
    assert!(!text.contains("- GET /content/{id}\n"), "it never found the post: {text}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_request_gets_a_server_error_or_an_undocumented_reply() {
    fuzz(Store::Sqlite).await;
    if size(false, true) && has_postgres() {
        fuzz(Store::Postgres).await;
    }
}
