//! Changing one post or many, and saying what was done, with one undo, and what stays as it is.

use std::collections::BTreeMap;

use contract::instagram_grid::ReorderInstagramGrid;
use contract::many::{ChangePosts, PostsChanged};
use contract::queues::QueuePosts;
use domain::id::PostId;
use domain::mutation::{PostsChange, When};

use super::context::{Toaster, Undoable};
use crate::i18n::{ManyTexts, Texts};

impl ManyTexts {
    /// What was done with a post of this title, or with so many.
    fn done(self, change: &PostsChange, subject: Subject<'_>) -> String {
        let (what, count) = match subject {
            Subject::One(title) => (self.one_post(title), 1),
            Subject::Many(count) => (self.posts(count), count),
        };
        match change {
            PostsChange::Hold => self.held(&what, count),
            PostsChange::Resume => self.resumed(&what, count),
            PostsChange::Shift { days } if *days < 0 => self.moved_earlier(&what, count, days.unsigned_abs()),
            PostsChange::Shift { days } => self.moved_later(&what, count, days.unsigned_abs()),
            PostsChange::MoveTo { .. } => self.scheduled(&what, count),
            PostsChange::MoveEach { .. } => self.queued(&what, count),
            PostsChange::Delete => self.deleted(&what, count),
            PostsChange::Unschedule => self.unscheduled(&what, count),
            PostsChange::Persona { .. } | PostsChange::Speak { .. } => self.persona_changed(&what, count),
            PostsChange::Label { label, on: true } => self.label_added(&what, count, label),
            PostsChange::Label { label, on: false } => self.label_removed(&what, count, label),
            PostsChange::Rezone { .. } => self.time_confirmed(&what, count),
        }
    }
}

#[derive(Clone, Copy)]
enum Subject<'a> {
    One(&'a str),
    Many(usize),
}

impl Undoable for PostsChanged {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

impl Toaster {
    /// Does `change` to these posts and says so, with an undo; `title` is what one alone is called. `then` gets the answer, or
    /// nothing if it was refused for all.
    pub fn change_posts(
        &self,
        posts: Vec<PostId>,
        change: PostsChange,
        title: &str,
        then: impl FnOnce(Option<&PostsChanged>) + 'static,
    ) {
        let (texts, asked, title) = (self.texts, posts.len(), title.to_owned());
        let command = ChangePosts { posts, change: change.clone() };
        self.settle(command, move |answer| said(texts, &change, asked, &title, answer), then);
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
        self.settle(command, text, then);
    }

    /// Exchanges the times of these posts, so that the first goes out last.
    pub fn reorder_posts(&self, posts: Vec<PostId>, done: String) {
        let (texts, asked) = (self.texts, posts.len());
        self.run_saying(ReorderInstagramGrid { posts }, move |answer| with_the_rest(texts, done, asked, answer));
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

fn said(texts: &Texts, change: &PostsChange, asked: usize, title: &str, answer: &PostsChanged) -> String {
    let subject = if asked == 1 { Subject::One(title) } else { Subject::Many(answer.changed.len()) };
    let mut done = texts.many.done(change, subject);
    if matches!(change, PostsChange::Persona { .. }) && answer.unsigned > 0 {
        done = format!("{done}. {}", texts.many.unsigned(answer.unsigned));
    }
    with_the_rest(texts, done, asked, answer)
}

/// Adds which posts wait for approval now, and which were skipped.
fn with_the_rest(texts: &Texts, mut done: String, asked: usize, answer: &PostsChanged) -> String {
    if answer.waits > 0 {
        done = format!("{done}. {}", texts.many.waits(answer.waits));
    }
    let Some(first) = answer.left.first() else { return done };
    let left = match answer.left.len() {
        // of so many only the first are told
        PostsChanged::LEFT_MAX => asked.saturating_sub(answer.changed.len()),
        some => some,
    };
    format!("{done}. {}", texts.many.left(left, &first.title, &texts.error(&first.why)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::english;

    #[test]
    fn another_persona_says_how_many_posts_it_keeps_from_going_out() {
        let posts: Vec<PostId> = (0..3).map(|number| PostId::new(uuid::Uuid::from_u128(number))).collect();
        let answer = PostsChanged { changed: posts, left: Vec::new(), unsigned: 2, waits: 0, undo: None };
        let speak = PostsChange::Persona { persona: None };
        let say = |change: &PostsChange| said(english(), change, 3, "", &answer);
        assert_eq!(say(&speak), "Persona changed for 3 posts. 2 posts need to be confirmed again");
        assert_eq!(say(&PostsChange::Hold), "3 posts are on hold");
        let moved = PostsChanged { waits: 1, ..answer.clone() };
        let shift = PostsChange::Shift { days: 1 };
        assert_eq!(
            said(english(), &shift, 1, "Rye", &moved),
            "“Rye” moved 1 day later. 1 post is waiting for approval"
        );
    }
}
