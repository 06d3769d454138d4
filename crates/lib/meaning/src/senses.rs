//! Words by what they mean, in five languages: opposites, things, and words that change a statement.
//!
//! Only comparisons need these lists, so they are loaded apart from the lexicon.

use std::collections::HashMap;
use std::sync::OnceLock;

use crate::lexicon::Lexicon;
use crate::tokens::{Shape, Token, split};
use crate::{Span, Text};

const LISTS: [(List, &str); 3] = [
    (List::Opposites, include_str!("../data/opposites.txt")),
    (List::Things, include_str!("../data/things.txt")),
    (List::Loaded, include_str!("../data/loaded.txt")),
];
const THESAURUS: &str = include_str!("../data/thesaurus.txt");
const LANGUAGES: [&str; 5] = ["en", "de", "fr", "es", "pt"];
const PLURALS: [&str; 5] = ["", "s", "es", "n", "x"];
const INFLECTIONS: [&str; 9] = ["", "s", "e", "es", "en", "er", "em", "ly", "ment"];
/// In bytes. No listed beginning or ending of a compound is longer.
const PART_MAX: usize = 16;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) enum List {
    Opposites,
    Things,
    Loaded,
    /// More opposites, for English only. Their words have many meanings, so they need a closer fit.
    Thesaurus,
}

/// The same in every language.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) struct Group {
    pub list: List,
    name: &'static str,
}

impl Group {
    /// Positive and negative words.
    pub(crate) const TONE: Self = Self { list: List::Thesaurus, name: "" };
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Sense {
    pub group: Group,
    /// Its place between the `|` of a line.
    pub side: usize,
}

impl Sense {
    pub(crate) fn opposite(self) -> Self {
        Self { side: usize::from(self.side == 0), ..self }
    }

