//! The open workspace's plan, usage and branding.

use domain::document::brand::Brand;
use domain::plan::{Billing, Difference, Interval, Limit, Meter, Payment, Plan, Subscription};
use serde::{Deserialize, Serialize};

/// The plan, its meters and the plans on offer. Asks the team server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetPlan {}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanOverview {
    #[serde(flatten)]
    pub billing: Billing,
    /// Empty in a personal workspace.
    pub usage: Vec<Meter>,
    /// Cheapest first.
    pub plans: Vec<Plan>,
    /// Only owners may.
    pub may_change: bool,
    /// The server didn't answer. This is the plan as of the last sync, without prices, storage or other plans.
    pub offline: bool,
}

impl PlanOverview {
    pub fn preview(&self, to: &Plan, interval: Interval) -> PlanPreview {
        let members = self.usage.iter().find(|meter| meter.limit == Limit::Members).map_or(1, |meter| meter.used);
        let price = to.price.as_ref();
        let interval = price.map_or(interval, |price| price.interval(interval));
        let quantity = price.map_or(1, |price| price.quantity(members));
        let from = self.billing.plan.as_ref().map(|plan| &plan.terms);
        PlanPreview {
            plan: to.clone(),
            difference: Difference::between(from, &to.terms, &self.usage),
            payment: self.billing.payment(to),
            interval,
            quantity,
            total: price.and_then(|price| price.amount(interval)).unwrap_or(0).saturating_mul(quantity),
            trial_days: self.billing.trial_days(to),
        }
    }
}

/// The plan and counters as this computer enforces them; `None` if everything is included. Works offline.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetSubscription {}

pub type KnownSubscription = Option<Subscription>;

/// What [`ChangePlan`] would do. Changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreviewPlanChange {
    /// The plan's id.
    pub plan: String,
    #[serde(default)]
    pub interval: Interval,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanPreview {
    pub plan: Plan,
    #[serde(flatten)]
    pub difference: Difference,
    pub payment: Payment,
    pub interval: Interval,
    /// Seats; 1 for a flat price.
    pub quantity: u64,
    /// Per interval and before tax, in the currency's smallest unit.
    pub total: u64,
    pub trial_days: u16,
}

/// Changes the plan, or opens Stripe Checkout in the browser. Needs an owner, and their second factor if they have one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChangePlan {
    pub plan: String,
    #[serde(default)]
    pub interval: Interval,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanChanged {
    /// Where to pay. The plan changes once that is done.
    pub checkout_url: Option<String>,
}

/// Opens Stripe's customer portal in the browser: invoices, payment methods and billing details.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpenBillingPortal {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BillingPortal {
    pub url: String,
}

/// The organisation's brand. Blank if nobody has set it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetBrand {}

/// Saves the organisation's brand. A blank one removes the branding.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveBrand {
    pub brand: Brand,
}
