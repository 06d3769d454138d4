//! The engine: use cases, the publisher and everything that needs more than one record. It knows the world only through
//! [`ports`], and it changes state only by mutations that [`domain::apply`] decides.

mod chat_request;
mod connection_check;
mod dispatch;
mod features;
mod host;
mod plugins;
mod scripts;
mod start_at_login;

pub use engine_core::dispatch::read as read_request;
pub use engine_core::host::{Options, Repair, repair};
pub use engine_core::ports;
pub use engine_delivery::idle::Idle;

pub use self::connection_check::{ReadBack, test_image};
pub use self::host::{Host, Launcher};
pub use self::scripts::Wanted;

// only their handlers are used
use {engine_cards as _, engine_import as _, engine_phone as _, engine_planning as _};

/// The sample workspaces.
pub mod sample {
    pub use engine_sample::{fill, fill_business};
}

/// Syncs an organisation's workspace with its server.
pub mod teams {
    pub use engine_sync::exchange::{Device, Exchanged, NotExchanged, Remote, Trouble, exchange, look_ahead};
}

/// The tools of the MCP server.
pub mod tools {
    pub use agent_tools::{INSTRUCTIONS, SHARED, find_accounts, find_persona, writes};
    pub use engine_agents::tools::{WeekReply, WeekTool, definition};
}

/// Marks this crate's command handlers.
struct Handlers;
