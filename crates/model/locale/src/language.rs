//! The languages of the interface. A new one is a folder in `locales/`, a variant and a row in `TABLE`.

use std::sync::OnceLock;

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Language {
    #[default]
    English,
    German,
    Spanish,
    French,
    /// As written in Brazil.
    Portuguese,
    /// Accented and lengthened English, for development.
    Pseudo,
}

/// Each language in the order of the variants, with its BCP 47 tag, which names its folder, and its own name.
const TABLE: &[(Language, &str, &str)] = &[
    (Language::English, "en", "English"),
    (Language::German, "de", "Deutsch"),
    (Language::Spanish, "es", "Español"),
    (Language::French, "fr", "Français"),
    (Language::Portuguese, "pt-BR", "Português do Brasil"),
    (Language::Pseudo, "en-XA", "Ƥšéúðö"),
];

/// An `Accept-Language` header's further entries are ignored.
const PREFERENCES_MAX: usize = 32;

impl Language {
    pub fn all() -> impl Iterator<Item = Self> {
        TABLE.iter().map(|row| row.0)
    }

    /// Those that users can choose from.
    pub fn offered() -> impl Iterator<Item = Self> {
        Self::all().filter(|language| *language != Self::Pseudo)
    }

    /// The BCP 47 tag.
    pub fn code(self) -> &'static str {
        TABLE.get(self as usize).map_or("en", |row| row.1)
    }

    /// In the language itself.
    pub fn name(self) -> &'static str {
        TABLE.get(self as usize).map_or("English", |row| row.2)
    }

    /// The language menu says so, and invites corrections.
    pub fn is_machine_translated(self) -> bool {
        matches!(self, Self::Spanish | Self::French | Self::Portuguese)
    }

    /// Whether "3/4" is 3 April. In English that depends on the country.
    pub fn writes_day_first(self) -> bool {
        matches!(self, Self::German | Self::Spanish | Self::French | Self::Portuguese)
    }

    /// The language for a tag such as `de-AT` or `de_AT.UTF-8`: the exact one, or else one with another region.
    pub fn from_tag(tag: &str) -> Option<Self> {
        let tag = tag.trim().split(['.', '@']).next()?.replace('_', "-");
        let primary = |tag: &str| tag.split('-').next().map(str::to_ascii_lowercase);
        let exact = Self::all().find(|language| language.code().eq_ignore_ascii_case(&tag));
        exact.or_else(|| Self::offered().find(|language| primary(language.code()) == primary(&tag)))
    }

    /// The best match for an `Accept-Language` header (RFC 9110, section 12.5.4).
    pub fn negotiate(header: &str) -> Option<Self> {
        let preferences = header.split(',').take(PREFERENCES_MAX).filter_map(|entry| {
            let (tag, weight) = entry.split_once(';').unwrap_or((entry, "q=1"));
            let weight: f32 = weight.trim().strip_prefix(['q', 'Q'])?.strip_prefix('=')?.parse().ok()?;
            Self::from_tag(tag).filter(|_| weight > 0.0).map(|language| (language, weight))
        });
        preferences.reduce(|best, next| if next.1 > best.1 { next } else { best }).map(|(language, _)| language)
    }
}

/// A value for each language, made when it is first needed.
#[derive(Debug, Default)]
pub struct PerLanguage<T>([OnceLock<T>; TABLE.len()]);

impl<T> PerLanguage<T> {
    pub const fn new() -> Self {
        Self([const { OnceLock::new() }; TABLE.len()])
    }

    pub fn slot(&self, language: Language) -> &OnceLock<T> {
        let [english, ..] = &self.0;
        self.0.get(language as usize).unwrap_or(english)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn the_table_is_in_the_order_of_the_variants() {
        assert!(Language::all().map(|language| language as usize).eq(0..TABLE.len()));
    }

    #[test]
    fn the_browsers_best_known_language_wins() {
        for (header, expected) in [
            ("de-AT,de;q=0.9,en;q=0.8", Some(Language::German)),
            ("en-GB, de", Some(Language::English)),
            ("tlh, en;q=0.5, DE ; Q=0.7", Some(Language::German)),
            ("de_CH.UTF-8", Some(Language::German)),
            ("es-419,en;q=0.5", Some(Language::Spanish)),
            ("fr_CA.UTF-8", Some(Language::French)),
            ("pt-PT", Some(Language::Portuguese)),
            ("de;q=0, *", None),
            ("den", None),
            ("", None),
        ] {
            assert_eq!(Language::negotiate(header), expected, "{header}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_broken_entry_does_not_hide_a_good_one(broken in "[;=qx0-9.,*é _-]{0,24}") {
            prop_assert_eq!(Language::negotiate(&format!("{broken},de;q=0.1")), Some(Language::German));
        }
    }
}
