//! A computer that is always on publishes for a whole organisation.
//!
//! It offers to, under a name and the public half of a key. Whoever holds the sign-in of an account seals it to that key
//! (HPKE, RFC 9180), leaves it with the server, and says in the organisation's record that the account is entrusted. From that
//! change on, in the server's order, nobody else begins a delivery there.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::Ordering;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::{ApiError, Code, Origin, Tag};
use domain::id::{AccountId, PublisherId};
use domain::team::{Organisation, Publisher, Right};
use domain::{Key, Mutation, Record, Reject};
use encryption::sealed;
use networks::Credential;
use zeroize::Zeroizing;

use super::failure;
use super::link::signed;
use super::team::Team;
use crate::engine::{Engine, Note};
use crate::errors::{internal, storage, vault};
use crate::vault::VaultError;

/// A setting of the organisation's profile: which publisher this computer is.
const PUBLISHER: &str = "publisher";
/// Another: the accounts whose sign-in was entrusted to this computer, each with [`end_of`] the copy that came. It uses them only as
/// long as they are.
const TAKEN: &str = "entrusted";

/// Of what is sealed: it opens for this account alone.
fn about(account: AccountId) -> [u8; 16] {
    account.uuid().into_bytes()
}

/// The account that names the publisher's own key in the vault.
fn place(publisher: PublisherId) -> AccountId {
    AccountId::new(publisher.uuid())
}

/// What tells one sealed copy from another: a seal ends with the tag that authenticates it.
fn end_of(sealed: &str) -> String {
    sealed.chars().rev().take(24).collect()
}

fn seal(key: &str, account: AccountId, plain: &[u8]) -> Option<String> {
    Some(BASE64.encode(sealed::seal(key, wire::LOGIN_SEAL_INFO, &about(account), plain)?))
}

fn open(key: &[u8], account: AccountId, sealed: &str) -> Option<Zeroizing<Vec<u8>>> {
    sealed::open(key, wire::LOGIN_SEAL_INFO, &about(account), &BASE64.decode(sealed).ok()?)
}

impl Engine {
    /// The record of the open organisation; `None` in the own profile, and before the first exchange.
    #[boxed::boxed]
    pub async fn organisation(&self) -> Option<Organisation> {
        match self.store.record(Key::Organisation(self.organisation_id()?)).await {
            Ok(Some(Record::Organisation(organisation))) => Some(organisation),
            _ => None,
        }
    }

    /// Whether the role of whoever works here lets them do this, as far as is known here.
    pub async fn may(&self, right: Right) -> Result<bool, ApiError> {
        let me = self.store.record(Key::Member(self.person)).await.map_err(|error| storage(&error))?;
        let roles = self.organisation().await.map(|organisation| organisation.roles).unwrap_or_default();
        Ok(matches!(me, Some(Record::Member(me)) if me.may(right, &roles)))
    }

    /// Which publisher of the organisation this computer is.
    pub async fn publisher(&self) -> Option<PublisherId> {
        let kept = self.store.setting(PUBLISHER).await.ok()??;
        serde_json::from_value(kept).ok()
    }

    /// As [`Engine::publisher`], unless its key went with a vault that was replaced: it can be offered anew, and is another publisher then.
    pub(crate) async fn publisher_with_key(&self) -> Option<PublisherId> {
        let mine = self.publisher().await?;
        let key = self.store.credential(place(mine)).await.ok()??;
        let lost = matches!(self.vault.open(key.account, &key.sealed), Err(VaultError::DoesNotOpen(_)));
        (!lost).then_some(mine)
    }

    /// The accounts whose sign-in came from somebody else.
    async fn taken(&self) -> BTreeMap<AccountId, String> {
        let kept = self.store.setting(TAKEN).await.ok().flatten();
        kept.and_then(|kept| serde_json::from_value(kept).ok()).unwrap_or_default()
    }

    async fn keep_taken(&self, taken: &BTreeMap<AccountId, String>) -> Result<(), ApiError> {
        let taken = serde_json::to_value(taken).map_err(|error| internal(&error))?;
        self.store.put_setting(TAKEN, &taken).await.map_err(|error| storage(&error))
    }

