//! A persona's own logo, colours and font.

use serde::{Deserialize, Serialize};

use super::brand::rgb;
use super::{Body, FieldError, Problem, field};
use crate::id::{DocumentId, MediaId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PersonaBrand {
    /// Required.
    pub persona: Option<PersonaId>,
    /// An image in the library.
    pub logo: Option<MediaId>,
    /// Each is `#rrggbb`. The first is the main colour, and the second the accent.
    pub colours: Vec<String>,
    /// The family name of an installed font. Empty for the default.
    pub font: String,
}

impl PersonaBrand {
    pub const COLOURS_MAX: usize = 6;
    pub const FONT_MAX: usize = 100;

    pub fn blank(persona: PersonaId) -> Self {
        Self { persona: Some(persona), ..Self::default() }
    }

    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("persona_brand", persona.uuid())
    }

    pub fn rgb(&self) -> Vec<[u8; 3]> {
        self.colours.iter().filter_map(|colour| rgb(colour)).collect()
    }
}

impl Body for PersonaBrand {
    const RIGHT: Right = Right::Personas;

    fn checked(self) -> Result<Self, FieldError> {
        let persona = Some(self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?);
        if self.colours.len() > Self::COLOURS_MAX {
            return Err(FieldError::new("colours", Problem::TooMany { limit: Self::COLOURS_MAX }));
        }
        let colours: Vec<_> = self.colours.iter().map(|colour| colour.trim().to_ascii_lowercase()).collect();
        if colours.iter().any(|colour| rgb(colour).is_none()) {
            return Err(FieldError::new("colours", Problem::Invalid));
        }
        let font = field::text("font", &self.font, Self::FONT_MAX)?;
        // the name is quoted in style sheets
        if font.chars().any(|c| c.is_control() || "\"'\\;{}<>".contains(c)) {
            return Err(FieldError::new("font", Problem::Invalid));
        }
        Ok(Self { persona, logo: self.logo, colours, font })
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
