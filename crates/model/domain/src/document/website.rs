//! The website that a persona was set up from (ADR 185).

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::id::{DocumentId, MediaId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Website {
    /// Required.
    pub persona: Option<PersonaId>,
    pub url: String,
    /// The URL of the feed that announces new articles. May be empty.
    pub feed: String,
    /// Where the library's photos came from. A photo may have been deleted since.
    pub photos: Vec<WebsitePhoto>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WebsitePhoto {
    pub media: MediaId,
    /// The URL of the page that shows it, which is the `source` of that page's fact.
    pub page: String,
    /// The heading and the text next to it.
    pub context: String,
}

impl Website {
    pub const URL_MAX: usize = 2_000;
    pub const PHOTOS_MAX: usize = 64;
    pub const CONTEXT_MAX: usize = 400;

    pub fn blank(persona: PersonaId) -> Self {
        Self { persona: Some(persona), ..Self::default() }
    }

    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("website", persona.uuid())
    }

    /// The id of the fact that says what the business does.
    pub fn description_id(persona: PersonaId) -> DocumentId {
        DocumentId::of("website/description", persona.uuid())
    }
}

/// Empty, or a web URL. It is shared with the team, so it can't hold a login.
fn checked_url(name: &str, url: &str) -> Result<String, FieldError> {
    let url = field::text(name, url, Website::URL_MAX)?;
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://")).unwrap_or_default();
    let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let valid = !host.is_empty() && !host.contains('@') && !url.contains(|c: char| c.is_whitespace() || c.is_control());
    if valid || url.is_empty() { Ok(url) } else { Err(FieldError::new(name, Problem::Invalid)) }
}

impl Body for Website {
    const RIGHT: Right = Right::Personas;

    fn checked(self) -> Result<Self, FieldError> {
        if self.photos.len() > Self::PHOTOS_MAX {
            return Err(FieldError::new("photos", Problem::TooMany { limit: Self::PHOTOS_MAX }));
        }
        let photo = |WebsitePhoto { media, page, context }| {
            let context = field::text("context", &context, Self::CONTEXT_MAX)?;
            Ok(WebsitePhoto { media, page: checked_url("page", &page)?, context })
        };
        Ok(Self {
            persona: Some(self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?),
            url: checked_url("url", &self.url)?,
            feed: checked_url("feed", &self.feed)?,
            photos: self.photos.into_iter().map(photo).collect::<Result<_, FieldError>>()?,
        })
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
