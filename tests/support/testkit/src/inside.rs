//! The program inside the test: its engine with the real networks, and a clock, a keyring and a desktop made of paper.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use adapters::{SystemEntropy, SystemNetworks, SystemPrograms};
use contract::Event;
use engine::ports::{Keyring, KeyringError, Notice, Notifier, Opener, Place, Ports, Power, Programs, WriterPorts};
use engine::{Host, Options};
use serde_json::Value;
use zeroize::Zeroizing;

use crate::block_on;
use crate::clock::HandClock;
use crate::device::Failure;

/// A keyring that is what the test says.
#[derive(Debug, Default)]
pub struct PaperKeyring {
    entries: Mutex<HashMap<String, Vec<u8>>>,
    broken: Mutex<Option<KeyringError>>,
}

impl PaperKeyring {
    /// From now on it answers like this; `None` mends it.
    ///
    /// # Panics
    /// Another thread of the test failed.
    pub fn be(&self, broken: Option<KeyringError>) {
        *self.broken.lock().unwrap() = broken;
    }

    /// Loses everything it holds.
    ///
    /// # Panics
    /// Another thread of the test failed.
    pub fn forget(&self) {
        self.entries.lock().unwrap().clear();
    }

    fn works(&self) -> Result<(), KeyringError> {
        self.broken.lock().unwrap().clone().map_or(Ok(()), Err)
    }
}

impl Keyring for PaperKeyring {
    fn get(&self, entry: &str) -> Result<Option<Zeroizing<Vec<u8>>>, KeyringError> {
        self.works()?;
        Ok(self.entries.lock().unwrap().get(entry).cloned().map(Zeroizing::new))
    }

    fn set(&self, entry: &str, key: &[u8]) -> Result<(), KeyringError> {
        self.works()?;
        self.entries.lock().unwrap().insert(entry.to_owned(), key.to_vec());
        Ok(())
    }

    fn delete(&self, entry: &str) -> Result<(), KeyringError> {
        self.works()?;
        self.entries.lock().unwrap().remove(entry);
        Ok(())
    }
}

/// The notices that a desktop would have shown.
#[derive(Debug, Default)]
pub struct Desktop(Mutex<Vec<Notice>>);

impl Desktop {
    /// All titles, once this one is among them: a notice comes a moment after what it tells of.
    ///
    /// # Panics
    /// It does not come.
    pub fn titles_with(&self, title: &str) -> Vec<String> {
        self.notice(title);
        self.titles()
    }

    /// All titles so far.
    ///
    /// # Panics
    /// Another thread of the test failed.
    pub fn titles(&self) -> Vec<String> {
        self.0.lock().unwrap().iter().map(|notice| notice.title.clone()).collect()
    }

    /// The last notice of this title, once there is one: to press its button, or to click it.
    ///
    /// # Panics
    /// It does not come.
    pub fn notice(&self, title: &str) -> Notice {
        let told = || self.0.lock().unwrap().iter().rfind(|notice| notice.title == title).cloned();
        crate::until(&format!("the desktop says: {title}"), std::time::Duration::from_secs(30), told)
    }

    /// The texts below the titles.
    ///
    /// # Panics
    /// Another thread of the test failed.
    pub fn bodies(&self) -> Vec<String> {
        self.0.lock().unwrap().iter().map(|notice| notice.body.clone()).collect()
    }
}

impl Notifier for Desktop {
    fn show(&self, notice: Notice) {
        self.0.lock().unwrap().push(notice);
    }
}

/// Nobody sits in front of this machine.
#[derive(Debug)]
struct NoBrowser;

impl Opener for NoBrowser {
    fn open(&self, _url: &str) -> Result<(), String> {
        Err("There is no browser.".to_owned())
    }
}

/// The programs of this machine, unless the test says that there are none.
#[derive(Debug, Default)]
pub struct PaperPrograms {
    pub none: std::sync::atomic::AtomicBool,
    /// The memory in bytes; 0 for this machine's.
    pub memory: std::sync::atomic::AtomicU64,
    /// Set it before the program starts. Without it, nothing asks to stay awake.
    pub power: std::sync::OnceLock<Arc<dyn Power>>,
    /// Without them, a writer's sign-in can begin but not end, because there is no browser.
    pub writers: std::sync::OnceLock<WriterPorts>,
}

impl Programs for PaperPrograms {
    fn find(&self, name: &str) -> Option<PathBuf> {
        let there = !self.none.load(std::sync::atomic::Ordering::Relaxed);
        there.then(|| SystemPrograms::from_environment().find(name)).flatten()
    }

    fn command_line(&self) -> Option<engine::ports::CommandLine> {
        let program = crate::programs::sendoff().to_str()?.to_owned();
        Some(engine::ports::CommandLine { program, arguments: Vec::new() })
    }

    fn built_in_plugins(&self) -> Option<PathBuf> {
        SystemPrograms::from_environment().built_in_plugins()
    }

    /// A test searches only the ports that it names, never those of a developer's own servers.
    fn model_ports(&self) -> Option<Vec<u16>> {
        Some(Vec::new())
    }

