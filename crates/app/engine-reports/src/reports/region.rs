//! A report's paper and dates, as its reader's country has them.

use contract::ApiError;
use contract::analytics::Period;
use domain::document::report_preset::Paper;
use domain::id::PersonaId;
use engine_core::engine::Engine;
use engine_core::texts::{Dates, ReportsTexts};
use jiff::civil::Date;

/// As in Unicode's CLDR.
const LETTER: [&str; 14] = ["BZ", "CA", "CL", "CO", "CR", "GT", "MX", "NI", "PA", "PH", "PR", "SV", "US", "VE"];
/// Where English names the month first.
const MONTH_FIRST: [&str; 4] = ["CA", "PH", "PR", "US"];
const SHORT_DAYS_MAX: i32 = 92;

#[derive(Clone, Copy)]
pub(super) struct Region {
    pub paper: Paper,
    pub dates: Dates,
    t: &'static ReportsTexts,
}

impl Region {
    pub async fn of(engine: &Engine, persona: Option<PersonaId>, t: &'static ReportsTexts) -> Result<Self, ApiError> {
        let code = engine_week::dates::country_of(engine, persona).await?;
        let country = code.split('-').next().unwrap_or_default();
        let dates = Dates::new(*t);
        Ok(Self {
            paper: if LETTER.contains(&country) { Paper::Letter } else { Paper::A4 },
            dates: if MONTH_FIRST.contains(&country) { dates.month_first() } else { dates },
            t,
        })
    }

    /// "Sat 16".
    pub fn day_of_month(self, day: Date) -> String {
        format!("{} {}", self.dates.weekday(day), day.day())
    }

    /// The name of the period's month, if it is exactly one.
    pub fn month(self, Period { from, to }: Period) -> Option<String> {
        let is_month = from == from.first_of_month() && to == from.last_of_month();
        is_month.then(|| analytics::customers::texts(self.t.root().language).customers.month(from.month()))
    }

    /// "1–6 Dec" or "Dec 1–6". Only a long period has its years.
    pub fn days(self, period: Period) -> String {
        let Period { from, to } = period;
        if from == to {
            self.dates.day(from)
        } else if (to - from).get_days() > SHORT_DAYS_MAX {
            self.period(period)
        } else if from.month() == to.month() {
            self.dates.within_month(from, to)
        } else {
            format!("{} – {}", self.dates.day(from), self.dates.day(to))
        }
    }

    pub fn period(self, period: Period) -> String {
        match self.month(period) {
            Some(month) => self.t.with_year(&month, period.from.year()),
            None => self.dates.period(period.from, period.to),
        }
    }
}
