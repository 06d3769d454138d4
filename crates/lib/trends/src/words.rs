//! Whether a text mentions a topic, in any inflection or as a hashtag.

use std::fmt;

use rust_stemmers::{Algorithm, Stemmer};

/// A shorter topic inside a hashtag is too often part of another word.
const INSIDE_TAG_MIN: usize = 6;

/// A topic's identity: "Opening hours" and "#OpeningHours" have the same key.
pub fn key(topic: &str) -> String {
    let key: String = topic.chars().filter(|c| is_word(*c)).flat_map(char::to_lowercase).collect();
    if key.is_empty() { topic.trim().to_owned() } else { key }
}

/// Splits texts of one language into stems.
pub struct Language(Option<Stemmer>);

impl fmt::Debug for Language {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Language").finish_non_exhaustive()
    }
}

/// A text or a topic, ready to be compared.
#[derive(Debug, Clone)]
pub struct Words {
    stems: Vec<String>,
    /// The keys of its hashtags.
    tags: Vec<String>,
    key: String,
}

impl Language {
    /// From a BCP 47 tag; English if it is empty. Without a stemmer for the language, words must match exactly.
    pub fn new(tag: &str) -> Self {
        let algorithm = match tag.split('-').next().unwrap_or_default() {
            "" | "en" => Algorithm::English,
            "ar" => Algorithm::Arabic,
            "da" => Algorithm::Danish,
            "de" => Algorithm::German,
            "el" => Algorithm::Greek,
            "es" => Algorithm::Spanish,
            "fi" => Algorithm::Finnish,
            "fr" => Algorithm::French,
            "hu" => Algorithm::Hungarian,
            "it" => Algorithm::Italian,
            "nb" | "nn" | "no" => Algorithm::Norwegian,
            "nl" => Algorithm::Dutch,
            "pt" => Algorithm::Portuguese,
            "ro" => Algorithm::Romanian,
            "ru" => Algorithm::Russian,
            "sv" => Algorithm::Swedish,
            "tr" => Algorithm::Turkish,
            _ => return Self(None),
        };
        Self(Some(Stemmer::create(algorithm)))
    }

    pub fn words(&self, text: &str) -> Words {
        let (mut stems, mut tags) = (Vec::new(), Vec::new());
        for chunk in text.split_whitespace() {
            let tag = chunk.strip_prefix('#');
            tags.extend(tag.map(key));
            let spaced = tag.map(split_camel_case);
            stems.extend(tokens(spaced.as_deref().unwrap_or(chunk)).map(|word| self.stem(word)));
        }
        Words { stems, tags, key: key(text) }
    }

    pub(crate) fn stem(&self, word: &str) -> String {
        let word = word.to_lowercase();
        self.0.as_ref().map(|stemmer| stemmer.stem(&word).into_owned()).unwrap_or(word)
    }
}

impl Words {
    pub fn mentions(&self, topic: &Self) -> bool {
        if topic.stems.is_empty() {
            return !topic.key.is_empty() && self.key == topic.key;
        }
        let is_long = topic.key.chars().count() >= INSIDE_TAG_MIN;
        self.key == topic.key
            || self.stems.windows(topic.stems.len()).any(|window| window == topic.stems)
            || self.tags.iter().any(|tag| *tag == topic.key || (is_long && tag.contains(&topic.key)))
            || (topic.key.contains(is_unspaced) && self.key.contains(&topic.key))
    }
}

pub(crate) fn tokens(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c| !is_word(c)).filter(|word| !word.is_empty())
}

/// With `+`, so that C++ is not C.
fn is_word(c: char) -> bool {
    c.is_alphanumeric() || c == '+'
}

/// Thai, Chinese and Japanese put no spaces between words.
fn is_unspaced(c: char) -> bool {
    matches!(c, '\u{e00}'..='\u{e7f}' | '\u{3040}'..='\u{9fff}')
}

fn split_camel_case(tag: &str) -> String {
    let mut spaced = String::new();
    for c in tag.chars() {
        if c.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(c);
    }
    spaced
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_topic_is_found_in_other_forms_but_not_inside_other_words() {
        for (language, text, topic, found) in [
            ("en", "A new recipe for rye", "Recipes", true),
            ("en", "#RyeBread", "rye", true),
            ("en", "#sourdoughstarter", "sourdough", true),
            ("en", "New #openinghours!", "opening hours", true),
            ("de-AT", "Auf den Fischmärkten", "Fischmarkt", true),
            ("ja", "今日はパン屋に行く", "パン屋", true),
            ("en", "Air fryer #fryer", "rye", false),
            ("en", "Hours before the opening", "opening hours", false),
            ("en", "Plan C", "C++", false),
            ("en", "Anything", "?", false),
        ] {
            let language = Language::new(language);
            assert_eq!(language.words(text).mentions(&language.words(topic)), found, "{topic} in {text}");
        }
    }
}
