use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};

use contract::teams::Sync;
use contract::{ApiError, Origin, Tag};
use domain::id::OrganisationId;
use domain::{Context, Mutation, Record};
use jiff::Timestamp;
use store::PendingEntry;
use tokio::sync::{MutexGuard, Notify, watch};
use uuid::Uuid;

use super::exchange::{Device, Exchanged, NotExchanged, exchange_until, look_ahead};
use super::files::Nowhere;
use super::line::Line;
use super::link::Link;
use super::listen::Ear;
use super::presence::Presence;
use super::receive::Counted;
use super::written::Told;
use crate::blocking::blocking;
use crate::engine::{Engine, Shared};
use crate::errors::storage_io;
use crate::locks::FileLock;

/// What makes a profile one of an organisation.
#[derive(Debug)]
pub struct Team {
    pub organisation: OrganisationId,
    pub link: Arc<Link>,
    /// The profile of this person alone: it keeps settings and vault.
    pub(crate) own: Shared,
    pub(super) sync: watch::Sender<Sync>,
    /// Something waits to be sent.
    pub wake: Notify,
    pub(crate) nowhere: Nowhere,
    /// What is heard of the server.
    pub(crate) ear: Ear,
    /// Which post is open here, and who else has it open.
    pub(crate) presence: Presence,
    pub(super) told: Told,
    /// Records were exchanged: there may be files to send or to fetch.
    pub(crate) exchanged: Notify,
    /// Starts a sync of the inbox.
    pub(crate) inbox: Notify,
    /// The server is too old to share the inbox.
    pub(crate) lacks_inbox: AtomicBool,
    /// The state of the organisation as of which everything that is entrusted to this computer was fetched.
    pub(crate) took_over: tokio::sync::Mutex<Option<Timestamp>>,
    /// The hour in which this publisher last told the server which device it is.
    pub(super) checked_in: AtomicI64,
    /// The state of the organisation for which approvals were last recounted.
    pub(super) recounted: tokio::sync::Mutex<Option<Timestamp>>,
    /// An exchange makes its next request, so whatever earlier rounds brought is stored.
    pub(super) requesting: Notify,
    /// One exchange at a time.
    exchanging: tokio::sync::Mutex<()>,
    over: AtomicBool,
}

impl Team {
    pub fn new(organisation: OrganisationId, link: Arc<Link>, own: Shared) -> Self {
        let (sync, _) = watch::channel(Sync::Starting);
        let (wake, exchanging, over) = (Notify::new(), tokio::sync::Mutex::default(), AtomicBool::new(false));
        let (ear, presence, exchanged) = (Ear::default(), Presence::default(), Notify::new());
        let (nowhere, took_over) = (Nowhere::default(), tokio::sync::Mutex::default());
        let told = Told::default();
        Self {
            organisation,
            link,
            own,
            sync,
            wake,
            nowhere,
            ear,
            presence,
            told,
            exchanged,
            inbox: Notify::new(),
            lacks_inbox: AtomicBool::new(false),
            took_over,
            checked_in: AtomicI64::new(0),
            recounted: tokio::sync::Mutex::default(),
            requesting: Notify::new(),
            exchanging,
            over,
        }
    }

    /// The profile is taken off this computer: nothing is exchanged any more.
    pub(super) fn end(&self) {
        self.over.store(true, Ordering::Relaxed);
        self.wake.notify_one();
    }

    pub(super) fn is_over(&self) -> bool {
        self.over.load(Ordering::Relaxed)
    }

    pub fn sync(&self) -> Sync {
        *self.sync.borrow()
    }

    /// Whether the last request failed only after a long wait, so that the server is slow rather than absent.
    pub(crate) fn timed_out(&self) -> bool {
        self.link.width.timed_out()
    }

    /// Starts an exchange without waiting for it, and offers refused files again.
    pub(crate) fn sync_soon(&self) {
        self.inbox.notify_one();
        self.nowhere.offer_again();
        self.exchanged.notify_one();
        self.wake.notify_one();
    }

    /// Waits until there is something to be seen of an organisation that was not open before, or trouble with its server.
    pub(crate) async fn begun(&self) {
        // it ends with the team, which whoever waits holds
        let _ = self.sync.subscribe().wait_for(|sync| *sync != Sync::Starting).await;
    }

