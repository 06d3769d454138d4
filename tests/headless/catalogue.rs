//! Installing plug-ins: from catalogues and files, alone and in an organisation.

use std::fs;

use plugin_host::catalogue::{Index, public_key};
use serde_json::{Value, json};
use testkit::catalogue::{Catalogue, built_in_files, from_file, oven, oven_manifest};
use testkit::machine::Machine;
use testkit::{Device, TeamServer, until, wat_plugins};

use crate::ada::{self, Program, ask};
use crate::teams::{PATIENCE, bakery};

/// No test plug-in here makes a request.
const MORE: &str = "hosts = ['flour.example']";

fn by_id() -> Value {
    json!({ "plugin": "oven" })
}

fn listed(program: &impl Program) -> Value {
    let list = ask(program, "list_plugins", json!({}));
    list["plugins"].as_array().unwrap().iter().find(|plugin| plugin["id"] == "oven").cloned().unwrap_or_default()
}

fn problem(program: &impl Program, command: &str, request: Value) -> Value {
    program.call(command, request).unwrap_err().answer["plugin"].take()
}

fn accepting(mut request: Value) -> Value {
    request["accept"] = json!(true);
    request
}

/// Runs the plug-in as a new trend source, and returns the trends and the sources' errors.
fn trends(program: &impl Program) -> String {
    let source = ask(program, "save_trend_source", json!({ "text": { "kind": "plugin", "plugin": "oven" } }));
    ask(program, "check_trends", json!({}));
    let found = ask(program, "list_trends", json!({})).to_string();
    ask(program, "delete_trend_source", json!({ "source": source["source"] }));
    found
}

fn with_catalogue() -> Option<(Device, Catalogue)> {
    let (ada, catalogue) = (Device::new(), Catalogue::start()?);
    catalogue.add(&oven("1.9.0", ""));
    let mut settings = ask(&ada, "get_program", json!({}))["settings"].take();
    settings["private_servers"] = json!([catalogue.exception()]);
    ask(&ada, "change_settings", json!({ "settings": settings }));
    ask(&ada, "add_catalogue", catalogue.to_add());
    Some((ada, catalogue))
}

#[test]
fn the_built_in_catalogue_works_offline() {
    let Some(_) = built_in_files("ghost") else { return };
    let ada = Device::new();
    let installed = ask(&ada, "install_plugin", json!({ "plugin": "ghost" }));
    assert_eq!((&installed["source"], &installed["warnings"]), (&json!("built_in"), &json!([])));
    let list = ask(&ada, "list_plugins", json!({}));
    let plugins = list["plugins"].as_array().unwrap();
    assert!(plugins.len() >= 9 && plugins.iter().all(|it| it["installed"] == (it["id"] == "ghost")), "{list}");
}

#[test]
fn nothing_is_fetched_unasked_and_an_update_that_wants_more_asks_again() {
    let Some((ada, catalogue)) = with_catalogue() else { return };
    assert_eq!((listed(&ada)["installed"].take(), catalogue.requests()), (json!(false), 2));
    ask(&ada, "install_plugin", by_id());
    catalogue.add(&oven("1.10.0", ""));
    assert_eq!((listed(&ada)["update"].take(), catalogue.requests()), (Value::Null, 3));
    ask(&ada, "refresh_catalogues", json!({}));
    assert_eq!(listed(&ada)["update"], "1.10.0");
    assert_eq!(ask(&ada, "install_plugin", by_id())["previous"], "1.9.0");

    catalogue.add(&oven("2.0.0", MORE));
    ask(&ada, "refresh_catalogues", json!({}));
    assert_eq!(problem(&ada, "install_plugin", by_id()), "needs_consent");
    let preview = ask(&ada, "install_plugin", json!({ "plugin": "oven", "dry_run": true }));
    assert_eq!(preview["new_permissions"], json!(["It connects to flour.example."]));
    assert!(trends(&ada).contains("Rye 1.10.0"));
    assert_eq!(ask(&ada, "install_plugin", accepting(by_id()))["version"], "2.0.0");

    let file = from_file(&oven("3.0.0", ""));
    assert_eq!(problem(&ada, "install_plugin", file.clone()), "needs_consent", "another source");
    assert!(ask(&ada, "install_plugin", accepting(file))["warnings"].to_string().contains("trust its author"));
    ask(&ada, "enable_plugin", json!({ "plugin": "oven", "enabled": false }));
    assert!(trends(&ada).contains("is disabled"));
    ask(&ada, "remove_plugin", by_id());
    ask(&ada, "remove_catalogue", json!({ "url": catalogue.url() }));
    assert_eq!(listed(&ada), Value::Null);
}

