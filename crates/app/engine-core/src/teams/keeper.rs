//! The servers and organisations of one computer: which there are, which is shown, and their profiles, each in a folder of its own
//! within the own profile.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::{Arc, Mutex, OnceLock, PoisonError, RwLock};

use contract::{ApiError, Code};
use domain::id::{AccountId, OrganisationId, PersonId};
use jiff::Timestamp;
use remote::Membership;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use store::{OpenError, Replica, Store};

use super::link::Link;
use super::team::{self, Team};
use crate::engine::{Engine, Shared};
use crate::errors::{self, internal, storage};
use crate::host::{Jobs, PERSON};
use crate::locks::FileLock;

/// Settings of the own profile.
const SERVERS: &str = "team_servers";
const TEAMS: &str = "teams";
const DROPPED: &str = "teams_dropped";
const SHOWN: &str = "team_shown";
/// The workspace of commands and agents. Until it is stored, it is the shown one.
const OF_SCRIPTS: &str = "team_of_scripts";
/// Servers that one computer is signed in at.
const SERVERS_MAX: usize = 20;
/// Organisations of one computer.
const TEAMS_MAX: usize = 50;

/// A server, and who signed in there.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KnownServer {
    pub server: String,
    /// Names its session in the vault.
    pub sign_in: AccountId,
    pub person: PersonId,
    pub name: String,
    pub email: Option<String>,
    /// Where an always-on machine is reached.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<wire::machine::Address>,
}

/// An organisation that has a profile here.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KnownTeam {
    pub organisation: OrganisationId,
    pub server: String,
    /// Until its profile says a newer one.
    pub name: String,
    /// Until the first sync.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub role: Option<domain::team::Role>,
}

/// A profile that is open, and what runs for it; what keeps it in step ends by itself ([`Team::end`]).
#[derive(Debug)]
struct Open {
    engine: Shared,
    jobs: Vec<Jobs>,
}

/// What this program has of teams.
#[derive(Debug)]
pub struct Teams {
    own: Shared,
    links: Mutex<BTreeMap<String, Arc<Link>>>,
    open: RwLock<BTreeMap<OrganisationId, Open>>,
    shown: RwLock<Option<OrganisationId>>,
    /// This process is a command or an agent's server, not the window or `serve`.
    is_script: bool,
    /// The workspace that this script named for itself.
    pinned: OnceLock<Option<OrganisationId>>,
    /// Held while the lists are changed.
    changing: tokio::sync::Mutex<()>,
}

impl Teams {
    pub fn new(own: Shared, is_script: bool) -> Self {
        Self {
            own,
            is_script,
            pinned: OnceLock::new(),
            links: Mutex::default(),
            open: RwLock::default(),
            shown: RwLock::default(),
            changing: tokio::sync::Mutex::default(),
        }
    }

    pub fn own(&self) -> &Shared {
        &self.own
    }

    /// Keeps other tasks and other processes from changing the lists, and from opening or removing an organisation's profile.
    pub async fn change(&self) -> Result<(FileLock, tokio::sync::MutexGuard<'_, ()>), ApiError> {
        let task = self.changing.lock().await;
        Ok((FileLock::take(&self.own.folder.join("teams.lock")).await?, task))
    }

    async fn kept<T: DeserializeOwned + Default>(&self, name: &str) -> Result<T, ApiError> {
        let value = self.own.store.setting(name).await.map_err(storage)?;
        match value.map(serde_json::from_value) {
            None => Ok(T::default()),
            Some(Ok(value)) => Ok(value),
            // never taken for "none": what is there must not be lost by the next write
            Some(Err(error)) => Err(ApiError::new(
                Code::Storage,
                "Your list of organisations cannot be read. It was saved by another version of Sendoff.",
            )
            .with_detail(error.to_string())),
        }
    }

    async fn keep<T: Serialize>(&self, name: &str, value: &T) -> Result<(), ApiError> {
        let value = serde_json::to_value(value).map_err(|error| internal(&error))?;
        self.own.store.put_setting(name, &value).await.map_err(storage)
    }

    #[boxed::boxed]
    pub async fn servers(&self) -> Result<Vec<KnownServer>, ApiError> {
        self.kept(SERVERS).await
    }

    #[boxed::boxed]
    pub async fn teams(&self) -> Result<Vec<KnownTeam>, ApiError> {
        self.kept(TEAMS).await
    }

