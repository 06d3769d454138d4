//! A run of calendar days that may be open at either end.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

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

    /// The days that both have.
    #[must_use]
    pub fn within(self, other: Self) -> Self {
        Self { from: self.from.max(other.from), until: self.until.into_iter().chain(other.until).min() }
    }
}
