//! Documents of every type: the rules are those of [`crate::document`].

use super::{Context, Decided, View};
use crate::document::{Kind, Write};
use crate::record::{Key, Record};
use crate::scope::Scope;

pub(super) fn apply(context: &Context, set: View<'_>, write: &Write) -> Decided {
    let old = match set.find(Key::Document(write.document))? {
        Some(Record::Document(old)) => Some(old),
        _ => None,
    };
    let document = write.applied(old, context.now)?;
    if let Scope::Persona(persona) = document.scope {
        set.persona(persona)?;
    }
    let is_rule = write.kind == Kind::Automation;
    let state = is_rule.then(|| super::automations::written(context, set, old, &document)).transpose()?;
    Ok(std::iter::once(Record::Document(document)).chain(state).collect())
}
