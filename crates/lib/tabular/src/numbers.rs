//! Numbers as people and spreadsheets write them.

use crate::text::fold;

/// The sign before the decimals.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Decimal {
    Point,
    Comma,
}

/// Why a cell gives no number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum NoNumber {
    #[error("not a number")]
    Unreadable,
    /// Like `1,234`: it needs a [`Decimal`].
    #[error("the separator may mark thousands or decimals")]
    Ambiguous,
}

/// Reads `1,234.5`, `1.234,5`, `1 234`, `1'234`, `1.2E+3`, `(12)`, `12-`, `€12`, `1.2K` or `12.5%` (which is 0.125). Without a
/// `decimal`, a number is read only if it has one reading. A spreadsheet's numeric cells use [`Decimal::Point`].
///
/// # Errors
/// It is not a finite number, or needs the decimal sign.
pub fn parse(value: &str, decimal: Option<Decimal>) -> Result<f64, NoNumber> {
    let value = fold(value);
    match (decimal, read(&value, Decimal::Point), read(&value, Decimal::Comma)) {
        (Some(Decimal::Point), number, _) | (Some(Decimal::Comma), _, number) => number,
        (None, Some(point), Some(comma)) if point.total_cmp(&comma).is_ne() => return Err(NoNumber::Ambiguous),
        (None, point, comma) => point.or(comma),
    }
    .ok_or(NoNumber::Unreadable)
}

/// The decimal sign that the numbers of a column prove; `None` if they prove none, or contradict each other.
pub fn decimal<'a>(values: impl Iterator<Item = &'a str>) -> Option<Decimal> {
    let mut proofs =
        values.map(fold).filter_map(|value| match (read(&value, Decimal::Point), read(&value, Decimal::Comma)) {
            (Some(_), None) => Some(Decimal::Point),
            (None, Some(_)) => Some(Decimal::Comma),
            _ => None,
        });
    let first = proofs.next()?;
    proofs.all(|other| other == first).then_some(first)
}

fn read(value: &str, decimal: Decimal) -> Option<f64> {
    let bare = |text| str::trim_matches(text, ['$', '€', '£', '¥', ' ']);
    let value = bare(value);
    let negative = (value.strip_prefix('(').and_then(|rest| rest.strip_suffix(')')))
        .or_else(|| value.strip_prefix(['-', '\u{2212}']))
        .or_else(|| value.strip_suffix('-'));
    let value = bare(negative.unwrap_or_else(|| value.strip_prefix('+').unwrap_or(value)));
    let scaled =
        [('%', -2), ('k', 3), ('m', 6)].into_iter().find_map(|(sign, power)| Some((value.strip_suffix(sign)?, power)));
    let (value, power) = match (scaled, value.split_once('e')) {
        (Some((value, power)), _) => (value.trim_end(), power),
        (None, Some((value, power))) => (value, power.parse::<i16>().ok()?),
        (None, None) => (value, 0),
    };
    let (point, thousands) = if decimal == Decimal::Point { ('.', ',') } else { (',', '.') };
    let (whole, decimals) = value.split_once(point).unwrap_or((value, ""));
    let groups: Vec<&str> = whole.split([thousands, ' ', '\'', '’']).collect();
    let is_grouped = match groups.as_slice() {
        // India groups by two above the thousands
        [first, middle @ .., last] => {
            (1..=3).contains(&first.len())
                && !first.starts_with('0')
                && middle.iter().all(|group| matches!(group.len(), 2 | 3))
                && last.len() == 3
        }
        _ => true,
    };
    let whole = groups.concat();
    if !is_grouped || !whole.bytes().chain(decimals.bytes()).all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let sign = if negative.is_some() { "-" } else { "" };
    format!("{sign}{whole}.{decimals}e{power}").parse().ok().filter(|number: &f64| number.is_finite())
}
