//! The word lists in `data`. Its README describes their format and classes.

use std::collections::HashMap;
use std::sync::OnceLock;

use rust_stemmers::{Algorithm, Stemmer};

use crate::tokens::{Shape, Token, is_form_of, split};

const LANGUAGES: [(&str, Algorithm, &str); 5] = [
    ("en", Algorithm::English, include_str!("../data/en.txt")),
    ("de", Algorithm::German, include_str!("../data/de.txt")),
    ("fr", Algorithm::French, include_str!("../data/fr.txt")),
    ("es", Algorithm::Spanish, include_str!("../data/es.txt")),
    ("pt", Algorithm::Portuguese, include_str!("../data/pt.txt")),
];
/// Languages without a full list, whose number words `text2num` knows.
const NUMBERS_ONLY: [(&str, &str); 2] =
    [("it", include_str!("../data/it.txt")), ("nl", include_str!("../data/nl.txt"))];
const COMMON: &str = include_str!("../data/common.txt");
/// Weekdays and months of further languages, two lines each.
const CALENDAR: &str = include_str!("../data/calendar.txt");
const CALENDAR_LANGUAGES: usize = 27;
const WEEKDAY_KEYS: [&str; 7] = ["1", "2", "3", "4", "5", "6", "7"];
const MONTH_KEYS: [&str; 12] = ["1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12"];
/// Letters. A shorter name, such as the Polish "maj", starts too many other words.
const DECLINED_MIN: usize = 5;

macro_rules! classes {
    ($($class:ident)+) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub(crate) enum Class { $($class),+ }

        const CLASSES: &[(&str, Class)] = &[$((stringify!($class), Class::$class)),+];
    };
}

classes! {
    Stop Article Copula Join Idiom Abbreviation Capital Short Loose
    Number Vague Ordinal Scale Fraction Currency Percent Unit Amount Bound Role Range Ratio Counted
    Clock Time Offset At Month Of Weekdays Except Period Code
    Not Without Negative Prefix Yes No
    Promise Claim Support Offer Title Place Common
}

/// A phrase of the lexicon that was found in a text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Term {
    pub class: Class,
    /// The same in every language.
    pub key: &'static str,
    /// In tokens.
    pub length: usize,
}

#[derive(Default)]
pub(crate) struct Lexicon {
    pub language: &'static str,
    pub numbers: Option<text2num::Language>,
    /// A capital letter doesn't mark a name.
    pub capitalises_nouns: bool,
    pub negative_prefixes: Vec<&'static str>,
    stemmer: Option<Stemmer>,
    /// By their first word.
    phrases: HashMap<String, Vec<(Vec<String>, Term)>>,
    pub prefixes: Vec<(&'static str, Term)>,
    suffixes: Vec<(&'static str, Term)>,
    /// Weekdays and months that take other endings.
    declined: Vec<(&'static str, Term)>,
}

impl std::fmt::Debug for Lexicon {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.language)
    }
}

fn row(line: &'static str) -> Option<(Class, &'static str, &'static str)> {
    let (head, phrases) = line.split_once(": ")?;
    let (class, key) = head.split_once(' ').unwrap_or((head, ""));
    Some((CLASSES.iter().find(|(name, _)| name.eq_ignore_ascii_case(class))?.1, key, phrases))
}

fn without_last_letter(word: &str) -> &str {
    word.strip_suffix(|_: char| true).unwrap_or_default()
}

impl Lexicon {
    pub(crate) fn of(language: &str) -> &'static Self {
        static LISTED: [OnceLock<Lexicon>; LANGUAGES.len() + NUMBERS_ONLY.len() + CALENDAR_LANGUAGES + 1] =
            [const { OnceLock::new() }; _];
        let [listed @ .., other] = &LISTED;
        let dated = CALENDAR
            .lines()
            .filter_map(|line| Some(line.split_at_checked(2).filter(|(_, rest)| rest.starts_with(" days"))?.0));
        let all = LANGUAGES.iter().map(|(code, ..)| *code).chain(NUMBERS_ONLY.map(|(code, _)| code)).chain(dated);
        let (language, cell) = all.zip(listed).find(|(code, _)| *code == language).unwrap_or(("", other));
        cell.get_or_init(|| Self::load(language))
    }

