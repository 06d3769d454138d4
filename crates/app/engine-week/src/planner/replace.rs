//! `replace_planned_draft`: another wording, or another topic.

use std::sync::Arc;

use assistant::week::looks::{self, Reels, Remarks};
use contract::ApiError;
use contract::week_plan::{Another, PlanProblem, PlannedDraftReplaced, ReplacePlannedDraft};
use domain::document::planned_draft::Proposal;
use domain::id::PostId;
use domain::mutation::Since;
use domain::post::Draft;
use domain::{Mutation, Reject};
use engine_assistant::ai::conversation::has_capable_model;
use engine_assistant::ai::model::Model;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;

use super::runs::{Cancellation, Run};
use super::slots::Place;
use super::steps::{CheckedPlan, Placed, check};
use super::stored::{self, Entry};
use super::{Planner, capable, proposal, reel};

#[handler]
async fn replace_planned_draft(call: &Call, command: ReplacePlannedDraft) -> Result<PlannedDraftReplaced, ApiError> {
    let (engine, post) = (&*call.engine, command.post);
    let run = Run::of(engine, stored::open(engine, post).await?.persona);
    let cancellation = run.cancellation();
    let _choosing = run.choosing.lock().await;
    let asked = stored::open(engine, post).await?;
    let mut planner = Planner::new(call, Some(asked.persona), &asked.accounts(), asked.time.at).await?;
    let (mut draft, proposal) = match command.with {
        Another::Wording => planner.another_wording(&asked, &cancellation).await?,
        Another::Topic => planner.another_topic(&asked, &cancellation).await?,
    };
    if matches!(command.with, Another::Wording) {
        draft.days = asked.post.draft.days;
    }
    let was_reel = reel::is_reel(engine, &asked).await?;
    let (new, undo) = planner.put(&asked.into(), (draft, proposal)).await?;
    if was_reel {
        planner.replace_reel(new).await;
    }
    Ok(PlannedDraftReplaced { post: new, undo: undo.first().copied().filter(|_| new == post) })
}

/// The draft as it is now. The model may have written it meanwhile, but what a person typed or kept must not be overwritten.
async fn unchanged(engine: &Engine, asked: &Entry) -> Result<Entry, ApiError> {
    let entry = stored::open(engine, asked.post.id).await?;
    let is_changed_by_hand = entry.is_changed() || entry.has_chosen_picture || entry.is_renamed;
    let is_newly_reserved =
        (entry.planned.kept && !asked.planned.kept) || (entry.is_reserved() && !asked.is_reserved());
    if (is_changed_by_hand && entry.post.draft != asked.post.draft) || is_newly_reserved {
        return Err(Reject::Stale { read: asked.post.version, current: entry.post.version }.into());
    }
    Ok(entry)
}

impl Planner {
    /// Stores a draft in its place. Returns its post, and each change's undo, oldest first.
    #[boxed::boxed]
    pub(super) async fn put(&self, place: &Place, drafted: (Draft, Proposal)) -> Result<(PostId, Vec<u64>), ApiError> {
        let engine = &*self.call.engine;
        let entry = match &place.entry {
            Some(asked) => Some(unchanged(engine, asked).await?),
            None => None,
        };
        if let Some(entry) = entry.as_ref().filter(|entry| entry.post.draft != drafted.0) {
            engine_cards::reel::cancel(engine, entry.post.id).await?;
        }
        if let Some(entry) = entry.as_ref().filter(|entry| entry.proposal.topic.idea == drafted.1.topic.idea) {
            let (post, (draft, proposal)) = (entry.post.id, drafted);
            entry.propose(engine, proposal).await?;
            if draft == entry.post.draft {
                return Ok((post, Vec::new()));
            }
            // the rules refuse this for a draft that a colleague has touched meanwhile; only the user replaces a reserved one
            let since = (!entry.is_reserved()).then(|| Box::new(Since::exactly(entry.post.draft.clone())));
            let done = engine.mutate(Mutation::EditDraft { post, read: entry.post.version, draft, since }).await?;
            return Ok((post, Vec::from_iter(done.undo())));
        }
        // an idea has a post of its own
        let (when, at) =
            entry.as_ref().map_or((place.slot.when.clone(), place.slot.at), |one| (one.when(), one.time.at));
        let new = stored::next_id(engine, self.call.persona().ok_or(Reject::NotFound)?, at).await?;
        let mut undo = Vec::from_iter(stored::add(engine, new, when, drafted).await?.ok_or(Reject::Exists)?);
        if let Some(entry) = entry {
            undo.extend(engine.mutate(Mutation::DeletePost { post: entry.post.id }).await?.undo());
        }
        Ok((new, undo))
    }

