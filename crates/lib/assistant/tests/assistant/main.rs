#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "a test fails by them")]

mod chat;
mod checks;
mod clean_up;
mod items;
mod last_look;
mod news;
mod news_changes;
mod news_pieces;
mod pieces;
mod planned;
mod settings;
mod voice;
mod week_answers;
mod week_brief;
mod week_changes;
mod week_checks;
mod week_findings;
mod week_ideas;
mod week_pictures;
mod week_plan;
mod week_preferences;
mod week_problems;
