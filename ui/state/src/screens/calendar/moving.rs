use std::cell::{Cell, RefCell};
use std::collections::VecDeque;

use contract::posts::PostLine;
use domain::id::PostId;
use jiff::civil::Date;

use crate::current::Place;
use crate::month;

/// Where to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Target {
    Day(Date),
    /// So many days from where it stands, or will stand when all is done that was asked for.
    By(i32),
}

/// A post as it will be after every move that was requested.
#[derive(Debug, Clone, Copy)]
struct Destination {
    post: PostId,
    /// Each move adds one.
    version: u32,
    day: Date,
}

/// Moves of the current post that the calendar doesn't show yet. It may refresh while only some of them are done.
#[derive(Debug, Default)]
pub struct PendingMoves {
    last: Cell<Option<Destination>>,
    unanswered: RefCell<VecDeque<Place>>,
}

impl PendingMoves {
    /// `shown` is the day on which the calendar shows `line`.
    fn destination(&self, line: &PostLine, shown: Date) -> Destination {
        let pending = self.last.get().filter(|to| to.post == line.post && to.version > line.version);
        pending.unwrap_or(Destination { post: line.post, version: line.version, day: shown })
    }

    pub fn days_to(&self, line: &PostLine, shown: Date, target: Target) -> i32 {
        match target {
            Target::By(days) => days,
            Target::Day(day) => self.destination(line, shown).day.until(day).map_or(0, |span| span.get_days()),
        }
    }

    pub fn add(&self, line: &PostLine, shown: Date, days: i32) {
        let Destination { post, version, day } = self.destination(line, shown);
        let day = month::moved(day, days);
        self.last.set(Some(Destination { post, version: version.saturating_add(1), day }));
        self.unanswered.borrow_mut().push_back(Place { post, day: Some(day) });
    }

    /// Where the post is now that one more move is done. Moves can finish in any order, so they are counted.
    pub fn done(&self) -> Option<Place> {
        self.unanswered.borrow_mut().pop_front()
    }

    /// Call this when a move was refused.
    pub fn clear(&self) {
        self.last.set(None);
        self.unanswered.borrow_mut().clear();
    }
}

#[cfg(test)]
mod tests {
    use domain::post::PostStatus;
    use jiff::civil::date;

    use super::*;

    fn line() -> PostLine {
        PostLine {
            comments: 0,
            post: PostId::new(uuid::Uuid::from_u128(1)),
            title: "Rye week".into(),
            status: PostStatus::Scheduled,
            persona: None,
            accounts: Vec::new(),
            networks: Vec::new(),
            due_at: None,
            zone: None,
            updated_at: jiff::Timestamp::UNIX_EPOCH,
            version: 1,
            repeats: false,
            merged: false,
            waits_for: Vec::new(),
        }
    }

    #[test]
    fn presses_that_come_too_fast_add_up() {
        let (pending, day) = (PendingMoves::default(), |day| date(2026, 10, day));
        let done = || pending.done()?.day;
        let press = |line: PostLine, shown, days| {
            pending.add(&line, day(shown), days);
            done()
        };
        let at_version = |version| PostLine { version, ..line() };
        pending.add(&line(), day(23), 1);
        assert_eq!(pending.days_to(&line(), day(23), Target::Day(day(23))), -1, "dragged back");
        pending.add(&line(), day(23), 1);
        assert_eq!([done(), done(), done()], [Some(day(24)), Some(day(25)), None]);
        assert_eq!(press(at_version(2), 24, 1), Some(day(26)), "only the first move is shown");
        assert_eq!(press(at_version(5), 25, 1), Some(day(26)), "all are shown, and the last was undone");
        pending.add(&at_version(6), day(26), -7);
        pending.clear();
        assert_eq!(press(at_version(6), 26, 1), Some(day(27)), "a refused move doesn't count");
        let other = PostLine { post: PostId::new(uuid::Uuid::from_u128(2)), ..line() };
        assert_eq!(press(other, 23, 1), Some(day(24)), "another post starts from its own day");
    }
}
