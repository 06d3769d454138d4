//! One open profile.

mod mutate;
mod pause;

use std::any::Any;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError, RwLock};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use contract::program::{Publishing, Settings};
use contract::{ApiError, Changed, Code, Event, Origin, Tag};
use domain::account::Account;
use domain::id::{AccountId, JobId, MediaId, PersonId, PersonaId, PostId};
use domain::job::Job;
use domain::media::Media;
use domain::mutation::PartKeys;
use domain::people::Persona;
use domain::post::{Content, Draft, Post, PostStatus};
use domain::{Key, Record, Reject};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde_json::Value;
use store::Store;
use tokio::sync::{Notify, broadcast, watch};
use uuid::Uuid;

use crate::errors::{self, internal, storage};
use crate::features::Features;
use crate::ports::{Notice, NoticeKind, Opens, Ports};
use crate::sessions::Sessions;
use crate::states::States;
use crate::teams::Team;
use crate::texts::{Texts, texts};
use crate::transfers::Transfers;
use crate::vault::Vault;

/// Every part of every account.
const KEYS_PER_POST: usize = Content::PARTS_MAX * Draft::TARGETS_MAX + 1;

/// Setting of the own profile, for all profiles of the program: publishing is paused since, or [`RESUMED`].
pub const PAUSED: &str = "paused_since";
/// In that setting: when a person resumed publishing.
pub const RESUMED: &str = "resumed_at";

/// Whether posts go out: one answer for all profiles of the program.
#[derive(Debug)]
pub struct Pause {
    pub state: watch::Sender<Publishing>,
    /// What the setting said last; held while it is read.
    setting: tokio::sync::Mutex<Option<Value>>,
    /// The organisations that the user's pause leaves to their own.
    except: RwLock<std::collections::BTreeSet<domain::id::OrganisationId>>,
    /// Shared by the deliveries in progress, and held exclusively while an update is installed.
    pub deliveries: Arc<tokio::sync::RwLock<()>>,
}

/// A mutation that was done.
#[derive(Debug)]
pub struct Done {
    /// Its number in the log, by which it can be taken back.
    pub seq: u64,
    /// By what the server of a team knows it.
    pub mid: Option<Uuid>,
    pub writes: Vec<Record>,
    pub can_undo: bool,
}

/// What is written down beside a mutation.
#[derive(Debug, Default)]
pub struct Note {
    /// Replaces the step's usual sentence in the job's log.
    pub sentence: Option<&'static str>,
    /// The network's literal words, for the job's log.
    pub detail: String,
    pub history: History,
}

tokio::task_local! {
    /// Set in the task of a background job.
    static IN_BACKGROUND: ();
}

/// Runs work that the user didn't ask for. Undo and redo skip its changes.
pub async fn in_background(work: impl Future<Output = ()>) {
    IN_BACKGROUND.scope((), work).await;
}

/// How a change appears in undo and redo.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub enum History {
    #[default]
    New,
    /// It takes back the log entry with this number. A batch of an import, or what is renamed with a persona,
    /// continues it instead.
    Follows(u64),
    /// The user didn't ask for it, so undo and redo skip it.
    Unlisted,
}

impl History {
    /// Reads the log's `undoes` column. Version 0.5 already stored an unlisted change as 0.
    pub const fn from_column(undoes: Option<u64>) -> Self {
        match undoes {
            None => Self::New,
            Some(0) => Self::Unlisted,
            Some(entry) => Self::Follows(entry),
        }
    }

    const fn column(self) -> Option<u64> {
        match self {
            Self::New => None,
            Self::Unlisted => Some(0),
            Self::Follows(entry) => Some(entry),
        }
    }
}

impl Done {
    pub fn post(&self, id: PostId) -> Option<&Post> {
        self.writes.iter().find_map(|record| match record {
            Record::Post(post) if post.id == id => Some(post),
            _ => None,
        })
    }

    pub fn job(&self) -> Option<&Job> {
        self.writes.iter().find_map(|record| match record {
            Record::Job(job) => Some(job),
            _ => None,
        })
    }

