//! A persona's country, and which of its holidays count.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::id::{DocumentId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct HolidayChoice {
    /// Required.
    pub persona: Option<PersonaId>,
    /// An ISO 3166 code, such as `DE` or `DE-BY`. Empty until it is chosen.
    pub country: String,
    /// Each holiday's id, with its lead time in days.
    pub ticked: Vec<(String, u8)>,
    /// The gift days that are no longer suggested, each with its day in that year.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dismissed: Option<Vec<(String, Date)>>,
}

impl HolidayChoice {
    pub const LEAD_DAYS_MAX: u8 = 90;
    const TICKED_MAX: usize = 500;
    const ID_MAX: usize = 200;

    pub fn blank(persona: PersonaId) -> Self {
        Self { persona: Some(persona), ..Self::default() }
    }

    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("holiday_choice", persona.uuid())
    }

    /// `None` unless the holiday is ticked.
    pub fn lead_days(&self, holiday: &str) -> Option<u8> {
        self.ticked.iter().find(|(id, _)| id == holiday).map(|(_, days)| *days)
    }
}

impl Body for HolidayChoice {
    const RIGHT: Right = Right::Personas;
    const OPTIONAL: &'static [&'static str] = &["dismissed"];

    fn checked(self) -> Result<Self, FieldError> {
        if self.persona.is_none() {
            return Err(FieldError::new("persona", Problem::Empty));
        }
        if self.ticked.len() > Self::TICKED_MAX {
            return Err(FieldError::new("ticked", Problem::TooMany { limit: Self::TICKED_MAX }));
        }
        if self.ticked.iter().any(|(id, days)| id.len() > Self::ID_MAX || *days > Self::LEAD_DAYS_MAX) {
            return Err(FieldError::new("ticked", Problem::Invalid));
        }
        let dismissed = self.dismissed.as_deref().unwrap_or_default();
        if dismissed.len() > Self::TICKED_MAX || dismissed.iter().any(|(id, _)| id.len() > Self::ID_MAX) {
            return Err(FieldError::new("dismissed", Problem::Invalid));
        }
        Ok(Self { country: field::text("country", &self.country, Self::ID_MAX)?, ..self })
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
