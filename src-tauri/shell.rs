use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use bridge::{Happened, Program};
use contract::program::Language;
use engine::ports::Clock;
use tokio::sync::Notify;

use crate::large_calls::LargeCalls;
use crate::notifications::WindowNotifier;
use crate::tray::Tray;
use crate::unload::Unloading;

/// The last language, for the tray and notifications while the settings are locked.
const LANGUAGE: &str = "language";

/// What the parts of the shell share.
pub struct Shell {
    pub program: Arc<Program>,
    pub happened: Happened,
    pub notifier: WindowNotifier,
    pub clock: Arc<dyn Clock>,
    /// Where the window keeps what it remembers: size and place, the web view's own files, and that it said it keeps running.
    pub folder: PathBuf,
    /// Absent on a desktop without one.
    pub tray: OnceLock<Tray>,
    /// The page has something to store before the program ends.
    pub stays: Notify,
    /// The window has a page, in which a script can be run.
    pub page_begun: Notify,
    /// A workspace that didn't open at the start is open now.
    pub opened: Notify,
    pub unloading: Unloading,
    pub large_calls: Arc<LargeCalls>,
    language: Mutex<Language>,
    stopped: AtomicBool,
}

impl Shell {
    pub fn new(program: Arc<Program>, notifier: WindowNotifier, clock: Arc<dyn Clock>, folder: PathBuf) -> Self {
        let language = std::fs::read_to_string(folder.join(LANGUAGE)).ok().and_then(|tag| Language::from_tag(&tag));
        Self {
            program,
            happened: Happened::default(),
            notifier,
            clock,
            folder,
            tray: OnceLock::new(),
            stays: Notify::new(),
            page_begun: Notify::new(),
            opened: Notify::new(),
            unloading: Unloading::default(),
            large_calls: Arc::default(),
            language: Mutex::new(language.unwrap_or_default()),
            stopped: AtomicBool::new(false),
        }
    }

    pub fn language(&self) -> Language {
        *self.language.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn texts(&self) -> &'static crate::texts::Texts {
        crate::texts::texts(self.language())
    }

    pub fn speak(&self, language: Language) {
        let mut current = self.language.lock().unwrap_or_else(PoisonError::into_inner);
        if std::mem::replace(&mut *current, language) != language {
            let _ = std::fs::write(self.folder.join(LANGUAGE), language.code());
        }
    }

    pub fn is_stopped(&self) -> bool {
        self.stopped.load(Ordering::Acquire)
    }

    /// Whether this is the first call that stops the program.
    pub fn stop(&self) -> bool {
        !self.stopped.swap(true, Ordering::AcqRel)
    }
}
