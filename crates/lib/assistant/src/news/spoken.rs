//! A text as it is read on one day.

use days::{Meaning, Mention, Period};
use jiff::civil::Date;
use meaning::{Fact, Kind, Span};

pub(super) const fn overlap(one: &Span, other: &Span) -> bool {
    one.start < other.end && other.start < one.end
}

/// `None` unless it certainly names coming days.
pub(super) const fn period(mention: &Mention) -> Option<Period> {
    if let Meaning::Days(period) = mention.meaning { Some(period) } else { None }
}

pub(super) struct Spoken<'a> {
    pub text: &'a str,
    pub day: Date,
    pub days: days::Reading<'a>,
    pub sentences: Vec<Span>,
}

impl<'a> Spoken<'a> {
    pub fn new(text: &'a str, day: Date) -> Self {
        Self { text, day, days: days::read(text, None, day), sentences: meaning::sentences(text) }
    }

    pub fn slice(&self, span: &Span) -> &'a str {
        self.text.get(span.clone()).unwrap_or_default()
    }

    /// The one in which `span` starts.
    pub fn sentence(&self, span: &Span) -> Span {
        self.sentences.iter().find(|sentence| sentence.contains(&span.start)).unwrap_or(span).clone()
    }

    pub fn mentions_in(&self, span: Span) -> impl Iterator<Item = &Mention> {
        self.days.mentions().iter().filter(move |mention| overlap(&mention.span, &span))
    }

    pub fn periods(&self) -> impl Iterator<Item = Period> {
        self.days.mentions().iter().filter_map(period)
    }

    /// The days that the words at `span` are about: the next that their sentence names, or else its last.
    pub fn about(&self, span: &Span) -> Option<Period> {
        let named = Vec::from_iter(self.mentions_in(self.sentence(span)).filter(|mention| period(mention).is_some()));
        period(named.iter().find(|mention| mention.span.end > span.start).or(named.last())?)
    }

    /// Its prices, times and other values that are no days.
    pub fn values(&self) -> Vec<Fact> {
        let mut values = facts::values::read(self.text, None);
        values.retain(|found| {
            let is_day = matches!(found.value.kind(), Kind::Weekday | Kind::Date | Kind::Period);
            !is_day && (found.value.kind() != Kind::Number || self.mentions_in(found.span.clone()).next().is_none())
        });
        values
    }
}
