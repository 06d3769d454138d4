//! What few stories have: a disk that is full, programs of other versions, and more work than one push carries.

use anyhow::Result;
use domain::Mutation;
use domain::id::PostId;
use engine::teams::NotExchanged;
use store::StoreError;
use uuid::Uuid;

use super::{Told, World};
use crate::check;
use crate::disk::Full;
use crate::line::Odds;
use crate::office::{BAKERY, draft};

/// Pages of SQLite that a disk has left at most: some writes of an exchange get through, and then one does not.
const LEFT_MAX: usize = 60;
const PAGE: u64 = 4_096;

impl World {
    /// The disk fills up during an exchange, and has room again afterwards.
    #[cfg_attr(not(unix), expect(clippy::drop_non_drop, reason = "only Unix has a limit to lift"))]
    pub(super) async fn disk_is_full(&mut self, at: usize) -> Told {
        let desk = self.desk(at)?;
        let line = self.line(desk, self.odds, self.office.now()?);
        let full = Full::behind(&desk.dir, self.random.below(LEFT_MAX) as u64 * PAGE)?;
        let exchanged = line.exchange().await?;
        drop(full);
        let failed = match exchanged {
            Ok(done) if done.mended == 0 => false,
            Err(NotExchanged::Later(_)) => false,
            Err(NotExchanged::Store(StoreError::DiskFull | StoreError::Io { .. })) => true,
            other => return Ok((String::new(), Some(format!("desk {at} ends with {other:?} on a full disk")))),
        };
        let wrong = check::view(desk, &line.unsent()).await?;
        if failed {
            self.count("an exchange ended at a full disk");
        }
        Ok((format!("desk {at}: failed: {failed}"), wrong))
    }

    /// For one exchange the server is older than the desk, or the desk too old for it, as while they are renewed one after the other.
    pub(super) async fn versions_differ(&mut self, at: usize) -> Told {
        let version = if self.random.percent(60) { wire::MUTATION_VERSION + 1 } else { wire::MUTATION_VERSION_MIN - 1 };
        let desk = self.desk(at)?;
        let line = self.line(desk, Odds { version: Some(version), ..self.odds }, self.office.now()?);
        let waits = match line.exchange().await? {
            Ok(done) if done.mended == 0 => done.server_is_older,
            Err(NotExchanged::Later(_)) => false,
            Err(NotExchanged::UpgradeRequired) if version < wire::MUTATION_VERSION_MIN => true,
            other => return Ok((String::new(), Some(format!("desk {at} of version {version} ends with {other:?}")))),
        };
        let wrong = check::view(desk, &line.unsent()).await?;
        if waits {
            self.count("work waited for another version");
        }
        Ok((format!("desk {at}: as version {version}, waits: {waits}"), wrong))
    }

    /// Once in a story a table is imported, with more rows than fit into a push.
    pub(super) async fn floods(&mut self, at: usize) -> Result<String> {
        const COUNTED: &str = "a giant batch was written";
        if self.seen.contains_key(COUNTED) {
            return Ok("one was enough".to_owned());
        }
        let (now, count) = (self.office.now()?, wire::push::MUTATIONS_MAX + self.random.below(20));
        for number in 0..count {
            let post = PostId::new(Uuid::from_u128(8_000_000_000 + number as u128));
            let create = Mutation::CreatePost { post, draft: draft(&[self.word('g')], Some(BAKERY)) };
            if let Err(reject) = self.desk(at)?.does(&create, now).await? {
                return Ok(format!("refused: {reject}"));
            }
        }
        self.count(COUNTED);
        Ok(format!("{count} posts"))
    }
}
