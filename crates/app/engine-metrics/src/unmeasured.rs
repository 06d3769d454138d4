//! Finds the published posts that have no figures, and says what is missing. The rules are in [`analytics::unmeasured`].

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use analytics::definitions::MetricsTexts;
use analytics::matching::DATE_TOLERANCE_S;
pub(crate) use analytics::unmeasured;
use analytics::unmeasured::LATE_S;
use contract::ApiError;
use contract::analytics::{Definition, Filter, Insights, PostResult};
use domain::account::Account;
use domain::id::{AccountId, JobId, MeasuredId, MediaId, PostId};
use domain::job::Job;
use domain::{Key, Record};
use engine_core::bulk::json;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use jiff::Timestamp;

use crate::query::{PostRow, Selection, in_period, newest_posts, results_of_post, selected};
use crate::search::has_words;
use crate::status::is_behind;
use crate::tables::post_columns;

/// The selected deliveries that were due from second 7 until second 8, went out and have no measured post. A delivery's format
/// isn't known here, and the patterns in value 9 are tried on all words of its post.
const DELIVERIES: &str = concat!(
    "SELECT m.data FROM (SELECT j.post, j.account, j.data, ?6 AS format, (SELECT body FROM post WHERE id = j.post) AS text \
       FROM job j INDEXED BY job_by_account \
       WHERE j.account IN (SELECT value FROM json_each(?1)) AND j.due_at >= ?7 * 1000000 AND j.due_at < ?8 * 1000000 \
       AND CASE WHEN EXISTS (SELECT 1 FROM bulk_metric_post WHERE post = j.post AND +account = j.account) THEN 0 \
         ELSE j.data ->> '$.parts[0].remote' IS NOT NULL END) m \
     CROSS JOIN post p ON p.id = m.post WHERE ",
    selected!(),
    has_words!("?9")
);

/// As [`crate::query::post_results`], with the posts that have no figures.
#[boxed::boxed]
pub async fn published_results(
    engine: &Engine,
    filter: &Filter,
    range: (Timestamp, Timestamp),
    limit: u32,
) -> Result<Vec<PostResult>, ApiError> {
    let mut posts = published_posts::<PostResult>(engine, filter, range, limit).await?;
    posts.sort_by_key(|post| Reverse(post.measured.published_at));
    posts.truncate(limit as usize);
    Ok(posts)
}

/// The newest `limit` measured posts, then all that have no figures.
pub(crate) async fn published_posts<T: PostRow>(
    engine: &Engine,
    filter: &Filter,
    range: (Timestamp, Timestamp),
    limit: u32,
) -> Result<Vec<T>, ApiError> {
    let selection = crate::query::selection(engine, filter).await?;
    let mut posts = newest_posts::<T>(engine, &selection, range, limit).await?;
    posts.extend(unmeasured(engine, &selection, range, &[]).await?.into_iter().map(T::from_result));
    Ok(posts)
}

#[boxed::boxed]
pub(crate) async fn unmeasured(
    engine: &Engine,
    selection: &Selection,
    range: (Timestamp, Timestamp),
    patterns: &[String],
) -> Result<Vec<PostResult>, ApiError> {
    let (since, until) = (range.0.as_second(), range.1.as_second());
    let values = selection.values([(since - LATE_S).into(), until.into(), json(&patterns)]);
    let mut jobs: Vec<Job> = engine.bulk_rows(DELIVERIES, values, |row| row.json()).await?;
    jobs.retain(|job| unmeasured::published_at(job).is_some_and(|at| (range.0..range.1).contains(&at)));
    // the same order on every computer
    jobs.sort_by_key(|job| job.id);
    let mut posts = without_figures(engine, &jobs).await?;
    posts.retain(|post| selection.format.is_none_or(|format| format == post.measured.format));
    let times = || posts.iter().map(|post| post.measured.published_at.as_second());
    let Some((first, last)) = times().min().zip(times().max()) else { return Ok(posts) };
    let sql = concat!("SELECT ", post_columns!(), in_period!(), " AND m.post IS NULL");
    let near = selection.values([(first - DATE_TOLERANCE_S).into(), (last + DATE_TOLERANCE_S).into()]);
    let unlinked = engine.bulk_rows(sql, near, |row| row.post()).await?;
    let duplicates = unmeasured::duplicates(posts.iter().map(|post| &post.measured), &unlinked);
    posts.retain(|post| !duplicates.contains(&post.measured.id));
    Ok(posts)
}

