//! The rows of the `bulk_metric_` tables.

use std::str::FromStr;

use contract::{ApiError, Code};
use domain::id::{AccountId, MeasuredId};
use domain::metrics::{AccountDay, Demographics, Figures, Format, MeasuredPost, Metric, Sample, Source};
use jiff::Timestamp;
use jiff::civil::Date;
use serde::Serialize;
use serde::de::DeserializeOwned;
use store::bulk::{Batch, Cell, Row, Table};
use wire::metrics::{CountedReplies, Item};

use super::imports::Journal;
use crate::engine::Engine;
use crate::errors::storage;
use crate::locks::FileLock;

/// A table whose last columns are the counts, in the order of [`Metric::ALL`].
macro_rules! with_counts {
    ($name:literal: $($column:literal),+) => {
        Table::new($name, [
            $($column,)+ "views", "reach", "likes", "replies", "reposts", "quotes", "saves", "clicks",
            "reported_engagements",
        ])
    };
}

pub(super) const POSTS: Table<24> = with_counts!("metric_post":
    "id", "account", "post", "remote_id", "url", "published_at", "has_time", "text", "format", "has_link", "followers",
    "source", "read_at", "deleted_at", "engagements");
pub(super) const SAMPLES: Table<11> = with_counts!("metric_sample": "id", "at");
pub(super) const DAYS: Table<17> = with_counts!("metric_day":
    "account", "day", "source", "read_at", "followers", "follows", "unfollows", "engagements");
pub(super) const REPLIES: Table<3> = Table::new("metric_replies", ["id", "counted", "data"]);
pub(super) const ACCOUNTS: Table<4> = Table::new("metric_account", ["account", "kind", "changed_at", "data"]);
pub(super) const UNSENT: Table<3> = Table::new("metric_unsent", ["account", "kind", "key"]);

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
            $crate::metrics::tables::counts!()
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

pub fn text(value: impl ToString) -> Cell {
    value.to_string().into()
}

/// For `json_each`, and for values that are stored whole.
pub fn json(value: &impl Serialize) -> Cell {
    serde_json::to_string(value).unwrap_or_default().into()
}

fn count(count: Option<u64>) -> Cell {
    count.and_then(|count| i64::try_from(count).ok()).into()
}

fn row<const N: usize>(first: [Cell; N], figures: &Figures) -> Vec<Cell> {
    first.into_iter().chain(Metric::ALL.map(|metric| count(figures.get(metric)))).collect()
}

fn damaged() -> ApiError {
    ApiError::new(Code::Storage, "Some stored figures can’t be read.")
}

/// Reads a row's columns from left to right.
#[derive(Debug)]
pub struct Columns<'a> {
    row: &'a Row,
    next: usize,
}

