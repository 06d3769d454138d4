//! Turns a file or a page into the text of a fact: plain text with `# headings` and `table | rows`.

mod html;
mod pdf;
mod pdf_font;
mod pdf_layout;
mod pdf_metadata;
mod recognised;
mod word;
mod writer;

pub use self::html::{Page, article, page};
pub use self::pdf::{pages as pdf_pages, without_metadata as pdf_without_metadata};
pub use self::recognised::text as recognised;
use crate::prices::{self, Form};

/// Stands for characters that couldn't be read.
pub const LOST: char = char::REPLACEMENT_CHARACTER;
/// Starts a line that warns about the text below it. Such a line isn't a passage.
pub const WARNING: &str = "[!] ";

/// The text of a file, and the pages that need text recognition.
#[derive(Debug, Default)]
pub struct Contents {
    /// Only a PDF has more than one.
    pub pages: Vec<String>,
    pub scans: Vec<Scan>,
}

/// A PDF page that shows more than its text says: it is a picture, or its fonts don't name their letters.
#[derive(Debug)]
pub struct Scan {
    /// Its position in [`Contents::pages`].
    pub page: usize,
    /// The JPEG file that fills it, if there is one.
    pub jpeg: Option<Vec<u8>>,
}

impl Contents {
    /// # Errors
    /// It has no text, or only a scan's stray numbers.
    pub fn text(&self) -> Result<String, Unreadable> {
        let text = self.pages.join("\n");
        let is_readable = if self.scans.is_empty() { char::is_alphanumeric } else { char::is_alphabetic };
        if text.contains(is_readable) { Ok(text.trim_matches('\n').to_owned()) } else { Err(Unreadable::NoText) }
    }
}

/// Whether a line is only a price, such as `EUR 48`, `6.50` or `Price: from £25`.
pub fn is_price(line: &str) -> bool {
    prices::of_cell(line) > Some(Form::Bare)
}

/// How much text there is.
pub fn letters(text: &str) -> usize {
    text.chars().filter(|c| c.is_alphabetic()).count()
}

/// Why a file gives no text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unreadable {
    /// More than [`tabular::BYTES_MAX`], packed or unpacked.
    TooLarge,
    /// Too many pages, rows, columns or characters.
    TooLong,
    NoText,
    Encrypted,
    Damaged,
    Unsupported,
    /// A `.doc` file.
    OldWord,
}

impl From<tabular::Error> for Unreadable {
    fn from(error: tabular::Error) -> Self {
        use tabular::Error;
        match error {
            Error::Empty => Self::NoText,
            Error::TooLarge => Self::TooLarge,
            Error::TooManyRows | Error::TooManyColumns => Self::TooLong,
            Error::NotASpreadsheet { .. } | Error::UnknownEncoding(_) => Self::Unsupported,
            Error::Damaged(_) | Error::UnclosedQuote { .. } => Self::Damaged,
        }
    }
}

/// Reads any supported file but HTML. The content decides the format; the name only tells CSV from other text.
///
/// # Errors
/// The file is past a limit, damaged, of another type or without text.
pub fn file(name: &str, bytes: &[u8]) -> Result<String, Unreadable> {
    contents(name, bytes)?.text()
}

/// As [`file`], for a caller that reports or recognises scanned pages.
///
/// # Errors
/// The file is past a limit, damaged or of another type.
pub fn contents(name: &str, bytes: &[u8]) -> Result<Contents, Unreadable> {
    let is_zip = bytes.starts_with(b"PK\x03\x04");
    let text = if bytes.len() > tabular::BYTES_MAX {
        return Err(Unreadable::TooLarge);
    } else if !is_zip && bytes.windows(5).take(1_024).any(|start| start == b"%PDF-") {
        return pdf::contents(bytes);
    } else if let Some(text) = is_zip.then(|| word::text(bytes)).flatten() {
        text?
    } else if bytes.starts_with(b"\xD0\xCF\x11\xE0") {
        tables(&tabular::read(bytes, None).map_err(|error| word::refusal(bytes).unwrap_or_else(|| error.into()))?)
    } else if is_zip || has_extension(name, &["csv", "tsv", "xls", "xlsx", "ods"]) {
        tables(&tabular::read(bytes, None)?)
    } else if has_extension(name, &["pdf", "docx"]) && !bytes.is_empty() {
        return Err(Unreadable::Damaged);
    } else {
        tabular::read_text(bytes)?
    };
    Ok(Contents { pages: vec![text], scans: Vec::new() })
}

/// Whether to decode the file and pass it to [`page`].
pub fn is_html(name: &str, bytes: &[u8]) -> bool {
    let start = String::from_utf8_lossy(bytes.get(..256).unwrap_or(bytes)).to_lowercase();
    let start = start.trim_start_matches('\u{FEFF}').trim_start();
    has_extension(name, &["html", "htm"])
        || ["<!doctype html", "<html", "<table"].iter().any(|tag| start.starts_with(tag))
}

fn has_extension(name: &str, extensions: &[&str]) -> bool {
    name.rsplit_once('.').is_some_and(|(_, extension)| extensions.contains(&extension.to_lowercase().as_str()))
}

fn tables(book: &tabular::Book) -> String {
    let mut lines = Vec::new();
    for sheet in &book.sheets {
        if book.sheets.len() > 1 {
            lines.push(format!("\n# {}", sheet.name));
        }
        let width = sheet.rows.iter().map(tabular::Row::width).max().unwrap_or(0);
        let used: Vec<usize> = (0..width).filter(|at| sheet.rows.iter().any(|row| !row.get(*at).is_empty())).collect();
        for row in &sheet.rows {
            let cells: Vec<String> = used.iter().map(|at| cell(row.get(*at))).collect();
            lines.push(if row.filled() == 1 { cells.concat() } else { table_row(&cells) });
        }
    }
    lines.join("\n")
}

/// Numbers with an exponent or in full-width digits are written plainly.
fn cell(text: &str) -> String {
    match text.parse::<f64>() {
        Ok(number) if text.contains("E+") && number.abs() < 1e15 => number.to_string(),
        _ if text.contains(char::is_alphabetic) => one_line(text),
        _ => one_line(&tabular::text::fold(text)),
    }
}

/// The outer bars are only written where an empty cell needs them.
fn table_row(cells: &[String]) -> String {
    let row = cells.iter().map(|cell| cell.replace('|', "/")).collect::<Vec<_>>().join(" | ");
    if row.trim() == row { row } else { format!("| {row} |") }
}

fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
