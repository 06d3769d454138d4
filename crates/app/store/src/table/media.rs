use std::collections::BTreeMap;

use domain::id::{MediaId, PostId};
use domain::media::Media;
use domain::post::PostStatus;
use jiff::Timestamp;
use sea_orm::FromQueryResult;

use crate::error::StoreError;
use crate::store::Store;
use crate::table::{parsed, post, statement, to_json};
use crate::time::instant;

const TABLE: &str = "media";

/// A post that uses a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UsingPost {
    pub post: PostId,
    /// Its title, or its first line; may be empty.
    pub title: String,
    pub status: PostStatus,
    pub due_at: Option<Timestamp>,
}

#[derive(Debug, FromQueryResult)]
struct Using {
    id: String,
    title: String,
    first_line: String,
    status: String,
    due_at: Option<i64>,
}

impl Using {
    fn post(self) -> Result<UsingPost, StoreError> {
        Ok(UsingPost {
            post: parsed(post::TABLE, &self.id, &self.id)?,
            title: if self.title.is_empty() { self.first_line } else { self.title },
            status: post::status_of(&self.id, &self.status)?,
            due_at: self.due_at.map(instant),
        })
    }
}

impl Store {
    /// The images that are there, in the order asked for; missing ones are left out.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn media(&self, ids: &[MediaId]) -> Result<Vec<Media>, StoreError> {
        let clauses = "WHERE id IN (SELECT value FROM json_each(?))";
        let found: Vec<Media> = self.select(TABLE, clauses, vec![to_json(TABLE, "", &ids)?.into()]).await?;
        let found = BTreeMap::from_iter(found.into_iter().map(|media| (media.id, media)));
        Ok(ids.iter().filter_map(|id| found.get(id)).cloned().collect())
    }

    /// What stands in the library, the newest first.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn library(&self) -> Result<Vec<Media>, StoreError> {
        self.select(TABLE, "WHERE deleted = 0 ORDER BY created_at DESC, id", vec![]).await
    }

    /// A part of [`Store::library`].
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn library_page(&self, offset: u32, limit: u32) -> Result<Vec<Media>, StoreError> {
        let clauses = "INDEXED BY media_newest WHERE deleted = 0 ORDER BY created_at DESC, id LIMIT ? OFFSET ?";
        self.select(TABLE, clauses, vec![limit.into(), offset.into()]).await
    }

    /// How many posts use each file; files that none uses are left out, and so are deleted posts.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn media_uses(&self) -> Result<BTreeMap<MediaId, u32>, StoreError> {
        let sql = "SELECT m.media AS media, COUNT(*) AS posts FROM post_media m JOIN post p ON p.id = m.post \
                   WHERE p.deleted = 0 GROUP BY m.media";
        self.counts_by_id(TABLE, sql).await
    }

    /// As [`Self::media_uses`], but a post with a crop or another version also counts for the original.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn media_uses_in_any_version(&self) -> Result<BTreeMap<MediaId, u32>, StoreError> {
        let sql = "SELECT m.media AS media, COUNT(*) AS posts FROM (SELECT media, post FROM post_media \
                   UNION SELECT f.data ->> '$.made_from.media', u.post FROM media f JOIN post_media u ON u.media = f.id \
                   WHERE f.data ->> '$.made_from.media' IS NOT NULL) m \
                   JOIN post p ON p.id = m.post WHERE p.deleted = 0 GROUP BY m.media";
        self.counts_by_id(TABLE, sql).await
    }

    /// The posts that use a file or a version of it, the last changed first, without deleted ones; at most `limit`.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn posts_with(&self, media: MediaId, limit: u32) -> Result<Vec<UsingPost>, StoreError> {
        let sql = "SELECT p.id AS id, p.title AS title, p.first_line AS first_line, p.status AS status, p.due_at AS due_at \
                   FROM post p WHERE +p.deleted = 0 AND p.id IN (SELECT post FROM post_media WHERE media IN \
                   (SELECT ? UNION SELECT id FROM media WHERE data ->> '$.made_from.media' = ?)) \
                   ORDER BY p.updated_at DESC, p.id LIMIT ?";
        let values = [media.to_string().into(), media.to_string().into(), limit.into()];
        let rows = Using::find_by_statement(statement(sql, values)).all(&self.readers).await?;
        rows.into_iter().map(Using::post).collect()
    }

    /// What was made of a file and stands in the library, the newest first; at most `limit`.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn made_of(&self, media: MediaId, limit: u32) -> Result<Vec<Media>, StoreError> {
        let clauses =
            "WHERE deleted = 0 AND json_extract(data, '$.made_from.media') = ? ORDER BY created_at DESC, id LIMIT ?";
        self.select(TABLE, clauses, vec![media.to_string().into(), limit.into()]).await
    }

    /// All images of the profile, oldest first: what a clean-up of the stored files keeps.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn all_media(&self) -> Result<Vec<Media>, StoreError> {
        self.select(TABLE, "ORDER BY created_at, id", vec![]).await
    }
}

