//! Short links, made by a plug-in. Set one up with `install_plugin` and `configure_plugin`.

use domain::id::PostId;
use serde::{Deserialize, Serialize};

/// The link shorteners that are installed and allowed.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListShorteners {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shortener {
    /// The plug-in's id.
    pub id: String,
    pub name: String,
}

/// Shortens one link, and changes no post.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ShortenLink {
    pub url: String,
    /// Needed only if several shorteners are installed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plugin: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShortLink {
    pub url: String,
    pub short_url: String,
}

/// Shortens every link of a post, with its UTM tags, into the draft's `short_links`. If one fails, the post stays as it is.
/// Like any edit, it needs a new sign-off.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ShortenLinks {
    pub post: PostId,
    /// The version that was read; without it, the current one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub read: Option<u32>,
    /// Needed only if several shorteners are installed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plugin: Option<String>,
}
