//! Calls and queries. [`call`] runs a command once; [`use_query`] shows an answer and keeps it true.

mod action;
pub mod ahead;
mod cache;
mod ipc;
mod lull;
mod once;
mod presence;
mod query;
mod scope;
mod vault_gate;

pub use action::{Action, use_action};
pub use cache::same;
pub use ipc::{
    Remedy, Unlock, call, call_for, call_step, caller, is_calling, next_events, quit, repair_profile, set_zoom, stay,
    unlock_workspace,
};
pub use lull::{invalidate_in_lull, is_typing, typed};
pub use presence::{Follower, Presence};
pub use query::{
    Query, invalidate, prefetch, reset, supply_decoder, use_current_query_if, use_deferred_query_if,
    use_fresh_query_if, use_query, use_query_for, use_query_if,
};
pub use scope::PersonaScope;
pub use vault_gate::{vault_settled, when_vault_is_needed};
