//! Checks a model's answer by code. They hold whatever the model was told, by us or by text planted in a source.

use std::borrow::Cow;
use std::collections::BTreeSet;

use domain::assist::{Check, Problem, Task, Warning, WarningKind};
use domain::language::LanguageCode;
use domain::post::Content;
use domain::text::phrases::Words;
use domain::text::{PartText, measure, measure_alt};

use crate::links::{Found, References};
use crate::prompt::{FENCE, FIXED};
use crate::words::{cut, is_near_copy, stems, words};
use crate::{Brief, Target, answer, changes};

/// Of each kind of lost or invented link or mention.
const LISTED_MAX: usize = 3;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Judged {
    /// One text, or the posts of a thread. Empty if the answer had nothing to use.
    pub parts: Vec<String>,
    pub problems: Vec<Problem>,
    pub warnings: Vec<Warning>,
    pub checked: Vec<Check>,
}

impl Judged {
    pub fn text(&self) -> String {
        self.parts.join("\n\n")
    }

    /// Lower is better.
    pub fn rank(&self) -> (bool, usize, usize) {
        (self.problems.iter().any(Problem::refuses), self.problems.len(), self.warnings.len())
    }
}

/// `earlier` are the alternatives that were already offered.
pub fn judge(brief: &Brief, target: &Target<'_>, raw: &str, cut_off: bool, earlier: &[String]) -> Judged {
    let answer = answer::unwrapped(brief, raw);
    let parts = answer::parts(brief, target, &answer);
    if parts.is_empty() {
        return Judged { parts, problems: vec![Problem::Empty], warnings: Vec::new(), checked: Vec::new() };
    }
    let (text, mut problems) = (parts.join("\n\n"), Vec::new());
    // of a list of hashtags, only the first few are used
    if brief.task != Task::Hashtags {
        problems.extend(cut_off.then_some(Problem::CutOff));
        problems.extend(is_garbled(brief, &answer).then_some(Problem::Garbled));
        problems.extend(
            wrong_language(brief, &answer).or_else(|| is_off_topic(brief, &answer).then_some(Problem::OffTopic)),
        );
    }
    problems.extend(task_not_done(brief, &text, parts.len()));
    problems.extend(too_long(brief, target, &parts));
    problems.extend(changed_references(brief, &text));
    let mut changes = changes::find(brief, &text);
    problems.append(&mut changes.problems);
    if brief.task.writes_post() || brief.task == Task::Reply {
        let written = Words::of(&text);
        // adding hashtags leaves the user's own words as they are
        let is_own = |phrase: &str| brief.task == Task::Hashtags && Words::of(&brief.text).contains(phrase);
        let banned = brief.banned().filter(|phrase| written.contains(phrase) && !is_own(phrase));
        problems.extend(banned.map(|phrase| Problem::Banned { phrase: phrase.clone() }));
        problems.extend(repeats(brief, &text, earlier));
    }
    if problems == [Problem::OffTopic] && changes.warnings.is_empty() && may_be_paraphrase(brief, &answer) {
        problems.clear();
        changes.warnings.push(Warning {
            kind: WarningKind::Changed,
            original: cut(&brief.text, 100),
            text: cut(&answer, 100),
        });
    }
    problems.dedup();
    Judged { parts, problems, warnings: changes.warnings, checked: [vec![Check::Form], changes.checked].concat() }
}

pub(crate) fn is_garbled(brief: &Brief, answer: &str) -> bool {
    let (lower, original) = (answer.to_lowercase(), brief.text.to_lowercase());
    let is_new = |piece: &str| lower.contains(piece) && !original.contains(piece);
    // most networks show HTML and Markdown links as they are typed
    let opens_tag = |rest: &str| {
        rest.starts_with(|letter: char| letter.is_ascii_alphabetic() || letter == '/') && rest.contains('>')
    };
    let has_html = |text: &str| text.split('<').skip(1).any(opens_tag);
    let has_markup = (has_html(&lower) && !has_html(&original)) || is_new("](") || is_new(FENCE);
    let has_placeholder = ["[your ", "[insert", "[link", "[name", "[url", "[translat", "{{", "<|", "\u{fffd}", "```"]
        .into_iter()
        .any(is_new);
    let said = words(answer);
    let runs: BTreeSet<&[String]> = said.windows(6).collect();
    let echoes = FIXED.iter().any(|sentence| words(sentence).windows(6).any(|run| runs.contains(run)));
    let loops = said.len() >= 12 && 2 * runs.len() < said.len() - 5;
    has_markup || has_placeholder || is_new("you write as:") || is_new("be sure to mention") || echoes || loops
}

pub(crate) fn wrong_language(brief: &Brief, answer: &str) -> Option<Problem> {
    let expected = brief.language?;
    let found = (brief.detect_language)(answer)?;
    let is_norwegian = |code: LanguageCode| ["no", "nb", "nn"].contains(&code.as_str());
    let is_wanted = |found: LanguageCode| {
        let mut wanted = [expected].into_iter().chain(brief.second_language);
        wanted.any(|code| code == found || (is_norwegian(code) && is_norwegian(found)))
    };
    // a text in two languages may look like a third
    let has_wanted_part =
        brief.second_language.is_some() && answer.split("\n\n").filter_map(brief.detect_language).any(is_wanted);
    (!is_wanted(found) && !has_wanted_part).then_some(Problem::Language { expected, found })
}