    pub(super) fn line(&self) -> Line {
        Line { organisation: self.organisation, link: Arc::clone(&self.link) }
    }
}

impl Engine {
    /// Of an organisation, or of the person alone.
    pub fn context(&self) -> Context {
        match self.organisation_id() {
            Some(organisation) => Context::team(organisation, self.person, self.now()),
            None => Context::solo(self.person, self.now()),
        }
    }

    /// Sends what waits and takes what came, and keeps how that ended.
    #[boxed::boxed]
    pub async fn exchange(&self, team: &Team) -> Result<Exchanged, NotExchanged> {
        self.exchange_in_turn(team, &team.exchanging.lock().await, None).await
    }

    async fn exchange_in_turn(
        &self,
        team: &Team,
        _turn: &MutexGuard<'_, ()>,
        wanted: Option<Uuid>,
    ) -> Result<Exchanged, NotExchanged> {
        // the process that syncs, the one that publishes and a command may be three different ones
        let Ok(_one_process) = FileLock::take(&self.folder.join("turn.lock")).await else {
            let done = Err(NotExchanged::Later(None));
            self.note(team, &done, self.now()).await;
            return done;
        };
        let fresh = || self.fresh_id().map_err(|_| store::StoreError::Other { code: None });
        let device = Device { organisation: team.organisation, person: self.person, now: self.now(), fresh: &fresh };
        let line = Counted { line: team.line(), engine: self, team, goes_on: AtomicBool::new(false) };
        team.ear.exchange_begins();
        let done = Box::pin(async {
            if let Some(of) = look_ahead(&self.store, &line).await? {
                team.sync.send_replace(Sync::Receiving { came: 0, of });
                self.announce(&Tag::ALL, Origin::Shell);
            }
            exchange_until(&self.store, &line, &device, wanted).await
        });
        let done = done.await;
        self.note(team, &done, device.now).await;
        done
    }

    /// Whether a pull has come to its end, and not only what was newest before it.
    pub(crate) async fn has_everything(&self) -> bool {
        self.store.replica().await.is_ok_and(|replica| replica.is_some_and(|replica| replica.epoch.is_some()))
    }

    /// Before an organisation's first sync, the rules know no members and would call even its owner a stranger.
    pub(crate) async fn explain(&self, reject: domain::Reject) -> ApiError {
        if matches!(reject, domain::Reject::NotMember) && self.team.is_some() && !self.has_everything().await {
            let message = "This organisation hasn't synced to this computer yet. Choose Sync now, or run `sendoff call sync_now`.";
            return ApiError::new(contract::Code::Unreachable, message);
        }
        // only the account tells whether a limit is its service's
        if let domain::Reject::BreaksRules { account, violations, .. } = &reject
            && let Some(broken) = violations.first()
            && let Ok(domain::Record::Account(account)) = self.record(domain::Key::Account(*account)).await
            && broken.service(account.rules()).is_some()
        {
            let message = format!("{}.", broken.sentence_under(account.rules()));
            return ApiError { message, ..ApiError::from(reject) };
        }
        reject.into()
    }

