//! The files that an import names, by their address or by the name that this program exported them under: what stands for them in the
//! meantime, and how they get here.

use std::collections::BTreeMap;
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use contract::import::RowProblem;
use contract::{ApiError, BadFile};
use domain::id::MediaId;
use domain::media::{Media, MediaType};
use domain::post::Image;
use domain::text::ImageFacts;
use domain::video::{Video, VideoCodec};
use engine_core::blocking::blocking;
use engine_core::errors::{internal, storage_io};
use engine_core::files::Folder;
use engine_core::ports::Networks;
use engine_core::transfers::Transfer;
use engine_media::images;
use engine_media::videos::{self, Incoming};
use engine_planning::export::{FILES, file_name};
use jiff::Timestamp;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use url::Url;

use super::{StagingFolder, shortened};

/// Files that come at once.
pub(crate) const AT_ONCE: usize = 4;
/// All of them come within this, or those that are left stay out.
pub(crate) const WITHIN: Duration = Duration::from_secs(30 * 60);
/// Folders that are looked through for what was exported.
const FOLDERS_MAX: usize = 1_000;

/// Files that are wanted, by what stands for them in the drafts.
pub(crate) type Files = BTreeMap<MediaId, Source>;

/// What became of each: a file that can be used, or why it is none.
pub(crate) type Came = BTreeMap<MediaId, Result<Media, RowProblem>>;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Source {
    Address(Url),
    /// On a publishing service's own server, which may be a private one.
    Service(Url),
    /// What stands for it is the name that its bytes had. `about`: what the export tells of it.
    Exported {
        kind: MediaType,
        about: Option<Box<Media>>,
    },
}

/// The images of a part, from the columns that name and describe them.
pub(super) fn named(names: &str, alts: &str, files: &mut Files, problems: &mut Vec<RowProblem>) -> Vec<Image> {
    let mut alts = alts.split("||").map(|alt| alt.trim().to_owned());
    let mut images = Vec::new();
    for name in split(names) {
        match Source::read(&name) {
            Some((media, source)) => {
                files.entry(media).or_insert(source);
                images.push(Image { media, alt: alts.next().unwrap_or_default() });
            }
            None => problems.push(RowProblem::NoAddress { found: shortened(&name) }),
        }
    }
    images
}

/// An address may have commas itself: a piece that begins none belongs to the one before it.
fn split(names: &str) -> Vec<String> {
    let mut found: Vec<String> = Vec::new();
    // people also put each URL on its own line, or a space, semicolon or pipe between them
    let names = ["\n", " ", ";", "|"]
        .iter()
        .fold(names.to_owned(), |names, sign| names.replace(&format!("{sign}http"), ",http"));
    for piece in
        names.split(',').map(|piece| piece.trim_end_matches([' ', ';', '|'])).filter(|piece| !piece.trim().is_empty())
    {
        let begins = ["http", FILES].iter().any(|start| piece.trim_start().starts_with(start));
        match found.last_mut() {
            Some(last) if !begins => *last = format!("{last},{piece}"),
            _ => found.push(piece.trim().to_owned()),
        }
    }
    found
}

/// What the rules ask about a file that is still to come: only that it is there.
pub(super) fn unseen<'a>(source: Option<&Source>, alt: &'a str) -> ImageFacts<'a> {
    let video = Video { duration_ms: 0, codec: VideoCodec::Other, audio: None, rate: 0 };
    let video = source.is_some_and(Source::is_video).then_some(video);
    ImageFacts { alt, bytes: 0, mime: "", width: 0, height: 0, video }
}

fn kind_of(name: &str) -> Option<MediaType> {
    use MediaType::{Gif, Jpeg, Mkv, Mov, Mp4, Png, WebM, Webp};
    let (_, ending) = name.rsplit_once('.')?;
    [Jpeg, Png, Webp, Gif, Mp4, Mov, WebM, Mkv].into_iter().find(|kind| ending.eq_ignore_ascii_case(kind.extension()))
}

impl Source {
    fn read(name: &str) -> Option<(MediaId, Self)> {
        if let Some(file) = name.strip_prefix(FILES).and_then(|file| file.strip_prefix('/')) {
            let (id, _) = file.split_once('.')?;
            return Some((id.parse().ok()?, Self::Exported { kind: kind_of(file)?, about: None }));
        }
        let address = Url::parse(name).ok().filter(|url| matches!(url.scheme(), "http" | "https"))?;
        Some((MediaId::of(address.as_str().as_bytes()), Self::Address(address)))
    }

    fn is_video(&self) -> bool {
        match self {
            Self::Address(url) | Self::Service(url) => kind_of(url.path()).is_some_and(MediaType::is_video),
            Self::Exported { kind, .. } => kind.is_video(),
        }
    }

    pub fn is_on_the_web(&self) -> bool {
        matches!(self, Self::Address(_) | Self::Service(_))
    }

    /// What a person finds it by.
    fn shown(&self, id: MediaId) -> String {
        match self {
            Self::Address(url) | Self::Service(url) => shortened(url.as_str()),
            Self::Exported { about: Some(media), .. } => shortened(&media.name),
            Self::Exported { kind, about: None } => shortened(&file_name(id, *kind)),
        }
    }
}

/// What it takes to get files.
#[derive(Debug)]
pub(crate) struct Fetching {
    pub networks: Arc<dyn Networks>,
    pub staging: Arc<StagingFolder>,
    /// Where exports lie.
    pub documents: PathBuf,
    /// The imported file's folder, if it is known.
    pub beside: Option<PathBuf>,
    pub ffmpeg: Option<PathBuf>,
    pub decoders: imaging::Decoders,
    /// So many images are decoded at once.
    pub places: Arc<Semaphore>,
    pub now: Timestamp,
}

