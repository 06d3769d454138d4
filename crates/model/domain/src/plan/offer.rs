//! The plans that a server offers, and what changing to one means.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::{Feature, Limit, Meter, Status, Terms};

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Interval {
    #[default]
    Month,
    Year,
}

/// Amounts are in the currency's smallest unit, such as cents.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Price {
    /// ISO 4217, in capitals.
    pub currency: String,
    pub monthly: Option<u64>,
    pub yearly: Option<u64>,
    /// Charged for each member.
    pub per_seat: bool,
    /// Owners can pay for it through Stripe. Otherwise the operator assigns it.
    pub online: bool,
}

impl Price {
    pub const fn amount(&self, interval: Interval) -> Option<u64> {
        match interval {
            Interval::Month => self.monthly,
            Interval::Year => self.yearly,
        }
    }

    /// `wanted` if the plan is sold that way, otherwise the other interval.
    pub const fn interval(&self, wanted: Interval) -> Interval {
        match (self.monthly, self.yearly) {
            (Some(_), None) => Interval::Month,
            (None, Some(_)) => Interval::Year,
            _ => wanted,
        }
    }

    pub fn quantity(&self, members: u64) -> u64 {
        if self.per_seat { members.max(1) } else { 1 }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plan {
    #[serde(flatten)]
    pub terms: Terms,
    pub description: String,
    /// `None` is free.
    pub price: Option<Price>,
    pub trial_days: u16,
}

/// An organisation's plan, and how it is paid for.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Billing {
    /// `None`: no plan applies, so everything is included.
    pub plan: Option<Plan>,
    pub status: Status,
    /// When the organisation falls back to the default plan.
    pub ends_at: Option<Timestamp>,
    /// Set while there is a subscription at Stripe.
    pub interval: Option<Interval>,
    /// The next payment.
    pub renews_at: Option<Timestamp>,
    /// An organisation gets one trial.
    pub trial_available: bool,
    /// Stripe's customer portal has its invoices.
    pub has_portal: bool,
}

/// How a change of plan is paid for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Payment {
    /// The plan is free.
    Nothing,
    /// The plan is free, and the subscription is cancelled with a credit for its unused time.
    Cancel,
    /// A trial without a card.
    Trial,
    Checkout,
    /// The subscription is changed, and the difference is charged or credited.
    Prorated,
    /// Only the operator can assign this plan.
    Operator,
}

impl Billing {
    pub fn payment(&self, to: &Plan) -> Payment {
        match (&to.price, self.interval.is_some()) {
            (None, false) => Payment::Nothing,
            (None, true) => Payment::Cancel,
            (Some(price), true) if price.online => Payment::Prorated,
            (Some(price), false) if price.online => Payment::Checkout,
            (Some(_), false) if self.trial_days(to) > 0 => Payment::Trial,
            (Some(_), _) => Payment::Operator,
        }
    }

    pub const fn trial_days(&self, to: &Plan) -> u16 {
        if self.trial_available { to.trial_days } else { 0 }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LimitChange {
    /// Today's usage against the new plan's limit.
    pub after: Meter,
    /// `None` is unlimited.
    pub before: Option<u64>,
}

/// What a change of plan changes.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Difference {
    pub gained: Vec<Feature>,
    pub lost: Vec<Feature>,
    pub limits: Vec<LimitChange>,
}

impl Difference {
    /// `from` is `None` if everything is included today.
    pub fn between(from: Option<&Terms>, to: &Terms, meters: &[Meter]) -> Self {
        let had = |feature: &Feature| from.is_none_or(|from| from.features.contains(feature));
        let change = |limit: Limit| {
            let (before, allowed) = (from.and_then(|from| from.limit(limit)), to.limit(limit));
            let used = meters.iter().find(|meter| meter.limit == limit).map_or(0, |meter| meter.used);
            (before != allowed).then_some(LimitChange { after: Meter { limit, used, allowed }, before })
        };
        Self {
            gained: to.features.iter().copied().filter(|feature| !had(feature)).collect(),
            lost: Feature::ALL.into_iter().filter(|feature| had(feature) && !to.features.contains(feature)).collect(),
            limits: Limit::ALL.into_iter().filter_map(change).collect(),
        }
    }

    /// Something is lost, or a limit gets lower.
    pub fn is_downgrade(&self) -> bool {
        let lower = |change: &LimitChange| change.after.allowed.unwrap_or(u64::MAX) < change.before.unwrap_or(u64::MAX);
        !self.lost.is_empty() || self.limits.iter().any(lower)
    }
}
