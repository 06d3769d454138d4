//! Remote scheduling in a team: two computers hand a post over, take it back and send it, while people edit, hold, move and
//! un-approve it. Requests are lost or late, replies are lost, and processes are killed between any two steps.

use std::collections::BTreeMap;

use domain::account::Account;
use domain::approval::{Quorum, Verdict};
use domain::id::JobId;
use domain::job::{Job, JobState, Outcome, Reason, Remote, RemoteChange, RemoteCopy, RemoteNote, RemoteStep, plus};
use domain::mutation::{PostsChange, When};
use domain::{Key, Mutation, Record, Reject};
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::random::Random;
use crate::office::{self, ACCOUNT, ADA, BEN, DAN, KEYS, Office, POST, account_id};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Fault {
    None,
    TicketNotStored,
    ApprovalNotChecked,
    LostReplyIsNotSent,
    NotFoundIsCancelled,
    AbsenceTrustedAtOnce,
    IntentNotStored,
    MoveDropsCopy,
    WithdrawnApprovalIgnored,
    StepIgnoresKey,
}

/// A post at the scheduler, or on its way there.
struct Entry {
    key: String,
    text: String,
    arrives_at: Timestamp,
    due_at: Timestamp,
}

/// What a computer does next. A kill forgets it.
enum Task {
    Ticket(String, RemoteStep),
    Send(RemoteCopy),
    Cancel(RemoteCopy),
    Check(RemoteCopy),
    Record(String, RemoteStep),
}

/// What the people have decided, kept apart from the records under test.
struct Wish {
    text: String,
    /// The text and time that were signed off.
    signed: Option<(String, Timestamp)>,
    approved: Vec<String>,
    held: bool,
}

struct Scenario {
    office: Office,
    random: Random,
    fault: Fault,
    /// Percentage of calls that go wrong.
    trouble: u64,
    wish: Wish,
    tasks: [Option<Task>; 2],
    scheduled: Vec<Entry>,
    published: Vec<String>,
    failed: Vec<String>,
    log: Vec<String>,
}

type Checked = Result<(), &'static str>;

fn job_id() -> JobId {
    JobId::of(POST, account_id(ACCOUNT))
}

fn step_of(key: &str, step: RemoteStep) -> Mutation {
    Mutation::RemoteScheduling(RemoteChange::Step { job: job_id(), key: key.to_owned(), step })
}

fn enable(enabled: bool) -> Mutation {
    Mutation::RemoteScheduling(RemoteChange::Set { account: account_id(ACCOUNT), enabled })
}

fn accepted(copy: &RemoteCopy) -> RemoteStep {
    RemoteStep::Accepted { copy: Box::new(RemoteCopy { id: Some(copy.key.clone()), ..copy.clone() }) }
}

fn remote(id: &str) -> Remote {
    Remote { id: id.to_owned(), url: format!("https://net.example/{id}"), cid: String::new() }
}

impl Scenario {
    fn new(seed: u64, fault: Fault) -> Self {
        let mut office = Office::with(office::chain(vec![office::step(1, &[BEN], Quorum::Any)]));
        office.approve(BEN);
        office.done(ADA, &enable(true));
        let (text, due_at) = ("Rye is back.".to_owned(), office.job(job_id()).due_at);
        office.now = plus(due_at, -1_800);
        Self {
            office,
            random: Random::new(seed),
            fault,
            trouble: seed % 3 * 25,
            wish: Wish { signed: Some((text.clone(), due_at)), approved: vec![text.clone()], text, held: false },
            tasks: [None, None],
            scheduled: Vec::new(),
            published: Vec::new(),
            failed: Vec::new(),
            log: Vec::new(),
        }
    }

    fn job(&self) -> Job {
        self.office.job(job_id())
    }

    fn account(&self) -> &Account {
        match self.office.set.get(Key::Account(account_id(ACCOUNT))) {
            Some(Some(Record::Account(account))) => account,
            other => panic!("{other:?}"),
        }
    }

    fn apply(&mut self, actor: u128, mutation: &Mutation) -> Result<(), Reject> {
        let result = self.office.ask(actor, mutation).map(|writes| self.office.set.overlay(&writes));
        self.log.push(format!("{} {result:?} {} {:?}", mutation.name(), self.office.now, self.job().state));
        result
    }

    fn force_copy(&mut self, remote_copy: Option<Box<RemoteCopy>>) {
        self.office.set.overlay(&vec![Record::Job(Job { remote_copy, not_before: None, ..self.job() })]);
    }

