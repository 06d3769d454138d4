//! Splits a text into words, numbers and symbols.

use crate::Span;
use crate::lexicon::{Class, Term};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum Shape {
    #[default]
    Word,
    /// Digits, with the dots and commas between them.
    Digits,
    Symbol,
    /// A link, a mention or a hashtag.
    Reference,
}

/// What separates a token from the one before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum Gap {
    None,
    Hyphen,
    Space,
    #[default]
    Line,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Token {
    pub span: Span,
    /// In lowercase, with plain digits, dashes and apostrophes.
    pub word: String,
    pub shape: Shape,
    pub gap: Gap,
    pub capitalised: bool,
    pub all_capitals: bool,
    pub stem: String,
    /// The lexicon's phrases that start here.
    pub terms: Vec<Term>,
    pub in_idiom: bool,
    pub in_value: bool,
    pub line: usize,
    pub sentence: usize,
    pub clause: usize,
}

impl Token {
    /// The longest one.
    pub(crate) fn term(&self, class: Class) -> Option<Term> {
        self.terms.iter().copied().filter(|term| term.class == class).max_by_key(|term| term.length)
    }

    pub(crate) fn is_content(&self) -> bool {
        let is_function =
            |term: &Term| term.length == 1 && matches!(term.class, Class::Stop | Class::Not | Class::Join);
        self.shape == Shape::Word && self.word.len() > 1 && !self.in_idiom && !self.terms.iter().any(is_function)
    }
}

/// Whether two lowercase words can be forms of one, in any language: they differ only in a short ending.
pub fn is_form_of(one: &str, other: &str) -> bool {
    const STEM_MIN: usize = 3;
    const ENDING_MAX: usize = 3;
    let stem = one.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    if stem < STEM_MIN {
        return one == other;
    }
    let ending = one.chars().count().max(other.chars().count()) - stem;
    ending <= if stem > STEM_MIN { ENDING_MAX } else { 1 }
}

fn plain(letter: char) -> char {
    match letter {
        _ if letter.is_ascii() => letter,
        '’' | '‘' | '´' => '\'',
        '‐'..='—' | '−' => '-',
        '％' | '٪' => '%',
        '＠' => '@',
        '\u{1D400}'.. => ordinary(letter),
        _ => {
            // Arabic, Persian, Devanagari and full-width digits
            let mut zeros = [0x660, 0x6f0, 0x966, 0xff10].into_iter();
            zeros.find_map(|zero| char::from_digit(u32::from(letter).checked_sub(zero)?, 10)).unwrap_or(letter)
        }
    }
}

/// Bold and italic are alphabets of A to Z and a to z, and sets of ten digits.
fn ordinary(letter: char) -> char {
    match letter {
        '\u{1D400}'..='\u{1D6A3}' => {
            let place = (u32::from(letter) - 0x1D400) % 52;
            char::from_u32(if place < 26 { 0x41 + place } else { 0x61 + place - 26 }).unwrap_or(letter)
        }
        '\u{1D7CE}'..='\u{1D7FF}' => char::from_digit((u32::from(letter) - 0x1D7CE) % 10, 10).unwrap_or(letter),
        _ => letter,
    }
}

/// A letter with the accent that follows it. Bold and italic letters always have their accents apart.
fn accented(letter: char, accent: char) -> Option<char> {
    let (bare, composed) = match accent {
        '\u{300}' => ("aeiouAEIOU", "àèìòùÀÈÌÒÙ"),
        '\u{301}' => ("aeiouAEIOU", "áéíóúÁÉÍÓÚ"),
        '\u{302}' => ("aeiouAEIOU", "âêîôûÂÊÎÔÛ"),
        '\u{303}' => ("anoANO", "ãñõÃÑÕ"),
        '\u{308}' => ("aeiouAEIOU", "äëïöüÄËÏÖÜ"),
        '\u{30A}' => ("aA", "åÅ"),
        '\u{327}' => ("cC", "çÇ"),
        _ => return None,
    };
    composed.chars().nth(bare.find(letter)?)
}

/// The characters as they are compared, and where each begins.
fn letters(text: &str, plain: fn(char) -> char) -> (Vec<usize>, Vec<char>) {
    let (mut offsets, mut letters) = (Vec::new(), Vec::new());
    for (at, one) in text.char_indices() {
        if let Some(last) = letters.last_mut()
            && let Some(composed) = accented(*last, one)
        {
            *last = composed;
        } else {
            offsets.push(at);
            letters.push(plain(one));
        }
    }
    (offsets, letters)
}

