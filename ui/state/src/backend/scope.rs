//! Adds the chosen persona to every request that follows one, so that no screen can forget it (ADR 170).

use std::cell::Cell;

use contract::Command as _;
use contract::accounts::ListAccounts;
use contract::personas::{FOR_PERSONA, follows_persona};
use contract::posts::CreatePost;
use contract::remote_scheduling::ListRemoteWarnings;
use contract::upcoming::GetUpcoming;
use domain::id::PersonaId;

/// The context that limits the queries inside it. `None` stands for all personas.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct PersonaScope(pub Option<PersonaId>);

/// Scoped only on request: a post may name any account, a draft names its own persona, and warnings concern all personas.
const UNSCOPED: [&str; 4] = [ListAccounts::NAME, CreatePost::NAME, GetUpcoming::NAME, ListRemoteWarnings::NAME];

thread_local! {
    static OF_CALLS: Cell<PersonaScope> = const { Cell::new(PersonaScope(None)) };
}

impl PersonaScope {
    /// Calls run outside of components, so they can't read the context.
    pub fn of_calls() -> Self {
        OF_CALLS.get()
    }

    pub fn apply_to_calls(self) {
        OF_CALLS.set(self);
    }

    pub(super) fn persona_of(self, command: &str) -> Option<PersonaId> {
        self.0.filter(|_| follows_persona(command) && !UNSCOPED.contains(&command))
    }
}

/// Adds the persona to a request's JSON, unless it is a `ForPersona` already.
pub(super) fn with_persona(body: String, persona: Option<PersonaId>) -> String {
    match (persona, body.strip_prefix('{')) {
        (Some(persona), Some(rest)) if !rest.trim_start_matches('"').starts_with(FOR_PERSONA) => {
            format!("{{\"{FOR_PERSONA}\":\"{persona}\"{}{rest}", if rest == "}" { "" } else { "," })
        }
        _ => body,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn a_request_gets_the_persona_unless_it_names_one() {
        let id = PersonaId::new(uuid::Uuid::from_u128(7));
        let sent = |body: Value| with_persona(body.to_string(), Some(id)).parse::<Value>().unwrap();
        assert_eq!(sent(json!({})), json!({ "for_persona": id }));
        assert_eq!(sent(json!({ "text": "for_persona" })), json!({ "for_persona": id, "text": "for_persona" }));
        assert_eq!(sent(json!({ "for_persona": null })), json!({ "for_persona": null }));
    }
}
