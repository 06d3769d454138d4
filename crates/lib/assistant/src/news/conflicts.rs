//! Where a text contradicts the owner's news.

use std::collections::BTreeSet;

use days::{Answer, Meaning, Mention, Period};
use domain::days::Days;
use domain::document::news::Kind;
use facts::ConflictKind;
use jiff::civil::Date;
use meaning::Span;

use super::spoken::{Spoken, overlap, period};
use super::{Reading, stems};
use crate::items::each_day;

/// Words of a text that news contradicts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Conflict {
    pub span: Span,
    pub sentence: Span,
    /// The news's value, if the text has another. Otherwise the news says the opposite.
    pub expected: Option<String>,
    /// The text may be about another day than the news, so the usual value isn't wrong.
    pub spares_usual: bool,
    /// One of the item's closed days, if the text certainly announces something for it.
    pub closed_date: Option<Date>,
}

impl Conflict {
    const fn opposite(span: Span, sentence: Span) -> Self {
        Self { span, sentence, expected: None, spares_usual: false, closed_date: None }
    }
}

/// Whether it says the opposite of its own keywords, as "no classes" does of "classes".
fn is_denial(clause: &str) -> bool {
    let language = Some(meaning::Text::new(clause, None).language());
    let keywords = meaning::keywords(clause, language).into_iter().filter_map(|(span, _)| clause.get(span));
    !meaning::reversals(clause, &Vec::from_iter(keywords).join(" "), language).is_empty()
}

/// Empty if it is open at either end.
fn days_of(Period { from, until }: Period) -> BTreeSet<Date> {
    each_day(Days { from, until })
}

/// Whether the `hours` are those of the `named` day, although it reads as a deadline: "Come by Monday, we are open". The day then
/// belongs to the words before it, and "open" follows with no day of its own. "Open until Monday" only gives an end.
fn is_open_then(spoken: &Spoken<'_>, named: &Mention, hours: &Span) -> bool {
    let sentence = spoken.sentence(&named.span);
    let lead = spoken.slice(&(sentence.start..named.span.start));
    lead.trim_end().ends_with(char::is_alphabetic)
        && named.span.contains(&hours.start)
        && spoken.mentions_in(sentence).count() == 1
}

impl Reading {
    /// Where it contradicts a text that is read on `day`, in order.
    pub fn conflicts(&self, text: &str, day: Date) -> Vec<Conflict> {
        // a customer's words bind nobody
        if text.is_empty() || !self.news.holds_on(day) || self.item().kind == Kind::Review {
            return Vec::new();
        }
        let spoken = Spoken::new(text, day);
        let mut found = self.on_cancelled_days(&spoken);
        let mut about_hours = Vec::new();
        let mut all = self.index.check(text);
        // the index takes the two prices of a change for a range
        all.retain(|conflict| !self.changes.iter().any(|change| change.has_price(conflict.expected)));
        all.extend(self.changes.iter().flat_map(|change| change.conflicts(&spoken)));
        for conflict in &all {
            // the index takes "closed on Thursday" for every Thursday
            if conflict.kind == ConflictKind::Opposite && self.item().kind == Kind::Closure {
                about_hours.push(conflict.span.clone());
            } else if !found.iter().any(|earlier| earlier.span.contains(&conflict.span.start)) {
                found.extend(self.in_time(&spoken, conflict, &all));
            }
        }
        found.extend(self.on_closed_days(&spoken, &about_hours));
        found.sort_by_key(|conflict| conflict.span.start);
        found
    }

