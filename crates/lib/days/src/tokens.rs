//! Cuts a text into sentences of words, numbers and marks, and finds each sentence's language.

use std::ops::Range;

use crate::words::{LANGUAGES, Language, Word, fold};

/// Pieces. A longer sentence is cut, which keeps the work linear, and none of its days is certain.
const SENTENCE_MAX: usize = 160;
const LINK_SIGNS: [&str; 3] = ["://", "www.", "@"];
const CURRENCIES: [char; 5] = ['$', '€', '£', '¥', '₹'];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    Plain,
    /// "11."
    Dotted,
    /// "11th"
    Ordinal,
}

/// A date in digits. Its day and month are as most of the world orders them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Numeric {
    pub day: i8,
    pub month: i8,
    pub year: Option<i16>,
    /// What parts the day from the month, unless the year comes first.
    pub separator: Option<char>,
    /// It doesn't look like a fraction, a price or a time.
    pub is_evident: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Word,
    Mark(char),
    Number(i16, Form),
    Date(Numeric),
    Time,
    /// A price, a link or the like.
    Other,
}

#[derive(Debug, Clone)]
pub struct Token {
    pub span: Range<usize>,
    pub kind: Kind,
    pub words: &'static [Word],
    /// Of a word, folded.
    pub text: String,
    /// Whether it is a number that names a day.
    pub is_day: bool,
}

#[derive(Debug)]
pub struct Sentence {
    pub tokens: Vec<Token>,
    /// `None` if there are no words for it.
    pub language: Option<&'static str>,
    pub is_question: bool,
    pub is_cut: bool,
}

/// Positions may lie outside of the sentence, where nothing is anything.
impl Sentence {
    pub fn kind(&self, at: usize) -> Option<Kind> {
        self.tokens.get(at).map(|token| token.kind)
    }

    pub fn words(&self, at: usize) -> &'static [Word] {
        self.tokens.get(at).map_or(&[], |token| token.words)
    }

    pub fn is(&self, at: usize, any: &[Word]) -> bool {
        self.words(at).iter().any(|word| any.contains(word))
    }

    pub fn has(&self, mut range: Range<usize>, any: &[Word]) -> bool {
        range.any(|at| self.is(at, any))
    }

    pub fn says(&self, any: &[Word]) -> bool {
        self.has(0..self.tokens.len(), any)
    }

    pub fn is_romance(&self) -> bool {
        matches!(self.language, Some("fr" | "es" | "pt" | "it"))
    }

    pub fn is_unknown(&self, at: usize) -> bool {
        matches!(self.kind(at), Some(Kind::Word | Kind::Other)) && self.words(at).is_empty()
    }

    pub fn is_day(&self, at: usize) -> bool {
        self.tokens.get(at).is_some_and(|token| token.is_day)
    }

    /// A time, or a number that isn't a day.
    pub fn is_figure(&self, at: usize) -> bool {
        matches!(self.kind(at), Some(Kind::Number(..) | Kind::Date(_) | Kind::Time)) && !self.is_day(at)
    }

    pub fn is_month(&self, at: usize) -> bool {
        self.words(at).iter().any(|word| matches!(word, Word::Month(_)))
    }

    pub fn is_weekday(&self, at: usize) -> bool {
        self.words(at).iter().any(|word| matches!(word, Word::Weekday(_)))
    }

    pub fn is_unit(&self, at: usize) -> bool {
        self.words(at).iter().any(|word| matches!(word, Word::Unit(_)))
    }

    /// The first position from `at` on that is none of these.
    pub fn skip(&self, at: usize, any: &[Word]) -> usize {
        (at..self.tokens.len()).find(|at| !self.is(*at, any)).unwrap_or(self.tokens.len())
    }

    /// The last position before `at` that is none of these.
    pub fn skip_back(&self, at: usize, any: &[Word]) -> usize {
        (0..at).rfind(|at| !self.is(*at, any)).unwrap_or(usize::MAX)
    }

    pub fn span(&self, range: &Range<usize>) -> Range<usize> {
        let tokens = self.tokens.get(range.clone()).unwrap_or_default();
        tokens.first().zip(tokens.last()).map_or(0..0, |(first, last)| first.span.start..last.span.end)
    }
}

/// The position before `at`.
pub const fn before(at: usize) -> usize {
    at.wrapping_sub(1)
}

fn is_letter(letter: char) -> bool {
    letter.is_alphabetic() || ('\u{300}'..='\u{36f}').contains(&letter)
}

