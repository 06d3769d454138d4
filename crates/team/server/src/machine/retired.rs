//! A machine whose workspace was taken back accepts no more changes, so no computer gets a ticket from it (ADR 173).

use axum::extract::State;
use domain::team::Role;
use http::StatusCode;

use super::Machine;
use crate::app::App;
use crate::error::{Code, Error};
use crate::organisations::refused;
use crate::policy::Signed;

/// In the data folder, outside the databases, so that restoring those doesn't undo it.
const FILE: &str = "retired";

pub(crate) fn is_retired(app: &App) -> bool {
    app.config.machine.is_some() && app.config.data.join(FILE).exists()
}

/// Stops the machine's workspace for good. It can still be read. For owners.
#[utoipa::path(post, path = "/v1/machine/retire", tag = "machine", responses((status = 204)))]
pub(super) async fn retire(State(app): State<App>, signed: Signed) -> Result<StatusCode, Error> {
    let organisation = Machine::of(&app)?.fingerprint.organisation();
    let member = app.ledger.member(organisation, signed.person).await.map_err(|fault| refused(&fault))?;
    if member.role != Role::Owner {
        return Err(Code::Forbidden.into());
    }
    mark(&app.config.data).await.map_err(|error| Error::internal("retiring the machine", &error))?;
    tracing::warn!("the workspace was taken back, so this machine publishes nothing more");
    Ok(StatusCode::NO_CONTENT)
}

/// The mark must survive a power cut, because the owner may unplug the machine next.
async fn mark(folder: &std::path::Path) -> std::io::Result<()> {
    tokio::fs::File::create(folder.join(FILE)).await?.sync_all().await?;
    #[cfg(unix)]
    tokio::fs::File::open(folder).await?.sync_all().await?;
    Ok(())
}
