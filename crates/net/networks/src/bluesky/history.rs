//! The account's posts as its own server lists them (`com.atproto.repo.listRecords`). An AppView may lag behind.

use egress::Request;
use jiff::Timestamp;
use serde_json::Value;

use super::Bluesky;
use super::record::COLLECTION;
use super::stored::Stored;
use crate::error::CallError;
use crate::reader::{Fields as _, OwnPost, PAGE_BYTES, unexpected};
use crate::wire;

const PAGES_MAX: usize = 50;

impl Bluesky {
    /// Records are ordered by their keys, and Sendoff chooses a key when it schedules the post.
    pub(super) async fn history(
        &self,
        stored: &Stored,
        since: Timestamp,
        now: Timestamp,
    ) -> Result<Vec<OwnPost>, CallError> {
        let (mut posts, mut cursor) = (Vec::new(), None::<String>);
        for _ in 0..PAGES_MAX {
            let request =
                Request::get(stored.pds.at("/xrpc/com.atproto.repo.listRecords")).max_response_bytes(PAGE_BYTES);
            let request = request.query("repo", &stored.did).query("collection", COLLECTION).query("limit", "100");
            let response = self.egress.send(cursor.iter().fold(request, |get, at| get.query("cursor", at))).await?;
            wire::judge(&response, now, &[]).call()?;
            let page: Value = wire::read(&response)?;
            let records = page.get("records").and_then(Value::as_array).ok_or_else(|| unexpected("records"))?;
            let before = posts.len();
            posts.extend(
                records.iter().filter_map(|record| self.own_post(stored, record)).filter(|post| post.at >= since),
            );
            cursor = page.text("/cursor").map(str::to_owned);
            if cursor.is_none() || posts.len() == before {
                return Ok(posts);
            }
        }
        Err(unexpected("last page"))
    }

    fn own_post(&self, stored: &Stored, record: &Value) -> Option<OwnPost> {
        let (_, key) = record.text("/uri")?.rsplit_once('/')?;
        let remote = self.remote_of(stored, key, record.text("/cid")?);
        Some(OwnPost { remote, at: record.time("/value/createdAt")?, text: record.text("/value/text")?.to_owned() })
    }
}
