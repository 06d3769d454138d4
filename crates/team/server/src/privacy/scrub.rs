//! Finds a person's name and email address in other people's text.

use serde_json::Value;

/// Stands in place of erased text.
pub(super) const REMOVED: &str = "[removed]";

/// What identifies a person in free text. Every phrase has a space or an `@`, so none can match an id or a keyword.
#[derive(Debug, Default)]
pub(super) struct Phrases(Vec<String>);

impl Phrases {
    /// A name of one word, such as May, counts only in a mention: it could be any word.
    pub(super) fn new(name: Option<&str>, emails: &[String]) -> Self {
        let name = name.map(str::trim).filter(|name| name.chars().filter(|c| c.is_alphanumeric()).count() >= 2);
        let name = name.map(|name| if name.contains(' ') { name.to_owned() } else { format!("@{name}") });
        Self(emails.iter().cloned().chain(name).map(|phrase| phrase.to_ascii_lowercase()).collect())
    }

    /// For short labels, where a name of one word is unlikely to be anything else.
    pub(super) fn with_bare_name(&self) -> Self {
        Self(self.0.iter().map(|phrase| phrase.trim_start_matches('@').to_owned()).collect())
    }

    /// Replaces the phrases in every string of a value. Returns whether there were any.
    pub(super) fn scrub(&self, value: &mut Value) -> bool {
        let mut found = false;
        match value {
            Value::String(text) => {
                for phrase in &self.0 {
                    if let Some(scrubbed) = without(text, phrase) {
                        (*text, found) = (scrubbed, true);
                    }
                }
            }
            Value::Array(values) => values.iter_mut().for_each(|value| found |= self.scrub(value)),
            Value::Object(fields) => fields.values_mut().for_each(|value| found |= self.scrub(value)),
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
        found
    }
}

/// The text without whole-word occurrences of the phrase; `None` if it has none.
fn without(text: &str, phrase: &str) -> Option<String> {
    // ASCII case only, so that both have the same byte offsets
    let lower = text.to_ascii_lowercase();
    let (mut scrubbed, mut done) = (String::new(), 0);
    for (start, _) in lower.match_indices(phrase) {
        let end = start + phrase.len();
        let (before, after) = (text.get(..start)?, text.get(end..)?);
        // a longer word, or a handle such as @ada.example
        let continues = after.strip_prefix(['.', '@']).unwrap_or(after).starts_with(char::is_alphanumeric);
        let in_link = phrase.starts_with('@') && before.ends_with('/');
        if !before.ends_with(char::is_alphanumeric) && !continues && !in_link {
            scrubbed.push_str(text.get(done..start)?);
            scrubbed.push_str(REMOVED);
            done = end;
        }
    }
    (done > 0).then(|| scrubbed + text.get(done..).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn scrubbed(name: &str, text: &str) -> Value {
        let mut value = json!([{ "text": text }]);
        Phrases::new(Some(name), &["ben@example.org".to_owned()]).scrub(&mut value);
        value[0]["text"].take()
    }

    #[test]
    fn only_whole_names_addresses_and_mentions_are_removed() {
        assert_eq!(scrubbed("Ben Öz", "Ask ben Öz (BEN@example.org)."), "Ask [removed] ([removed]).");
        for other in ["Ruben Öz", "Ben Özil", "ruben@example.org", "ben@example.org.uk"] {
            assert_eq!(scrubbed("Ben Öz", other), other);
        }
        assert_eq!(scrubbed("May", "@May, in May @may.example"), "[removed], in May @may.example");
        assert_eq!(scrubbed("May", "https://social.example/@may/1"), "https://social.example/@may/1");
        assert_eq!(scrubbed("draft", "draft"), "draft");
    }

    #[test]
    fn scrubbing_twice_changes_nothing() {
        let pieces = ["Ben Öz", "ben@example.org", " ", "İ", "@", "ß", "🍞", "\n"];
        for seed in 0..4_096_usize {
            let text: String = (0..4).map(|place| pieces[(seed >> (3 * place)) % 8]).collect();
            let once = scrubbed("Ben Öz", &text);
            assert!(!once.as_str().unwrap().split(['\n', '🍞']).any(|part| part == "Ben Öz"), "{text}");
            if !text.contains('@') {
                assert_eq!(scrubbed("Ben Öz", once.as_str().unwrap()), once, "{text}");
            }
        }
    }
}
