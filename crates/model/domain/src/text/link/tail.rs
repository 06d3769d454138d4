//! Where the path, query and fragment of a link end.

use super::script::{is_hiragana, is_letter, is_unspaced, starts_with_particle};
use super::{from, leading, scheme, until};

/// Brackets within brackets that a link may have.
const DEPTH_MAX: usize = 3;

/// How many bytes of the text after a host name belong to the link.
pub(super) fn length(text: &str) -> usize {
    if !text.starts_with(['/', '?', '#']) {
        return 0;
    }
    // the titles of wiki pages mix scripts and contain punctuation
    let is_wiki = text.starts_with("/wiki/");
    let (mut end, mut previous, mut has_query) = (0, '/', false);
    let mut open: Vec<char> = Vec::new();
    for (at, c) in text.char_indices() {
        let next = from(text, at + c.len_utf8());
        let may_end = match c {
            '(' | '[' | '{' if open.len() < DEPTH_MAX => {
                open.push(c);
                false
            }
            ')' | ']' | '}' if open.pop().is_some_and(|opening| closes(opening, c)) => true,
            // an ellipsis, unless it is a range of commits
            '.' if next.starts_with("..") && !is_comparison(until(text, at)) => break,
            '!' | '?' if next.starts_with(['!', '?']) => break,
            // a list of links
            ',' | ';' | '|' if !has_query && !scheme(next).is_empty() => break,
            '?' | '#' => {
                has_query = true;
                false
            }
            '.' | ',' | ';' | ':' | '!' | '\'' | '*' | '~' | '|' | '^' | '\\' => false,
            // a keycap emoji
            '0'..='9' if next.starts_with(['\u{FE0F}', '\u{20E3}']) => break,
            '/' | '-' | '_' | '=' | '&' | '%' | '+' | '@' | '$' => true,
            _ if is_unspaced(c) && starts_prose(previous, from(text, at), is_wiki) => break,
            _ if is_letter(c) => true,
            _ if joins(previous, c, next, is_wiki) => false,
            _ => break,
        };
        if may_end && open.is_empty() {
            end = at + c.len_utf8();
        }
        previous = c;
    }
    end
}

const fn closes(opening: char, closing: char) -> bool {
    matches!((opening, closing), ('(', ')') | ('[', ']') | ('{', '}'))
}

/// `/owner/repository/compare/v1`, before `...v2`.
fn is_comparison(path: &str) -> bool {
    !path.ends_with('.') && path.split('/').take(6).any(|segment| segment == "compare")
}

/// Whether `rest`, which begins in a script without spaces, continues the sentence and not the link.
fn starts_prose(previous: char, rest: &str, is_wiki: bool) -> bool {
    if !previous.is_ascii() {
        return false;
    }
    // `/2026年の抱負/`: the link goes on after these letters
    let after = from(rest, leading(rest, is_unspaced).len());
    if after.starts_with(['/', '&', '=', '_', '-']) || after.starts_with(".html") || after.starts_with(".pdf") {
        return false;
    }
    match previous {
        '/' | '=' | '#' | '-' | '_' | '+' | '(' | '@' => starts_with_particle(rest) && !is_wiki,
        _ => !is_wiki || rest.starts_with(is_hiragana),
    }
}

/// Punctuation within a name: the Persian half space, the dot between katakana words, and what wiki titles contain.
fn joins(previous: char, c: char, next: &str, is_wiki: bool) -> bool {
    let between = |pass: fn(char) -> bool| pass(previous) && next.starts_with(pass);
    match c {
        '\u{200C}' | '\u{200D}' | '・' => between(|c| is_letter(c) && !c.is_ascii()),
        '–' | '’' | '·' => is_wiki && between(is_letter),
        _ => false,
    }
}

/// The end of the last piece of a link's tail that may be a word of the sentence; 0 if there is none.
///
/// `/menu.Come` and `/Newtonsoft.Json` cannot be told apart, nor can a Chinese page name and the words after it. Such a piece stays
/// in the link, but whoever shortens the link must keep showing it.
pub(in crate::text) fn doubtful_end(tail: &str) -> usize {
    let unspaced = tail.char_indices().rfind(|(_, c)| is_unspaced(*c)).map_or(0, |(at, c)| at + c.len_utf8());
    let typed = until(tail, tail.find("?utm_").or_else(|| tail.find("&utm_")).unwrap_or(tail.len()));
    let front = typed.trim_end_matches(|c: char| c.is_alphabetic() || c == '\'');
    let word = from(typed, front.len());
    let is_extension = front.ends_with('.') && word.starts_with(|c: char| c.is_ascii_lowercase());
    let follows_mark = front.ends_with(['.', ',', ';', ':', '!', '?', ')']) || front.ends_with("--");
    if follows_mark && !word.is_empty() && !is_extension { unspaced.max(typed.len()) } else { unspaced }
}
