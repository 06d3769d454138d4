//! The index for search by meaning: a vector for each post, valid until the post changes.

use domain::id::PostId;
use sea_orm::FromQueryResult as _;

use super::{LineRow, Order, PostFilter, PostRow, Query};
use crate::bulk::{Cell, Row, Table};
use crate::error::StoreError;
use crate::store::Store;
use crate::table::parsed;
use crate::table::post::TABLE;

const EMBEDDINGS: Table<4> = Table::new("post_embedding", ["post", "updated_at", "model", "vector"]);

macro_rules! unindexed {
    () => {
        " FROM post p INDEXED BY post_by_change WHERE p.deleted = 0 AND NOT EXISTS \
         (SELECT 1 FROM bulk_post_embedding e WHERE e.post = p.id AND e.updated_at = p.updated_at AND e.model = ?1)"
    };
}

#[derive(Debug)]
pub struct UnindexedPost {
    id: String,
    updated_at: i64,
    /// The title and the beginning of the text.
    pub text: String,
}

impl Store {
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn count_unindexed_posts(&self, model: &str) -> Result<u64, StoreError> {
        let rows = self.bulk_query(concat!("SELECT count(*)", unindexed!()), vec![model.into()]).await?;
        rows.first().map_or(Ok(0), |row| row.get::<i64>(0).map(i64::unsigned_abs))
    }

    /// The last changed first.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn unindexed_posts(&self, model: &str, limit: u32) -> Result<Vec<UnindexedPost>, StoreError> {
        let sql = concat!(
            "SELECT p.id, p.updated_at, p.title || ' ' || substr(p.body, 1, 2000)",
            unindexed!(),
            " ORDER BY p.updated_at DESC LIMIT ?2"
        );
        let post = |row: &Row| Ok(UnindexedPost { id: row.get(0)?, updated_at: row.get(1)?, text: row.get(2)? });
        self.bulk_query(sql, vec![model.into(), i64::from(limit).into()]).await?.iter().map(post).collect()
    }

    /// # Errors
    /// The database can't be written.
    #[boxed::boxed]
    pub async fn index_posts(&self, model: &str, posts: Vec<(UnindexedPost, Vec<u8>)>) -> Result<(), StoreError> {
        let rows: Vec<[Cell; 4]> = posts
            .into_iter()
            .map(|(post, vector)| [post.id.into(), post.updated_at.into(), model.into(), vector.into()])
            .collect();
        self.bulk_put(&EMBEDDINGS, &rows).await
    }

    /// Deletes the vectors of deleted or changed posts and of other models; without a model, all of them.
    ///
    /// # Errors
    /// The database can't be written.
    #[boxed::boxed]
    pub async fn prune_post_index(&self, model: Option<&str>) -> Result<(), StoreError> {
        if !self.bulk_query("SELECT 1 FROM bulk_post_embedding LIMIT 1", Vec::new()).await?.is_empty() {
            let outdated = "model IS NOT ?1 OR NOT EXISTS (SELECT 1 FROM post p INDEXED BY post_by_change WHERE p.deleted = 0 \
                AND p.updated_at = bulk_post_embedding.updated_at AND p.id = bulk_post_embedding.post)";
            self.bulk_delete(&EMBEDDINGS, outdated, vec![model.map(str::to_owned).into()]).await?;
        }
        Ok(())
    }

    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn post_vectors(&self, model: &str) -> Result<Vec<(PostId, Vec<u8>)>, StoreError> {
        let sql = "SELECT e.post, e.vector FROM post p INDEXED BY post_by_change CROSS JOIN bulk_post_embedding e \
            WHERE p.deleted = 0 AND e.post = p.id AND e.updated_at = p.updated_at AND e.model = ?1";
        let vector = |row: &Row| {
            let id: String = row.get(0)?;
            Ok((parsed(TABLE, &id, &id)?, row.get(1)?))
        };
        self.bulk_query(sql, vec![model.into()]).await?.iter().map(vector).collect()
    }

    /// Deleted posts are left out.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn posts_with_ids(&self, ids: &[PostId]) -> Result<Vec<PostRow>, StoreError> {
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let mut query = Query::new(&PostFilter::default(), Order::Changed.index());
        query.and_in("p.id", ids.iter().map(PostId::to_string));
        let found = LineRow::find_by_statement(query.page(Order::Changed, None)).all(&self.readers).await?;
        self.with_snippets(found, None).await
    }
}
