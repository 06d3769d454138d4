//! Moves an organisation's records to the personas that they belong to (ADR 163).

use std::time::Duration;

use domain::id::{OrganisationId, PersonId};
use domain::owners::{Survey, fingerprint};
use domain::{Key, Mutation, Record};
use jiff::Timestamp;
use tokio::time::Instant;
use uuid::Uuid;
use wire::Fault;
use wire::hash::{Kind, key_from, kind_of, mutation_hash};
use wire::push::{Answer, Envelope, Push};

use crate::commit::Origin;
use crate::erase::scopes;
use crate::ledger::Ledger;
use crate::store::{OrgTx, Page, StoredRow};

const PAGE: Page = Page { rows: 1_000, bytes: 4 * 1024 * 1024 };
/// An update skips a record that changed after the survey, so surveys are repeated until one finds nothing.
const SURVEYS_MAX: usize = 5;
const LATER: Fault = Fault::Unavailable { retry_after_s: 1 };
/// A paced update rests this many times as long as its last batch took, within [`REST`].
const REST_FACTOR: u32 = 4;
const REST: (Duration, Duration) = (Duration::from_millis(250), Duration::from_secs(2));

/// What tells whether [`Ledger::update_owners`] is due, as of one moment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OwnersStamp {
    pub epoch: Uuid,
    /// Of the accounts' personas.
    pub fingerprint: String,
    /// The sequence number of the last change to a persona.
    pub personas: u64,
    /// The same for accounts. One that joins or leaves a persona changes both numbers.
    pub accounts: u64,
}

async fn rows_of_kind(tx: &mut dyn OrgTx, kind: Kind) -> Result<Vec<StoredRow>, Fault> {
    let scopes = scopes(tx).await?;
    let previous = (kind as u8).saturating_sub(1);
    let mut after = key_from(previous, &[u8::MAX; 16]).or_else(|| key_from(previous, &[u8::MAX; 32]));
    let mut found = Vec::new();
    loop {
        // the last page runs into the next kind, so pages start small
        let page = Page { rows: found.len().clamp(32, PAGE.rows), ..PAGE };
        let rows = tx.rows_by_key(&scopes, after, page).await?;
        after = rows.last().map(|row| row.key).filter(|key| kind_of(*key) == kind as u8);
        found.extend(rows.into_iter().filter(|row| kind_of(row.key) == kind as u8));
        if after.is_none() {
            return Ok(found);
        }
    }
}

impl Ledger {
    /// All records of a kind, whatever their scope, in the order of their keys. The caller decides who may see them.
    ///
    /// # Errors
    /// The store; an organisation that doesn't exist.
    #[boxed::boxed]
    pub async fn records_of_kind(&self, organisation: OrganisationId, kind: Kind) -> Result<Vec<Record>, Fault> {
        let mut tx = self.store().read(organisation).await?;
        let rows = rows_of_kind(tx.as_mut(), kind).await?;
        Ok(rows.iter().map(StoredRow::record).collect::<Result<_, _>>()?)
    }

    /// Reads only the personas and accounts.
    ///
    /// # Errors
    /// As [`Ledger::records_of_kind`].
    #[boxed::boxed]
    pub async fn owners_stamp(&self, organisation: OrganisationId) -> Result<OwnersStamp, Fault> {
        let mut tx = self.store().read(organisation).await?;
        let rows = [rows_of_kind(tx.as_mut(), Kind::Persona).await?, rows_of_kind(tx.as_mut(), Kind::Account).await?];
        let (mut personas, mut accounts) = (Vec::new(), Vec::new());
        for row in rows.iter().flatten() {
            match row.record()? {
                Record::Persona(persona) => personas.push(persona),
                Record::Account(account) => accounts.push(account.id),
                _ => {}
            }
        }
        let fingerprint = fingerprint(&personas, accounts);
        let [personas, accounts] = rows.map(|rows| rows.iter().map(|row| row.q).max().unwrap_or(0));
        Ok(OwnersStamp { epoch: tx.head().epoch, fingerprint, personas, accounts })
    }

    /// Gives every record the owners that follow from where it is used. It reads all rows, and is safe to repeat or interrupt.
    ///
    /// # Errors
    /// As [`Ledger::push`]. Call it again later.
    #[boxed::boxed]
    pub async fn update_owners(&self, organisation: OrganisationId, now: Timestamp) -> Result<(), Fault> {
        self.move_records(organisation, now, false).await
    }

    /// The same with rests between the batches. A publisher must pull all that was written before it can send, so a burst would
    /// delay its posts.
    ///
    /// # Errors
    /// As [`Ledger::update_owners`].
    #[boxed::boxed]
    pub async fn update_owners_paced(&self, organisation: OrganisationId, now: Timestamp) -> Result<(), Fault> {
        self.move_records(organisation, now, true).await
    }

    async fn move_records(&self, organisation: OrganisationId, now: Timestamp, paced: bool) -> Result<(), Fault> {
        let mut next = None;
        for _ in 0..SURVEYS_MAX {
            let (head, updates) = self.survey(organisation).await?;
            if updates.is_empty() {
                return Ok(());
            }
            for update in updates {
                if let Some(next) = next {
                    tokio::time::sleep_until(next).await;
                }
                let began = Instant::now();
                let malformed = |_| Fault::Malformed { n: Some(1), place: String::new() };
                let mut sealed = Envelope::seal(1, head, now, &update).map_err(malformed)?;
                // two servers that survey the same head write each update once
                sealed.mid = Uuid::from_bytes(mutation_hash(head, sealed.v, sealed.body.get()).0);
                let push = Push { client: sealed.mid, epoch: None, base: None, mutations: vec![sealed] };
                let reply = self.submit(organisation, PersonId::new(organisation.uuid()), push, Origin::Survey).await?;
                if !reply.results.iter().any(|outcome| matches!(outcome.answer, Answer::Applied { .. })) {
                    return Err(LATER);
                }
                next = paced.then(|| Instant::now() + (began.elapsed() * REST_FACTOR).clamp(REST.0, REST.1));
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
                survey.add_stored(row.record()?, row.scope);
            }
        }
    }
}
