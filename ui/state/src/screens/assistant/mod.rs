pub mod texts;

pub use super::week_plan::PLAN_WEEK;
