use contract::remote_scheduling::{
    AbandonRemoteCopy, ListRemoteWarnings, ListSenders, Sender, SetRemoteScheduling, SyncRemoteSchedule,
};
use contract::{ApiError, Code};
use domain::job::{RemoteChange, RemoteStep};
use domain::{Mutation, Reject};

use super::watch::Retries;
use super::{Survey, follow_now, mutation, place, scheduler_of, server_supports};
use crate::dispatch::{Call, handler};
use crate::errors::storage;
use crate::publisher::unconfirmed::current;

#[handler]
async fn set_remote_scheduling(
    call: &Call,
    SetRemoteScheduling { account, enabled }: SetRemoteScheduling,
) -> Result<(), ApiError> {
    let (engine, t) = (&call.engine, call.engine.texts().remote_scheduling);
    let stored = call.account(account).await?;
    if stored.remote_scheduling == enabled {
        return Ok(());
    }
    if enabled && scheduler_of(engine, &stored).is_none() {
        return Err(ApiError::new(Code::BadRequest, t.no_scheduler()));
    }
    if enabled && !server_supports(engine).await? {
        return Err(ApiError::new(Code::BadRequest, t.server_too_old()));
    }
    engine.mutate(Mutation::RemoteScheduling(RemoteChange::Set { account, enabled })).await.map(drop)
}

#[handler]
async fn list_senders(call: &Call, command: ListSenders) -> Result<Vec<Sender>, ApiError> {
    if command.posts.len() > ListSenders::POSTS_MAX {
        return Err(ApiError::new(Code::BadRequest, "Ask for at most 1,000 posts at a time."));
    }
    let mut jobs = call.engine.store.jobs_of_posts(&command.posts).await.map_err(|error| storage(&error))?;
    jobs.retain(|job| job.state.before_send() || job.remote_copy.is_some());
    jobs.sort_by_key(|job| (job.post, job.account));
    let (survey, organisation) = (Survey::take(&call.engine).await?, call.engine.organisation().await);
    let mut senders = Vec::new();
    for one in survey.load(jobs).await? {
        senders.push(survey.sender(&one, organisation.as_ref()).await?);
    }
    Ok(senders)
}

#[handler]
async fn list_remote_warnings(call: &Call, _: ListRemoteWarnings) -> Result<Vec<Sender>, ApiError> {
    Survey::warnings(&call.engine).await
}

#[handler]
async fn sync_remote_schedule(call: &Call, _: SyncRemoteSchedule) -> Result<Vec<Sender>, ApiError> {
    follow_now(&call.engine).await?;
    Box::pin(place::all(&call.engine, &mut Retries::default())).await?;
    Survey::warnings(&call.engine).await
}

#[handler]
async fn abandon_remote_copy(call: &Call, command: AbandonRemoteCopy) -> Result<(), ApiError> {
    let job = current(&call.engine, command.job).await?;
    let copy = job.remote_copy.as_ref().ok_or(Reject::JobIs { state: job.state })?;
    call.engine.mutate(mutation(&job, &copy.key, RemoteStep::Abandon)).await.map(drop)
}
