//! Follows the server's erasures on this computer. A pull replaces the records; this removes the traces around them.

use std::collections::BTreeSet;

use contract::{ApiError, Origin, Tag};
use domain::id::{MediaId, PostId};
use domain::{Key, Record};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use store::{Pulled, Store, StoreError};

use super::exchange::Exchanged;
use super::team::Team;
use crate::engine::Engine;
use crate::errors::{self, storage};
use crate::host::Host;
use crate::images;

/// The setting that holds [`Due`].
const DUE: &str = "purge_due";

/// What is left to remove. It is stored before the pull is applied, so a crash loses nothing.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct Due {
    /// A member deleted their account.
    member: bool,
    posts: BTreeSet<PostId>,
    files: BTreeSet<MediaId>,
}

async fn due(store: &Store) -> Result<Due, StoreError> {
    Ok(store.setting(DUE).await?.and_then(|due| serde_json::from_value(due).ok()).unwrap_or_default())
}

/// Notes what a pull is about to erase.
pub(super) async fn note(store: &Store, pulled: &Pulled) -> Result<(), StoreError> {
    let mut member = false;
    for row in &pulled.rows {
        if let Record::Member(new) = &row.record
            && new.is_erased()
            && let Some(Record::Member(old)) = store.record(row.record.key()).await?
        {
            member |= !old.is_erased();
        }
    }
    if !member && pulled.exits.is_empty() {
        return Ok(());
    }
    let mut due = due(store).await?;
    due.member |= member;
    for exit in &pulled.exits {
        match exit.key {
            Key::Post(post) => due.posts.insert(post),
            Key::Media(file) => due.files.insert(file),
            _ => false,
        };
    }
    store.put_setting(DUE, &json!(due)).await
}

/// Removes what [`note`] found, after a successful sync.
pub(super) async fn run(engine: &Engine, done: &Exchanged) -> Result<(), ApiError> {
    let store = &engine.store;
    let mut due = due(store).await.map_err(|error| storage(&error))?;
    if due == Due::default() {
        return Ok(());
    }
    if due.member {
        // a device that was away for months pulls everything again and gets no exit rows
        due.files.extend(done.taken.touched.iter().filter_map(|key| match key {
            Key::Media(file) => Some(*file),
            _ => None,
        }));
    }
    let mut removed = Vec::new();
    for file in due.files {
        if store.record(Key::Media(file)).await.map_err(|error| storage(&error))?.is_none() {
            images::remove(&engine.folder, file).await?;
            removed.push(file);
        }
    }
    store.forget_sent_files(&removed).await.map_err(|error| storage(&error))?;
    let posts: Vec<PostId> = due.posts.into_iter().collect();
    store.forget_history_of(&posts).await.map_err(|error| storage(&error))?;
    if due.member {
        // the server has also removed the member from the texts of figures and replies
        crate::metrics::share_quietly(engine).await;
        crate::inbox::share_quietly(engine).await;
        store.purge_history().await.map_err(|error| storage(&error))?;
        store.renew_backups(engine.now()).await.map_err(|error| errors::open(&error))?;
        engine.announce(&Tag::ALL, Origin::Shell);
    }
    store.put_setting(DUE, &json!({})).await.map_err(|error| storage(&error))
}

/// Whether this computer's session ended because its account was deleted.
pub(super) async fn account_is_erased(engine: &Engine, team: &Team) -> bool {
    let path = format!("/erasures/{}", engine.person);
    // an explicit answer, so that no proxy's or hotel's page is taken for one
    let answer = team.link.server.json::<Value>(None, "GET", &path, None).await;
    answer.is_ok_and(|answer| answer.get("erased") == Some(&json!(engine.person)))
}

impl Host {
    /// Removes a deleted account from this computer: its organisations, its session and its name.
    pub(crate) async fn forget_account(&self, server: &str) -> Result<(), ApiError> {
        let teams = self.teams();
        for team in teams.teams().await?.into_iter().filter(|team| team.server == server) {
            teams.drop_team(team.organisation).await?;
        }
        // the task of another organisation may have come first
        if let Ok(link) = teams.link(server).await {
            link.end().await?;
        }
        teams.forget_server(server).await?;
        teams.own().announce(&Tag::ALL, Origin::Shell);
        Ok(())
    }
}
