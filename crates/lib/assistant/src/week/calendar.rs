//! Compares the days that a post names with the calendar, and with the days of its quotations.

use days::{Meaning, Period};
use domain::assist::Problem;
use jiff::ToSpan as _;
use jiff::civil::Date;
use meaning::{Fact, Span, Unit, Value};

use super::Source;

/// Bytes between a weekday and its date, or a date and its year.
const NEAR: usize = 6;
/// A date without a year that is further back than this is next year's.
const PAST_DAYS: i32 = 60;

#[derive(Clone)]
pub(super) struct Calendar<'a> {
    language: Option<&'a str>,
    /// When the post goes out.
    day: Date,
    /// The first and last days that its quotations and their source name.
    quoted: Vec<Date>,
    source: Option<&'a Source>,
    /// The weekdays that they name. Bit 0 is Monday.
    weekdays: u8,
}

fn bit(day: Date) -> u8 {
    1 << day.weekday().to_monday_zero_offset()
}

fn ends(period: Period) -> impl Iterator<Item = Date> {
    period.from.into_iter().chain(period.until)
}

/// Whether only a comma, a bracket or a word such as "the" stands between two values.
fn is_beside(text: &str, first: &Fact, second: &Fact) -> bool {
    let between = text.get(first.span.end..second.span.start);
    between.is_some_and(|between| {
        between.len() <= NEAR
            && !between.contains(['\n', '.', '-', '–', '&', '/'])
            && matches!(between.trim_matches([' ', ',', '(']), "" | "the" | "den" | "der" | "dem")
    })
}

impl<'a> Calendar<'a> {
    pub(super) fn new(quotations: &str, source: Option<&'a Source>, language: Option<&'a str>, day: Date) -> Self {
        let mut calendar = Self { language, day, quoted: Vec::new(), source, weekdays: 0 };
        let reading = days::read(quotations, language, source.map_or(day, |source| source.stored));
        let periods = reading.mentions().iter().filter_map(|mention| match mention.meaning {
            Meaning::Days(period) => Some(period),
            _ => None,
        });
        let values = meaning::values(quotations, language);
        let dates = Vec::from_iter(values.iter().filter_map(|fact| calendar.date(quotations, &values, fact)));
        let add = |all: u8, fact: &Fact| if let Value::Weekdays(days) = fact.value { all | days } else { all };
        calendar.weekdays = values.iter().fold(0, add);
        let given = source.into_iter().flat_map(|source| [source.starts, source.days.1]).flatten();
        calendar.quoted = periods.flat_map(ends).chain(dates).chain(given).collect();
        calendar
    }

    /// For a post in another language than its quotations.
    pub(super) fn in_language(&self, language: Option<&'a str>) -> Self {
        Self { language, ..self.clone() }
    }

    /// The day that one of a text's `values` stands for, if it can be read in only one way.
    fn date(&self, text: &str, values: &[Fact], fact: &Fact) -> Option<Date> {
        let Value::Date { month, day: Some(day), ambiguous: false } = fact.value else { return None };
        let in_year = |year: i16| Date::new(year, i8::try_from(month).ok()?, i8::try_from(day).ok()?).ok();
        let year = values.iter().find_map(|year| match year.value {
            Value::Amount(number @ 1800.0..2200.0, Unit::None)
                if year.span == fact.span || is_beside(text, fact, year) =>
            {
                Some(number as i16)
            }
            _ => None,
        });
        let mut coming = (-1..=1).filter_map(|step| in_year(self.day.year() + step));
        year.map_or_else(|| coming.find(|date| *date >= self.day.saturating_sub(PAST_DAYS.days())), in_year)
    }

    /// Whether the value at `span` only says when the post goes out, or names a quoted day in another way.
    pub(super) fn explains(&self, text: &str, span: &Span) -> bool {
        let values = meaning::values(text, self.language);
        let Some(fact) = values.iter().find(|fact| fact.span == *span) else { return false };
        let sentence = meaning::sentences(text).into_iter().find(|sentence| sentence.contains(&span.start));
        let is_greeting =
            sentence.and_then(|sentence| text.get(sentence)).is_some_and(|words| !words.contains(char::is_numeric));
        match fact.value {
            Value::Weekdays(days) => {
                (days == bit(self.day) && is_greeting) || self.quoted.iter().any(|day| bit(*day) == days)
            }
            Value::Date { month, day: None, .. } => i8::try_from(month) == Ok(self.day.month()),
            _ => self.date(text, &values, fact).is_some_and(|date| date == self.day || self.quoted.contains(&date)),
        }
    }

    /// Whether `span` ends with its source's first or last day.
    pub(super) fn ends_with_own_day(&self, text: &str, span: &Span) -> bool {
        let values = meaning::values(text, self.language);
        let date = values.iter().find(|fact| fact.span.end == span.end).and_then(|fact| self.date(text, &values, fact));
        date.is_some() && self.source.is_some_and(|source| [source.starts, source.days.1].contains(&date))
    }

    /// "Come by Wednesday" follows from "closed on Thursday".
    fn is_beside_closure(&self, day: Date) -> bool {
        let is_closed = |day: Date| self.source.is_some_and(|source| source.closes(day));
        !is_closed(day) && [-1, 1].into_iter().any(|step| is_closed(day.saturating_add(step.days())))
    }

    /// A weekday that doesn't fit its date, and a word such as "tomorrow" that means none of the quoted days. That is checked only
    /// if the post `announces` something, and isn't merely true until then.
    pub(super) fn problems(&self, text: &str, announces: bool) -> Vec<Problem> {
        let values = meaning::values(text, self.language);
        let misfit = |pair: &[Fact]| {
            let [first, second] = pair else { return None };
            let (name, date) =
                if matches!(first.value, Value::Weekdays(_)) { (first, second) } else { (second, first) };
            let Value::Weekdays(days) = name.value else { return None };
            // in "3 May, Saturday 4 May", the weekday belongs to the next date
            let is_its = name == first || text.get(first.span.end..second.span.start)?.contains('(');
            let date = self.date(text, &values, date).filter(|_| is_its && is_beside(text, first, second))?;
            (days.count_ones() == 1 && days != bit(date)).then(|| name.span.clone())
        };
        let mut wrong = Vec::from_iter(values.windows(2).filter_map(misfit));
        let coming = Vec::from_iter(self.quoted.iter().copied().filter(|day| *day >= self.day));
        let reading = days::read(text, self.language, self.day);
        for mention in reading.mentions().iter().filter(|mention| mention.is_relative && announces) {
            let Meaning::Days(period) = mention.meaning else { continue };
            let is_one_day = period.from == period.until || period.from.is_none() || period.until.is_none();
            let is_other =
                ends(period).all(|day| day != self.day && !coming.contains(&day) && bit(day) & self.weekdays == 0);
            // a bare "tomorrow" could mean the closed day itself
            let is_bound = period.from != period.until && ends(period).all(|day| self.is_beside_closure(day));
            wrong.extend((is_one_day && is_other && !is_bound && !coming.is_empty()).then(|| mention.span.clone()));
        }
        wrong.into_iter().filter_map(|span| Some(Problem::Invented { text: text.get(span)?.to_owned() })).collect()
    }
}
