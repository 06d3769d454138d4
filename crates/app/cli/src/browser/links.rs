//! A link that a command opens goes back with its reply, so that it opens in the caller's browser, also behind a tunnel.

use std::cell::Cell;
use std::sync::Arc;

use adapters::SystemOpener;
use engine::ports::Opener;
use url::Url;

tokio::task_local! {
    static LINK: Cell<Option<Url>>;
}

/// Runs a command, and returns the link that it opened too.
pub async fn opened_by<T>(command: impl Future<Output = T>) -> (T, Option<Url>) {
    LINK.scope(Cell::new(None), async { (command.await, LINK.with(Cell::take)) }).await
}

/// Opens no file and no dialog: they would appear on the server's screen.
#[derive(Debug)]
pub struct InPage {
    named: Option<Arc<dyn Opener>>,
}

impl InPage {
    /// `SENDOFF_BROWSER` keeps its meaning.
    pub fn unless_program_is_named(system: Arc<dyn Opener>) -> Self {
        let is_named = std::env::var_os(SystemOpener::VARIABLE).is_some_and(|name| !name.is_empty());
        Self { named: is_named.then_some(system) }
    }
}

impl Opener for InPage {
    fn open(&self, url: &str) -> Result<(), String> {
        if let Some(named) = &self.named {
            return named.open(url);
        }
        // a team server chooses some links, and a `javascript:` one would run in the page
        let url = Url::parse(url).ok().filter(|url| ["https", "http"].contains(&url.scheme()));
        let url = url.ok_or("Only web links can be opened in the browser.")?;
        LINK.try_with(|link| link.set(Some(url))).map_err(|_| "No page asked for this link.".to_owned())
    }
}
