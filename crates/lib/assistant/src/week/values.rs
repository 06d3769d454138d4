//! The prices, dates, times and numbers of a post that its quotations don't have.

use domain::assist::Problem;
use jiff::ToSpan as _;
use jiff::civil::Date;
use meaning::{Fact, Kind, Unit, Value};

use super::rows::Rows;
use super::support::{Evidence, Index, spaced, tokens};

const WEEKEND: u8 = 0b110_0000;
/// A writer may count its own points, as in "three tips".
const COUNT_MAX: f64 = 10.0;
/// Bytes between a weekday and its date.
const NEAR: usize = 6;
/// In Chinese, Japanese and Korean, these make a number a date, a time or a price.
const CJK_UNITS: [char; 12] = ['年', '月', '日', '時', '点', '円', '元', '년', '월', '일', '시', '원'];

pub(super) struct Values<'a> {
    index: &'a Index,
    evidence: &'a Evidence,
    language: Option<&'a str>,
    near: Vec<Fact>,
    around: Vec<Fact>,
    rows: Rows<'a>,
    /// The post's own day, and that of the event in its quotations.
    days: (Date, Option<Date>),
}

/// Whether a stated value says no more than a known one. A table's cell may lack the unit of its column.
pub(super) fn follows(stated: &Value, known: &Value) -> bool {
    match (stated, known) {
        (Value::Date { day: Some(_), .. }, Value::Date { day: None, .. }) => false,
        (Value::Amount(one, ours), Value::Amount(other, theirs)) if [ours, theirs].contains(&&Unit::None) => {
            one == other
        }
        (Value::Time { minutes, .. }, Value::Amount(hour, _))
        | (Value::Amount(hour, Unit::None), Value::Time { minutes, .. }) => [*minutes, minutes % 720]
            .iter()
            .any(|minutes| f64::from(minutes / 60 * 100 + minutes % 60) == (hour * 100.0).round()),
        (Value::Amount(number, Unit::None), Value::Date { day: Some(day), .. }) => *number == f64::from(*day),
        _ => stated.agrees(known),
    }
}

pub(super) fn weekdays(values: &[Fact]) -> u8 {
    values.iter().fold(0, |all, fact| if let Value::Weekdays(days) = fact.value { all | days } else { all })
}

fn bit(day: Date) -> u8 {
    1 << day.weekday().to_monday_zero_offset()
}

impl<'a> Values<'a> {
    pub(super) fn new(
        index: &'a Index,
        evidence: &'a Evidence,
        language: Option<&'a str>,
        days: (Date, Option<Date>),
    ) -> Self {
        let (near, around) = (meaning::values(&evidence.near, language), meaning::values(&evidence.around, language));
        Self { index, evidence, language, near, around, rows: Rows::new(&evidence.near, language), days }
    }

    pub(super) fn problems(&self, text: &str) -> Vec<Problem> {
        let stated = meaning::values(text, self.language);
        let problem = |fact: &Fact| {
            let to = text.get(fact.span.clone())?.to_owned();
            let is_unused = |known: &&Fact| stated.iter().all(|other| !follows(&other.value, &known.value));
            let mut rivals = self.near.iter().filter(|known| known.value.comparable(&fact.value)).filter(is_unused);
            Some(match rivals.next().filter(|_| rivals.next().is_none() && fact.value.kind() != Kind::Number) {
                Some(only) => Problem::Changed { from: self.evidence.near.get(only.span.clone())?.to_owned(), to },
                None => Problem::Invented { text: to },
            })
        };
        let is_wrong = |fact: &&Fact| !self.is_supported(text, fact) || self.rows.is_misplaced(text, fact, &stated);
        // a Japanese weekday is one character before this one
        let days = text
            .match_indices('曜')
            .filter_map(|(at, mark)| text.get(text.floor_char_boundary(at.checked_sub(1)?)..at + mark.len()));
        let days =
            days.filter(|day| !self.evidence.near.contains(day)).map(|day| Problem::Invented { text: day.to_owned() });
        stated.iter().filter(is_wrong).filter_map(problem).chain(days).collect()
    }

