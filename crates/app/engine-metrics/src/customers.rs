//! `get_customers`, and the enquiries that didn't come through the inbox. The rules are in [`analytics::customers`].

use std::cmp::Reverse;

use analytics::customers::{BarePost, Lead, Listing, Records, count, is_of_posts};
use analytics::periods::previous_for_customers;
use contract::analytics::{Filter, Period};
use contract::customers::{AddEnquiry, Customers, DeleteEnquiry, Enquiries, GetCustomers, ListEnquiries};
use contract::program::Saved;
use contract::{ApiError, Code};
use domain::account::Account;
use domain::document::enquiry::Enquiry;
use domain::id::{AccountId, PersonaId};
use domain::network::Network;
use domain::{Key, Record, Reject};
use engine_core::bulk::text;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_inbox::leads::marked_leads;

use crate::collect::collection_state;
use crate::query::{bad_period, bounds, metric_accounts, metric_period};
use crate::reviews::reviews;
use crate::tables::action_days;
use crate::unmeasured::{published_posts, published_results};

/// The entered enquiries. The index has all that this reads.
macro_rules! entered {
    () => {
        " FROM (SELECT data ->> '$.body.persona' AS persona, data ->> '$.body.day' AS day, \
             data ->> '$.body.is_booking' AS is_booking, data ->> '$.body.post' AS post \
           FROM document INDEXED BY enquiry_by_day WHERE type = 'enquiry' AND deleted = 0)"
    };
}

/// Those from day 1 to day 2, and the first earlier one of each persona and kind. With value 3, also of each post.
const ENTERED: &str = concat!(
    "SELECT persona, day, is_booking, post",
    entered!(),
    " WHERE day BETWEEN ?1 AND ?2 UNION ALL SELECT persona, min(day), is_booking, post",
    entered!(),
    " WHERE day < ?1 GROUP BY persona, is_booking, iif(?3, post, NULL)"
);

#[handler]
async fn get_customers(call: &Call, mut request: GetCustomers) -> Result<Customers, ApiError> {
    call.narrow(&mut request.filter);
    let mut counted = customers(&call.engine, &request).await?;
    let ids = Vec::from_iter(counted.posts.iter().filter_map(|ranked| ranked.post.measured.post));
    let stored = call.engine.store.posts(&ids).await.map_err(storage)?;
    for ranked in &mut counted.posts {
        let measured = &ranked.post.measured;
        let post = measured.post.and_then(|post| stored.get(&post));
        let content = post.map(|post| post.draft.content_for(measured.account).unwrap_or(&post.draft.base));
        ranked.picture = content.and_then(|content| Some(content.parts.first()?.images.first()?.media));
    }
    Ok(counted)
}

/// In the user's language. [`analytics::customers::texts`] has the sentences in others.
pub async fn customers(engine: &Engine, request: &GetCustomers) -> Result<Customers, ApiError> {
    visible_customers(engine, request, &request.filter, &[]).await
}

/// For a reader who may not see the `hidden` personas. `filter` is the request's, narrowed to the accounts that they may see.
#[boxed::boxed]
pub async fn visible_customers(
    engine: &Engine,
    request: &GetCustomers,
    filter: &Filter,
    hidden: &[PersonaId],
) -> Result<Customers, ApiError> {
    let (period, since, until) = metric_period(engine, request.from, request.to, request.days)?;
    let zone = engine.time_zone();
    let today = zone.to_datetime(engine.now()).date();
    let previous_period = previous_for_customers(period, request.compare, today).ok_or_else(bad_period)?;
    let earlier = bounds(previous_period, &zone)?;
    let accounts = metric_accounts(engine, filter).await?;
    let both = Period { from: previous_period.from, to: period.to };
    let (listings, leads, posts, previous_posts, reviews) = futures::try_join!(
        Box::pin(listings(engine, &accounts, both)),
        Box::pin(leads(engine, &accounts, &request.filter, hidden, both, is_of_posts(filter))),
        Box::pin(published_results(engine, filter, (since, until), u32::MAX)),
        Box::pin(published_posts::<BarePost>(engine, filter, earlier, u32::MAX)),
        Box::pin(reviews(engine, &accounts, (since, until), earlier)),
    )?;
    let records = Records {
        period,
        previous_period,
        today,
        zone,
        filter: filter.clone(),
        listings,
        leads,
        posts,
        previous_posts,
    };
    Ok(Customers { reviews: reviews.filter(|_| !is_of_posts(filter)), ..count(records, engine.texts().language) })
}

