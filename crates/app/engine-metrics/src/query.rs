//! Selects measured posts by period and filter.

use std::collections::BTreeSet;

use analytics::customers::BarePost;
use contract::analytics::{Filter, GetInsights, Period, PostResult, Sort};
use contract::{ApiError, Code};
use domain::account::Account;
use domain::id::{AccountId, MeasuredId, PostId};
use domain::metrics::{Format, Rate};
use domain::network::Network;
use domain::people::Persona;
use engine_core::bulk::{Columns, json, text};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};
use store::bulk::Cell;

use crate::search::{ANY_TIME, has_words};
use crate::tables::post_columns;

const DAYS_DEFAULT: u32 = 30;

/// The condition of a [`Selection`] on `bulk_metric_post m` and `post p`. It takes the values 1 to 6. The `+` keeps SQLite on
/// the index of times.
macro_rules! selected {
    () => {
        "+m.account IN (SELECT value FROM json_each(?1)) \
         AND (?2 IS NULL OR p.persona = ?2 OR (p.persona IS NULL AND +m.account IN (SELECT value FROM json_each(?3)))) \
         AND (?4 IS NULL OR p.audience = ?4) AND (?5 IS NULL OR instr(p.labels, ?5) > 0) AND (?6 IS NULL OR m.format = ?6)"
    };
}

/// The selected posts that were published from value 7 until value 8.
macro_rules! in_period {
    () => {
        concat!(
            " FROM bulk_metric_post m LEFT JOIN post p ON p.id = m.post \
             WHERE m.published_at >= ?7 AND m.published_at < ?8 AND ",
            $crate::query::selected!()
        )
    };
}

/// As `in_period`, newest first and at most value 9 of them.
macro_rules! newest {
    () => {
        concat!(in_period!(), " ORDER BY m.published_at DESC LIMIT ?9")
    };
}

/// What a [`PostResult`] is read from.
macro_rules! results {
    ($($rest:expr),+) => {
        concat!("SELECT m.account, ", post_columns!(), ", p.persona, p.audience, p.labels", $($rest),+)
    };
}

pub(super) use {in_period, selected};

/// Values 9 to 14: the sort key, its sign, the least age at the last reading, limit, offset and search patterns.
/// Where engagements are equal or missing, views decide, or else reach or clicks.
const SORTED: &str = results!(
    " FROM (SELECT m.rowid AS n, m.published_at AS at, ?10 * CASE ?9 \
       WHEN 'published' THEN m.published_at WHEN 'views' THEN m.views WHEN 'engagements' THEN m.engagements \
       WHEN 'likes' THEN m.likes WHEN 'replies' THEN m.replies WHEN 'reposts' THEN m.reposts WHEN 'quotes' THEN m.quotes \
       WHEN 'saves' THEN m.saves WHEN 'clicks' THEN m.clicks WHEN 'rate_by_views' THEN 1.0 * m.engagements / m.views \
       WHEN 'rate_by_followers' THEN 1.0 * m.engagements / m.followers END AS figure, \
       ?10 * CASE ?9 WHEN 'engagements' THEN coalesce(m.views, m.reach, m.clicks) END AS tie",
    in_period!(),
    has_words!("?14"),
    " AND (?11 IS NULL OR m.read_at - m.published_at >= ?11) \
       ORDER BY figure NULLS LAST, tie NULLS LAST, at DESC, n LIMIT ?12 OFFSET ?13) page \
     CROSS JOIN bulk_metric_post m ON m.rowid = page.n LEFT JOIN post p ON p.id = m.post \
     ORDER BY page.figure NULLS LAST, page.tie NULLS LAST, page.at DESC, page.n"
);

/// A filter, resolved against the workspace's accounts and personas.
#[derive(Debug)]
pub(crate) struct Selection {
    /// Those whose followers count.
    pub accounts: Vec<Account>,
    /// Those whose posts may count. A persona can post to accounts that aren't its own.
    pub networks: BTreeSet<Network>,
    pub personas: Vec<Persona>,
    pub format: Option<Format>,
    values: [Cell; 6],
}

impl Selection {
    /// Its own six values, then `more`.
    pub(super) fn values(&self, more: impl IntoIterator<Item = Cell>) -> Vec<Cell> {
        self.values.iter().cloned().chain(more).collect()
    }

    pub(super) fn within(&self, (since, until): (Timestamp, Timestamp)) -> Vec<Cell> {
        self.values([since.as_second().into(), until.as_second().into()])
    }
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Order<'a> {
    /// See [`crate::search::patterns`].
    pub patterns: &'a [String],
    pub sort: Sort,
    pub ascending: bool,
    pub age_min_s: Option<i64>,
    pub limit: u32,
    pub offset: u32,
}