    /// Somebody signed in here: whatever was entrusted before, this sign-in is this computer's own.
    pub(crate) async fn signed_in_here(&self, account: AccountId) -> Result<(), ApiError> {
        let mut taken = self.taken().await;
        if taken.remove(&account).is_some() { self.keep_taken(&taken).await } else { Ok(()) }
    }

    /// The accounts that this computer looks after: those that it connected and nobody has entrusted to another one, and those that are
    /// entrusted to it, whether their sign-in has arrived or not.
    pub(crate) async fn publishes_to(&self, organisation: &Organisation) -> Result<BTreeSet<AccountId>, ApiError> {
        let held = self.store.all_credentials().await.map_err(|error| storage(&error))?;
        let (mine, taken) = (self.publisher().await, self.taken().await);
        // the login of a hidden account stays in the vault, unused
        let visible = self.accounts().await?;
        // what was taken back is still here until the next look
        let ours = |account: &AccountId| organisation.publisher_of(*account).is_none() && !taken.contains_key(account);
        let entrusted = organisation.publishers.iter().filter(|publisher| Some(publisher.id) == mine);
        let entrusted = entrusted.flat_map(|publisher| publisher.accounts.iter().copied());
        let all = held.into_iter().map(|credential| credential.account).filter(ours).chain(entrusted);
        Ok(all.filter(|account| visible.contains_key(account)).collect())
    }

    /// From now on accounts can be entrusted to this computer.
    pub(crate) async fn offer_publishing(&self, name: String) -> Result<(), ApiError> {
        self.require_team()?;
        self.vault.require_open().map_err(vault)?;
        let (organisation, mine) = (self.organisation().await, self.publisher_with_key().await);
        let mut known = organisation.iter().flat_map(|organisation| &organisation.publishers);
        if let Some(known) = known.find(|known| Some(known.id) == mine) {
            let (publisher, key) = (known.id, known.key.clone());
            self.mutate(Mutation::OfferPublishing { publisher, name, key }).await?;
            return self.replace_lost_publishers(publisher).await;
        }
        let publisher = PublisherId::new(self.fresh_id()?);
        let mut material = Zeroizing::new([0_u8; 32]);
        self.ports.entropy.fill(material.as_mut_slice()).map_err(|error| internal(&error))?;
        let (private, key) = sealed::key_pair(&material);
        // the key first: what is sealed to one that is lost, is lost
        let sealed = self.vault.seal(place(publisher), &private).map_err(vault)?;
        let kept = store::Credential { account: place(publisher), sealed, key_version: 1, updated_at: self.now() };
        self.store.put_credential(&kept).await.map_err(|error| storage(&error))?;
        let setting = serde_json::to_value(publisher).map_err(|error| internal(&error))?;
        self.store.put_setting(PUBLISHER, &setting).await.map_err(|error| storage(&error))?;
        self.mutate(Mutation::OfferPublishing { publisher, name, key }).await?;
        self.replace_lost_publishers(publisher).await
    }

    /// A machine has one publisher, so any earlier one was lost with its logins. Its accounts ask to be reconnected.
    #[boxed::boxed]
    async fn replace_lost_publishers(&self, publisher: PublisherId) -> Result<(), ApiError> {
        if self.require_team()?.link.server.machine().is_none_or(|machine| machine.publisher() != self.person) {
            return Ok(());
        }
        let accounts = self.accounts().await?;
        let all = self.organisation().await.map(|organisation| organisation.publishers).unwrap_or_default();
        for lost in all.into_iter().filter(|one| one.person == self.person && one.id != publisher) {
            for id in lost.accounts {
                let Some(account) = accounts.get(&id) else { continue };
                self.sign_in_ended(account).await;
                // the rules refuse a removed account, which must not keep the machine from starting
                let _ = self.try_mutate(&Mutation::Entrust { account: id, publisher }, Note::default()).await?;
            }
            let _ = self.try_mutate(&Mutation::EndPublishing { publisher: lost.id }, Note::default()).await?;
        }
        Ok(())
    }

