//! Where links begin and end, for everything that depends on it.

use domain::link_tags::LinkTags;
use domain::network::Network;
use domain::text::bluesky::{Feature, facets, shown};
use domain::text::fix::{Room, shorten, without_link};
use domain::text::heading::heading;
use domain::text::{NetworkRules, link, mastodon};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde::Deserialize;

fn found(text: &str) -> Vec<&str> {
    link::find(text).into_iter().map(|link| link.text).collect()
}

fn urls(text: &str) -> Vec<String> {
    let url = |feature| if let Feature::Link { uri } = feature { Some(uri) } else { None };
    facets(text).into_iter().filter_map(|facet| url(facet.feature)).collect()
}

fn tagged(text: &str) -> String {
    LinkTags { source: "a".to_owned(), ..LinkTags::default() }.tagged_text(text, Network::Bluesky).into_owned()
}

#[derive(Deserialize)]
struct Case {
    text: String,
    links: Vec<String>,
    #[serde(default)]
    keeps: Vec<String>,
}

#[test]
fn facets_short_forms_and_tags_agree_on_real_posts() {
    for file in [
        include_str!("inputs/links-japanese-after.json"),
        include_str!("inputs/links-no-space-before.json"),
        include_str!("inputs/links-several-marks.json"),
        include_str!("inputs/links-umlaut.json"),
    ] {
        for Case { text, links, keeps } in serde_json::from_str::<Vec<Case>>(file).unwrap() {
            assert_eq!(urls(&text), links, "{text}");
            assert_eq!(tagged(&text), text.replace(&links[0], &format!("{}?utm_source=a", links[0])));
            assert_eq!(without_link(&text).unwrap().1, links[0]);
            for short in [shown(&text).0, shown(&tagged(&text)).0] {
                assert!(keeps.iter().all(|words| short.contains(words)), "{short}");
            }
        }
    }
}

#[test]
fn a_link_ends_before_whatever_follows_it_in_a_sentence() {
    let marks = "。次 、次 ，请 ！ ？ ）と 」を 』 】 ： …and ... ...and ?! ?!Really !!! .) ). , ; : ” ’ » « “ \" ' > ] } ** — —come –come \
                 🥖 👨‍👩‍👧 ❤️ ℹ️ ™ → ★ ، ؟ । ։ (see （全） をご覧ください です から予約 查看菜单 에서 ได้เลย \u{200B}a \u{200F} \u{A0}a \u{3000}a";
    for link in ["https://example.org", "https://example.org/menu", "http://example.org/a?b=1#c", "example.org/menu"] {
        for after in marks.split(' ') {
            let text = format!("{link}{after}");
            assert_eq!(found(&text), [link], "{text}");
            assert!(shown(&tagged(&text)).0.ends_with(after), "{text}");
        }
    }
    for (text, link) in [
        ("https://example.org/をご覧ください", "https://example.org/"),
        ("https://example.org/で公開中", "https://example.org/"),
        ("https://example.org/menu1️⃣", "https://example.org/menu"),
        ("https://example.org.Come by", "https://example.org"),
        ("https://example.org.Приходите", "https://example.org"),
        ("die https://example.org-Seite", "https://example.org"),
        ("https://example.orgです.また", "https://example.org"),
        ("https://例え.みんなです", "https://例え.みんな"),
        ("https://example.org:am Montag", "https://example.org"),
        ("https://ja.wikipedia.org/wiki/JRを見て", "https://ja.wikipedia.org/wiki/JR"),
    ] {
        assert_eq!(found(text), [link], "{text}");
    }
    assert_eq!(found("https://a.org/x,https://b.org、c.org"), ["https://a.org/x", "https://b.org", "c.org"]);
}

#[test]
fn a_link_needs_no_space_before_it() {
    for before in
        "】 「 ： 。 . : , ! \" ' “ « ( [ < * 👉 ➡️ — - → … 詳しくは 请访问 링크 ดูที่ тут #パン。 #bread:".split(' ')
    {
        assert_eq!(urls(&format!("{before}https://example.org/menu")), ["https://example.org/menu"], "{before}");
    }
    for before in ["】", "👉", "\"", "Menu:", "詳しくは"] {
        assert_eq!(urls(&format!("{before}example.org/menu")), ["https://example.org/menu"], "{before}");
    }
}

