//! Asks the network for a post whose answer was lost.

use std::time::Duration;

use contract::ApiError;
use domain::Mutation;
use domain::account::Account;
use domain::job::{Claims, Job, JobState, Lookup};
use domain::network::Network;
use domain::publishing_service::Service;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use fail::fail_point;
use jiff::Timestamp;
use networks::{Adapter, Credential};

use super::{deliver, kind, notices, remote_scheduling, similar, step_noting};

/// "It is not there" lets the same request go again once the wall clock shows that enough time has passed; shortly after somebody
/// set that clock it shows nothing.
pub(super) async fn look_up(engine: &Engine, job: Job, steady_for: impl Fn(Duration) -> bool) {
    let Some((_, account)) = deliver::load(engine, &job).await else { return };
    let Some(part) = job.next_part().and_then(|next| job.parts.get(next)) else { return };
    let (Some(request), Some(ticket)) = (&part.request, part.first_ticket_at) else { return };
    let found = match ask(engine, &job, &account, (request, &part.key), ticket).await {
        Ok(Lookup::Similar { posts }) => {
            let detail = similar::record(engine, &job, posts).await;
            // if it is ours, Mastodon answers the repeat with it. The job's rules allow a repeat only while the key is known
            let key_decides =
                account.network == Network::Mastodon && Service::of(&account).is_none() && account.honours_keys();
            Ok(if key_decides { Lookup::Absent } else { Lookup::Unknown { detail } })
        }
        found => found,
    };
    let wait = Duration::from_secs((Job::TICKET_S + account.network.repeat_after_s()).unsigned_abs());
    let found = match found {
        Ok(Lookup::Absent) if !steady_for(wait) => {
            Lookup::Unknown { detail: engine.texts().publisher.clock_changed().to_owned() }
        }
        Ok(Lookup::Failed { detail }) if !remote_scheduling::server_supports(engine).await.unwrap_or(false) => {
            Lookup::Unknown { detail }
        }
        Ok(found) => found,
        Err(error) => Lookup::Unknown { detail: error.message },
    };
    fail_point!("publisher-looked-up");
    let detail = match &found {
        Lookup::Unknown { detail } | Lookup::Unknowable { detail } | Lookup::Failed { detail } => detail.clone(),
        _ => String::new(),
    };
    let Some(after) = step_noting(engine, Mutation::LookedUp { job: job.id, found }, detail).await else { return };
    match after.state {
        JobState::Published => notices::published(engine, &after).await,
        JobState::Unsure => notices::unsure(engine, &after).await,
        // its text changed while nobody knew that a part of it is out
        JobState::Refused => notices::failed(engine, &after).await,
        _ => {}
    }
}

pub(super) async fn ask(
    engine: &Engine,
    job: &Job,
    account: &Account,
    (request, key): (&str, &str),
    ticket: Timestamp,
) -> Result<Lookup, ApiError> {
    let adapter = engine.adapter_of(account).await?;
    let credential = engine.credential(account).await?;
    kind::look_up(engine, job, (&*adapter, &credential), (request, key), ticket).await
}

/// Looks among the account's posts that belong to no other delivery.
pub(super) async fn among_posts(
    engine: &Engine,
    job: &Job,
    (adapter, credential): (&dyn Adapter, &Credential),
    (request, key): (&str, &str),
    ticket: Timestamp,
) -> Result<Lookup, ApiError> {
    let before = claims(engine, job, ticket).await?;
    let found = adapter.look_up_among(credential, request, key, &before, ticket, engine.now()).await;
    if !matches!(found, Lookup::Found { .. }) {
        return Ok(found);
    }
    // another delivery may have been sent while the network was answering: its post is not ours either
    let after = claims(engine, job, ticket).await?;
    if after == before {
        return Ok(found);
    }
    let again = adapter.look_up_among(credential, request, key, &after, ticket, engine.now()).await;
    let detail = engine.texts().publisher.other_post_meanwhile().to_owned();
    Ok(if again == found { found } else { Lookup::Unknown { detail } })
}

pub(super) async fn claims(engine: &Engine, job: &Job, ticket: Timestamp) -> Result<Claims, ApiError> {
    let others = engine.store.jobs_sent_since(job.account, Claims::since(ticket)).await;
    let mut claims = Claims::against(job, &others.map_err(storage)?);
    // two parts of a thread may have the same text
    let own = job.parts.iter().filter_map(|part| part.remote.as_ref()).filter(|remote| !remote.id.is_empty());
    claims.taken.extend(own.map(|remote| remote.id.clone()));
    Ok(claims)
}
