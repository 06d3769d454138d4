//! Content: an organisation's posts.

pub(super) mod analytics;
pub(super) mod edit;
pub(crate) mod index;
mod input;
pub(crate) mod list;
pub(crate) mod publish;
pub(super) mod read;
pub(super) mod review;
pub(crate) mod view;

pub(super) use read::Reader;
pub(super) use review::recount;

use domain::Mutation;
use domain::id::PostId;

use super::caller::Caller;
use super::shapes::IfMatch;
use super::write;
use crate::app::App;
use crate::error::{Code, Error};
use read::Loaded;

/// How often a change is worked out again because someone else got in first.
const ATTEMPTS: usize = 5;

/// Reads a post, works out the mutations and applies them. With `If-Match`, only to exactly that version.
async fn change(
    app: &App,
    caller: &Caller,
    id: PostId,
    if_match: &IfMatch,
    plan: impl Fn(&Loaded) -> Result<Vec<Mutation>, Error>,
) -> Result<(), Error> {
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
