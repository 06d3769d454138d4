//! Reads the days that a text names. It gives the right days or says that it can't tell, and never guesses.
//!
//! A small grammar reads the words of `data/words.txt`. Whatever it leaves unread beside a day makes that day unclear. In a
//! language without words it reads only digits, and finds no closure.

mod calendar;
mod closure;
mod context;
mod from_to;
mod grammar;
mod numbers;
mod tokens;
mod words;

use std::collections::BTreeSet;
use std::ops::Range;

use jiff::civil::{Date, Weekday};

use self::calendar::{Calendar, SURELY_PAST_DAYS, add};
use self::context::{Found, Role};
use self::tokens::Sentence;

/// A question offers at most so many choices.
const CHOICES_MAX: usize = 3;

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

/// Which Friday or which March is meant, unless the words say so.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    Past,
    Future,
}

/// How some days are given.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// With a day and a month.
    Date {
        has_year: bool,
        has_weekday: bool,
    },
    Month {
        has_year: bool,
    },
    /// Only "Friday" or "the weekend".
    Weekday,
    /// "Two weeks", "the last 30 days".
    Length,
    /// "Tomorrow", "next week", "next Friday", "the 9th".
    Relative,
}

/// What some words may mean, for callers that show their choice to a person or have a safe side to err on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Guess {
    pub span: Range<usize>,
    pub form: Form,
    /// The first and the last day that each reading names. The likeliest comes first.
    pub readings: Vec<(Date, Date)>,
}

/// The days of one text.
#[derive(Debug)]
pub struct Reading<'a> {
    text: &'a str,
    written: Date,
    sentences: Vec<Sentence>,
    found: Vec<Found>,
    mentions: Vec<Mention>,
}

/// Reads a text that was written on `written`. `language` is a tag such as `de` or `en-US`.
pub fn read<'a>(text: &'a str, language: Option<&str>, written: Date) -> Reading<'a> {
    Reading::new(text, language, Calendar { today: written, direction: Direction::Future, may_be_past: false }, false)
}

/// Reads words that were asked for as days, such as a command's. Here "May" and "3/4" are days, and nothing is a habit.
pub fn guess(text: &str, today: Date, direction: Direction) -> Vec<Guess> {
    Reading::new(text, None, Calendar { today, direction, may_be_past: true }, true).guesses()
}

fn few(mut choices: Vec<Period>) -> Vec<Period> {
    let mut seen = BTreeSet::new();
    choices.retain(|choice| seen.insert((choice.from, choice.until)));
    choices.truncate(CHOICES_MAX);
    choices
}

impl<'a> Reading<'a> {
    fn new(text: &'a str, language: Option<&str>, calendar: Calendar, is_request: bool) -> Self {
        let mut sentences = tokens::sentences(text, language);
        for sentence in &mut sentences {
            sentence.mark_days(is_request);
        }
        let found = context::find(&sentences, calendar, is_request);
        let mut reading = Self { text, written: calendar.today, sentences, found, mentions: Vec::new() };
        reading.mentions = reading.found.iter().flat_map(|found| reading.mentions_of(found)).collect();
        reading
    }

    fn span(&self, found: &Found, tokens: &Range<usize>) -> Range<usize> {
        self.sentences.get(found.sentence).map_or(0..0, |sentence| sentence.span(tokens))
    }

    /// A list has one for each of its days or ranges, so that none includes a day between them.
    fn mentions_of(&self, found: &Found) -> Vec<Mention> {
        let mention = |tokens: &Range<usize>, meaning: Meaning| Mention {
            span: self.span(found, tokens),
            meaning,
            is_relative: found.valid.is_some(),
        };
        let days = |run: &(Date, Date)| {
            let period = found.open(*run);
            if period.until.is_some_and(|last| last < self.written) { Meaning::Past } else { Meaning::Days(period) }
        };
        let meaning = match (&found.role, found.placed.runs.as_slice()) {
            (Role::Habit(_), _) => Meaning::Habit,
            (Role::Past, _) => Meaning::Past,
            _ if found.is_doubtful() => Meaning::Unclear(few(found.choices(self.written))),
            (_, [only]) => days(only),
            (_, runs) => {
                let items = found.group.days().chunk_by(|_, next| next.ends_range);
                let tokens = items.filter_map(|item| Some(item.first()?.tokens.start..item.last()?.tokens.end));
                return tokens.zip(runs).map(|(tokens, run)| mention(&tokens, days(run))).collect();
            }
        };
        vec![mention(&found.group.tokens, meaning)]
    }

