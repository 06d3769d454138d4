//! What the sync API calls a scope (ADR 163).

use domain::Scope;
use domain::id::{DocumentId, PersonaId};
use domain::team::Member;

/// All joint scopes of a member appear as those of one made-up persona. Every client version can read that, and a cursor stays
/// small. The name follows from the member's personas, so the client drops and pulls these rows again when those change.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Names(PersonaId);

impl Names {
    pub(crate) fn of(member: &Member) -> Self {
        let personas = (!member.holds_all()).then_some(&member.personas);
        let personas = serde_json::to_string(&personas).unwrap_or_default();
        Self(PersonaId::new(DocumentId::of(&format!("joint/{personas}"), member.person.uuid()).uuid()))
    }

    pub(crate) const fn name(self, scope: Scope) -> Scope {
        match scope {
            Scope::Joint(_) => Scope::of_all(&[self.0], scope.privacy()),
            other => other,
        }
    }
}
