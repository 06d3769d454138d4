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
    // by name and round, the times of both sides
    let mut measured = BTreeMap::<String, BTreeMap<String, [Vec<f64>; 2]>>::new();
    let mut add = |name: &str, round: &str, side: usize, times: &[f64]| {
        let sides = measured.entry(name.to_owned()).or_default().entry(round.to_owned()).or_default();
        if let Some(all) = sides.get_mut(side) {
            all.extend(times);
        }
    };
    for (side, (_, starts)) in profiles.iter().enumerate() {
        // the first start fills the system's caches
        for (round, time) in starts.iter().enumerate().skip(1) {
            add("start to the first screen", &round.to_string(), side, &[*time]);
        }
    }
    // in turns, because the machine's speed drifts
    for words in WORDS.chunks(4) {
        for (side, (profile, _)) in profiles.iter().enumerate() {
            let window = Window::open(program, profile, &[]);
            wait(&window, OURS_READY);
            std::thread::sleep(AT_REST);
            let post = with_history(&window);
            for word in words {
                for (name, times) in page::growth(&window, &[*word], &post) {
                    add(&name, word, side, &times.0);
                }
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
    // Words differ much in what they find and draw, so each round is compared with the same round of the other side.
    for (name, rounds) in measured {
        let whole = rounds.into_values().filter(|sides| sides.iter().all(|times| !times.is_empty()));
        let means: Vec<[f64; 2]> =
            whole.map(|sides| sides.map(|times| times.iter().sum::<f64>() / times.len() as f64)).collect();
        let median = |figure: fn(&[f64; 2]) -> f64| Times::new(means.iter().map(figure).collect()).p50();
        row(&name, &[median(|[plain, _]| *plain), median(|[_, encrypted]| *encrypted)], "");
        row("  ratio, median of the rounds", &[median(|[plain, encrypted]| encrypted / plain)], "<= 1.15");
    }
    Ok(())
}
