//! Audiences, and the structured voice of a persona.

use domain::document::Typed;
use domain::document::audience::Audience;
use domain::document::voice::Voice;
use domain::id::{DocumentId, PersonaId};
use serde::{Deserialize, Serialize};

/// All audiences, by name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListAudiences {}

pub type Audiences = Vec<Typed<Audience>>;

/// Adds an audience, or edits the one that `audience` names.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveAudience {
    pub audience: Option<DocumentId>,
    pub text: Audience,
    /// The text that the edit started from. With it, only the differences are saved and other people's edits are kept.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub base: Option<Audience>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AudienceSaved {
    pub audience: Typed<Audience>,
    pub undo: Option<u64>,
}

/// Posts that were written for it are kept.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteAudience {
    pub audience: DocumentId,
}

/// A persona's do's and don'ts, example posts and banned phrases; empty lists if nobody has written any.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetVoice {
    pub persona: PersonaId,
}

/// Saves the voice of the persona that `text` names.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveVoice {
    pub text: Voice,
    /// As in [`SaveAudience`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub base: Option<Voice>,
}