pub(crate) fn bad_period() -> ApiError {
    let sentence = "Choose a period of 1 to 3,660 days, from 1971 on, that doesn’t end before it starts.";
    ApiError::new(Code::BadRequest, sentence)
}

/// The start of the first day and the end of the last.
pub(crate) fn bounds(period: Period, zone: &TimeZone) -> Result<(Timestamp, Timestamp), ApiError> {
    let start = |day: Date| Some(day.to_zoned_datetime(zone.clone()).ok()?.timestamp());
    start(period.from).zip(period.to.tomorrow().ok().and_then(start)).ok_or_else(bad_period)
}

/// The period that a request names, its start and its exclusive end.
pub fn metric_period(
    engine: &Engine,
    from: Option<Date>,
    to: Option<Date>,
    days: Option<u32>,
) -> Result<(Period, Timestamp, Timestamp), ApiError> {
    let zone = engine.time_zone();
    let to = to.unwrap_or_else(|| zone.to_datetime(engine.now()).date());
    let days = i64::from(days.unwrap_or(DAYS_DEFAULT).min(GetInsights::DAYS_MAX + 1));
    let from = from.or_else(|| to.checked_sub((days - 1).days()).ok()).ok_or_else(bad_period)?;
    let days = from.until(to).map_or(0, |span| i64::from(span.get_days()) + 1);
    if !(1..=i64::from(GetInsights::DAYS_MAX)).contains(&days) || from.year() <= 1970 {
        return Err(bad_period());
    }
    let period = Period { from, to };
    let (since, until) = bounds(period, &zone)?;
    Ok((period, since, until))
}

pub(crate) async fn selection(engine: &Engine, filter: &Filter) -> Result<Selection, ApiError> {
    let mut personas = engine.store.personas().await.map_err(storage)?;
    personas.retain(|persona| !persona.deleted);
    let mut accounts = engine.store.accounts().await.map_err(storage)?;
    accounts.retain(|account| {
        let is_named =
            if filter.accounts.is_empty() { !account.removed } else { filter.accounts.contains(&account.id) };
        is_named && (filter.networks.is_empty() || filter.networks.contains(&account.network))
    });
    let ids: Vec<AccountId> = accounts.iter().map(|account| account.id).collect();
    let networks: BTreeSet<Network> = accounts.iter().map(|account| account.network).collect();
    let persona = personas.iter().find(|persona| Some(persona.id) == filter.persona);
    let own = persona.map(|persona| persona.text.accounts.clone()).unwrap_or_default();
    accounts.retain(|account| filter.persona.is_none() || own.contains(&account.id));
    let values: [Cell; 6] = [
        json(&ids),
        filter.persona.map(|id| id.to_string()).into(),
        json(&own),
        filter.audience.map(|id| id.to_string()).into(),
        filter.label.as_ref().map(|label| format!("\n{}\n", label.replace('\n', " "))).into(),
        filter.format.map(|format| format.wire().to_owned()).into(),
    ];
    Ok(Selection { accounts, networks, personas, format: filter.format, values })
}

/// The accounts that pass a filter's accounts, networks and persona. Removed ones count only if they are named.
pub async fn metric_accounts(engine: &Engine, filter: &Filter) -> Result<Vec<Account>, ApiError> {
    Ok(self::selection(engine, filter).await?.accounts)
}

/// Newest first. `until` is exclusive.
#[boxed::boxed]
pub async fn post_results(
    engine: &Engine,
    filter: &Filter,
    since: Option<Timestamp>,
    until: Option<Timestamp>,
    limit: u32,
) -> Result<Vec<PostResult>, ApiError> {
    let range = (since.unwrap_or(Timestamp::MIN), until.unwrap_or(Timestamp::MAX));
    newest_posts(engine, &self::selection(engine, filter).await?, range, limit).await
}

pub(crate) async fn newest_posts<T: PostRow>(
    engine: &Engine,
    selection: &Selection,
    range: (Timestamp, Timestamp),
    limit: u32,
) -> Result<Vec<T>, ApiError> {
    let mut values = selection.within(range);
    values.push(i64::from(limit).into());
    self::results(engine, T::NEWEST, values).await
}

/// Those of the selected YouTube posts that were published in Sendoff.
pub(crate) async fn own_youtube_results(
    engine: &Engine,
    filter: &Filter,
    range: (Timestamp, Timestamp),
) -> Result<Vec<PostResult>, ApiError> {
    let selection = self::selection(engine, &Filter { networks: vec![Network::YouTube], ..filter.clone() }).await?;
    self::results(engine, results!(in_period!(), " AND +m.post IS NOT NULL"), selection.within(range)).await
}

/// One for each account that has figures of it.
#[boxed::boxed]
pub async fn results_of_post(engine: &Engine, post: PostId) -> Result<Vec<PostResult>, ApiError> {
    let sql =
        results!(" FROM bulk_metric_post m LEFT JOIN post p ON p.id = m.post WHERE m.post = ?1 ORDER BY m.account");
    mark_taken_down(engine, self::results(engine, sql, vec![text(post)]).await?).await
}

