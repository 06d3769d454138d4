//! By when Sendoff must run again, for a service that takes posts only some days ahead.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::automatic_publishing::OpenAgain;
use contract::week_schedule::NeedsSendoff;
use domain::account::Account;
use domain::id::JobId;
use domain::job::{DAY_S, JobState, plus};
use domain::post::Post;
use domain::publishing_service::Service;
use engine_core::dispatch::Call;
use engine_core::errors::storage;
use jiff::Timestamp;

use super::place::{CANDIDATES, HORIZON_S};
use super::survey::{Obstacle, Survey, Terms};

#[boxed::boxed]
pub(crate) async fn open_again(call: &Call) -> Result<Option<OpenAgain>, ApiError> {
    let engine = &call.engine;
    let survey = Survey::take(engine).await?;
    let is_ours = |account: &&Account| {
        Service::of(account).is_some_and(Service::hands_over_by_default)
            && account.remote_scheduling
            && !account.removed
            && survey.is_here(account.id)
            && call.has_account(account.id)
    };
    let accounts: BTreeSet<_> = survey.accounts.values().filter(is_ours).map(|account| account.id).collect();
    if accounts.is_empty() {
        return Ok(None);
    }
    let jobs = engine.store.jobs_to_look_at(Some(&accounts), plus(engine.now(), HORIZON_S), CANDIDATES).await;
    let mut jobs = jobs.map_err(storage)?;
    jobs.retain(|job| job.state == JobState::Scheduled && job.remote_copy.is_none());
    jobs.sort_by_key(|job| job.due_at);
    let mut first = None;
    let mut posts = BTreeSet::new();
    for one in survey.load(jobs).await? {
        if let Some(Obstacle::TooFar { days }) = survey.obstacle(&one).await?
            && let Some(service) = Service::of(&one.account)
        {
            first.get_or_insert((service, one.job.due_at, days));
            posts.insert(one.post.id);
        }
    }
    Ok(first.map(|(service, due_at, days)| OpenAgain {
        service,
        from: plus(due_at, -days * DAY_S),
        by: plus(due_at, -DAY_S),
        posts: u32::try_from(posts.len()).unwrap_or(u32::MAX),
    }))
}

impl Survey<'_> {
    /// The deliveries of these posts, each at its time, that this computer must run for again, the most urgent first. A draft
    /// counts as if it were scheduled now.
    #[boxed::boxed]
    pub async fn needs_sendoff(&self, posts: &[(&Post, Timestamp)]) -> Result<Vec<NeedsSendoff>, ApiError> {
        let ids = Vec::from_iter(posts.iter().filter(|(post, _)| post.schedule.is_some()).map(|(post, _)| post.id));
        let deliveries = self.load(self.engine.store.jobs_of_posts(&ids).await.map_err(storage)?).await?;
        let mut needs = Vec::new();
        for (post, at) in posts {
            for target in &post.draft.targets {
                let Some(account) = self.accounts.get(&target.account) else { continue };
                if account.removed || post.is_manual_for(account) || !self.is_here(account.id) {
                    continue;
                }
                let mut is_declined = false;
                if let Some(one) = deliveries.iter().find(|one| one.job.id == JobId::of(post.id, account.id)) {
                    if one.is_handed_over() || one.verdict.is_kept_manual || !one.job.state.is_open() {
                        continue;
                    }
                    is_declined = account.remote_scheduling
                        && matches!(self.obstacle(one).await?, Some(Obstacle::Declined { .. }));
                }
                let ahead_s = at.as_second() - self.engine.now().as_second();
                let terms = self.terms_in_force(post, account).await?;
                let (from, by) = match terms.filter(|terms| !is_declined && ahead_s >= terms.min_s) {
                    None => (None, *at),
                    Some(terms) if ahead_s > terms.max_s => (Some(plus(*at, -terms.max_s)), plus(*at, -DAY_S)),
                    Some(_) => continue,
                };
                needs.push(NeedsSendoff { post: post.id, account: account.id, from, by });
            }
        }
        needs.sort_by_key(|need| (need.by, need.post, need.account));
        Ok(needs)
    }

    /// `None` if no scheduler would take it at any time.
    async fn terms_in_force(&self, post: &Post, account: &Account) -> Result<Option<Terms>, ApiError> {
        let is_single = post.draft.content_for(account.id).is_some_and(|content| content.outgoing().count() == 1);
        if !account.remote_scheduling || !(is_single || Service::of(account).is_some()) {
            return Ok(None);
        }
        Ok(self.terms(post, account).await?.filter(|terms| terms.is_carried && !terms.lacks_bucket))
    }
}
