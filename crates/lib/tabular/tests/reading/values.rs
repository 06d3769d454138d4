use jiff::civil::{Date, Time};
use proptest::prelude::*;
use tabular::dates::{self, NoDate, Order};
use tabular::numbers::{self, Decimal, NoNumber};
use tabular::{clock, text};

use crate::seeded;

/// The date, the local time, or the instant if there is a zone.
fn read(value: &str, order: Option<Order>) -> Result<String, NoDate> {
    let moment = dates::parse(value, order)?;
    Ok(match (moment.time.map(|time| moment.date.to_datetime(time)), moment.zone) {
        (Some(local), Some(zone)) => zone.to_timestamp(local).unwrap().to_string(),
        (Some(local), None) => local.to_string(),
        (None, _) => moment.date.to_string(),
    })
}

#[test]
fn dates_are_read_as_people_write_them() {
    let (day, month) = (Some(Order::DayFirst), Some(Order::MonthFirst));
    for (value, order, expected) in [
        ("2026-11-28 09:30", None, "2026-11-28T09:30:00"),
        ("2026-11-28T09:30:15", day, "2026-11-28T09:30:15"),
        ("2026/11/28 9:30 PM", None, "2026-11-28T21:30:00"),
        ("28/11/2026 9:30", day, "2026-11-28T09:30:00"),
        ("03/04/2026 12:00 AM", day, "2026-04-03T00:00:00"),
        ("03/04/2026 12:00 am", month, "2026-03-04T00:00:00"),
        ("28.11.26", day, "2026-11-28"),
        ("31-03-04", Some(Order::YearFirst), "2031-03-04"),
        ("28.11.2026, 17:45", day, "2026-11-28T17:45:00"),
        ("11/28/2026 9pm", None, "2026-11-28T21:00:00"),
        ("04.03.2031 um 9.30 Uhr", None, "2031-03-04T09:30:00"),
        ("Tuesday, March 4th, 2031 at 9:30\u{202F}a.m.", None, "2031-03-04T09:30:00"),
        ("Tue 04/03/2031", None, "2031-03-04"),
        ("4-Mar-31", month, "2031-03-04"),
        ("Di., 4. März 2031", None, "2031-03-04"),
        ("4 de marzo de 2031", None, "2031-03-04"),
        ("1er août 2031 à 9h30", None, "2031-08-01T09:30:00"),
        ("２０３１年３月４日 9時30分", None, "2031-03-04T09:30:00"),
        ("20310304T093000Z", None, "2031-03-04T09:30:00Z"),
        ("47911", None, "2031-03-04"),
        ("47911,3958", None, "2031-03-04T09:30:00"),
        ("1930383000", None, "2031-03-04T09:30:00Z"),
        ("2031-03-04T09:30:00.000Z", None, "2031-03-04T09:30:00Z"),
        ("2031-03-07T17:00:00+05:30", None, "2031-03-07T11:30:00Z"),
        ("2031-03-07T17:00-05:00", None, "2031-03-07T22:00:00Z"),
        ("Tue, 04 Mar 2031 09:30:00 -0500", None, "2031-03-04T14:30:00Z"),
        ("2031-07-01 9am EST", None, "2031-07-01T13:00:00Z"),
        ("2031-07-01 09:00 America/New_York", None, "2031-07-01T13:00:00Z"),
    ] {
        assert_eq!(read(value, order).as_deref(), Ok(expected), "{value}");
    }
    for value in [
        "",
        "soon",
        "2026-13-01",
        "2026-02-30",
        "1/2",
        "1/2/3/4",
        "28/11/2026",
        "2026-11-28 25:00",
        "2026-11-28 13 pm",
        "99999-1-1",
        "March 4 10:30",
        "March 4 10 am",
        "Monday, March 4, 2031",
        "2031-03-04 9:00-10:00",
        "2031-03-04 16:00 CST",
    ] {
        assert_eq!(read(value, month), Err(NoDate::Unreadable), "{value}");
    }
    assert_eq!(read("04/03/2031 09:30", None), Err(NoDate::Ambiguous));
    assert_eq!(read("04/04/2031", None).as_deref(), Ok("2031-04-04"));
}

