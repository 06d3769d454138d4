//! The machine's backups. Its publisher makes them like any workspace's, and includes the server's files (ADR 174).

use std::fs;
use std::path::PathBuf;

use anyhow::{Context as _, ensure};
use axum::extract::State;
use contract::Command as _;
use contract::backup::{GetBackupStatus, SetUpBackups, TurnOffBackups};
use contract::vault::{ConfirmRecoveryKey, RenewRecoveryKey};
use domain::team::Role;
use serde_json::{Value, json};
use wire::machine::PublisherCall;

use super::command::ADDRESS_FILE;
use super::publisher::{PROFILE, Publisher};
use super::{Machine, pairing};
use crate::app::App;
use crate::config::{Config, MediaPlace};
use crate::error::{Code, Error};
use crate::extract::Json;
use crate::organisations::{place, refused};
use crate::policy::Signed;
use crate::{database, keys, start};

const MEDIA: &str = "media";
const COMMANDS: [&str; 5] =
    [GetBackupStatus::NAME, SetUpBackups::NAME, TurnOffBackups::NAME, RenewRecoveryKey::NAME, ConfirmRecoveryKey::NAME];

/// Tells the publisher what to include, in the order that [`crate::backup`] explains.
pub(super) fn list_files(config: &Config) -> anyhow::Result<()> {
    let mut files = Vec::from([database::FILE, place::FILE, ADDRESS_FILE].map(|name| (name, config.data.join(name))));
    files.push((keys::FILE, config.key_file.clone().unwrap_or_else(|| config.data.join(keys::FILE))));
    if let MediaPlace::Folder(folder) = &config.media.place {
        files.push((MEDIA, folder.clone()));
    }
    for (_, path) in &mut files {
        *path = std::path::absolute(&*path)?;
    }
    let (list, content) = (config.data.join(PROFILE).join("machine.json"), serde_json::to_vec(&files)?);
    // a full disk must not keep the machine from starting again
    if !fs::read(&list).is_ok_and(|old| old == content) {
        fs::write(list, content)?;
    }
    Ok(())
}

/// Where `restore_workspace` leaves the server's files.
pub(super) fn unpacked(config: &Config) -> PathBuf {
    config.data.join(PROFILE).join("machine")
}

/// Restores a backup into an unused data folder, or finishes an interrupted restore.
pub(super) async fn restore(config: &Config, request: Value) -> anyhow::Result<()> {
    let (_lock, folder, unpacked) = (start::take_folder(&config.data)?, config.data.display(), unpacked(config));
    if !unpacked.exists() {
        ensure!(
            !config.data.join(database::FILE).exists(),
            "{folder} already has a server's data. Move it away, or choose another folder with --data"
        );
        ensure!(request.get("protection").is_none(), "leave out `protection`: the machine's key unlocks its logins");
        // the passphrase comes back with the server's key
        let publisher = Publisher::new(&config.data, String::new().into());
        publisher.call("change_settings", json!({ "settings": { "private_servers": config.outbound.allow } })).await?;
        println!("{}", publisher.call("restore_workspace", request).await?);
    }
    let files = fs::read_dir(&unpacked).with_context(|| {
        format!("this is a computer's backup, not a machine's. Delete {folder}, and use the machine's recovery key")
    })?;
    for file in files {
        let file = file?;
        disk::rename(file.path(), config.data.join(file.file_name()))?;
    }
    fs::remove_dir(unpacked)?;
    eprintln!("The machine is restored in {folder}. Start it. It sends nothing until you confirm the restore.");
    Ok(())
}

/// Runs one of the publisher's backup commands.
#[utoipa::path(post, path = "/v1/machine/backup", tag = "machine", request_body = Object, responses((status = 200, body = Object)))]
pub(super) async fn manage(
    State(app): State<App>,
    signed: Signed,
    Json(asked): Json<PublisherCall>,
) -> Result<axum::Json<Value>, Error> {
    let machine = Machine::of(&app)?;
    let first = pairing::owner(&mut app.database.read().await?, machine).await?;
    let member = app.ledger.member(machine.fingerprint.organisation(), signed.person).await;
    // a backup has every login and the machine's key, so this takes somebody who has had access to the machine itself
    if member.map_err(|fault| refused(&fault))?.role != Role::Owner || first != Some(signed.person) {
        return Err(Error::with(Code::Forbidden, "Only the owner who paired this machine can manage its backups."));
    }
    if !COMMANDS.contains(&asked.command.as_str()) {
        return Err(Code::NotFound.into());
    }
    let reply = machine.publisher.call(&asked.command, asked.request).await;
    let name = format!("{} failed: ", asked.command);
    reply.map(axum::Json).map_err(|error| Error::with(Code::Conflict, error.to_string().replacen(&name, "", 1)))
}
