//! Downloads that wrap their tables: a ZIP archive of files, or CSV inside a single column.

use std::io::{Cursor, Read};

use zip::ZipArchive;

use crate::workbook::damaged;
use crate::{BYTES_MAX, Book, Error, Sheet, delimited, read};

/// Tables in one archive.
const FILES_MAX: usize = 32;

/// As [`read`], and also takes a ZIP archive of CSV files or spreadsheets. A CSV file's sheet then has the file's name.
///
/// # Errors
/// As [`read`]. The size limit holds for all files together.
pub fn read_bundle(bytes: &[u8], encoding: Option<&str>) -> Result<Book, Error> {
    let mut book = match read(bytes, encoding) {
        Err(error @ Error::NotASpreadsheet { kind: Some("zip") }) => {
            Some(unzip(bytes, encoding)?).filter(|book| !book.sheets.is_empty()).ok_or(error)?
        }
        other => other?,
    };
    book.sheets.iter_mut().for_each(split_single_column);
    Ok(book)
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
        let book = match read(&content, encoding) {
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
fn split_single_column(sheet: &mut Sheet) {
    if sheet.rows.iter().all(|row| row.width() == 1) && sheet.rows.iter().take(3).any(|row| row.get(0).contains(',')) {
        let lines: Vec<&str> = sheet.rows.iter().map(|row| row.get(0)).collect();
        if let Ok(split) = delimited::read(&lines.join("\n")) {
            sheet.rows = split.rows;
        }
    }
}
