//! Gives news its days without a writer: the right ones, or none and a question.

use days::{Answer, Period};
use domain::days::Days;
use domain::document::fact::Fact;
use domain::document::news::{Item, Kind, News, Question, ReadBy};
use domain::queue::Day;
use jiff::ToSpan as _;
use jiff::civil::Date;
use meaning::Span;

use super::spoken::Spoken;
use super::{Reading, STATEMENT_WORDS_MIN, stems};
use crate::items::week_end;

/// Periods that are no further apart belong together, as a closure until Friday and the reopening on Monday do.
const NEAR_DAYS: i32 = 3;
/// Telling words of a line that has a subject of its own.
const LINE_WORDS_MIN: usize = 3;

const fn days_of(Period { from, until }: Period) -> Days {
    Days { from, until }
}

fn question(choices: Vec<Period>) -> Question {
    Question { text: None, choices: choices.into_iter().take(Item::CHOICES_MAX).map(days_of).collect() }
}

/// The item that a text for the customers of this `business` is.
pub fn read(text: &str, language: Option<&str>, business: &str, written: Date) -> Item {
    let reading = days::read(text, language, written);
    let mut item = Item::new(Kind::News, written, Days::ALL, ReadBy::Rules);
    let named = match (reading.closed(business), reading.period()) {
        (Answer::Unclear(choices), _) => {
            return Item { kind: Kind::Closure, question: Some(question(choices)), ..item };
        }
        (Answer::These(closure), period) => {
            item.kind = Kind::Closure;
            item.closed = closure.days;
            item.weekly = closure
                .weekly
                .into_iter()
                .filter_map(|weekday| written.nth_weekday(1, weekday).ok())
                .map(Day::of)
                .collect();
            // an offer beside the closure may last longer
            let later = if let Answer::These(period) = period { period.until } else { None };
            Days {
                from: closure.period.from,
                until: closure.period.until.map(|until| later.map_or(until, |later| later.max(until))),
            }
        }
        (Answer::None, Answer::Unclear(choices)) => return Item { question: Some(question(choices)), ..item },
        (Answer::None, Answer::These(period)) => days_of(period),
        (Answer::None, Answer::None) => Days::ALL,
    };
    let latest = Item::latest_end(written);
    if named.from.is_some_and(|from| from > latest) {
        return Item { question: Some(Question::default()), ..Item::new(item.kind, written, Days::ALL, ReadBy::Rules) };
    }
    let until = last_day(&Spoken::new(text, written), named, &item).clamp(written, latest);
    item.days = Days { from: named.from.map(|from| from.min(until)), until: Some(until) };
    item.closed = item.closed.range(written..=until).take(Item::CLOSED_MAX).copied().collect();
    item
}

/// The last day that it names. A statement without a day holds for a week, and so does one with only a start. But a new price,
/// time or weekly closure stays, or the old one would be back.
fn last_day(spoken: &Spoken<'_>, named: Days, item: &Item) -> Date {
    let values = spoken.values();
    let usual = week_end(item.written);
    let Some(until) = named.until else {
        let changes =
            values.iter().any(|found| matches!(found.value.kind(), meaning::Kind::Money | meaning::Kind::Time));
        let is_lasting = !item.weekly.is_empty() || (changes && named.from.is_some());
        let first = named.from.map_or(item.written, |from| from.max(item.written));
        return if is_lasting { Item::latest_end(item.written) } else { week_end(first) };
    };
    // a closure's days aren't those of the deal beside it
    let is_undated_price = |found: &meaning::Fact| {
        matches!(found.value.kind(), meaning::Kind::Money | meaning::Kind::Percent)
            && spoken.about(&found.span).is_none_or(|about| about.until.is_some_and(|day| item.closed.contains(&day)))
    };
    if item.kind != Kind::Closure {
        return deadline(spoken, &values).map_or(until, |deadline| deadline.min(until));
    }
    if values.iter().any(is_undated_price) { until.max(usual) } else { until }
}

