//! Subtitles from speech, through whisper.cpp's `whisper-cli` (ADR 184). The sound only passes through pipes.

use std::io::{BufRead as _, BufReader, Read as _};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use contract::ApiError;
use contract::video_editor::{SubtitlesSaved, TranscribeVideo, VideoProblem};
use domain::document::subtitles::Sentence;
use domain::media::Media;
use engine_core::dispatch::Call;
use engine_core::files::Folder;
use video::speech::{self, SAMPLE_RATE, Sound};

use super::commands::with_ffmpeg;
use super::ffmpeg::{self, Encode};
use super::input::Input;
use super::subtitles::write_subtitles;

const DURATION_MAX_MS: u64 = 2 * 60 * 60 * 1_000;
/// Whisper can repeat itself for as long as there is sound.
const OUTPUT_BYTES_MAX: u64 = 16 * 1024 * 1024;

/// Absolute paths. Each is `None` if it isn't installed.
#[derive(Debug, Clone)]
pub struct Whisper {
    pub program: Option<PathBuf>,
    pub model: Option<PathBuf>,
}

#[boxed::boxed]
pub async fn transcribe(call: &Call, command: TranscribeVideo, whisper: Whisper) -> Result<SubtitlesSaved, ApiError> {
    let (media, video) = super::measured_video(call, command.media).await?;
    let language = language(&command.language)?;
    // first what no installation would change
    video.audio.ok_or(VideoProblem::NoAudio)?;
    if video.duration_ms > DURATION_MAX_MS {
        return Err(VideoProblem::TooLong.into());
    }
    let from = media.clone();
    let transcribing = with_ffmpeg(call, &media, move |program, folder, progress| {
        let samples = samples(program, folder, &from, video.duration_ms, progress)?;
        let sound = Sound::measure(&samples);
        if sound.is_silent() {
            return Err(VideoProblem::NoSpeech.into());
        }
        Ok(sound.sentences(&words(&whisper, &samples, &language, video.duration_ms, progress)?))
    });
    let sentences = transcribing.await?;
    if sentences.is_empty() {
        return Err(VideoProblem::NoSpeech.into());
    }
    write_subtitles(call, media.id, sentences, None).await
}

/// Whisper knows languages without their regions.
fn language(tag: &str) -> Result<String, VideoProblem> {
    match tag.trim().split(['-', '_']).next().unwrap_or_default().to_ascii_lowercase().as_str() {
        "" | "auto" => Ok("auto".to_owned()),
        "nb" => Ok("no".to_owned()),
        code if (2..=3).contains(&code.len()) && code.bytes().all(|letter| letter.is_ascii_lowercase()) => {
            Ok(code.to_owned())
        }
        _ => Err(VideoProblem::UnknownLanguage),
    }
}

fn samples(
    program: &Path,
    folder: &Folder,
    media: &Media,
    duration_ms: u64,
    progress: &Encode,
) -> Result<Vec<u8>, ApiError> {
    let input = Input::open(program, folder, media, 0, &progress.stop)?;
    let sound = input
        .sound(u32::try_from(duration_ms).unwrap_or(u32::MAX), "s16:channel_layouts=mono")
        .ok_or(VideoProblem::NoAudio)?;
    let (mut command, _server) = input.command(None)?;
    command.args(["-filter_complex", &sound, "-ar", &SAMPLE_RATE.to_string(), "-f", "s16le", "pipe:1"]);
    ffmpeg::bytes(&mut command, Duration::from_millis(60_000 + duration_ms), &progress.stop, u64::MAX)
}

fn words(
    whisper: &Whisper,
    samples: &[u8],
    language: &str,
    duration_ms: u64,
    progress: &Encode,
) -> Result<Vec<Sentence>, ApiError> {
    let mut command = ffmpeg::piped(whisper.program.as_deref().ok_or(VideoProblem::NoWhisper)?);
    let model = whisper.model.as_deref().and_then(|model| model.parent().zip(model.file_name()));
    let (models, model) = model.ok_or(VideoProblem::NoSpeechModel)?;
    // on Windows it can't open every path, and the folder's has the user's name in it
    command.current_dir(models).arg("--model").arg(model).stdin(Stdio::piped());
    // half of the processors, so that the window stays responsive
    let threads = std::thread::available_parallelism().map_or(1, |count| (count.get() / 2).clamp(1, 8));
    command.args(["--threads", &threads.to_string(), "--language", language, "--no-prints", "--suppress-nst"]);
    // It writes no file, but prints nothing for standard input without this name. Each word gets a line.
    command.args(["--file", "-", "--output-file", "unused", "--max-len", "1", "--split-on-word"]);
    let header = speech::wav_header(u32::try_from(samples.len()).unwrap_or(u32::MAX));
    // a large model on a slow computer takes many times as long as the video
    let within = Duration::from_millis(30 * 60_000 + duration_ms * 60);
    let ended = ffmpeg::supervise(&mut command, &[&header, samples], within, &progress.stop, |output| {
        let lines = BufReader::new(output.take(OUTPUT_BYTES_MAX)).split(b'\n').map_while(Result::ok);
        let words = lines.filter_map(|line| speech::word(&String::from_utf8_lossy(&line)));
        words.inspect(|word| progress.reached(word.end_ms.into(), duration_ms)).collect::<Vec<_>>()
    });
    let failed = |detail: String| ApiError::from(VideoProblem::WhisperFailed).with_detail(detail);
    let ended = ended.map_err(|error| match error.code {
        contract::Code::Stopped => error,
        _ => failed(error.detail.unwrap_or_else(|| "it took too long".to_owned())),
    })?;
    // it exits with 0 after a wrong argument
    match ended.log.lines().find(|line| line.starts_with("error: ")) {
        Some(line) if line.contains("unknown language") => Err(VideoProblem::UnknownLanguage.into()),
        Some(line) => Err(failed(line.to_owned())),
        None if ended.succeeded => Ok(ended.output),
        None => Err(failed(ended.last_line())),
    }
}