impl Fetching {
    /// Gets all of them, and keeps what can be used in the staging folder.
    ///
    /// # Errors
    /// The disk, or a person who stopped it.
    pub async fn all(self, files: Files, transfer: &Transfer) -> Result<Came, ApiError> {
        transfer.expect(files.len());
        let (begun, fetching) = (Instant::now(), Arc::new(self));
        let (mut waiting, mut coming, mut came) = (files.into_iter(), JoinSet::new(), Came::new());
        loop {
            while coming.len() < AT_ONCE
                && let Some((id, source)) = waiting.next()
            {
                if begun.elapsed() > WITHIN {
                    came.insert(id, Err(RowProblem::NoFile { found: source.shown(id) }));
                    continue;
                }
                let fetching = Arc::clone(&fetching);
                coming.spawn(async move { fetching.one(id, source).await.map(|file| (id, file)) });
            }
            let done = tokio::select! {
                done = coming.join_next() => done,
                stopped = transfer.stopped() => return Err(stopped),
            };
            let Some(done) = done else { return Ok(came) };
            came.extend([done.map_err(|error| internal(&error))??]);
            transfer.step();
        }
    }

    async fn one(&self, id: MediaId, source: Source) -> Result<Result<Media, RowProblem>, ApiError> {
        let found = source.shown(id);
        let services = self.networks.services().filter(|_| matches!(source, Source::Service(_)));
        let (name, bytes, about) = match source {
            Source::Address(url) | Source::Service(url) => {
                let name = url.path_segments().and_then(|mut path| path.next_back()).unwrap_or_default().to_owned();
                let read = match services {
                    Some(services) => services.read_file(url.as_str(), images::FILE_MAX).await,
                    None => self.networks.read_file(url.as_str(), images::FILE_MAX).await,
                };
                match read {
                    Ok(bytes) => (name, Got::Whole(bytes), None),
                    Err(error) => {
                        tracing::info!(reason = %error, "a file of an import did not come");
                        return Ok(Err(RowProblem::NoFile { found }));
                    }
                }
            }
            Source::Exported { kind, about } => {
                let (documents, beside) = (self.documents.clone(), self.beside.clone());
                let looking = blocking(move || exported(beside, &documents, id, kind)).await;
                match looking? {
                    Some(path) => (String::new(), Got::At(path, kind), about),
                    None => return Ok(Err(RowProblem::NoFile { found })),
                }
            }
        };
        let place = self.places.acquire().await.map_err(|error| internal(&error))?;
        let (staging, ffmpeg, now) = (Arc::clone(&self.staging), self.ffmpeg.clone(), self.now);
        let decoders = self.decoders.clone();
        let taking = blocking(move || take(staging.folder(), &name, bytes, ffmpeg.as_deref(), &decoders, now));
        let taken = taking.await?;
        drop(place);
        match taken {
            Ok(media) => Ok(Ok(match about {
                Some(about) => Media { deleted: about.deleted, ..media.with(about.text()) },
                None => media,
            })),
            Err(error) => match error.file {
                Some(file) => Ok(Err(RowProblem::BadFile { found, file })),
                None => Err(error),
            },
        }
    }
}

enum Got {
    Whole(Vec<u8>),
    At(PathBuf, MediaType),
}

/// A file of this name beside the imported file, or in one of the folders that were exported to.
fn exported(beside: Option<PathBuf>, documents: &Path, id: MediaId, kind: MediaType) -> Option<PathBuf> {
    let name = file_name(id, kind);
    let exports = std::fs::read_dir(documents).into_iter().flatten().flatten().take(FOLDERS_MAX);
    let mut paths = beside.into_iter().chain(exports.map(|folder| folder.path())).map(|folder| folder.join(&name));
    // a link in someone else's export could point to any picture on this computer
    paths.find(|path| path.symlink_metadata().is_ok_and(|found| found.is_file()))
}

/// Takes a file in as the library does: decoded, or looked through if it is a video. Blocks.
fn take(
    profile: &Folder,
    name: &str,
    got: Got,
    ffmpeg: Option<&Path>,
    decoders: &imaging::Decoders,
    now: Timestamp,
) -> Result<Media, ApiError> {
    let video = match got {
        Got::At(path, kind) if kind.is_video() => {
            Incoming::new(std::fs::File::open(path).map_err(|error| storage_io(&error))?, name.to_owned())
        }
        Got::At(path, kind) => {
            let mut bytes = Vec::new();
            // one more than are taken, so that a larger file is told from one that fits
            let file = std::fs::File::open(path).map(|file| file.take(images::FILE_MAX as u64 + 1));
            file.and_then(|mut file| file.read_to_end(&mut bytes)).map_err(|error| storage_io(&error))?;
            if kind.is_attachment() {
                let taken = engine_media::attachments::take_exported(name, &bytes, now)?;
                return images::store(profile, &taken).map(|()| taken.media);
            }
            return image(profile, name, &bytes, decoders, now);
        }
        Got::Whole(bytes) => match image(profile, name, &bytes, decoders, now) {
            Err(error) if error.file == Some(BadFile::Video) => {
                Incoming::new(std::io::Cursor::new(bytes), name.to_owned())
            }
            taken => return taken,
        },
    };
    videos::take_in(video, profile, ffmpeg, now)
}

fn image(
    profile: &Folder,
    name: &str,
    bytes: &[u8],
    decoders: &imaging::Decoders,
    now: Timestamp,
) -> Result<Media, ApiError> {
    let taken = images::take_with(name, bytes, false, decoders, now)?;
    images::store(profile, &taken)?;
    Ok(taken.media)
}
