//! From a wire name and JSON to a handler and back. The table in [`contract`] is expanded here: a command without a
//! handler does not compile.

use std::panic::AssertUnwindSafe;
use std::sync::Arc;

use contract::program::ChangeSettings;
use contract::{Access, ApiError, Changed, Code, Command, Event, Origin};
pub(crate) use engine_macros::handler;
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

pub(crate) type Answer<'a, T> = BoxFuture<'a, Result<T, ApiError>>;

/// Does what a command says. [`handler`] implements it. `In` is a type of the handler's crate, which the orphan rule requires.
/// Callers leave it to inference, which fails unless the command has exactly one handler.
pub(crate) trait Handle<C: Command, In> {
    fn handle(&self, command: C) -> Answer<'_, C::Reply>;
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
                    $($name => (<contract::$module::$command>::ACCESS, start::<contract::$module::$command, _>),)+
                    _ => return Err(ApiError::new(Code::UnknownCommand, "Unknown command.")),
                }
            };
        }
        let (access, start): (_, Start) = contract::commands!(dispatch);
        self.guard(name, access, start(self, body)?).await
    }

    /// Runs one command as if it had come by its wire name.
    pub(crate) fn run<C: Command, In>(&self, command: C) -> Answer<'_, C::Reply>
    where
        Self: Handle<C, In>,
    {
        Box::pin(self.guard(C::NAME, C::ACCESS, self.handle(command)))
    }

    /// Awaits a handler; a panic in it becomes an error reply, and what it changed is announced.
    pub(crate) async fn guard<T>(&self, name: &str, access: Access, running: Answer<'_, T>) -> Result<T, ApiError> {
        let reply = AssertUnwindSafe(running).catch_unwind().await.unwrap_or_else(|panic| {
            let what = panic.downcast_ref::<&str>().copied().or(panic.downcast_ref::<String>().map(String::as_str));
            tracing::error!(command = name, panic = what.unwrap_or("unknown"), "a command panicked");
            Err(ApiError::new(
                Code::Internal,
                "Something went wrong in Sendoff. Nothing was lost. Try again; if that does not help, restart Sendoff.",
            ))
        })?;
        if let Access::Writes(tags) = access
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

type Start = fn(&Call, Value) -> Result<Answer<'_, String>, ApiError>;

/// All that is compiled for each command.
fn start<C: Command, In>(call: &Call, body: Value) -> Result<Answer<'_, String>, ApiError>
where
    Call: Handle<C, In>,
{
    match read::<C>(body) {
        Ok(command) => Ok(write(call.handle(command))),
        Err(error) => Err(error),
    }
}

fn write<R: serde::Serialize + 'static>(reply: Answer<'_, R>) -> Answer<'_, String> {
    Box::pin(async { serde_json::to_string(&reply.await?).map_err(unserialisable) })
}

fn unserialisable(error: serde_json::Error) -> ApiError {
    ApiError::new(Code::Internal, "The response could not be serialised.").with_detail(error.to_string())
}

fn depth(value: &Value) -> usize {
    match value {
        Value::Array(items) => 1 + items.iter().map(depth).max().unwrap_or(0),
        Value::Object(fields) => 1 + fields.values().map(depth).max().unwrap_or(0),
        _ => 1,
    }
}
