//! Posts in another language than their material, or in two.

use domain::language::LanguageCode;

use super::Week;
use crate::prompt::language_name;

impl Week {
    /// What follows "Write the posts in".
    pub(super) fn asked_language(&self) -> String {
        let Some(first) = self.persona.language else { return "the language of the material".to_owned() };
        match self.persona.second_language {
            Some(second) => format!("{} and {}", language_name(first), language_name(second)),
            None => language_name(first),
        }
    }

    /// `None` for one language.
    pub(super) fn two_languages_rule(&self) -> Option<String> {
        let first = language_name(self.persona.language?);
        let second = language_name(self.persona.second_language?);
        Some(format!(
            "- Each `text` is in {first} and then, after an empty line, says the same in {second}. Its limit is for both together. \
             `short` has both if they fit. Cards and slides are in {first} only."
        ))
    }

    /// A post's text in runs of paragraphs that have one language, each with that language's code.
    pub(super) fn by_language(&self, text: &str) -> Vec<(String, Option<&'static str>)> {
        let first = self.persona.language;
        let Some(second) = self.persona.second_language else {
            return vec![(text.to_owned(), first.map(LanguageCode::as_str))];
        };
        let is_chosen = |code: &LanguageCode| *code == second || Some(*code) == first;
        let mut runs: Vec<(String, Option<&str>)> = Vec::new();
        for paragraph in text.split("\n\n") {
            let guessed = || meaning::Text::new(paragraph, None).language().parse().ok().filter(is_chosen);
            let found = (self.persona.detect_language)(paragraph).filter(is_chosen).or_else(guessed);
            match runs.last_mut() {
                Some((run, language)) if found.is_none_or(|found| Some(found.as_str()) == *language) => {
                    run.extend(["\n\n", paragraph]);
                }
                _ => runs.push((paragraph.to_owned(), found.or(first).map(LanguageCode::as_str))),
            }
        }
        runs
    }
}
