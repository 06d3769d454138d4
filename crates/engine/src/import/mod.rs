//! Posts from a file that somebody's program wrote: what its columns mean, what its rows say, and what is wrong with them.

mod columns;
mod dates;
mod document;
mod files;
mod planned;
mod staging;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use contract::import::{Columns, Layout, PartColumns, RowProblem};
use contract::{ApiError, BadInput};
use domain::account::Account;
use domain::id::AccountId;
use domain::media::{Media, tidy_tags};
use domain::mutation::{ImportedPost, When};
use domain::people::Persona;
use domain::post::{Content, Draft, Part, PostStatus, Target};
use domain::schedule::Fold;
use jiff::Timestamp;

pub(crate) use self::files::{Came, Fetching, Files};
pub(crate) use self::planned::{Planned, keep_within};
pub(crate) use self::staging::StagingFolder;
use crate::export::original;

/// Bytes of a file.
const FILE_MAX: usize = 20 * 1024 * 1024;
const COLUMNS_MAX: usize = 100;
/// Characters of what is shown of a value that cannot be used.
const SHOWN: usize = 60;

/// What the rows of a file are read with.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Known<'a> {
    pub accounts: &'a BTreeMap<AccountId, Account>,
    /// Deleted ones too.
    pub personas: &'a [Persona],
    /// Where rows go that name no account.
    pub default: &'a [AccountId],
    pub zone: &'a str,
    pub now: Timestamp,
}

/// What a file would bring in.
#[derive(Debug)]
pub(crate) struct Plan {
    pub layout: Layout,
    pub columns: Columns,
    pub names: Vec<String>,
    pub rows: Vec<Planned>,
    /// What the images of the rows stand for until they are here.
    pub files: Files,
}

/// Reads a file; what its columns mean is found out unless it is said.
pub(crate) fn read(text: &str, columns: Option<Columns>, known: Known<'_>) -> Result<Plan, ApiError> {
    if text.len() > FILE_MAX {
        return Err(BadInput::LargeTable.into());
    }
    let text = text.strip_prefix('\u{FEFF}').unwrap_or(text);
    let plan = match text.trim_start().starts_with('{') {
        true => document::read(text, known)?,
        false => Table::read(text, columns)?.plan(known),
    };
    if plan.files.len() > Media::TOGETHER_MAX { Err(BadInput::ManyFiles.into()) } else { Ok(plan) }
}

/// A table as it was read.
#[derive(Debug)]
struct Table {
    layout: Layout,
    columns: Columns,
    names: Vec<String>,
    /// The column in which this program writes what had become of a post.
    state: Option<u32>,
    /// Each with its line in the file, from 1.
    rows: Vec<(u32, Vec<String>)>,
}

impl Table {
    fn read(text: &str, columns: Option<Columns>) -> Result<Self, ApiError> {
        let mut reader = csv::ReaderBuilder::new();
        reader.has_headers(false).flexible(true).trim(csv::Trim::All).delimiter(delimiter(text));
        let mut rows: Vec<(u32, Vec<String>)> = Vec::new();
        for record in reader.from_reader(text.as_bytes()).records() {
            let record = record.map_err(|error| ApiError::from(BadInput::NoTable).with_detail(error.to_string()))?;
            if record.len() > COLUMNS_MAX {
                return Err(BadInput::ManyColumns.into());
            }
            let line = record.position().map_or(0, csv::Position::line);
            if record.iter().any(|value| !value.is_empty()) {
                let values = record.iter().map(|value| original(value).to_owned()).collect();
                rows.push((u32::try_from(line).unwrap_or(u32::MAX), values));
            }
            if rows.len() > ImportedPost::POSTS_MAX + 1 {
                return Err(BadInput::ManyPosts.into());
            }
        }
        let first = rows.first().map(|(_, values)| values.clone()).ok_or(BadInput::EmptyTable)?;
        let (layout, found) = columns::recognise(&first);
        let mut columns = columns.unwrap_or(found);
        let state = if columns.header { columns::state(&first) } else { None };
        if columns.header {
            rows.remove(0);
        }
        if columns.order.is_none()
            && let Some(date) = columns.date
        {
            columns.order = dates::order(rows.iter().map(|(_, values)| value(values, Some(date))));
        }
        let names = (0..rows.iter().map(|(_, values)| values.len()).chain([first.len()]).max().unwrap_or(0))
            .map(|column| {
                first.get(column).filter(|name| !name.is_empty()).cloned().unwrap_or_else(|| (column + 1).to_string())
            })
            .collect();
        Ok(Self { layout, columns, names, state, rows })
    }

    /// Every row as a post.
    fn plan(self, known: Known<'_>) -> Plan {
        let mut files = Files::new();
        let rows = self.rows.iter().map(|(line, values)| self.row(*line, values, known, &mut files)).collect();
        Plan { layout: self.layout, columns: self.columns, names: self.names, rows, files }
    }

