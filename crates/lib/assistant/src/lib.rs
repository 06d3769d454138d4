//! Prompts, checks of a model's answers, voice habits and the rules of a week's plan. The crate `llm` talks to the model.
//!
//! A task runs as [`prompt::messages`], [`llm::Endpoint::chat`], [`check::judge`], and again with [`prompt::correction`] if a check failed.
//! The engine drives that loop, because it also counts tokens and reports progress.
//!
//! Two modules plan a week, and neither talks to a model. [`week`] briefs a writer and checks its answer. [`by_rules`] chooses
//! the topics when there is no writer. Both build on [`topics`], and neither uses the other.

mod answer;
pub mod ask;
mod brief;
pub mod by_rules;
mod changes;
pub mod chat;
pub mod check;
pub mod items;
pub mod lessons;
mod links;
pub mod news;
pub mod page;
pub mod post;
pub mod prompt;
pub mod rating;
mod sentences;
pub mod topics;
pub mod voice;
pub mod week;
mod words;

pub use brief::{Brief, Style, Target};
pub use words::{most_similar, shortened};