    pub fn undo(&self) -> Option<u64> {
        self.can_undo.then_some(self.seq)
    }
}

#[derive(Debug)]
pub struct Engine {
    pub store: Store,
    pub vault: Arc<Vault>,
    /// Reads and writes media and other content. Organisations share the personal workspace's.
    pub files: encryption::Files,
    /// Only that of the personal workspace is used.
    pub(crate) encryption: Mutex<contract::at_rest::Encryption>,
    pub ports: Ports,
    pub features: Features,
    pub folder: PathBuf,
    pub sample: bool,
    pub person: PersonId,
    /// None: the profile of one person alone.
    pub team: Option<Team>,
    /// It contains the sample's organisation, which has no [`Team`].
    pub(crate) sample_team: AtomicBool,
    pub sessions: Sessions,
    pub settings: Arc<RwLock<Settings>>,
    pub pause: Arc<Pause>,
    /// Another process publishes for this profile.
    elsewhere: AtomicBool,
    /// Wakes the publisher: something is due earlier than it thinks.
    pub wake: Notify,
    pub events: broadcast::Sender<Event>,
    /// Held while a free time of a queue is looked for and taken.
    pub queueing: tokio::sync::Mutex<()>,
    pub transfers: Transfers,
    states: States,
    /// The first idempotency key, in microseconds, that this process did not use yet.
    next_key: Mutex<u64>,
    /// The newest entry of the log that this process wrote or has announced.
    pub(crate) last_seen: AtomicU64,
}

impl Engine {
    #[expect(clippy::too_many_arguments, reason = "the one place where a profile is put together")]
    pub fn new(
        store: Store,
        vault: Arc<Vault>,
        ports: Ports,
        folder: PathBuf,
        sample: bool,
        person: PersonId,
        settings: Settings,
        publishing: Publishing,
        events: broadcast::Sender<Event>,
    ) -> Self {
        Self {
            store,
            vault,
            files: encryption::Files::default(),
            encryption: Mutex::default(),
            features: Features::default(),
            ports,
            folder,
            sample,
            person,
            team: None,
            sample_team: AtomicBool::new(false),
            sessions: Sessions::default(),
            settings: Arc::new(RwLock::new(settings)),
            pause: Arc::new(Pause {
                state: watch::Sender::new(publishing),
                setting: tokio::sync::Mutex::default(),
                except: RwLock::default(),
                deliveries: Arc::default(),
            }),
            elsewhere: AtomicBool::new(false),
            wake: Notify::new(),
            events,
            queueing: tokio::sync::Mutex::default(),
            transfers: Transfers::default(),
            states: States::default(),
            next_key: Mutex::new(0),
            last_seen: AtomicU64::new(0),
        }
    }

    /// The profile of an organisation. Settings, vault and pause are those of the person's own one.
    pub(crate) fn of_team(store: Store, folder: PathBuf, person: PersonId, team: Team) -> Self {
        let own = Arc::clone(&team.own);
        let (vault, ports, events) = (Arc::clone(&own.vault), own.ports.clone(), own.events.clone());
        Self {
            files: own.files.clone(),
            features: own.features,
            team: Some(team),
            settings: Arc::clone(&own.settings),
            pause: Arc::clone(&own.pause),
            ..Self::new(store, vault, ports, folder, false, person, own.settings(), Publishing::Running, events)
        }
    }

    /// What a feature keeps in memory for this workspace: one value of each type, created on first use.
    pub fn state<T: Any + Default + Send + Sync>(&self) -> &T {
        self.states.get()
    }

    pub fn now(&self) -> Timestamp {
        self.ports.clock.now()
    }

    pub fn settings(&self) -> Settings {
        self.settings.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// In the user's language.
    pub fn texts(&self) -> &'static Texts {
        texts(self.settings.read().unwrap_or_else(PoisonError::into_inner).language)
    }

    /// Whether posts of this profile go out. A pause holds for every process, so it is told before who publishes.
    pub fn publishing(&self) -> Publishing {
        let state = self.state_here();
        let elsewhere = state == Publishing::Running && self.elsewhere.load(Ordering::Relaxed);
        if elsewhere { Publishing::Elsewhere } else { state }
    }

