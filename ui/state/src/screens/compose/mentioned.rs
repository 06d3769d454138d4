use domain::document::contact::Contact;
use domain::post::Draft;

use super::edit::Edit;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MentionEdit {
    Use(Contact),
    /// A page from a network's search.
    AddHandles(Contact),
    /// By name.
    Remove(String),
}

impl MentionEdit {
    /// As [`edit`](super::edit::edit). No text is lost, so no undo is offered.
    pub fn apply(self, draft: &mut Draft) -> Option<Edit> {
        match self {
            Self::Use(contact) => draft.mention(contact),
            Self::AddHandles(contact) => draft.add_handles(contact),
            Self::Remove(name) => draft.mentions.retain(|contact| contact.name != name),
        }
        None
    }
}

/// One line for each handle, so that a comparison of two versions shows what changed.
pub fn described(contacts: &[Contact]) -> String {
    let lines = contacts.iter().flat_map(|contact| {
        let handles = contact.handles.iter().chain(&contact.names);
        std::iter::once(format!("@{}", contact.name))
            .chain(handles.map(|(network, value)| format!("{}: {value}", network.name())))
    });
    lines.collect::<Vec<_>>().join("\n")
}
