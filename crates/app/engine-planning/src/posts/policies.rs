//! Checks a post against the networks' terms. A person is warned; a rule, a plan or the assistant leaves the post a draft.
//!
//! A post is compared with everything that is scheduled, whatever its own time. So moving or repeating it changes nothing.

use std::slice;

use contract::posts::{CheckPolicies, NetworkPolicy, PolicyWarning};
use contract::reposts::ScheduleRepost;
use contract::week_plan::PlanProblem;
use contract::{ApiError, Code};
use domain::account::Account;
use domain::id::{AccountId, JobId, MediaId, PostId};
use domain::job::plus;
use domain::post::{Content, Draft, Post, PostStatus};
use domain::repost::Source;
use domain::text::compare::Comparable;
use domain::{Key, Record};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use jiff::Timestamp;

use super::repeats::goes_out;

/// How long a published post counts. X names no period.
const LOOK_BACK_S: i64 = 7 * 24 * 60 * 60;

#[handler]
async fn check_policies(call: &Call, command: CheckPolicies) -> Result<Vec<PolicyWarning>, ApiError> {
    let engine = &*call.engine;
    match (command.post, command.repost) {
        (Some(id), None) => {
            let posts = [engine.post(id).await?];
            Ok(policy_warnings(engine, &posts).await?.pop().unwrap_or_default())
        }
        (None, Some(repost)) => {
            let check = Check::new(engine).await?;
            let own = check.of_request(&repost).await?;
            let others = check.going_out(slice::from_ref(&own)).await?;
            Ok(check.warnings(None, &own, &others))
        }
        _ => Err(ApiError::new(Code::BadRequest, "The request needs either `post` or `repost`.")),
    }
}

/// A list for each of the posts, in their order.
pub async fn policy_warnings(engine: &Engine, posts: &[Post]) -> Result<Vec<Vec<PolicyWarning>>, ApiError> {
    let check = Check::new(engine).await?;
    let accounts = engine.accounts().await?;
    let mut items = Vec::new();
    for post in posts {
        items.push(if is_checked(post) { check.of_draft(Some(post.id), &post.draft).await? } else { Vec::new() });
    }
    let others = check.going_out(&items).await?;
    let all = posts.iter().zip(&items).map(|(post, own)| {
        let targets = accounts.values().filter(|one| is_checked(post) && post.draft.content_for(one.id).is_some());
        let closing = targets.filter_map(|account| {
            let message = engine.texts().network_guide(account.closing_notice()?).to_owned();
            Some(PolicyWarning { policy: NetworkPolicy::ApiClosing, account: account.id, other_post: None, message })
        });
        closing.chain(check.warnings(Some(post.id), own, &others)).collect::<Vec<_>>()
    });
    Ok(all.collect())
}

/// Why a person must review this draft before it is scheduled, along with the posts of `batch`.
///
/// The error names no account, because a rule's log is shared with people who may not see the other one.
pub async fn review_needed(
    engine: &Engine,
    id: Option<PostId>,
    draft: &Draft,
    batch: &[Draft],
) -> Result<Option<ApiError>, ApiError> {
    let check = Check::new(engine).await?;
    let own = check.of_draft(id, draft).await?;
    let mut others = check.going_out(slice::from_ref(&own)).await?;
    for draft in batch {
        others.extend(check.of_draft(None, draft).await?);
    }
    let network = check.duplicates(id, &own, &others).first().map(|(one, _)| one.account.network);
    let message = network.map(|network| engine.texts().policies.needs_review(network.name()));
    Ok(message.map(|message| ApiError { message, ..PlanProblem::NeedsReview.into() }))
}

fn is_checked(post: &Post) -> bool {
    post.status != PostStatus::Published && is_compared(post.id)
}

fn is_compared(post: PostId) -> bool {
    !post.is_reply() && !post.is_edit()
}

/// What one account publishes.
struct Item<'a> {
    account: &'a Account,
    post: Option<PostId>,
    subject: Subject,
}

enum Subject {
    /// The first post, and the whole thread.
    Text { first: Box<Comparable>, whole: Box<Comparable> },
    /// A post without words.
    Files(Vec<MediaId>),
    /// The original's id on the network, or its job's id until it has one.
    Repost(String),
}

impl Subject {
    fn of_content(content: &Content) -> Self {
        let (words, first) = (content.words(), content.parts.first().map_or("", |part| part.text.as_str()));
        if words.trim().is_empty() {
            return Self::Files(content.pictures().collect());
        }
        let whole = Box::new(Comparable::of(&words));
        Self::Text { first: if first == words { whole.clone() } else { Box::new(Comparable::of(first)) }, whole }
    }

    /// Links to one post differ in their host, handle and query.
    fn of_link(link: &str) -> Self {
        let id = link.split_once("/status/").and_then(|(_, rest)| rest.split(|c: char| !c.is_ascii_digit()).next());
        Self::Repost(id.unwrap_or(link).to_owned())
    }

    fn duplicates(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Text { first, whole }, Self::Text { first: their_first, whole: their_whole }) => {
                first.is_near_copy(their_first) || whole.is_near_copy(their_whole)
            }
            (Self::Files(ours), Self::Files(theirs)) => !ours.is_empty() && ours == theirs,
            (Self::Repost(ours), Self::Repost(theirs)) => ours == theirs,
            _ => false,
        }
    }
}

struct Check<'a> {
    engine: &'a Engine,
    /// Those on networks that forbid duplicates, however they publish.
    accounts: Vec<Account>,
}

