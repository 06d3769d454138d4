//! Personas: who speaks.

mod scoped;

use domain::document::persona_brand::PersonaBrand;
use domain::id::PersonaId;
use domain::people::{Persona, PersonaText};
pub use scoped::{FOR_PERSONA, ForPersona, follows_persona};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PersonaView {
    pub persona: Persona,
    /// Posts that are written or waiting to go out.
    pub open_posts: u32,
}

/// All personas.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListPersonas {}

/// Adds a persona, or edits the one that `persona` names.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SavePersona {
    pub persona: Option<PersonaId>,
    pub text: PersonaText,
    /// What the writer changed it from: with it only what differs is written, and what others wrote since stays.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub base: Option<PersonaText>,
}

/// Deletes a persona.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeletePersona {
    pub persona: PersonaId,
}

/// Remembers the persona that the window shows in this workspace, on this computer. It limits no other command.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChoosePersona {
    /// `None` for all.
    pub persona: Option<PersonaId>,
}

/// What needs attention for each persona, in the order of `list_personas`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListPersonaSummaries {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PersonaSummary {
    pub persona: PersonaId,
    /// Posts that failed, were missed or are unconfirmed.
    pub failed: u32,
    /// Posts that wait for an approval or a sign-off.
    pub approvals: u32,
    /// Posts that are due to be posted manually.
    pub manual: u32,
    /// Open conversations.
    pub inbox: u32,
    /// The day of the last scheduled post. `None` if nothing is scheduled.
    pub planned_until: Option<jiff::civil::Date>,
    /// Days from today to `planned_until`, counting both.
    pub planned_days: u32,
}

/// The reply is blank if no brand was saved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetPersonaBrand {
    pub persona: PersonaId,
}

/// Saves a persona's brand.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SavePersonaBrand {
    pub brand: PersonaBrand,
    /// The brand that the edit started from. With it, only the changed fields are saved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub base: Option<PersonaBrand>,
}

/// The font of headlines on a persona's cards. Empty if they use the brand's `font`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetHeadlineFont {
    pub persona: PersonaId,
}

/// Sets the font of headlines on a persona's cards. The brand's `font` sets the other text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveHeadlineFont {
    pub persona: PersonaId,
    /// One of `list_fonts`, or `DM Serif Display`. Empty for the brand's `font`.
    pub family: String,
}

/// The font families on this computer that a report can use, by name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListFonts {}
