//! A page's elements and texts in document order. An element's descendants are the nodes between it and its `end`.

use std::ops::Range;

use html_tokens::{Token, tokens};

const NODES_MAX: usize = 100_000;
/// Deeper elements count as empty, which bounds the work for a node's ancestors.
const DEPTH_MAX: usize = 100;
const VOID: &[&str] =
    &["area", "base", "br", "col", "embed", "frame", "hr", "img", "input", "link", "meta", "source", "track", "wbr"];
/// Their text isn't shown.
const UNSEEN: &[&str] = &["script", "style", "noscript", "template", "svg", "iframe", "select", "textarea", "title"];
const INLINE: &[&str] = &["a", "b", "em", "font", "i", "mark", "small", "span", "strong", "sub", "sup", "u"];

#[derive(Debug, Default)]
pub(crate) struct Node {
    /// Empty for a text.
    pub name: String,
    pub text: String,
    pub attributes: Vec<(String, String)>,
    pub parent: Option<usize>,
    pub end: usize,
    /// Characters of the visible text in it, without white space.
    pub letters: usize,
    /// It is in a script, a style sheet or the like.
    pub unseen: bool,
}

impl Node {
    /// Empty if it is missing.
    pub fn get(&self, name: &str) -> &str {
        self.attributes.iter().find(|(key, _)| key == name).map_or("", |(_, value)| value.trim())
    }

    pub fn has(&self, name: &str) -> bool {
        self.attributes.iter().any(|(key, _)| key == name)
    }

    /// Its classes and id, in lower case.
    pub fn labels(&self) -> String {
        format!("{} {}", self.get("class"), self.get("id")).to_ascii_lowercase()
    }

    pub fn heading_level(&self) -> Option<u8> {
        self.name.strip_prefix('h')?.parse().ok().filter(|level| (1..=6).contains(level))
    }

    pub fn is_void(&self) -> bool {
        VOID.contains(&self.name.as_str())
    }
}

#[derive(Debug, Default)]
pub(crate) struct Dom {
    nodes: Vec<Node>,
    open: Vec<usize>,
}

impl Dom {
    pub fn parse(html: &str) -> Self {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let mut dom = Self::default();
        for token in tokens(html.as_bytes()) {
            match token {
                _ if dom.nodes.len() >= NODES_MAX => break,
                Token::StartTag(tag) => {
                    let attributes = tag.attributes.iter().map(|(name, value)| (text(name), text(value))).collect();
                    let node = Node { name: text(&tag.name), attributes, ..Node::default() };
                    dom.close_implied(&node.name);
                    let opens = !(node.is_void() || tag.self_closing) && dom.open.len() < DEPTH_MAX;
                    dom.push(node, opens);
                }
                Token::EndTag(tag) => dom.close(&text(&tag.name)),
                Token::String(piece) => dom.push(Node { text: text(&piece), ..Node::default() }, false),
                _ => {}
            }
        }
        dom.close_from(0);
        dom
    }

    fn push(&mut self, mut node: Node, opens: bool) {
        (node.parent, node.end) = (self.open.last().copied(), self.nodes.len() + 1);
        node.unseen = UNSEEN.contains(&node.name.as_str()) || self.innermost().is_some_and(|parent| parent.unseen);
        node.letters = if node.unseen { 0 } else { node.text.chars().filter(|c| !c.is_whitespace()).count() };
        if let Some(parent) = node.parent.and_then(|parent| self.nodes.get_mut(parent)) {
            parent.letters += node.letters;
        }
        self.open.extend(opens.then_some(self.nodes.len()));
        self.nodes.push(node);
    }

    fn innermost(&self) -> Option<&Node> {
        self.nodes.get(*self.open.last()?)
    }

    /// End tags that HTML lets authors leave out.
    fn close_implied(&mut self, next: &str) {
        let ended: &[&str] = match next {
            "li" => &["li", "p"],
            "dt" | "dd" => &["dt", "dd", "p"],
            "td" | "th" => &["td", "th", "p"],
            "tr" => &["td", "th", "tr", "p"],
            "a" => &["a"],
            "body" => &["head"],
            "p" | "div" | "ul" | "ol" | "table" | "section" | "h1" | "h2" | "h3" | "h4" | "h5" | "h6" => &["p"],
            _ => &[],
        };
        while self.innermost().is_some_and(|open| ended.contains(&open.name.as_str())) {
            self.close_from(self.open.len() - 1);
        }
    }

