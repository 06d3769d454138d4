//! The text of a Word file (ECMA-376, part 1, clause 17), as it reads with all tracked changes accepted.

use std::collections::HashSet;
use std::io::{Cursor, Read as _};

use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, escape};
use zip::ZipArchive;
use zip::result::ZipError;

use super::Unreadable;
use super::writer::Writer;

const MARGINS_MAX: usize = 50;
/// Deleted and moved text, former formatting, tab stops, and the copy of a text box for older programs.
const SKIPPED: [&str; 6] = ["del", "moveFrom", "rPrChange", "pPrChange", "tabs", "Fallback"];

/// `None` if the archive isn't a Word file.
pub(super) fn text(bytes: &[u8]) -> Option<Result<String, Unreadable>> {
    let zip = ZipArchive::new(Cursor::new(bytes)).ok()?;
    let parts = |kinds: &[&str]| -> Vec<String> {
        let is_part = |name: &&str| {
            let kind = name.strip_prefix("word/").and_then(|name| name.strip_suffix(".xml"));
            kind.is_some_and(|kind| kinds.contains(&kind.trim_end_matches(|c: char| c.is_ascii_digit())))
        };
        let names = zip.file_names_raw().filter_map(|name| str::from_utf8(name).ok());
        names.filter(is_part).take(MARGINS_MAX).map(str::to_owned).collect()
    };
    let (body, margins) = (parts(&["document"]).pop()?, parts(&["header", "footer"]));
    Some(Package { zip, room: tabular::BYTES_MAX }.text(&body, &margins))
}

/// Word's format before 2007 and files with a password are compound files, which name their streams in UTF-16.
pub(super) fn refusal(bytes: &[u8]) -> Option<Unreadable> {
    let has_stream = |name: &str| {
        let name: Vec<u8> = name.encode_utf16().flat_map(u16::to_le_bytes).collect();
        bytes.chunks(128).any(|entry| entry.starts_with(&name))
    };
    let known = [("EncryptedPackage", Unreadable::Encrypted), ("WordDocument", Unreadable::OldWord)];
    known.into_iter().find(|(stream, _)| has_stream(stream)).map(|(_, reason)| reason)
}

struct Package<'a> {
    zip: ZipArchive<Cursor<&'a [u8]>>,
    /// Bytes that it may still unpack to. The sizes that an archive declares may be wrong.
    room: usize,
}

impl Package<'_> {
    fn text(mut self, body: &str, margins: &[String]) -> Result<String, Unreadable> {
        let headings = heading_styles(&self.part("word/styles.xml")?);
        let mut texts = vec![paragraphs(&self.part(body)?, &headings)?];
        // the address and the opening hours are often in the footer
        for name in margins {
            let text = paragraphs(&self.part(name)?, &headings)?;
            if !text.is_empty() && !texts.contains(&text) {
                texts.push(text);
            }
        }
        Ok(texts.join("\n\n"))
    }

    /// Empty if the file doesn't have it.
    fn part(&mut self, name: &str) -> Result<String, Unreadable> {
        let entry = match self.zip.by_name(name) {
            Ok(entry) => entry,
            Err(ZipError::FileNotFound) => return Ok(String::new()),
            Err(ZipError::UnsupportedArchive(ZipError::PASSWORD_REQUIRED)) => return Err(Unreadable::Encrypted),
            Err(_) => return Err(Unreadable::Damaged),
        };
        let mut bytes = Vec::new();
        entry.take(self.room as u64 + 1).read_to_end(&mut bytes).map_err(|_| Unreadable::Damaged)?;
        self.room = self.room.checked_sub(bytes.len()).ok_or(Unreadable::TooLarge)?;
        String::from_utf8(bytes).or_else(|other| tabular::read_text(other.as_bytes()).map_err(|_| Unreadable::Damaged))
    }
}

