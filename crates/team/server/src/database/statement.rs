//! One statement with its bound values, on either database: `execute!(&mut tx, "DELETE FROM a WHERE id = $1", id)?`.

/// Returns the number of rows that changed.
macro_rules! execute {
    ($tx:expr, $sql:expr $(, $value:expr)* $(,)?) => {
        $crate::on!(&mut *$tx, c => sqlx::query($sql)$(.bind($value))*.execute(c).await.map(|done| done.rows_affected()))
    };
}

/// Returns all rows.
macro_rules! fetch_all {
    ($tx:expr, $sql:expr $(, $value:expr)* $(,)?) => {
        $crate::on!(&mut *$tx, c => sqlx::query_as($sql)$(.bind($value))*.fetch_all(c).await)
    };
}

/// Returns the first row, if there is one.
macro_rules! fetch_optional {
    ($tx:expr, $sql:expr $(, $value:expr)* $(,)?) => {
        $crate::on!(&mut *$tx, c => sqlx::query_as($sql)$(.bind($value))*.fetch_optional(c).await)
    };
}

/// Returns the result of a `SELECT count(*)`.
macro_rules! count {
    ($tx:expr, $sql:expr $(, $value:expr)* $(,)?) => {
        $crate::on!(&mut *$tx, c => sqlx::query_scalar::<_, i64>($sql)$(.bind($value))*.fetch_one(c).await)
    };
}

pub(crate) use {count, execute, fetch_all, fetch_optional};