/// The post that was listed without figures under this id. It may have got some since.
#[boxed::boxed]
pub(crate) async fn result_of_delivery(engine: &Engine, id: MeasuredId) -> Result<Option<PostResult>, ApiError> {
    let record = engine.store.record(Key::Job(JobId::new(id.uuid()))).await.map_err(storage)?;
    let Some(Record::Job(job)) = record else { return Ok(None) };
    let mut results = results_of_post(engine, job.post).await?;
    results.retain(|result| result.measured.account == job.account);
    if results.is_empty() {
        results = without_figures(engine, &[job]).await?;
    }
    Ok(results.pop())
}

async fn without_figures(engine: &Engine, jobs: &[Job]) -> Result<Vec<PostResult>, ApiError> {
    let (accounts, mut results) = (engine.accounts().await?, Vec::new());
    for jobs in jobs.chunks(200) {
        let ids: Vec<PostId> = jobs.iter().map(|job| job.post).collect();
        let posts = engine.store.posts(&ids).await.map_err(storage)?;
        let files: Vec<MediaId> = posts.values().flat_map(|post| post.draft.images()).collect();
        let files = engine.store.media(&files).await.map_err(storage)?;
        let videos: BTreeSet<MediaId> = files.iter().filter(|file| file.kind.is_video()).map(|file| file.id).collect();
        results.extend(jobs.iter().filter_map(|job| {
            let (account, draft) = (accounts.get(&job.account)?, &posts.get(&job.post)?.draft);
            Some(PostResult {
                measured: unmeasured::post(job, draft, account, &videos)?,
                network: account.network,
                handle: account.full_handle(),
                persona: draft.persona,
                audience: draft.audience,
                labels: draft.labels.iter().cloned().collect(),
                engagements: None,
                rate_by_views: None,
                rate_by_followers: None,
                also_on: Vec::new(),
            })
        }));
    }
    Ok(results)
}

/// What a period's figures lack.
#[derive(Debug)]
pub struct MissingFigures {
    /// Each account that has posts without figures, with their number.
    counts: Vec<String>,
    /// The number of such posts in the previous period.
    before: usize,
    /// The accounts whose collection is behind.
    behind: Vec<String>,
    without_youtube: bool,
}

impl MissingFigures {
    /// `None` if they lack nothing.
    pub fn text(&self, t: MetricsTexts) -> Option<String> {
        let sentences = [
            (!self.counts.is_empty()).then(|| t.missing_posts(&self.counts.join(", "))),
            (self.before > 0).then(|| t.missing_before(self.before)),
            (!self.behind.is_empty()).then(|| t.missing_updates(&self.behind.join(", "))),
            self.without_youtube.then(|| t.missing_youtube().to_owned()),
        ];
        sentences.into_iter().flatten().reduce(|all, one| format!("{all} {one}"))
    }

    pub(crate) fn definition(&self, t: MetricsTexts) -> Option<Definition> {
        Some(Definition { figure: Insights::MISSING.to_owned(), name: t.missing().to_owned(), text: self.text(t)? })
    }
}

/// `posts` are the period's unmeasured posts, and `before` is their number in the previous period.
#[boxed::boxed]
pub(crate) async fn missing_figures(
    engine: &Engine,
    selection: &Selection,
    range: (Timestamp, Timestamp),
    posts: &[PostResult],
    before: usize,
    without_youtube: bool,
) -> Result<MissingFigures, ApiError> {
    // a network or a file may list a post without any figure
    let sql = concat!(
        "SELECT m.account, count(*)",
        in_period!(),
        " AND coalesce(m.engagements, m.views, m.reach, m.clicks) IS NULL GROUP BY +m.account"
    );
    let empty = engine.bulk_rows(sql, selection.within(range), |row| Ok((row.parsed::<AccountId>()?, row.total()?)));
    let mut counts: BTreeMap<AccountId, u64> = empty.await?.into_iter().collect();
    for post in posts {
        *counts.entry(post.measured.account).or_default() += 1;
    }
    let mut behind = Vec::new();
    for account in &selection.accounts {
        if is_behind(engine, account).await? {
            behind.push(name(account));
        }
    }
    let accounts = engine.accounts().await?;
    let counts: Vec<String> =
        counts.iter().filter_map(|(id, count)| Some(format!("{} ({count})", name(accounts.get(id)?)))).collect();
    Ok(MissingFigures { counts, before, behind, without_youtube })
}

fn name(account: &Account) -> String {
    format!("{} · {}", account.network.name(), account.full_handle())
}
