//! `cargo xtask fixtures`: makes this version's folder, with the programs under test.

mod interface;
mod steps;

use std::fs;
use std::path::Path;

use serde_json::{Value, json};
use testkit::servers::servers;
use testkit::teams::copy_folder;

use crate::release::{self, Release, UNRELEASED, fixtures, output};
use crate::{rest, team};

const FIRST_PORT: usize = 4580;
/// How the names end of what the tests don't need. `backups` has the automatic copies of a database.
const LEFTOVERS: [&str; 6] = [".lock", "-shm", "backups", "logs", "exports", "home"];

#[test]
#[ignore = "run by `cargo xtask fixtures`"]
fn this_versions_fixtures() {
    let version = env!("CARGO_PKG_VERSION");
    let folder = fixtures(version);
    assert!(!folder.exists(), "tests/released/{version} exists. Delete it first, unless {version} is released");
    let (pds, _) = servers().expect("the test servers are installed");
    let mut new = Release::empty(version);
    for program in ["sendoff", "sendoff-server"] {
        assert_eq!(output(new.program(program).arg("--version")).unwrap().trim(), format!("{program} {version}"));
    }
    new.facts = json!({ "port": FIRST_PORT + release::names().len() });

    let script = fs::read_to_string(fixtures("make").join("steps.txt")).unwrap();
    let mut questions = steps::run(&mut new, pds, &script);
    let heads = output(new.program("sendoff-server").arg("--data").arg(new.path("server")).args(["audit", "verify"]));
    fs::write(new.path("heads.jsonl"), heads.unwrap()).unwrap();
    fs::write(new.path("steps.txt"), script).unwrap();
    write(&new.path("facts.json"), &new.facts);

    // reading changes the folders, so it happens on a copy
    let copy = Release::copy_of(version, &new.path(""));
    interface::record(&copy, &new);
    let passphrase = copy.fact("/passphrase");
    let mut answer = |kind: &str, ask: &dyn Fn(&Value) -> Result<Value, String>| {
        let mut answers = questions.remove(kind).unwrap();
        for one in &mut answers {
            let mut reply = ask(one).unwrap_or_else(|error| panic!("{kind}: {one}: {error}"));
            leave_out(&mut reply, &one.as_object_mut().unwrap().remove("without").unwrap());
            one["reply"] = reply;
        }
        write(&new.path(&format!("{kind}-answers.json")), &Value::from(answers));
    };
    copy.set_cheap_passphrase("profile", "protect_vault", passphrase);
    answer("profile", &|one| copy.ask("profile", one));
    let backup = json!({ "folder": copy.path("backup"), "recovery_key": copy.fact("/recovery_key") });
    copy.call("restored", None, "restore_workspace", &backup);
    answer("backup", &|one| copy.ask("restored", one));
    let server = copy.serve(copy.port());
    answer("rest", &rest::client(&copy));
    team::member_sends_the_unsent_change(&copy, copy.port());
    let owner = team::owner_on_a_new_computer(&copy, copy.port());
    output(copy.sendoff("new", Some(owner.fact("passphrase"))).args(["call", "sync_now", "{}"])).unwrap();
    answer("team", &|one| copy.ask("new", one));
    server.end();

    // The owner's computer isn't kept, and neither is what ties a profile to this one.
    for name in ["owner", "owner-replicas", "member-replicas"] {
        let _ = fs::remove_dir_all(new.path(name));
    }
    remove_leftovers(&new.path(""));
    copy_folder(&new.path(""), &folder);
    let unreleased = fixtures(UNRELEASED).join("mutations.jsonl");
    fs::copy(&unreleased, folder.join("mutations.jsonl")).unwrap();
    fs::write(unreleased, "").unwrap();
}

fn write(path: &Path, value: &Value) {
    fs::write(path, format!("{value:#}\n")).unwrap();
}

/// Removes the fields that `names` lists, at any depth.
fn leave_out(value: &mut Value, names: &Value) {
    match value {
        Value::Object(fields) => {
            fields.retain(|name, _| !names.as_array().unwrap().iter().any(|left_out| left_out == name));
            fields.values_mut().for_each(|field| leave_out(field, names));
        }
        Value::Array(items) => items.iter_mut().for_each(|item| leave_out(item, names)),
        _ => {}
    }
}

fn remove_leftovers(folder: &Path) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let is_empty = path.is_file() && fs::metadata(&path).unwrap().len() == 0;
        match (is_empty || LEFTOVERS.iter().any(|end| path.to_string_lossy().ends_with(end)), path.is_dir()) {
            (true, true) => fs::remove_dir_all(path).unwrap(),
            (true, false) => fs::remove_file(path).unwrap(),
            (false, true) => remove_leftovers(&path),
            (false, false) => {}
        }
    }
}
