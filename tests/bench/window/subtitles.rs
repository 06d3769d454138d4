//! An edit with burned-in subtitles, against ffmpeg encoding the same video by itself.

use std::path::Path;
use std::process::Command;
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::{Times, heading, row};

const SECONDS: u32 = 60;
const ROUNDS: u32 = 3;
/// As an edit encodes.
const ENCODER: &str = "-c:v libx264 -preset veryfast -crf 21 -maxrate 12M -bufsize 12M -c:a aac -ac 2 -ar 48000";

pub fn measure(program: &Path, folder: &Path) -> Result<()> {
    let run = |command: &mut Command| -> Result<(f64, Vec<u8>)> {
        let (started, output) = (Instant::now(), command.current_dir(folder).output()?);
        ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        Ok((started.elapsed().as_secs_f64(), output.stdout))
    };
    let ffmpeg = |arguments: String| run(Command::new("ffmpeg").arg("-y").args(arguments.split(' ')));
    let profile = folder.join("profile");
    crate::sample(program, &profile, 10)?;
    let sendoff = |arguments: [&str; 3]| run(Command::new(program).arg("--profile").arg(&profile).args(arguments));
    ffmpeg(format!("-f lavfi -i testsrc2=s=1080x1920:r=30 -f lavfi -i sine -t {SECONDS} {ENCODER} talk.mp4"))?;
    let added: Value = serde_json::from_slice(&sendoff(["media", "add", "talk.mp4"])?.1)?;
    let media = added.pointer("/media/0/id").context("the video")?;
    let (mut ours, mut alone) = (Vec::new(), Vec::new());
    for round in 0..ROUNDS {
        let sentence = |index: u32| {
            let text = format!("Batch {index} of day {round} comes out of the oven.");
            json!({ "start_ms": index * 2_000, "end_ms": index * 2_000 + 1_800, "text": text })
        };
        let sentences: Value = (0..SECONDS / 2).map(sentence).collect();
        sendoff(["call", "save_subtitles", &json!({ "media": media, "sentences": sentences }).to_string()])?;
        ours.push(sendoff(["call", "edit_video", &json!({ "media": media, "burn_subtitles": true }).to_string()])?.0);
        alone.push(ffmpeg(format!("-i talk.mp4 {ENCODER} alone.mp4"))?.0);
    }
    let [ours, alone] = [ours, alone].map(Times::new);
    heading("seconds", "p50", "p99");
    row(&format!("edit with subtitles, {SECONDS} s at 1080 x 1920"), &ours.both(), "");
    row("ffmpeg alone, without subtitles", &alone.both(), "");
    row("  ratio", &[ours.p50() / alone.p50()], "<= 1.2");
    Ok(())
}
