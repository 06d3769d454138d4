//! Finds the accounts behind the handles in a text.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use domain::text::bluesky::{Feature, facets};
use jiff::Timestamp;
use serde_json::Value;

use super::Bluesky;
use super::identity::Resolved;
use super::stored::Stored;
use crate::error::CallError;
use crate::wire;

/// `handle` to DID, for the handles that lead somewhere.
pub(super) type Mentioned = BTreeMap<String, String>;

/// Seconds before each round of look-ups.
const ROUNDS_S: [u64; 3] = [0, 1, 3];

impl Bluesky {
    /// A handle whose look-up failed is tried again, and stays plain text if it never leads anywhere. A server that cannot be asked
    /// stops the preparation, because a mention must not get lost for that.
    pub(super) async fn resolve_mentions(
        &self,
        stored: &Stored,
        text: &str,
        now: Timestamp,
    ) -> Result<Mentioned, CallError> {
        let mut open: BTreeSet<String> = mentions(text).map(|(_, handle)| handle).collect();
        let mut mentioned = Mentioned::new();
        for pause in ROUNDS_S {
            if open.is_empty() {
                break;
            }
            wire::pause_for(Duration::from_secs(pause)).await;
            for handle in std::mem::take(&mut open) {
                match self.try_handle(&stored.pds, &handle, now).await? {
                    Resolved::To(did) => drop(mentioned.insert(handle, did)),
                    Resolved::Failed => drop(open.insert(handle)),
                    Resolved::Nobody => {}
                }
            }
        }
        Ok(mentioned)
    }
}

/// Each handle in lower case, with the byte at which it starts.
fn mentions(text: &str) -> impl Iterator<Item = (u64, String)> {
    facets(text).into_iter().filter_map(|facet| match facet.feature {
        Feature::Mention { handle } => Some((facet.start as u64, handle.to_ascii_lowercase())),
        _ => None,
    })
}

/// The handles in a frozen request that have no facet.
pub(super) fn plain(request: &str) -> Vec<String> {
    let Ok(request) = serde_json::from_str::<Value>(request) else { return Vec::new() };
    let text = request.pointer("/record/text").and_then(Value::as_str).unwrap_or_default();
    let written = request.pointer("/record/facets").and_then(Value::as_array).into_iter().flatten();
    let byte = |facet: &Value, end: &str| facet.get("index")?.get(end)?.as_u64();
    let linked: Vec<_> = written.filter_map(|facet| Some(byte(facet, "byteStart")?..byte(facet, "byteEnd")?)).collect();
    let plain = mentions(text).filter(|(start, _)| !linked.iter().any(|range| range.contains(start)));
    plain.map(|(_, handle)| handle).collect::<BTreeSet<_>>().into_iter().collect()
}
