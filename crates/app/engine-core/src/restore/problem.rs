//! A code and a sentence for each cause of failure.

use contract::backup::BackupProblem;
use contract::{ApiError, Code};

use crate::engine::Engine;

pub fn failure(engine: &Engine, problem: BackupProblem) -> ApiError {
    let t = engine.texts().backup;
    let (code, sentence) = match problem {
        BackupProblem::NoLocation => (Code::BadRequest, t.no_location()),
        BackupProblem::BadFolder => (Code::BadRequest, t.bad_folder()),
        BackupProblem::BadSchedule => (Code::BadRequest, t.bad_schedule()),
        BackupProblem::FolderMissing => (Code::NotFound, t.folder_missing()),
        BackupProblem::FolderFull => (Code::DiskFull, t.folder_full()),
        BackupProblem::FolderFailed => (Code::Storage, t.folder_failed()),
        BackupProblem::BucketDown => (Code::Unreachable, t.bucket_down()),
        BackupProblem::BucketRefused => (Code::NetworkRefused, t.bucket_refused()),
        BackupProblem::NoBackup => (Code::NotFound, t.no_backup()),
        BackupProblem::WrongKey => (Code::WrongKey, t.wrong_key()),
        BackupProblem::Damaged => (Code::Corrupt, t.damaged()),
        BackupProblem::Incomplete => (Code::Corrupt, t.incomplete()),
        BackupProblem::Newer => (Code::NewerSchema, t.newer()),
        BackupProblem::NotEmpty => (Code::BadRequest, t.not_empty()),
        BackupProblem::Busy => (Code::ProfileInUse, t.busy()),
        BackupProblem::Cancelled => (Code::Stopped, t.cancelled()),
        BackupProblem::NotConfirmed => (Code::BadRequest, t.not_confirmed()),
        BackupProblem::SeveralComputers => (Code::BadRequest, t.several_computers()),
        BackupProblem::DiskFull => (Code::DiskFull, t.disk_full()),
    };
    ApiError { backup: Some(problem), ..ApiError::new(code, sentence) }
}

pub fn is_damage(error: &ApiError) -> bool {
    matches!(error.backup, Some(BackupProblem::Damaged | BackupProblem::Incomplete))
}

/// `None` if the object is damaged or missing. A location that fails is still an error.
pub fn if_intact<T>(read: Result<T, ApiError>) -> Result<Option<T>, ApiError> {
    match read {
        Err(error) if is_damage(&error) => Ok(None),
        read => read.map(Some),
    }
}
