//! Two people plan, answer, edit and keep the same slots on computers that seldom sync. Everything that they wrote or kept survives.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

use anyhow::{Context as _, Result};
use domain::assist::Source;
use domain::document::Write;
use domain::document::client_review::{ClientReview, ShownPost};
use domain::document::planned_draft::{PlannedDraft, Proposal, Topic, TopicKind};
use domain::id::{DocumentId, PostId};
use domain::mutation::{Since, When};
use domain::network::Network;
use domain::post::{Draft, Post};
use domain::schedule::Fold;
use domain::{Key, Mutation, Record};
use jiff::Timestamp;

use crate::check;
use crate::desk::Desk;
use crate::line::{Line, Odds};
use crate::office::{ADA, BAKERY, BEN, Office, draft, persona, words};
use crate::random::Random;
use crate::story::{Ended, Seen};

/// Each is fought over for some steps, and then the next one is.
const SLOTS: i64 = 5;
const STEPS_A_SLOT: usize = 9;

#[derive(Debug, Clone, Copy)]
enum Act {
    Plan,
    Answer,
    Edit,
    Keep,
    SendToClient,
    Discard,
    Sync,
}

const ACTS: [Act; 12] = {
    use Act::*;
    [Plan, Plan, Plan, Answer, Edit, Edit, Keep, SendToClient, Discard, Sync, Sync, Sync]
};

struct Week {
    office: Office,
    random: Random,
    counter: AtomicU64,
    now: Timestamp,
}

/// One person's computer, and what they know of their own work.
struct Planner {
    desk: Desk,
    /// The words that they typed, kept or sent to the client.
    theirs: BTreeSet<String>,
}

/// The number of the proposal that a word came with. A typed word has none.
fn proposal_of(word: &str) -> Option<&str> {
    Some(word.strip_prefix('p')?.split_once('x')?.0)
}

impl Planner {
    async fn planned(&self, post: PostId) -> Result<Option<PlannedDraft>> {
        Ok(match self.desk.store()?.record(Key::Document(PlannedDraft::id(post))).await? {
            Some(Record::Document(document)) => document.read().map(|typed| typed.text),
            _ => None,
        })
    }

    /// Whether the plan may replace it, as far as this computer knows.
    async fn is_untouched(&self, post: &Post) -> Result<bool> {
        let planned = self.planned(post.id).await?.unwrap_or_default();
        let is_proposed = |one: &Proposal| one.hash == Proposal::hash_of(&post.draft) && !one.topic.is_own();
        let reviews = self.desk.store()?.documents(Some("client_review")).await?;
        let mut shown = reviews.iter().filter_map(|one| one.read::<ClientReview>()).flat_map(|one| one.text.posts);
        Ok(!planned.kept && planned.proposals.iter().any(is_proposed) && shown.all(|one| one.post != post.id))
    }

    async fn does(&self, week: &Week, mutation: Mutation) -> Result<bool> {
        Ok(self.desk.does(&mutation, week.now).await?.is_ok())
    }

    /// Stores a proposal for the slot, and returns its draft.
    async fn propose(&self, week: &Week, post: PostId, at: Timestamp, is_own: bool) -> Result<Draft> {
        let number = week.counter.fetch_add(1, Ordering::Relaxed);
        let text = ["a", "b", "c", "d"].map(|letter| format!("p{number}x{letter}"));
        let new = Draft { title: format!("Topic {number}"), ..draft(&text, Some(BAKERY)) };
        let source = Source { title: new.title.clone(), ..Source::default() };
        let topic = Topic { kind: if is_own { TopicKind::Idea } else { TopicKind::Fact }, source, ..Topic::default() };
        let proposal = Proposal {
            topic,
            text: text.join(" "),
            hash: Proposal::hash_of(&new),
            picture: None,
            model: String::new(),
            problems: Vec::new(),
            warnings: Vec::new(),
        };
        let when = When { local: at.in_tz("UTC")?.datetime(), zone: "UTC".to_owned(), fold: Fold::First };
        let blank =
            PlannedDraft { persona: new.persona, post: Some(post), when: Some(when), ..PlannedDraft::default() };
        let base = self.planned(post).await?.unwrap_or(blank);
        let mut planned = base.clone();
        planned.proposals.push(proposal);
        self.does(week, Mutation::WriteDocument(Write::edit(PlannedDraft::id(post), &planned, Some(&base)))).await?;
        Ok(new)
    }

