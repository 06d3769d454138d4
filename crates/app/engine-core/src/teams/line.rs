use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::time::Duration;

use domain::id::OrganisationId;
use remote::Failure;
use wire::Fault;
use wire::newest::Newest;
use wire::pull::{Pull, PullReply};
use wire::push::{BODIES_MAX, Push, PushReply};
use wire::quarantine::Quarantine;

use super::exchange::{Remote, Trouble};
use super::link::{Link, NoAccess, signed};

/// The server of an organisation, over HTTP.
#[derive(Debug, Clone)]
pub(super) struct Line {
    pub organisation: OrganisationId,
    pub link: Arc<Link>,
}

impl From<NoAccess> for Trouble {
    fn from(none: NoAccess) -> Self {
        match none {
            NoAccess::SignedOut => Self::Refused(Fault::Unauthenticated),
            NoAccess::Later(error) => {
                tracing::debug!(code = ?error.code, "no access to the server of a team");
                Self::Unreachable
            }
        }
    }
}

impl From<Failure> for Trouble {
    fn from(failure: Failure) -> Self {
        match failure {
            Failure::Fault(fault) => Self::Refused(fault),
            Failure::SignedOut => Self::Refused(Fault::Unauthenticated),
            Failure::Refused { code, .. } if code == "sso_required" => Self::SsoRequired,
            Failure::Refused { code, .. } if code == "factor_required" => Self::FactorRequired,
            Failure::Refused { code, .. } if code == "session_too_old" => Self::SessionTooOld,
            Failure::Busy { retry_after_s } => {
                Self::Refused(Fault::Busy { retry_after_s: retry_after_s.unwrap_or(RETRY_AFTER_S) })
            }
            other => {
                tracing::info!(%other, "no answer of the server of a team");
                Self::Unreachable
            }
        }
    }
}

/// When a server that is busy does not say for how long.
const RETRY_AFTER_S: u32 = 5;

/// How much one request carries: half as much after each that the line did not bring to its end, twice as much after a quick one.
#[derive(Debug, Default)]
pub(super) struct Width {
    halved: AtomicU32,
    timed_out: AtomicBool,
}

impl Width {
    /// So often it is halved: to 30 kB of a push and 60 records of a pull.
    const HALVED_MAX: u32 = 5;
    const QUICK: Duration = Duration::from_secs(5);
    /// Longer than connecting may take, and shorter than the server waits for a request.
    const SLOW: Duration = Duration::from_secs(8);

    pub(super) fn timed_out(&self) -> bool {
        self.timed_out.load(Ordering::Relaxed)
    }

    pub(super) fn of(&self, most: usize) -> usize {
        most >> self.halved.load(Ordering::Relaxed)
    }

    pub(super) fn learn<T>(&self, answer: &Result<T, Failure>, took: Duration) {
        self.timed_out.store(answer.is_err() && took > Self::SLOW, Ordering::Relaxed);
        let halved = self.halved.load(Ordering::Relaxed);
        let halved = match answer {
            Ok(_) if took < Self::QUICK => halved.saturating_sub(1),
            // the server gives up on what is too slow, and says that it is busy
            Err(Failure::Unreachable { .. } | Failure::Busy { .. }) => Self::HALVED_MAX.min(halved + 1),
            _ => return,
        };
        // of two requests at once either may count
        self.halved.store(halved, Ordering::Relaxed);
    }
}

#[boxed::async_impl]
impl Remote for Line {
    fn room(&self) -> usize {
        self.link.width.of(BODIES_MAX)
    }

    async fn push(&self, push: &Push) -> Result<PushReply, Trouble> {
        let began = self.link.uptime();
        let answer = signed!(self.link, |access| self.link.server.push(access, self.organisation, push));
        self.link.width.learn(&answer, self.link.uptime().saturating_sub(began));
        Ok(answer?)
    }

    async fn pull(&self, pull: &Pull) -> Result<PullReply, Trouble> {
        let limit = self.link.width.of(pull.limit);
        let pull = Pull { client: pull.client, cursor: pull.cursor.clone(), seen_n: pull.seen_n, limit };
        let began = self.link.uptime();
        let answer = signed!(self.link, |access| self.link.server.pull(access, self.organisation, &pull));
        self.link.width.learn(&answer, self.link.uptime().saturating_sub(began));
        Ok(answer?)
    }

    async fn newest(&self) -> Result<Newest, Trouble> {
        Ok(signed!(self.link, |access| self.link.server.newest(access, self.organisation))?)
    }

    async fn quarantine(&self, upload: &Quarantine) -> Result<(), Trouble> {
        Ok(signed!(self.link, |access| self.link.server.quarantine(access, self.organisation, upload))?)
    }
}
