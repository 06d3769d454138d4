//! Finds and reads a post that the caller may see.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use axum::response::Response;
use bytes::Bytes;
use domain::api::ApiScope;
use domain::clearance::Obstacles;
use domain::id::{OrganisationId, PersonId, PostId};
use domain::job::Job;
use domain::plan::Subscription;
use domain::post::Post;
use domain::{Key, Record};
use http::HeaderValue;
use ledger::clearance::Basis;
use ledger::store::StoredRow;
use ledger::{Ledger, StoreError};

use super::clearance;
use super::view::ContentView;
use crate::access::Caller;
use crate::access::caller::require_api;
use crate::base::batch::Batcher;
use crate::base::ledgers::stored;
use crate::base::{App, Cache, Code, FeatureState, Result, cache};
use crate::usecases::shapes::tagged;

/// A post that the caller may see.
#[derive(Debug)]
pub(crate) struct Loaded {
    pub org: OrganisationId,
    pub post: Post,
    pub jobs: Vec<Job>,
}

pub(crate) type Asked = (OrganisationId, PersonId, PostId);
pub(crate) type Rows = Arc<PostRows>;
pub(crate) type RowHashes = (OrganisationId, Vec<wire::Digest>);

const REPLIES_BYTES: u64 = 16 * 1024 * 1024;
const REPLIES_KEPT: Duration = Duration::from_secs(60);

#[derive(Debug)]
pub(crate) struct PostRows {
    /// The post's row and its jobs' rows, not yet parsed: each request does that on its own task.
    pub rows: Vec<StoredRow>,
    /// The ledger's head when they were read. What stops a post also depends on other rows.
    pub seq: u64,
    subscription: Option<Arc<Subscription>>,
}

#[derive(Debug)]
pub(crate) struct Reader {
    pub rows: Batcher<Asked, Result<Option<Rows>>>,
    /// Where a person's last post was. Only a hint: membership is read with every post.
    last: Cache<PersonId, OrganisationId>,
    /// By the hashes of the post's rows. Those are read for every request, so no change is missed.
    pub replies: Cache<RowHashes, Arc<CachedReply>>,
}

#[derive(Debug)]
pub(crate) struct CachedReply {
    pub etag: HeaderValue,
    pub body: Bytes,
    /// The other rows that decide what stops the post.
    pub basis: Basis,
    /// The ledger's head when they were last compared.
    pub checked_at: AtomicU64,
}

impl CachedReply {
    pub(crate) async fn is_current(&self, app: &App, org: OrganisationId, head: u64) -> Result<bool> {
        if self.checked_at.load(Ordering::Relaxed) != head && !self.basis.is_current(&app.ledger, org).await? {
            return Ok(false);
        }
        self.checked_at.store(head, Ordering::Relaxed);
        Ok(true)
    }
}

impl FeatureState for Reader {
    fn new(app: &App) -> Self {
        let ledger = app.ledger.clone();
        let rows = Batcher::start(64, move |asked: Vec<Asked>| read_all(ledger.clone(), asked));
        let weight = |reply: &Arc<CachedReply>| u32::try_from(reply.body.len()).unwrap_or(u32::MAX);
        let replies = Cache::weighted(cache::capacity(REPLIES_BYTES).time_to_live(REPLIES_KEPT), weight);
        Self { rows, last: Cache::new(cache::capacity(100_000)), replies }
    }
}

async fn read_all(ledger: Ledger, asked: Vec<Asked>) -> Result<Vec<Result<Option<Rows>>>> {
    let mut wanted: BTreeMap<OrganisationId, BTreeSet<(PersonId, PostId)>> = BTreeMap::new();
    for (org, person, post) in &asked {
        wanted.entry(*org).or_default().insert((*person, *post));
    }
    let mut reads = Vec::new();
    for (org, wanted) in &wanted {
        reads.push(visible(&ledger, *org, wanted));
    }
    let found = futures::future::join_all(reads).await;
    let found: BTreeMap<_, _> = wanted.keys().copied().zip(found).collect();
    let answers = asked.into_iter().map(|(org, person, post)| match found.get(&org) {
        Some(Ok(rows)) => Ok(rows.get(&(person, post)).cloned()),
        Some(Err(StoreError::Unknown)) | None => Ok(None),
        Some(Err(error)) => Err(stored(*error)),
    });
    Ok(answers.collect())
}

