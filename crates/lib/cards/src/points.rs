//! Finds the points that a text makes, and a headline for each in its own words.

use crate::split::{
    HEADING_MAX, Paragraph, SlideText, TITLE_MAX, cover, ends_in_abbreviation, length, paragraphs, pieces, slide,
    spread,
};

/// A longer sentence is divided at a comma, if it has no better place.
const HEADLINE_MAX: usize = 120;
/// A longer paragraph makes several points.
const PARAGRAPH_MAX: usize = 320;
/// Bullets that are all this short, such as ingredients, stay under the line that introduces them.
const ITEM_MAX: usize = 36;
/// An introduction on the first slide, or a closing remark on the last.
const REMARK_MAX: usize = 200;
const BULLETS: [char; 16] = ['✅', '✔', '✓', '☑', '👉', '➡', '🔹', '-', '*', '•', '–', '—', '→', '·', '▪', '・'];

/// A first slide with the opening sentence, and a slide with a headline for each point: an item of a list, a section, a post
/// of a thread or a paragraph. A closing remark gets a last slide. Only bullets and the punctuation after a headline are dropped.
pub fn split_by_point(parts: &[&str]) -> Vec<SlideText> {
    let mut lines: Vec<_> = parts.iter().flat_map(|part| paragraphs(part)).collect();
    let Some(mut first) = cover(&mut lines) else { return Vec::new() };
    let introduction = introduction(&lines);
    let subtitle = first.fields.get("text").map(String::as_str).into_iter();
    let subtitle = subtitle.chain(lines.iter().take(introduction).map(|line| line.text)).collect::<Vec<_>>().join(" ");
    if introduction > 0 && length(&subtitle) <= REMARK_MAX {
        first.fields.insert("text".to_owned(), subtitle);
        lines.drain(..introduction);
    }
    first.fields.values_mut().for_each(|text| text.truncate(text.trim_end_matches([':', ' ']).len()));
    let points: Vec<_> = points(&lines, parts.len() > 1).into_iter().flat_map(passages).collect();
    let is_list = points.iter().filter_map(|point| point.first()).filter(|line| is_marked(line)).count() > 1;
    let mut slides = vec![first];
    for (index, point) in points.iter().enumerate() {
        let Some((line, others)) = point.split_first() else { continue };
        let whole = point.join("\n");
        let (headline, rest) = headline(without_bullet(line), length(&whole));
        let text: Vec<&str> = [rest.as_str()].into_iter().chain(others.iter().copied()).collect();
        let is_last = index >= 2 && index + 1 == points.len() && !is_marked(line) && !headline.is_empty();
        if is_last && others.len() < 3 && length(&whole) <= REMARK_MAX && (is_list || whole.contains(['?', '？', '؟']))
        {
            slides.push(slide("carousel_last", headline, &text.join("\n")));
        } else {
            slides.extend(spread(headline, &text));
        }
    }
    slides
}

/// How many lines lead up to the text's list of points.
fn introduction(lines: &[Paragraph<'_>]) -> usize {
    let (before, list) = lines.split_at(lines.iter().position(|line| is_marked(line.text)).unwrap_or(0));
    // quantities, prices and addresses are details
    let is_point = |line: &Paragraph<'_>| length(line.text) > ITEM_MAX || !line.text.contains(char::is_numeric);
    let is_list = match list.iter().position(|line| has_number(line.text)) {
        Some(first) => first == 0,
        None => list.iter().filter(|line| is_bullet(line.text) && is_point(line)).count() > 1,
    };
    if is_list && !before.iter().any(|line| line.begins_part) { before.len() } else { 0 }
}

/// The lines of each point.
fn points<'a>(lines: &[Paragraph<'a>], is_thread: bool) -> Vec<Vec<&'a str>> {
    let last_number = lines.iter().rposition(|line| has_number(line.text));
    let has_blocks = lines.iter().skip(1).any(|line| line.begins_block);
    let has_long_items = lines.iter().any(|line| is_bullet(line.text) && length(line.text) > ITEM_MAX);
    let (mut points, mut is_after_list) = (Vec::<Vec<&str>>::new(), false);
    for (index, line) in lines.iter().enumerate() {
        let mut earlier = points.iter().rev().map(Vec::as_slice);
        let (current, before) = (earlier.next().unwrap_or_default(), earlier.next().unwrap_or_default());
        let head = current.first().copied().unwrap_or_default();
        let is_bare = current.len() == 1 && length(head) <= HEADING_MAX && !head.ends_with(['.', '!', '。']);
        let begins = match () {
            () if line.begins_part => true,
            () if has_number(line.text) => true,
            () if has_number(head) && last_number > Some(index) => false,
            // the last item has as many lines as the one before it
            () if is_marked(head) && !is_bullet(line.text) && before.first().is_some_and(|first| is_marked(first)) => {
                is_after_list = !is_thread && current.len() >= before.len() && (line.begins_block || !has_blocks);
                is_after_list
            }
            () if is_bullet(line.text) && has_number(head) => line.begins_block && current.len() >= before.len(),
            () if is_bullet(line.text) => {
                is_bullet(head) || (has_long_items && !is_after_list && !is_thread && (!is_bare || head.ends_with(':')))
            }
            () if is_thread || is_bare || line.text.starts_with(char::is_lowercase) && !line.begins_block => false,
            () if is_after_list && length(&current.concat()) + length(line.text) < REMARK_MAX => false,
            () => line.is_heading || line.begins_block || !has_blocks,
        };
        match points.last_mut().filter(|_| !begins) {
            Some(point) => point.push(line.text),
            None => points.push(vec![line.text]),
        }
    }
    points
}

