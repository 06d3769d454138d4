use crate::sql::Sql;

/// A message's embedding, for sorting. It is part of the row, so it goes when the message is deleted or erased.
pub(super) const MIGRATION: Sql =
    Sql { name: "m0034_message_vectors", up: &["ALTER TABLE bulk_inbox_message ADD COLUMN vector BLOB"] };
