use std::path::{Path, PathBuf};

use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;

const URL: &str = "https://bakery.example/news/feed.xml";

fn rss(items: &str) -> String {
    format!("<?xml version='1.0'?><rss version='2.0'><channel><title>News</title>{items}</channel></rss>")
}

fn items(items: &str) -> Vec<Item> {
    parse(rss(items).as_bytes(), "", URL).unwrap().items
}

fn assert_clean(feed: &Feed) {
    for item in &feed.items {
        assert!(!item.key().is_empty() && item.title.chars().count() <= 300 && item.summary.chars().count() <= 2_000);
        assert!(!item.title.contains(char::is_control), "{item:?}");
        assert!(item.link.iter().chain(&item.image).all(|link| link.starts_with("http")), "{item:?}");
    }
}

#[test]
fn an_item_becomes_plain_text_with_a_clean_link() {
    let read = items(
        "<item><title>Rye &amp;#8217;n\u{202e} salt & 1 &lt; 2</title><link>/rye?utm_source=rss&p=2#top</link>\
         <description><![CDATA[<p>One &amp; <b>two</b></p><script>if (a<b) x()</script><p>Three</p>]]></description>\
         <pubDate>Tue, 01 Dec 2026 08:00:00 +0100</pubDate><category>Bread</category>\
         <enclosure url='https://bakery.example/rye.jpg' type='image/jpeg' length='1'/></item>",
    );
    let item = &read[0];
    assert_eq!(item.title, "Rye ’n salt & 1 < 2");
    assert_eq!(item.summary, "One & two\nThree");
    assert_eq!(item.link.as_deref(), Some("https://bakery.example/rye?p=2#top"));
    assert_eq!(item.image.as_deref(), Some("https://bakery.example/rye.jpg"));
    assert_eq!(item.published, Some("2026-12-01T07:00:00Z".parse().unwrap()));
    assert_eq!(item.categories, ["Bread"]);
}

#[test]
fn atom_and_json_feeds_are_read() {
    let atom = "<feed xmlns='http://www.w3.org/2005/Atom'><entry><id>a</id><title>Use &lt;b&gt;&lt;/b&gt;</title>\
                <link rel='edit' href='/edit'/><link href='one'/></entry></feed>";
    let item = parse(atom.as_bytes(), "", URL).unwrap().items.remove(0);
    assert_eq!((item.title.as_str(), item.link.as_deref()), ("Use <b></b>", Some("https://bakery.example/news/one")));
    let json = r#"{"version": "https://jsonfeed.org/version/1.1", "title": "J",
        "items": [{"id": "1", "url": "javascript:alert(1)", "content_html": "<p>Hi</p>"}]}"#;
    let item = parse(json.as_bytes(), "", URL).unwrap().items.remove(0);
    assert_eq!((item.summary.as_str(), item.link), ("Hi", None));
}

#[test]
fn an_edited_item_keeps_a_key() {
    let before =
        items("<item><guid>1</guid><title>Rye</title><link>http://www.a.example/rye/?b=1&amp;a=2</link></item>");
    let renamed = items("<item><guid>1</guid><title>Rye!</title><link>https://a.example/new</link></item>");
    let new_id = items("<item><guid>2</guid><link>https://a.example/rye?a=2&amp;b=1&amp;fbclid=x#c</link></item>");
    assert_eq!(before[0].key(), "id:6b86b273ff34fce19d6b804e");
    assert_eq!(before[0].key(), renamed[0].key());
    assert_eq!(before[0].keys[1], new_id[0].keys[1]);
}

#[test]
fn a_shared_link_is_no_key_and_a_repeated_item_appears_once() {
    let item = |title: &str| format!("<item><title>{title}</title><link>https://a.example/</link></item>");
    let read = items(&[item("One"), item("Two"), item("One")].concat());
    assert_eq!(read.len(), 2);
    assert!(read.iter().all(|item| item.keys.len() == 1 && item.key().starts_with("text:")));
}

#[test]
fn a_long_feed_keeps_its_newest_items() {
    let item = |year| format!("<item><title>{year}</title><pubDate>{year}-01-01T00:00:00Z</pubDate></item>");
    let read = items(&(1500..2026).map(item).collect::<String>());
    assert_eq!((read.len(), read[0].title.as_str(), read[499].title.as_str()), (500, "1526", "2025"));
}

