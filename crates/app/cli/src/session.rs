use adapters::SystemNotifier;
use contract::personas::ListPersonas;
use contract::{ApiError, Code};
use domain::id::{OrganisationId, PersonaId};
use engine::ports::{Place, Ports};
use engine::{Host, Launcher, Options};

use crate::unlock;

/// The ports of this machine, with a log in the profile.
///
/// # Errors
/// TLS cannot be set up.
pub fn ports(place: &Place) -> Result<Ports, ApiError> {
    // a profile on a full or read-only disk still opens as far as it can; why it has no log is then its smallest trouble
    if let Err(error) = adapters::log::start(&place.profile.join("logs")) {
        eprintln!("The log couldn't be opened: {error}");
    }
    // a click has no window to open
    adapters::ports(SystemNotifier::default()).map_err(|error| {
        ApiError::new(Code::Internal, "TLS couldn't be set up on this computer.").with_detail(error.to_string())
    })
}

/// Opens the profile in the workspace of scripts. `ask` allows a prompt for an encrypted one's passphrase.
///
/// # Errors
/// The profile or that workspace does not open, or the workspace has left this computer.
pub async fn open(place: Place, ask: bool) -> Result<Host, ApiError> {
    let host = open_or_personal(place, ask).await?;
    let is_there = host.require_workspace_of_scripts().await;
    close_unless(host, is_there).await
}

/// As [`open`], but the personal workspace stands in for an organisation that has left this computer.
///
/// # Errors
/// The profile or the workspace does not open.
pub async fn open_or_personal(place: Place, ask: bool) -> Result<Host, ApiError> {
    let host = open_any(place, ask).await?;
    let is_open = host.require_chosen_workspace();
    close_unless(host, is_open).await
}

/// Opens the profile in an organisation or the personal workspace, wherever other scripts work.
///
/// # Errors
/// The profile or that workspace does not open.
pub async fn open_in(place: Place, organisation: Option<OrganisationId>) -> Result<Host, ApiError> {
    let host = open_any(place, false).await?;
    let Err(error) = host.pin_workspace(organisation) else { return Ok(host) };
    host.shutdown().await;
    Err(error)
}

async fn close_unless(host: Host, usable: Result<(), ApiError>) -> Result<Host, ApiError> {
    let Err(mut error) = usable else { return Ok(host) };
    host.shutdown().await;
    error
        .message
        .push_str(r#" To use your personal workspace instead, run: sendoff call open_team '{"organisation": null}'"#);
    Err(error)
}

/// Ends a task. Its changes to posts reach their publishers first, or a warning says that they didn't.
pub async fn close(host: &Host) {
    crate::announce::before_exit(host).await;
    host.shutdown().await;
}

/// Opens the profile even if the chosen workspace fails to open. Only for work that does not depend on the workspace.
///
/// # Errors
/// The profile does not open.
pub async fn open_any(place: Place, ask: bool) -> Result<Host, ApiError> {
    let (launcher, options) = prepare(place)?;
    unlock::workspace(&launcher, &options, ask).await
}

/// What it takes to open the profile for a single task.
///
/// # Errors
/// TLS cannot be set up, or the folder cannot be created.
pub fn prepare(place: Place) -> Result<(Launcher, Options), ApiError> {
    let launcher = Launcher::new(&place, ports(&place)?);
    adapters::own_folder(&place.profile).map_err(|error| {
        ApiError::new(Code::Storage, "The profile's folder couldn't be created.").with_detail(error.to_string())
    })?;
    let (version, computer) = (env!("CARGO_PKG_VERSION"), adapters::computer_name());
    Ok((launcher, Options { place, publish: false, version, computer }))
}

/// The persona that `--persona` names.
///
/// # Errors
/// The workspace has no such persona.
pub async fn persona(host: &Host, name: Option<&str>) -> Result<Option<PersonaId>, ApiError> {
    let Some(name) = name else { return Ok(None) };
    let personas = host.run(ListPersonas {}).await?.into_iter().map(|view| view.persona);
    Ok(Some(engine::tools::find_persona(personas, name)?.id))
}
