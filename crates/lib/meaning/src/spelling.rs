//! Which spellings are one name, and which English words are no names.

use std::collections::{HashMap, HashSet};
use std::sync::LazyLock;

use crate::Text;
use crate::tokens::split;

const PLACES: &str = include_str!("../data/places.txt");
const ENGLISH: &str = include_str!("../data/english.txt");
/// Tokens in the longest name of a place that is looked up.
const PLACE_MAX: usize = 4;

/// Without accents.
pub(crate) fn unaccented(word: &str) -> String {
    const ACCENTED: [(&str, char); 8] = [
        ("àáâãäåā", 'a'),
        ("çćč", 'c'),
        ("èéêëěē", 'e'),
        ("ìíîïı", 'i'),
        ("ñń", 'n'),
        ("òóôõöø", 'o'),
        ("šşś", 's'),
        ("ùúûü", 'u'),
    ];
    let bare = |letter: char| {
        let listed = ACCENTED.iter().filter(|_| !letter.is_ascii()).find(|(all, _)| all.contains(letter));
        listed.map_or(letter, |(_, bare)| *bare)
    };
    word.chars().map(bare).collect()
}

/// A word without the differences in how the five languages write a sound.
pub(crate) struct Sound {
    letters: Vec<char>,
    consonants: Vec<char>,
}

impl Sound {
    pub(crate) fn of(word: &str) -> Self {
        let word = unaccented(word).replace("ph", "f").replace("sch", "s").replace("ou", "u").replace("qu", "c");
        let same = |letter: char| match letter {
            'h' => None,
            'k' | 'z' => Some('c'),
            'y' | 'j' => Some('i'),
            'w' => Some('v'),
            _ => Some(letter),
        };
        let mut letters: Vec<char> = word.chars().filter_map(same).collect();
        letters.dedup();
        Self { consonants: letters.iter().copied().filter(|letter| !"aeiou".contains(*letter)).collect(), letters }
    }

    /// Whether they may be one word in two languages: they differ only in their endings, or in their vowels.
    pub(crate) fn resembles(&self, other: &Self) -> bool {
        let same = self.letters.iter().zip(&other.letters).take_while(|(ours, theirs)| ours == theirs).count();
        let (ours, theirs) = (self.letters.len(), other.letters.len());
        same == ours.max(theirs)
            || same >= ours.min(theirs).saturating_sub(2).clamp(4, 6)
            || (self.consonants.len() >= 3 && self.consonants == other.consonants)
    }
}

pub(crate) fn are_cognates(one: &str, other: &str) -> bool {
    Sound::of(one).resembles(&Sound::of(other))
}

/// Each place or language is the number of its line.
#[derive(Default)]
struct Places {
    by_name: HashMap<String, usize>,
    /// By the first four letters of any name, which "Swede" and "Schwedin" share with their country.
    by_start: HashMap<String, Vec<usize>>,
}

fn start(word: &str) -> String {
    unaccented(word).chars().take(4).collect()
}

fn places() -> &'static Places {
    static ALL: LazyLock<Places> = LazyLock::new(|| {
        let (mut places, mut is_language) = (Places::default(), false);
        for (number, line) in PLACES.lines().enumerate() {
            is_language |= line == "# Languages";
            for name in line.split('=').filter(|_| !line.starts_with('#')) {
                if !name.contains(' ') {
                    places.by_start.entry(start(name)).or_default().push(number);
                }
                if !is_language {
                    let words: Vec<String> = split(name).into_iter().map(|token| token.word).collect();
                    places.by_name.entry(words.join(" ")).or_insert(number);
                }
            }
        }
        places
    });
    &ALL
}

/// For each token, the country, region or city whose name it is part of.
pub(crate) fn named_places(text: &Text<'_>) -> Vec<Option<usize>> {
    let mut all = Vec::new();
    while all.len() < text.tokens.len() {
        let at = all.len();
        let lengths = (1..=PLACE_MAX.min(text.tokens.len() - at)).rev().filter(|_| text.is(at, |one| one.capitalised));
        let mut found = lengths.filter_map(|length| {
            let words: Vec<&str> = (at..at + length).map(|at| text.word(at)).collect();
            Some((length, Some(*places().by_name.get(&words.join(" "))?)))
        });
        let (length, place) = found.next().unwrap_or((1, None));
        all.extend(std::iter::repeat_n(place, length));
    }
    all
}

/// The places and languages that `word` may be derived from.
pub(crate) fn related_places(word: &str) -> &'static [usize] {
    places().by_start.get(&start(word)).map_or(&[], Vec::as_slice)
}

/// Whether it is a common English word, which a translation would translate.
pub(crate) fn is_english_word(word: &str) -> bool {
    static WORDS: LazyLock<HashSet<&str>> =
        LazyLock::new(|| ENGLISH.lines().skip(1).flat_map(str::split_whitespace).collect());
    let endings =
        [("", ""), ("s", ""), ("es", ""), ("ies", "y"), ("ed", ""), ("ed", "e"), ("ing", ""), ("ing", "e"), ("ly", "")];
    let mut bases = endings.iter().filter_map(|(ending, rest)| Some(format!("{}{rest}", word.strip_suffix(ending)?)));
    bases.any(|base| WORDS.contains(base.as_str()))
}
