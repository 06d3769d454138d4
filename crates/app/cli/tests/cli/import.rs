//! `sendoff import` as a script uses it.

use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

/// The exit code, and the JSON on standard output or, after an error, on standard error.
fn sendoff(folder: &Path, arguments: &[&str]) -> (i32, Value) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_sendoff"));
    command.current_dir(folder).arg("--profile").arg(folder.join("profile")).args(arguments);
    command.env("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nonexistent/bus").env_remove("SENDOFF_PASSPHRASE");
    let output = command.stdin(Stdio::null()).output().unwrap();
    let said = if output.status.success() { &output.stdout } else { &output.stderr };
    (output.status.code().unwrap(), serde_json::from_slice(said).unwrap_or_default())
}

#[test]
fn a_file_is_imported_once_its_questions_are_answered() {
    let folder = tempfile::tempdir().unwrap();
    let run = |arguments: &[&str]| sendoff(folder.path(), arguments);
    let account = json!({ "network": "x", "handle": "@bakery", "url": "", "premium": false, "account": null });
    assert_eq!(run(&["call", "add_by_hand", &account.to_string()]).0, 0);
    std::fs::write(folder.path().join("plan.csv"), "Date;Post;Caption\n04/03/2099 09:30;Bread;Rye\nsoon;Bread;Oats\n")
        .unwrap();
    let posts = || run(&["call", "list_posts", r#"{"filter":{},"limit":1}"#]).1["total"].clone();

    let (code, error) = run(&["import", "plan.csv", "--to", "bakery"]);
    let message = error["message"].as_str().unwrap();
    assert!(code == 1 && message.contains("--text-column") && message.contains("--date-order"), "{message}");

    let answered = ["import", "plan.csv", "--to", "X", "--text-column", "caption", "--date-order", "day-first"];
    let (_, preview) = run(&[answered.as_slice(), &["--dry-run"]].concat());
    assert_eq!([&preview["rows"][0]["text"], &preview["rows"][0]["when"]["local"]], ["Rye", "2099-03-04T09:30:00"]);
    assert_eq!(posts(), 0);

    let (code, imported) = run(&answered);
    assert_eq!((code, &imported["posts"], &imported["skipped"][0]["line"]), (0, &json!(1), &json!(3)));
    assert_eq!(posts(), 1);
    assert_eq!(run(&["import", "plan.csv", "--to", "nobody"]).0, 1);
    assert_eq!(run(&["import", "missing.csv"]).0, 2);
}
