//! An Instagram profile as it will look once its planned posts are out.

use domain::id::{AccountId, MeasuredId, MediaId, PostId};
use domain::metrics::Format;
use domain::post::PostStatus;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// Stories, and reels that aren't shared to the feed, are left out.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct GetInstagramGrid {
    /// The first Instagram account by default.
    pub account: Option<AccountId>,
    /// How many published posts to show: 18 by default, at most 180.
    pub limit: Option<u32>,
}

impl GetInstagramGrid {
    pub const PAGE: u32 = 18;
    pub const LIMIT_MAX: u32 = 180;
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InstagramGrid {
    pub account: AccountId,
    /// The planned posts, then the published ones, each with the latest first.
    pub tiles: Vec<Tile>,
    /// There are older published posts.
    pub more: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tile {
    /// Absent if it was made outside Sendoff, or is in the trash but still on Instagram.
    pub post: Option<PostId>,
    /// For `get_post_metrics`.
    pub measured: Option<MeasuredId>,
    pub title: String,
    pub at: Timestamp,
    pub status: PostStatus,
    pub format: Format,
    pub image: Option<TileImage>,
    /// It is signed off and its time is ahead, so `reorder_instagram_grid` can move it.
    pub movable: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "source", rename_all = "snake_case", deny_unknown_fields)]
pub enum TileImage {
    /// The first image, or a reel's cover image.
    Library { media: MediaId },
    /// The frame that is a video's cover.
    Frame { media: MediaId, at_ms: u32 },
    /// It is downloaded from Instagram, and not stored.
    Network { account: AccountId, remote_id: String },
}

/// The reply is a `data:` URL, or `null` if this computer has no way to get the picture.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetTileImage {
    pub image: TileImage,
}

/// Exchanges the times of planned posts, as one change. If one of them can't move, none does.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReorderInstagramGrid {
    /// In the grid's new order: the first gets the latest of their times.
    pub posts: Vec<PostId>,
}