    fn is_supported(&self, text: &str, fact: &Fact) -> bool {
        let (value, written) = (&fact.value, text.get(fact.span.clone()).unwrap_or_default());
        let has = |values: &[Fact]| values.iter().any(|known| follows(value, &known.value));
        let has_rival = self.near.iter().any(|known| known.value.comparable(value));
        let (day, event) = self.days;
        match *value {
            Value::Weekdays(days) => {
                let quoted = weekdays(&self.near) | event.map_or(0, bit);
                let rest = text.get(fact.span.end..text.floor_char_boundary(fact.span.end + 40)).unwrap_or_default();
                let is_date = |next: &Fact| next.span.start <= NEAR && next.value.kind() == Kind::Date;
                let has_date = event.is_some() && meaning::values(rest, self.language).first().is_some_and(is_date);
                let others = if has_rival || has_date { 0 } else { weekdays(&self.around) | bit(day) | WEEKEND };
                // the word lists lack most languages' abbreviations, such as "Lun–Sáb"
                let is_short = |word: &str| {
                    tokens(&self.evidence.near).any(|(_, short)| short.chars().count() == 3 && word.starts_with(&short))
                };
                let mut names =
                    tokens(written).map(|(_, word)| word).filter(|word| word.chars().count() > 4).peekable();
                days & !(quoted | others) == 0
                    || (!has_rival && names.peek().is_some() && names.all(|name| is_short(&name)))
            }
            Value::Period("tomorrow") => event.is_none_or(|event| event == day.saturating_add(1.day())),
            Value::Period(_) => true,
            // the source's amount has no currency that is recognised, so the page must have the post's sign for it
            Value::Amount(_, Unit::Currency(_)) if has(&self.near) && !has_rival => {
                let sign = written.trim_matches(|letter: char| letter.is_numeric() || " .,\u{a0}".contains(letter));
                let page = self.evidence.source.map_or("", |source| self.index.text(source));
                page.contains(sign)
                    || !self.near.iter().any(|known| follows(value, &known.value) && self.follows_word(known))
            }
            _ if has(&self.near) => true,
            // a phone number or a product's name is often in the footer or the title
            Value::Code(_) => self.index.count(written) > 0,
            Value::Amount(number, Unit::None) => {
                let neighbours = [
                    tokens(text.get(..fact.span.start).unwrap_or_default())
                        .last()
                        .map(|(_, word)| format!("{word} {written}")),
                    tokens(text.get(fact.span.end..).unwrap_or_default())
                        .next()
                        .map(|(_, word)| format!("{written} {word}")),
                ];
                let is_year = |known: &Fact| known.value.amount().is_some_and(|year| (1800.0..2200.0).contains(&year));
                let is_now = number == f64::from(day.year()) && !self.near.iter().any(is_year);
                let is_dated = text.get(fact.span.end..).is_some_and(|rest| rest.starts_with(CJK_UNITS));
                let is_count = number <= COUNT_MAX && !is_dated && !self.counts_otherwise(text, fact);
                is_now
                    || is_count
                    || (!has_rival && has(&self.around))
                    || neighbours.iter().flatten().any(|words| self.is_phrase(words))
            }
            _ if has_rival => false,
            Value::Date { month, day: stated, .. } if i8::try_from(month) == Ok(day.month()) && !has(&self.around) => {
                stated.is_none_or(|stated| i8::try_from(stated) == Ok(day.day()))
            }
            // the next line may have another item's price
            Value::Amount(_, Unit::Currency(_)) => spaced(&self.evidence.near).contains(&spaced(written)),
            _ => has(&self.around) || spaced(&self.evidence.near).contains(&spaced(written)),
        }
    }

    /// Whether a quoted number has an abbreviation before it, such as "SFr.".
    fn follows_word(&self, known: &Fact) -> bool {
        let before = self.evidence.near.get(..known.span.start).unwrap_or_default().trim_end_matches(' ');
        let word = before.rsplit(char::is_whitespace).next().unwrap_or_default();
        (2..=4).contains(&word.len())
            && word.starts_with(char::is_uppercase)
            && (word.ends_with('.') || !word.contains(char::is_lowercase))
    }

    /// Whether the sources have this number beside a word that tells what it is, such as a street's name.
    fn is_phrase(&self, words: &str) -> bool {
        !meaning::keywords(words, self.language).is_empty() && self.index.count(words) > 0
    }

    /// Whether the quotations give another number for the same thing.
    fn counts_otherwise(&self, text: &str, fact: &Fact) -> bool {
        let counted = |text: &str, fact: &Fact| tokens(text.get(fact.span.end..)?).next().map(|(_, word)| word);
        let ours = counted(text, fact);
        let mut numbers = self.near.iter().filter(|known| known.value.kind() == Kind::Number);
        ours.is_some() && numbers.any(|known| counted(&self.evidence.near, known) == ours)
    }
}
