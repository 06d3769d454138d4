//! Saved searches and competitors on Bluesky and Mastodon. A team shares the lists; each computer reads for itself.

use domain::id::{AccountId, DocumentId};
use domain::network::Network;
use domain::owners::Owners;
use jiff::Timestamp;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::analytics::{Filter, Period};

/// The saved searches with their last results. Contacts nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListSearches {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchView {
    pub id: DocumentId,
    #[serde(default, skip_serializing_if = "Owners::is_default")]
    pub owners: Owners,
    pub query: String,
    pub networks: Vec<Network>,
    /// When a network last answered.
    pub checked_at: Option<Timestamp>,
    /// A sentence for each network that couldn't be searched in full.
    pub problems: Vec<String>,
    /// Newest first, without the workspace's own posts.
    pub results: Vec<SearchResult>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchResult {
    pub network: Network,
    /// Without a leading `@`.
    pub handle: String,
    pub name: String,
    #[serde(flatten)]
    pub post: PublicPost,
    /// The run before didn't find it.
    pub new: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicPost {
    pub text: String,
    /// An http or https link, or empty.
    pub url: String,
    pub published_at: Timestamp,
    pub engagements: Option<u64>,
}

/// Saves a search. Saving the same one again changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveSearch {
    /// Words, a "quoted phrase" or a #hashtag.
    pub query: String,
    /// `bluesky` or `mastodon`. By default, both where the workspace has an account.
    #[serde(default)]
    pub networks: Vec<Network>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchSaved {
    pub search: DocumentId,
    pub undo: Option<u64>,
}

/// Deletes a saved search.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteSearch {
    pub search: DocumentId,
}

/// Searches the networks now. A network that fails is noted in `problems` and keeps its last results.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct RunSearches {
    /// By default, all of them.
    pub search: Option<DocumentId>,
}

/// Adds a public account to compare with. Adding the same one again changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AddCompetitor {
    /// `name.bsky.social`, `name@mastodon.social` or a link to the profile.
    pub handle: String,
    /// By default, the handle's form decides.
    #[serde(default)]
    pub network: Option<Network>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CompetitorAdded {
    pub competitor: DocumentId,
    pub undo: Option<u64>,
}

/// Removes a competitor from the comparison.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteCompetitor {
    pub competitor: DocumentId,
}

/// Reads competitors' figures now, and compares the last 30 days. One that fails is noted in its `problem`.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct CollectCompetitors {
    /// By default, all of them.
    pub competitor: Option<DocumentId>,
}

/// The workspace's Bluesky and Mastodon accounts beside its competitors. Contacts nothing.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct CompareCompetitors {
    /// The period, as in `get_insights`.
    pub from: Option<Date>,
    pub to: Option<Date>,
    pub days: Option<u32>,
    /// Only its `networks` apply to competitors.
    pub filter: Filter,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Comparison {
    pub period: Period,
    pub accounts: Vec<OwnAccount>,
    pub competitors: Vec<CompetitorView>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct OwnAccount {
    pub id: AccountId,
    pub network: Network,
    pub handle: String,
    pub figures: ComparedFigures,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct CompetitorView {
    pub id: DocumentId,
    #[serde(default, skip_serializing_if = "Owners::is_default")]
    pub owners: Owners,
    pub network: Network,
    pub handle: String,
    pub name: String,
    pub figures: ComparedFigures,
    /// Set if the period starts before this time: earlier posts weren't read.
    pub posts_since: Option<Timestamp>,
    /// The period's three posts with the most engagements.
    pub top_posts: Vec<PublicPost>,
    pub checked_at: Option<Timestamp>,
    pub problem: Option<String>,
}

/// A figure that isn't known is `null`, never 0.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
pub struct ComparedFigures {
    pub followers: Option<u64>,
    pub follower_change: Option<i64>,
    pub posts: Option<u64>,
    pub engagements: Option<u64>,
    pub engagements_per_post: Option<f64>,
    /// Engagements per post, for each 1,000 of `followers`.
    pub per_thousand_followers: Option<f64>,
}
