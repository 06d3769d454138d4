//! The program without its window: the own profile, beside it at times the sample profile, and the commands of both.

mod jobs;
mod launch;
mod organisations;
mod others;
pub mod sample;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError, RwLock};

use contract::program::{Publishing, Settings};
use contract::vault::VaultState;
use contract::{ApiError, Code, Event, Origin, Profile, Screen, Tag};
use domain::Mutation;
use domain::hash::ContentHash;
use domain::id::{OrganisationId, PersonId, PostId};
use futures::future::BoxFuture;
use serde_json::Value;
use store::Store;
use tokio::sync::{Notify, Semaphore, broadcast};
use tokio::task::{AbortHandle, JoinHandle};

pub use self::jobs::Jobs;
pub use self::launch::Launcher;
use self::others::watch_log;
use crate::blocking::{blocking, spawn};
use crate::bulk;
use crate::dispatch::Call;
use crate::engine::{Engine, Shared};
use crate::errors::storage;
use crate::features::{Features, Job};
use crate::locks::FileLock;
use crate::ports::{Notice, NoticeKind, Opens, Place, Ports};
use crate::restore::pending;
use crate::teams::link::signed;
use crate::teams::{self, KnownTeam, Teams};
use crate::vault::Vault;
use crate::{settings, zone};

/// Setting: the welcome was gone through.
pub const WELCOMED: &str = "welcomed";
/// Setting: this profile is a sample, wherever it lies.
pub const SAMPLE: &str = "sample";
/// Setting: who this profile belongs to.
pub(crate) const PERSON: &str = "person";
const EVENTS_KEPT: usize = 1024;
/// A copy of the whole database does not compete with the first screen.
const BACKUP_AFTER: std::time::Duration = std::time::Duration::from_secs(10);
/// How often is looked whether a backup is due.
const BACKUP_PATIENCE: std::time::Duration = std::time::Duration::from_secs(60 * 60);

const WATCH_LOG: Job = ("other_processes", |_, engine| Box::pin(watch_log(Arc::clone(engine))));
const COPY_DATABASE: Job = ("database_copy", |_, engine| Box::pin(back_up(Arc::clone(engine))));
const WATCH_ZONE: Job =
    ("time_zone", |_, own| Box::pin(zone::watch(&*own.ports.clock, || own.announce(&[Tag::Program], Origin::Shell))));

const SYNC: Job = ("sync", |host, engine| match &engine.team {
    Some(team) => team.client.run(host, engine),
    None => Box::pin(async {}),
});
/// These run once for all workspaces, in a process that keeps running.
const PROGRAM_JOBS: &[Job] = &[
    ("organisations", |host, _| Box::pin(host.follow_list())),
    ("organisations", |host, _| Box::pin(host.follow_servers())),
];

/// How a program is started.
#[derive(Debug, Clone)]
pub struct Options {
    pub place: Place,
    /// This process keeps running, and publishes and syncs in the background. Otherwise it only does what a command asks for.
    pub publish: bool,
    pub version: &'static str,
    /// The name of this computer, as its person reads it in the list of their devices.
    pub computer: String,
}

#[derive(Debug)]
struct Inner {
    options: Options,
    features: Features,
    ports: Ports,
    own: Shared,
    teams: Teams,
    sample: RwLock<Option<Shared>>,
    opening_sample: tokio::sync::Mutex<()>,
    events: broadcast::Sender<Event>,
    image_places: Arc<Semaphore>,
    tasks: Mutex<Vec<JoinHandle<()>>>,
    runner: background::Runner,
    not_opened: Mutex<organisations::NotOpened>,
    /// Held during [`Host::reopen`], which sets the successor.
    reopening: tokio::sync::Mutex<()>,
    successor: OnceLock<Host>,
}

/// The running program. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Host(Arc<Inner>);

