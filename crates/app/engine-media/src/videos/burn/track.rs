//! Which captions show when. They are laid out and drawn one picture at a time, so a long video needs no more memory.

use std::collections::VecDeque;
use std::ops::Range;

use cards::subtitles::{Band, Caption, Subtitler};
use domain::document::subtitles::Sentence;
use domain::media::Size;

/// A shorter pause between two sentences would only flicker.
const PAUSE_MIN_MS: u32 = 100;
/// A shorter overlap is loose timing, and not two people speaking at once.
const OVERLAP_MIN_MS: u32 = 300;

/// The band from this time until the next picture.
pub struct Picture {
    pub at_ms: u32,
    pub lines: Vec<String>,
    pub rgba: Vec<u8>,
}

/// Its first picture is at 0, and its last is clear.
pub struct Track {
    pub band: Band,
    subtitler: Subtitler,
    video: cards::Size,
    waiting: VecDeque<Sentence>,
    /// The remaining captions of the sentences that have begun.
    begun: Vec<(Range<u32>, Caption)>,
    next_ms: Option<u32>,
}

impl Track {
    pub fn new(subtitler: Subtitler, mut sentences: Vec<Sentence>, Size { width, height }: Size) -> Self {
        sentences.retain(|sentence| sentence.start_ms < sentence.end_ms);
        sentences.sort_by_key(|sentence| sentence.start_ms);
        let starts: Vec<u32> = sentences.iter().map(|sentence| sentence.start_ms).collect();
        for (sentence, next) in sentences.iter_mut().zip(starts.into_iter().skip(1)) {
            let overlap = OVERLAP_MIN_MS.min((sentence.end_ms - sentence.start_ms) / 2);
            if (sentence.end_ms - overlap..sentence.end_ms.saturating_add(PAUSE_MIN_MS)).contains(&next) {
                sentence.end_ms = next;
            }
        }
        let video = cards::Size { width, height };
        let band = Band::of(video, most_at_once(&sentences));
        Self { band, subtitler, video, waiting: sentences.into(), begun: Vec::new(), next_ms: Some(0) }
    }

    /// A sentence's captions share its time by their lengths.
    fn begin(&mut self, sentence: &Sentence) {
        let captions = self.subtitler.captions(&sentence.text, self.video);
        let length = |caption: &Caption| caption.lines().concat().chars().count() as u64;
        let total = captions.iter().map(length).sum::<u64>().max(1);
        let duration = u64::from(sentence.end_ms - sentence.start_ms);
        let time = |done: u64| sentence.start_ms + u32::try_from(duration * done / total).unwrap_or_default();
        let mut done = 0;
        for caption in captions {
            let start_ms = time(done);
            done += length(&caption);
            self.begun.push((start_ms..time(done), caption));
        }
    }
}

impl Iterator for Track {
    type Item = Picture;

    fn next(&mut self) -> Option<Picture> {
        let at_ms = self.next_ms?;
        while self.waiting.front().is_some_and(|sentence| sentence.start_ms <= at_ms) {
            let sentence = self.waiting.pop_front()?;
            self.begin(&sentence);
        }
        self.begun.retain(|(time, _)| time.end > at_ms);
        let ends = self.begun.iter().map(|(time, _)| time.end);
        self.next_ms = ends.chain(self.waiting.front().map(|sentence| sentence.start_ms)).min();
        let shown = self.begun.iter().filter(|(time, _)| time.contains(&at_ms));
        let shown: Vec<&Caption> = shown.map(|(_, caption)| caption).collect();
        let lines = shown.iter().flat_map(|caption| caption.lines()).cloned().collect();
        Some(Picture { at_ms, lines, rgba: self.subtitler.draw(&shown, self.video, self.band)? })
    }
}

/// `sentences` are in the order of their starts.
fn most_at_once(sentences: &[Sentence]) -> usize {
    let mut ends: Vec<u32> = sentences.iter().map(|sentence| sentence.end_ms).collect();
    ends.sort_unstable();
    let ended = |sentence: &Sentence| ends.partition_point(|end| *end <= sentence.start_ms);
    sentences.iter().enumerate().map(|(index, sentence)| index + 1 - ended(sentence)).max().unwrap_or(1)
}
