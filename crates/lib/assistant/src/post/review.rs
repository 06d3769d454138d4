//! From a model's answer to a post that says nothing beyond its source.

use domain::assist::{Problem, WarningKind};
use domain::document::planned_draft::TopicKind;
use meaning::{Kind, Value};

use super::{Assignment, sentences};
use crate::check::{Judged, judge};
use crate::links::{is_hashtag, split_tail};
use crate::voice::is_emoji;
use crate::words::{cut, is_near_copy, stems, words};
use crate::{Brief, Style, Target, answer};

/// A post that lost a sentence must still have this many of the source's words, or half of them.
const SHARED_MIN: usize = 5;
/// Small models pad a post with these. They may stay if the source or an example of the voice has them.
const PRAISE: &str = "best finest perfect unique secret healthy ultimate unforgettable \
    beste besten bester bestes perfekt perfekte perfekten einzigartig einzigartige einzigartigen gesund gesunde";

impl Assignment<'_> {
    /// The post without its link and hashtags. Sentences that invent something are left out.
    /// `others` are planned posts that it must not repeat.
    ///
    /// # Errors
    /// What is wrong with the answer, if what remains is no post.
    pub fn review(&self, raw: &str, cut_off: bool, others: &[String]) -> Result<String, Vec<Problem>> {
        let answer = self.tidied(raw, cut_off, others);
        let (mut text, mut problems) = (answer.clone(), self.problems(&self.brief, &answer));
        if problems.iter().any(is_of_one_sentence) {
            // comparing each sentence with the earlier posts would only cost time
            let brief = Brief { style: Style { recent: Vec::new(), ..self.brief.style.clone() }, ..self.brief.clone() };
            text = sentences::keeping(&answer, |one| !self.problems(&brief, one).iter().any(is_of_one_sentence));
            if self.still_stands(&text, &answer) {
                problems = self.problems(&self.brief, &text);
            }
        }
        let text = sentences::fitted(&text, |text| self.is_short_enough(text));
        problems.extend(self.lost_date(&text));
        problems.extend((problems.is_empty() && self.is_unrelated(&text)).then_some(Problem::OffTopic));
        let repeated = others.iter().find(|other| is_near_copy(&text, split_tail(other).0));
        problems.extend(repeated.map(|other| Problem::TooSimilar { to: cut(other, 50) }));
        if problems.is_empty() { Ok(text) } else { Err(problems) }
    }

    /// Without hashtags, unwanted emoji, an unfinished sentence, a closing "Want to know more?" or another post's closing.
    fn tidied(&self, raw: &str, cut_off: bool, others: &[String]) -> String {
        let answer = answer::unwrapped(&self.brief, raw);
        let answer = if self.style.emoji { answer } else { without_emoji(&answer) };
        let untagged = |token: &str| {
            let is_tag = is_hashtag(token.trim_end_matches(|letter: char| !letter.is_alphanumeric()));
            token.strip_prefix('#').filter(|_| is_tag).unwrap_or(token).to_owned()
        };
        let answer: String = split_tail(&answer).0.split_inclusive(char::is_whitespace).map(untagged).collect();
        let mut sentences = sentences::split(&answer);
        if cut_off {
            sentences.pop();
        }
        let source = stems(&self.material());
        let is_filler = |last: &&str| {
            let last = last.trim();
            (last.ends_with('?') || others.iter().any(|other| other.contains(last))) && stems(last).is_disjoint(&source)
        };
        if sentences.len() > 2 && sentences.last().is_some_and(is_filler) {
            sentences.pop();
        }
        sentences.concat().trim().to_owned()
    }

    /// Nobody has asked for this post, so a doubt counts as much as a failed check.
    fn problems(&self, brief: &Brief, text: &str) -> Vec<Problem> {
        let anywhere = Target { rules: Vec::new(), network: None, number: 0 };
        let Judged { mut problems, warnings, .. } = judge(brief, &anywhere, text, false, &[]);
        problems.extend(warnings.into_iter().filter_map(|warning| match warning.kind {
            WarningKind::Lost => None,
            WarningKind::Added => Some(Problem::Invented { text: warning.text }),
            _ => Some(Problem::Changed { from: warning.original, to: warning.text }),
        }));
        problems
            .extend(self.outdated(text).into_iter().chain(self.praise(text)).map(|text| Problem::Invented { text }));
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

    fn praise(&self, text: &str) -> Option<String> {
        let style = &self.brief.style;
        let own = [self.material(), style.examples.join("\n"), style.voice.examples.join("\n")].join("\n");
        let own = words(&own);
        words(text).into_iter().find(|word| PRAISE.split(' ').any(|praise| praise == word) && !own.contains(word))
    }

    /// The "tomorrow" of an article, a headline or an old post isn't the planned post's.
    pub(super) fn outdated(&self, text: &str) -> Option<String> {
        if !self.is_old_post() && !matches!(self.topic.kind, TopicKind::Article | TopicKind::Trend) {
            return None;
        }
        let period = meaning::values(text, None).into_iter().find(|fact| fact.value.kind() == Kind::Period)?;
        text.get(period.span).map(str::to_owned)
    }

    fn still_stands(&self, rest: &str, answer: &str) -> bool {
        let (subject, source, kept) = (stems(&self.topic.source.title), stems(&self.material()), stems(rest));
        let names_subject = !subject.is_disjoint(&kept) || subject.is_disjoint(&stems(answer));
        names_subject
            && source.intersection(&kept).count() >= SHARED_MIN.min(source.len().div_ceil(2))
            && !rest.ends_with(['?', ':'])
    }

    /// The general check lets anything pass if the source is too short to tell its language.
    fn is_unrelated(&self, text: &str) -> bool {
        let material = self.material();
        let is_foreign =
            (self.brief.detect_language)(&material).is_some_and(|found| Some(found) != self.brief.language);
        let source = stems(&material);
        !is_foreign && !source.is_empty() && source.is_disjoint(&stems(text))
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

const fn is_of_one_sentence(problem: &Problem) -> bool {
    matches!(
        problem,
        Problem::LinkAdded { .. }
            | Problem::MentionAdded { .. }
            | Problem::NumberAdded { .. }
            | Problem::Invented { .. }
            | Problem::Changed { .. }
            | Problem::Swapped { .. }
            | Problem::Banned { .. }
    )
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