    fn writer_ports(&self) -> Option<WriterPorts> {
        self.writers.get().copied()
    }

    fn memory_bytes(&self) -> Option<u64> {
        let told = self.memory.load(std::sync::atomic::Ordering::Relaxed);
        if told == 0 { SystemPrograms::from_environment().memory_bytes() } else { Some(told) }
    }

    fn power(&self) -> Option<&dyn Power> {
        self.power.get().map(|power| &**power)
    }
}

/// Knows `localhost` and no other name, and asks no name server.
#[derive(Debug)]
struct LocalNames;

#[async_trait::async_trait]
impl egress::Resolver for LocalNames {
    async fn lookup(&self, host: &str) -> std::io::Result<Vec<std::net::IpAddr>> {
        Ok(if host == "localhost" { vec![std::net::Ipv4Addr::LOCALHOST.into()] } else { Vec::new() })
    }
}

/// The real adapters, for which no host name leads off this machine.
///
/// # Panics
/// TLS cannot be set up.
pub fn local_networks() -> SystemNetworks {
    let egress = egress::Egress::with_resolver(egress::Policy::default(), Arc::new(LocalNames));
    SystemNetworks::through(egress.expect("TLS"))
}

/// What the program stands on, kept over its restarts.
#[derive(Debug, Default)]
pub struct Ground {
    pub programs: Arc<PaperPrograms>,
    pub keyring: Arc<PaperKeyring>,
    pub desktop: Arc<Desktop>,
    /// In place of the real ones.
    pub networks: Option<Arc<dyn engine::ports::Networks>>,
    /// With it, the workspace is a default one, and backs itself up there.
    pub default_backups: Option<PathBuf>,
}

/// A running program.
#[derive(Debug)]
pub struct Inside {
    host: Host,
    ended: bool,
}

impl Inside {
    /// Opens the profile in `folder` and publishes.
    ///
    /// # Errors
    /// What a person would be told.
    ///
    /// # Panics
    /// TLS cannot be set up.
    pub fn start(folder: &Path, ground: &Ground, clock: &Arc<HandClock>) -> Result<Self, Failure> {
        let ports = Ports {
            clock: Arc::clone(clock) as _,
            entropy: Arc::new(SystemEntropy),
            keyring: Arc::clone(&ground.keyring) as _,
            networks: ground.networks.clone().unwrap_or_else(|| Arc::new(local_networks())),
            notifier: Arc::clone(&ground.desktop) as _,
            opener: Arc::new(NoBrowser),
            programs: Arc::clone(&ground.programs) as _,
        };
        let place = Place {
            profile: folder.join("profile"),
            sample: folder.join("sample"),
            documents: folder.join("documents"),
            backups: ground.default_backups.clone(),
        };
        let options = Options { place, publish: true, version: "test", computer: "Laptop".to_owned() };
        let host = block_on(Host::start(options, ports));
        host.map(|host| Self { host, ended: false }).map_err(|error| Failure::of(&error))
    }

    /// Runs one command.
    ///
    /// # Errors
    /// What it answers.
    pub fn call(&self, command: &str, body: Value) -> Result<Value, Failure> {
        let answer = block_on(self.host.call(command, body, 0)).map_err(|error| Failure::of(&error))?;
        Ok(serde_json::from_str(&answer).expect("an answer is JSON"))
    }

    /// Waits until the publisher has looked at everything as it is now, and has finished what it started. Call it before asserting
    /// that nothing was sent. A prepared post that waits for its time counts as unfinished.
    ///
    /// # Panics
    /// That takes more than a minute.
    pub fn wait_for_publisher(&self) {
        let limit = std::time::Duration::from_secs(60);
        let round = block_on(async { tokio::time::timeout(limit, self.host.publisher_round()).await });
        round.expect("the publisher finishes a round");
    }

    /// What the shell around it speaks to, such as the icon beside the clock.
    pub fn host(&self) -> &Host {
        &self.host
    }

    /// What the system does with a link of the program's own scheme.
    pub fn link(&self, link: &str) {
        block_on(self.host.deep_link(link));
    }

    /// A notice is clicked; answers what the window is told.
    ///
    /// # Panics
    /// The window is told nothing.
    pub fn clicks(&self, notice: &Notice) -> Event {
        let mut events = self.host.events();
        block_on(self.host.lead_to(notice.opens.clone()));
        let mut told = std::iter::from_fn(|| events.try_recv().ok());
        told.find(|event| !matches!(event, Event::Changed(_))).expect("a click leads somewhere")
    }

    /// Ends it in order.
    pub fn end(mut self) {
        block_on(self.host.shutdown());
        self.ended = true;
    }
}

/// All tests share one runtime, where a program that is left running would keep polling and slow down every later test.
impl Drop for Inside {
    fn drop(&mut self) {
        if !self.ended {
            // on its own thread: a shutdown waits for deliveries, which the test may have left hanging
            let host = self.host.clone();
            std::thread::spawn(move || block_on(host.shutdown()));
        }
    }
}
