//! Finds the plan's cards and Reels that no record, version or undo names.
//!
//! A card goes with all of its slides and sizes or not at all, because a post that shows one may need the others.

use std::collections::{BTreeSet, HashSet};

use domain::Key;
use domain::document::Document;
use domain::document::image_card::ImageCard;
use domain::document::reel::Reel;
use domain::id::MediaId;
use domain::privacy::ids_in;
use jiff::Timestamp;
use sea_orm::ConnectionTrait;

use super::{Batch, USING_FILES, scan};
use crate::error::StoreError;
use crate::store::Store;
use crate::table::from_json;
use crate::time::micros;

const LOG_TEXT: &str = "data || ifnull(inverse, '')";
/// Entries of the history that only make, describe, offer or retire a file. They are no version of anything.
const PASSING: &str = "'import_media', 'add_media', 'delete_media', 'add_image_card', 'edit_image_card', 'edit_reel', \
    'edit_subtitles', 'add_post_wish', 'edit_post_wish'";

/// Files that may be deleted.
#[derive(Debug)]
pub struct Unnamed {
    files: BTreeSet<MediaId>,
    /// The newest entry of the history when the search began.
    last_entry: u64,
    before: Timestamp,
}

impl Unnamed {
    pub fn is_empty(&self) -> bool {
        self.files.is_empty()
    }

    /// None of them if a change has named one since they were found.
    pub(super) async fn still_unnamed(&self, db: &impl ConnectionTrait) -> Result<Vec<Key>, StoreError> {
        let since = format!("seq >= {} AND at >= {}", self.last_entry, micros(self.before));
        let names_one = |_, text: String| Ok(files_in(&text).find(|file| self.files.contains(file)));
        let named = scan(db, "mutation_log", LOG_TEXT, &since, names_one).await?;
        Ok(if named.is_empty() { self.files.iter().copied().map(Key::Media).collect() } else { Vec::new() })
    }
}

/// A card or a Reel of the plan.
struct Drawing {
    document: String,
    own: Vec<MediaId>,
    /// Its own files, and those that it shows or replaced.
    named: Vec<MediaId>,
}

impl Drawing {
    fn of(row: i64, data: &str) -> Result<Option<Self>, StoreError> {
        let document: Document = from_json("document", &row.to_string(), data)?;
        let card = document.read::<ImageCard>().filter(|card| card.text.is_planned);
        let reel = document.read::<Reel>().filter(|reel| reel.text.post.is_some_and(|post| post.is_from_plan()));
        let of_card = card.map(|card| card.text.pictures.iter().map(|picture| picture.media).collect());
        let of_reel = reel.map(|reel| reel.text.video.into_iter().chain(reel.text.cover).collect());
        let drawing = |own| Self { document: document.id.to_string(), own, named: files_in(data).collect() };
        Ok(of_card.or(of_reel).map(drawing))
    }
}

fn files_in(text: &str) -> impl Iterator<Item = MediaId> {
    ids_in(text).flat_map(str::parse::<MediaId>)
}

/// Takes the files out of `files` that these rows name. `text` may start with a row's id and a space.
async fn keep_named(
    db: &impl ConnectionTrait,
    (table, text, condition): (&str, &str, &str),
    ignored: &HashSet<String>,
    files: &mut BTreeSet<MediaId>,
) -> Result<(), StoreError> {
    if files.is_empty() {
        return Ok(());
    }
    let keep = |_, text: String| {
        if text.split_once(' ').is_none_or(|(id, _)| !ignored.contains(id)) {
            for file in files_in(&text) {
                files.remove(&file);
            }
        }
        Ok(None::<()>)
    };
    scan(db, table, text, condition, keep).await.map(drop)
}

/// A drawing that stays keeps all that it names.
fn keep_whole(drawings: &[Drawing], files: &mut BTreeSet<MediaId>) {
    let mut leaving = Vec::from_iter(drawings);
    loop {
        let stays = |drawing: &mut &Drawing| drawing.own.iter().any(|file| !files.contains(file));
        let staying = Vec::from_iter(leaving.extract_if(.., stays));
        if staying.is_empty() {
            return;
        }
        for file in staying.into_iter().flat_map(|drawing| &drawing.named) {
            files.remove(file);
        }
    }
}

impl Store {
    /// Finds the plan's cards and Reels that nothing names, and that no change has touched since `before`. It changes nothing.
    ///
    /// Only a personal workspace knows everything that names a file.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn unnamed_drawings(&self, before: Timestamp) -> Result<Unnamed, StoreError> {
        let db = &self.readers;
        let last_entry = self.last_mutation().await?;
        let read = |row, data: String| Drawing::of(row, &data);
        let drawings = scan(db, "document", "data", "type IN ('image_card', 'reel')", read).await?;
        let mut files = BTreeSet::from_iter(drawings.iter().flat_map(|drawing| &drawing.own).copied());
        let documents = drawings.iter().map(|drawing| drawing.document.clone());
        let own: HashSet<String> = documents.chain(files.iter().map(MediaId::to_string)).collect();
        for table in USING_FILES {
            let condition = if table == "document" { "type != 'subtitles'" } else { "1" };
            keep_named(db, (table, "id || ' ' || data", condition), &own, &mut files).await?;
        }
        keep_whole(&drawings, &mut files);
        let lasting = format!("(at >= {} OR name NOT IN ({PASSING}))", micros(before));
        keep_named(db, ("mutation_log", LOG_TEXT, &lasting), &own, &mut files).await?;
        keep_whole(&drawings, &mut files);
        Ok(Unnamed { files, last_entry, before })
    }

    /// Deletes their records. The caller removes the returned files from the disk.
    ///
    /// # Errors
    /// The database can't be written.
    #[boxed::boxed]
    pub async fn delete_unnamed(&self, found: &Unnamed) -> Result<Vec<MediaId>, StoreError> {
        let deleted = self.delete_batch(Batch::Unnamed(found)).await?;
        Ok(if deleted.is_empty() { Vec::new() } else { found.files.iter().copied().collect() })
    }
}
