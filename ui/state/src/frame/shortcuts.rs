use std::collections::BTreeMap;

use crate::fuzzy;
use crate::i18n::Texts;
use crate::keys::{Cmd, Scope, caps};

/// The commands with keys that `query` finds, by screen. A single character means a key; longer words may also begin a word of the
/// title or of the screen's name.
pub fn matching(query: &str, t: &Texts, mac: bool) -> BTreeMap<Scope, Vec<Cmd>> {
    let query = query.replace('+', " ").to_lowercase();
    let mut groups = BTreeMap::<Scope, Vec<Cmd>>::new();
    for cmd in Cmd::all().filter(|cmd| !cmd.keys().is_empty()) {
        let mut keys = Vec::new();
        for chord in cmd.keys() {
            keys.extend(caps(chord, mac, t.frame.keys()));
            // what the caps show as symbols
            let names = [(true, chord.key), (chord.shift, "shift"), (chord.alt, "alt"), (chord.main && mac, "cmd")];
            keys.extend(names.into_iter().filter(|(held, _)| *held).map(|(_, name)| name.to_owned()));
        }
        let title = format!("{} {}", t.command(cmd), t.scope(cmd.scope()));
        let is_key = |word: &str| keys.iter().any(|key| key.to_lowercase() == word);
        let in_title = |word: &str| word.chars().count() > 1 && fuzzy::names(word, &title);
        let is_phrase = query.trim().contains(' ') && fuzzy::names(&query, &title);
        if is_phrase || query.split_whitespace().all(|word| is_key(word) || in_title(word)) {
            groups.entry(cmd.scope()).or_default().push(cmd);
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::{english, german};

    fn found(query: &str, t: &Texts) -> Vec<Cmd> {
        matching(query, t, false).into_values().flatten().collect()
    }

    #[test]
    fn shortcuts_are_found_by_title_screen_or_key() {
        assert_eq!(found("", english()).len(), Cmd::all().filter(|cmd| !cmd.keys().is_empty()).count());
        assert_eq!(found("Ctrl+K", english()), [Cmd::Palette]);
        assert_eq!(found("strg k", german()), [Cmd::Palette]);
        assert_eq!(found("shift z", english()), [Cmd::RedoLast]);
        assert_eq!(found("sideb", english()), [Cmd::ToggleSidebar]);
        assert!(found("calendar month", english()).contains(&Cmd::CalendarMonth));
        assert!(found("new p", english()).contains(&Cmd::NewPost), "the last word may be a single letter so far");
        assert_eq!(found("no such thing", english()), []);
    }
}
