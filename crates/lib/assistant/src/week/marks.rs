//! The marks that chats put into an answer: citations, footnotes and their own markup. They are told by their form.

use super::repeats::USED;

/// Bytes. A citation may hold a link.
const MARK_MAX: usize = 300;
/// Marks in a row that are looked past.
const ROW_MAX: usize = 12;
/// A longer number in brackets is a year or a price.
const FOOTNOTE_DIGITS: usize = 3;
/// ChatGPT's markup: its start, what parts its fields, and its end.
const MARKUP_START: char = '\u{e200}';
const MARKUP_GAP: char = '\u{e202}';
const MARKUP_END: char = '\u{e201}';
const BRACKETS: [(char, char); 7] =
    [('[', ']'), ('【', '】'), ('〔', '〕'), ('⟦', '⟧'), ('(', ')'), ('<', '>'), (MARKUP_START, MARKUP_END)];
const SUPERSCRIPTS: &str = "⁰¹²³⁴⁵⁶⁷⁸⁹";

const fn is_private(letter: char) -> bool {
    matches!(letter, '\u{e000}'..='\u{f8ff}' | '\u{fffc}' | '\u{f0000}'..)
}

/// What stands between `open` and `close` at the start of `text`, on one line, and what follows.
fn enclosed(text: &str, open: char, close: char) -> Option<(&str, &str)> {
    let inner = text.strip_prefix(open)?;
    let near = inner.get(..inner.floor_char_boundary(MARK_MAX))?;
    let (content, rest) = inner.split_at_checked(near.find([open, close, '\n'])?)?;
    Some((content, rest.strip_prefix(close)?))
}

/// What follows a Markdown directive, such as `:name[label]{index=0}`.
fn after_directive(text: &str) -> Option<&str> {
    let named = text.strip_prefix(':')?;
    let label = named.trim_start_matches(|letter: char| letter.is_ascii_alphabetic());
    let (_, attributes) = enclosed(label, '[', ']').filter(|_| label.len() < named.len())?;
    Some(enclosed(attributes, '{', '}')?.1)
}

/// What follows the mark that `text` starts with, outside a JSON string. It holds no string and no object.
pub(super) fn after_mark(text: &str) -> Option<&str> {
    let first = text.as_bytes().first()?;
    if first.is_ascii() && !matches!(first, b'[' | b'(' | b'<' | b':' | b'*') {
        return None;
    }
    let bracketed = BRACKETS.into_iter().find_map(|(open, close)| {
        let (content, rest) = enclosed(text, open, close)?;
        (open == MARKUP_START || !content.contains(super::json::QUOTES) && !content.contains('{')).then_some(rest)
    });
    let is_symbol = |letter: char| {
        let is_foreign = !letter.is_ascii() && !letter.is_alphabetic() && !letter.is_whitespace();
        letter == '*' || (is_foreign && !super::json::QUOTES.contains(&letter))
    };
    bracketed.or_else(|| after_directive(text)).or_else(|| text.strip_prefix(is_symbol))
}

/// What follows any white space and marks, outside a JSON string.
pub(super) fn after_marks(text: &str) -> &str {
    let mut rest = text.trim_start();
    for _ in 0..ROW_MAX {
        let Some(after) = after_mark(rest) else { break };
        rest = after.trim_start();
    }
    rest
}

fn is_footnote(content: &str) -> bool {
    let mut numbers = content.trim_start_matches('^').split([',', '-', '–']).map(str::trim);
    numbers
        .all(|number| (1..=FOOTNOTE_DIGITS).contains(&number.len()) && number.bytes().all(|byte| byte.is_ascii_digit()))
}

/// The words that ChatGPT shows for its markup: an entity's name, or nothing for a citation.
fn shown(markup: &str) -> Option<String> {
    let (kind, data) = markup.split_once(MARKUP_GAP)?;
    if kind.ends_with("cite") {
        return Some(String::new());
    }
    let fields: Vec<serde_json::Value> = serde_json::from_str(data).ok().filter(|_| kind.ends_with("entity"))?;
    Some(fields.get(1)?.as_str()?.to_owned())
}

