//! The figures of Insights and the delivery log, as lines of JSON.

use contract::ApiError;
use tokio::io::AsyncWriteExt as _;

use super::folder::Folder;
use crate::engine::Engine;
use crate::errors::{storage, storage_io};
use crate::transfers::Transfer;

pub(super) async fn write(engine: &Engine, folder: &Folder, transfer: &Transfer) -> Result<(), ApiError> {
    for mut dump in engine.store.dumps().await.map_err(|error| storage(&error))? {
        let file = crate::files::private(&folder.path(&format!("{}.jsonl", dump.name)));
        let mut file = tokio::fs::File::from_std(file.map_err(|error| storage_io(&error))?);
        while let Some(lines) = engine.store.next_lines(&mut dump).await.map_err(|error| storage(&error))? {
            transfer.wanted()?;
            file.write_all(lines.as_bytes()).await.map_err(|error| storage_io(&error))?;
        }
        // only a flush reports that the last write failed
        file.flush().await.map_err(|error| storage_io(&error))?;
        file.sync_all().await.map_err(|error| storage_io(&error))?;
    }
    Ok(())
}
