use crate::sql::Sql;

/// A search puts posts first that have its words in their title. It walks this index for them, which is small enough to stay in
/// memory, and reads no row that it does not show.
pub(super) const MIGRATION: Sql = Sql {
    name: "m0019_titles_at_hand",
    up: &["CREATE INDEX post_titles ON post (deleted, updated_at, \
        lower(CASE title WHEN '' THEN first_line ELSE title END))"],
};
