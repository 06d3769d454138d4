//! Reads whole tables as JSON for the export. It follows the schema, so a new table or column of figures is never forgotten.

use sea_orm::ConnectionTrait as _;

use super::statement;
use crate::error::StoreError;
use crate::store::Store;

const PAGE: u32 = 1_000;

/// A table that is read page by page, in the order of its primary key.
#[derive(Debug)]
pub struct Dump {
    pub name: String,
    select: String,
    keys: Vec<String>,
    /// The last row's key, as a JSON array.
    after: Option<String>,
}

impl Store {
    /// The delivery log, the inbox, and every table of figures except the queues for the server and the undo history of imports.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn dumps(&self) -> Result<Vec<Dump>, StoreError> {
        let mut dumps = vec![self.begin_dump("job_log", "delivery-log".to_owned(), 1_000_000).await?];
        let sql = "SELECT name FROM sqlite_schema WHERE type = 'table' AND name GLOB 'bulk_metric_*' \
                   AND name NOT IN ('bulk_metric_unsent', 'bulk_metric_undone', 'bulk_metric_edit')";
        for row in self.bulk_query(sql, Vec::new()).await? {
            let table: String = row.get(0)?;
            dumps.push(self.begin_dump(&table, table.replace("bulk_metric_", "insights-"), 1).await?);
        }
        for name in ["conversation", "message", "state"] {
            dumps.push(self.begin_dump(&format!("bulk_inbox_{name}"), format!("inbox-{name}"), 1).await?);
        }
        Ok(dumps)
    }

    /// `per_second` is the unit of the table's times.
    async fn begin_dump(&self, table: &str, name: String, per_second: u32) -> Result<Dump, StoreError> {
        let (mut fields, mut keys) = (Vec::new(), Vec::new());
        // the only binary column is derived from a message's text
        let sql = "SELECT name, pk FROM pragma_table_info(?1) WHERE type <> 'BLOB' ORDER BY pk = 0, pk, cid";
        for row in self.bulk_query(sql, vec![table.into()]).await? {
            let column: String = row.get(0)?;
            let value = match column.rsplit('_').next() {
                Some("at") => format!("strftime('%Y-%m-%dT%H:%M:%SZ', {column} / {per_second}, 'unixepoch')"),
                Some("data") => format!("json({column})"),
                _ => format!("\"{column}\""),
            };
            fields.push(format!("'{column}', {value}"));
            keys.extend((row.get::<i64>(1)? > 0).then(|| format!("\"{column}\"")));
        }
        if keys.is_empty() {
            keys.push("rowid".to_owned());
        }
        let select = format!("SELECT json_object({}), json_array({}) FROM {table}", fields.join(", "), keys.join(", "));
        Ok(Dump { name, select, keys, after: None })
    }

    /// The next rows, one JSON object per line. `None` after the last.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn next_lines(&self, dump: &mut Dump) -> Result<Option<String>, StoreError> {
        let keys = dump.keys.join(", ");
        let last: Vec<String> = (0..dump.keys.len()).map(|index| format!("?1 ->> {index}")).collect();
        let rest = dump.after.as_ref().map(|_| format!("WHERE ({keys}) > ({})", last.join(", "))).unwrap_or_default();
        let sql = format!("{} {rest} ORDER BY {keys} LIMIT {PAGE}", dump.select);
        let rows = self.readers.query_all_raw(statement(sql, dump.after.clone().map(Into::into))).await?;
        let Some(last) = rows.last() else { return Ok(None) };
        dump.after = Some(last.try_get_by_index(1)?);
        rows.iter().map(|row| Ok(Some(row.try_get_by_index::<String>(0)? + "\n"))).collect()
    }
}
