//! Sets a text in capitals, except for the words whose meaning that would change.

/// Turkish and Azerbaijani keep the dot of their i. `language` is a BCP 47 tag, and may be empty.
pub fn has_dotted_i(language: &str, words: &str) -> bool {
    matches!(language.split('-').next(), Some("tr" | "az")) || words.contains(['ı', 'ğ', 'İ', 'Ğ'])
}

/// Links and units stay as they are typed, and Greek drops its accents.
pub fn capitals(text: &str, has_dotted_i: bool) -> String {
    let mut set = String::with_capacity(text.len());
    let mut follows_number = false;
    for word in text.split_inclusive(char::is_whitespace) {
        if is_address(word) || has_inner_capital(word) || is_small_unit(word, follows_number) {
            set.push_str(word);
        } else {
            let dotted = word.chars().map(|letter| if letter == 'i' && has_dotted_i { 'İ' } else { letter });
            set.extend(dotted.flat_map(char::to_uppercase).map(without_tonos));
        }
        follows_number = word.trim_end().ends_with(char::is_numeric);
    }
    set
}

/// A link, an email address or a handle.
fn is_address(word: &str) -> bool {
    let has_letters = |part: &str| part.starts_with(char::is_alphanumeric) && part.contains(char::is_alphabetic);
    let has_domain =
        word.split('.').skip(1).any(|part| part.chars().take(2).filter(char::is_ascii_lowercase).count() == 2);
    has_domain || word.contains("://") || word.split_once('@').is_some_and(|(_, rest)| has_letters(rest))
}

/// As in "mAh", "pH" or a code.
fn has_inner_capital(word: &str) -> bool {
    word.chars().zip(word.chars().skip(1)).any(|(one, next)| one.is_lowercase() && next.is_uppercase())
}

/// A capital would turn micro or milli into mega, and metres into millions.
fn is_small_unit(word: &str, follows_number: bool) -> bool {
    let Some(start) = word.find(char::is_alphabetic) else { return false };
    let (before, rest) = word.split_at(start);
    let mut symbol = rest.chars().take_while(|letter| letter.is_alphabetic());
    let has_number = before.ends_with(char::is_numeric) || (follows_number && before.is_empty());
    let is_consonant = |letter: char| letter.is_ascii_alphabetic() && !"aeiouy".contains(letter);
    match symbol.next() {
        // the micro sign, and the Greek letter that is often typed for it
        Some('µ') => true,
        Some('μ' | 'm') => has_number && symbol.all(is_consonant),
        _ => false,
    }
}

fn without_tonos(capital: char) -> char {
    let mut pairs = "ΆΈΉΊΌΎΏ".chars().zip("ΑΕΗΙΟΥΩ".chars());
    pairs.find(|(accented, _)| *accented == capital).map_or(capital, |(_, plain)| plain)
}

/// The same for texts that differ only by their case.
pub fn caseless(text: &str) -> String {
    text.to_uppercase().chars().map(|capital| if capital == 'İ' { 'I' } else { without_tonos(capital) }).collect()
}
