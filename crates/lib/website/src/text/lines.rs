//! Breaks the visible text into lines where a browser would.

use std::borrow::Cow;
use std::collections::HashMap;

use super::{Kind, Line, SHORT, UNMARKED};
use crate::dom::{BODY, Dom, Node};
use crate::{clutter, css};

/// Stands for an email address that couldn't be decoded.
pub(super) const UNREADABLE: &str = "\u{fffc}";
/// In pixels.
const LARGE: f32 = 22.0;
/// In pixels. A margin this wide parts two words.
const WORD_GAP: f32 = 3.0;

/// What the elements around a text say about it.
#[derive(Debug, Clone, Copy, Default)]
struct Around {
    heading: Option<u8>,
    is_link: bool,
    stands_out: bool,
    /// Its line breaks are only for the looks.
    is_title: bool,
}

/// What lies between two texts of a line.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Gap {
    #[default]
    None,
    /// The start or end of an inline element.
    Edge,
    Raised,
    Space,
    Break,
}

struct Reader<'a> {
    dom: &'a Dom,
    lines: Vec<Line>,
    current: Option<Line>,
    gap: Gap,
    /// The labels of tabs, by their ids.
    tabs: HashMap<&'a str, usize>,
}

pub(super) fn read(dom: &Dom) -> Vec<Line> {
    let tabs = dom.elements().filter(|(_, node)| node.get("role") == "tab" && node.has("id"));
    let tabs = tabs.map(|(at, node)| (node.get("id"), at)).collect();
    let mut reader = Reader { dom, lines: Vec::new(), current: None, gap: Gap::None, tabs };
    reader.children(BODY, Around::default());
    reader.end_line();
    reader.lines
}

/// A text node's text. Cloudflare replaces an email address with a stand-in, and keeps it in an attribute.
pub(crate) fn shown(dom: &Dom, at: usize) -> Cow<'_, str> {
    let text = &dom.node(at).text;
    if !text.contains("[email") || !text.contains("protected]") {
        return Cow::Borrowed(text);
    }
    let coded = dom.ancestors(at).take(3).find_map(|(_, node)| {
        node.attribute("data-cfemail").or_else(|| Some(node.get("href").split_once("email-protection#")?.1))
    });
    let pairs = coded.unwrap_or_default().as_bytes().chunks(2).take(256);
    let mut bytes = pairs.filter_map(|pair| u8::from_str_radix(str::from_utf8(pair).ok()?, 16).ok());
    let key = bytes.next().unwrap_or(0);
    let address = String::from_utf8(bytes.map(|byte| byte ^ key).collect()).ok();
    address.filter(|address| address.contains('@')).map_or(Cow::Borrowed(UNREADABLE), Cow::Owned)
}

