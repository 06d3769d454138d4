//! A network that loses, delays and refuses, and knows what really stands on it.

use domain::id::JobId;
use domain::job::{Lookup, Outcome, Remote, plus};
use domain::network::Network as Kind;
use jiff::Timestamp;

use crate::random::Random;

/// Mastodon knows an idempotency key for so many seconds. On Bluesky it is the address of the post, for ever.
const REMEMBERED_S: i64 = 3_600;
/// The longest that a request wanders before it arrives, in seconds.
const LATE_S: usize = 180;

/// A post that stands on the network, or will.
#[derive(Debug)]
pub struct Posted {
    pub job: JobId,
    pub key: String,
    pub remote: Remote,
    from: Timestamp,
}

#[derive(Debug)]
pub struct Network {
    kind: Kind,
    pub posts: Vec<Posted>,
    /// Of a hundred requests, so many go wrong.
    pub trouble: u32,
}

impl Network {
    pub const fn new(kind: Kind, trouble: u32) -> Self {
        Self { kind, posts: Vec::new(), trouble }
    }

    /// One request, with all that can befall it.
    pub fn send(&mut self, random: &Random, now: Timestamp, job: JobId, key: &str) -> Outcome {
        if !random.percent(self.trouble) {
            return Outcome::Published { remote: self.arrive(now, job, key) };
        }
        match random.below(10) {
            0 | 1 => return Outcome::NeverSent { detail: "no route".to_owned() },
            2 => return Outcome::Refused { status: 422, detail: "no".to_owned() },
            3 => return Outcome::RateLimited { until: plus(now, 300) },
            4..=6 => drop(self.arrive(now, job, key)),
            7 => drop(self.arrive(plus(now, random.below(LATE_S) as i64), job, key)),
            _ => {}
        }
        Outcome::Ambiguous { detail: "no answer".to_owned() }
    }

    fn arrive(&mut self, at: Timestamp, job: JobId, key: &str) -> Remote {
        let remembered = |post: &Posted| self.kind == Kind::Bluesky || at <= plus(post.from, REMEMBERED_S);
        if let Some(known) = self.posts.iter().find(|post| post.job == job && post.key == key && remembered(post)) {
            return known.remote.clone();
        }
        let remote = Remote { id: format!("{key}/{at}"), url: String::new(), cid: String::new() };
        self.posts.push(Posted { job, key: key.to_owned(), remote: remote.clone(), from: at });
        remote
    }

    /// In trouble it does not answer, or does not show what it has.
    pub fn look_up(&self, random: &Random, now: Timestamp, job: JobId, key: &str) -> Lookup {
        if random.percent(self.trouble / 2) {
            return Lookup::Unknown { detail: "no answer".to_owned() };
        }
        match self.arrived(now, job, key) {
            Some(remote) if !random.percent(self.trouble) => Lookup::Found { remote },
            _ => Lookup::Absent,
        }
    }

    /// The post with this key, once it has arrived.
    pub fn arrived(&self, now: Timestamp, job: JobId, key: &str) -> Option<Remote> {
        self.of(job).find(|post| post.key == key && post.from <= now).map(|post| post.remote.clone())
    }

    pub fn of(&self, job: JobId) -> impl Iterator<Item = &Posted> {
        self.posts.iter().filter(move |post| post.job == job)
    }
}
