//! Contacts. To mention one, write `@` and its name in a draft's text, and copy its `text` into the draft's `mentions`.

use domain::document::Typed;
use domain::document::contact::Contact;
use domain::id::DocumentId;
use serde::{Deserialize, Serialize};

/// All contacts, by name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListContacts {}

pub type Contacts = Vec<Typed<Contact>>;

/// Adds a contact, or edits the one that `contact` names. Posts that mention it don't change.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveContact {
    pub contact: Option<DocumentId>,
    pub text: Contact,
    /// The text that the edit started from. With it, only the changed fields are saved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub base: Option<Contact>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContactSaved {
    pub contact: Typed<Contact>,
    pub undo: Option<u64>,
}

/// Posts that mention it don't change.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteContact {
    pub contact: DocumentId,
}
