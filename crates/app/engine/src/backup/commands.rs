//! The commands. They apply to the whole workspace, whichever organisation is shown.

use std::sync::Arc;

use contract::backup::{
    BackUpWorkspace, BackupMade, BackupProblem, BackupSnapshot, BackupStatus, CancelBackup, ChooseBackupFolder,
    GetBackupStatus, ListBackups, RestoreWorkspace, SetUpBackups, TestBackup, TurnOffBackups,
};
use contract::{ApiError, Code};

use super::location::{KEYS, Location};
use super::repository::Repository;
use super::schedule::{self, Status};
use super::{blocking, failure, restore, task};
use crate::dispatch::{Call, Handle};
use crate::engine::Shared;
use crate::errors::storage;
use crate::publisher::restored;

fn own(call: &Call) -> Result<&Shared, ApiError> {
    if call.engine.sample {
        return Err(ApiError::new(Code::SampleOnly, "The sample workspace has no backups."));
    }
    Ok(call.host.teams().own())
}

impl Handle<GetBackupStatus> for Call {
    async fn handle(&self, _: GetBackupStatus) -> Result<BackupStatus, ApiError> {
        let Ok(own) = own(self) else { return Ok(BackupStatus::default()) };
        let plan = schedule::plan(own).await?;
        let status = if plan.is_some() { Status::read(own) } else { Status::default() };
        Ok(BackupStatus {
            needs_attention: plan.as_ref().is_some_and(|plan| status.needs_attention(plan, own.now())),
            plan,
            last_good: status.last_good,
            tested_at: status.tested_at,
            problem: status
                .error
                .map(|error| error.backup.map_or(error.message, |problem| failure(own, problem).message)),
            progress: own.backup.progress(),
            restored_from: restored::pending(own).await?.map(|pending| pending.backup_at),
        })
    }
}

impl Handle<SetUpBackups> for Call {
    async fn handle(&self, command: SetUpBackups) -> Result<(), ApiError> {
        let (own, SetUpBackups { folder, bucket, every_hours, keep_days }) = (own(self)?, command);
        if !matches!((every_hours, keep_days), (None | Some(1..=720), None | Some(1..=3_650))) {
            return Err(failure(own, BackupProblem::BadSchedule));
        }
        if let Some(location) = Location::given(own, folder, bucket)? {
            let _lock = task::lock(own)?;
            schedule::prepare(&location).await?;
            schedule::save_location(own, &location).await?;
        }
        let mut plan = schedule::require_plan(own).await?;
        plan.every_hours = every_hours.unwrap_or(plan.every_hours);
        plan.keep_days = keep_days.unwrap_or(plan.keep_days);
        schedule::save_plan(own, &plan).await?;
        own.backup.wake.notify_one();
        Ok(())
    }
}

impl Handle<TurnOffBackups> for Call {
    async fn handle(&self, _: TurnOffBackups) -> Result<(), ApiError> {
        let own = own(self)?;
        own.store.delete_setting(schedule::PLAN).await.map_err(|error| storage(&error))?;
        crate::network::keys::forget(own, KEYS).await
    }
}

impl Handle<ChooseBackupFolder> for Call {
    async fn handle(&self, _: ChooseBackupFolder) -> Result<Option<String>, ApiError> {
        let opener = Arc::clone(&self.engine.ports.opener);
        let chosen = blocking(move || opener.ask_for_folder()).await?;
        Ok(chosen.map_err(|sentence| ApiError::new(Code::BadRequest, sentence))?.map(|path| path.display().to_string()))
    }
}

impl Handle<BackUpWorkspace> for Call {
    async fn handle(&self, command: BackUpWorkspace) -> Result<BackupMade, ApiError> {
        schedule::back_up(&self.host, Location::given(own(self)?, command.folder, command.bucket)?).await
    }
}

impl Handle<TestBackup> for Call {
    async fn handle(&self, _: TestBackup) -> Result<BackupSnapshot, ApiError> {
        schedule::test(own(self)?).await
    }
}

impl Handle<CancelBackup> for Call {
    async fn handle(&self, _: CancelBackup) -> Result<(), ApiError> {
        own(self)?.backup.cancelled.send_replace(true);
        Ok(())
    }
}

impl Handle<ListBackups> for Call {
    async fn handle(&self, command: ListBackups) -> Result<Vec<BackupSnapshot>, ApiError> {
        let own = own(self)?;
        let location = match Location::given(own, command.folder, command.bucket)? {
            Some(location) => location,
            None => Location::saved(own, &schedule::require_plan(own).await?.location).await?,
        };
        let repositories = match command.recovery_key {
            Some(key) => Repository::find(&location, &key.0).await?,
            None => vec![Repository::open(location, &Status::read(own).installation).await?],
        };
        Ok(restore::snapshots(&repositories).into_iter().map(|(repository, id)| repository.describe(id)).collect())
    }
}

impl Handle<RestoreWorkspace> for Call {
    async fn handle(&self, mut command: RestoreWorkspace) -> Result<BackupSnapshot, ApiError> {
        let own = own(self)?;
        let location = Location::given(own, command.folder.take(), command.bucket.take())?;
        restore::restore(&self.host, location.ok_or_else(|| failure(own, BackupProblem::NoLocation))?, command).await
    }
}
