//! Tests an account's connection without posting, and helps `sendoff verify` to test it with real posts.

mod findings;
mod test_posts;

use contract::ApiError;
use contract::connection_check::{CheckConnection, ConnectionCheck, Status, Topic};
use domain::account::Account;
use domain::network::descriptor::MediaTransport;
use domain::network::inbox::Source;
use domain::post::Content;
use domain::publishing_service::Service;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors;
use engine_core::network::bucket;
use engine_inbox::accounts::inbox_permission_problems;
use networks::inbox::Poll;
use networks::services::access;
use networks::{CallError, Credential};

use self::findings::Findings;
pub use self::test_posts::{ReadBack, test_image};

#[handler]
async fn check_connection(call: &Call, command: CheckConnection) -> Result<ConnectionCheck, ApiError> {
    let (engine, account) = (&call.engine, call.engine.account(command.account).await?);
    if account.removed {
        return Err(domain::Reject::NotFound.into());
    }
    let t = engine.texts().connection_check;
    let mut found = Findings::new(t, &account);
    if account.is_by_hand() {
        found.add(Topic::Token, Status::Unknown, t.manual());
    } else if account.sample {
        found.add(Topic::Token, Status::Unknown, t.sample());
    } else if engine_core::teams::assigned::accounts(engine).await.is_some_and(|here| !here.contains(&account.id)) {
        found.add(Topic::Token, Status::Unknown, t.elsewhere());
    } else if let Some(problem) = engine.plugin_problem(&account).await {
        found.add(Topic::Token, Status::Failed, problem);
    } else {
        match engine.check_account(&account).await {
            Ok(()) => Box::pin(inspect(engine, &call.engine.account(account.id).await?, &mut found)).await?,
            Err(error) => {
                found.login_failed(error)?;
                if let Some(notice) = account.closing_notice() {
                    found.add(Topic::AppMode, Status::Warning, engine.texts().network_guide(notice));
                }
            }
        }
    }
    Ok(found.check)
}

async fn inspect(engine: &Engine, account: &Account, found: &mut Findings<'_>) -> Result<(), ApiError> {
    found.login_works(account, engine.now());
    let credential = engine.credential(account).await?;
    // the inbox knows this only after its next check
    let lacks_messages = match Service::of(account).and_then(|service| engine.services(service).ok()) {
        Some(services) => access::lacks_messages(services, &credential, account.network, engine.now()).await,
        None => false,
    };
    match engine.adapter_of(account).await?.inspect(&credential, engine.now()).await {
        Ok(inspection) => found.inspected(&inspection),
        Err(error) => found.not_inspected(errors::call(&error)),
    }
    let stored = inbox_permission_problems(engine, account).await?;
    let mut problems = Vec::from_iter(stored.into_iter().map(|problem| (problem.text, problem.detail)));
    let allow_messages = engine.texts().inbox.allow_messages(account.network.name());
    if lacks_messages && problems.iter().all(|(text, _)| *text != allow_messages) {
        problems.push((allow_messages, String::new()));
    }
    for (text, detail) in problems {
        found.check.needs_reconnect = true;
        found.add_with(Topic::Permissions, Status::Warning, text, Some(detail));
    }
    if account.has_unified_login() {
        check_messages(engine, account, &credential, found).await?;
    }
    if engine_inbox::sources(account).iter().any(|spec| spec.source == Source::Reviews) {
        check_reviews(engine, account, &credential, found).await?;
    }
    if account.media_transport() == MediaTransport::Fetched {
        check_media_host(engine, account, found).await?;
    }
    Ok(())
}

/// Two steps of Instagram's setup that no permission shows.
async fn check_messages(
    engine: &Engine,
    account: &Account,
    credential: &Credential,
    found: &mut Findings<'_>,
) -> Result<(), ApiError> {
    let (t, adapter, now) = (engine.texts().connection_check, engine.adapter_of(account).await?, engine.now());
    let poll = Poll { source: Source::Messages, cursor: None, since: now, limit: 0 };
    if let Some(inbox) = adapter.inbox()
        && let Err(CallError::Refused { detail, .. }) = inbox.read(credential, poll, now).await
    {
        found.add_with(Topic::Permissions, Status::Warning, t.allow_messages(), Some(detail.to_string()));
    }
    found.add(Topic::AppMode, Status::Unknown, t.inbox_needs_live());
    Ok(())
}

/// Reads the latest reviews, and one of them as a reply would. Nothing is stored or answered.
async fn check_reviews(
    engine: &Engine,
    account: &Account,
    credential: &Credential,
    found: &mut Findings<'_>,
) -> Result<(), ApiError> {
    let t = engine.texts().connection_check;
    let adapter = engine.adapter_of(account).await?;
    let Some(inbox) = adapter.inbox() else { return Ok(()) };
    let read = async {
        let poll = Poll { source: Source::Reviews, cursor: None, since: engine.now(), limit: 0 };
        let messages = inbox.read(credential, poll, engine.now()).await?.value.messages;
        let reviews = Vec::from_iter(messages.into_iter().filter(|one| !one.is_own).map(|one| one.target));
        if let Some(latest) = reviews.first() {
            inbox.recheck(credential, std::slice::from_ref(latest), engine.now()).await?;
        }
        Ok::<_, CallError>(reviews.len())
    };
    match read.await {
        Ok(count) => found.add(Topic::Permissions, Status::Ok, t.reviews_read(count)),
        Err(error) => {
            found.add_with(Topic::Permissions, Status::Warning, t.reviews_failed(), Some(errors::detail(&error)))
        }
    }
    Ok(())
}

async fn check_media_host(engine: &Engine, account: &Account, found: &mut Findings<'_>) -> Result<(), ApiError> {
    let (t, name) = (engine.texts().connection_check, found.name);
    let takes_text = domain::content_violations(account, &Content::text("Text"), |_| None).is_empty();
    let unusable = if takes_text { Status::Warning } else { Status::Failed };
    let is_service = Service::of(account).is_some();
    let needs_public_url = is_service && bucket::public_url(engine).await?.is_none();
    match (bucket::read(engine).await?, bucket::https_team_server(engine)) {
        (Some(_), None) if needs_public_url => found.add(Topic::Media, unusable, t.needs_public_url(name)),
        (Some(_), Some(server)) if needs_public_url => {
            found.add(Topic::Media, Status::Unknown, t.team_server(name, &server))
        }
        (Some(bucket), _) => match bucket::probe(engine, &bucket).await {
            Ok(()) if bucket.endpoint.starts_with("https://") => {
                found.add(Topic::Media, Status::Ok, t.bucket_works(name))
            }
            Ok(()) => found.add(Topic::Media, Status::Warning, t.bucket_not_public(name)),
            Err(error) => found.add_with(Topic::Media, unusable, t.bucket_failed(), error.detail),
        },
        (None, Some(server)) => found.add(Topic::Media, Status::Unknown, t.team_server(name, &server)),
        (None, None) if !account.needs_media_host(true) => {
            found.add(Topic::Media, Status::Warning, t.only_videos(name))
        }
        (None, None) => found.add(Topic::Media, unusable, t.no_media_host(name)),
    }
    Ok(())
}
