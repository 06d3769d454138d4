//! Finds the phrases of a list in a text. The lists are in `data/passage-words.txt`.

use std::collections::HashMap;
use std::sync::LazyLock;

use crate::words::words;

static LISTS: LazyLock<HashMap<&str, Vec<&str>>> = LazyLock::new(|| {
    let lines = include_str!("../../data/passage-words.txt").lines().filter(|line| !line.starts_with('#'));
    let mut lists = HashMap::<&str, Vec<&str>>::new();
    for (name, phrases) in lines.filter_map(|line| line.split_once(": ")) {
        lists.entry(name).or_default().extend(phrases.split(", "));
    }
    lists
});

/// Empty if there is no such list, as for a language that has none.
pub(crate) fn list(name: &str) -> impl Iterator<Item = &'static str> + use<> {
    LISTS.get(name).into_iter().flatten().copied()
}

/// A text's lowercase words. A phrase that ends in `*` may go on.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Phrases(String);

impl Phrases {
    pub fn of(text: &str) -> Self {
        Self(format!(" {} ", words(text).join(" ")))
    }

    /// `phrases` are separated by commas.
    pub fn has(&self, phrases: &str) -> bool {
        phrases.split(',').any(|phrase| self.has_phrase(phrase.trim()))
    }

    pub fn has_listed(&self, name: &str) -> bool {
        list(name).any(|phrase| self.has_phrase(phrase))
    }

    /// Whether it has all of the other's words, in a row.
    pub fn contains(&self, other: &Self) -> bool {
        !other.is_empty() && self.0.contains(&other.0)
    }

    pub fn is_empty(&self) -> bool {
        self.0.trim().is_empty()
    }

    fn has_phrase(&self, phrase: &str) -> bool {
        let (phrase, is_open) = phrase.strip_suffix('*').map_or((phrase, false), |start| (start, true));
        let is_space = |at: usize| self.0.as_bytes().get(at) == Some(&b' ');
        let mut places = self.0.match_indices(phrase).map(|(at, _)| at);
        places.any(|at| is_space(at.wrapping_sub(1)) && (is_open || is_space(at + phrase.len())))
    }
}
