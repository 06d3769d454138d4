//! What the sync API calls a scope (ADR 163).

use std::collections::BTreeSet;

use domain::id::{DocumentId, PersonaId};
use domain::team::Member;
use domain::{Key, Scope};

/// All joint scopes of a member appear as those of one made-up persona. Every client version can read that, and a cursor stays
/// small. The name follows from the member's personas, so the client drops and pulls these rows again when those change.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Names {
    joint: PersonaId,
    many: Option<PersonaId>,
}

impl Names {
    pub(crate) fn of(member: &Member) -> Self {
        let personas = (!member.holds_all()).then_some(&member.personas);
        let personas = serde_json::to_string(&personas).unwrap_or_default();
        let joint = PersonaId::new(DocumentId::of(&format!("joint/{personas}"), member.person.uuid()).uuid());
        Self { joint, many: None }
    }

    /// For a member who sees only these of the records that have [many owners](Scope::is_of_many). The name changes when one comes
    /// or goes, which replaces exits: those would name other clients' records.
    pub(crate) fn seeing(self, rows: &BTreeSet<(Scope, Key)>) -> Self {
        let rows = serde_json::to_string(rows).unwrap_or_default();
        Self { many: Some(PersonaId::new(DocumentId::of(&rows, self.joint.uuid()).uuid())), ..self }
    }

    pub(crate) fn name(self, scope: Scope) -> Scope {
        match (scope, self.many) {
            (Scope::Joint(_), _) => Scope::of_all(&[self.joint], scope.privacy()),
            (_, Some(name)) if scope.is_of_many() => Scope::of_all(&[name], scope.privacy()),
            _ => scope,
        }
    }
}