    /// In the order of the text.
    pub fn mentions(&self) -> &[Mention] {
        &self.mentions
    }

    /// All days that it names, certain or not, and past ones too.
    pub fn guesses(&self) -> Vec<Guess> {
        let guess = |found: &Found| {
            let days = found.group.days();
            let has_year = days.iter().any(|day| day.year.is_some());
            let has_month = days.iter().any(|day| day.month.is_some());
            let form = match days {
                [] => Form::Length,
                _ if found.group.is_bare() => Form::Weekday,
                _ if has_month && days.iter().any(|day| day.number.is_some()) => {
                    Form::Date { has_year, has_weekday: days.iter().any(|day| day.weekday.is_some()) }
                }
                _ if has_month => Form::Month { has_year },
                _ => Form::Relative,
            };
            let readings = std::iter::once(found.placed.hull()?).chain(found.placed.others.iter().copied()).collect();
            Some(Guess { span: self.span(found, &found.group.tokens), form, readings })
        };
        self.found.iter().filter_map(guess).collect()
    }

    /// From when until when what it tells of holds ("until Sunday", "from 1 February", "on 14 March", "for two weeks").
    pub fn period(&self) -> Answer<Period> {
        let told = Vec::from_iter(self.found.iter().filter(|found| found.role == Role::Days));
        let (over, coming): (Vec<&Found>, Vec<&Found>) = told.iter().partition(|found| found.is_over(self.written));
        let periods = Vec::from_iter(coming.iter().filter_map(|found| found.period()));
        let all = periods.iter().copied().reduce(|one, other| Period {
            from: one.from.min(other.from),
            until: one.until.zip(other.until).map(|(one, other)| one.max(other)),
        });
        let is_certain = coming.iter().all(|found| !found.is_doubtful());
        match all {
            // if one thing ends and another starts, both ends are open
            Some(all) if is_certain && all != Period::default() => Answer::These(all),
            None if is_certain && !over.iter().any(|found| self.is_just_over(found)) => Answer::None,
            _ => Answer::Unclear(few(coming.iter().flat_map(|found| found.choices(self.written)).collect())),
        }
    }

    /// Whether it announces a day that is over, by mistake or because the text is older than it seems. Earlier days are history.
    fn is_just_over(&self, found: &Found) -> bool {
        found.role != Role::Past
            && found.placed.hull().is_some_and(|(_, last)| last >= add(self.written, -SURELY_PAST_DAYS))
    }

    /// The days on which these very words can be published and still mean the same and not be over. None if any day will
    /// do, as for habits.
    ///
    /// "Tomorrow" and "in three days" are true only on `written`, "this Friday" from that week's Monday to the Friday,
    /// and "on 9 March" until then.
    pub fn true_on(&self) -> Answer<Period> {
        let mut all = Period::default();
        let mut is_certain = true;
        for found in self.found.iter().filter(|found| !matches!(found.role, Role::Habit(_))) {
            is_certain &= found.role == Role::Past || !found.is_doubtful();
            let last = found.period().and_then(|period| period.until).filter(|_| self.is_just_over(found));
            let valid = found.valid.unwrap_or_default();
            all.from = all.from.max(valid.from);
            all.until = [all.until, valid.until, last].into_iter().flatten().min();
        }
        let is_possible = all.from.zip(all.until).is_none_or(|(from, until)| from <= until);
        match all {
            Period { from: None, until: None } if is_certain => Answer::None,
            Period { from: None, until: None } => Answer::Unclear(Vec::new()),
            _ if is_certain && is_possible => Answer::These(all),
            _ => Answer::Unclear(Vec::from_iter(is_possible.then_some(all))),
        }
    }
}
