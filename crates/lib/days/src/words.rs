//! The words of `data/words.txt`.

use std::collections::HashMap;
use std::sync::LazyLock;

use jiff::civil::Weekday;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unit {
    Day,
    Week,
    Fortnight,
    Month,
    Year,
}

/// What a word or a mark can be. Many are several of these.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Word {
    Month(i8),
    Weekday(Weekday),
    /// "Mondays".
    Habit(Weekday),
    Count(i16),
    Unit(Unit),
    /// Days from today.
    Offset(i16),
    Weekend,
    /// A month or a weekday that is also an ordinary word, such as "may" or "sun".
    Weak,
    This,
    Coming,
    Next,
    AfterNext,
    Last,
    From,
    Onward,
    Until,
    /// Ends a range, but says nothing before a single day.
    To,
    Between,
    And,
    /// Starts another part of the sentence.
    But,
    For,
    In,
    Ago,
    Rest,
    End,
    Every,
    /// Makes the weekday after it a habit: "le lundi", "our Sunday roast".
    Usual,
    On,
    Of,
    Article,
    /// Makes the number after it a day: "le 20".
    DayArticle,
    Our,
    /// Changes the day beside it in a way that isn't read.
    Shift,
    /// A `Shift` that leaves a single day as it is: "late tomorrow", but "late March".
    Hour,
    /// The same for every day of its sentence.
    Except,
    Maybe,
    Past,
    Not,
    /// Makes a day the start of something that lasts.
    Change,
    Offer,
    Closed,
    /// Means closed only with a day, and with the business as its subject.
    Closing,
    Open,
    Reopen,
    Because,
    We,
    Verb,
    /// A whole business.
    Place,
    /// What can be closed while the business is open.
    Part,
    /// A part of a day.
    Time,
    /// Ends a compound with a weekday.
    DayPart,
    Clock,
    /// Of an ordinal.
    Suffix,
    /// Shows that the number before it is no day.
    Counted,
    /// Starts the name of a day: "World Book Day".
    Greeting,
    /// "2 days left".
    Left,
    /// Depends on a day that isn't given: a holiday, or "last chance".
    Occasion,
    /// Changes nothing. A phrase also hides its words, as "Guten Morgen" does.
    Plain,
    Dash,
    /// A comma or a bracket.
    Comma,
    /// A colon or a semicolon.
    Colon,
}

#[rustfmt::skip]
const CLASSES: [(&str, Word); 52] = [
    ("weekend", Word::Weekend), ("weak", Word::Weak), ("this", Word::This), ("coming", Word::Coming),
    ("next", Word::Next), ("after next", Word::AfterNext), ("last", Word::Last), ("from", Word::From),
    ("onward", Word::Onward), ("until", Word::Until), ("to", Word::To), ("between", Word::Between),
    ("and", Word::And), ("for", Word::For), ("in", Word::In), ("ago", Word::Ago),
    ("rest", Word::Rest), ("end", Word::End), ("every", Word::Every), ("usual", Word::Usual),
    ("on", Word::On), ("of", Word::Of), ("article", Word::Article), ("day article", Word::DayArticle),
    ("our", Word::Our), ("shift", Word::Shift), ("except", Word::Except), ("maybe", Word::Maybe),
    ("past", Word::Past), ("not", Word::Not), ("change", Word::Change), ("offer", Word::Offer),
    ("closed", Word::Closed), ("closing", Word::Closing), ("open", Word::Open), ("reopen", Word::Reopen),
    ("because", Word::Because), ("we", Word::We), ("verb", Word::Verb), ("place", Word::Place),
    ("part", Word::Part), ("time", Word::Time), ("day part", Word::DayPart), ("clock", Word::Clock),
    ("suffix", Word::Suffix), ("counted", Word::Counted), ("greeting", Word::Greeting), ("left", Word::Left),
    ("occasion", Word::Occasion), ("plain", Word::Plain), ("but", Word::But), ("hour", Word::Hour),
];
const UNITS: [Unit; 5] = [Unit::Day, Unit::Week, Unit::Fortnight, Unit::Month, Unit::Year];

#[derive(Debug)]
pub struct Language {
    pub code: &'static str,
    /// The beginning of a phrase is a key too, without classes.
    phrases: HashMap<String, Vec<Word>>,
}

pub static LANGUAGES: LazyLock<Vec<Language>> =
    LazyLock::new(|| include_str!("../data/words.txt").split("\n[").skip(1).filter_map(Language::parse).collect());

/// In lowercase and without accents, which people leave out. A final é stays, because "ferme" isn't "fermé".
pub fn fold(word: &str) -> String {
    let lower = word.to_lowercase();
    let mut folded = String::new();
    let mut letters = lower.chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            'é' if letters.peek().is_none_or(|next| *next == ' ') => folded.push('é'),
            'à'..='ä' => folded.push('a'),
            'è'..='ë' => folded.push('e'),
            'ì'..='ï' => folded.push('i'),
            'ò'..='ö' => folded.push('o'),
            'ù'..='ü' => folded.push('u'),
            'ç' => folded.push('c'),
            'ñ' => folded.push('n'),
            'ß' => folded.push_str("ss"),
            '\u{300}'..='\u{36f}' => {}
            _ => folded.push(letter),
        }
    }
    folded
}

fn class(name: &str, place: i8) -> Option<Word> {
    match name {
        "months" => Some(Word::Month(place + 1)),
        "weekdays" => Weekday::from_monday_zero_offset(place).ok().map(Word::Weekday),
        "habits" => Weekday::from_monday_zero_offset(place).ok().map(Word::Habit),
        "counts" => Some(Word::Count(i16::from(place) + 1)),
        "units" => UNITS.get(usize::try_from(place).ok()?).copied().map(Word::Unit),
        "offsets" => Some(Word::Offset(i16::from(place) - 2)),
        _ => CLASSES.iter().find(|(known, _)| *known == name).map(|(_, word)| *word),
    }
}

impl Language {
    fn parse(section: &'static str) -> Option<Self> {
        let (code, lines) = section.split_once(']')?;
        let mut language = Self { code, phrases: HashMap::new() };
        let mut weekdays = Vec::new();
        for (name, list) in lines.lines().filter_map(|line| line.split_once(':')) {
            for (place, spellings) in (0..i8::MAX).zip(list.split(',')) {
                let word = class(name, place)?;
                for phrase in spellings.split('/').map(str::trim).filter(|phrase| !phrase.is_empty()).map(fold) {
                    match word {
                        Word::DayPart => {
                            for (day, weekday) in &weekdays {
                                language.add(format!("{day}{phrase}"), &[*weekday, Word::Time]);
                            }
                            continue;
                        }
                        Word::Weekday(_) => weekdays.push((phrase.clone(), word)),
                        _ => {}
                    }
                    language.add(phrase, &[word]);
                }
            }
        }
        Some(language)
    }

    fn add(&mut self, phrase: String, words: &[Word]) {
        for beginning in phrase.match_indices(' ').filter_map(|(at, _)| phrase.get(..at)) {
            self.phrases.entry(beginning.to_owned()).or_default();
        }
        self.phrases.entry(phrase).or_default().extend(words);
    }

    /// `None` if no phrase starts like this.
    pub fn get(&self, phrase: &str) -> Option<&[Word]> {
        self.phrases.get(phrase).map(Vec::as_slice)
    }
}
