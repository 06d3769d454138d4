//! Posts that can't go out without an earlier one, which retention must therefore keep.

use std::collections::{BTreeMap, BTreeSet};

use crate::PostKind;
use crate::automation::{Managed as _, ReplyTo};
use crate::id::{DocumentId, JobId, PostId};
use crate::post::{Post, PostStatus};
use crate::record::Record;
use crate::repost::Original;

/// Collects a workspace's records in any order, and then tells which deliveries are still needed.
#[derive(Debug, Default)]
pub struct Dependents {
    reposted: BTreeSet<PostId>,
    follow_ups: Vec<PostId>,
    /// What each follow-up answers, by [`ReplyTo::id_of`].
    parents: BTreeMap<DocumentId, PostId>,
    replacements: Vec<PostId>,
}

impl Dependents {
    /// Whether [`Dependents::add`] has to see this post.
    pub fn includes(post: PostId) -> bool {
        !post.is_standalone() || post.is_republished()
    }

    /// Takes posts and [`ReplyTo`] documents, and ignores other records.
    pub fn add(&mut self, record: &Record) {
        match record {
            // a failed or missed post can be retried, but a forgotten draft must not keep anything for ever
            Record::Post(post)
                if !post.deleted && !matches!(post.status, PostStatus::Draft | PostStatus::Published) =>
            {
                self.add_post(post);
            }
            Record::Document(document) => self.parents.extend(ReplyTo::read(document).map(|to| (document.id, to.post))),
            _ => {}
        }
    }

    fn add_post(&mut self, post: &Post) {
        use PostKind::*;
        match post.id.kind() {
            Repost | AutomatedRepost => {
                if let Some(Original::Post(original)) = post.draft.original() {
                    self.reposted.insert(original);
                }
            }
            FollowUp => self.follow_ups.push(post.id),
            Republished => self.replacements.push(post.id),
            // an edit is kept and removed together with its post
            Plain | Planned | Automated | Reply | Edit => {}
        }
    }

    /// Whether a waiting post shares, continues or replaces this published delivery of `post`.
    pub fn need(&self, post: PostId, job: JobId) -> bool {
        self.reposted.contains(&post)
            || self.follow_ups.iter().any(|follow_up| self.thread_above(*follow_up).any(|above| above == post))
            || self.replacements.iter().any(|copy| copy.replaces(job))
    }

    /// A follow-up names the root of its thread too, which is found through every post in between.
    fn thread_above(&self, follow_up: PostId) -> impl Iterator<Item = PostId> {
        let parent = move |post: &PostId| self.parents.get(&ReplyTo::id_of(*post)).copied();
        std::iter::successors(parent(&follow_up), parent).take(self.parents.len())
    }
}
