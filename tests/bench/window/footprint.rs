//! Memory with the window open, and memory and CPU in the tray.
//!
//! The programs run one at a time and without WebDriver, because PSS divides a library among the processes that use it.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::{Value, json};
use testkit::process::Process;
use testkit::window::Screen;

use crate::machine::{self, Usage};
use crate::{POSTS, Times, drawn_alike, heading, row};

const ROUNDS: usize = 2;
/// The calendar's code and the tray are loaded by then.
const SETTLE: Duration = Duration::from_secs(8);
/// A closed window is unloaded after a minute.
const UNLOAD: Duration = Duration::from_secs(65);
/// Several background tasks run once a minute.
const WATCH: Duration = Duration::from_secs(60);
const ROWS_PER_IMPORT: u32 = 500;

fn start(program: &Path, profile: &Path, variables: &[(String, String)]) -> Process {
    let mut command = Command::new(program);
    command.arg("--profile").arg(profile).envs(variables.iter().cloned());
    let process = Process::start(command);
    std::thread::sleep(SETTLE);
    process
}

pub fn with_window(program: &Path, empty: &Path, profile: &Path) -> Result<()> {
    let mut cases = [
        (format!("Today, {POSTS} posts"), program, Vec::new(), Vec::new()),
        ("an empty Tauri window".to_owned(), empty, Vec::new(), Vec::new()),
        ("an empty window that draws as the program does".to_owned(), empty, drawn_alike().to_vec(), Vec::new()),
    ];
    for _ in 0..ROUNDS {
        for (_, program, variables, samples) in &mut cases {
            let process = start(program, profile, variables);
            samples.push(machine::usage(program)?);
            process.end();
        }
    }
    heading("megabytes at rest, all processes", "PSS", "anonymous");
    let mut ours = None;
    for (name, _, variables, samples) in cases {
        let largest = |part: fn(&Usage) -> f64| Times::new(samples.iter().map(part).collect()).worst();
        let megabytes = largest(|usage| usage.megabytes);
        row(&name, &[megabytes, largest(|usage| usage.anonymous)], "");
        match ours {
            Some(ours) => row("  ratio", &[ours / megabytes], if variables.is_empty() { "" } else { "<= 1.4" }),
            None => ours = Some(megabytes),
        }
    }
    Ok(())
}

pub fn in_tray(program: &Path, sendoff: &Path, profile: &Path) -> Result<()> {
    fill(sendoff, profile)?;
    let process = start(program, profile, &[]);
    let open = machine::usage(program)?;
    Screen::with_the_window_of("sendoff-desktop").press_the_cross();
    std::thread::sleep(UNLOAD);
    let before = machine::usage(program)?;
    std::thread::sleep(WATCH);
    let closed = machine::usage(program)?;
    process.end();
    heading(&format!("megabytes with {POSTS} scheduled posts"), "PSS", "anonymous");
    row(&format!("the window open, {} processes", open.processes), &[open.megabytes, open.anonymous], "");
    row(&format!("in the tray, {} processes", closed.processes), &[closed.megabytes, closed.anonymous], "");
    ensure!(before.processes == closed.processes, "a process ended while its CPU time was measured");
    let share = closed.cpu.saturating_sub(before.cpu).div_duration_f64(WATCH);
    row("  per cent of a core, over a minute", &[100.0 * share], "< 0.2");
    Ok(())
}

/// Not the sample, which runs no background tasks. The account is manual, so no network is contacted.
fn fill(sendoff: &Path, profile: &Path) -> Result<()> {
    let call = |name: &str, request: Value| {
        let mut command = Command::new(sendoff);
        command.arg("--profile").arg(profile).args(["call", name, &request.to_string()]).stdout(Stdio::null());
        ensure!(command.status()?.success(), "{name} failed");
        Ok(())
    };
    call("finish_welcome", json!({}))?;
    let account = json!({ "network": "linkedin", "handle": "Bakery", "url": "", "premium": false, "account": null });
    call("add_by_hand", account)?;
    for part in 0..POSTS / ROWS_PER_IMPORT {
        let line = |number| format!("Loaf {number} of batch {part},2099-01-01 09:00,Bakery");
        let table = (0..ROWS_PER_IMPORT).map(line).collect::<Vec<_>>().join("\n");
        let columns = json!({ "text": 0, "date": 1, "accounts": 2 });
        call("import_posts", json!({ "table": table, "columns": columns, "accounts": [], "zone": "UTC" }))?;
    }
    Ok(())
}
