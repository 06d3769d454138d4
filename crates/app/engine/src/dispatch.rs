//! From a wire name and JSON to a handler and back. The table in [`contract`] is expanded here: a command without a
//! handler does not compile.

use contract::personas::{FOR_PERSONA, follows_persona};
use contract::program::ChangeSettings;
use contract::{ApiError, Code, Command};
use engine_assistant::ai::cause::Cause;
use engine_core::dispatch::{Answer, Call, Handle, read};
use engine_core::settings;
use serde_json::Value;

/// JSON nested deeper than this is no request of ours.
const DEPTH_MAX: usize = 32;

/// Runs one command by its wire name; the answer is JSON text.
pub(crate) async fn by_name(call: &Call, name: &str, mut body: Value) -> Result<String, ApiError> {
    if depth(&body) > DEPTH_MAX {
        return Err(ApiError::new(Code::BadRequest, "The request is nested too deeply."));
    }
    let persona = body.as_object_mut().and_then(|fields| fields.remove(FOR_PERSONA)).unwrap_or_default();
    let persona: Option<_> = serde_json::from_value(persona).map_err(|_| ApiError {
        path: Some(FOR_PERSONA.to_owned()),
        ..ApiError::new(Code::BadRequest, "`for_persona` must be a persona's id or null.")
    })?;
    let call = &call.for_persona(persona.filter(|_| follows_persona(name))).await?;
    // only the JSON still shows which fields were left out
    let _settings_lock = if name == ChangeSettings::NAME {
        let lock = settings::lock(call.engine.keeper()).await?;
        settings::complete(call.engine.keeper(), &mut body).await?;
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
    let running = engine_core::outdated::with_held_posts(call.guard(name, access, start(call, body)?));
    let reply = Cause::User.scope(running).await;
    engine_week::stories::follow_after(call, access).await;
    reply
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
