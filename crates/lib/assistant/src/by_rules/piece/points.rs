//! Chooses the passages of a piece that need nothing around them. Fewer posts are better than a fragment.

use std::collections::BTreeMap;

use super::Piece;
use crate::links::References;
use crate::sentences::split;
use crate::topics::phrases::Phrases;
use crate::topics::prose::{TITLE_MAX, is_generic, is_question, is_tidy, is_whole, starts_well};
use crate::topics::{Keywords, keywords, shared};

/// Characters of a passage. Its first sentence may be a little longer.
const LENGTH_MIN: usize = 90;
const LENGTH_MAX: usize = 260;
/// Of a longer piece, only the first lines are read.
const LINES_MAX: usize = 400;
/// The most frequent words, which tell what the piece is about.
const THEME_WORDS: usize = 10;
const QUESTION_MAX: usize = 120;
const ITEMS_MAX: usize = 3;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Point {
    /// Its section's. Empty if that can't stand above it.
    pub heading: String,
    /// Whole sentences, or a line for each change of a release.
    pub text: String,
    pub is_list: bool,
}

struct Scored {
    point: Point,
    section: usize,
    score: usize,
    words: Keywords,
}

fn is_free(text: &str) -> bool {
    let references = References::of(text);
    references.links.is_empty() && references.mentions.is_empty() && !Phrases::of(text).has_listed("elsewhere")
}

/// Whether a heading can be a post's first line.
fn is_title(text: &str) -> bool {
    let limit = if is_question(text) { QUESTION_MAX } else { TITLE_MAX };
    text.chars().count() <= limit && starts_well(text) && is_tidy(text) && is_free(text) && !is_generic(text)
}

/// Whether it refers to nothing before it.
fn opens(sentence: &str, language: &str) -> bool {
    let phrases = Phrases::of(sentence);
    !phrases.opens_with("connective", 1)
        && !phrases.opens_with("pointer", 6)
        && (sentence.contains(',') || !phrases.opens_with("subordinate", 1))
        && sentence.split_once(", ").is_none_or(|(_, main)| !Phrases::of(main).opens_with("pointer", 1))
        && !phrases.opens_with(&format!("third person {language}"), 6)
        && !phrases.has("also, another, again, however, therefore, instead, then, these, those, such a, as well, auch, también, aussi, também")
}

/// As many of the sentences as make a passage.
fn passage(sentences: &[&str], language: &str) -> Option<String> {
    sentences.first().filter(|first| first.chars().count() <= LENGTH_MAX + 40 && opens(first, language))?;
    let (mut count, mut length) = (0, 0);
    for sentence in sentences.iter().take_while(|one| is_whole(one.trim()) && is_free(one)) {
        length += sentence.chars().count();
        if count > 0 && length > LENGTH_MAX {
            break;
        }
        count += 1;
    }
    let is_taken_back = sentences.get(count).is_some_and(|next| Phrases::of(next).opens_with("contrast", 1));
    let text = sentences.get(..count)?.concat().trim().to_owned();
    (text.chars().count() >= LENGTH_MIN && !is_question(&text) && !is_taken_back).then_some(text)
}

/// An item of release notes without its ticket, commit and author. `None` if users don't care, or if it is no short statement.
fn change(item: &str) -> Option<String> {
    let is_reference = |word: &str| {
        let word = word.trim_matches(['(', ')', '[', ']', ',', '.', ':']);
        let is_hash =
            word.len() >= 7 && word.bytes().all(|byte| byte.is_ascii_hexdigit()) && word.contains(char::is_numeric);
        meaning::references::is_reference(word) || is_hash
    };
    let is_label = |label: &str| label.split(' ').any(is_reference) || label.starts_with("feat");
    let said =
        item.split_once(": ").filter(|(label, _)| label.len() < 30 && is_label(label)).map_or(item, |(_, rest)| rest);
    let mut words: Vec<&str> = said.split(' ').skip_while(|word| is_reference(word)).collect();
    if let Some(first) = words.iter().position(|word| is_reference(word)) {
        let is_credit = |word: &str| {
            let word = word.trim_matches(|letter: char| !letter.is_alphabetic()).to_lowercase();
            ["", "by", "in", "see", "and", "from", "thanks", "closes", "fixes", "pr", "issue"].contains(&word.as_str())
        };
        words.get(first..)?.iter().all(|word| is_reference(word) || is_credit(word)).then_some(())?;
        words.truncate(first);
        while words.pop_if(|word| is_credit(word) && !word.contains(char::is_numeric)).is_some() {}
    }
    let text = words.join(" ").trim_end_matches([',', ';']).to_owned();
    let is_fit = words.len() >= 4 && text.chars().count() <= LENGTH_MAX && !text.ends_with(':') && is_free(&text);
    (is_fit && !Phrases::of(item).opens_with("chore", 2)).then_some(text)
}

