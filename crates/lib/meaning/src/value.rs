//! Typed values, and when two of them say the same.

use crate::Span;

/// What a bare "$" is read as, and the other currencies that are written with it.
const DOLLAR: &str = "USD";
const OTHER_DOLLARS: [&str; 5] = ["CAD", "AUD", "NZD", "MXN", "BRL"];
const CENTS: f64 = 100.0;

#[derive(Debug, Clone, PartialEq)]
pub struct Fact {
    pub span: Span,
    pub value: Value,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Unit {
    None,
    Percent,
    /// An ISO 4217 code.
    Currency(&'static str),
    /// `factor` converts to the dimension's base unit.
    Measure {
        dimension: &'static str,
        factor: f64,
    },
}

#[derive(Debug, Clone, PartialEq)]
pub enum Value {
    Amount(f64, Unit),
    /// Since midnight. An `ambiguous` time may be twelve hours later.
    Time {
        minutes: u32,
        ambiguous: bool,
    },
    /// In an `ambiguous` date, such as 3/4, the day may be the month. A year is a number of its own.
    Date {
        month: u32,
        day: Option<u32>,
        ambiguous: bool,
    },
    /// Bit 0 is Monday.
    Weekdays(u8),
    /// Such as "tomorrow" or "next week", in English.
    Period(&'static str),
    /// A coupon code, a model name, a version or a phone number, in lowercase.
    Code(String),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    Money,
    Percent,
    Measure,
    Number,
    Time,
    Date,
    Weekday,
    Period,
    Code,
}

pub(crate) fn within(one: f64, other: f64, share: f64) -> bool {
    one == other || (one - other).abs() <= share * one.abs().max(other.abs())
}

pub(crate) fn equal(one: f64, other: f64) -> bool {
    within(one, other, 1e-13)
}

impl Value {
    pub const fn kind(&self) -> Kind {
        match self {
            Self::Amount(_, Unit::None) => Kind::Number,
            Self::Amount(_, Unit::Percent) => Kind::Percent,
            Self::Amount(_, Unit::Currency(_)) => Kind::Money,
            Self::Amount(_, Unit::Measure { .. }) => Kind::Measure,
            Self::Time { .. } => Kind::Time,
            Self::Date { .. } => Kind::Date,
            Self::Weekdays(_) => Kind::Weekday,
            Self::Period(_) => Kind::Period,
            Self::Code(_) => Kind::Code,
        }
    }

    /// In the unit that it was written in.
    pub const fn amount(&self) -> Option<f64> {
        if let Self::Amount(amount, _) = self { Some(*amount) } else { None }
    }

    pub(crate) const fn measure(&self) -> Option<(f64, &'static str, f64)> {
        match *self {
            Self::Amount(amount, Unit::Measure { dimension, factor }) => Some((amount, dimension, factor)),
            _ => None,
        }
    }

    /// Whether one could stand in the other's place: they have the same kind and dimension.
    pub fn comparable(&self, other: &Self) -> bool {
        let dimension = |value: &Self| value.measure().map(|(_, dimension, _)| dimension);
        self.kind() == other.kind() && dimension(self) == dimension(other)
    }

    /// Whether they are equal, or one is a part of the other, as Tuesday is of "Monday to Friday".
    pub fn agrees(&self, other: &Self) -> bool {
        self.follows_from(other) || other.follows_from(self)
    }

    /// Whether it says no more than a `known` value. A table's cell may lack the unit of its column.
    pub fn follows(&self, known: &Self) -> bool {
        match (self, known) {
            _ if self.is_same_price(known) => true,
            (Self::Date { day: Some(_), .. }, Self::Date { day: None, .. }) => false,
            (Self::Amount(one, ours), Self::Amount(other, theirs)) if [ours, theirs].contains(&&Unit::None) => {
                one == other
            }
            (Self::Time { minutes, .. }, Self::Amount(hour, _))
            | (Self::Amount(hour, Unit::None), Self::Time { minutes, .. }) => [*minutes, minutes % 720]
                .iter()
                .any(|minutes| f64::from(minutes / 60 * 100 + minutes % 60) == (hour * 100.0).round()),
            (Self::Amount(number, Unit::None), Self::Date { day: Some(day), .. }) => *number == f64::from(*day),
            // the number of "Saturday 16" is read as an hour, but may be the day
            (Self::Time { minutes, .. }, Self::Date { day: Some(day), .. }) => *minutes == day * 60,
            _ => self.agrees(known),
        }
    }

    /// Whether both can be one price. A currency that isn't named agrees with any.
    pub fn is_same_price(&self, other: &Self) -> bool {
        let Some(((amount, ours), (other_amount, theirs))) = self.price().zip(other.price()) else { return false };
        let shares_sign = |bare: &str, named: &str| bare == DOLLAR && OTHER_DOLLARS.contains(&named);
        let is_same_currency =
            |(ours, theirs)| ours == theirs || shares_sign(ours, theirs) || shares_sign(theirs, ours);
        amount == other_amount && ours.zip(theirs).is_none_or(is_same_currency)
    }

    /// As a price: its amount in the main unit, and its currency.
    pub fn price(&self) -> Option<(f64, Option<&'static str>)> {
        match *self {
            Self::Amount(amount, Unit::Currency(currency)) => Some((amount, Some(currency))),
            Self::Amount(amount, Unit::None) => Some((amount, None)),
            Self::Amount(cents, Unit::Measure { dimension: "cent", .. }) => Some((cents / CENTS, None)),
            _ => None,
        }
    }

    pub(crate) fn follows_from(&self, other: &Self) -> bool {
        if let Some(((one, _, ones), (two, _, twos))) = self.measure().zip(other.measure()) {
            // miles to kilometres, or months to days, is rounded
            let ratio = ones.max(twos) / ones.min(twos);
            let share = if equal(ratio, ratio.round()) { 1e-9 } else { 0.04 };
            return self.comparable(other) && within(one * ones, two * twos, share);
        }
        match (self, other) {
            (Self::Amount(one, unit), Self::Amount(two, theirs)) => unit == theirs && equal(*one, *two),
            (Self::Time { minutes, ambiguous }, Self::Time { minutes: theirs, ambiguous: open }) => {
                minutes == theirs || ((*ambiguous || *open) && minutes % 720 == theirs % 720)
            }
            (
                Self::Date { month, day, ambiguous },
                Self::Date { month: their_month, day: their_day, ambiguous: open },
            ) => {
                (month == their_month && (day.is_none() || day == their_day))
                    || ((*ambiguous || *open)
                        && Some(*month) == *their_day
                        && day.is_none_or(|day| day == *their_month))
            }
            (Self::Weekdays(days), Self::Weekdays(theirs)) => days & !theirs == 0,
            _ => self == other,
        }
    }

    /// What it could be shortened to: "at 6" for 18:00, "the 3rd" for 3 May, "5k" for 5 km.
    pub(crate) fn bare_numbers(&self) -> Vec<f64> {
        match *self {
            Self::Amount(amount, Unit::Measure { dimension: "length", factor }) => {
                // "2m" may be two million
                vec![amount, amount * if equal(factor, 1.0) { 1e6 } else { factor }]
            }
            Self::Amount(amount, _) => vec![amount],
            Self::Time { minutes, .. } => {
                let hours = [minutes / 60, (minutes / 60 + 11) % 12 + 1];
                hours.map(|hour| f64::from(hour) + f64::from(minutes % 60) / 100.0).into()
            }
            Self::Date { month, day, ambiguous } => {
                // "12.03" is read as a number
                let written = day.map(|day| f64::from(day) + f64::from(month) / 100.0);
                day.into_iter().chain(ambiguous.then_some(month)).map(f64::from).chain(written).collect()
            }
            _ => Vec::new(),
        }
    }
}
