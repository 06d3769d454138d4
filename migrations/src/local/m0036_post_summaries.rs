use crate::sql::Sql;

/// Lets Today work without reading every post. Triggers keep both tables right, whichever process or sync writes.
///
/// `post_count` counts the posts that aren't deleted. `owners` is the persona that they name, or else their owners.
/// `post_change` numbers the last change of each upcoming post, its files, cards or subtitles. `post` is the post's `n`.
pub(super) const MIGRATION: Sql = Sql {
    name: "m0036_post_summaries",
    up: &[
        "CREATE TABLE post_count (
            owners TEXT NOT NULL,
            named INTEGER NOT NULL,
            status TEXT NOT NULL,
            posts INTEGER NOT NULL,
            PRIMARY KEY (owners, named, status)
        ) STRICT, WITHOUT ROWID",
        "INSERT INTO post_count SELECT coalesce(persona, owners, ''), persona IS NOT NULL, status, count(*)
            FROM post WHERE deleted = 0 GROUP BY 1, 2, 3",
        "CREATE TRIGGER post_count_insert AFTER INSERT ON post WHEN new.deleted = 0 BEGIN
            INSERT INTO post_count VALUES (coalesce(new.persona, new.owners, ''), new.persona IS NOT NULL, new.status, 1)
                ON CONFLICT DO UPDATE SET posts = posts + 1;
        END",
        "CREATE TRIGGER post_count_update AFTER UPDATE ON post
        WHEN (old.persona, old.owners, old.status, old.deleted) IS NOT (new.persona, new.owners, new.status, new.deleted) BEGIN
            UPDATE post_count SET posts = posts - 1 WHERE old.deleted = 0
                AND (owners, named, status) = (coalesce(old.persona, old.owners, ''), old.persona IS NOT NULL, old.status);
            INSERT INTO post_count SELECT coalesce(new.persona, new.owners, ''), new.persona IS NOT NULL, new.status, 1
                WHERE new.deleted = 0 ON CONFLICT DO UPDATE SET posts = posts + 1;
        END",
        "CREATE TRIGGER post_count_delete AFTER DELETE ON post WHEN old.deleted = 0 BEGIN
            UPDATE post_count SET posts = posts - 1
                WHERE (owners, named, status) = (coalesce(old.persona, old.owners, ''), old.persona IS NOT NULL, old.status);
        END",
        "CREATE TRIGGER post_count_empty AFTER UPDATE ON post_count WHEN new.posts = 0 BEGIN
            DELETE FROM post_count WHERE (owners, named, status) = (new.owners, new.named, new.status);
        END",
        // a post is in at most one of these two
        "CREATE INDEX post_pending ON post (ifnull(persona, owners), status, due_sort, id)
            WHERE deleted = 0 AND status NOT IN ('draft', 'published')",
        "CREATE INDEX post_drafts ON post (ifnull(persona, owners), updated_at, id) WHERE deleted = 0 AND status = 'draft'",
        "CREATE TABLE post_change (change INTEGER PRIMARY KEY AUTOINCREMENT, post INTEGER NOT NULL UNIQUE) STRICT",
        // an upsert would override OR REPLACE in the triggers that it fires
        "CREATE TRIGGER post_change_replace BEFORE INSERT ON post_change BEGIN
            DELETE FROM post_change WHERE post = new.post;
        END",
        "CREATE TRIGGER post_change_insert AFTER INSERT ON post WHEN new.status IN ('scheduled', 'held', 'in_review') BEGIN
            INSERT INTO post_change (post) VALUES (new.n);
        END",
        "CREATE TRIGGER post_change_update AFTER UPDATE ON post WHEN new.status IN ('scheduled', 'held', 'in_review') BEGIN
            INSERT INTO post_change (post) VALUES (new.n);
        END",
        "CREATE TRIGGER post_change_delete AFTER DELETE ON post BEGIN
            DELETE FROM post_change WHERE post = old.n;
        END",
        "CREATE INDEX media_by_source ON media (data ->> '$.made_from.media')",
        // inserting a file's id here marks the posts that show it, or a file made from it
        "CREATE VIEW media_change (media) AS SELECT NULL WHERE 0",
        "CREATE TRIGGER media_change_insert INSTEAD OF INSERT ON media_change BEGIN
            INSERT INTO post_change (post) SELECT p.n FROM post_media shown CROSS JOIN post p ON p.id = shown.post
                WHERE shown.media IN (SELECT new.media UNION SELECT id FROM media WHERE data ->> '$.made_from.media' = new.media);
        END",
        "CREATE TRIGGER media_insert AFTER INSERT ON media BEGIN
            INSERT INTO media_change VALUES (new.id);
        END",
        "CREATE TRIGGER media_update AFTER UPDATE ON media WHEN old.data IS NOT new.data BEGIN
            INSERT INTO media_change VALUES (new.id);
        END",
        "CREATE TRIGGER card_insert AFTER INSERT ON document WHEN new.type = 'image_card' BEGIN
            INSERT INTO media_change SELECT value FROM json_each(new.data, '$.body.media');
        END",
        "CREATE TRIGGER card_update AFTER UPDATE ON document WHEN new.type = 'image_card' BEGIN
            INSERT INTO media_change SELECT value FROM json_each(new.data, '$.body.media')
                UNION SELECT value FROM json_each(old.data, '$.body.media');
        END",
        "CREATE TRIGGER subtitles_insert AFTER INSERT ON document WHEN new.type = 'subtitles' BEGIN
            INSERT INTO media_change VALUES (new.data ->> '$.body.video');
        END",
        "CREATE TRIGGER subtitles_update AFTER UPDATE ON document WHEN new.type = 'subtitles' BEGIN
            INSERT INTO media_change VALUES (new.data ->> '$.body.video');
        END",
    ],
};