/// The last day on which a text's only price can be had, as in "£190 for stays in April, book by 9 March". `None` if another
/// sentence names days too.
fn deadline(spoken: &Spoken<'_>, values: &[meaning::Fact]) -> Option<Date> {
    let mut prices =
        values.iter().filter(|found| matches!(found.value.kind(), meaning::Kind::Money | meaning::Kind::Percent));
    let price = prices.next().filter(|_| prices.next().is_none())?;
    let has_all_days = spoken.mentions_in(spoken.sentence(&price.span)).count() == spoken.days.mentions().len();
    let ends = spoken.periods().filter(|period| period.from.is_none()).filter_map(|period| period.until);
    ends.max().filter(|_| has_all_days)
}

/// As [`News::of`]. Version 0.6 stored only the last day, so its news gets its start and closed days here, or a question.
pub fn of(fact: &Fact, business: &str) -> Option<News> {
    let News { text, item: stored } = News::of(fact)?;
    if stored.read_by != ReadBy::EarlierVersion {
        return Some(News { text, item: stored });
    }
    let mut item = read(&text, None, business, stored.written);
    item.read_by = ReadBy::EarlierVersion;
    item.days = Days { from: item.days.from.filter(|from| !stored.days.is_over(*from)), ..stored.days };
    item.closed.retain(|day| !stored.days.is_over(*day));
    item.question = item.question.filter(|_| item.kind == Kind::Closure);
    Some(News { text, item })
}

/// The pieces of a text about separate periods, in order. There is at least one.
///
/// Each becomes a post, so it must make sense alone, as the end of "Tasting on 23 March. Book by 20 March." doesn't. A text
/// therefore stays whole unless a closure or a new line sets two dated sentences apart.
pub fn pieces<'a>(text: &'a str, language: Option<&str>, business: &str, written: Date) -> Vec<&'a str> {
    let spoken = Spoken::new(text, written);
    let reading = |text: &str| {
        let item = read(text, language, business, written);
        Reading::of_business(News { text: text.to_owned(), item }, business)
    };
    let changes_subject = |before: &Span, after: &Span| {
        let sentences = [before, after].map(|span| spoken.slice(span));
        let is_closure = |sentence: &str| days::read(sentence, language, written).closed(business) != Answer::None;
        // the rows of a list end without a full stop
        let are_lines = spoken.slice(&(before.end..after.start)).contains('\n')
            && sentences.iter().all(|sentence| sentence.ends_with(['.', '!']));
        let has_closure = sentences.into_iter().any(is_closure);
        let needed = if has_closure { STATEMENT_WORDS_MIN } else { LINE_WORDS_MIN };
        let stands_alone = |sentence: &str| is_closure(sentence) || stems(sentence).len() >= needed;
        let are_dated = [before, after].iter().all(|span| spoken.about(span).is_some());
        are_dated && (has_closure || are_lines) && sentences.into_iter().all(stands_alone)
    };
    let mut found = Vec::new();
    let mut start = 0;
    for (before, after) in spoken.sentences.iter().zip(spoken.sentences.iter().skip(1)) {
        let piece = spoken.slice(&(start..after.start)).trim();
        let rest = spoken.slice(&(after.start..text.len()));
        if changes_subject(before, after) && are_unrelated(&reading(piece), &reading(rest)) {
            found.push(piece);
            start = after.start;
        }
    }
    found.push(spoken.slice(&(start..text.len())));
    found
}

/// Whether both are about separate days, and neither corrects the other. What follows unclear days may be counted from them.
fn are_unrelated(one: &Reading, other: &Reading) -> bool {
    let written = one.item().written;
    let ends = |reading: &Reading| {
        let periods = reading.mentions.iter().filter_map(super::spoken::period);
        Vec::from_iter(periods.filter_map(|Period { from, until }| from.or(until).zip(until.or(from))))
    };
    let are_near = |one: &(Date, Date), other: &(Date, Date)| {
        one.0.max(other.0) <= one.1.min(other.1).saturating_add(NEAR_DAYS.days())
    };
    let others = ends(other);
    one.item().question.is_none()
        && !ends(one).iter().any(|period| others.iter().any(|other| are_near(period, other)))
        && one.conflicts(&other.news.text, written).is_empty()
        && other.conflicts(&one.news.text, written).is_empty()
}