    /// Hands the sign-in of an account over. Needs the server.
    pub(crate) async fn entrust(&self, account: AccountId, to: PublisherId) -> Result<(), ApiError> {
        let team = self.require_team()?;
        let organisation = self.organisation().await.ok_or(Reject::NotFound)?;
        let publisher = organisation.publishers.iter().find(|known| known.id == to).ok_or(Reject::NotFound)?;
        // nobody renews it until the organisation says whose it is: of two copies only the newer one is good
        let lock = self.sessions.of(account);
        let one_at_a_time = lock.lock().await;
        let kept = self.store.credential(account).await.map_err(|error| storage(&error))?;
        let kept = kept.ok_or_else(|| {
            ApiError::new(
                Code::BadRequest,
                "This account's login is stored on another computer. Assign it from there, or reconnect it here first.",
            )
        })?;
        let plain = self.vault.open(account, &kept.sealed).map_err(vault)?;
        let sealed = seal(&publisher.key, account, &plain)
            .ok_or_else(|| ApiError::new(Code::BadRequest, "This publisher's key is not valid."))?;
        let link = &team.link;
        let left = signed!(link, |access| link.server.entrust(access, team.organisation, account, to, &sealed));
        left.map_err(|error| failure(&error))?;
        let done = self.mutate(Mutation::Entrust { account, publisher: to }).await?;
        drop(one_at_a_time);
        if self.is_granted(done.mid).await {
            self.look_after_sign_ins(team).await?;
        }
        Ok(())
    }

    /// Brings the sign-ins on this computer in line with what the organisation says: those that were entrusted to somebody else go,
    /// those that were entrusted to this computer come. Only while nothing waits for the server, which may still refuse it.
    #[boxed::boxed]
    pub(crate) async fn look_after_sign_ins(&self, team: &Team) -> Result<(), ApiError> {
        // also while changes wait, which on a busy publisher can be after every sync
        if let Err(error) = self.check_in(team).await {
            tracing::info!(error.code = ?error.code, "the publisher checks in after the next sync");
        }
        let Some(organisation) = self.organisation().await else { return Ok(()) };
        if self.store.pending_count().await.map_err(|error| storage(&error))? > 0 {
            return Ok(());
        }
        let (mine, mut taken) = (self.publisher().await, self.taken().await);
        let own = organisation.publishers.iter().find(|publisher| Some(publisher.id) == mine);
        let mine = own.map(|publisher| publisher.accounts.clone()).unwrap_or_default();
        let entrusted = organisation.publishers.iter().flat_map(|publisher| &publisher.accounts);
        let gone: BTreeSet<AccountId> =
            entrusted.chain(taken.keys()).copied().filter(|account| !mine.contains(account)).collect();
        for account in &gone {
            if self.store.delete_credential(*account).await.map_err(|error| storage(&error))? {
                tracing::info!(account.id = %account, "somebody else publishes for an account: its sign-in was deleted here");
                self.announce(&[Tag::Accounts], Origin::Scheduler);
            }
        }
        let before = taken.len();
        taken.retain(|account, _| mine.contains(account));
        if taken.len() != before {
            self.keep_taken(&taken).await?;
        }
        // what is left for this computer lies there before the organisation says so
        let (Some(publisher), false) = (own, mine.is_empty()) else { return Ok(()) };
        let as_of = Some(organisation.updated_at);
        if *team.took_over.lock().await == as_of {
            return Ok(());
        }
        self.take_over(team, publisher).await?;
        *team.took_over.lock().await = as_of;
        Ok(())
    }

    /// Tells the server which device this publisher is, so that its session is extended. Signing out and in makes it a new device.
    async fn check_in(&self, team: &Team) -> Result<(), ApiError> {
        let (link, hour) = (&team.link, self.now().as_second() / 3_600);
        if team.checked_in.load(Ordering::Relaxed) != hour
            && let Some(publisher) = self.publisher().await
            && self.organisation().await.is_some_and(|found| found.publishers.iter().any(|one| one.id == publisher))
        {
            let asked = signed!(link, |access| link.server.entrusted(access, team.organisation, publisher));
            asked.map_err(|error| failure(&error))?;
            team.checked_in.store(hour, Ordering::Relaxed);
        }
        Ok(())
    }

