//! One test post, from its draft to the trash.

use std::time::{Duration, Instant};

use contract::ApiError;
use contract::approvals::GetApproval;
use contract::posts::{CreatePost, DeletePost, GetPost, PublishNow, Written};
use contract::publishing::GetJobLog;
use contract::trash::TakeDownPost;
use domain::account::Account;
use domain::id::PostId;
use domain::job::{Job, JobState};
use domain::post::{Content, Draft, Target};
use engine::{Host, ReadBack};
use futures::future::{BoxFuture, Shared};

use super::bad_request;
use super::plan::Kind;
use super::report::{LeftBehind, Report, Step, Trial};
use crate::publish;

/// How long a network or a service gets to process and confirm a post.
const CONFIRM_WITHIN: Duration = Duration::from_secs(10 * 60);

/// Ready once the user has pressed Ctrl+C.
pub type Interrupt = Shared<BoxFuture<'static, ()>>;

pub async fn run(
    host: &Host,
    account: &Account,
    (kind, base): (Kind, Content),
    report: &mut Report,
    interrupt: &Interrupt,
) -> Result<(), ApiError> {
    let text = base.parts.first().map(|part| part.text.clone()).unwrap_or_default();
    let draft = Draft { base, targets: vec![Target { account: account.id, variant: None }], ..Draft::default() };
    let created = host.run(CreatePost { draft }).await?;
    let post = created.post;
    report.left_behind.push(LeftBehind { post, text, urls: Vec::new() });
    if let Err(error) = submit(host, &created, report).await {
        report.left_behind.pop();
        host.run(DeletePost { post }).await?;
        return Err(error);
    }

    let publish = send(host, post, interrupt).await.unwrap_or_else(Step::from);
    let job = job_of(host, post).await?;
    if let Some(left) = report.left_behind.last_mut() {
        left.urls = job.parts.iter().filter_map(|part| Some(part.remote.as_ref()?.url.clone())).collect();
    }
    let [mut look_up, mut measure] = std::array::from_fn(|_| Step::Skipped("The post wasn't published.".to_owned()));
    if job.state == JobState::Published {
        look_up = read_back(host.look_up_published(&job, account), interrupt).await;
        measure = read_back(host.measure_published(&job, account), interrupt).await;
    }
    let delete = match remove(host, post).await {
        Ok(step) => {
            report.left_behind.pop();
            step
        }
        Err(error) if report.connection.can_delete => error.into(),
        Err(error) => Step::Skipped(error.message),
    };
    let log = host.run(GetJobLog { job: job.id }).await.map(|log| log.entries).unwrap_or_default();
    report.posts.push(Trial { kind, publish, look_up, measure, delete, log });
    Ok(())
}

async fn submit(host: &Host, created: &Written, report: &Report) -> Result<(), ApiError> {
    // the rules would hold the post back anyway; this only spares the approvers a request
    if host.run(GetApproval { post: created.post }).await?.is_some_and(|approval| !approval.steps.is_empty()) {
        return Err(bad_request(
            "Posts to this account need approval, and test posts are no exception. Use an account that no approval chain covers.",
        ));
    }
    report.save()?;
    host.run(PublishNow { post: created.post, read: created.version }).await.map(drop)
}

async fn send(host: &Host, post: PostId, interrupt: &Interrupt) -> Result<Step, ApiError> {
    let began = Instant::now();
    loop {
        let attempt = publish::attempt(host, post).await?;
        let state = job_of(host, post).await?.state;
        if state == JobState::Published {
            return Ok(Step::Passed(String::new()));
        }
        let is_under_way = state.is_open() && state != JobState::Scheduled && began.elapsed() < CONFIRM_WITHIN;
        if !is_under_way || tokio::time::timeout(Duration::from_secs(2), interrupt.clone()).await.is_ok() {
            let why = attempt.deliveries.into_iter().find_map(|delivery| delivery.message);
            return Ok(Step::Failed(why.or(attempt.warning).unwrap_or_default()));
        }
    }
}

async fn read_back(read: BoxFuture<'_, Result<ReadBack, ApiError>>, interrupt: &Interrupt) -> Step {
    tokio::select! {
        biased;
        () = interrupt.clone() => Step::Failed("The test was interrupted.".to_owned()),
        read = read => match read {
            Ok(ReadBack::Found(detail)) => Step::Passed(detail),
            Ok(ReadBack::Missing(why)) => Step::Failed(why),
            Ok(ReadBack::Unsupported(why)) => Step::Skipped(why),
            Err(error) => error.into(),
        },
    }
}

/// Succeeds only if nothing is on the network and nothing will be sent. Otherwise the post stays in Sendoff, where the user sees it.
async fn remove(host: &Host, post: PostId) -> Result<Step, ApiError> {
    let unconfirmed = || bad_request("A part of the post is unconfirmed and may be live.");
    let was_sent = job_of(host, post).await?.may_be_live();
    if was_sent && !host.run(TakeDownPost { post, accounts: Vec::new() }).await?.unconfirmed.is_empty() {
        return Err(unconfirmed());
    }
    if !host.run(DeletePost { post }).await?.still_live.is_empty() {
        return Err(unconfirmed());
    }
    Ok(if was_sent { Step::Passed(String::new()) } else { Step::Skipped("The post wasn't published.".to_owned()) })
}

async fn job_of(host: &Host, post: PostId) -> Result<Job, ApiError> {
    Ok(host.run(GetPost { post }).await?.jobs.pop().ok_or(domain::Reject::NotFound)?)
}
