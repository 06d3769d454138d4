//! A report's numbers and dates in the user's language.

use jiff::civil::Date;

use super::{Dates, ReportsTexts};

impl ReportsTexts {
    /// Each demographic dimension's key and title.
    pub fn dimensions(&self) -> [(&'static str, &'static str); 9] {
        [
            ("country", self.country()),
            ("location", self.location()),
            ("age", self.age()),
            ("gender", self.gender()),
            ("industry", self.industry()),
            ("job_title", self.job_title()),
            ("seniority", self.seniority()),
            ("company_size", self.company_size()),
            ("company", self.company()),
        ]
    }

    pub fn decimal_mark(&self) -> char {
        self.root().language.digits(0.5).chars().nth(1).unwrap_or('.')
    }

    pub fn count(&self, count: u64) -> String {
        self.root().language.number(count)
    }

    /// A dash for a figure that nobody reported.
    pub fn known(&self, count: Option<u64>) -> String {
        count.map_or_else(|| "–".to_owned(), |count| self.count(count))
    }

    pub fn signed(&self, change: i64) -> String {
        format!("{}{}", sign(change as f64), self.count(change.unsigned_abs()))
    }

    pub fn percent(&self, fraction: f64, decimals: usize) -> String {
        self.percentage(&self.root().language.digits(format_args!("{:.decimals$}", fraction * 100.0)))
    }

    pub fn signed_percent(&self, fraction: f64) -> String {
        format!("{}{}", sign(fraction), self.percent(fraction.abs(), 1))
    }

    /// Without the year.
    pub fn day(&self, day: Date) -> String {
        Dates::new(*self).day(day)
    }

    pub fn full_day(&self, day: Date) -> String {
        Dates::new(*self).full_day(day)
    }

    pub fn period(&self, from: Date, to: Date) -> String {
        Dates::new(*self).period(from, to)
    }
}

fn sign(number: f64) -> &'static str {
    match number {
        number if number > 0.0 => "+",
        number if number < 0.0 => "−",
        _ => "±",
    }
}
