//! From a wire name and JSON to a handler and back. The table in [`contract`] is expanded here: a command without a
//! handler does not compile.

use std::future::Future;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;

use contract::program::ChangeSettings;
use contract::{Access, ApiError, Changed, Code, Command, Event, Origin};
use futures::FutureExt;
use futures::future::BoxFuture;
use serde_json::Value;

use crate::engine::Engine;
use crate::host::Host;
use crate::settings;

/// One call: who asks, and which profile is open.
#[derive(Debug, Clone)]
pub(crate) struct Call {
    pub(crate) host: Host,
    pub(crate) engine: Arc<Engine>,
    pub(crate) caller: u64,
}

/// Does what a command says.
pub(crate) trait Handle<C: Command> {
    fn handle(&self, command: C) -> impl Future<Output = Result<C::Reply, ApiError>> + Send;
}

/// JSON nested deeper than this is no request of ours.
const DEPTH_MAX: usize = 32;
/// Characters of a path in an error: it may end in an unknown field of any length.
const PATH_MAX: usize = 200;

impl Call {
    /// Runs one command by its wire name; the answer is JSON text.
    pub(crate) async fn by_name(&self, name: &str, mut body: Value) -> Result<String, ApiError> {
        if depth(&body) > DEPTH_MAX {
            return Err(ApiError::new(Code::BadRequest, "The request is nested too deeply."));
        }
        // only the JSON still shows which fields were left out
        let _settings_lock = if name == ChangeSettings::NAME {
            let lock = settings::lock(self.engine.keeper()).await?;
            settings::complete(self.engine.keeper(), &mut body).await?;
            Some(lock)
        } else {
            None
        };
        macro_rules! dispatch {
            ($($module:ident :: $command:ident => $reply:ty, $name:literal, $access:ident [$($tag:ident),*];)+) => {
                match name {
                    $($name => self.start::<contract::$module::$command>(body),)+
                    _ => return Err(ApiError::new(Code::UnknownCommand, "Unknown command.")),
                }
            };
        }
        let running = contract::commands!(dispatch);
        running.await
    }

    /// Builds a command's future in a stack frame of its own. A debug build would otherwise reserve room for the futures of all
    /// commands at once, which is more than a thread has.
    fn start<C: Command>(&self, body: Value) -> BoxFuture<'_, Result<String, ApiError>>
    where
        Self: Handle<C>,
    {
        Box::pin(async move { write(&Box::pin(self.run(read::<C>(body)?)).await?) })
    }

    /// Runs one command; a panic in it becomes an error reply, and what it changed is announced.
    pub(crate) async fn run<C: Command>(&self, command: C) -> Result<C::Reply, ApiError>
    where
        Self: Handle<C>,
    {
        let reply = AssertUnwindSafe(self.handle(command)).catch_unwind().await.unwrap_or_else(|panic| {
            let what = panic.downcast_ref::<&str>().copied().or(panic.downcast_ref::<String>().map(String::as_str));
            tracing::error!(command = C::NAME, panic = what.unwrap_or("unknown"), "a command panicked");
            Err(ApiError::new(
                Code::Internal,
                "Something went wrong in Sendoff. Nothing was lost. Try again; if that does not help, restart Sendoff.",
            ))
        })?;
        if let Access::Writes(tags) = C::ACCESS
            && !tags.is_empty()
        {
            self.host.announce(Event::Changed(Changed {
                tags: tags.to_vec(),
                origin: Origin::Call { caller: self.caller },
            }));
        }
        Ok(reply)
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

fn write<R: serde::Serialize>(reply: &R) -> Result<String, ApiError> {
    serde_json::to_string(reply).map_err(|error| {
        ApiError::new(Code::Internal, "The response could not be serialised.").with_detail(error.to_string())
    })
}

fn depth(value: &Value) -> usize {
    match value {
        Value::Array(items) => 1 + items.iter().map(depth).max().unwrap_or(0),
        Value::Object(fields) => 1 + fields.values().map(depth).max().unwrap_or(0),
        _ => 1,
    }
}
