//! The rows of the `bulk_metric_` tables.

use contract::ApiError;
use domain::id::{AccountId, MeasuredId};
use domain::metrics::{AccountDay, Actions, Demographics, Figures, MeasuredPost, Metric, Sample, Source};
use engine_core::bulk::{Columns, json, text};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_core::locks::FileLock;
use jiff::Timestamp;
use jiff::civil::Date;
use serde::Serialize;
use store::bulk::{Batch, Cell, Table};
use wire::metrics::{CountedReplies, Item};

use crate::imports::Journal;

/// A table whose last columns are the counts, in the order of [`Metric::ALL`].
macro_rules! with_counts {
    ($name:literal: $($column:literal),+) => {
        Table::new($name, [
            $($column,)+ "views", "reach", "likes", "replies", "reposts", "quotes", "saves", "clicks",
            "reported_engagements",
        ])
    };
}

pub(crate) const POSTS: Table<24> = with_counts!("metric_post":
    "id", "account", "post", "remote_id", "url", "published_at", "has_time", "text", "format", "has_link", "followers",
    "source", "read_at", "deleted_at", "engagements");
pub(crate) const SAMPLES: Table<11> = with_counts!("metric_sample": "id", "at");
pub(crate) const DAYS: Table<21> = with_counts!("metric_day":
    "account", "day", "source", "read_at", "followers", "follows", "unfollows", "engagements", "calls",
    "direction_requests", "website_clicks", "bookings");
pub(crate) const REPLIES: Table<3> = Table::new("metric_replies", ["id", "counted", "data"]);
pub(crate) const ACCOUNTS: Table<4> = Table::new("metric_account", ["account", "kind", "changed_at", "data"]);
pub(crate) const UNSENT: Table<3> = Table::new("metric_unsent", ["account", "kind", "key"]);

/// What [`Columns::figures`] reads.
macro_rules! counts {
    () => {
        "m.views, m.reach, m.likes, m.replies, m.reposts, m.quotes, m.saves, m.clicks, m.reported_engagements"
    };
}

/// What [`Columns::post`] reads, from `bulk_metric_post m`.
macro_rules! post_columns {
    () => {
        concat!(
            "m.id, m.account, m.post, m.remote_id, m.url, m.published_at, m.has_time, m.text, m.format, m.has_link, \
             m.followers, m.source, m.read_at, m.deleted_at, ",
            $crate::tables::counts!()
        )
    };
}

pub(super) use {counts, post_columns};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StoredDay {
    pub day: AccountDay,
    pub source: Source,
    pub read_at: Timestamp,
}

fn count(count: Option<u64>) -> Cell {
    count.and_then(|count| i64::try_from(count).ok()).into()
}

fn row<const N: usize>(first: [Cell; N], figures: &Figures) -> Vec<Cell> {
    first.into_iter().chain(Metric::ALL.map(|metric| count(figures.get(metric)))).collect()
}

/// Rows that are written in one transaction.
#[derive(Debug, Default)]
pub struct Changes {
    posts: Vec<Vec<Cell>>,
    samples: Vec<Vec<Cell>>,
    days: Vec<Vec<Cell>>,
    replies: Vec<Vec<Cell>>,
    accounts: Vec<Vec<Cell>>,
    /// The items that these rows belong to.
    items: Vec<Vec<Cell>>,
    removed_posts: Vec<MeasuredId>,
    removed_days: Vec<(AccountId, Date)>,
    pub journal: Journal,
}

impl Changes {
    fn item(&mut self, account: AccountId, kind: &str, key: impl ToString) {
        self.items.push(vec![text(account), text(kind), text(key)]);
    }

