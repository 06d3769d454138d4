//! Plans and billing (ADR 92 and 93).
//!
//! The table `subscription` says which plan an organisation has. Each change is published to its ledger, where `domain::apply`
//! enforces it and every member's computer pulls it. The functions here are the gates for what isn't a mutation.

mod billing;
mod catalogue;
pub mod demo;
pub mod operator;
mod routes;
mod stripe;
mod subscription;
mod webhook;

use domain::id::OrganisationId;
use domain::plan::{Counted, Feature, Limit, Need, Refusal, Subscription, decide};
use wire::push::Answer;

use crate::app::App;
use crate::database::{Migration, migration};
use crate::error::{Code, Error};
use crate::handler::routes;
use crate::organisations::refused;
use crate::policy::Policy;
use crate::router::Row;
pub use billing::{end, reconcile};
pub(crate) use stripe::Stripe;
pub(crate) use subscription::{begin, publish};

pub const MIGRATIONS: &[Migration] = &[migration!(10_001, "plans")];

/// An event with a long invoice is a few hundred kilobytes.
const EVENT_MAX: usize = 1024 * 1024;

pub fn rows() -> Vec<Row> {
    use Policy::{Browser, Public, Signed};
    vec![
        Row::new(Signed, routes!(routes::list_plans)),
        Row::new(Signed, routes!(routes::get_plan, routes::change_plan)),
        Row::new(Signed, routes!(routes::get_usage)),
        Row::new(Signed, routes!(routes::open_billing_portal)),
        Row::new(Browser, routes!(routes::billing_return)),
        Row { body_max: EVENT_MAX, ..Row::new(Public, routes!(webhook::stripe_webhook)) },
        Row::new(Public, routes!(crate::brand::get_logo)),
    ]
}

impl From<Refusal> for Error {
    fn from(refusal: Refusal) -> Self {
        Self::with(Code::PlanLimit, refusal.sentence())
    }
}

/// `None` if everything is included.
pub(crate) async fn of(app: &App, org: OrganisationId) -> Result<Option<Box<Subscription>>, Error> {
    Ok(app.ledger.organisation(org).await.map_err(|fault| refused(&fault))?.subscription)
}

/// # Errors
/// [`Code::PlanLimit`] if the organisation's plan doesn't include the feature.
pub async fn require(app: &App, org: OrganisationId, feature: Feature) -> Result<(), Error> {
    Ok(decide(of(app, org).await?.as_deref(), app.clock.now(), Need::Feature(feature))?)
}

/// Asked before an invitation is sent or accepted. The ledger checks again when it adds the member.
pub(crate) async fn room_for_member(app: &App, org: OrganisationId) -> Result<(), Error> {
    let Some(subscription) = of(app, org).await? else { return Ok(()) };
    let (limit, now) = (Limit::Members, app.clock.now());
    let used = subscription.usage.get(Counted::new(limit, now));
    Ok(decide(Some(&subscription), now, Need::More { limit, used, more: 1 })?)
}

/// The error for a mutation that the ledger refused because of the plan.
pub fn rejected(answer: &Answer) -> Option<Error> {
    let Answer::Rejected { detail, .. } = answer else { return None };
    serde_json::from_value::<Refusal>(detail.get("refusal")?.clone()).ok().map(Error::from)
}
