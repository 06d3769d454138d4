//! Why a plan doesn't allow something.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::{Feature, Limit};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Lack {
    Feature { feature: Feature },
    Limit { limit: Limit, allowed: u64 },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refusal {
    pub lack: Lack,
    /// The name of the plan in force.
    pub plan: String,
    /// The name of the cheapest plan that allows it.
    pub lifted_by: Option<String>,
}

impl Refusal {
    /// With a capital letter and a full stop.
    pub fn sentence(&self) -> String {
        format!("{}.", self.to_string().replacen('t', "T", 1))
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the {} plan ", self.plan)?;
        let gain = match self.lack {
            Lack::Feature { feature } => write!(f, "does not include {}", feature.noun()).map(|()| "to use this"),
            Lack::Limit { limit, allowed } => write!(f, "allows {}", limit.amount(allowed)).map(|()| "for more"),
        }?;
        match &self.lifted_by {
            Some(plan) => write!(f, ". Upgrade to {plan} {gain}"),
            None => write!(f, ". Ask the server’s operator for a larger plan"),
        }
    }
}

impl Feature {
    const fn noun(self) -> &'static str {
        match self {
            Self::Assistant => "the assistant",
            Self::Trends => "trends",
            Self::Automations => "automations",
            Self::ApprovalChains => "approval chains",
            Self::Reports => "analytics reports",
            Self::SingleSignOn => "single sign-on",
            Self::Api => "the API",
            Self::Branding => "branding",
        }
    }
}

impl Limit {
    /// Bytes of a megabyte, the unit in which storage is set and shown.
    pub const MEGABYTE: u64 = 1_000_000;

    /// A number in this limit's unit: "12", or "1.5 GB" for storage.
    pub fn figure(self, number: u64) -> String {
        let (unit, name) = match self {
            Self::Storage if number >= 1_000 * Self::MEGABYTE => (1_000 * Self::MEGABYTE, "GB"),
            Self::Storage => (Self::MEGABYTE, "MB"),
            _ => return number.to_string(),
        };
        let tenths = number.div_ceil(unit / 10);
        match tenths % 10 {
            0 => format!("{} {name}", tenths / 10),
            tenth => format!("{}.{tenth} {name}", tenths / 10),
        }
    }

    fn amount(self, number: u64) -> String {
        let (figure, s) = (self.figure(number), if number == 1 { "" } else { "s" });
        match self {
            Self::Members => format!("{figure} member{s}"),
            Self::Accounts => format!("{figure} account{s}"),
            Self::ScheduledPosts => format!("{figure} scheduled post{s} a month"),
            Self::Storage => format!("{figure} of storage"),
            Self::Automations => format!("{figure} automation{s}"),
            Self::AiRequests => format!("{figure} AI request{s} a month"),
        }
    }
}

impl From<Refusal> for crate::Reject {
    fn from(refusal: Refusal) -> Self {
        Self::Plan { refusal: Box::new(refusal) }
    }
}