    fn is_wanted(&self, text: &str, due_at: Timestamp) -> bool {
        let wish = &self.wish;
        let signed = wish.signed.as_ref().is_some_and(|signed| signed.0 == text && signed.1 == due_at);
        signed && wish.text == text && wish.approved.contains(&wish.text) && !wish.held
    }

    /// The window says that the old version will go out.
    fn warns(&self) -> bool {
        let approved = !self.office.status().is_in_review() || self.fault == Fault::WithdrawnApprovalIgnored;
        self.job().has_outdated_copy(self.office.post(), self.account(), approved)
    }

    fn person_acts(&mut self) {
        let read = self.office.post().version;
        let change = |change| Mutation::ChangePosts { posts: vec![POST], change, seen: BTreeMap::new(), keys: KEYS };
        match self.random.below(14) {
            0 | 1 => {
                let text = *self.random.pick(&["Rye is back.", "Rye is gone."]).unwrap();
                let edit = Mutation::EditDraft { post: POST, read, draft: office::draft(text), since: None };
                if self.apply(DAN, &edit).is_ok() {
                    self.wish.text = text.to_owned();
                }
            }
            2..=4 => {
                let same = self.wish.signed.as_ref().map(|signed| signed.1).filter(|_| self.random.percent(50));
                let at = same.unwrap_or_else(|| plus(self.office.now, self.random.between(0, 2_400)));
                let when = When { local: TimeZone::UTC.to_datetime(at), zone: "UTC".into(), fold: Default::default() };
                if self.apply(DAN, &Mutation::SchedulePost { post: POST, read, seen: None, when, keys: KEYS }).is_ok() {
                    self.wish.signed = Some((self.wish.text.clone(), at));
                    if self.fault == Fault::MoveDropsCopy {
                        self.force_copy(None);
                    }
                }
            }
            5 if self.apply(DAN, &change(PostsChange::Hold)).is_ok() => self.wish.held = true,
            6 | 7 if self.apply(DAN, &change(PostsChange::Resume)).is_ok() => self.wish.held = false,
            8 if self.apply(BEN, &Mutation::WithdrawReview { post: POST }).is_ok() => {
                self.wish.approved.retain(|text| *text != self.wish.text);
            }
            9..=11 if self.office.says(BEN, Verdict::Approve).is_ok() => {
                self.wish.approved.push(self.wish.text.clone())
            }
            12 if self.apply(DAN, &Mutation::Unschedule { post: POST }).is_ok() => {
                (self.wish.signed, self.wish.held) = (None, false);
            }
            13 => self.apply(ADA, &enable(!self.account().remote_scheduling)).unwrap(),
            _ => {}
        }
    }

    fn pass(&mut self, seconds: i64) {
        self.office.now = plus(self.office.now, seconds);
        // a scheduler works through its queue a little late
        let until = plus(self.office.now, -20);
        for entry in self.scheduled.extract_if(.., |entry| entry.due_at <= until) {
            self.log.push(format!("due {}", entry.key));
            if self.random.percent(10) { &mut self.failed } else { &mut self.published }.push(entry.key);
        }
    }

    fn goes_wrong(&mut self) -> bool {
        self.random.percent(self.trouble)
    }

    fn computer_works(&mut self, computer: usize) -> Checked {
        let now = self.office.now;
        self.tasks[computer] = match self.tasks[computer].take() {
            None => self.next_task(),
            Some(Task::Ticket(key, begin)) => self.ticket(key, begin)?.map(Task::Send),
            Some(Task::Send(copy)) if now > plus(copy.sent_at, 5) => Some(Task::Record(copy.key, RemoteStep::NotSent)),
            Some(Task::Send(copy)) => Some(self.send(copy)),
            Some(Task::Cancel(_) | Task::Check(_)) if self.goes_wrong() => None,
            Some(Task::Cancel(copy)) => {
                let removed = self.scheduled.extract_if(.., |entry| entry.key == copy.key).count() > 0;
                let cancelled = (removed || self.fault == Fault::NotFoundIsCancelled) && !self.goes_wrong();
                Some(if cancelled { Task::Record(copy.key, RemoteStep::Withdrawn) } else { Task::Check(copy) })
            }
            Some(Task::Check(copy)) => self.status(&copy).map(|step| Task::Record(copy.key, step)),
            Some(Task::Record(key, step)) => {
                let newest = self.job().remote_copy.filter(|_| self.fault == Fault::StepIgnoresKey);
                self.apply(ADA, &step_of(&newest.map_or(key, |copy| copy.key), step)).ok();
                None
            }
        };
        Ok(())
    }

