//! What the engine needs from the world outside. Storage is not a port: a database in a temporary folder is the fake.

use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use domain::hash::ContentHash;
use domain::id::{JobId, OrganisationId, PostId};
use domain::network::Network;
use jiff::Timestamp;
pub use networks::Routing;
use networks::fetch::{FetchError, Fetched, Get};
use networks::page::Page;
use networks::{Adapter, CallError};
use tokio::sync::mpsc;
use zeroize::Zeroizing;

/// Two readings of the clocks within this time are of one moment.
const ONE_MOMENT: Duration = Duration::from_secs(1);

/// Time. `now` is the wall clock; `uptime` goes on while the machine sleeps, so the two together tell a suspend from a
/// clock that was set.
#[async_trait]
pub trait Clock: Send + Sync + fmt::Debug {
    fn now(&self) -> Timestamp;
    /// Since some fixed moment, suspend included (BOOTTIME on Linux, `mach_continuous_time` on macOS).
    fn uptime(&self) -> Duration;
    /// Both of one moment: a machine that falls asleep between two readings must not look like a clock that was set.
    fn both(&self) -> (Timestamp, Duration) {
        let mut before = self.uptime();
        loop {
            let (now, after) = (self.now(), self.uptime());
            if after.saturating_sub(before) < ONE_MOMENT {
                return (now, after);
            }
            before = after;
        }
    }
    /// Waits at least this long while the machine is awake.
    async fn sleep(&self, duration: Duration);
    /// The IANA name of the computer's zone, `UTC` if it cannot be told.
    fn zone(&self) -> String;
}

/// Randomness, from the system's secure source.
pub trait Entropy: Send + Sync + fmt::Debug {
    /// # Errors
    /// The system has no randomness to give.
    fn fill(&self, bytes: &mut [u8]) -> Result<(), NoEntropy>;
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the system's random number generator is unavailable")]
pub struct NoEntropy;

/// The keyring of the system: one entry of 32 bytes per profile, named by the vault's id.
pub trait Keyring: Send + Sync + fmt::Debug {
    /// `Ok(None)`: the keyring answers and has no such entry.
    ///
    /// # Errors
    /// Each state by its name; see [`KeyringError`].
    fn get(&self, entry: &str) -> Result<Option<Zeroizing<Vec<u8>>>, KeyringError>;
    /// # Errors
    /// As [`Keyring::get`].
    fn set(&self, entry: &str, key: &[u8]) -> Result<(), KeyringError>;
    /// Deleting what is not there is fine.
    ///
    /// # Errors
    /// As [`Keyring::get`].
    fn delete(&self, entry: &str) -> Result<(), KeyringError>;
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum KeyringError {
    #[error("the keyring is locked")]
    Locked,
    #[error("there is no keyring on this machine")]
    NoBackend,
    #[error("the keyring denied access")]
    Denied,
    #[error("the keyring is not responding")]
    NoAnswer,
    #[error("the keyring failed: {0}")]
    Other(String),
}

/// The networks, made for the settings of a profile.
#[async_trait]
pub trait Networks: Send + Sync + fmt::Debug {
    /// None for a network that only people post to.
    fn adapter(&self, network: Network) -> Option<Arc<dyn Adapter>>;

    /// What plug-ins send their requests through. `None` if this port reaches no network.
    fn egress(&self) -> Option<&networks::Egress> {
        None
    }

    /// The proxy that is set on this computer for all programs. It may block.
    fn system_proxy(&self) -> Routing {
        Routing::Direct
    }

    /// The publishing services. `None` if this port reaches none.
    fn services(&self) -> Option<&networks::services::Services> {
        None
    }

    /// Does this with an object of the user's own S3 bucket, and returns the URL at which it can be read.
    ///
    /// # Errors
    /// The bucket can't be reached, or refuses.
    async fn bucket(
        &self,
        _bucket: &networks::bucket::Bucket,
        _object: &str,
        _action: networks::bucket::Action<'_>,
    ) -> Result<String, CallError> {
        Err(CallError::Blocked { detail: networks::Detail::default() })
    }