    /// The language that knows most of the words. English wins a tie.
    pub(crate) fn guess(tokens: &[Token]) -> &'static Self {
        let weight = |lexicon: &Self, token: &Token| {
            let terms = lexicon.phrases.get(&token.word).into_iter().flatten().filter(|(rest, _)| rest.is_empty());
            let is_loose = terms.clone().any(|(_, term)| term.class == Class::Loose);
            let listed = terms
                .filter(|_| !is_loose)
                .map(|(_, term)| if term.class == Class::Stop && token.word.len() > 1 { 3 } else { 2 })
                .max();
            listed.or_else(|| lexicon.prefixes.iter().any(|(start, _)| token.word.starts_with(start)).then_some(1))
        };
        let words = tokens.iter().filter(|token| token.shape == Shape::Word).take(60);
        let score = |lexicon: &&Self| words.clone().filter_map(|token| weight(lexicon, token)).sum::<usize>();
        let is_latin =
            2 * words.clone().filter(|token| token.word.as_str() >= "\u{250}").count() <= words.clone().count();
        let all = LANGUAGES.iter().rev().filter(|_| is_latin).map(|(code, ..)| Self::of(code));
        all.max_by_key(score).unwrap_or_else(|| Self::of(""))
    }

    fn load(language: &'static str) -> Self {
        let own = LANGUAGES.iter().find(|(code, ..)| *code == language);
        let mut lexicon = Self {
            language,
            numbers: text2num::get_interpreter_for(language),
            stemmer: own.map(|(_, algorithm, _)| Stemmer::create(*algorithm)),
            ..Self::default()
        };
        let partial = NUMBERS_ONLY.iter().find(|(code, _)| *code == language).map_or("", |(_, words)| words);
        let lines = [COMMON, own.map_or(partial, |(.., words)| words)].into_iter().flat_map(str::lines);
        let mut copulas = Vec::new();
        for (class, key, phrases) in lines.filter_map(row) {
            for phrase in phrases.split(", ") {
                match (class, key) {
                    (Class::Capital, "all") => lexicon.capitalises_nouns = true,
                    (Class::Copula, _) => copulas.push(phrase),
                    (Class::Yes | Class::No | Class::Negative, _) => lexicon.add_state(class, key, phrase, &copulas),
                    (Class::Prefix, _) => lexicon.negative_prefixes.push(phrase),
                    _ => lexicon.add(class, key, phrase),
                }
            }
        }
        lexicon.add_short_days();
        lexicon.add_calendar(" days: ", Class::Weekdays, &WEEKDAY_KEYS);
        lexicon.add_calendar(" months: ", Class::Month, &MONTH_KEYS);
        lexicon
    }

    /// Where the list has no abbreviations, a weekday's first three letters are one, as in "Lun–Sáb".
    fn add_short_days(&mut self) {
        let is_day = |term: &Term| term.class == Class::Weekdays && term.key.len() == 1;
        let whole =
            self.phrases.iter().flat_map(|(word, terms)| terms.iter().map(move |(_, term)| (word.as_str(), *term)));
        let days = whole.chain(self.prefixes.iter().copied()).filter(|(_, term)| is_day(term));
        let days = Vec::from_iter(days.map(|(word, term)| (word.to_owned(), term)));
        if days.iter().all(|(word, _)| word.chars().count() > 3) {
            for (word, term) in days {
                let short = String::from_iter(word.chars().take(3));
                self.add_words(term, &short);
                self.add_words(Term { class: Class::Loose, ..term }, &short);
            }
        }
    }

    /// An abbreviation may be an ordinary word, and so is [`Class::Loose`].
    fn add_calendar(&mut self, kind: &str, class: Class, keys: &[&'static str]) {
        let line = CALENDAR.lines().find_map(|line| line.strip_prefix(self.language)?.strip_prefix(kind));
        for (cell, &key) in line.into_iter().flat_map(|line| line.split(", ")).zip(keys) {
            let (forms, abbreviation) = cell.split_once(" = ").unwrap_or((cell, ""));
            for form in forms.split(' ') {
                self.add(class, key, form);
                self.declined
                    .extend((form.chars().count() >= DECLINED_MIN).then_some((form, Term { class, key, length: 1 })));
            }
            for class in [class, Class::Loose].into_iter().filter(|_| !abbreviation.is_empty()) {
                self.add(class, key, abbreviation);
            }
        }
    }

    /// The weekday or month that a word is a form of. With a much changed ending, it may be an ordinary word.
    fn declined(&self, word: &str) -> Vec<Term> {
        let keeps_stem = |form: &str| word.starts_with(form) || without_last_letter(word) == without_last_letter(form);
        // the Czech "pátek" becomes "pátku"
        let drops_vowel = |form: &str| {
            let start = without_last_letter(without_last_letter(form));
            form.ends_with('k') && without_last_letter(word).strip_suffix('k') == Some(start)
        };
        let keeps_stem = |form: &str| keeps_stem(form) || drops_vowel(form);
        let forms = self.declined.iter().filter(|(form, _)| is_form_of(word, form) || drops_vowel(form));
        match forms.max_by_key(|(form, _)| (keeps_stem(form), form.len())) {
            Some((form, term)) if keeps_stem(form) => vec![*term],
            Some((_, term)) => vec![*term, Term { class: Class::Loose, ..*term }],
            None => Vec::new(),
        }
    }

    fn add(&mut self, class: Class, key: &'static str, phrase: &'static str) {
        let term = Term { class, key, length: 1 };
        if let Some(start) = phrase.strip_suffix('*') {
            self.prefixes.push((start, term));
        } else if let Some(end) = phrase.strip_prefix('*') {
            self.suffixes.push((end, term));
        } else {
            self.add_words(term, phrase);
        }
    }

    /// "Is off" also stands for "are off" and "be off".
    fn add_state(&mut self, class: Class, key: &'static str, phrase: &'static str, copulas: &[&str]) {
        let Some((_, state)) = phrase.split_once(' ').filter(|(verb, _)| copulas.contains(verb)) else {
            return self.add(class, key, phrase);
        };
        for verb in copulas {
            self.add_words(Term { class, key, length: 1 }, &format!("{verb} {state}"));
        }
    }

    fn add_words(&mut self, term: Term, phrase: &str) {
        let mut words = split(phrase).into_iter().map(|token| token.word);
        let term = Term { length: words.len(), ..term };
        self.phrases.entry(words.next().unwrap_or_default()).or_default().push((words.collect(), term));
    }

    pub(crate) fn has_words(&self) -> bool {
        self.stemmer.is_some()
    }

    pub(crate) fn stem(&self, word: &str) -> String {
        self.stemmer.as_ref().map_or_else(|| word.to_owned(), |stemmer| stemmer.stem(word).into_owned())
    }

    /// The phrases that `tokens` start with.
    pub(crate) fn terms(&self, tokens: &[Token]) -> Vec<Term> {
        let Some((first, rest)) = tokens.split_first() else { return Vec::new() };
        let follows = |words: &[String]| words.iter().eq(rest.iter().take(words.len()).map(|token| &token.word));
        let phrases = self.phrases.get(&first.word).into_iter().flatten().filter(|(words, _)| follows(words));
        let mut terms: Vec<Term> = phrases.map(|(_, term)| *term).collect();
        if first.shape == Shape::Word && first.word.len() > 3 {
            let starts = self.prefixes.iter().filter(|(start, _)| first.word.starts_with(start));
            let ends = self.suffixes.iter().filter(|(end, _)| first.word.ends_with(end) && first.word != *end);
            terms.splice(..0, starts.chain(ends).map(|(_, term)| *term));
        }
        if terms.is_empty() {
            terms = self.declined(&first.word);
        }
        if terms.is_empty() && rest.first().is_some_and(|next| next.shape == Shape::Digits) {
            terms.extend(self.misspelled_day(&first.word));
        }
        terms
    }

    /// The weekday in "Saturaday 9–2". Only a long word with a slip in its middle can be nothing else.
    fn misspelled_day(&self, word: &str) -> Option<Term> {
        const LETTERS_MIN: usize = 8;
        if word.chars().count() < LETTERS_MIN {
            return None;
        }
        let ends = |word: &str| (word.chars().next(), word.chars().next_back());
        let near = self.phrases.iter().filter(|(known, _)| ends(known) == ends(word));
        let near = near.filter(|(known, _)| strsim::osa_distance(known, word) == 1);
        let terms = near.flat_map(|(_, terms)| terms).map(|(_, term)| *term);
        terms.filter(|term| term.class == Class::Weekdays && term.length == 1).min_by_key(|term| term.key)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_line_of_the_lists_is_valid() {
        let lines = LANGUAGES.iter().map(|(.., words)| *words).chain([COMMON]).flat_map(str::lines);
        for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
            let (.., phrases) = row(line).expect(line);
            let mut patterns = phrases.split(", ").filter(|phrase| phrase.contains('*'));
            assert!(patterns.all(|pattern| !pattern.contains([' ', '-', 'ß'])), "{line}");
        }
        assert_eq!(CALENDAR.matches(" days: ").count(), CALENDAR_LANGUAGES);
    }

    /// Otherwise a correct translation would be told that it invents the claim.
    #[test]
    fn every_language_knows_every_claim() {
        let keys = |words: &'static str| -> std::collections::BTreeSet<&str> {
            let rows = [COMMON, words].into_iter().flat_map(str::lines).filter_map(row);
            let claims = rows.filter(|(class, ..)| matches!(class, Class::Promise | Class::Claim | Class::Support));
            claims.map(|(_, key, _)| key).collect()
        };
        for (language, _, words) in LANGUAGES {
            assert_eq!(keys(words), keys(LANGUAGES[0].2), "{language}");
        }
    }
}
