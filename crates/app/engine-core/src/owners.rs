//! Moves a personal workspace's records to the personas that they belong to. In an organisation, the server does that.

use contract::{ApiError, Origin, Tag};
use serde_json::json;

use crate::engine::Engine;
use crate::errors::storage;

/// The setting with the fingerprint of the last update.
pub(crate) const UPDATED: &str = "owners_updated";

impl Engine {
    /// Does nothing unless an account's personas have changed. After a failure, the next start tries again.
    #[boxed::boxed]
    pub(crate) async fn update_owners(&self) {
        if self.organisation_id().is_none()
            && let Err(error) = self.try_update_owners().await
        {
            tracing::warn!(error.code = ?error.code, "records weren't assigned to their personas");
        }
    }

    async fn try_update_owners(&self) -> Result<(), ApiError> {
        let failed = |error| storage(&error);
        let personas = self.store.personas().await.map_err(failed)?;
        if personas.is_empty() {
            return Ok(());
        }
        let accounts = self.store.accounts().await.map_err(failed)?;
        let fingerprint = json!(domain::owners::fingerprint(&personas, accounts.iter().map(|account| account.id)));
        if self.store.setting(UPDATED).await.map_err(failed)?.as_ref() == Some(&fingerprint) {
            return Ok(());
        }
        let updates = self.store.survey_owners().await.map_err(failed)?.finish();
        if !updates.is_empty() {
            for update in updates {
                self.mutate(update).await?;
            }
            self.announce(&[Tag::Posts, Tag::Media, Tag::Queues, Tag::Ideas, Tag::Documents], Origin::Scheduler);
        }
        self.store.put_setting(UPDATED, &fingerprint).await.map_err(failed)
    }
}
