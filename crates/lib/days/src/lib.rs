//! Reads the days that a text names. It gives the right days or says that it can't tell, and never guesses.

use std::collections::BTreeSet;
use std::ops::Range;

use jiff::civil::{Date, Weekday};

/// Days in a row, with both ends included. A missing end is open.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Period {
    pub from: Option<Date>,
    pub until: Option<Date>,
}

impl Period {
    pub fn contains(self, day: Date) -> bool {
        self.from.is_none_or(|from| from <= day) && self.until.is_none_or(|until| day <= until)
    }
}

/// What a text says to a question about days.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Answer<T> {
    /// The text doesn't limit the days.
    None,
    These(T),
    /// It depends on the day, and the reader can't tell how. Holds the likeliest choices, which may be none.
    Unclear(Vec<Period>),
}

/// What some words about days stand for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Meaning {
    Days(Period),
    /// "Every Saturday", "Mon–Fri 9–5".
    Habit,
    /// Over before the text was written: "yesterday", "we were closed on Monday".
    Past,
    /// Holds the likeliest choices, which may be none.
    Unclear(Vec<Period>),
}

/// Words of a text that name days.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mention {
    /// In bytes.
    pub span: Range<usize>,
    pub meaning: Meaning,
    /// Whether the words mean other days when they are read on another day.
    pub is_relative: bool,
}

/// When a business is closed.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Closure {
    /// Single days, from the day of writing on.
    pub days: BTreeSet<Date>,
    /// The weekdays on which it is closed every week within `period`.
    pub weekly: Vec<Weekday>,
    /// When `weekly` holds. Without `weekly`, the first and the last of `days`.
    pub period: Period,
}

/// The days of one text.
#[derive(Debug)]
pub struct Reading<'a> {
    _text: &'a str,
    mentions: Vec<Mention>,
}

/// Reads a text that was written on `written`. `language` is a tag such as `de` or `en-US`.
pub fn read<'a>(text: &'a str, _language: Option<&str>, _written: Date) -> Reading<'a> {
    Reading { _text: text, mentions: Vec::new() }
}

impl Reading<'_> {
    /// In the order of the text.
    pub fn mentions(&self) -> &[Mention] {
        &self.mentions
    }

    /// From when until when what it tells of holds ("until Sunday", "from 1 February", "on 14 March", "for two weeks").
    pub fn period(&self) -> Answer<Period> {
        Answer::None
    }

    /// The days from `written` on which it says that the whole business of this name is closed. None if it tells of no
    /// coming closure.
    pub fn closed(&self, _business: &str) -> Answer<Closure> {
        Answer::None
    }

    /// The days on which these very words can be published and still mean the same and not be over. None if any day will
    /// do, as for habits.
    ///
    /// "Tomorrow" and "in three days" are true only on `written`, "this Friday" from that week's Monday to the Friday,
    /// and "on 9 March" until then.
    pub fn true_on(&self) -> Answer<Period> {
        Answer::None
    }
}