    pub fn post(&mut self, post: &MeasuredPost) {
        let first: [Cell; 15] = [
            text(post.id),
            text(post.account),
            post.post.map(|id| id.to_string()).into(),
            text(&post.remote_id),
            text(&post.url),
            post.published_at.as_second().into(),
            i64::from(post.has_time).into(),
            text(&post.text),
            text(post.format.wire()),
            i64::from(post.has_link).into(),
            count(post.followers),
            text(post.source.wire()),
            post.read_at.as_second().into(),
            post.deleted_at.map(Timestamp::as_second).into(),
            count(post.figures.engagements()),
        ];
        self.posts.push(row(first, &post.figures));
        self.item(post.account, Item::POST, post.id);
    }

    /// For imported posts, which have no samples and no replies.
    pub(super) fn remove_post(&mut self, account: AccountId, id: MeasuredId) {
        self.removed_posts.push(id);
        self.item(account, Item::POST, id);
    }

    /// It is shared with its post.
    pub fn sample(&mut self, id: MeasuredId, sample: &Sample) {
        self.samples.push(row([text(id), sample.at.as_second().into()], &sample.figures));
    }

    pub fn replies(&mut self, post: &MeasuredPost, replies: &CountedReplies) {
        self.replies.push(vec![
            text(post.id),
            count(Some(replies.counted.min(Figures::COUNT_MAX))),
            json(&replies.replies),
        ]);
        self.item(post.account, Item::POST, post.id);
    }

    /// A day without figures is deleted.
    pub fn day(&mut self, account: AccountId, stored: &StoredDay) {
        let day = &stored.day;
        self.item(account, Item::DAY, day.day);
        if day.is_empty() {
            self.removed_days.push((account, day.day));
            return;
        }
        let first: [Cell; 12] = [
            text(account),
            text(day.day),
            text(stored.source.wire()),
            stored.read_at.as_second().into(),
            count(day.followers),
            count(day.follows),
            count(day.unfollows),
            day.net_engagements().into(),
            count(day.actions.calls),
            count(day.actions.direction_requests),
            count(day.actions.website_clicks),
            count(day.actions.bookings),
        ];
        self.days.push(first.into_iter().chain(Metric::ALL.map(|metric| Cell::from(day.net(metric)))).collect());
    }

    /// `kind` is one of the kinds of [`Item`] of which an account has one.
    pub fn value(&mut self, account: AccountId, kind: &str, value: &impl Serialize, now: Timestamp) {
        self.accounts.push(vec![text(account), text(kind), now.as_second().into(), json(value)]);
        self.item(account, kind, "");
    }

    pub fn is_empty(&self) -> bool {
        self.items.is_empty() && self.samples.is_empty()
    }

    pub(super) fn into_batch(self, to_share: bool) -> Batch {
        let mut batch = Batch::default();
        if !self.removed_posts.is_empty() {
            batch.delete(&POSTS, "id IN (SELECT value FROM json_each(?))", vec![json(&self.removed_posts)]);
        }
        if !self.removed_days.is_empty() {
            let listed = "(account, day) IN (SELECT value ->> 0, value ->> 1 FROM json_each(?))";
            batch.delete(&DAYS, listed, vec![json(&self.removed_days)]);
        }
        self.journal.write(&mut batch, to_share);
        batch.put(&POSTS, self.posts);
        batch.put(&SAMPLES, self.samples);
        batch.put(&DAYS, self.days);
        batch.put(&REPLIES, self.replies);
        batch.put(&ACCOUNTS, self.accounts);
        if to_share {
            batch.put(&UNSENT, self.items);
        }
        batch
    }
}

/// Held from reading figures to writing them back, by one task of one process.
pub(crate) async fn lock_metrics(engine: &Engine) -> Result<FileLock, ApiError> {
    FileLock::take(&engine.folder.join("metrics.lock")).await
}

/// In an organisation the changes are also queued for the server.
pub async fn commit_metrics(engine: &Engine, changes: Changes) -> Result<(), ApiError> {
    engine.store.bulk_commit(changes.into_batch(engine.team.is_some())).await.map_err(storage)
}

