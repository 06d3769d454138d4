//! The manual's list of commands is what `sendoff commands --markdown` prints.

use std::process::Command;

fn generated() -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_sendoff")).args(["commands", "--markdown"]).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn every_command_is_listed_once_with_a_description() {
    let page = generated();
    for name in contract::TABLE.iter().map(|row| row.name) {
        let rows: Vec<_> = page.lines().filter(|line| line.starts_with(&format!("| `{name}` |"))).collect();
        assert_eq!(rows.len(), 1, "the module of {name} belongs in one of the topics in src/reference.rs");
        assert!(!rows[0].split(" | ").nth(2).unwrap().is_empty(), "the request of {name} needs a doc comment");
    }
}

#[test]
fn the_manual_is_up_to_date() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../docs/reference/commands.md");
    let (manual, page) = (std::fs::read_to_string(path).unwrap(), generated());
    let how = "run `cargo run -p sendoff-cli -- commands --markdown > docs/reference/commands.md`";
    for (written, wanted) in manual.lines().zip(page.lines()) {
        assert_eq!(written, wanted, "{how}");
    }
    assert_eq!(manual.lines().count(), page.lines().count(), "{how}");
}
