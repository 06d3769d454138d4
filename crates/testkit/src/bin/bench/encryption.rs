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
    let mut medians = BTreeMap::<String, Vec<f64>>::new();
    for (profile, mut starts) in profiles {
        // the first start fills the system's caches
        medians.entry("start to the first screen".to_owned()).or_default().push(Times::new(starts.split_off(1)).p50());
        let window = Window::open(program, &profile, &[]);
        wait(&window, OURS_READY);
        std::thread::sleep(AT_REST);
        for (name, times) in page::growth(&window, &WORDS, &with_history(&window)) {
            medians.entry(name).or_default().push(times.p50());
        }
        window.kill();
    }
    println!(
        "{:<60}{:>10}{:>10}{:>10}",
        format!("milliseconds with {POSTS} posts, p50"),
        "plain",
        "encrypted",
        "target"
    );
    for (name, values) in medians {
        if let [plain, encrypted] = values.as_slice() {
            row(&name, &values, "");
            row("  ratio", &[encrypted / plain], "<= 1.15");
        }
    }
    Ok(())
}
