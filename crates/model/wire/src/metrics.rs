//! Figures that members share through the server, outside the ledger (ADR 87).
//!
//! Items travel as JSON values, so that either end can skip one that a newer version wrote.

use domain::id::{AccountId, PersonaId};
use domain::metrics::{
    AccountDay, CollectionSettings, CollectionState, Demographics, MeasuredPost, PostReply, Sample, Source,
};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// Items in one push or one page of a pull.
pub const ITEMS_MAX: usize = 200;
/// Bytes of one item.
pub const ITEM_BYTES: usize = 1024 * 1024;
/// A push or a page ends with the item that passes this many bytes.
pub const PAGE_BYTES: usize = 512 * 1024;
/// Samples of one post.
pub const SAMPLES_MAX: usize = 400;

/// It replaces the item with the same account, kind and key.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[expect(clippy::large_enum_variant, reason = "days are the most common items, and a page is short-lived")]
pub enum Item {
    Post {
        post: Box<MeasuredPost>,
        samples: Vec<Sample>,
        replies: Option<CountedReplies>,
        /// Its import was undone. `post` then has no text and no figures, which is what 0.2.0 shows of it.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        removed: bool,
    },
    /// A day without figures deletes the stored one.
    Day {
        account: AccountId,
        day: AccountDay,
        source: Source,
        read_at: Timestamp,
    },
    Demographics {
        demographics: Demographics,
    },
    State {
        account: AccountId,
        state: CollectionState,
    },
    Settings {
        account: AccountId,
        settings: CollectionSettings,
    },
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CountedReplies {
    /// The post's reply count when the list was read.
    pub counted: u64,
    pub replies: Vec<PostReply>,
}

impl Item {
    pub const POST: &'static str = "post";
    pub const DAY: &'static str = "day";
    pub const DEMOGRAPHICS: &'static str = "demographics";
    pub const STATE: &'static str = "state";
    pub const SETTINGS: &'static str = "settings";

    pub fn account(&self) -> AccountId {
        match self {
            Self::Post { post, .. } => post.account,
            Self::Demographics { demographics } => demographics.account,
            Self::Day { account, .. } | Self::State { account, .. } | Self::Settings { account, .. } => *account,
        }
    }

    pub const fn kind(&self) -> &'static str {
        match self {
            Self::Post { .. } => Self::POST,
            Self::Day { .. } => Self::DAY,
            Self::Demographics { .. } => Self::DEMOGRAPHICS,
            Self::State { .. } => Self::STATE,
            Self::Settings { .. } => Self::SETTINGS,
        }
    }

    /// Empty for the kinds of which an account has one.
    pub fn key(&self) -> String {
        match self {
            Self::Post { post, .. } => post.id.to_string(),
            Self::Day { day, .. } => day.day.to_string(),
            Self::Demographics { .. } | Self::State { .. } | Self::Settings { .. } => String::new(),
        }
    }
}

#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct PushMetrics {
    /// At most 200.
    #[cfg_attr(feature = "schema", schema(max_items = 200))]
    pub items: Vec<Value>,
}

#[derive(Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct MetricsPushed {
    pub stored: u64,
    /// Items that are invalid, or that the member may not write.
    pub refused: u64,
    /// The ledger doesn't have these accounts yet. Send their items again later.
    #[cfg_attr(feature = "schema", schema(value_type = Vec<uuid::Uuid>))]
    pub unknown_accounts: Vec<AccountId>,
}

#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct PullMetrics {
    /// From the last page; absent at first.
    #[serde(default)]
    pub cursor: Option<String>,
}

#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct MetricsPage {
    pub items: Vec<Value>,
    pub cursor: String,
    pub more: bool,
    /// Accounts of personas that the member may not see. The client deletes its figures of them.
    #[cfg_attr(feature = "schema", schema(value_type = Vec<uuid::Uuid>))]
    pub hidden_accounts: Vec<AccountId>,
    /// The personas that the member may see; absent for all.
    #[cfg_attr(feature = "schema", schema(value_type = Option<Vec<uuid::Uuid>>))]
    pub personas: Option<Vec<PersonaId>>,
    /// The cursor was out of date, because the member's access changed or the server was restored. This page starts over.
    pub restarted: bool,
    /// The organisation's retention period has ended for posts and days before this time. The client deletes its figures of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schema(value_type = Option<String>))]
    pub kept_since: Option<Timestamp>,
}
