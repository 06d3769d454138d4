//! From a model's answer to a post that says nothing beyond its source.

use domain::assist::{Problem, WarningKind};
use domain::document::planned_draft::TopicKind;
use meaning::{Kind, Value};

use super::Assignment;
use crate::check::{Judged, judge};
use crate::links::split_tail;
use crate::topics::prose::quotation;
use crate::voice::is_emoji;
use crate::words::{cut, is_near_copy, stems, words};
use crate::{Target, answer};

impl Assignment<'_> {
    /// The whole answer as a post. It loses only the emoji that the user keeps removing.
    /// `others` are planned posts that it must not repeat.
    ///
    /// # Errors
    /// What is wrong with the answer. No sentence is left out to save the rest, which may depend on it.
    pub fn review(&self, raw: &str, cut_off: bool, others: &[String]) -> Result<String, Vec<Problem>> {
        if cut_off {
            return Err(vec![Problem::CutOff]);
        }
        let answer = answer::unwrapped(&self.brief, raw);
        let text = if self.style.emoji == Some(false) { without_emoji(&answer) } else { answer };
        let text = text.trim();
        let mut problems = self.problems(text);
        problems.extend(self.over_limits(split_tail(text).0));
        problems.extend(self.lost_date(text));
        problems.extend(self.misquotation(text));
        problems.extend((problems.is_empty() && self.is_unrelated(text)).then_some(Problem::OffTopic));
        let repeated = others.iter().find(|other| is_near_copy(split_tail(text).0, split_tail(other).0));
        problems.extend(repeated.map(|other| Problem::TooSimilar { to: cut(other, 50) }));
        if problems.is_empty() { Ok(text.to_owned()) } else { Err(problems) }
    }

    /// Nobody has asked for this post, so a doubt counts as much as a failed check.
    fn problems(&self, text: &str) -> Vec<Problem> {
        let anywhere = Target { rules: Vec::new(), network: None, number: 0 };
        let Judged { mut problems, warnings, .. } = judge(&self.brief, &anywhere, text, false, &[]);
        problems.extend(warnings.into_iter().filter_map(|warning| match warning.kind {
            WarningKind::Lost => None,
            WarningKind::Added => Some(Problem::Invented { text: warning.text }),
            _ => Some(Problem::Changed { from: warning.original, to: warning.text }),
        }));
        problems.extend(self.outdated(text).map(|text| Problem::Invented { text }));
        problems.extend(self.reworded_percentage(text));
        problems
    }

    /// "50% of its price" and "50% off" are different offers, so a percentage keeps the word that follows it.
    fn reworded_percentage(&self, text: &str) -> Option<Problem> {
        let percentages = |text: &str| -> Vec<(Value, String)> {
            let found = meaning::values(text, None).into_iter().filter(|fact| fact.value.kind() == Kind::Percent);
            let with_word = found.filter_map(|fact| {
                let next = text.get(fact.span.end..)?.strip_prefix(' ')?.split_whitespace().next()?;
                Some((fact.value, words(next).into_iter().next()?))
            });
            with_word.collect()
        };
        let source = percentages(&self.material());
        percentages(text).into_iter().find_map(|(value, to)| {
            let same: Vec<&String> =
                source.iter().filter(|(old, _)| old.agrees(&value)).map(|(_, word)| word).collect();
            let from = (*same.first().filter(|_| !same.contains(&&to))?).clone();
            Some(Problem::Changed { from, to })
        })
    }

    /// The "tomorrow" of an article, a headline or an old post isn't the planned post's.
    pub(super) fn outdated(&self, text: &str) -> Option<String> {
        if !self.is_old_post() && !matches!(self.topic.kind, TopicKind::Article | TopicKind::Trend) {
            return None;
        }
        let period = meaning::values(text, None).into_iter().find(|fact| fact.value.kind() == Kind::Period)?;
        text.get(period.span).map(str::to_owned)
    }

    /// The general check lets anything pass if the source is too short to tell its language.
    fn is_unrelated(&self, text: &str) -> bool {
        let material = self.material();
        let is_foreign =
            (self.brief.detect_language)(&material).is_some_and(|found| Some(found) != self.brief.language);
        let source = stems(&material);
        !is_foreign && !source.is_empty() && source.is_disjoint(&stems(text))
    }

    /// Somebody else's words stay theirs.
    fn misquotation(&self, text: &str) -> Option<Problem> {
        let source = &self.brief.source.text;
        let (words, author) = quotation(source)?;
        (!text.contains(words) || !text.contains(author))
            .then(|| Problem::Changed { from: cut(source, 50), to: cut(text, 50) })
    }

    /// An event's post is useless without its day.
    fn lost_date(&self, text: &str) -> Option<Problem> {
        let (source, language) = (&self.brief.source.text, self.brief.language);
        let days = |text: &str| {
            let mut values = meaning::values(text, language.as_ref().map(|code| code.as_str()));
            values.retain(|fact| matches!(fact.value, Value::Date { day: Some(_), .. }));
            values
        };
        let is_fact = !self.topic.needs_writing && self.topic.kind != TopicKind::Article;
        let lost = days(source).into_iter().next().filter(|_| is_fact && days(text).is_empty())?;
        Some(Problem::NumberLost { number: source.get(lost.span)?.to_owned() })
    }
}

fn without_emoji(text: &str) -> String {
    let (mut plain, mut in_emoji) = (String::new(), false);
    for letter in text.chars() {
        in_emoji = is_emoji(letter) || (in_emoji && matches!(letter, '\u{200d}' | '\u{fe0f}'));
        if in_emoji {
            plain.truncate(plain.trim_end_matches(' ').len());
        } else {
            plain.push(letter);
        }
    }
    plain.replace("\n ", "\n")
}
