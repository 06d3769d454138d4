//! Whose a planned draft is. Every computer gives a slot's draft the same id, so one post can stand for different drafts.
//!
//! The rules keep two such drafts from being merged, and a computer keeps the one that its user loses as a draft of its own.

use std::collections::BTreeSet;

use crate::document::planned_draft::Proposal;
use crate::id::PostId;
use crate::post::Draft;

#[cfg(apply)]
mod slot;
#[cfg(apply)]
pub use slot::{SlotDraft, posts_changed_by};

/// Percent of their words that two texts share if one was edited from the other.
const LIKENESS_MIN: usize = 30;

fn words(text: &str) -> BTreeSet<String> {
    let prose = text.split_whitespace().filter(|token| !token.contains("://"));
    let words = prose.flat_map(|token| token.split(|letter: char| !letter.is_alphanumeric()));
    words.filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

fn exactly<'a>(proposals: &'a [Proposal], draft: &Draft) -> Option<&'a Proposal> {
    let hash = Proposal::hash_of(draft);
    proposals.iter().rfind(|proposal| proposal.hash == hash)
}

/// The proposal that a draft is, or that it was edited from. `None` if it has neither the title nor the words of any.
pub fn origin<'a>(proposals: &'a [Proposal], draft: &Draft) -> Option<&'a Proposal> {
    exactly(proposals, draft).or_else(|| {
        let now = words(&draft.base.words());
        let evidence = |proposal: &Proposal| {
            let then = words(&proposal.text);
            let likeness = 100 * then.intersection(&now).count() / then.union(&now).count().max(1);
            (proposal.topic.source.title == draft.title, Some(likeness).filter(|likeness| *likeness >= LIKENESS_MIN))
        };
        let best = proposals.iter().max_by_key(|proposal| evidence(proposal))?;
        (evidence(best) != (false, None)).then_some(best)
    })
}

/// Whether this post is a person's draft that lost its slot to a colleague's.
pub fn is_displaced(post: PostId) -> bool {
    post.has_displaced_marker()
}
