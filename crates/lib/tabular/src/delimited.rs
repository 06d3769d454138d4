//! CSV with commas, semicolons, tabs or pipes.
//!
//! The `csv` crate accepts any quoting without a word: it splits `a, "b, c"` inside the quotes, drops the quotes of `"Best" bread`,
//! and lets an unclosed quote swallow the rest of the file. This reader keeps the first two as they were meant and reports the third.

use std::borrow::Cow;

use crate::sheet::Collector;
use crate::{Error, HEAD_MAX, Sheet};

/// In the order of preference: a comma is the most likely one to be part of a text.
const SEPARATORS: [char; 4] = ['\t', ';', ',', '|'];
/// Fields that are looked at to find the separator.
const SAMPLE: usize = 20_000;

pub(crate) fn read(text: &str) -> Result<Sheet, Error> {
    let (text, line, declared) = without_wrapping(text);
    let mut fields = Fields { rest: text, line, separator: declared.unwrap_or_else(|| separator(text)), stray: 0 };
    let mut collector = Collector::default();
    let (mut line, mut column) = (line, 0);
    while !fields.rest.is_empty() {
        let (value, last) = fields.field()?;
        collector.put(line, column, &value)?;
        column += 1;
        if last {
            collector.end_row(line, column);
            (line, column) = (fields.line, 0);
        }
    }
    Ok(collector.finish(""))
}

/// The text without a Markdown code fence or Excel's `sep=;` line, its first line number, and the separator that it declares.
fn without_wrapping(text: &str) -> (&str, u32, Option<char>) {
    let (first, rest) = text.split_at(text.find(['\r', '\n']).unwrap_or(text.len()));
    let rest = after_line_end(rest).unwrap_or(rest);
    if first.starts_with("```")
        && let Some(inside) = rest.trim_end().strip_suffix("```")
    {
        return (inside, 2, None);
    }
    let declared = first.trim_matches('"').strip_prefix("sep=").and_then(|sign| sign.chars().next());
    match declared.filter(|sign| SEPARATORS.contains(sign)) {
        Some(sign) => (rest, 2, Some(sign)),
        None => (text, 1, None),
    }
}

fn after_line_end(text: &str) -> Option<&str> {
    text.strip_prefix("\r\n").or_else(|| text.strip_prefix(['\r', '\n']))
}

/// The separator that splits the most rows into the same number of fields.
fn separator(text: &str) -> char {
    let score = |separator: char| {
        let mut fields = Fields { rest: text, line: 1, separator, stray: 0 };
        let (mut widths, mut width) = (Vec::new(), 0_usize);
        for _ in 0..SAMPLE {
            let Ok((value, last)) = fields.field() else { break };
            width += 1;
            if last {
                widths.extend(Some(width).filter(|width| *width > 1 || !value.trim().is_empty()));
                width = 0;
            }
            if (last && fields.rest.is_empty()) || widths.len() == 2 * HEAD_MAX {
                break;
            }
        }
        let split: Vec<usize> = widths.iter().copied().filter(|width| *width > 1).collect();
        let alike = |width: &usize| (split.iter().filter(|other| *other == width).count(), *width);
        let (same, width) = split.iter().map(alike).max()?;
        // a sign in a few rows of a single column is part of their text
        let is_table = widths.first().is_some_and(|width| *width > 1) || (same > 1 && 2 * same >= widths.len());
        is_table.then(|| ((split.len() + same).saturating_sub(fields.stray), width))
    };
    let scored = SEPARATORS.into_iter().rev().filter_map(|sign| Some((score(sign)?, sign)));
    scored.max_by_key(|(score, _)| *score).map_or(',', |(_, sign)| sign)
}

struct Fields<'a> {
    rest: &'a str,
    line: u32,
    separator: char,
    /// Fields that begin with a quotation mark and are not quoted.
    stray: usize,
}

impl<'a> Fields<'a> {
    /// The next field, and whether it ends its row.
    fn field(&mut self) -> Result<(Cow<'a, str>, bool), Error> {
        let value = match self.quoted()? {
            Some(value) => value,
            None => {
                let end = self.rest.find([self.separator, '\r', '\n']).unwrap_or(self.rest.len());
                let (value, rest) = self.rest.split_at(end);
                self.rest = rest;
                Cow::Borrowed(value)
            }
        };
        if let Some(rest) = self.rest.strip_prefix(self.separator) {
            self.rest = rest;
            return Ok((value, false));
        }
        self.rest = after_line_end(self.rest).unwrap_or_default();
        self.line = self.line.saturating_add(1);
        Ok((value, true))
    }

    /// Takes a field in quotes. A quotation at the start of a longer field is left for the caller to take literally.
    fn quoted(&mut self) -> Result<Option<Cow<'a, str>>, Error> {
        let Some(inside) = self.rest.trim_start_matches(' ').strip_prefix('"') else { return Ok(None) };
        let unclosed = Error::UnclosedQuote { line: self.line };
        let mut after = inside;
        loop {
            after = after.split_once('"').ok_or_else(|| unclosed.clone())?.1;
            match after.strip_prefix('"') {
                Some(rest) => after = rest,
                None => break,
            }
        }
        let value = inside.get(..inside.len() - after.len() - 1).unwrap_or_default();
        let breaks = value.matches(['\r', '\n']).count() - value.matches("\r\n").count();
        let after = after.trim_start_matches(' ');
        if !after.is_empty() && !after.starts_with([self.separator, '\r', '\n']) {
            self.stray += 1;
            return if breaks == 0 { Ok(None) } else { Err(unclosed) };
        }
        self.rest = after;
        self.line = self.line.saturating_add(u32::try_from(breaks).unwrap_or(u32::MAX));
        Ok(Some(if value.contains('"') { Cow::Owned(value.replace("\"\"", "\"")) } else { Cow::Borrowed(value) }))
    }
}
