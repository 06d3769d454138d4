//! Words and their classes, from the lists in `words/`. A price list has too few words to tell its language, and a post may be in
//! another one, so the lists and the stemming are the same for all languages.

use std::collections::HashMap;
use std::ops::Range;
use std::sync::LazyLock;

const FILES: [&str; 2] = [include_str!("../words/en.txt"), include_str!("../words/de.txt")];

macro_rules! classes {
    ($($(#[$doc:meta])* $name:ident,)+) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub(crate) enum Class { $($(#[$doc])* $name),+ }
        const CLASSES: &[(&str, Class)] = &[$((stringify!($name), Class::$name)),+];
    };
}

classes! {
    Article,
    Pronoun,
    Stop,
    Conjunction,
    Copula,
    /// Joins two parts of a name: "tickets for the workshop".
    Link,
    Preposition,
    With,
    Negation,
    Price,
    /// Comes before an end or a deadline.
    End,
    /// The value beside it isn't claimed to be the current one.
    Hedge,
    Discount,
    Threshold,
    Open,
    /// The noun in "opening hours".
    Hours,
    Close,
    Holiday,
    /// Any public holiday.
    Holidays,
    /// What a price is per.
    Rate,
    /// A verb or praise that isn't part of a name.
    Filler,
    /// The business itself.
    Place,
    /// A part of a name that is often left out: "sourdough loaf".
    Generic,
    /// A part of a name that makes it another product: "half loaf".
    Variant,
    /// What a drink or a dish comes in.
    Portion,
    /// Comes before the lowest price.
    Minimum,
    /// Joins a price and what it is for.
    Per,
    /// Starts the line of a surcharge.
    Extra,
    /// Has hours of its own, such as the kitchen.
    Service,
    /// Its hours are a part of the opening hours.
    Meal,
    /// The header of a column of names.
    Label,
}

#[derive(Default)]
struct Lists {
    classes: HashMap<String, u32>,
    synonyms: HashMap<String, String>,
    compound_ends: Vec<&'static str>,
    avoid_leads: Vec<&'static str>,
}

static LISTS: LazyLock<Lists> = LazyLock::new(|| {
    let (mut lists, mut endings) = (Lists::default(), "");
    for (key, list) in FILES.iter().flat_map(|file| file.lines()).filter_map(|line| line.split_once(": ")) {
        let mut words = list.split(' ');
        match (key, CLASSES.iter().find(|(name, _)| *name == key)) {
            ("endings", _) => endings = list,
            ("compound", _) => lists.compound_ends.extend(words),
            ("avoid", _) => lists.avoid_leads.extend(list.split(", ")),
            ("same", _) => {
                let first = stem(fold(words.next().unwrap_or_default()));
                lists.synonyms.extend(words.map(|word| (stem(fold(word)), first.clone())));
            }
            (_, Some((_, class))) => {
                for form in words.flat_map(|word| endings.split(' ').chain([""]).map(|end| word.replace('*', end))) {
                    *lists.classes.entry(fold(&form)).or_default() |= 1 << *class as u32;
                }
            }
            _ => {}
        }
    }
    lists
});

/// Phrases that introduce claims to avoid, in lower case.
pub(crate) fn avoid_leads() -> &'static [&'static str] {
    &LISTS.avoid_leads
}

#[derive(Debug, Clone)]
pub(crate) struct Word {
    pub span: Range<usize>,
    pub stem: String,
    classes: u32,
}

impl Word {
    fn new(span: Range<usize>, folded: String) -> Self {
        let classes = LISTS.classes.get(&folded).copied().unwrap_or(0);
        let stem = stem(folded);
        Self { span, stem: LISTS.synonyms.get(&stem).cloned().unwrap_or(stem), classes }
    }

    /// The "free" of "sugar-free" is part of a name.
    fn in_compound(self) -> Self {
        Self { classes: self.classes & !(1 << Class::Filler as u32), ..self }
    }

    pub fn is(&self, class: Class) -> bool {
        self.classes & (1 << class as u32) != 0
    }

    pub fn is_any(&self, classes: &[Class]) -> bool {
        classes.iter().any(|class| self.is(*class))
    }

    /// It tells one thing from another.
    pub fn is_specific(&self) -> bool {
        let beside_names = [Class::Service, Class::Meal, Class::Per, Class::Extra];
        beside_names.into_iter().fold(self.classes, |classes, class| classes & !(1 << class as u32)) == 0
    }

    /// It can be part of a name.
    pub fn is_name(&self) -> bool {
        self.is_specific() || self.is_any(&[Class::Generic, Class::Variant, Class::Place, Class::Label])
    }

    pub fn is_function_word(&self) -> bool {
        use Class::{Article, Conjunction, Copula, Link, Preposition, Price, Pronoun, Stop};
        self.is_any(&[Article, Pronoun, Stop, Conjunction, Copula, Link, Preposition]) && !self.is(Price)
    }

    /// What the index lists it under.
    pub fn term(&self) -> Option<&str> {
        match self {
            word if word.is_specific() => Some(&word.stem),
            word if word.is_any(&[Class::Open, Class::Close]) => Some(HOURS_TERM),
            word if word.is(Class::Price) => Some("price"),
            word if word.is_function_word() || word.is_any(&[Class::Negation, Class::End, Class::Hedge]) => None,
            word => Some(&word.stem),
        }
    }
}

pub(crate) const HOURS_TERM: &str = "open";

/// The words and numbers of a text, without links and mentions.
pub(crate) fn words(text: &str) -> Vec<Word> {
    let mut found = Vec::new();
    for chunk in text.split_whitespace().filter(|chunk| !chunk.starts_with("http") && !chunk.starts_with('@')) {
        for word in chunk.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()) {
            let start = word.as_ptr().addr() - text.as_ptr().addr();
            let (end, mut folded) = (start + word.len(), fold(word));
            match LISTS.compound_ends.iter().find(|last| word.len() > last.len() + 3 && word.ends_with(**last)) {
                Some(last) => {
                    let (middle, last) = (end - last.len(), folded.split_off(folded.len() - last.len()));
                    found.extend([Word::new(start..middle, folded).in_compound(), Word::new(middle..end, last)]);
                }
                None if slice(text, 0..start).ends_with('-') => found.push(Word::new(start..end, folded).in_compound()),
                None => found.push(Word::new(start..end, folded)),
            }
        }
    }
    found
}

