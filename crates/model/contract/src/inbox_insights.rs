//! The inbox's volume and response times.

use domain::id::AccountId;
use domain::network::Network;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::analytics::{Filter, Interval, Period};

/// By default, all accounts over the last 30 days.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct GetInboxInsights {
    pub from: Option<Date>,
    pub to: Option<Date>,
    pub days: Option<u32>,
    /// Only its accounts, networks and persona apply.
    pub filter: Filter,
    /// By default days, or weeks for a long period.
    pub interval: Option<Interval>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InboxInsights {
    pub period: Period,
    pub previous_period: Period,
    pub interval: Interval,
    pub totals: InboxFigures,
    pub previous_totals: InboxFigures,
    pub series: Vec<InboxPoint>,
    /// Accounts with messages in the period, the busiest first.
    pub by_account: Vec<InboxAccountFigures>,
}

/// A response time runs from a conversation's first unanswered message to the next reply. It counts on the day of that message.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct InboxFigures {
    pub received: u64,
    /// Received messages that a reply has followed, even after the period.
    pub answered: u64,
    pub sent: u64,
    pub median_response_s: Option<i64>,
    pub mean_response_s: Option<i64>,
    pub slowest_response_s: Option<i64>,
}

impl InboxFigures {
    pub const fn is_empty(&self) -> bool {
        self.received == 0 && self.sent == 0
    }

    /// From 0 to 1.
    pub fn response_rate(&self) -> Option<f64> {
        (self.received > 0).then(|| self.answered as f64 / self.received as f64)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InboxPoint {
    /// The interval's first day.
    pub day: Date,
    pub figures: InboxFigures,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InboxAccountFigures {
    pub account: AccountId,
    pub network: Network,
    pub handle: String,
    pub figures: InboxFigures,
}
