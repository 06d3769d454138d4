//! A workspace's files, plain or encrypted. Each file's first bytes say which, so a half-converted folder works.

use std::fs::File;
use std::io::{self, BufReader, Read, Seek, SeekFrom, Write};
use std::path::Path;
use std::sync::{Arc, PoisonError, RwLock};

use crate::{Error, Key, MAGIC, StreamReader, StreamWriter, is_encrypted};

/// How new files are written. Plain files can be read in every mode.
#[derive(Debug, Clone, Default)]
pub enum Mode {
    #[default]
    Plain,
    Encrypted(Key),
    /// Encryption is being turned off: new files are plain, and the key reads the rest.
    Decrypting(Key),
}

/// Reads and writes files in one [`Mode`], which all clones share. The default is plain.
#[derive(Debug, Clone, Default)]
pub struct Files(Arc<RwLock<Mode>>);

impl Files {
    /// The extension of a file that is still being written. A killed process may leave one behind.
    pub const UNFINISHED: &str = "new";

    #[must_use]
    pub fn new(mode: Mode) -> Self {
        Self(Arc::new(RwLock::new(mode)))
    }

    #[must_use]
    pub fn mode(&self) -> Mode {
        self.0.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub fn set_mode(&self, mode: Mode) {
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = mode;
    }

    #[must_use]
    pub fn encrypts(&self) -> bool {
        matches!(self.mode(), Mode::Encrypted(_))
    }

    /// # Errors
    /// The file can't be opened or decrypted.
    pub fn open(&self, path: &Path) -> io::Result<Reader> {
        self.reader(File::open(path)?)
    }

    /// Reads an open file from its start.
    ///
    /// # Errors
    /// The file can't be read or decrypted.
    pub fn reader(&self, mut file: File) -> io::Result<Reader> {
        match (has_magic(&mut file)?, self.mode()) {
            (false, _) => Ok(Reader::Plain(file)),
            (true, Mode::Plain) => Err(Error::WrongKey.into()),
            (true, Mode::Encrypted(key) | Mode::Decrypting(key)) => Ok(Reader::Encrypted(Box::new(key.decrypt(file)?))),
        }
    }

    /// # Errors
    /// The file can't be read or decrypted.
    pub fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        self.open(path)?.read_to_end(&mut bytes)?;
        Ok(bytes)
    }

    /// Writes into an empty file, which is incomplete until [`Writer::finish`].
    ///
    /// # Errors
    /// The file can't be written.
    pub fn writer(&self, file: File) -> io::Result<Writer> {
        match self.mode() {
            Mode::Encrypted(key) => Ok(Writer::Encrypted(Box::new(key.encrypt(file)?))),
            Mode::Plain | Mode::Decrypting(_) => Ok(Writer::Plain(file)),
        }
    }

    /// Replaces `path` atomically and durably, and creates its folder if needed. Only the owner can read the file.
    ///
    /// # Errors
    /// `content` can't be read or the file can't be written. The old file is then untouched.
    pub fn write(&self, path: &Path, mut content: impl Read) -> io::Result<()> {
        self.write_with(path, move |writer| io::copy(&mut content, writer).map(drop))
    }

    /// Like [`write`](Self::write), with content that `fill` writes.
    ///
    /// # Errors
    /// `fill` fails or the file can't be written. The old file is then untouched.
    pub fn write_with(&self, path: &Path, fill: impl FnOnce(&mut Writer) -> io::Result<()>) -> io::Result<()> {
        let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."));
        std::fs::create_dir_all(folder)?;
        let suffix = format!(".{}", Self::UNFINISHED);
        let (file, unfinished) = tempfile::Builder::new().suffix(&suffix).tempfile_in(folder)?.into_parts();
        let mut writer = self.writer(file)?;
        let encrypted = matches!(writer, Writer::Encrypted(_));
        fill(&mut writer)?;
        writer.finish()?.sync_all()?;
        // `persist`, not a plain rename: on Windows it also clears the mark that keeps a temporary file off the disk
        let mut unfinished = Some(unfinished);
        disk::retry_while_in_use(|| {
            unfinished.take().map_or(Ok(()), |file| file.persist(path)).map_err(|failed| {
                unfinished = Some(failed.path);
                failed.error
            })
        })?;
        disk::sync_folder(folder)?;
        // A conversion that began meanwhile may have missed the file.
        if encrypted == self.encrypts() { Ok(()) } else { self.convert(path).map(drop) }
    }

    /// Rewrites a file in the current mode, atomically. Returns false if it was in that form already.
    ///
    /// # Errors
    /// The file can't be read, decrypted or written. It is then untouched.
    pub fn convert(&self, path: &Path) -> io::Result<bool> {
        let mut file = File::open(path)?;
        if has_magic(&mut file)? == self.encrypts() {
            return Ok(false);
        }
        self.write(path, self.reader(file)?).map(|()| true)
    }
}

fn has_magic(file: &mut File) -> io::Result<bool> {
    let mut start = Vec::new();
    file.rewind()?;
    file.take(MAGIC.len() as u64).read_to_end(&mut start)?;
    file.rewind()?;
    Ok(is_encrypted(&start))
}

/// A file's content.
pub enum Reader {
    Plain(File),
    Encrypted(Box<StreamReader<BufReader<File>>>),
}

impl Reader {
    /// The content's length in bytes.
    ///
    /// # Errors
    /// The file can't be read, or is truncated.
    pub fn size(&mut self) -> io::Result<u64> {
        let position = self.stream_position()?;
        let size = self.seek(SeekFrom::End(0))?;
        self.seek(SeekFrom::Start(position))?;
        Ok(size)
    }
}

impl Read for Reader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        match self {
            Self::Plain(file) => file.read(buffer),
            Self::Encrypted(stream) => stream.read(buffer),
        }
    }
}

impl Seek for Reader {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        match self {
            Self::Plain(file) => file.seek(to),
            Self::Encrypted(stream) => stream.seek(to),
        }
    }
}

impl std::fmt::Debug for Reader {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Reader(..)")
    }
}

/// A file that is written from start to end.
pub enum Writer {
    Plain(File),
    Encrypted(Box<StreamWriter<File>>),
}

impl Writer {
    /// # Errors
    /// The last chunk can't be written.
    pub fn finish(self) -> io::Result<File> {
        match self {
            Self::Plain(file) => Ok(file),
            Self::Encrypted(stream) => stream.finish(),
        }
    }
}

impl Write for Writer {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match self {
            Self::Plain(file) => file.write(bytes),
            Self::Encrypted(stream) => stream.write(bytes),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        match self {
            Self::Plain(file) => file.flush(),
            Self::Encrypted(stream) => stream.flush(),
        }
    }
}

impl std::fmt::Debug for Writer {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Writer(..)")
    }
}
