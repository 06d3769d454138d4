//! Stores a file that the server already holds in memory.

use bytes::Bytes;
use domain::id::{MediaId, OrganisationId, PersonId};
use domain::media::MediaType;
use domain::plan::{Limit, Need, decide};
use wire::Digest;

use super::files;
use super::table::{self, File, Upload};
use crate::app::App;
use crate::error::{Code, Error, one_line};

/// Counts against the organisation's quota. `id` is the hash of `bytes`; a file that is already there is left alone.
pub(crate) async fn store(
    app: &App,
    org: OrganisationId,
    person: PersonId,
    (id, kind): (MediaId, MediaType),
    bytes: Bytes,
) -> Result<(), Error> {
    let upload = Upload { org, person, sha256: Digest(*id.bytes()) };
    let file = File { size: i64::try_from(bytes.len()).unwrap_or(i64::MAX), mime: kind.mime().to_owned() };
    let subscription = crate::plans::of(app, org).await?;
    let mut tx = app.database.read_in(org).await?;
    if table::verified(&mut tx, org, &upload.sha256).await?.is_some() {
        return Ok(());
    }
    let used = table::used(&mut tx, org).await?;
    decide(subscription.as_deref(), app.clock.now(), Need::More { limit: Limit::Storage, used, more: file.bytes() })?;
    if used.saturating_add(file.bytes()) > app.config.media.quota {
        return Err(Code::StorageFull.into());
    }
    drop(tx);
    app.files.put(org, &files::file(org, &upload.sha256), bytes).await.map_err(|error| {
        tracing::warn!(reason = %one_line(&error.to_string()), "media storage is unavailable");
        Error::from(Code::Busy)
    })?;
    let mut tx = app.database.write_in(org).await?;
    table::verify(&mut tx, &upload, &file, app.clock.millis()).await?;
    Ok(tx.commit().await?)
}
