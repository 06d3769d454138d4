//! Checks a ZIP archive before `calamine` unpacks it into memory.

use std::io::{BufReader, Cursor, Read};

use quick_xml::events::{BytesStart, Event};
use zip::ZipArchive;

use crate::workbook::{CELLS_MAX, damaged};
use crate::{BYTES_MAX, COLUMNS_MAX, Error, HEAD_MAX, ROWS_MAX};

const ENTRIES_MAX: usize = 10_000;

pub(crate) enum Kind {
    Xlsx,
    Ods,
}

/// What kind of spreadsheet an archive is, if its contents are within the limits.
pub(crate) fn inspect(bytes: &[u8]) -> Result<Kind, Error> {
    let mut zip = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
    let mut media_type = String::new();
    if let Ok(entry) = zip.by_name("mimetype") {
        entry.take(100).read_to_string(&mut media_type).map_err(damaged)?;
    }
    let is_workbook = |name: &[u8]| name.to_ascii_lowercase().ends_with(b"workbook.xml");
    let kind = if media_type.starts_with("application/vnd.oasis.opendocument.spreadsheet") {
        Kind::Ods
    } else if zip.file_names_raw().any(is_workbook) {
        Kind::Xlsx
    } else {
        let binary = zip.index_for_name("xl/workbook.bin").map(|_| "xlsb");
        return Err(Error::NotASpreadsheet { kind: binary.or_else(|| infer::get(bytes).map(|kind| kind.extension())) });
    };
    if zip.len() > ENTRIES_MAX || zip.decompressed_size().is_some_and(|size| size > BYTES_MAX as u128) {
        return Err(Error::TooLarge);
    }
    // the sizes that an archive declares may be wrong
    let mut room = BYTES_MAX as u64;
    for index in 0..zip.len() {
        let entry = zip.by_index(index).map_err(damaged)?;
        let size = std::io::copy(&mut entry.take(room + 1), &mut std::io::sink()).map_err(damaged)?;
        room = room.checked_sub(size).ok_or(Error::TooLarge)?;
    }
    if matches!(kind, Kind::Ods) {
        measure_ods(zip.by_name("content.xml").map_err(damaged)?)?;
    }
    Ok(kind)
}

/// ODS writes equal rows and cells once, with a count. This adds up what they expand to.
fn measure_ods(content: impl Read) -> Result<(), Error> {
    let mut reader = quick_xml::Reader::from_reader(BufReader::new(content));
    reader.config_mut().expand_empty_elements = true;
    let (mut buffer, mut size) = (Vec::new(), Expanded::default());
    loop {
        match reader.read_event_into(&mut buffer).map_err(damaged)? {
            Event::Start(tag) => size.element(&tag)?,
            Event::Text(text) => size.text(text.trim().len())?,
            Event::GeneralRef(_) => size.text(1)?,
            Event::Eof => return Ok(()),
            _ => {}
        }
        buffer.clear();
    }
}

/// The place in an ODS document, and its expanded size so far.
#[derive(Default)]
struct Expanded {
    /// The last row and column of the current cell, from 1, and how often each repeats.
    row: usize,
    rows: usize,
    column: usize,
    columns: usize,
    widest: usize,
    /// Cells in the area of this sheet, and of those before it.
    area: usize,
    area_before: usize,
    bytes: usize,
}

impl Expanded {
    fn element(&mut self, tag: &BytesStart<'_>) -> Result<(), Error> {
        let count = |name: &str| match tag.try_get_attribute(name).map_err(damaged)? {
            Some(attribute) => attribute.value.parse::<usize>().map_err(damaged),
            None => Ok(1),
        };
        match tag.name().0 {
            "table:table" => {
                *self = Self { area_before: self.area_before + self.area, bytes: self.bytes, ..Self::default() };
            }
            "table:table-row" => {
                self.rows = count("table:number-rows-repeated")?.max(1);
                (self.row, self.column) = (self.row.saturating_add(self.rows), 0);
            }
            "table:table-cell" | "table:covered-table-cell" => {
                self.columns = count("table:number-columns-repeated")?;
                self.column = self.column.saturating_add(self.columns);
                let attributes = tag.attributes().with_checks(false).flatten().collect::<Vec<_>>();
                let is_value = |key: &str| key.contains("value") || key == "table:formula";
                let values = attributes.iter().filter(|attribute| is_value(attribute.key.0));
                if let Some(longest) = values.map(|attribute| attribute.value.len()).max() {
                    self.filled_cell()?;
                    self.text(longest)?;
                }
            }
            "text:s" => self.text(count("text:c")?)?,
            "text:p" | "text:tab" | "text:line-break" => self.text(1)?,
            _ => {}
        }
        Ok(())
    }

    fn filled_cell(&mut self) -> Result<(), Error> {
        self.widest = self.widest.max(self.column);
        self.area = self.row.saturating_mul(self.widest);
        if self.widest > COLUMNS_MAX {
            Err(Error::TooManyColumns)
        } else if self.rows > ROWS_MAX + HEAD_MAX {
            Err(Error::TooManyRows)
        } else if self.area.saturating_add(self.area_before) > CELLS_MAX {
            Err(Error::TooLarge)
        } else {
            Ok(())
        }
    }

    fn text(&mut self, bytes: usize) -> Result<(), Error> {
        self.bytes = self.bytes.saturating_add(bytes.saturating_mul(self.rows).saturating_mul(self.columns));
        if self.bytes > BYTES_MAX { Err(Error::TooLarge) } else { Ok(()) }
    }
}
