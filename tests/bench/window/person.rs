//! Somebody who works without a window, so that a window has something to show.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, anyhow};
use serde_json::{Value, json};
use testkit::inside::{Ground, Inside};
use testkit::{HandClock, TeamServer, until};

/// Rows of one table.
const AT_ONCE: usize = 500;
pub const PATIENCE: Duration = Duration::from_secs(120);

pub struct Person(Inside);

impl Person {
    /// With the profile in this folder.
    pub fn at(folder: &Path) -> Result<Self> {
        let started = Inside::start(folder, &Ground::default(), &Arc::new(HandClock::real()));
        started.map(Self).map_err(|failure| anyhow!(failure.message))
    }

    /// New to the program and to the server, and signed in there.
    pub fn registered(folder: &Path, server: &TeamServer, name: &str, email: &str) -> Result<Self> {
        let person = Self::at(folder)?;
        server.prepares(&|command, body| person.ask(command, body), name)?;
        person.ask("finish_welcome", json!({}))?;
        let begun = person.ask("start_team_sign_in", json!({ "server": server.origin, "come_back": null }))?;
        let url = begun.get("url").and_then(Value::as_str).context("an address")?;
        person.0.link(&server.registers(url, name, email));
        Ok(person)
    }

    pub fn ask(&self, command: &str, body: Value) -> Result<Value> {
        self.0.call(command, body).map_err(|failure| anyhow!("{command}: {}", failure.message))
    }

    /// Imports a `row` of a table with these `columns` for each number, and waits until the server has all of it.
    pub fn imports(&self, numbers: std::ops::Range<usize>, columns: &Value, row: fn(usize) -> String) -> Result<()> {
        for first in numbers.clone().step_by(AT_ONCE) {
            let table = (first..numbers.end.min(first + AT_ONCE)).map(row).collect::<Vec<_>>().join("\n");
            self.ask("import_posts", json!({ "table": table, "columns": columns, "accounts": [], "zone": "UTC" }))?;
        }
        until("the server has all of it", PATIENCE, || {
            self.ask("sync_now", json!({})).ok()?;
            let team = self.ask("get_team", json!({})).ok()?;
            (team.get("waiting_count") == Some(&json!(0))).then_some(())
        });
        Ok(())
    }

    pub fn leaves(self) {
        self.0.end();
    }
}