/// The words for the known mark that `text` starts with, and what follows it. `before` precedes it.
fn known<'a>(before: &str, text: &'a str) -> Option<(String, &'a str)> {
    if let Some((markup, rest)) = enclosed(text, MARKUP_START, MARKUP_END) {
        return Some((shown(markup)?, rest));
    }
    let ends_sentence = before.ends_with(['.', '!', '?', '。']);
    let superscript = text.trim_start_matches(|letter| SUPERSCRIPTS.contains(letter));
    if ends_sentence && superscript.len() < text.len() {
        return Some((String::new(), superscript));
    }
    if let Some(rest) = after_directive(text).filter(|_| text.starts_with(":contentReference")) {
        return Some((String::new(), rest));
    }
    let (content, rest) = enclosed(text, '[', ']').or_else(|| enclosed(text, '【', '】'))?;
    // the brief's own mark may be copied with a quotation
    let is_citation =
        content.starts_with("cite_") || content.starts_with("cite:") || content.contains('†') || text.starts_with(USED);
    let line = before.trim_end_matches(' ');
    // a number at the start of a line counts a list, and one between two words may stand for something
    let is_between_words = line.len() < before.len()
        && line.ends_with(char::is_alphanumeric)
        && rest.trim_start_matches(' ').starts_with(char::is_alphanumeric);
    let follows_words = !line.is_empty() && !line.ends_with('\n') && !is_between_words && !rest.starts_with('(');
    (is_citation || (follows_words && is_footnote(content))).then(|| (String::new(), rest))
}

/// Without citations and footnotes, and with the names that markup stands for. Any other mark stays.
pub(super) fn cleaned(text: &str) -> String {
    let mut clean = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(letter) = rest.chars().next() {
        let mark = (!letter.is_alphabetic() && !letter.is_whitespace()).then(|| known(&clean, rest)).flatten();
        let Some((words, after)) = mark else {
            clean.push(letter);
            rest = rest.get(letter.len_utf8()..).unwrap_or_default();
            continue;
        };
        if words.is_empty() && !after.starts_with(char::is_alphanumeric) {
            clean.truncate(clean.trim_end_matches(' ').len());
        }
        clean.push_str(&words);
        rest = after;
    }
    clean
}

/// What follows the mark that `text` starts with, if prose wouldn't have it.
fn after_unknown(text: &str) -> Option<&str> {
    let pairs = [(MARKUP_START, MARKUP_END), ('[', ']'), ('{', '}'), ('⟦', '⟧')];
    // Chinese and Japanese have these brackets around words
    let eastern = [('【', '】'), ('〔', '〕')].into_iter().filter_map(|(open, close)| enclosed(text, open, close));
    let eastern = eastern.filter(|(content, _)| content.is_ascii() && !content.chars().all(char::is_alphabetic));
    let bracketed = pairs.into_iter().filter_map(|(open, close)| enclosed(text, open, close)).chain(eastern).next();
    bracketed.map(|(_, rest)| rest).or_else(|| after_directive(text)).or_else(|| text.strip_prefix(is_private))
}

/// The marks that are left in a text, as they are written.
pub(super) fn unknown(text: &str) -> Vec<&str> {
    let mut marks = Vec::new();
    let mut rest = text;
    while let Some(letter) = rest.chars().next() {
        let after = after_unknown(rest);
        marks.extend(after.and_then(|after| rest.get(..rest.len() - after.len())));
        rest = after.or(rest.get(letter.len_utf8()..)).unwrap_or_default();
    }
    marks
}

/// A mark as people can read it: no font has a private character.
pub(super) fn name(mark: &str) -> String {
    let readable = mark.replace(is_private, " ");
    match readable.trim() {
        "" => mark.chars().map(|letter| format!("U+{:04X}", u32::from(letter))).collect(),
        readable => readable.to_owned(),
    }
}
