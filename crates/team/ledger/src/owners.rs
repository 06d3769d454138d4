//! Moves an organisation's records to the personas that they belong to (ADR 163).

use domain::id::{OrganisationId, PersonId};
use domain::owners::{Survey, fingerprint};
use domain::{Key, Mutation, Record, Scope};
use jiff::Timestamp;
use uuid::Uuid;
use wire::Fault;
use wire::hash::{Kind, key_from, kind_of, mutation_hash};
use wire::push::{Answer, Envelope, Push};

use crate::commit::Origin;
use crate::erase::scopes;
use crate::ledger::Ledger;
use crate::store::Page;

const PAGE: Page = Page { rows: 1_000, bytes: 4 * 1024 * 1024 };
/// An update skips a record that changed after the survey, so surveys are repeated until one finds nothing.
const SURVEYS_MAX: usize = 5;
const LATER: Fault = Fault::Unavailable { retry_after_s: 1 };

impl Ledger {
    /// All records of a kind, whatever their scope, in the order of their keys. The caller decides who may see them.
    ///
    /// # Errors
    /// The store; an organisation that doesn't exist.
    #[boxed::boxed]
    pub async fn records_of_kind(&self, organisation: OrganisationId, kind: Kind) -> Result<Vec<Record>, Fault> {
        let mut tx = self.store().read(organisation).await?;
        let scopes = scopes(tx.as_mut()).await?;
        let previous = (kind as u8).saturating_sub(1);
        let mut after = key_from(previous, &[u8::MAX; 16]).or_else(|| key_from(previous, &[u8::MAX; 32]));
        let mut records = Vec::new();
        loop {
            // the last page runs into the next kind, so pages start small
            let page = Page { rows: records.len().clamp(32, PAGE.rows), ..PAGE };
            let rows = tx.rows_by_key(&scopes, after, page).await?;
            for row in rows.iter().filter(|row| kind_of(row.key) == kind as u8) {
                records.push(row.record()?);
            }
            after = rows.last().map(|row| row.key).filter(|key| kind_of(*key) == kind as u8);
            if after.is_none() {
                return Ok(records);
            }
        }
    }

    /// Changes when [`Ledger::update_owners`] is due.
    ///
    /// # Errors
    /// As [`Ledger::records_of_kind`].
    #[boxed::boxed]
    pub async fn owners_fingerprint(&self, organisation: OrganisationId) -> Result<String, Fault> {
        let (mut personas, mut accounts) = (Vec::new(), Vec::new());
        for kind in [Kind::Persona, Kind::Account] {
            for record in self.records_of_kind(organisation, kind).await? {
                match record {
                    Record::Persona(persona) => personas.push(persona),
                    Record::Account(account) => accounts.push(account.id),
                    _ => {}
                }
            }
        }
        Ok(fingerprint(&personas, accounts))
    }

    /// Gives every record the owners that follow from where it is used. It reads all rows, and is safe to repeat or interrupt.
    ///
    /// # Errors
    /// As [`Ledger::push`]. Call it again later.
    #[boxed::boxed]
    pub async fn update_owners(&self, organisation: OrganisationId, now: Timestamp) -> Result<(), Fault> {
        for _ in 0..SURVEYS_MAX {
            let (head, updates) = self.survey(organisation).await?;
            if updates.is_empty() {
                return Ok(());
            }
            for update in updates {
                let malformed = |_| Fault::Malformed { n: Some(1), place: String::new() };
                let mut sealed = Envelope::seal(1, head, now, &update).map_err(malformed)?;
                // two servers that survey the same head write each update once
                sealed.mid = Uuid::from_bytes(mutation_hash(head, sealed.v, sealed.body.get()).0);
                let push = Push { client: sealed.mid, epoch: None, base: None, mutations: vec![sealed] };
                let reply = self.submit(organisation, PersonId::new(organisation.uuid()), push, Origin::Survey).await?;
                if !reply.results.iter().any(|outcome| matches!(outcome.answer, Answer::Applied { .. })) {
                    return Err(LATER);
                }
            }
        }
        Err(LATER)
    }

    /// An id for the head that was read, and what must be corrected there.
    async fn survey(&self, organisation: OrganisationId) -> Result<(Uuid, Vec<Mutation>), Fault> {
        let mut tx = self.store().read(organisation).await?;
        let head = Uuid::from_bytes(tx.head().chain.0.first_chunk().copied().unwrap_or_default());
        let (scopes, mut survey, mut after) = (scopes(tx.as_mut()).await?, Survey::default(), None);
        loop {
            let rows = tx.rows_by_key(&scopes, after, PAGE).await?;
            let Some(last) = rows.last() else { return Ok((head, survey.finish())) };
            after = Some(last.key);
            // deliveries and comments move with their posts
            for row in rows.iter().filter(|row| !matches!(row.key, Key::Job(_) | Key::Comment(_))) {
                if let (Key::Persona(persona), Scope::Organisation) = (row.key, row.scope) {
                    survey.add_misplaced(persona);
                }
                survey.add(row.record()?);
            }
        }
    }
}
