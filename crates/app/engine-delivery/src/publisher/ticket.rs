//! Keeps a request within its ticket's life. After that any computer may look the post up and repeat it (ADR 14).

use std::time::Duration;

use contract::teams::Sync;
use domain::account::Account;
use domain::job::{Job, Outcome};
use domain::network::descriptor::MediaTransport;
use engine_core::engine::Engine;
use engine_core::unsent::Unsent;
use networks::ImageFile;

pub(super) const LIFE: Duration = Duration::from_secs(Job::TICKET_S.unsigned_abs());
/// A request that starts this soon ends in time by its own timeout.
const START_WITHIN: Duration = Duration::from_secs(5);
/// A team server may use up this much of the ticket. The request gets the rest, and is then cut off.
const GRANT_WITHIN: Duration = Duration::from_secs(15);

/// Times a ticket by the uptime, which nobody can set. It starts before the ticket is asked for, so it runs out first.
#[derive(Debug)]
pub(super) struct Timer {
    asked: Duration,
    at_server: Duration,
}

impl Timer {
    pub(super) fn start(engine: &Engine) -> Self {
        Self { asked: engine.ports.clock.uptime(), at_server: Duration::ZERO }
    }

    fn age(&self, engine: &Engine) -> Duration {
        engine.ports.clock.uptime().saturating_sub(self.asked)
    }

    /// [`Engine::is_granted`], timed.
    pub(super) async fn is_granted(&mut self, engine: &Engine, mid: Option<uuid::Uuid>) -> bool {
        let before = self.age(engine);
        let mut is_granted = engine.is_granted(mid).await;
        if let Some(team) = &engine.team {
            // the server may close an idle connection while a slow request is on its way
            if !is_granted && matches!(team.sync(), Sync::Offline { .. }) && self.age(engine) <= START_WITHIN {
                is_granted = engine.is_granted(mid).await;
            }
            self.at_server = self.age(engine).saturating_sub(before);
        }
        is_granted
    }

    pub(super) fn server_was_slow(&self) -> bool {
        self.at_server > GRANT_WITHIN
    }

    /// Why the ticket must be returned unused, if it must.
    pub(super) fn too_late(&self, engine: &Engine) -> Option<Unsent> {
        let age = self.age(engine);
        #[cfg(feature = "planted")]
        if domain::planted::is(domain::planted::Planted::SlowServerNeverSends) && age > START_WITHIN {
            return Some(Unsent::Asleep);
        }
        if age.saturating_sub(self.at_server) > START_WITHIN {
            return Some(Unsent::Asleep);
        }
        (age > GRANT_WITHIN).then_some(Unsent::TeamServerSlow)
    }

    /// Runs `request`. The error is the outcome of one that was too late to start, or was cut off.
    pub(super) async fn run<T>(
        &self,
        engine: &Engine,
        (account, files): (&Account, &[ImageFile]),
        request: impl Future<Output = T>,
    ) -> Result<T, Outcome> {
        if let Some(why) = self.too_late(engine) {
            return Err(Outcome::NeverSent { detail: why.to_detail(engine.texts()) });
        }
        // an upload may outlast any ticket where nothing repeats it automatically (ADR 105)
        let uploads = !files.is_empty() && account.media_transport() == MediaTransport::InRequest;
        let age = self.age(engine);
        if age <= START_WITHIN || (uploads && !account.honours_keys()) {
            return Ok(request.await);
        }
        tokio::select! {
            biased;
            () = engine.ports.clock.sleep(LIFE.saturating_sub(age)) => {
                Err(Outcome::Ambiguous { detail: engine.texts().publisher.timed_out().to_owned() })
            }
            answer = request => Ok(answer),
        }
    }
}
