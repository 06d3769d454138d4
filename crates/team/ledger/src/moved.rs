//! Taking in a personal workspace.

use domain::Mutation;
use domain::id::{OrganisationId, PersonId};
use domain::mutation::Moved;
use jiff::Timestamp;
use wire::Fault;
use wire::machine::MovedRecords;
use wire::push::{Answer, Envelope, Push};

use crate::commit::Origin;
use crate::ledger::Ledger;

impl Ledger {
    /// Writes the records as they are, once for each id. The caller decides who may do that.
    ///
    /// # Errors
    /// As [`Ledger::push`].
    #[boxed::boxed]
    pub async fn move_in(
        &self,
        organisation: OrganisationId,
        by: PersonId,
        moved: MovedRecords,
        now: Timestamp,
    ) -> Result<Answer, Fault> {
        let MovedRecords { id, records } = moved;
        let malformed = |_| Fault::Malformed { n: Some(1), place: String::new() };
        let sealed = Envelope::seal(1, id, now, &Mutation::MoveWorkspace(Moved { records })).map_err(malformed)?;
        let push = Push { client: id, epoch: None, base: None, mutations: vec![sealed] };
        let reply = self.submit(organisation, by, push, Origin::Witness).await?;
        Ok(reply.results.into_iter().next().map_or(Answer::RetryLater, |outcome| outcome.answer))
    }
}