impl Host {
    #[boxed::boxed]
    async fn open(
        options: Options,
        features: Features,
        ports: Ports,
        vault: Arc<Vault>,
        events: broadcast::Sender<Event>,
    ) -> Result<Self, ApiError> {
        #[cfg(feature = "failpoints")]
        let ports = {
            crate::stop::where_asked();
            crate::stop::later(&ports)
        };
        crate::proxy::apply(&ports, &options.place.profile, Some(Arc::clone(&vault)));
        let own = Box::pin(open_with(&options.place.profile, vault, false, &ports, features, &events)).await?;
        let configured = ports.networks.configure(&settings::for_networks(&own.settings()));
        configured.map_err(|sentence| ApiError::new(Code::BadRequest, sentence))?;
        let health_changed = Arc::new(Notify::new());
        let notify = Arc::clone(&health_changed);
        let teams = Teams::new(Arc::clone(&own), !options.publish);
        let host = Self(Arc::new(Inner {
            options,
            features,
            ports,
            own: Arc::clone(&own),
            teams,
            sample: RwLock::new(None),
            opening_sample: tokio::sync::Mutex::default(),
            events,
            image_places: Arc::new(Semaphore::new(2)),
            tasks: Mutex::default(),
            runner: background::Runner::new(move || notify.notify_one()),
            not_opened: Mutex::default(),
            reopening: tokio::sync::Mutex::default(),
            successor: OnceLock::new(),
        }));
        if own.sample {
            // no vault to unlock and nothing to publish
            return Ok(host);
        }
        host.sweep_sample().await;
        // asking the keyring may take seconds, and a locked one asks a person: the window does not wait for it
        let vault = Arc::clone(&own);
        host.spawn(async move {
            let unlocking = Arc::clone(&vault);
            let unlock = move || unlocking.vault.require_open().or_else(|_| unlocking.vault.unlock(None));
            let done = blocking(unlock).await;
            if let Ok(Err(error)) = done {
                tracing::info!(reason = %error, "the vault stays closed");
            }
            vault.announce(&[Tag::Vault], Origin::Shell);
            vault.wake.notify_one();
        });
        host.spawn(host.clone().report_failing(health_changed));
        host.start_jobs(&own, &[WATCH_LOG, COPY_DATABASE, WATCH_ZONE]).detach();
        host.start_jobs(&own, features.process_jobs).detach();
        if host.keeps_running() {
            host.start_publisher(&own).detach();
        }
        Box::pin(host.open_teams()).await;
        if host.keeps_running() {
            host.start_jobs(&own, PROGRAM_JOBS).detach();
            host.start_jobs(&own, features.program_jobs).detach();
            host.spawn(crate::at_rest::resume(host.clone()));
        } else {
            crate::at_rest::resume(host.clone()).await;
        }
        Ok(host)
    }

    /// Whether the person's posts go out, their organisations' among them: also while the sample is shown, which publishes nothing.
    pub fn publishing(&self) -> Publishing {
        self.teams().own().publishing()
    }

    /// The vault of the own profile, which holds for its organisations too.
    pub fn vault(&self) -> VaultState {
        self.teams().own().vault.state()
    }

    /// What happens from now on.
    pub fn events(&self) -> broadcast::Receiver<Event> {
        self.0.events.subscribe()
    }

    /// Shows what a notification leads to.
    #[boxed::boxed]
    pub async fn lead_to(&self, opens: Opens) {
        let own = self.teams().own();
        match opens {
            Opens::Window => {}
            Opens::Post { post, seen, .. } => self.find_post(post, seen).await,
            Opens::Accounts { organisation } | Opens::Inbox { organisation } => {
                let screen = if matches!(opens, Opens::Inbox { .. }) { Screen::Inbox } else { Screen::Accounts };
                let engine = organisation.and_then(|organisation| self.teams().engine(organisation));
                let profile = self.place_of(engine.as_ref().unwrap_or(own));
                self.announce(Event::OpenScreen { screen, profile });
            }
            Opens::Vault => {
                // it is the same in every profile but the sample
                let is_sample = self.open_call(0).engine.sample;
                let profile = if is_sample { Profile::Own } else { Profile::Shown };
                self.announce(Event::OpenScreen { screen: Screen::Vault, profile });
            }
        }
    }

    /// Where a profile is, for whoever looks at the window.
    fn place_of(&self, engine: &Shared) -> Profile {
        match &engine.team {
            _ if Arc::ptr_eq(engine, &self.open_call(0).engine) => Profile::Shown,
            Some(team) => Profile::Team { organisation: team.organisation },
            None => Profile::Own,
        }
    }

    /// Shows a post, in whichever profile it is. `seen`: what it said when the person was told of it.
    pub async fn find_post(&self, post: PostId, seen: Option<ContentHash>) {
        let shown = self.open_call(0).engine;
        let others = std::iter::once(Arc::clone(self.teams().own())).chain(self.teams().engines());
        let others = others.filter(|other| !Arc::ptr_eq(other, &shown));
        let (mut profile, mut changed) = (Profile::Shown, false);
        for engine in std::iter::once(Arc::clone(&shown)).chain(others) {
            let Ok(found) = engine.post(post).await else { continue };
            changed = seen.is_some_and(|seen| found.seen() != seen);
            profile = self.place_of(&engine);
            break;
        }
        self.announce(Event::OpenPost { post, profile, changed });
    }

    /// Frees the databases' caches in every open workspace, for when nobody is using the program.
    #[boxed::boxed]
    pub async fn release_memory(&self) {
        let sample = self.0.sample.read().unwrap_or_else(PoisonError::into_inner).clone();
        for engine in self.teams().engines().iter().chain(&sample).chain([self.teams().own()]) {
            engine.store.release_memory().await;
        }
    }

