//! A request body that may be too large to hold in memory.

use std::io::{self, SeekFrom};
use std::path::PathBuf;

use bytes::Bytes;
use tokio::io::{AsyncReadExt, AsyncSeekExt};

use crate::error::EgressError;

/// Bytes in memory, or a file that is streamed from disk while it is sent. Cheap to clone.
#[derive(Clone)]
pub enum Upload {
    Bytes(Bytes),
    /// The file must not change, and must have this length.
    File {
        path: PathBuf,
        len: usize,
    },
}

const UNREADABLE: EgressError = EgressError::BadRequest { reason: "a file cannot be read" };

impl Upload {
    #[must_use]
    pub fn len(&self) -> usize {
        match self {
            Upload::Bytes(bytes) => bytes.len(),
            Upload::File { len, .. } => *len,
        }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Up to `most` bytes from `start`, for uploads in chunks. Empty past the end.
    ///
    /// # Errors
    /// The file cannot be read, or is shorter than stated.
    pub async fn chunk(&self, start: usize, most: usize) -> io::Result<Bytes> {
        let start = start.min(self.len());
        let end = start.saturating_add(most).min(self.len());
        match self {
            Upload::Bytes(bytes) => Ok(bytes.slice(start..end)),
            Upload::File { path, .. } => {
                let mut file = tokio::fs::File::open(path).await?;
                file.seek(SeekFrom::Start(start as u64)).await?;
                let mut chunk = vec![0; end - start];
                file.read_exact(&mut chunk).await?;
                Ok(chunk.into())
            }
        }
    }

    pub(crate) fn body(&self) -> Result<reqwest::Body, EgressError> {
        match self {
            Upload::Bytes(bytes) => Ok(bytes.clone().into()),
            Upload::File { path, len } => {
                let file = std::fs::File::open(path).map_err(|_| UNREADABLE)?;
                // a server would wait for ever for the rest of a file that is too short
                if !file.metadata().is_ok_and(|data| data.len() == *len as u64) {
                    return Err(UNREADABLE);
                }
                Ok(tokio::fs::File::from_std(file).into())
            }
        }
    }
}

impl std::fmt::Debug for Upload {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Upload({})", self.len())
    }
}

impl<T: Into<Bytes>> From<T> for Upload {
    fn from(bytes: T) -> Upload {
        Upload::Bytes(bytes.into())
    }
}