    /// `began` is when the exchange started: what the server received after that may be missing here.
    async fn note(&self, team: &Team, done: &Result<Exchanged, NotExchanged>, began: Timestamp) {
        let before = team.sync();
        let now = self.now();
        let sync = match done {
            Ok(done) if done.server_is_older => Sync::ServerTooOld,
            Ok(done) if !done.later => Sync::UpToDate { at: began },
            Err(NotExchanged::Later(None)) if self.vault.state().needs_opening() => Sync::VaultLocked,
            Ok(_) | Err(NotExchanged::Later(_)) => {
                let since = if let Sync::Offline { since, .. } = before { since } else { now };
                Sync::Offline { since, whole: self.has_everything().await }
            }
            Err(NotExchanged::SignInEnded) => Sync::SignedOut,
            Err(NotExchanged::FactorRequired) => Sync::FactorRequired,
            Err(NotExchanged::SessionTooOld) => Sync::SessionTooOld,
            Err(NotExchanged::SsoRequired) => Sync::SsoRequired,
            Err(NotExchanged::UpgradeRequired) => Sync::TooOld,
            Err(NotExchanged::Revoked) => Sync::Revoked,
            Err(NotExchanged::NotKnown) => Sync::NotKnown,
            Err(error @ (NotExchanged::NoAgreement | NotExchanged::NoReplica | NotExchanged::Store(_))) => {
                tracing::error!(%error, "an organisation is stuck");
                Sync::Stuck
            }
        };
        team.sync.send_replace(sync);
        if std::mem::discriminant(&before) != std::mem::discriminant(&sync) {
            Box::pin(super::notices::blocked(self, sync)).await;
            self.announce(&[Tag::Team], Origin::Shell);
        }
        let Ok(done) = done else { return };
        team.ear.exchanged(done.head);
        if !matches!(before, Sync::UpToDate { .. }) {
            team.ear.reached();
            team.checked_in.store(0, Ordering::Relaxed);
        }
        team.exchanged.notify_one();
        if !done.taken.touched.is_empty() {
            self.announce(&Tag::ALL, Origin::Shell);
            self.wake.notify_one();
        }
        if done.taken.refused > 0 {
            self.announce(&[Tag::Team], Origin::Shell);
            super::notices::refused(self, done.taken.refused);
        }
        // after a change of the history everything has come anew
        if done.taken.touched.contains(&domain::Key::Organisation(team.organisation))
            && let Err(error) = super::history::tell(self, team).await
        {
            tracing::warn!(%error, "nobody could be told that the history has changed");
        }
    }

    /// In an organisation: what a mutation needs to wait for the server.
    pub(crate) fn waiting(&self) -> Result<Option<Waits>, ApiError> {
        let waits = |_: &Team| Ok(Waits { mid: self.fresh_id()?, made_at: self.now() });
        self.team.as_ref().map(waits).transpose()
    }

    /// Whether the server has taken the change `mid`: asks now. In the own profile it is nobody's to decide.
    #[boxed::boxed]
    pub async fn is_granted(&self, mid: Option<Uuid>) -> bool {
        let (Some(team), Some(mid)) = (&self.team, mid) else { return true };
        let was_taken = async || self.store.was_taken(mid).await.unwrap_or(false);
        // many deliveries ask at the same minute, and whoever has the turn takes along what waits
        let mut queued = std::pin::pin!(team.exchanging.lock());
        let turn = loop {
            let next_request = team.requesting.notified();
            if was_taken().await {
                return true;
            }
            tokio::select! {
                biased;
                turn = &mut queued => break turn,
                () = next_request => {}
            }
        };
        was_taken().await || self.exchange_in_turn(team, &turn, Some(mid)).await.is_ok() && was_taken().await
    }

    /// Until the guard is dropped, no process syncs this organisation.
    pub(crate) async fn suspend_sync(&self) -> Option<(MutexGuard<'_, ()>, FileLock)> {
        let turn = self.team.as_ref()?.exchanging.lock().await;
        Some((turn, FileLock::take(&self.folder.join("turn.lock")).await.ok()?))
    }

    /// Leaves the organisation at its server. Whether that has taken it, and whatever is only here lies with those who manage it.
    pub(crate) async fn leave(&self, team: &Team) -> Result<bool, ApiError> {
        let mid = self.mutate(Mutation::Leave).await?.mid;
        let turn = team.exchanging.lock().await;
        // who has left is told nothing any more
        let left = matches!(self.exchange_in_turn(team, &turn, None).await, Err(NotExchanged::Revoked));
        if left {
            // whoever has the next turn does not end the membership once more
            team.end();
        }
        let refused = if left { Vec::new() } else { self.store.attention().await.unwrap_or_default() };
        let refused = refused.iter().find(|one| Some(one.mid) == mid);
        match refused.and_then(|one| serde_json::from_str::<domain::Reject>(&one.reject).ok()) {
            Some(reject) => Err(reject.into()),
            None => Ok(left),
        }
    }

    /// The own profile, which keeps what is the person's and not the organisation's.
    pub fn keeper(&self) -> &Self {
        self.team.as_ref().map_or(self, |team| &team.own)
    }

    pub fn require_team(&self) -> Result<&Team, ApiError> {
        self.not_sample_team()?;
        self.team.as_ref().ok_or_else(|| {
            ApiError::new(contract::Code::BadRequest, "Open an organisation first. This is your personal workspace.")
        })
    }
}

