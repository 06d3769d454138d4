//! Downloads that wrap their tables: a ZIP archive of files, or CSV inside a single column.

use std::io::{Cursor, Read};

use zip::ZipArchive;

use crate::workbook::damaged;
use crate::{BYTES_MAX, Book, Error, Row, Sheet, decode, delimited, read};

/// Tables in one archive.
const FILES_MAX: usize = 32;

/// As [`read`], and also takes a ZIP archive of CSV files or spreadsheets. A CSV file's sheet then has the file's name.
///
/// # Errors
/// As [`read`]. The size limit holds for all files together.
pub fn read_bundle(bytes: &[u8], encoding: Option<&str>) -> Result<Book, Error> {
    match read_unwrapped(bytes, encoding) {
        Err(error @ Error::NotASpreadsheet { kind: Some("zip") }) => {
            Some(unzip(bytes, encoding)?).filter(|book| !book.sheets.is_empty()).ok_or(error)
        }
        other => other,
    }
}

fn unzip(bytes: &[u8], encoding: Option<&str>) -> Result<Book, Error> {
    let mut zip = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
    let (mut all, mut room) = (Book { sheets: Vec::new(), charset: None }, BYTES_MAX);
    for index in 0..zip.len() {
        let entry = zip.by_index(index).map_err(damaged)?;
        let path = String::from_utf8_lossy(entry.name_raw()).into_owned();
        let name = path.rsplit(['/', '\\']).next().unwrap_or_default();
        // macOS adds a hidden twin of each file
        if name.starts_with('.')
            || ![".csv", ".tsv", ".xlsx", ".xls", ".ods"].iter().any(|end| name.to_lowercase().ends_with(end))
        {
            continue;
        }
        let mut content = Vec::new();
        entry.take(room as u64 + 1).read_to_end(&mut content).map_err(damaged)?;
        if content.len() > room || all.sheets.len() >= FILES_MAX {
            return Err(Error::TooLarge);
        }
        let book = match read_unwrapped(&content, encoding) {
            Err(Error::Empty) => Book { sheets: vec![Sheet::default()], charset: None },
            other => other?,
        };
        let cells = book.sheets.iter().flat_map(|sheet| &sheet.rows).flat_map(|row| row.cells());
        let size = content.len().max(cells.map(|cell| cell.len() + 1).sum());
        room = room.checked_sub(size).ok_or(Error::TooLarge)?;
        all.charset = all.charset.filter(|charset| charset.doubtful).or(book.charset);
        all.sheets.extend(book.sheets.into_iter().map(|sheet| match sheet.name.is_empty() {
            true => Sheet { name: name.to_owned(), ..sheet },
            false => sheet,
        }));
    }
    all.sheets.retain(|sheet| !sheet.rows.is_empty());
    Ok(all)
}

/// Where Excel expects semicolons, it opens a file with commas as one column, and saves it that way.
fn read_unwrapped(bytes: &[u8], encoding: Option<&str>) -> Result<Book, Error> {
    let mut book = read(bytes, encoding)?;
    for sheet in book.sheets.iter_mut().filter(|sheet| is_wrapped(sheet)) {
        let split = if book.charset.is_some() {
            // the further lines of a text aren't quoted, so the first reading split them at their commas
            let (text, _) = decode::decode(bytes, encoding)?;
            delimited::read(&format!("sep=;\n{text}")).and_then(|saved| split_lines(&saved))
        } else {
            split_lines(sheet)
        };
        if let Ok(split) = split {
            sheet.rows = split.rows;
        }
    }
    Ok(book)
}

/// One of the first cells has more fields than any row has cells.
fn is_wrapped(sheet: &Sheet) -> bool {
    let widest = sheet.rows.iter().map(Row::width).max().unwrap_or(0);
    let mut head = sheet.rows.iter().take(3).take_while(|row| row.width() == 1);
    // a title has spaces after its commas
    head.any(|row| row.get(0).split(',').filter(|field| !field.starts_with(' ')).count() > widest)
}

fn split_lines(saved: &Sheet) -> Result<Sheet, Error> {
    let (mut text, mut last) = (String::new(), None);
    for row in &saved.rows {
        // a blank line may be part of a text
        let breaks = last.replace(row.line).map_or(0, |last| row.line.saturating_sub(last).clamp(1, 10));
        text.extend((0..breaks).map(|_| '\n'));
        text.push_str(&row.cells().collect::<Vec<_>>().join("; "));
    }
    delimited::read(&text)
}
