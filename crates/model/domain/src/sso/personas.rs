//! Which personas an identity provider's groups give.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{BadSetting, TEXT_MAX, line};
use crate::id::PersonaId;
use crate::team::{Member, Personas};

const MAPPINGS_MAX: usize = 200;

/// People in the group `value` get `personas`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PersonaMapping {
    pub value: String,
    pub personas: Personas,
}

impl Personas {
    pub const NONE: Self = Self::Only(BTreeSet::new());

    /// The personas that are listed by id. [`Personas::All`] lists none.
    pub fn listed(&self) -> impl Iterator<Item = PersonaId> {
        let these = if let Self::Only(these) = self { Some(these) } else { None };
        these.into_iter().flatten().copied()
    }

    #[must_use]
    pub fn union(&self, other: &Self) -> Self {
        match (self, other) {
            (Self::Only(these), Self::Only(those)) => Self::Only(these | those),
            _ => Self::All,
        }
    }

    #[must_use]
    pub fn intersection(&self, other: &Self) -> Self {
        match (self, other) {
            (Self::Only(these), Self::Only(those)) => Self::Only(these & those),
            (Self::All, narrower) | (narrower, Self::All) => narrower.clone(),
        }
    }
}

/// The mappings as they are stored: trimmed, and one for each group.
///
/// # Errors
/// One has no value or no persona, or there are too many.
pub fn checked_persona_mappings(mappings: &[PersonaMapping]) -> Result<Vec<PersonaMapping>, BadSetting> {
    let mut checked = Vec::<PersonaMapping>::new();
    for PersonaMapping { value, personas } in mappings {
        let value = line(value, "", TEXT_MAX).filter(|_| *personas != Personas::NONE);
        let value = value.ok_or(BadSetting::PersonaMappings)?;
        match checked.iter_mut().find(|known| known.value == value) {
            Some(known) => known.personas = known.personas.union(personas),
            None => checked.push(PersonaMapping { value, personas: personas.clone() }),
        }
        if checked.len() > MAPPINGS_MAX {
            return Err(BadSetting::PersonaMappings);
        }
    }
    // somebody may be in every group
    let named: BTreeSet<PersonaId> = checked.iter().flat_map(|mapping| mapping.personas.listed()).collect();
    if named.len() > Member::PERSONAS_MAX { Err(BadSetting::PersonaMappings) } else { Ok(checked) }
}
