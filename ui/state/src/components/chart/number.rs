//! Numbers as charts and tables show them.

use crate::i18n::Texts;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Unit {
    #[default]
    Count,
    /// A rate, where 1 is 100%. It always has two decimals, so that columns line up.
    Percent,
    /// A part of a whole, where 1 is 100%.
    Share,
}

impl Unit {
    /// For tooltips and tables. A missing value is a dash, never zero.
    pub fn exact(self, value: Option<f64>, texts: &Texts) -> String {
        match (self, value) {
            (_, None) => "–".to_owned(),
            (Self::Count, Some(value)) => decimal(value, 1, texts),
            (Self::Percent, Some(value)) => {
                texts.chart.percent(&texts.language.digits(format_args!("{:.2}", value * 100.0)))
            }
            (Self::Share, Some(value)) => texts.chart.percent(&decimal(value * 100.0, 1, texts)),
        }
    }

    /// For axes.
    pub fn short(self, value: f64, texts: &Texts) -> String {
        let mark = texts.language.digits(0.5).chars().nth(1).unwrap_or('.');
        match self {
            Self::Count => charts::compact(value, mark),
            Self::Percent | Self::Share => texts.chart.percent(&charts::compact(value * 100.0, mark)),
        }
    }
}

/// With grouped thousands and at most `decimals` decimal places.
pub fn decimal(value: f64, decimals: usize, texts: &Texts) -> String {
    let digits = format!("{:.decimals$}", value.abs());
    let digits = if decimals > 0 { digits.trim_end_matches('0').trim_end_matches('.') } else { &digits };
    let digits = if value.is_finite() { digits } else { "0" };
    let sign = if value < 0.0 && digits != "0" { "−" } else { "" };
    format!("{sign}{}", texts.language.number(digits))
}

/// A relative change: 0.25 is "+25%".
pub fn signed_percent(change: f64, texts: &Texts) -> String {
    let number = decimal(change * 100.0, usize::from(change.abs() < 0.1), texts);
    let plus = if change > 0.0 && number != "0" { "+" } else { "" };
    texts.chart.percent(&format!("{plus}{number}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::{english, german};

    #[test]
    fn numbers_follow_the_language() {
        assert_eq!(Unit::Count.exact(Some(12_345.0), english()), "12,345");
        assert_eq!(Unit::Count.exact(Some(-2.54), german()), "−2,5");
        assert_eq!(Unit::Percent.exact(Some(0.034), english()), "3.40%");
        assert_eq!(Unit::Share.exact(Some(0.09), english()), "9%");
        assert_eq!(Unit::Percent.short(0.025, german()), "2,5\u{202f}%");
        assert_eq!([0.25, -0.031, 0.0001].map(|change| signed_percent(change, english())), ["+25%", "−3.1%", "0%"]);
    }

    #[test]
    fn missing_is_not_zero() {
        assert_eq!([None, Some(0.0)].map(|value| Unit::Count.exact(value, english())), ["–", "0"]);
    }
}
