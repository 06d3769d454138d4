//! Accounts that the operator looks after, beside a server that runs and sends no mail.

use std::process::Command;

use reqwest::Method;
use serde_json::Value;

use crate::both;
use crate::organisations::{ORG, accept, found, invite};
use crate::stage::{Device, Stage, address, until};

/// What the program prints, or why it does nothing.
fn person(stage: &Stage, words: &[&str]) -> Result<Vec<Value>, String> {
    let text = crate::plans::operator(stage, &[&["person"], words].concat())?;
    Ok(text.lines().map(|line| serde_json::from_str(line).unwrap()).collect())
}

both!(the_operator_makes_accounts_and_shuts_people_out, |store| {
    let stage = Stage::with(store, |config| config.mail = None).await;
    let (ada_mail, ben_mail) = (address("ada"), address("ben"));
    let password = |told: &[Value]| told[0]["password"].as_str().unwrap().to_owned();
    let first = password(&person(&stage, &["add", &ada_mail, "--name", "Ada"]).unwrap());
    let ada = Device::new("Laptop").sign_in(&stage, &ada_mail, &first).await;
    let twice = person(&stage, &["add", &ada_mail.to_uppercase(), "--name", "Eve"]).unwrap_err();
    assert!(twice.contains("already has an account"), "{twice}");
    let first = password(&person(&stage, &["add", &ben_mail, "--name", "Ben"]).unwrap());
    let ben = Device::new("Laptop").sign_in(&stage, &ben_mail, &first).await;

    // whoever invites hands the link over
    found(&stage, &ada).await;
    let (_, invited) = invite(&stage, &ada, &ben_mail, "creator").await;
    let (_, code) = invited["link"].as_str().unwrap().rsplit_once("/join#code=").unwrap();
    assert_eq!(accept(&stage, &ben, code).await.0, 200);

    let shut = person(&stage, &["disable", &ben_mail]).unwrap();
    assert!(shut[0]["disabled_since"].is_string() && shut[0]["id"] == ben.person.as_str(), "{shut:?}");
    assert_eq!(stage.me(&ben.access).await.0, 401);
    assert_eq!(ben.renew_with(&stage, &ben.refresh).await.0, 400);
    let mut browser = stage.browser();
    let begun = Device::new("Laptop").begin(&stage, &mut browser).await;
    assert!(browser.sign_in(&begun.flow, &ben_mail, &first).await.says("is incorrect"));
    let back = person(&stage, &["enable", &ben.person]).unwrap();
    assert!(back[0]["disabled_since"].is_null(), "{back:?}");
    assert_eq!(stage.me(&ben.access).await.0, 401, "what ended stays over");
    let ben = Device::new("Laptop").sign_in(&stage, &ben_mail, &first).await;

    // the page where somebody forgot theirs sends them to the operator
    let second = password(&person(&stage, &["password", &ben_mail]).unwrap());
    assert_eq!(stage.me(&ben.access).await.0, 401);
    assert!(browser.sign_in(&begun.flow, &ben_mail, &first).await.says("is incorrect"));
    Device::new("Laptop").sign_in(&stage, &ben_mail, &second).await;

    let all = person(&stage, &["list"]).unwrap();
    let names: Vec<&str> = all.iter().map(|one| one["name"].as_str().unwrap()).collect();
    assert!(names == ["Ada", "Ben"] && all.iter().all(|one| one["password"].is_null()), "{all:?}");
    let nobody = person(&stage, &["disable", "nobody@example.com"]).unwrap_err();
    assert!(nobody.contains("there is no account"), "{nobody}");

    let audit = format!("/v1/orgs/{ORG}/audit?person={}", ben.person);
    until("their organisation knows", async || {
        let (_, page) = stage.call(Method::GET, &audit, Some(&ada.access), None).await;
        let told: Vec<&str> = page["lines"].as_array()?.iter().filter_map(|line| line["what"].as_str()).collect();
        ["disabled", "enabled", "password_changed"].iter().all(|what| told.contains(what)).then_some(())
    })
    .await;
});

#[test]
fn the_first_account_can_be_added_before_the_first_start() {
    let folder = tempfile::tempdir().unwrap();
    let data = folder.path().join("data");
    let person = |words: &[&str]| {
        Command::new(env!("CARGO_BIN_EXE_sendoff-server"))
            .arg("--data")
            .arg(&data)
            .arg("person")
            .args(words)
            .output()
            .unwrap()
    };
    assert!(!person(&["list"]).status.success() && !data.exists(), "only `add` sets a folder up");
    let added = person(&["add", "ada@example.com", "--name", "Ada"]);
    assert!(added.status.success(), "{}", String::from_utf8_lossy(&added.stderr));
    assert!(String::from_utf8_lossy(&added.stderr).contains("Setting up a new data folder"));
    let added: Value = serde_json::from_slice(&added.stdout).unwrap();
    let listed: Value = serde_json::from_slice(&person(&["list"]).stdout).unwrap();
    assert!(added["password"].is_string() && listed["id"] == added["id"], "{listed}");
}

/// Only there does a variable move the default folder.
#[cfg(target_os = "linux")]
#[test]
fn adding_an_account_without_naming_the_data_folder_sets_none_up() {
    let home = tempfile::tempdir().unwrap();
    let mut program = Command::new(env!("CARGO_BIN_EXE_sendoff-server"));
    program.env("XDG_DATA_HOME", home.path()).env_remove("SENDOFF_DATA");
    let refused = program.args(["person", "add", "ada@example.com", "--name", "Ada"]).output().unwrap();
    assert!(!refused.status.success() && refused.stdout.is_empty());
    assert!(String::from_utf8_lossy(&refused.stderr).contains("--data"));
    assert_eq!(home.path().read_dir().unwrap().count(), 0);
}