    /// Notes whether another process publishes for this profile; tells the windows if that changed.
    pub fn set_elsewhere(&self, elsewhere: bool) {
        if self.elsewhere.swap(elsewhere, Ordering::Relaxed) != elsewhere {
            self.announce(&[Tag::Program], Origin::Scheduler);
        }
    }

    /// Pauses while the clock is in doubt; false if publishing was paused before.
    pub fn pause_for_clock(&self, by_s: i64) -> bool {
        let paused = self.pause.state.send_if_modified(|state| {
            let running = *state == Publishing::Running;
            if running {
                *state = Publishing::ClockJumped { by_s };
            }
            running
        });
        if paused {
            self.announce(&[Tag::Program], Origin::Scheduler);
        }
        paused
    }

    /// The zone that times are shown in.
    pub fn zone(&self) -> String {
        let chosen = self.settings().zone;
        if chosen.is_empty() { self.ports.clock.zone() } else { chosen }
    }

    /// The rules of [`Engine::zone`], or UTC if that zone is unknown.
    pub fn time_zone(&self) -> TimeZone {
        TimeZone::get(&self.zone()).unwrap_or(TimeZone::UTC)
    }

    /// Shows a desktop notification without a button.
    pub fn notify(&self, kind: NoticeKind, title: String, body: String, opens: Opens) {
        self.ports.notifier.show(Notice { kind, title, body, opens, offer: None });
    }

    pub fn announce(&self, tags: &[Tag], origin: Origin) {
        // nobody listening is fine
        let _ = self.events.send(Event::Changed(Changed { tags: tags.to_vec(), origin }));
    }

    /// A fresh UUID of version 7: time first, so that records lie in the order in which they were made.
    pub fn fresh_id(&self) -> Result<Uuid, ApiError> {
        let mut random = [0u8; 10];
        self.ports.entropy.fill(&mut random).map_err(|error| crate::errors::internal(&error))?;
        let millis = u64::try_from(self.now().as_millisecond()).unwrap_or(0);
        Ok(uuid::Builder::from_unix_timestamp_millis(millis, &random).into_uuid())
    }

    /// The start of a range of idempotency keys, enough for so many posts, that was never used before by this process.
    pub fn fresh_keys(&self, posts: usize) -> Result<PartKeys, ApiError> {
        let mut random = [0u8; 2];
        self.ports.entropy.fill(&mut random).map_err(|error| crate::errors::internal(&error))?;
        let now = u64::try_from(self.now().as_microsecond()).unwrap_or(0);
        let mut next = self.next_key.lock().unwrap_or_else(PoisonError::into_inner);
        let micros = now.max(*next);
        let taken = KEYS_PER_POST.saturating_mul(posts.max(1));
        *next = micros.saturating_add(u64::try_from(taken).unwrap_or(u64::MAX));
        Ok(PartKeys { micros, clock_id: u16::from_be_bytes(random) & 0x3ff })
    }

    /// What a person is called here; `None` if nobody knows them.
    pub async fn name_of(&self, person: PersonId) -> Result<Option<String>, ApiError> {
        let key = if self.organisation_id().is_some() { Key::Member(person) } else { Key::Person(person) };
        Ok(match self.store.record(key).await.map_err(storage)? {
            Some(Record::Member(member)) => Some(member.name),
            Some(Record::Person(person)) => Some(person.name),
            _ => None,
        })
    }

    pub async fn record(&self, key: Key) -> Result<Record, ApiError> {
        let found = self.store.record(key).await.map_err(storage)?;
        found.ok_or_else(|| Reject::NotFound.into())
    }

    pub async fn post(&self, id: PostId) -> Result<Post, ApiError> {
        let Record::Post(found) = self.record(Key::Post(id)).await? else { return Err(Reject::NotFound.into()) };
        Ok(found)
    }

