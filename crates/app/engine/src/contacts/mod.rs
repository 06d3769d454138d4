//! The commands of contacts.

use contract::contacts::{ContactSaved, Contacts, DeleteContact, ListContacts, SaveContact};
use contract::program::Saved;
use contract::{ApiError, Code};
use domain::Reject;
use domain::document::Body as _;
use domain::document::contact::Contact;

use crate::dispatch::{Call, Handle};

impl Handle<ListContacts> for Call {
    async fn handle(&self, _: ListContacts) -> Result<Contacts, ApiError> {
        let mut contacts = self.engine.documents::<Contact>().await?;
        contacts.sort_by_cached_key(|contact| contact.text.name.to_lowercase());
        Ok(contacts)
    }
}

impl Handle<SaveContact> for Call {
    async fn handle(&self, command: SaveContact) -> Result<ContactSaved, ApiError> {
        let SaveContact { contact, text, base } = command;
        let text = text.checked().map_err(|error| Reject::Field { error })?;
        let all = self.engine.documents::<Contact>().await?;
        if all.iter().any(|other| other.text.name == text.name && Some(other.id) != contact) {
            return Err(ApiError::new(Code::BadRequest, "Another contact already has this name."));
        }
        let (contact, undo) = self.engine.save_document(contact, &text, base.as_ref()).await?;
        Ok(ContactSaved { contact, undo })
    }
}

impl Handle<DeleteContact> for Call {
    async fn handle(&self, command: DeleteContact) -> Result<Saved, ApiError> {
        self.engine.delete_document::<Contact>(command.contact).await
    }
}
