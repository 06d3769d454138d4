//! The posts that are still to go out.

use domain::id::PersonaId;
use domain::post::{Post, PostStatus};

use crate::error::StoreError;
use crate::store::Store;
use crate::table::{from_json, post};

impl Store {
    /// A persona's posts that are scheduled, held or in review, soonest first.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn posts_ahead(&self, persona: PersonaId) -> Result<Vec<Post>, StoreError> {
        let sql = "SELECT id, data FROM post INDEXED BY post_by_status \
                   WHERE deleted = 0 AND status IN (?, ?, ?) AND persona = ? ORDER BY due_at";
        let ahead = [PostStatus::Scheduled, PostStatus::Held, PostStatus::InReview];
        let values = ahead.into_iter().map(|status| status.wire().into()).chain([persona.to_string().into()]);
        let rows = self.bulk_query(sql, values.collect()).await?;
        rows.iter().map(|row| from_json(post::TABLE, &row.get::<String>(0)?, &row.get::<String>(1)?)).collect()
    }
}
