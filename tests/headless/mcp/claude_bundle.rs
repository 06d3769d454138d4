//! The bundle for Claude Desktop, installed by Anthropic's library and started as its manifest says.

use std::process::Command;

use serde_json::{Value, json};
use testkit::servers::counterparts;
use testkit::{Device, TeamServer};

use super::{inspect, inspect_server};
use crate::ada::{self, PASSPHRASE, Program, ask};
use crate::teams::Laptop;

const INSTALL: &str = include_str!("../../counterparts/mcpb/install.mjs");
const LIST: [&str; 2] = ["--method", "tools/list"];

fn save(program: &impl Program) -> String {
    ask(program, "save_claude_bundle", json!({}))["path"].as_str().unwrap().to_owned()
}

/// The validated `manifest`, and its `server` with these settings. `None` if the library isn't installed.
fn install(bundle: &str, settings: &Value) -> Option<Value> {
    let root = counterparts()?;
    if !root.join("mcpb/node_modules").exists() {
        suite::missing("the MCPB tools are not installed");
        return None;
    }
    let folder = tempfile::tempdir().unwrap();
    let mut node = Command::new(root.join("bin/node"));
    node.current_dir(root.join("mcpb")).args(["--input-type=module", "--eval", INSTALL]);
    let output = node.arg(bundle).arg(folder.path()).arg(settings.to_string()).output().unwrap();
    let printed = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{printed}{}", String::from_utf8_lossy(&output.stderr));
    Some(serde_json::from_str(printed.lines().last().unwrap()).unwrap())
}

fn server(installed: &Value) -> Command {
    let server = &installed["server"];
    let arguments: Vec<String> = serde_json::from_value(server["args"].clone()).unwrap();
    assert!(arguments.iter().any(|argument| argument == "--profile"), "it would open the developer's own workspace");
    let mut command = Command::new(server["command"].as_str().unwrap());
    command.args(arguments);
    command.envs(server["env"].as_object().unwrap().iter().map(|(name, value)| (name, value.as_str().unwrap())));
    command
}

/// What the agent sees of the accounts, or why it doesn't start.
fn accounts(installed: &Value) -> Result<String, String> {
    let reply = inspect_server(&server(installed), &["--method", "tools/call", "--tool-name", "list_accounts"]);
    reply.unwrap().map(|reply| reply["structuredContent"].to_string())
}

#[test]
#[ignore = "full suite"]
fn it_gives_claude_the_tools_of_the_documented_set_up_and_no_others() {
    let device = Device::new();
    ada::add_manual(&device, "x", "ryebakery");
    let Some(installed) = install(&save(&device), &json!({})) else { return };
    assert_eq!(installed["manifest"]["user_config"], json!({}));
    assert_eq!(inspect_server(&server(&installed), &LIST).unwrap().unwrap(), inspect(&device, &LIST).unwrap().unwrap());
    assert!(accounts(&installed).unwrap().contains("ryebakery"));
}

#[cfg(target_os = "linux")]
#[test]
fn it_starts_an_app_image_by_its_file_and_keeps_spaces_in_paths() {
    use std::os::unix::fs::PermissionsExt as _;

    let folder = tempfile::Builder::new().prefix("Ada’s files ").tempdir().unwrap();
    let (program, app_image) = (testkit::programs::sendoff(), folder.path().join("Sendoff 1.AppImage"));
    let script = format!("#!/bin/sh\n[ \"$1\" = --command-line ] && shift && exec '{}' \"$@\"\n", program.display());
    std::fs::write(&app_image, script).unwrap();
    std::fs::set_permissions(&app_image, std::fs::Permissions::from_mode(0o755)).unwrap();
    let profile = folder.path().join("my profile");
    let mut save = Command::new(program);
    save.env("APPIMAGE", &app_image).env("APPDIR", program.canonicalize().unwrap().parent().unwrap());
    let saved = save.arg("--profile").arg(&profile).args(["call", "save_claude_bundle"]).output().unwrap();
    let saved = crate::command_line::json_of(&saved, 0);

    let Some(installed) = install(saved["path"].as_str().unwrap(), &json!({})) else { return };
    assert_eq!(installed["server"]["command"], json!(app_image));
    assert_eq!(installed["server"]["args"], json!(["--command-line", "--profile", profile, "mcp"]));
    accounts(&installed).unwrap();
}

#[test]
#[ignore = "full suite"]
fn it_asks_for_the_passphrase_and_insists_only_for_an_encrypted_workspace() {
    let mut device = Device::new();
    device.set("SENDOFF_PASSPHRASE", PASSPHRASE);
    device.always_unlock();
    ada::make_vault(&device);
    ada::add_manual(&device, "x", "ryebakery");
    let Some(blank) = install(&save(&device), &json!({})) else { return };
    assert!(accounts(&blank).unwrap().contains("ryebakery"));

    ask(&device, "encrypt_workspace", json!({}));
    let bundle = save(&device);
    let blank = install(&bundle, &json!({})).unwrap();
    assert_eq!(blank["server"], Value::Null);
    assert_eq!(blank["manifest"]["user_config"]["passphrase"]["sensitive"], true);
    assert!(!blank.to_string().contains(PASSPHRASE));
    assert!(accounts(&install(&bundle, &json!({ "passphrase": "a wrong one" })).unwrap()).is_err());
    assert!(accounts(&install(&bundle, &json!({ "passphrase": PASSPHRASE })).unwrap()).unwrap().contains("ryebakery"));
}

#[test]
#[ignore = "full suite"]
fn it_works_in_the_workspace_that_the_window_showed_and_moves_no_script() {
    let Some(team_server) = TeamServer::start() else { return };
    let ada = Laptop::new("Ada", &team_server);
    ada::add_manual(&ada, "x", "privateada");
    ada.registers(&team_server);
    ada.ask("found_team", json!({ "server": team_server.origin, "name": "Bank" }));
    ada::add_manual(&ada, "x", "thebank");
    let Some(in_bank) = install(&save(&ada), &json!({})) else { return };
    ada.ask("open_team", json!({ "organisation": null }));
    let in_personal = install(&save(&ada), &json!({})).unwrap();

    for (installed, own, other) in [(in_bank, "thebank", "privateada"), (in_personal, "privateada", "thebank")] {
        let seen = accounts(&installed).unwrap();
        assert!(seen.contains(own) && !seen.contains(other), "{seen}");
    }
}
