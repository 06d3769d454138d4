//! Finds the tables in a file. A sheet can have several, below or beside each other.

use contract::metrics_import::{LeftOut, MetricField as Field, TableKind};
use tabular::text::key;
use tabular::{Row, Sheet, dates};

use super::cells::is_number;
use super::names::{is_dimension, is_one_of, term, term_of_title};

/// On one sheet. Further headers are reported as rows that can't be read.
const TABLES_MAX: usize = 50;

#[derive(Debug)]
pub(super) struct Column<'a> {
    /// Its position in the sheet.
    pub at: usize,
    pub name: &'a str,
    /// What the name stands for in `names.txt`.
    pub term: &'static str,
    pub field: Option<Field>,
    /// Its first values.
    pub values: Vec<&'a str>,
}

impl Column<'_> {
    pub fn mostly(&self, test: impl Fn(&str) -> bool) -> bool {
        2 * self.values.iter().filter(|value| test(value)).count() > self.values.len()
    }
}

#[derive(Debug)]
pub(super) struct Table<'a> {
    pub sheet: &'a Sheet,
    pub title: &'a str,
    pub header: &'a Row,
    pub rows: Vec<&'a Row>,
    /// The row that sums up the others.
    pub total: Option<&'a Row>,
    pub columns: Vec<Column<'a>>,
    /// One of Meta's daily tables, whose title names the figure.
    pub is_meta_daily: bool,
    pub is_of_other_network: bool,
}

impl<'a> Table<'a> {
    pub fn columns_of(&self, field: Field) -> impl Iterator<Item = &Column<'a>> {
        self.columns.iter().filter(move |column| column.field == Some(field))
    }

    pub fn has(&self, field: Field) -> bool {
        self.columns_of(field).next().is_some()
    }

    /// The first column that stands for one of these terms.
    pub fn named(&self, terms: &str) -> Option<&Column<'a>> {
        self.columns.iter().find(|column| is_one_of(column.term, terms))
    }

    pub fn kind(&self) -> Result<TableKind, LeftOut> {
        let is_figure = |field: Field| (Field::Views..=Field::Unfollows).contains(&field) || field == Field::NetFollows;
        let has_groups = self.has(Field::Group) || (!self.title.is_empty() && self.rows.len() == 1);
        if self.is_of_other_network {
            Err(LeftOut::OtherNetwork)
        } else if has_groups && (self.has(Field::Share) || self.has(Field::GroupSize)) {
            Ok(TableKind::Demographics)
        } else if !self.columns.iter().filter_map(|column| column.field).any(is_figure) {
            Err(LeftOut::NoFigures)
        } else if !self.has(Field::Date) {
            Err(LeftOut::NoDates)
        } else if [Field::PostId, Field::Link, Field::Text].into_iter().any(|field| self.has(field)) {
            Ok(TableKind::Posts)
        } else {
            Ok(TableKind::Days)
        }
    }

    /// The first value that a column of this field has in the row, with that column's name.
    pub fn cell(&self, row: &'a Row, field: Field) -> (&'a str, &'a str) {
        let mut found = ("", "");
        for column in self.columns_of(field) {
            found = (row.get(column.at), column.name);
            if !found.0.is_empty() {
                break;
            }
        }
        found
    }

    /// The names of the columns with numbers that aren't imported.
    pub fn unused(&self) -> impl Iterator<Item = &'a str> {
        let kind = self.kind();
        let is_used = move |field| match (kind, field) {
            (_, Field::Date | Field::PostId) | (Ok(TableKind::Days), _) => true,
            (Ok(TableKind::Posts), _) => field <= Field::Engagements || field == Field::Time,
            (Ok(TableKind::Demographics), _) => (Field::Dimension..=Field::GroupSize).contains(&field),
            (Err(_), _) => false,
        };
        let unused = self.columns.iter().filter(move |column| !column.field.is_some_and(is_used));
        let figures = unused.filter(|column| !is_one_of(column.term, "page_id account_id"));
        let is_figure = |value: &&str| is_number(value) || is_number(&value.replace(':', ""));
        figures.filter(move |column| column.values.iter().any(is_figure)).map(|column| column.name)
    }

    /// The same for tables with the same column names.
    pub fn header_key(&self) -> String {
        self.columns.iter().map(|column| key(&super::excerpt(column.name))).collect::<Vec<_>>().join(" ")
    }
}

pub(super) fn find(sheets: &[Sheet]) -> Vec<Table<'_>> {
    let mut tables = Vec::new();
    for sheet in sheets {
        let starts = headers(sheet);
        let ends = starts.iter().skip(1).map(|next| next - usize::from(!title(sheet, *next).is_empty()));
        for (start, end) in starts.iter().zip(ends.chain([sheet.rows.len()])) {
            if let Some((header, rows)) = sheet.rows.get(*start..end).and_then(<[Row]>::split_first) {
                let parts = side_by_side(header).into_iter();
                tables.extend(parts.map(|part| table(sheet, title(sheet, *start), header, rows, &part)));
            }
        }
    }
    tables
}

