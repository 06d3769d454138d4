//! The routes of plans, usage and billing.

use std::collections::BTreeMap;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use domain::id::OrganisationId;
use domain::plan::{Billing, Feature, Interval, Level, Limit, Meter, Plan, Status};
use domain::team::Role;
use jiff::Timestamp;
use maud::html;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::catalogue::Catalogue;
use super::{billing, subscription};
use crate::app::App;
use crate::authorize::pages;
use crate::error::{Error, Problem};
use crate::extract::{Json, Path, Query};
use crate::organisations::refused;
use crate::policy::Signed;
use crate::{factor, media, witness};

#[derive(Debug, Serialize, ToSchema)]
pub struct PlanResource {
    id: String,
    name: String,
    description: String,
    /// `null` is free.
    price: Option<PlanPrice>,
    trial_days: u16,
    /// Any of `assistant`, `trends`, `automations`, `approval_chains`, `reports`, `single_sign_on`, `api` and `branding`.
    #[schema(value_type = Vec<String>)]
    features: Vec<Feature>,
    /// By `members`, `accounts`, `scheduled_posts`, `storage` (bytes), `automations` and `ai_requests`. A missing one is unlimited.
    #[schema(value_type = BTreeMap<String, u64>)]
    limits: BTreeMap<Limit, u64>,
}

/// Amounts are in the currency's smallest unit.
#[derive(Debug, Serialize, ToSchema)]
pub struct PlanPrice {
    currency: String,
    monthly: Option<u64>,
    yearly: Option<u64>,
    per_seat: bool,
    /// Owners can pay for it through Stripe.
    online: bool,
}

impl From<Plan> for PlanResource {
    fn from(Plan { terms, description, price, trial_days }: Plan) -> Self {
        let price = price.map(|domain::plan::Price { currency, monthly, yearly, per_seat, online }| PlanPrice {
            currency,
            monthly,
            yearly,
            per_seat,
            online,
        });
        let features = terms.features.into_iter().collect();
        Self { id: terms.id, name: terms.name, description, price, trial_days, features, limits: terms.limits }
    }
}

/// Always one page.
#[derive(Debug, Serialize, ToSchema)]
pub struct PlanList {
    data: Vec<PlanResource>,
    next_cursor: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct OrganizationPlan {
    /// `null`: no plan applies, so everything is included.
    plan: Option<PlanResource>,
    /// `active`, `trial`, `past_due` or `cancelled`.
    #[schema(value_type = String)]
    status: Status,
    /// When the organisation falls back to the default plan.
    #[schema(value_type = Option<String>, format = DateTime)]
    ends_at: Option<Timestamp>,
    /// `month` or `year`, while there is a subscription at Stripe.
    #[schema(value_type = Option<String>)]
    interval: Option<Interval>,
    #[schema(value_type = Option<String>, format = DateTime)]
    renews_at: Option<Timestamp>,
    trial_available: bool,
    has_portal: bool,
    /// Where to pay for the chosen plan. Until then the organisation keeps `plan`.
    #[serde(skip_serializing_if = "Option::is_none")]
    checkout_url: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlanChoice {
    #[serde(alias = "plan")]
    plan_id: String,
    /// `month` or `year`. The default is `month` if the plan is sold that way.
    #[schema(value_type = Option<String>)]
    interval: Option<Interval>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct UsageMeter {
    #[schema(value_type = String)]
    limit: Limit,
    /// For a monthly limit, in the current calendar month (UTC).
    used: u64,
    /// `null` is unlimited.
    allowed: Option<u64>,
    /// `fine`, `warning` (from 80%), `reached` or `exceeded`.
    #[schema(value_type = String)]
    level: Level,
}

/// Always one page.
#[derive(Debug, Serialize, ToSchema)]
pub struct UsageList {
    data: Vec<UsageMeter>,
    next_cursor: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct BillingPortal {
    url: String,
}

async fn role(app: &App, org: OrganisationId, signed: &Signed) -> Result<Role, Error> {
    Ok(app.ledger.member(org, signed.person).await.map_err(|fault| refused(&fault))?.role)
}

/// Only an owner who has just proved their second factor.
async fn owner(app: &App, org: OrganisationId, signed: &Signed) -> Result<(), Error> {
    if role(app, org, signed).await? != Role::Owner {
        return Err(witness::denied(app, org, signed.person, "set_plan").await);
    }
    factor::fresh(app, signed).await
}

async fn current(app: &App, org: OrganisationId, checkout_url: Option<String>) -> Result<OrganizationPlan, Error> {
    let (account, catalogue) = subscription::read(app, org).await?;
    if !account.is_published() {
        subscription::publish(app, org).await?;
    }
    let Billing { plan, status, ends_at, interval, renews_at, trial_available, has_portal } =
        account.billing(app, &catalogue);
    let plan = plan.map(PlanResource::from);
    Ok(OrganizationPlan { plan, status, ends_at, interval, renews_at, trial_available, has_portal, checkout_url })
}

async fn catalogue(app: &App) -> Result<Catalogue, Error> {
    Catalogue::load(&mut app.database.read().await?).await
}

/// Lists the plans that owners can choose, cheapest first. Empty on a server without plans.
#[utoipa::path(get, path = "/plans", tag = "plans", responses((status = 200, body = PlanList)))]
pub(crate) async fn list_plans(State(app): State<App>, _: Signed) -> Result<axum::Json<PlanList>, Error> {
    let catalogue = catalogue(&app).await?;
    let data = catalogue.listed().map(|entry| entry.plan(app.stripe.is_some()).into()).collect();
    Ok(axum::Json(PlanList { data, next_cursor: None }))
}

/// Returns the organisation's plan, to any member.
#[utoipa::path(get, path = "/organizations/{id}/plan", tag = "plans", params(("id" = Uuid, Path)), responses(
    (status = 200, body = OrganizationPlan),
))]
pub(crate) async fn get_plan(
    State(app): State<App>,
    signed: Signed,
    Path(org): Path<OrganisationId>,
) -> Result<axum::Json<OrganizationPlan>, Error> {
    role(&app, org, &signed).await?;
    current(&app, org, None).await.map(axum::Json)
}

/// Changes the organisation's plan, or returns where to pay for it. Needs an owner, and their second factor if they have one.
#[utoipa::path(put, path = "/organizations/{id}/plan", tag = "plans", params(("id" = Uuid, Path)),
    request_body = PlanChoice, responses(
    (status = 200, body = OrganizationPlan),
    (status = 403, body = Problem),
    (status = 409, description = "The payment failed, or only the operator can assign this plan", body = Problem),
))]
pub(crate) async fn change_plan(
    State(app): State<App>,
    signed: Signed,
    Path(org): Path<OrganisationId>,
    Json(choice): Json<PlanChoice>,
) -> Result<axum::Json<OrganizationPlan>, Error> {
    owner(&app, org, &signed).await?;
    let catalogue = catalogue(&app).await?;
    let entry = catalogue.get(&choice.plan_id).filter(|entry| !entry.hidden);
    let entry = entry.ok_or_else(|| Error::field("plan_id", "This server doesn't offer a plan with this id."))?;
    let wanted = choice.interval.unwrap_or_default();
    let interval = entry.plan(false).price.map_or(wanted, |price| price.interval(wanted));
    if choice.interval.is_some_and(|chosen| chosen != interval) {
        return Err(Error::field("interval", "This plan isn't sold for that interval."));
    }
    let checkout_url = Box::pin(billing::choose(&app, org, signed.person, entry, interval)).await?;
    current(&app, org, checkout_url).await.map(axum::Json)
}

