//! What can be credited to a post: the enquiries that replied to it or named it, and the clicks on its link.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use contract::analytics::PostResult;
use contract::customers::{Customers, RankedPost, Source};
use domain::id::PostId;
use domain::metrics::MeasuredPost;
use domain::network::Network;
use jiff::Timestamp;
use jiff::civil::Date;

use super::series::{Calendar, Series};
use super::{Lead, Records};
use crate::effects::evident_originals;
use crate::ranking::Whole;

/// A post on one account, with only what the totals need.
#[derive(Debug, Clone, Copy)]
pub struct BarePost {
    pub network: Network,
    /// Set if Sendoff published it.
    pub post: Option<PostId>,
    pub published_at: Timestamp,
    pub has_link: bool,
    pub clicks: Option<u64>,
}

impl From<&PostResult> for BarePost {
    fn from(copy: &PostResult) -> Self {
        let MeasuredPost { post, published_at, has_link, .. } = copy.measured;
        Self { network: copy.network, post, published_at, has_link, clicks: copy.measured.figures.clicks }
    }
}

impl BarePost {
    /// Google's clicks are counted for the profile already, and YouTube's terms forbid adding its figures to others.
    fn has_counted_link(&self) -> bool {
        self.has_link && !matches!(self.network, Network::GoogleBusiness | Network::YouTube)
    }

    fn link_clicks(&self) -> Option<u64> {
        self.clicks.filter(|_| self.has_counted_link())
    }
}

/// Whether the posts' clicks are known. Those of posts without any link are known to be 0.
fn are_known(posts: &[BarePost]) -> bool {
    posts.iter().any(|copy| copy.link_clicks().is_some()) || !posts.iter().any(BarePost::has_counted_link)
}

/// `None` if no network reported clicks.
pub(super) fn clicks(records: &Records, calendar: &Calendar) -> Option<Series> {
    let posts = Vec::from_iter(records.posts.iter().map(BarePost::from));
    let mut counts: BTreeMap<Date, u64> = BTreeMap::new();
    for copy in posts.iter().chain(&records.previous_posts) {
        if let Some(clicks) = copy.link_clicks() {
            let count = counts.entry(records.zone.to_datetime(copy.published_at).date()).or_default();
            *count = count.saturating_add(clicks);
        }
    }
    let has_history = !records.previous_posts.is_empty() && are_known(&records.previous_posts);
    (!counts.is_empty() && are_known(&posts)).then(|| calendar.of_events(Source::Posts, &counts, has_history))
}

pub(super) fn ranked(records: &Records) -> Vec<RankedPost> {
    let mut copies: Vec<&PostResult> = records.posts.iter().collect();
    copies.sort_by_key(|copy| (copy.measured.published_at, copy.measured.id));
    let measured: Vec<&MeasuredPost> = copies.iter().map(|copy| &copy.measured).collect();
    let mut posts: BTreeMap<usize, Vec<PostResult>> = BTreeMap::new();
    for (original, copy) in evident_originals(&measured).into_iter().zip(copies) {
        posts.entry(original).or_default().push(copy.clone());
    }
    let days = records.period.from..=records.period.to;
    let is_traced = |lead: &&Lead| days.contains(&lead.day) && lead.post.is_some();
    let leads: Vec<&Lead> = records.leads.iter().filter(is_traced).collect();
    let mut ranked: Vec<RankedPost> = posts.into_values().filter_map(|copies| credited(copies, &leads)).collect();
    // some networks count no views
    let is_seen = |one: &RankedPost| one.views.or(one.post.engagements) > Some(0);
    ranked.retain(|one| one.enquiries + one.bookings > 0 || one.clicks > Some(0) || is_seen(one));
    ranked.sort_by_key(|one| {
        // a booking is worth an enquiry, but may be the same conversation
        let leads = (one.enquiries.max(one.bookings), one.bookings);
        Reverse((leads, one.clicks.unwrap_or(0), one.views, one.post.engagements, one.post.measured.published_at))
    });
    ranked.truncate(Customers::POSTS_MAX);
    ranked
}

fn credited(mut copies: Vec<PostResult>, leads: &[&Lead]) -> Option<RankedPost> {
    let own: Vec<&&Lead> = leads.iter().filter(|lead| copies.iter().any(|copy| lead.is_about(copy))).collect();
    if copies.iter().any(|copy| copy.network != Network::YouTube && !copy.measured.figures.is_empty()) {
        copies.retain(|copy| copy.network != Network::YouTube);
    }
    let post = Whole::of(&copies)?.post;
    Some(RankedPost {
        enquiries: own.iter().filter(|lead| !lead.is_booking).count() as u64,
        bookings: own.iter().filter(|lead| lead.is_booking).count() as u64,
        clicks: copies.iter().filter_map(|copy| BarePost::from(copy).link_clicks()).reduce(u64::saturating_add),
        views: post.measured.figures.views,
        picture: None,
        post,
    })
}
