//! Deliveries that are past their time and still wait to be sent.

use contract::ApiError;
use contract::posts::{PostLine, Trouble};
use domain::post::PostStatus;
use domain::{Key, Record};

use crate::dispatch::Call;
use crate::errors::storage;
use crate::lines::{Accounts, line_of};

/// Open deliveries that are looked at, the oldest first.
const LOOKED_AT: u64 = 100;

impl Call {
    /// Only those that would go out on request: not one that waits for an approval or for its account.
    pub async fn late(&self, accounts: &Accounts) -> Result<Vec<Trouble>, ApiError> {
        let (now, words) = (self.engine.now(), self.engine.texts().publisher);
        let open = self.engine.store.open_jobs(LOOKED_AT).await.map_err(|error| storage(&error))?;
        let mut late = Vec::new();
        for job in open.into_iter().filter(|job| job.is_late(now) && job.post.is_listed()) {
            let Some(account) = accounts.get(&job.account).filter(|account| account.can_publish()) else { continue };
            let Record::Post(post) = self.engine.record(Key::Post(job.post)).await? else { continue };
            if !post.is_signed() || post.status.is_in_review() {
                continue;
            }
            late.push(Trouble {
                line: PostLine {
                    status: PostStatus::Scheduled,
                    accounts: vec![account.id],
                    networks: vec![account.network],
                    ..line_of(&post, accounts, Vec::new())
                },
                sentence: words.trouble(&job, account),
                profile_url: account.profile.url.clone(),
                job,
            });
        }
        Ok(late)
    }
}
