//! A video's captions. They are read from SubRip or WebVTT, and stored as SubRip with plain text.

mod markup;
mod read;
mod repeats;

use std::fmt::Write as _;

use crate::clip;
use crate::document::subtitles::Sentence;

/// X's limit, and several hours of speech.
pub const BYTES_MAX: u32 = 1_000_000;
const HOUR_MS: u32 = 3_600_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum BadCaptions {
    #[error("the file has no SRT or WebVTT captions")]
    Empty,
    #[error("line {line} isn't a valid time range")]
    Timing { line: usize },
}

struct Cue {
    start_ms: u32,
    end_ms: u32,
    lines: Vec<String>,
}

/// SubRip with numbered cues in the order of their times, without styles.
///
/// Editors' timelines start at 01:00:00 or 10:00:00. Captions that begin in the ten minutes after that are moved to the start.
///
/// # Errors
/// See [`BadCaptions`].
pub fn normalize(text: &str) -> Result<String, BadCaptions> {
    let mut cues = cues(text)?;
    let first = cues.first().map_or(0, |cue| cue.start_ms);
    if matches!(first / HOUR_MS, 1 | 10) && first % HOUR_MS < HOUR_MS / 6 {
        drop_leading_hours(&mut cues);
    }
    Ok(subrip(cues))
}

/// The cues of a SubRip or WebVTT file, each on one line.
///
/// # Errors
/// See [`BadCaptions`].
pub fn sentences(text: &str) -> Result<Vec<Sentence>, BadCaptions> {
    cues(text).map(on_one_line)
}

/// As [`sentences`]. If they run past the video's end, the hours before the first one are taken for the start of an editor's timeline.
///
/// # Errors
/// See [`BadCaptions`].
pub fn sentences_for_video(text: &str, duration_ms: u64) -> Result<Vec<Sentence>, BadCaptions> {
    let mut cues = cues(text)?;
    if cues.last().is_some_and(|last| u64::from(last.start_ms) >= duration_ms) {
        drop_leading_hours(&mut cues);
    }
    Ok(on_one_line(cues))
}

pub(crate) fn stored_sentences(srt: &str) -> Vec<Sentence> {
    on_one_line(stored_cues(srt))
}

fn on_one_line(cues: Vec<Cue>) -> Vec<Sentence> {
    cues.into_iter()
        .map(|Cue { start_ms, end_ms, lines }| Sentence { start_ms, end_ms, text: lines.join(" ") })
        .collect()
}

/// The cues are in order.
fn drop_leading_hours(cues: &mut [Cue]) {
    let offset = cues.first().map_or(0, |cue| cue.start_ms - cue.start_ms % HOUR_MS);
    for cue in cues {
        cue.start_ms -= offset;
        cue.end_ms -= offset;
    }
}

/// As [`normalize`] writes it, with long sentences split into several cues.
pub fn to_srt(sentences: &[Sentence]) -> String {
    let captions = sentences.iter().flat_map(|sentence| clip::captions(sentence, clip::FILE_COLUMNS));
    let cue = |Sentence { start_ms, end_ms, text }| Cue { start_ms, end_ms, lines: vec![text] };
    subrip(captions.map(cue).collect())
}

fn subrip(cues: Vec<Cue>) -> String {
    let mut srt = String::new();
    for (number, cue) in (1..).zip(cues) {
        let _ = write!(srt, "{number}\n{}\n{}\n\n", cue.range(','), cue.lines.join("\n"));
    }
    srt
}

/// Converts what [`normalize`] wrote.
pub fn to_vtt(srt: &str) -> String {
    let mut vtt = "WEBVTT\n\n".to_owned();
    for cue in stored_cues(srt) {
        let text = cue.lines.join("\n").replace('&', "&amp;").replace('<', "&lt;").replace("-->", "--&gt;");
        let _ = write!(vtt, "{}\n{text}\n\n", cue.range('.'));
    }
    vtt
}

fn cues(text: &str) -> Result<Vec<Cue>, BadCaptions> {
    let text = text.replace('\u{feff}', "").replace("\r\n", "\n").replace('\r', "\n");
    let is_vtt = text.trim_start().starts_with("WEBVTT");
    let mut styled = read::cues(&text, is_vtt)?;
    styled.sort_by_key(|cue| cue.start_ms);
    let has_word_times = text.split(['<', '>']).any(|tag| read::time(tag).is_some());
    let cues = repeats::without_scrolling(repeats::without_styles(styled, is_vtt), has_word_times);
    if cues.is_empty() { Err(BadCaptions::Empty) } else { Ok(cues) }
}

/// The text of a stored file is plain already, even where it looks like markup or a time.
fn stored_cues(srt: &str) -> Vec<Cue> {
    let cue = |block: &str| {
        let mut lines = block.lines().skip(1);
        let range = read::range(lines.next()?)?;
        Some(Cue { lines: lines.map(str::to_owned).collect(), ..range })
    };
    let stored: Option<Vec<Cue>> = srt.split_terminator("\n\n").map(cue).collect();
    stored.filter(|_| !srt.contains('\r')).unwrap_or_else(|| cues(srt).unwrap_or_default())
}

impl Cue {
    fn range(&self, mark: char) -> String {
        let write = |ms: u32| {
            format!("{:02}:{:02}:{:02}{mark}{:03}", ms / 3_600_000, ms / 60_000 % 60, ms / 1_000 % 60, ms % 1_000)
        };
        format!("{} --> {}", write(self.start_ms), write(self.end_ms))
    }
}