/// The runs of digits at the start of `text` that single `separators` join, and their length in bytes.
fn runs<'a>(text: &'a str, separators: &[&str]) -> (Vec<&'a str>, usize) {
    let mut runs = Vec::new();
    let mut rest = text;
    loop {
        let after = rest.trim_start_matches(|letter: char| letter.is_ascii_digit());
        runs.extend(rest.strip_suffix(after));
        let next = separators
            .iter()
            .find_map(|separator| after.strip_prefix(separator))
            .filter(|next| next.starts_with(|next: char| next.is_ascii_digit()));
        match next {
            Some(next) if runs.len() < 4 => rest = next,
            _ => return (runs, text.len() - after.len()),
        }
    }
}

fn date(runs: &[&str], separator: char, has_dot: bool) -> Option<Numeric> {
    let small = |run: &str| run.parse::<i8>().ok().filter(|number| run.len() <= 2 && (1..=31).contains(number));
    let (day, month, year) = match *runs {
        [year, month, day] if year.len() == 4 => {
            let year = Some(year.parse().ok()?);
            return Some(Numeric { day: small(day)?, month: small(month)?, year, separator: None, is_evident: true });
        }
        [day, month, year] if year.len() == 4 => (day, month, Some(year.parse().ok()?)),
        [day, month, year] if year.len() == 2 && separator != '-' => {
            (day, month, Some(1970 + (year.parse::<i16>().ok()? + 30) % 100))
        }
        [day, month] if separator != '-' || (month.len() == 2 && day.len() == 2 && month < day) => (day, month, None),
        _ => return None,
    };
    let is_padded = day.starts_with('0') || month.starts_with('0');
    let day = small(day)?;
    let month = small(month)?;
    let is_evident = match separator {
        _ if year.is_some() => true,
        '.' => has_dot && month <= 12,
        _ => is_padded || (day.max(month) > 12 && (day, month) != (24, 7)),
    };
    let is_possible = month <= 12 || (day <= 12 && (separator != '.' || year.is_some()));
    is_possible.then_some(Numeric { day, month, year, separator: Some(separator), is_evident })
}

/// What the digits at the start of `text` are, and their length.
fn digits(text: &str) -> (Kind, usize) {
    for separators in [&["-"][..], &["/"], &["."], &[". "], &["年", "月"]] {
        let (runs, length) = runs(text, separators);
        let after_dot = text.get(length..).and_then(|rest| rest.strip_prefix('.'));
        let has_dot = after_dot.is_some_and(|rest| !rest.starts_with(|next: char| next.is_ascii_digit()));
        let found = separators.concat().chars().next().and_then(|separator| date(&runs, separator, has_dot));
        // "am 11. 3 Brote" has two numbers
        if let Some(date) = found
            .filter(|date| separators != [". "] || (date.is_evident && runs.get(2).is_none_or(|year| year.len() == 4)))
        {
            return (Kind::Date(date), length);
        }
    }
    let (runs, length) = runs(text, &[":", ".", ",", "/", "h"]);
    let kind = match *runs {
        [only] => only.parse().map_or(Kind::Other, |number| Kind::Number(number, Form::Plain)),
        [hour, minute, ..] if hour.len() <= 2 && minute.len() == 2 => {
            let is_time = text.get(hour.len()..).is_some_and(|rest| rest.starts_with([':', 'h', '.']));
            if is_time { Kind::Time } else { Kind::Other }
        }
        _ => Kind::Other,
    };
    (kind, length)
}

/// Words, numbers and marks, before their language is known.
fn pieces(text: &str) -> Vec<Token> {
    let mut pieces = Vec::new();
    let mut rest = text;
    let mut starts_word = true;
    while let Some(first) = rest.chars().next() {
        let word = if starts_word { rest.split(char::is_whitespace).next().unwrap_or_default() } else { "" };
        let is_link = word.starts_with('#') || (word.len() > 3 && LINK_SIGNS.iter().any(|sign| word.contains(sign)));
        let (kind, length) = match first {
            _ if is_link => (Kind::Other, word.len()),
            '0'..='9' => digits(rest),
            _ if is_letter(first) => (Kind::Word, rest.find(|next| !is_letter(next)).unwrap_or(rest.len())),
            _ => (Kind::Mark(first), first.len_utf8()),
        };
        let start = text.len() - rest.len();
        let (own, after) = rest.split_at_checked(length).unwrap_or((rest, ""));
        let text = if kind == Kind::Word { fold(own) } else { String::new() };
        starts_word = first.is_whitespace();
        if first == '\n' || !(starts_word || matches!(first, '\'' | '’' | '*' | '_' | '"')) {
            pieces.push(Token { span: start..start + own.len(), kind, words: &[], text, is_day: false });
        }
        rest = after;
    }
    pieces
}

