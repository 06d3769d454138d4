use crate::sql::Sql;

/// `owners` lists the personas of a post that names none. It is filled as those posts get their owners.
pub(super) const MIGRATION: Sql = Sql {
    name: "m0033_posts_by_owner",
    up: &[
        "ALTER TABLE post ADD COLUMN owners TEXT",
        "CREATE INDEX post_by_owner ON post (ifnull(persona, owners), deleted, updated_at, id, status, due_at)",
    ],
};
