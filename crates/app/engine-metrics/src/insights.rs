//! `get_insights`.

use std::collections::{BTreeMap, BTreeSet};

use analytics::definitions::MetricsTexts;
use analytics::periods::previous;
use analytics::ranking::{figure, tie};
use analytics::schedule::DAY_S;
use analytics::tally::Sums;
use contract::analytics::{
    AccountGroup, Activity, Filter, GetInsights, Group, Insights, Interval, Period, Point, PostResult, Sort, Totals,
};
use contract::{ApiError, Code};
use domain::document::audience::Audience;
use domain::id::{AccountId, PersonaId};
use domain::metrics::Source;
use domain::network::Network;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use jiff::{Timestamp, ToSpan};

use crate::copies::count_copies_once;
use crate::query::{
    Order, Selection, bad_period, bounds, count_found, metric_period, own_youtube_results, sorted_results,
};
use crate::search::{ANY_TIME, patterns};
use crate::sums::{Followers, Slice, account_sums, followers_in, post_sums};
use crate::unmeasured::{MissingFigures, missing_figures};

const DAILY_MAX: i32 = 120;
pub(crate) const RANKED: u32 = 5;
const LIMIT_DEFAULT: u32 = 50;

#[handler]
async fn get_insights(call: &Call, mut request: GetInsights) -> Result<Insights, ApiError> {
    call.narrow(&mut request.filter);
    insights(&call.engine, &request).await
}

/// One period, in total and over time.
#[derive(Debug)]
struct Course {
    totals: Totals,
    series: Vec<Point>,
    followers: BTreeMap<AccountId, Followers>,
}

fn days(period: Period) -> i32 {
    period.from.until(period.to).map_or(1, |span| span.get_days() + 1)
}

pub(crate) fn default_interval(period: Period) -> Interval {
    if days(period) > DAILY_MAX { Interval::Week } else { Interval::Day }
}

pub(crate) fn buckets(period: Period, interval: Interval) -> Vec<Period> {
    let length = if interval == Interval::Week { 7 } else { 1 };
    let starts = period.from.series(length.days()).take_while(|day| *day <= period.to);
    starts.map(|from| Period { from, to: from.saturating_add((length - 1).days()).min(period.to) }).collect()
}

/// Adds each slice to the groups that `keys` names for it.
fn groups<K: Ord>(slices: &[Slice], keys: impl Fn(&Slice) -> Vec<K>, name: impl Fn(&K) -> String) -> Vec<Group<K>> {
    let mut sums: BTreeMap<K, Sums> = BTreeMap::new();
    for slice in slices {
        for key in keys(slice) {
            sums.entry(key).or_default().add(&slice.sums);
        }
    }
    let group = |(key, sums): (K, Sums)| Group { name: name(&key), key, summary: sums.summary() };
    let mut groups: Vec<Group<K>> = sums.into_iter().map(group).collect();
    groups.sort_by_key(|group| std::cmp::Reverse(group.summary.engagements));
    groups
}

/// The group without a key takes what has none.
pub(crate) fn or_none<K>(keys: Vec<K>) -> Vec<Option<K>> {
    if keys.is_empty() { vec![None] } else { keys.into_iter().map(Some).collect() }
}

/// Followers and activity can't be filtered like this.
fn is_of_posts(filter: &Filter) -> bool {
    filter.audience.is_some() || filter.label.is_some() || filter.format.is_some()
}

/// When they were published, in seconds.
fn times(posts: &[PostResult], more: &[PostResult]) -> Vec<i64> {
    posts.iter().chain(more).map(|post| post.measured.published_at.as_second()).collect()
}

pub(crate) fn has_figure(post: &PostResult, sort: Sort) -> bool {
    figure(post, sort).is_some()
}

/// Whether [`sorted_results`] places it by a figure.
fn has_rank(post: &PostResult, sort: Sort) -> bool {
    has_figure(post, sort) || (sort == Sort::Engagements && tie(post).is_some())
}

/// Counts every published post.
#[boxed::boxed]
pub async fn insights(engine: &Engine, request: &GetInsights) -> Result<Insights, ApiError> {
    let t = engine.texts().metrics();
    let (summed, _) = sum_up_insights(engine, request, true, t).await?;
    if request.count_once { Ok(count_copies_once(engine, request, summed, t).await?.0) } else { Ok(summed) }
}

