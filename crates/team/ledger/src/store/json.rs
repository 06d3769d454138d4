//! Lists on their way to SQLite: one JSON text each, bytes as hexadecimal digits.

use domain::Scope;
pub(crate) use hex::encode as hex;
use serde::Serialize;
use serde_json::{Value, json};

use super::{After, Stored, column};
use crate::error::StoreError;

/// # Errors
/// One of them has no JSON form; none of today's does that.
pub(super) fn list<T: Serialize>(all: impl IntoIterator<Item = T>) -> Stored<String> {
    serde_json::to_string(&all.into_iter().collect::<Vec<_>>()).map_err(|_| StoreError::Damaged)
}

pub(super) fn places_json(places: &[(Scope, After)]) -> String {
    let places = places.iter().map(|(scope, after)| {
        let (q, kind, id) = column::after(*after);
        json!([scope.to_string(), q, kind, hex(&id)])
    });
    Value::from(places.collect::<Vec<_>>()).to_string()
}

pub(super) fn ids_json(ids: impl Iterator<Item = uuid::Uuid>) -> String {
    json!(ids.map(|id| hex(id.as_bytes())).collect::<Vec<_>>()).to_string()
}
