//! A finished Reel: storing it with its words, and finding it again.

use contract::ApiError;
use contract::image_cards::CardWarning;
use domain::document::reel::Reel;
use domain::document::subtitles::{Sentence, Subtitles};
use domain::document::{Body as _, Document, Write};
use domain::id::MediaId;
use domain::media::Media;
use domain::post::Draft;
use domain::{Mutation, Reject};
use engine_core::engine::{Engine, History, Note};
use engine_core::errors::storage;
use engine_media::images;

use super::place;
use super::wishes::pictures_of;
use crate::swap::Swap;

/// Its files are on disk, but nothing refers to them yet.
pub(super) struct Made {
    pub video: Media,
    pub cover: Media,
    pub reel: Reel,
    pub warnings: Vec<CardWarning>,
}

/// A post's Reel, and a copy for the accounts that can't take its size. The copy is a Reel too, so it follows every correction.
pub(super) struct Sizes {
    pub main: Made,
    pub smaller: Option<Made>,
}

impl Made {
    pub const fn files(&self) -> [MediaId; 2] {
        [self.video.id, self.cover.id]
    }

    /// Stores its words and its script, and only then adds the video to the library. Returns what takes it out of the library.
    #[boxed::boxed]
    pub async fn store(&self, engine: &Engine) -> Result<Option<u64>, ApiError> {
        for file in [&self.cover, &self.video] {
            // adding it again would put it into the library
            if engine.store.media(&[file.id]).await.map_err(storage)?.is_empty() {
                let media = Media { deleted: true, ..file.clone() };
                let note = Note { history: History::Unlisted, ..Note::default() };
                engine.mutate_noting(Mutation::AddMedia { media }, note).await?;
            }
        }
        for text in self.texts(engine).await? {
            let Some(id) = text.derived_id() else { continue };
            if engine.document::<Subtitles>(id).await?.is_none() {
                engine.mutate(Mutation::WriteDocument(Write::edit(id, &text, None))).await?;
            }
        }
        let id = Reel::id_of(self.video.id);
        let known = engine.document::<Reel>(id).await?.map(|known| known.text);
        let reel = self.reel.clone().checked().map_err(crate::invalid)?;
        // the same script gives the same video, which must not lose its way back
        if known.is_none_or(|known| known != reel && reel.post.is_some_and(|post| reel.has_way_back(post))) {
            engine.mutate(Mutation::WriteDocument(Write::edit(id, &reel, None))).await?;
        }
        match engine.mutate(Mutation::ImportMedia { media: vec![self.video.clone()] }).await {
            Err(error) if error.reject.as_deref() == Some(&Reject::Exists) => Ok(None),
            done => Ok(done?.undo()),
        }
    }

    /// The script's words, and those that its photos and clips show themselves, such as a card's or burned-in subtitles.
    async fn texts(&self, engine: &Engine) -> Result<Vec<Subtitles>, ApiError> {
        let footage = self.reel.script.footage().collect();
        let shown = engine.file_subtitles(&footage).await?.into_iter().filter(|text| text.burned_in);
        let untimed = |sentence: Sentence| Sentence { start_ms: 0, end_ms: 0, ..sentence };
        let mut texts = self.reel.texts();
        if let Some(of_video) = texts.iter_mut().find(|text| text.video == Some(self.video.id)) {
            of_video.sentences.extend(shown.flat_map(|text| text.sentences).map(untimed));
        }
        Ok(texts)
    }
}

/// Removes a render's files unless they were stored. Retention and erasure only find files that have a record.
pub(super) async fn remove_unstored(engine: &Engine, files: &[MediaId]) {
    let removing = async {
        let known = engine.store.media(files).await.map_err(storage)?;
        for file in files {
            if known.iter().all(|known| known.id != *file) {
                images::remove(&engine.folder, *file).await?;
            }
        }
        Ok::<(), ApiError>(())
    };
    if let Err(error) = removing.await {
        tracing::warn!(code = ?error.code, "the files of an unwanted Reel were not removed");
    }
}

/// The Reels whose videos are among these files.
pub(crate) async fn of_files(engine: &Engine, files: &[MediaId]) -> Result<Vec<Reel>, ApiError> {
    let mut reels = Vec::new();
    for files in files.chunks(Media::TOGETHER_MAX) {
        let ids: Vec<_> = files.iter().copied().map(Reel::id_of).collect();
        let documents = engine.store.documents_by_id(&ids).await.map_err(storage)?;
        reels.extend(documents.iter().filter_map(Document::read::<Reel>).map(|reel| reel.text));
    }
    Ok(reels)
}

pub(crate) async fn all_shown_by(engine: &Engine, draft: &Draft) -> Result<Vec<Reel>, ApiError> {
    of_files(engine, &Vec::from_iter(pictures_of(draft))).await
}

/// The draft's Reel. If accounts have different ones, the shared one.
///
/// # Errors
/// The database can't be read.
#[boxed::boxed]
pub async fn shown_by(engine: &Engine, draft: &Draft) -> Result<Option<Reel>, ApiError> {
    let reels = all_shown_by(engine, draft).await?;
    let position = |reel: &Reel| crate::swap::images(draft).position(|image| Some(image.media) == reel.video);
    Ok(reels.into_iter().min_by_key(position))
}

/// Shows the Reel itself in place of its copies, so that all accounts lose or replace it together.
#[boxed::boxed]
pub(super) async fn drop_copies(engine: &Engine, swap: &mut Swap, reel: &Reel) -> Result<(), ApiError> {
    for other in all_shown_by(engine, &swap.to.draft).await? {
        if other.video != reel.video && other.script == reel.script {
            place::swap(&mut swap.to.draft, &other, reel);
            swap.retire_if_unused(other.video);
        }
    }
    Ok(())
}
