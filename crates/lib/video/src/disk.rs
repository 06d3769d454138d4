//! A file on the disk, read a piece at a time. Changes are collected, and applied when it is copied.

use std::io::{Read, Seek, SeekFrom, Write};
use std::sync::atomic::{AtomicBool, Ordering};

use contract::BadFile;

use super::Error;

/// So much is held of a file at once, unless a header is longer.
pub const PIECE: usize = 1024 * 1024;

const PATCHES_MAX: usize = 2_000_000;

pub trait Source: Read + Seek {}

impl<T: Read + Seek> Source for T {}

/// Replaces a range with `bytes`, or with zeros if there are none.
#[derive(Clone)]
struct Patch {
    start: u64,
    end: u64,
    bytes: Box<[u8]>,
}

/// A video while it is looked through. Everything that takes long asks whether it is still wanted.
pub struct Disk<'a> {
    file: &'a mut dyn Source,
    len: u64,
    stop: &'a AtomicBool,
    patches: Vec<Patch>,
}

impl std::fmt::Debug for Disk<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Disk").field("len", &self.len).finish_non_exhaustive()
    }
}

impl<'a> Disk<'a> {
    pub fn new(file: &'a mut dyn Source, stop: &'a AtomicBool) -> Result<Self, Error> {
        let len = file.seek(SeekFrom::End(0))?;
        Ok(Self { file, len, stop, patches: Vec::new() })
    }

    pub const fn size(&self) -> u64 {
        self.len
    }

    pub(super) fn wanted(&self) -> Result<(), Error> {
        if self.stop.load(Ordering::Relaxed) { Err(Error::Stopped) } else { Ok(()) }
    }

    /// Fills `bytes` from `at` on; a file that ends before is not whole.
    pub(super) fn read(&mut self, at: u64, bytes: &mut [u8]) -> Result<(), Error> {
        if at.saturating_add(bytes.len() as u64) > self.len {
            return Err(BadFile::DamagedVideo.into());
        }
        let read = self.file.seek(SeekFrom::Start(at)).and_then(|_| self.file.read_exact(bytes));
        Ok(read?)
    }

    /// The bytes between two places, at most `most` of them.
    pub(super) fn bytes(&mut self, from: u64, to: u64, most: usize) -> Result<Vec<u8>, Error> {
        let length = to.checked_sub(from).and_then(|length| usize::try_from(length).ok());
        let length = length.filter(|length| *length <= most).ok_or(BadFile::DamagedVideo)?;
        let mut bytes = vec![0; length];
        self.read(from, &mut bytes)?;
        Ok(bytes)
    }

    /// At most `most` bytes from `at` on, fewer at the end of the file.
    pub(super) fn up_to(&mut self, at: u64, most: usize) -> Result<Vec<u8>, Error> {
        let end = self.len.min(at.saturating_add(most as u64));
        if end <= at { Ok(Vec::new()) } else { self.bytes(at, end, most) }
    }

    pub(super) fn write(&mut self, at: u64, bytes: &[u8]) -> Result<(), Error> {
        self.patch(Patch { start: at, end: at.saturating_add(bytes.len() as u64), bytes: bytes.into() })
    }

    /// Nothing but zeros between two places.
    pub(super) fn erase(&mut self, from: u64, to: u64) -> Result<(), Error> {
        if from < to { self.patch(Patch { start: from, end: to, bytes: Box::default() }) } else { Ok(()) }
    }

    fn patch(&mut self, patch: Patch) -> Result<(), Error> {
        if patch.end > self.len || self.patches.len() >= PATCHES_MAX {
            return Err(BadFile::DamagedVideo.into());
        }
        self.patches.push(patch);
        Ok(())
    }

    /// Writes the changed file. Where changes overlap, the one that starts first wins.
    pub fn copy_to(&mut self, to: &mut impl Write) -> Result<(), Error> {
        let mut patches = self.patches.clone();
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
                to.write_all(&piece)?;
                at += piece.len() as u64;
            }
        }
        Ok(())
    }
}
