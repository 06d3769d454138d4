//! Splits a sentence into captions of one or two lines. It prefers few and even captions that end at punctuation.

use std::ops::Range;

use shaping::Paragraph;

/// A caption shrinks this far to keep a long word whole.
const SCALE_MIN: f32 = 0.6;

/// One or two lines, as ranges of bytes.
pub type Lines = Vec<Range<usize>>;

/// `room` is a line's width in em. Only a line with a single word can be wider.
pub fn captions(paragraph: &Paragraph, room: f32) -> Vec<Lines> {
    let breaks = breaks(paragraph, room);
    let lines_from = |(index, start): (usize, usize)| {
        let ends = breaks.iter().copied().enumerate().skip(index + 1);
        ends.take_while(move |(next, end)| *next == index + 1 || paragraph.width(start..*end) <= room)
    };
    let fill = |line: Range<usize>| (paragraph.width(line) / room).min(1.0);
    // for each break, the cheapest way to the end: its cost, the ends of its first caption's lines, and the break after that
    let mut best = vec![(0.0, [0; 2], usize::MAX); breaks.len()];
    for (index, start) in breaks.iter().copied().enumerate().rev().skip(1) {
        let mut cheapest = (f32::MAX, [0; 2], usize::MAX);
        for first @ (_, middle) in lines_from((index, start)) {
            for (next, end) in [first].into_iter().chain(lines_from(first)) {
                let (upper, lower) = (fill(start..middle), fill(middle..end));
                let mut cost = 1.0 + 1.5 * (1.0 - (upper + lower) / 2.0).powi(2);
                cost += break_cost(paragraph.text(start..end)) + best.get(next).map_or(0.0, |rest| rest.0);
                cost += run_on_cost(paragraph.text(start..middle)) + run_on_cost(paragraph.text(middle..end));
                if middle < end {
                    cost += 0.1 + 0.4 * (upper - lower).powi(2) + 0.25 * break_cost(paragraph.text(start..middle));
                }
                if cost < cheapest.0 {
                    cheapest = (cost, [middle, end], next);
                }
            }
        }
        if let Some(best) = best.get_mut(index) {
            *best = cheapest;
        }
    }
    let (mut captions, mut index, mut start) = (Vec::new(), 0, 0);
    while let Some(&(_, [middle, end], next)) = best.get(index).filter(|way| way.2 != usize::MAX) {
        captions.push([start..middle, middle..end].into_iter().filter(|line| !line.is_empty()).collect());
        (index, start) = (next, end);
    }
    captions
}

/// The text's start, the ends of its words, and places within those that no caption could hold.
fn breaks(paragraph: &Paragraph, room: f32) -> Vec<usize> {
    let (mut breaks, mut start) = (vec![0], 0);
    for &end in paragraph.word_ends() {
        while start < end {
            let width = paragraph.width(start..end);
            let parts = (width * SCALE_MIN / room).ceil();
            start = if parts > 1.0 { paragraph.line_end(start, width / parts).min(end) } else { end };
            breaks.push(start);
        }
    }
    breaks
}

/// How much it disturbs a reader if a caption ends after this text.
fn break_cost(before: &str) -> f32 {
    match before.trim_end_matches([' ', '\u{A0}', '\u{202F}', '"', '”', '“', '»', '«', ')', '」']).chars().last()
    {
        Some('.' | '!' | '?' | '…' | '。' | '！' | '？' | '؟' | '।') => 0.0,
        Some(',' | ';' | ':' | '、' | '，' | '،') => 0.1,
        // within a word or an address, or after the dash that starts a speaker's turn
        Some('-' | '/' | '\u{AD}') => 1.5,
        _ => 0.5,
    }
}

/// A new sentence is best on a new line, and another speaker's belongs there.
fn run_on_cost(line: &str) -> f32 {
    let cost = |(at, mark): (usize, &str)| match line.split_at(at + mark.len()).1.strip_prefix(' ') {
        Some(next) if next.starts_with(['-', '–', '—']) => 10.0,
        Some(_) => 0.3,
        None => 0.0,
    };
    line.match_indices(['.', '?', '!', '…']).map(cost).fold(0.0, f32::max)
}

/// The line as it is shown. A word that had to be broken gets a hyphen, unless that would change an address.
pub fn text(paragraph: &Paragraph, line: Range<usize>) -> String {
    let text = Paragraph::printed(paragraph.text(line.clone()));
    let is_broken = paragraph.word_ends().binary_search(&line.end).is_err();
    let whole = paragraph.text(0..paragraph.word_ends().last().copied().unwrap_or(0));
    let (before, after) = whole.split_at_checked(line.end).unwrap_or_default();
    let mut word = before.rsplit(' ').take(1).chain(after.split(' ').take(1));
    let is_word = word.all(|part| !part.trim_end_matches('.').contains(['/', '@', '#', '.']));
    if is_broken && is_word && text.ends_with(char::is_alphabetic) { text + "-" } else { text }
}
