//! `replace_planned_draft`: another wording, or another topic. A capable writer gets it as a wish, and otherwise the rules help.

use contract::ApiError;
use contract::post_changes::Wish;
use contract::week_plan::{Another, PlanProblem, PlannedDraftReplaced, ReplacePlannedDraft};
use domain::document::chosen_picture::ChosenPicture;
use domain::document::planned_draft::Proposal;
use domain::id::PostId;
use domain::mutation::Since;
use domain::post::Draft;
use domain::{Mutation, Reject};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;

use super::findings::Findings;
use super::runs::{Cancellation, Run};
use super::slots::Place;
use super::stored::{self, Entry};
use super::{Planner, proposal, reel};

const OTHER_WORDS: &str = "Reword the caption thoroughly. Its subject, photo and card stay exactly as they are.";

#[handler]
async fn replace_planned_draft(call: &Call, command: ReplacePlannedDraft) -> Result<PlannedDraftReplaced, ApiError> {
    let (engine, post) = (&*call.engine, command.post);
    let run = Run::of(engine, stored::open(engine, post).await?.persona);
    let cancellation = run.cancellation();
    let _choosing = run.choosing.lock().await;
    let asked = stored::open(engine, post).await?;
    let mut planner = Planner::new(call, Some(asked.persona), &asked.accounts(), asked.time.at).await?;
    let wish = match command.with {
        Another::Wording => Wish::Words(OTHER_WORDS.to_owned()),
        Another::Topic => Wish::AnotherIdea,
    };
    let mut found = Vec::new();
    let (mut draft, proposal) = match (cancellation.run(planner.rewritten(&asked, wish)).await?, command.with) {
        (Some(rewrite), _) => {
            found = rewrite.findings;
            (rewrite.draft, rewrite.proposal)
        }
        (None, Another::Wording) => planner.another_wording(&asked, &cancellation).await?,
        (None, Another::Topic) => planner.another_topic(&asked, &cancellation).await?,
    };
    let findings = Findings { proposal: ChosenPicture::text_of(&proposal), ..Findings::of(&asked) };
    if matches!(command.with, Another::Wording) {
        draft.days = asked.post.draft.days;
    }
    let was_reel = reel::is_reel(engine, &asked).await?;
    let (new, undo) = planner.put(&asked.into(), (draft, proposal)).await?;
    Findings { post: new, ..findings }.add(engine, found).await?;
    if was_reel {
        planner.replace_reel(new, None).await;
    }
    Ok(PlannedDraftReplaced { post: new, undo: undo.first().copied().filter(|_| new == post) })
}

/// The draft as it is now. The model may have written it meanwhile, but what a person typed or kept must not be overwritten.
async fn unchanged(engine: &Engine, asked: &Entry) -> Result<Entry, ApiError> {
    let entry = stored::open(engine, asked.post.id).await?;
    let is_changed_by_hand = entry.is_changed() || entry.has_chosen_picture || entry.is_renamed || entry.is_wished();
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
        let topic = self.topics(vec![entry.time.local]).await?.pop().flatten().ok_or(PlanProblem::NoOtherTopic)?;
        let written = cancellation.run(Box::pin(self.write_or_quote(&topic, entry.time.local.date()))).await?;
        let photo = self.take_photo(&topic);
        self.draft(topic, written, photo, self.times.variation(entry.time.local), &[]).await
    }
}
