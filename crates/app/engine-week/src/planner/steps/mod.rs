//! The five steps from a writer's answer to drafts in the calendar.
//!
//! 1. [`parse()`] reads the posts and the plan's code.
//! 2. [`assign()`] gives each post a slot.
//! 3. [`check()`] compares each post with its sources.
//! 4. [`design()`] makes each post a draft with its picture.
//! 5. [`store()`] saves the drafts. No earlier step changes a post in the workspace.
//!
//! A connected model's plan joins at the third step, because its persona and slots are known.

mod assign;
mod check;
mod design;
mod parse;
mod store;

pub(super) use self::assign::{Assigned, assign};
pub(super) use self::check::{CheckedPlan, Placed, check};
pub(super) use self::design::design;
pub(super) use self::parse::{for_other_persona, parse};
pub(super) use self::store::store;
