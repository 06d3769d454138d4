//! The choices of "Plan my week": which passages make a topic, which topic and picture a slot gets, and what the user's decisions
//! teach. No model and no I/O.

mod choose;
mod dates;
mod lessons;
mod passages;
mod pictures;
mod unfit;

use std::collections::BTreeSet;

pub use choose::{Candidate, Recent, choose, related};
pub use dates::last_day;
pub use lessons::{Decision, Learned, current, learn, preferences};
pub use passages::{Excerpt, from_facts};
pub use pictures::{Photo, Photos, card};

type Keywords = BTreeSet<String>;

/// Texts that are compared must be read in the same language, or their stems differ.
fn keywords(text: &str, language: &str) -> Keywords {
    meaning::keywords(text, Some(language)).into_iter().map(|(_, stem)| stem).collect()
}

fn shared(one: &Keywords, other: &Keywords) -> usize {
    one.intersection(other).count()
}

/// One line of at most `limit` characters. A longer text is cut between words.
pub fn shortened(text: &str, limit: usize) -> String {
    let line = crate::words::visible(text).split_whitespace().collect::<Vec<_>>().join(" ");
    if line.chars().nth(limit).is_none() {
        return line;
    }
    let start: String = line.chars().take(limit.saturating_sub(1)).collect();
    let words = start.rsplit_once(' ').map_or(start.as_str(), |(words, _)| words);
    format!("{}…", words.trim_end_matches([',', ';', ':', '.']))
}

/// A text's lowercase words, for finding phrases.
struct Phrases(String);

impl Phrases {
    fn of(text: &str) -> Self {
        Self(format!(" {} ", crate::words::words(text).join(" ")))
    }

    /// `list` is separated by commas. A phrase that ends in `*` may go on.
    fn has(&self, list: &str) -> bool {
        list.split(',').map(str::trim).any(|phrase| {
            let (phrase, is_open) = phrase.strip_suffix('*').map_or((phrase, false), |start| (start, true));
            self.0.match_indices(phrase).any(|(at, _)| {
                let is_space = |at: usize| self.0.as_bytes().get(at) == Some(&b' ');
                is_space(at.wrapping_sub(1)) && (is_open || is_space(at + phrase.len()))
            })
        })
    }
}
