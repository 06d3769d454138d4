//! Posts of a list as a table: what many of them share stands once and is named by its place.

use std::collections::BTreeMap;

use domain::id::{AccountId, PersonaId, PostId};
use domain::network::Network;
use domain::post::PostStatus;
use jiff::Timestamp;
use serde::de::Error;
use serde::{Deserialize, Serialize};

use crate::posts::PostLine;

/// In the order of [`POST`]; instants in microseconds.
#[derive(Serialize, Deserialize)]
pub(crate) struct Row<T>(
    PostId,
    T,
    PostStatus,
    Option<usize>,
    usize,
    Option<i64>,
    Option<usize>,
    i64,
    u32,
    bool,
    u32,
    bool,
    Option<usize>,
);

const POST: [&str; 13] = [
    "post",
    "title",
    "status",
    "persona",
    "reach",
    "due_at_us",
    "zone",
    "updated_at_us",
    "version",
    "repeats",
    "comments",
    "merged",
    "waits_for",
];

/// Where a post goes.
#[derive(Serialize, Deserialize)]
struct Reach<A, N> {
    accounts: A,
    networks: N,
}

/// What the rows share, as it is gathered.
#[derive(Default)]
pub(crate) struct Gathered<'a> {
    personas: Places<PersonaId>,
    reaches: Places<(&'a [AccountId], &'a [Network])>,
    words: Places<&'a str>,
    lists: Places<&'a [String]>,
}

/// As it is written, beside the rows.
#[derive(Serialize)]
pub(crate) struct Written<'a> {
    /// Says what the values of a post are, for whoever reads this without the program.
    post: [&'static str; 13],
    personas: Vec<PersonaId>,
    reaches: Vec<Reach<&'a [AccountId], &'a [Network]>>,
    words: Vec<&'a str>,
    lists: Vec<&'a [String]>,
}

/// As it is read.
#[derive(Deserialize)]
pub(crate) struct Known {
    personas: Vec<PersonaId>,
    reaches: Vec<Reach<Vec<AccountId>, Vec<Network>>>,
    words: Vec<String>,
    lists: Vec<Vec<String>>,
}

/// Gives each different value its place.
struct Places<T>(BTreeMap<T, usize>, Vec<T>);

impl<T> Default for Places<T> {
    fn default() -> Self {
        Self(BTreeMap::new(), Vec::new())
    }
}

impl<T: Ord + Copy> Places<T> {
    fn of(&mut self, value: T) -> usize {
        let Self(places, values) = self;
        *places.entry(value).or_insert_with(|| {
            values.push(value);
            values.len() - 1
        })
    }
}

impl<'a> Gathered<'a> {
    pub(crate) fn row(&mut self, line: &'a PostLine) -> Row<&'a str> {
        Row(
            line.post,
            line.title.as_str(),
            line.status,
            line.persona.map(|persona| self.personas.of(persona)),
            self.reaches.of((line.accounts.as_slice(), line.networks.as_slice())),
            line.due_at.map(Timestamp::as_microsecond),
            line.zone.as_deref().map(|zone| self.word(zone)),
            line.updated_at.as_microsecond(),
            line.version,
            line.repeats,
            line.comments,
            line.merged,
            self.list(&line.waits_for),
        )
    }

    pub(crate) fn word(&mut self, word: &'a str) -> usize {
        self.words.of(word)
    }

    /// `None`: an empty one.
    pub(crate) fn list(&mut self, list: &'a [String]) -> Option<usize> {
        (!list.is_empty()).then(|| self.lists.of(list))
    }

    pub(crate) fn written(self) -> Written<'a> {
        let reaches = self.reaches.1.into_iter().map(|(accounts, networks)| Reach { accounts, networks }).collect();
        Written { post: POST, personas: self.personas.1, reaches, words: self.words.1, lists: self.lists.1 }
    }
}

impl Known {
    pub(crate) fn line<E: Error>(&self, row: Row<String>) -> Result<PostLine, E> {
        let Row(post, title, status, persona, reach, due_at, zone, updated_at, version, repeats, ..) = row;
        let Row(.., comments, merged, waits) = row;
        let reach = named::<_, E>(&self.reaches, reach)?;
        Ok(PostLine {
            post,
            title,
            status,
            persona: persona.map(|place| named(&self.personas, place).copied()).transpose()?,
            accounts: reach.accounts.clone(),
            networks: reach.networks.clone(),
            due_at: due_at.map(instant).transpose()?,
            zone: zone.map(|place| self.word(place)).transpose()?,
            updated_at: instant(updated_at)?,
            version,
            repeats,
            comments,
            merged,
            waits_for: self.list(waits)?,
        })
    }

    pub(crate) fn word<E: Error>(&self, place: usize) -> Result<String, E> {
        named(&self.words, place).cloned()
    }

    pub(crate) fn list<E: Error>(&self, place: Option<usize>) -> Result<Vec<String>, E> {
        place.map(|place| named(&self.lists, place).cloned()).transpose().map(Option::unwrap_or_default)
    }
}

pub(crate) fn instant<E: Error>(us: i64) -> Result<Timestamp, E> {
    Timestamp::from_microsecond(us).map_err(E::custom)
}

fn named<T, E: Error>(list: &[T], place: usize) -> Result<&T, E> {
    list.get(place).ok_or_else(|| E::custom("a place that its list does not have"))
}
