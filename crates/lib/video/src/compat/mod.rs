//! What only callers of earlier releases need.
#![deprecated(note = "kept for callers of earlier releases")]
#![allow(deprecated, reason = "these items use other deprecated ones")]

pub mod ass;
pub mod graph;
