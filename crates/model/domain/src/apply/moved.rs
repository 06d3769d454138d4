//! The records of a personal workspace arrive in an organisation as they are (ADR 122).

use super::{Decided, View};
use crate::record::{Key, Record};
use crate::reject::Reject;
use crate::scope::Home;

/// They replace what a cancelled move left behind, except a delivery that has had a ticket since.
pub(super) fn apply(set: View<'_>, records: &[Record]) -> Decided {
    set.need(records.iter().map(Record::key))?;
    for record in records {
        match (record, set.find(record.key())?) {
            (Record::Organisation(_) | Record::Member(_) | Record::Person(_), _) => {
                return Err(Reject::NotPermitted.into());
            }
            (Record::Job(new), Some(Record::Job(old))) if old.attempt > new.attempt => {
                return Err(Reject::Exists.into());
            }
            _ => {}
        }
    }
    let posts = records.iter().filter_map(|record| match record.home() {
        Home::Post(post) if !records.iter().any(|other| other.key() == Key::Post(post)) => Some(post),
        _ => None,
    });
    set.need(posts.clone().map(Key::Post))?;
    for post in posts {
        set.post(post)?;
    }
    Ok(records.to_vec())
}
