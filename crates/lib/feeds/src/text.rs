//! Plain text from markup.

use html_tokens::{Token, tokens};

/// Elements whose content is not part of the text.
const HIDDEN: &[&str] = &["script", "style", "template", "noscript", "iframe", "svg"];
const BLOCKS: &[&str] = &[
    "p",
    "div",
    "br",
    "li",
    "tr",
    "td",
    "th",
    "dt",
    "dd",
    "h1",
    "h2",
    "h3",
    "h4",
    "h5",
    "h6",
    "hr",
    "blockquote",
    "pre",
    "figure",
    "figcaption",
    "section",
    "article",
];

/// The visible text of an HTML fragment, one line per block, cut to `max_chars` with an ellipsis.
pub fn plain_text(html: &str, max_chars: usize) -> String {
    let mut text = String::new();
    let mut hidden: Option<&str> = None;
    let among = |names: &[&'static str], name: &[u8]| names.iter().copied().find(|known| known.as_bytes() == name);
    for token in tokens(html.as_bytes()) {
        match (token, hidden) {
            (Token::EndTag(tag), Some(open)) if tag.name.as_slice() == open.as_bytes() => hidden = None,
            (_, Some(_)) => {}
            (Token::StartTag(tag), None) if among(BLOCKS, &tag.name).is_some() => text.push('\n'),
            (Token::StartTag(tag), None) if !tag.self_closing => hidden = among(HIDDEN, &tag.name),
            (Token::EndTag(tag), None) if among(BLOCKS, &tag.name).is_some() => text.push('\n'),
            (Token::String(piece), None) => text.push_str(&String::from_utf8_lossy(&piece).replace('\n', " ")),
            _ => {}
        }
    }
    lines(&text, max_chars)
}

/// Plain text on one line, without invisible characters, cut to `max_chars` with an ellipsis.
pub fn one_line(text: &str, max_chars: usize) -> String {
    cut(&tidy(text), max_chars)
}

/// As [`one_line`], but line breaks are kept.
pub(crate) fn lines(text: &str, max_chars: usize) -> String {
    let lines: Vec<String> = text.lines().map(tidy).filter(|line| !line.is_empty()).collect();
    cut(&lines.join("\n"), max_chars)
}

/// RSS doesn't say whether a text is HTML. "a < b" is not, but its entities are still decoded.
pub(crate) fn maybe_html(text: &str, max_chars: usize) -> String {
    if ["</", "/>", "<br>", "<p>", "<img "].iter().any(|tag| text.contains(tag)) {
        plain_text(text, max_chars)
    } else if text.contains(';') {
        plain_text(&text.replace('<', "&lt;"), max_chars)
    } else {
        lines(text, max_chars)
    }
}

fn tidy(text: &str) -> String {
    text.replace(is_invisible, "").split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Controls, zero-width spaces, direction overrides and tag characters, which can hide or reorder text. Joiners stay: emoji and
/// several scripts need them.
fn is_invisible(c: char) -> bool {
    (c.is_control() && !c.is_whitespace())
        || matches!(c, '\u{ad}' | '\u{200b}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{feff}')
        || matches!(c, '\u{e0000}'..='\u{e0fff}')
}

fn cut(text: &str, max_chars: usize) -> String {
    if text.chars().nth(max_chars).is_none() {
        return text.to_owned();
    }
    let Some(room) = max_chars.checked_sub(1) else { return String::new() };
    let kept: String = text.chars().take(room).collect();
    let words = kept.rsplit_once(char::is_whitespace).map(|(words, _)| words);
    format!("{}…", words.filter(|words| words.len() * 2 > kept.len()).unwrap_or(&kept))
}
