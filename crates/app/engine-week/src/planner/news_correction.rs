//! Correcting an item corrects its posts, and adds none. A scheduled post that changes waits for a new sign-off.

use std::collections::BTreeSet;

use assistant::items::{Rewording, restores, says_the_same};
use assistant::news::Reading;
use assistant::shortened;
use assistant::week::recheck::overlap;
use contract::ApiError;
use contract::many::ChangePosts;
use contract::posts::UnschedulePost;
use contract::week_plan::{DiscardPlannedDrafts, KeepPlannedDraft, MovePlannedDraft};
use domain::days::Days;
use domain::document::draft_checks::Finding;
use domain::document::fact::Fact;
use domain::document::news::News;
use domain::document::planned_draft::{Proposal, Topic};
use domain::document::{Body as _, Write};
use domain::id::{DocumentId, PostId};
use domain::mutation::PostsChange;
use domain::post::{Draft, Post, PostStatus};
use domain::{Mutation, Reject, shown};
use engine_cards::Reworded;
use engine_core::dispatch::Call;
use engine_core::engine::{History, Note};
use jiff::civil::Date;

use super::draft_own_words;
use super::findings::Findings;
use super::news_hold::Hold;
use super::news_items::{Stored, fact_of};
use super::news_reminder::{first_draft, is_reminder, reminder, reminder_day};
use super::promotions::{Misplaced, misplaced_parts};
use super::stored::{self, Entry};
use super::true_days::Named;

/// Characters of a sentence that a warning quotes.
const QUOTED_MAX: usize = 200;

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
    fn did(&mut self, undo: impl IntoIterator<Item = u64>) {
        self.undo.splice(0..0, undo);
    }

    /// Makes a scheduled post a draft again.
    #[boxed::boxed]
    async fn stop(&mut self, call: &Call, post: &Post) -> Result<(), ApiError> {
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

    async fn discard(&mut self, call: &Call, posts: Vec<PostId>) -> Result<(), ApiError> {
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
        followed.did(Hold::Removed.put_on(engine, entry, &item.news.text).await?);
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
    let mut posts = old.posts(engine).await?;
    posts.retain(|entry| entry.post.status != PostStatus::Published);
    if old.fact.text.item.is_none() {
        // undoing an edit can't take a field away, so news of version 0.6 gets it first
        let with_item =
            Fact { text: old.news.text.clone(), item: Some(old.news.item.clone()), ..old.fact.text.clone() };
        let write = Mutation::WriteDocument(Write::edit(item, &with_item, None));
        engine.try_mutate(&write, Note { history: History::Unlisted, ..Note::default() }).await??;
    }
    let mut followed = Followed::default();
    let current = Stored::current(engine, old.persona).await?;
    let others = current.iter().filter(|other| other.fact.id != item).map(|other| &other.news);
    let rewording = Rewording::new(&old.news, new).beside(others);
    let mut misplaced = Vec::new();
    if old.news.item.days != new.item.days && posts.iter().any(|entry| entry.proposal.topic.part.is_some()) {
        misplaced = misplaced_parts(call, old.persona, item, new).await?;
    }
    let correction = Correction { call, item, old: &old.news, new, rewording };
    for entry in &posts {
        let result = if is_as_typed(entry) {
            correction.draft_again(entry, &mut followed).await
        } else {
            correction.amend(entry, misplaced.iter().find(|part| part.post == entry.post.id), &mut followed).await
        };
        match result {
            // one that is being sent mustn't keep the others from being corrected
            Err(error) if error.reject.is_some() => tracing::warn!(code = ?error.code, "a post didn't follow its item"),
            other => other?,
        }
    }
    // without a base, because merging two computers' dates word by word would mix them
    let (_, saved) = engine.save_document(Some(item), &fact, None).await?;
    followed.did(saved);
    followed.stopped.dedup();
    Ok(followed)
}

/// It is a draft in the owner's words, which at most was kept.
fn is_as_typed(entry: &Entry) -> bool {
    let mut entry = entry.clone();
    entry.planned.kept = false;
    entry.proposal.topic.is_own() && entry.is_unwritten()
}

/// A post's `own` days once its item's have changed. An end that was one of the item's moves with it, up to the `last` day
/// that its words allow.
fn followed_days(own: Days, old: Days, new: Days, last: Option<Date>) -> Days {
    let moved = |day: Option<Date>| match day {
        _ if day == old.until => new.until,
        Some(_) if day == old.from => new.from.or(new.until),
        _ => day,
    };
    let until = moved(own.until).into_iter().chain(new.until).chain(last).min();
    Days {
        from: own.from.and_then(|from| moved(Some(from))).filter(|from| until.is_none_or(|until| *from <= until)),
        until,
    }
}

struct Correction<'a> {
    call: &'a Call,
    item: DocumentId,
    old: &'a News,
    new: &'a News,
    rewording: Rewording,
}

