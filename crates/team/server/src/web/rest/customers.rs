//! Enquiries, bookings, calls, direction requests and website clicks.

use contract::analytics::{Compare, Filter};
use contract::customers::{Figure, RankedPost, Source};
use domain::id::{AccountId, OrganisationId, PostId};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::access::Caller;
use crate::base::{App, Result};
use crate::usecases::metrics::customers::{Published, customers};
use crate::usecases::metrics::selection::{self, Selection};
use crate::usecases::shapes::Time;
use crate::web::kit::{Path, Query};

#[derive(Debug, Default, Deserialize, utoipa::IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct CustomersFilter {
    /// The first day. Default: 29 days before `to`.
    #[param(value_type = Option<String>, format = Date)]
    from: Option<Date>,
    /// The last day. Default: today.
    #[param(value_type = Option<String>, format = Date)]
    to: Option<Date>,
    /// An IANA time zone. Default: UTC. Google's days are those of the business.
    zone: Option<String>,
    persona_id: Option<Uuid>,
    platform_identity_id: Option<Uuid>,
}

#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(crate) struct CustomerAnalytics {
    #[schema(value_type = String, format = Date)]
    from: Date,
    #[schema(value_type = String, format = Date)]
    to: Date,
    #[schema(value_type = String, format = Date)]
    previous_from: Date,
    #[schema(value_type = String, format = Date)]
    previous_to: Date,
    /// The result in an English sentence.
    summary: String,
    enquiries: CustomerFigure,
    bookings: CustomerFigure,
    calls: CustomerFigure,
    direction_requests: CustomerFigure,
    website_clicks: CustomerFigure,
    /// At most ten, by enquiries, then clicks, then views.
    best_posts: Vec<CreditedPost>,
    /// False if the period has too many posts to count them all.
    complete: bool,
}

#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(crate) struct CustomerFigure {
    /// `null` if it is unknown. That isn't the same as 0.
    value: Option<u64>,
    /// The same days of the previous period.
    previous: Option<u64>,
    sources: Vec<CustomerSource>,
    /// The last day that every source has counted.
    #[schema(value_type = Option<String>, format = Date)]
    counted_until: Option<Date>,
    /// Why collecting failed.
    error: Option<String>,
}

#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(crate) struct CustomerSource {
    /// `inbox`, `in_person`, `google` or `posts`.
    #[schema(value_type = String)]
    source: Source,
    value: u64,
}

/// A post's totals on all identities.
#[derive(Debug, Serialize, utoipa::ToSchema)]
pub(crate) struct CreditedPost {
    /// `null` for a post that was made elsewhere.
    content_id: Option<Uuid>,
    url: String,
    published_at: Time,
    enquiries: u64,
    bookings: u64,
    clicks: Option<u64>,
    views: Option<u64>,
}

impl From<Figure> for CustomerFigure {
    fn from(figure: Figure) -> Self {
        let sources = figure.sources.iter().map(|share| CustomerSource { source: share.source, value: share.value });
        Self {
            value: figure.value,
            previous: figure.previous,
            sources: sources.collect(),
            counted_until: figure.counted_until,
            error: figure.error.map(|error| error.text),
        }
    }
}

impl From<RankedPost> for CreditedPost {
    fn from(RankedPost { post, enquiries, bookings, clicks, views, .. }: RankedPost) -> Self {
        let post = post.measured;
        let content_id = post.post.map(PostId::uuid);
        Self { content_id, url: post.url, published_at: Time(post.published_at), enquiries, bookings, clicks, views }
    }
}

/// Get customer analytics
///
/// Enquiries, bookings, calls, direction requests and website clicks, against the period before. Only the conversations that
/// you may read are counted.
#[utoipa::path(get, path = "/organizations/{id}/customers", tag = "Organizations",
    params(("id" = Uuid, Path), CustomersFilter), responses((status = 200, body = CustomerAnalytics)))]
pub(crate) async fn get_customer_analytics(
    app: App,
    caller: Caller,
    Path(id): Path<OrganisationId>,
    Query(asked): Query<CustomersFilter>,
) -> Result<axum::Json<CustomerAnalytics>> {
    let membership = caller.member_of(&app, id).await?;
    let zone = selection::zone(asked.zone.as_deref().unwrap_or("UTC"))?;
    let today = zone.to_datetime(app.clock.now()).date();
    let period = selection::period(asked.from, asked.to, None, today);
    let previous = analytics::periods::previous_for_customers(period, Compare::PreviousPeriod, today);
    let filter = Filter {
        persona: membership.persona(&app, asked.persona_id).await?.map(|persona| persona.id),
        accounts: Vec::from_iter(asked.platform_identity_id.map(AccountId::new)),
        ..Filter::default()
    };
    let selection = Selection::of(&app, &caller, &membership, filter).await?;
    let published = Published::of(&app, &selection, period, previous, &zone).await?;
    let complete = published.is_complete;
    let counted = customers(&app, &caller, &membership, &selection, published, zone).await?;
    Ok(axum::Json(CustomerAnalytics {
        from: period.from,
        to: period.to,
        previous_from: counted.previous_period.from,
        previous_to: counted.previous_period.to,
        summary: counted.summary.text,
        enquiries: counted.enquiries.into(),
        bookings: counted.bookings.into(),
        calls: counted.calls.into(),
        direction_requests: counted.direction_requests.into(),
        website_clicks: counted.website_clicks.into(),
        best_posts: counted.posts.into_iter().map(CreditedPost::from).collect(),
        complete,
    }))
}