/// `text` without bold and italic, and where each of its bytes, and its end, is in `text`.
pub fn unstyled(text: &str) -> (String, Vec<usize>) {
    let (offsets, letters) = letters(text, ordinary);
    let places = offsets.iter().zip(&letters).flat_map(|(at, letter)| std::iter::repeat_n(*at, letter.len_utf8()));
    (letters.iter().collect(), places.chain([text.len()]).collect())
}

/// How many of these characters are a link, a mention or a hashtag.
fn reference(letters: &[char]) -> Option<usize> {
    let chunk = letters.split(|letter| letter.is_whitespace() || *letter > '\u{2000}').next()?;
    let chunk = chunk.get(..=chunk.iter().rposition(|letter| letter.is_alphanumeric())?)?;
    let head = chunk.split(|letter| !letter.is_alphanumeric() && !"#@._-+".contains(*letter)).next()?;
    let ending = head.rsplit(|letter| *letter == '.').next()?;
    let is_host = ending.len() >= 2 && ending.len() + 3 <= head.len() && ending.iter().all(char::is_ascii_lowercase);
    if head.contains(&'@') || (head.first() == Some(&'#') && head.iter().any(|letter| letter.is_alphabetic())) {
        return Some(head.len());
    }
    let is_host = is_host && !head.windows(2).any(|pair| pair == ['.', '.']) && head.first()?.is_alphanumeric();
    (is_host || chunk.get(head.len()..)?.starts_with(&[':', '/', '/'])).then_some(chunk.len())
}

fn digits(letters: &[char]) -> usize {
    let run = |from: usize| letters.iter().skip(from).take_while(|letter| letter.is_ascii_digit()).count();
    let mut length = run(0);
    let may_group = length <= 3 && letters.first() != Some(&'0');
    loop {
        let next = run(length + 1);
        match letters.get(length) {
            Some('.' | ',') if next > 0 => {}
            Some('\u{a0}' | '\u{202f}' | '\u{2009}' | '\'' | ' ') if next == 3 && may_group => {}
            _ => return length,
        }
        length += 1 + next;
    }
}

pub(crate) fn split(text: &str) -> Vec<Token> {
    let (offsets, letters) = letters(text, plain);
    let offset = |at: usize| offsets.get(at).copied().unwrap_or(text.len());
    let (mut tokens, mut at, mut gap) = (Vec::<Token>::new(), 0, Gap::Line);
    while let Some(rest @ [first, ..]) = letters.get(at..) {
        let follows_word = gap == Gap::None && tokens.last().is_some_and(|last| last.shape != Shape::Symbol);
        let is_hyphen = *first == '-'
            && follows_word
            && rest.get(1).is_some_and(|next| next.is_alphabetic())
            && text.get(offset(at)..offset(at + 1)) != Some("—");
        if first.is_whitespace() || is_hyphen {
            gap = match first {
                '-' => Gap::Hyphen,
                _ if *first == '\n' || gap == Gap::Line => Gap::Line,
                _ => Gap::Space,
            };
            at += 1;
            continue;
        }
        let may_refer = matches!(gap, Gap::Space | Gap::Line)
            || matches!(first, '@' | '#')
            || tokens.last().is_some_and(|last| last.word == "(" || !last.word.is_ascii());
        let (shape, length) = match may_refer.then(|| reference(rest.get(..500).unwrap_or(rest))).flatten() {
            Some(length) => (Shape::Reference, length),
            None if first.is_ascii_digit() => (Shape::Digits, digits(rest)),
            // in Chinese, Japanese and Korean, each character is a token
            None if first.is_alphabetic() => {
                (Shape::Word, rest.iter().take_while(|one| one.is_alphabetic() && **one < '\u{2e80}').count().max(1))
            }
            None => (Shape::Symbol, 1),
        };
        let written = rest.iter().take(length);
        tokens.push(Token {
            span: offset(at)..offset(at + length),
            word: written.clone().collect::<String>().to_lowercase().replace('ß', "ss"),
            shape,
            gap,
            capitalised: shape == Shape::Word && written.clone().take(2).any(|letter| letter.is_uppercase()),
            all_capitals: length > 1 && written.clone().all(|letter| letter.is_uppercase()),
            ..Token::default()
        });
        (at, gap) = (at + length, Gap::None);
    }
    tokens
}