/// As [`insights`] with `count_once`, but its `posts` are the `limit` best ones, each with its totals on all accounts. What
/// they lack can be worded in another language than `t`'s.
#[boxed::boxed]
pub async fn ranked_insights(
    engine: &Engine,
    request: &GetInsights,
    t: MetricsTexts,
) -> Result<(Insights, MissingFigures), ApiError> {
    let (summed, missing) = sum_up_insights(engine, request, true, t).await?;
    let (once, ranking) = count_copies_once(engine, request, summed, t).await?;
    let limit = request.limit.unwrap_or(LIMIT_DEFAULT) as usize;
    Ok((Insights { posts: ranking.into_iter().take(limit).map(|whole| whole.post).collect(), ..once }, missing))
}

/// Leaves out the posts without figures, which would lower an average.
pub async fn measured_insights(engine: &Engine, request: &GetInsights) -> Result<Insights, ApiError> {
    Ok(sum_up_insights(engine, request, false, engine.texts().metrics()).await?.0)
}

#[boxed::boxed]
async fn sum_up_insights(
    engine: &Engine,
    request: &GetInsights,
    with_unmeasured: bool,
    t: MetricsTexts,
) -> Result<(Insights, MissingFigures), ApiError> {
    let limit = request.limit.unwrap_or(LIMIT_DEFAULT);
    if limit > GetInsights::LIMIT_MAX {
        return Err(ApiError::new(Code::BadRequest, "Ask for at most 1,000 posts at a time."));
    }
    let (period, since, until) = metric_period(engine, request.from, request.to, request.days)?;
    let previous_period = previous(period, request.compare).ok_or_else(bad_period)?;
    let interval = request.interval.unwrap_or(default_interval(period));
    let (selection, range) = (crate::query::selection(engine, &request.filter).await?, (since, until));
    let patterns = &patterns(&request.search);
    let listed = if patterns.is_empty() { range } else { ANY_TIME };
    let order = Order {
        patterns,
        sort: request.sort,
        ascending: request.ascending,
        age_min_s: None,
        limit,
        offset: request.offset,
    };
    let without_youtube = self::without_youtube(engine, &selection, &request.filter).await?;
    let summed = without_youtube.as_ref().unwrap_or(&selection);
    let earlier = bounds(previous_period, &engine.time_zone())?;
    let (mut unmeasured, mut unmeasured_before, mut searched) = (Vec::new(), Vec::new(), None);
    if with_unmeasured {
        unmeasured = crate::unmeasured::unmeasured(engine, &selection, range, &[]).await?;
        unmeasured_before = crate::unmeasured::unmeasured(engine, &selection, earlier, &[]).await?;
        if !patterns.is_empty() {
            searched = Some(crate::unmeasured::unmeasured(engine, &selection, listed, patterns).await?);
        }
    }
    let also_listed: &[PostResult] = searched.as_ref().unwrap_or(&unmeasured);
    // that Sendoff published a post isn't one of YouTube's figures
    let (mut youtube, mut youtube_before) = (Vec::new(), Vec::new());
    if without_youtube.is_some() {
        youtube = own_youtube_results(engine, &request.filter, range).await?;
        youtube_before = own_youtube_results(engine, &request.filter, earlier).await?;
    }
    let (counted, counted_before) = (times(&unmeasured, &youtube), times(&unmeasured_before, &youtube_before));
    // each query has a connection of its own
    let (mut now, before, mut slices, posts, found, (best, worst)) = futures::try_join!(
        Box::pin(course(engine, summed, &request.filter, period, interval, &counted)),
        Box::pin(course(engine, summed, &request.filter, previous_period, interval, &counted_before)),
        Box::pin(crate::sums::slices(engine, &selection, range)),
        Box::pin(page_of_results(engine, &selection, listed, order, also_listed)),
        Box::pin(count_found(engine, &selection, patterns)),
        Box::pin(ranked(engine, &selection, range, request.rank_by)),
    )?;
    let (accounts, audiences) = (engine.accounts().await?, engine.documents::<Audience>().await?);

    let is_apart = |account: &AccountId| {
        without_youtube.is_some() && accounts.get(account).is_some_and(|one| one.network == Network::YouTube)
    };
    let apart: Vec<AccountId> = selection.accounts.iter().map(|account| account.id).filter(is_apart).collect();
    if !apart.is_empty() && !is_of_posts(&request.filter) {
        now.followers.extend(followers_in(engine, &apart, period).await?);
    }

    let mut sources: BTreeSet<Source> = slices.iter().map(|slice| slice.source).collect();
    sources.extend(selection.accounts.iter().any(|account| account.sample).then_some(Source::Sample));
    let has_apart = slices.iter().any(|slice| is_apart(&slice.account));
    let missing = missing_figures(engine, &selection, range, &unmeasured, unmeasured_before.len(), has_apart).await?;
    slices.extend(unmeasured.iter().map(Slice::counting));

    let mut by_account: BTreeMap<AccountId, Sums> = now.followers.keys().map(|id| (*id, Sums::default())).collect();
    for slice in &slices {
        by_account.entry(slice.account).or_default().add(&slice.sums);
    }
    let by_account = by_account.into_iter().filter_map(|(key, sums)| {
        let (account, followers) = (accounts.get(&key)?, now.followers.get(&key).copied().unwrap_or_default());
        (sums.posts > 0 || followers.count.is_some() || followers.change.is_some()).then(|| AccountGroup {
            key,
            name: account.full_handle(),
            network: account.network,
            summary: sums.summary(),
            followers: followers.count,
            follower_change: followers.change,
        })
    });
    let mut by_account: Vec<AccountGroup> = by_account.collect();
    by_account.sort_by_key(|group| std::cmp::Reverse(group.summary.engagements));

    let persona_name =
        |id: PersonaId| selection.personas.iter().find(|one| one.id == id).map(|one| one.text.name.clone());
    let personas_of = |slice: &Slice| match slice.persona.or(request.filter.persona) {
        Some(persona) => vec![persona_name(persona).map(|_| persona)],
        None => {
            let owners = selection.personas.iter().filter(|one| one.text.accounts.contains(&slice.account));
            or_none(owners.map(|one| one.id).collect())
        }
    };
    let audience_name = |id| audiences.iter().find(|one| one.id == id).map(|one| one.text.name.clone());
    let or_words = |name: Option<String>, none: &str| name.unwrap_or_else(|| none.to_owned());
    let by_network = groups(
        &slices,
        |slice| Vec::from_iter(accounts.get(&slice.account).map(|account| account.network)),
        |network| network.name().to_owned(),
    );
    slices.retain(|slice| !is_apart(&slice.account));
    let counted_apart = unmeasured.iter().chain(&youtube).filter(|post| is_apart(&post.measured.account));
    slices.extend(counted_apart.map(Slice::counting));
    let answer = Insights {
        period,
        previous_period,
        zone: engine.zone(),
        interval,
        totals: now.totals,
        previous_totals: before.totals,
        series: now.series,
        previous_series: before.series,
        by_account,
        by_network,
        by_persona: groups(&slices, personas_of, |id| or_words(id.and_then(persona_name), t.no_persona())),
        by_audience: groups(
            &slices,
            |slice| vec![slice.audience.filter(|id| audience_name(*id).is_some())],
            |id| or_words(id.and_then(audience_name), t.no_audience()),
        ),
        by_label: groups(&slices, |slice| or_none(slice.labels.clone()), |label| or_words(label.clone(), t.no_label())),
        by_format: groups(&slices, |slice| vec![slice.format], |format| t.format_name(*format).to_owned()),
        best,
        worst,
        posts,
        found: found.map(|found| found + also_listed.len() as u64),
        sources,
        definitions: t.definitions().into_iter().chain(missing.definition(t)).collect(),
    };
    Ok((answer, missing))
}