    pub async fn job(&self, id: JobId) -> Result<Job, ApiError> {
        let Record::Job(found) = self.record(Key::Job(id)).await? else { return Err(Reject::NotFound.into()) };
        Ok(found)
    }

    pub async fn account(&self, id: AccountId) -> Result<Account, ApiError> {
        let Record::Account(found) = self.record(Key::Account(id)).await? else { return Err(Reject::NotFound.into()) };
        Ok(found)
    }

    pub async fn media(&self, id: MediaId) -> Result<Media, ApiError> {
        let Record::Media(found) = self.record(Key::Media(id)).await? else { return Err(Reject::NotFound.into()) };
        Ok(found)
    }

    /// A deleted post counts as not found.
    pub async fn live_post(&self, id: PostId) -> Result<Post, ApiError> {
        let post = self.post(id).await?;
        if post.deleted { Err(Reject::NotFound.into()) } else { Ok(post) }
    }

    /// A removed account counts as not found.
    pub async fn live_account(&self, id: AccountId) -> Result<Account, ApiError> {
        let account = self.account(id).await?;
        if account.removed { Err(Reject::NotFound.into()) } else { Ok(account) }
    }

    /// A deleted persona counts as not found.
    pub async fn live_persona(&self, id: PersonaId) -> Result<Persona, ApiError> {
        self.find_persona(id).await?.ok_or_else(|| Reject::NotFound.into())
    }

    /// `None` if it is missing or deleted.
    pub async fn find_persona(&self, id: PersonaId) -> Result<Option<Persona>, ApiError> {
        Ok(match self.store.record(Key::Persona(id)).await.map_err(storage)? {
            Some(Record::Persona(persona)) if !persona.deleted => Some(persona),
            _ => None,
        })
    }

    pub async fn put_setting<T: serde::Serialize>(&self, name: &str, value: &T) -> Result<(), ApiError> {
        let value = serde_json::to_value(value).map_err(|error| internal(&error))?;
        self.store.put_setting(name, &value).await.map_err(storage)
    }

    /// `None` if it is missing or can't be read as a `T`.
    pub async fn setting<T: serde::de::DeserializeOwned>(&self, name: &str) -> Result<Option<T>, ApiError> {
        Ok(self.store.setting(name).await.map_err(storage)?.and_then(|value| serde_json::from_value(value).ok()))
    }
}

/// What a write to a post answers.
pub fn written(done: &Done, post: PostId) -> Result<contract::posts::Written, ApiError> {
    let stored = done.post(post).ok_or(Reject::NotFound)?;
    Ok(contract::posts::Written { post, version: stored.version, status: stored.status, undo: done.undo() })
}

/// The words that "still to come" means.
pub const OPEN: [PostStatus; 6] = [
    PostStatus::Draft,
    PostStatus::InReview,
    PostStatus::ChangesRequested,
    PostStatus::Rejected,
    PostStatus::Scheduled,
    PostStatus::Held,
];

/// A shared profile.
pub type Shared = Arc<Engine>;

impl Engine {
    /// Accounts belong to the own profile, and their credentials into an open vault.
    pub fn not_sample(&self) -> Result<(), ApiError> {
        if self.sample {
            return Err(ApiError::new(
                Code::SampleOnly,
                "You cannot connect accounts in the sample workspace. Leave it to connect your own.",
            ));
        }
        Ok(())
    }

    pub fn may_connect(&self) -> Result<(), ApiError> {
        self.not_sample()?;
        self.vault.require_open().map_err(errors::vault)
    }

    /// 256 random bits as text.
    pub fn random_text(&self) -> Result<String, ApiError> {
        let mut bytes = [0u8; 32];
        self.ports.entropy.fill(&mut bytes).map_err(|error| internal(&error))?;
        Ok(URL_SAFE_NO_PAD.encode(bytes))
    }

    /// A number that JavaScript keeps exactly.
    pub fn random_number(&self) -> Result<u64, ApiError> {
        let mut bytes = [0u8; 8];
        self.ports.entropy.fill(&mut bytes).map_err(|error| internal(&error))?;
        Ok(u64::from_be_bytes(bytes) >> 12)
    }
}
