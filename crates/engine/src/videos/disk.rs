//! A file on the disk, read a piece at a time. Changes are collected, and applied when it is copied.

use std::io::{Read, Seek, SeekFrom, Write};
use std::sync::atomic::{AtomicBool, Ordering};

use contract::{ApiError, BadFile, Code};

use crate::errors::storage_io;

/// So much is held of a file at once, unless a header is longer.
pub(super) const PIECE: usize = 1024 * 1024;

/// What was begun is no longer wanted.
pub(crate) fn stopped() -> ApiError {
    ApiError::new(Code::Stopped, "Cancelled. Nothing was added.")
}

const PATCHES_MAX: usize = 2_000_000;

pub(crate) trait Source: Read + Seek {}

impl<T: Read + Seek> Source for T {}

/// Replaces a range with `bytes`, or with zeros if there are none.
struct Patch {
    start: u64,
    end: u64,
    bytes: Box<[u8]>,
}

/// A video while it is looked through. Everything that takes long asks whether it is still wanted.
pub(super) struct Disk<'a> {
    file: &'a mut dyn Source,
    len: u64,
    stop: &'a AtomicBool,
    patches: Vec<Patch>,
}

impl<'a> Disk<'a> {
    pub fn new(file: &'a mut dyn Source, stop: &'a AtomicBool) -> Result<Self, ApiError> {
        let len = file.seek(SeekFrom::End(0)).map_err(|error| storage_io(&error))?;
        Ok(Self { file, len, stop, patches: Vec::new() })
    }

    pub const fn len(&self) -> u64 {
        self.len
    }

    pub fn wanted(&self) -> Result<(), ApiError> {
        if self.stop.load(Ordering::Relaxed) { Err(stopped()) } else { Ok(()) }
    }

    /// Fills `bytes` from `at` on; a file that ends before is not whole.
    pub fn read(&mut self, at: u64, bytes: &mut [u8]) -> Result<(), ApiError> {
        if at.saturating_add(bytes.len() as u64) > self.len {
            return Err(BadFile::DamagedVideo.into());
        }
        let read = self.file.seek(SeekFrom::Start(at)).and_then(|_| self.file.read_exact(bytes));
        read.map_err(|error| storage_io(&error))
    }

    /// The bytes between two places, at most `most` of them.
    pub fn bytes(&mut self, from: u64, to: u64, most: usize) -> Result<Vec<u8>, ApiError> {
        let length = to.checked_sub(from).and_then(|length| usize::try_from(length).ok());
        let length = length.filter(|length| *length <= most).ok_or(BadFile::DamagedVideo)?;
        let mut bytes = vec![0; length];
        self.read(from, &mut bytes)?;
        Ok(bytes)
    }

    /// At most `most` bytes from `at` on, fewer at the end of the file.
    pub fn up_to(&mut self, at: u64, most: usize) -> Result<Vec<u8>, ApiError> {
        let end = self.len.min(at.saturating_add(most as u64));
        if end <= at { Ok(Vec::new()) } else { self.bytes(at, end, most) }
    }

    pub fn write(&mut self, at: u64, bytes: &[u8]) -> Result<(), ApiError> {
        self.patch(Patch { start: at, end: at.saturating_add(bytes.len() as u64), bytes: bytes.into() })
    }

    /// Nothing but zeros between two places.
    pub fn erase(&mut self, from: u64, to: u64) -> Result<(), ApiError> {
        if from < to { self.patch(Patch { start: from, end: to, bytes: Box::default() }) } else { Ok(()) }
    }

    fn patch(&mut self, patch: Patch) -> Result<(), ApiError> {
        if patch.end > self.len || self.patches.len() >= PATCHES_MAX {
            return Err(BadFile::DamagedVideo.into());
        }
        self.patches.push(patch);
        Ok(())
    }

    /// Writes the changed file. Where changes overlap, the one that starts first wins.
    pub fn copy_to(mut self, to: &mut impl Write) -> Result<(), ApiError> {
        let mut patches = std::mem::take(&mut self.patches);
        patches.sort_by_key(|patch| patch.start);
        patches.push(Patch { start: self.len, end: self.len, bytes: Box::default() });
        let mut at = 0;
        for Patch { start, end, bytes } in patches {
            while at < end {
                self.wanted()?;
                let until = if at < start { start } else { end };
                let mut piece = vec![0; PIECE.min(usize::try_from(until - at).unwrap_or(PIECE))];
                if at < start {
                    self.read(at, &mut piece)?;
                } else if let Some(new) =
                    usize::try_from(at - start).ok().and_then(|from| bytes.get(from..from + piece.len()))
                {
                    piece.copy_from_slice(new);
                }
                to.write_all(&piece).map_err(|error| storage_io(&error))?;
                at += piece.len() as u64;
            }
        }
        Ok(())
    }
}