#[test]
fn a_wrong_signature_a_changed_module_and_a_downgrade_are_refused() {
    let Some((ada, mut catalogue)) = with_catalogue() else { return };
    let (refresh, index) = (|| ask(&ada, "refresh_catalogues", json!({})), catalogue.file("index.json"));
    let first = fs::read(&index).unwrap();
    let module = wat_plugins::module(&[], &json!({ "Ok": [] }));
    let changed = plugin_host::pack(&oven_manifest("trend_source", "1.9.0", ""), &module).unwrap();
    fs::write(catalogue.file("oven.sendoff-plugin"), &changed).unwrap();
    assert_eq!(problem(&ada, "install_plugin", by_id()), "changed");

    catalogue.add(&oven("1.9.0", ""));
    assert_eq!(problem(&ada, "install_plugin", json!({ "plugin": "oven", "sha256": "00" })), "changed");
    ask(&ada, "install_plugin", by_id());
    for (package, refusal) in [(changed, "changed"), (oven("1.8.0", ""), "downgrade")] {
        catalogue.add(&package);
        refresh();
        assert_eq!(problem(&ada, "install_plugin", accepting(by_id())), refusal);
    }

    // an index that hides one of the package's hosts
    catalogue.add(&oven("2.0.0", MORE));
    fs::write(&index, fs::read_to_string(&index).unwrap().replace("\"flour.example\"", "")).unwrap();
    assert_eq!(problem(&ada, "refresh_catalogues", json!({})), "wrong_signature");
    catalogue.sign();
    refresh();
    assert_eq!(problem(&ada, "install_plugin", accepting(by_id())), "changed");

    fs::write(&index, first).unwrap();
    catalogue.sign();
    assert_eq!(problem(&ada, "refresh_catalogues", json!({})), "downgrade");
    catalogue.replace_key();
    assert_eq!(problem(&ada, "refresh_catalogues", json!({})), "wrong_signature");
    assert!(trends(&ada).contains("Rye 1.9.0"));
}

#[test]
fn no_damage_to_an_index_or_its_signature_passes_or_panics() {
    let Some(catalogue) = Catalogue::start() else { return };
    catalogue.add(&oven("1.0.0", MORE));
    let files = ["index.json", "index.json.minisig"].map(|name| fs::read(catalogue.file(name)).unwrap());
    let verify =
        |[index, signature]: &[Vec<u8>; 2]| Index::verify(index, signature, public_key(&catalogue.key).unwrap());
    assert_eq!(verify(&files).unwrap().entries().len(), 1);
    // a signature's first line is a comment that isn't signed
    let signed_from = [0, files[1].iter().position(|byte| *byte == b'\n').unwrap()];
    for (file, from) in signed_from.into_iter().enumerate() {
        for at in (from..files[file].len()).step_by(suite::size(47, 1)) {
            let mut damaged = files.clone();
            damaged[file][at] ^= 0x20;
            assert!(verify(&damaged).is_err(), "byte {at} of file {file}");
            assert!(serde_json::from_slice::<Index>(&damaged[0]).map_or(0, |index| index.entries().len()) <= 1);
        }
    }
}

#[test]
fn a_catalogues_recipe_becomes_a_rule_that_is_switched_off() {
    let Some((ada, catalogue)) = with_catalogue() else { return };
    let rule = json!({ "name": "Keep", "enabled": true, "when": { "on": "trend" }, "steps": [{ "do": "save_idea" }] });
    let file = json!({ "sendoff_recipe": 1, "description": "Saves trends.", "rule": rule });
    fs::write(catalogue.file("keep.json"), file.to_string()).unwrap();
    catalogue.publish();
    let recipe = ask(&ada, "refresh_catalogues", json!({}))["recipes"][0].take();
    assert_eq!(recipe["description"], "Saves trends.");
    let rule = ask(&ada, "import_automation", json!({ "content": recipe["content"] }))["automation"]["text"].take();
    assert_eq!((&rule["name"], &rule["enabled"]), (&json!("Keep"), &json!(false)));
}