/// Lists what the organisation has used of each limit, to any member.
#[utoipa::path(get, path = "/organizations/{id}/usage", tag = "plans", params(("id" = Uuid, Path)), responses(
    (status = 200, body = UsageList),
))]
pub(crate) async fn get_usage(
    State(app): State<App>,
    signed: Signed,
    Path(org): Path<OrganisationId>,
) -> Result<axum::Json<UsageList>, Error> {
    role(&app, org, &signed).await?;
    let (now, storage) = (app.clock.now(), Some(media::used(&app, org).await?));
    let meters = match super::of(&app, org).await? {
        Some(known) => known.usage.meters(Some(known.grant.at(now)), storage, now),
        None => app.ledger.count(org, now).await.map_err(|fault| refused(&fault))?.meters(None, storage, now),
    };
    let shown = |meter: Meter| UsageMeter {
        level: meter.level(),
        limit: meter.limit,
        used: meter.used,
        allowed: meter.allowed,
    };
    Ok(axum::Json(UsageList { data: meters.into_iter().map(shown).collect(), next_cursor: None }))
}

/// Returns a short-lived link to Stripe's customer portal. Needs an owner, and their second factor if they have one.
#[utoipa::path(post, path = "/organizations/{id}/billing-portal", tag = "plans", params(("id" = Uuid, Path)), responses(
    (status = 200, body = BillingPortal),
    (status = 403, body = Problem),
    (status = 409, description = "The organisation isn't a customer at Stripe", body = Problem),
))]
pub(crate) async fn open_billing_portal(
    State(app): State<App>,
    signed: Signed,
    Path(org): Path<OrganisationId>,
) -> Result<axum::Json<BillingPortal>, Error> {
    owner(&app, org, &signed).await?;
    Ok(axum::Json(BillingPortal { url: billing::portal(&app, org).await? }))
}

#[derive(Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(default)]
pub struct Returned {
    /// Only chooses the page's text.
    paid: Option<bool>,
}

/// The page that Checkout and the customer portal lead back to.
#[utoipa::path(get, path = "/billing/return", tag = "plans", params(Returned), responses(
    (status = 200, content_type = "text/html"),
))]
pub(crate) async fn billing_return(Query(returned): Query<Returned>) -> Response {
    let t = crate::texts::current().pages;
    let (title, text) = match returned.paid {
        Some(true) => (t.paid_title(), t.paid()),
        _ => (t.billing_title(), t.billing()),
    };
    pages::page(title, &html! {}, &html! { p { (text) } p { (t.close()) } }, None).into_response()
}
