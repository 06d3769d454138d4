//! The rulebook of Sendoff: records, mutations and the one pure [`apply`] that decides what a mutation does.
//!
//! Nothing here waits, reads a clock, draws a random number or touches a disk; the same code runs in the desktop, in the
//! interface and, for teams, on the server. What a rule needs to know comes in through its arguments.
//!
//! The interface leaves out what is marked `cfg(apply)`: mutations, and the rules that decide them.
#![cfg_attr(not(apply), allow(dead_code, unused_imports, unused_macros, reason = "`apply` uses them"))]

/// Whether this fault is built in now ([`planted`]); without the feature never.
macro_rules! planted {
    ($fault:ident) => {{
        #[cfg(feature = "planted")]
        let planted = crate::planted::is(crate::planted::Planted::$fault);
        #[cfg(not(feature = "planted"))]
        let planted = false;
        planted
    }};
}

pub mod account;
pub mod admin;
pub mod api;
#[cfg(apply)]
mod apply;
pub mod approval;
pub mod assist;
pub mod automation;
pub mod captions;
#[cfg(apply)]
pub mod clearance;
pub mod clip;
pub mod comment;
pub mod days;
#[cfg(apply)]
mod dependents;
pub mod document;
pub mod edit;
pub mod entry;
pub mod hash;
pub mod id;
pub mod idea;
pub mod image_cards;
pub mod inbox;
pub mod job;
#[cfg(apply)]
mod json;
mod kind;
pub mod language;
pub mod link_tags;
pub mod looks;
pub mod media;
pub mod mentions;
pub mod merge;
pub mod metrics;
pub mod mutation;
pub mod network;
pub mod original;
pub mod outdated;
pub mod owners;
pub mod pause;
pub mod people;
pub mod plan;
pub mod planning;
#[cfg(feature = "planted")]
pub mod planted;
pub mod post;
pub mod privacy;
pub mod promotion;
pub mod publishing_service;
pub mod queue;
pub mod record;
pub mod reject;
#[cfg(apply)]
pub mod release;
pub mod reminder;
pub mod reply;
pub mod repost;
mod role;
pub mod schedule;
pub mod scope;
pub mod series;
pub mod server;
pub mod short_links;
pub mod shown;
pub mod snippet;
pub mod sorting;
pub mod speaker;
pub mod sso;
pub mod story;
pub mod team;
pub mod text;
#[cfg(apply)]
pub mod url_tokens;
pub mod video;
pub mod witness;

#[cfg(apply)]
pub use apply::{Authority, Context, Step, apply, asked_guests, content_violations, draft_bounds, inverse};
pub use kind::PostKind;
#[cfg(apply)]
pub use mutation::Mutation;
pub use owners::Owners;
pub use record::{Key, Record, WorkingSet, WriteSet};
pub use reject::Reject;
pub use scope::{Home, Scope};