/// A section's changes, a few to a post.
fn lists(lines: &[&str]) -> Vec<String> {
    let mut lists = Vec::<String>::new();
    for change in lines.iter().filter_map(|line| change(line.strip_prefix("- ")?)) {
        match lists
            .last_mut()
            .filter(|list| list.lines().count() < ITEMS_MAX && list.len() + change.len() < LENGTH_MAX - 60)
        {
            Some(list) => list.extend(["\n", change.as_str()]),
            None => lists.push(change),
        }
    }
    lists
}

impl Piece {
    /// At most `count` passages that differ from each other, in the piece's order.
    pub fn points(&self, language: &str, count: usize) -> Vec<Point> {
        let mut open: Vec<(usize, Scored)> = self.candidates(language).into_iter().enumerate().collect();
        let mut chosen = Vec::new();
        while chosen.len() < count
            && let Some((best, _)) = open.iter().enumerate().rev().max_by_key(|(_, (_, one))| one.score)
        {
            let (place, taken) = open.remove(best);
            open.retain(|(_, one)| 2 * shared(&one.words, &taken.words) < one.words.len().min(taken.words.len()));
            for (_, one) in open.iter_mut().filter(|(_, one)| one.section == taken.section) {
                one.score = one.score * 3 / 4;
            }
            chosen.push((place, taken.point));
        }
        chosen.sort_by_key(|(place, _)| *place);
        chosen.into_iter().map(|(_, point)| point).collect()
    }

    fn theme(&self, lines: &[&str], language: &str) -> Keywords {
        let mut counts = BTreeMap::<String, usize>::new();
        for word in lines.iter().flat_map(|line| keywords(line, language)) {
            *counts.entry(word).or_default() += 1;
        }
        let mut counts: Vec<_> = counts.into_iter().filter(|(_, count)| *count > 1).collect();
        counts.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
        counts.into_iter().take(THEME_WORDS).map(|(word, _)| word).chain(keywords(&self.title, language)).collect()
    }

    fn candidates(&self, language: &str) -> Vec<Scored> {
        let lines: Vec<&str> = self.text.lines().take(LINES_MAX).collect();
        let (theme, mut found) = (self.theme(&lines, language), Vec::new());
        for (section, lines) in lines.chunk_by(|_, next| !next.starts_with("# ")).enumerate() {
            let heading = lines.first().and_then(|line| line.strip_prefix("# ")).unwrap_or_default();
            let heading = if heading == self.title { "" } else { heading };
            let (phrases, named) = (Phrases::of(heading), keywords(heading, language));
            if phrases.has_listed("appendix") {
                continue;
            }
            let numbered = heading.split_once(". ").filter(|(number, _)| number.parse::<u8>().is_ok());
            let heading = numbered.map_or(heading, |(_, rest)| rest).trim_end_matches(':');
            let mut add = |heading: &str, text: String, is_list: bool, score: usize| {
                let words = keywords(&text, language);
                let score = score + if is_list { 0 } else { 5 * shared(&words, &theme).min(4) + text.len() / 30 };
                found.push(Scored {
                    point: Point { heading: heading.to_owned(), text, is_list },
                    section,
                    score,
                    words,
                });
            };
            if self.version.is_some() {
                let heading = if super::version(heading).is_some() { "" } else { heading };
                let score = if phrases.has_listed("news") { 80 } else { 40 };
                lists(lines).into_iter().for_each(|list| add(heading, list, true, score));
            }
            let is_prose = |line: &&&str| !(line.starts_with("# ") || self.version.is_some() && line.starts_with("- "));
            for (number, line) in lines.iter().filter(is_prose).enumerate() {
                let sentences = split(line.trim_start_matches("- "));
                // within a paragraph, a sentence must say more clearly what it is about
                let from = |start: usize| {
                    let opening = keywords(sentences.get(start)?, language);
                    let is_lead = number == 0 && start == 0 && named.len() > 1 && is_title(heading);
                    let needed = if is_lead { 0 } else { 1 + usize::from(start > 0 && !self.is_spoken) };
                    (opening.iter().filter(|word| theme.contains(*word) || named.contains(*word)).count() >= needed)
                        .then_some(())?;
                    let is_filler = |sentence: &&str| self.is_spoken && Phrases::of(sentence).has_listed("spoken");
                    Some((passage(sentences.get(start..)?.split(is_filler).next()?, language)?, start, is_lead))
                };
                match (0..sentences.len()).find_map(from) {
                    Some((text, _, true)) => add(heading, text, false, 70),
                    Some((text, start, false)) => add("", text, false, if start == 0 { 45 } else { 30 }),
                    None => {}
                }
            }
        }
        found
    }
}