fn is_anywhere(piece: &Token, wanted: fn(&Word) -> bool) -> bool {
    LANGUAGES.iter().filter_map(|language| language.get(&piece.text)).flatten().any(wanted)
}

/// Whether the dot between two pieces belongs to an ordinal or an abbreviation.
fn is_inner_dot(text: &str, previous: &Token, dot: &Token, next: &Token) -> bool {
    let is_calendar = |word: &Word| matches!(word, Word::Month(_) | Word::Weekday(_));
    let is_capital = text.get(next.span.clone()).is_some_and(|word| word.starts_with(char::is_uppercase));
    let goes_on = !is_capital && next.kind != Kind::Mark('\n');
    match previous.kind {
        Kind::Number(..32, _) => goes_on || is_anywhere(next, |word| matches!(word, Word::Month(_) | Word::Counted)),
        Kind::Date(date) => date.year.is_none() && goes_on,
        Kind::Word if dot.span.end == next.span.start && previous.text.len() == 1 => true,
        Kind::Word if previous.text.len() <= 5 && is_anywhere(previous, is_calendar) => {
            goes_on || is_anywhere(next, is_calendar)
        }
        Kind::Word => goes_on && (previous.text.len() == 1 || ["einschl", "inkl", "ca"].contains(&&*previous.text)),
        _ => false,
    }
}

/// The longest phrase at the start of `pieces`, and how many of them it has.
fn phrase(language: &'static Language, pieces: &[Token]) -> (&'static [Word], usize) {
    let mut longest: (&[Word], usize) = (&[], 1);
    let mut key = String::new();
    for (count, piece) in (1..).zip(pieces) {
        match piece.kind {
            Kind::Word => key.push_str(&piece.text),
            Kind::Mark('-' | '/') if key.ends_with(' ') && count < 8 => continue,
            _ => break,
        }
        match language.get(&key) {
            Some([]) => {}
            Some(words) => longest = (words, count),
            None => break,
        }
        key.push(' ');
    }
    longest
}

/// How many letters of the words a language knows. Months count less, because many languages share them.
fn score(language: &'static Language, pieces: &[Token]) -> usize {
    let mut score = 0;
    let mut rest = pieces;
    while !rest.is_empty() {
        let (words, count) = phrase(language, rest);
        let (own, after) = rest.split_at(count);
        score += match words {
            [] | [Word::Suffix | Word::Clock] => 0,
            _ if words.contains(&Word::Weak) => 1,
            [Word::Month(_)] => 3,
            _ => own.iter().map(|piece| piece.text.len()).sum(),
        };
        rest = after;
    }
    score
}

/// Many other languages spell some months as one of ours does.
fn shared_month(piece: &Token) -> &'static [Word] {
    let mut known = LANGUAGES.iter().filter_map(|language| language.get(&piece.text));
    known.find(|words| matches!(words, [Word::Month(_)]) && piece.text.len() > 3).unwrap_or_default()
}

fn tokens(language: Option<&'static Language>, pieces: &[Token]) -> Vec<Token> {
    let mut tokens: Vec<Token> = Vec::new();
    let mut rest = pieces;
    while let Some(first) = rest.first() {
        let (words, count) = language.map_or_else(|| (shared_month(first), 1), |language| phrase(language, rest));
        let (own, after) = rest.split_at(count);
        rest = after;
        let mut token = first.clone();
        token.span.end = own.last().unwrap_or(first).span.end;
        token.words = match token.kind {
            Kind::Mark('-' | '‐'..='―' | '−' | '~' | '→') => &[Word::Dash],
            Kind::Mark(',' | '(' | ')') => &[Word::Comma],
            Kind::Mark('&' | '+' | '/') => &[Word::And],
            Kind::Mark(':' | ';' | '|') => &[Word::Colon],
            _ => words,
        };
        if !tokens.last_mut().is_some_and(|previous| join(previous, &token)) {
            tokens.push(token);
        }
    }
    tokens
}

