//! Settles what a file's dates leave open: the order of day and month, and the year.

use std::collections::BTreeSet;

use contract::metrics_import::{MetricField as Field, TableKind};
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};
use tabular::dates::{self, Moment, NoDate, Order};

use super::cells;
use super::rows::Context;
use super::tables::Table;

/// Every day and month exists in it.
const LEAP_YEAR: i16 = 2024;
/// Rows that are further apart aren't a run of days.
const GAP_MAX_HOURS: i64 = 92 * 24;

fn lacks_year(value: &str) -> bool {
    value.len() < 40
        && dates::parse(value, None) == Err(NoDate::Unreadable)
        && !cells::is_number(value)
        && dates::looks_like_date(&dates::with_year(value, LEAP_YEAR))
}

pub(super) fn is_date(value: &str) -> bool {
    dates::looks_like_date(value) || lacks_year(value)
}

fn has_no_years(table: &Table<'_>) -> bool {
    table.columns_of(Field::Date).any(|column| column.mostly(lacks_year))
}

/// The order that the dates prove, and whether any of them has two readings.
pub(super) fn order(tables: &[Table<'_>]) -> (Option<Order>, bool) {
    let mut values = BTreeSet::new();
    for table in tables.iter().filter(|table| table.kind().is_ok()) {
        let has_no_years = has_no_years(table);
        for value in table.rows.iter().map(|row| table.cell(row, Field::Date).0) {
            // without their times, far fewer values differ
            let day = value
                .split_once(':')
                .and_then(|(start, _)| start.rsplit_once([' ', 'T']))
                .map_or(value, |(day, _)| day);
            values.insert(if has_no_years { dates::with_year(day, LEAP_YEAR) } else { day.to_owned() });
        }
    }
    let is_ambiguous = values.iter().any(|value| dates::parse(value, None) == Err(NoDate::Ambiguous));
    (dates::order(values.iter().map(String::as_str)), is_ambiguous)
}

/// The date of each row of a table whose dates have no year. Empty for any other table.
pub(super) fn complete_years(table: &Table<'_>, context: &Context<'_>) -> Vec<Option<Moment>> {
    if !has_no_years(table) {
        return Vec::new();
    }
    let today = context.home.to_datetime(context.now).date();
    let limit = context.year.and_then(|year| Date::new(year, 12, 31).ok()).unwrap_or(today);
    let values = table.rows.iter().map(|row| table.cell(row, Field::Date).0);
    if table.kind() == Ok(TableKind::Days) {
        let oldest_first = run(values.clone().rev(), limit, context.order).map(|days| days.into_iter().rev().collect());
        if let Some(days) = oldest_first.or_else(|| run(values.clone(), limit, context.order)) {
            return days;
        }
    }
    let complete = |(value, row)| {
        let by_id = || after_upload(value, table.cell(row, Field::Link).0, context.order);
        context.year.is_none().then(by_id).flatten().or_else(|| latest(value, limit, context.order))
    };
    values.zip(table.rows.iter().copied()).map(complete).collect()
}

/// The last such day up to `limit`.
fn latest(value: &str, limit: Date, order: Option<Order>) -> Option<Moment> {
    let years = (limit.year() - 4..=limit.year()).rev().filter(|_| value.len() < 40);
    let is_open = dates::parse(value, order).is_err();
    years
        .filter_map(|year| dates::parse(&dates::with_year(value, year), order).ok())
        .find(|day| is_open && day.date <= limit)
}

/// Counts back from the newest day, so that an export of a whole year stays in one piece.
fn run<'a>(values: impl Iterator<Item = &'a str>, limit: Date, order: Option<Order>) -> Option<Vec<Option<Moment>>> {
    let (mut days, mut newer) = (Vec::new(), None::<Date>);
    for value in values {
        let day = latest(value, newer.unwrap_or(limit), order);
        if let Some(day) = &day
            && newer.replace(day.date).is_some_and(|newer| newer.duration_since(day.date).as_hours() > GAP_MAX_HOURS)
        {
            return None;
        }
        days.push(day);
    }
    Some(days)
}

/// The upper half of a TikTok video's id is the Unix time of its upload. A scheduled video appears some days later.
fn after_upload(value: &str, link: &str, order: Option<Order>) -> Option<Moment> {
    let id: i64 = cells::post_id("", link).parse().ok().filter(|_| link.contains("tiktok.com/"))?;
    let uploaded = TimeZone::UTC.to_datetime(Timestamp::from_second(id >> 32).ok()?).date();
    latest(value, uploaded.saturating_add(31.days()), order).filter(|day| day.date >= uploaded.saturating_sub(1.day()))
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn a_day_and_month_are_read_in_many_languages() {
        for text in [
            "March 17",
            "17. März",
            "17 de março",
            "17 Maret",
            "17 марта",
            "3月17日",
            "3월 17일",
            "17 tháng Ba",
            "Mar 17 9:30",
        ] {
            assert!(lacks_year(text), "{text}");
            assert_eq!(latest(text, date(2026, 3, 16), None).unwrap().date, date(2025, 3, 17), "{text}");
        }
        for text in ["March 2025", "2025-03", "3.5", "Total", "2025-03-17"] {
            assert!(!lacks_year(text), "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 12, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
        #[test]
        fn a_run_of_days_gets_its_years_back(end in 0..1_500_i64, length in 1..500_usize, age in 0..360_i64) {
            let newest = date(2023, 1, 1) + end.days();
            let days: Vec<Date> = newest.series((-1).day()).take(length).collect();
            let texts: Vec<String> = days.iter().map(|day| day.strftime("%B %-d").to_string()).collect();
            let read = run(texts.iter().map(String::as_str), newest + age.days(), None).unwrap();
            prop_assert_eq!(read.into_iter().map(|day| day.unwrap().date).collect::<Vec<_>>(), days);
        }
    }
}
