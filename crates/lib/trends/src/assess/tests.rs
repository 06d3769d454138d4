use super::*;
use crate::Reading;

const MIDNIGHT: i64 = 20_000 * DAY_S;

fn source(kind: SourceKind) -> TrendSource {
    TrendSource { kind, url: "https://news.example".to_owned(), query: "rye".to_owned(), ..TrendSource::default() }
}

/// A hashtag with these daily counts, the last of them today's.
fn tag(counts: &[u64], today: i64) -> Reading {
    let counts = counts.iter().rev().zip(0..).map(|(count, back)| (today - back * DAY_S, *count)).collect();
    Reading::Topics(vec![Topic { key: "rye".to_owned(), counts, ..Topic::default() }])
}

fn tag_at(counts: &[u64], hour: i64) -> Signal {
    let mut history = History::default();
    history.add(tag(counts, MIDNIGHT), MIDNIGHT + hour * HOUR_S);
    assess(&source(SourceKind::Hashtag), &history, &Watch::default()).remove(0)
}

fn item(title: &str, at: i64) -> Mention {
    let url = Some(format!("https://news.example/{at}"));
    Mention { keys: vec![format!("{title}{at}")], at, title: title.to_owned(), url, ..Mention::default() }
}

fn items(mentions: Vec<Mention>, since: i64) -> Reading {
    Reading::Mentions { name: "News".to_owned(), mentions, since }
}

#[test]
fn an_unfinished_day_is_compared_with_the_same_share_of_a_day() {
    let counts = [40, 44, 36, 40, 42, 38, 60];
    let morning = tag_at(&counts, 9);
    assert!(morning.rising && (morning.ratio().unwrap() - 4.0).abs() < 0.1, "{morning:?}");
    assert!(!tag_at(&counts, 23).rising);
}

#[test]
fn a_burst_outlasts_midnight_and_ends_when_the_counts_fall() {
    let night = tag_at(&[40, 44, 36, 40, 42, 38, 400, 3], 1);
    assert_eq!((night.rising, night.count, night.period), (true, Some(400), Period::LastDay));
    assert!(tag_at(&[40, 44, 36, 40, 42, 38, 400, 150], 12).rising);
    assert!(!tag_at(&[40, 44, 36, 40, 42, 38, 400, 22], 12).rising);
}

#[test]
fn a_burst_that_began_before_the_first_check_is_found_for_three_days() {
    for counts in [[20, 22, 18, 20, 20, 300, 150], [20, 22, 18, 20, 300, 280, 150]] {
        let signal = tag_at(&counts, 12);
        assert!(signal.rising && (signal.ratio().unwrap() - 15.0).abs() < 0.1, "{signal:?}");
    }
    assert!(!tag_at(&[20, 22, 18, 20, 300, 280, 290, 150], 12).rising);
}

#[test]
fn days_that_were_not_observed_are_gaps() {
    let mut history = History::default();
    history.add(tag(&[7, 8, 1], MIDNIGHT), MIDNIGHT + HOUR_S);
    history.add(tag(&[9, 5], MIDNIGHT + 4 * DAY_S), MIDNIGHT + 4 * DAY_S + 12 * HOUR_S);
    let curve = |history: &History| assess(&source(SourceKind::Hashtag), history, &Watch::default()).remove(0).curve;
    assert_eq!(curve(&history), [Some(7), Some(8), None, None, None, Some(9), Some(5)]);
    history.forget_before(MIDNIGHT);
    assert_eq!(curve(&history), [Some(9), Some(5)]);
}

#[test]
fn a_story_in_a_feed_becomes_one_rising_topic() {
    let daily =
        (1..20).flat_map(|day| ["Market report", "Rye of the day"].map(|it| item(it, MIDNIGHT - day * DAY_S - 9)));
    let story = (0..8).map(|hour| item("The mill recalls flour", MIDNIGHT - hour * HOUR_S));
    let reading = items(daily.chain(story).collect(), MIDNIGHT - 20 * DAY_S);
    let mut history = History::default();
    history.add(reading.clone(), MIDNIGHT);
    history.add(reading, MIDNIGHT);
    let watch = Watch { topics: vec!["rye".to_owned(), "coffee".to_owned()], language: "en".to_owned() };
    let signals = assess(&source(SourceKind::Feed), &history, &watch);
    let seen: Vec<_> = signals.iter().map(|signal| (signal.title.as_str(), signal.rising, signal.count)).collect();
    assert_eq!(seen, [("rye", false, Some(0)), ("recalls", true, Some(8)), ("News", false, Some(8))]);
}

#[test]
fn a_feed_that_moved_on_while_the_computer_was_off_leaves_a_gap() {
    let mut history = History::default();
    history.add(items(vec![item("A", MIDNIGHT - 5)], MIDNIGHT - 2 * DAY_S), MIDNIGHT);
    history.add(Reading::Unchanged, MIDNIGHT + DAY_S);
    history.add(items(vec![item("B", MIDNIGHT + 4 * DAY_S)], MIDNIGHT + 3 * DAY_S), MIDNIGHT + 4 * DAY_S);
    let whole = assess(&source(SourceKind::Feed), &history, &Watch::default()).remove(0);
    assert_eq!(whole.curve, [Some(0), Some(1), Some(0), None, None, Some(1)]);
}

#[test]
fn one_author_does_not_make_a_trend() {
    let rising = |author: fn(i64) -> String| {
        let stories = (0..12).map(|n| Mention { author: author(n), ..item("Rye", MIDNIGHT - n) }).collect();
        let mut history = History::default();
        history.add(items(stories, MIDNIGHT - 28 * DAY_S), MIDNIGHT);
        assess(&source(SourceKind::HackerNews), &history, &Watch::default()).remove(0).rising
    };
    assert!(rising(|n| format!("user{n}")) && !rising(|_| "spammer".to_owned()));
}