fn fold(word: &str) -> String {
    if word.is_ascii() {
        return word.to_ascii_lowercase();
    }
    let plain = |c| match c {
        '\u{E0}'..='\u{E5}' => 'a',
        '\u{E8}'..='\u{EB}' => 'e',
        '\u{EC}'..='\u{EF}' => 'i',
        '\u{F2}'..='\u{F6}' => 'o',
        '\u{F9}'..='\u{FC}' => 'u',
        other => other,
    };
    word.to_lowercase().replace('\u{DF}', "ss").chars().map(plain).collect()
}

/// The same for a noun's singular and plural.
fn stem(mut word: String) -> String {
    if matches!(word.as_bytes(), [.., _, _, before, b's'] if *before != b's') {
        word.pop();
    }
    if matches!(word.as_bytes(), [.., _, _, _, b'e' | b'l' | b'r', b'n']) {
        word.pop();
    }
    if matches!(word.as_bytes(), [.., _, _, _, b'e']) {
        word.pop();
    }
    match word.pop() {
        Some('y') => word.push('i'),
        Some('v') => word.push('f'),
        last => word.extend(last),
    }
    word
}

pub(crate) fn slice(text: &str, span: Range<usize>) -> &str {
    text.get(span).unwrap_or_default()
}

pub(crate) fn has_digit(text: &str) -> bool {
    text.bytes().any(|byte| byte.is_ascii_digit())
}
