//! How earlier releases fitted posts into a day of a fixed height.
#![allow(deprecated, reason = "these items use each other")]

/// In `rem`: one event with the gap below it, the day's number with its padding, and the names of the weekdays.
#[deprecated(note = "use `day::room`")]
pub const EVENT: f64 = 1.625;
const NUMBER: f64 = 1.875;
const WEEKDAYS: f64 = 1.75;
/// In `rem`, with the gap: a post of three lines and one of two, and a note or an event.
const THREE_LINES: f64 = 3.0;
const TWO_LINES: f64 = 2.0;
/// A week is never lower than this; then the month scrolls.
const WEEK_MIN: f64 = 6.875;

/// The height that a day has for its posts, in a month of this height. Both in `rem`.
#[deprecated(note = "use `day::room`")]
pub fn space(height: f64, weeks: usize) -> f64 {
    ((height - WEEKDAYS) / count(weeks)).max(WEEK_MIN) - NUMBER
}

#[deprecated(note = "use `day::room`")]
pub fn count(rows: usize) -> f64 {
    u32::try_from(rows).map_or(f64::MAX, f64::from)
}

/// How many one-line rows fit into so many `rem`.
#[deprecated(note = "use `day::room`")]
pub fn rows(space: f64) -> usize {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a handful of rows")]
    let rows = (space / EVENT).floor().max(0.0) as usize;
    rows
}

/// How many rows a day shows: of two lines if at least three of those fit, because one line cuts a title short.
#[deprecated(note = "use `day::room`")]
pub fn room(space: f64) -> usize {
    let tall = rows(space * EVENT / TWO_LINES);
    if tall >= 3 { tall } else { rows(space).max(1) }
}

/// How many lines each of a day's posts gets, and how many free slots follow them. Free slots give way to readable titles.
#[deprecated(note = "use `day::room`")]
pub fn share(space: f64, posts: usize, free: usize) -> (u8, usize) {
    let fitting = |free: usize| {
        let fits = |(_, height): &(u8, f64)| count(posts) * height + count(free) * EVENT <= space;
        [(3, THREE_LINES), (2, TWO_LINES)].into_iter().find(fits).map(|(lines, _)| (lines, free))
    };
    let free = free.min(rows(space).saturating_sub(posts));
    (0..=free).rev().find_map(fitting).unwrap_or((1, free))
}
