//! Looks at a database without writing: what schema is it, and is it whole enough to open?

use std::fs::File;
use std::io::Read;
use std::path::Path;

use encryption::Key;

use crate::error::{Damage, OpenError};
use crate::open::connect;
use crate::open::files::beside;
use crate::open::wal::{self, be32};

/// "SEND", in the header of every database of ours.
pub(crate) const APPLICATION: u32 = 0x5345_4e44;

const MAGIC: &[u8] = b"SQLite format 3\0";
const HEADER: usize = 100;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Peek {
    Absent,
    Database { schema: u32 },
}

/// The key that a file needs: none if it is a plain database. Not for a database that this process has open, because closing a
/// file drops the process's POSIX locks on it.
pub(crate) fn key_for<'a>(database: &Path, key: Option<&'a Key>) -> Result<Option<&'a Key>, OpenError> {
    let mut start = Vec::new();
    if key.is_some() {
        let read = File::open(database).and_then(|file| file.take(MAGIC.len() as u64).read_to_end(&mut start));
        read.map_err(OpenError::io(database))?;
    }
    Ok(key.filter(|_| start != MAGIC))
}

/// # Errors
/// The file is damaged in a way that shows from outside, belongs to another program, or cannot be read. A wrong key looks like damage.
pub(crate) async fn peek(database: &Path, key: Option<&Key>) -> Result<Peek, OpenError> {
    match look(database, key).await {
        // another process may have been writing while we read; damage stays
        Err(OpenError::Corrupt(Damage::Log | Damage::Check(_))) => look(database, key).await,
        seen => seen,
    }
}

async fn look(database: &Path, key: Option<&Key>) -> Result<Peek, OpenError> {
    let mut file = match File::open(database) {
        Ok(file) => file,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(Peek::Absent),
        Err(error) => return Err(OpenError::io(database)(error)),
    };
    let length = file.metadata().map_err(OpenError::io(database))?.len();
    if length == 0 {
        return Err(OpenError::Corrupt(Damage::Empty));
    }
    let mut header = Vec::with_capacity(HEADER);
    file.by_ref().take(HEADER as u64).read_to_end(&mut header).map_err(OpenError::io(database))?;
    let is_plain = header.starts_with(MAGIC);
    if !is_plain && key.is_none() {
        return Err(OpenError::Corrupt(Damage::NotADatabase));
    }
    let log_path = beside(database, "-wal");
    let log = wal::read(&log_path).map_err(OpenError::io(log_path))?.map_err(OpenError::Corrupt)?.unwrap_or_default();
    if !is_plain {
        let (schema, application) = connect::header(database, key, log.first_page.is_some()).await?;
        let schema = u32::try_from(schema).ok().filter(|_| application == i64::from(APPLICATION));
        return schema.map(|schema| Peek::Database { schema }).ok_or(OpenError::Corrupt(Damage::Foreign));
    }
    if !log.committed && is_cut_off(&header, length) {
        return Err(OpenError::Corrupt(Damage::Truncated));
    }
    let newest = log.first_page.as_deref().unwrap_or(&header);
    match (be32(newest, 60), be32(newest, 68)) {
        (Some(schema), Some(APPLICATION)) => Ok(Peek::Database { schema }),
        (Some(_), Some(_)) => Err(OpenError::Corrupt(Damage::Foreign)),
        _ => Err(OpenError::Corrupt(Damage::Truncated)),
    }
}

/// The header counts more pages than the file has (<https://www.sqlite.org/fileformat2.html#in_header_database_size>).
fn is_cut_off(header: &[u8], length: u64) -> bool {
    let page_size = match header.get(16..18) {
        Some(&[0, 1]) => 65_536,
        Some(&[high, low]) => u64::from(u16::from_be_bytes([high, low])),
        _ => return true,
    };
    let Some(pages) = be32(header, 28) else { return true };
    // the count is only valid when both change counters agree
    let counted = be32(header, 24) == be32(header, 92);
    length < page_size || (counted && length / page_size.max(1) < u64::from(pages))
}