impl<'a> Check<'a> {
    async fn new(engine: &'a Engine) -> Result<Self, ApiError> {
        let mut accounts = engine.store.accounts().await.map_err(storage)?;
        accounts.retain(|account| !account.removed && account.network.forbids_duplicates());
        Ok(Self { engine, accounts })
    }

    /// With the reposts that it plans.
    async fn of_draft(&self, post: Option<PostId>, draft: &Draft) -> Result<Vec<Item<'_>>, ApiError> {
        let (mut items, reposters) = (Vec::new(), draft.repost_plan().map(|plan| plan.accounts).unwrap_or_default());
        for account in &self.accounts {
            if let Some(content) = draft.content_for(account.id) {
                items.push(Item { account, post, subject: self.subject(content).await? });
            }
            if reposters.contains(&account.id)
                && let Some((id, source)) = post.zip(self.source(account, draft))
            {
                items.push(Item { account, post, subject: self.repost_of(id, source).await? });
            }
        }
        Ok(items)
    }

    async fn of_request(&self, request: &ScheduleRepost) -> Result<Vec<Item<'_>>, ApiError> {
        let mut items = Vec::new();
        for account in &self.accounts {
            let subject = match (request.post, &request.link) {
                _ if !request.accounts.contains(&account.id) => continue,
                (Some(id), _) => {
                    let Some(source) = self.source(account, &self.engine.post(id).await?.draft) else { continue };
                    self.repost_of(id, source).await?
                }
                (None, Some(link)) => Subject::of_link(link),
                (None, None) => continue,
            };
            items.push(Item { account, post: None, subject });
        }
        Ok(items)
    }

    /// What is sent, or was recently sent, from the accounts that these posts' items could duplicate.
    async fn going_out(&self, own: &[Vec<Item<'_>>]) -> Result<Vec<Item<'_>>, ApiError> {
        let (store, since, mut items) = (&self.engine.store, plus(self.engine.now(), -LOOK_BACK_S), Vec::new());
        for account in &self.accounts {
            if own.iter().flatten().all(|one| one.account.id == account.id) {
                continue;
            }
            let mut jobs = store.jobs_of_account(account.id, since, Timestamp::MAX).await.map_err(storage)?;
            jobs.retain(|job| job.is_live() || (goes_out(job.state) && job.taken_down_at.is_none()));
            let ids: Vec<PostId> = jobs.iter().map(|job| job.post).filter(|id| is_compared(*id)).collect();
            for (id, post) in store.posts(&ids).await.map_err(storage)? {
                if let Some(content) = post.draft.content_for(account.id) {
                    items.push(Item { account, post: Some(id), subject: self.subject(content).await? });
                }
            }
        }
        Ok(items)
    }

    /// Each of a post's `own` items that duplicates another account's, with the first such item. Of `others`, the post itself
    /// and its planned reposts don't count.
    fn duplicates<'i>(
        &self,
        post: Option<PostId>,
        own: &'i [Item<'i>],
        others: &'i [Item<'i>],
    ) -> Vec<(&'i Item<'i>, &'i Item<'i>)> {
        let mut own_posts = Vec::from_iter(post);
        own_posts.extend(self.accounts.iter().filter_map(|one| Some(post?.planned_repost(one.id))));
        let mut found = Vec::new();
        for (index, one) in own.iter().enumerate() {
            let others = others.iter().filter(|other| other.post.is_none_or(|id| !own_posts.contains(&id)));
            let other = own.iter().skip(index + 1).chain(others).find(|other| {
                other.account.id != one.account.id
                    && other.account.network == one.account.network
                    && one.subject.duplicates(&other.subject)
            });
            found.extend(other.map(|other| (one, other)));
        }
        found
    }

    fn warnings(&self, post: Option<PostId>, own: &[Item<'_>], others: &[Item<'_>]) -> Vec<PolicyWarning> {
        let t = self.engine.texts().policies;
        let mut warnings = Vec::new();
        for (one, other) in self.duplicates(post, own, others) {
            let network = one.account.network.name();
            let names = (one.account.full_handle(), other.account.full_handle());
            let (policy, message) = match one.subject {
                Subject::Repost(_) => (NetworkPolicy::SameRepost, t.same_repost(network, &names.0, &names.1)),
                Subject::Text { .. } | Subject::Files(_) => {
                    (NetworkPolicy::SameText, t.same_text(network, &names.0, &names.1))
                }
            };
            let other_post = other.post.filter(|_| other.post != post);
            warnings.push(PolicyWarning { policy, account: one.account.id, other_post, message });
        }
        warnings
    }

    /// Whose delivery of `original` an account reposts: its own, or else one on its network.
    fn source(&self, account: &Account, original: &Draft) -> Option<AccountId> {
        let mut candidates = std::iter::once(account).chain(&self.accounts);
        candidates
            .find(|one| one.network == account.network && original.content_for(one.id).is_some())
            .map(|one| one.id)
    }

    async fn subject(&self, content: &Content) -> Result<Subject, ApiError> {
        match content.reposts() {
            Some((_, Source::Delivery { post, account })) => self.repost_of(post, account).await,
            Some((_, Source::Link(link))) => Ok(Subject::of_link(link)),
            None => Ok(Subject::of_content(content)),
        }
    }

    async fn repost_of(&self, post: PostId, account: AccountId) -> Result<Subject, ApiError> {
        let id = JobId::of(post, account);
        let published = match self.engine.store.record(Key::Job(id)).await.map_err(storage)? {
            Some(Record::Job(job)) => {
                job.remote().filter(|remote| !remote.url.is_empty()).map(|remote| Subject::of_link(&remote.url))
            }
            _ => None,
        };
        Ok(published.unwrap_or_else(|| Subject::Repost(id.to_string())))
    }
}