    fn row(&self, line: u32, values: &[String], known: Known<'_>, files: &mut Files) -> Planned {
        let columns = &self.columns;
        let mut problems = Vec::new();
        let persona = match one_of(known.personas, value(values, columns.persona)) {
            Ok(persona) => persona,
            Err(found) => {
                problems.push(RowProblem::UnknownPersona { found });
                None
            }
        };
        let named = match named(value(values, columns.accounts), known.accounts) {
            Ok(named) => named,
            Err(found) => {
                problems.push(RowProblem::UnknownAccount { found });
                Vec::new()
            }
        };
        // what the row says, else what was chosen for all, else what its persona speaks through
        let own = persona.map(|persona| persona.text.accounts.as_slice()).unwrap_or_default();
        let targets = [named.as_slice(), known.default, own].into_iter().find(|accounts| !accounts.is_empty());
        let usable = |id: &&AccountId| known.accounts.get(*id).is_some_and(|account| !account.removed);
        let targets = targets.unwrap_or_default().iter().filter(usable);
        let comments = value(values, columns.comment).split("||").map(str::trim).filter(|text| !text.is_empty());
        let base = Content {
            parts: self.parts(values, files, &mut problems),
            content_warning: value(values, columns.warning).to_owned(),
            first_comment: comments.collect::<Vec<_>>().join("\n\n"),
            ..Content::default()
        };
        let draft = Draft {
            title: value(values, columns.title).to_owned(),
            persona: persona.map(|persona| persona.id),
            base,
            targets: targets.map(|account| Target { account: *account, variant: None }).collect(),
            link_tags: persona.and_then(|persona| persona.text.link_tags.clone()),
            labels: tidy_tags(value(values, columns.labels).split([',', ';'])).into_iter().collect::<BTreeSet<_>>(),
            audience: None,
        };
        let when = self.when(values, known.zone, &mut problems);
        Planned::new(line, draft, when, problems, known.now)
    }

    /// The text with its link, and the rest of a thread.
    fn parts(&self, values: &[String], files: &mut Files, problems: &mut Vec<RowProblem>) -> Vec<Part> {
        let Columns { text, media, alt, link, parts, .. } = &self.columns;
        let first = PartColumns { text: *text, media: *media, alt: *alt };
        let mut parts: Vec<Part> = std::iter::once(&first)
            .chain(parts.iter().take(Content::PARTS_MAX - 1))
            .map(|part| Part {
                text: value(values, part.text).to_owned(),
                images: files::named(value(values, part.media), value(values, part.alt), files, problems),
                ..Part::default()
            })
            .collect();
        // shorter threads leave the last columns empty
        while parts.len() > 1 && parts.last().is_some_and(|part| *part == Part::default()) {
            parts.pop();
        }
        let link = value(values, *link);
        if let Some(Part { text, .. }) = parts.first_mut()
            && !text.contains(link)
        {
            *text = if text.is_empty() { link.to_owned() } else { format!("{text}\n\n{link}") };
        }
        parts
    }

    fn when(&self, values: &[String], zone: &str, problems: &mut Vec<RowProblem>) -> Option<When> {
        let (date, time) = (value(values, self.columns.date), value(values, self.columns.time));
        let state = value(values, self.state);
        let state = PostStatus::ALL.into_iter().find(|known| known.wire().eq_ignore_ascii_case(state));
        if date.is_empty() || state.is_some_and(comes_as_draft) {
            return None;
        }
        let Some(local) = dates::read(date, time, self.columns.order) else {
            problems.push(RowProblem::NoDate { found: shortened(format!("{date} {time}").trim()) });
            return None;
        };
        Some(When { local, zone: zone.to_owned(), fold: Fold::First })
    }
}

/// What was held back, sent back or never agreed to loses its time, so that somebody signs it off anew. What is out keeps it: a time that
/// has passed keeps a row out.
const fn comes_as_draft(status: PostStatus) -> bool {
    matches!(status, PostStatus::Draft | PostStatus::Held) || status.is_in_review()
}

fn value(values: &[String], column: Option<u32>) -> &str {
    column.and_then(|column| values.get(usize::try_from(column).ok()?)).map_or("", String::as_str)
}

fn shortened(text: &str) -> String {
    let mut short: String = text.chars().take(SHOWN).collect();
    if short.len() < text.len() {
        short.push('…');
    }
    short
}

/// What separates the values of the first line, outside of quotes.
fn delimiter(text: &str) -> u8 {
    let mut quoted = false;
    let mut counts = [(b',', 0), (b';', 0), (b'\t', 0)];
    for byte in text.bytes() {
        match byte {
            b'"' => quoted = !quoted,
            b'\n' if !quoted => break,
            _ if !quoted => counts.iter_mut().filter(|(sign, _)| *sign == byte).for_each(|(_, count)| *count += 1),
            _ => {}
        }
    }
    counts.into_iter().rev().max_by_key(|(_, count)| *count).map_or(b',', |(sign, _)| sign)
}

/// The persona of this name, if there is a name; the name if there is no such persona.
fn one_of<'a>(personas: &'a [Persona], name: &str) -> Result<Option<&'a Persona>, String> {
    let is = |persona: &&Persona| !persona.deleted && persona.text.name.trim().to_lowercase() == name.to_lowercase();
    match personas.iter().find(is) {
        _ if name.is_empty() => Ok(None),
        Some(persona) => Ok(Some(persona)),
        None => Err(shortened(name)),
    }
}

/// The accounts that a value names: by handle, by name, or all of a network. The first that is unknown otherwise.
fn named(value: &str, accounts: &BTreeMap<AccountId, Account>) -> Result<Vec<AccountId>, String> {
    let mut found = Vec::new();
    for name in value.split([',', ';', '|']).map(str::trim).filter(|name| !name.is_empty()) {
        let wanted = name.trim_start_matches('@').to_lowercase();
        let is = |text: &str| text.trim_start_matches('@').to_lowercase() == wanted;
        let fits = |account: &&Account| {
            let profile = &account.profile;
            is(&account.full_handle()) || is(&profile.handle) || is(&profile.display_name) || is(account.network.name())
        };
        let before = found.len();
        found.extend(accounts.values().filter(|account| !account.removed).filter(fits).map(|account| account.id));
        if found.len() == before {
            return Err(shortened(name));
        }
    }
    found.sort_unstable();
    found.dedup();
    Ok(found)
}
