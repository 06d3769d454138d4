//! Whose the rows of each bulk table are. They leave a member's computer with their owner (ADR 168).

use self::Owner::{Account, AccountAndPost, Document, Mixed, Parent, Persona, Post, Shared, Unsent};

/// A record's variant names the column that holds its id.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Owner {
    Account(&'static str),
    Post(&'static str),
    /// The row leaves with either of them.
    AccountAndPost(&'static str, &'static str),
    Document(&'static str),
    Persona(&'static str),
    /// The column holds the `id` of a row in that table, which is listed earlier.
    Parent(&'static str, &'static str),
    /// May quote any persona without saying which, so it is emptied when anything is hidden.
    Mixed,
    /// The user's own work that the server doesn't have. It stays.
    Unsent,
    /// No persona's, on purpose.
    Shared,
}

pub(crate) const OWNERS: &[(&str, Owner)] = &[
    ("automation_check", Document("rule")),
    ("automation_notice", Shared),
    ("automation_skip", Document("rule")),
    ("dismissal", Shared),
    ("fact_embedding", Persona("persona")),
    ("inbox_conversation", Account("account")),
    ("inbox_message", Account("account")),
    ("inbox_progress", Account("account")),
    ("inbox_state", Account("account")),
    ("inbox_undo", Mixed),
    ("inbox_unsent", Unsent),
    ("inbox_words", Parent("id", "inbox_conversation")),
    ("listening", Document("document")),
    ("metric_account", Account("account")),
    ("metric_day", Account("account")),
    ("metric_import", Account("account")),
    ("metric_edit", Parent("import", "metric_import")),
    ("metric_mapping", Shared),
    ("metric_post", AccountAndPost("account", "post")),
    ("metric_replies", Parent("id", "metric_post")),
    ("metric_sample", Parent("id", "metric_post")),
    ("metric_undone", Unsent),
    ("metric_unsent", Unsent),
    ("model_usage", Shared),
    ("plugin", Shared),
    ("plugin_catalogue", Shared),
    ("plugin_package", Shared),
    ("post_embedding", Post("post")),
    ("reply_draft", Unsent),
    ("sent_prompt", Mixed),
    ("trend_alarm", Document("source")),
    ("trend_mute", Shared),
    ("trend_source", Document("source")),
];

pub(super) const fn is_declared(table: &str) -> bool {
    let mut rest = OWNERS;
    while let [(name, _), later @ ..] = rest {
        if name.eq_ignore_ascii_case(table) {
            return true;
        }
        rest = later;
    }
    false
}

/// The condition for a table's rows that the user wrote or imported and the server doesn't have yet.
fn unsent_work(table: &str) -> &'static str {
    match table {
        "inbox_state" => "(owner, key) IN (SELECT owner, key FROM bulk_inbox_unsent)",
        "metric_post" => "source = 'import' AND id IN (SELECT key FROM bulk_metric_unsent)",
        "metric_day" => "source = 'import' AND (account, day) IN (SELECT account, key FROM bulk_metric_unsent)",
        "metric_account" => "(account, kind) IN (SELECT account, kind FROM bulk_metric_unsent)",
        _ => "0",
    }
}

impl Owner {
    /// The statement that deletes what belongs to the ids in `temp.hidden`.
    pub(crate) fn deletion(self, table: &str) -> Option<String> {
        let owned = match self {
            Account(column) | Post(column) | Document(column) | Persona(column) => format!("{column} IN temp.hidden"),
            AccountAndPost(account, post) => format!("{account} IN temp.hidden OR {post} IN temp.hidden"),
            Parent(column, parent) => format!("{column} NOT IN (SELECT id FROM bulk_{parent})"),
            Mixed => "1".to_owned(),
            Unsent | Shared => return None,
        };
        Some(format!("DELETE FROM bulk_{table} WHERE ({owned}) AND NOT ({})", unsent_work(table)))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::tests::Laptop;

    #[tokio::test]
    async fn every_bulk_table_declares_whose_it_is() {
        let laptop = Laptop::new();
        let store = laptop.open().await;
        let sql = "SELECT substr(name, 6) FROM sqlite_schema WHERE type = 'table' AND name GLOB 'bulk_*'";
        let tables = store.bulk_query(sql, Vec::new()).await.unwrap();
        let mut declared = BTreeSet::new();
        for (table, owner) in OWNERS {
            assert!(!matches!(owner, Parent(_, parent) if !declared.contains(*parent)), "{table} precedes its parent");
            declared.insert((*table).to_owned());
        }
        assert_eq!(BTreeSet::from_iter(tables.iter().map(|row| row.get::<String>(0).unwrap())), declared);
        assert!(is_declared("listening") && !is_declared("listen"));
        // fails if a declared column doesn't exist
        store.forget_hidden(&[]).await.unwrap();
    }
}
