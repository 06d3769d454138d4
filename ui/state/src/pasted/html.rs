//! The links and lists of a clipboard's HTML, put into its plain text.

use domain::text::link;
use js_sys::{Array, Function, Reflect};
use url::Url;
use wasm_bindgen::JsCast as _;
use web_sys::{Document, Element, Node};

/// Longer HTML is ignored, in bytes. It is mostly embedded images.
const HTML_MAX: usize = 4 * 1024 * 1024;
const BLOCKS: [&str; 14] =
    ["p", "div", "br", "li", "tr", "h1", "h2", "h3", "h4", "h5", "h6", "blockquote", "pre", "section"];

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Token {
    Text(String),
    /// A block begins or ends.
    Break,
    /// A list item begins, with this marker.
    Item(String),
    /// Follows the linked text.
    Link {
        text: String,
        url: String,
    },
}

pub(super) fn tokens(html: &str) -> Vec<Token> {
    let mut tokens = Vec::new();
    if let Some(body) = (1..HTML_MAX).contains(&html.len()).then(|| parsed(html)?.body()).flatten() {
        walk(&body, &mut tokens);
    }
    tokens
}

/// A document of `DOMParser` runs and loads nothing.
fn parsed(html: &str) -> Option<Document> {
    let class: Function = Reflect::get(&js_sys::global(), &"DOMParser".into()).ok()?.dyn_into().ok()?;
    let parser = Reflect::construct(&class, &Array::new()).ok()?;
    let parse: Function = Reflect::get(&parser, &"parseFromString".into()).ok()?.dyn_into().ok()?;
    parse.call2(&parser, &html.into(), &"text/html".into()).ok()?.dyn_into().ok()
}

fn walk(parent: &Element, tokens: &mut Vec<Token>) {
    let mut number = parent.get_attribute("start").and_then(|start| start.parse().ok()).unwrap_or(1_u32);
    for node in std::iter::successors(parent.first_child(), Node::next_sibling) {
        if node.node_type() == Node::TEXT_NODE {
            tokens.extend(node.text_content().map(Token::Text));
        }
        let Some(element) = node.dyn_ref::<Element>() else { continue };
        let name = element.local_name();
        let block = BLOCKS.contains(&name.as_str()).then_some(Token::Break);
        tokens.extend(block.clone());
        match name.as_str() {
            "style" | "script" | "title" | "svg" => continue,
            "li" if parent.local_name() == "ol" => {
                tokens.push(Token::Item(format!("{number}.")));
                number = number.saturating_add(1);
            }
            "li" => tokens.push(Token::Item("•".to_owned())),
            "td" | "th" => tokens.push(Token::Text(" ".to_owned())),
            _ => {}
        }
        walk(element, tokens);
        let url = element.get_attribute("href").filter(|_| name == "a");
        tokens.extend(url.map(|url| Token::Link { text: element.text_content().unwrap_or_default(), url }));
        tokens.extend(block);
    }
}

/// For a clipboard that has only HTML.
fn plain_of(tokens: &[Token]) -> String {
    let line = |tokens: &[Token]| {
        let texts = tokens.iter().map(|token| if let Token::Text(text) = token { text.as_str() } else { "" });
        texts.collect::<String>().split_ascii_whitespace().collect::<Vec<_>>().join(" ")
    };
    tokens
        .split(|token| *token == Token::Break)
        .map(line)
        .filter(|line| !line.is_empty())
        .collect::<Vec<_>>()
        .join("\n")
}

/// Follows the HTML's words through the plain text, and adds a URL after each link and a marker to each item that has none.
pub(super) fn enrich(plain: &str, tokens: &[Token]) -> String {
    let plain = if plain.trim().is_empty() && !tokens.is_empty() { plain_of(tokens) } else { plain.to_owned() };
    let (mut rich, mut rest, mut marker) = (String::new(), plain.as_str(), None);
    // one word that was copied out of a list is no list
    let is_list = plain.trim().contains('\n');
    for (place, token) in tokens.iter().enumerate() {
        match token {
            Token::Text(text) => {
                for word in text.split_whitespace() {
                    let Some((skipped, after)) = split_near(rest, word) else { continue };
                    rich.push_str(skipped);
                    let starts_line = || rich.chars().rev().take_while(|c| *c != '\n').all(char::is_whitespace);
                    if let Some(marker) = marker.take().filter(|_| is_list && starts_line()) {
                        rich.extend([marker, " "]);
                    }
                    rich.push_str(word);
                    rest = after;
                }
            }
            Token::Item(sign) => marker = Some(sign.as_str()),
            Token::Link { text, url } => {
                // a word processor splits a link where its style changes
                let goes_on = matches!(tokens.get(place + 2), Some(Token::Link { url: next, .. }) if next == url);
                if let Some(url) = target(text.trim(), url).filter(|_| !goes_on) {
                    rich.extend([" (", &url, ")"]);
                }
            }
            Token::Break => {}
        }
    }
    rich + rest
}

/// The text before and after `word`, if that comes soon. A short word is likely to come by chance.
fn split_near<'a>(text: &'a str, word: &str) -> Option<(&'a str, &'a str)> {
    let start = text.len() - text.trim_start().len();
    let reach = if word.len() < 4 { 8 } else { 400 };
    let at = (start..=start + reach).find(|at| text.get(*at..).is_some_and(|rest| rest.starts_with(word)))?;
    text.get(..at).zip(text.get(at + word.len()..))
}

/// Where a link leads, unless its text says so already or is a hashtag, a mention or a footnote.
fn target(text: &str, url: &str) -> Option<String> {
    let is_cut = text.ends_with('…') || text.ends_with("...");
    if text.is_empty()
        || text.starts_with(['#', '@', '['])
        || (!is_cut && link::find(text).iter().any(|link| link.range.len() == text.len()))
    {
        return None;
    }
    let url = Url::parse(url).ok()?;
    // Google and Outlook wrap links in redirects of their own
    let key = match url.host_str()? {
        "www.google.com" if url.path() == "/url" => Some("q"),
        host => host.ends_with(".safelinks.protection.outlook.com").then_some("url"),
    };
    let inner =
        url.query_pairs().find(|(name, _)| Some(name.as_ref()) == key).and_then(|(_, inner)| Url::parse(&inner).ok());
    Some(inner.unwrap_or(url)).filter(|url| matches!(url.scheme(), "http" | "https")).map(String::from)
}
