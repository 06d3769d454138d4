//! A run of calendar days that may be open at either end.

use std::fmt;

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};

use crate::post::Post;
use crate::reject::Reject;

/// Both ends are included. Without either, it is every day.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Days {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<Date>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<Date>,
}

impl Days {
    pub const ALL: Self = Self { from: None, until: None };

    pub const fn only(day: Date) -> Self {
        Self { from: Some(day), until: Some(day) }
    }

    pub fn is_all(&self) -> bool {
        *self == Self::ALL
    }

    /// It ends before it starts.
    pub fn is_empty(self) -> bool {
        self.from.zip(self.until).is_some_and(|(from, until)| until < from)
    }

    pub fn contains(self, day: Date) -> bool {
        self.from.is_none_or(|from| from <= day) && !self.is_over(day)
    }

    pub fn is_over(self, day: Date) -> bool {
        self.until.is_some_and(|until| until < day)
    }

    /// # Errors
    /// A post with these days isn't true on `day`.
    pub fn require(self, day: Date) -> Result<(), Reject> {
        if self.contains(day) { Ok(()) } else { Err(Reject::OutsideDays { days: self }) }
    }

    /// The days that both have.
    #[must_use]
    pub fn within(self, other: Self) -> Self {
        Self { from: self.from.max(other.from), until: self.until.into_iter().chain(other.until).min() }
    }
}

/// For the English messages of scripts, as in "true only until 2027-01-10".
impl fmt::Display for Days {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.from, self.until) {
            (None, None) => f.write_str("on every day"),
            (Some(from), None) => write!(f, "from {from}"),
            (None, Some(until)) => write!(f, "until {until}"),
            (Some(from), Some(until)) if from == until => write!(f, "on {from}"),
            (Some(from), Some(until)) => write!(f, "from {from} until {until}"),
        }
    }
}

impl Post {
    /// Whether this instant lies on one of its days, in the zone of its time.
    pub fn is_true_at(&self, at: Timestamp) -> bool {
        self.draft.days.is_all() || self.draft.days.contains(self.day_of(at))
    }

    /// Whether this instant lies after its last day.
    pub fn is_expired_at(&self, at: Timestamp) -> bool {
        self.draft.days.is_over(self.day_of(at))
    }

    fn day_of(&self, at: Timestamp) -> Date {
        let zone = self.schedule.as_ref().and_then(|schedule| TimeZone::get(&schedule.zone).ok());
        zone.unwrap_or(TimeZone::UTC).to_datetime(at).date()
    }
}
