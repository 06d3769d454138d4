//! A page's elements and texts in document order. An element's descendants are the nodes between it and its `end`.
//!
//! The first two nodes are always `html` and `body`. Depth, attributes and classes are bounded, so a rule may look at all
//! ancestors or descendants of every node and still take linear time.

use std::ops::Range;

use html_tokens::{StartTag, Token, tokens};

use crate::css::Style;
use crate::words;

pub(crate) const BODY: usize = 1;
const NODES_MAX: usize = 100_000;
/// Deeper elements count as empty.
const DEPTH_MAX: usize = 100;
const ATTRIBUTES_MAX: usize = 40;
/// In bytes, of an element's classes or its id.
const LABEL_MAX: usize = 1_000;
const VOID: &[&str] =
    &["area", "base", "br", "col", "embed", "frame", "hr", "img", "input", "link", "meta", "source", "track", "wbr"];
/// Their text isn't shown.
const UNSEEN: &[&str] = &[
    "script", "style", "template", "svg", "iframe", "select", "textarea", "title", "video", "audio", "canvas",
    "object", "noframes", "rt", "datalist",
];
const INLINE: &[&str] = &[
    "a", "abbr", "b", "bdi", "big", "cite", "code", "data", "del", "em", "font", "i", "img", "ins", "label", "mark",
    "nobr", "noscript", "picture", "q", "s", "small", "source", "span", "strike", "strong", "sub", "sup", "svg",
    "time", "u", "wbr",
];

#[derive(Debug, Default)]
pub(crate) struct Node {
    /// Empty for a text.
    pub name: String,
    pub text: String,
    pub attributes: Vec<(String, String)>,
    /// The words of its classes and id, [`words::spaced`].
    pub labels: String,
    pub style: Style,
    pub parent: Option<usize>,
    /// The element before it with the same parent.
    pub previous: Option<usize>,
    last_child: Option<usize>,
    pub end: usize,
    /// Characters of the visible text in it, without white space.
    pub letters: usize,
    /// Those of the page that come after it.
    pub letters_after: usize,
    /// It is in a script or the like, or was [hidden](Dom::hide).
    pub unseen: bool,
}

impl Node {
    /// Empty if it is missing.
    pub fn get(&self, name: &str) -> &str {
        self.attribute(name).unwrap_or_default()
    }

    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(key, _)| key == name).map(|(_, value)| value.as_str())
    }

    pub fn has(&self, name: &str) -> bool {
        self.attribute(name).is_some()
    }

    pub fn classes(&self) -> impl Iterator<Item = &str> {
        self.get("class").split_ascii_whitespace()
    }

    /// Whether its classes or id have a word of the list.
    pub fn is_called(&self, list: &str) -> bool {
        self.labels.len() > 1 && words::has(&self.labels, list)
    }

    pub fn is(&self, names: &[&str]) -> bool {
        names.contains(&self.name.as_str())
    }

    pub fn heading_level(&self) -> Option<u8> {
        self.name.strip_prefix('h')?.parse().ok().filter(|level| (1..=6).contains(level))
    }

    /// By its tag, whatever its style.
    pub fn is_inline(&self) -> bool {
        self.is(INLINE)
    }

    fn add_attributes(&mut self, tag: &StartTag<()>) {
        for (name, value) in tag.attributes.iter().take(ATTRIBUTES_MAX.saturating_sub(self.attributes.len())) {
            let (name, mut value) = (text(name), text(value).trim().to_owned());
            if name == "class" || name == "id" {
                value.truncate(value.floor_char_boundary(LABEL_MAX));
            }
            self.attributes.push((name, value));
        }
        // `testimonialCard` has two words, and Tailwind's `md:flex` says nothing
        let mut labels = String::new();
        for label in self.classes().chain([self.get("id")]).filter(|label| !label.contains([':', '['])) {
            for c in label.chars() {
                labels.extend((c.is_uppercase() && labels.ends_with(char::is_lowercase)).then_some(' '));
                labels.push(c);
            }
            labels.push(' ');
        }
        self.labels = words::spaced(&labels);
    }
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

#[derive(Debug, Default)]
pub(crate) struct Dom {
    nodes: Vec<Node>,
    open: Vec<usize>,
    /// Stands in for a node that doesn't exist.
    none: Node,
}

