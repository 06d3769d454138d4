//! Figures of posts and accounts: collecting, storing, sharing and summing them up (ADR 86, ADR 87).

mod background;
mod collect;
mod edit;
mod history;
mod imports;
mod inbox;
mod insights;
mod link;
mod query;
mod replies;
mod search;
mod share;
mod status;
mod sums;
mod tables;
mod unmeasured;
mod write;

pub(crate) use self::background::keep;
pub(crate) use self::collect::detail;
pub(crate) use self::share::{CURSOR, SYNC_LOCK, count_expired, forget_expired, share_quietly};
pub use self::tables::{Changes, Columns, StoredDay, json, text};
pub use self::write::{Import, Readings};
use crate::engine::Engine;

impl Engine {
    pub async fn has_metrics(&self) -> Result<bool, contract::ApiError> {
        Ok(!self.metric_rows("SELECT 1 FROM bulk_metric_day LIMIT 1", Vec::new(), |_| Ok(())).await?.is_empty())
    }
}
