//! Chooses a delivery's cause. What is in its way now counts before the result of its last attempt.

use std::collections::{BTreeMap, BTreeSet};

use contract::ApiError;
use contract::overdue::Cause;
use domain::account::{Account, Health};
use domain::clearance::Obstacle;
use domain::id::{AccountId, PostId};
use domain::job::{Job, JobState, Reason};
use domain::post::Post;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_core::lines::Accounts;
use engine_core::teams::assigned;
use engine_core::unsent::Unsent;

use super::{Delivery, pauses, stopped};
use crate::clearance::{Verdict, Verdicts};
use crate::publisher::repost;

/// What holds for all of a workspace's deliveries at one moment.
#[derive(Debug)]
pub struct Situation {
    pub accounts: Accounts,
    /// This computer has a share in the workspace's publishing.
    pub(super) publishes: bool,
    /// The servers' own words about the accounts that they refuse.
    refusals: BTreeMap<AccountId, String>,
    /// `None`: all accounts.
    here: Option<BTreeSet<AccountId>>,
    program: Option<Cause>,
    team_server: Option<Cause>,
    /// For its pauses.
    organisation: Option<domain::team::Organisation>,
}

impl Situation {
    #[boxed::boxed]
    pub async fn read(engine: &Engine) -> Result<Self, ApiError> {
        let (accounts, here) = (engine.accounts().await?, assigned::accounts(engine).await);
        let mut refusals = BTreeMap::new();
        if accounts.values().any(|account| account.health != Health::Healthy) {
            let known = engine.refusals().await?;
            refusals.extend(accounts.values().filter_map(|account| Some((account.id, known.of(account)?))));
        }
        let publishes = here.as_ref().is_none_or(|here| !here.is_empty()) || engine.publisher().await.is_some();
        let (program, team_server) = (stopped::by_program(engine).await?, stopped::by_team_server(engine).await);
        let organisation = engine.organisation().await;
        Ok(Self { accounts, publishes, refusals, here, program, team_server, organisation })
    }

    pub fn stopped(&self) -> Option<Cause> {
        self.program.or(self.team_server)
    }

    pub fn is_here(&self, account: AccountId) -> bool {
        self.here.as_ref().is_none_or(|here| here.contains(&account))
    }

    /// What keeps back all of the account's deliveries. `is_here`: this computer makes them.
    pub async fn obstacle(&self, engine: &Engine, account: &Account, is_here: bool) -> Option<Cause> {
        if account.removed || matches!(account.health, Health::ReconnectNeeded { .. }) {
            Some(self.of_login(account))
        } else if self.organisation.as_ref().is_some_and(|organisation| organisation.is_paused()) {
            Some(Cause::Paused)
        } else if !is_here {
            None
        } else if account.is_by_hand() {
            self.program.filter(|cause| *cause != Cause::VaultLocked)
        } else if engine.plugin_problem(account).await.is_some() {
            Some(Cause::Plugin)
        } else {
            self.stopped()
        }
    }

    pub async fn explain(&self, engine: &Engine, jobs: Vec<Job>) -> Result<Vec<Delivery>, ApiError> {
        let ids: Vec<PostId> = jobs.iter().map(|job| job.post).collect();
        let posts = engine.store.posts(&ids).await.map_err(storage)?;
        let verdicts = Verdicts::load(engine, &Vec::from_iter(posts.values()), &jobs).await?;
        let any_missed = jobs.iter().any(|job| job.state == JobState::Missed);
        let paused = if any_missed { pauses::missed(engine).await? } else { BTreeMap::new() };
        let mut deliveries = Vec::new();
        for job in jobs {
            let Some((post, account)) = posts.get(&job.post).zip(self.accounts.get(&job.account)) else { continue };
            let Verdict { obstacle, of_client: by_client, .. } = verdicts.of(&job);
            let is_outside_days = matches!(obstacle, Some(Obstacle::OutsideDays(_)));
            let cause = match job.state {
                JobState::Published | JobState::Cancelled | JobState::Skipped => continue,
                JobState::Held => Cause::Held,
                JobState::Handed | JobState::Missed if by_client.is_some() => Cause::AwaitingApproval,
                JobState::Handed if is_outside_days => Cause::OutsideDays,
                JobState::Handed => Cause::Manual,
                JobState::Unsure => Cause::Unconfirmed,
                JobState::Refused => self.of_reason(&job, account).unwrap_or(Cause::Rejected),
                JobState::Missed => {
                    let pause = paused.get(&job.latest_start().as_second()).filter(|_| self.is_here(account.id));
                    let was_paused = self.organisation.as_ref().is_some_and(|one| one.is_paused_at(job.latest_start()));
                    let pause = pause.copied().or(was_paused.then_some(Cause::Paused));
                    self.of_reason(&job, account).or(pause).unwrap_or(Cause::NotRunning)
                }
                _ if job.remote_copy.is_some() => Cause::AtScheduler,
                _ if !job.has_ticket() && obstacle.is_some_and(Obstacle::needs_sign_off) => Cause::Edited,
                _ if !job.begun() && obstacle.is_some_and(Obstacle::needs_approval) => Cause::AwaitingApproval,
                _ if !job.begun() && is_outside_days => Cause::OutsideDays,
                _ => self.of_waiting(engine, &job, post, account).await,
            };
            deliveries.push(Delivery { job, post: post.clone(), cause, by_client });
        }
        Ok(deliveries)
    }

