//! Recognises a post that is already known: by the network's id, by its link, or by its date and text.

use std::collections::{HashMap, HashSet};

use domain::metrics::{MeasuredPost, Source};
use domain::network::Network;
use domain::publishing_service::Service;
use jiff::Timestamp;

/// Files give days without a time zone.
pub const DATE_TOLERANCE_S: i64 = 36 * 60 * 60;
/// Exports shorten texts, so only the beginning is compared.
const TEXT_KEY_MAX: usize = 60;
const TRACKING: [&str; 6] = ["s", "t", "rcm", "igsh", "igshid", "fbclid"];

/// Empty texts are unknown.
#[derive(Debug, Clone, Copy)]
pub struct Clues<'a> {
    pub remote_id: &'a str,
    pub url: &'a str,
    pub published_at: Timestamp,
    pub text: &'a str,
}

/// Whether two different links can lead to the same post. LinkedIn's exports don't have the link that a user copies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Links {
    Distinct,
    MayDiffer,
}

/// For each of `posts`, its position in `known`. A match by text takes the nearest in time that no other post has.
pub fn find(posts: &[Clues<'_>], known: &[Clues<'_>], links: Links) -> Vec<Option<usize>> {
    let (mut by_id, mut by_link) = (HashMap::new(), HashMap::new());
    let mut by_text: HashMap<String, Vec<(usize, &Clues<'_>)>> = HashMap::new();
    for (at, one) in known.iter().enumerate() {
        by_id.extend((!one.remote_id.is_empty()).then_some((id_key(one.remote_id), at)));
        by_link.extend(link_key(one.url).map(|key| (key, at)));
        if let Some(key) = text_key(one.text) {
            by_text.entry(key).or_default().push((at, one));
        }
    }
    let exact =
        |post: &Clues<'_>| by_id.get(id_key(post.remote_id)).or_else(|| by_link.get(&link_key(post.url)?)).copied();
    let mut found: Vec<Option<usize>> = posts.iter().map(exact).collect();
    let mut taken: HashSet<usize> = found.iter().flatten().copied().collect();
    let mut pairs = Vec::new();
    for (at, (post, _)) in posts.iter().zip(&found).enumerate().filter(|(_, (_, found))| found.is_none()) {
        let both = |one: &str, other: &str| !one.is_empty() && !other.is_empty();
        for (position, other) in text_key(post.text).and_then(|key| by_text.get(&key)).into_iter().flatten() {
            let apart_s = (post.published_at.as_second() - other.published_at.as_second()).abs();
            let differs =
                both(post.remote_id, other.remote_id) || (links == Links::Distinct && both(post.url, other.url));
            // a service has its own ids, and its own form of links
            let is_comparable = Service::of_id(post.remote_id) == Service::of_id(other.remote_id);
            if apart_s <= DATE_TOLERANCE_S && !(differs && is_comparable) {
                pairs.push((apart_s, at, *position));
            }
        }
    }
    pairs.sort_unstable();
    for (_, at, position) in pairs {
        if let Some(slot @ None) = found.get_mut(at)
            && taken.insert(position)
        {
            *slot = Some(position);
        }
    }
    found
}

/// What a new post's id is derived from.
pub fn identity(post: &Clues<'_>) -> String {
    match link_key(post.url) {
        _ if !post.remote_id.is_empty() => format!("id {}", post.remote_id),
        Some(link) => format!("link {link}"),
        None => format!("text {} {}", post.published_at.as_second(), post.text),
    }
}

/// Whether an import stored a reply or a repost as a post. On these networks a reply starts with the name it answers.
pub fn is_imported_reply(post: &MeasuredPost, network: Network) -> bool {
    matches!(network, Network::X | Network::Mastodon)
        && post.source == Source::Import
        && post.post.is_none()
        && (post.text.starts_with('@') || post.text.starts_with("RT @"))
}

/// Facebook's API puts the page's id before a post's, and its exports don't.
fn id_key(id: &str) -> &str {
    let is_number = |part: &str| part.parse::<u64>().is_ok();
    id.split_once('_').filter(|(page, post)| is_number(page) && is_number(post)).map_or(id, |(_, post)| post)
}

/// A link without what differs between two copies of it.
fn link_key(url: &str) -> Option<String> {
    let (_, rest) = url.trim().split_once("://")?;
    let rest = rest.split('#').next()?;
    let (place, query) = rest.split_once('?').unwrap_or((rest, ""));
    let (host, path) = place.trim_end_matches('/').split_once('/')?;
    let host = host.to_lowercase();
    let host = host.trim_start_matches("www.").trim_start_matches("mobile.");
    if matches!(host, "x.com" | "twitter.com")
        && let Some((_, id)) = path.split_once("status/")
    {
        return Some(format!("x.com/status/{}", id.split('/').next()?));
    }
    // a video has several links, and they all end in its id
    if host == "facebook.com"
        && let Some(id) = path.strip_prefix("reel/").or_else(|| Some(path.split_once("/videos/")?.1))
    {
        return Some(format!("{host}/{id}?"));
    }
    let is_kept = |pair: &&str| {
        let name = pair.split('=').next().unwrap_or_default();
        !name.is_empty() && !name.starts_with("utm_") && !TRACKING.contains(&name)
    };
    let query: Vec<&str> = query.split('&').filter(is_kept).collect();
    Some(format!("{host}/{}?{}", path.replace("%3A", ":"), query.join("&")))
}

/// The first letters and digits, without links, which networks rewrite.
pub(crate) fn text_key(text: &str) -> Option<String> {
    let words = text.split_whitespace().filter(|word| !word.contains("://") && *word != "&amp;");
    let letters = words.flat_map(str::chars).filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase);
    Some(letters.take(TEXT_KEY_MAX).collect::<String>()).filter(|key| !key.is_empty())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    fn clues<'a>(remote_id: &'a str, url: &'a str, hour: i64, text: &'a str) -> Clues<'a> {
        Clues { remote_id, url, published_at: Timestamp::from_second(hour * 3_600).unwrap(), text }
    }

    #[test]
    fn a_post_is_found_by_id_link_or_text() {
        let known = [
            clues("7", "", 0, ""),
            clues("", "https://x.com/i/status/8", 0, ""),
            clues("", "", 9, "Rye & spelt are back: https://bakery.example/rye"),
            clues("", "https://www.facebook.com/permalink.php?story_fbid=1", 0, ""),
        ];
        let posts = [
            clues("", "", 12, "Rye &amp; spelt are back: https://t.co/abc"),
            clues("", "https://twitter.com/bakery/status/8/photo/1?s=20", 500, ""),
            clues("7", "", 900, "other"),
            clues("", "https://facebook.com/permalink.php?story_fbid=2", 0, ""),
        ];
        assert_eq!(find(&posts, &known, Links::Distinct), [Some(2), Some(1), Some(0), None]);
        assert_eq!(find(&[clues("100066_7", "", 0, "")], &known, Links::Distinct), [Some(0)]);
    }

    #[test]
    fn daily_posts_with_one_text_stay_apart() {
        let known = [clues("", "", 24, "Good morning")];
        let posts = [0, 24, 48].map(|hour| clues("", "", hour, "Good morning"));
        assert_eq!(find(&posts, &known, Links::Distinct), [None, Some(0), None]);
        let [one, other] = ["https://a.example/1", "https://a.example/2"].map(|url| [clues("", url, 0, "Hello")]);
        assert_eq!(find(&one, &other, Links::Distinct), [None]);
        assert_eq!(find(&one, &other, Links::MayDiffer), [Some(0)]);
        assert_eq!(find(&[clues("1", "", 0, "Hello")], &[clues("2", "", 0, "Hello")], Links::MayDiffer), [None]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
        #[test]
        fn tracking_parameters_never_change_a_link(path in "[a-zé/%.]{0,12}[a-z]", noise in "\\PC{0,20}") {
            let url = format!("https://site.example/{path}");
            prop_assert!(link_key(&url).is_some());
            prop_assert_eq!(link_key(&format!("{url}/?utm_source=x#{noise}")), link_key(&url));
        }
    }
}
