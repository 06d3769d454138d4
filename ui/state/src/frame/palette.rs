use crate::fuzzy;
use crate::keys::{Cmd, Scope};

/// The part of a command's title that is searched. "Undo: scheduled “Rye week”" and "Skip: Rye week" are found by their verb only:
/// whoever types "rye" wants the post, and Enter must not undo or skip it. Words after the verb may narrow it down.
pub fn searched_in<'a>(cmd: Cmd, title: &'a str, typed: &str) -> &'a str {
    let names_a_post = matches!(cmd, Cmd::UndoLast | Cmd::RedoLast)
        || matches!(cmd.scope(), Scope::Today | Scope::Calendar | Scope::Ideas);
    let first_word = typed.split_whitespace().next().unwrap_or_default();
    match title.split_once(':') {
        Some((verb, _)) if names_a_post && !fuzzy::names(first_word, verb) => verb,
        _ => title,
    }
}

/// The indexes of the titles to offer, best first, and whether they are guesses from scattered letters.
/// There are no guesses beside a title that has the typed words, because one for the current screen would come first.
pub fn find_commands(typed: &str, titles: &[&str], limit: usize) -> (Vec<usize>, bool) {
    let mut found = fuzzy::rank(typed, titles.iter().copied(), titles.len());
    let is_named = |index: &usize| titles.get(*index).is_some_and(|title| fuzzy::names(typed, title));
    let are_guesses = !found.iter().any(is_named);
    found.retain(|index| are_guesses || is_named(index));
    found.truncate(limit);
    (found, are_guesses)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::{english, german};

    #[test]
    fn a_guess_is_offered_only_if_no_title_has_the_word() {
        let titles = ["Save this post as a template", "Open the sample workspace"];
        assert_eq!(find_commands("sample", &titles[..1], 9), (vec![0], true));
        assert_eq!(find_commands("sample", &titles, 9), (vec![1], false));
        assert_eq!(find_commands("", &titles, 1), (vec![0], false));
    }

    #[test]
    fn commands_about_a_post_are_not_found_by_its_title() {
        for t in [english(), german()] {
            let undo = t.frame.undo_that("scheduled “Rye week”");
            let redo = t.frame.redo_that("scheduled “Rye week”");
            for (cmd, title) in
                [(Cmd::UndoLast, &*undo), (Cmd::RedoLast, &redo), (Cmd::TodaySkip, "Skip: Rye week (X)")]
            {
                for word in ["rye", "scheduled"] {
                    assert_eq!(fuzzy::score(word, searched_in(cmd, title, word)), None, "{title}");
                }
            }
        }
        for typed in ["undo", "undo rye"] {
            assert!(fuzzy::names(typed, searched_in(Cmd::UndoLast, "Undo: scheduled “Rye”", typed)));
        }
    }
}