    /// Whether a cheerful rewrite may add it, as it may "lovely" or "coffee".
    pub(crate) fn is_friendly(self) -> bool {
        self.group.name.ends_with('+') && (self.side == 0 || self.group.list == List::Things)
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Use {
    pub sense: Sense,
    pub tokens: Span,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
enum Key {
    Stem(String),
    Word(String),
    Start(String),
    End(String),
}

/// With the stems of the words that have to follow.
#[derive(Default)]
struct Table(HashMap<Key, Vec<(Vec<String>, Sense)>>);

/// The sides of each group in one language.
fn lines(language: &str) -> impl Iterator<Item = (Group, std::str::Split<'static, char>)> {
    LISTS.into_iter().flat_map(|(list, data)| data.split("\n[").skip(1).map(move |block| (list, block))).filter_map(
        move |(list, block)| {
            let words = block.lines().find_map(|line| line.strip_prefix(language)?.strip_prefix(": "))?;
            Some((Group { list, name: block.split_once(']')?.0 }, words.split('|')))
        },
    )
}

fn thesaurus() -> impl Iterator<Item = (Group, std::str::Split<'static, char>)> {
    let lines = THESAURUS.lines().filter(|line| !line.starts_with('#')).enumerate();
    lines.map(|(number, name)| (if number == 0 { Group::TONE } else { Group { name, ..Group::TONE } }, name.split('|')))
}

impl Table {
    fn of(lexicon: &Lexicon) -> Option<&'static Self> {
        static TABLES: [OnceLock<Table>; LANGUAGES.len()] = [const { OnceLock::new() }; _];
        let (_, cell) = LANGUAGES.iter().zip(&TABLES).find(|(code, _)| **code == lexicon.language)?;
        Some(cell.get_or_init(|| {
            let mut table = Self::default();
            for (group, sides) in lines(lexicon.language).chain(thesaurus().filter(|_| lexicon.language == "en")) {
                for (side, phrases) in sides.enumerate() {
                    phrases.split_whitespace().for_each(|phrase| table.add(lexicon, phrase, Sense { group, side }));
                }
            }
            table
        }))
    }

    fn add(&mut self, lexicon: &Lexicon, phrase: &str, sense: Sense) {
        let mut words = split(phrase.trim_matches(['*', '='])).into_iter().map(|token| token.word);
        let first = words.next().unwrap_or_default();
        let forms = |root: &str, endings: &[&str]| -> Vec<Key> {
            endings.iter().map(|ending| Key::Word(format!("{root}{ending}"))).collect()
        };
        let keys = match phrase {
            _ if phrase.ends_with('*') => vec![Key::Start(first)],
            _ if phrase.starts_with('*') => vec![Key::End(first)],
            _ if phrase.starts_with('=') || words.len() > 0 && sense.group.name == "ignored" => vec![Key::Word(first)],
            _ if sense.group.list == List::Things => forms(&first, &PLURALS),
            // by its stem, the French "pourri" (rotten) would be "pourrait" (could)
            _ if sense.group.list == List::Loaded && sense.side == 0 && !sense.is_friendly() => {
                self.add(lexicon, phrase, Sense { side: 1, ..sense });
                let feminine = first.strip_suffix('o').map(|root| forms(root, &["a", "as", "amente"]));
                [forms(&first, &INFLECTIONS), feminine.unwrap_or_default()].concat()
            }
            _ => vec![Key::Stem(lexicon.stem(&first))],
        };
        let rest: Vec<String> = words.map(|word| lexicon.stem(&word)).collect();
        for key in keys {
            self.0.entry(key).or_default().push((rest.clone(), sense));
        }
    }

    /// The senses of the phrases that start with `key` and go on with `rest`, and how many tokens each has.
    fn get<'a>(&'a self, key: &Key, rest: &'a [Token]) -> impl Iterator<Item = (usize, Sense)> + use<'a> {
        let follows = |stems: &[String]| stems.iter().eq(rest.iter().take(stems.len()).map(|token| &token.stem));
        let phrases = self.0.get(key).into_iter().flatten();
        phrases.filter(move |(stems, _)| follows(stems)).map(|(stems, sense)| (stems.len() + 1, *sense))
    }

    fn senses(&self, lexicon: &Lexicon, first: &Token, rest: &[Token]) -> Vec<(usize, Sense)> {
        let word = first.word.as_str();
        let mut keys = vec![Key::Word(word.to_owned()), Key::Stem(first.stem.clone())];
        for length in 3..=word.len().min(PART_MAX) {
            keys.extend(word.get(..length).map(|start| Key::Start(start.to_owned())));
            keys.extend(word.get(word.len() - length..).map(|end| Key::End(end.to_owned())));
        }
        // the stemmers keep "kaufte" and "gekauft" apart from "kaufen", and "terminent" from "terminer"
        let verb = match lexicon.language {
            "de" => first.stem.strip_suffix("et").or_else(|| first.stem.strip_suffix('t')),
            "fr" if !word.ends_with("ment") => word.strip_suffix("nt").filter(|verb| verb.ends_with('e')),
            _ => None,
        };
        let verbs = verb.into_iter().flat_map(|verb| [Some(verb), verb.strip_prefix("ge")]).flatten();
        keys.extend(verbs.filter(|verb| verb.len() > 3).map(|verb| Key::Stem(lexicon.stem(verb))));
        let found: Vec<_> = keys.iter().flat_map(|key| self.get(key, rest)).collect();
        if found.iter().any(|(_, sense)| sense.group.list != List::Thesaurus) {
            return found;
        }
        // "unkind" is on the other side from "kind"
        let bases = lexicon.negative_prefixes.iter().filter_map(|prefix| word.strip_prefix(prefix));
        let bases = bases.filter(|base| base.len() > 4).flat_map(|base| self.get(&Key::Stem(lexicon.stem(base)), &[]));
        let opposites = bases.filter(|(_, sense)| sense.group.list == List::Opposites);
        opposites.map(|(length, sense)| (length, sense.opposite())).chain(found).collect()
    }
}

/// In order. A word can have several senses, and a phrase hides those of its words.
pub(crate) fn uses(text: &Text<'_>) -> Vec<Use> {
    let Some(table) = Table::of(text.lexicon) else { return Vec::new() };
    let (mut all, mut at) = (Vec::new(), 0);
    while let Some([first, rest @ ..]) = text.tokens.get(at..) {
        let mut found = if first.shape == Shape::Word { table.senses(text.lexicon, first, rest) } else { Vec::new() };
        let longest = found.iter().map(|(length, _)| *length).max().unwrap_or(1);
        found.retain(|(length, _)| *length == longest);
        found.dedup();
        let is_ignored = |group: Group| {
            let list = if group.list == List::Thesaurus { List::Opposites } else { group.list };
            found.iter().any(|(_, sense)| sense.group == Group { list, name: "ignored" })
        };
        let meant = found.iter().filter(|(_, sense)| !is_ignored(sense.group));
        all.extend(meant.map(|(_, sense)| Use { sense: *sense, tokens: at..at + longest }));
        at += longest;
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_group_has_the_same_sides_in_every_language() {
        let sides = |language| lines(language).map(|(group, sides)| (group, sides.count())).collect::<Vec<_>>();
        let groups: usize = LISTS.iter().map(|(_, data)| data.matches("\n[").count()).sum();
        assert_eq!(sides("en").len(), groups);
        for language in LANGUAGES {
            assert_eq!(sides(language), sides("en"), "{language}");
            let words = lines(language).flat_map(|(_, sides)| sides).flat_map(str::split_whitespace);
            let unreachable = words.filter(|word| word.contains('*') && !(4..=PART_MAX + 1).contains(&word.len()));
            assert_eq!(unreachable.collect::<Vec<_>>(), [""; 0]);
        }
    }
}
