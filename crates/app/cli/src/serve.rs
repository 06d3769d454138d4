use std::collections::BTreeMap;
use std::io::Write;
use std::time::Duration;

use contract::program::GetProgram;
use contract::vault::VaultState;
use contract::{ApiError, Changed, Event, Origin, Tag};
use domain::id::OrganisationId;
use engine::ports::Place;
use engine::{Host, Options};
use serde_json::json;
use tokio::sync::broadcast::Receiver;
use tokio::sync::broadcast::error::RecvError;

use crate::outcome::{Outcome, warn};
use crate::{session, unlock};

const KEYRING_RETRY: Duration = Duration::from_secs(30);

/// Publishes until the process is asked to end.
pub async fn run(place: Place, ask: bool) -> Outcome {
    let profile = place.profile.display().to_string();
    let mut ended = std::pin::pin!(async {
        tokio::select! {
            () = asked_to_end() => {}
            () = stdin_closed(), if std::env::var_os("SENDOFF_EXIT_WITH_STDIN").is_some() => {}
        }
    });
    // an organisation that does not open is reported and retried, and must not stop the others from publishing
    let host = match open(place, ask, &mut ended).await {
        Ok(host) => host,
        Err(error) => return Outcome::NotOpened(error),
    };
    let events = host.events();
    let served = tokio::select! {
        served = serve(&host, events, &profile, ask) => served,
        () = ended => Outcome::Done,
    };
    host.shutdown().await;
    served
}

/// Waits for the keyring of an encrypted workspace: a service often starts before the user has signed in.
async fn open(place: Place, ask: bool, mut ended: impl Future<Output = ()> + Unpin) -> Result<Host, ApiError> {
    let (launcher, options) = session::prepare(place)?;
    let (options, mut reported) = (Options { publish: true, ..options }, None);
    loop {
        let error = match unlock::workspace(&launcher, &options, ask).await {
            Err(error) if matches!(error.locked, Some(VaultState::KeyringLocked | VaultState::KeyringUnavailable)) => {
                error
            }
            opened => return opened,
        };
        if std::mem::replace(&mut reported, error.locked) != error.locked {
            say(&json!({ "event": "locked", "error": error }));
            warn(&error.message);
        }
        if tokio::time::timeout(KEYRING_RETRY, &mut ended).await.is_ok() {
            return Err(error);
        }
    }
}

async fn serve(host: &Host, mut events: Receiver<Event>, profile: &str, ask: bool) -> Outcome {
    if let Err(error) = unlock::vault(host, ask).await {
        return Outcome::Refused(error);
    }
    match host.run(GetProgram {}).await {
        Ok(program) => say(&json!({
            "event": "serving",
            "profile": profile,
            "version": program.version,
            "vault": program.vault,
            "publishing": program.publishing,
        })),
        Err(error) => return Outcome::Refused(error),
    }
    for (organisation, error) in host.unopened_organisations() {
        say(&json!({ "event": "not_opened", "organisation": organisation, "error": error }));
    }
    let mut problems = BTreeMap::new();
    loop {
        problems = report_sync(host, &problems);
        match events.recv().await {
            Ok(event) => say(&json!(event)),
            // events are hints to look again, so one stands for all that were missed
            Err(RecvError::Lagged(_)) => {
                say(&json!(Event::Changed(Changed { tags: Tag::ALL.to_vec(), origin: Origin::Shell })))
            }
            Err(RecvError::Closed) => return Outcome::Done,
        }
    }
}

/// Says which organisations stopped or resumed syncing, and returns the current problems.
fn report_sync(host: &Host, before: &BTreeMap<OrganisationId, ApiError>) -> BTreeMap<OrganisationId, ApiError> {
    let now = host.sync_problems();
    for (organisation, error) in now.iter().filter(|(organisation, error)| before.get(*organisation) != Some(*error)) {
        say(&json!({ "event": "not_syncing", "organisation": organisation, "error": error }));
        warn(&format!("Nothing is published for organisation {organisation} until it syncs again. {}", error.message));
    }
    for organisation in before.keys().filter(|organisation| !now.contains_key(*organisation)) {
        say(&json!({ "event": "sync_problem_ended", "organisation": organisation }));
    }
    now
}

/// One line. Publishing goes on when nobody reads.
fn say(line: &serde_json::Value) {
    let mut out = std::io::stdout().lock();
    let _ = writeln!(out, "{line}").and_then(|()| out.flush());
}

/// Lets a supervisor's child end with it, even if the supervisor is killed.
async fn stdin_closed() {
    let _ = tokio::task::spawn_blocking(|| std::io::copy(&mut std::io::stdin(), &mut std::io::sink())).await;
}

pub async fn asked_to_end() {
    #[cfg(unix)]
    {
        use tokio::signal::unix::{SignalKind, signal};
        match (signal(SignalKind::terminate()), signal(SignalKind::interrupt())) {
            (Ok(mut terminate), Ok(mut interrupt)) => {
                tokio::select! { _ = terminate.recv() => {}, _ = interrupt.recv() => {} }
            }
            // then a signal ends the process by itself
            _ => std::future::pending().await,
        }
    }
    #[cfg(not(unix))]
    if tokio::signal::ctrl_c().await.is_err() {
        std::future::pending::<()>().await;
    }
}