impl Correction<'_> {
    /// Replaces a draft in the owner's words, so that its card and its time suit the new ones.
    #[boxed::boxed]
    async fn draft_again(&self, entry: &Entry, followed: &mut Followed) -> Result<(), ApiError> {
        let Self { call, item, old, new, rewording } = self;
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
            day.map(|day| reminder(engine, *item, new, text, day))
        } else if text == *typed && entry.time.at > engine.now() && new.holds_on(day) {
            return self.amend(entry, None, followed).await;
        } else {
            Some(first_draft(engine, *item, new, text))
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

    /// Replaces what has changed in a post's texts and cards, and holds it for whatever can't be replaced. A `misplaced` part
    /// moves to its new day.
    #[boxed::boxed]
    async fn amend(
        &self,
        entry: &Entry,
        misplaced: Option<&Misplaced>,
        followed: &mut Followed,
    ) -> Result<(), ApiError> {
        let engine = &*self.call.engine;
        let post = entry.post.id;
        let to = misplaced.and_then(|part| part.to.as_ref());
        if misplaced.is_some() && to.is_none() && entry.is_untouched() {
            return followed.discard(self.call, vec![post]).await;
        }
        let day = entry.post.schedule.as_ref().unwrap_or(&entry.time).local.date();
        let new_day = to.map_or(day, |to| to.when.local.date());
        let files = engine.file_texts(&entry.post.draft.images()).await?;
        let texts = Vec::from_iter(shown::texts(&entry.post.draft, &files).into_iter().map(String::from));
        let mut outdated: BTreeSet<String> =
            texts.iter().flat_map(|text| self.rewording.outdated_in(text, day, new_day)).collect();

        let mut days = entry.post.draft.days;
        if self.old.item.days != self.new.item.days {
            let reworded = self.rewording.moved_to(&shown::statements(&entry.post.draft, &files), day, new_day);
            // a later last day doesn't make "closed on Sunday" true after Sunday
            let named = Named::in_text(&reworded, new_day).certain();
            days = match to {
                Some(_) if days == Days::only(day) => Days::only(new_day),
                Some(to) if named.contains(new_day) => to.days.within(named),
                Some(to) => to.days,
                None => followed_days(days, self.old.item.days, self.new.item.days, named.until),
            };
        }
        let is_asked = self.new.item.question.is_some() && self.old.item.question.is_none();
        let is_held = !says_the_same(self.old, self.new) || Hold::Corrected.open(entry, &files).is_some();
        let must_stop = misplaced.is_some() || !outdated.is_empty() || !days.contains(day) || is_asked || is_held;
        // before it is reworded, so that an undo schedules what was signed off
        if entry.post.schedule.is_some() && must_stop {
            followed.stop(self.call, &entry.post).await?;
        }

        let is_wrong = |text: &&str| self.rewording.moved_to(text, day, new_day) != *text;
        let wrong = texts.iter().flat_map(|text| text.lines().chain([text.as_str()])).find(is_wrong);
        if let Some(wrong) = wrong
            && let Err(error) = self.reword(entry, day, new_day, followed).await
        {
            tracing::warn!(code = ?error.code, "a post couldn't be reworded");
            outdated.insert(wrong.chars().take(QUOTED_MAX).collect());
            if entry.post.schedule.is_some() && !must_stop {
                followed.stop(self.call, &entry.post).await?;
            }
        }
        let carried = entry.findings().cloned().collect();
        self.note(post, Some(new_day), carried, &outdated, followed).await?;
        if is_held && let Some(reworded) = stored::find(engine, post).await? {
            followed.did(Hold::Corrected.put_on(engine, &reworded, &self.new.text).await?);
        }

        let current = engine.live_post(post).await?;
        let draft = Draft { days, title: self.title(&current.draft.title, day, new_day), ..current.draft.clone() };
        let is_changed = draft != entry.post.draft || to.is_some();
        if draft != current.draft {
            let edit = Mutation::EditDraft { post, read: current.version, draft, since: None };
            followed.did(engine.mutate(edit).await?.undo());
        }
        followed.corrected.extend(is_changed.then_some(post));
        if let Some(to) = to {
            followed.did(self.call.run(MovePlannedDraft { post, when: to.when.clone() }).await?.undo);
        }
        Ok(())
    }

    fn title(&self, old: &str, day: Date, new_day: Date) -> String {
        let new = self.rewording.moved_to(old, day, new_day);
        if new == old { new } else { shortened(&new, Draft::TITLE_MAX) }
    }

    #[boxed::boxed]
    async fn reword(&self, entry: &Entry, day: Date, new_day: Date, followed: &mut Followed) -> Result<(), ApiError> {
        let reword = |text: &str| self.rewording.moved_to(text, day, new_day);
        let reworded = Reworded::new(self.call, entry.post.id, &reword).await?;
        if !entry.is_edited() {
            // as a proposal, it is no edit of the owner's
            let mut proposal = entry.proposal.clone();
            proposal.text = reworded.draft().base.words().chars().take(Proposal::TEXT_MAX).collect();
            proposal.hash = Proposal::hash_of(reworded.draft());
            proposal.topic.item = Some(self.item);
            proposal.topic.source.title = self.title(&proposal.topic.source.title, day, new_day);
            let source = self.rewording.applied_to(&proposal.topic.source.text, self.old.item.written);
            proposal.topic.source.text = source.chars().take(Topic::TEXT_MAX).collect();
            let mut planned = entry.planned.clone();
            planned.proposals.push(proposal);
            followed.did(entry.save(&self.call.engine, planned).await?);
        }
        followed.did(reworded.save(self.call).await?);
        // a correction that is taken back restores the words that were signed off
        let now = self.call.engine.live_post(entry.post.id).await?;
        followed.stopped.extend((now.schedule.is_some() && !now.is_signed()).then_some(now.id));
        Ok(())
    }

    /// Gives the post's present proposal the findings that are `carried` over, and one for each mistake among the `outdated`
    /// words. Words that are true again lose theirs. They are read on its `new_day`, if that is given.
    async fn note(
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
