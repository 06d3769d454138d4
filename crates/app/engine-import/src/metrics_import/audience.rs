//! Reads a table of audience groups.

use std::collections::BTreeMap;

use contract::metrics_import::{MetricField as Field, ReadingNote, SkipReason};
use domain::metrics::Demographic;
use domain::network::Network;
use tabular::Row;

use super::cells;
use super::exports::is_meta_audience;
use super::names::dimension;
use super::rows::Found;
use super::tables::{Column, Table};

pub(super) fn read<'a>(table: &Table<'a>, network: Option<Network>, found: &mut Found) {
    let is_counted = !table.has(Field::Share);
    let sizes: Vec<&Column<'_>> = table.columns_of(if is_counted { Field::GroupSize } else { Field::Share }).collect();
    let is_split = sizes.len() > 1 || table.columns_of(Field::Group).count() > 1;
    let mut shares = BTreeMap::<(String, String), (f64, bool)>::new();
    for column in &sizes {
        let whole = if is_counted { total(table, column) } else { scale(table, column) };
        for row in table.rows.iter().filter(|row| whole > 0.0 && !cells::is_missing(row.get(column.at))) {
            let value = row.get(column.at);
            let share = match is_counted {
                true => cells::count(value).map(|count| (count.unwrap_or(0) as f64 / whole, false)),
                false => cells::share(value, whole),
            };
            let groups = groups(table, row, column, sizes.len() > 1);
            match share {
                Err(reason) => found.skip(table, row, (value, column.name), reason),
                Ok(_) if !is_counted && !is_split && groups.iter().any(|group| shares.contains_key(group)) => {
                    found.skip(table, row, table.cell(row, Field::Group), SkipReason::Repeated);
                }
                Ok((share, is_upper_bound)) => {
                    for group in groups {
                        let sum = shares.entry(group).or_default();
                        *sum = (sum.0 + share, sum.1 || is_upper_bound);
                    }
                }
            }
        }
    }
    found.notes.extend(is_counted.then_some(ReadingNote::SharesCalculated));
    // a page's visitors don't replace its followers
    let prefix =
        if network == Some(Network::LinkedIn) && table.named("total_views").is_some() { "visitor_" } else { "" };
    let group = |((dimension, value), (share, is_upper_bound)): ((String, String), (f64, bool))| Demographic {
        dimension: format!("{prefix}{dimension}"),
        value,
        share: share.min(1.0),
        is_upper_bound,
    };
    let mut groups: Vec<Demographic> = shares.into_iter().map(group).collect();
    groups.retain(|group| found.demographics.iter().all(|known| known.dimension != group.dimension));
    found.demographics.extend(groups);
    found.demographics.sort_by(|one, other| other.share.total_cmp(&one.share));
    found.demographics.truncate(Demographic::GROUPS_MAX);
}

/// The dimensions and groups that a cell counts for.
fn groups<'a>(table: &Table<'a>, row: &'a Row, size: &Column<'_>, is_by_gender: bool) -> Vec<(String, String)> {
    let of_row = |column: &Column<'_>| {
        let names = [table.cell(row, Field::Dimension).0, column.name, table.title];
        let value = row.get(column.at);
        let value =
            if column.term == "active_hour" && value.len() < 3 { format!("{value:0>2}:00") } else { value.to_owned() };
        (dimension(names.into_iter().find(|name| !name.is_empty()).unwrap_or("group")), value)
    };
    let mut groups: Vec<(String, String)> = table.columns_of(Field::Group).map(of_row).collect();
    if groups.is_empty() {
        groups.push((dimension(table.title), size.name.to_owned()));
    } else if is_by_gender {
        groups.push(("gender".to_owned(), size.name.to_owned()));
    }
    groups.retain(|(_, value)| !value.is_empty());
    groups
}

/// The table's total includes the groups that are too small to be listed.
fn total(table: &Table<'_>, column: &Column<'_>) -> f64 {
    let count = |row: &Row| cells::count(row.get(column.at)).ok().flatten();
    let listed: u64 = table.rows.iter().copied().filter_map(count).sum();
    table.total.and_then(count).unwrap_or(0).max(listed) as f64
}

/// 100 for percentages, 1 for fractions.
fn scale(table: &Table<'_>, column: &Column<'_>) -> f64 {
    let is_above_one = |value: &str| cells::share(value, 1.0).is_err() && cells::share(value, 100.0).is_ok();
    let has_percentages = table.rows.iter().any(|row| is_above_one(row.get(column.at)));
    if has_percentages || column.name.contains('%') || is_meta_audience(table) { 100.0 } else { 1.0 }
}
