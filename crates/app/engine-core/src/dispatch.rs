//! What a command's handler is, and how its request is read.

use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use contract::{Access, ApiError, Changed, Code, Command, Event, Origin};
use domain::people::Persona;
pub use engine_macros::handler;
use futures::FutureExt;
use futures::future::BoxFuture;
use serde_json::Value;

use crate::blocking::blocking;
use crate::engine::Engine;
use crate::errors::internal;
use crate::host::Host;

/// One call: who asks, and which profile is open.
#[derive(Debug, Clone)]
pub struct Call {
    pub host: Host,
    pub engine: Arc<Engine>,
    pub caller: u64,
    /// The persona that the call is limited to (ADR 169).
    pub chosen: Option<Arc<Persona>>,
    /// The chosen persona is the only one that the workspace has ever had.
    pub is_only_persona: bool,
}

pub type Answer<'a, T> = BoxFuture<'a, Result<T, ApiError>>;

/// Does what a command says. [`handler`] implements it. `In` is a type of the handler's crate, which the orphan rule requires.
/// Callers leave it to inference, which fails unless the command has exactly one handler.
pub trait Handle<C: Command, In> {
    fn handle(&self, command: C) -> Answer<'_, C::Reply>;
}

/// Characters of a path in an error: it may end in an unknown field of any length.
const PATH_MAX: usize = 200;

impl Call {
    /// For work that no client asked for. It covers all personas.
    #[must_use]
    pub const fn background(host: Host, engine: Arc<Engine>) -> Self {
        Self { host, engine, caller: 0, chosen: None, is_only_persona: false }
    }

    /// Runs one command as if it had come by its wire name.
    pub fn run<C: Command, In>(&self, command: C) -> Answer<'_, C::Reply>
    where
        Self: Handle<C, In>,
    {
        Box::pin(self.guard(C::NAME, C::ACCESS, self.handle(command)))
    }

    /// Awaits a handler; a panic in it becomes an error reply, and what it changed is announced, also if it then failed.
    pub async fn guard<T>(&self, name: &str, access: Access, running: Answer<'_, T>) -> Result<T, ApiError> {
        let last_mutation = || self.engine.last_seen.load(Ordering::Relaxed);
        let before = last_mutation();
        let reply = AssertUnwindSafe(running).catch_unwind().await.unwrap_or_else(|panic| {
            let what = panic.downcast_ref::<&str>().copied().or(panic.downcast_ref::<String>().map(String::as_str));
            tracing::error!(command = name, panic = what.unwrap_or("unknown"), "a command panicked");
            Err(ApiError::new(
                Code::Internal,
                "Something went wrong in Sendoff. Nothing was lost. Try again; if that does not help, restart Sendoff.",
            ))
        });
        if let Access::Writes(tags) = access
            && !tags.is_empty()
            && (reply.is_ok() || last_mutation() != before)
        {
            self.host.announce(Event::Changed(Changed {
                tags: tags.to_vec(),
                origin: Origin::Call { caller: self.caller },
            }));
        }
        reply
    }
}

/// Reads the request of a command.
///
/// # Errors
/// It does not fit the command; the error names the field.
pub fn read<C: Command>(body: Value) -> Result<C, ApiError> {
    // a list would be read as the fields in their order
    if !body.is_object() {
        return Err(ApiError::new(Code::BadRequest, "The request must be a JSON object."));
    }
    serde_path_to_error::deserialize(body).map_err(malformed)
}

/// The message names the field and never its value, which may be a secret.
fn malformed(error: serde_path_to_error::Error<serde_json::Error>) -> ApiError {
    let detail = error.inner().to_string();
    let parent = error.path().iter().next().map(|_| error.path().to_string());
    let missing = detail.strip_prefix("missing field `").and_then(|rest| rest.strip_suffix('`'));
    let path = parent.as_deref().into_iter().chain(missing).collect::<Vec<_>>().join(".");
    let path: String = path.chars().take(PATH_MAX).collect();
    let message = match missing {
        Some(_) => format!("The request needs the field `{path}`."),
        None if path.is_empty() => "The request doesn't fit this command.".to_owned(),
        None if detail.starts_with("unknown field") => format!("The request has an unknown field at `{path}`."),
        None => format!("The request has an invalid value at `{path}`."),
    };
    ApiError {
        path: (!path.is_empty()).then_some(path),
        ..ApiError::new(Code::BadRequest, message).with_detail(detail)
    }
}

impl Call {
    /// Runs work that decodes images, within the limit on how many are decoded at once.
    pub async fn decoding<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> Result<T, ApiError> + Send + 'static,
    ) -> Result<T, ApiError> {
        let _permit = self.host.image_places().acquire().await.map_err(|error| internal(&error))?;
        blocking(work).await?
    }
}