impl Reader<'_> {
    fn children(&mut self, parent: usize, around: Around) {
        let dom = self.dom;
        let is_flex = ["flex", "grid"].iter().any(|layout| dom.node(parent).style.get("display").ends_with(layout));
        let has_own_text = dom.children(parent).any(|(_, node)| node.name.is_empty() && node.letters > 0);
        let items = dom.children(parent).filter(|(_, node)| node.letters > 0);
        // an animation may give each word or letter an element
        let is_split =
            is_flex && items.filter(|(_, node)| node.is_inline()).count() > 5 && dom.node(parent).name == "p";
        for (at, node) in dom.children(parent).filter(|(_, node)| !node.unseen) {
            if node.name.is_empty() {
                self.text(at, around);
                continue;
            }
            let display = node.style.get("display");
            let is_block = !node.is_inline()
                || ["block", "flex", "grid", "list-item"].contains(&display)
                || (is_flex && !has_own_text && !is_split);
            let gap = match node.name.as_str() {
                "br" => Gap::Break,
                _ if is_block && around.heading.is_none() && (node.letters > 0 || !node.is_inline()) => {
                    self.end_line();
                    self.element(at, node, around);
                    self.end_line();
                    continue;
                }
                _ if is_block || is_flex || node.name == "img" => Gap::Space,
                "sup" | "small" => Gap::Raised,
                _ => Gap::Edge,
            };
            self.gap = self.gap.max(gap).max(margin(node, "margin-left"));
            self.element(at, node, around);
            self.gap = self.gap.max(if gap == Gap::Raised { Gap::Edge } else { gap }).max(margin(node, "margin-right"));
        }
    }

    fn element(&mut self, at: usize, node: &Node, mut around: Around) {
        if node.letters == 0 {
            return;
        }
        if node.name == "table" && self.table(at) {
            return;
        }
        // "Lunch" and "Dinner" may have the same dishes at other prices
        if let Some(tab) = self.tabs.remove(node.get("aria-labelledby")).filter(|_| self.current.is_none()) {
            let label: String = self.dom.inside(tab).take(30).map(|node| node.text.as_str()).collect();
            let (text, kind) = (feeds::one_line(&label, SHORT), Kind::Heading(UNMARKED));
            self.lines.push(Line { at, text, kind, is_link: false, stands_out: false });
        }
        let is_title = node.name == "summary"
            || node.get("role") == "heading"
            || (clutter::is_button(node) && clutter::is_title(self.dom, at, node));
        // some themes put whole paragraphs into a heading
        let level = node.heading_level().or(is_title.then_some(UNMARKED)).filter(|_| node.letters <= 200);
        around.heading = around.heading.or(level);
        let target = node.get("href");
        let is_contact = ["tel:", "mailto:", "email-protection"].iter().any(|part| target.contains(part));
        around.is_link |= node.name == "button" || (node.name == "a" && node.has("href") && !is_contact);
        let is_called_title = node.letters <= 100 && node.is_called("title heading headline name question");
        let weight = node.style.get("font-weight");
        around.stands_out |= node.letters <= 100
            && (node.name == "dt"
                || weight.starts_with("bold")
                || weight.parse().is_ok_and(|weight: u16| weight >= 600)
                || css::pixels(node.style.get("font-size")).is_some_and(|size| size >= LARGE)
                || is_called_title);
        around.is_title |=
            is_called_title && node.letters <= 60 && self.dom.children(at).any(|(_, node)| node.name == "br");
        self.children(at, around);
    }

    /// Whether the table holds data, and was read as rows. Old sites lay out the whole page with tables.
    fn table(&mut self, at: usize) -> bool {
        let mut inside = self.dom.inside(at).skip(1);
        if inside.any(|node| node.name == "table" || (node.name == "td" && node.letters > 400)) {
            return false;
        }
        for text in facts::read::page(&self.dom.html(at)).text.lines().filter(|text| !text.is_empty()) {
            let (kind, text) = match text.strip_prefix("# ") {
                Some(heading) => (Kind::Heading(UNMARKED), heading),
                None => (if text.contains(" | ") { Kind::Row } else { Kind::Text }, text),
            };
            let text = feeds::one_line(text, usize::MAX);
            self.lines.push(Line { at, text, kind, is_link: false, stands_out: false });
        }
        true
    }

    fn text(&mut self, at: usize, around: Around) {
        let text = shown(self.dom, at);
        if self.dom.node(at).letters == 0 {
            self.gap = self.gap.max(Gap::Space);
            return;
        }
        // a break in the middle of a sentence is only for the looks
        let wraps = |line: &Line| {
            let before = tail(&line.text).trim_end();
            let is_open = line.text.len() > 30 && before.ends_with(|c: char| c.is_alphabetic() || c == ',');
            is_open && starts_in_lower_case(&text)
        };
        if self.gap == Gap::Break
            && around.heading.is_none()
            && !around.is_title
            && !self.current.as_ref().is_some_and(wraps)
        {
            self.end_line();
        }
        // so is a part of a sentence that has a line of its own
        if self.current.is_none() && self.gap != Gap::Break && around.heading.is_none() && starts_in_lower_case(&text) {
            let (block, _) =
                self.dom.ancestors(at).find(|(_, node)| !node.is_inline()).unwrap_or((at, self.dom.node(at)));
            let is_open = |line: &mut Line| {
                line.at > block
                    && line.kind == Kind::Text
                    && line.text.ends_with(char::is_alphabetic)
                    && line.is_short()
            };
            (self.current, self.gap) = (self.lines.pop_if(is_open), Gap::Space);
        }
        let kind = around.heading.map_or(Kind::Text, Kind::Heading);
        let line = self.current.get_or_insert(Line { at, text: String::new(), kind, is_link: true, stands_out: true });
        let between = between(tail(&line.text), std::mem::take(&mut self.gap), &text);
        line.text.extend([between, &text]);
        if text.contains(char::is_alphanumeric) {
            line.is_link &= around.is_link;
            line.stands_out &= around.stands_out;
        }
    }

    fn end_line(&mut self) {
        if let Some(line) = self.current.take() {
            self.lines.push(Line { text: feeds::one_line(&line.text, usize::MAX), ..line });
        }
    }
}

/// The gap that an inline element's margin makes. A large first letter, or the cents of a price, belong to their neighbour.
fn margin(node: &Node, side: &str) -> Gap {
    let is_wide = css::pixels(node.style.get(side)).is_some_and(|width| width >= WORD_GAP);
    if is_wide && node.letters > 1 && !node.is(&["sup", "small"]) { Gap::Space } else { Gap::None }
}

/// An email address or a URL doesn't count.
fn starts_in_lower_case(text: &str) -> bool {
    text.trim_start().starts_with(char::is_lowercase) && !text.contains(['@', '/']) && !text.contains("www.")
}

fn tail(text: &str) -> &str {
    text.get(text.floor_char_boundary(text.len().saturating_sub(100))..).unwrap_or_default()
}

/// A margin that we don't see often parts a label from its value. But editors also split words into elements.
fn between(before: &str, gap: Gap, text: &str) -> &'static str {
    let after_digit = before.ends_with(|c: char| c.is_ascii_digit());
    let after_word = before.trim_end_matches(['.', ':', ')', '!', '?']).ends_with(char::is_alphabetic);
    let starts_value = text.starts_with(|c: char| c.is_ascii_digit() || "€$£₹".contains(c));
    let starts_word = text.starts_with(char::is_uppercase);
    match gap {
        Gap::None => "",
        Gap::Space | Gap::Break => " ",
        Gap::Raised if after_digit && text.len() == 2 && text.bytes().all(|byte| byte.is_ascii_digit()) => ".",
        Gap::Raised if after_digit && !starts_word => "",
        _ if after_word && (starts_value || (starts_word && !before.ends_with(char::is_uppercase))) => " ",
        _ if after_digit && (starts_word || (starts_value && text.len() > 2)) => " ",
        _ => "",
    }
}
