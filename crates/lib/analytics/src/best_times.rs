//! Which times, formats and labels did better.

use contract::analytics::PostResult;
use contract::insights::{BestTime, BestTimes, Finding, Hours, Length};
use domain::metrics::Format;
use domain::queue::Day;
use jiff::Timestamp;
use jiff::civil::Time;
use jiff::tz::TimeZone;

use crate::effects::{self, Effect, Factor, Feature, Study};
use crate::history::{History, estimate, most_used};

/// The period that is compared by default.
pub const DAYS: u32 = 365;

/// `posts` is newest first. The summary is left empty, for the caller to word.
pub fn best_times(posts: &[PostResult], zone_name: String, zone: &TimeZone, after: Timestamp) -> BestTimes {
    let history = History::of(posts, zone);
    let labels = most_used(history.posts().flat_map(|post| post.labels.iter().cloned()));
    let study = history.study(|post| features(post, &labels, zone));

    let mut times = BestTimes {
        zone: zone_name,
        posts: u32::try_from(history.posts().count()).unwrap_or(u32::MAX),
        distinct_posts: u32::try_from(history.distinct).unwrap_or(u32::MAX),
        finding: Finding::TooFewPosts,
        summary: String::new(),
        best: Vec::new(),
        days: good_days(&study),
        by_time: Vec::new(),
        by_weekday: Vec::new(),
        by_format: Vec::new(),
        by_length: Vec::new(),
        by_link: Vec::new(),
        by_label: Vec::new(),
        sources: history.posts().map(|post| post.measured.source).collect(),
    };
    for effect in &study.effects {
        match &effect.feature {
            Feature::Block(block) => {
                let from = block * Feature::BLOCK_HOURS;
                let estimate = estimate(Hours { from, to: from + Feature::BLOCK_HOURS }, effect);
                let time = typical_time(&history, effect, zone).filter(|_| estimate.finding == Finding::Better);
                let next = time.and_then(|time| effects::next_occurrence(time, &times.days, zone, after));
                times.best.extend(time.zip(next).map(|(time, next)| BestTime {
                    time,
                    next,
                    estimate: estimate.clone(),
                }));
                times.by_time.push(estimate);
            }
            Feature::Weekday(day) => times.by_weekday.push(estimate(*day, effect)),
            Feature::Format(format) => times.by_format.push(estimate(*format, effect)),
            Feature::Length(own) => times.by_length.push(estimate(length(*own), effect)),
            Feature::Link(has_link) => times.by_link.push(estimate(*has_link, effect)),
            Feature::Label(label) => times.by_label.push(estimate(label.clone(), effect)),
            Feature::Subject(_) => {}
        }
    }
    times.best.sort_by(|one, other| other.estimate.change.total_cmp(&one.estimate.change));
    if !times.best.is_empty() {
        times.finding = Finding::Better;
    } else if times.by_time.iter().any(|hours| hours.finding != Finding::TooFewPosts) {
        times.finding = Finding::Unclear;
    }
    times
}

/// What an imported file didn't say about a post is left out.
fn features(post: &PostResult, labels: &[String], zone: &TimeZone) -> Vec<Feature> {
    let own = &post.measured;
    let local = zone.to_datetime(own.published_at);
    let mut features = vec![Feature::Weekday(Day::of(local.date()))];
    features.extend(own.has_time.then(|| Feature::block(local)));
    features.extend((own.format != Format::Unknown).then_some(Feature::Format(own.format)));
    if !own.text.is_empty() {
        features.extend([Feature::Length(effects::Length::of(&own.text)), Feature::Link(own.has_link)]);
    }
    features.extend(post.labels.iter().filter(|label| labels.contains(label)).cloned().map(Feature::Label));
    features
}

fn typical_time(history: &History, block: &Effect, zone: &TimeZone) -> Option<Time> {
    let timed = history.posts().filter(|post| post.measured.has_time);
    let locals = timed.map(|post| zone.to_datetime(post.measured.published_at));
    effects::typical_time(
        locals.filter(|local| Feature::block(*local) == block.feature).map(|local| local.time()).collect(),
    )
}

fn good_days(study: &Study) -> Vec<Day> {
    let is_worse = |day: &Day| {
        let mut days = study.of_factor(Factor::Weekday);
        days.any(|effect| effect.feature == Feature::Weekday(*day) && effect.finding == effects::Finding::Worse)
    };
    Day::ALL.into_iter().filter(|day| !is_worse(day)).collect()
}

const fn length(length: effects::Length) -> Length {
    match length {
        effects::Length::Short => Length::Short,
        effects::Length::Medium => Length::Medium,
        effects::Length::Long => Length::Long,
    }
}
