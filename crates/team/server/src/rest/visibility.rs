//! The ledger as one member may see it. Handlers read through here, so another persona's record looks like none (ADR 167).

use std::collections::BTreeSet;

use domain::approval::Covers;
use domain::id::{AccountId, PersonaId};
use domain::people::Persona;
use domain::{Key, Record, Scope};
use ledger::store::StoredRow;
use uuid::Uuid;

use super::caller::{Membership, in_scopes, stored};
use crate::app::App;
use crate::error::Error;

impl Membership {
    pub(crate) fn sees(&self, scope: Scope) -> bool {
        self.member.holds_with(scope, &self.organisation.roles)
    }

    /// As far as personas go. The role is checked separately.
    pub(crate) fn changes(&self, scope: Scope) -> bool {
        self.sees(scope) && !self.member.only_sees(scope)
    }

    pub(crate) async fn records(&self, app: &App, keys: &[Key]) -> Result<Vec<Record>, Error> {
        let rows = app.ledger.store().read(self.id()).await.map_err(stored)?.rows(keys).await.map_err(stored)?;
        rows.iter().filter(|row| self.sees(row.scope)).map(StoredRow::record).collect::<Result<_, _>>().map_err(stored)
    }

    /// Every record of one kind, for the kinds that an organisation has few of. `first` is that kind's key with the nil id.
    pub(crate) async fn all(&self, app: &App, first: Key) -> Result<Vec<Record>, Error> {
        in_scopes(app, self.id(), &|scope| self.sees(scope), first, usize::MAX, Some).await
    }

    /// Oldest first, without deleted ones.
    pub(crate) async fn personas(&self, app: &App) -> Result<Vec<Persona>, Error> {
        let all = self.all(app, Key::Persona(PersonaId::new(Uuid::nil()))).await?;
        Ok(all.into_iter().filter_map(|record| self.usable(record)).collect())
    }

    /// Checks a request's `persona_id`.
    pub(crate) async fn persona(&self, app: &App, id: Option<Uuid>) -> Result<Option<Persona>, Error> {
        let Some(id) = id else { return Ok(None) };
        let found = self.records(app, &[Key::Persona(PersonaId::new(id))]).await?.pop();
        let persona = found.and_then(|record| self.usable(record));
        persona.map(Some).ok_or_else(|| Error::field("persona_id", "You have no persona with this id."))
    }

    fn usable(&self, record: Record) -> Option<Persona> {
        match record {
            Record::Persona(persona) if !persona.deleted && self.sees(Scope::Persona(persona.id)) => Some(persona),
            _ => None,
        }
    }

    pub(crate) async fn account_ids(&self, app: &App) -> Result<BTreeSet<AccountId>, Error> {
        let all = self.all(app, Key::Account(AccountId::new(Uuid::nil()))).await?;
        Ok(all.iter().filter_map(|record| if let Key::Account(id) = record.key() { Some(id) } else { None }).collect())
    }

    /// False for a chain that covers only other personas and their accounts. `accounts` is from [`Self::account_ids`].
    pub(crate) fn sees_chain(&self, covers: &Covers, accounts: &BTreeSet<AccountId>) -> bool {
        self.member.holds_all()
            || covers.is_everything()
            || !covers.networks.is_empty()
            || !covers.labels.is_empty()
            || !covers.accounts.is_disjoint(accounts)
            || covers.personas.iter().any(|persona| self.sees(Scope::Persona(*persona)))
    }
}
