//! What an import needs to know of a pasted plan. This module is not part of the offered API.

use domain::document::planned_draft::Topic;
use jiff::civil::Date;

use super::{Plan, Post, Unreadable};

/// As [`Plan::read`]. Without a code, `today` settles a slot that has no year or can be read in two ways.
///
/// # Errors
/// It has no whole post, or far too many.
pub fn read_near(pasted: &str, today: Date) -> Result<Plan, Unreadable> {
    Plan::read_near(pasted, Some(today))
}

/// The first day of the week that its code names.
pub fn first_day(plan: &Plan) -> Option<Date> {
    plan.first_day()
}

/// Whether the post only tidies or cuts the owner's `own` words.
pub fn polishes(post: &Post, own: &Topic) -> bool {
    post.polishes(own)
}
