use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::json;

use super::*;
use crate::{History, Watch, assess};

/// 4 October 2024, 12:00 UTC.
const NOW: i64 = 20_000 * DAY_S + 12 * HOUR_S;

fn source(kind: SourceKind, query: &str) -> TrendSource {
    TrendSource { kind, url: "https://source.example".to_owned(), query: query.to_owned(), ..TrendSource::default() }
}

fn reading(source: &TrendSource, main: &Value, extra: &Value) -> Result<Reading, SourceError> {
    read(source, main.to_string().as_bytes(), Some(extra.to_string().as_bytes()), None, NOW)
}

fn topics(kind: SourceKind, main: &Value, extra: &Value) -> Vec<Topic> {
    match reading(&source(kind, "rye bread"), main, extra) {
        Ok(Reading::Topics(topics)) => topics,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_query_stays_one_part_of_the_url() {
    let url = |kind, query| requests(&source(kind, query), None, NOW).main;
    assert_eq!(
        url(SourceKind::Wikipedia, "a/../b? é"),
        "https://source.example/api/rest_v1/metrics/pageviews/per-article/en.wikipedia/all-access/user/\
         A%2F%2E%2E%2Fb%3F_%C3%A9/daily/20240906/20241004"
    );
    assert!(url(SourceKind::HackerNews, "c++ &tags=x").contains("query=c%2B%2B%20%26tags%3Dx&tags=story&"));
}

#[test]
fn mastodon_counts_accounts_and_skips_what_it_cannot_use() {
    let history = json!([{ "day": "1728000000", "uses": "90", "accounts": "7" }, { "day": "x", "accounts": "1" }]);
    let tags = json!([{ "name": "Rye", "url": "https://source.example/tags/rye", "history": history }, 5]);
    let links = json!([
        { "url": "https://www.news.example/a?utm_source=x", "title": "A", "history": history },
        { "url": "javascript:alert(1)", "title": "B", "history": history },
    ]);
    let read = topics(SourceKind::Mastodon, &tags, &links);
    assert_eq!(read.iter().map(|topic| topic.key.as_str()).collect::<Vec<_>>(), ["rye", "link:news.example/a"]);
    assert_eq!(read[0].counts, BTreeMap::from([(1_728_000_000, 7)]));

    let posts = json!([
        { "content": "<p>Hidden</p>", "url": "https://source.example/1", "spoiler_text": "food" },
        { "content": "<p>Fresh <a href='#'>#<span>rye</span></a></p>", "url": "https://source.example/2" },
    ]);
    let examples = topics(SourceKind::Hashtag, &tags[0], &posts).remove(0).examples;
    assert_eq!(examples, [Example { title: "Fresh #rye".to_owned(), url: "https://source.example/2".to_owned() }]);
    let bare = json!({ "name": "rye", "history": [] });
    assert_eq!(reading(&source(SourceKind::Hashtag, "rye"), &bare, &posts), Err(SourceError::NoCounts));
}

#[test]
fn bluesky_and_wikipedia_are_read() {
    let trend = json!({ "topic": "1", "displayName": "Bake Off", "link": "/profile/a/feed/1", "postCount": 900, "status": "hot" });
    let topic = topics(SourceKind::Bluesky, &json!({ "trends": [trend] }), &Value::Null).remove(0);
    assert_eq!((topic.hot, topic.link.as_deref()), (true, Some("https://bsky.app/profile/a/feed/1")));
    let views = json!({ "items": [{ "timestamp": "2024100300", "views": 512 }] });
    let topic = topics(SourceKind::Wikipedia, &views, &Value::Null).remove(0);
    assert_eq!(topic.counts, BTreeMap::from([(19_999 * DAY_S, 512)]));
}

#[test]
fn only_a_growing_bluesky_topic_rises() {
    for (status, rises) in [("trending", true), ("saturating", false), ("cooling", false), ("stale", false)] {
        let answer = json!({ "trends": [{ "topic": "Rye", "postCount": 900, "status": status }] });
        assert_eq!(topics(SourceKind::Bluesky, &answer, &Value::Null)[0].hot, rises, "{status}");
    }
}

#[test]
fn a_wikipedia_title_changes_only_if_it_is_a_redirect() {
    let request = redirect_request(&TrendSource { url: String::new(), ..source(SourceKind::Wikipedia, "r&b") });
    assert!(request.starts_with("https://en.wikipedia.org/w/api.php?") && request.ends_with("&titles=R%26b"));
    for answer in ["", "[]", r#"{"query":{"pages":[{"title":"Rye"}]}}"#, r#"{"query":{"redirects":[{}]}}"#] {
        assert_eq!(redirect_target(answer.as_bytes()), None, "{answer}");
    }
}

#[test]
fn a_full_page_of_stories_covers_only_the_time_since_its_oldest() {
    let story = |n: i64| json!({ "objectID": n.to_string(), "created_at_i": NOW - n, "title": if n == 0 { "Rust 2" } else { "We must" } });
    for (hits, expected) in [(3, NOW - 28 * DAY_S), (200, NOW - 199)] {
        let answer = json!({ "hits": (0..hits).map(story).collect::<Vec<_>>() });
        let Ok(Reading::Mentions { mentions, since, .. }) =
            reading(&source(SourceKind::HackerNews, "rust"), &answer, &Value::Null)
        else {
            panic!("no mentions")
        };
        assert_eq!((mentions.len(), since), (1, expected));
    }
}

fn answers() -> impl Strategy<Value = Value> {
    let leaf = prop_oneof![
        Just(json!(u64::MAX)),
        Just(json!(COUNT_MAX)),
        Just(json!("2024100300")),
        Just(json!("1728000000")),
        Just(json!(0)),
        Just(json!(-1)),
        Just(json!("rye")),
        ".{0,9}".prop_map(Value::from),
    ];
    let entry = prop::collection::vec(leaf, 6).prop_map(|v| {
        json!({
            "name": v[0], "title": v[0], "displayName": v[0], "url": v[1], "link": v[1], "objectID": v[1], "timestamp": v[2],
            "created_at_i": v[2], "views": v[3], "postCount": v[3],
            "history": [{ "day": v[2], "accounts": v[3] }, { "day": v[4], "accounts": v[5] }],
        })
    });
    prop::collection::vec(entry, 1..4).prop_flat_map(|all| {
        prop::sample::select(vec![all[0].clone(), json!(all), json!({ "trends": all, "hits": all, "items": all })])
    })
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
    #[test]
    fn any_answer_is_refused_or_gives_bounded_signals(answer in answers()) {
        for source in SourceKind::ALL.map(|kind| source(kind, "rye")) {
            let Ok(reading) = reading(&source, &answer, &answer) else { continue };
            let mut history = History::default();
            history.add(reading, NOW);
            for signal in assess(&source, &history, &Watch::default()) {
                prop_assert!(signal.curve.len() <= 28 && signal.score.is_finite() && !signal.key.is_empty());
            }
        }
    }
}
