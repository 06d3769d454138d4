//! Whether a text is about an occurrence that was moved or cancelled. It goes by the words, so handwritten posts are found too.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use domain::document::event_calendar::{CalendarEvent, EventChange};
use jiff::civil::{Date, Time};
use meaning::{Span, Value};

/// Beginnings of words with which a post announces the change itself.
const ANNOUNCEMENTS: [&str; 13] = [
    "cancel",
    "postpon",
    "reschedul",
    "abgesagt",
    "absag",
    "entfall",
    "ausfall",
    "verschob",
    "annul",
    "aplaz",
    "suspend",
    "adiad",
    "afgelast",
];
/// Shorter words of a title are mostly articles.
const LETTERS_MIN: usize = 4;
const FILLERS: &str =
    "with from your this that about eine einer einem oder unser unsere para como sobre avec pour dans chez voor";

#[derive(Debug)]
pub struct Text<'a> {
    text: &'a str,
    words: BTreeMap<String, Span>,
    values: OnceCell<Vec<meaning::Fact>>,
}

fn words(text: &str) -> impl Iterator<Item = (String, Span)> {
    let is_gap = |letter: char| !letter.is_alphanumeric();
    let mut next = 0;
    text.split_inclusive(is_gap).filter_map(move |piece| {
        let (start, word) = (next, piece.trim_end_matches(is_gap));
        next += piece.len();
        word.contains(char::is_alphabetic).then(|| (tabular::text::fold(word), start..start + word.len()))
    })
}

/// With its numbers.
pub(crate) fn word_set(text: &str) -> BTreeSet<String> {
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    words.filter(|word| !word.is_empty()).map(tabular::text::fold).collect()
}

pub(crate) fn is_filler(word: &str) -> bool {
    FILLERS.split(' ').any(|filler| filler == word)
}

fn is_telling(word: &str) -> bool {
    word.chars().count() >= LETTERS_MIN && !is_filler(word)
}

impl<'a> Text<'a> {
    pub fn new(text: &'a str) -> Self {
        let mut first = BTreeMap::new();
        for (word, span) in words(text) {
            first.entry(word).or_insert(span);
        }
        Self { text, words: first, values: OnceCell::new() }
    }

    pub(crate) fn whole(&self) -> &'a str {
        self.text
    }

    /// Where it names an event: the whole title, as a hashtag too, or two of its telling words.
    pub fn names(&self, title: &str) -> Option<Span> {
        let mut wanted: Vec<String> = words(title).map(|(word, _)| word).collect();
        if let Some(span) = self.words.get(&wanted.concat()) {
            return Some(span.clone());
        }
        // some scripts have no spaces, but "Art" must not be found in "Party"
        if let Some(at) = self.text.find(title).filter(|_| wanted.len() > 1 || !title.is_ascii()) {
            return Some(at..at + title.len());
        }
        if wanted.len() > 2 {
            wanted.retain(|word| is_telling(word));
        }
        let found: Vec<&Span> = wanted.iter().filter_map(|word| self.words.get(word)).collect();
        found.first().copied().filter(|_| found.len() >= wanted.len().min(2)).cloned()
    }

    /// Where it has one telling word of a title, which is enough beside the event's date.
    pub fn hints_at(&self, title: &str) -> Option<Span> {
        let span = words(title).filter(|(word, _)| is_telling(word)).find_map(|(word, _)| self.words.get(&word))?;
        self.has_date().then(|| span.clone())
    }

    fn find(&self, is_wanted: impl Fn(&Value) -> bool) -> Option<Span> {
        let values = self.values.get_or_init(|| meaning::values(self.text, None));
        values.iter().find(|fact| is_wanted(&fact.value)).map(|fact| fact.span.clone())
    }

    pub fn has_date(&self) -> bool {
        self.find(|value| matches!(value, Value::Date { day: Some(_), .. })).is_some()
    }

    pub fn announces_change(&self) -> bool {
        self.words.keys().any(|word| ANNOUNCEMENTS.iter().any(|start| word.starts_with(start)))
    }

    pub(crate) fn day(&self, wanted: Date) -> Option<Span> {
        let wanted = [wanted.month(), wanted.day()].map(|number| u32::from(number.unsigned_abs()));
        self.find(|value| match *value {
            Value::Date { month, day: Some(day), ambiguous } => {
                wanted == [month, day] || (ambiguous && wanted == [day, month])
            }
            _ => false,
        })
    }

    fn weekday(&self, day: Date) -> Option<Span> {
        self.find(|value| matches!(*value, Value::Weekdays(days) if days == 1 << day.weekday().to_monday_zero_offset()))
    }

    fn time(&self, wanted: Option<Time>) -> Option<Span> {
        let wanted = u32::try_from(wanted?.duration_since(Time::MIN).as_mins()).ok()?;
        self.find(|value| match *value {
            Value::Time { minutes, ambiguous } => minutes == wanted || (ambiguous && minutes + 12 * 60 == wanted),
            _ => false,
        })
    }

    /// Where a text that names `event` gives its old day or time, and not the new one.
    pub fn outdated(&self, event: &CalendarEvent, change: &EventChange) -> Option<Span> {
        let from = &change.from;
        let Some(to) = &change.to else {
            let has_other_time = event.times.iter().any(|time| time.day == from.day);
            let span = self.day(from.day).or_else(|| self.day(from.last())).filter(|_| !self.announces_change())?;
            return if has_other_time { self.time(from.start) } else { Some(span) };
        };
        let only = |old: Option<Span>, new: Option<Span>| old.filter(|_| new.is_none());
        let time = || only(self.time(from.start), self.time(to.start));
        if self.has_date() {
            only(self.day(from.day), self.day(to.day))
                .or_else(|| {
                    only(
                        self.day(from.last()),
                        self.day(to.last()).or_else(|| self.day(to.day).filter(|_| from.last_day.is_none())),
                    )
                })
                .or_else(|| self.day(to.day).and_then(|_| time()))
        } else if change.ticked && event.times.len() == 1 {
            only(self.weekday(from.day), self.weekday(to.day)).or_else(time)
        } else {
            None
        }
    }
}
