//! The rules, through the crate's public API.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod approvals;
mod bounds;
mod clips;
mod customer_questions;
mod machine;
mod merge;
mod office;
mod owners;
mod promotion;
mod team;
mod text;