/// YouTube's terms forbid adding its figures to those of other networks. `None` if the selection doesn't mix them.
pub(crate) async fn without_youtube(
    engine: &Engine,
    selection: &Selection,
    filter: &Filter,
) -> Result<Option<Selection>, ApiError> {
    let mut networks = selection.networks.clone();
    if !networks.remove(&Network::YouTube) || networks.is_empty() {
        return Ok(None);
    }
    let has_others = selection.accounts.iter().any(|account| account.network != Network::YouTube);
    if !has_others && !selection.accounts.is_empty() {
        return Ok(None);
    }
    let others = Filter { networks: networks.into_iter().collect(), ..filter.clone() };
    Ok(Some(crate::query::selection(engine, &others).await?))
}

/// One page of the measured and the `unmeasured` posts together.
async fn page_of_results(
    engine: &Engine,
    selection: &Selection,
    range: (Timestamp, Timestamp),
    order: Order<'_>,
    unmeasured: &[PostResult],
) -> Result<Vec<PostResult>, ApiError> {
    // at most this many of them come before the page
    let extra = order.offset.min(u32::try_from(unmeasured.len()).unwrap_or(u32::MAX));
    let wider = Order { offset: order.offset - extra, limit: order.limit.saturating_add(extra), ..order };
    let measured = sorted_results(engine, selection, range, wider).await?;
    let mut posts: Vec<&PostResult> = measured.iter().chain(unmeasured).collect();
    // those that have a rank are in order already
    posts.sort_by_key(|post| match (order.sort, post.measured.published_at.as_second()) {
        (Sort::Published, at) => Some(if order.ascending { at } else { -at }),
        (sort, at) => (!has_rank(post, sort)).then_some(-at),
    });
    Ok(posts.into_iter().skip(extra as usize).take(order.limit as usize).cloned().collect())
}

