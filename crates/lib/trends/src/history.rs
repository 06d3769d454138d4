//! What one source has reported so far.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashSet};

use serde::{Deserialize, Serialize};

use crate::DAY_S;

const TOPICS_MAX: usize = 300;
const MENTIONS_MAX: usize = 2_000;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Example {
    pub title: String,
    pub url: String,
}

/// A topic that its source counts.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Topic {
    pub key: String,
    pub title: String,
    pub about: String,
    pub link: Option<String>,
    pub examples: Vec<Example>,
    /// By the start of the day; for Bluesky, the running total by the hour. A missing entry is time that wasn't observed.
    pub counts: BTreeMap<i64, u64>,
    /// The source itself calls it rising.
    pub hot: bool,
}

/// A feed item or a story, which Sendoff counts.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Mention {
    /// It is known if any of these is.
    pub keys: Vec<String>,
    pub at: i64,
    /// Mentions by one author count once per period. Empty for feed items, which all count.
    pub author: String,
    pub title: String,
    pub summary: String,
    pub url: Option<String>,
}

/// The result of one check.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Reading {
    Topics(Vec<Topic>),
    /// These are all mentions from `since` until now.
    Mentions {
        name: String,
        mentions: Vec<Mention>,
        since: i64,
    },
    /// The feed is as it was.
    Unchanged,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct History {
    pub(crate) read_at: i64,
    /// A feed's own title.
    pub(crate) name: String,
    /// Each with the time at which it was last reported.
    pub(crate) topics: Vec<(i64, Topic)>,
    /// Newest first.
    pub(crate) mentions: Vec<Mention>,
    /// The periods in which no mention was missed, oldest first.
    pub(crate) observed: Vec<(i64, i64)>,
}

impl History {
    /// Until when mentions are known.
    pub fn observed_until(&self) -> Option<i64> {
        self.observed.last().map(|(_, until)| *until)
    }

    pub fn add(&mut self, reading: Reading, now: i64) {
        match reading {
            Reading::Topics(topics) => self.add_topics(topics, now),
            Reading::Mentions { name, mentions, since } => {
                self.name = name;
                self.add_mentions(mentions, now);
                self.observe(since, now);
            }
            Reading::Unchanged => self.observe(self.observed_until().unwrap_or(now), now),
        }
        self.read_at = now;
    }

    /// Forgets everything before `cutoff`.
    pub fn forget_before(&mut self, cutoff: i64) {
        for (_, topic) in &mut self.topics {
            topic.counts.retain(|at, _| *at >= cutoff);
        }
        self.topics.retain(|(reported, _)| *reported >= cutoff);
        self.mentions.retain(|mention| mention.at >= cutoff);
        self.observed.retain(|(_, until)| *until > cutoff);
        for (from, _) in &mut self.observed {
            *from = cutoff.max(*from);
        }
    }

    pub(crate) fn is_observed(&self, from: i64, until: i64) -> bool {
        self.observed.iter().any(|period| period.0 <= from && until <= period.1)
    }

    fn add_topics(&mut self, topics: Vec<Topic>, now: i64) {
        let mut earlier = std::mem::take(&mut self.topics);
        for mut topic in topics {
            if self.topics.iter().any(|(_, added)| added.key == topic.key) {
                continue;
            }
            if let Some(index) = earlier.iter().position(|(_, known)| known.key == topic.key) {
                let (reported, mut known) = earlier.remove(index);
                // a day that was last seen unfinished has no count, unless this reading brings it
                known.counts.retain(|at, _| now - reported < DAY_S || at + DAY_S <= reported);
                known.counts.append(&mut topic.counts);
                topic.counts = known.counts;
            }
            self.topics.push((now, topic));
        }
        self.topics.append(&mut earlier);
        self.topics.truncate(TOPICS_MAX);
    }

    fn add_mentions(&mut self, mentions: Vec<Mention>, now: i64) {
        let mut known: HashSet<String> = self.mentions.iter().flat_map(|mention| mention.keys.clone()).collect();
        for mention in mentions {
            if !mention.keys.iter().any(|key| known.contains(key)) {
                known.extend(mention.keys.iter().cloned());
                self.mentions.push(Mention { at: mention.at.min(now), ..mention });
            }
        }
        self.mentions.sort_by_key(|mention| Reverse(mention.at));
    }

    fn observe(&mut self, since: i64, now: i64) {
        let mut since = since.min(now);
        while let Some((from, _)) = self.observed.pop_if(|(_, until)| *until >= since) {
            since = since.min(from);
        }
        self.observed.push((since, now));
        if let Some(first_dropped) = self.mentions.get(MENTIONS_MAX) {
            self.forget_before(first_dropped.at + 1);
        }
    }
}