    /// Ends publishing, waits for what is being written and closes the profiles.
    pub fn shutdown(&self) -> BoxFuture<'_, ()> {
        Box::pin(self.current().end())
    }

    async fn end(&self) {
        for shut_down in self.0.features.shut_down {
            shut_down(self).await;
        }
        // a task may start others until it has ended
        loop {
            let tasks = std::mem::take(&mut *self.0.tasks.lock().unwrap_or_else(PoisonError::into_inner));
            if tasks.is_empty() {
                break;
            }
            tasks.iter().for_each(JoinHandle::abort);
            for task in tasks {
                // aborted is what it should be
                let _ = task.await;
            }
        }
        let sample = self.0.sample.read().unwrap_or_else(PoisonError::into_inner).clone();
        for engine in self.0.teams.engines().iter().chain(&sample).chain([&self.0.own]) {
            engine.store.end().await;
        }
    }

    pub fn announce(&self, event: Event) {
        // nobody listening is fine
        let _ = self.0.events.send(event);
    }

    pub fn version(&self) -> &'static str {
        self.0.options.version
    }

    pub fn documents(&self) -> &Path {
        &self.0.options.place.documents
    }

    pub fn default_backup_folder(&self) -> Option<&Path> {
        self.0.options.place.backups.as_deref()
    }

    /// The folder that `--profile` named. `None` for the default profile.
    pub fn named_profile(&self) -> Option<&Path> {
        let place = &self.0.options.place;
        place.backups.is_none().then_some(place.profile.as_path())
    }

    pub fn image_places(&self) -> &Arc<Semaphore> {
        &self.0.image_places
    }

    /// As [`Host::open_call`], once a restore has reopened the workspace.
    pub async fn next_call(&self, caller: u64) -> Call {
        drop(self.current().0.reopening.lock().await);
        self.open_call(caller)
    }

    pub fn open_call(&self, caller: u64) -> Call {
        let host = self.current();
        let sample = host.0.sample.read().unwrap_or_else(PoisonError::into_inner).clone();
        let engine = sample.or_else(|| host.0.teams.shown()).unwrap_or_else(|| Arc::clone(&host.0.own));
        Call { host: host.clone(), engine, caller, chosen: None, is_only_persona: false }
    }

    /// Work that ends with the program.
    pub fn spawn(&self, work: impl Future<Output = ()> + Send + 'static) -> AbortHandle {
        let task = spawn(work);
        let handle = task.abort_handle();
        let mut tasks = self.current().0.tasks.lock().unwrap_or_else(PoisonError::into_inner);
        tasks.retain(|task| !task.is_finished());
        tasks.push(task);
        handle
    }

    pub fn teams(&self) -> &Teams {
        &self.current().0.teams
    }

    pub fn computer(&self) -> &str {
        &self.0.options.computer
    }

    /// Opens the profile of an organisation that is in the list, unless it is open.
    pub(crate) async fn reopen_team(&self, team: &KnownTeam) -> Result<(), ApiError> {
        if let Some(engine) = self.teams().reopen(team).await? {
            self.run_team(team.organisation, engine);
        }
        Ok(())
    }

    fn start_publisher(&self, engine: &Shared) -> Jobs {
        self.0.features.start_publishing.map(|start| start(self, engine)).unwrap_or_default()
    }

    /// Does what a profile of an organisation needs to have done.
    fn run_team(&self, organisation: OrganisationId, engine: Shared) {
        let mut jobs = vec![self.start_jobs(&engine, &[WATCH_LOG, COPY_DATABASE])];
        if self.0.options.publish {
            // not in a process that ends after one command: cut off in the middle, it could lose a renewed session
            self.start_jobs(&engine, &[SYNC]).detach();
            jobs.push(self.start_publisher(&engine));
        }
        self.teams().opened(organisation, engine, jobs);
    }

    /// Makes a profile for every organisation that the person belongs to at a server. Answers which cannot be opened here, and why:
    /// they keep none of the others from it.
    #[boxed::boxed]
    pub async fn find_teams(&self, server: &str) -> Result<BTreeMap<OrganisationId, ApiError>, ApiError> {
        let known = self.teams().server(server).await?;
        let link = self.teams().link(server).await?;
        let found = signed!(link, |access| link.server.organisations(access));
        let mut failed = BTreeMap::new();
        for membership in found.map_err(|error| teams::failure(&error))? {
            match self.teams().adopt(&known, &membership).await {
                Ok(Some(engine)) => self.run_team(membership.id, engine),
                Ok(None) => {}
                Err(error) => {
                    tracing::error!(
                        organisation = %membership.id, error.code = ?error.code, detail = error.detail.as_deref(),
                        "the profile of an organisation cannot be opened"
                    );
                    failed.insert(membership.id, error);
                }
            }
        }
        Ok(failed)
    }
}

