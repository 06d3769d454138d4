//! The statistics on real histories: Facebook pages of Thai retailers, and one large Twitter account.
//!
//! `cargo xtask test --full -p analytics --lib backtest -- --nocapture` prints the figures in
//! `docs/reference/methods.md`.

use std::collections::BTreeMap;

use domain::metrics::Format;
use domain::queue::Day;
use jiff::civil::DateTime;

use super::{Factor, Feature, Finding, Length, Observation, Study, mean, relative_results};

const WINDOW: usize = 100;

#[derive(Debug, Clone)]
struct Post {
    at: DateTime,
    engagements: u64,
    features: Vec<Feature>,
}

impl Post {
    fn new(at: DateTime, engagements: u64, mut features: Vec<Feature>) -> Self {
        features.extend([Feature::Weekday(Day::of(at.date())), Feature::block(at)]);
        Self { at, engagements, features }
    }
}

type Row = BTreeMap<String, String>;

/// Each account's posts, oldest first. `None` on a machine without the data, unless it is CI.
fn histories(file: &str, post: impl Fn(&Row) -> (String, Post)) -> Option<Vec<Vec<Post>>> {
    let bytes = std::fs::read(suite::data(file)?).unwrap();
    let text = String::from_utf8_lossy(&bytes);
    let mut accounts: BTreeMap<String, Vec<Post>> = BTreeMap::new();
    for row in csv::Reader::from_reader(text.as_bytes()).deserialize::<Row>() {
        let (account, post) = post(&row.unwrap());
        accounts.entry(account).or_default().push(post);
    }
    accounts.values_mut().for_each(|posts| posts.sort_by_key(|post| post.at));
    Some(accounts.into_values().collect())
}

fn sum(row: &Row, columns: [&str; 3]) -> u64 {
    columns.iter().map(|column| row[*column].parse::<u64>().unwrap()).sum()
}

/// A name, and each account's posts.
type DataSet = (&'static str, Vec<Vec<Post>>);

fn data_sets() -> Option<[DataSet; 2]> {
    let facebook = histories("engagement/facebook_sellers.csv", |row| {
        let at = DateTime::strptime("%m/%d/%Y %H:%M", format!("{} {}", row["status_published"], row["time"])).unwrap();
        let format = match row["status_type"].as_str() {
            "video" => Format::Video,
            "photo" => Format::Image,
            _ => Format::Text,
        };
        let features = vec![Feature::Format(format), Feature::Link(row["status_type"] == "link")];
        (row["page"].clone(), Post::new(at, sum(row, ["num_reactions", "num_comments", "num_shares"]), features))
    })?;
    let twitter = histories("engagement/BarackObama.csv", |row| {
        let at = DateTime::strptime("%m/%d/%y %H:%M", &row["created_at"]).unwrap();
        let features = vec![Feature::Link(row["text"].contains("http")), Feature::Length(Length::of(&row["text"]))];
        (row["user"].clone(), Post::new(at, sum(row, ["replies", "retweets", "favorites"]), features))
    })?;
    Some([("Facebook", facebook), ("Twitter", twitter)])
}

fn observe(posts: &[Post], engagements: &[u64]) -> Vec<Observation> {
    let observation =
        |(post, count): (&Post, &u64)| Observation { result: (*count as f64).ln_1p(), features: post.features.clone() };
    posts.iter().zip(engagements).map(observation).collect()
}

fn engagements(posts: &[Post]) -> Vec<u64> {
    posts.iter().map(|post| post.engagements).collect()
}

/// A linear congruential generator with Knuth's constants.
fn below(seed: &mut u64, bound: usize) -> usize {
    *seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
    (*seed >> 33) as usize % bound
}

#[test]
fn predicting_each_post_from_the_hundred_before_beats_no_advice() {
    let Some(data_sets) = data_sets() else { return };
    for (name, accounts) in data_sets {
        // squared errors of: no advice, all factors, time of day alone, a weekday-by-hour heat map
        let (mut errors, mut predicted) = ([0.0; 4], 0);
        for posts in &accounts {
            let observed = observe(posts, &engagements(posts));
            let relative = relative_results(&engagements(posts));
            let mut study = Study::of(&[]);
            for index in WINDOW..posts.len() {
                let (before, next, at) = (index - WINDOW..index, &observed[index], posts[index].at);
                if index.is_multiple_of(suite::size(5, 1)) {
                    study = Study::of(&observed[before.clone()]);
                }
                study.mean = mean(relative[before.clone()].iter().copied());
                let same_cell =
                    |other: &usize| (posts[*other].at.weekday(), posts[*other].at.hour()) == (at.weekday(), at.hour());
                let cell: Vec<f64> = before.filter(same_cell).map(|other| relative[other]).collect();
                let heat_map = if cell.is_empty() { study.mean } else { mean(cell.into_iter()) };
                let guesses =
                    [study.mean, study.predict(&next.features), study.predict(&[Feature::block(at)]), heat_map];
                for (error, guess) in errors.iter_mut().zip(guesses) {
                    *error += (relative[index] - guess).powi(2);
                }
                predicted += 1;
            }
        }
        let [_, all, time, heat_map] = errors.map(|error| (error / errors[0] - 1.0) * 100.0);
        println!(
            "{name}, {predicted} posts: all factors {all:+.1}%, time of day {time:+.1}%, heat map {heat_map:+.1}%"
        );
        assert!(predicted > 3_000, "{name}");
        assert!(all < 0.0 && time < 1.0 && heat_map > 10.0, "{name}");
    }
}

#[test]
fn shuffled_histories_rarely_get_a_claim_and_a_doubled_block_often_does() {
    let Some(data_sets) = data_sets() else { return };
    let mut seed = 35;
    for (name, accounts) in data_sets {
        let (mut runs, mut false_claims, mut found) = (0, 0, 0);
        for posts in accounts.iter().flat_map(|posts| posts.windows(WINDOW).step_by(suite::size(15, 3))) {
            let mut shuffled = engagements(posts);
            for last in (1..WINDOW).rev() {
                shuffled.swap(last, below(&mut seed, last + 1));
            }
            let study = Study::of(&observe(posts, &shuffled));
            let claims = study.effects.iter().any(|effect| matches!(effect.finding, Finding::Better | Finding::Worse));
            false_claims += u32::from(claims);

            let block = Feature::block(posts[below(&mut seed, WINDOW)].at);
            for (count, _) in shuffled.iter_mut().zip(posts).filter(|(_, post)| post.features.contains(&block)) {
                *count *= 2;
            }
            let study = Study::of(&observe(posts, &shuffled));
            let mut blocks = study.of_factor(Factor::Block);
            found += u32::from(blocks.any(|effect| effect.feature == block && effect.finding == Finding::Better));
            runs += 1;
        }
        let [false_claims, found] = [false_claims, found].map(|count| f64::from(count) / f64::from(runs) * 100.0);
        println!(
            "{name}, {runs} shuffled histories: any claim in {false_claims:.1}%, a doubled block found in {found:.1}%"
        );
        assert!(runs > suite::size(200, 1_000) && false_claims <= 5.0 && found >= 35.0, "{name}");
    }
}
