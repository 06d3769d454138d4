//! Splits a pasted email or chat into lines without quote marks and time stamps, and finds our own message in them.

use std::collections::HashMap;

use contract::questions::Question;

use super::bank::{Bank, Phrases, words};
use super::reply::number;
use super::reply_end::{is_farewell, is_name};
use crate::chat_marks::{self, Sent, is_stamp};

/// A line of this many dashes separates. Two start a signature.
const RULE_MIN: usize = 3;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Role<'a> {
    #[default]
    Text,
    /// The line's text is what stood before it, such as its number.
    Question(&'a Question),
    /// The last sentence of our message.
    Closing,
    /// The start of our message, with the name of the other business that it was written for, if any.
    Opening(Option<&'a str>),
    /// A mail's header or footer.
    Boundary,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Line<'a> {
    pub role: Role<'a>,
    pub text: String,
    /// How often it was quoted.
    pub depth: usize,
    /// Empty outside a chat.
    pub sender: String,
    /// Counts a chat's messages.
    pub message: usize,
    /// Counts a chat's changes of sender.
    pub turn: usize,
    pub sent: Sent,
    /// The line, if a program seems to have written all of it, such as "<Media omitted>". Then `text` is empty.
    pub notice: String,
    /// A line of dashes comes before it.
    pub is_after_rule: bool,
    /// A farewell, a name, a mail program's footer or more of our quoted message follows it in the same mail. Disclaimers come
    /// after all of these.
    pub is_in_body: bool,
    /// Its index among all lines.
    pub place: usize,
}

/// What our own messages may contain.
#[derive(Debug)]
pub(super) struct Ours {
    pub questions: Vec<Question>,
    pub business: String,
    pub other_businesses: Vec<String>,
}

/// With plain line breaks, and without the control and direction marks that mail and chat programs add.
pub(super) fn visible(text: &str) -> String {
    let mut text = text.replace("\r\n", "\n").replace(['\r', '\u{2028}', '\u{2029}'], "\n");
    text.retain(|letter| match letter {
        '\n' | '\t' => true,
        '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{feff}' | '\u{fffc}' => false,
        '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' => false,
        _ => !letter.is_control(),
    });
    text
}

/// The lines with their senders, and without quote marks, time stamps and programs' notices.
fn unwrapped<'a>(text: &str) -> Vec<Line<'a>> {
    let text = text.replace("\r\n", "\n");
    let raw: Vec<&str> = text.split(['\n', '\r', '\u{2028}', '\u{2029}']).collect();
    let shown: Vec<String> = raw.iter().map(|line| visible(line)).collect();
    let is_mark = |letter: char| letter == '>' || letter == '|' || letter.is_whitespace();
    let mut lines = Vec::new();
    // what the next line takes over from those before it
    let mut state = Line::default();
    let headers = chat_marks::headers(&shown, |line| number(line, false).is_some());
    for ((raw, whole), header) in raw.iter().zip(&shown).zip(headers) {
        if let Some(header) = header {
            state.message += 1;
            state.turn += usize::from(header.sender != state.sender);
            state.sent = Sent::of(header.stamp);
            header.sender.clone_into(&mut state.sender);
        }
        let body = header.map_or(whole.as_str(), |header| header.text);
        let depth = body.chars().take_while(|letter| is_mark(*letter)).filter(|mark| !mark.is_whitespace()).count();
        let text = body.trim_start_matches(is_mark).trim_end_matches("<This message was edited>").trim_end();
        let is_attachment = [("<", ">"), ("[image", "]"), ("[cid:", "]"), ("image omitted", "")]
            .into_iter()
            .any(|(start, end)| text.starts_with(start) && text.ends_with(end) && !text.contains(['/', '@']));
        // WhatsApp starts its own words with a direction mark
        let is_marked = header.is_some() && raw.contains(": \u{200e}") && number(text, false).is_none();
        let is_rule = text.chars().count() >= RULE_MIN && text.chars().all(|sign| "-_=*—".contains(sign));
        let mut line = Line { depth, ..state.clone() };
        if is_attachment || is_marked || (header.is_some() && text.is_empty()) {
            whole.trim().clone_into(&mut line.notice);
        } else if !is_rule {
            text.clone_into(&mut line.text);
        }
        state.is_after_rule = is_rule || (state.is_after_rule && text.is_empty());
        lines.push(line);
    }
    lines
}

/// A line like "From: 9am" is no header if it stands between two numbers that follow each other.
fn keep_inside_answers(lines: &mut [Line<'_>]) {
    let numbered =
        lines.iter().enumerate().filter_map(|(at, line)| Some((at, number(&line.text, false)?.0, line.depth)));
    let numbered: Vec<_> = numbered.collect();
    for ((from, first, depth), (to, second, next_depth)) in numbered.iter().zip(numbered.iter().skip(1)) {
        let between = lines.get_mut(*from..*to).unwrap_or_default();
        let starts_mail =
            |line: &Line<'_>| line.role == Role::Boundary && (line.text.contains('@') || line.text.ends_with(':'));
        if first.checked_add(1) == Some(*second) && depth == next_depth && !between.iter().any(starts_mail) {
            between.iter_mut().for_each(|line| line.role = Role::Text);
        }
    }
}

fn split<'a>(text: &str) -> Vec<Line<'a>> {
    let [headers, footers, wrote] = ["words/header", "words/footer", "words/wrote"].map(Phrases::of);
    // Gmail wraps "On …, Ada <ada@example.com> wrote:" anywhere
    let is_attribution =
        |text: &str| text.ends_with(':') && text.contains(char::is_numeric) && wrote.occur_in(&words(text));
    let mut lines = Vec::<Line<'a>>::new();
    for mut line in unwrapped(text) {
        let text = line.text.as_str();
        let field = text.split_once(':').map(|(name, _)| words(name)).filter(|name| !name.is_empty());
        if is_attribution(text) {
            line.role = Role::Boundary;
        } else if let Some(before) = lines.last_mut().filter(|before| before.text.split(' ').any(is_stamp))
            && is_attribution(&format!("{} {text}", before.text))
        {
            before.role = Role::Boundary;
            line.role = Role::Boundary;
        } else if field.is_some_and(|name| headers.make_up(&name))
            || footers.at_start(&words(text)).is_some()
            || text == "--"
            || text.starts_with("---")
            || text.starts_with("___")
        {
            line.role = Role::Boundary;
        }
        lines.push(line);
    }
    keep_inside_answers(&mut lines);
    lines
}

fn mark_bodies(lines: &mut [Line<'_>]) {
    let footers = Phrases::of("words/footer");
    let mut is_in_body = false;
    for line in lines.iter_mut().rev() {
        line.is_in_body = is_in_body;
        is_in_body = match line.role {
            Role::Text => is_in_body || is_farewell(&line.text) || is_name(&line.text),
            Role::Question(_) | Role::Closing => true,
            Role::Boundary => line.text == "--" || footers.at_start(&words(&line.text)).is_some(),
            Role::Opening(_) => false,
        };
    }
}

/// A word with its line and its bytes there.
type Word = (String, usize, std::ops::Range<usize>);

fn words_of(lines: &[Line<'_>]) -> Vec<Word> {
    let mut all = Vec::new();
    for (number, line) in lines.iter().enumerate() {
        let mut start = 0;
        for piece in line.text.split_inclusive(|letter: char| !letter.is_alphanumeric()) {
            let word = piece.trim_end_matches(|letter: char| !letter.is_alphanumeric());
            all.extend((!word.is_empty()).then(|| (word.to_lowercase(), number, start..start + word.len())));
            start += piece.len();
        }
    }
    all
}

/// Every sentence that one of our messages may have. Of two with the same words, the first counts.
fn sentences(ours: &Ours) -> Vec<(String, Role<'_>)> {
    let mut sentences = Vec::new();
    for question in &ours.questions {
        let first_sentence = question.text.split("? ").next().unwrap_or_default();
        sentences
            .extend([question.text.as_str(), first_sentence].map(|text| (text.to_owned(), Role::Question(question))));
    }
    for bank in Bank::all() {
        // older messages name no business
        sentences.extend([ours.business.as_str(), ""].map(|name| (bank.opening(name), Role::Opening(None))));
        sentences.extend(ours.other_businesses.iter().map(|name| (bank.opening(name), Role::Opening(Some(name)))));
        sentences.push((bank.row("message/closing").text.to_owned(), Role::Closing));
    }
    sentences
}

/// Our sentences are found by their words, so it doesn't matter how they were wrapped or which quotes they were given.
pub(super) fn lines<'a>(text: &str, ours: &'a Ours) -> Vec<Line<'a>> {
    let mut by_first_word = HashMap::<String, Vec<(Vec<String>, Role<'a>)>>::new();
    for (text, role) in sentences(ours) {
        let words = words(&text);
        by_first_word.entry(words.first().cloned().unwrap_or_default()).or_default().push((words, role));
    }
    let mut lines = split(text);
    let all = words_of(&lines);
    let mut found = Vec::new();
    let mut at = 0;
    while let Some(first) = all.get(at) {
        let matches = by_first_word.get(&first.0).into_iter().flatten().filter_map(|(words, role)| {
            let there = all.get(at..at + words.len()).filter(|there| there.iter().map(|word| &word.0).eq(words))?;
            Some((words.len(), there.last()?, *role))
        });
        let longest = matches.min_by_key(|(length, ..)| std::cmp::Reverse(*length));
        found.extend(longest.map(|(_, last, role)| (first, last, role)));
        at += longest.map_or(1, |(length, ..)| length);
    }
    // from the end, so that the earlier places stay right
    for ((_, from, start), (_, to, end), role) in found.into_iter().rev() {
        let (Some(first), Some(last)) = (lines.get(*from), lines.get(*to)) else { continue };
        let before = first.text.get(..start.start).unwrap_or_default().trim_end_matches(['¿', '*', '_', '"', '“', ' ']);
        let (before, label) = match before.rsplit_once(' ') {
            Some((earlier, label)) if earlier.contains(' ') && label.starts_with(char::is_numeric) => (earlier, label),
            Some((earlier, _)) if earlier.contains(' ') => (before, ""),
            _ => ("", before),
        };
        let after = last
            .text
            .get(end.end..)
            .unwrap_or_default()
            .trim_start_matches(['?', '.', ':', '*', '_', '"', '”', '»', '\u{a0}']);
        let after = after.trim_start_matches([' ', '?', '-', '–', '—', '>', ':', '→']);
        let parts = [(first, Role::Text, before), (first, role, label), (last, Role::Text, after)];
        let parts = parts.into_iter().filter(|(_, role, text)| *role != Role::Text || !text.is_empty());
        let parts: Vec<Line<'a>> =
            parts.map(|(line, role, text)| Line { role, text: text.to_owned(), ..line.clone() }).collect();
        lines.splice(*from..=*to, parts);
    }
    for (place, line) in lines.iter_mut().enumerate() {
        line.place = place;
    }
    mark_bodies(&mut lines);
    lines
}