impl Dom {
    pub fn parse(html: &str) -> Self {
        let mut dom = Self::default();
        for name in ["html", "body"] {
            dom.push(Node { name: name.to_owned(), ..Node::default() }, true);
        }
        for token in tokens(html.as_bytes()) {
            match token {
                _ if dom.nodes.len() >= NODES_MAX => break,
                Token::StartTag(tag) => dom.start(&tag),
                Token::EndTag(tag) => dom.close(&text(&tag.name)),
                // its text asks for JavaScript, but its images are those that a script would load
                Token::String(piece) if dom.innermost().name == "noscript" => {
                    for token in tokens(&piece).take(20) {
                        if let Token::StartTag(tag) = token
                            && tag.name.as_slice() == b"img"
                        {
                            dom.start(&tag);
                        }
                    }
                }
                Token::String(piece) => dom.push(Node { text: text(&piece), ..Node::default() }, false),
                _ => {}
            }
        }
        dom.close_from(0);
        dom.count_letters();
        dom
    }

    fn start(&mut self, tag: &StartTag<()>) {
        let mut node = Node { name: text(&tag.name), ..Node::default() };
        if node.is(&["html", "body"]) {
            let root = self.nodes.get_mut(usize::from(node.name == "body")).filter(|root| root.attributes.is_empty());
            root.into_iter().for_each(|root| root.add_attributes(tag));
        } else if node.name != "head" {
            node.add_attributes(tag);
            self.close_implied(&node.name);
            let opens = !(node.is(VOID) || tag.self_closing) && self.open.len() < DEPTH_MAX;
            self.push(node, opens);
        }
    }

    fn push(&mut self, mut node: Node, opens: bool) {
        let at = self.nodes.len();
        (node.parent, node.end) = (self.open.last().copied(), at + 1);
        node.unseen = node.is(UNSEEN) || self.innermost().unseen;
        if let Some(parent) = node.parent.and_then(|parent| self.nodes.get_mut(parent)) {
            node.previous = if node.name.is_empty() { parent.last_child } else { parent.last_child.replace(at) };
        }
        self.open.extend(opens.then_some(at));
        self.nodes.push(node);
    }

    fn innermost(&self) -> &Node {
        self.open.last().map_or(&self.none, |at| self.node(*at))
    }

    /// End tags that HTML lets authors leave out.
    fn close_implied(&mut self, next: &str) {
        let ended: &[&str] = match next {
            "li" => &["li", "p"],
            "dt" | "dd" => &["dt", "dd", "p"],
            "td" | "th" => &["td", "th", "p"],
            "tr" => &["td", "th", "tr", "p"],
            "a" => &["a"],
            "option" => &["option"],
            "optgroup" => &["option", "optgroup"],
            "h1" | "h2" | "h3" | "h4" | "h5" | "h6" => &["p", "h1", "h2", "h3", "h4", "h5", "h6"],
            "p" | "div" | "ul" | "ol" | "dl" | "table" | "section" | "article" | "aside" | "header" | "footer"
            | "main" | "nav" | "form" | "figure" | "blockquote" | "details" | "address" | "hr" => &["p"],
            _ => &[],
        };
        while self.innermost().is(ended) {
            self.close_from(self.open.len() - 1);
        }
    }

    /// As in a browser, the end tag of any heading ends the open one, and a stray end tag doesn't leave its table.
    fn close(&mut self, name: &str) {
        let is_heading = matches!(name, "h1" | "h2" | "h3" | "h4" | "h5" | "h6");
        let is_it = |node: &Node| node.name == name || (is_heading && node.heading_level().is_some());
        let depth = self.open.iter().rposition(|at| is_it(self.node(*at)) || self.node(*at).name == "table");
        if let Some(depth) = depth.filter(|depth| *depth > BODY)
            && self.open.get(depth).is_some_and(|at| is_it(self.node(*at)))
        {
            self.close_from(depth);
        }
    }

    fn close_from(&mut self, depth: usize) {
        let end = self.nodes.len();
        for at in self.open.split_off(depth) {
            self.nodes.get_mut(at).into_iter().for_each(|node| node.end = end);
        }
    }

    fn count_letters(&mut self) {
        for node in &mut self.nodes {
            node.letters = if node.unseen { 0 } else { node.text.chars().filter(|c| !c.is_whitespace()).count() };
        }
        for at in (0..self.nodes.len()).rev() {
            let Node { letters, parent, .. } = *self.node(at);
            parent.and_then(|parent| self.nodes.get_mut(parent)).into_iter().for_each(|node| node.letters += letters);
        }
        let mut left = self.node(0).letters;
        for node in &mut self.nodes {
            node.letters_after = left.saturating_sub(node.letters);
            left = if node.name.is_empty() { node.letters_after } else { left };
        }
    }