/// Makes one token of a number and its sign or ending.
fn join(previous: &mut Token, token: &Token) -> bool {
    let is_number = |kind: Kind| matches!(kind, Kind::Number(..) | Kind::Date(Numeric { year: None, .. }) | Kind::Time);
    let is_tight = previous.span.end == token.span.start;
    previous.kind = match (previous.kind, token.kind) {
        (Kind::Mark(sign), kind) if CURRENCIES.contains(&sign) && is_number(kind) => Kind::Other,
        (Kind::Number(number, _), kind)
            if is_tight && (token.words.contains(&Word::Suffix) || kind == Kind::Mark('°')) =>
        {
            Kind::Number(number, Form::Ordinal)
        }
        (kind, _) if !is_number(kind) => return false,
        (_, Kind::Mark('%')) => {
            previous.words = &[Word::Offer];
            Kind::Other
        }
        (_, Kind::Mark(sign)) if CURRENCIES.contains(&sign) => Kind::Other,
        _ if token.words.contains(&Word::Clock) && (is_tight || !token.words.contains(&Word::And)) => Kind::Time,
        (Kind::Number(..), Kind::Word) if is_tight && token.words.is_empty() => Kind::Other,
        _ => return false,
    };
    previous.span.end = token.span.end;
    true
}

/// The pieces of each sentence, and the mark that ends it.
fn split(text: &str) -> Vec<(Vec<Token>, char)> {
    let mut sentences = Vec::new();
    let mut current: Vec<Token> = Vec::new();
    let mut pieces = pieces(text).into_iter().peekable();
    while let Some(piece) = pieces.next() {
        let Kind::Mark(mark @ ('.' | '!' | '?' | '\n' | '…' | '。' | ']')) = piece.kind else {
            current.push(piece);
            continue;
        };
        if let Some(previous) =
            current.last_mut().filter(|previous| mark == '.' && previous.span.end == piece.span.start)
        {
            if let Kind::Number(number, _) = previous.kind {
                previous.kind = Kind::Number(number, Form::Dotted);
            }
            if pieces.peek().is_some_and(|next| is_inner_dot(text, previous, &piece, next)) {
                continue;
            }
        }
        // the stamp of a copied message: "[05/03/2030, 18:42]"
        if mark == ']' && pieces.peek().is_some() && current.first().is_some_and(|first| first.kind == Kind::Mark('['))
        {
            current.retain(|piece| !matches!(piece.kind, Kind::Date(Numeric { year: Some(_), .. }) | Kind::Time));
        }
        sentences.push((std::mem::take(&mut current), mark));
    }
    sentences.push((current, '.'));
    sentences.retain(|(pieces, _)| !pieces.is_empty());
    sentences
}

/// `tag` is only a hint, because people write notes in other languages than their posts.
pub fn sentences(text: &str, tag: Option<&str>) -> Vec<Sentence> {
    let code = tag.and_then(|tag| tag.split(['-', '_']).next()).map(str::to_lowercase).filter(|code| !code.is_empty());
    let is_hinted = |language: &Language| code.as_deref() == Some(language.code);
    let has_other_letters =
        || text.chars().any(|letter| letter.is_alphabetic() && (letter > 'œ' || "åøæłąęčďěőğıă".contains(letter)));
    let may_be_foreign = if code.is_some() { !LANGUAGES.iter().any(is_hinted) } else { has_other_letters() };
    let split = split(text);
    let scores = |pieces: &[Token]| Vec::from_iter(LANGUAGES.iter().map(|language| score(language, pieces)));
    let scores = Vec::from_iter(split.iter().map(|(pieces, _)| scores(pieces)));
    let totals =
        Vec::from_iter((0..LANGUAGES.len()).map(|at| scores.iter().filter_map(|own| own.get(at)).sum::<usize>()));
    let mut sentences = Vec::new();
    for ((pieces, mark), scores) in split.iter().zip(&scores) {
        let letters: usize = pieces.iter().map(|piece| piece.text.len()).sum();
        let candidates = LANGUAGES.iter().zip(scores).zip(&totals).rev();
        let best =
            candidates.max_by_key(|((language, own), total)| (**own + 2 * usize::from(is_hinted(language)), **total));
        let best = best.filter(|((_, own), _)| !may_be_foreign || (**own > 5 && **own * 2 > letters));
        let language = best.map(|((language, _), _)| language);
        sentences.extend(pieces.chunks(SENTENCE_MAX).map(|chunk| Sentence {
            tokens: tokens(language, chunk),
            language: language.map(|language| language.code),
            is_question: *mark == '?',
            is_cut: pieces.len() > SENTENCE_MAX,
        }));
    }
    sentences
}
