//! Correcting an item corrects its posts, and adds none. A scheduled post that changes waits for a new sign-off.

use std::collections::BTreeSet;

use assistant::items::{Rewording, restores};
use assistant::news::Reading;
use assistant::week::recheck::overlap;
use contract::ApiError;
use contract::many::ChangePosts;
use contract::posts::UnschedulePost;
use contract::week_plan::{DiscardPlannedDrafts, KeepPlannedDraft};
use domain::Reject;
use domain::document::Body as _;
use domain::document::draft_checks::Finding;
use domain::document::fact::Fact;
use domain::document::news::News;
use domain::id::{DocumentId, PersonaId, PostId};
use domain::mutation::PostsChange;
use domain::post::{Post, PostStatus};
use domain::promotion::{Promotion, Subject};
use engine_core::dispatch::Call;
use engine_inbox::tables::gone_messages;
use jiff::civil::Date;

use super::draft_own_words;
use super::findings::Findings;
use super::news::Reader;
use super::news_hold::Hold;
use super::news_items::{Stored, fact_of};
use super::news_reminder::{first_draft, is_reminder, reminder, reminder_day};
use super::promotions::misplaced_parts;
use super::stored::{self, Entry};

/// What became of an item's posts.
#[derive(Debug, Default)]
pub(super) struct Followed {
    pub corrected: Vec<PostId>,
    pub stopped: Vec<PostId>,
    pub removed: Vec<PostId>,
    /// Newest first.
    pub undo: Vec<u64>,
}

impl Followed {
    pub(super) fn did(&mut self, undo: impl IntoIterator<Item = u64>) {
        self.undo.splice(0..0, undo);
    }

    /// Makes a scheduled post a draft again.
    #[boxed::boxed]
    pub(super) async fn stop(&mut self, call: &Call, post: &Post) -> Result<(), ApiError> {
        // a change of many posts takes only those that are signed off
        let stopped = if post.is_planned() {
            call.run(ChangePosts { posts: vec![post.id], change: PostsChange::Unschedule }).await.map(|done| done.undo)
        } else {
            call.run(UnschedulePost { post: post.id }).await.map(|done| done.undo)
        };
        match stopped {
            Ok(undo) => {
                self.stopped.push(post.id);
                self.did(undo);
            }
            // it is being sent
            Err(error) if error.reject.is_some() => {}
            Err(error) => return Err(error),
        }
        Ok(())
    }

    pub(super) async fn discard(&mut self, call: &Call, posts: Vec<PostId>) -> Result<(), ApiError> {
        self.did(call.run(DiscardPlannedDrafts { posts: posts.clone() }).await?.undo);
        self.removed.extend(posts);
        Ok(())
    }
}

/// Deletes an item and its untouched drafts. Returns its other posts, which wait for a person unless they are published.
#[boxed::boxed]
pub(super) async fn remove(call: &Call, item: &Stored) -> Result<(Vec<Entry>, Followed), ApiError> {
    let engine = &*call.engine;
    let all = item.posts(engine).await?;
    let (untouched, others): (Vec<Entry>, Vec<Entry>) = all.into_iter().partition(Entry::is_untouched);
    // its owner may also remove the item of a review that still stands
    let is_review_gone = match item.news.item.review {
        Some(review) => !gone_messages(engine, &[review]).await?.is_empty(),
        None => false,
    };
    let mut followed = Followed::default();
    if !untouched.is_empty() {
        followed.discard(call, untouched.iter().map(|entry| entry.post.id).collect()).await?;
    }
    for entry in &others {
        if entry.post.status == PostStatus::Published {
            continue;
        }
        if entry.post.schedule.is_some() {
            followed.stop(call, &entry.post).await?;
        }
        followed.did(if is_review_gone {
            let gone = Finding::ReviewGone { was_scheduled: entry.post.schedule.is_some() };
            Findings::of(entry).add(engine, vec![gone]).await?
        } else {
            Hold::Removed.put_on(engine, entry, &item.news.text).await?
        });
    }
    followed.did(engine.delete_document::<Fact>(item.fact.id).await?.undo);
    Ok((others, followed))
}

/// Has the posts follow the `new` news, and then stores it in place of the `old`. So the newest change names the correction, and
/// one that is interrupted can be repeated.
#[boxed::boxed]
pub(super) async fn correct(call: &Call, old: &Stored, new: &News) -> Result<Followed, ApiError> {
    let engine = &*call.engine;
    let item = old.fact.id;
    let fact = fact_of(engine, old.persona, new).checked().map_err(|error| Reject::Field { error })?;
    let posts = old.posts(engine).await?;
    let mut followed = Followed::default();
    let correction = Correction::new(call, old.persona, Subject::Item(item), &old.news, new).await?;
    correction.apply(posts, Reading::new(new.clone()).promotion(), &mut followed).await?;
    // without a base, because merging two computers' dates word by word would mix them
    let (_, saved) = engine.save_document(Some(item), &fact, None).await?;
    followed.did(saved);
    Ok(followed)
}

/// It is a draft in the owner's words, which at most was kept.
fn is_as_typed(entry: &Entry) -> bool {
    let mut entry = entry.clone();
    entry.planned.kept = false;
    entry.proposal.topic.is_own() && entry.is_unwritten()
}

/// What has changed about one of a persona's items or campaigns.
pub(super) struct Correction<'a> {
    pub call: &'a Call,
    persona: PersonaId,
    pub subject: Subject,
    pub old: &'a News,
    pub new: &'a News,
    pub rewording: Rewording,
}

