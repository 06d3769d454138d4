//! What rules use of other features, one file for each.

pub(super) mod best_time;
pub(super) mod feed;
pub(super) mod inbox;
pub(super) mod metrics;
pub(super) mod model;
pub(super) mod report;
pub(super) mod trends;
pub(super) mod week_plan;
