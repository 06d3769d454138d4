//! XLSX workbooks with typed cells. Text is stored as a string, so it is never evaluated as a formula.

use rust_xlsxwriter::{ExcelDateTime, Format, Workbook, Worksheet, XlsxError};

use crate::Error;

/// Excel's limit for a cell.
const TEXT_MAX: usize = 32_767;

#[derive(Debug, Clone, PartialEq)]
pub struct Sheet {
    /// At most 31 characters, and none of `[]:*?/\`.
    pub name: String,
    pub columns: Vec<String>,
    pub rows: Vec<Vec<Value>>,
}

#[derive(Debug, Clone, PartialEq)]
pub enum Value {
    /// Not known, which is not zero.
    Empty,
    Text(String),
    Count(i64),
    /// 0.05 is 5%.
    Rate(f64),
    /// `YYYY-MM-DD` or `YYYY-MM-DD HH:MM`.
    Time(String),
}

impl Value {
    /// As a CSV file holds it: no thousands separator, and a point before decimals.
    pub fn plain(&self) -> String {
        match self {
            Self::Empty => String::new(),
            Self::Text(text) | Self::Time(text) => text.clone(),
            Self::Count(count) => count.to_string(),
            Self::Rate(rate) => format!("{rate:.4}"),
        }
    }
}

/// # Errors
/// A sheet's name isn't allowed, or it has more rows than Excel takes.
pub fn xlsx(sheets: &[Sheet]) -> Result<Vec<u8>, Error> {
    let mut workbook = Workbook::new();
    let written = sheets.iter().try_for_each(|sheet| write(workbook.add_worksheet(), sheet));
    written.and_then(|()| workbook.save_to_buffer()).map_err(|error| Error::Spreadsheet(error.to_string()))
}

fn write(target: &mut Worksheet, sheet: &Sheet) -> Result<(), XlsxError> {
    let [count, rate, day, time] =
        ["#,##0", "0.00%", "yyyy-mm-dd", "yyyy-mm-dd hh:mm"].map(|format| Format::new().set_num_format(format));
    target.set_name(&sheet.name)?.set_freeze_panes(1, 0)?;
    for (column, name) in (0..).zip(&sheet.columns) {
        let cells = sheet.rows.iter().take(200).filter_map(|row| row.get(usize::from(column)));
        let widest = cells.map(|cell| cell.plain().chars().count()).fold(name.chars().count(), usize::max);
        target.set_column_width(column, (widest + 4).min(60) as f64)?;
        target.write_string_with_format(0, column, name, &Format::new().set_bold())?;
    }
    for (row, values) in (1..).zip(&sheet.rows) {
        for (column, value) in (0..).zip(values) {
            match value {
                Value::Empty => continue,
                Value::Text(text) => target.write_string(row, column, text.chars().take(TEXT_MAX).collect::<String>()),
                Value::Count(number) => target.write_number_with_format(row, column, *number as f64, &count),
                Value::Rate(number) => target.write_number_with_format(row, column, *number, &rate),
                Value::Time(text) => match ExcelDateTime::parse_from_str(text) {
                    Ok(at) => target.write_with_format(row, column, &at, if text.contains(':') { &time } else { &day }),
                    Err(_) => target.write_string(row, column, text),
                },
            }?;
        }
    }
    if let Some(last) = sheet.columns.len().checked_sub(1).filter(|_| !sheet.rows.is_empty()) {
        target.autofilter(0, 0, sheet.rows.len() as u32, last as u16)?;
    }
    Ok(())
}
