//! Decides from what a network shows whether a request whose answer was lost became a post.

use domain::job::{Claims, Lookup, Remote, SimilarPost, plus};
use domain::text::compare::{Likeness, compare_shortened};
use jiff::Timestamp;

use super::Frozen;

/// Posts from this long before the first attempt count too, because clocks differ.
const BEFORE_S: i64 = 60;
/// A request has made its post within this time, or never. That includes its repeats and the processing of a video.
const ARRIVAL_S: i64 = 2 * 60 * 60;

/// The result of a look-up by content. A post that only resembles the request is never claimed, and prevents [`Lookup::Absent`]
/// until a user rules it out. `fits` is as for [`Claims::choose`].
pub(crate) fn choose(
    claims: &Claims,
    posts: Vec<(SimilarPost, Likeness)>,
    fits: impl Fn(&Remote, &str) -> bool,
) -> Lookup {
    let (mut same, mut similar) = (Vec::new(), Vec::new());
    for (post, likeness) in posts.into_iter().filter(|(post, _)| !claims.taken.contains(&post.remote.id)) {
        match likeness {
            Likeness::Same => same.push(post.remote),
            Likeness::Unsure if !claims.ruled_out.contains(&post.remote.id) => similar.push(post),
            Likeness::Unsure | Likeness::Different => {}
        }
    }
    match claims.choose(same, fits) {
        Lookup::Absent if !similar.is_empty() => Lookup::Similar { posts: similar },
        found => found,
    }
}

pub(crate) fn may_be_ours(post: &Remote) -> String {
    format!("A similar post may be this one. {}", post.url).trim_end().to_owned()
}

/// An edit keeps a post's time, so a post that was created much later and isn't the same is another one.
pub(crate) fn dated(likeness: Likeness, created_at: Option<Timestamp>, sent_at: Timestamp) -> Likeness {
    match likeness {
        Likeness::Unsure if created_at.is_some_and(|at| at > plus(sent_at, ARRIVAL_S)) => Likeness::Different,
        likeness => likeness,
    }
}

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
    pub fn likeness(&self, frozen: &Frozen, sent_at: Timestamp) -> Likeness {
        if self.at < plus(sent_at, -BEFORE_S) {
            return Likeness::Different;
        }
        dated(frozen.likeness(&self.text), Some(self.at), sent_at)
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
        matches!(self, Self::Latest(posts) if posts.iter().all(|post| post.likeness(frozen, sent_at) == Likeness::Different))
    }

    pub fn decide(self, frozen: &Frozen, claims: &Claims, sent_at: Timestamp) -> Lookup {
        let (posts, is_published) = match self {
            Self::Settled(lookup) => return lookup,
            Self::Latest(posts) => (posts, false),
            Self::PublishedAmong(posts) => (posts, true),
        };
        let judged = posts
            .iter()
            .map(|post| (SimilarPost::new(post.remote.clone(), &post.text), post.likeness(frozen, sent_at)));
        let is_twin = |_: &Remote, other: &str| {
            serde_json::from_str::<Frozen>(other)
                .is_ok_and(|other| other.parent == frozen.parent && frozen.likeness(&other.text) == Likeness::Same)
        };
        match choose(claims, judged.collect(), is_twin) {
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
    /// Compares its text with a listed post's. Facebook puts a Page's current name in place of a mention, or nothing.
    pub fn likeness(&self, shown: &str) -> Likeness {
        let marked = ["message", "description"].iter().find_map(|field| self.body.get(field)?.as_str());
        let marked = marked.filter(|marked| !self.text.contains(marked));
        if marked.is_some_and(|marked| crate::facebook::mentions::fills(marked, shown)) {
            return Likeness::Same;
        }
        compare_shortened(&self.text, shown)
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
        let edited = |seconds| decide(vec![seen("5", "Rye & sea salt", seconds)]);
        assert_eq!(edited(1_001), Lookup::Similar { posts: vec![SimilarPost::new(remote("5", ""), "Rye & sea salt")] });
        let claims = Claims { ruled_out: ["5".to_owned()].into(), ..Claims::default() };
        let ruled_out = |text| Evidence::Latest(vec![seen("5", text, 1_001)]).decide(&frozen, &claims, at(1_000));
        assert_eq!(ruled_out("Rye & sea salt"), Lookup::MaybeDeleted);
        assert_eq!(ruled_out("Rye & salt"), Lookup::Found { remote: remote("5", "") });
        assert_eq!(edited(90_000), Lookup::MaybeDeleted);
    }
}
