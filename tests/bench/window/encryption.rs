//! An encrypted workspace against a plain one with the same posts: the start, the month and search.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Result, ensure};
use testkit::window::Window;

use crate::growth::{WORDS, with_history};
use crate::{AT_REST, OURS_READY, STARTS, Times, machine, page, row, sample, wait};

const POSTS: u32 = 100_000;

pub fn measure(program: &Path, sendoff: &Path, folder: &Path) -> Result<()> {
    let (plain, encrypted) = (folder.join("plain"), folder.join("encrypted"));
    for call in [["create_vault", r#"{"protection":{"protection":"keyring"}}"#], ["encrypt_workspace", "{}"]] {
        let mut command = Command::new(sendoff);
        command.arg("--profile").arg(&encrypted).arg("call").args(call).stdout(Stdio::null());
        ensure!(command.status()?.success(), "{call:?} failed");
    }
    let mut profiles = [(plain, Vec::new()), (encrypted, Vec::new())];
    profiles.iter().try_for_each(|(profile, _)| sample(sendoff, profile, POSTS))?;
    for _ in 0..=STARTS {
        for (profile, starts) in &mut profiles {
            let window = Window::open(program, profile, &[]);
            starts.push(window.painted_at(Some("today")) - machine::begun(program)?);
            machine::end(program)?;
            window.kill();
        }
    }
    let mut measured = BTreeMap::<String, BTreeMap<usize, Vec<f64>>>::new();
    let mut add = |name: &str, side: usize, times: &[f64]| {
        measured.entry(name.to_owned()).or_default().entry(side).or_default().extend(times);
    };
    for (side, (_, starts)) in profiles.iter_mut().enumerate() {
        // the first start fills the system's caches
        add("start to the first screen", side, &starts.split_off(1));
    }
    // in turns, because the machine's speed drifts
    for words in WORDS.chunks(4) {
        for (side, (profile, _)) in profiles.iter().enumerate() {
            let window = Window::open(program, profile, &[]);
            wait(&window, OURS_READY);
            std::thread::sleep(AT_REST);
            for (name, times) in page::growth(&window, words, &with_history(&window)) {
                add(&name, side, &times.0);
            }
            machine::end(program)?;
            window.kill();
        }
    }
    println!(
        "{:<60}{:>10}{:>10}{:>10}",
        format!("milliseconds with {POSTS} posts, p50"),
        "plain",
        "encrypted",
        "target"
    );
    for (name, sides) in measured {
        let values: Vec<f64> = sides.into_values().map(|times| Times::new(times).p50()).collect();
        if let [plain, encrypted] = values.as_slice() {
            row(&name, &values, "");
            row("  ratio", &[encrypted / plain], "<= 1.15");
        }
    }
    Ok(())
}
