//! Validation of a document's fields.

use serde::{Deserialize, Serialize};

/// A field that is not valid, by its JSON name.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error, Serialize, Deserialize)]
#[error("\"{field}\" {problem}")]
pub struct FieldError {
    pub field: String,
    pub problem: Problem,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error, Serialize, Deserialize)]
#[serde(tag = "is", rename_all = "snake_case")]
pub enum Problem {
    #[error("can't be empty")]
    Empty,
    /// In characters; for a list, of one item.
    #[error("is too long: the limit is {limit} characters")]
    TooLong { limit: usize },
    #[error("has too many entries: the limit is {limit}")]
    TooMany { limit: usize },
    #[error("isn't valid")]
    Invalid,
}

impl FieldError {
    pub fn new(field: &str, problem: Problem) -> Self {
        Self { field: field.to_owned(), problem }
    }
}

/// `value` trimmed.
///
/// # Errors
/// It has more than `limit` characters.
pub fn text(field: &str, value: &str, limit: usize) -> Result<String, FieldError> {
    let value = value.trim();
    match value.chars().nth(limit) {
        Some(_) => Err(FieldError::new(field, Problem::TooLong { limit })),
        None => Ok(value.to_owned()),
    }
}

/// As [`text`].
///
/// # Errors
/// Also if it is blank.
pub fn required(field: &str, value: &str, limit: usize) -> Result<String, FieldError> {
    let value = text(field, value, limit)?;
    if value.is_empty() { Err(FieldError::new(field, Problem::Empty)) } else { Ok(value) }
}

/// The items trimmed, without blank ones and without repeats in any letter case.
///
/// # Errors
/// There are more than `count` items, or one has more than `length` characters.
pub fn list(field: &str, items: &[String], count: usize, length: usize) -> Result<Vec<String>, FieldError> {
    let mut seen = std::collections::BTreeSet::new();
    let mut kept = Vec::new();
    for item in items {
        let item = text(field, item, length)?;
        if !item.is_empty() && seen.insert(item.to_lowercase()) {
            kept.push(item);
        }
        if kept.len() > count {
            return Err(FieldError::new(field, Problem::TooMany { limit: count }));
        }
    }
    Ok(kept)
}
