//! The text of a web page with its headings, lists and tables.

use html_tokens::{Token, tokens};

use super::one_line;
use super::writer::Writer;

/// `del`, `s` and `strike` hold former prices.
const SKIPPED: [&str; 11] =
    ["script", "style", "noscript", "template", "nav", "svg", "select", "iframe", "del", "s", "strike"];
const BLOCKS: &str =
    "p div br hr li ul ol dl dt section article aside header footer main address blockquote caption figcaption summary";
/// Style sheets often set these apart from the text before them.
const APART: [&str; 8] = ["span", "a", "time", "small", "sup", "label", "button", "data"];

#[derive(Debug, Default)]
pub struct Page {
    pub title: String,
    pub text: String,
}

/// A whole page. The footer is kept, because opening hours are often there.
pub fn page(html: &str) -> Page {
    read(html, &[]).0
}

/// What a page is about: its description, then its text without the footer and sidebars.
pub fn article(html: &str) -> Page {
    let (Page { title, text }, description) = read(html, &["footer", "aside"]);
    let description = if text.contains(&description) { "" } else { &description };
    Page { title, text: format!("{description}\n{text}").trim().to_owned() }
}

/// The page and its description.
fn read(html: &str, left_out: &[&str]) -> (Page, String) {
    let (mut writer, mut title, mut description) = (Writer::default(), String::new(), String::new());
    let (mut skipped, mut edge) = (0_usize, None);
    for token in tokens(html.as_bytes()) {
        let (name, opens) = match token {
            Token::StartTag(tag) => {
                let value = |name: &[u8]| tag.attributes.get(name).map(|value| String::from_utf8_lossy(value));
                if tag.name.as_slice() == b"meta" && value(b"name").is_some_and(|name| name == "description") {
                    description = one_line(&value(b"content").unwrap_or_default());
                }
                (tag.name, !tag.self_closing)
            }
            Token::EndTag(tag) => (tag.name, false),
            Token::String(text) if skipped == 0 => {
                let text = String::from_utf8_lossy(&text).replace('\t', " ");
                let gap = edge.take().map_or("", |element| gap(&writer.current, element, &text));
                writer.current.extend([gap, &text]);
                continue;
            }
            _ => continue,
        };
        match &*String::from_utf8_lossy(&name) {
            name if SKIPPED.contains(&name) || left_out.contains(&name) => {
                skipped = if opens { skipped + 1 } else { skipped.saturating_sub(1) };
            }
            _ if skipped > 0 => {}
            "title" if !opens => title = one_line(&std::mem::take(&mut writer.current)),
            name => {
                edge =
                    APART.into_iter().find(|apart| *apart == name).map(|name| if opens { name } else { "" }).or(edge);
                tag(&mut writer, name, opens);
            }
        }
    }
    (Page { title, text: writer.finish() }, description)
}

fn tag(writer: &mut Writer, name: &str, opens: bool) {
    match name {
        "table" if opens => writer.start_table(),
        "table" => writer.end_table(),
        "tr" => writer.end_row(),
        "td" | "th" if opens => writer.start_cell(),
        "br" if writer.current.trim().is_empty() => writer.leave_line_empty(),
        "dt" if !opens => {}
        "dd" => writer.current.push('\t'),
        "h1" | "h2" | "h3" | "h4" | "h5" | "h6" if opens => {
            writer.end_line();
            writer.current.push_str("# ");
        }
        "h1" | "h2" | "h3" | "h4" | "h5" | "h6" => writer.end_heading(),
        _ if writer.current.trim_end() != "#" && BLOCKS.split(' ').any(|block| block == name) => writer.end_line(),
        _ => {}
    }
    match name {
        "div" | "article" | "section" | "li" if opens => writer.start_box(),
        "div" | "article" | "section" | "li" => writer.end_box(),
        _ => {}
    }
}

/// What belongs between a line so far and the text after the start of `element`, or after an end if that is empty.
fn gap(before: &str, element: &str, text: &str) -> &'static str {
    let after_digit = before.ends_with(|c: char| c.is_ascii_digit());
    let ends_word =
        after_digit || before.trim_end_matches(['.', ':']).ends_with(|c: char| c.is_alphabetic() || c == ')');
    let is_cents = text.len() == 2 && text.bytes().all(|byte| byte.is_ascii_digit());
    match element {
        "sup" | "small" if after_digit && is_cents => ".",
        "sup" if after_digit => "",
        // a large first letter has an element of its own
        "" if after_digit || !text.starts_with(|c: char| c.is_ascii_digit()) => "",
        _ if ends_word && !text.starts_with(['.', ',']) => " ",
        _ => "",
    }
}