#[test]
fn unusual_links_stay_whole() {
    for link in [
        "https://en.wikipedia.org/wiki/Rye_(disambiguation)",
        "https://en.wikipedia.org/wiki/Baker's_dozen",
        "https://en.wikipedia.org/wiki/Bose–Einstein_condensate",
        "https://ja.wikipedia.org/wiki/東京_(曖昧さ回避)",
        "https://ja.wikipedia.org/wiki/JR東日本",
        "https://ja.wikipedia.org/wiki/レオナルド・ダ・ヴィンチ",
        "https://example.jp/2026年の抱負/",
        "https://example.jp/メニュー?q=食パン&page=2",
        "https://example.ir/نان\u{200C}ها",
        "https://example.in/रोटी",
        "https://пример.рф/хлеб",
        "https://日本語.jp",
        "https://xn--e1afmkfd.xn--p1ai/%D1%85",
        "https://youtu.be/a-b_c-",
        "https://maps.example.org/@59.9,10.7,15z/data=!3m1!4b1",
        "https://github.com/a/b/compare/v1...v2",
        "https://web.archive.org/web/2020/https://example.org/",
        "https://example.org/?a[]=1&b=x|y&c=",
        "https://example.org/#/menu",
        "https://ada:secret@example.org:8080/~ada",
        "http://localhost:3000",
        "http://192.0.2.1/a",
        "http://[2001:db8::1]:80/a",
        "https://my_shop.harbour.example",
        "harbour-bakery.no/class",
        "bäckerei.de",
    ] {
        assert_eq!(found(&format!("See {link} now")), [link]);
        assert_eq!(found(&format!("({link}).")), [link]);
    }
    for text in
        ["ada.no@example.org", "at 9.am", "3.14", "ftp://example.org", "https://", "https://…", "a/b.com", "z.B."]
    {
        assert_eq!(found(text), [""; 0], "{text}");
    }
}

#[test]
fn the_short_form_shows_letters_as_typed_and_hides_no_possible_word() {
    for (text, short) in [
        ("https://bäckerei.example.org/brötchen", "bäckerei.example.org/brötchen"),
        ("https://пример.рф/свежий-хлеб-каждый-день", "пример.рф/свежий-хлеб-..."),
        ("https://example.org/spring-menu-2026.html", "example.org/spring-menu-..."),
        ("https://example.org/spring-menu-2026.Come by", "example.org/spring-menu-2026.Come by"),
        ("https://example.org/spring-menu-2026,come by", "example.org/spring-menu-2026,come by"),
        ("https://example.org/spring-menu/欢迎大家来品尝", "example.org/spring-menu/欢迎大家来品尝"),
    ] {
        assert_eq!(shown(text).0, short);
        assert!(shown(&tagged(text)).0.contains(short.rsplit('/').next().unwrap().trim_end_matches(" by")), "{text}");
    }
    assert_eq!(heading(["こちらhttps://example.org/menu?a=1。ご予約を"]), "こちらexample.org/menu。ご予約を");
}

#[test]
fn shortening_never_leaves_half_a_link() {
    let rules = [NetworkRules::of(Network::Discord)];
    let room = Room { rules: &rules, content_warning: "", tags: None, mentions: &[], images: &[], is_reply: false };
    let front = "あ".repeat(1_975);
    assert_eq!(shorten(&format!("{front}https://example.org/spring-menu。"), room), Some(format!("{front}…")));
}

#[test]
fn what_mastodon_would_take_into_a_link_is_named() {
    assert_eq!(mastodon::swallowed("https://example.org/menu。ご予約を"), Some("。ご予約を"));
    assert_eq!(mastodon::swallowed("https://example.org/menu?! https://example.org/menu 。"), None);
}

#[test]
fn long_texts_without_spaces_take_linear_time() {
    // each of these would run for minutes if a part of the text were read again and again
    for piece in
        ["a.", "a.comあ", "https://", "https://a.b/(", "a.com/(", "ä", "https://a.b/aあ/", "https://a.b/compare/a..."]
    {
        let text = piece.repeat(200_000 / piece.len());
        assert!(link::find(&text).len() <= text.len() / piece.len());
    }
}

fn texts() -> impl Strategy<Value = String> {
    let pieces = "https:// HTTP:// example .org . .. / ? # ( ) [ ] , ! ' - _ @ : = 8 a Z ä я 東 を の ・ 。 ” 🥖 \u{FE0F} \u{301} /wiki/ \n";
    prop::collection::vec(prop::sample::select(pieces.split(' ').collect::<Vec<_>>()), 0..24)
        .prop_map(|all| all.concat())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 2_000, rng_seed: RngSeed::Fixed(70), ..ProptestConfig::default() })]

    #[test]
    fn links_lie_apart_and_everything_between_them_is_shown(front in texts(), back in texts()) {
        let text = format!("{front}https://example.org{back}");
        let short = shown(&text).0;
        let (mut done, mut rest) = (0, short.as_str());
        let ranges = link::find(&text).into_iter().map(|link| link.range).chain(std::iter::once(text.len()..text.len()));
        for range in ranges {
            let between = text.get(done..range.start).unwrap();
            prop_assert!(!text.get(range.clone()).unwrap().contains(['\n', '。', '”', '🥖']));
            prop_assert!(rest.contains(between), "{between:?} is missing from {short:?}");
            (done, rest) = (range.end, rest.split_once(between).unwrap().1);
        }
    }
}
