//! Where each of the ledger's encrypted values belongs, and how log entries and receipts hold theirs.

use domain::Key;
use domain::id::PostId;
use serde::Deserialize;
use serde_json::Value;
use uuid::Uuid;
use wire::hash::{key_bytes, kind_of};
use wire::push::Answer;

use super::Keyring;
use crate::error::StoreError;
use crate::store::json::hex;
use crate::store::{Stored, answer_json};

/// The code of a stored refusal whose `msg` is the whole answer, encrypted.
const ENCRYPTED: &str = "encrypted";

pub(super) fn row_place(key: Key) -> String {
    format!("ledger_row/{}/{}", kind_of(key), hex(key_bytes(key)))
}

pub(super) fn log_place(seq: u64) -> String {
    format!("ledger_log/{seq}")
}

pub(super) fn receipt_place(client: Uuid, n: u64) -> String {
    format!("ledger_receipt/{client}/{n}")
}

pub(super) fn quarantine_place(id: Uuid) -> String {
    format!("ledger_quarantine/{id}")
}

/// The stored body of a log entry. It stays JSON and names its post, because both databases index the log by that.
pub(super) fn log_body(encrypted: &str, post: Option<PostId>) -> String {
    match post {
        Some(post) => format!(r#"{{"encrypted":"{encrypted}","post":"{post}"}}"#),
        None => format!(r#"{{"encrypted":"{encrypted}"}}"#),
    }
}

/// The encrypted value in a stored body, or all of a plain body.
pub(super) fn log_value(body: &str) -> &str {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Body<'a> {
        encrypted: &'a str,
        #[serde(rename = "post")]
        _post: Option<&'a str>,
    }
    serde_json::from_str::<Body>(body).map_or(body, |body| body.encrypted)
}

/// A refusal can quote the text that was refused. Other answers are only numbers.
pub(super) fn encrypt_answer(keyring: &Keyring, place: &str, answer: &mut Answer) -> Stored<()> {
    if matches!(answer, Answer::Rejected { .. }) {
        let msg = keyring.encrypt(place, &answer_json(answer)?)?;
        *answer = Answer::Rejected { code: ENCRYPTED.to_owned(), msg, detail: Value::Null };
    }
    Ok(())
}

pub(super) fn decrypt_answer(keyring: &Keyring, place: &str, answer: &mut Answer) -> Stored<()> {
    if let Answer::Rejected { code, msg, .. } = answer
        && code == ENCRYPTED
    {
        *answer = serde_json::from_str(&keyring.decrypt(place, msg)?).map_err(|_| StoreError::Damaged)?;
    }
    Ok(())
}