    /// As in a browser, the end tag of any heading ends the open one.
    fn close(&mut self, name: &str) {
        let is_heading = matches!(name, "h1" | "h2" | "h3" | "h4" | "h5" | "h6");
        let is_it = |node: &Node| node.name == name || (is_heading && node.heading_level().is_some());
        if let Some(depth) = self.open.iter().rposition(|at| self.nodes.get(*at).is_some_and(is_it)) {
            self.close_from(depth);
        }
    }

    fn close_from(&mut self, depth: usize) {
        let end = self.nodes.len();
        for at in self.open.split_off(depth).into_iter().rev() {
            let Some(node) = self.nodes.get_mut(at) else { continue };
            node.end = end;
            let (letters, parent) = (node.letters, node.parent);
            if let Some(parent) = parent.and_then(|parent| self.nodes.get_mut(parent)) {
                parent.letters += letters;
            }
        }
    }

    pub fn all(&self) -> impl DoubleEndedIterator<Item = (usize, &Node)> {
        self.nodes.iter().enumerate()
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
        at..self.nodes.get(at).map_or(at, |node| node.end)
    }

    /// The nearest first.
    pub fn ancestors(&self, at: usize) -> impl Iterator<Item = (usize, &Node)> {
        let parent = |at: usize| self.nodes.get(at)?.parent.and_then(|parent| Some((parent, self.nodes.get(parent)?)));
        std::iter::successors(parent(at), move |(at, _)| parent(*at))
    }

    /// The visible text on one line, cut to `characters`.
    pub fn text(&self, range: Range<usize>, characters: usize) -> String {
        let (mut text, mut block_end) = (String::new(), 0);
        for (at, node) in self.within(range).filter(|(_, node)| !node.unseen).take(characters * 2) {
            let is_block = !node.name.is_empty() && !INLINE.contains(&node.name.as_str());
            if is_block || at == block_end {
                text.push(' ');
            }
            if is_block {
                block_end = node.end;
            }
            text.extend(node.text.trim_start().is_empty().then_some(' ').filter(|_| node.name.is_empty()));
            text.extend(node.text.chars().take(if node.letters == 0 { 0 } else { characters * 4 }));
        }
        feeds::one_line(&text, characters)
    }

    /// What a script, a style sheet or the title contains.
    pub fn source(&self, at: usize) -> String {
        self.within(self.span(at)).map(|(_, node)| node.text.as_str()).collect()
    }

    /// The elements for which `is_dropped` holds are emptied.
    pub fn hide(&mut self, is_dropped: impl Fn(&Self, usize, &Node) -> bool) {
        let mut at = 0;
        while let Some(node) = self.nodes.get(at) {
            let drops = !node.name.is_empty() && !node.unseen && is_dropped(self, at, node);
            let end = if drops { node.end } else { at + 1 };
            if drops {
                self.nodes.get_mut(at..end).into_iter().flatten().for_each(|node| node.unseen = true);
            }
            at = end;
        }
    }

    /// The visible part as HTML.
    pub fn html(&self) -> String {
        let escaped = |text: &str| text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;");
        let (mut html, mut open) = (String::new(), Vec::<&Node>::new());
        for (at, node) in self.all().filter(|(_, node)| !node.unseen) {
            while let Some(ended) = open.pop_if(|open| open.end <= at) {
                html.extend(["</", &ended.name, ">"]);
            }
            if node.name.is_empty() {
                html.push_str(&escaped(&node.text));
                continue;
            }
            html.extend(["<", &node.name]);
            for name in ["class", "role", "colspan", "rowspan"].into_iter().filter(|name| !node.get(name).is_empty()) {
                html.extend([" ", name, "=\"", &escaped(node.get(name)), "\""]);
            }
            html.push('>');
            open.extend((!node.is_void()).then_some(node));
        }
        html
    }
}
