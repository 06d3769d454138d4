//! Counts what customers did. The engine and the team server each load the [`Records`], and this does the rest.
//!
//! A *lead* is an enquiry or a booking. A *listing* is a Google Business Profile.

mod posts;
mod series;
#[cfg(test)]
mod tests;
mod words;

use std::collections::{BTreeMap, BTreeSet};

use contract::analytics::{Filter, Period, PostResult};
use contract::customers::{CollectionError, Customers, Figure, Missing, Sentence, Source};
use domain::account::{Account, Health};
use domain::document::enquiry::Enquiry;
use domain::id::PostId;
use domain::inbox;
use domain::metrics::{AccountDay, Actions, CollectionState, Trouble};
use domain::publishing_service::Service;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use locale::Language;

pub use self::posts::BarePost;
use self::series::{Calendar, Series};
pub use self::words::{CustomersTexts, texts};

/// What the user may see of the selected accounts.
#[derive(Debug)]
pub struct Records {
    pub period: Period,
    pub previous_period: Period,
    pub today: Date,
    pub zone: TimeZone,
    pub filter: Filter,
    pub listings: Vec<Listing>,
    /// Those of both periods, and earlier ones. The first one shows since when they are counted.
    pub leads: Vec<Lead>,
    /// Every copy that was published in the period, with or without figures.
    pub posts: Vec<PostResult>,
    pub previous_posts: Vec<BarePost>,
}

#[derive(Debug)]
pub struct Listing {
    days: Vec<AccountDay>,
    error: Option<CollectionError>,
    /// It is connected in a way that brings figures, which a manual account isn't.
    is_collected: bool,
}

impl Listing {
    /// `days` are those of both periods. A pause for a rate limit is no error.
    pub fn new(account: &Account, days: Vec<AccountDay>, state: &CollectionState, language: Language) -> Self {
        let t = crate::definitions::texts(language).metrics;
        let network = account.network.name();
        let signed_out = matches!(account.health, Health::ReconnectNeeded { .. }).then_some(&Trouble::SignedOut);
        let mut troubles = signed_out.into_iter().chain(state.notes.iter().map(|note| &note.trouble));
        let text = troubles.find_map(|trouble| match trouble {
            Trouble::Failed { .. } => Some(t.failed(network)),
            Trouble::SignedOut => Some(t.signed_out().to_owned()),
            Trouble::NotInPlan => Some(t.not_in_plan(Service::of(account).map_or(network, |service| service.name()))),
            _ => None,
        });
        let error = text.map(|text| CollectionError { account: account.id, text });
        Self { days, error, is_collected: Service::of(account) == Some(Service::Zernio) }
    }
}

#[derive(Debug, Clone)]
pub struct Lead {
    day: Date,
    is_booking: bool,
    source: Source,
    /// The post that it replied to or named, if Sendoff published that.
    post: Option<PostId>,
}

impl Lead {
    pub fn marked(kind: inbox::Lead, day: Date, post: Option<PostId>) -> Self {
        Self { day, is_booking: kind == inbox::Lead::Booking, source: Source::Inbox, post }
    }

    /// `None` if the filter leaves it out. It came through no account, so a filter by account or network does.
    pub fn entered(enquiry: &Enquiry, filter: &Filter) -> Option<Self> {
        let is_wanted = filter.accounts.is_empty()
            && filter.networks.is_empty()
            && filter.persona.is_none_or(|persona| enquiry.persona == Some(persona));
        let Enquiry { day, is_booking, post, .. } = *enquiry;
        is_wanted.then_some(Self { day, is_booking, source: Source::InPerson, post })
    }

    fn is_about(&self, copy: &PostResult) -> bool {
        self.post.is_some() && self.post == copy.measured.post
    }
}

/// Whether it selects posts, which leaves out whatever belongs to an account.
pub fn is_of_posts(filter: &Filter) -> bool {
    filter.audience.is_some() || filter.label.is_some() || filter.format.is_some()
}

/// Everything but the reviews.
pub fn count(mut records: Records, language: Language) -> Customers {
    records.listings.retain(|listing| listing.is_collected || !listing.days.is_empty());
    let mut without_google = if records.listings.is_empty() { Missing::NoGoogleAccount } else { Missing::NotCounted };
    if is_of_posts(&records.filter) {
        without_google = Missing::NotByPost;
        records.listings.clear();
        let earlier = records.previous_posts.iter().filter_map(|copy| copy.post);
        let selected = BTreeSet::from_iter(records.posts.iter().filter_map(|copy| copy.measured.post).chain(earlier));
        records.leads.retain(|lead| lead.post.is_some_and(|post| selected.contains(&post)));
    }
    let calendar = Calendar::of(&records);
    let error = records.listings.iter().find_map(|listing| listing.error.clone());
    let google = |pick: fn(&Actions) -> Option<u64>| -> Vec<Series> {
        records.listings.iter().map(|listing| calendar.of_listing(listing, pick)).collect()
    };
    let with_google = |series: &[Series]| Figure { error: error.clone(), ..calendar.figure(series, without_google) };

    let mut bookings = leads(&records, &calendar, |lead| lead.is_booking);
    // most businesses take no bookings through Google, which then reports zeros
    bookings.extend(google(|actions| actions.bookings).into_iter().filter(Series::has_any));
    let mut clicks = google(|actions| actions.website_clicks);
    clicks.extend(posts::clicks(&records, &calendar));

    let t = texts(language).customers;
    let mut customers = Customers {
        period: records.period,
        previous_period: records.previous_period,
        today: records.today,
        summary: Sentence::default(),
        enquiries: calendar.figure(&leads(&records, &calendar, |lead| !lead.is_booking), Missing::NothingMarked),
        bookings: calendar.figure(&bookings, Missing::NothingMarked),
        calls: with_google(&google(|actions| actions.calls)),
        direction_requests: with_google(&google(|actions| actions.direction_requests)),
        website_clicks: with_google(&clicks),
        late_note: None,
        posts: posts::ranked(&records),
        reviews: None,
        definitions: t.definitions(),
    };
    customers.summary = t.sentence(&customers);
    customers.late_note = t.late_note(&customers);
    customers
}

/// Before the first lead of a kind nobody was counting it, so a period that ended by then has no figure instead of a zero.
fn leads(records: &Records, calendar: &Calendar, is_wanted: fn(&Lead) -> bool) -> Vec<Series> {
    let has_history = records.leads.iter().any(|lead| is_wanted(lead) && lead.day <= records.previous_period.to);
    let of_source = |source: Source| {
        let mut counts: BTreeMap<Date, u64> = BTreeMap::new();
        let leads = records.leads.iter().filter(|lead| lead.source == source && lead.day <= records.period.to);
        for lead in leads.filter(|lead| is_wanted(lead)) {
            *counts.entry(lead.day).or_default() += 1;
        }
        (!counts.is_empty()).then(|| calendar.of_events(source, &counts, has_history))
    };
    [Source::Inbox, Source::InPerson].into_iter().filter_map(of_source).collect()
}