#[cfg(test)]
mod tests {
    use domain::Record;
    use domain::media::{Fit, MadeFrom};
    use domain::post::{Image, Post};

    use super::*;
    use crate::tests::{Laptop, image, post};

    #[tokio::test]
    async fn images_come_in_the_order_asked_for() {
        let laptop = Laptop::new();
        let store = laptop.open().await;
        let (rye, wheat, missing) = (image(b"rye"), image(b"wheat"), image(b"missing"));
        store.put([Record::Media(rye.clone()), Record::Media(wheat.clone())]).await;
        let found = store.media(&[wheat.id, missing.id, rye.id, wheat.id]).await.unwrap();
        assert_eq!(found, [wheat.clone(), rye, wheat]);
        assert_eq!(store.media(&[]).await.unwrap(), []);
        assert_eq!(store.all_media().await.unwrap().len(), 2);
        let pages = [store.library_page(0, 1).await.unwrap(), store.library_page(1, 5).await.unwrap()];
        assert_eq!(pages.concat(), store.library().await.unwrap());
    }

    #[tokio::test]
    async fn the_library_knows_where_each_file_is_used() {
        let laptop = Laptop::new();
        let store = laptop.open().await;
        let (rye, wheat) = (image(b"rye"), image(b"wheat"));
        let with = |number: u128, media: &[&Media]| {
            let mut post = post(number, "a loaf");
            let images = media.iter().map(|media| Image { media: media.id, alt: String::new() });
            post.draft.base.parts[0].images = images.collect();
            post
        };
        let both = with(1, &[&rye, &wheat]);
        let records = [Record::Media(rye.clone()), Record::Media(wheat.clone()), Record::Post(both.clone())];
        store.put(records).await;
        store.put([Record::Post(with(2, &[&rye]))]).await;
        assert_eq!(store.media_uses().await.unwrap(), BTreeMap::from([(rye.id, 2), (wheat.id, 1)]));
        let posts = store.posts_with(wheat.id, 10).await.unwrap();
        assert_eq!(
            posts.iter().map(|using| (using.post, using.title.as_str())).collect::<Vec<_>>(),
            [(both.id, "a loaf")]
        );

        // another picture, and a post that is gone
        let gone = Post { deleted: true, ..with(2, &[&rye]) };
        store.put([Record::Post(with(1, &[&rye])), Record::Post(gone)]).await;
        assert_eq!(store.media_uses().await.unwrap(), BTreeMap::from([(rye.id, 1)]));
        assert_eq!(store.posts_with(wheat.id, 10).await.unwrap(), []);
        let out = Media { deleted: true, ..wheat };
        store.put([Record::Media(out)]).await;
        assert_eq!(store.library().await.unwrap(), std::slice::from_ref(&rye));

        // what was made of it, as long as it is in the library
        let made_from = Some(MadeFrom { media: rye.id, fit: Fit::default() });
        let crop = Media { made_from, ..image(b"crop") };
        let gone = Media { made_from, deleted: true, ..image(b"gone") };
        store.put([Record::Media(crop.clone()), Record::Media(gone)]).await;
        assert_eq!(store.made_of(rye.id, 10).await.unwrap(), std::slice::from_ref(&crop));
        assert_eq!(store.made_of(crop.id, 10).await.unwrap(), []);
        assert_eq!(store.made_of(rye.id, 0).await.unwrap(), []);

        // a crop's posts are its original's too, and a post with both counts once
        store.put([Record::Post(with(3, &[&crop])), Record::Post(with(4, &[&rye, &crop]))]).await;
        assert_eq!(store.media_uses_in_any_version().await.unwrap(), BTreeMap::from([(rye.id, 3), (crop.id, 2)]));
        assert_eq!(store.posts_with(rye.id, 10).await.unwrap().len(), 3);
        assert_eq!(store.posts_with(crop.id, 10).await.unwrap().len(), 2);
    }
}
