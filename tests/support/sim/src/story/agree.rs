//! The part of a story in which people have to agree.

use std::sync::atomic::Ordering;

use anyhow::{Context as _, Result};
use domain::approval::Verdict;
use domain::id::PostId;
use domain::mutation::PartKeys;
use domain::post::PostStatus;
use domain::team::{Personas, Role};
use domain::{Key, Mutation, Record};
use jiff::Timestamp;
use uuid::Uuid;
use wire::push::Answer;

use super::{Told, World};
use crate::approvals::{self, APPROVERS, Said};
use crate::desk::said;
use crate::office::{ADA, BAKERY, FAY, GIL, draft, organisation, person, persona, post};

impl World {
    /// The word on a post's card is what its decisions say (I11): it is planned only with its approvals, and once everybody has agreed
    /// who may, it is not in review unless those are too few.
    pub(super) async fn all_agree(&mut self, id: PostId) -> Told {
        let fresh = || Uuid::from_u128(700_000_000_000 + u128::from(self.counter.fetch_add(1, Ordering::Relaxed)));
        let signed = async || match self.office.record(Key::Post(id)).await? {
            Some(Record::Post(post)) if post.is_signed() => anyhow::Ok(Some(post)),
            _ => Ok(None),
        };
        self.insists(ADA, fresh(), &Mutation::Recount { posts: vec![id] }).await;
        let Some(post) = signed().await? else { return Ok(("nothing is signed".to_owned(), None)) };
        if post.status == PostStatus::Scheduled {
            return Ok(("planned".to_owned(), approvals::unapproved(&self.office, &self.log.reviews, &post).await?));
        }
        let (read, seen) = (post.version, Some(post.seen()));
        let review = Mutation::Review { post: id, read, seen, verdict: Verdict::Approve, note: String::new() };
        let mut said = Said::of_writers(&post);
        // once for each step of a chain
        for actor in [APPROVERS, APPROVERS].concat() {
            if let Answer::Applied { .. } = self.insists(actor, fresh(), &review).await {
                said.note(person(actor), &review);
            }
        }
        let post = signed().await?.context("an approval took a sign-off away")?;
        // every chain covers the bakery; and whoever is not asked any more may still be against it
        let plain = post.draft.persona == Some(persona(BAKERY))
            && post.votes().iter().all(|vote| vote.verdict == Verdict::Approve);
        let enough = plain && approvals::unapproved(&self.office, &said, &post).await?.is_none();
        if enough {
            self.count("all agreed, and were enough");
        }
        let wrong = (enough && post.status.is_in_review()).then(|| format!("{id} waits although all have agreed"));
        Ok((post.status.wire().to_owned(), wrong))
    }

    /// A post that somebody signed off here, as long as there is one.
    pub(super) async fn signed(&self, at: usize) -> Result<PostId> {
        let mut signed = Vec::new();
        for number in 0..self.posts {
            if self.desk(at)?.post(post(number)).await?.is_some_and(|post| post.is_signed()) {
                signed.push(post(number));
            }
        }
        let any = post(self.random.below(self.posts.max(1)));
        Ok(self.random.pick(&signed).copied().unwrap_or(any))
    }

    /// Somebody wrote before anybody looked, and somebody has to agree.
    pub(super) async fn begins_with_something(&mut self) -> Result<()> {
        for number in 0..2 {
            let words: Vec<String> = (0..4).map(|_| self.word('c')).collect();
            let create = Mutation::CreatePost { post: post(number), draft: draft(&words, Some(BAKERY)) };
            self.office.directly(FAY, Uuid::from_u128(6_000 + number as u128), &create).await?;
            self.posts += 1;
        }
        for which in 0..self.random.below(3) {
            let add = Mutation::AddChain { chain: approvals::chain(which), text: approvals::text(&self.random, which) };
            self.office.directly(ADA, Uuid::from_u128(6_010 + which as u128), &add).await?;
        }
        Ok(())
    }

    pub(super) async fn changes_chain(&self, at: usize, now: Timestamp) -> Result<String> {
        let which = self.random.below(2);
        let (chain, text) = (approvals::chain(which), approvals::text(&self.random, which));
        let known = match self.desk(at)?.store()?.record(Key::Organisation(organisation())).await? {
            Some(Record::Organisation(organisation)) => organisation.chains,
            _ => Vec::new(),
        };
        let mutation = match known.iter().find(|known| known.id == chain) {
            None => Mutation::AddChain { chain, text },
            Some(known) if self.random.percent(15) => Mutation::DeleteChain { chain, read: known.version },
            Some(known) => Mutation::EditChain { chain, read: known.version, text },
        };
        Ok(said(self.desk(at)?.does(&mutation, now).await?.map(|_| ())))
    }

    /// Others plan and decide at the server itself, by programs of their own; and Gil is taken out, or in again, or is something else.
    pub(super) async fn others(&self, post: PostId) -> Result<String> {
        let number = self.counter.fetch_add(1, Ordering::Relaxed);
        let id = |of: u128| Uuid::from_u128(800_000_000_000 + u128::from(number) * 10 + of);
        let gil = person(GIL);
        match self.random.below(20) {
            0 | 1 => {
                return Ok(format!(
                    "{:?}",
                    self.office.directly(ADA, id(0), &Mutation::RemoveMember { person: gil }).await
                ));
            }
            2 | 3 => {
                return Ok(format!("{:?}", self.office.admits(GIL, Role::Approver, Personas::All, id(0)).await));
            }
            4 => {
                let role = if self.random.percent(50) { Role::Creator } else { Role::Approver };
                let change = Mutation::ChangeRole { person: gil, role };
                return Ok(format!("{:?}", self.office.directly(ADA, id(0), &change).await));
            }
            _ => {}
        }
        let Some(Record::Post(there)) = self.office.record(Key::Post(post)).await? else {
            return Ok("nothing to decide about".to_owned());
        };
        let (read, seen) = (there.version, Some(there.seen()));
        if there.is_signed() && self.random.percent(10) {
            let voters: Vec<_> = there.votes().iter().map(|vote| vote.by.uuid().as_u128()).collect();
            let actor = self.random.pick(&voters).copied().unwrap_or(GIL);
            return Ok(format!("{:?}", self.office.directly(actor, id(4), &Mutation::WithdrawReview { post }).await));
        }
        if there.is_signed() && self.random.percent(75) {
            let verdict = approvals::verdict(&self.random);
            let review = Mutation::Review { post, read, seen, verdict, note: "Because.".to_owned() };
            let actor = self.random.pick(&approvals::APPROVERS).copied().unwrap_or(GIL);
            return Ok(format!("{:?}", self.office.directly(actor, id(1), &review).await));
        }
        if there.merge.is_some() {
            drop(self.office.directly(FAY, id(2), &Mutation::SettleMerge { post, read, seen }).await);
        }
        let when = approvals::soon(self.office.now()?, self.random.below(8))?;
        let keys = PartKeys { micros: 7_000_000 + number * 1_000, clock_id: 5 };
        let plan = Mutation::SchedulePost { post, read, seen, when, keys };
        Ok(format!("{:?}", self.office.directly(FAY, id(3), &plan).await))
    }
}
