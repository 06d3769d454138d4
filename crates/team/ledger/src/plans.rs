//! Giving an organisation its plan.

use domain::id::{OrganisationId, PersonId};
use domain::plan::{Change, Counted, Grant, Usage};
use domain::{Key, Mutation, Scope};
use jiff::Timestamp;
use uuid::Uuid;
use wire::Fault;
use wire::push::{Answer, Envelope, Push};

use crate::commit::Origin;
use crate::ledger::Ledger;
use crate::store::Page;

const PAGE: Page = Page { rows: 1_000, bytes: 4 * 1024 * 1024 };

impl Ledger {
    /// Sets the plan, unless a later revision is already set. `by` is `None` for Stripe and the operator; `id` is fresh.
    ///
    /// # Errors
    /// As [`Ledger::push`].
    #[boxed::boxed]
    pub async fn set_plan(
        &self,
        organisation: OrganisationId,
        by: Option<PersonId>,
        id: Uuid,
        grant: Grant,
        now: Timestamp,
    ) -> Result<(), Fault> {
        let usage = self.usage(organisation, now).await?;
        let mutation = Mutation::Plan(Change::Set { grant: Box::new(grant), usage });
        let malformed = |_| Fault::Malformed { n: Some(1), place: String::new() };
        let sealed = Envelope::seal(1, id, now, &mutation).map_err(malformed)?;
        let push = Push { client: id, epoch: None, base: None, mutations: vec![sealed] };
        let actor = by.unwrap_or(PersonId::new(organisation.uuid()));
        let reply = self.submit(organisation, actor, push, Origin::Billing).await?;
        match reply.results.first().map(|outcome| &outcome.answer) {
            Some(Answer::Applied { .. } | Answer::Rejected { .. }) => Ok(()),
            Some(Answer::RetryLater) | None => Err(Fault::Unavailable { retry_after_s: 1 }),
        }
    }

    /// What the organisation has used. Without a plan it keeps no counters, so its records are counted.
    ///
    /// # Errors
    /// The store; an organisation that does not exist.
    #[boxed::boxed]
    pub async fn usage(&self, organisation: OrganisationId, now: Timestamp) -> Result<Usage, Fault> {
        match self.organisation(organisation).await?.subscription {
            Some(subscription) => Ok(subscription.usage),
            None => self.count(organisation, now).await,
        }
    }

    /// Counts the organisation's records, a page at a time. AI requests leave no record and aren't included.
    ///
    /// # Errors
    /// As [`Ledger::usage`].
    #[boxed::boxed]
    pub async fn count(&self, organisation: OrganisationId, now: Timestamp) -> Result<Usage, Fault> {
        let mut tx = self.store().read(organisation).await?;
        let scopes: Vec<Scope> = tx.sums().await?.into_iter().map(|(scope, _)| scope).collect();
        let (mut usage, mut after) = (Usage::default(), None);
        loop {
            let rows = tx.rows_by_key(&scopes, after, PAGE).await?;
            let Some(last) = rows.last() else { return Ok(usage) };
            after = Some(last.key);
            for row in &rows {
                if matches!(row.key, Key::Member(_) | Key::Account(_) | Key::Post(_) | Key::Document(_))
                    && let Some(counted) = Counted::of(&row.record()?)
                {
                    usage.add(counted, 1, now);
                }
            }
        }
    }
}
