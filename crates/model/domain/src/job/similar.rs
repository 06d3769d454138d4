//! Posts that resemble an unconfirmed request. Each one stops a new request until a user rules it out (ADR 164).

use serde::{Deserialize, Serialize};

use super::{Job, JobState, Remote};
use crate::reject::Reject;

/// A post on the network that may be the one that was sent, edited or rewritten.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SimilarPost {
    pub remote: Remote,
    /// The start of its text.
    pub excerpt: String,
}

impl SimilarPost {
    /// Characters of an excerpt.
    pub const EXCERPT_MAX: usize = 300;
    /// How many the user is shown at a time. The next look-up brings the others.
    pub const SHOWN_MAX: usize = 5;
    /// How many a job remembers as ruled out.
    const RULED_OUT_MAX: usize = 200;

    pub fn new(remote: Remote, text: &str) -> Self {
        let mut rest = text.trim().chars();
        let mut excerpt: String = rest.by_ref().take(Self::EXCERPT_MAX - 1).collect();
        excerpt.extend(rest.next().map(|_| '…'));
        Self { remote, excerpt }
    }
}

impl Job {
    /// The similar posts that wait for a user's decision.
    pub fn similar_to_decide(&self) -> &[SimilarPost] {
        let can_send = matches!(self.state, JobState::Unsure | JobState::Missed | JobState::Refused);
        if can_send || self.can_resume() { &self.similar } else { &[] }
    }

    /// Whether recording this post would show the user something new.
    pub fn would_show(&self, post: &SimilarPost) -> bool {
        let has_room = self.similar.len() < SimilarPost::SHOWN_MAX
            || self.similar.iter().any(|one| one.remote.id == post.remote.id);
        has_room
            && self.next_part().is_some()
            && !self.ruled_out.contains(&post.remote.id)
            && !self.similar.contains(post)
    }

    /// Adds to the list, because the job's request and each of its copies are looked for separately.
    pub(super) fn with_similar(mut self, posts: Vec<SimilarPost>) -> Self {
        for post in posts {
            if self.would_show(&post) {
                self.similar.retain(|one| one.remote.id != post.remote.id);
                self.similar.push(post);
            }
        }
        self
    }

    /// Only a post that the job has shown can be ruled out.
    pub(super) fn rule_out(mut self, ids: Vec<String>) -> Result<Self, Reject> {
        for id in ids {
            if self.similar_to_decide().iter().any(|post| post.remote.id == id) {
                self.similar.retain(|post| post.remote.id != id);
                self.ruled_out.insert(0, id);
            } else if !self.ruled_out.contains(&id) {
                return Err(Reject::NotFound);
            }
        }
        self.ruled_out.truncate(SimilarPost::RULED_OUT_MAX);
        Ok(self)
    }
}
