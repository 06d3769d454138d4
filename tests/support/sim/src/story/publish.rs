//! The part of a story in which something goes out. Publishers compete for the server's tickets; between any two steps of one the others
//! move, people write and decide, and it may die. What must hold is counted from the network and the tickets, not from the jobs:
//!
//! - a first ticket is for the text that has its approvals (I13), and goes to whoever claimed last;
//! - no two tickets have one number, and while one may have arrived the next has its key, unless a person looked (I14);
//! - the network has at most one post of a job, whichever button is pressed after it has arrived (I15);
//! - what is said to be published is there, and of what is there nobody reads that it is not (I16).

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::sync::atomic::Ordering;

use anyhow::{Context as _, Result};
use domain::id::JobId;
use domain::job::{Decision, Job, JobState, Lookup, Outcome, Reason};
use domain::mutation::PartKeys;
use domain::post::Post;
use domain::{Key, Mutation, Record};
use uuid::Uuid;
use wire::push::Answer;

use super::{Told, World};
use crate::approvals;
use crate::network::Network;
use crate::office::{ADA, FAY, account, post, words};

/// Whose programs they are: one person has two computers.
const PUBLISHERS: [u128; 3] = [FAY, FAY, ADA];
/// Steps with one job before anything else happens, at most.
const STEPS_MAX: usize = 9;
/// Steps of a publisher after which nothing that was sent may be open any more, once all is well again.
const STEPS_TO_END: usize = 30;

#[derive(Debug)]
pub struct Publishing {
    network: Network,
    /// What each publisher tells the server next about a job.
    next: BTreeMap<(usize, JobId), Mutation>,
    jobs: BTreeMap<JobId, Tickets>,
}

#[derive(Debug, Default)]
struct Tickets {
    claimed_by: usize,
    numbers: BTreeSet<u32>,
    /// The key of a request that may have arrived.
    open: Option<String>,
    /// What told the server that it is there: a computer keeps that, and sends it again to a server that lost it.
    proof: Option<(u128, Uuid, Mutation)>,
}

impl Publishing {
    pub const fn new(network: Network) -> Self {
        Self { network, next: BTreeMap::new(), jobs: BTreeMap::new() }
    }
}

fn key(job: &Job) -> String {
    job.parts.first().map(|part| part.key.clone()).unwrap_or_default()
}

fn request(post: &Post) -> String {
    words(&post.draft).join(" ")
}

impl World {
    /// Some steps with whatever is due.
    pub(super) async fn publishes(&mut self) -> Told {
        let mut all = String::new();
        for number in 0..self.posts {
            let job = JobId::of(post(number), account());
            let mut publisher = self.random.below(PUBLISHERS.len());
            for _ in 0..=self.random.below(STEPS_MAX) {
                match self.random.below(20) {
                    0 => self.publishing.next.retain(|(of, _), _| *of != publisher),
                    1 | 2 => publisher = self.random.below(PUBLISHERS.len()),
                    3 => self.waits(Job::LEASE_S + 1),
                    _ => {}
                }
                let Some(step) = self.next_step(publisher, job).await? else { break };
                let _ = write!(all, "{publisher} {} {number}; ", step.name());
                if let Some(wrong) = self.takes(publisher, job, step).await? {
                    return Ok((all, Some(wrong)));
                }
            }
        }
        Ok((all, None))
    }

    fn waits(&self, seconds: i64) {
        self.office.store.clock.fetch_add(seconds * 1_000_000, Ordering::Relaxed);
    }

    pub(super) fn count(&mut self, what: &'static str) {
        *self.seen.entry(what).or_default() += 1;
    }

    async fn delivery(&self, job: JobId) -> Result<Option<(Job, Post)>> {
        let Some(Record::Job(job)) = self.office.record(Key::Job(job)).await? else { return Ok(None) };
        let Some(Record::Post(post)) = self.office.record(Key::Post(job.post)).await? else { return Ok(None) };
        Ok(Some((job, post)))
    }

    /// What the publisher was about to do, however long ago; or what the job needs now, of it or of a person.
    async fn next_step(&mut self, publisher: usize, id: JobId) -> Result<Option<Mutation>> {
        if let Some(step) = self.publishing.next.remove(&(publisher, id)) {
            return Ok(Some(step));
        }
        let Some((job, post)) = self.delivery(id).await? else { return Ok(None) };
        let (now, network) = (self.office.now()?, &self.publishing.network);
        let found = self.finds_again(&job)?;
        if found.is_some() && job.finished_at.is_some() && self.random.percent(20) {
            return Ok(found);
        }
        Ok(Some(match job.state {
            JobState::Unsure | JobState::Missed | JobState::Refused => {
                // only who is told that it may be there has a look
                let there = job.may_be_there(false, now) && network.of(id).next().is_some();
                let decision = match self.random.below(10) {
                    0 if job.unconfirmed().is_some() => Decision::Skip,
                    // the wrong button: only the publisher's look prevents a second post
                    1..=6 if found.is_some() => Decision::PublishNow,
                    _ if there => Decision::ItIsThere { url: String::new() },
                    _ => Decision::PublishNow,
                };
                let micros = 9_000_000_000 + self.counter.fetch_add(1, Ordering::Relaxed) * 1_000;
                Mutation::Decide { job: id, decision, seen: Some(post.seen()), keys: PartKeys { micros, clock_id: 6 } }
            }
            _ if job.wake_at().is_none_or(|at| at > now) => return Ok(None),
            _ if job.given_up_at().is_some_and(|at| at < now) && self.random.percent(30) => {
                Mutation::Miss { job: id, reason: Reason::NobodyPublishing }
            }
            JobState::Sending => Mutation::LoseAnswer { job: id, reason: Reason::Interrupted },
            JobState::Reconciling => {
                Mutation::LookedUp { job: id, found: network.look_up(&self.random, now, id, &key(&job)) }
            }
            _ => Mutation::Claim { job: id },
        }))
    }

