//! The language of a text.

use domain::language::LanguageCode;
use serde::{Deserialize, Serialize};

/// Detects the language that a post with this text gets when its writer chooses none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DetectLanguage {
    /// Only the first 2,000 characters are read.
    pub text: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DetectedLanguage {
    /// `None` if the text is too short or too mixed to tell.
    pub language: Option<LanguageCode>,
}
