//! Tells members whose approval a post needs. Guests get review links instead.

use std::collections::BTreeMap;

use domain::id::{OrganisationId, PersonId, PostId};
use domain::{Key, Record};
use uuid::Uuid;

use super::{Alert, ROUND_MS, logged, send, send_push};
use crate::base::ledgers::{self, records, stored};
use crate::base::texts::AlertsTexts;
use crate::base::{App, Result};
use crate::usecases::content::index;
use crate::usecases::content::review_state::ReviewState;
use crate::usecases::push::{self, Notification, Subscribers};

/// Waiting posts that one check covers, the soonest first.
const POSTS_MAX: i64 = 500;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Channel {
    Email,
    Push,
}

/// Each organisation's head at its last check, and the time of that check if posts were waiting.
#[derive(Debug, Default)]
pub(super) struct Watched(BTreeMap<OrganisationId, (u64, Option<i64>)>);

impl Watched {
    /// Checks the organisations that changed, and those where a deadline or an absence may have begun.
    pub(super) async fn check(&mut self, app: &App, channel: Channel) -> Result<()> {
        let all = match channel {
            Channel::Email => ledgers::all(&app.database).await?,
            Channel::Push => push::organisations(app).await?,
        };
        let now = app.clock.millis();
        let is_old = |at: i64| !(0..ROUND_MS).contains(&now.saturating_sub(at));
        for (org, head) in app.ledger.store().heads(&all).await.map_err(stored)? {
            if self.0.get(&org).is_none_or(|(seen, waiting)| *seen != head || waiting.is_some_and(is_old)) {
                match notify(app, org, channel).await {
                    Ok(waiting) => drop(self.0.insert(org, (head, waiting.then_some(now)))),
                    Err(error) => logged(Err(error)),
                }
            }
        }
        Ok(())
    }
}

/// Returns whether any post is waiting.
async fn notify(app: &App, org: OrganisationId, channel: Channel) -> Result<bool> {
    let organisation = match records(app, org, &[Key::Organisation(org)]).await?.pop() {
        Some(Record::Organisation(found)) if !found.chains.is_empty() => found,
        _ => return Ok(false),
    };
    let posts = waiting(app, org).await?;
    if posts.is_empty() {
        return Ok(false);
    }
    let state = ReviewState::load(app, org, posts).await?;
    let mut asked = BTreeMap::<PersonId, (PostId, Vec<String>)>::new();
    for post in &state.posts {
        let Some(hash) = post.current_hash() else { continue };
        for (person, step) in state.awaited(post) {
            let (_, subjects) = asked.entry(person).or_insert((post.id, Vec::new()));
            subjects.push(format!("approval {} {hash} {step}", post.id));
        }
    }
    let subscribers = Subscribers::of(app, org).await?;
    for (person, (first, subjects)) in asked {
        let page = if subjects.len() == 1 { format!("/phone/{org}/posts/{first}") } else { format!("/phone/{org}") };
        if channel == Channel::Email {
            // no browser can reach a paired machine
            let page = app.config.machine.is_none().then_some(page);
            send(app, &organisation, person, &subjects, Alert::ApprovalNeeded { posts: subjects.len(), page }).await?;
        } else if subscribers.has(person) {
            let write = |t: AlertsTexts| Notification {
                title: t.approval_subject().to_owned(),
                body: t.approval(subjects.len(), &organisation.name),
                url: page,
                tag: format!("approvals-{org}"),
                reminder: None,
            };
            send_push(app, &subscribers, person, &subjects, write).await?;
        }
    }
    Ok(true)
}

async fn waiting(app: &App, org: OrganisationId) -> Result<Vec<Uuid>> {
    index::catch_up(app, org).await?;
    let mut tx = app.database.read_in(org).await?;
    let sql = "SELECT post_id FROM content_index WHERE organisation_id = $1 AND deleted <> 1 AND status = 'in_review' \
               ORDER BY scheduled_at, post_id LIMIT $2";
    let ids: Vec<(Uuid,)> = tx.fetch_all(sql, &[&org, &POSTS_MAX]).await?;
    Ok(ids.into_iter().map(|(id,)| id).collect())
}
