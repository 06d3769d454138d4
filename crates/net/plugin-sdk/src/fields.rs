//! Reading the fields of a JSON response.

use serde_json::Value;

use crate::{Error, Result};

/// As in `post["id"].id()?`.
pub trait Json {
    /// Empty if it isn't a string.
    fn text(&self) -> &str;

    /// A number or a string that must be there.
    fn id(&self) -> Result<String>;

    /// An array that must be there.
    fn list(&self) -> Result<&[Value]>;
}

impl Json for Value {
    fn text(&self) -> &str {
        self.as_str().unwrap_or_default()
    }

    fn id(&self) -> Result<String> {
        match self {
            Self::String(id) if !id.is_empty() => Ok(id.clone()),
            Self::Number(id) => Ok(id.to_string()),
            _ => Err(Error::unexpected()),
        }
    }

    fn list(&self) -> Result<&[Value]> {
        self.as_array().map(Vec::as_slice).ok_or_else(Error::unexpected)
    }
}