/// The rows of the posts that these people may see, in one transaction.
pub(super) async fn visible(
    ledger: &Ledger,
    org: OrganisationId,
    wanted: &BTreeSet<(PersonId, PostId)>,
) -> Result<BTreeMap<(PersonId, PostId), Rows>, StoreError> {
    let mut keys: BTreeSet<Key> =
        wanted.iter().flat_map(|(person, post)| [Key::Member(*person), Key::Post(*post)]).collect();
    keys.insert(Key::Organisation(org));
    let mut tx = ledger.store().read(org).await?;
    let (mut members, mut posts, mut subscription) = (BTreeMap::new(), BTreeMap::new(), None);
    for row in tx.rows(&Vec::from_iter(keys)).await? {
        if let Key::Post(id) = row.key {
            posts.insert(id, vec![row]);
            continue;
        }
        match row.record()? {
            Record::Member(member) => drop(members.insert(member.person, member)),
            Record::Organisation(organisation) => {
                subscription = organisation.subscription.map(Arc::<Subscription>::from)
            }
            _ => {}
        }
    }
    if !posts.is_empty() {
        let ids: Vec<PostId> = posts.keys().copied().collect();
        for row in tx.with_posts(&ids).await? {
            if let (Key::Job(_), Some(rows)) = (row.key, row.post.and_then(|post| posts.get_mut(&post))) {
                rows.push(row);
            }
        }
    }
    let seq = tx.head().seq;
    let shared = |rows| Arc::new(PostRows { rows, seq, subscription: subscription.clone() });
    let posts: BTreeMap<PostId, Rows> = posts.into_iter().map(|(id, rows)| (id, shared(rows))).collect();
    let allowed = wanted.iter().filter_map(|(person, post)| {
        let rows = posts.get(post)?;
        members.get(person)?.holds(rows.rows.first()?.scope).then(|| ((*person, *post), Arc::clone(rows)))
    });
    Ok(allowed.collect())
}

/// `None` for a deleted post.
pub(crate) fn parse(org: OrganisationId, rows: &[StoredRow]) -> Result<Option<Loaded>> {
    let (mut post, mut jobs) = (None, Vec::new());
    for row in rows {
        match row.record().map_err(stored)? {
            Record::Post(found) if !found.deleted && found.id.is_listed() => post = Some(found),
            Record::Job(job) => jobs.push(job),
            _ => {}
        }
    }
    Ok(post.map(|post| Loaded { org, post, jobs }))
}

async fn rows_in(app: &App, caller: &Caller, org: OrganisationId, id: PostId) -> Result<Option<Rows>> {
    let Some(found) = app.state::<Reader>().rows.ask((org, caller.person(), id)).await?? else { return Ok(None) };
    require_api(app, found.subscription.as_deref())?;
    Ok(Some(found))
}

pub(crate) async fn find(app: &App, caller: &Caller, org: OrganisationId, id: PostId) -> Result<Option<Loaded>> {
    rows_in(app, caller, org, id).await?.map_or(Ok(None), |found| parse(org, &found.rows))
}

/// A post that the caller can't see looks like one that doesn't exist.
pub(crate) async fn locate(app: &App, caller: &Caller, id: PostId) -> Result<(OrganisationId, Rows)> {
    let last = &app.state::<Reader>().last;
    let likely = caller.bound_to().or_else(|| last.get(&caller.person()));
    let mut found = match likely {
        Some(org) => rows_in(app, caller, org, id).await?.map(|rows| (org, rows)),
        None => None,
    };
    if found.is_none() {
        for org in caller.candidates(app).await? {
            if Some(org) != likely
                && let Some(rows) = rows_in(app, caller, org, id).await?
            {
                last.insert(caller.person(), org);
                found = Some((org, rows));
                break;
            }
        }
    }
    let (org, rows) = found.ok_or(Code::NotFound)?;
    caller.enter(app, org).await?;
    Ok((org, rows))
}

pub(crate) async fn load(app: &App, caller: &Caller, id: PostId) -> Result<Loaded> {
    let (org, found) = locate(app, caller, id).await?;
    parse(org, &found.rows)?.ok_or(Code::NotFound.into())
}

impl Loaded {
    pub(crate) async fn obstacles(&self, app: &App) -> Result<Obstacles> {
        clearance::obstacles(app, self.org, &[&self.post]).await
    }

    pub(crate) fn view(self, obstacles: &Obstacles) -> ContentView {
        ContentView::of(self.org, self.post, &self.jobs, obstacles)
    }

    pub(crate) async fn reply(self, app: &App) -> Result<Response> {
        let obstacles = self.obstacles(app).await?;
        Ok(tagged(&self.post.version.to_string(), &self.view(&obstacles)))
    }

    /// For the reply to a change, which must not be a way to read without `content:read`.
    pub(crate) fn view_for(self, caller: &Caller, obstacles: &Obstacles) -> ContentView {
        let view = self.view(obstacles);
        if caller.has(ApiScope::ContentRead) { view } else { view.without_texts() }
    }

    pub(crate) async fn reply_to(self, app: &App, caller: &Caller) -> Result<Response> {
        let obstacles = self.obstacles(app).await?;
        Ok(tagged(&self.post.version.to_string(), &self.view_for(caller, &obstacles)))
    }
}
