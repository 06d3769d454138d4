//! What is known about one competitor, and its figures for a period.

use std::collections::BTreeMap;

use analytics::schedule::DAY_S;
use contract::analytics::Period;
use contract::listening::PublicPost;
use domain::job::plus;
use jiff::Timestamp;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

const KEPT_S: i64 = 400 * DAY_S;
const POSTS_MAX: usize = 2_000;

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct History {
    pub remote_id: String,
    pub name: String,
    pub followers: BTreeMap<Date, u64>,
    /// Newest first.
    pub posts: Vec<PublicPost>,
    /// From this time on, no post is missing.
    pub posts_since: Timestamp,
}

impl History {
    /// Adds what an `earlier` reading, made at `read_at`, knows about the time before this one.
    pub(super) fn continuing(mut self, earlier: Self, read_at: Timestamp) -> Self {
        // someone else has the handle now
        if earlier.remote_id != self.remote_id {
            return self;
        }
        self.followers = earlier.followers.into_iter().chain(self.followers).collect();
        if read_at >= self.posts_since {
            let older = earlier.posts_since.max(plus(read_at, -KEPT_S))..self.posts_since;
            self.posts.extend(earlier.posts.into_iter().filter(|post| older.contains(&post.published_at)));
            self.posts_since = self.posts_since.min(older.start);
        }
        if let Some(dropped) = self.posts.get(POSTS_MAX) {
            self.posts_since = dropped.published_at;
        }
        self.posts.truncate(POSTS_MAX);
        self
    }

    /// The period's last count, and its change as Insights defines it for the user's own accounts.
    pub(super) fn followers_in(&self, period: Period) -> (Option<u64>, Option<i64>) {
        let mut counts = self.followers.range(period.from..=period.to).map(|(_, count)| *count);
        let last = counts.next_back();
        let start = self.followers.range(..period.from).next_back().map(|(_, count)| *count).or(counts.next());
        (last, last.zip(start).and_then(|(last, start)| last.checked_signed_diff(start)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(day: i8) -> Timestamp {
        plus(Timestamp::UNIX_EPOCH, i64::from(day) * DAY_S)
    }

    fn date(day: i8) -> Date {
        jiff::civil::date(1970, 1, day)
    }

    fn reading(since: i8, today: i8, followers: u64, days: &[i8]) -> History {
        let post = |day: &i8| PublicPost {
            text: day.to_string(),
            url: String::new(),
            published_at: at(*day),
            engagements: None,
        };
        let (followers, posts) = ([(date(today), followers)].into(), days.iter().map(post).collect());
        History { followers, posts, posts_since: at(since), ..History::default() }
    }

    #[test]
    fn older_posts_are_kept_unless_there_is_a_gap_and_deleted_ones_go() {
        let after = |new: History| {
            let merged = new.continuing(reading(1, 10, 50, &[9, 7, 2]), at(10));
            (merged.posts.into_iter().map(|post| post.text).collect::<Vec<_>>().join(" "), merged.posts_since)
        };
        assert_eq!(after(reading(5, 12, 50, &[11, 7])), ("11 7 2".into(), at(1)));
        assert_eq!(after(reading(15, 20, 50, &[16])), ("16".into(), at(15)));
        assert_eq!(after(History { remote_id: "other".into(), ..reading(5, 12, 50, &[6]) }), ("6".into(), at(5)));
    }

    #[test]
    fn growth_needs_two_counts() {
        let history = reading(1, 12, 47, &[]).continuing(reading(1, 10, 50, &[]), at(10));
        let within = |from, to| history.followers_in(Period { from: date(from), to: date(to) });
        assert_eq!([within(1, 9), within(1, 11)], [(None, None), (Some(50), None)]);
        assert_eq!([within(1, 12), within(11, 12)], [(Some(47), Some(-3)); 2]);
    }
}
