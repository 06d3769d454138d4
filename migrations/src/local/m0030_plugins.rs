use crate::sql::Sql;

/// Installed plug-ins and added catalogues. A package has its own table, so that lists don't read it.
pub(super) const MIGRATION: Sql = Sql {
    name: "m0030_plugins",
    up: &[
        "CREATE TABLE bulk_plugin (
            id TEXT NOT NULL PRIMARY KEY,
            manifest TEXT NOT NULL,
            sha256 TEXT NOT NULL,
            source TEXT NOT NULL,
            enabled INTEGER NOT NULL
        ) STRICT",
        "CREATE TABLE bulk_plugin_package (id TEXT NOT NULL PRIMARY KEY, package BLOB NOT NULL) STRICT",
        "CREATE TABLE bulk_plugin_catalogue (url TEXT NOT NULL PRIMARY KEY, data TEXT NOT NULL) STRICT",
    ],
};