fn title(sheet: &Sheet, header: usize) -> &str {
    let above = header.checked_sub(1).and_then(|above| sheet.rows.get(above));
    above.filter(|row| row.width() == 1).map_or("", |row| row.get(0))
}

fn headers(sheet: &Sheet) -> Vec<usize> {
    let mut found: Vec<(usize, &Row)> = Vec::new();
    for (at, row) in sheet.rows.iter().enumerate() {
        let is_whole_number = |cell: &str| cell.parse::<i64>().is_ok();
        if row.cells().any(is_whole_number) || row.cells().any(|cell| is_number(cell) || dates::looks_like_date(cell)) {
            continue;
        }
        let (title, first) = (title(sheet, at), term(row.get(0)));
        let known = row.cells().map(term).filter(|term| !term.is_empty()).count();
        let next = sheet.rows.get(at + 1);
        let lists_groups = is_dimension(term(title))
            && next.is_some_and(|next| next.cells().any(|cell| cell.starts_with(char::is_numeric) || is_number(cell)));
        let is_titled = !title.is_empty() && row.filled() > 1 && is_one_of(first, "date age");
        // Meta's lists of pages or formats: a row of names and a row of numbers
        let is_list = !title.is_empty() && !found.is_empty() && next.is_some_and(|next| next.cells().all(is_number));
        // a header is repeated where files were pasted together
        let is_repeat = title.is_empty() && found.last().is_some_and(|(_, last)| last.cells().eq(row.cells()));
        if (known > 1 || lists_groups || is_titled || is_list) && !is_repeat && found.len() < TABLES_MAX {
            found.push((at, row));
        }
    }
    if found.is_empty() {
        return vec![
            sheet
                .header(|name| !term(name).is_empty())
                .filter(|at| sheet.rows.get(*at).is_some_and(|row| row.filled() > 1))
                .unwrap_or(0),
        ];
    }
    found.into_iter().map(|(at, _)| at).collect()
}

/// LinkedIn puts a column without a name between two tables. Each has its own date.
fn side_by_side(header: &Row) -> Vec<Vec<usize>> {
    let all: Vec<usize> = (0..header.width()).collect();
    let parts = all.split(|at| header.get(*at).is_empty()).filter(|part| !part.is_empty());
    let parts: Vec<Vec<usize>> = parts.map(<[usize]>::to_vec).collect();
    let has_date =
        |part: &Vec<usize>| part.iter().any(|at| is_one_of(term(header.get(*at)), "published date day time"));
    let has_figure = |part: &Vec<usize>| {
        part.iter().any(|at| is_one_of(term(header.get(*at)), "impressions engagements views followers follows"))
    };
    if parts.iter().all(has_date) && (parts.len() == 1 || parts.iter().all(has_figure)) { parts } else { vec![all] }
}

fn table<'a>(sheet: &'a Sheet, title: &'a str, header: &'a Row, rows: &'a [Row], part: &[usize]) -> Table<'a> {
    let is_data = |row: &&Row| part.iter().any(|at| !row.get(*at).is_empty() && row.get(*at) != header.get(*at));
    let mut rows: Vec<&Row> = rows.iter().filter(is_data).collect();
    let is_footnote = |row: &Row| row.width() == 1 && row.get(0).contains(' ') && !dates::looks_like_date(row.get(0));
    while rows.pop_if(|row| is_footnote(row)).is_some() {}
    let is_total = |row: &Row| {
        let label = row.cells().find(|cell| cell.contains(char::is_alphabetic)).unwrap_or_default();
        term(label) == "total" && !row.cells().any(dates::looks_like_date)
    };
    let below = rows.pop_if(|last| is_total(last));
    let total = rows.first().is_some_and(|first| is_total(first)).then(|| rows.remove(0)).or(below);
    let column = |at: &usize| {
        let values = rows.iter().map(|row| row.get(*at)).filter(|value| !super::cells::is_missing(value));
        let name = header.get(*at);
        Column { at: *at, name, term: term(name), field: None, values: values.take(20).collect() }
    };
    let mut columns: Vec<Column<'a>> = part.iter().map(column).collect();
    let is_meta_daily = !title.is_empty() && name_by_title(&mut columns, title);
    Table { sheet, title, header, rows, total, columns, is_meta_daily, is_of_other_network: false }
}

/// Names the columns of one of Meta's daily tables. Returns whether it is one.
fn name_by_title<'a>(columns: &mut [Column<'a>], title: &'a str) -> bool {
    // older files have a name instead of "Primary", sometimes another figure's
    if let [date, figure] = &mut *columns
        && (figure.term == "primary"
            || (super::exports::network_in(title).is_some() && date.mostly(|day| day.contains("T0"))))
    {
        (date.term, figure.term) = ("date", "primary");
    }
    let Some(figure) = columns.iter_mut().find(|column| column.term == "primary") else { return false };
    figure.name = title;
    figure.term = match term_of_title(title) {
        "followers" | "subscribers" => "follows",
        // those of the page, not of its posts
        "likes" => "",
        other => other,
    };
    true
}
