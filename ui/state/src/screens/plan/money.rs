//! Prices as text.

use domain::plan::Interval;

use crate::i18n::Texts;

/// The currencies in which Stripe counts whole units.
const WHOLE: [&str; 15] =
    ["BIF", "CLP", "DJF", "GNF", "JPY", "KMF", "KRW", "MGA", "PYG", "RWF", "VND", "VUV", "XAF", "XOF", "XPF"];
const THOUSANDTHS: [&str; 5] = ["BHD", "JOD", "KWD", "OMR", "TND"];

/// `amount` is in the currency's smallest unit.
pub fn money(amount: u64, currency: &str, texts: &Texts) -> String {
    let (unit, digits) = match currency {
        whole if WHOLE.contains(&whole) => (1, 0),
        fine if THOUSANDTHS.contains(&fine) => (1_000, 3),
        _ => (100, 2),
    };
    let number = match amount % unit {
        0 => texts.language.number(amount / unit),
        rest => texts.language.number(format_args!("{}.{rest:0digits$}", amount / unit)),
    };
    let symbol = [("USD", "$"), ("EUR", "€"), ("GBP", "£")].into_iter().find(|(code, _)| *code == currency);
    match symbol {
        Some((_, symbol)) => texts.plan.price_with_symbol(&number, symbol),
        None => format!("{number}\u{a0}{currency}"),
    }
}

/// "a month" or "per member a year".
pub fn period(interval: Interval, per_seat: bool, texts: &Texts) -> String {
    let t = &texts.plan;
    let each = if interval == Interval::Year { t.a_year() } else { t.a_month() };
    if per_seat { format!("{} {each}", t.per_member()) } else { each.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::money;
    use crate::i18n::{english, german};

    #[test]
    fn amounts_follow_the_currency_and_the_language() {
        assert_eq!(money(1_200, "USD", english()), "$12");
        assert_eq!(money(905, "EUR", german()), "9,05\u{a0}€");
        assert_eq!(money(900, "JPY", english()), "900\u{a0}JPY");
        assert_eq!(money(1_050, "KWD", english()), "1.050\u{a0}KWD");
    }
}