impl<'a> Correction<'a> {
    pub(super) async fn new(
        call: &'a Call,
        persona: PersonaId,
        subject: Subject,
        old: &'a News,
        new: &'a News,
    ) -> Result<Self, ApiError> {
        let current = Stored::current(&call.engine, persona).await?;
        let others = current.iter().filter(|other| Subject::Item(other.fact.id) != subject).map(|other| &other.news);
        let rewording = Rewording::new(old, new).beside(others);
        // posts are in the persona's language, whichever the item is in
        let language = Reader::new(call, persona, "").await?.language;
        Ok(Self { call, persona, subject, old, new, rewording: rewording.in_language(&language) })
    }

    /// Has the `posts` follow, unless they are published. Its parts take the days of the `promotion` that it now is.
    #[boxed::boxed]
    pub(super) async fn apply(
        &self,
        mut posts: Vec<Entry>,
        promotion: Option<Promotion>,
        followed: &mut Followed,
    ) -> Result<(), ApiError> {
        posts.retain(|entry| entry.post.status != PostStatus::Published);
        let has_parts = posts.iter().any(|entry| entry.proposal.topic.part.is_some());
        let mut misplaced = Vec::new();
        if let Some(promotion) = promotion.filter(|_| has_parts && self.old.item.days != self.new.item.days) {
            misplaced = misplaced_parts(self.call, self.persona, self.subject, promotion).await?;
        }
        for entry in &posts {
            let result = match self.subject {
                Subject::Item(item) if is_as_typed(entry) => self.draft_again(item, entry, followed).await,
                _ => self.amend(entry, misplaced.iter().find(|part| part.post == entry.post.id), followed).await,
            };
            match result {
                // one that is being sent mustn't keep the others from being corrected
                Err(error) if error.reject.is_some() => {
                    tracing::warn!(code = ?error.code, "a post didn't follow its item")
                }
                other => other?,
            }
        }
        followed.stopped.dedup();
        Ok(())
    }

    /// Replaces a draft in the owner's words, so that its card and its time suit the new ones.
    #[boxed::boxed]
    async fn draft_again(&self, item: DocumentId, entry: &Entry, followed: &mut Followed) -> Result<(), ApiError> {
        let Self { call, old, new, rewording, .. } = self;
        let engine = &*call.engine;
        let typed = &entry.proposal.topic.source.text;
        let day = entry.time.local.date();
        let (text, outdated) = match typed.strip_suffix(&old.text).filter(|_| old.text != new.text) {
            Some(lead_in) => (format!("{lead_in}{}", new.text), BTreeSet::new()),
            None => (rewording.applied_to(typed, day), rewording.outdated_in(typed, day, day)),
        };
        if text == *typed && old.item.days == new.item.days && old.item.closed == new.item.closed {
            return Ok(());
        }
        let own = if is_reminder(typed, old) {
            let eve = |news: &News| Reading::new(news.clone()).reminder_day();
            let day = if eve(old) == eve(new) { eve(new) } else { reminder_day(engine, new) };
            day.map(|day| reminder(engine, item, new, text, day))
        } else if text == *typed && entry.time.at > engine.now() && new.holds_on(day) {
            return self.amend(entry, None, followed).await;
        } else {
            Some(first_draft(engine, item, new, text))
        };
        let Some(own) = own else { return followed.discard(call, vec![entry.post.id]).await };
        followed.did(call.run(DiscardPlannedDrafts { posts: vec![entry.post.id] }).await?.undo);
        let drafts = draft_own_words(call, entry.persona, vec![own]).await?;
        followed.did(drafts.undo);
        for post in drafts.posts {
            if entry.planned.kept {
                followed.did(call.run(KeepPlannedDraft { post, kept: true }).await?.undo);
            }
            self.note(post, None, Vec::new(), &outdated, followed).await?;
            followed.corrected.push(post);
        }
        Ok(())
    }

    /// Gives the post's present proposal the findings that are `carried` over, and one for each mistake among the `outdated`
    /// words. Words that are true again lose theirs. They are read on its `new_day`, if that is given.
    pub(super) async fn note(
        &self,
        post: PostId,
        new_day: Option<Date>,
        mut carried: Vec<Finding>,
        outdated: &BTreeSet<String>,
        followed: &mut Followed,
    ) -> Result<(), ApiError> {
        let engine = &*self.call.engine;
        let Some(entry) = stored::find(engine, post).await? else { return Ok(()) };
        let day = new_day.unwrap_or_else(|| entry.post.schedule.as_ref().unwrap_or(&entry.time).local.date());
        let old = self.old;
        let new = self.new;
        let is_true_again =
            |finding: &Finding| matches!(finding, Finding::Outdated { words } if restores(old, new, words, day));
        carried.extend(entry.findings().cloned());
        carried.retain(|finding| !is_true_again(finding));
        // "Wednesday" stands for "until Wednesday" too
        let mut shortest_first = Vec::from_iter(outdated);
        shortest_first.sort_by_key(|words| words.len());
        for words in shortest_first {
            if !carried.iter().any(|one| matches!(one, Finding::Outdated { words: known } if overlap(known, words))) {
                carried.push(Finding::Outdated { words: words.clone() });
            }
        }
        followed.did(Findings::of(&entry).change(engine, is_true_again, carried).await?);
        Ok(())
    }
}