#[test]
#[ignore = "full suite"]
fn members_run_only_the_organisations_version_and_agree_to_more_themselves() {
    let Some(server) = TeamServer::start() else { return };
    let (owner, ben) = bakery(&server);
    let as_owner = |command, request| {
        owner.ask(command, request);
        owner.settles();
        ben.settles();
    };
    assert_eq!(problem(&ben, "install_plugin", from_file(&oven("1.0.0", ""))), "not_allowed");
    as_owner("install_plugin", from_file(&oven("1.0.0", "")));
    assert_eq!((listed(&ben)["allowed"].take(), listed(&ben)["installed"].take()), (json!(true), json!(false)));
    assert_eq!(ben.ask("install_plugin", by_id())["version"], "1.0.0");
    assert_eq!(problem(&ben, "install_plugin", from_file(&oven("1.1.0", ""))), "not_allowed");
    assert_eq!(problem(&ben, "allow_plugin", by_id()), "not_allowed");

    as_owner("install_plugin", from_file(&oven("1.1.0", "")));
    assert_eq!(listed(&ben)["version"], "1.1.0");
    as_owner("install_plugin", accepting(from_file(&oven("2.0.0", MORE))));
    assert_eq!((listed(&ben)["version"].take(), listed(&ben)["update"].take()), (json!("1.1.0"), json!("2.0.0")));
    assert_eq!(problem(&ben, "configure_plugin", by_id()), "needs_consent");
    ben.ask("install_plugin", accepting(by_id()));
    ben.ask("configure_plugin", by_id());

    as_owner("allow_plugin", json!({ "plugin": "oven", "allowed": false }));
    assert_eq!(problem(&ben, "configure_plugin", by_id()), "not_allowed");
    as_owner("allow_plugin", by_id());
    assert!(trends(&owner).contains("Rye 2.0.0"));
}

#[test]
#[ignore = "full suite"]
fn a_plugin_moves_to_the_machine_whose_publisher_follows_updates() {
    let (machine, mut laptop) = (Machine::start(), Device::new());
    laptop.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
    ada::make_vault(&laptop);
    // data before a ZIP archive is ignored; this much needs three parts
    let large = [vec![0; 400_000], oven("1.0.0", "")].concat();
    let path = laptop.folder().join("oven.sendoff-plugin");
    fs::write(&path, large).unwrap();
    ask(&laptop, "install_plugin", json!({ "path": path }));
    ask(&laptop, "pair_machine", json!({ "code": machine.first_code() }));
    ask(&laptop, "move_to_machine", json!({}));
    laptop.always_unlock();
    let runs_there = |language: &str, trend: &str| {
        let source = json!({ "kind": "plugin", "plugin": "oven", "language": language });
        ask(&laptop, "save_trend_source", json!({ "text": source }));
        ask(&laptop, "sync_now", json!({}));
        until(trend, PATIENCE, || machine.call("list_trends", &json!({})).to_string().contains(trend).then_some(()));
    };
    runs_there("en", "Rye 1.0.0");
    ask(&laptop, "install_plugin", accepting(from_file(&oven("2.0.0", MORE))));
    runs_there("de", "Rye 2.0.0");
}

#[test]
fn a_removed_plugins_logins_go_to_another_source_only_with_consent() {
    let Some((mut ada, catalogue)) = with_catalogue() else { return };
    ada.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
    ada::make_vault(&ada);
    ada.always_unlock();
    let package = wat_plugins::destination("oven", &wat_plugins::Misbehaviour::None);
    catalogue.add(&package);
    ask(&ada, "refresh_catalogues", json!({}));
    ask(&ada, "install_plugin", by_id());
    ask(
        &ada,
        "connect_plugin",
        json!({ "plugin": "oven", "fields": { "site": catalogue.url(), "token": "secret-token" } }),
    );
    ask(&ada, "remove_plugin", by_id());
    assert_eq!(problem(&ada, "install_plugin", from_file(&package)), "needs_consent");
    ask(&ada, "install_plugin", by_id());
}