    /// As [`Self::bucket`], but returns the response's body.
    ///
    /// # Errors
    /// The bucket can't be reached, or refuses.
    async fn bucket_fetch(
        &self,
        _bucket: &networks::bucket::Bucket,
        _object: &str,
        _action: networks::bucket::Action<'_>,
    ) -> Result<Vec<u8>, CallError> {
        Err(CallError::Blocked { detail: networks::Detail::default() })
    }

    /// What a web page says of itself to whoever links to it.
    ///
    /// # Errors
    /// It cannot be read, or is no page.
    async fn read_page(&self, url: &str) -> Result<Page, CallError>;
    /// As [`Networks::read_page`], from public servers only: for a link in an imported file.
    ///
    /// # Errors
    /// As there. A port that cannot tell public servers from private ones reads nothing.
    async fn read_public_page(&self, _url: &str) -> Result<Page, CallError> {
        Err(CallError::NoAnswer { detail: networks::Detail::default() })
    }
    /// A file at an address that somebody's table names, of at most so many bytes.
    ///
    /// # Errors
    /// It cannot be had, is larger, or lies on no public server.
    async fn read_file(&self, url: &str, most: usize) -> Result<Vec<u8>, CallError>;
    /// A public document that is polled, such as a feed.
    ///
    /// # Errors
    /// See [`FetchError`].
    async fn fetch(&self, _get: Get<'_>) -> Result<Fetched, FetchError> {
        Err(FetchError::Unreachable("there is no network".to_owned()))
    }

