//! Translations are in `locales/`, and no code depends on which language is set.

use super::files::Tracked;

/// Ways to keep a translation in Rust, or to single out one language.
const BANNED: [&str; 12] = [
    "Language::German",
    "Language::Spanish",
    "Language::French",
    "Language::Portuguese",
    "is_german",
    "german:",
    "Localized",
    " de: ",
    " DE:",
    " GERMAN:",
    "== \"de\"",
    "_with(\"de\")",
];
const GERMAN_LETTERS: [char; 8] = ['ä', 'ö', 'ü', 'Ä', 'Ö', 'Ü', 'ß', '„'];

/// Not the interface: the list of languages, a stored format, the sample's content and tools.
const EXEMPT: [&str; 6] = [
    "crates/model/locale/",
    "crates/app/engine-core/src/unsent/stored.rs",
    "crates/app/engine-sample/src/",
    "tests/support/sim/",
    "tests/support/testkit/",
    "xtask/",
];
/// These recognise German in what users write or import.
const READS_GERMAN: &[&str] = &[
    "crates/lib/assistant/src/",
    "crates/model/domain/src/text/mention.rs",
    "crates/app/engine-assistant/src/ai/website/bio.rs",
    "crates/app/engine-import/src/import/names.rs",
    "crates/app/engine-metrics/src/search.rs",
    "crates/lib/days/src/words.rs",
    "crates/lib/facts/src/questions.rs",
    "crates/lib/meaning/src/",
    "crates/net/networks/src/language.rs",
    "crates/lib/tabular/src/dates.rs",
    "crates/lib/trends/src/assess.rs",
    "crates/lib/website/src/name/spelling.rs",
    "crates/lib/website/src/text/quotes.rs",
    "ui/state/src/fuzzy.rs",
];

pub fn check(tracked: &Tracked) -> Vec<String> {
    let mut wrong = Vec::new();
    for file in tracked.with_extension(&["rs"]) {
        let is_test = file.path.split('/').any(|name| matches!(name, "tests" | "tests.rs" | "examples"));
        if is_test || EXEMPT.iter().chain(READS_GERMAN).any(|path| file.path.starts_with(path)) {
            continue;
        }
        let code = (1..).zip(file.text.lines().take_while(|line| !line.ends_with("mod tests {")));
        for (number, line) in code.filter(|(_, line)| !line.trim_start().starts_with("//")) {
            if line.contains(GERMAN_LETTERS) || BANNED.iter().any(|banned| line.contains(banned)) {
                wrong.push(format!(
                    "{}:{number}: translations belong in locales/ (docs/dev/adding.md#a-text)",
                    file.path
                ));
            }
        }
    }
    wrong
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_translation_in_rust_is_found_outside_tests_and_the_sample() {
        for line in [
            r#"["Go to Today", "Heute öffnen"]"#,
            r#"Words { en: "Poll", de: "Umfrage" }"#,
            "struct Say { german: bool }",
            "pub const DE: Texts = Texts {",
            "if language == Language::German {",
        ] {
            let found = |path, text| check(&Tracked::planted(&[(path, text)])).len();
            let in_test = format!("mod tests {{\n{line}");
            assert_eq!(found("ui/src/app.rs", line), 1, "{line}");
            assert_eq!(found("ui/src/app.rs", &in_test), 0);
            assert_eq!(found("crates/app/engine-sample/src/people.rs", line), 0);
        }
    }
}
