//! Talks to a language model: finds or downloads one, runs it, and chats with it through an OpenAI-compatible API.
//!
//! [`Connections`] gives the [`Endpoint`] of a server, and [`Endpoint::chat`] streams an answer. [`llama`] runs a file that
//! [`download`] fetched from the [`catalogue`]. A [ChatGPT plan](Endpoint::with_plan_token) and [`open_router`] answer the
//! same calls. Prompts, and the checks of what a model says, are the caller's.

pub mod catalogue;
mod chat;
mod context;
pub mod download;
mod endpoint;
mod error;
pub mod listing;
pub mod llama;
pub mod open_router;
mod plan;
mod retry;
pub mod servers;
mod thinking;
pub mod tool_calls;

pub use chat::{Answer, Message, Role, estimate_tokens};
pub use endpoint::{Connections, Endpoint, PRESETS};
pub use error::Error;
pub use plan::PLAN_URL;
pub use thinking::without_thinking;