    /// Whether a call to this webhook is certain to be refused here. It contacts nobody.
    fn forbids_webhook(&self, _url: &str) -> bool {
        false
    }
    /// Posts JSON to a rule's webhook, with an idempotency key, and returns the answer's status.
    ///
    /// # Errors
    /// It wasn't sent, or got no answer.
    async fn post_json(
        &self,
        _url: &str,
        _body: &serde_json::Value,
        _key: &str,
    ) -> Result<u16, networks::webhook::NotSent> {
        Err(networks::webhook::NotSent::NoAnswer)
    }
    /// By how many seconds the clock of an account's server is ahead of that of this system; `None` if it does not tell.
    async fn clock_ahead_s(&self, server: &str) -> Option<i64>;
    /// The server for teams at this address: scheme, host and port, without a slash at the end.
    fn team_server(&self, origin: &str) -> remote::Server;
    /// Takes changed settings; calls under way finish with the old ones.
    ///
    /// # Errors
    /// A sentence naming the setting that is not of its form.
    fn configure(&self, settings: &NetworkSettings) -> Result<(), String>;
}

/// The settings that networks need.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NetworkSettings {
    /// `CIDR:port` entries inside private networks that may be contacted.
    pub private_servers: Vec<String>,
    pub plc_directory: String,
    pub bluesky_server: String,
}

/// A desktop notification. It says what happened, and words of a post only where the person has asked for that.
#[derive(Debug, Clone)]
pub struct Notice {
    pub kind: NoticeKind,
    pub title: String,
    pub body: String,
    /// What a click opens.
    pub opens: Opens,
    /// What can be answered without opening anything, where the system shows a button for it.
    pub offer: Option<Offer>,
}

/// An answer that a notification takes.
#[derive(Debug, Clone)]
pub struct Offer {
    /// What its button says.
    pub title: String,
    /// Takes one message if the person chose it. Dropped with the notification.
    pub taken: mpsc::Sender<()>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoticeKind {
    Inbox,
    Published,
    Unsure,
    Missed,
    /// It is time to post something by hand.
    YourTurn,
    Failed,
    ReconnectNeeded,
    /// A rule's notification, or a post that it made.
    Automation,
    /// Of a team: membership, or a change that was refused.
    Team,
    /// Nothing is published until a person has looked: the clock jumped, the profile was restored, or the vault is locked.
    Paused,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Opens {
    Window,
    /// `seen`: what it said when the person was told ([`Post::seen`](domain::post::Post::seen)).
    Post {
        post: PostId,
        job: Option<JobId>,
        seen: Option<ContentHash>,
    },
    /// Of this organisation, or of the person alone.
    Accounts {
        organisation: Option<OrganisationId>,
    },
    Inbox {
        organisation: Option<OrganisationId>,
    },
    Vault,
}

pub trait Notifier: Send + Sync + fmt::Debug {
    /// Shows it if the system can; a notification that cannot be shown never fails what it tells of.
    fn show(&self, notice: Notice);
}

/// The system's browser.
pub trait Opener: Send + Sync + fmt::Debug {
    /// Opens an address that the engine has checked.
    ///
    /// # Errors
    /// A sentence why not.
    fn open(&self, url: &str) -> Result<(), String>;

    /// Opens a file that Sendoff wrote in the system's program for its type.
    ///
    /// # Errors
    /// No program took it.
    fn open_file(&self, _path: &std::path::Path) -> Result<(), String> {
        Err("Files can't be opened here.".to_owned())
    }

    /// Shows the system's "Save as" dialog with this file name, and blocks until it closes. `None` if the user cancelled.
    ///
    /// # Errors
    /// There is no window.
    fn ask_where_to_save(&self, _name: &str) -> Result<Option<PathBuf>, String> {
        Err("“Save as” needs the desktop app. Copy the file instead.".to_owned())
    }

    /// Shows the system's folder dialog, and blocks until it closes. `None` if the user cancelled.
    ///
    /// # Errors
    /// There is no window.
    fn ask_for_folder(&self) -> Result<Option<PathBuf>, String> {
        Err("The folder dialog needs the desktop app. Enter the path instead.".to_owned())
    }
}

/// Other programs on this computer.
pub trait Programs: Send + Sync + fmt::Debug {
    /// Where a program of this name lies, if it is installed.
    fn find(&self, name: &str) -> Option<PathBuf>;

    /// How another program starts this installation's `sendoff`. `None` if it is missing, or in a place that won't last.
    fn command_line(&self) -> Option<CommandLine> {
        None
    }

    /// The folder of the plug-ins that were installed with Sendoff.
    fn built_in_plugins(&self) -> Option<PathBuf> {
        None
    }

    /// The loopback ports to search for AI models instead of the usual ones. The user's own setting comes first.
    fn model_ports(&self) -> Option<Vec<u16>> {
        None
    }

    /// The servers of a test, in place of ChatGPT and OpenRouter.
    fn writer_ports(&self) -> Option<WriterPorts> {
        None
    }

    /// This computer's memory, if the system tells.
    fn memory_bytes(&self) -> Option<u64> {
        None
    }

    /// The system's power management. `None` if this port never keeps the computer awake.
    fn power(&self) -> Option<&dyn Power> {
        None
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CommandLine {
    /// An absolute path.
    pub program: String,
    pub arguments: Vec<String>,
}

/// Ports on 127.0.0.1.
#[derive(Debug, Clone, Copy)]
pub struct WriterPorts {
    pub chatgpt_login: u16,
    pub chatgpt_api: u16,
    pub openrouter_login: u16,
    pub openrouter_api: u16,
}

/// Keeps the computer awake until it is dropped. Dropping it never blocks.
pub type AwakeHold = Box<dyn Send + Sync>;

#[async_trait]
pub trait Power: Send + Sync + fmt::Debug {
    /// Asks the system not to sleep when it is idle. The screen may still turn off and lock. The system may show `reason` to the
    /// user. This may never finish; a hold that is granted after the future was dropped is released.
    ///
    /// # Errors
    /// The system's reason, for the log.
    async fn stay_awake(&self, reason: &str) -> Result<AwakeHold, String>;
}

/// The ports of one program.
#[derive(Debug, Clone)]
pub struct Ports {
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
    pub keyring: Arc<dyn Keyring>,
    pub networks: Arc<dyn Networks>,
    pub notifier: Arc<dyn Notifier>,
    pub opener: Arc<dyn Opener>,
    pub programs: Arc<dyn Programs>,
}

/// Where the program lives.
#[derive(Debug, Clone)]
pub struct Place {
    /// The folder of the own profile.
    pub profile: PathBuf,
    /// The folder of the sample profile.
    pub sample: PathBuf,
    /// Where exports are written.
    pub documents: PathBuf,
    /// Where backups go until the user chooses a location. Only the default workspace has such a folder.
    pub backups: Option<PathBuf>,
}