    #[boxed::boxed]
    async fn another_wording(&self, entry: &Entry, cancellation: &Cancellation) -> Result<(Draft, Proposal), ApiError> {
        let (topic, mut draft) = (&entry.proposal.topic, entry.post.draft.clone());
        let mut others = self.other_texts();
        let earlier = entry.planned.proposals.iter().filter(|one| !one.model.is_empty() && **one != entry.proposal);
        others.extend(earlier.map(|one| one.text.clone()));
        let writer = self.writer().await?;
        let written = cancellation.run(self.write(&writer, topic, entry.time.local.date(), &others)).await?;
        if written.model.is_empty() || written.text.trim().is_empty() || written.text == draft.base.words() {
            return Err(PlanProblem::NoOtherWording.into());
        }
        self.set_text(&mut draft, &written);
        reel::add_titles(&mut draft, &self.video_accounts);
        let proposal = proposal(&draft, topic.clone(), written, entry.proposal.picture);
        Ok((draft, proposal))
    }

    #[boxed::boxed]
    async fn another_topic(
        &mut self,
        entry: &Entry,
        cancellation: &Cancellation,
    ) -> Result<(Draft, Proposal), ApiError> {
        if let Some(planned) = cancellation.run(Box::pin(self.planned_topic(entry))).await? {
            return Ok(planned);
        }
        let topic = self.topics(vec![entry.time.local]).await?.pop().flatten().ok_or(PlanProblem::NoOtherTopic)?;
        let written = cancellation.run(Box::pin(self.write_or_quote(&topic, entry.time.local.date()))).await?;
        let photo = self.take_photo(&topic);
        self.draft(topic, written, photo, self.times.variation(entry.time.local), &[]).await
    }

    /// A capable model's post for this draft's slot. `None` if there is no such model, or it fails.
    async fn planned_topic(&self, entry: &Entry) -> Result<Option<(Draft, Proposal)>, ApiError> {
        let engine = &*self.call.engine;
        if !has_capable_model(engine).await? {
            return Ok(None);
        }
        let Ok(model) = Box::pin(Model::open(engine, self.call.persona())).await else { return Ok(None) };
        // without its draft, so that its topic counts as used
        let places = [Place { entry: None, ..entry.clone().into() }];
        let mut week = self.week(&places, self.candidates(self.first_day()).await?).await?.for_writer();
        let reels = if reel::is_reel(engine, entry).await? { Reels::One } else { Reels::None };
        looks::ask_for(&mut week, reels);
        week.used.extend(entry.planned.proposals.iter().map(|earlier| earlier.topic.clone()));
        let Ok(Ok((mut conversation, sheet))) = capable::prepare(&self.call, &model, week.clone()).await else {
            return Ok(None);
        };
        let Ok(Some(answer)) = conversation.first_answer(sheet).await else { return Ok(None) };
        let plan = capable::read(answer, week.today).await?;
        let remarks = Remarks::of(&plan);
        let posts = places.into_iter().zip(plan.posts).collect();
        let CheckedPlan { week, remarks, mut placed, .. } = check(Arc::new(week), remarks, posts).await?;
        for Placed { checked, .. } in &mut placed {
            let has_draft = |other: &Entry| other.is_open() && other.proposal.topic.idea == checked.topic.idea;
            checked.topic.idea = checked.topic.idea.filter(|_| !self.history.iter().any(has_draft));
        }
        let pictures = self.pictures_by_writer(&week, &remarks, &placed).await?;
        let Some((post, picture)) = placed.first().zip(pictures.first()) else { return Ok(None) };
        let composed = self.compose(&week, post, picture, &model.name).await?;
        Ok(Some((composed.draft, composed.proposal)))
    }
}
