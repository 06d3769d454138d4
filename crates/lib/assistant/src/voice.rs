//! Learns a persona's writing habits by counting, without a model.

use domain::assist::{Habit, Hint};
use domain::text::link;

use crate::links::is_hashtag;
use crate::words::words;

/// With fewer posts, nothing is called a habit.
pub const POSTS_MIN: usize = 10;
const HINTS_MAX: usize = 4;
/// A shorter text is probably unfinished, so nothing is missing from it yet.
const FINISHED_FROM: u32 = 40;
const FINGERPRINT_WORDS: usize = 20;

type Test = fn(&Sample) -> bool;

/// Pronouns are English and German; in other languages these three habits say nothing.
const HABITS: [(Habit, Test); 22] = [
    (Habit::Exclamation, |post| post.has("!！")),
    (Habit::Emoji, |post| post.prose.contains(is_emoji)),
    (Habit::Hashtag, |post| post.hashtags),
    (Habit::Capitals, |post| {
        post.words().any(|word| {
            word.chars().filter(|letter| letter.is_uppercase()).count() > 2 && !word.contains(char::is_lowercase)
        })
    }),
    (Habit::Question, |post| post.has("?？؟")),
    (Habit::I, |post| post.says(&["i", "my", "ich", "mein", "meine"])),
    (Habit::We, |post| post.says(&["we", "our", "wir", "unser", "unsere"])),
    (Habit::You, |post| post.says(&["you", "your", "du", "dein", "deine", "euch"])),
    (Habit::TitleCase, Sample::is_title_case),
    (Habit::LowercaseStart, |post| post.prose.starts_with(char::is_lowercase)),
    (Habit::Ellipsis, |post| post.has("…") || post.prose.contains("...")),
    (Habit::Dash, |post| post.has("–—") || post.prose.contains(" - ")),
    (Habit::Mention, |post| post.mentions),
    (Habit::Quotes, |post| post.has("\"“„«‘") || post.words().any(|word| word.starts_with('\''))),
    (Habit::Brackets, |post| post.has("([")),
    (Habit::LineBreaks, |post| post.has("\n")),
    (Habit::EndsWithFullStop, |post| post.prose.ends_with(['.', '。'])),
    (Habit::EndsWithColon, |post| post.prose.ends_with(':')),
    (Habit::Colon, |post| post.prose.trim_end_matches(':').contains(": ")),
    (Habit::Digits, |post| post.prose.contains(char::is_numeric)),
    (Habit::SeveralSentences, |post| [". ", "! ", "? "].iter().any(|end| post.prose.contains(end))),
    (Habit::Comma, |post| post.has(",،、")),
];

/// A post without its links, hashtags and mentions.
#[derive(Debug)]
struct Sample {
    prose: String,
    hashtags: bool,
    mentions: bool,
}

impl Sample {
    fn of(text: &str) -> Self {
        let mut text = text.to_owned();
        for range in link::with_scheme(&text).into_iter().rev().map(|link| link.range).collect::<Vec<_>>() {
            text.replace_range(range, "");
        }
        let mut sample = Self { prose: String::new(), hashtags: false, mentions: false };
        for token in text.split_inclusive(char::is_whitespace) {
            if is_hashtag(token.trim_end_matches(|letter: char| !letter.is_alphanumeric())) {
                sample.hashtags = true;
            } else if token.starts_with('@') && token.trim().len() > 1 {
                sample.mentions = true;
            } else {
                sample.prose.push_str(token);
            }
        }
        Self { prose: sample.prose.trim().to_owned(), ..sample }
    }

    fn has(&self, signs: &str) -> bool {
        self.prose.contains(|letter| signs.contains(letter))
    }

    fn words(&self) -> impl Iterator<Item = &str> {
        self.prose.split_whitespace()
    }

    fn says(&self, words: &[&str]) -> bool {
        let mut own = self.prose.split(|letter: char| !letter.is_alphabetic());
        own.any(|own| words.iter().any(|word| own.eq_ignore_ascii_case(word)))
    }

