//! Shortens a text to a number of characters, and marks the cut with an ellipsis.
//!
//! To fit a post's text to a network, which counts in its own way, use [`super::fix::shorten`].

/// The first `characters` characters, followed by an ellipsis if the text has more.
pub fn after(text: &str, characters: usize) -> String {
    let mut kept: String = text.chars().take(characters).collect();
    if kept.len() < text.len() {
        kept.push('…');
    }
    kept
}

/// Like [`after`], but the ellipsis counts towards `limit`. A limit of 0 still leaves the ellipsis.
pub fn within(text: &str, limit: usize) -> String {
    let fits = text.chars().nth(limit).is_none();
    if fits { text.to_owned() } else { after(text, limit.saturating_sub(1)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_that_just_fits_is_unchanged() {
        assert_eq!(after("Grüße", 5), "Grüße");
        assert_eq!(within("Grüße", 5), "Grüße");
    }

    #[test]
    fn only_within_counts_the_ellipsis() {
        assert_eq!(after("Grüße", 4), "Grüß…");
        assert_eq!(within("Grüße", 4), "Grü…");
        assert_eq!(within("Grüße", 0), "…");
    }
}