/// Opens a profile, or makes one in an empty folder.
pub async fn open(
    folder: &Path,
    sample: bool,
    ports: &Ports,
    features: Features,
    events: &broadcast::Sender<Event>,
) -> Result<Shared, ApiError> {
    open_with(folder, Launcher::of(folder, ports.clone()).ask_keyring().await?, sample, ports, features, events).await
}

async fn open_with(
    folder: &Path,
    vault: Arc<Vault>,
    sample: bool,
    ports: &Ports,
    features: Features,
    events: &broadcast::Sender<Event>,
) -> Result<Shared, ApiError> {
    let store = launch::open_store(folder, &vault, ports).await?;
    for warning in store.warnings() {
        tracing::warn!(?warning, "the profile lies in a questionable place");
    }
    // two first starts at once must not each make up a person
    let is_new = store.setting(PERSON).await.map_err(storage)?.is_none();
    let _one_process = if is_new { Some(FileLock::take(&folder.join("start.lock")).await?) } else { None };
    let settings: Settings = settings::read(&store).await?;
    let sample = sample || store.setting(SAMPLE).await.map_err(storage)?.is_some();
    pause_if_restored(&store, ports, &settings).await?;
    let publishing = if sample { Publishing::Sample } else { Publishing::Running };
    let known = store.setting(PERSON).await.map_err(storage)?;
    let known: Option<PersonId> = known.and_then(|value| serde_json::from_value(value).ok());
    let person = known.unwrap_or(PersonId::new(uuid::Uuid::nil()));
    let mut engine = Engine::new(
        store,
        vault,
        ports.clone(),
        PathBuf::from(folder),
        sample,
        person,
        settings,
        publishing,
        events.clone(),
    );
    engine.features = features;
    engine.load_encryption()?;
    if sample {
        engine.find_sample_team().await?;
        engine.load_sample_assistant().await?;
    } else {
        engine.follow_pause(Origin::Shell).await?;
    }
    if known.is_none() {
        engine.person = PersonId::new(engine.fresh_id()?);
        engine.put_setting(PERSON, &engine.person).await?;
        engine.mutate(Mutation::NamePerson { person: engine.person, name: String::new() }).await?;
    }
    engine.update_owners().await;
    for opened in features.opened {
        opened(&engine).await;
    }
    Ok(Arc::new(engine))
}

/// A restored database does not know what went out after its backup was made: nothing is published until a person has
/// looked and resumed.
async fn pause_if_restored(store: &Store, ports: &Ports, settings: &Settings) -> Result<(), ApiError> {
    let Some(mark) = store.setting(store::RESTORED).await.map_err(storage)? else { return Ok(()) };
    let name = mark.get("backup").and_then(Value::as_str).unwrap_or_default();
    let backup = Store::backups(store.dir()).unwrap_or_default().into_iter().find(|backup| backup.path.ends_with(name));
    let made_at = backup.and_then(|backup| backup.made_at).unwrap_or_default();
    pending::begin(store, made_at, false, ports.clock.now()).await?;
    store.delete_setting(store::RESTORED).await.map_err(storage)?;
    tracing::warn!("the profile was restored from a backup: publishing pauses");
    let words = crate::texts::texts(settings.language).notices;
    ports.notifier.show(Notice {
        kind: NoticeKind::Paused,
        title: words.paused().to_owned(),
        body: words.restored().to_owned(),
        opens: Opens::Window,
        offer: None,
    });
    Ok(())
}

/// Keeps a copy of the database that is at most a day old, and finishes an interrupted erasure.
async fn back_up(engine: Shared) {
    engine.ports.clock.sleep(BACKUP_AFTER).await;
    loop {
        if engine.team.is_none()
            && matches!(engine.store.setting(bulk::COMPACT).await, Ok(Some(_)))
            && let Err(error) = bulk::compact_now(&engine).await
        {
            tracing::warn!(error.code = ?error.code, "erased data is removed from the database's copies later");
        }
        match engine.store.backup_when_due(engine.now()).await {
            Ok(Some(_)) => tracing::info!("a backup was made"),
            Ok(None) => {}
            Err(error) => tracing::warn!(%error, "no backup could be made"),
        }
        engine.ports.clock.sleep(BACKUP_PATIENCE).await;
    }
}

/// What can be done about a profile that does not open.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Repair {
    /// Brings the newest good backup back; the damaged files are set aside.
    RestoreBackup,
    /// Sets the damaged files aside and begins with an empty profile.
    BeginAnew,
}

/// Repairs the own profile. Deletes nothing.
///
/// # Errors
/// There is no good backup, another process holds the profile, or the disk fails.
pub fn repair<'a>(place: &'a Place, ports: &'a Ports, how: Repair) -> BoxFuture<'a, Result<(), ApiError>> {
    Box::pin(async move { Launcher::new(place, ports.clone()).repair(how).await })
}
