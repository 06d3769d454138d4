//! Sums up the reviews that the inbox has.

use contract::ApiError;
use contract::customers::{Review, Reviews};
use domain::account::Account;
use domain::id::AccountId;
use domain::inbox::Message;
use engine_core::bulk::json;
use engine_core::engine::Engine;
use engine_inbox::access::inbox_access;
use jiff::Timestamp;

/// The reviews of the accounts in value 1 that were first written before second 2. The index has all that this reads.
macro_rules! reviews {
    () => {
        " FROM (SELECT rowid AS n, id, data ->> '$.stars' AS stars, \
             min(at, coalesce(unixepoch(data ->> '$.first_written_at'), at)) AS at \
           FROM bulk_inbox_message INDEXED BY bulk_inbox_message_review WHERE account IN (SELECT value FROM json_each(?1)) \
           AND kind = 'review' AND NOT own AND NOT deleted) m WHERE m.at < ?2"
    };
}

const TOTALS: &str =
    concat!("SELECT count(m.stars), sum(m.stars), sum(m.at >= ?3), sum(m.at >= ?4 AND m.at < ?5)", reviews!());
const LATEST: &str = concat!(
    "SELECT review.data, EXISTS (SELECT 1 FROM bulk_inbox_message reply \
       WHERE reply.conversation = review.conversation AND reply.own AND NOT reply.deleted) \
     FROM (SELECT m.n, m.id, m.at",
    reviews!(),
    " AND m.at >= ?3 ORDER BY m.at DESC, m.id LIMIT 20) page \
     CROSS JOIN bulk_inbox_message review ON review.rowid = page.n ORDER BY page.at DESC, page.id"
);

/// Each range is a start and an exclusive end. `None` without reviews that the user may read.
pub(crate) async fn reviews(
    engine: &Engine,
    accounts: &[Account],
    (since, until): (Timestamp, Timestamp),
    previous: (Timestamp, Timestamp),
) -> Result<Option<Reviews>, ApiError> {
    let readable = inbox_access(engine).await?.accounts;
    let ids: Vec<AccountId> = accounts.iter().map(|account| account.id).filter(|id| readable.contains(id)).collect();
    let period = vec![json(&ids), until.as_second().into(), since.as_second().into()];
    let mut both = period.clone();
    both.extend([previous.0.as_second().into(), previous.1.as_second().into()]);
    let totals = engine.bulk_rows(TOTALS, both, |row| Ok([row.total()?, row.total()?, row.total()?, row.total()?]));
    let Some([total @ (1..), stars, new, previous_new]) = totals.await?.pop() else { return Ok(None) };
    let latest = engine.bulk_rows(LATEST, period, |row| Ok(review(row.json()?, row.total()? > 0))).await?;
    let latest = latest.into_iter().flatten().collect();
    Ok(Some(Reviews { total, average: stars as f64 / total as f64, new, previous_new, latest }))
}

fn review(message: Message, is_answered: bool) -> Option<Review> {
    Some(Review {
        conversation: message.conversation,
        message: message.id,
        stars: message.stars?.count(),
        first_name: message.author.first_name().unwrap_or_default().to_owned(),
        text: message.text,
        at: message.first_written_at.map_or(message.at, |first| first.min(message.at)),
        is_answered,
    })
}
