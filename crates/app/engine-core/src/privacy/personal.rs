//! Retention in a personal workspace, which has no server to apply it.

use std::time::Duration;

use contract::inbox::SetInboxSettings;
use contract::privacy::{Expired, Privacy};
use contract::{ApiError, Origin, Tag};
use domain::privacy::{Cutoffs, Retention};
use serde_json::json;

use crate::dispatch::{Call, Handle};
use crate::engine::Engine;
use crate::errors::storage;
use crate::inbox::invalid;
use crate::{images, metrics};

/// Holds every period but the inbox's, which is among the inbox's settings.
const SETTING: &str = "retention";
/// Startup comes first.
const FIRST_RUN: Duration = Duration::from_secs(20);
const DAY: Duration = Duration::from_secs(24 * 3600);

/// Runs for as long as this process publishes the workspace, so only one process deletes.
pub(crate) async fn expire_daily(engine: &Engine) {
    engine.ports.clock.sleep(FIRST_RUN).await;
    loop {
        if let Err(error) = Box::pin(engine.apply_personal_retention()).await {
            tracing::warn!(error.code = ?error.code, detail = error.detail.as_deref(), "retention is applied later");
        }
        engine.ports.clock.sleep(DAY).await;
    }
}

fn check(retention: Retention) -> Result<(), ApiError> {
    retention
        .invalid_field()
        .map_or(Ok(()), |field| Err(invalid(field, "A retention period must be 30 to 36,500 days.")))
}

impl Engine {
    pub(crate) async fn personal_retention(&self) -> Result<Retention, ApiError> {
        let stored = self.store.setting(SETTING).await.map_err(|error| storage(&error))?;
        let stored: Retention = stored.and_then(|stored| serde_json::from_value(stored).ok()).unwrap_or_default();
        let messages_days = Some(self.inbox_settings().await?.keep_days).filter(|days| *days > 0);
        Ok(Retention { messages_days, ..stored })
    }

    pub(super) async fn preview_personal_retention(&self, retention: Retention) -> Result<Expired, ApiError> {
        check(retention)?;
        let cutoffs = Cutoffs::of(retention, self.now());
        let expiry = self.store.expiry(&cutoffs).await.map_err(|error| storage(&error))?;
        Ok(Expired {
            posts: expiry.posts.iter().filter(|post| !post.is_reply()).count() as u64,
            files: expiry.files.len() as u64,
            figures: metrics::count_expired(self, cutoffs.figures).await?,
            conversations: self.expired_conversations(cutoffs.messages).await?.len() as u64,
            audit_entries: expiry.entries.len() as u64,
        })
    }

    /// Deletes expired posts, files, history and figures. The inbox deletes its own conversations.
    async fn apply_personal_retention(&self) -> Result<(), ApiError> {
        let retention = self.personal_retention().await?;
        if self.team.is_some() || retention == Retention::default() {
            return Ok(());
        }
        let cutoffs = Cutoffs::of(retention, self.now());
        let deleted = self.store.expire(&cutoffs).await.map_err(|error| storage(&error))?;
        for file in &deleted.files {
            images::remove(&self.folder, *file).await?;
        }
        if deleted.posts.len() + deleted.files.len() + deleted.entries.len() > 0 {
            self.announce(&Tag::ALL, Origin::Scheduler);
        }
        metrics::forget_expired(self, cutoffs.figures).await
    }
}

impl Call {
    pub(super) async fn set_personal_retention(&self, retention: Retention) -> Result<Privacy, ApiError> {
        check(retention)?;
        // Held until both settings are written, so that a mix of old and new periods deletes nothing.
        self.store_retention(Retention { hold: true, ..retention }).await?;
        let keep_days = Some(retention.messages_days.unwrap_or(0));
        self.handle(SetInboxSettings { keep_days, ..SetInboxSettings::default() }).await?;
        self.store_retention(retention).await?;
        self.engine.announce(&[Tag::Inbox], Origin::Shell);
        self.engine.forget_expired_conversations().await?;
        Box::pin(self.engine.apply_personal_retention()).await?;
        Ok(Privacy { retention, delete_at: None })
    }

    async fn store_retention(&self, retention: Retention) -> Result<(), ApiError> {
        let value = json!(Retention { messages_days: None, ..retention });
        self.engine.store.put_setting(SETTING, &value).await.map_err(|error| storage(&error))
    }
}