    pub fn node(&self, at: usize) -> &Node {
        self.nodes.get(at).unwrap_or(&self.none)
    }

    pub fn len(&self) -> usize {
        self.nodes.len()
    }

    pub fn set_style(&mut self, at: usize, style: Style) {
        if let Some(node) = self.nodes.get_mut(at) {
            node.style = style;
        }
    }

    pub fn all(&self) -> impl DoubleEndedIterator<Item = (usize, &Node)> {
        self.nodes.iter().enumerate()
    }

    pub fn elements(&self) -> impl DoubleEndedIterator<Item = (usize, &Node)> {
        self.all().filter(|(_, node)| !node.name.is_empty())
    }

    pub fn named<'a>(&'a self, name: &'a str) -> impl Iterator<Item = (usize, &'a Node)> {
        self.all().filter(move |(_, node)| node.name == name)
    }

    pub fn within(&self, range: Range<usize>) -> impl DoubleEndedIterator<Item = (usize, &Node)> {
        let (start, end) = (range.start, range.end.min(self.nodes.len()));
        self.nodes.get(start..end).unwrap_or_default().iter().enumerate().map(move |(at, node)| (start + at, node))
    }

    /// The node and its descendants.
    pub fn span(&self, at: usize) -> Range<usize> {
        at..self.node(at).end.max(at)
    }

    /// The node and its descendants, unseen ones too.
    pub fn inside(&self, at: usize) -> impl Iterator<Item = &Node> {
        self.within(self.span(at)).map(|(_, node)| node)
    }

    pub fn children(&self, at: usize) -> impl Iterator<Item = (usize, &Node)> {
        let end = self.node(at).end;
        let child = move |at: usize| (at < end).then(|| (at, self.node(at)));
        std::iter::successors(child(at + 1), move |(_, node)| child(node.end))
    }

    pub fn is_last_child(&self, at: usize) -> bool {
        self.node(at).parent.is_some_and(|parent| self.node(parent).last_child == Some(at))
    }

    /// The nearest first.
    pub fn ancestors(&self, at: usize) -> impl Iterator<Item = (usize, &Node)> {
        self.upwards(at).skip(1)
    }

    /// The node, then its ancestors.
    pub fn upwards(&self, at: usize) -> impl Iterator<Item = (usize, &Node)> {
        std::iter::successors(Some((at, self.node(at))), |(_, node)| node.parent.map(|at| (at, self.node(at))))
    }

    /// The visible text on one line, cut to `characters`.
    pub fn text(&self, range: Range<usize>, characters: usize) -> String {
        let (mut text, mut block_end) = (String::new(), 0);
        for (at, node) in self.within(range).take(characters * 8).filter(|(_, node)| !node.unseen) {
            let is_block = !node.name.is_empty() && !node.is_inline();
            if is_block || at == block_end || (node.name.is_empty() && node.letters == 0) {
                text.push(' ');
            }
            if is_block {
                block_end = node.end;
            }
            text.extend(node.text.chars().take(if node.letters == 0 { 0 } else { characters * 4 }));
            if text.len() > characters * 16 {
                break;
            }
        }
        feeds::one_line(&text, characters)
    }

    /// What a script, a style sheet or the title contains.
    pub fn source(&self, at: usize) -> String {
        self.children(at).map(|(_, node)| node.text.as_str()).collect()
    }

    /// The elements for which `is_dropped` holds are emptied.
    pub fn hide(&mut self, is_dropped: impl Fn(&Self, usize, &Node) -> bool) {
        let (mut dropped, mut end) = (Vec::new(), 0);
        for (at, node) in self.elements().skip(BODY + 1) {
            if at >= end && !node.unseen && is_dropped(self, at, node) {
                end = node.end;
                dropped.push(at..end);
            }
        }
        for range in dropped {
            self.nodes.get_mut(range).into_iter().flatten().for_each(|node| node.unseen = true);
        }
        self.count_letters();
    }

    /// The visible part of an element as HTML, without attributes.
    pub fn html(&self, at: usize) -> String {
        let (mut html, mut open) = (String::new(), Vec::<&Node>::new());
        for (at, node) in self.within(self.span(at)).filter(|(_, node)| !node.unseen) {
            while let Some(ended) = open.pop_if(|open| open.end <= at) {
                html.extend(["</", &ended.name, ">"]);
            }
            if node.name.is_empty() {
                html.push_str(&escaped(&crate::text::shown(self, at)));
            } else {
                html.extend(["<", &node.name, ">"]);
                open.extend((!node.is(VOID)).then_some(node));
            }
        }
        html
    }
}

pub(crate) fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}
