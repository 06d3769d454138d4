//! Finds the sender and the time that chat programs put before each message.

use jiff::ToSpan as _;
use jiff::civil::Date;

/// Bytes of a sender's name, or of a time stamp.
const STAMP_MAX: usize = 45;
/// A date and a time have at least this many.
const DATED_DIGITS: usize = 7;
/// Somebody who writes again within this many minutes may still be giving the same answer.
const FOLLOW_UP_MINUTES: u32 = 10;
/// A stamp's day is looked for this many days back.
const STAMP_DAYS_MAX: usize = 28;

#[derive(Debug, Clone, Copy)]
pub(crate) struct Header<'a> {
    pub sender: &'a str,
    pub stamp: &'a str,
    /// The rest of the line.
    pub text: &'a str,
    /// What separates the name and the time, if the line could also be part of an answer, like "Tuesday — 18:30".
    doubtful_form: Option<&'static str>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Sent {
    /// The stamp without its hour and minute.
    day: String,
    minute: u32,
}

impl Sent {
    pub fn of(stamp: &str) -> Self {
        let time = stamp.split([' ', ',', '[', ']', '\u{202f}', '\u{a0}']).find(|piece| has_time(piece)).unwrap_or("");
        let mut numbers = time.split(|c: char| !c.is_ascii_digit()).filter_map(|number| number.parse::<u8>().ok());
        let hour = u32::from(numbers.next().unwrap_or(0));
        let minute = u32::from(numbers.next().unwrap_or(0));
        Self { day: stamp.replacen(time, "", 1), minute: hour * 60 + minute }
    }

    pub fn is_soon_after(&self, earlier: &Self) -> bool {
        self.day == earlier.day && self.minute.abs_diff(earlier.minute) <= FOLLOW_UP_MINUTES
    }
}

pub(crate) fn has_time(text: &str) -> bool {
    text.as_bytes().windows(3).any(|three| matches!(three, [b'0'..=b'9', b':', b'0'..=b'9']))
}

/// A time of day with or without a date, and nothing else.
pub(crate) fn is_stamp(text: &str) -> bool {
    text.len() <= STAMP_MAX && has_time(text) && text.matches(char::is_alphabetic).count() <= 7
}

fn is_dated(stamp: &str) -> bool {
    stamp.matches(char::is_numeric).count() >= DATED_DIGITS
}

fn header(line: &str) -> Option<Header<'_>> {
    // WhatsApp: "[10:32, 04/01/2027] Ada: …" when copied, and "04/01/2027, 10:32 - Ada: …" when exported
    let copied = line.strip_prefix('[').and_then(|rest| rest.split_once(']'));
    let exported = line.split_once(" - ").filter(|(stamp, _)| is_dated(stamp));
    if let Some((stamp, rest)) = copied.or(exported).filter(|(stamp, _)| is_stamp(stamp)) {
        let named = rest.split_once(':').filter(|(name, _)| name.len() <= STAMP_MAX);
        let (sender, text) = named.or(copied.map(|_| (rest, "")))?;
        let is_certain = named.is_some() && is_dated(stamp);
        return Some(Header { sender: sender.trim(), stamp, text, doubtful_form: (!is_certain).then_some("]") });
    }
    // Telegram, Slack and Discord put the name and the time on a line of their own
    let (gap, (sender, stamp)) = [" [", "  ", " — "].into_iter().find_map(|gap| Some((gap, line.split_once(gap)?)))?;
    let is_name = sender.len() <= STAMP_MAX && sender.split(' ').count() <= 3 && !sender.contains(char::is_numeric);
    let time = stamp.rsplit(" at ").next()?;
    let is_certain = gap == " [" && is_dated(time);
    (is_name && is_stamp(time) && !time.contains(['-', '–']) && !time.contains(" to ")).then_some(Header {
        sender: sender.trim(),
        stamp,
        text: "",
        doubtful_form: (!is_certain).then_some(gap),
    })
}

/// Each line's header. A doubtful form counts only if the text begins with it, or if it heads the first answer.
pub(crate) fn headers(lines: &[String], is_answer: impl Fn(&str) -> bool) -> Vec<Option<Header<'_>>> {
    let found: Vec<_> = lines.iter().map(|line| header(line.trim())).collect();
    let written = || lines.iter().zip(&found).filter(|(line, _)| !line.trim().is_empty());
    let mut before = None;
    let mut first_answer = None;
    for (line, header) in written() {
        if is_answer(header.map_or(line.as_str(), |header| header.text).trim()) {
            first_answer = header.or(before);
            break;
        }
        before = *header;
    }
    let opening = written().next().and_then(|(_, header)| *header);
    let form = opening.or(first_answer).and_then(|header| header.doubtful_form);
    let counts = |header: &Header<'_>| header.doubtful_form.is_none() || header.doubtful_form == form;
    found.into_iter().map(|header| header.filter(counts)).collect()
}

fn certain_header(line: &str) -> Option<Header<'_>> {
    header(line.trim().trim_start_matches('\u{200e}')).filter(|header| header.doubtful_form.is_none())
}

/// The line without pairs of `mark` around words. With `keeps_words` false, the words go too.
fn unmarked(line: &str, mark: char, keeps_words: bool) -> String {
    let is_word = |letter: char| letter.is_alphanumeric() || letter == mark;
    let mut plain = String::new();
    let mut rest = line;
    while let Some((before, from_mark)) = rest.split_once(mark) {
        plain.push_str(before);
        let opens = plain.chars().next_back().is_none_or(|letter| letter.is_whitespace() || "*_~(".contains(letter));
        let is_pair =
            |(words, after): &(&str, &str)| !words.is_empty() && words.trim() == *words && !after.starts_with(is_word);
        rest = match from_mark.split_once(mark).filter(|pair| opens && is_pair(pair)) {
            Some((words, after)) if keeps_words => {
                plain.push_str(words);
                after
            }
            Some((_, after)) => after.trim_start(),
            None => {
                plain.push(mark);
                from_mark
            }
        };
    }
    plain + rest
}

/// The words of copied messages, without their stamps and senders, WhatsApp's `*bold*` and `_italic_`, and what is `~struck~` out.
pub(crate) fn without_chat_marks(text: &str) -> String {
    let words = |line: &str| {
        let header = certain_header(line);
        let said = header.map_or(line, |header| header.text.trim());
        let plain = unmarked(&unmarked(&unmarked(said, '~', false), '*', true), '_', true);
        (header.is_none() || !plain.is_empty()).then_some(plain)
    };
    Vec::from_iter(text.lines().filter_map(words)).join("\n").trim().to_owned()
}

/// The day of the first of the messages that were `pasted_on` a day, whichever way round its stamp has the month. By default, that day.
pub(crate) fn day_sent(text: &str, pasted_on: Date) -> Date {
    let day = text.lines().find_map(certain_header).map(|header| Sent::of(header.stamp).day).unwrap_or_default();
    let numbers = Vec::from_iter(
        day.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse::<i8>().ok()),
    );
    let is_it =
        |day: &Date| numbers.starts_with(&[day.day(), day.month()]) || numbers.starts_with(&[day.month(), day.day()]);
    pasted_on.series((-1).days()).take(STAMP_DAYS_MAX).find(is_it).unwrap_or(pasted_on)
}