    /// The report of a post that is unconfirmed or only marked as posted, if it has arrived.
    fn finds_again(&self, job: &Job) -> Result<Option<Mutation>> {
        let now = self.office.now()?;
        let part = job.unconfirmed().or_else(|| job.parts.iter().find(|part| part.is_unidentified()));
        Ok(part.and_then(|part| job.found(part, self.publishing.network.arrived(now, job.id, &part.key)?)))
    }

    /// What a publisher does instead of sending again, if anything.
    fn looks_first(&mut self, job: &Job) -> Result<Option<Mutation>> {
        if job.replaced().is_none() {
            return Ok(None);
        }
        if self.random.percent(self.publishing.network.trouble / 2) {
            self.count("not sent again without a clear look-up");
            return Ok(Some(Mutation::Stop {
                job: job.id,
                reason: Reason::NeverSent { detail: "no answer".to_owned() },
            }));
        }
        Ok(self.finds_again(job)?.inspect(|_| self.count("found before it was sent again")))
    }

    /// Asks until there is an answer: the server knows a mutation by its id.
    pub(super) async fn insists(&self, actor: u128, id: Uuid, step: &Mutation) -> Answer {
        loop {
            match self.office.directly(actor, id, step).await {
                Ok(Answer::RetryLater) | Err(wire::Fault::Busy { .. } | wire::Fault::Unavailable { .. }) => {}
                answer => return answer.unwrap_or(Answer::RetryLater),
            }
        }
    }

    async fn takes(&mut self, publisher: usize, id: JobId, step: Mutation) -> Result<Option<String>> {
        let actor = *PUBLISHERS.get(publisher).context("no such publisher")?;
        let mid = Uuid::from_u128(900_000_000_000 + u128::from(self.counter.fetch_add(1, Ordering::Relaxed)));
        let Some((before, _)) = self.delivery(id).await? else { return Ok(None) };
        let answer = self.insists(actor, mid, &step).await;
        let (job, post) = self.delivery(id).await?.context("a job is gone")?;
        let tickets = self.publishing.jobs.entry(id).or_default();
        let next = match step {
            _ if job == before => self.after_refusal(&job, &step, &answer)?,
            Mutation::Claim { .. } => {
                tickets.claimed_by = publisher;
                self.looks_first(&job)?
                    .or_else(|| Some(Mutation::Prepare { job: id, fence: job.fence, request: request(&post) }))
            }
            Mutation::Prepare { fence, .. } => Some(Mutation::BeginSend { job: id, fence }),
            Mutation::BeginSend { .. } => {
                if let Some(wrong) = self.wrong_ticket(publisher, &before, &job, &post).await? {
                    return Ok(Some(wrong));
                }
                // whoever never hears of their ticket asks for one again
                Some(if self.random.percent(10) { step } else { self.sends(&job)? })
            }
            Mutation::Report { outcome: Outcome::Published { .. }, .. }
            | Mutation::LookedUp { found: Lookup::Found { .. }, .. } => {
                tickets.proof = Some((actor, mid, step));
                None
            }
            Mutation::Decide { .. } if before.state == JobState::Unsure => {
                tickets.open = None;
                self.count("a person looked at the network");
                None
            }
            _ => None,
        };
        self.publishing.next.extend(next.map(|next| ((publisher, id), next)));
        Ok(self.untrue(&job))
    }

    fn after_refusal(&mut self, job: &Job, step: &Mutation, answer: &Answer) -> Result<Option<Mutation>> {
        let why = format!("{answer:?}");
        if why.contains("fence_lost") {
            self.count("a publisher was overtaken");
        }
        let Mutation::BeginSend { fence, .. } = *step else { return Ok(None) };
        if why.contains("too_late") && job.has_ticket() {
            return Ok(Some(Mutation::LoseAnswer { job: job.id, reason: Reason::NotFoundAfterwards }));
        }
        if why.contains("not_approved") {
            self.count("not sent without approval");
        }
        let not_before = domain::job::plus(self.office.now()?, domain::job::WAIT_FOR_ACCOUNT_S);
        Ok(Some(Mutation::Release { job: job.id, fence, not_before, reason: Reason::NotApproved }))
    }