fn attribute(tag: &BytesStart<'_>, name: &str) -> String {
    let mut attributes = tag.attributes();
    let found = attributes.with_checks(false).flatten().find(|one| one.key.local_name().as_ref() == name);
    found.map(|one| one.value.into_owned()).unwrap_or_default()
}

/// A style's id is in the user's language, but its name is always in English.
fn heading_styles(xml: &str) -> HashSet<String> {
    let (mut reader, mut id, mut ids) = (Reader::from_str(xml), String::new(), HashSet::new());
    loop {
        match reader.read_event() {
            Ok(Event::Start(tag)) if tag.local_name().as_ref() == "style" => id = attribute(&tag, "styleId"),
            Ok(Event::Start(tag) | Event::Empty(tag)) if tag.local_name().as_ref() == "name" => {
                let name = attribute(&tag, "val").to_lowercase();
                if name == "title" || name.starts_with("heading ") {
                    ids.insert(std::mem::take(&mut id));
                }
            }
            Ok(Event::Eof) | Err(_) => return ids,
            _ => {}
        }
    }
}

#[derive(Default)]
struct Body {
    writer: Writer,
    /// The paragraphs that text boxes interrupt.
    anchors: Vec<String>,
    in_text: bool,
    /// The run is hidden, or struck through like a former price.
    is_hidden: bool,
}

fn paragraphs(xml: &str, headings: &HashSet<String>) -> Result<String, Unreadable> {
    let (mut reader, mut body, mut depth) = (Reader::from_str(xml), Body::default(), 0_usize);
    reader.config_mut().expand_empty_elements = true;
    loop {
        match reader.read_event().map_err(|_| Unreadable::Damaged)? {
            Event::Start(tag) if SKIPPED.contains(&tag.local_name().as_ref()) => {
                reader.read_to_end(tag.name()).map_err(|_| Unreadable::Damaged)?;
            }
            Event::Start(tag) => {
                depth += 1;
                body.start(&tag, headings);
            }
            Event::End(tag) => {
                depth = depth.saturating_sub(1);
                body.end(tag.local_name().as_ref());
            }
            Event::Text(text) if body.in_text => body.writer.current.push_str(&text),
            Event::GeneralRef(name) if body.in_text => {
                let reference = format!("&{};", &*name);
                body.writer.current.push_str(&escape::unescape(&reference).map_err(|_| Unreadable::Damaged)?);
            }
            Event::Eof if depth > 0 => return Err(Unreadable::Damaged),
            Event::Eof => return Ok(body.writer.finish()),
            _ => {}
        }
    }
}

impl Body {
    fn start(&mut self, tag: &BytesStart<'_>, headings: &HashSet<String>) {
        let (line, value) = (&mut self.writer.current, || attribute(tag, "val"));
        match tag.local_name().as_ref() {
            "pStyle" if headings.contains(&value()) => line.push_str("# "),
            "numId" if line.is_empty() && value() != "0" => line.push_str("- "),
            "r" => self.is_hidden = false,
            "vanish" | "strike" | "dstrike" => self.is_hidden |= !["0", "false", "off"].contains(&value().as_str()),
            // a footnote mark or an allergen's number isn't a part of the word
            "vertAlign" if value() == "superscript" && line.ends_with(char::is_alphabetic) => line.push(' '),
            "t" => self.in_text = !self.is_hidden,
            "tab" | "ptab" => line.push('\t'),
            "noBreakHyphen" => line.push('-'),
            "br" | "cr" => self.writer.end_line(),
            "txbxContent" => self.anchors.push(std::mem::take(line)),
            "tbl" => self.writer.start_table(),
            "tc" => self.writer.start_cell(),
            _ => {}
        }
    }

    fn end(&mut self, name: &str) {
        match name {
            "t" => self.in_text = false,
            "p" => self.writer.end_line(),
            "txbxContent" => {
                self.writer.end_line();
                self.writer.current = self.anchors.pop().unwrap_or_default();
            }
            "tr" => self.writer.end_row(),
            "tbl" => self.writer.end_table(),
            _ => {}
        }
    }
}
