//! Changes of a membership that come from an organisation's identity provider.

use std::collections::BTreeSet;
use std::sync::Arc;

use domain::Mutation;
use domain::id::{OrganisationId, PersonId};
use domain::sso::Provision;
use jiff::Timestamp;
use uuid::Uuid;
use wire::Fault;
use wire::push::{Answer, Envelope, Push};

use crate::commit::Origin;
use crate::ledger::Ledger;

impl Ledger {
    /// Changes a present or former member. `dependent` is as in [`Ledger::push_guarded`].
    ///
    /// # Errors
    /// As [`Ledger::push`].
    #[boxed::boxed]
    pub async fn provision(
        &self,
        organisation: OrganisationId,
        person: PersonId,
        id: Uuid,
        change: Provision,
        dependent: BTreeSet<PersonId>,
        now: Timestamp,
    ) -> Result<Answer, Fault> {
        let malformed = |_| Fault::Malformed { n: Some(1), place: String::new() };
        let sealed = Envelope::seal(1, id, now, &Mutation::ProvisionMember { change }).map_err(malformed)?;
        let push = Push { client: id, epoch: None, base: None, mutations: vec![sealed] };
        let reply = self.enqueue(organisation, person, push, Origin::Directory, Some(Arc::new(dependent))).await?;
        Ok(reply.results.into_iter().next().map_or(Answer::RetryLater, |outcome| outcome.answer))
    }
}
