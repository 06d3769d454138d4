//! A network that loses, delays and refuses, and remembers what really happened.

use std::collections::BTreeMap;

use domain::job::{Claims, JobPart, Lookup, Outcome, Remote, plus};
use domain::network::Network as Kind;
use jiff::Timestamp;

use super::publisher;
use super::random::Random;

/// Mastodon keeps a key for an hour after it made the post.
const REMEMBERED_MS: i64 = 3_600_000;
/// The record key is the address of the record on Bluesky: for ever.
const LONG_MS: i64 = i64::MAX / 4;
/// The longest that a request wanders before it arrives.
const LATE_MS: i64 = 180_000;
/// The longest that a server works on a request whose connection is gone. It looks the key up first and notes it last.
const SLOW_MS: i64 = 25_000;
/// A server that ignores keys gets requests later still: no wait before a repeat would be long enough.
const VERY_LATE_MS: i64 = 400_000;
/// The Mastodon adapter looks at statuses from this long before the ticket.
const BEFORE_MS: i64 = 60_000;

/// How the servers and the people of one run differ from the simplest case.
#[derive(Debug, Clone, Copy, Default)]
pub struct Quirks {
    /// The Mastodon-compatible server ignores `Idempotency-Key`, as GoToSocial does.
    pub ignores_keys: bool,
    /// Its list of statuses leaves some out, as a "hide" filter does.
    pub hides_posts: bool,
    /// Its posts are recognised by their text, and many texts are equal.
    pub equal_texts: bool,
    /// The owner deletes posts on the network while their answer is still missing.
    pub owner_deletes: bool,
}

impl Quirks {
    /// Every combination within sixteen seeds; seed 1 has none.
    pub const fn of(seed: u64) -> Self {
        let bits = seed.wrapping_sub(1);
        Self {
            ignores_keys: bits & 1 != 0,
            hides_posts: bits & 2 != 0,
            equal_texts: bits & 4 != 0,
            owner_deletes: bits & 8 != 0,
        }
    }
}

/// What stands on the network.
#[derive(Debug, Clone)]
pub struct Posted {
    pub remote: Remote,
    pub key: String,
    pub request: String,
    pub deleted: bool,
    /// The list of statuses leaves it out; a person who opens the profile sees it.
    hidden: bool,
    created_at: i64,
    visible_from: i64,
}

#[derive(Debug, Clone)]
struct Wandering {
    at: i64,
    key: String,
    request: String,
    /// The key was looked up already: it becomes a post whatever happened since.
    looked_up: bool,
}

/// Real time is in milliseconds; the clocks of computers show something else.
#[derive(Debug, Clone)]
pub struct Network {
    kind: Kind,
    quirks: Quirks,
    /// When a post was last written or deleted.
    changed_at: i64,
    pub posts: Vec<Posted>,
    /// Key to post, and until when.
    remembered: BTreeMap<String, (usize, i64)>,
    wandering: Vec<Wandering>,
    /// Bad luck in percent; none at the end of a story.
    pub trouble: u64,
    /// No request is answered, and posts arrive late.
    pub is_down: bool,
    /// How long a key is known; other than [`REMEMBERED_MS`] only where a fault is planted.
    pub remembers_ms: i64,
    /// A request under a known key had other bytes.
    pub rewritten: Option<String>,
}

#[derive(Debug, Clone, Copy)]
enum Luck {
    Fine,
    NeverSent,
    Lost,
    AnswerLost,
    Late,
    Slow,
    Refused,
    SignInRefused,
    RateLimited,
}

impl Network {
    pub fn new(kind: Kind, trouble: u64, quirks: Quirks) -> Self {
        let (quirks, remembers_ms) = match kind {
            Kind::Bluesky => (Quirks::default(), LONG_MS),
            _ if quirks.ignores_keys => (quirks, -1),
            _ => (quirks, REMEMBERED_MS),
        };
        Self {
            kind,
            quirks,
            changed_at: 0,
            posts: Vec::new(),
            remembered: BTreeMap::new(),
            wandering: Vec::new(),
            trouble,
            is_down: false,
            remembers_ms,
            rewritten: None,
        }
    }

    fn luck(&self, random: &mut Random) -> Luck {
        if self.is_down {
            return Luck::Late;
        }
        if !random.percent(self.trouble) {
            return Luck::Fine;
        }
        match random.below(10) {
            0 => Luck::NeverSent,
            1 => Luck::Lost,
            2 | 3 => Luck::AnswerLost,
            4 => Luck::Late,
            5 | 6 => Luck::Slow,
            7 => Luck::Refused,
            8 => Luck::SignInRefused,
            _ => Luck::RateLimited,
        }
    }

