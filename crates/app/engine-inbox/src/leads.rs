//! The enquiries and bookings that members marked.
//!
//! Such a mark has no name and no text, so it outlasts the retention of its conversation. Erasure removes it.

use std::ops::Range;

use contract::ApiError;
use domain::id::{AccountId, ConversationId, PostId};
use domain::inbox::Lead;
use engine_core::bulk::{json, text};
use engine_core::engine::Engine;
use jiff::Timestamp;

use crate::access::inbox_access;

/// The marks of the accounts in value 1. The index has all that this reads.
macro_rules! marks {
    () => {
        " FROM (SELECT account, owner, data ->> '$.mark.value.kind' AS kind, data ->> '$.mark.value.at' AS at, \
             data ->> '$.mark.value.post' AS post FROM bulk_inbox_state INDEXED BY bulk_inbox_state_lead \
           WHERE key GLOB 'lead/*' AND account IN (SELECT value FROM json_each(?1))) WHERE kind IN ('enquiry', 'booking')"
    };
}

/// Those from time 2 until time 3, and the first earlier one of each group. Values 4 and 5 split the groups by post and conversation.
const LEADS: &str = concat!(
    "SELECT account, owner, kind = 'booking', at, post",
    marks!(),
    " AND at >= ?2 AND at < ?3 UNION ALL SELECT account, owner, kind = 'booking', min(at), post",
    marks!(),
    " AND at >= '1970' AND at < ?2 GROUP BY account, kind, iif(?4, post, NULL), iif(?5, owner, NULL)"
);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MarkedLead {
    pub account: AccountId,
    /// Retention may have deleted it.
    pub conversation: ConversationId,
    pub kind: Lead,
    /// When the person wrote. It counts for that day.
    pub at: Timestamp,
    /// The post that they answered, if Sendoff published it.
    pub post: Option<PostId>,
}

/// The enquiries and bookings of these accounts in a period of whole seconds, oldest first. Of the earlier ones, it has at least
/// the first of each kind, and with `by_post` the first of each kind about each post.
///
/// It has only those in conversations that the user may read: see [`inbox_access`].
#[boxed::boxed]
pub async fn marked_leads(
    engine: &Engine,
    accounts: &[AccountId],
    period: Range<Timestamp>,
    by_post: bool,
) -> Result<Vec<MarkedLead>, ApiError> {
    let access = inbox_access(engine).await?;
    // without its Z, a time sorts before its fractions of a second
    let bound = |at: Timestamp| text(at.to_string().trim_end_matches('Z'));
    let values =
        vec![json(&accounts), bound(period.start), bound(period.end), by_post.into(), (!access.rights.direct).into()];
    let rows = engine.bulk_rows(LEADS, values, |row| {
        Ok(MarkedLead {
            account: row.parsed()?,
            conversation: row.parsed()?,
            kind: if row.total()? > 0 { Lead::Booking } else { Lead::Enquiry },
            at: row.parsed()?,
            post: row.maybe()?,
        })
    });
    let mut leads = rows.await?;
    leads.retain(|lead| access.require_read(lead.account, lead.conversation).is_ok());
    leads.sort_by_key(|lead| (lead.at, lead.conversation, lead.kind));
    Ok(leads)
}
