//! Audiences: who a persona writes for.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::id::PersonaId;
use crate::schedule::Schedule;
use crate::team::Right;

/// Only the name is required.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Audience {
    pub name: String,
    pub description: String,
    /// A BCP 47 tag, such as `de` or `pt-BR`.
    pub language: String,
    /// Free text, such as "Northern Germany".
    pub region: String,
    /// An IANA time zone, such as `Europe/Berlin`.
    pub zone: String,
    pub topics: Vec<String>,
    /// Words and phrases that Compose warns about.
    pub avoid: Vec<String>,
    /// The personas that write for this audience.
    pub personas: Vec<PersonaId>,
}

impl Audience {
    pub const NAME_MAX: usize = 80;
    pub const DESCRIPTION_MAX: usize = 8_000;
    /// Items of one list.
    pub const ITEMS_MAX: usize = 200;
    /// Characters of one topic or phrase.
    pub const ITEM_MAX: usize = 100;
    pub const PERSONAS_MAX: usize = 500;
}

impl Body for Audience {
    const RIGHT: Right = Right::Personas;
    const PROSE: &'static [&'static str] = &["description"];

    fn checked(self) -> Result<Self, FieldError> {
        let name = field::required("name", &self.name, Self::NAME_MAX)?;
        let zone = field::text("zone", &self.zone, Self::NAME_MAX)?;
        if !zone.is_empty() && Schedule::at_instant(Timestamp::UNIX_EPOCH, &zone).is_err() {
            return Err(FieldError::new("zone", Problem::Invalid));
        }
        if self.personas.len() > Self::PERSONAS_MAX {
            return Err(FieldError::new("personas", Problem::TooMany { limit: Self::PERSONAS_MAX }));
        }
        let mut personas = self.personas;
        personas.sort_unstable();
        personas.dedup();
        Ok(Self {
            name,
            description: field::text("description", &self.description, Self::DESCRIPTION_MAX)?,
            language: language(&self.language).ok_or_else(|| FieldError::new("language", Problem::Invalid))?,
            region: field::text("region", &self.region, Self::NAME_MAX)?,
            zone,
            topics: field::list("topics", &self.topics, Self::ITEMS_MAX, Self::ITEM_MAX)?,
            avoid: field::list("avoid", &self.avoid, Self::ITEMS_MAX, Self::ITEM_MAX)?,
            personas,
        })
    }

    fn title(&self) -> String {
        self.name.clone()
    }
}

/// The tag in its usual spelling (`PT_br` becomes `pt-BR`; RFC 5646 section 2.1.1); `None` if it isn't shaped like one.
fn language(tag: &str) -> Option<String> {
    let tag = tag.trim();
    if tag.is_empty() {
        return Some(String::new());
    }
    let subtags = tag.split(['-', '_']).enumerate().map(|(place, subtag)| {
        let letters = subtag.bytes().all(|byte| byte.is_ascii_alphabetic());
        let lower = subtag.to_ascii_lowercase();
        match (place, subtag.len()) {
            (0, 2..=3) if letters => Some(lower),
            (1..=3, 2) if letters => Some(lower.to_ascii_uppercase()),
            (1..=3, 4) if letters => lower.split_at_checked(1).map(|(first, rest)| first.to_ascii_uppercase() + rest),
            (1..=3, 3..=8) if subtag.bytes().all(|byte| byte.is_ascii_alphanumeric()) => Some(lower),
            _ => None,
        }
    });
    Some(subtags.collect::<Option<Vec<_>>>()?.join("-"))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::language;

    #[test]
    fn language_tags_get_their_usual_spelling() {
        for (typed, tag) in [(" DE ", "de"), ("PT_br", "pt-BR"), ("zh-hant-tw", "zh-Hant-TW"), ("es-419", "es-419")] {
            assert_eq!(language(typed).as_deref(), Some(tag));
        }
        for typed in ["German", "d", "de-", "de DE", "日本語", "12"] {
            assert_eq!(language(typed), None, "{typed}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
        #[test]
        fn a_valid_tag_stays_as_it_is(typed in "[a-zA-Zé0-9]{1,4}([-_][a-zA-Zé0-9]{0,5}){0,4}") {
            if let Some(tag) = language(&typed) {
                prop_assert_eq!(language(&tag), Some(tag));
            }
        }
    }
}
