pub mod plan;
pub mod texts;

pub use self::plan::PLAN_WEEK;
