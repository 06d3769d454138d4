//! The posts that are still to go out.

use domain::id::{PersonaId, PostId};
use domain::post::Post;

use crate::error::StoreError;
use crate::store::Store;
use crate::table::{post, to_json};

/// The SQL condition for a post that is still to go out.
#[macro_export]
macro_rules! is_ahead {
    () => {
        "status IN ('scheduled', 'held', 'in_review', 'your_turn')"
    };
}

/// With the index of statuses, no published post's row is read.
const WITH_DRAWN_FILES: &str = "INDEXED BY post_by_status WHERE deleted = 0 AND status <> 'published' \
    AND (persona IS NULL OR persona = ?1) AND EXISTS (SELECT 1 FROM post_media u CROSS JOIN media f ON f.id = u.media \
      CROSS JOIN document_media m ON m.media IN (f.id, f.data ->> '$.made_from.media') CROSS JOIN document d ON d.id = m.document \
      WHERE u.post = post.id AND d.type IN ('image_card', 'reel') AND d.deleted = 0) ORDER BY due_sort, id";

impl Store {
    /// Marks this moment for [`Store::changed_posts_ahead`]. Read it before the posts, so that no change falls between.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn last_post_change(&self) -> Result<i64, StoreError> {
        let rows = self.bulk_query("SELECT ifnull(max(change), 0) FROM post_change", Vec::new()).await?;
        rows.first().map_or(Ok(0), |row| row.get(0))
    }

    /// The scheduled, held, in-review or due manual posts of one persona or all, soonest first: only those in `also`, and those that
    /// changed after `since`. A change of a post's files, cards or subtitles counts.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn changed_posts_ahead(
        &self,
        persona: Option<PersonaId>,
        since: i64,
        also: &[PostId],
    ) -> Result<Vec<Post>, StoreError> {
        let clauses = concat!(
            "NOT INDEXED WHERE n IN (SELECT post FROM post_change WHERE change > ?2 \
               UNION ALL SELECT n FROM post WHERE id IN (SELECT value FROM json_each(?3))) \
             AND deleted = 0 AND ",
            is_ahead!(),
            " AND (?1 IS NULL OR ifnull(persona, owners) = ?1) ORDER BY due_at, status, updated_at, id"
        );
        let values =
            vec![persona.map(|id| id.to_string()).into(), since.into(), to_json(post::TABLE, "", &also)?.into()];
        self.select(post::TABLE, clauses, values).await
    }

    /// The unpublished posts of this persona or of none that show a file of a card or a Reel, or a crop of one; soonest first.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn unpublished_with_drawn_files(&self, persona: PersonaId) -> Result<Vec<Post>, StoreError> {
        self.select(post::TABLE, WITH_DRAWN_FILES, vec![persona.to_string().into()]).await
    }
}

#[cfg(test)]
mod tests {
    use domain::Record;
    use domain::post::PostStatus;
    use sea_orm::{DbBackend, Statement};

    use super::*;
    use crate::tests::{Laptop, now, persona_id, planned, post_id};

    #[tokio::test]
    async fn only_unpublished_posts_with_drawn_files_are_read() {
        let laptop = Laptop::new();
        let store = laptop.open().await;
        let posts = [
            (1, PostStatus::Scheduled, "whole"),
            (2, PostStatus::Scheduled, "crop"),
            (3, PostStatus::Scheduled, "photo"),
            (4, PostStatus::Published, "whole"),
        ];
        store.put(posts.map(|(n, status, _)| Record::Post(Post { status, ..planned(n, "rye", now(), &[1]) }))).await;
        let shown = posts.map(|(n, _, file)| format!("INSERT INTO post_media VALUES ('{}', '{file}')", post_id(n)));
        let files = [
            "INSERT INTO media VALUES ('whole', '', 1, 1, 1, 1, '{}', 0), ('photo', '', 1, 1, 1, 1, '{}', 0)",
            r#"INSERT INTO media VALUES ('crop', '', 1, 1, 1, 1, '{"made_from":{"media":"whole"}}', 0)"#,
            r#"INSERT INTO document VALUES ('a', 'image_card', 0, 1, '{"body":{"media":["whole"]}}')"#,
        ];
        for sql in shown.iter().map(String::as_str).chain(files) {
            store.execute(Statement::from_string(DbBackend::Sqlite, sql)).await.unwrap();
        }
        let found = store.unpublished_with_drawn_files(persona_id(1)).await.unwrap();
        assert_eq!(Vec::from_iter(found.iter().map(|post| post.id)), [post_id(1), post_id(2)]);
    }

    #[tokio::test]
    async fn a_post_changes_with_its_files_and_their_words() {
        let laptop = Laptop::new();
        let store = laptop.open().await;
        store
            .put([1, 2].map(|n| Record::Post(Post { status: PostStatus::Scheduled, ..planned(n, "rye", now(), &[1]) })))
            .await;
        let shown = format!("INSERT INTO post_media VALUES ('{}', 'crop')", post_id(1));
        store.execute(Statement::from_string(DbBackend::Sqlite, shown)).await.unwrap();
        for (sql, changes) in [
            (r#"INSERT INTO media VALUES ('crop', '', 1, 1, 1, 1, '{"made_from":{"media":"whole"}}', 0)"#, true),
            (r#"INSERT INTO document VALUES ('a', 'image_card', 0, 1, '{"body":{"media":["whole"]}}')"#, true),
            (r#"INSERT INTO document VALUES ('b', 'image_card', 0, 1, '{"body":{"media":["other"]}}')"#, false),
            (r#"INSERT INTO document VALUES ('c', 'subtitles', 0, 1, '{"body":{"video":"crop"}}')"#, true),
            ("UPDATE document SET data = '{}' WHERE id = 'a'", true),
            ("UPDATE document SET deleted = 1 WHERE id = 'c'", true),
        ] {
            let since = store.last_post_change().await.unwrap();
            store.execute(Statement::from_string(DbBackend::Sqlite, sql)).await.unwrap();
            let posts = store.changed_posts_ahead(None, since, &[]).await.unwrap();
            assert_eq!(
                Vec::from_iter(posts.iter().map(|post| post.id)),
                Vec::from_iter(changes.then(|| post_id(1))),
                "{sql}"
            );
        }
    }
}
