//! Reads single cells of an analytics export.

use contract::metrics_import::SkipReason;
use domain::metrics::{Figures, Format};
use tabular::numbers::{self, Decimal};
use tabular::text::{fold, key};

/// The network has no figure.
pub(super) fn is_missing(value: &str) -> bool {
    matches!(value, "" | "-")
        || (value.len() < 16
            && matches!(
                key(value).as_str(),
                "" | "na" | "nan" | "null" | "none" | "undefined" | "notavailable" | "ka" | "nv"
            ))
}

pub(super) fn is_number(value: &str) -> bool {
    value.len() < 40 && numbers::parse(value.trim_start_matches('<'), None) != Err(numbers::NoNumber::Unreadable)
}

pub(super) fn count(value: &str) -> Result<Option<u64>, SkipReason> {
    change(value)?.map(|count| u64::try_from(count).map_err(|_| SkipReason::NotACount)).transpose()
}

/// A count that can be negative. It is a whole number, which settles whether `1,200` has decimals.
pub(super) fn change(value: &str) -> Result<Option<i64>, SkipReason> {
    if let Ok(plain) = value.parse::<i32>() {
        return Ok(Some(plain.into()));
    }
    if is_missing(value) {
        return Ok(None);
    }
    // spreadsheets mark a number that is stored as text
    let value = value.trim_start_matches(['\'', '=']).trim_matches('"');
    let readings =
        [Decimal::Point, Decimal::Comma].into_iter().filter_map(|sign| numbers::parse(value, Some(sign)).ok());
    let is_count = |number: &f64| {
        (0.0..=Figures::COUNT_MAX as f64).contains(&number.abs()) && (number - number.round()).abs() < 1e-6
    };
    let counts = readings.filter(is_count).map(|number| number.round() as i64);
    // before an exponent or a suffix such as K, the mark is a decimal one
    let count = if value.contains(char::is_alphabetic) {
        counts.min_by_key(|count| count.abs())
    } else {
        counts.max_by_key(|count| count.abs())
    };
    count.filter(|_| !value.contains('%')).map(Some).ok_or(SkipReason::NotACount)
}

/// A fraction from 0 to 1, and whether the file said "less than". `whole` is what stands for 100% in a bare number.
pub(super) fn share(value: &str, whole: f64) -> Result<(f64, bool), SkipReason> {
    let number = value.trim_start_matches(['<', ' ']);
    let whole = if value.contains('%') { 1.0 } else { whole };
    let readings =
        [Decimal::Point, Decimal::Comma].into_iter().filter_map(|sign| numbers::parse(number, Some(sign)).ok());
    let share =
        readings.map(|share| share / whole).find(|share| (0.0..=1.0).contains(share)).ok_or(SkipReason::NotAShare)?;
    Ok((share, value.starts_with('<')))
}

/// Empty unless it is a web link.
pub(super) fn link(value: &str) -> String {
    let url = url::Url::parse(value).ok().filter(|url| matches!(url.scheme(), "http" | "https"));
    url.map(String::from).unwrap_or_default()
}

/// Spreadsheets round long numbers, so the id in a link to X or TikTok is preferred, and one like `1.8E+18` is dropped.
pub(super) fn post_id(value: &str, link: &str) -> String {
    let in_link = link
        .split_once("/status/")
        .or_else(|| link.split_once("tiktok.com/")?.1.split_once("/video/"))
        .and_then(|(_, rest)| rest.split(['/', '?', '#']).next());
    let value = value.trim_matches(['\'', '"', '=']);
    let is_rounded = fold(value).contains("e+") || (value.len() > 15 && value.ends_with("000"));
    in_link.unwrap_or(if is_rounded { "" } else { value }).to_owned()
}

pub(super) fn format(value: &str) -> Format {
    let value = fold(value);
    let words: [(Format, &[&str]); 5] = [
        (
            Format::Carousel,
            &[
                "carousel",
                "karussell",
                "carrousel",
                "carrossel",
                "carrusel",
                "secuencia",
                "carosello",
                "カルーセル",
                "album",
                "document",
            ],
        ),
        (Format::Video, &["video", "vidéo", "vídeo", "動画", "リール", "reel", "live"]),
        (Format::Image, &["image", "photo", "foto", "bild", "immagine", "画像", "写真"]),
        (Format::Poll, &["poll", "umfrage"]),
        (Format::Text, &["text", "status", "link"]),
    ];
    words
        .into_iter()
        .find(|(_, words)| words.iter().any(|word| value.contains(word)))
        .map_or(Format::Unknown, |(format, _)| format)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn counts_are_read_in_any_locale_and_missing_is_not_zero() {
        for text in ["1200", "1,200", "1.200", "1 200", "1200.0", "1.2K", "1.200e+03", "1'200"] {
            assert_eq!(count(text), Ok(Some(1_200)), "{text}");
        }
        for text in ["", "-", "--", "N/A"] {
            assert_eq!(count(text), Ok(None), "{text}");
        }
        for text in ["1.5", "-3", "100%", "many", "1e30"] {
            assert_eq!(count(text), Err(SkipReason::NotACount), "{text}");
        }
    }

    #[test]
    fn an_id_that_a_spreadsheet_rounded_is_not_used() {
        assert_eq!(post_id("1.83E+18", "https://x.com/ada/status/1834567890123456789?s=1"), "1834567890123456789");
        assert_eq!(post_id("1.83E+18", ""), "");
        assert_eq!(post_id("122104567890123456", ""), "122104567890123456");
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
        #[test]
        fn a_grouped_count_comes_back(number in 0..=Figures::COUNT_MAX, separator in "[,. ]") {
            let digits = number.to_string().into_bytes();
            let groups: Vec<_> = digits.rchunks(3).rev().map(String::from_utf8_lossy).collect();
            prop_assert_eq!(count(&groups.join(separator.as_str())), Ok(Some(number)));
        }

        #[test]
        fn any_cell_is_read_or_refused(text in "[0-9<%,. eEkK+é-]{0,12}") {
            prop_assert!(count(&text).ok().flatten().is_none_or(|count| count <= Figures::COUNT_MAX));
            prop_assert!(share(&text, 100.0).ok().is_none_or(|(share, _)| (0.0..=1.0).contains(&share)));
        }
    }
}
