//! The days on which a post is true, in words.

use domain::days::Days;
use domain::post::Post;
use jiff::Timestamp;

use super::PostDaysTexts;

impl PostDaysTexts {
    /// One sentence. Empty for a post that is true on every day.
    pub fn describe(self, days: Days) -> String {
        let date = |day| self.root().time.date(day);
        match (days.from, days.until) {
            _ if days.is_empty() => self.on_no_day().to_owned(),
            (None, None) => String::new(),
            (Some(first), None) => self.only_from(&date(first)),
            (None, Some(last)) => self.only_until(&date(last)),
            (Some(first), Some(last)) if first == last => self.only_on(&date(first)),
            (Some(first), Some(last)) => self.only_between(&date(first), &date(last)),
        }
    }

    /// Why nobody should post it manually at its time or, if that has passed, now.
    pub fn manual_stop(self, post: &Post, now: Timestamp) -> Option<String> {
        let at = post.schedule.as_ref()?.at.max(now);
        let why = || if post.is_expired_at(now) { self.over().to_owned() } else { self.refusal(post.draft.days) };
        (!post.is_true_at(at)).then(why)
    }

    /// Why the post can't go out at its time, and what to do.
    pub fn refusal(self, days: Days) -> String {
        self.outside(&self.describe(days))
    }
}
