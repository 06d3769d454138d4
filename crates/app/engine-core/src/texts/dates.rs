//! Dates in a language, in the order of the reader's country.

use jiff::civil::Date;
use locale::{Catalogue, Language, Value};

use super::ReportsTexts;

static MONTH_FIRST: Catalogue =
    Catalogue::new("month-first.ftl", &[("en", include_str!("../../../../../locales/month-first.ftl"))]);

#[derive(Debug, Clone, Copy)]
pub struct Dates {
    t: ReportsTexts,
    is_month_first: bool,
}

impl Dates {
    pub const fn new(t: ReportsTexts) -> Self {
        Self { t, is_month_first: false }
    }

    /// Only English has this order.
    #[must_use]
    pub fn month_first(self) -> Self {
        Self { is_month_first: self.t.root().language.code().starts_with("en"), ..self }
    }

    /// The pattern `id` for this day, if the month comes first. `given` adds a value or replaces one of the day's.
    fn reordered(self, id: &str, day: Date, given: Option<(&str, Value<'_>)>) -> Option<String> {
        self.is_month_first.then(|| {
            let month = day.strftime("%b").to_string();
            let weekday = self.weekday(day);
            let own = [
                ("weekday", Value::String(&weekday)),
                ("day", Value::Digits(day.day().into())),
                ("last", Value::Digits(day.day().into())),
                ("month", Value::String(&month)),
                ("year", Value::Digits(day.year().into())),
            ];
            let mut values = Vec::from(own);
            if let Some((name, value)) = given {
                values.retain(|(other, _)| *other != name);
                values.push((name, value));
            }
            MONTH_FIRST.format(Language::English, id, &values)
        })
    }

    /// "Sat".
    pub fn weekday(self, day: Date) -> String {
        self.t.short_weekday(day.weekday().to_monday_one_offset())
    }

    /// "16 Jan" or "Jan 16".
    pub fn day(self, day: Date) -> String {
        self.reordered("day-month", day, None).unwrap_or_else(|| self.t.day_and_month(day.month(), day.day()))
    }

    /// "Sat 16 Jan" or "Sat, Jan 16".
    pub fn with_weekday(self, day: Date) -> String {
        self.reordered("day-short", day, None).unwrap_or_else(|| format!("{} {}", self.weekday(day), self.day(day)))
    }

    /// "16 Jan 2027" or "Jan 16, 2027".
    pub fn full_day(self, day: Date) -> String {
        let short = self.day(day);
        let reordered = self.reordered("with-year", day, Some(("day", Value::String(&short))));
        reordered.unwrap_or_else(|| self.t.with_year(&short, day.year()))
    }

    /// Days of one month: "1–6 Dec" or "Dec 1–6".
    pub fn within_month(self, first: Date, last: Date) -> String {
        let reordered = self.reordered("days-of", last, Some(("first", Value::Digits(first.day().into()))));
        reordered.unwrap_or_else(|| self.t.days_until(first.day(), &self.day(last)))
    }

    pub fn period(self, from: Date, to: Date) -> String {
        let from = if from.year() == to.year() { self.day(from) } else { self.full_day(from) };
        format!("{from} – {}", self.full_day(to))
    }
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;
    use crate::texts::texts;

    fn written(dates: Dates) -> [String; 4] {
        let first = date(2027, 1, 2);
        let last = date(2027, 1, 16);
        let eve = date(2026, 12, 31);
        [dates.with_weekday(last), dates.within_month(first, last), dates.period(first, last), dates.period(eve, last)]
    }

    #[test]
    fn only_english_can_name_the_month_first() {
        let english = Dates::new(texts(Language::English).reports);
        assert_eq!(written(english), ["Sat 16 Jan", "2–16 Jan", "2 Jan – 16 Jan 2027", "31 Dec 2026 – 16 Jan 2027"]);
        let american = ["Sat, Jan 16", "Jan 2–16", "Jan 2 – Jan 16, 2027", "Dec 31, 2026 – Jan 16, 2027"];
        assert_eq!(written(english.month_first()), american);
        let german = Dates::new(texts(Language::German).reports);
        assert_eq!(written(german.month_first()), written(german));
    }
}