/// Divides a long paragraph, if it can before the sentences that make good headlines.
fn passages(point: Vec<&str>) -> Vec<Vec<&str>> {
    let mut rest = match *point.as_slice() {
        [line] if length(line) > PARAGRAPH_MAX && !is_marked(line) => line,
        _ => return vec![point],
    };
    let (mut passages, mut end) = (Vec::new(), 0);
    for sentence in pieces(rest, usize::MAX) {
        let (passage, after) = rest.split_at(end);
        let (taken, next) = (length(passage), length(sentence));
        let leads = (24..=HEADING_MAX).contains(&next) && after.len() > sentence.len();
        if taken >= HEADLINE_MAX && (leads || (next >= 24 && taken + next > PARAGRAPH_MAX)) {
            passages.push(vec![passage.trim()]);
            (rest, end) = (after, 0);
        }
        end += sentence.len();
    }
    passages.push(vec![rest.trim()]);
    passages
}

/// The number of "1. Weigh", "1) Weigh", "#1 Weigh" or a keycap emoji, and the words after it.
pub fn numbered(line: &str) -> Option<(u32, &str)> {
    let bare = line.strip_prefix(['#', '(']).unwrap_or(line);
    let (digits, rest) = bare.split_at(bare.find(|c: char| !c.is_ascii_digit()).filter(|end| *end <= 2)?);
    let marks = [". ", ") ", ".) ", "/ ", ": ", " - ", " – ", "、", "．", "\u{FE0F}\u{20E3}", "\u{20E3}"];
    let words = marks.into_iter().chain(line.starts_with('#').then_some(" ")).find_map(|mark| rest.strip_prefix(mark));
    let words = words.or(rest.strip_prefix(['.', ')']).filter(|words| words.starts_with(char::is_alphabetic)))?;
    Some((digits.parse().ok()?, words.trim_start())).filter(|(_, words)| !words.is_empty())
}

/// The words after its number, which may follow a word, as in "Step 2: Grind".
fn after_number(line: &str) -> Option<&str> {
    let named = || numbered(line.split_once(' ')?.1).filter(|(_, words)| !words.starts_with(char::is_numeric));
    numbered(line).or_else(named).map(|(_, words)| words)
}

fn has_number(line: &str) -> bool {
    after_number(line).is_some()
}

fn without_bullet(line: &str) -> &str {
    line.strip_prefix(BULLETS)
        .filter(|rest| rest.starts_with(' ') || !line.starts_with(['-', '*', '–']))
        .unwrap_or(line)
        .trim_start_matches('\u{FE0F}')
        .trim()
}

/// An emoji counts as one.
fn is_bullet(line: &str) -> bool {
    without_bullet(line) != line.trim()
        || line.starts_with(|c| matches!(c, '\u{2190}'..='\u{2BFF}' | '\u{1F000}'..='\u{1FAFF}'))
}

fn is_marked(line: &str) -> bool {
    has_number(line) || is_bullet(line)
}

/// Divides the first line of a point that is `whole` letters long. A sentence that is too long for a headline gives none.
fn headline(line: &str, whole: usize) -> (&str, String) {
    let words = after_number(line).unwrap_or(line);
    let sentence = pieces(words, usize::MAX).first().copied().unwrap_or_default();
    let after = |marks: &[&str], least: usize| {
        let places = marks.iter().flat_map(|mark| sentence.match_indices(*mark));
        let suits = |(at, mark): &(usize, &str)| {
            let (start, rest) = sentence.split_at(*at);
            // a dash between numbers is a range
            let is_range = mark.starts_with(' ')
                && start.contains(char::is_numeric)
                && rest.chars().nth(3).is_some_and(char::is_numeric);
            (least..=HEADLINE_MAX).contains(&length(start)) && length(rest) >= 12 && !is_range
        };
        places.take(8).filter(suits).map(|(at, mark)| at + mark.len()).min()
    };
    let divided = |end: usize| line.split_at(line.len() - words.len() + end);
    if let Some((headline, rest)) = after(&[": ", "：", " – ", " — ", " - "], 4).map(divided) {
        return (headline.trim_end_matches([':', '：', '–', '—', '-', ' ', '\u{A0}', '\u{202F}']), capitalized(rest));
    }
    let end = match (length(sentence), after(&[", ", "; ", "，", "、", "، "], 24)) {
        (..=HEADLINE_MAX, _) => sentence.len(),
        (_, Some(clause)) => clause,
        (..=TITLE_MAX, None) if whole <= 2 * TITLE_MAX => sentence.len(),
        _ => return ("", line.to_owned()),
    };
    let (headline, rest) = divided(end);
    let headline = headline.trim_end();
    let is_plain =
        |bare: &&str| !bare.rsplit(' ').take(1).any(|word| word.contains('.')) && !ends_in_abbreviation(headline);
    (headline.strip_suffix(['.', ':', '。']).filter(is_plain).unwrap_or(headline), rest.to_owned())
}

/// A name such as "iPhone" or an address stays as it is.
fn capitalized(text: &str) -> String {
    let word = text.split([' ', ',', '\'', '’']).next().unwrap_or_default();
    let mut letters = text.chars();
    match letters.next().filter(|_| word.chars().all(char::is_lowercase)) {
        Some('i') if text.contains(['ı', 'ş', 'ğ']) => format!("İ{}", letters.as_str()),
        Some(first) => first.to_uppercase().chain(letters).collect(),
        None => text.to_owned(),
    }
}
