//! What a persona knows: notes, the text of files and pages, and claims to avoid (ADR 126).

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::news::Item;
use super::{Body, FieldError, Problem, field};
use crate::id::{DocumentId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FactKind {
    #[default]
    Note,
    File,
    Page,
    /// Each line is a claim that posts must not make.
    Avoid,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Fact {
    /// Required.
    pub persona: Option<PersonaId>,
    pub kind: FactKind,
    pub title: String,
    /// Plain text, with Markdown's headings, lists and tables.
    pub text: String,
    /// A file's name or a page's URL.
    pub source: String,
    /// Values that edits replaced, newest first. They help to recognise outdated posts.
    pub replaced: Vec<ReplacedValue>,
    /// Set if it is the owner's news. Read it with [`News::of`](super::news::News::of).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub item: Option<Item>,
}

/// A value that a subject had until an edit replaced it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "StoredValue", into = "StoredValue")]
pub struct ReplacedValue {
    pub subject: String,
    pub old: String,
    /// Version 0.6 stored no time, so its edits hold no post.
    pub at: Option<Timestamp>,
    pub new: Option<String>,
}

/// A [`ReplacedValue`] is stored as an array.
#[derive(Serialize, Deserialize)]
struct StoredValue(
    String,
    String,
    #[serde(default, skip_serializing_if = "Option::is_none")] Option<Timestamp>,
    #[serde(default, skip_serializing_if = "Option::is_none")] Option<String>,
);

impl From<StoredValue> for ReplacedValue {
    fn from(StoredValue(subject, old, at, new): StoredValue) -> Self {
        Self { subject, old, at, new }
    }
}

impl From<ReplacedValue> for StoredValue {
    fn from(value: ReplacedValue) -> Self {
        Self(value.subject, value.old, value.at, value.new)
    }
}

/// A quotation from a fact.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Passage {
    pub fact: DocumentId,
    /// The fact's title.
    pub title: String,
    pub text: String,
}

impl Fact {
    pub const TITLE_MAX: usize = 200;
    pub const SOURCE_MAX: usize = 2_000;
    /// Bytes as JSON. An edit carries the fact twice, and must fit in one push.
    pub const TEXT_BYTES_MAX: usize = 450_000;
    const REPLACED_BYTES_MAX: usize = 20_000;

    pub fn is_too_long(text: &str) -> bool {
        json_bytes(text) > Self::TEXT_BYTES_MAX
    }
}

fn json_bytes(text: &str) -> usize {
    serde_json::to_string(text).map_or(usize::MAX, |json| json.len() - 2)
}

impl Body for Fact {
    const RIGHT: Right = Right::Personas;
    const PROSE: &'static [&'static str] = &["text"];
    /// The weekly questions add about 150 a year for each persona.
    const COUNT_MAX: usize = 20_000;

    fn checked(self) -> Result<Self, FieldError> {
        if Self::is_too_long(&self.text) {
            return Err(FieldError::new("text", Problem::TooLong { limit: Self::TEXT_BYTES_MAX }));
        }
        let mut bytes = 0;
        let fits = |replaced: &ReplacedValue| {
            bytes += serde_json::to_string(replaced).map_or(Self::REPLACED_BYTES_MAX, |json| json.len() + ",".len());
            bytes <= Self::REPLACED_BYTES_MAX
        };
        Ok(Self {
            persona: Some(self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?),
            kind: self.kind,
            text: field::required("text", &self.text, Self::TEXT_BYTES_MAX)?,
            title: field::required("title", &self.title, Self::TITLE_MAX)?,
            source: field::text("source", &self.source, Self::SOURCE_MAX)?,
            replaced: self.replaced.into_iter().take_while(fits).collect(),
            item: self.item.map(Item::checked).transpose()?,
        })
    }

    fn title(&self) -> String {
        self.title.clone()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }
}
