//! What the last reading of a persona's website found. The next one needs it to tell corrections from the site's changes.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem};
use crate::id::{DocumentId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct WebsiteReading {
    /// Required.
    pub persona: Option<PersonaId>,
    /// A page that has no fact was left out or deleted by the user. One that two computers read offline is here twice.
    pub pages: Vec<PageReading>,
    pub unread: Vec<UnreadPage>,
}

/// A page as it was read, before anybody corrected it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PageReading {
    /// The `source` of the page's fact.
    pub url: String,
    /// A hash of each line.
    pub lines: Vec<u32>,
}

/// A page or a file that gave no fact.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UnreadPage {
    pub url: String,
    pub reason: UnreadReason,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum UnreadReason {
    /// Only a few pages are read, and others seemed more useful.
    NotChosen,
    /// The user left it out of the proposal, or deleted its fact.
    LeftOut,
    BlankForm,
    /// It isn't in the home page's language.
    OtherLanguage,
    /// It has no text, only repeats another page, or leads to another website.
    NoText,
    NeedsJavascript,
    TooLarge,
    NotFound,
    Unreachable,
    /// It needs a login, or its server refuses apps.
    Blocked,
    Robots,
    /// It is on a private server, or doesn't use HTTPS.
    NotAllowed,
}

impl UnreadReason {
    /// Whether asking for the page is enough to have it read.
    pub const fn can_be_added(self) -> bool {
        matches!(self, Self::NotChosen | Self::LeftOut | Self::BlankForm | Self::Unreachable)
    }
}

impl WebsiteReading {
    /// Bytes as JSON. An edit carries the document twice, and must fit in one push. What doesn't fit is dropped.
    const PAGES_BYTES_MAX: usize = 350_000;
    const UNREAD_BYTES_MAX: usize = 30_000;

    pub fn blank(persona: PersonaId) -> Self {
        Self { persona: Some(persona), ..Self::default() }
    }

    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("website_reading", persona.uuid())
    }
}

fn keep_within<T: Serialize>(items: &mut Vec<T>, mut room: usize) {
    items.retain(|item| {
        let rest = serde_json::to_string(item).ok().and_then(|json| room.checked_sub(json.len() + ",".len()));
        room = rest.unwrap_or(room);
        rest.is_some()
    });
}

impl Body for WebsiteReading {
    const RIGHT: Right = Right::Personas;

    fn checked(mut self) -> Result<Self, FieldError> {
        self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?;
        keep_within(&mut self.pages, Self::PAGES_BYTES_MAX);
        keep_within(&mut self.unread, Self::UNREAD_BYTES_MAX);
        Ok(self)
    }

    fn title(&self) -> String {
        String::new()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }

    fn derived_id(&self) -> Option<DocumentId> {
        self.persona.map(Self::id_of)
    }
}