    /// The organisations that were taken off this computer. They come back only at the user's request.
    pub async fn dropped(&self) -> Result<BTreeSet<OrganisationId>, ApiError> {
        self.kept(DROPPED).await
    }

    pub async fn server(&self, server: &str) -> Result<KnownServer, ApiError> {
        let known = self.servers().await?.into_iter().find(|known| known.server == server);
        known.ok_or_else(|| ApiError::new(Code::SignedOut, "Sign in to this server first."))
    }

    /// The link to a server that somebody has signed in at.
    #[boxed::boxed]
    pub async fn link(&self, server: &str) -> Result<Arc<Link>, ApiError> {
        let known = self.server(server).await?;
        Ok(self.link_of(&known))
    }

    fn link_of(&self, known: &KnownServer) -> Arc<Link> {
        let mut links = self.links.lock().unwrap_or_else(PoisonError::into_inner);
        let link = links.entry(known.server.clone());
        let link = link.or_insert_with(|| Link::new(Arc::clone(&self.own), &known.server, known.sign_in));
        if let Some(address) = &known.address {
            link.server.reach_at(address);
        }
        Arc::clone(link)
    }

    /// Keeps who signed in at a server. A computer is one person's there: the organisations of somebody else are not mixed with
    /// theirs.
    pub async fn remember(&self, signed_in: KnownServer) -> Result<Arc<Link>, ApiError> {
        let _one = self.change().await?;
        let mut servers = self.servers().await?;
        let at = servers.iter().position(|known| known.server == signed_in.server);
        if at.is_none() && servers.len() >= SERVERS_MAX {
            return Err(ApiError::new(Code::BadRequest, "You are already signed in to 20 servers."));
        }
        let mut signed_in = signed_in;
        if let Some(known) = at.map(|at| servers.remove(at)) {
            let theirs = self.teams().await?.iter().any(|team| team.server == known.server);
            if known.person != signed_in.person && theirs {
                let sentence = format!(
                    "This computer has organisations on this server that belong to {}. Sign in as that person, or \
                     leave those organisations first.",
                    known.name
                );
                return Err(ApiError::new(Code::Forbidden, sentence));
            }
            signed_in.sign_in = known.sign_in;
        }
        servers.push(signed_in.clone());
        self.keep(SERVERS, &servers).await?;
        Ok(self.link_of(&signed_in))
    }

    /// Forgets a server that has no organisation here any more.
    pub async fn forget_server(&self, server: &str) -> Result<(), ApiError> {
        let _one = self.change().await?;
        if self.teams().await?.iter().any(|team| team.server == server) {
            return Ok(());
        }
        let mut servers = self.servers().await?;
        servers.retain(|known| known.server != server);
        self.keep(SERVERS, &servers).await?;
        self.links.lock().unwrap_or_else(PoisonError::into_inner).remove(server);
        Ok(())
    }

    /// Opens the profile of an organisation, made first if there is none, and keeps it in the list.
    pub async fn adopt(&self, known: &KnownServer, membership: &Membership) -> Result<Option<Shared>, ApiError> {
        let _one = self.change().await?;
        let mut teams = self.teams().await?;
        if self.engine(membership.id).is_some() {
            return Ok(None);
        }
        if teams.len() >= TEAMS_MAX {
            return Err(ApiError::new(Code::BadRequest, "This computer already has 50 organisations."));
        }
        let team = KnownTeam {
            organisation: membership.id,
            server: known.server.clone(),
            name: membership.name.clone(),
            role: Some(membership.role),
        };
        // first the profile, then the list: what is in no list is taken up again by the next sign-in
        let engine = self.open_profile(known, &team).await?;
        if !teams.iter().any(|one| one.organisation == team.organisation) {
            teams.push(team);
            self.keep(TEAMS, &teams).await?;
        }
        self.opened(membership.id, Arc::clone(&engine), Vec::new());
        Ok(Some(engine))
    }

