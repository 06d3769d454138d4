//! The readable text of a web page, to draft a post from.

use domain::assist::Source;
use html_tokens::{Token, tokens};

const TEXT_MAX: usize = 20_000;
/// Elements whose text isn't the article's.
const SKIPPED: [&[u8]; 8] = [b"script", b"style", b"noscript", b"template", b"nav", b"footer", b"aside", b"svg"];

/// The title, the description and the paragraphs.
pub fn read(html: &str, link: &str) -> Source {
    let (mut title, mut text) = (String::new(), String::new());
    let (mut skipped, mut in_title, mut in_paragraph) = (0_usize, false, false);
    for token in tokens(html.as_bytes()) {
        match token {
            Token::StartTag(tag) => match tag.name.as_slice() {
                name if SKIPPED.contains(&name) => skipped += usize::from(!tag.self_closing),
                b"title" => in_title = title.is_empty(),
                b"p" | b"h1" | b"h2" => in_paragraph = true,
                b"br" => text.push(' '),
                b"meta" => {
                    let value = |name: &[u8]| tag.attributes.get(name).map(|value| String::from_utf8_lossy(value));
                    if value(b"name").is_some_and(|name| name == "description") {
                        text.extend([value(b"content").unwrap_or_default(), " ".into()]);
                    }
                }
                _ => {}
            },
            Token::EndTag(tag) => match tag.name.as_slice() {
                name if SKIPPED.contains(&name) => skipped = skipped.saturating_sub(1),
                b"title" => in_title = false,
                b"p" | b"h1" | b"h2" => {
                    in_paragraph = false;
                    text.push(' ');
                }
                _ => {}
            },
            Token::String(words) if skipped == 0 && in_title => title.push_str(&String::from_utf8_lossy(&words)),
            Token::String(words) if skipped == 0 && in_paragraph => text.push_str(&String::from_utf8_lossy(&words)),
            _ => {}
        }
        if text.len() > TEXT_MAX {
            break;
        }
    }
    let tidy = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ").chars().take(TEXT_MAX).collect();
    Source { title: tidy(&title), text: tidy(&text), link: link.to_owned() }
}
