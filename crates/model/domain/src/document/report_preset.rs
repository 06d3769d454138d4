//! Report presets: what a client's report covers and how it looks.

use jiff::ToSpan as _;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::id::{AccountId, MediaId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

/// Only a saved preset needs a name.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReportPreset {
    pub name: String,
    /// Empty for "Social media report".
    pub title: String,
    pub persona: Option<PersonaId>,
    /// Empty for all accounts.
    pub accounts: Vec<AccountId>,
    pub period: ReportPeriod,
    /// `#rrggbb`. Empty for the organisation's colour.
    pub color: String,
    /// An image in the library. Absent for the organisation's logo.
    pub logo: Option<MediaId>,
    /// The user's own words, printed below the key figures.
    pub note: String,
    /// Whether the assistant writes a summary.
    pub summary: bool,
    /// The sections that are left out.
    pub without: Vec<Section>,
    pub paper: Paper,
}

/// A period relative to the day on which the report is made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReportPeriod {
    #[serde(rename = "last_7_days")]
    Last7Days,
    #[default]
    #[serde(rename = "last_30_days")]
    Last30Days,
    #[serde(rename = "last_90_days")]
    Last90Days,
    ThisMonth,
    LastMonth,
    LastQuarter,
    LastYear,
}

impl ReportPeriod {
    pub const ALL: [Self; 7] = [
        Self::Last7Days,
        Self::Last30Days,
        Self::Last90Days,
        Self::ThisMonth,
        Self::LastMonth,
        Self::LastQuarter,
        Self::LastYear,
    ];

    /// The first and the last day. "The last 30 days" end today, as in Insights.
    pub fn days(self, today: Date) -> (Date, Date) {
        let ending_today = |days: i16| (today.saturating_sub((days - 1).days()), today);
        let before = |start: Date, months: i8| (start.saturating_sub(months.months()), start.saturating_sub(1.day()));
        let month = today.first_of_month();
        match self {
            Self::Last7Days => ending_today(7),
            Self::Last30Days => ending_today(30),
            Self::Last90Days => ending_today(90),
            Self::ThisMonth => (month, today),
            Self::LastMonth => before(month, 1),
            Self::LastQuarter => before(month.saturating_sub(((today.month() - 1) % 3).months()), 3),
            Self::LastYear => before(today.first_of_year(), 12),
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Section {
    Charts,
    BestPosts,
    Breakdowns,
    Audience,
    Definitions,
}

impl Section {
    pub const ALL: [Self; 5] = [Self::Charts, Self::BestPosts, Self::Breakdowns, Self::Audience, Self::Definitions];
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Paper {
    #[default]
    A4,
    Letter,
}

impl ReportPreset {
    pub const NAME_MAX: usize = 80;
    pub const NOTE_MAX: usize = 4_000;
    pub const ACCOUNTS_MAX: usize = 200;

    /// As [`Body::checked`], but the name may be empty.
    ///
    /// # Errors
    /// The first field that is not valid.
    pub fn checked_for_export(mut self) -> Result<Self, FieldError> {
        if self.accounts.len() > Self::ACCOUNTS_MAX {
            return Err(FieldError::new("accounts", Problem::TooMany { limit: Self::ACCOUNTS_MAX }));
        }
        self.color = self.color.trim().to_ascii_lowercase();
        if !self.color.is_empty() && self.rgb().is_none() {
            return Err(FieldError::new("color", Problem::Invalid));
        }
        self.without.sort_unstable();
        self.without.dedup();
        Ok(Self {
            name: field::text("name", &self.name, Self::NAME_MAX)?,
            title: field::text("title", &self.title, Self::NAME_MAX)?,
            note: field::text("note", &self.note, Self::NOTE_MAX)?,
            ..self
        })
    }

    pub fn rgb(&self) -> Option<[u8; 3]> {
        let digits = self.color.strip_prefix('#').filter(|hex| hex.len() == 6 && !hex.starts_with('+'))?;
        let [_, red, green, blue] = u32::from_str_radix(digits, 16).ok()?.to_be_bytes();
        Some([red, green, blue])
    }

    pub fn has(&self, section: Section) -> bool {
        !self.without.contains(&section)
    }
}

impl Body for ReportPreset {
    const RIGHT: Right = Right::Content;
    const PROSE: &'static [&'static str] = &["note"];

    fn checked(self) -> Result<Self, FieldError> {
        field::required("name", &self.name, Self::NAME_MAX)?;
        self.checked_for_export()
    }

    fn title(&self) -> String {
        self.name.clone()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    #[test]
    fn periods_follow_the_calendar() {
        let today = date(2028, 3, 31);
        assert_eq!(ReportPeriod::Last7Days.days(today), (date(2028, 3, 25), today));
        assert_eq!(ReportPeriod::LastMonth.days(today), (date(2028, 2, 1), date(2028, 2, 29)));
        assert_eq!(ReportPeriod::LastQuarter.days(today), (date(2027, 10, 1), date(2027, 12, 31)));
        assert_eq!(ReportPeriod::LastQuarter.days(date(2028, 4, 1)), (date(2028, 1, 1), today));
        assert_eq!(ReportPeriod::LastYear.days(today), (date(2027, 1, 1), date(2027, 12, 31)));
    }
}
