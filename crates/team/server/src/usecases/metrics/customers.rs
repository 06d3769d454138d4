//! Loads what [`analytics::customers`] counts, from what members' computers have shared.

use analytics::customers::{BarePost, Lead, Listing, Records, count};
use contract::analytics::{Period, PostResult};
use contract::customers::Customers;
use domain::account::Account;
use domain::document::enquiry::Enquiry;
use domain::id::{AccountId, ConversationId, DocumentId};
use domain::inbox::{Mark, MarkValue};
use domain::metrics::CollectionState;
use domain::network::Network;
use domain::{Key, Record};
use jiff::tz::TimeZone;
use locale::Language;
use uuid::Uuid;
use wire::inbox::Body;
use wire::metrics::Item;

use super::selection::Selection;
use crate::access::{Caller, Membership, inbox};
use crate::base::at_rest::columns::{INBOX_BODY, METRIC_BODY};
use crate::base::{App, Error, Result};

/// A period, the one before it, and the selected posts of both.
pub(crate) struct Published {
    pub period: Period,
    pub previous_period: Period,
    pub posts: Vec<PostResult>,
    pub previous_posts: Vec<PostResult>,
    /// No post was left out to keep within the limits.
    pub is_complete: bool,
}

impl Published {
    /// `previous` is `None` outside the calendar.
    pub(crate) async fn of(
        app: &App,
        selection: &Selection,
        period: Period,
        previous: Option<Period>,
        zone: &TimeZone,
    ) -> Result<Self> {
        let (posts, has_all) = selection.published(app, super::selection::range(period, zone)?).await?;
        let previous_period = previous.ok_or_else(|| Error::field("from", "This date is out of range."))?;
        let earlier = super::selection::range(previous_period, zone)?;
        let (previous_posts, has_all_earlier) = selection.published(app, earlier).await?;
        Ok(Self { period, previous_period, posts, previous_posts, is_complete: has_all && has_all_earlier })
    }
}

/// In English, and without reviews.
pub(crate) async fn customers(
    app: &App,
    caller: &Caller,
    membership: &Membership,
    selection: &Selection,
    published: Published,
    zone: TimeZone,
) -> Result<Customers> {
    let Published { period, previous_period, posts, previous_posts, .. } = published;
    let mut listings = Vec::new();
    for account in selection.accounts() {
        if account.network == Network::GoogleBusiness {
            listings
                .push(listing(app, selection, account, Period { from: previous_period.from, to: period.to }).await?);
        }
    }
    let mut leads = marked(app, caller, selection, &zone).await?;
    let filter = selection.filter.clone();
    for record in membership.all(app, Key::Document(DocumentId::new(Uuid::nil()))).await? {
        if let Record::Document(document) = record {
            leads.extend(document.read::<Enquiry>().and_then(|enquiry| Lead::entered(&enquiry.text, &filter)));
        }
    }
    let today = zone.to_datetime(app.clock.now()).date();
    let previous_posts = previous_posts.iter().map(BarePost::from).collect();
    let records = Records { period, previous_period, today, zone, filter, listings, leads, posts, previous_posts };
    let counted = tokio::task::spawn_blocking(move || count(records, Language::English));
    counted.await.map_err(|error| Error::internal("customers", &error))
}

async fn listing(app: &App, selection: &Selection, account: &Account, period: Period) -> Result<Listing> {
    let sql = "SELECT seq, body FROM metric_item WHERE organisation_id = $1 AND account_id = $2 \
               AND (kind = $3 OR (kind = $4 AND key >= $5 AND key <= $6))";
    let org = selection.org;
    let keyring = app.store.keyring(org).await?;
    let [from, to] = [period.from, period.to].map(|day| day.to_string());
    let mut tx = app.database.read_in(org).await?;
    let rows: Vec<(i64, String)> =
        tx.fetch_all(sql, &[&org, &account.id, &Item::STATE, &Item::DAY, &from, &to]).await?;
    let mut days = Vec::new();
    let mut collection = CollectionState::default();
    for body in rows.iter().filter_map(|(seq, body)| METRIC_BODY.decrypt_or_skip(&keyring, seq, body)) {
        match serde_json::from_str(&body) {
            Ok(Item::Day { day, .. }) => days.push(day),
            Ok(Item::State { state, .. }) => collection = state,
            _ => {}
        }
    }
    Ok(Listing::new(account, days, &collection, Language::English))
}

/// Only those in conversations that the member may read.
async fn marked(app: &App, caller: &Caller, selection: &Selection, zone: &TimeZone) -> Result<Vec<Lead>> {
    let sql =
        "SELECT seq, account_id, subject_id, body FROM inbox_item WHERE organisation_id = $1 AND key LIKE 'lead/%'";
    let org = selection.org;
    let rights = inbox::rights(app, org, caller.person()).await?;
    let keyring = app.store.keyring(org).await?;
    let rows: Vec<(i64, Uuid, Uuid, String)> = app.database.read_in(org).await?.fetch_all(sql, &[&org]).await?;
    let accounts: Vec<AccountId> = selection.accounts().iter().map(|account| account.id).collect();
    let leads = rows.iter().filter_map(|(seq, account, conversation, body)| {
        let account = AccountId::new(*account);
        if !accounts.contains(&account) || !rights.sees(account, Some(ConversationId::new(*conversation))) {
            return None;
        }
        let item: wire::inbox::Item = serde_json::from_str(&INBOX_BODY.decrypt_or_skip(&keyring, seq, body)?).ok()?;
        let Body::Mark(Mark { value: MarkValue::Lead { kind, at, post, .. }, .. }) = item.body else { return None };
        Some(Lead::marked(kind, zone.to_datetime(at?).date(), post))
    });
    Ok(leads.collect())
}