    fn next_task(&mut self) -> Option<Task> {
        let (job, now) = (self.job(), self.office.now);
        let Some(copy) = job.remote_copy else {
            let post = self.office.post();
            let begin = RemoteStep::Begin { hash: post.current_hash()?, request: post.draft.base.words() };
            return Some(Task::Ticket(self.random.next().to_string(), begin));
        };
        if copy.id.is_some() && (copy.withdrawing || self.warns() || !self.account().remote_scheduling) {
            if self.fault != Fault::IntentNotStored {
                self.apply(ADA, &step_of(&copy.key, RemoteStep::Withdraw)).ok()?;
            }
            return Some(Task::Cancel(*copy));
        }
        (copy.id.is_none() || now > copy.due_at).then_some(Task::Check(*copy))
    }

    fn ticket(&mut self, key: String, begin: RemoteStep) -> Result<Option<RemoteCopy>, &'static str> {
        if plus(self.office.now, RemoteCopy::MIN_LEAD_S) > self.job().due_at {
            return Ok(None);
        }
        if self.fault == Fault::ApprovalNotChecked {
            self.office.says(BEN, Verdict::Approve).ok();
        }
        let granted = self.apply(ADA, &step_of(&key, begin)).is_ok();
        let Some(copy) = self.job().remote_copy.filter(|_| granted) else { return Ok(None) };
        if self.fault == Fault::TicketNotStored {
            self.force_copy(None);
        }
        self.is_wanted(&copy.request, copy.due_at).then_some(Some(*copy)).ok_or("an unapproved post was handed over")
    }

    fn send(&mut self, copy: RemoteCopy) -> Task {
        if self.random.percent(10) {
            return Task::Record(copy.key, RemoteStep::Declined { detail: "The queue is full.".to_owned() });
        }
        let is_lost = self.goes_wrong();
        if !is_lost || self.random.percent(70) {
            let arrives_at = plus(self.office.now, if is_lost { self.random.between(0, 210) } else { 0 });
            let (key, text) = (copy.key.clone(), copy.request.clone());
            self.scheduled.push(Entry { key, text, arrives_at, due_at: copy.due_at });
        }
        match is_lost {
            true if self.fault == Fault::LostReplyIsNotSent => Task::Record(copy.key, RemoteStep::NotSent),
            true => Task::Check(copy),
            false => Task::Record(copy.key.clone(), accepted(&copy)),
        }
    }

    fn status(&self, copy: &RemoteCopy) -> Option<RemoteStep> {
        let asked_at = self.office.now;
        Some(if self.scheduled.iter().any(|entry| entry.key == copy.key && entry.arrives_at <= asked_at) {
            return copy.id.is_none().then(|| accepted(copy));
        } else if self.published.contains(&copy.key) {
            RemoteStep::Published { remote: remote(&copy.key) }
        } else if self.failed.contains(&copy.key) {
            RemoteStep::Failed { detail: "The channel is disconnected.".to_owned() }
        } else if self.fault == Fault::AbsenceTrustedAtOnce {
            RemoteStep::Withdrawn
        } else {
            RemoteStep::Absent { asked_at, by_id: copy.id.is_some() }
        })
    }

    /// A publisher that knows nothing of copies, such as that of 0.2.0, tries to send the post or to call it missed.
    fn send_from_here(&mut self) -> Result<(), Reject> {
        let job = job_id();
        if self.office.now < self.job().due_at {
            return Ok(());
        }
        self.apply(ADA, &Mutation::Miss { job, reason: Reason::NobodyPublishing }).ok();
        self.apply(ADA, &Mutation::Claim { job })?;
        let fence = self.job().fence;
        self.apply(ADA, &Mutation::Prepare { job, fence, request: "{}".to_owned() })?;
        self.apply(ADA, &Mutation::BeginSend { job, fence })?;
        self.published.push("here".to_owned());
        let outcome = Outcome::Published { remote: remote("here") };
        self.apply(ADA, &Mutation::Report { job, attempt: self.job().attempt, outcome })
    }

    fn check(&self) -> Checked {
        let job = self.job();
        if self.published.len() + self.scheduled.len() > 1 {
            return Err("the post goes out twice");
        }
        if self.scheduled.iter().any(|entry| !self.is_wanted(&entry.text, entry.due_at)) && !self.warns() {
            return Err("an unwanted version will go out without a warning");
        }
        let Some(copy) = &job.remote_copy else { return Ok(()) };
        let mut known = self.scheduled.iter().map(|entry| &entry.key).chain(&self.published).chain(&self.failed);
        if copy.is_confirmed() && !self.warns() && !known.any(|key| *key == copy.key) {
            return Err("the user relies on a copy that is gone");
        }
        match job.wake_at() {
            Some(at) if at < plus(job.due_at, 365 * 86_400) => Err("an older publisher would take the job"),
            _ => Ok(()),
        }
    }

    fn run(&mut self) -> Checked {
        for _ in 0..120 {
            // the second computer is slow, so its steps come late
            let computer = usize::from(self.random.percent(20));
            match self.random.below(100) {
                0..=57 => self.computer_works(computer)?,
                58..=77 => self.person_acts(),
                78..=81 => self.tasks[computer] = None,
                82..=87 => drop(self.send_from_here()),
                roll => {
                    let seconds = self.random.between(1, if roll < 98 { 120 } else { 3_000 });
                    self.pass(seconds);
                }
            }
            self.check()?;
        }
        self.trouble = 0;
        // long enough for the latest time and the hour of grace after it
        for _ in 0..12 {
            (0..5).try_for_each(|_| self.computer_works(0))?;
            self.send_from_here().ok();
            self.check()?;
            self.pass(600);
        }
        let job = self.job();
        if job.remote_copy.is_some() || job.state.is_open() {
            return Err("the delivery never ends");
        }
        if job.remote().map(|remote| &remote.id) != self.published.first() {
            return Err("the job doesn't say what was published");
        }
        let is_silent = matches!(job.state, JobState::Held | JobState::Cancelled | JobState::Skipped);
        if is_silent && self.is_wanted(&self.wish.text, job.due_at) { Err("the post was dropped") } else { Ok(()) }
    }
}

