//! The ledger on all its stores: stories of named people, a model of what they hold, writers at once, faults, kills.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    missing_debug_implementations
)]

mod bounds;
mod desk;
mod feed;
mod holders;
mod kill;
mod owners;
mod postgres;
mod pull_speed;
mod replica;
mod replicas;
mod rows;
mod stories;
mod storm;
mod together;
mod upgrade;
mod writers;
mod written;