/// A mutation on its way to the server of a team, before it is decided here.
#[derive(Debug)]
pub(crate) struct Waits {
    pub mid: Uuid,
    made_at: Timestamp,
}

impl Waits {
    pub(crate) fn entry(&self, mutation: &Mutation, writes: &[Record]) -> PendingEntry {
        let post = writes.iter().find_map(|record| match record {
            Record::Post(post) => Some(post.id),
            Record::Job(job) => Some(job.post),
            _ => None,
        });
        let (mutation, v) = (mutation.clone(), wire::push::version_of(mutation));
        PendingEntry { mid: self.mid, v, mutation, post, made_at: self.made_at }
    }
}

/// The folder of an organisation's profile within the own one.
pub(crate) fn folder(own: &Engine, organisation: OrganisationId) -> PathBuf {
    own.folder.join(super::FOLDER).join(organisation.to_string())
}

/// The file beside the own profile that tells a profile of an organisation from its copies.
pub(super) async fn incarnation(own: &Engine, organisation: OrganisationId) -> Result<PathBuf, ApiError> {
    let mut folder = own.folder.clone().into_os_string();
    folder.push("-replicas");
    let folder = PathBuf::from(folder);
    tokio::fs::create_dir_all(&folder).await.map_err(|error| storage_io(&error))?;
    Ok(folder.join(format!("{organisation}.json")))
}

/// Ends the name of a file beside the folder of an organisation that was left. Only what has one is ever deleted: the list of
/// organisations may get lost, and a folder may hold work that was never sent.
const LEFT: &str = "left";

/// Notes that an organisation was left: whatever interrupts the removal of its folder, the next start goes on with it.
pub(super) fn mark_left(folder: &Path) -> Result<(), ApiError> {
    match crate::files::private(&folder.with_extension(LEFT)) {
        // there never was a folder
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        marked => marked.map(drop).map_err(|error| storage_io(&error)),
    }
}

/// Deletes the folder of an organisation if that was left.
pub(super) async fn remove_if_left(folder: PathBuf) -> Result<(), ApiError> {
    let removed = blocking(move || {
        let mark = folder.with_extension(LEFT);
        if !mark.exists() {
            return Ok(());
        }
        match crate::files::remove_workspace(&folder) {
            Err(error) if error.kind() != ErrorKind::NotFound => Err(error),
            _ => std::fs::remove_file(mark),
        }
    });
    removed.await?.map_err(|error| storage_io(&error))
}

/// Goes on with removals that were interrupted, of all organisations whose folders lie in `folder`.
pub(super) async fn sweep(folder: &Path) -> Result<(), ApiError> {
    let Ok(mut entries) = tokio::fs::read_dir(folder).await else { return Ok(()) };
    while let Ok(Some(entry)) = entries.next_entry().await {
        let name = entry.file_name();
        let left = name.to_str().and_then(|name| name.strip_suffix(LEFT)?.strip_suffix('.'));
        // what has another name is not ours
        if let Some(left) = left.filter(|left| left.parse::<OrganisationId>().is_ok()) {
            tracing::info!("the profile of an organisation that was left is removed");
            remove_if_left(folder.join(left)).await?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn only_what_was_left_is_removed() {
        let teams = tempfile::TempDir::new().unwrap();
        let [left, kept] = [1, 2].map(|number| {
            let folder = teams.path().join(OrganisationId::new(Uuid::from_u128(number)).to_string());
            std::fs::create_dir(&folder).unwrap();
            std::fs::write(folder.join("sendoff.db"), "work").unwrap();
            folder
        });
        mark_left(&left).unwrap();
        // as after a start with an empty profile: no list names either of them
        sweep(teams.path()).await.unwrap();
        assert!(!left.exists() && kept.join("sendoff.db").exists());
        remove_if_left(kept.clone()).await.unwrap();
        assert!(kept.exists());
        assert_eq!(std::fs::read_dir(teams.path()).unwrap().count(), 1, "no mark outlives its folder");
        // an organisation whose profile could never be made
        mark_left(&teams.path().join("none/folder")).unwrap();
    }
}