    fn is_title_case(&self) -> bool {
        let long: Vec<&str> = self.words().filter(|word| word.chars().count() > 3).collect();
        long.len() >= 3
            && 4 * long
                .iter()
                .filter(|word| !word.starts_with(char::is_lowercase) && word.contains(char::is_uppercase))
                .count()
                > 3 * long.len()
    }

    fn length(&self) -> u32 {
        count(self.prose.chars().count())
    }
}

pub(crate) const fn is_emoji(letter: char) -> bool {
    matches!(letter, '\u{2600}'..='\u{27bf}' | '\u{1f300}'..='\u{1faff}')
}

/// The same for a post's copies on other networks, which differ in their links, hashtags, mentions and endings.
/// Empty if it has no words of its own.
pub fn fingerprint(text: &str) -> Vec<String> {
    words(&Sample::of(text).prose).into_iter().take(FINGERPRINT_WORDS).collect()
}

fn count(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

#[derive(Debug, Clone)]
pub struct Habits {
    /// How many posts have each of [`HABITS`].
    seen: [u32; HABITS.len()],
    /// Of each post, ascending.
    lengths: Vec<u32>,
}

impl Habits {
    /// `None` with fewer than [`POSTS_MIN`] posts.
    pub fn learn<'a>(posts: impl IntoIterator<Item = &'a str>) -> Option<Self> {
        let samples: Vec<Sample> = posts.into_iter().map(Sample::of).collect();
        let mut lengths: Vec<u32> = samples.iter().map(Sample::length).collect();
        lengths.sort_unstable();
        let seen = HABITS.map(|(_, has)| count(samples.iter().filter(|sample| has(sample)).count()));
        (samples.len() >= POSTS_MIN).then_some(Self { seen, lengths })
    }

    /// The most noticeable ways in which the text departs from the habits.
    pub fn hints(&self, text: &str) -> Vec<Hint> {
        let (sample, posts) = (Sample::of(text), count(self.lengths.len()));
        let characters = sample.length();
        let decile = |tenths: usize| self.lengths.get(self.lengths.len() * tenths / 10).copied().unwrap_or(0);
        let (low, high, is_finished) = (decile(1), decile(9), characters >= FINISHED_FROM);
        let is_odd_length = characters > high.saturating_add(high / 2) || (is_finished && characters < low / 2);
        let habits = HABITS.iter().zip(self.seen).filter_map(|((habit, has), seen)| match has(&sample) {
            true if 30 * seen <= posts => Some(Hint::Unusual { habit: *habit, seen, posts }),
            false if is_finished && 10 * seen >= 9 * posts => Some(Hint::Missing { habit: *habit, seen, posts }),
            _ => None,
        });
        is_odd_length
            .then_some(Hint::Length { characters, low, high })
            .into_iter()
            .chain(habits)
            .take(HINTS_MAX)
            .collect()
    }

    /// The log-likelihood of the text (naive Bayes, with a log-normal length). It is only comparable between personas.
    pub fn likelihood(&self, text: &str) -> f64 {
        let (sample, posts) = (Sample::of(text), f64::from(count(self.lengths.len())));
        let habits = HABITS.iter().zip(self.seen).map(|((_, has), seen)| {
            let share = (f64::from(seen) + 0.5) / (posts + 1.0);
            if has(&sample) { share.ln() } else { (1.0 - share).ln() }
        });
        let log = |length: &u32| f64::from(*length).ln_1p();
        let mean = self.lengths.iter().map(log).sum::<f64>() / posts;
        let variance = self.lengths.iter().map(|length| (log(length) - mean).powi(2)).sum::<f64>() / posts + 0.01;
        habits.sum::<f64>() - (variance.ln() + (log(&sample.length()) - mean).powi(2) / variance) / 2.0
    }
}

/// The author whose habits make the text most likely.
pub fn closest<'a, A>(text: &str, authors: &'a [(A, Habits)]) -> Option<&'a A> {
    let scored = authors.iter().map(|(author, habits)| (author, habits.likelihood(text)));
    scored.max_by(|(_, one), (_, other)| one.total_cmp(other)).map(|(author, _)| author)
}
