//! What the owner's news means for other texts: how long it holds, what it contradicts, and what it makes true.

mod days;

use std::collections::BTreeSet;

use domain::assist::Source as Text;
use domain::document::news::News;
use domain::document::planned_draft::Topic;
use facts::values::follows;
use facts::{ConflictKind, Index};
use jiff::ToSpan as _;
use jiff::civil::Date;
use meaning::{Fact, Kind, Span, Value};

use self::days::{Dated, says_closed};
use super::last_day;
use crate::week::{Post, Source, Week};

/// News that names no day holds for this many more days.
const USUAL_DAYS: i32 = 6;
/// A sentence with fewer telling words, such as "Sorry!", says nothing of its own.
const STATEMENT_WORDS_MIN: usize = 2;
/// More weekdays in one value, as in "daily", are a habit and name no day.
const NAMED_WEEKDAYS_MAX: u32 = 2;

fn stems(text: &str) -> BTreeSet<String> {
    meaning::keywords(text, None).into_iter().map(|(_, stem)| stem).collect()
}

/// What holds for longer is an ordinary fact.
pub fn latest_end(written: Date) -> Date {
    written.saturating_add(1.year())
}

/// The last day of news that is `written` on this day: the last that it names. A statement without a day holds for a week.
pub fn likely_end(text: &str, language: &str, written: Date) -> Date {
    let usual = written.saturating_add(USUAL_DAYS.days());
    let dated = Dated::new(text, Some(language), written);
    let end_of = |(sentence, values): (Span, Vec<Fact>)| {
        let sentence = text.get(sentence)?;
        let named = dated.days_of(&values).last().copied();
        let end_of_month = || last_day(sentence, language, written).filter(|last| *last >= written);
        let has_price = values.iter().any(|found| matches!(found.value.kind(), Kind::Money | Kind::Percent));
        let is_statement = has_price || stems(sentence).len() >= STATEMENT_WORDS_MIN;
        named.or_else(end_of_month).or(is_statement.then_some(usual))
    };
    dated.sentences().filter_map(end_of).max().unwrap_or(usual).min(latest_end(written))
}

/// The post with the news that it draws on among its quotations. `None` if it draws on none.
pub fn with_news_quoted(week: &Week, post: &Post) -> Option<Post> {
    let words = post.words();
    let news = week.sources.iter().filter(|source| source.is_news).map(|source| &source.topic.source.text);
    let used: Vec<&String> = news.filter(|text| text.lines().any(|line| facts::uses(&words, line))).collect();
    if used.is_empty() {
        return None;
    }
    let mut quoting = post.clone();
    quoting.support.extend(used.into_iter().cloned());
    Some(quoting)
}

/// Words of a text that news contradicts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Conflict {
    pub span: Span,
    pub sentence: Span,
    /// The news's value, if the text has another. Otherwise the news says the opposite.
    pub expected: Option<String>,
}

/// One piece of news, as the rules understand it.
#[derive(Debug)]
pub struct Reading {
    pub news: News,
    /// The days on which the business is closed.
    pub closed: BTreeSet<Date>,
    /// Every day that it names.
    named: BTreeSet<Date>,
    values: Vec<Fact>,
    stems: BTreeSet<String>,
    index: Index,
}

impl Reading {
    pub fn new(news: News) -> Self {
        let dated = Dated::new(&news.text, None, news.written);
        let mut closed = dated.closed_days();
        closed.retain(|day| news.holds_on(*day));
        let mut named = closed.clone();
        named.extend(dated.sentences().flat_map(|(_, values)| dated.days_of(&values)));
        let values = dated.values;
        let index = Index::new(&[facts::Source { text: &news.text, ..facts::Source::default() }]);
        Self { closed, named, values, stems: stems(&news.text), index, news }
    }

    /// The last day for a post in its own words. "Tomorrow" is true only on the day on which it was written.
    pub fn post_by(&self) -> Date {
        let is_relative = |found: &Fact| matches!(found.value, Value::Period("today" | "tomorrow" | "in two days"));
        if self.values.iter().any(is_relative) {
            return self.news.written;
        }
        let next_day = self.news.written.saturating_add(1.day());
        self.named.first().map_or(next_day, |first| next_day.min(*first)).min(self.news.until)
    }

    /// For a writer, who is also told which days it means.
    pub fn source(&self, title: String) -> Source {
        let spelled = |day: &Date| format!("{}, {day}", day.strftime("%A, %-d %B %Y"));
        let dated = Dated::new(&self.news.text, None, self.news.written);
        let mut text = self.news.text.clone();
        for (_, values) in dated.sentences() {
            let explained = |found: &Fact| {
                let words = self.news.text.get(found.span.clone())?;
                match dated.days_in(found, &values).as_slice() {
                    [] => None,
                    [day] => Some(format!("\n({words} = {})", spelled(day))),
                    [.., last] => Some(format!("\n({words} = until {})", spelled(last))),
                }
            };
            text.extend(values.iter().filter_map(explained));
        }
        let topic = Topic { source: Text { title, text, link: String::new() }, ..Topic::default() };
        Source::news(topic, self.news.written, self.news.until)
    }