    /// For a delivery that is signed off and approved.
    async fn of_waiting(&self, engine: &Engine, job: &Job, post: &Post, account: &Account) -> Cause {
        let scheduled_it = post.sign_off.as_ref().is_some_and(|sign_off| sign_off.by == engine.person);
        let is_here = self.is_here(account.id) || (account.is_by_hand() && scheduled_it);
        if !account.is_by_hand() && !account.removed && post.is_manual_for(account) {
            // a reminder needs no login
            return self
                .stopped()
                .filter(|cause| (is_here || scheduled_it) && *cause != Cause::VaultLocked)
                .unwrap_or(Cause::Manual);
        }
        // these would show in the present state if they still applied
        let is_past = |cause: &Cause| {
            use Cause::{AwaitingApproval, Edited, Held, NotRunning, OutsideDays, Plugin, VaultLocked};
            matches!(cause, Edited | AwaitingApproval | Held | NotRunning | OutsideDays)
                || (is_here && matches!(cause, Plugin | VaultLocked))
                || job.reason == Some(Reason::AccountUnavailable)
        };
        let last = self.of_reason(job, account).filter(|cause| !is_past(cause));
        match self.obstacle(engine, account, is_here).await {
            // one failed sync says less than the last attempt
            Some(Cause::TeamServerAbsent) if last == Some(Cause::TeamServerSlow) => return Cause::TeamServerSlow,
            // only the computer that was refused keeps the refusal
            Some(Cause::AccountDisconnected) if last == Some(Cause::AccountRefused) => return Cause::AccountRefused,
            Some(cause) => return cause,
            None => {}
        }
        let is_early = Box::pin(repost::is_early(engine, job)).await;
        match (job.state, last) {
            _ if account.is_by_hand() => Cause::Manual,
            _ if is_early => Cause::OriginalNotOut,
            (JobState::Reconciling, _) => Cause::Unconfirmed,
            (_, Some(cause)) => cause,
            _ if is_here
                && !job.begun()
                && let Some(cause) = pauses::at_deadline(engine, job) =>
            {
                cause
            }
            _ if !is_here => Cause::OtherComputer,
            (JobState::Scheduled, None) => Cause::Queued,
            _ => Cause::Sending,
        }
    }

    fn of_reason(&self, job: &Job, account: &Account) -> Option<Cause> {
        Some(match job.reason.as_ref()? {
            Reason::NeverSent { detail } => {
                Unsent::from_detail(detail).map_or(Cause::Offline, |(unsent, _)| unsent.cause())
            }
            Reason::ReconnectNeeded | Reason::AccountUnavailable => self.of_login(account),
            Reason::RefusedByNetwork { status: 401 | 403, .. } if self.refusals.contains_key(&account.id) => {
                Cause::AccountRefused
            }
            Reason::BreaksRules { .. } if job.state == JobState::Missed && job.post.is_repost() => {
                Cause::OriginalNotOut
            }
            Reason::RefusedByNetwork { .. } | Reason::BreaksRules { .. } => Cause::Rejected,
            Reason::AnswerLost { .. } | Reason::NotFoundAfterwards => Cause::Unconfirmed,
            Reason::RateLimited { .. } => Cause::RateLimited,
            Reason::ChangedAfterSignOff => Cause::Edited,
            Reason::NotApproved => Cause::AwaitingApproval,
            Reason::Plugin { .. } => Cause::Plugin,
            Reason::MediaMissing => Cause::MediaMissing,
            Reason::OnHold => Cause::Held,
            Reason::OutsideDays => Cause::OutsideDays,
            Reason::NobodyPublishing | Reason::Interrupted | Reason::ByPerson => return None,
        })
    }

    fn of_login(&self, account: &Account) -> Cause {
        let is_refused = !account.removed && self.refusals.contains_key(&account.id);
        if is_refused { Cause::AccountRefused } else { Cause::AccountDisconnected }
    }

    /// The server's reason for refusing the account, as a sentence.
    pub fn refusal(&self, engine: &Engine, account: AccountId) -> Option<String> {
        self.refusals.get(&account).map(|words| engine.texts().overdue.refused_with(words))
    }

    /// The cause with its details, which may quote the network.
    pub fn sentence(&self, engine: &Engine, one: &Delivery, account: &Account) -> String {
        let (t, job) = (engine.texts(), &one.job);
        // the usual advice is to publish or post it now
        match one.by_client.filter(|_| matches!(job.state, JobState::Missed | JobState::Handed)) {
            Some(Obstacle::ClientRejected { .. }) => return t.client_review.stopped_rejected(account.network.name()),
            Some(_) => return t.client_review.stopped_awaited(account.network.name()),
            None => {}
        }
        let sentence = match (one.cause, &job.reason, self.refusal(engine, account.id)) {
            (Cause::OutsideDays, ..) if job.state == JobState::Handed => {
                let is_over = one.post.is_expired_at(engine.now());
                if is_over { t.publisher.days_over() } else { t.publisher.reason_outside_days() }.to_owned()
            }
            (Cause::AccountRefused, _, Some(refusal)) if !job.begun() => refusal,
            (Cause::Paused | Cause::Clock, ..) if job.state == JobState::Missed => t
                .publisher
                .trouble(job, account)
                .replace(t.publisher.reason_not_running(), t.overdue.cause_of_miss(one.cause)),
            _ if !job.state.is_open() && job.state != JobState::Held => t.publisher.trouble(job, account),
            (Cause::Offline | Cause::AccountRefused, Some(reason), _)
            | (Cause::Plugin, Some(reason @ Reason::Plugin { .. }), _) => t.publisher.why(reason),
            (cause, ..) => t.overdue.cause(cause).to_owned(),
        };
        without_error_number(&sentence).unwrap_or(sentence)
    }
}

/// The system's number for an error stays in the delivery's log.
fn without_error_number(sentence: &str) -> Option<String> {
    let (before, rest) = sentence.split_once(" (os error ")?;
    Some(format!("{before}{}", rest.split_once(')')?.1))
}
