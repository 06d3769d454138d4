//! The public side of the program: the core's host with all features, and without the methods that are only for handlers.

use std::collections::BTreeMap;
use std::sync::Arc;

use contract::ask::Tool;
use contract::backup::GetBackupStatus;
use contract::program::Publishing;
use contract::publishing::Delivery;
use contract::vault::{RecoverVault, UnlockVault, VaultState};
use contract::{ApiError, Command, Event};
use domain::id::{AccountId, OrganisationId, PostId};
use engine_assistant::tools::{WeekReply, WeekTool};
use engine_core::dispatch::Handle;
use engine_core::errors::internal;
use engine_core::host::{Features, Idle, Options, Repair};
use engine_core::ports::{Opens, Place, Ports};
use futures::future::BoxFuture;
use serde_json::Value;
use tokio::sync::broadcast;

use crate::dispatch;

const FEATURES: Features = Features {
    program_jobs: &[
        ("backups", |host, _| engine_backup::run(host.clone())),
        ("alarms", |host, _| engine_core::alarms::run(host.clone(), |call| call.handle(GetBackupStatus {}))),
    ],
    workspace_jobs: &[
        ("automations", |host, engine| engine_automations::keep(Arc::clone(engine), host.clone())),
        ("blocked_posts", |_, engine| engine_core::publisher::overdue::watch(engine)),
    ],
    publishing_jobs: &[
        ("trends", |_, engine| engine_insights::trends::watch(Arc::clone(engine))),
        ("listening", |_, engine| engine_insights::listening::watch(engine)),
        ("semantic_search", |_, engine| engine_assistant::semantic_search::watch(engine)),
    ],
    shut_down: Some(|own| Box::pin(engine_assistant::ai::shut_down(own))),
    embed: Some(|engine, texts| Box::pin(engine_assistant::ai::text_models::vectors(engine, texts))),
};

/// Methods that the core's type of the same name implements.
macro_rules! forward {
    ($type:ident: $(fn $name:ident $(<$life:lifetime>)? ($($argument:ident: $kind:ty),*) -> $output:ty;)+) => {$(
        #[doc = concat!("See [`engine_core::host::", stringify!($type), "::", stringify!($name), "`].")]
        pub fn $name $(<$life>)? (&$($life)? self, $($argument: $kind),*) -> $output {
            self.0.$name($($argument),*)
        }
    )+};
}

/// The running program. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Host(pub(crate) engine_core::host::Host);

impl Host {
    /// Opens the own profile and, if asked to, publishes for it.
    ///
    /// # Errors
    /// The profile cannot be opened: the code says why, and nothing was changed.
    pub fn start(options: Options, ports: Ports) -> BoxFuture<'static, Result<Self, ApiError>> {
        Box::pin(async move { Launcher::new(&options.place, ports).start(options).await })
    }

    /// Runs one command by its wire name; the answer is JSON text, which every caller passes on as it is. `caller` is echoed
    /// in the event that tells of the change.
    ///
    /// # Errors
    /// Whatever the command answers; a panic in it becomes [`Code::Internal`].
    pub fn call<'a>(&'a self, name: &'a str, body: Value, caller: u64) -> BoxFuture<'a, Result<String, ApiError>> {
        Box::pin(async move { dispatch::by_name(&self.0.next_call(caller).await, name, body).await })
    }

    /// Runs one command.
    ///
    /// # Errors
    /// As [`Host::call`].
    pub async fn run<C: Command>(&self, command: C) -> Result<C::Reply, ApiError> {
        let body = serde_json::to_value(command).map_err(|error| internal(&error))?;
        let answer = self.call(C::NAME, body, 0).await?;
        serde_json::from_str(&answer).map_err(|error| internal(&error))
    }

    /// Runs one of the [`SHARED`](crate::tools::SHARED) tools for an agent, whose drafts and ideas are saved at once. The reply is a JSON object.
    ///
    /// # Errors
    /// The arguments don't fit the tool, or its command fails.
    pub fn use_tool(&self, tool: Tool, arguments: Value) -> BoxFuture<'_, Result<Value, ApiError>> {
        engine_assistant::tools::use_tool(&self.0, tool, arguments)
    }

    /// As [`Host::use_tool`], for the tools that plan a week.
    ///
    /// # Errors
    /// The arguments don't fit the tool, or its command fails.
    pub fn use_week_tool(&self, tool: WeekTool, arguments: Value) -> BoxFuture<'_, Result<WeekReply, ApiError>> {
        engine_assistant::tools::use_week_tool(&self.0, tool, arguments)
    }

    /// Only for tests. See [`engine_core::host::Host::publisher_round`].
    #[doc(hidden)]
    pub fn publisher_round(&self) -> BoxFuture<'_, ()> {
        self.0.publisher_round()
    }

    forward! { Host:
        fn publishing() -> Publishing;
        fn has_overdue() -> BoxFuture<'_, bool>;
        fn vault() -> VaultState;
        fn pause(paused: bool) -> BoxFuture<'_, Result<(), ApiError>>;
        fn events() -> broadcast::Receiver<Event>;
        fn deep_link<'a>(link: &'a str) -> BoxFuture<'a, ()>;
        fn lead_to(opens: Opens) -> BoxFuture<'_, ()>;
        fn release_memory() -> BoxFuture<'_, ()>;
        fn shutdown() -> BoxFuture<'_, ()>;
        fn publish_post(post: PostId) -> BoxFuture<'_, Result<Vec<Delivery>, ApiError>>;
        fn hold_deliveries() -> BoxFuture<'_, Result<Option<Idle>, ApiError>>;
        fn checks_for_updates() -> bool;
        fn require_chosen_workspace() -> Result<(), ApiError>;
        fn unopened_organisations() -> BTreeMap<OrganisationId, ApiError>;
        fn sync_problems() -> BTreeMap<OrganisationId, ApiError>;
        fn accounts_with_online_publisher() -> BoxFuture<'_, Option<Vec<AccountId>>>;
    }
}

/// Opens a workspace, in several attempts if need be. Once its vault is unlocked, it stays unlocked.
#[derive(Debug)]
pub struct Launcher(engine_core::host::Launcher);

impl Launcher {
    pub fn new(place: &Place, ports: Ports) -> Self {
        Self(engine_core::host::Launcher::new(place, ports))
    }

    /// See [`engine_core::host::Launcher::start`].
    pub fn start(&self, options: Options) -> BoxFuture<'_, Result<Host, ApiError>> {
        Box::pin(async { self.0.start(options, FEATURES).await.map(Host) })
    }

    forward! { Launcher:
        fn unlock(command: UnlockVault) -> BoxFuture<'_, Result<(), ApiError>>;
        fn recover(command: RecoverVault) -> BoxFuture<'_, Result<(), ApiError>>;
        fn repair(how: Repair) -> BoxFuture<'_, Result<(), ApiError>>;
    }
}
