//! Finds and reads the photos in a folder that a sync client fills. It never writes there, and never opens a placeholder, which
//! would download it.

use std::collections::BTreeSet;
use std::fs::{self, File, Metadata};
use std::io::Read;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use contract::{ApiError, BadFile};
use engine_assistant::ai::bad_request;
use engine_core::texts::Texts;

const ENTRIES_MAX: usize = 20_000;
const SKIPPED_NAMED_MAX: usize = 20;
/// What phones and file managers put beside photos.
const SIDECARS: &[&str] = &["aae", "xmp", "db", "ini"];
const PHOTOS: &[&str] = &["jpg", "jpeg", "jfif", "png", "webp", "heic", "heif", "hif", "avif"];
const VIDEOS: &[&str] = &["mov", "mp4", "m4v", "webm", "mkv", "3gp"];
/// What follows a photo's name while it is in the cloud (iCloud, Nextcloud) or on its way (Syncthing, browsers, Resilio).
const UNFINISHED: &[&str] = &["icloud", "nextcloud", "owncloud", "tmp", "part", "partial", "crdownload", "!sync"];
/// Thumbnails and deleted files of a NAS or of Windows. Those of sync clients are hidden.
const SKIPPED: &[&str] = &["@eadir", "#recycle", "#snapshot", "@recycle", "$recycle.bin"];

#[derive(Debug, Clone)]
pub(super) struct Found {
    pub path: PathBuf,
    pub bytes: u64,
    pub modified: Option<SystemTime>,
}

#[derive(Debug, Default)]
pub(super) struct Listing {
    pub photos: Vec<Found>,
    /// Photos that have their name and size here, and their content in the cloud.
    pub placeholders: Vec<Found>,
    pub unfinished: usize,
    pub videos: usize,
    /// The first names of the files that aren't photos.
    pub skipped: BTreeSet<String>,
    /// Everything that was looked at.
    pub entries: usize,
}

impl Listing {
    /// Adds a file of any name, or a folder's photos. Links inside a folder aren't followed. Blocks.
    pub(super) fn add(&mut self, path: &Path, texts: &Texts) -> Result<(), ApiError> {
        let missing = || bad_request(&texts.photos.missing(&path.display().to_string()));
        let about = fs::metadata(path).ok().filter(|_| path.is_absolute()).ok_or_else(missing)?;
        if !about.is_dir() {
            match VIDEOS.contains(&split(&path.to_string_lossy().to_lowercase()).1) {
                true => self.skip(path, true),
                false => self.add_photo(path.to_owned(), &about),
            }
            return Ok(());
        }
        fs::read_dir(path).map_err(|error| missing().with_detail(error.to_string()))?;
        let mut folders = vec![path.to_owned()];
        while let Some(folder) = folders.pop() {
            for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
                self.entries += 1;
                if self.entries > ENTRIES_MAX {
                    return Err(bad_request(texts.photos.large_folder()));
                }
                let name = entry.file_name().to_string_lossy().to_ascii_lowercase();
                let (stem, ending) = split(&name);
                // Nextcloud downloads to `.name.jpg.~1a2b`
                if PHOTOS.contains(&split(stem).1) && (UNFINISHED.contains(&ending) || ending.starts_with('~')) {
                    self.unfinished += 1;
                } else if name.starts_with('.') || SKIPPED.contains(&name.as_str()) || ending == "photoslibrary" {
                    continue;
                } else if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                    folders.push(entry.path());
                } else if SIDECARS.contains(&ending) {
                    continue;
                } else if !PHOTOS.contains(&ending) {
                    self.skip(&entry.path(), VIDEOS.contains(&ending));
                } else if let Ok(about) = entry.metadata() {
                    self.add_photo(entry.path(), &about);
                }
            }
        }
        Ok(())
    }

    fn skip(&mut self, path: &Path, is_video: bool) {
        self.videos += usize::from(is_video);
        self.skipped.insert(path.file_name().unwrap_or_default().to_string_lossy().into_owned());
        if self.skipped.len() > SKIPPED_NAMED_MAX {
            self.skipped.pop_last();
        }
    }

    fn add_photo(&mut self, path: PathBuf, about: &Metadata) {
        let list = if about.len() == 0 || is_in_cloud(about) { &mut self.placeholders } else { &mut self.photos };
        list.extend(about.is_file().then(|| Found { path, bytes: about.len(), modified: about.modified().ok() }));
    }
}

fn split(name: &str) -> (&str, &str) {
    name.rsplit_once('.').unwrap_or((name, ""))
}

/// `FILE_ATTRIBUTE_OFFLINE`, `RECALL_ON_OPEN` or `RECALL_ON_DATA_ACCESS`.
#[cfg(windows)]
fn is_in_cloud(about: &Metadata) -> bool {
    std::os::windows::fs::MetadataExt::file_attributes(about) & (0x1000 | 0x4_0000 | 0x40_0000) != 0
}

/// `SF_DATALESS`.
#[cfg(target_os = "macos")]
fn is_in_cloud(about: &Metadata) -> bool {
    std::os::macos::fs::MetadataExt::st_flags(about) & 0x4000_0000 != 0
}

#[cfg(not(any(windows, target_os = "macos")))]
fn is_in_cloud(_: &Metadata) -> bool {
    false
}

impl Found {
    pub(super) fn name(&self) -> String {
        self.path.file_name().unwrap_or_default().to_string_lossy().into_owned()
    }

    /// A file that is still being written is [`BadFile::Damaged`]. Blocks.
    pub(super) fn read(&self, texts: &Texts) -> Result<Vec<u8>, ApiError> {
        let size = usize::try_from(self.bytes).ok().filter(|size| *size <= imaging::FILE_MAX);
        let mut bytes = Vec::with_capacity(size.ok_or(BadFile::ManyBytes)?);
        let read = File::open(&self.path).and_then(|file| file.take(self.bytes).read_to_end(&mut bytes));
        let after = read
            .and_then(|_| fs::metadata(&self.path))
            .map_err(|error| bad_request(texts.photos.unreadable()).with_detail(error.to_string()))?;
        let has_changed = (after.len(), after.modified().ok()) != (self.bytes, self.modified);
        // Some clients reserve the whole size first. A JPEG may be padded, and its decoder checks for its end.
        let is_hollow = !bytes.starts_with(b"\xff\xd8") && bytes.iter().rev().take(4_096).all(|byte| *byte == 0);
        if has_changed || is_hollow { Err(BadFile::Damaged.into()) } else { Ok(bytes) }
    }
}
