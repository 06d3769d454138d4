use std::io::IsTerminal;

use contract::status::GetProgram;
use contract::vault::{Secret, UnlockVault, VaultState};
use contract::{ApiError, Code, Command};
use engine::ports::Place;
use engine::{Host, Launcher, Options, read_request};
use serde_json::Value;
use zeroize::Zeroizing;

use crate::call::CALLER;
use crate::outcome::Outcome;
use crate::session;

/// The environment variable with the passphrase.
const VARIABLE: &str = "SENDOFF_PASSPHRASE";

/// Opens the workspace, with the passphrase if it is encrypted under one.
///
/// # Errors
/// It doesn't open. For a locked one, the message says what to do on the command line.
pub async fn workspace(launcher: &Launcher, options: &Options, ask: bool) -> Result<Host, ApiError> {
    let mut error = match launcher.start(options.clone()).await {
        Err(error) if error.locked.is_some() => error,
        started => return started,
    };
    if error.locked == Some(VaultState::NeedsPassphrase) {
        if let Some(passphrase) = passphrase(ask)? {
            launcher.unlock(UnlockVault { passphrase: Some(Secret(passphrase.to_string())) }).await?;
            return launcher.start(options.clone()).await;
        }
        error.message.push_str(&format!(" Set {VARIABLE}, or add --ask-passphrase."));
    }
    error.message.push_str(" To use the recovery key, see `sendoff describe recover_vault`.");
    Err(error)
}

/// Runs `unlock_vault` or `recover_vault`, which also work while the workspace is locked.
pub async fn call(place: Place, name: &str, body: Value) -> Outcome {
    let (launcher, options) = match session::prepare(place) {
        Ok(prepared) => prepared,
        Err(error) => return Outcome::NotOpened(error),
    };
    let answer = match launcher.start(options).await {
        Ok(host) => {
            let answer = host.call(name, body, CALLER).await;
            host.shutdown().await;
            answer
        }
        Err(error) if error.locked.is_some() => {
            while_locked(&launcher, name, body).await.map(|()| Value::Null.to_string())
        }
        Err(error) => return Outcome::NotOpened(error),
    };
    answer.map_or_else(Outcome::Refused, Outcome::Reply)
}

async fn while_locked(launcher: &Launcher, name: &str, body: Value) -> Result<(), ApiError> {
    match name {
        UnlockVault::NAME => launcher.unlock(read_request(body)?).await,
        _ => launcher.recover(read_request(body)?).await,
    }
}

/// Opens the vault before anything that may need it runs: with the passphrase, or by asking the keyring. A vault that stays closed is
/// no error here: what needs it says so.
///
/// # Errors
/// A passphrase was given and is not the vault's, or could not be read from the terminal.
pub async fn vault(host: &Host, ask: bool) -> Result<(), ApiError> {
    match host.run(GetProgram {}).await?.vault {
        VaultState::NeedsPassphrase => {
            let Some(passphrase) = passphrase(ask)? else { return Ok(()) };
            host.run(UnlockVault { passphrase: Some(Secret(passphrase.to_string())) }).await
        }
        // the engine asks it in the background, and a single call has no time for that
        VaultState::Asking => {
            let asked = host.run(UnlockVault { passphrase: None }).await;
            if let Err(error) = asked {
                tracing::info!(error.code = ?error.code, "the vault stays closed");
            }
            Ok(())
        }
        _ => Ok(()),
    }
}

/// From the environment, or from the terminal if `ask` allows it.
pub fn passphrase(ask: bool) -> Result<Option<Zeroizing<String>>, ApiError> {
    // Claude Desktop passes a setting that was left blank as an empty variable
    if let Some(given) = std::env::var(VARIABLE).ok().filter(|given| !given.is_empty()) {
        return Ok(Some(Zeroizing::new(given)));
    }
    if !ask {
        return Ok(None);
    }
    let asked = if std::io::stdin().is_terminal() {
        rpassword::prompt_password("Vault passphrase: ")
    } else {
        Err(std::io::Error::other("there is no terminal"))
    };
    asked.map(|typed| Some(Zeroizing::new(typed))).map_err(|error| {
        ApiError::new(Code::BadRequest, format!("The passphrase could not be read. Set {VARIABLE}, or use a terminal."))
            .with_detail(error.to_string())
    })
}
