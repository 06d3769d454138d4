//! Deleting several posts, as far as nothing of them is out.

use super::posts::{cancel_open, finish, job_ids, jobs_of, touched};
use super::{Context, Decided, View, bounded_count};
use crate::id::PostId;
use crate::job::Job;
use crate::mutation::ImportedPost;
use crate::post::{Post, PostStatus};
use crate::record::{Key, WriteSet};
use crate::reject::Field;

pub(super) fn apply(context: &Context, set: View<'_>, posts: &[PostId]) -> Decided {
    bounded_count(Field::Posts, posts.len(), ImportedPost::POSTS_MAX)?;
    set.need(posts.iter().map(|post| Key::Post(*post)))?;
    let known: Vec<&Post> = posts.iter().map(|post| set.post(*post)).collect::<Decided<_>>()?;
    delete(context, set, &known)
}

/// Deletes what has not begun to go out.
pub(super) fn delete(context: &Context, set: View<'_>, posts: &[&Post]) -> Decided {
    set.need(posts.iter().flat_map(|post| job_ids(post)).map(Key::Job))?;
    let mut writes = WriteSet::new();
    for post in posts.iter().filter(|post| !post.deleted) {
        if !is_out(set, post)? {
            let jobs = cancel_open(set, post, context.now)?;
            writes.extend(finish(set, Post { deleted: true, ..touched(post, context.now) }, jobs)?);
        }
    }
    Ok(writes)
}

/// Some of it went out, is about to, or may have. Where the rest waits for somebody's word, the post's own word does not say so.
pub(super) fn is_out(set: View<'_>, post: &Post) -> Decided<bool> {
    Ok(match post.status {
        PostStatus::Publishing | PostStatus::Published | PostStatus::Unsure => true,
        status if status.is_in_review() => jobs_of(set, post)?.into_iter().any(Job::is_out),
        _ => false,
    })
}
