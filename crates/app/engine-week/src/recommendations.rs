//! Following a recommendation. `engine_insights` finds it and starts its draft, which is then written like a planned one.

use contract::ApiError;
use contract::assistant::Source;
use contract::posts::{CreatePost, Written};
use contract::recommendations::{FollowRecommendation, Subject};
use contract::week_plan::{DraftWeek, Topic, TopicKind};
use domain::id::{AccountId, PostId};
use domain::post::{Content, Draft};
use domain::{Key, Mutation, Record};
use engine_assistant::ai::jobs::Job;
use engine_assistant::ai::model::has_model;
use engine_core::dispatch::{Call, handler};
use engine_insights::recommendations::start::{About, start};
use engine_insights::recommendations::{find, settle};

use crate::planner::draft_about;

#[handler]
async fn follow_recommendation(call: &Call, command: FollowRecommendation) -> Result<Written, ApiError> {
    let engine = &*call.engine;
    let recommendation = find(call, &command.key).await?;
    if let Subject::PlanWeek { persona } = recommendation.subject {
        let week = call.handle(DraftWeek { persona: Some(persona), ..DraftWeek::default() }).await?;
        if let Some(first) = week.added.first()
            && let Record::Post(post) = engine.record(Key::Post(*first)).await?
        {
            return Ok(Written { post: post.id, version: post.version, status: post.status, undo: None });
        }
    }
    let (draft, about) = start(call, &recommendation).await?;
    let job = Job::begin(engine, Some(command.job()))?;
    let draft = job.run(Box::pin(write(call, draft, about))).await?;
    let written = match recommendation.subject {
        Subject::UnusedIdea { idea } => {
            let post = PostId::new(engine.fresh_id()?);
            call.write(post, Mutation::DraftIdea { idea, post, draft }).await?
        }
        _ => call.handle(CreatePost { draft }).await?,
    };
    settle(engine, recommendation).await?;
    Ok(written)
}

/// A missing or failing model leaves the source's words.
async fn write(call: &Call, mut draft: Draft, about: About) -> Result<Draft, ApiError> {
    let accounts: Vec<AccountId> = draft.targets.iter().map(|target| target.account).collect();
    let topic = match about {
        About::Nothing => return Ok(draft),
        About::Topic(topic) => *topic,
        About::Anything => match draft_about(call, draft.persona, &accounts, None).await? {
            Some(found) => return Ok(found),
            None => {
                let question = call.engine.texts().recommendations.opening_question().to_owned();
                draft.base = Content::text(question.clone());
                let source = Source { title: question, text: String::new(), link: String::new() };
                Topic { kind: TopicKind::Audience, source, needs_writing: true, ..Topic::default() }
            }
        },
    };
    if !has_model(&call.engine, draft.persona).await {
        return Ok(draft);
    }
    let Some(mut written) = draft_about(call, draft.persona, &accounts, Some(topic)).await? else {
        return Ok(draft);
    };
    // an idea keeps its own photo
    if let Some(own) = draft.base.parts.first().filter(|part| !part.images.is_empty()) {
        let variants = written.targets.iter_mut().filter_map(|target| target.variant.as_mut());
        for part in variants.chain([&mut written.base]).filter_map(|content| content.parts.first_mut()) {
            part.images.clone_from(&own.images);
        }
    }
    Ok(Draft { base: written.base, targets: written.targets, assisted_by: written.assisted_by, ..draft })
}
