//! Changing one post or many, and saying what was done, with one undo, and what stays as it is.

use std::collections::BTreeMap;

use contract::instagram_grid::ReorderInstagramGrid;
use contract::many::{ChangePosts, DuplicatePosts, PostsChanged};
use contract::queues::QueuePosts;
use domain::id::PostId;
use domain::mutation::{PostsChange, When};
use ui_state::backend::{call, call_step};
use ui_state::frame::many::{said, with_the_rest};

use super::context::{Toaster, Undoable};
use super::moves::before_move;

impl Undoable for PostsChanged {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

impl Toaster {
    /// Does `change` to these posts and says so, with an undo; `title` is what one alone is called. `then` gets the answer, or
    /// nothing if it was refused for all or the user cancelled the move.
    pub fn change_posts(
        &self,
        posts: Vec<PostId>,
        change: PostsChange,
        title: &str,
        then: impl FnOnce(Option<&PostsChanged>) + 'static,
    ) {
        let (texts, asked, title) = (self.texts, posts.len(), title.to_owned());
        let command = ChangePosts { posts, change: change.clone() };
        self.change_if_wanted(command, move |answer| said(texts, &change, asked, &title, answer), then);
    }

    fn change_if_wanted(
        &self,
        command: ChangePosts,
        text: impl FnOnce(&PostsChanged) -> String + 'static,
        then: impl FnOnce(Option<&PostsChanged>) + 'static,
    ) {
        let toaster = self.clone();
        before_move(command.posts.clone(), command.change.clone(), move |is_wanted| {
            if !is_wanted {
                return then(None);
            }
            let is_step = matches!(command.change, PostsChange::Shift { .. });
            toaster.settle_reply(if is_step { call_step(command) } else { call(command) }, text, then);
        });
    }

    /// As [`Toaster::change_posts`]: moves each post to its time. `to` says that time if there is only one.
    pub fn move_posts(
        &self,
        times: BTreeMap<PostId, When>,
        title: &str,
        to: String,
        then: impl FnOnce(Option<&PostsChanged>) + 'static,
    ) {
        let (texts, asked, title) = (self.texts, times.len(), title.to_owned());
        let command = ChangePosts { posts: times.keys().copied().collect(), change: PostsChange::MoveEach { times } };
        let text = move |answer: &PostsChanged| {
            let done = match asked {
                1 => texts.calendar.moved(&title, &to),
                _ => texts.many.moved(answer.changed.len()),
            };
            with_the_rest(texts, done, asked, answer)
        };
        self.change_if_wanted(command, text, then);
    }

    /// Exchanges the times of these posts, so that the first goes out last. `times` are those that they will have.
    pub fn reorder_posts(&self, posts: Vec<PostId>, times: BTreeMap<PostId, When>, done: String) {
        let (texts, asked) = (self.texts, posts.len());
        let toaster = self.clone();
        before_move(posts.clone(), PostsChange::MoveEach { times }, move |is_wanted| {
            if is_wanted {
                let text = move |answer: &PostsChanged| with_the_rest(texts, done, asked, answer);
                toaster.run_saying(ReorderInstagramGrid { posts }, text);
            }
        });
    }

    /// Copies posts as drafts, or to the same time one week later.
    pub fn duplicate_posts(&self, posts: Vec<PostId>, days: Option<i32>) {
        let (texts, asked) = (self.texts, posts.len());
        self.run_saying(DuplicatePosts { posts, days }, move |answer| {
            let (t, count) = (&texts.planner, answer.changed.len());
            let done = if days.is_some() { t.duplicated_next_week(count) } else { t.duplicated(count) };
            with_the_rest(texts, done, asked, answer)
        });
    }

    /// Published posts were deleted with others.
    pub fn say_still_live(&self) {
        self.point_out(self.texts.trash.published_stay_live());
    }

    /// As [`Toaster::change_posts`]: schedules drafts at the next free times of their queues.
    pub fn queue_posts(&self, posts: Vec<PostId>, title: &str, then: impl FnOnce(Option<&PostsChanged>) + 'static) {
        let (texts, asked, title) = (self.texts, posts.len(), title.to_owned());
        let each = PostsChange::MoveEach { times: BTreeMap::new() };
        self.settle(QueuePosts { posts }, move |answer| said(texts, &each, asked, &title, answer), then);
    }
}