    /// One request with all that can befall it. `shown` is what the sender's clock says.
    pub fn send(&mut self, random: &mut Random, now: i64, shown: Timestamp, key: &str, request: &str) -> Outcome {
        let ambiguous = |detail: &str| Outcome::Ambiguous { detail: detail.to_owned() };
        match self.luck(random) {
            // Mastodon still knows the key, and no longer finds the status that it stands for
            Luck::Fine if self.known(key, now).is_some_and(|post| self.posts[post].deleted) => {
                Outcome::Refused { status: 404, detail: "Record not found".to_owned() }
            }
            Luck::Fine => Outcome::Published { remote: self.arrive(random, now, key, request) },
            Luck::NeverSent => Outcome::NeverSent { detail: "no route".to_owned() },
            Luck::Lost => ambiguous("lost on the way there"),
            Luck::AnswerLost => {
                self.arrive(random, now, key, request);
                ambiguous("lost on the way back, or 502 after the commit")
            }
            Luck::Late => {
                let at = now + random.between(1, if self.quirks.ignores_keys { VERY_LATE_MS } else { LATE_MS });
                self.wander(at, key, request, false);
                ambiguous("it wanders")
            }
            Luck::Slow => {
                // the record key is the address of the record: making it is one step there
                let looked_up = self.kind == Kind::Mastodon && self.known(key, now).is_none();
                self.wander(now + random.between(1, SLOW_MS), key, request, looked_up);
                ambiguous("504 while the server works")
            }
            Luck::Refused => Outcome::Refused { status: 422, detail: "no".to_owned() },
            Luck::SignInRefused => Outcome::SignInRefused,
            Luck::RateLimited => Outcome::RateLimited { until: plus(shown, random.between(1, 900)) },
        }
    }

    fn wander(&mut self, at: i64, key: &str, request: &str, looked_up: bool) {
        self.wandering.push(Wandering { at, key: key.to_owned(), request: request.to_owned(), looked_up });
    }

    fn known(&self, key: &str, now: i64) -> Option<usize> {
        let (post, until) = self.remembered.get(key)?;
        (*until >= now).then_some(*post)
    }

    pub fn arrive(&mut self, random: &mut Random, now: i64, key: &str, request: &str) -> Remote {
        if let Some(post) = self.known(key, now) {
            if self.posts[post].request != request {
                self.rewritten = Some(format!("{key}: {} became {request}", self.posts[post].request));
            }
            return self.posts[post].remote.clone();
        }
        self.commit(random, now, key, request)
    }

    fn commit(&mut self, random: &mut Random, now: i64, key: &str, request: &str) -> Remote {
        let number = self.posts.len();
        let id = format!("{}/{number}", self.kind.wire());
        let remote = Remote { url: format!("https://net.example/{id}"), id, cid: String::new() };
        let lag = if random.percent(self.trouble / 2) { random.between(0, 3_000) } else { 0 };
        self.posts.push(Posted {
            remote: remote.clone(),
            key: key.to_owned(),
            request: request.to_owned(),
            deleted: false,
            hidden: self.quirks.hides_posts && random.percent(50),
            created_at: now,
            visible_from: now + lag,
        });
        self.changed_at = self.changed_at.max(now);
        self.remembered.insert(key.to_owned(), (number, now + self.remembers_ms));
        remote
    }

    /// Lets arrive what was on its way.
    pub fn pass(&mut self, random: &mut Random, now: i64) {
        self.wandering.sort_by_key(|wandering| wandering.at);
        while self.wandering.first().is_some_and(|wandering| wandering.at <= now) {
            let Wandering { at, key, request, looked_up } = self.wandering.remove(0);
            if looked_up {
                self.commit(random, at, &key, &request);
            } else {
                self.arrive(random, at, &key, &request);
            }
        }
    }

    /// The owner deletes the post with this key. Not while another request for it is under way: nobody could stop that one.
    pub fn delete(&mut self, now: i64, key: &str) -> bool {
        let under_way = self.wandering.iter().any(|wandering| wandering.key == key);
        let post = self.posts.iter_mut().find(|post| post.key == key && post.visible_from <= now && !post.deleted);
        let Some(post) = post.filter(|_| !under_way) else { return false };
        post.deleted = true;
        self.changed_at = now;
        if self.kind == Kind::Bluesky {
            // the record key is free again
            self.remembered.remove(key);
        }
        true
    }

    /// What an adapter can find out about `part`, which was first sent at `ticket` in real time.
    pub fn look_up(&mut self, random: &mut Random, now: i64, part: &JobPart, ticket: i64, claims: &Claims) -> Lookup {
        let (key, request) = (part.key.as_str(), part.request.as_deref().unwrap());
        if self.is_down || random.percent(self.trouble / 2) {
            return Lookup::Unknown { detail: "no answer".to_owned() };
        }
        let listed = self.posts.iter().filter(|post| post.visible_from <= now && !post.deleted && !post.hidden);
        let equal = |post: &&Posted| match self.quirks.equal_texts {
            true => post.created_at >= ticket - BEFORE_MS && look_alike(&post.request, request),
            false => post.key == key,
        };
        let matches: Vec<Remote> = listed.filter(equal).map(|post| post.remote.clone()).collect();
        match claims.choose(matches, |_, other| self.quirks.equal_texts && look_alike(other, request)) {
            Lookup::Absent if self.kind == Kind::Bluesky && self.changed_at >= ticket => Lookup::MaybeDeleted,
            found => found,
        }
    }

    /// A look-up that is answered finds the post with this key, whatever else was posted.
    pub fn is_findable(&self, now: i64, key: &str) -> bool {
        !self.quirks.equal_texts
            && self.visible(now, key).is_some()
            && self.posts.iter().all(|post| post.key != key || !post.hidden)
    }

    /// What a person sees who looks at the profile.
    pub fn visible(&self, now: i64, key: &str) -> Option<Remote> {
        let found = self.posts.iter().find(|post| post.key == key && post.visible_from <= now && !post.deleted);
        found.map(|post| post.remote.clone())
    }
}

/// The same text, below the same post if it is a reply.
pub fn look_alike(one: &str, other: &str) -> bool {
    let ((job, part, _, text), (other_job, other_part, _, other_text)) = (publisher::read(one), publisher::read(other));
    text == other_text && part == other_part && (part == 0 || job == other_job)
}