pub(crate) async fn measured_posts(engine: &Engine, ids: &[MeasuredId]) -> Result<Vec<MeasuredPost>, ApiError> {
    let sql =
        concat!("SELECT ", post_columns!(), " FROM bulk_metric_post m WHERE m.id IN (SELECT value FROM json_each(?1))");
    engine.bulk_rows(sql, vec![json(&ids)], |row| row.post()).await
}

/// Oldest first.
pub async fn metric_samples(engine: &Engine, id: MeasuredId) -> Result<Vec<Sample>, ApiError> {
    let sql = concat!("SELECT m.at, ", counts!(), " FROM bulk_metric_sample m WHERE m.id = ?1 ORDER BY m.at");
    engine.bulk_rows(sql, vec![text(id)], |row| Ok(Sample { at: row.time()?, figures: row.figures()? })).await
}

pub(crate) async fn stored_replies(engine: &Engine, id: MeasuredId) -> Result<Option<CountedReplies>, ApiError> {
    let sql = "SELECT counted, data FROM bulk_metric_replies WHERE id = ?1";
    let rows = engine.bulk_rows(sql, vec![text(id)], |row| {
        Ok(CountedReplies { counted: row.total()?, replies: serde_json::from_str(&row.text()?).unwrap_or_default() })
    });
    Ok(rows.await?.pop())
}

/// What [`read_days`] reads: the day, what customers did, and the `more` columns.
macro_rules! days {
    ($($more:expr),*) => {
        concat!(
            "SELECT m.day, m.calls, m.direction_requests, m.website_clicks, m.bookings",
            $(", ", $more,)*
            " FROM bulk_metric_day m WHERE m.account = ?1 AND m.day BETWEEN ?2 AND ?3 ORDER BY m.day"
        )
    };
}

async fn read_days<T>(
    engine: &Engine,
    sql: &'static str,
    account: AccountId,
    (from, to): (Date, Date),
    read_more: fn(AccountDay, &mut Columns<'_>) -> Result<T, ApiError>,
) -> Result<Vec<T>, ApiError> {
    let rows = engine.bulk_rows(sql, vec![text(account), text(from), text(to)], |row| {
        let day = row.parsed()?;
        let actions = Actions::from_counts([row.count()?, row.count()?, row.count()?, row.count()?]);
        read_more(AccountDay { day, actions, ..AccountDay::default() }, row)
    });
    rows.await
}

pub(crate) async fn stored_days(
    engine: &Engine,
    account: AccountId,
    from: Date,
    to: Date,
) -> Result<Vec<StoredDay>, ApiError> {
    let sql = days!("m.followers, m.follows, m.unfollows", counts!(), "m.source, m.read_at");
    let rows = read_days(engine, sql, account, (from, to), |day, row| {
        let day = AccountDay { followers: row.count()?, follows: row.count()?, unfollows: row.count()?, ..day };
        let mut net = [None; Metric::ALL.len()];
        for change in &mut net {
            *change = row.number()?;
        }
        let day = day.with_net(|metric| *net.get(metric as usize)?);
        Ok(StoredDay { day, source: row.source()?, read_at: row.time()? })
    });
    rows.await
}

/// Both days included, oldest first.
pub async fn account_days(
    engine: &Engine,
    account: AccountId,
    from: Date,
    to: Date,
) -> Result<Vec<AccountDay>, ApiError> {
    Ok(stored_days(engine, account, from, to).await?.into_iter().map(|stored| stored.day).collect())
}

/// As [`account_days`], with only what customers did.
pub(crate) async fn action_days(
    engine: &Engine,
    account: AccountId,
    from: Date,
    to: Date,
) -> Result<Vec<AccountDay>, ApiError> {
    read_days(engine, days!(), account, (from, to), |day, _| Ok(day)).await
}

pub async fn demographics(engine: &Engine, account: AccountId) -> Result<Option<Demographics>, ApiError> {
    let stored: Option<Demographics> = engine.account_value(account, Item::DEMOGRAPHICS).await?;
    Ok(stored.filter(|stored| !stored.groups.is_empty()))
}
