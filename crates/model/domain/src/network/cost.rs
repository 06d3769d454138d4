//! What a network charges for a post. These are estimates from list prices; the network's own bill is what counts.

use std::iter::Sum;

use serde::{Deserialize, Serialize};

use crate::account::Account;
use crate::post::{Content, Draft, Outgoing};
use crate::publishing_service::Service;
use crate::text::x::urls;

/// List prices in mills (thousandths of a US dollar).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Prices {
    /// The date of the price list, `YYYY-MM-DD`.
    pub as_of: &'static str,
    pub source: &'static str,
    pub post: u32,
    /// Charged instead of `post`.
    pub post_with_link: u32,
    /// For each image or video that has alt text.
    pub alt_text: u32,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cost {
    /// Each part of a thread and the first comment count as one post.
    pub posts: u64,
    /// How many of those contain a link.
    pub with_link: u64,
    pub alt_texts: u64,
    /// Thousandths of a US dollar.
    pub mills: u64,
}

impl Sum for Cost {
    fn sum<I: Iterator<Item = Self>>(costs: I) -> Self {
        costs.fold(Self::default(), |sum, cost| Self {
            posts: sum.posts + cost.posts,
            with_link: sum.with_link + cost.with_link,
            alt_texts: sum.alt_texts + cost.alt_texts,
            mills: sum.mills + cost.mills,
        })
    }
}

impl Prices {
    /// `None` if posting to this account is free. Manual posting always is.
    pub fn of(account: &Account) -> Option<Self> {
        account.network.descriptor()?.prices.filter(|_| !account.is_by_hand() && Service::of(account).is_none())
    }

    /// The cost of each request. A repost costs as much as a plain post, whatever it shares.
    pub fn parts(&self, content: &Content) -> impl Iterator<Item = Cost> {
        let plain = content.reposts().map(|_| Cost { posts: 1, mills: self.post.into(), ..Cost::default() });
        content.outgoing().map(move |part| plain.unwrap_or_else(|| self.part(part)))
    }

    pub fn part(&self, part: Outgoing<'_>) -> Cost {
        let has_link = !urls(part.text).is_empty();
        let alt_texts = part.images.iter().filter(|image| !image.alt.trim().is_empty()).count() as u64;
        let post = if has_link { self.post_with_link } else { self.post };
        let mills = u64::from(post) + alt_texts * u64::from(self.alt_text);
        Cost { posts: 1, with_link: has_link.into(), alt_texts, mills }
    }
}

/// What sending `draft` to `account` costs. `None` if it is free, or the account isn't a target.
pub fn of_draft(draft: &Draft, account: &Account) -> Option<Cost> {
    let prices = Prices::of(account)?;
    Some(prices.parts(draft.content_for(account.id)?).sum())
}

/// Dollars with two decimals, or three where needed: `0.20`, `0.015`.
pub fn dollars(mills: u64) -> String {
    let (whole, rest) = (mills / 1_000, mills % 1_000);
    if rest % 10 == 0 { format!("{whole}.{:02}", rest / 10) } else { format!("{whole}.{rest:03}") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::id::MediaId;
    use crate::network::Network;
    use crate::post::{Content, Image};

    #[test]
    fn links_and_alt_texts_cost_extra_on_x() {
        let prices = Network::X.descriptor().unwrap().prices.unwrap();
        let mut content = Content { first_comment: "Order at bakery.com".to_owned(), ..Content::text("Rye is back.") };
        content.parts[0].images = ["A loaf", " "].map(|alt| Image { media: MediaId::of(b""), alt: alt.into() }).into();
        let cost: Cost = content.outgoing().map(|part| prices.part(part)).sum();
        assert_eq!(cost, Cost { posts: 2, with_link: 1, alt_texts: 1, mills: 15 + 5 + 200 });
        assert_eq!([0, 15, 220, 12_005].map(dollars), ["0.00", "0.015", "0.22", "12.005"]);
    }
}
