//! A post on a network belongs to one delivery. Where posts are recognised by their content, equal posts must be told apart.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::{Job, JobState, Lookup, Remote, plus};

/// What the other deliveries to an account have put on the network, or may have.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Claims {
    /// Ids of the posts that belong to one of them.
    pub taken: BTreeSet<String>,
    /// Their frozen requests that may have become a post whose id is not known.
    pub pending: BTreeSet<String>,
    /// Ids of the posts that a user has ruled out for this delivery. One that is the same as the request still counts.
    pub ruled_out: BTreeSet<String>,
}

impl Claims {
    /// Deliveries that ended before this cannot be confused with one that was sent at `ticket`. A week, as clocks get set.
    pub fn since(ticket: Timestamp) -> Timestamp {
        plus(ticket, -7 * 24 * 60 * 60)
    }

    /// The claims that a look-up for `job` must respect. `jobs` may hold any deliveries, `job` included.
    pub fn against<'a>(job: &Job, jobs: impl IntoIterator<Item = &'a Job>) -> Self {
        let mut claims = Self { ruled_out: job.ruled_out.iter().cloned().collect(), ..Self::default() };
        for other in jobs.into_iter().filter(|other| other.account == job.account && other.id != job.id) {
            claims.pending.extend(other.replaced().and_then(|earlier| earlier.request.clone()));
            claims.taken.extend(other.strays.iter().filter_map(|stray| stray.remote_copy.id.clone()));
            if let Some(copy) = &other.remote_copy {
                claims.taken.extend(copy.id.clone());
                // two copies are told apart by their times
                if job.remote_copy.is_none() && copy.due_at <= job.latest_start() {
                    claims.pending.insert(copy.request.clone());
                }
            }
            for part in &other.parts {
                match (&part.remote, &part.request) {
                    (Some(remote), _) if !remote.id.is_empty() => {
                        claims.taken.insert(remote.id.clone());
                    }
                    (None, _) if other.state == JobState::Refused => {}
                    // without an answer, or confirmed by a person who could not give the id
                    (_, Some(request)) if part.first_ticket_at.is_some() => {
                        claims.pending.insert(request.clone());
                    }
                    _ => {}
                }
            }
        }
        claims
    }

    /// The result of a look-up that found `matches`: the posts that equal what was sent. `fits` tells whether a post could also
    /// have come from another frozen request.
    pub fn choose(&self, mut matches: Vec<Remote>, fits: impl Fn(&Remote, &str) -> bool) -> Lookup {
        matches.retain(|remote| !self.taken.contains(&remote.id));
        let unknown = |detail: String| Lookup::Unknown { detail };
        match matches.as_slice() {
            [] => Lookup::Absent,
            [remote] if self.pending.iter().any(|request| fits(remote, request)) => {
                unknown(format!("{} equals this post, but also another one that is not confirmed.", remote.url))
            }
            [remote] => Lookup::Found { remote: remote.clone() },
            several => unknown(format!("{} posts of that time are equal to this one.", several.len())),
        }
    }
}
