use crate::sql::Sql;

/// An earlier version dropped the owners of the records that a newer server sent it. Such a profile pulls everything again.
pub(super) const MIGRATION: Sql = Sql {
    name: "m0032_owners",
    up: &[
        "UPDATE replica SET cursor = NULL WHERE EXISTS (SELECT 1 FROM confirmed WHERE scope != 'org' AND key ->> 'kind' = 'persona')",
    ],
};
