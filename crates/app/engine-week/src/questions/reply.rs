//! Finds which part of a client's reply answers which question: by the quoted question, by its number, or else by order.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use contract::questions::Question;

use super::bank::{Phrases, words};
use super::reply_end::{ends_sentence, has_contact, is_farewell, is_name, joined, reads_as_answer};
use super::reply_lines::{Line, Ours, Role, lines};

pub(super) static LABELS: LazyLock<Phrases> = LazyLock::new(|| Phrases::of("words/label"));
static GREETINGS: LazyLock<Phrases> = LazyLock::new(|| Phrases::of("words/greeting"));

#[derive(Debug, Default)]
pub(super) struct Reading {
    pub answers: Vec<(Question, String)>,
    /// The lines that are neither ours nor in an answer.
    pub left_over: Vec<String>,
    /// The text quotes our message to this other business.
    pub other_business: Option<String>,
}

type Numbered<'a> = BTreeMap<u8, &'a Question>;
type Block<'a> = (&'a Question, Vec<Line<'a>>);

/// `numbered` has the questions of the last message. The numbers of quoted questions come first, since it may answer an older one.
pub(super) fn read(text: &str, ours: &Ours, numbered: &BTreeMap<u8, Question>) -> Reading {
    let lines = lines(text, ours);
    let mut numbers: Numbered<'_> = numbered.iter().map(|(number, question)| (*number, question)).collect();
    for line in lines.iter().rev() {
        if let (Role::Question(question), Some((number, _))) = (line.role, number(&line.text, false)) {
            numbers.insert(number, question);
        }
    }
    let (mut blocks, free) = under_questions(&lines);
    blocks.retain(|(_, lines)| has_words(lines));
    // the newest message comes first in a thread, and older ones number other questions
    let mut unquoted = free.iter().map(|lines| by_number(lines, &numbers)).find(|found| !found.is_empty());
    if unquoted.is_none() && blocks.is_empty() {
        unquoted = free.iter().find_map(|lines| by_order(lines, &numbers));
    }
    let mut reading = Reading::default();
    let mut used = BTreeSet::new();
    for blocks in [unquoted.unwrap_or_default(), blocks] {
        for ((question, lines), count) in blocks.iter().zip(1..) {
            if reading.answers.iter().all(|(other, _)| other.id != question.id) {
                let answer = joined(lines, count == blocks.len());
                used.extend(answer.places);
                reading.answers.push(((*question).clone(), answer.text));
            }
        }
    }
    reading.left_over = lines.iter().filter(|line| !used.contains(&line.place)).filter_map(left_over).collect();
    reading.other_business = lines.iter().find_map(|line| match line.role {
        Role::Opening(name) => name.map(str::to_owned),
        _ => None,
    });
    reading
}