    /// Fetches what was left for this computer. An account without a sign-in after that has to be connected anew.
    async fn take_over(&self, team: &Team, publisher: &Publisher) -> Result<(), ApiError> {
        let link = &team.link;
        let left = signed!(link, |access| link.server.entrusted(access, team.organisation, publisher.id));
        let left = left.map_err(|error| failure(&error))?;
        if !left.is_empty() {
            self.unseal(team, publisher, left).await?;
        }
        for account in &publisher.accounts {
            let held = self.store.credential(*account).await.map_err(|error| storage(&error))?.is_some();
            if !held && let Ok(Record::Account(account)) = self.record(Key::Account(*account)).await {
                self.sign_in_ended(&account).await;
            }
        }
        self.announce(&[Tag::Accounts], Origin::Scheduler);
        self.wake.notify_one();
        Ok(())
    }

    async fn unseal(&self, team: &Team, publisher: &Publisher, left: Vec<remote::Entrusted>) -> Result<(), ApiError> {
        let link = &team.link;
        let own = place(publisher.id);
        let kept = self.store.credential(own).await.map_err(|error| storage(&error))?.ok_or(Reject::NotFound)?;
        let key = self.vault.open(own, &kept.sealed).map_err(vault)?;
        for entrusted in left.into_iter().filter(|left| publisher.accounts.contains(&left.account)) {
            let account = entrusted.account;
            let mut taken = self.taken().await;
            let copy = end_of(&entrusted.sealed);
            let held = self.store.credential(account).await.map_err(|error| storage(&error))?.is_some();
            let is_removed =
                matches!(self.record(Key::Account(account)).await, Ok(Record::Account(one)) if one.removed);
            // a copy that came before may be older than what it became here, or revoked
            if taken.get(&account) != Some(&copy) || !(held || is_removed) {
                let plain = open(&key, account, &entrusted.sealed);
                let Some(credential) = plain.and_then(|plain| Credential::from_bytes(&plain).ok()) else {
                    tracing::warn!(account.id = %account, "what was entrusted cannot be opened");
                    continue;
                };
                // first the mark: a sign-in without it would count for ever
                taken.insert(account, copy);
                self.keep_taken(&taken).await?;
                self.keep_credential(account, &credential).await?;
            }
            let done = signed!(link, |access| link.server.took(access, team.organisation, publisher.id, account));
            done.map_err(|error| failure(&error))?;
            tracing::info!(account.id = %account, "this computer publishes for an account from now on");
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;

    #[test]
    fn a_sign_in_opens_for_its_publisher_and_its_account_alone() {
        let [(private, key), (other, _)] = [7, 8].map(|seed| sealed::key_pair(&[seed; 32]));
        let [account, stranger] = [1, 2].map(|number| AccountId::new(Uuid::from_u128(number)));
        assert_eq!(key.len(), Publisher::KEY_LEN);
        let sealed = seal(&key, account, b"a sign-in").unwrap();
        assert_ne!(seal(&key, account, b"a sign-in").unwrap(), sealed, "never twice alike");
        assert_eq!(open(&private, account, &sealed).unwrap().as_slice(), b"a sign-in");
        assert!(open(&other, account, &sealed).is_none());
        assert!(open(&private, stranger, &sealed).is_none());
        let cut: String = sealed.chars().take(40).collect();
        let other = |c| if c == 'A' { 'B' } else { 'A' };
        let changed: String = sealed.chars().enumerate().map(|(at, c)| if at == 60 { other(c) } else { c }).collect();
        for broken in ["", "AAAA", "!", &cut, &changed] {
            assert!(open(&private, account, broken).is_none(), "{broken}");
        }
        for bad in ["", "zz", "00"] {
            assert!(seal(bad, account, b"a sign-in").is_none(), "{bad}");
        }
    }
}