    /// Opens a profile that is in the list; `None` if it is open.
    pub async fn reopen(&self, team: &KnownTeam) -> Result<Option<Shared>, ApiError> {
        let _one = self.change().await?;
        // it may have been left while this call waited for its turn
        let is_listed = self.teams().await?.iter().any(|listed| listed.organisation == team.organisation);
        if !is_listed || self.engine(team.organisation).is_some() {
            return Ok(None);
        }
        let known = self.server(&team.server).await?;
        let engine = self.open_profile(&known, team).await?;
        self.opened(team.organisation, Arc::clone(&engine), Vec::new());
        Ok(Some(engine))
    }

    #[boxed::boxed]
    async fn open_profile(&self, known: &KnownServer, team: &KnownTeam) -> Result<Shared, ApiError> {
        let folder = team::folder(&self.own, team.organisation);
        // a former membership, whose removal was interrupted
        team::remove_if_left(folder.clone()).await?;
        let key = self.own.database_key()?;
        let store =
            Box::pin(open_store(&folder, self.own.now(), key.as_ref())).await.map_err(|error| errors::open(&error))?;
        is_theirs(&store, known.person).await?;
        let replica = store.replica().await.map_err(storage)?;
        match replica {
            Some(replica) if replica.organisation != team.organisation => {
                return Err(ApiError::new(Code::Storage, "This folder contains another organisation."));
            }
            Some(_) => {}
            None => {
                let replica = Replica {
                    organisation: team.organisation,
                    client: self.own.fresh_id()?,
                    nonce: self.own.fresh_id()?.to_string(),
                    last_n: 0,
                    epoch: None,
                    cursor: None,
                };
                store.begin_replica(&replica).await.map_err(storage)?;
            }
        }
        // a copy of this folder, or one from a backup, must not go on under the name that the original uses
        let outside = team::incarnation(&self.own, team.organisation).await?;
        let (client, word) = (self.own.fresh_id()?, self.own.fresh_id()?.to_string());
        store.check_replica_nonce(&outside, (client, &word)).await.map_err(|error| errors::open(&error))?;
        let of = Team::new(team.organisation, self.link_of(known), Arc::clone(&self.own))?;
        Ok(Arc::new(Engine::of_team(store, folder, known.person, of)))
    }

    /// Keeps an open profile, and what runs for it.
    pub(crate) fn opened(&self, organisation: OrganisationId, engine: Shared, jobs: Vec<Jobs>) {
        let mut open = self.open.write().unwrap_or_else(PoisonError::into_inner);
        open.insert(organisation, Open { engine, jobs });
    }

    pub fn engine(&self, organisation: OrganisationId) -> Option<Shared> {
        let open = self.open.read().unwrap_or_else(PoisonError::into_inner);
        open.get(&organisation).map(|open| Arc::clone(&open.engine))
    }

    pub fn engines(&self) -> Vec<Shared> {
        let open = self.open.read().unwrap_or_else(PoisonError::into_inner);
        open.values().map(|open| Arc::clone(&open.engine)).collect()
    }

    /// The profile that is shown; `None`: the own one.
    pub fn shown(&self) -> Option<Shared> {
        let shown = (*self.shown.read().unwrap_or_else(PoisonError::into_inner))?;
        self.engine(shown)
    }

    /// Shows a profile from now on, and at the next start. Scripts follow only a script's choice.
    pub async fn show(&self, organisation: Option<OrganisationId>) -> Result<(), ApiError> {
        self.require_open(organisation)?;
        if self.is_script {
            self.keep(OF_SCRIPTS, &organisation).await?;
        } else {
            self.leave_scripts_behind().await?;
        }
        self.keep(SHOWN, &organisation).await?;
        *self.shown.write().unwrap_or_else(PoisonError::into_inner) = organisation;
        Ok(())
    }

    /// Makes this process work in a workspace, and leaves other scripts where they are. Call it once, at the start.
    pub fn pin(&self, organisation: Option<OrganisationId>) -> Result<(), ApiError> {
        self.require_open(organisation)?;
        *self.shown.write().unwrap_or_else(PoisonError::into_inner) = *self.pinned.get_or_init(|| organisation);
        Ok(())
    }

    fn require_open(&self, organisation: Option<OrganisationId>) -> Result<(), ApiError> {
        if organisation.is_some_and(|organisation| self.engine(organisation).is_none()) {
            return Err(ApiError::new(Code::NotFound, "This organisation is not on this computer."));
        }
        Ok(())
    }

