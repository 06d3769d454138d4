//! Says how far a build is. Cargo's own bar is missing from logs, and two builds side by side would overwrite each other's.

use crate::process::note;
use anyhow::{Context, Result, ensure};
use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// The least time between two lines about one build.
const PAUSE: Duration = Duration::from_secs(20);

#[derive(Debug, PartialEq, Eq)]
enum Line {
    Progress {
        done: usize,
        total: usize,
    },
    /// It names one of hundreds of crates.
    Routine,
    Message,
}

fn read(line: &str) -> Line {
    let progress = || {
        let (_, counts) = line.split_once("] ")?;
        let (done, total) = counts.trim().split(':').next()?.split_once('/')?;
        Some(Line::Progress { done: done.parse().ok()?, total: total.parse().ok()? })
    };
    match line.split_whitespace().next() {
        Some("Building") => progress().unwrap_or(Line::Routine),
        None | Some("Compiling" | "Downloading" | "Downloaded" | "Fetch" | "Blocking" | "Finished") => Line::Routine,
        Some(_) => Line::Message,
    }
}

/// Shows cargo's warnings and errors, and its progress under the name `part`.
pub fn run(part: &str, cargo: &mut Command) -> Result<()> {
    cargo.env("CARGO_TERM_PROGRESS_WHEN", "always").env("CARGO_TERM_PROGRESS_WIDTH", "100");
    cargo.env("CARGO_TERM_COLOR", "never").stderr(Stdio::piped());
    note(&format!("{part}: downloading and compiling"));
    let mut child = cargo.spawn().context("could not start cargo")?;
    let output = child.stderr.take().context("cargo's output is missing")?;
    let mut last_shown = Instant::now();
    // a carriage return ends each state of the bar
    for piece in BufReader::new(output).split(b'\r') {
        for line in String::from_utf8_lossy(&piece?).lines() {
            match read(line) {
                Line::Progress { done, total } if last_shown.elapsed() >= PAUSE => {
                    note(&format!("{part}: {done} of {total} steps done"));
                    last_shown = Instant::now();
                }
                Line::Progress { .. } | Line::Routine => {}
                Line::Message => note(line),
            }
        }
    }
    ensure!(child.wait()?.success(), "the {part} could not be built");
    note(&format!("{part}: compiled"));
    Ok(())
}

#[test]
fn the_bar_is_read_and_errors_are_kept() {
    assert_eq!(read("    Building [==>      ] 12/345: syn, libc(build)  "), Line::Progress { done: 12, total: 345 });
    assert_eq!(read("    Building [         ] 0/3      "), Line::Progress { done: 0, total: 3 });
    assert_eq!(read("   Compiling syn v2.0.1"), Line::Routine);
    assert_eq!(read("error[E0425]: cannot find value `a` in [this] 1/2"), Line::Message);
}
