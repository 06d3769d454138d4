//! Numbers as each language writes them, by CLDR's rules.

use fluent_bundle::FluentValue;
use fluent_bundle::memoizer::MemoizerKind;
use icu_decimal::DecimalFormatter;
use icu_decimal::input::Decimal;
use icu_decimal::options::GroupingStrategy;
use intl_memoizer::Memoizable;
use unic_langid::LanguageIdentifier;

use crate::Language;

/// An argument for a `Number` or `Digits` variable. Fluent computes with `f64`, which is exact up to 2^53.
pub trait Number: Copy {
    fn to_f64(self) -> f64;
}

macro_rules! numbers {
    ($($number:ty),+) => {
        $(impl Number for $number {
            fn to_f64(self) -> f64 {
                self as f64
            }
        })+
    };
}

numbers!(u8, u16, u32, u64, usize, i8, i16, i32, i64, f64);

impl<T: Number> Number for &T {
    fn to_f64(self) -> f64 {
        (*self).to_f64()
    }
}

impl Language {
    /// "12,345.6" in English and "12.345,6" in German. For a fixed precision, pass `format_args!("{value:.1}")`.
    pub fn number(self, number: impl std::fmt::Display) -> String {
        self.localize(&number.to_string(), GroupingStrategy::Auto)
    }

    /// Like [`Self::number`], without thousands separators.
    pub fn digits(self, number: impl std::fmt::Display) -> String {
        self.localize(&number.to_string(), GroupingStrategy::Never)
    }

    fn localize(self, number: &str, grouping: GroupingStrategy) -> String {
        // every language in the table writes these alike, and a formatter is slow to build
        if number.len() <= 3 && number.bytes().all(|byte| byte.is_ascii_digit()) {
            return number.to_owned();
        }
        let localized = || {
            let language = icu_locale_core::LanguageIdentifier::try_from_str(self.code()).ok()?;
            let formatter = DecimalFormatter::try_new(language.into(), grouping.into()).ok()?;
            Some(formatter.format(&Decimal::try_from_str(number).ok()?).to_string())
        };
        localized().unwrap_or_else(|| number.to_owned())
    }
}

/// This is how a bundle tells its formatter which language it is for.
impl Memoizable for Language {
    type Args = ();
    type Error = ();

    fn construct(language: LanguageIdentifier, (): ()) -> Result<Self, ()> {
        Self::from_tag(&language.to_string()).ok_or(())
    }
}

/// The formatter of a bundle, which would otherwise print numbers as Rust does.
pub(crate) fn format(value: &FluentValue<'_>, memoizer: &impl MemoizerKind) -> Option<String> {
    let FluentValue::Number(number) = value else { return None };
    let language = memoizer.with_try_get_threadsafe((), |language: &Language| *language).ok()?;
    let grouping = if number.options.use_grouping { GroupingStrategy::Auto } else { GroupingStrategy::Never };
    Some(language.localize(&number.as_string(), grouping))
}
