//! Finding posts by what they are about, with the embedding model on this computer.

use serde::{Deserialize, Serialize};

use crate::posts::PostLine;

/// Finds posts about the same thing as `text`, in any language. It needs the embedding model (`install_model`).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FindPostsByMeaning {
    pub text: String,
    /// 1 to 50; 10 by default.
    #[serde(default)]
    pub limit: Option<u32>,
    /// Answers without waiting until every post is indexed.
    #[serde(default)]
    pub quick: bool,
}

#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct RelatedPosts {
    /// The closest first.
    pub hits: Vec<RelatedPost>,
    /// New or changed posts that weren't searched.
    pub unindexed: u64,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct RelatedPost {
    pub line: PostLine,
    /// Cosine similarity, up to 1.
    pub similarity: f32,
}