#[boxed::boxed]
pub async fn result(engine: &Engine, id: MeasuredId) -> Result<Option<PostResult>, ApiError> {
    let sql = results!(" FROM bulk_metric_post m LEFT JOIN post p ON p.id = m.post WHERE m.id = ?1");
    Ok(mark_taken_down(engine, self::results(engine, sql, vec![text(id)]).await?).await?.pop())
}

pub(crate) async fn sorted_results(
    engine: &Engine,
    selection: &Selection,
    range: (Timestamp, Timestamp),
    order: Order<'_>,
) -> Result<Vec<PostResult>, ApiError> {
    let key = serde_json::to_value(order.sort).unwrap_or_default();
    let sign: i64 = if order.ascending { 1 } else { -1 };
    let mut values = selection.within(range);
    values.extend([
        text(key.as_str().unwrap_or_default()),
        sign.into(),
        order.age_min_s.into(),
        i64::from(order.limit).into(),
        i64::from(order.offset).into(),
        json(&order.patterns),
    ]);
    mark_taken_down(engine, self::results(engine, SORTED, values).await?).await
}

/// How many posts of any date match. `None` without patterns.
pub(crate) async fn count_found(
    engine: &Engine,
    selection: &Selection,
    patterns: &[String],
) -> Result<Option<u64>, ApiError> {
    if patterns.is_empty() {
        return Ok(None);
    }
    let mut values = selection.within(ANY_TIME);
    values.push(json(&patterns));
    let sql = concat!("SELECT count(*)", in_period!(), has_words!("?9"));
    Ok(engine.bulk_rows(sql, values, |row| row.total()).await?.pop())
}

/// A delivery knows of a take-down at once. Collection notices it later, or never.
pub(crate) async fn mark_taken_down(
    engine: &Engine,
    mut results: Vec<PostResult>,
) -> Result<Vec<PostResult>, ApiError> {
    let posts: Vec<PostId> = results.iter().filter_map(|result| result.measured.post).collect();
    let mut jobs = engine.store.jobs_of_posts(&posts).await.map_err(storage)?;
    jobs.retain(|job| job.taken_down_at.is_some());
    for PostResult { measured, .. } in &mut results {
        let job = jobs.iter().find(|job| Some(job.post) == measured.post && job.account == measured.account);
        measured.deleted_at = job.and_then(|job| job.taken_down_at).or(measured.deleted_at);
    }
    Ok(results)
}

/// The first column of `sql` is the account. Posts of unknown accounts are left out.
async fn results<T: PostRow>(engine: &Engine, sql: &'static str, values: Vec<Cell>) -> Result<Vec<T>, ApiError> {
    let accounts = engine.accounts().await?;
    let rows = engine.bulk_rows(sql, values, |row| {
        let Some(account) = accounts.get(&row.parsed::<AccountId>()?) else { return Ok(None) };
        T::read(row, account).map(Some)
    });
    Ok(rows.await?.into_iter().flatten().collect())
}

/// A measured post, with as many of its columns as the caller needs.
pub(crate) trait PostRow: Sized {
    /// The query of [`newest_posts`].
    const NEWEST: &'static str;

    /// Reads the columns after the account.
    fn read(row: &mut Columns<'_>, account: &Account) -> Result<Self, ApiError>;

    fn from_result(result: PostResult) -> Self;
}

impl PostRow for PostResult {
    const NEWEST: &'static str = results!(newest!());

    fn read(row: &mut Columns<'_>, account: &Account) -> Result<Self, ApiError> {
        let measured = row.post()?;
        let engagements = measured.figures.engagements();
        let rate = |base: Option<u64>| Some(Rate::of(engagements?, base?, 1)?.value);
        Ok(Self {
            network: account.network,
            handle: account.full_handle(),
            persona: row.maybe()?,
            audience: row.maybe()?,
            labels: row.labels()?,
            engagements,
            rate_by_views: rate(measured.figures.views),
            rate_by_followers: rate(measured.followers),
            also_on: Vec::new(),
            measured,
        })
    }

    fn from_result(result: PostResult) -> Self {
        result
    }
}

impl PostRow for BarePost {
    const NEWEST: &'static str = concat!("SELECT m.account, m.post, m.published_at, m.has_link, m.clicks", newest!());

    fn read(row: &mut Columns<'_>, account: &Account) -> Result<Self, ApiError> {
        Ok(Self {
            network: account.network,
            post: row.maybe()?,
            published_at: row.time()?,
            has_link: row.total()? > 0,
            clicks: row.count()?,
        })
    }

    fn from_result(result: PostResult) -> Self {
        Self::from(&result)
    }
}
