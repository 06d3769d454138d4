//! What only callers of earlier releases need.
#![deprecated(note = "kept for callers of earlier releases")]

use crate::local::ALL_STEPS;
use crate::sql::Sql;

/// The steps of 0.4.0. Their number is part of the type, so it can't grow.
#[deprecated(note = "use `ALL_STEPS`")]
pub const STEPS: [Sql; 35] = match ALL_STEPS.first_chunk() {
    Some(steps) => *steps,
    None => unreachable!(),
};
