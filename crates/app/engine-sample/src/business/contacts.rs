//! The bakery next door, which the draft about gift cards mentions.

use domain::document::Write;
use domain::document::contact::Contact;
use domain::id::DocumentId;
use domain::network::Network;
use domain::{Mutation, Reject};
use jiff::Timestamp;

use super::personas::Persona;
use super::{Builder, fixed};

impl Builder {
    pub(super) fn bakery(&self) -> Contact {
        let handles = [
            (Network::Bluesky, "oldmill.example"),
            (Network::Instagram, "oldmill.example"),
            (Network::LinkedIn, "urn:li:organization:0"),
        ];
        let handles = handles.map(|(network, handle)| (network, handle.to_owned())).into();
        Contact { name: self.text(["Old Mill Bakery", "Bäckerei Mühle"]), handles, ..Contact::default() }
    }

    pub(super) fn add_contacts(&mut self, at: Timestamp) -> Result<(), Reject> {
        let write = Write::add(DocumentId::new(fixed(b'@', 0)), &self.bakery()).for_persona(Some(Persona::Shop.id()));
        self.history.step(at, Mutation::WriteDocument(write))
    }
}
