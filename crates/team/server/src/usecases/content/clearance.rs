//! Why posts may not go out. The domain decides that, and every page, notification and reply asks it here.

use domain::clearance::Obstacles;
use domain::id::OrganisationId;
use domain::post::{Post, PostStatus};
use ledger::clearance::Basis;

use crate::base::{App, Result};

pub(crate) async fn obstacles(app: &App, org: OrganisationId, posts: &[&Post]) -> Result<Obstacles> {
    Ok(with_basis(app, org, posts).await?.0)
}

/// For a caller that keeps the answer.
pub(crate) async fn with_basis(app: &App, org: OrganisationId, posts: &[&Post]) -> Result<(Obstacles, Basis)> {
    let unsent: Vec<&Post> = posts.iter().copied().filter(|post| post.status != PostStatus::Published).collect();
    if unsent.is_empty() {
        return Ok((Obstacles::default(), Basis::default()));
    }
    Ok(ledger::clearance::obstacles(&app.ledger, org, app.clock.now(), &unsent).await?)
}
