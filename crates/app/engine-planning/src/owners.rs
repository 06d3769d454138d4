//! The commands that assign records to a persona and list what has none.

use std::collections::BTreeMap;

use contract::ApiError;
use contract::owners::{AssignPersona, KeepItemsPrivate, ListShared, SharedData, SharedGroup, SharedItem, SharedKind};
use contract::program::Saved;
use domain::document::Type;
use domain::owners::{Assignment, Assignments, OnlyPersona, Ownership, TOGETHER_MAX};
use domain::{Home, Mutation, Record, Scope};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// The setting with the [`Notice`].
const NOTICE: &str = "newly_private";

/// The setting with the [`OnlyPersona::since`] for which the notice began again.
const NOTICED_SINCE: &str = "newly_private_since";

/// Today's list of the items that lost readers. Later items never had any.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Notice {
    MadeUntil(Timestamp),
    Done,
}

#[handler]
async fn assign_persona(call: &Call, command: AssignPersona) -> Result<Saved, ApiError> {
    let AssignPersona { items, persona } = command;
    let assignment = |key| Assignment { key, personas: Vec::from_iter(persona), shared: persona.is_none() };
    call.saved(Mutation::AssignOwners(Assignments { items: items.into_iter().map(assignment).collect() })).await
}

#[handler]
async fn keep_items_private(call: &Call, _: KeepItemsPrivate) -> Result<(), ApiError> {
    call.engine.put_setting(NOTICE, &Notice::Done).await
}

#[handler]
async fn list_shared(call: &Call, command: ListShared) -> Result<SharedData, ApiError> {
    let engine = &*call.engine;
    if !command.newly_private {
        return without_persona(engine, None).await;
    }
    let Some(Notice::MadeUntil(until)) = notice(engine).await? else { return Ok(SharedData { groups: Vec::new() }) };
    let listed = without_persona(engine, Some(until)).await?;
    if listed.groups.is_empty() {
        engine.put_setting(NOTICE, &Notice::Done).await?;
    }
    Ok(listed)
}

/// It begins once there is somebody whom an unassigned item doesn't reach.
/// It begins again when a deletion leaves one persona, whose owner would expect it to get everything.
async fn notice(engine: &Engine) -> Result<Option<Notice>, ApiError> {
    let personas = engine.store.personas().await.map_err(storage)?;
    let alone_since = OnlyPersona::after_others(&personas).map(|only| only.since);
    let begins_again = alone_since.is_some() && alone_since != engine.setting::<Timestamp>(NOTICED_SINCE).await?;
    if !begins_again && let Some(notice) = engine.setting::<Notice>(NOTICE).await? {
        return Ok(Some(notice));
    }
    if engine.team.is_some() && (engine.is_limited().await || !engine.has_everything().await) {
        return Ok(None);
    }
    let members = engine.store.members().await.map_err(storage)?;
    let limits_somebody = members.iter().any(|member| member.is_active() && !member.holds_all());
    if !limits_somebody && personas.len() < 2 {
        return Ok(None);
    }
    let notice = Notice::MadeUntil(engine.now());
    engine.put_setting(NOTICE, &notice).await?;
    if let Some(since) = alone_since {
        engine.put_setting(NOTICED_SINCE, &since).await?;
    }
    Ok(Some(notice))
}

/// With `until`, only what was made by then, and is neither assigned nor shared.
async fn without_persona(engine: &Engine, until: Option<Timestamp>) -> Result<SharedData, ApiError> {
    let mut groups = BTreeMap::new();
    let mut add = |record: Record| {
        let is_listed = matches!(record.home(), Home::Scope(home) if [Scope::Organisation, Scope::UNASSIGNED].contains(&home))
            && until.is_none_or(|until| record.undecided_since().is_some_and(|created_at| created_at <= until));
        let Some((kind, title)) = describe(&record).filter(|_| is_listed) else { return };
        let group = groups.entry(kind).or_insert(SharedGroup { kind, count: 0, items: Vec::new() });
        group.count += 1;
        if group.items.len() < TOGETHER_MAX {
            // a file stays shared while a shared post uses it
            let claims = record.owners().and_then(|owners| owners.file.as_deref());
            let in_use = claims.is_some_and(|claims| claims.uses.contains_key(&Scope::Organisation));
            let assignable = record.is_assignable() && !in_use;
            group.items.push(SharedItem { key: record.key(), title, assignable, private: record.is_unassigned() });
        }
    };
    engine.store.each_unowned(&mut add).await.map_err(storage)?;
    Ok(SharedData { groups: groups.into_values().collect() })
}

/// `None` for settings and other records that aren't anybody's content.
fn describe(record: &Record) -> Option<(SharedKind, String)> {
    Some(match record {
        Record::Account(account) => (SharedKind::Accounts, account.profile.handle.clone()),
        Record::Post(post) => (SharedKind::Posts, post.draft.shown_title()),
        Record::Series(series) => (SharedKind::Posts, series.draft.shown_title()),
        Record::Media(media) => (SharedKind::Files, media.name.clone()),
        Record::Idea(idea) => (SharedKind::Ideas, idea.text.title.clone()),
        Record::Entry(entry) => (SharedKind::Notes, entry.text.title.clone()),
        Record::Queue(queue) => (SharedKind::Queues, queue.text.name.clone()),
        Record::Snippet(snippet) => (SharedKind::Snippets, snippet.text.name.clone()),
        Record::Document(document) => {
            let kind = match Type::of(&document.kind).filter(|kind| kind.ownership() != Ownership::Shared)? {
                Type::Contact => SharedKind::Contacts,
                Type::Audience => SharedKind::Audiences,
                Type::Campaign => SharedKind::Campaigns,
                Type::Automation => SharedKind::Automations,
                Type::SavedSearch | Type::Competitor | Type::TrendSource => SharedKind::Sources,
                Type::IdeaDay | Type::IdeaPhoto | Type::ImageCard | Type::Subtitles | Type::ModelPolicy => return None,
                Type::SuggestedIdea | Type::CardDesign | Type::Reel => return None,
                _ => SharedKind::Other,
            };
            (kind, document.title())
        }
        _ => return None,
    })
}
