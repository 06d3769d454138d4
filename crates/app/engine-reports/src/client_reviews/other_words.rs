//! What is left of a pasted message once the replies that `page.js` wrote are taken out. Nothing here knows what a word means.

use std::collections::BTreeSet;
use std::ops::Range;

use contract::program::Language;
use engine_core::texts::texts;
use jiff::civil::Date;

use super::message::single_spaced;
use super::reply::Reply;

/// Bytes of a chat's time stamp, or of a sender's name.
const STAMP_MAX: usize = 45;
/// Enough for "p. m.".
const STAMP_LETTERS_MAX: usize = 2;

/// The words that one review's page puts into its replies.
pub(super) struct Wording {
    client: String,
    language: Language,
    /// Of the period in the title.
    date_words: BTreeSet<String>,
}

impl Wording {
    pub fn new(client: &str, language: Language) -> Self {
        let days = (1..=12).filter_map(|month| Date::new(2000, month, 1).ok());
        let dates: Vec<String> = days.map(|day| texts(language).reports.full_day(day)).collect();
        let date_words = dates.iter().flat_map(|date| words(date)).map(str::to_owned).collect();
        Self { client: client.to_owned(), language, date_words }
    }

    /// The parts of `text` that the page wrote for this reply: its title, lists of numbers, comments and code.
    pub fn own_parts(&self, text: &str, reply: &Reply) -> Vec<Range<usize>> {
        let t = texts(self.language).client_review;
        let labels = [(t.approved(), Some(true)), (t.changes_requested(), Some(false)), (t.unanswered(), None)];
        let lists = labels.into_iter().filter_map(|(label, verdict)| {
            let numbers: Vec<String> = reply.numbers(verdict).iter().map(u32::to_string).collect();
            let list = (!numbers.is_empty()).then(|| format!("{label}{}", numbers.join(",")))?;
            find_last(text, reply.start..reply.code.start, &list)
        });
        let mut parts: Vec<_> = lists.chain(reply.comments.iter().cloned()).collect();
        let title_end = parts.iter().map(|part| part.start).min().unwrap_or(reply.code.start);
        parts.extend(self.title(text, reply.start..title_end));
        parts.push(reply.code.clone());
        parts
    }

    /// The client's name and the period, where `within` ends with them.
    fn title(&self, text: &str, within: Range<usize>) -> Option<Range<usize>> {
        let name = find_last(text, within.clone(), &self.client)?;
        let after = text.get(name.end..within.end)?;
        let last_line = after.rsplit_once('\n').filter(|(_, last)| is_chat_header(last.trim()));
        let period = last_line.map_or(after, |(period, _)| period);
        let has_only_date_signs = period.chars().all(|c| c.is_alphanumeric() || " \n·–-.,".contains(c));
        let is_period = has_only_date_signs && words(period).all(|word| self.date_words.contains(word));
        is_period.then_some(name.start..name.end + period.len())
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty())
}

/// Ignores white space, which wrapping adds anywhere.
fn find_last(text: &str, within: Range<usize>, wanted: &str) -> Option<Range<usize>> {
    let signs = text.get(within.clone())?.char_indices().filter(|(_, c)| !c.is_whitespace());
    let offsets: Vec<usize> = signs.clone().flat_map(|(at, c)| at..at + c.len_utf8()).collect();
    let compact: String = signs.map(|(_, c)| c).collect();
    let wanted: String = wanted.split_whitespace().collect();
    let at = compact.rfind(&wanted)?;
    let found = offsets.get(at..at + wanted.len())?;
    Some(within.start + found.first()?..within.start + found.last()? + 1)
}

/// The lines of `text` without these parts.
pub(super) fn outside(text: &str, mut parts: Vec<Range<usize>>) -> Vec<String> {
    parts.sort_by_key(|part| part.start);
    let mut rest = String::new();
    let mut at = 0;
    for part in parts {
        rest.push_str(text.get(at..part.start).unwrap_or_default());
        rest.push('\n');
        at = at.max(part.end);
    }
    rest.push_str(text.get(at..).unwrap_or_default());
    let is_decoration = |line: &str| line.chars().all(|c| " -_=*[]\u{200b}\u{200e}\u{200f}".contains(c));
    rest.lines().map(single_spaced).filter(|line| !is_decoration(line) && !is_chat_header(line)).collect()
}

/// Only a sender and a time, as chats write them: "[10:32] Ada:", "4/1/27, 10:32 - Ada:" or "Ada, [04.01.27 10:32]".
fn is_chat_header(line: &str) -> bool {
    let header = match line.strip_suffix(':') {
        Some(rest) => rest.strip_prefix('[').and_then(|rest| rest.split_once("] ")).or_else(|| rest.split_once(" - ")),
        None => line.strip_suffix(']').and_then(|rest| rest.split_once(", [")).map(|(name, stamp)| (stamp, name)),
    };
    header.is_some_and(|(stamp, name)| is_stamp(stamp) && name.len() <= STAMP_MAX && !name.contains(':'))
}

fn is_stamp(text: &str) -> bool {
    let has_time = text.as_bytes().windows(3).any(|three| matches!(three, [b'0'..=b'9', b':', b'0'..=b'9']));
    has_time && text.len() <= STAMP_MAX && text.matches(char::is_alphabetic).count() <= STAMP_LETTERS_MAX
}
