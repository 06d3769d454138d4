//! The program as it is started: its arguments, its streams and its exit codes.

use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Command, Output, Stdio};

use serde_json::{Value, json};

const PASSPHRASE: &str = "correct horse battery";

/// `sendoff` on a profile, on a machine without a keyring.
fn sendoff(profile: &Path) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_sendoff"));
    command.arg("--profile").arg(profile);
    command.env("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nonexistent/bus");
    command.env("DBUS_SYSTEM_BUS_ADDRESS", "unix:path=/nonexistent/bus");
    for name in ["SENDOFF_PASSPHRASE", "SENDOFF_LOG", "DISPLAY"] {
        command.env_remove(name);
    }
    command
}

fn run(command: &mut Command) -> Output {
    command.stdin(Stdio::null()).output().unwrap()
}

fn code(output: &Output) -> i32 {
    output.status.code().unwrap()
}

fn reply(output: &Output) -> Value {
    assert_eq!(code(output), 0, "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

fn refusal(output: &Output, exit: i32) -> Value {
    assert_eq!(code(output), exit, "{}", String::from_utf8_lossy(&output.stderr));
    assert!(output.stdout.is_empty());
    serde_json::from_slice(&output.stderr).unwrap()
}

#[test]
fn a_command_prints_its_reply_as_one_line_of_json() {
    let folder = tempfile::tempdir().unwrap();
    let output = run(sendoff(folder.path()).args(["call", "get_program", "{}"]));
    assert_eq!(output.stdout.iter().filter(|byte| **byte == b'\n').count(), 1);
    let program = reply(&output);
    assert_eq!(program["vault"], "missing");
    assert_eq!(program["publishing"]["state"], "not_running");
    assert_eq!(program["profile"], folder.path().to_str().unwrap());
    assert_eq!(program["version"], env!("CARGO_PKG_VERSION"));
    // no request is an empty one
    assert_eq!(reply(&run(sendoff(folder.path()).args(["call", "get_program"])))["vault"], "missing");
}

#[test]
fn what_one_call_writes_the_next_one_reads() {
    let folder = tempfile::tempdir().unwrap();
    let mut named = sendoff(folder.path())
        .args(["call", "name_person", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    named.stdin.take().unwrap().write_all(json!({ "name": "Ada Løvelace" }).to_string().as_bytes()).unwrap();
    assert!(named.wait().unwrap().success());
    assert_eq!(reply(&run(sendoff(folder.path()).args(["call", "get_program"])))["person"], "Ada Løvelace");
}

#[test]
fn standard_input_may_be_a_file_as_windows_saves_it() {
    let folder = tempfile::tempdir().unwrap();
    let (profile, file) = (folder.path().join("profile"), folder.path().join("input"));
    let with_input = |arguments: [&str; 3], bytes: Vec<u8>| {
        std::fs::write(&file, bytes).unwrap();
        sendoff(&profile).args(arguments).stdin(std::fs::File::open(&file).unwrap()).output().unwrap()
    };
    let utf_8: fn(&str) -> Vec<u8> = |text| text.into();
    let utf_16: fn(&str) -> Vec<u8> = |text| text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for encode in [utf_8, utf_16] {
        let created = reply(&with_input(["post", "-", "--draft"], encode("\u{feff}Café 🥖\r\nOpen today\r\n")));
        let request = format!("\u{feff}{}\r\n", json!({ "post": created["post"] }));
        let saved = reply(&with_input(["call", "get_post", "-"], encode(&request)));
        assert_eq!(saved["post"]["draft"]["base"]["parts"][0]["text"], "Café 🥖\nOpen today");
    }
    for (bytes, cause) in [(b"Caf\xe9".to_vec(), "UTF-8"), (utf_16("Rye"), "UTF-8"), (vec![b'a'; 1_048_577], "1 MB")] {
        let refused = with_input(["post", "-", "--draft"], bytes);
        assert_eq!(code(&refused), 2);
        assert!(String::from_utf8_lossy(&refused.stderr).contains(cause), "{refused:?}");
    }
}

#[test]
fn an_error_of_a_command_is_json_on_the_other_stream() {
    let folder = tempfile::tempdir().unwrap();
    let nobody = json!({ "post": "01936f00-0000-7000-8000-000000000000" }).to_string();
    let error = refusal(&run(sendoff(folder.path()).args(["call", "get_post", &nobody])), 1);
    assert_eq!(error["code"], "not_found");
    assert!(error["message"].as_str().unwrap().ends_with('.'));
    let error = refusal(&run(sendoff(folder.path()).args(["call", "get_post", r#"{"post": 7}"#])), 1);
    assert_eq!(error["code"], "bad_request");
}

#[test]
fn a_call_that_cannot_be_meant_is_a_usage_error_and_touches_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let profile = folder.path().join("never");
    for arguments in [
        &["call", "drop_everything", "{}"][..],
        &["call", "get_program", "{"],
        &["call"],
        &["publish"],
        &["call", "get_program", "{}", "{}"],
        &["serve", "--fast"],
        &[],
    ] {
        let output = run(sendoff(&profile).args(arguments));
        assert_eq!(code(&output), 2, "{arguments:?}");
        assert!(!output.stderr.is_empty() && output.stdout.is_empty(), "{arguments:?}");
    }
    assert!(!profile.exists());
    let secret = run(sendoff(&profile).args(["call", "unlock_vault", r#"{"passphrase": "hunter2""#]));
    assert!(!String::from_utf8_lossy(&secret.stderr).contains("hunter2"));
}

#[test]
fn a_profile_that_does_not_open_is_told_from_a_command_that_fails() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("file");
    std::fs::write(&file, "not a folder").unwrap();
    for arguments in [&["call", "get_program"][..], &["serve"]] {
        let output = run(sendoff(&file).args(arguments));
        assert_eq!(code(&output), 3);
        let line = String::from_utf8(output.stderr).unwrap();
        let error: Value = serde_json::from_str(line.lines().last().unwrap()).unwrap();
        assert_eq!(error["code"], "storage");
    }

    let profile = folder.path().join("profile");
    reply(&run(sendoff(&profile).args(["call", "get_program"])));
    let database = std::fs::read_dir(&profile)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .find(|path| path.extension().is_some_and(|extension| extension == "db"))
        .unwrap();
    std::fs::write(&database, vec![b'x'; 8192]).unwrap();
    let error = refusal(&run(sendoff(&profile).args(["call", "get_program"])), 3);
    assert_eq!(error["code"], "corrupt");
    assert_eq!(std::fs::read(&database).unwrap(), vec![b'x'; 8192], "a damaged database was written to");
}

/// SQLCipher's cleanup can crash a process whose command succeeded (ADR 146).
#[cfg(all(target_os = "linux", target_env = "gnu"))]
#[test]
fn no_library_is_cleaned_up_at_exit() {
    let folder = tempfile::tempdir().unwrap();
    let cleans_up = |arguments: &[&str]| {
        let output = run(sendoff(folder.path()).env("LD_DEBUG", "files").args(arguments));
        assert_eq!(code(&output), 0);
        String::from_utf8_lossy(&output.stderr).contains("calling fini")
    };
    assert!(cleans_up(&["--version"]), "the loader doesn't report an ordinary exit");
    assert!(!cleans_up(&["call", "get_program"]));
}

#[test]
fn the_table_is_listed_without_a_profile() {
    let folder = tempfile::tempdir().unwrap();
    let profile = folder.path().join("never");
    let table = reply(&run(sendoff(&profile).arg("commands")));
    let names: Vec<&str> = table.as_array().unwrap().iter().map(|row| row["name"].as_str().unwrap()).collect();
    assert_eq!(names, contract::TABLE.iter().map(|row| row.name).collect::<Vec<_>>());
    assert!(!profile.exists());
}

#[test]
fn the_passphrase_comes_from_the_environment() {
    let folder = tempfile::tempdir().unwrap();
    let create = json!({ "protection": { "protection": "passphrase", "passphrase": PASSPHRASE } }).to_string();
    let key = reply(&run(sendoff(folder.path()).args(["call", "create_vault", &create])));
    // a script that sets a server up runs twice
    let again = refusal(&run(sendoff(folder.path()).args(["call", "create_vault", &create])), 1);
    assert_eq!(again["code"], "vault_exists");
    let confirm = json!({ "key": key["key"] }).to_string();
    reply(&run(sendoff(folder.path()).args(["call", "confirm_recovery_key", &confirm])));

    let vault = |passphrase: Option<&str>| {
        let mut command = sendoff(folder.path());
        if let Some(passphrase) = passphrase {
            command.env("SENDOFF_PASSPHRASE", passphrase);
        }
        run(command.args(["call", "get_program"]))
    };
    assert_eq!(reply(&vault(None))["vault"], "needs_passphrase");
    assert_eq!(reply(&vault(Some(PASSPHRASE)))["vault"], "open");
    assert_eq!(refusal(&vault(Some("another horse")), 1)["code"], "wrong_key");
    // asked for where nobody can type
    let asked = run(sendoff(folder.path()).args(["--ask-passphrase", "call", "get_program"]));
    assert_eq!(refusal(&asked, 1)["code"], "bad_request");
}

#[test]
fn serving_says_what_happens_and_ends_when_asked() {
    let folder = tempfile::tempdir().unwrap();
    let mut serving = sendoff(folder.path()).arg("serve").stdin(Stdio::null()).stdout(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(serving.stdout.take().unwrap())
        .lines()
        .map(|line| -> Value { serde_json::from_str(&line.unwrap()).unwrap() });
    let first = lines.next().unwrap();
    assert_eq!(first["event"], "serving");
    assert_eq!(first["publishing"]["state"], "running");
    assert_eq!(first["profile"], folder.path().to_str().unwrap());
    // another process may work on the profile meanwhile
    assert_eq!(reply(&run(sendoff(folder.path()).args(["call", "get_program"])))["vault"], "missing");
    assert_eq!(reply(&run(sendoff(folder.path()).args(["call", "get_program"])))["publishing"]["state"], "elsewhere");
    // and a second one stands by
    let mut second = sendoff(folder.path()).arg("serve").stdin(Stdio::null()).stdout(Stdio::piped()).spawn().unwrap();
    let mut said = BufReader::new(second.stdout.take().unwrap()).lines().map(Result::unwrap);
    assert!(said.any(|line| line.contains(r#""event":"serving""#) && line.contains("elsewhere")));

    for child in [&mut second, &mut serving] {
        // Windows has no signal that asks one process to stop
        if cfg!(windows) {
            child.kill().unwrap();
            continue;
        }
        let asked = Command::new("kill").args(["-TERM", &child.id().to_string()]).status().unwrap();
        assert!(asked.success());
        assert_eq!(child.wait().unwrap().code(), Some(0));
    }
}

#[test]
fn a_sample_is_made_in_an_empty_profile_only() {
    let folder = tempfile::tempdir().unwrap();
    let made = reply(&run(sendoff(folder.path()).args(["demo", "--posts", "40"])));
    assert_eq!(made["posts"], 40);
    assert_eq!(reply(&run(sendoff(folder.path()).args(["call", "get_program"])))["sample"], true);
    let again = refusal(&run(sendoff(folder.path()).args(["demo", "--posts", "40"])), 1);
    assert_eq!(again["code"], "bad_request");
}

#[test]
fn a_post_of_the_sample_business_is_approved_by_a_call() {
    let folder = tempfile::tempdir().unwrap();
    reply(&run(sendoff(folder.path()).args(["demo", "--business"])));
    let waiting = || reply(&run(sendoff(folder.path()).args(["call", "get_to_approve"])));
    let before = waiting();
    let post = json!({ "post": before["first"][0]["post"], "read": before["first"][0]["version"] });
    let request = json!({ "posts": [post], "verdict": "approve", "note": "" }).to_string();
    reply(&run(sendoff(folder.path()).args(["call", "review_posts", &request])));
    assert_eq!((&before["count"], &waiting()["count"]), (&json!(4), &json!(3)));
}

#[test]
fn the_help_names_the_exit_codes_and_variables() {
    let output = run(Command::new(env!("CARGO_BIN_EXE_sendoff")).arg("--help"));
    let text = String::from_utf8(output.stdout).unwrap();
    for part in ["Exit codes", "SENDOFF_PASSPHRASE", "SENDOFF_BROWSER", "SENDOFF_LOG"] {
        assert!(text.contains(part), "{part}");
    }
}

fn call(profile: &Path, command: &str, request: &Value) -> Output {
    run(sendoff(profile).args(["call", command, &request.to_string()]))
}

#[test]
fn settings_that_a_request_leaves_out_stay() {
    let folder = tempfile::tempdir().unwrap();
    let change = |request: Value| call(folder.path(), "change_settings", &request);
    let first = json!({ "private_servers": ["192.168.1.20/32:443"], "zone": "Asia/Tokyo", "calendar_filter": { "labels": ["rye"] } });
    let mut expected = reply(&change(json!({ "settings": first })));
    assert_eq!(expected["private_servers"], first["private_servers"]);
    expected["theme"] = json!("dark");
    expected["calendar_filter"]["statuses"] = json!(["draft"]);
    let second = json!({ "theme": "dark", "calendar_filter": { "statuses": ["draft"] } });
    assert_eq!(reply(&change(json!({ "settings": second }))), expected);
    assert_eq!(refusal(&change(json!({ "settings": [] })), 1)["path"], "settings");
    assert_eq!(reply(&call(folder.path(), "get_program", &json!({})))["settings"], expected);

    // the window sends a whole `Settings` value, in which a cleared list of labels is not written at all
    let whole = contract::program::ChangeSettings { settings: contract::program::Settings::default() };
    assert_eq!(reply(&change(json!(whole))), json!(whole.settings));
}

#[test]
fn an_error_names_the_path_of_the_wrong_field() {
    let folder = tempfile::tempdir().unwrap();
    let draft = |part: Value| {
        let base = json!({ "parts": [part], "content_warning": "", "visibility": "public" });
        json!({ "draft": { "title": "", "base": base, "targets": [] } })
    };
    for (command, request, path) in [
        ("create_post", draft(json!({ "text": 7, "images": [] })), "draft.base.parts[0].text"),
        ("create_post", draft(json!({ "text": "Rye" })), "draft.base.parts[0].images"),
        ("create_post", draft(json!({ "text": "Rye", "images": [], "alt": "" })), "draft.base.parts[0].alt"),
        ("create_post", json!({}), "draft"),
        ("start_connect", json!({ "network": "myspace" }), "network"),
    ] {
        let error = refusal(&call(folder.path(), command, &request), 1);
        assert_eq!((error["code"].as_str(), error["path"].as_str()), (Some("bad_request"), Some(path)));
        assert!(error["message"].as_str().unwrap().contains(path), "{error}");
    }
}

#[test]
fn processes_that_start_at_once_share_one_profile_one_person_and_one_vault() {
    let folder = tempfile::tempdir().unwrap();
    let profile = folder.path().join("new");
    let at_once = |command: &str, requests: Vec<Value>| -> Vec<Output> {
        let profile = &profile;
        std::thread::scope(|scope| {
            let calls: Vec<_> =
                requests.iter().map(|request| scope.spawn(move || call(profile, command, request))).collect();
            calls.into_iter().map(|call| call.join().unwrap()).collect()
        })
    };
    let draft = json!({ "draft": domain::post::Draft::default() });
    let author = |created: &Output| {
        let post = json!({ "post": reply(created)["post"] });
        reply(&call(&profile, "get_post", &post))["post"]["author"].to_string()
    };
    let authors: std::collections::BTreeSet<String> =
        at_once("create_post", vec![draft; 6]).iter().map(author).collect();
    assert_eq!(authors.len(), 1);

    let changes = [json!({ "theme": "dark" }), json!({ "zone": "Asia/Tokyo" }), json!({ "grace_s": 7 })];
    at_once("change_settings", changes.map(|settings| json!({ "settings": settings })).to_vec());
    let settings = reply(&call(&profile, "get_program", &json!({})))["settings"].take();
    assert_eq!(json!([settings["theme"], settings["zone"], settings["grace_s"]]), json!(["dark", "Asia/Tokyo", 7]));

    let create = json!({ "protection": { "protection": "passphrase", "passphrase": PASSPHRASE } });
    let mut codes: Vec<i32> = at_once("create_vault", vec![create; 2]).iter().map(code).collect();
    codes.sort_unstable();
    assert_eq!(codes, [0, 1], "only one recovery key may be handed out");
}

#[test]
fn licences_prints_the_installed_notices_or_at_least_our_licence() {
    let interface = tempfile::tempdir().unwrap();
    let printed = |task| {
        let output =
            run(Command::new(env!("CARGO_BIN_EXE_sendoff")).arg(task).env("SENDOFF_INTERFACE", interface.path()));
        String::from_utf8(output.stdout).unwrap()
    };
    assert!(printed("licences").contains("GNU AFFERO GENERAL PUBLIC LICENSE"));
    std::fs::write(interface.path().join("index.html"), "").unwrap();
    std::fs::write(interface.path().join("NOTICES.txt"), "Thanks to Ada.").unwrap();
    assert_eq!(printed("licenses").trim(), "Thanks to Ada.");
}

#[test]
fn completions_know_the_tasks_and_the_commands() {
    for shell in ["bash", "zsh", "fish"] {
        let output = run(Command::new(env!("CARGO_BIN_EXE_sendoff")).args(["completions", shell]));
        let script = String::from_utf8(output.stdout).unwrap();
        assert!(script.contains("describe") && script.contains("ask-passphrase"), "{shell}");
        // fish's generator leaves the values of positional arguments out
        assert!(shell == "fish" || script.contains("get_today"), "{shell}");
    }
}