/// `counted`: the [`times`] of more posts, which add no figures.
async fn course(
    engine: &Engine,
    selection: &Selection,
    filter: &Filter,
    period: Period,
    interval: Interval,
    counted: &[i64],
) -> Result<Course, ApiError> {
    let (zone, buckets) = (engine.time_zone(), buckets(period, interval));
    let today = zone.to_datetime(engine.now()).date();
    let mut ranges = Vec::new();
    for bucket in &buckets {
        let (since, until) = bounds(*bucket, &zone)?;
        ranges.push((since.as_second(), until.as_second()));
    }
    let accounts: Vec<AccountId> =
        selection.accounts.iter().filter(|_| !is_of_posts(filter)).map(|account| account.id).collect();
    let past: Vec<Period> = buckets.iter().copied().take_while(|bucket| bucket.from <= today).collect();
    let mut of_posts = post_sums(engine, selection, &ranges).await?;
    for at in counted {
        of_posts.entry(ranges.partition_point(|(_, until)| until <= at) as u64).or_default().posts += 1;
    }
    let of_accounts = account_sums(engine, &accounts, &past).await?;
    let followers = followers_in(engine, &accounts, period).await?;

    // a day's loss shows as 0 in the series, but counts in the total
    let whole = past.first().zip(past.last()).map(|(first, last)| Period { from: first.from, to: last.to });
    let whole = account_sums(engine, &accounts, whole.as_slice()).await?;
    let activity = whole.get(&0).map_or_else(Activity::default, |whole| whole.activity);

    let (mut all, mut series) = (Sums::default(), Vec::new());
    for (position, bucket) in (0_u64..).zip(&buckets) {
        let posts = of_posts.get(&position).copied().unwrap_or_default();
        let own = of_accounts.get(&position).copied().unwrap_or_default();
        all.add(&posts);
        series.push(Point {
            day: bucket.from,
            summary: posts.summary(),
            followers: own.followers,
            follower_accounts: own.accounts,
            activity: own.activity,
        });
    }
    let totals = Totals {
        summary: all.summary(),
        followers: followers.values().filter_map(|one| one.count).reduce(u64::saturating_add),
        follower_change: followers.values().filter_map(|one| one.change).reduce(i64::saturating_add),
        activity,
    };
    Ok(Course { totals, series, followers })
}

/// The best and the worst posts. By default engagements decide, or views if no post has any.
async fn ranked(
    engine: &Engine,
    selection: &Selection,
    range: (Timestamp, Timestamp),
    rank_by: Option<Sort>,
) -> Result<(Vec<PostResult>, Vec<PostResult>), ApiError> {
    let sort = rank_by.unwrap_or(Sort::Engagements);
    let order = Order { patterns: &[], sort, ascending: false, age_min_s: None, limit: RANKED, offset: 0 };
    let mut best = sorted_results(engine, selection, range, order).await?;
    // posts without engagements are in the order of their views already
    let sort = if rank_by.is_none() && best.iter().all(|post| post.engagements.is_none()) { Sort::Views } else { sort };
    best.retain(|post| has_figure(post, sort));
    let order = Order { sort, ascending: true, age_min_s: Some(DAY_S), ..order };
    let mut worst = sorted_results(engine, selection, range, order).await?;
    worst.retain(|post| has_figure(post, sort) && best.iter().all(|one| one.measured.id != post.measured.id));
    Ok((best, worst))
}