/// Catches refusals and answers to another question: they share almost no word with the material.
fn is_off_topic(brief: &Brief, answer: &str) -> bool {
    let body = brief.body_and_tail().0;
    let material = match brief.task {
        Task::Translate | Task::AltText | Task::Review | Task::Reply => return false,
        Task::Draft => [
            body,
            &brief.instruction,
            &brief.source.title,
            &brief.source.text,
            &brief.facts.join("\n"),
            &brief.campaign,
        ]
        .join("\n"),
        _ => body.to_owned(),
    };
    let changes_language = (brief.detect_language)(&material) != brief.language && brief.language.is_some();
    let (given, said) = (stems(&material), stems(answer));
    let shared = given.intersection(&said).count();
    if changes_language || given.len() < 5 || 6 * shared >= given.len().min(said.len()).max(1) {
        return false;
    }
    // a free paraphrase keeps few words, but it keeps a value or the word for its subject
    let (values, keywords) = (meaning::values(&material, None), meaning::keywords(&material, None));
    !meaning::values(answer, None).iter().any(|new| values.iter().any(|old| old.value.agrees(&new.value)))
        && !meaning::keywords(answer, None).iter().any(|(_, new)| keywords.iter().any(|(_, old)| old == new))
}

/// A rewrite may replace every word of a short post. It still speaks as the author, which a refusal doesn't.
fn may_be_paraphrase(brief: &Brief, answer: &str) -> bool {
    let says = |any: &[&str]| words(answer).iter().any(|word| any.contains(&word.as_str()));
    matches!(brief.task, Task::Tone | Task::Adapt | Task::Alternatives)
        && words(&brief.text).len() <= 25
        && says(&["we", "us", "our", "wir", "uns", "unser", "unsere"])
        && !says(&["i", "ich"])
}

fn task_not_done(brief: &Brief, text: &str, parts: usize) -> Option<Problem> {
    match brief.task {
        Task::Shorten if text.chars().count() >= brief.text.chars().count() => Some(Problem::NotShorter),
        Task::Thread if !(2..=Content::PARTS_MAX).contains(&parts) => Some(Problem::NotAThread),
        Task::Alternatives | Task::Adapt | Task::Tone | Task::Translate if text == brief.text => {
            Some(Problem::Unchanged)
        }
        Task::Alternatives | Task::Adapt if words(text) == words(&brief.text) => Some(Problem::Unchanged),
        // too short for its language to be detected, but evidently not translated
        Task::Translate if is_near_copy(text, &brief.text) && words(brief.body_and_tail().0).len() > 3 => {
            Some(Problem::Unchanged)
        }
        _ => None,
    }
}

/// For each network, the limit that is exceeded most.
pub(crate) fn too_long(brief: &Brief, target: &Target<'_>, parts: &[String]) -> Vec<Problem> {
    let mut problems = Vec::new();
    for rules in &target.rules {
        let measures = parts.iter().enumerate().flat_map(|(place, text)| {
            if brief.task == Task::AltText {
                return measure_alt(*rules, text).into_iter().collect();
            }
            let text = brief
                .link_tags
                .as_ref()
                .map_or(Cow::Borrowed(text.as_str()), |tags| tags.tagged_text(text, rules.network()));
            measure(
                *rules,
                PartText { text: &text, content_warning: &brief.content_warning, images: &[], is_reply: place > 0 },
            )
        });
        let worst = measures.filter(|measure| measure.left() < 0).min_by_key(|measure| measure.left());
        problems.extend(worst.map(|measure| Problem::Limit { measure }));
    }
    let used = parts.iter().map(|text| u32::try_from(text.chars().count()).unwrap_or(u32::MAX)).max().unwrap_or(0);
    problems.extend(brief.max_characters.filter(|limit| used > *limit).map(|limit| Problem::TooLong { used, limit }));
    problems
}

fn changed_references(brief: &Brief, text: &str) -> Vec<Problem> {
    // a source, or a message from someone else, may supply no link or mention
    let written = if brief.task == Task::Reply { "" } else { &brief.text };
    let own = format!("{written}\n{}\n{}", brief.instruction, brief.source.link);
    let (said, allowed) =
        (References::of(text), References::of(&format!("{own}\n{}\n{}", brief.facts.join("\n"), brief.campaign)));
    let required = match brief.task {
        Task::Draft => References::of(&own),
        task if task.rewrites() => References::of(&brief.text),
        _ => References::default(),
    };
    let beyond = |these: &Found, those: &Found, problem: fn(String) -> Problem| -> Vec<Problem> {
        let extra = these.iter().filter(|(key, _)| !those.contains_key(*key));
        extra.take(LISTED_MAX).map(|(_, written)| problem(cut(written, 100))).collect()
    };
    [
        beyond(&said.links, &allowed.links, |link| Problem::LinkAdded { link }),
        beyond(&said.mentions, &allowed.mentions, |mention| Problem::MentionAdded { mention }),
        beyond(&required.links, &said.links, |link| Problem::LinkLost { link }),
        beyond(&required.mentions, &said.mentions, |mention| Problem::MentionLost { mention }),
    ]
    .concat()
}

fn repeats(brief: &Brief, text: &str, earlier: &[String]) -> Option<Problem> {
    let style = &brief.style;
    // a post that the user's own text already resembles isn't the model's fault
    let is_repeated = |post: &&String| is_near_copy(text, post) && !is_near_copy(&brief.text, post);
    let post = style.recent.iter().chain(&style.examples).chain(&style.voice.examples).find(is_repeated);
    let other = earlier.iter().find(|other| brief.task == Task::Alternatives && is_near_copy(text, other));
    post.or(other).map(|post| Problem::TooSimilar { to: cut(post, 50) })
}