#[test]
fn what_is_no_feed_is_refused_with_its_reason() {
    let refused = |body: &str| parse(body.as_bytes(), "", URL).unwrap_err();
    assert_eq!(refused(" \n"), FeedError::Empty);
    assert_eq!(refused("Bad gateway"), FeedError::NotAFeed);
    assert_eq!(refused(r#"{"error": "gone"}"#), FeedError::NotAFeed);
    assert_eq!(refused("<!doctype html><html><body>404"), FeedError::WebPage);
    let page = "<html><head><link rel=alternate type='application/atom+xml' href='/atom'>";
    assert_eq!(refused(page), FeedError::WebPageWithFeed { feed: "https://bakery.example/atom".to_owned() });
    assert!(matches!(refused("<rss version='2.0'><channel><item><title>Cut"), FeedError::Broken { .. }));
    assert_eq!(refused(&rss(&"<a>".repeat(100_000))), FeedError::TooDeep);
    assert_eq!(refused(&" ".repeat(BYTES_MAX + 1)), FeedError::TooLarge);
}

#[test]
fn declared_entities_are_not_expanded() {
    let feed = "<!DOCTYPE rss [<!ENTITY a 'aaaaaaaaaa'><!ENTITY b '&a;&a;&a;&a;'>]>\
                <rss version='2.0'><channel><item><title>&b;</title></item></channel></rss>";
    assert_eq!(parse(feed.as_bytes(), "", URL).unwrap().items[0].title, "&b;");
}

#[test]
fn the_encoding_is_found_even_if_its_label_is_wrong() {
    let feed = rss("<item><title>Bäckerei am Hafen, süß und schön</title></item>");
    let latin = encoding_rs::WINDOWS_1252.encode(&feed).0;
    let wide: Vec<u8> = feed.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (body, label) in [(&*latin, "iso-8859-1"), (&*latin, "utf-8"), (feed.as_bytes(), "latin1"), (&wide, "")] {
        let read = parse(body, &format!("text/xml; charset={label}"), URL).unwrap();
        assert_eq!(read.items[0].title, "Bäckerei am Hafen, süß und schön", "{label}");
    }
}

fn files(folder: &Path) -> Vec<PathBuf> {
    let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

/// Python's feedparser ships these documents, each with the result that it expects.
#[test]
fn the_feedparser_corpus_is_read_or_refused_with_a_reason() {
    let Some(root) = suite::data("feeds") else { return };
    let (mut read, mut refused, mut compared) = (0, 0, 0);
    for path in files(&root).iter().filter(|path| path.extension().is_some()) {
        let body = std::fs::read(path).unwrap();
        match parse(&body, "", URL) {
            Ok(feed) => {
                assert_clean(&feed);
                read += 1;
                // these expect "testing X entity", with X as an escape such as \u20ac or \xe4
                let source = String::from_utf8_lossy(&body);
                let escape =
                    source.split_once("feed['title'] == 'testing \\").and_then(|(_, rest)| rest.split_once(' '));
                let code = escape.and_then(|(escape, _)| u32::from_str_radix(escape.get(1..)?, 16).ok());
                if let Some(character) = code.and_then(char::from_u32) {
                    assert_eq!(feed.title, one_line(&format!("testing {character} entity"), 99), "{}", path.display());
                    compared += 1;
                }
            }
            Err(error) => {
                println!("{}: {error}", path.display());
                refused += 1;
            }
        }
    }
    println!("{read} read, {refused} refused, {compared} titles as expected");
    assert!(read >= 9 * refused && compared >= 100);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_damaged_feed_never_panics(edits in prop::collection::vec((0..330_usize, "[<>&/\"'#;a\\]\\x00é]{0,3}"), 1..5)) {
        let mut body = rss(
            "<item><guid>1</guid><title>Rye &amp; salt</title><link>https://a.example/?a=1</link>\
             <description><![CDATA[<p>Hi</p>]]></description><pubDate>Tue, 01 Dec 2026 08:00:00 +0100</pubDate></item>",
        ).into_bytes();
        for (at, with) in edits {
            let at = at % body.len();
            body.splice(at..=at, with.into_bytes());
        }
        if let Ok(feed) = parse(&body, "", URL) {
            assert_clean(&feed);
        }
    }

    #[test]
    fn texts_keep_their_limit_and_clean_links_stay_clean(text in "(<p>|</p>|&amp;|[ a?&=#/é\u{200b}]|utm_a){0,30}", max in 0..20_usize) {
        let plain = plain_text(&text, max);
        let hidden = plain.contains('\u{200b}');
        prop_assert!(plain.chars().count() <= max && !hidden);
        if let Some(link) = clean_link(&["https://a.example/", &text].concat()) {
            prop_assert_eq!(clean_link(&link), Some(link));
        }
    }
}
