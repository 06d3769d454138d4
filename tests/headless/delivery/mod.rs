//! Publishing: on time, once, and with a reason when a post doesn't go out.

mod blocked;
mod by_hand;
mod days;
pub mod duplicates;
pub mod edits;
mod first_post;
#[cfg(unix)]
mod five_hundred;
mod holds;
mod joined_threads;
mod killed;
mod kinds;
mod minute;
mod missed;
mod missed_stops;
mod overdue;
mod pause;
mod phone_page;
mod remote_scheduling;
mod series;
mod stay_awake;
mod threads;
mod trash;
pub mod unconfirmed;
mod undo;
mod unsure;
mod visibility;