    /// The personal workspace has moved to this organisation. It is shown at the next start, and its scripts go with it.
    pub async fn choose(&self, organisation: OrganisationId) -> Result<(), ApiError> {
        self.move_scripts(None, Some(organisation)).await?;
        self.keep(SHOWN, &organisation).await
    }

    /// The scripts of a workspace follow it when it moves.
    pub async fn move_scripts(&self, from: Option<OrganisationId>, to: Option<OrganisationId>) -> Result<(), ApiError> {
        let (now, _) = self.of_scripts().await?;
        self.keep(OF_SCRIPTS, &if now == from { to } else { now }).await
    }

    /// The workspace of scripts, and whether that is stored.
    async fn of_scripts(&self) -> Result<(Option<OrganisationId>, bool), ApiError> {
        // in this order: a window stores the scripts' workspace before it shows another
        let shown: Option<OrganisationId> = self.kept(SHOWN).await?;
        if self.own.store.setting(OF_SCRIPTS).await.map_err(storage)?.is_some() {
            return Ok((self.kept(OF_SCRIPTS).await?, true));
        }
        let is_listed = shown.is_some() && self.teams().await?.iter().any(|team| Some(team.organisation) == shown);
        Ok((shown.filter(|_| is_listed), false))
    }

    /// Call it before the shown workspace changes. Nobody's script uses a personal workspace that is still empty.
    async fn leave_scripts_behind(&self) -> Result<(), ApiError> {
        let (organisation, false) = self.of_scripts().await? else { return Ok(()) };
        let is_unused = organisation.is_none()
            && self.own.accounts().await?.is_empty()
            && self.own.store.counts_by_status().await.map_err(storage)?.values().all(|count| *count == 0);
        if is_unused { Ok(()) } else { self.keep(OF_SCRIPTS, &organisation).await }
    }

    /// The organisation in which this process starts. The first script fixes it for all later ones.
    pub(crate) async fn chosen(&self) -> Result<Option<OrganisationId>, ApiError> {
        if !self.is_script {
            return self.kept(SHOWN).await;
        }
        let (organisation, is_stored) = self.of_scripts().await?;
        if !is_stored && let Err(error) = self.keep(OF_SCRIPTS, &organisation).await {
            tracing::warn!(error.code = ?error.code, "the workspace of scripts was not stored");
        }
        Ok(organisation)
    }

    /// Where commands and agents work. `None`: the personal workspace.
    pub async fn workspace_of_scripts(&self) -> Result<Option<OrganisationId>, ApiError> {
        match self.pinned.get() {
            Some(pinned) => Ok(*pinned),
            None => Ok(self.of_scripts().await?.0),
        }
    }

    /// Fails if scripts work in an organisation that has left this computer. What they write would go to the personal workspace.
    pub async fn require_workspace_of_scripts(&self) -> Result<(), ApiError> {
        let Some(organisation) = self.workspace_of_scripts().await? else { return Ok(()) };
        if self.teams().await?.iter().any(|team| team.organisation == organisation) {
            return Ok(());
        }
        Err(ApiError::new(Code::NotFound, "The organisation that commands work in is no longer on this computer."))
    }

    /// Shows an organisation in this process, without storing the choice.
    pub(crate) fn show_here(&self, organisation: OrganisationId) {
        *self.shown.write().unwrap_or_else(PoisonError::into_inner) = Some(organisation);
    }

    /// Takes an organisation off this computer, with everything in its profile.
    #[boxed::boxed]
    pub async fn drop_team(&self, organisation: OrganisationId) -> Result<(), ApiError> {
        let _one = self.change().await?;
        let folder = team::folder(&self.own, organisation);
        let mut dropped = self.dropped().await?;
        dropped.insert(organisation);
        self.keep(DROPPED, &dropped).await?;
        self.leave_scripts_behind().await?;
        team::mark_left(&folder)?;
        let mut teams = self.teams().await?;
        teams.retain(|team| team.organisation != organisation);
        self.keep(TEAMS, &teams).await?;
        if self.kept::<Option<OrganisationId>>(SHOWN).await.ok().flatten() == Some(organisation) {
            self.keep(SHOWN, &None::<OrganisationId>).await?;
        }
        let shown = *self.shown.read().unwrap_or_else(PoisonError::into_inner);
        if shown == Some(organisation) {
            *self.shown.write().unwrap_or_else(PoisonError::into_inner) = None;
        }
        let open = self.open.write().unwrap_or_else(PoisonError::into_inner).remove(&organisation);
        if let Some(Open { engine, jobs }) = open {
            if let Some(team) = &engine.team {
                team.end();
            }
            futures::future::join_all(jobs.into_iter().map(Jobs::end)).await;
            // Windows can't delete an open database. Elsewhere, calls that are under way may finish with it.
            if cfg!(windows) {
                Box::pin(engine.store.retire()).await;
            }
        }
        if let Err(error) = team::remove_if_left(folder).await {
            tracing::warn!(error.code = ?error.code, "the profile of an organisation is removed at the next start");
        }
        Ok(())
    }

