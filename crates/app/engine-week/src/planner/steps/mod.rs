//! The five steps from a writer's answer to drafts in the calendar.
//!
//! 1. [`parse()`] reads the posts and the plan's code.
//! 2. [`assign()`] gives each post a slot.
//! 3. [`check()`] compares each post with its sources.
//! 4. [`design()`] makes each post a draft with its picture.
//! 5. [`store()`] saves the drafts. No earlier step changes a post in the workspace.
//!
//! The connected writer's answer takes the same steps, once more for each post that arrives. [`Asked`] ties those rounds together.

mod asked;
mod assign;
mod check;
mod design;
mod parse;
mod parts;
mod store;

pub(super) use self::asked::{Asked, Round, Trust};
pub(super) use self::assign::{Assigned, assign};
pub(super) use self::check::{CheckedPlan, Placed, check};
pub(super) use self::design::design;
pub(super) use self::parse::{Answer, for_other_persona, parse};
pub(super) use self::store::store;
