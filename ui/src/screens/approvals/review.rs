//! Saying something about posts that wait for approval, and saying what became of it.

use contract::approvals::{Looked, ReviewPosts, Reviewed};
use domain::approval::Verdict;
use ui_state::screens::approvals::review::said;

use crate::frame::context::{Toaster, Undoable};

impl Undoable for Reviewed {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

/// What is said about which posts.
#[derive(Debug, Clone)]
pub struct Word {
    pub posts: Vec<Looked>,
    pub verdict: Verdict,
    pub note: String,
    /// What one alone is called.
    pub title: String,
    /// The server cannot be reached now.
    pub offline: bool,
}

impl Toaster {
    /// Says this, with an undo where it is about one post; `then` gets the answer, or nothing if it was refused.
    pub fn review(&self, word: Word, then: impl FnOnce(Option<&Reviewed>) + 'static) {
        let (texts, asked) = (self.texts, word.posts.len());
        let Word { posts, verdict, note, title, offline } = word;
        let command = ReviewPosts { posts, verdict, note };
        self.settle(command, move |answer| said(texts, verdict, (asked, &title), offline, answer), then);
    }
}
