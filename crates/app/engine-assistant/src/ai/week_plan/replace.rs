//! `replace_planned_draft`: another wording, or another topic.

use contract::ApiError;
use contract::week_plan::{Another, PlanProblem, PlannedDraftReplaced, ReplacePlannedDraft};
use domain::document::planned_draft::Proposal;
use domain::post::Draft;
use domain::{Mutation, Reject};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;

use super::runs::{Cancellation, Run};
use super::stored::{self, Entry};
use super::{Planner, proposal};

#[handler]
async fn replace_planned_draft(call: &Call, command: ReplacePlannedDraft) -> Result<PlannedDraftReplaced, ApiError> {
    let (engine, post) = (&*call.engine, command.post);
    let run = Run::of(engine, stored::open(engine, post).await?.persona);
    let cancellation = run.cancellation();
    let _choosing = run.choosing.lock().await;
    let asked = stored::open(engine, post).await?;
    let mut planner = Planner::new(call, Some(asked.persona), &asked.accounts(), asked.time.at).await?;
    let (draft, proposal) = match command.with {
        Another::Wording => planner.another_wording(&asked, &cancellation).await?,
        Another::Topic => planner.another_topic(&asked, &cancellation).await?,
    };
    let entry = unchanged(engine, &asked).await?;
    if proposal.topic.idea != entry.proposal.topic.idea {
        let new = stored::next_id(engine, entry.persona, entry.time.at).await?;
        if !stored::add(engine, new, entry.when(), (draft, proposal)).await? {
            return Err(Reject::Exists.into());
        }
        engine.mutate(Mutation::DeletePost { post }).await?;
        return Ok(PlannedDraftReplaced { post: new, undo: None });
    }
    entry.propose(engine, proposal).await?;
    let done = engine.mutate(Mutation::EditDraft { post, read: entry.post.version, draft, since: None }).await?;
    Ok(PlannedDraftReplaced { post, undo: done.undo() })
}

/// The draft as it is now. The model may have written it meanwhile, but what a person typed must not be overwritten.
async fn unchanged(engine: &Engine, asked: &Entry) -> Result<Entry, ApiError> {
    let entry = stored::open(engine, asked.post.id).await?;
    if entry.is_edited() && entry.post.draft != asked.post.draft {
        return Err(Reject::Stale { read: asked.post.version, current: entry.post.version }.into());
    }
    Ok(entry)
}

impl Planner {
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
        let proposal = proposal(&draft, topic.clone(), written, entry.proposal.picture);
        Ok((draft, proposal))
    }

    #[boxed::boxed]
    async fn another_topic(
        &mut self,
        entry: &Entry,
        cancellation: &Cancellation,
    ) -> Result<(Draft, Proposal), ApiError> {
        let topic = self.topics(vec![entry.time.local]).await?.pop().flatten().ok_or(PlanProblem::NoOtherTopic)?;
        let written = cancellation.run(Box::pin(self.write_or_quote(&topic, entry.time.local.date()))).await?;
        let photo = self.take_photo(&topic);
        self.draft(topic, written, photo, &[]).await
    }
}