async fn listings(engine: &Engine, accounts: &[Account], days: Period) -> Result<Vec<Listing>, ApiError> {
    let mut listings = Vec::new();
    for account in accounts.iter().filter(|account| account.network == Network::GoogleBusiness) {
        let stored = action_days(engine, account.id, days.from, days.to).await?;
        listings.push(Listing::new(
            account,
            stored,
            &collection_state(engine, account).await?,
            engine.texts().language,
        ));
    }
    Ok(listings)
}

/// Those of the `days`, and as many earlier ones as show since when leads are counted.
async fn leads(
    engine: &Engine,
    accounts: &[Account],
    filter: &Filter,
    hidden: &[PersonaId],
    days: Period,
    by_post: bool,
) -> Result<Vec<Lead>, ApiError> {
    let ids: Vec<AccountId> = accounts.iter().map(|account| account.id).collect();
    let zone = engine.time_zone();
    let (since, until) = bounds(days, &zone)?;
    let marked = marked_leads(engine, &ids, since..until, by_post).await?;
    let marked = marked.into_iter().map(|lead| Lead::marked(lead.kind, zone.to_datetime(lead.at).date(), lead.post));
    let rows = engine.bulk_rows(ENTERED, vec![text(days.from), text(days.to), by_post.into()], |row| {
        Ok(Enquiry { persona: row.maybe()?, day: row.parsed()?, is_booking: row.total()? > 0, post: row.maybe()? })
    });
    let mut entered = rows.await?;
    // one without a persona may be a hidden one's
    entered.retain(|one| one.persona.map_or(hidden.is_empty(), |persona| !hidden.contains(&persona)));
    Ok(marked.chain(entered.iter().filter_map(|enquiry| Lead::entered(enquiry, filter))).collect())
}

#[handler]
async fn add_enquiry(call: &Call, command: AddEnquiry) -> Result<Saved, ApiError> {
    let engine = &call.engine;
    let today = engine.time_zone().to_datetime(engine.now()).date();
    let day = command.day.unwrap_or(today);
    if day > today {
        return Err(ApiError::new(Code::BadRequest, "Choose today or an earlier day."));
    }
    let mut persona = call.persona();
    if let Some(post) = command.post {
        let Record::Post(post) = engine.record(Key::Post(post)).await? else { return Err(Reject::NotFound.into()) };
        persona = post.draft.persona.or(persona);
    }
    if persona.is_none() {
        let mut personas = engine.store.personas().await.map_err(storage)?;
        personas.retain(|persona| !persona.deleted);
        if personas.len() > 1 {
            return Err(ApiError::new(Code::BadRequest, "Choose the business that it counts for."));
        }
        persona = personas.first().map(|only| only.id);
    }
    let enquiry = Enquiry { persona, day, is_booking: command.is_booking, post: command.post };
    let (_, undo) = engine.save_document(None, &enquiry, None).await?;
    Ok(Saved { undo })
}

#[handler]
async fn list_enquiries(call: &Call, _: ListEnquiries) -> Result<Enquiries, ApiError> {
    let mut enquiries = call.engine.documents::<Enquiry>().await?;
    enquiries.retain(|enquiry| call.persona().is_none_or(|persona| enquiry.text.persona == Some(persona)));
    enquiries.sort_by_key(|enquiry| Reverse((enquiry.text.day, enquiry.created_at)));
    Ok(enquiries)
}

#[handler]
async fn delete_enquiry(call: &Call, command: DeleteEnquiry) -> Result<Saved, ApiError> {
    call.engine.delete_document::<Enquiry>(command.enquiry).await
}