    /// Whether it did anything.
    async fn act(&mut self, week: &Week, act: Act, at: Timestamp) -> Result<bool> {
        let id = PostId::for_slot(persona(BAKERY), at, 0);
        let (mutation, claimed) = match (act, self.desk.post(id).await?) {
            (Act::Sync, _) => {
                return self.sync(week, Odds { cut: 10, answer_lost: 15, twice: 10, ..Odds::default() }).await;
            }
            (Act::Plan | Act::Answer, None) => {
                let is_own = matches!(act, Act::Answer);
                let draft = self.propose(week, id, at, is_own).await?;
                let claimed = if is_own { words(&draft) } else { Vec::new() };
                (Mutation::CreatePost { post: id, draft }, claimed)
            }
            (_, Some(post)) if post.deleted => return Ok(false),
            (Act::Plan, Some(post)) if self.is_untouched(&post).await? => {
                let draft = self.propose(week, id, at, false).await?;
                let since = Some(Box::new(Since::exactly(post.draft)));
                (Mutation::EditDraft { post: id, read: post.version, draft, since }, Vec::new())
            }
            (Act::Discard, Some(post)) if self.is_untouched(&post).await? => {
                (Mutation::DeletePost { post: id }, Vec::new())
            }
            (Act::Edit, Some(post)) => {
                let mut text = words(&post.draft);
                let word = format!("w{}x", week.counter.fetch_add(1, Ordering::Relaxed));
                text.insert(week.random.below(text.len() + 1), word);
                let edited = Draft { base: draft(&text, None).base, ..post.draft };
                (Mutation::EditDraft { post: id, read: post.version, draft: edited, since: None }, text)
            }
            (Act::Keep, Some(post)) => {
                let base = self.planned(id).await?.context("a planned draft without its document")?;
                let kept = PlannedDraft { kept: true, ..base.clone() };
                (Mutation::WriteDocument(Write::edit(PlannedDraft::id(id), &kept, Some(&base))), words(&post.draft))
            }
            (Act::SendToClient, Some(post)) => {
                let review = ClientReview::new(persona(BAKERY), "en", Vec::from_iter(ShownPost::of(&post)));
                (Mutation::WriteDocument(Write::add(DocumentId::new(self.desk.fresh()), &review)), words(&post.draft))
            }
            _ => return Ok(false),
        };
        let is_done = self.does(week, mutation).await?;
        self.theirs.extend(claimed.into_iter().filter(|_| is_done));
        Ok(is_done)
    }

    async fn sync(&self, week: &Week, odds: Odds) -> Result<bool> {
        let line = Line {
            office: &week.office,
            desk: &self.desk,
            random: &week.random,
            odds,
            posts: 0,
            counter: &week.counter,
            claimed: &Mutex::default(),
            wandering: &Mutex::default(),
            now: week.now,
            unsent: Mutex::default(),
        };
        Ok(line.exchange().await?.is_ok())
    }
}

/// The first thing that must not be, once everybody has synced.
async fn wrong(week: &Week, planners: &[Planner], seen: &mut Seen) -> Result<Option<String>> {
    let everything = check::everything(&week.office).await?;
    let mut standing = BTreeSet::new();
    for key in &everything {
        let Some(Record::Post(post)) = week.office.record(*key).await? else { continue };
        let text = words(&post.draft);
        if BTreeSet::from_iter(text.iter().filter_map(|word| proposal_of(word))).len() > 1 {
            return Ok(Some(format!("two drafts of one slot were merged: {}", text.join(" "))));
        }
        *seen.entry("a displaced draft was kept").or_default() += u64::from(domain::planning::is_displaced(post.id));
        standing.extend(text.into_iter().filter(|_| !post.deleted));
    }
    for Planner { desk, theirs } in planners {
        if let Some(wrong) = check::agrees(&week.office, desk, &everything).await? {
            return Ok(Some(wrong));
        }
        if let Some(word) = theirs.difference(&standing).next() {
            return Ok(Some(format!("{word}, typed or kept on desk {}, is in no draft", desk.name)));
        }
    }
    check::ledger(&week.office).await
}

/// Runs the scenario of a seed below `home`. `empty` is an empty workspace to begin with.
///
/// # Errors
/// A failure that is no part of the scenario, such as the disk's.
pub async fn run(seed: u64, home: &Path, empty: &Path) -> Result<Ended> {
    let office = Office::open(seed, Network::Mastodon).await?;
    let week = Week { now: office.now()?, office, random: Random::new(seed), counter: AtomicU64::new(1) };
    let mut planners = Vec::new();
    for (name, actor) in [ADA, BEN].into_iter().enumerate() {
        let desk = Desk::new(empty, &home.join("planning"), name, actor, week.now).await?;
        let planner = Planner { desk, theirs: BTreeSet::new() };
        planner.sync(&week, Odds::default()).await?;
        planners.push(planner);
    }
    let mut trace = String::new();
    for slot in 1..=SLOTS {
        let at = domain::job::plus(week.now, slot * domain::job::DAY_S);
        for _ in 0..STEPS_A_SLOT {
            let act = *week.random.pick(&ACTS).context("no act")?;
            let name = week.random.below(planners.len());
            if planners.get_mut(name).context("no such desk")?.act(&week, act, at).await? {
                let _ = writeln!(trace, "slot {slot}, desk {name}: {act:?}");
            }
        }
    }
    for planner in planners.iter().chain(&planners) {
        planner.sync(&week, Odds::default()).await?;
    }
    let mut seen = Seen::new();
    let wrong = wrong(&week, &planners, &mut seen).await?;
    for planner in &mut planners {
        planner.desk.shut(true).await;
    }
    Ok(Ended { seed, trace, wrong, seen })
}
