//! Content: an organisation's posts.

pub(crate) mod clearance;
pub(crate) mod index;
pub(crate) mod input;
pub(crate) mod list;
pub(crate) mod read;
pub(crate) mod review_state;
pub(crate) mod view;

use domain::Mutation;
use domain::id::{OrganisationId, PostId};
use domain::mutation::{PartKeys, PostsChange, When};
use domain::schedule::Schedule;
use jiff::Timestamp;
use uuid::Uuid;

use self::read::Loaded;
pub(crate) use self::read::Reader;
use crate::access::Caller;
use crate::base::{App, Code, Error, Result, random};
use crate::usecases::shapes::IfMatch;
use crate::usecases::write::{self, Failure};

/// How often a change is worked out again because someone else got in first.
const ATTEMPTS: usize = 5;

/// Reads a post, works out the mutations and applies them. With `If-Match`, only to exactly that version.
pub(crate) async fn change(
    app: &App,
    caller: &Caller,
    id: PostId,
    if_match: &IfMatch,
    plan: impl Fn(&Loaded) -> Result<Vec<Mutation>>,
) -> Result<()> {
    for _ in 0..ATTEMPTS {
        let loaded = read::load(app, caller, id).await?;
        if_match.check(&loaded.post.version.to_string())?;
        let mutations = plan(&loaded)?;
        match write::apply(app, caller, loaded.org, &mutations).await {
            Err(failure) if failure.is_stale() => {}
            done => return done.map_err(Error::from),
        }
    }
    Err(Error::with(if if_match.is_set() { Code::PreconditionFailed } else { Code::Conflict }, "This keeps changing."))
}

pub(crate) fn when(at: Timestamp, zone: Option<&str>) -> Result<When> {
    let at = Timestamp::from_second(at.as_second()).unwrap_or(at);
    let schedule = Schedule::at_instant(at, zone.unwrap_or("UTC"))
        .map_err(|_| Error::field("timezone", "Expected an IANA time zone, such as Europe/Berlin."))?;
    Ok(When { local: schedule.local, zone: schedule.zone, fold: schedule.fold })
}

/// Where the networks' idempotency keys for a new sign-off start.
pub(crate) fn part_keys(app: &App) -> Result<PartKeys> {
    let micros = u64::try_from(app.clock.now().as_microsecond()).unwrap_or_default();
    Ok(PartKeys { micros, clock_id: u16::from_be_bytes(random::bytes()?) & 0x3ff })
}

/// Updates the status of scheduled posts after chains or members changed, as the app does. Only what is shown depends on this:
/// approvals are counted again when a post is sent.
pub(crate) async fn recount(app: &App, caller: &Caller, org: OrganisationId) {
    if let Err(error) = recount_all(app, caller, org).await {
        tracing::warn!(error.code = ?error.code, "the statuses of scheduled posts weren't updated");
    }
}

async fn recount_all(app: &App, caller: &Caller, org: OrganisationId) -> Result<()> {
    index::catch_up(app, org).await?;
    let sql = "SELECT post_id FROM content_index WHERE organisation_id = $1 AND deleted = 0 \
               AND status IN ('scheduled', 'held', 'in_review', 'changes_requested', 'rejected')";
    let ids: Vec<Uuid> = app.database.read_in(org).await?.scalars(sql, &[&org]).await?;
    for ids in ids.chunks(PostsChange::POSTS_MAX) {
        let posts = ids.iter().copied().map(PostId::new).collect();
        // a rejection means that no status changed
        if let Err(Failure::Other(error)) = write::apply(app, caller, org, &[Mutation::Recount { posts }]).await {
            return Err(error);
        }
    }
    Ok(())
}