#[test]
fn a_column_proves_its_order_or_none() {
    let of = |values: &[&str]| dates::order(values.iter().copied());
    assert_eq!(of(&["03/04/2026", "28/04/2026"]), Some(Order::DayFirst));
    assert_eq!(of(&["2026-01-01", "03/04/2026", "04/28/2026"]), Some(Order::MonthFirst));
    assert_eq!(of(&["03.04.2026"]), Some(Order::DayFirst));
    assert_eq!(of(&["2026-04-03 10:00"]), Some(Order::YearFirst));
    assert_eq!(of(&["03/04/2026", "", "x"]), None);
    assert_eq!(of(&["2026-04-03", "03/04/2026 9.30"]), None);
    assert_eq!(of(&["28/04/2026", "04/28/2026"]), None);
}

#[test]
fn times_are_read_as_people_write_them() {
    for value in ["17:30", "17:30:00", "17.30", "1730", "5:30pm", "5.30 P.M.", "17h30", "17:30 Uhr", "0.7291666667"] {
        assert_eq!(clock::parse(value).map(|clock| clock.time), Some(Time::constant(17, 30, 0, 0)), "{value}");
    }
    for value in ["", "9", "9.3", "0.25", "morning", "24:30", "9:00 - 10:00"] {
        assert_eq!(clock::parse(value), None, "{value}");
    }
}

#[test]
fn numbers_are_read_as_people_write_them() {
    for value in ["1234.5", "1,234.5", "1.234,5", "1\u{A0}234,5", "1'234.50", "1.2345E+3", "€1,234.50", "１２３４.５"]
    {
        assert_eq!(numbers::parse(value, None), Ok(1_234.5), "{value}");
    }
    for (value, number) in
        [("(12)", -12.0), ("12-", -12.0), ("\u{2212}12", -12.0), ("12,5 %", 0.125), ("1.2K", 1_200.0)]
    {
        assert_eq!(numbers::parse(value, None), Ok(number), "{value}");
    }
    for value in ["", "-", "n/a", "NaN", "inf", "1e999", "about 12", "#DIV/0!", "1,23,4"] {
        assert_eq!(numbers::parse(value, None), Err(NoNumber::Unreadable), "{value}");
    }
    assert_eq!(numbers::parse("1,234", None), Err(NoNumber::Ambiguous));
    assert_eq!(numbers::parse("1,234", Some(Decimal::Point)), Ok(1_234.0));
    assert_eq!(numbers::decimal(["1.234", "12,5"].into_iter()), Some(Decimal::Comma));
    assert_eq!(numbers::decimal(["1.234", "12"].into_iter()), None);
}

#[test]
fn column_names_are_compared_by_their_words() {
    for name in ["Posting Time", "POSTING_TIME ", "postingTime (UTC)", "Posting time（UTC）", "Posting Time - optional"]
    {
        assert_eq!(text::column_key(name), "postingtime");
    }
}

proptest! {
    #![proptest_config(seeded(500))]

    #[test]
    fn a_written_date_is_read_back_or_called_ambiguous(
        (year, month, day, hour, minute) in (2000..2069_i16, 1..=12_i8, 1..=28_i8, 0..24_i8, 0..60_i8),
        form in prop::sample::select(vec![
            "%F %R", "%d/%m/%Y %R", "%-m/%-d/%y %-I:%M %p", "%d.%m.%Y %T", "%a, %-d %b %Y %R", "%B %-d, %Y %-I:%M%P",
        ]),
    ) {
        let at = Date::new(year, month, day).unwrap().at(hour, minute, 0, 0);
        let found = read(&at.strftime(form).to_string(), None);
        let is_ambiguous = form.contains('/') && day <= 12 && day != month;
        prop_assert_eq!(found, if is_ambiguous { Err(NoDate::Ambiguous) } else { Ok(at.to_string()) });
    }

    #[test]
    fn no_value_panics(value in "[0-9:./,+ tzapmhe%é年-]{0,24}") {
        prop_assert!(dates::parse(&value, None).map_or(true, |moment| moment.date.year() >= 1_900));
        prop_assert!(numbers::parse(&value, None).map_or(true, f64::is_finite));
        prop_assert!(clock::parse(&value).is_none_or(|clock| clock.time.subsec_nanosecond() == 0));
    }
}
