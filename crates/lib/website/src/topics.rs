//! What a business can post about, from the headings of its pages.

use crate::Page;
use crate::dom::Dom;
use crate::links::{self, Subject};
use crate::words::{self, FILLER, GENERIC, HOME, NEVER};

const TOPICS_MAX: usize = 12;
const HEADINGS_MAX: usize = 200;
/// A longer heading is a slogan or a sentence.
const WORDS_MAX: usize = 4;
const CHARACTERS_MAX: usize = 40;
/// Characters below a heading. With fewer, there is nothing to write about.
const SECTION_MIN: usize = 40;

#[derive(Debug, Clone)]
pub(crate) struct Heading {
    level: u8,
    text: String,
}

pub(crate) fn headings(dom: &Dom, margins: &[bool]) -> Vec<Heading> {
    let all =
        dom.all().filter(|(_, node)| !node.unseen).filter_map(|(at, node)| Some((at, node.end, node.heading_level()?)));
    let all: Vec<(usize, usize, u8)> = all.take(HEADINGS_MAX).collect();
    let mut headings = Vec::new();
    for (place, (at, end, level)) in all.iter().copied().enumerate() {
        let next =
            all.iter().skip(place + 1).find(|(_, _, other)| *other <= level).map_or(usize::MAX, |(next, ..)| *next);
        let has_substance = dom.text(end..next, SECTION_MIN * 2).chars().count() >= SECTION_MIN;
        if has_substance && margins.get(at) == Some(&false) {
            headings.push(Heading { level, text: dom.text(at..end, 100) });
        }
    }
    headings
}

/// The pages take turns, so that a long menu doesn't crowd out the rest. `declared` are the topics of the structured data.
pub fn of_pages(pages: &[Page], declared: &[String], name: &str) -> Vec<String> {
    let mut ranked: Vec<(usize, String)> =
        declared.iter().filter_map(|text| topic(text, name)).take(3).map(|topic| (0, topic)).collect();
    for (number, page) in pages.iter().enumerate() {
        let subject = links::subject(&words::spaced(&links::file_name(&page.url))).filter(|_| number > 0);
        if matches!(subject, Some(Subject::Contact | Subject::News | Subject::Gallery)) {
            continue;
        }
        // the home page's main heading is a slogan
        let headings = page.headings.iter().filter(|heading| number > 0 || heading.level > 1);
        let mut topics: Vec<(u8, String)> =
            headings.filter_map(|heading| Some((heading.level.max(2), topic(&heading.text, name)?))).collect();
        topics.sort_by_key(|(level, _)| *level);
        let delay = if subject == Some(Subject::About) { 2 } else { 0 };
        ranked.extend(topics.into_iter().enumerate().map(|(place, (_, topic))| (place + delay, topic)));
    }
    ranked.sort_by_key(|(place, _)| *place);
    distinct(ranked.into_iter().map(|(_, topic)| topic))
}

/// The headings of a plain text: short lines that start with `#`, or that a longer line follows.
pub fn of_text(text: &str, name: &str) -> Vec<String> {
    let lines: Vec<&str> = text.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    // the marks of a page's state are in square brackets
    let headings = lines
        .iter()
        .zip(lines.iter().skip(1))
        .filter(|(line, _)| !line.trim_start_matches("# ").starts_with('['))
        .filter(|(line, next)| line.starts_with('#') || next.len() > line.len() + 10);
    distinct(headings.filter_map(|(line, _)| topic(line, name)))
}

fn distinct(topics: impl Iterator<Item = String>) -> Vec<String> {
    let mut seen = std::collections::HashSet::new();
    topics.filter(|topic| seen.insert(words::spaced(topic))).take(TOPICS_MAX).collect()
}

/// The heading as a topic, if it names something.
pub(crate) fn topic(heading: &str, name: &str) -> Option<String> {
    let is_sentence = heading.ends_with(['.', '!', '?', '…']) || heading.contains(',');
    let text = heading.trim_matches(|c: char| !c.is_alphanumeric() && !"()".contains(c));
    let text = ["Our ", "Unser ", "Unsere "]
        .iter()
        .find_map(|word| text.strip_prefix(word))
        .filter(|rest| rest.starts_with(char::is_uppercase))
        .unwrap_or(text);
    let (spaced, name) = (words::spaced(text), words::spaced(name));
    let is_generic = [GENERIC, HOME, NEVER].iter().any(|list| words::has(&spaced, list))
        || matches!(
            links::subject(&spaced),
            Some(Subject::Contact | Subject::About | Subject::News | Subject::Gallery)
        )
        || words::has_only(&spaced, &[FILLER]);
    let is_name =
        name.len() > 1 && (spaced.contains(&name) || (name.contains(&spaced) && spaced.len() * 2 > name.len()));
    let fits = (3..=CHARACTERS_MAX).contains(&text.chars().count()) && text.split_whitespace().count() <= WORDS_MAX;
    let has_value = text.contains(|c: char| c.is_numeric() || "@|:".contains(c));
    (fits && !(is_sentence || is_generic || is_name || has_value)).then(|| without_shouting(text))
}

/// `FRESH PASTA` becomes `Fresh Pasta`. A short word alone may be an abbreviation, and stays.
pub(crate) fn without_shouting(text: &str) -> String {
    if text.contains(char::is_lowercase) || text.chars().count() <= 4 {
        return text.to_owned();
    }
    let word =
        |word: &str| word.chars().take(1).chain(word.chars().skip(1).flat_map(char::to_lowercase)).collect::<String>();
    text.split_inclusive([' ', '-', '/']).map(word).collect()
}