    /// Where it contradicts a text that is read on `day`, in order.
    pub fn conflicts(&self, text: &str, day: Date) -> Vec<Conflict> {
        let needs_check = self.news.holds_on(day) && !text.is_empty();
        if !needs_check {
            return Vec::new();
        }
        let dated = Dated::new(text, None, day);
        let mut found = Vec::new();
        let mut about_hours = Vec::new();
        for conflict in self.index.check(text) {
            let is_about_closure = conflict.kind == ConflictKind::Opposite && self.is_closure(conflict.expected);
            // the index takes "closed on Thursday" for every Thursday
            if is_about_closure {
                about_hours.push(conflict.sentence);
            } else if conflict.kind != ConflictKind::Avoid {
                let expected = (conflict.kind == ConflictKind::Value).then(|| conflict.expected.to_owned());
                found.push(Conflict { span: conflict.span, sentence: conflict.sentence, expected });
            }
        }
        found.extend(self.on_closed_days(&dated, day, &about_hours));
        found.sort_by_key(|conflict| conflict.span.start);
        found
    }

    fn is_closure(&self, words: &str) -> bool {
        says_closed(words) || !Dated::new(words, None, self.news.written).closed_days().is_empty()
    }

    /// The sentences that announce something for a closed day. `about_hours` are those that say when the business is open.
    fn on_closed_days(&self, dated: &Dated<'_>, day: Date, about_hours: &[Span]) -> Vec<Conflict> {
        // a post that tells of the closure names its days
        if self.closed.is_empty() || !dated.closed_days().is_disjoint(&self.closed) {
            return Vec::new();
        }
        let is_day = |found: &Fact| matches!(found.value.kind(), Kind::Weekday | Kind::Date | Kind::Period);
        let names_no_day = !dated.values.iter().any(is_day);
        let conflict = |(sentence, values): (Span, Vec<Fact>)| {
            let has_time = values.iter().any(|found| found.value.kind() == Kind::Time);
            let gives_hours = about_hours.iter().any(|hours| hours.start == sentence.start);
            let is_closed_then = |found: &&Fact| match found.value {
                Value::Time { .. } => gives_hours && names_no_day && self.closed.contains(&day),
                Value::Weekdays(days) if days.count_ones() > NAMED_WEEKDAYS_MAX && !has_time && !gives_hours => false,
                // something is left of "this week" and of the weekend unless all of it is closed
                Value::Period(_) | Value::Weekdays(_) if !has_time && !gives_hours => {
                    let days = dated.days_in(found, &values);
                    !days.is_empty() && days.iter().all(|day| self.closed.contains(day))
                }
                _ => dated.days_in(found, &values).iter().any(|day| self.closed.contains(day)),
            };
            let span = values.iter().find(is_closed_then)?.span.clone();
            Some(Conflict { span, sentence, expected: None })
        };
        dated.sentences().filter_map(conflict).collect()
    }

    /// Whether it makes the doubted `words` of a text true. `statement` is their sentence, or else the whole text.
    pub fn backs(&self, statement: &str, words: &str) -> bool {
        let written = self.news.written;
        if !self.conflicts(statement, written).is_empty() {
            return false;
        }
        let closed = Dated::new(statement, None, written).closed_days();
        let tells_closure = !closed.is_empty() && closed.is_subset(&self.closed);
        let subject = stems(statement);
        // a line of a card may have only the price
        let is_same_subject = tells_closure || subject.is_empty() || !subject.is_disjoint(&self.stems);
        let doubted = Dated::new(words, None, written);
        let is_known = |found: &Fact| {
            let days = doubted.days_in(found, &doubted.values);
            self.values.iter().any(|known| follows(&found.value, &known.value))
                || (!days.is_empty() && days.iter().all(|day| self.named.contains(day)))
        };
        let own = stems(words);
        let is_only_values = !doubted.values.is_empty() && own.len() < STATEMENT_WORDS_MIN;
        let has_its_words = !own.is_empty() && (own.is_subset(&self.stems) || self.is_repeated_by(&own));
        is_same_subject && doubted.values.iter().all(is_known) && (is_only_values || has_its_words)
    }

    /// Whether these stems have all that one of its sentences says.
    fn is_repeated_by(&self, other: &BTreeSet<String>) -> bool {
        let sentences = meaning::sentences(&self.news.text).into_iter().filter_map(|span| self.news.text.get(span));
        sentences.map(stems).any(|own| own.len() >= STATEMENT_WORDS_MIN && own.is_subset(other))
    }
}
