//! A call from the interface is `invoke(NAME, { body, caller })`: the command's request, and the number by which the page recognises
//! its own changes.

use contract::updates::{AdvanceUpdate, UpdateStep};
use contract::{ApiError, Code};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::bounds;
use crate::commands::ShellCommand;
use crate::program::Remedy;

/// A command of the contract, or a [`ShellCommand`] with its request.
#[derive(Debug)]
pub enum Call {
    Contract { name: &'static str, body: Value, caller: u64 },
    NextEvents { after: Option<u64> },
    StartError,
    RepairProfile(Remedy),
    Quit,
    Stay,
    GetUpdate,
    AdvanceUpdate(UpdateStep),
}

#[derive(Deserialize)]
struct Request<T> {
    body: T,
    caller: u64,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NextEvents {
    after: Option<u64>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Repair {
    how: Remedy,
}

impl Call {
    /// # Errors
    /// There is no such command, or the payload is too large, too deep or not of its form.
    pub fn read(name: &str, payload: &Value) -> Result<Self, ApiError> {
        bounds::check(name, payload)?;
        if let Some(row) = contract::TABLE.iter().find(|row| row.name == name) {
            let Request { body, caller } = request(payload)?;
            return Ok(Self::Contract { name: row.name, body, caller });
        }
        let command = ShellCommand::ALL.into_iter().find(|command| command.name() == name);
        Ok(match command.ok_or_else(|| ApiError::new(Code::UnknownCommand, "Unknown command."))? {
            ShellCommand::NextEvents => Self::NextEvents { after: request::<NextEvents>(payload)?.body.after },
            ShellCommand::StartError => Self::StartError,
            ShellCommand::RepairProfile => Self::RepairProfile(request::<Repair>(payload)?.body.how),
            ShellCommand::Quit => Self::Quit,
            ShellCommand::Stay => Self::Stay,
            ShellCommand::GetUpdate => Self::GetUpdate,
            ShellCommand::AdvanceUpdate => Self::AdvanceUpdate(request::<AdvanceUpdate>(payload)?.body.step),
        })
    }
}

fn request<T: DeserializeOwned>(payload: &Value) -> Result<Request<T>, ApiError> {
    Request::deserialize(payload).map_err(|_| malformed())
}

/// Says nothing of the contents, which may be a password.
pub fn malformed() -> ApiError {
    ApiError::new(Code::BadRequest, "The request does not match the command's parameters.")
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_call_carries_a_body_and_the_number_of_its_page() {
        let payload = json!({ "body": { "x": 1 }, "caller": 9_007_199_254_740_991_u64 });
        let Ok(Call::Contract { name, body, caller }) = Call::read("get_program", &payload) else { panic!("refused") };
        assert_eq!((name, body, caller), ("get_program", json!({ "x": 1 }), 9_007_199_254_740_991));
        assert_eq!(Call::read("get_programme", &payload).unwrap_err().code, Code::UnknownCommand);
    }

    #[test]
    fn everything_else_is_refused_without_repeating_it() {
        let deep = (0..100).fold(json!("hunter2"), |inner, _| json!([inner]));
        for payload in [json!({}), json!([]), json!({ "body": {} }), json!({ "body": "hunter2", "caller": -1 }), deep] {
            for name in ["unlock_vault", "repair_profile"] {
                let error = Call::read(name, &payload).unwrap_err();
                assert_eq!(error.code, Code::BadRequest);
                assert!(!format!("{error:?}").contains("hunter2"));
            }
        }
    }
}
