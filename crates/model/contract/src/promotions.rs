//! Offers, events, closures, campaigns and ticked holidays with the posts that they get, and the gift days to plan for.
//!
//! A planned draft's `topic` has its `part`, and its `item`, `campaign` or `holiday`.

use std::collections::BTreeSet;

use domain::days::Days;
pub use domain::document::news::Kind;
use domain::id::{PersonaId, PostId};
pub use domain::promotion::{Part, Subject};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

/// A persona's promotions and closures that aren't over, and have a day or a part in a period. The soonest is first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ListPromotions {
    /// May be left out if there is only one.
    pub persona: Option<PersonaId>,
    /// By default, today.
    pub from: Option<Date>,
    /// The period's last day. By default and at most, a year after its first.
    pub until: Option<Date>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PromotionView {
    pub subject: Subject,
    /// An offer, an event or a closure. A campaign is an offer, and a holiday an event.
    pub kind: Kind,
    /// The owner's words, or the campaign's or the holiday's name.
    pub title: String,
    /// Only the days that somebody named, so one end may be open.
    pub days: Days,
    /// The days of the period on which it closes the business.
    pub closed: BTreeSet<Date>,
    /// By day, including those outside the period.
    pub parts: Vec<PartView>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartView {
    pub part: Part,
    /// Its post's day, or else the one that it is due on.
    pub day: Date,
    /// `None` while it is still to come: it is written with its week.
    pub post: Option<PostId>,
}

/// The country's gift days within six weeks that aren't dismissed, and that no note names. The soonest is first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ListGiftDays {
    /// By default the call's persona, or else all.
    pub persona: Option<PersonaId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GiftDay {
    pub persona: PersonaId,
    /// Its `id` in `get_dates`.
    pub holiday: String,
    /// In the user's language.
    pub name: String,
    pub day: Date,
}

/// Stops suggesting a gift day until next year.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct DismissGiftDay {
    /// May be left out if there is only one.
    pub persona: Option<PersonaId>,
    /// Its `id` in `get_dates`.
    pub holiday: String,
}