    /// The index knows no calendar. This keeps one of `all` its conflicts if both texts are about the same days.
    fn in_time(
        &self,
        spoken: &Spoken<'_>,
        conflict: &facts::Conflict<'_>,
        all: &[facts::Conflict<'_>],
    ) -> Option<Conflict> {
        let day_at = |span: &Span| spoken.mentions_in(span.clone()).next();
        let is_within = self.covers(spoken, &conflict.span);
        let stands = match (conflict.kind, day_at(&conflict.span)) {
            (ConflictKind::Avoid, _) => false,
            (ConflictKind::Opposite, _) => is_within,
            (ConflictKind::Value, Some(named)) => {
                // beside the right day, with another price or without the "no", it is about something else
                let differs =
                    |other: &facts::Conflict<'_>| other.sentence == conflict.sentence && day_at(&other.span).is_none();
                let mut beside = spoken.mentions_in(conflict.sentence.clone()).filter_map(period);
                period(named).is_some_and(|named| self.names_day_like(named))
                    && !beside.any(|beside| self.has_days(beside))
                    && !all.iter().any(differs)
                    && meaning::reversals(&self.news.text, spoken.slice(&conflict.sentence), None).is_empty()
            }
            (ConflictKind::Value, None) => {
                is_within || (self.start().is_none() && spoken.about(&conflict.span).is_none())
            }
        };
        stands.then(|| Conflict {
            span: conflict.span.clone(),
            sentence: conflict.sentence.clone(),
            expected: (conflict.kind == ConflictKind::Value).then(|| conflict.expected.to_owned()),
            spares_usual: !is_within && day_at(&conflict.span).is_none(),
            closed_date: None,
        })
    }

    /// Whether it names a day in the same role: as a start, an end, a single day or a range.
    fn names_day_like(&self, other: Period) -> bool {
        let role = |Period { from, until }: Period| (from.is_some(), until.is_some(), from == until);
        self.mentions.iter().filter_map(period).any(|own| role(own) == role(other))
    }

    /// The sentences that announce what it calls off, as "No classes on Thursday" does, however they name the day.
    fn on_cancelled_days(&self, spoken: &Spoken<'_>) -> Vec<Conflict> {
        if self.mentions.is_empty() || self.item().kind == Kind::Closure {
            return Vec::new();
        }
        let is_its_day = |named: &Mention| {
            let days = period(named).map(days_of).unwrap_or_default();
            let is_own = |day: &Date| self.mentions.iter().filter_map(period).any(|own| own.contains(*day));
            !days.is_empty() && days.iter().all(is_own)
        };
        let announces = |sentence: &&Span| {
            let named = Vec::from_iter(spoken.mentions_in((*sentence).clone()));
            let sentence = spoken.slice(sentence);
            let has_its_subject = |(clause, _): &(Span, Span)| {
                let clause = self.news.text.get(clause.clone()).unwrap_or_default();
                is_denial(clause) && stems(clause).is_subset(&stems(sentence))
            };
            // "Thursday's class moves to Friday" tells of the same change
            !named.is_empty()
                && named.into_iter().all(is_its_day)
                && meaning::reversals(&self.news.text, sentence, None).iter().any(has_its_subject)
        };
        let sentences = spoken.sentences.iter().filter(announces);
        sentences.map(|sentence| Conflict::opposite(sentence.clone(), sentence.clone())).collect()
    }

    /// Whether the text tells of a closure, and of no other days than this one has.
    pub(super) fn is_closure_told_by(&self, spoken: &Spoken<'_>) -> bool {
        let Answer::These(told) = spoken.days.closed(&self.business) else { return false };
        self.item().kind == Kind::Closure && told.days.iter().all(|day| self.item().is_closed_on(*day))
    }

    /// The sentences that announce something for a closed day. `about_hours` are the words that say when the business is open.
    fn on_closed_days(&self, spoken: &Spoken<'_>, about_hours: &[Span]) -> Vec<Conflict> {
        let item = self.item();
        let has_closed_days = !item.closed.is_empty() || !item.weekly.is_empty();
        // a post that tells of the closure names its days, in whatever words
        let tells_of_it =
            || spoken.days.closed(&self.business) != Answer::None || self.is_repeated_by(&stems(spoken.text));
        if !has_closed_days || item.question.is_some() || tells_of_it() {
            return Vec::new();
        }
        let values = spoken.values();
        let conflict = |sentence: &Span| {
            let mut times = values.iter().filter(|found| found.value.kind() == meaning::Kind::Time);
            let time = times.find(|found| overlap(&found.span, sentence));
            let hours = about_hours.iter().find(|hours| sentence.contains(&hours.start));
            let gives_hours = hours.is_some();
            let is_closed = |day: Date| item.is_closed_on(day);
            let is_closed_then = |named: &&Mention| match named.meaning {
                Meaning::Habit => gives_hours && is_closed(spoken.day),
                Meaning::Days(Period { from: None, until: Some(last) }) => {
                    is_closed(last) && hours.is_some_and(|hours| is_open_then(spoken, named, hours))
                }
                Meaning::Days(period) if time.is_some() || gives_hours => days_of(period).into_iter().any(is_closed),
                // something is left of "this week" unless all of it is closed
                Meaning::Days(period) => {
                    let days = days_of(period);
                    !days.is_empty() && days.into_iter().all(is_closed)
                }
                Meaning::Past | Meaning::Unclear(_) => false,
            };
            let (span, certain) = match spoken.mentions_in(sentence.clone()).find(is_closed_then) {
                Some(named) => {
                    // the only deadline that gets here is one like "Come by Monday, we are open"
                    let only = period(named)
                        .and_then(|Period { from, until }| until.filter(|_| from.is_none() || from == until));
                    // "Happy Friday" announces nothing
                    (named.span.clone(), only.filter(|_| time.is_some() || !named.is_relative))
                }
                None if gives_hours && spoken.days.mentions().is_empty() && is_closed(spoken.day) => {
                    (time?.span.clone(), Some(spoken.day))
                }
                None => return None,
            };
            let closed_date = certain.filter(|day| item.closed.contains(day));
            Some(Conflict { closed_date, ..Conflict::opposite(span, sentence.clone()) })
        };
        spoken.sentences.iter().filter_map(conflict).collect()
    }
}
