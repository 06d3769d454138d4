//! The links and hashtags that close a text. A post's versions often differ in nothing else.

use super::link;

/// A hashtag, or the bare `#` that it starts as while it's typed. "#1" is a word.
pub fn is_hashtag(word: &str) -> bool {
    word.strip_prefix('#').is_some_and(|tag| {
        let is_plain = !tag.chars().any(|letter| letter.is_ascii_punctuation() && !matches!(letter, '_' | '#'));
        is_plain && (tag.is_empty() || !tag.chars().all(char::is_numeric))
    })
}

fn is_link(word: &str) -> bool {
    let has_scheme = word.starts_with("https://") || word.starts_with("http://");
    has_scheme || (word.contains('.') && link::find(word).first().is_some_and(|link| link.range == (0..word.len())))
}

/// The words of a text, and the rest: its closing links and hashtags with the white space around them.
pub fn split(text: &str) -> (&str, &str) {
    let mut words = text.trim_end();
    while let Some(last) = words.split_whitespace().next_back().filter(|last| is_hashtag(last) || is_link(last)) {
        words = words.strip_suffix(last).unwrap_or_default().trim_end();
    }
    (words, text.strip_prefix(words).unwrap_or_default())
}

/// Whether two texts differ at most in white space and in their closing links and hashtags.
pub fn same_words(one: &str, other: &str) -> bool {
    one == other || split(one).0.split_whitespace().eq(split(other).0.split_whitespace())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_links_and_hashtags_at_the_end_close_a_text() {
        for (words, closing) in [
            ("Rye is back.", "\n\nhttps://ada.example/rye\n\n#rye #Brötchen\n"),
            ("Our #rye is at", " example.com"),
            ("We are #1", ""),
            ("We love #rye!", ""),
            ("It costs 4.20", " #"),
            ("", "#rye"),
        ] {
            assert_eq!(split(&format!("{words}{closing}")), (words, closing));
        }
        assert!(same_words("Rye. Today.\n\nhttps://ada.example", "Rye.\n\nToday. #rye"));
        assert!(!same_words("Rye. Today.", "Rye. #today"));
    }

    #[test]
    fn any_text_is_split_without_loss() {
        let pieces = ["#", "rye", " ", "\n", "\u{a0}", "https://", "a.com", "é", ".", "1", "🥖"];
        let mut random = fastrand::Rng::with_seed(7);
        for _ in 0..2_000 {
            let text: String = (0..random.usize(..12)).filter_map(|_| random.choice(pieces)).collect();
            let (words, closing) = split(&text);
            assert_eq!(format!("{words}{closing}"), text);
            assert_eq!(split(words), (words, ""));
            assert!(same_words(&text, &format!("{text} #more")));
        }
    }
}
