//! A plan's posts a week and languages in words, and what their menus offer.

use contract::plan_settings::PlanSettings;
use domain::document::instruction::Settings;
use domain::language::LanguageCode;

use crate::i18n::WeekBarTexts;
use crate::platform::language_names;

const USUAL_COUNTS: [u8; 9] = [1, 2, 3, 4, 5, 6, 7, 10, 14];
/// Those that Sendoff has texts in. The others are in a submenu.
const USUAL_LANGUAGES: [&str; 5] = ["en", "es", "fr", "de", "pt"];

/// The numbers that can be set, with the present one.
pub fn counts(settings: &PlanSettings) -> Vec<u8> {
    let is_offered = |count: &u8| USUAL_COUNTS.contains(count) || usize::from(*count) == settings.posts_per_week;
    (1..=Settings::POSTS_MAX).filter(|count| usize::from(*count) >= settings.fewest_posts).filter(is_offered).collect()
}

/// The `chosen` and the usual languages alone, and then each as a second one.
pub fn language_choices(chosen: &[LanguageCode]) -> Vec<Vec<LanguageCode>> {
    let usual = USUAL_LANGUAGES.iter().filter_map(|code| code.parse().ok()).filter(|code| !chosen.contains(code));
    let all = Vec::from_iter(chosen.iter().copied().chain(usual));
    let Some((first, others)) = all.split_first() else { return Vec::new() };
    all.iter().map(|code| vec![*code]).chain(others.iter().map(|second| vec![*first, *second])).collect()
}

impl WeekBarTexts {
    /// One or two, by name.
    pub fn languages(self, codes: &[LanguageCode]) -> String {
        let name = language_names(self.root().language.code());
        match codes {
            [] => String::new(),
            [only] => name(only.as_str()),
            [first, second, ..] => self.two_languages(&name(first.as_str()), &name(second.as_str())),
        }
    }

    pub fn settings(self, settings: &Settings) -> String {
        let count = settings.posts_per_week.map(|count| self.posts_a_week(usize::from(count)));
        let languages = (!settings.languages.is_empty()).then(|| self.languages(&settings.languages));
        Vec::from_iter(count.into_iter().chain(languages)).join(" · ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_menus_have_the_present_choice_and_no_number_that_would_be_refused() {
        let languages = ["pl", "en"].map(|code| code.parse().unwrap()).to_vec();
        let settings = PlanSettings { posts_per_week: 9, fewest_posts: 5, languages };
        assert_eq!(counts(&settings), [5, 6, 7, 9, 10, 14]);
        let choices = language_choices(&settings.languages);
        assert_eq!(choices.iter().filter(|choice| **choice == settings.languages).count(), 1);
    }
}
