//! Comparing texts by their words, and removing what can't be seen.

use std::collections::BTreeSet;

/// Lowercase, without links and punctuation.
pub(crate) fn words(text: &str) -> Vec<String> {
    let prose = text.split_whitespace().filter(|token| !token.contains("://"));
    let words = prose.flat_map(|token| token.split(|letter: char| !letter.is_alphanumeric()));
    words.filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

/// The first four letters of each longer word: a stand-in for stemming that needs no language. Scripts that are written without
/// spaces have none.
pub(crate) fn stems(text: &str) -> BTreeSet<String> {
    let is_spaced = |word: &String| word.chars().count() >= 4 && word.chars().all(|letter| letter < '\u{e00}');
    words(text).into_iter().filter(is_spaced).map(|word| word.chars().take(4).collect()).collect()
}

/// Whether both are nearly the same post: at least 70% of their word pairs are shared.
pub(crate) fn is_near_copy(one: &str, other: &str) -> bool {
    let (one, other) = (words(one), words(other));
    let (ones, others): (BTreeSet<_>, BTreeSet<_>) = (one.windows(2).collect(), other.windows(2).collect());
    let shared = ones.intersection(&others).count();
    (!one.is_empty() && one == other) || (shared > 0 && 20 * shared >= 7 * (ones.len() + others.len()))
}

/// The `count` posts that share the most words with `text`, for their length. Among equals, earlier ones come first.
pub fn most_similar<'a>(text: &str, posts: &[&'a str], count: usize) -> Vec<&'a str> {
    let wanted = stems(text);
    let mut posts: Vec<&str> = posts.iter().copied().filter(|post| !is_near_copy(text, post)).collect();
    posts.sort_by_cached_key(|post| {
        let stems = stems(post);
        std::cmp::Reverse(1_000 * stems.intersection(&wanted).count() / (stems.len() + 5))
    });
    posts.truncate(count);
    posts
}

/// Removes control characters, zero-width spaces, direction overrides and the tag characters that can hide instructions.
/// Joiners stay, because emoji and Persian need them.
pub(crate) fn visible(text: &str) -> String {
    let is_hidden = |letter: &char| {
        (letter.is_control() && !matches!(letter, '\n' | '\t'))
            || matches!(letter, '\u{ad}' | '\u{200b}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
            || matches!(letter, '\u{e0000}'..='\u{e007f}')
    };
    text.chars().filter(|letter| !is_hidden(letter)).collect()
}

pub(crate) fn cut(text: &str, characters: usize) -> String {
    let mut short: String = text.chars().take(characters).collect();
    if short.len() < text.len() {
        short.push('…');
    }
    short
}
