//! Decides from what a network shows whether a request whose answer was lost became a post.

use domain::job::{Claims, Lookup, Remote, plus};
use jiff::Timestamp;

use super::Frozen;

/// Posts from this long before the first attempt count too, because clocks differ.
const BEFORE_S: i64 = 60;

#[derive(Debug)]
pub(crate) enum Evidence {
    /// The account's latest posts, or its comments below the parent.
    Latest(Vec<Seen>),
    /// The network says that it was published, but not which of these it is.
    PublishedAmong(Vec<Seen>),
    Settled(Lookup),
}

#[derive(Debug, Clone)]
pub(crate) struct Seen {
    pub remote: Remote,
    pub text: String,
    pub at: Timestamp,
}

impl Seen {
    fn could_be(&self, frozen: &Frozen, sent_at: Timestamp) -> bool {
        self.at >= plus(sent_at, -BEFORE_S) && frozen.could_show_as(&self.text)
    }
}

impl Evidence {
    pub fn unknowable(why: &str) -> Self {
        Self::Settled(Lookup::Unknowable { detail: why.to_owned() })
    }

    pub fn processing() -> Self {
        Self::Settled(Lookup::Unknown { detail: "The network is still processing the post.".to_owned() })
    }

    /// Whether it lists the latest posts, and none of them could be this one.
    pub fn shows_no_trace(&self, frozen: &Frozen, sent_at: Timestamp) -> bool {
        matches!(self, Self::Latest(posts) if !posts.iter().any(|post| post.could_be(frozen, sent_at)))
    }

    pub fn decide(self, frozen: &Frozen, claims: &Claims, sent_at: Timestamp) -> Lookup {
        let (posts, is_published) = match self {
            Self::Settled(lookup) => return lookup,
            Self::Latest(posts) => (posts, false),
            Self::PublishedAmong(posts) => (posts, true),
        };
        let matching = posts.into_iter().filter(|post| post.could_be(frozen, sent_at));
        let is_twin = |_: &Remote, other: &str| {
            serde_json::from_str::<Frozen>(other)
                .is_ok_and(|other| other.parent == frozen.parent && frozen.could_show_as(&other.text))
        };
        match claims.choose(matching.map(|post| post.remote).collect(), is_twin) {
            Lookup::Absent if is_published => {
                Lookup::Unknown { detail: "The network says that it is published, but doesn't list it yet.".to_owned() }
            }
            // a list may lag behind and these requests have no key, so an absence must never allow a repeat
            Lookup::Absent => Lookup::MaybeDeleted,
            found => found,
        }
    }
}

impl Frozen {
    /// Whether a listed post's text could be this request's. Facebook puts a Page's current name in place of a mention, or nothing.
    pub fn could_show_as(&self, shown: &str) -> bool {
        let marked = ["message", "description"].iter().find_map(|field| self.body.get(field)?.as_str());
        let marked = marked.filter(|marked| !self.text.contains(marked));
        same(shown, &self.text) || marked.is_some_and(|marked| same_around_mentions(shown, marked))
    }
}

fn same_around_mentions(shown: &str, marked: &str) -> bool {
    let pieces: Vec<String> = crate::facebook::mentions::between(marked).into_iter().map(gist).collect();
    let [first, middle @ .., last] = pieces.as_slice() else { return false };
    let shown = gist(shown);
    // names may be at most as long as the text that matches, or a short post would match many others
    if shown.len() > 2 * pieces.iter().map(String::len).sum::<usize>() {
        return false;
    }
    let inner = shown.strip_prefix(first.as_str()).and_then(|rest| rest.strip_suffix(last.as_str()));
    inner.is_some_and(|inner| {
        middle.iter().try_fold(inner, |rest, piece| Some(rest.split_once(piece.as_str())?.1)).is_some()
    })
}

fn gist(text: &str) -> String {
    let text = text.replace("&lt;", "").replace("&gt;", "").replace("&amp;", "");
    let words = text.split_whitespace().filter(|word| !word.contains("://"));
    words.flat_map(str::chars).filter(|c| c.is_alphanumeric()).collect()
}

/// Networks shorten links and change white space and escapes, so only the other letters and digits are compared. A text without any
/// is compared whole.
pub(crate) fn same(shown: &str, sent: &str) -> bool {
    match gist(sent) {
        sent_gist if sent_gist.is_empty() => shown.trim() == sent.trim(),
        sent_gist => gist(shown) == sent_gist,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;
    use crate::platform::remote;

    #[test]
    fn only_one_recent_post_with_the_same_words_is_claimed() {
        let at = |seconds| Timestamp::from_second(seconds).unwrap();
        let seen =
            |id: &str, text: &str, seconds| Seen { remote: remote(id, ""), text: text.to_owned(), at: at(seconds) };
        let frozen = Frozen::new("", Value::Null, "Rye & salt https://example.com/rye");
        let decide = |posts: Vec<Seen>| Evidence::Latest(posts).decide(&frozen, &Claims::default(), at(1_000));
        let (ours, old) = (seen("1", "Rye &amp; salt\nhttps://lnkd.in/x", 1_001), seen("2", "Rye & salt", 100));
        assert_eq!(decide(vec![ours.clone(), old.clone()]), Lookup::Found { remote: remote("1", "") });
        assert_eq!(decide(vec![old, seen("3", "Spelt", 1_001)]), Lookup::MaybeDeleted);
        assert!(matches!(decide(vec![ours, seen("4", "Rye & salt", 1_002)]), Lookup::Unknown { .. }));
    }
}
