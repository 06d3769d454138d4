//! The text of a web page with its headings, lists and tables. The footer is kept, because opening hours are often there.

use html_tokens::{Token, tokens};

use super::{one_line, table_row};

/// `del`, `s` and `strike` hold former prices.
const SKIPPED: [&str; 11] =
    ["script", "style", "noscript", "template", "nav", "svg", "select", "iframe", "del", "s", "strike"];
const BLOCKS: [&str; 16] = [
    "p",
    "div",
    "br",
    "li",
    "ul",
    "ol",
    "dl",
    "section",
    "article",
    "header",
    "footer",
    "main",
    "address",
    "blockquote",
    "caption",
    "summary",
];

#[derive(Debug, Default)]
pub struct Page {
    pub title: String,
    pub text: String,
}

#[derive(Default)]
struct Writer {
    lines: Vec<String>,
    cells: Vec<String>,
    current: String,
    in_cell: bool,
}

impl Writer {
    fn take(&mut self) -> String {
        one_line(&std::mem::take(&mut self.current))
    }

    fn end_cell(&mut self) {
        let text = self.take();
        if std::mem::take(&mut self.in_cell) || !text.is_empty() {
            self.cells.push(text);
        }
    }

    fn end_line(&mut self) {
        self.end_cell();
        let line = table_row(&std::mem::take(&mut self.cells));
        if line.contains(char::is_alphanumeric) {
            self.lines.push(line);
        }
    }

    fn tag(&mut self, name: &str, opens: bool) {
        match name {
            "td" | "th" => {
                self.end_cell();
                self.in_cell = opens;
            }
            "tr" => self.end_line(),
            "table" => {
                self.end_line();
                self.lines.push(String::new());
            }
            "dt" if opens => self.end_line(),
            "dd" => self.end_cell(),
            "h1" | "h2" | "h3" | "h4" | "h5" | "h6" if !self.in_cell => {
                self.end_line();
                self.current.push_str(if opens { "# " } else { "" });
            }
            _ if BLOCKS.contains(&name) && (self.in_cell || self.current.trim() == "#") => self.current.push(' '),
            _ if BLOCKS.contains(&name) => self.end_line(),
            // style sheets set these apart
            "span" | "a" | "time" if opens && self.current.ends_with(char::is_alphabetic) => self.current.push(' '),
            _ => {}
        }
    }
}

pub fn page(html: &str) -> Page {
    let (mut writer, mut title, mut skipped) = (Writer::default(), String::new(), 0_usize);
    for token in tokens(html.as_bytes()) {
        let (name, opens) = match token {
            Token::StartTag(tag) => (tag.name, !tag.self_closing),
            Token::EndTag(tag) => (tag.name, false),
            Token::String(text) if skipped == 0 => {
                writer.current.push_str(&String::from_utf8_lossy(&text));
                continue;
            }
            _ => continue,
        };
        match &*String::from_utf8_lossy(&name) {
            name if SKIPPED.contains(&name) => skipped = if opens { skipped + 1 } else { skipped.saturating_sub(1) },
            _ if skipped > 0 => {}
            "title" if !opens => title = writer.take(),
            name => writer.tag(name, opens),
        }
    }
    writer.end_line();
    Page { title, text: writer.lines.join("\n").trim().to_owned() }
}
