//! Correcting one of a video's 3,000 subtitles, in the engine and in the editor.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use testkit::film;
use testkit::window::Window;

use crate::{AT_REST, OURS_READY, calls, heading, page, row, wait};

const SENTENCES: usize = 3_000;
const ROUNDS: usize = 11;
const KEYSTROKES: u32 = 140;

pub fn measure(program: &Path, sendoff: &Path, folder: &Path) -> Result<()> {
    let profile = folder.join("correcting");
    crate::sample(sendoff, &profile, 10)?;
    let file = folder.join("oven.mp4");
    std::fs::write(&file, film::BREAD)?;
    let added = Command::new(sendoff).arg("--profile").arg(&profile).args(["media", "add"]).arg(&file).output()?;
    let added: Value = serde_json::from_slice(&added.stdout)?;
    let media = added.pointer("/media/0/id").context("the video")?;
    let window = Window::open(program, &profile, &[(adapters::log::VARIABLE.to_owned(), "debug".to_owned())]);
    wait(&window, OURS_READY);
    std::thread::sleep(AT_REST);

    heading("milliseconds", "p50", "p99");
    // each is merged with the ones before it, which it hasn't seen
    window.call("save_subtitles", &json!({ "media": media, "sentences": sentences(Some(0)) }));
    for corrected in 1..=ROUNDS {
        let request = json!({ "media": media, "sentences": sentences(Some(corrected)), "base": sentences(None) });
        page::calls(&window, "save_subtitles", &request, 1);
    }
    let stored = window.call("get_subtitles", &json!({ "media": media })).to_string();
    ensure!(stored.matches("Corrected").count() == ROUNDS + 1, "a correction was lost");
    let took = calls::in_engine(&profile, "save_subtitles")?;
    row(&format!("correcting one of {SENTENCES} subtitles"), &took.both(), "< 100");

    window.show("#/library", ".media-tile");
    window.find("//button[contains(@class, 'media-tile')][contains(., 'oven.mp4')]").click();
    window.find("//*[@id='media-edit-video']").click();
    window.find("//*[@id='sentence-0']").click();
    std::thread::sleep(AT_REST);
    row("  a keystroke in the editor, to its repaint", &page::keystrokes(&window, KEYSTROKES).busy.both(), "");
    let script = concat!(
        include_str!("frames.js"),
        include_str!("correcting.js"),
        "corrections({ pause, watchSilence }, arguments[0]).then(arguments[1])"
    );
    let silences = page::times(&window.script_until_done(script, &[json!(ROUNDS)]), "silences");
    row("  longest silence of the window until it is saved", &silences.both(), "< 50");
    window.kill();
    Ok(())
}

fn sentences(corrected: Option<usize>) -> Value {
    let sentence = |at: usize| {
        let text = if corrected == Some(at) { "Corrected".into() } else { format!("Fresh bread every morning {at}") };
        json!({ "start_ms": at * 1_000, "end_ms": at * 1_000 + 900, "text": text })
    };
    (0..SENTENCES).map(sentence).collect()
}
