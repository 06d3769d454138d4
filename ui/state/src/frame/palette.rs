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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::{english, german};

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
