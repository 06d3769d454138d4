//! Checks and repairs an XML document before it is parsed.

use html_tokens::{Token, markup_tokens};
use quick_xml::Reader;
use quick_xml::events::Event;
use url::Url;

use crate::{FeedError, link};

/// The parser recurses into nested categories and media groups.
const DEPTH_MAX: usize = 100;
/// The longest name of an HTML entity has 31 characters.
const REFERENCE_MAX: usize = 33;

/// The document without its declaration (it is UTF-8 by now) and with the most common faults fixed: control characters,
/// unescaped ampersands, and a missing or unusual RSS version.
pub(crate) fn prepare(document: &str, base: Option<&Url>) -> Result<String, FeedError> {
    let body = document.strip_prefix("<?xml").and_then(|rest| rest.split_once("?>")).map_or(document, |(_, body)| body);
    let repaired = escape_ampersands(body.trim_start()).replace(|c: char| c < ' ' && !c.is_ascii_whitespace(), "");
    let mut reader = Reader::from_str(&repaired);
    reader.config_mut().check_end_names = false;
    let (mut depth, mut rss_attributes) = (0_usize, None);
    loop {
        match reader.read_event() {
            Ok(Event::Start(_)) if depth >= DEPTH_MAX => return Err(FeedError::TooDeep),
            Ok(Event::Start(_)) if depth == 0 && is_html(&repaired) => return Err(web_page(document, base)),
            Ok(Event::Start(tag)) => {
                if depth == 0 && tag.name().into_inner() == "rss" {
                    rss_attributes = Some(tag.attributes_raw().to_owned());
                }
                depth += 1;
            }
            Ok(Event::End(_)) if depth <= 1 => break,
            Ok(Event::End(_)) => depth -= 1,
            Ok(Event::Eof) if depth == 0 => break,
            Ok(Event::Eof) => return Err(FeedError::Broken { detail: "it ends in the middle".to_owned() }),
            Err(error) => return Err(FeedError::Broken { detail: crate::one_line(&error.to_string(), 160) }),
            Ok(_) => {}
        }
    }
    let Some(attributes) = rss_attributes else { return Ok(repaired) };
    // RSS 2.0 includes all earlier versions with this root
    let root = format!("<rss version='2.0'{}>", attributes.replace("version", "declared"));
    Ok(repaired.replacen(&format!("<rss{attributes}>"), &root, 1))
}

fn escape_ampersands(document: &str) -> String {
    let mut out = String::with_capacity(document.len());
    let mut rest = document;
    while !rest.is_empty() {
        let (markup, after) = rest.split_once("<![CDATA[").unwrap_or((rest, ""));
        let mut pieces = markup.split('&');
        out.extend(pieces.next());
        for piece in pieces {
            out.extend([if starts_with_reference(piece) { "&" } else { "&amp;" }, piece]);
        }
        let (literal, after) = after.split_once("]]>").unwrap_or((after, ""));
        if !literal.is_empty() {
            out.extend(["<![CDATA[", literal, "]]>"]);
        }
        rest = after;
    }
    out
}

fn starts_with_reference(text: &str) -> bool {
    let length = text.bytes().take(REFERENCE_MAX).take_while(|b| b.is_ascii_alphanumeric() || *b == b'#').count();
    length > 0 && text.as_bytes().get(length) == Some(&b';')
}

fn is_html(document: &str) -> bool {
    let root = markup_tokens(document.as_bytes()).find_map(|token| match token {
        Token::StartTag(tag) => Some(tag.name),
        _ => None,
    });
    root.is_some_and(|name| matches!(name.as_slice(), b"html" | b"head" | b"meta" | b"title" | b"body" | b"h1"))
}

/// Names the page's feed if it announces one.
fn web_page(html: &str, base: Option<&Url>) -> FeedError {
    let feed = markup_tokens(html.as_bytes()).find_map(|token| {
        let Token::StartTag(tag) = token else { return None };
        let of = |name: &[u8]| tag.attributes.get(name).map(|value| String::from_utf8_lossy(value).into_owned());
        let kind = of(b"type")?.to_ascii_lowercase();
        let is_feed = matches!(kind.as_str(), "application/rss+xml" | "application/atom+xml" | "application/feed+json");
        if tag.name.as_slice() == b"link" && is_feed { link::resolve(&of(b"href")?, base) } else { None }
    });
    feed.map_or(FeedError::WebPage, |feed| FeedError::WebPageWithFeed { feed })
}
