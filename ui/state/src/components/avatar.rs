use unicode_segmentation::UnicodeSegmentation;

/// The first letter or digit as people see it, so that an emoji of several code points stays whole.
pub fn initial(name: &str) -> String {
    let mut letters = name.graphemes(true);
    let first = letters.clone().find(|letter| letter.chars().any(char::is_alphanumeric));
    first.or_else(|| letters.next()).unwrap_or("·").to_uppercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_initial_is_a_whole_letter() {
        assert_eq!(initial("ada.example"), "A");
        assert_eq!(initial("@ben"), "B");
        assert_eq!(initial("👩‍🍳 Ines"), "I");
        assert_eq!(initial("👩‍🍳"), "👩‍🍳");
        assert_eq!(initial("שלום"), "ש");
        assert_eq!(initial(""), "·");
    }
}
