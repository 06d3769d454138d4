//! Which persona a file, an idea or a contact belongs to, and what belongs to none.

use domain::Key;
use domain::id::PersonaId;
use serde::{Deserialize, Serialize};

/// Moves up to 200 files, ideas, calendar notes, contacts, saved searches, competitors or trend sources to a persona.
/// A file also stays with the personas whose posts use it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AssignPersona {
    pub items: Vec<Key>,
    /// Without one, they are shared with all personas, wherever they are used.
    pub persona: Option<PersonaId>,
}

/// What belongs to no persona, so that every member sees it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListShared {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SharedData {
    /// None is empty.
    pub groups: Vec<SharedGroup>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SharedGroup {
    pub kind: SharedKind,
    pub count: u32,
    /// The first 200.
    pub items: Vec<SharedItem>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SharedKind {
    Accounts,
    /// Recurring ones too.
    Posts,
    Files,
    Ideas,
    Notes,
    Contacts,
    Audiences,
    Queues,
    Snippets,
    Campaigns,
    Automations,
    /// Saved searches, competitors and trend sources.
    Sources,
    Other,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SharedItem {
    pub key: Key,
    pub title: String,
    /// Whether `assign_persona` can move it. The others get a persona where they are edited.
    pub assignable: bool,
}