fn has_words(lines: &[Line<'_>]) -> bool {
    !joined(lines, false).text.is_empty()
}

fn left_over(line: &Line<'_>) -> Option<String> {
    let text = if line.text.is_empty() { &line.notice } else { &line.text };
    let is_only_a_number = match line.role {
        Role::Text | Role::Boundary => number(text, false).is_some_and(|(_, rest)| rest.is_empty()),
        _ => text.contains(char::is_numeric),
    };
    (!is_only_a_number && !text.chars().all(|sign| sign.is_ascii_punctuation())).then(|| text.clone())
}

/// The lines under each quoted question, and the runs of lines that are under none.
fn under_questions<'a>(lines: &[Line<'a>]) -> (Vec<Block<'a>>, Vec<Vec<Line<'a>>>) {
    let (mut blocks, mut free) = (Vec::<Block<'_>>::new(), Vec::new());
    let is_blank = |lines: &[Line<'_>]| lines.iter().all(|line| line.text.is_empty());
    for run in lines.chunk_by(|_, next| next.role == Role::Text) {
        let Some((head, rest)) = run.split_first() else { continue };
        let is_reply = |line: &Line<'_>| line.depth < head.depth || line.sender != head.sender;
        let replies: Vec<_> = rest.iter().filter(|line| is_reply(line)).cloned().collect();
        let has_replies = !is_blank(&replies);
        let own = if has_replies { replies } else { rest.to_vec() };
        let is_inline = blocks.iter().any(|(_, lines)| !is_blank(lines));
        match head.role {
            Role::Text => free.push(run.to_vec()),
            // all answers stand below the last question
            Role::Question(_) if !blocks.is_empty() && !is_inline && starts(&own, 1, false) => free.push(own),
            Role::Question(question) => blocks.push((question, without_own_number(own, head))),
            Role::Closing if is_inline => {
                if let Some((_, last)) = blocks.last_mut().filter(|(_, last)| has_replies && is_blank(last)) {
                    *last = own;
                }
            }
            Role::Closing if has_replies => free.push(own),
            // anything else after our message or a footer is a signature
            Role::Opening(_) | Role::Closing | Role::Boundary => free.extend(starts(&own, 1, true).then_some(own)),
        }
    }
    (blocks, free)
}

/// An answer may repeat its question's number, unless that starts a list.
fn without_own_number<'a>(mut lines: Vec<Line<'a>>, question: &Line<'_>) -> Vec<Line<'a>> {
    if let Some((own, _)) =
        number(&question.text, false).filter(|(own, _)| !starts(&lines, own.saturating_add(1), false))
        && let Some(first) = lines.iter_mut().find(|line| !line.text.is_empty())
        && let Some((_, text)) = number(&first.text, false).filter(|(found, _)| *found == own)
    {
        first.text = text.to_owned();
    }
    lines
}

/// The number and the rest of "1. …", "Q2: …" or "(3) …", but not of "1.5 kg" or "2-3 days". With `bare`, also of "1 …".
pub(super) fn number(line: &str, bare: bool) -> Option<(u8, &str)> {
    let (label, rest) = line.split_at_checked(line.find(|letter: char| letter.is_ascii_digit())?)?;
    let (digits, rest) =
        rest.split_at_checked(rest.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(rest.len()))?;
    let text =
        rest.trim_start_matches(['.', ')', ':', '-', '–', '—', '/', '*', ' ', '\t', '\u{a0}', '\u{fe0f}', '\u{20e3}']);
    let mark = rest.strip_suffix(text)?;
    let is_value = text.starts_with(char::is_numeric) && !mark.ends_with(char::is_whitespace);
    let is_marked = !mark.trim().is_empty() || (!mark.is_empty() && (bare || label.ends_with(['#', 'Q', 'q', 'A'])));
    let is_label = !label.contains(['£', '$', '€']) && LABELS.make_up(&words(label));
    (is_marked && is_label && !is_value && mark != "-").then_some((digits.parse().ok()?, text))
}

fn starts(lines: &[Line<'_>], wanted: u8, bare: bool) -> bool {
    lines.iter().any(|line| number(&line.text, bare).is_some_and(|(number, _)| number == wanted))
}

/// Breaks up "1) … 2) … 3) …".
fn unfolded<'a>(line: &Line<'a>, count: usize) -> Option<Vec<Line<'a>>> {
    let mark = line.text.strip_prefix('1')?.chars().next().filter(|mark| ".):".contains(*mark))?;
    let mut text = line.text.clone();
    for number in 2..=count {
        let (before, after) = text.rsplit_once(&format!(" {number}{mark} "))?;
        text = format!("{before}\n{number}{mark} {after}");
    }
    Some(text.lines().map(|text| Line { text: text.to_owned(), ..line.clone() }).collect())
}

/// Whether the numbered line at `at` follows a colon, or is a 1 that a 2 follows.
fn starts_list(lines: &[Line<'_>], at: usize, bare: bool) -> bool {
    let (before, rest) = lines.split_at_checked(at).unwrap_or_default();
    let is_announced = before.iter().rfind(|line| !line.text.is_empty()).is_some_and(|line| line.text.ends_with(':'));
    let numbers = rest.iter().filter_map(|line| Some(number(&line.text, bare)?.0));
    is_announced || numbers.take(2).eq([1, 2])
}

fn by_number<'a>(lines: &[Line<'a>], numbers: &Numbered<'a>) -> Vec<Block<'a>> {
    let bare = !starts(lines, 1, false) && starts(lines, 1, true) && starts(lines, 2, true);
    let is_folded = !starts(lines, 2, bare);
    let lines = lines
        .iter()
        .flat_map(|line| unfolded(line, numbers.len()).filter(|_| is_folded).unwrap_or_else(|| vec![line.clone()]));
    let lines: Vec<Line<'a>> = lines.collect();
    let (mut blocks, mut next_item) = (Vec::<Block<'a>>::new(), None);
    // a correction such as "1. Make that four", or a point of the client's own, belongs to no answer
    let mut is_stray = false;
    for (at, line) in lines.iter().enumerate() {
        if let Some((number, text)) = number(&line.text, bare) {
            // a list inside an answer starts with a number that is taken, and goes on while its numbers come again
            let is_item = next_item == Some(number) && starts(lines.get(at + 1..).unwrap_or_default(), number, bare);
            let question =
                numbers.get(&number).filter(|one| !is_item && blocks.iter().all(|(other, _)| other.id != one.id));
            let is_listed = next_item == Some(number) || starts_list(&lines, at, bare);
            // a higher number may be a date or an amount that a wrapped line begins with
            is_stray = question.is_none() && (is_stray || (!is_listed && usize::from(number) <= numbers.len() + 1));
            next_item = number.checked_add(1).filter(|_| question.is_none() && !is_stray);
            if let Some(question) = question {
                blocks.push((*question, vec![Line { text: text.to_owned(), ..line.clone() }]));
                continue;
            }
        }
        if let Some((_, own)) = blocks.last_mut().filter(|_| !is_stray) {
            own.push(line.clone());
        }
    }
    blocks
}

/// Only if there are just as many paragraphs as questions, or one paragraph has just as many lines.
fn by_order<'a>(lines: &[Line<'a>], numbers: &Numbered<'a>) -> Option<Vec<Block<'a>>> {
    let is_opening = |line: &&Line<'a>| line.text.is_empty() || GREETINGS.at_start(&words(&line.text)).is_some();
    let body: Vec<Line<'a>> =
        lines.iter().skip_while(is_opening).take_while(|line| !is_farewell(&line.text)).cloned().collect();
    let paragraphs = body.chunk_by(|one, next| !one.text.is_empty() && one.message == next.message);
    let mut paragraphs: Vec<_> = paragraphs.filter(|lines| has_words(lines)).collect();
    let is_introduction = |lines: &[Line<'a>]| lines.len() <= 2 && joined(lines, false).text.ends_with(':');
    if paragraphs.first().is_some_and(|lines| is_introduction(lines)) {
        paragraphs.remove(0);
    }
    let signature = paragraphs.iter().zip(1..).position(|(lines, place)| is_signature(lines, place, numbers.len()));
    paragraphs.truncate(signature.unwrap_or(usize::MAX));
    // browsers leave out a list's numbers when it is copied
    let lists: Vec<_> = paragraphs.iter().filter_map(|lines| items(lines, numbers.len())).collect();
    let answers = match lists.as_slice() {
        _ if paragraphs.len() == numbers.len() => paragraphs.iter().map(|lines| lines.to_vec()).collect(),
        [list] => list.clone(),
        _ => return None,
    };
    Some(numbers.values().copied().zip(answers).collect())
}

/// A few words may be an answer too, so its `place` among the `count` answers matters.
fn is_signature(paragraph: &[Line<'_>], place: usize, count: usize) -> bool {
    let Some(first) = paragraph.first().filter(|first| !reads_as_answer(&first.text)) else { return false };
    place > count || (place == count && is_name(&first.text)) || paragraph.iter().any(|line| has_contact(&line.text))
}

/// The paragraph's lines, if there are `count` and each stands alone. A mail program breaks lines in mid-sentence.
fn items<'a>(paragraph: &[Line<'a>], count: usize) -> Option<Vec<Vec<Line<'a>>>> {
    let lines: Vec<_> = paragraph.iter().filter(|line| !line.text.is_empty()).collect();
    let is_break =
        |(one, next): (&&Line<'a>, &&Line<'a>)| ends_sentence(&one.text) || next.text.starts_with(char::is_uppercase);
    let stand_alone = lines.iter().zip(lines.iter().skip(1)).all(is_break);
    let is_signed = lines.last().is_some_and(|line| is_signature(std::slice::from_ref(*line), count, count));
    (lines.len() == count && stand_alone && !is_signed)
        .then(|| lines.into_iter().map(|line| vec![line.clone()]).collect())
}
