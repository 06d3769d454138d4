//! What the owner's news means for other texts: what it contradicts, and what it makes true.
//!
//! Its days are data. Only the texts that are compared with it are read for days.

mod by_rules;
mod conflicts;
mod price_change;
mod spoken;

use std::collections::BTreeSet;
use std::fmt::Write as _;

use domain::assist::Source as Text;
use domain::days::Days;
use domain::document::news::{Item, Kind, News, ReadBy};
use domain::document::planned_draft::Topic;
use domain::id::DocumentId;
use domain::promotion::Promotion;
use facts::Index;
use facts::values::follows;
use jiff::ToSpan as _;
use jiff::civil::Date;
use meaning::{Fact, Span};

pub use self::by_rules::{of, pieces, read};
pub use self::conflicts::Conflict;
use self::price_change::PriceChange;
use self::spoken::Spoken;
use crate::items::is_usual_end;
use crate::week::{Post, Source, Week};

/// A sentence with fewer telling words, such as "Sorry!", says nothing of its own.
const STATEMENT_WORDS_MIN: usize = 2;
/// A writer is told of so many runs of closed days.
const RUNS_MAX: usize = 20;

fn stems(text: &str) -> BTreeSet<String> {
    meaning::keywords(text, None).into_iter().map(|(_, stem)| stem).collect()
}

fn spelled(day: Date) -> String {
    day.strftime("%A, %-d %B %Y").to_string()
}

/// The post with the news that it draws on among its quotations. `None` if it draws on none.
pub fn with_news_quoted(week: &Week, post: &Post) -> Option<Post> {
    let words = post.words();
    let news = week.sources.iter().filter(|source| source.is_news).map(|source| &source.topic.source.text);
    let used: Vec<&String> =
        news.filter(|text| text.lines().any(|line| !line.starts_with('(') && facts::uses(&words, line))).collect();
    if used.is_empty() {
        return None;
    }
    let mut quoting = post.clone();
    quoting.support.extend(used.into_iter().cloned());
    Some(quoting)
}

/// One piece of news, ready to be compared with texts.
#[derive(Debug)]
pub struct Reading {
    pub news: News,
    /// Its name, if that is known.
    business: String,
    /// The days that its words name, counted from the day on which it was written.
    mentions: Vec<days::Mention>,
    /// Its other values, such as prices.
    values: Vec<Fact>,
    /// See [`Self::after`].
    changes: Vec<PriceChange>,
    stems: BTreeSet<String>,
    index: Index,
}

impl Reading {
    pub fn new(news: News) -> Self {
        Self::of_business(news, "")
    }

    /// With its name, "the lodge is closed" is known to be about all of Heron Lodge.
    pub fn of_business(news: News, business: &str) -> Self {
        let own = Spoken::new(&news.text, news.item.written);
        Self {
            business: business.to_owned(),
            mentions: own.days.mentions().to_vec(),
            values: own.values(),
            changes: Vec::new(),
            stems: stems(&news.text),
            index: Index::new(&[facts::Source { text: &news.text, ..facts::Source::default() }]),
            news,
        }
    }

