//! Cleaning cells and comparing the words in them.

use std::borrow::Cow;

use icu_normalizer::ComposingNormalizerBorrowed;

/// A cell without surrounding space, control characters and terminal colour codes, with `\n` for line breaks and composed accents.
pub(crate) fn clean(value: &str) -> Cow<'_, str> {
    let value = value.trim_matches(|c: char| c.is_whitespace() || c == '\u{FEFF}');
    let is_noise = |c: char| c.is_ascii_control() && c != '\n' && c != '\t';
    let is_mark = |c: char| matches!(c, '\u{300}'..='\u{36F}' | '\u{1160}'..='\u{11FF}' | '\u{3099}' | '\u{309A}');
    if !value.contains(|c| is_noise(c) || is_mark(c)) {
        return Cow::Borrowed(value);
    }
    let mut cleaned = String::with_capacity(value.len());
    let mut chars = value.chars().peekable();
    while let Some(c) = chars.next() {
        match c {
            '\r' if chars.peek() != Some(&'\n') => cleaned.push('\n'),
            // some programs write a line break inside a cell as a vertical tab
            '\u{B}' | '\u{C}' => cleaned.push('\n'),
            '\u{1B}' if chars.next_if_eq(&'[').is_some() => {
                while chars.next_if(|c| c.is_ascii_digit() || *c == ';').is_some() {}
                chars.next_if(char::is_ascii_alphabetic);
            }
            c if is_noise(c) => {}
            c => cleaned.push(c),
        }
    }
    Cow::Owned(match cleaned.contains(is_mark) {
        true => ComposingNormalizerBorrowed::new_nfc().normalize(cleaned.trim()).into_owned(),
        false => cleaned.trim().to_owned(),
    })
}

/// Lower case, with full-width forms and special spaces replaced by the ordinary ones.
pub fn fold(value: &str) -> String {
    match value.is_ascii() {
        true => value.trim().to_ascii_lowercase(),
        false => ComposingNormalizerBorrowed::new_nfkc().normalize(value).trim().to_lowercase(),
    }
}

/// Folded letters and digits alone: `Posting Time`, `posting_time` and `postingTime` have one key.
pub fn key(value: &str) -> String {
    fold(value).chars().filter(|c| c.is_alphanumeric()).collect()
}

/// The [`key`] of a column name without its explanation: `Label(s) - Separated by comma` is `label`.
pub fn column_key(name: &str) -> String {
    let name = fold(name);
    let name = [" - ", " – ", "\n"].iter().fold(name.as_str(), |name, dash| name.split(dash).next().unwrap_or(name));
    let mut depth = 0_usize;
    let outside = |c: &char| {
        match c {
            '(' | '[' => depth += 1,
            ')' | ']' => depth = depth.saturating_sub(1),
            _ => {}
        }
        depth == 0 && c.is_alphanumeric()
    };
    name.chars().filter(outside).collect()
}

/// A yes or a no, as check boxes and people write them.
pub fn boolean(value: &str) -> Option<bool> {
    match fold(value).trim_end_matches(['.', '\u{FE0F}']) {
        "true" | "yes" | "y" | "1" | "1.0" | "x" | "✓" | "✔" | "✅" | "☑" | "wahr" | "ja" | "vrai" | "oui"
        | "verdadero" | "sí" | "si" | "verdadeiro" | "sim" => Some(true),
        "false" | "no" | "n" | "0" | "0.0" | "-" | "☐" | "❌" | "falsch" | "nein" | "faux" | "non" | "falso"
        | "não" => Some(false),
        _ => None,
    }
}

/// Whether a cell shows a failed formula, such as `#REF!`.
pub fn is_formula_error(value: &str) -> bool {
    let named = value.strip_prefix('#').and_then(|rest| rest.strip_suffix(['!', '?']));
    let names = ["REF", "VALUE", "NAME", "DIV/0", "NUM", "NULL", "SPILL", "CALC", "ERROR", "BEZUG", "WERT", "ZAHL"];
    named.is_some_and(|name| names.contains(&name)) || matches!(value, "#N/A" | "#NV")
}