impl Columns<'_> {
    const fn advance(&mut self) -> usize {
        self.next += 1;
        self.next - 1
    }

    pub fn number(&mut self) -> Result<Option<i64>, ApiError> {
        let column = self.advance();
        self.row.get::<Option<i64>>(column).map_err(|error| storage(&error))
    }

    pub fn count(&mut self) -> Result<Option<u64>, ApiError> {
        Ok(self.number()?.and_then(|number| u64::try_from(number).ok()))
    }

    pub(crate) fn total(&mut self) -> Result<u64, ApiError> {
        Ok(self.count()?.unwrap_or(0))
    }

    fn maybe_time(&mut self) -> Result<Option<Timestamp>, ApiError> {
        Ok(self.number()?.and_then(|second| Timestamp::from_second(second).ok()))
    }

    pub fn time(&mut self) -> Result<Timestamp, ApiError> {
        self.maybe_time()?.ok_or_else(damaged)
    }

    /// Empty for NULL.
    pub(crate) fn bytes(&mut self) -> Result<Vec<u8>, ApiError> {
        let column = self.advance();
        Ok(self.row.get::<Option<Vec<u8>>>(column).map_err(|error| storage(&error))?.unwrap_or_default())
    }

    pub fn text(&mut self) -> Result<String, ApiError> {
        let column = self.advance();
        Ok(self.row.get::<Option<String>>(column).map_err(|error| storage(&error))?.unwrap_or_default())
    }

    pub fn maybe<T: FromStr>(&mut self) -> Result<Option<T>, ApiError> {
        Ok(self.text()?.parse().ok())
    }

    pub fn parsed<T: FromStr>(&mut self) -> Result<T, ApiError> {
        self.maybe()?.ok_or_else(damaged)
    }

    pub fn json<T: DeserializeOwned>(&mut self) -> Result<T, ApiError> {
        serde_json::from_str(&self.text()?).map_err(|_| damaged())
    }

    /// The `labels` column of the table of posts.
    pub(super) fn labels(&mut self) -> Result<Vec<String>, ApiError> {
        Ok(self.text()?.lines().filter(|label| !label.is_empty()).map(str::to_owned).collect())
    }

    pub(super) fn format(&mut self) -> Result<Format, ApiError> {
        let name = self.text()?;
        Ok(Format::ALL.into_iter().find(|format| format.wire() == name).unwrap_or_default())
    }

    pub(super) fn source(&mut self) -> Result<Source, ApiError> {
        let name = self.text()?;
        Source::ALL.into_iter().find(|source| source.wire() == name).ok_or_else(damaged)
    }

    pub(super) fn figures(&mut self) -> Result<Figures, ApiError> {
        Ok(Figures {
            views: self.count()?,
            reach: self.count()?,
            likes: self.count()?,
            replies: self.count()?,
            reposts: self.count()?,
            quotes: self.count()?,
            saves: self.count()?,
            clicks: self.count()?,
            reported_engagements: self.count()?,
        })
    }

    pub(super) fn post(&mut self) -> Result<MeasuredPost, ApiError> {
        Ok(MeasuredPost {
            id: self.parsed()?,
            account: self.parsed()?,
            post: self.maybe()?,
            remote_id: self.text()?,
            url: self.text()?,
            published_at: self.time()?,
            has_time: self.total()? > 0,
            text: self.text()?,
            format: self.format()?,
            has_link: self.total()? > 0,
            followers: self.count()?,
            source: self.source()?,
            read_at: self.time()?,
            deleted_at: self.maybe_time()?,
            figures: self.figures()?,
        })
    }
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
        let first: [Cell; 8] = [
            text(account),
            text(day.day),
            text(stored.source.wire()),
            stored.read_at.as_second().into(),
            count(day.followers),
            count(day.follows),
            count(day.unfollows),
            day.net_engagements().into(),
        ];
        self.days.push(first.into_iter().chain(Metric::ALL.map(|metric| Cell::from(day.net(metric)))).collect());
    }

    /// `kind` is one of the kinds of [`Item`] of which an account has one.
    pub fn value(&mut self, account: AccountId, kind: &str, value: &impl Serialize, now: Timestamp) {
        self.accounts.push(vec![text(account), text(kind), now.as_second().into(), json(value)]);
        self.item(account, kind, "");
    }

    pub(super) fn is_empty(&self) -> bool {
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

impl Engine {
    /// Held from reading figures to writing them back, by one task of one process.
    pub(super) async fn lock_metrics(&self) -> Result<FileLock, ApiError> {
        FileLock::take(&self.folder.join("metrics.lock")).await
    }

    /// In an organisation the changes are also queued for the server.
    pub async fn commit_metrics(&self, changes: Changes) -> Result<(), ApiError> {
        self.store.bulk_commit(changes.into_batch(self.team.is_some())).await.map_err(|error| storage(&error))
    }

    pub async fn metric_rows<T>(
        &self,
        sql: &'static str,
        values: Vec<Cell>,
        read: impl Fn(&mut Columns<'_>) -> Result<T, ApiError>,
    ) -> Result<Vec<T>, ApiError> {
        let rows = self.store.bulk_query(sql, values).await.map_err(|error| storage(&error))?;
        rows.iter().map(|row| read(&mut Columns { row, next: 0 })).collect()
    }

    pub(super) async fn measured_posts(&self, ids: &[MeasuredId]) -> Result<Vec<MeasuredPost>, ApiError> {
        let sql = concat!(
            "SELECT ",
            post_columns!(),
            " FROM bulk_metric_post m WHERE m.id IN (SELECT value FROM json_each(?1))"
        );
        self.metric_rows(sql, vec![json(&ids)], |row| row.post()).await
    }

    /// Oldest first.
    pub async fn metric_samples(&self, id: MeasuredId) -> Result<Vec<Sample>, ApiError> {
        let sql = concat!("SELECT m.at, ", counts!(), " FROM bulk_metric_sample m WHERE m.id = ?1 ORDER BY m.at");
        self.metric_rows(sql, vec![text(id)], |row| Ok(Sample { at: row.time()?, figures: row.figures()? })).await
    }

    pub(super) async fn stored_replies(&self, id: MeasuredId) -> Result<Option<CountedReplies>, ApiError> {
        let sql = "SELECT counted, data FROM bulk_metric_replies WHERE id = ?1";
        let rows = self.metric_rows(sql, vec![text(id)], |row| {
            Ok(CountedReplies {
                counted: row.total()?,
                replies: serde_json::from_str(&row.text()?).unwrap_or_default(),
            })
        });
        Ok(rows.await?.pop())
    }

    pub(super) async fn stored_days(
        &self,
        account: AccountId,
        from: Date,
        to: Date,
    ) -> Result<Vec<StoredDay>, ApiError> {
        let sql = concat!(
            "SELECT m.day, m.followers, m.follows, m.unfollows, ",
            counts!(),
            ", m.source, m.read_at FROM bulk_metric_day m WHERE m.account = ?1 AND m.day BETWEEN ?2 AND ?3 ORDER BY m.day"
        );
        let rows = self.metric_rows(sql, vec![text(account), text(from), text(to)], |row| {
            let day = AccountDay {
                day: row.parsed()?,
                followers: row.count()?,
                follows: row.count()?,
                unfollows: row.count()?,
                ..AccountDay::default()
            };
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
    pub async fn account_days(&self, account: AccountId, from: Date, to: Date) -> Result<Vec<AccountDay>, ApiError> {
        Ok(self.stored_days(account, from, to).await?.into_iter().map(|stored| stored.day).collect())
    }

    /// What [`Changes::value`] stored.
    pub(super) async fn account_value<T: DeserializeOwned>(
        &self,
        account: AccountId,
        kind: &str,
    ) -> Result<Option<T>, ApiError> {
        let sql = "SELECT data FROM bulk_metric_account WHERE account = ?1 AND kind = ?2";
        let rows = self.metric_rows(sql, vec![text(account), text(kind)], |row| row.text()).await?;
        Ok(rows.first().and_then(|data| serde_json::from_str(data).ok()))
    }

    pub async fn demographics(&self, account: AccountId) -> Result<Option<Demographics>, ApiError> {
        let stored: Option<Demographics> = self.account_value(account, Item::DEMOGRAPHICS).await?;
        Ok(stored.filter(|stored| !stored.groups.is_empty()))
    }
}
