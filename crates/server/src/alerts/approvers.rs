//! Emails members whose approval a post needs. Guests get review links instead.

use std::collections::{BTreeMap, BTreeSet};

use domain::approval::{Approval, Case, Reach};
use domain::id::{OrganisationId, PersonId, PostId};
use domain::post::Post;
use domain::team::Member;
use domain::{Key, Record};
use uuid::Uuid;

use super::{Alert, logged, send};
use crate::app::App;
use crate::database::statement::fetch_all;
use crate::error::Error;
use crate::organisations::found;
use crate::rest::caller::{of_kind, records, stored};
use crate::rest::content::index;

/// Waiting posts that one check covers, the soonest first.
const POSTS_MAX: i64 = 500;

/// Each organisation's head at its last check, and whether posts were waiting then.
#[derive(Debug, Default)]
pub(super) struct Watched(BTreeMap<OrganisationId, (u64, bool)>);

impl Watched {
    /// Checks the organisations that changed. A round also covers those where a deadline or an absence may have begun.
    pub(super) async fn check(&mut self, app: &App, is_round: bool) -> Result<(), Error> {
        let all = found::all(&app.database).await?;
        for (org, head) in app.ledger.store().heads(&all).await.map_err(stored)? {
            if self.0.get(&org).is_none_or(|(seen, waiting)| *seen != head || (*waiting && is_round)) {
                match notify(app, org).await {
                    Ok(waiting) => drop(self.0.insert(org, (head, waiting))),
                    Err(error) => logged(Err(error)),
                }
            }
        }
        Ok(())
    }
}

/// Returns whether any post is waiting.
async fn notify(app: &App, org: OrganisationId) -> Result<bool, Error> {
    let organisation = match records(app, org, &[Key::Organisation(org)]).await?.pop() {
        Some(Record::Organisation(found)) if !found.chains.is_empty() => found,
        _ => return Ok(false),
    };
    let posts = waiting(app, org).await?;
    if posts.is_empty() {
        return Ok(false);
    }
    let mut keys = BTreeSet::new();
    keys.extend(posts.iter().flat_map(|post| &post.draft.targets).map(|target| Key::Account(target.account)));
    keys.extend(organisation.chains.iter().flat_map(|chain| &chain.text.covers.personas).copied().map(Key::Persona));
    let covered = records(app, org, &Vec::from_iter(keys)).await?;
    let member = |record| if let Record::Member(member) = record { Some(member) } else { None };
    let all: Vec<Member> = of_kind(app, org, Key::Member(PersonId::new(Uuid::nil())), usize::MAX, member).await?;
    let members: BTreeMap<PersonId, &Member> = all.iter().map(|member| (member.person, member)).collect();

    let mut asked = BTreeMap::<PersonId, Vec<String>>::new();
    for post in &posts {
        let reach = reach(post, &covered);
        let case = Case::of(&organisation.chains, post, &reach, &members, app.clock.now());
        let standing = case.standing();
        let Some(hash) = post.current_hash().filter(|_| standing.approval == Approval::Waiting) else { continue };
        for member in all.iter().filter(|member| member.is_active() && !member.role.is_outside()) {
            let open = case.open_to(member.person);
            if let Some(step) = open.last().filter(|_| standing.lacks(member.person, &open)) {
                asked.entry(member.person).or_default().push(format!("approval {} {hash} {step}", post.id));
            }
        }
    }
    for (person, subjects) in asked {
        send(app, &organisation, person, &subjects, Alert::ApprovalNeeded { posts: subjects.len() }).await?;
    }
    Ok(true)
}

async fn waiting(app: &App, org: OrganisationId) -> Result<Vec<Post>, Error> {
    index::catch_up(app, org).await?;
    let mut tx = app.database.read_in(org).await?;
    let sql = "SELECT post_id FROM content_index WHERE organisation_id = $1 AND deleted = 0 AND status = 'in_review' \
               ORDER BY scheduled_at, post_id LIMIT $2";
    let ids: Vec<(Uuid,)> = fetch_all!(&mut tx, sql, org.uuid(), POSTS_MAX)?;
    drop(tx);
    let keys: Vec<Key> = ids.into_iter().map(|(id,)| Key::Post(PostId::new(id))).collect();
    let post = |record| if let Record::Post(post) = record { Some(post) } else { None };
    Ok(records(app, org, &keys).await?.into_iter().filter_map(post).collect())
}

fn reach(post: &Post, covered: &[Record]) -> Reach {
    let mut reach = Reach::default();
    for record in covered {
        match record {
            Record::Account(account) if post.draft.targets.iter().any(|target| target.account == account.id) => {
                reach.networks.insert(account.network);
            }
            Record::Persona(persona) => reach.speaks(persona, &post.draft),
            _ => {}
        }
    }
    reach
}
