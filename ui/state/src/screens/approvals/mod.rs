pub mod decisions;
pub mod queue;
pub mod review;
pub mod texts;
