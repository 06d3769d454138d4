//! "Plan my week": a topic and a text for each free slot. Nothing is stored until the user accepts one.

use contract::ApiError;
use contract::assistant::{
    AcceptPlannedPost, PlanWeek, PlannedPost, PlannedPostAccepted, Source, SuggestText, WeekPlan,
};
use contract::ideas::GetIdeas;
use contract::posts::SchedulePost;
use contract::queues::NextSlots;
use domain::Mutation;
use domain::document::audience::Audience;
use domain::id::{IdeaId, PersonaId, PostId};
use domain::job::plus;
use domain::post::{Content, Draft};
use engine_core::dispatch::{Call, Handle, handler};
use engine_core::engine::written;
use engine_core::errors::storage;
use engine_planning::ideas::draft_of;

use super::{bad_request, topics};
use crate::ai::suggest::suggest;

const WEEK_S: i64 = 7 * 24 * 60 * 60;
const SLOTS_MAX: u32 = 20;

#[handler]
async fn plan_week(call: &Call, command: PlanWeek) -> Result<WeekPlan, ApiError> {
    let engine = &*call.engine;
    let persona = match command.persona.or(call.persona()) {
        Some(persona) => persona,
        None => only_persona(call).await?,
    };
    let accounts = draft_of(call, Some(persona)).await?.targets.iter().map(|target| target.account).collect();
    let mut slots = call.handle(NextSlots { persona: Some(persona), accounts, limit: SLOTS_MAX }).await?;
    let until = plus(engine.now(), WEEK_S);
    slots.retain(|slot| slot.at <= until);
    slots.dedup_by_key(|slot| slot.at);
    let audiences = engine.documents::<Audience>().await?;
    let audience =
        audiences.iter().find(|audience| audience.text.personas.contains(&persona)).map(|audience| audience.id);
    let mut plan = WeekPlan { persona, free_slots: u32::try_from(slots.len()).unwrap_or(SLOTS_MAX), posts: Vec::new() };
    for (slot, (idea, source)) in slots.into_iter().zip(topics(call, persona).await?) {
        let topic = source.title.clone();
        let request = SuggestText { source: Some(source), persona: Some(persona), audience, ..SuggestText::default() };
        let result = if command.outline_only { None } else { Some(suggest(engine, request.clone()).await?) };
        plan.posts.push(PlannedPost { when: slot.when, at: slot.at, topic, idea, request, result });
    }
    Ok(plan)
}

async fn only_persona(call: &Call) -> Result<PersonaId, ApiError> {
    let mut personas = call.engine.store.personas().await.map_err(|error| storage(&error))?;
    personas.retain(|persona| !persona.deleted);
    match personas.as_slice() {
        [only] => Ok(only.id),
        _ => Err(bad_request("Name the `persona` to plan for.")),
    }
}

/// Up to two trends first, because they fade. Then unused ideas, those furthest along the board first, and the other trends.
async fn topics(call: &Call, persona: PersonaId) -> Result<Vec<(Option<IdeaId>, Source)>, ApiError> {
    let mut trends = topics::rising(&call.engine, persona).await?.into_iter().map(|source| (None, source));
    let mut all: Vec<(Option<IdeaId>, Source)> = trends.by_ref().take(2).collect();
    let board = call.for_persona(Some(persona)).await?.handle(GetIdeas {}).await?;
    let unused = board.columns.into_iter().rev().flat_map(|column| column.ideas).filter(|view| view.status.is_none());
    all.extend(unused.map(|view| {
        let text = view.idea.text;
        let is_link = text.link.starts_with("http") && !text.link.contains(char::is_whitespace);
        let link = if is_link { text.link } else { String::new() };
        (Some(view.idea.id), Source { title: text.title, text: text.note, link })
    }));
    all.extend(trends);
    Ok(all)
}

#[handler]
async fn accept_planned_post(call: &Call, command: AcceptPlannedPost) -> Result<PlannedPostAccepted, ApiError> {
    let mut draft = Draft { base: Content::text(command.text), ..draft_of(call, Some(command.persona)).await? };
    draft.targets.retain(|target| command.accounts.is_empty() || command.accounts.contains(&target.account));
    draft.note_model(&command.model);
    let post = PostId::new(call.engine.fresh_id()?);
    let mutation = match command.idea {
        Some(idea) => Mutation::DraftIdea { idea, post, draft },
        None => Mutation::CreatePost { post, draft },
    };
    let written = written(&call.engine.mutate(mutation).await?, post)?;
    let Some(when) = command.when else { return Ok(PlannedPostAccepted { written, not_scheduled: None }) };
    Ok(match call.handle(SchedulePost { post, read: written.version, when }).await {
        Ok(written) => PlannedPostAccepted { written, not_scheduled: None },
        Err(error) => PlannedPostAccepted { written, not_scheduled: Some(error) },
    })
}
