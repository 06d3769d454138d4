//! The commands of contacts.

use contract::contacts::{ContactSaved, Contacts, DeleteContact, ListContacts, SaveContact};
use contract::program::Saved;
use contract::{ApiError, Code};
use domain::Reject;
use domain::document::Body as _;
use domain::document::contact::Contact;
use engine_core::dispatch::{Call, handler};

#[handler]
async fn list_contacts(call: &Call, _: ListContacts) -> Result<Contacts, ApiError> {
    let mut contacts = call.documents::<Contact>().await?;
    contacts.sort_by_cached_key(|contact| contact.text.name.to_lowercase());
    Ok(contacts)
}

#[handler]
async fn save_contact(call: &Call, command: SaveContact) -> Result<ContactSaved, ApiError> {
    let SaveContact { contact, text, base } = command;
    let text = text.checked().map_err(|error| Reject::Field { error })?;
    let all = call.documents::<Contact>().await?;
    // two personas may each have a contact of one name
    let keeps_name = all.iter().any(|stored| Some(stored.id) == contact && stored.text.name == text.name);
    if !keeps_name && all.iter().any(|other| other.text.name == text.name) {
        return Err(ApiError::new(Code::BadRequest, "Another contact already has this name."));
    }
    let (contact, undo) = call.engine.save_document_for(call.persona(), contact, &text, base.as_ref()).await?;
    Ok(ContactSaved { contact, undo })
}

#[handler]
async fn delete_contact(call: &Call, command: DeleteContact) -> Result<Saved, ApiError> {
    call.engine.delete_document::<Contact>(command.contact).await
}