    /// Finds the prices that it changes in `earlier` news, which is oldest first, or in the other `facts`. Only an item with a
    /// first day changes any.
    #[must_use]
    pub fn after<'a>(mut self, earlier: &[&Self], facts: impl Fn() -> &'a Index) -> Self {
        let Item { kind, days, written, .. } = self.item();
        if matches!(kind, Kind::News | Kind::Offer) && days.from.is_some() {
            let mut known = Vec::new();
            for reading in earlier.iter().rev().filter(|reading| reading.item().kind != Kind::Review) {
                known.extend(reading.changes.iter().map(|change| change.source.index()));
                known.push(&reading.index);
            }
            self.changes = PriceChange::all_in(&Spoken::new(&self.news.text, *written), &known, facts);
        }
        self
    }

    const fn item(&self) -> &Item {
        &self.news.item
    }

    /// The day on which it comes into force. An event or a day's deal only names its day, and its price can be told before.
    fn start(&self) -> Option<Date> {
        let Item { kind, days, written, .. } = self.item();
        let is_change = matches!(kind, Kind::Offer | Kind::News) && days.from != days.until;
        days.from.filter(|from| is_change && from > written)
    }

    /// Whether it starts after `day`, or is over by then.
    pub fn is_pending_or_over(&self, day: Date) -> bool {
        !self.news.holds_on(day) || self.start().is_some_and(|start| day < start)
    }

    /// The last day for its first post in its own words. "Tomorrow" is true only on the day on which it was written.
    pub fn post_by(&self) -> Date {
        let Item { written, days, .. } = *self.item();
        let true_until = match days::read(&self.news.text, None, written).true_on() {
            days::Answer::These(period) => period.until,
            days::Answer::Unclear(_) => Some(written),
            days::Answer::None => None,
        };
        let limits = [true_until, days.from, days.until].into_iter().flatten();
        limits.fold(written.saturating_add(1.day()), Date::min).max(written)
    }

    /// The eve of its first day. `None` if its words would mean another day by then, as "next week" does.
    pub fn reminder_day(&self) -> Option<Date> {
        let Item { days, question, written, .. } = self.item();
        let is_dated = !self.mentions.is_empty() && !self.mentions.iter().any(|mention| mention.is_relative);
        let first = days.from.or(days.until).filter(|_| is_dated && question.is_none())?;
        first.yesterday().ok().filter(|eve| eve > written)
    }

    /// Its last day, unless it got that only for lack of one.
    fn named_end(&self) -> Option<Date> {
        let is_named = |until: Date| {
            self.mentions.iter().any(|one| spoken::period(one).is_some_and(|own| own.until == Some(until)))
        };
        self.item().days.until.filter(|until| is_named(*until) || !is_usual_end(self.item(), *until))
    }

    /// `None` for plain news, a review, and whatever has no day.
    pub fn promotion(&self) -> Option<Promotion> {
        let Item { kind, days, written, read_by, closed, .. } = self.item();
        let is_chosen = *read_by == ReadBy::Person && days.until < Some(Item::latest_end(*written));
        let until = if is_chosen { days.until } else { self.named_end() };
        let days = Days { from: days.from.or(closed.first().copied()), until };
        // the rules can't tell an offer from other news
        let is_coming = *read_by == ReadBy::Rules && until.is_some() && days.from > Some(*written);
        let kind = match kind {
            Kind::News if is_coming => Kind::Event,
            Kind::News | Kind::Review => return None,
            Kind::Offer | Kind::Event | Kind::Closure => *kind,
        };
        (!days.is_all()).then_some(Promotion::new(kind, days))
    }

    /// For a writer, who is also told which days it means.
    pub fn source(&self, fact: DocumentId, title: String) -> Source {
        let text = format!("{}{}", self.news.text, self.spelled_days());
        let source = Text { title, text, link: String::new() };
        let topic = Topic { source, item: Some(fact), ..Topic::default() };
        let item = self.item();
        let mut source = Source::news(topic, item.written, self.start(), item.days.until);
        source.closure = (item.kind == Kind::Closure && item.question.is_none()).then(|| Box::new(item.clone()));
        source
    }

    /// One line for each thing that is known of its days. The week that news without a day holds is none of them.
    fn spelled_days(&self) -> String {
        let Item { kind, days, closed, weekly, question, .. } = self.item();
        let mut text = String::new();
        if question.is_some() {
            return "\n(Its days are uncertain until the owner has answered a question.)".to_owned();
        }
        let mut runs: Vec<(Date, Date)> = Vec::new();
        for day in closed {
            match runs.last_mut() {
                Some((_, last)) if last.tomorrow().is_ok_and(|next| next == *day) => *last = *day,
                _ => runs.push((*day, *day)),
            }
        }
        let run = |first: Date, last: Date| {
            if first == last { spelled(first) } else { format!("from {} to {}", spelled(first), spelled(last)) }
        };
        for (first, last) in runs.into_iter().take(RUNS_MAX) {
            let _ = write!(text, "\n(Closed: {})", run(first, last));
        }
        let when = match (days.from, self.named_end()) {
            _ if *kind == Kind::Closure && weekly.is_empty() && !closed.is_empty() => return text,
            (Some(from), Some(until)) => run(from, until),
            (Some(from), None) => format!("from {}", spelled(from)),
            (None, Some(until)) => format!("until {}", spelled(until)),
            (None, None) => return text,
        };
        format!("{text}\n(When: {when})")
    }

    /// Whether these are days that it names or has as data.
    fn has_days(&self, period: days::Period) -> bool {
        let Item { days, closed, .. } = self.item();
        let named = self.mentions.iter().filter_map(spoken::period).flat_map(|own| [own.from, own.until]);
        let known: BTreeSet<Date> = named.chain([days.from, days.until]).flatten().collect();
        [period.from, period.until].into_iter().flatten().all(|day| known.contains(&day) || closed.contains(&day))
    }

    fn has_value(&self, found: &Fact) -> bool {
        self.values.iter().any(|known| follows(&found.value, &known.value))
    }

    /// Whether it names the day `words`, and the `other` news doesn't correct it in that.
    pub fn states_beside(&self, words: &str, other: &Self) -> bool {
        let doubted = Spoken::new(words, self.item().written);
        let corrections = other.conflicts(&self.news.text, other.item().written);
        let is_corrected = |own: &days::Mention| corrections.iter().any(|one| spoken::overlap(&one.span, &own.span));
        let mut own = self
            .mentions
            .iter()
            .filter(|own| self.news.text.get(own.span.clone()).is_some_and(|own| own.contains(words)));
        !doubted.days.mentions().is_empty() && own.any(|own| !is_corrected(own))
    }

    /// Whether it makes the doubted `words` of a text true. `statement` is their sentence, or else the whole text.
    pub fn backs(&self, statement: &str, words: &str) -> bool {
        self.backs_as_of(statement, words, self.item().written)
    }

    fn backs_as_of(&self, statement: &str, words: &str, day: Date) -> bool {
        if !self.conflicts(statement, day).is_empty() {
            return false;
        }
        let subject = stems(statement);
        // a line of a card may have only the price
        let is_same_subject = subject.is_empty()
            || !subject.is_disjoint(&self.stems)
            || self.is_closure_told_by(&Spoken::new(statement, day));
        let doubted = Spoken::new(words, day);
        let values = doubted.values();
        let mentions = doubted.days.mentions();
        let is_known_day = |mention: &days::Mention| {
            let is_own = |own: &days::Mention| self.news.text.get(own.span.clone()) == words.get(mention.span.clone());
            spoken::period(mention).is_some_and(|period| self.has_days(period)) || self.mentions.iter().any(is_own)
        };
        let own = stems(words);
        let is_only_values = (!values.is_empty() || !mentions.is_empty()) && own.len() < STATEMENT_WORDS_MIN;
        let has_its_words = !own.is_empty() && (own.is_subset(&self.stems) || self.is_repeated_by(&own));
        is_same_subject
            && values.iter().all(|found| self.has_value(found))
            && mentions.iter().all(is_known_day)
            && (is_only_values || has_its_words)
    }

    /// As [`Self::backs`], for the `statement`s of a text that is read on `day`. They must be about days on which it holds.
    pub fn backs_on(&self, text: &str, day: Date, statement: &str, words: &str) -> bool {
        if !self.backs_as_of(statement, words, day) {
            return false;
        }
        let spoken = Spoken::new(text, day);
        let is_in_time = |start: usize| {
            let start = start + statement.find(words).unwrap_or_default();
            match spoken.about(&(start..start + words.len())) {
                Some(period) => self.touches(period),
                None => !self.is_pending_or_over(day) || spoken.periods().any(|period| self.touches(period)),
            }
        };
        text.match_indices(statement).any(|(start, _)| is_in_time(start))
    }

    /// Whether it holds on some of these days.
    fn touches(&self, period: days::Period) -> bool {
        let is_before = self.start().zip(period.until).is_some_and(|(start, until)| until < start);
        !is_before && period.from.is_none_or(|from| self.news.holds_on(from))
    }

    /// Whether it holds whenever the words at `span` are about.
    fn covers(&self, spoken: &Spoken<'_>, span: &Span) -> bool {
        let Item { days, kind, question, .. } = self.item();
        let period = spoken.about(span).unwrap_or(days::Period { from: Some(spoken.day), until: Some(spoken.day) });
        let first = period.from.unwrap_or(spoken.day);
        let has_started = *kind == Kind::Closure || days.from.is_none_or(|from| from <= first);
        question.is_none() && has_started && !days.is_over(period.until.unwrap_or(first))
    }

    /// Whether these stems have all that one of its sentences says.
    fn is_repeated_by(&self, other: &BTreeSet<String>) -> bool {
        let sentences = meaning::sentences(&self.news.text).into_iter().filter_map(|span| self.news.text.get(span));
        sentences.map(stems).any(|own| own.len() >= STATEMENT_WORDS_MIN && own.is_subset(other))
    }

    /// Whether `right` may take the place of the value `words` in a text that is read on `day`. It may not if `words` is this
    /// news's, nor if `right` is and the text is about other days.
    pub fn allows_fix(&self, text: &str, day: Date, words: &str, right: &str) -> bool {
        let wrong = Spoken::new(words, day);
        if wrong.periods().any(|period| self.has_days(period)) {
            return false;
        }
        let spoken = Spoken::new(text, day);
        let is_related = |span: &Span| {
            let subject = stems(spoken.slice(&spoken.sentence(span)));
            subject.is_empty() || !subject.is_disjoint(&self.stems)
        };
        let brought = Spoken::new(right, day).values();
        let is_replaced = |found: &Fact| {
            let mut changes = self.changes.iter().filter(|change| found.value.is_same_price(&change.old));
            changes.any(|change| brought.iter().any(|new| new.value.is_same_price(&change.new)))
        };
        let is_own = wrong.values().iter().any(|found| self.has_value(found) && !is_replaced(found));
        let brings_own = brought.iter().any(|found| self.has_value(found));
        let brings_day =
            self.mentions.iter().any(|own| self.news.text.get(own.span.clone()).is_some_and(|own| own.contains(right)));
        let is_safe = |span: Span| {
            if brings_day {
                return self.conflicts(text, day).iter().any(|conflict| spoken::overlap(&conflict.span, &span));
            }
            !is_own && (!brings_own || self.covers(&spoken, &span))
        };
        text.match_indices(words).map(|(start, _)| start..start + words.len()).filter(is_related).all(is_safe)
    }
}