    /// Removes what is left of organisations that were left, where that was interrupted.
    pub(crate) async fn sweep(&self) -> Result<(), ApiError> {
        let folder = self.own.folder.join(super::FOLDER);
        if !folder.exists() {
            return Ok(());
        }
        let _one = self.change().await?;
        team::sweep(&folder).await
    }
}

/// Opens the database of an organisation. One that is damaged or lost comes back from its newest backup, or begins anew: its server
/// has whatever was sent, and the damaged files stay in the folder.
async fn open_store(folder: &Path, now: Timestamp, key: Option<&encryption::Key>) -> Result<Store, OpenError> {
    match Store::open_with_key(folder, now, key).await {
        Err(error @ (OpenError::Corrupt(_) | OpenError::Missing)) => {
            tracing::error!(%error, "the database of an organisation is replaced");
        }
        opened => return opened,
    }
    match Store::restore_backup_with_key(folder, now, key).await {
        Ok(_) => return Store::open_with_key(folder, now, key).await,
        Err(OpenError::NoBackup) => {}
        Err(error) => return Err(error),
    }
    match Store::set_aside(folder, now) {
        Ok(_) | Err(OpenError::Missing) => Store::create_anew_with_key(folder, now, key).await,
        Err(error) => Err(error),
    }
}

/// Makes sure that a profile which was in no list any more is taken up by nobody but the person whose work it holds.
async fn is_theirs(store: &Store, person: PersonId) -> Result<(), ApiError> {
    let person = serde_json::to_value(person).map_err(|error| internal(&error))?;
    match store.setting(PERSON).await.map_err(storage)? {
        Some(known) if known != person => Err(ApiError::new(
            Code::Forbidden,
            "Someone else added this organisation to this computer. Sign in as that person.",
        )),
        Some(_) => Ok(()),
        None => store.put_setting(PERSON, &person).await.map_err(storage),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[tokio::test]
    async fn a_damaged_database_comes_back_from_its_backup_or_begins_anew() {
        let folder = tempfile::TempDir::new().unwrap();
        let now: Timestamp = "2026-11-30T12:00:00Z".parse().unwrap();
        let damage = async |store: Store| {
            store.close().await;
            std::fs::write(folder.path().join("sendoff.db"), [0xaa_u8; 8_192]).unwrap();
            open_store(folder.path(), now, None).await.unwrap()
        };
        let store = open_store(folder.path(), now, None).await.unwrap();
        store.put_setting("kept", &json!(true)).await.unwrap();
        store.backup(now).await.unwrap();
        let store = damage(store).await;
        assert_eq!(store.setting("kept").await.unwrap(), Some(json!(true)));
        std::fs::remove_dir_all(folder.path().join("backups")).unwrap();
        let store = damage(store).await;
        assert_eq!(store.setting("kept").await.unwrap(), None);
        let names = std::fs::read_dir(folder.path()).unwrap().flatten().map(|entry| entry.file_name());
        let aside = names.filter(|name| name.to_string_lossy().starts_with("damaged-")).count();
        assert_eq!(aside, 2, "nothing is deleted");
    }

    #[tokio::test]
    async fn nobody_takes_up_what_somebody_else_left_here() {
        let folder = tempfile::TempDir::new().unwrap();
        let store = Store::open(folder.path(), Timestamp::UNIX_EPOCH).await.unwrap();
        let [ada, ben] = [1, 2].map(|number| PersonId::new(uuid::Uuid::from_u128(number)));
        for _ in 0..2 {
            is_theirs(&store, ada).await.unwrap();
        }
        assert_eq!(is_theirs(&store, ben).await.unwrap_err().code, Code::Forbidden);
    }
}
