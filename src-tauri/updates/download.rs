//! Looking for a newer version, and downloading it.

use std::sync::Arc;

use contract::updates::{UpdateFault, UpdateState};
use tauri::{AppHandle, Manager};
use tauri_plugin_updater::{Error, Update};
use tokio::sync::Notify;

use super::{Updates, change, fail};

/// The file is kept in memory, and can only be verified once it is complete.
const BYTES_MAX: u64 = 1 << 30;

pub async fn check(app: AppHandle) {
    match look(&app).await {
        // the plugin offers only a higher version
        Ok(found) => change(&app, |progress| {
            progress.status.state = if found.is_some() { UpdateState::Available } else { UpdateState::UpToDate };
            progress.status.version = found.as_ref().map(|update| update.version.clone()).unwrap_or_default();
            progress.found = found;
        }),
        Err((fault, detail)) => {
            let known = !super::status(&app).version.is_empty();
            let state = if known { UpdateState::Available } else { UpdateState::NotChecked };
            fail(&app, state, fault, detail);
        }
    }
}

async fn look(app: &AppHandle) -> Result<Option<Update>, (UpdateFault, String)> {
    let source = &app.state::<Updates>().inner().source;
    source.read_proxy(app).await.map_err(|detail| (UpdateFault::Unreachable, detail))?;
    let failed = |error: Error| (fault_of(&error), error.to_string());
    let updater = source.updater(app).map_err(failed)?;
    updater.check().await.map_err(failed)
}

pub async fn download(app: AppHandle, update: Update, cancel: Arc<Notify>) {
    if let Err(detail) = app.state::<Updates>().inner().source.read_proxy(&app).await {
        return fail(&app, UpdateState::Available, UpdateFault::Unreachable, detail);
    }
    let too_large = Notify::new();
    let (mut received, mut shown) = (0_u64, None);
    let on_chunk = |length: usize, total: Option<u64>| {
        received += length as u64;
        if received.max(total.unwrap_or(0)) > BYTES_MAX {
            too_large.notify_one();
        }
        let percent = total.and_then(|total| u8::try_from((received * 100).checked_div(total)?).ok());
        if percent != shown {
            shown = percent;
            change(&app, |progress| progress.status.state = UpdateState::Downloading { percent });
        }
    };
    let downloaded = tokio::select! {
        () = cancel.notified() => return change(&app, |progress| progress.status.state = UpdateState::Available),
        () = too_large.notified() => Err((UpdateFault::BadResponse, "The file is larger than 1 GB.".to_owned())),
        // verifies the signature and the signed version
        file = update.download(on_chunk, || {}) => file.map_err(|error| (fault_of(&error), error.to_string())),
    };
    match downloaded {
        Ok(file) => change(&app, |progress| {
            progress.status.state = UpdateState::Ready;
            progress.file = Some(Arc::new(file));
        }),
        Err((fault, detail)) => fail(&app, UpdateState::Available, fault, detail),
    }
}

fn fault_of(error: &Error) -> UpdateFault {
    match error {
        Error::Minisign(_)
        | Error::Base64(_)
        | Error::SignatureUtf8(_)
        | Error::SignedVersionMismatch { .. }
        | Error::MissingSignedVersion => UpdateFault::BadSignature,
        Error::TargetNotFound(_) | Error::TargetsNotFound(_) | Error::UnsupportedArch | Error::UnsupportedOs => {
            UpdateFault::NotForThisSystem
        }
        Error::Reqwest(error) if error.is_timeout() || !error.is_decode() => UpdateFault::Unreachable,
        _ => UpdateFault::BadResponse,
    }
}