#[test]
fn a_post_never_goes_out_twice_unannounced_or_not_at_all() {
    let (mut steps, mut old_versions) = (BTreeMap::<String, u32>::new(), 0);
    let seeds = super::number("SENDOFF_SEEDS").unwrap_or(suite::size(600, 4_000));
    for seed in 1..=seeds {
        let mut scenario = Scenario::new(seed, Fault::None);
        if let Err(what) = scenario.run() {
            panic!("{}\nseed {seed}: {what}", scenario.log.join("\n"));
        }
        for (name, _) in scenario.log.iter().filter_map(|line| line.split_once(" Ok")) {
            *steps.entry(name.trim_start_matches("remote_").to_owned()).or_default() += 1;
        }
        old_versions += u32::from(scenario.job().remote_note == Some(RemoteNote::OldVersionPublished));
    }
    for name in ["accepted", "not_sent", "declined", "withdrawn", "published", "failed", "absent", "report", "miss"] {
        assert!(steps.get(name) >= Some(&5), "too few of {name}: {steps:?}");
    }
    assert!(old_versions >= 5, "{old_versions}");
}

#[test]
fn every_injected_fault_is_found() {
    for fault in [
        Fault::TicketNotStored,
        Fault::ApprovalNotChecked,
        Fault::LostReplyIsNotSent,
        Fault::NotFoundIsCancelled,
        Fault::AbsenceTrustedAtOnce,
        Fault::IntentNotStored,
        Fault::MoveDropsCopy,
        Fault::WithdrawnApprovalIgnored,
        Fault::StepIgnoresKey,
    ] {
        let found = (1..=2_000).find_map(|seed| Some((seed, Scenario::new(seed, fault).run().err()?)));
        println!("{fault:?}: {found:?}");
        assert!(found.is_some(), "{fault:?} wasn't found");
    }
}

#[test]
fn a_restored_server_relearns_a_copy_but_only_from_somebody_with_the_login() {
    let mut scenario = Scenario::new(0, Fault::None);
    let backup = scenario.office.clone();
    (0..2).try_for_each(|_| scenario.computer_works(0)).unwrap();
    let copy = scenario.job().remote_copy.unwrap();
    assert_eq!(scenario.apply(DAN, &step_of(&copy.key, RemoteStep::Withdrawn)), Err(Reject::NotPermitted));

    scenario.office = Office { now: copy.due_at, ..backup };
    assert_eq!(scenario.apply(DAN, &step_of(&copy.key, accepted(&copy))), Err(Reject::NotPermitted));
    scenario.apply(ADA, &step_of(&copy.key, accepted(&copy))).unwrap();
    assert_eq!(scenario.send_from_here(), Err(Reject::LeaseHeld));
}
