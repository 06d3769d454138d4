//! A request body that may be too large to hold in memory.

use std::io::{self, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};

use bytes::Bytes;
use encryption::{Files, Reader};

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
    /// Like `File`, for a workspace's file, which may be encrypted.
    Stored {
        path: PathBuf,
        len: usize,
        files: Files,
    },
}

/// How much of a file is read at a time while it is sent.
const PIECE: usize = 256 * 1024;

const UNREADABLE: EgressError = EgressError::BadRequest { reason: "a file cannot be read" };

impl Upload {
    #[must_use]
    pub fn len(&self) -> usize {
        match self {
            Upload::Bytes(bytes) => bytes.len(),
            Upload::File { len, .. } | Upload::Stored { len, .. } => *len,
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
    #[boxed::boxed]
    pub async fn chunk(&self, start: usize, most: usize) -> io::Result<Bytes> {
        let start = start.min(self.len());
        let end = start.saturating_add(most).min(self.len());
        match self {
            Upload::Bytes(bytes) => Ok(bytes.slice(start..end)),
            Upload::File { path, .. } | Upload::Stored { path, .. } => Ok(read(self.open(path)?, start, end).await?.0),
        }
    }

    pub(crate) fn body(&self) -> Result<reqwest::Body, EgressError> {
        let (mut file, len) = match self {
            Upload::Bytes(bytes) => return Ok(bytes.clone().into()),
            Upload::File { path, len } | Upload::Stored { path, len, .. } => {
                (self.open(path).map_err(|_| UNREADABLE)?, *len)
            }
        };
        // a server would wait for ever for the rest of a file that is too short
        if !file.size().is_ok_and(|size| size == len as u64) {
            return Err(UNREADABLE);
        }
        let pieces = futures::stream::try_unfold((file, 0), move |(file, start): (Reader, usize)| async move {
            if start == len {
                return io::Result::Ok(None);
            }
            let end = len.min(start.saturating_add(PIECE));
            let (piece, file) = read(file, start, end).await?;
            Ok(Some((piece, (file, end))))
        });
        Ok(reqwest::Body::wrap_stream(pieces))
    }

    fn open(&self, path: &Path) -> io::Result<Reader> {
        match self {
            Upload::Stored { files, .. } => files.open(path),
            Upload::Bytes(_) | Upload::File { .. } => std::fs::File::open(path).map(Reader::Plain),
        }
    }
}

async fn read(mut file: Reader, start: usize, end: usize) -> io::Result<(Bytes, Reader)> {
    tokio::task::spawn_blocking(move || {
        let mut bytes = vec![0; end - start];
        file.seek(SeekFrom::Start(start as u64))?;
        file.read_exact(&mut bytes)?;
        Ok((bytes.into(), file))
    })
    .await?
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