    async fn wrong_ticket(&mut self, publisher: usize, before: &Job, job: &Job, post: &Post) -> Result<Option<String>> {
        let tickets = self.publishing.jobs.entry(job.id).or_default();
        let frozen = job.parts.first().and_then(|part| part.request.clone());
        let wrong = match () {
            () if tickets.claimed_by != publisher => "went to a publisher that was overtaken",
            () if !tickets.numbers.insert(job.attempt) => "was given twice",
            () if before.state == JobState::Sending => "was given while another was out",
            () if tickets.open.as_ref().is_some_and(|open| *open != key(job)) => {
                "has a new key, and nobody knows what became of the last"
            }
            // what may be out is brought to its end, whoever takes their word back
            () if before.has_ticket() => {
                self.count("tickets under a key that was used");
                return Ok(None);
            }
            () if frozen != Some(request(post)) => "is for another text than stands there",
            () => return approvals::unapproved(&self.office, &self.log.reviews, post).await,
        };
        Ok(Some(format!("ticket {} of {} {wrong}", job.attempt, post.id)))
    }

    fn sends(&mut self, job: &Job) -> Result<Mutation> {
        let outcome = self.publishing.network.send(&self.random, self.office.now()?, job.id, &key(job));
        if matches!(outcome, Outcome::Published { .. } | Outcome::Ambiguous { .. }) {
            self.publishing.jobs.entry(job.id).or_default().open = Some(key(job));
        }
        self.count(match outcome {
            Outcome::Published { .. } => "sent",
            Outcome::Ambiguous { .. } => "sent without an answer",
            _ => "sent for nothing",
        });
        Ok(Mutation::Report { job: job.id, attempt: job.attempt, outcome })
    }

    fn untrue(&self, job: &Job) -> Option<String> {
        let times = self.publishing.network.of(job.id).count();
        let allowed = match job.state {
            JobState::Published => 1..=1,
            JobState::Unsure => 0..=1,
            state if state.is_open() && job.has_ticket() => 0..=1,
            _ if job.unconfirmed().is_some() => 0..=1,
            _ => 0..=0,
        };
        (!allowed.contains(&times)).then(|| format!("{} is {}, and out {times} times", job.post, job.state.wire()))
    }

    /// Whatever people did meanwhile, every job says what the network has.
    pub(super) async fn jobs_are_true(&self) -> Result<Option<String>> {
        for id in self.publishing.jobs.keys() {
            if let Some(Record::Job(job)) = self.office.record(Key::Job(*id)).await?
                && let Some(wrong) = self.untrue(&job)
            {
                return Ok(Some(wrong));
            }
        }
        Ok(None)
    }

    /// The server came back from a backup, and publishers tell it again what they know to be out. A post of which neither knows, or whose
    /// job is lost too, is beyond any protocol: it is no part of the story from here on.
    pub(super) async fn publishers_tell_again(&mut self) -> Result<()> {
        self.publishing.next.clear();
        for (id, Tickets { proof, .. }) in std::mem::take(&mut self.publishing.jobs) {
            let job = self.delivery(id).await?.map(|(job, _)| job);
            let known = match (&job, &proof) {
                (None, _) => false,
                (Some(job), _) if matches!(job.state, JobState::Published | JobState::Unsure) => true,
                (Some(job), None | Some((_, _, Mutation::LookedUp { .. })))
                    if job.state.is_open() && job.has_ticket() =>
                {
                    self.publishing.network.of(id).all(|post| post.key == key(job))
                }
                (Some(job), _)
                    if let Some(part) = job.replaced().or(job.finished_at.and(job.unconfirmed()))
                        && self.publishing.network.of(id).all(|post| post.key == part.key) =>
                {
                    true
                }
                (Some(_), Some((actor, mid, step))) => {
                    self.insists(*actor, *mid, step).await;
                    self.count("a restored server was told what is out");
                    true
                }
                (Some(_), None) => false,
            };
            self.publishing.network.posts.retain(|post| known || post.job != id);
            self.publishing.jobs.insert(id, Tickets { proof: proof.filter(|_| known), ..Tickets::default() });
        }
        Ok(())
    }

    /// The network is well again, and one publisher is left: what was sent comes to an end or to a person (I18).
    pub(super) async fn deliveries_end(&mut self) -> Result<Option<String>> {
        self.publishing.network.trouble = 0;
        for id in self.publishing.jobs.keys().copied().collect::<Vec<_>>() {
            let mut steps = 0..STEPS_TO_END;
            while let Some((job, _)) = self.delivery(id).await?.filter(|(job, _)| job.state.is_open() && job.begun()) {
                if steps.next().is_none() {
                    return Ok(Some(format!("{} is still {} long after all is well", job.post, job.state.wire())));
                }
                self.waits(Job::LEASE_S);
                if let Some(step) = self.next_step(0, id).await?
                    && let Some(wrong) = self.takes(0, id, step).await?
                {
                    return Ok(Some(wrong));
                }
            }
        }
        Ok(None)
    }
}
