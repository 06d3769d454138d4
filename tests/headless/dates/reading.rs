//! The `dates` crate by itself: the table of holidays, and iCalendar as programs really write it.

use dates::holidays;
use dates::ical::{self, Reading, Unreadable};
use jiff::civil::date;
use jiff::tz::TimeZone;

use super::{JAZZ, QUIZ, ics};

const OUTLOOK_ZONE: &str = "BEGIN:VTIMEZONE|TZID:(UTC-05:00) Custom\\, East|\
    BEGIN:STANDARD|DTSTART:16010101T020000|TZOFFSETFROM:-0400|TZOFFSETTO:-0500|RRULE:FREQ=YEARLY;BYDAY=1SU;BYMONTH=11|END:STANDARD|\
    BEGIN:DAYLIGHT|DTSTART:16010101T020000|TZOFFSETFROM:-0500|TZOFFSETTO:-0400|RRULE:FREQ=YEARLY;BYDAY=2SU;BYMONTH=3|END:DAYLIGHT|\
    END:VTIMEZONE|END:VCALENDAR";

/// The components of one event, and its occurrences in Berlin. The US changes its clocks on 10 March, and Europe on 31 March.
#[rustfmt::skip]
const CASES: &[(&[&str], &str)] = &[
    (&["DTSTART:20300314T233000Z"], "03-15 00:30"),
    (&["DTSTART:20300314T220000|DURATION:PT4H"], "03-14 22:00"),
    (&["DTSTART;VALUE=DATE:20300314|DTEND;VALUE=DATE:20300317"], "03-14 to 03-16"),
    (&["DTSTART;TZID=Tokyo Standard Time:20300314T000000|DURATION:P1D|X-MICROSOFT-CDO-ALLDAYEVENT:TRUE"], "03-14"),
    (&["DTSTART;TZID=Pacific Standard Time:20300307T150000|RRULE:FREQ=WEEKLY;COUNT=2"], "03-08 00:00, 03-14 23:00"),
    (&["DTSTART;TZID=\"(UTC-05:00) Custom, East\":20300307T120000|RRULE:FREQ=WEEKLY;COUNT=2"], "03-07 18:00, 03-14 17:00"),
    (&["DTSTART;TZID=/mozilla.org/20050126_1/Europe/London:20300330T013000|RRULE:FREQ=DAILY;COUNT=2"], "03-30 02:30, 03-31 03:30"),
    (&["DTSTART;TZID=Europe/Berlin:20100108T100000|RRULE:FREQ=MONTHLY;BYDAY=2FR;UNTIL=20300412T080000Z"], "02-08 10:00, 03-08 10:00, 04-12 10:00"),
    (&["DTSTART;VALUE=DATE:20300307|RRULE:FREQ=WEEKLY;UNTIL=20300320T230000Z|EXDATE;TZID=Asia/Tokyo:20300314T000000"], "03-07, 03-21"),
    (&["DTSTART;VALUE=DATE:20300307|RRULE:FREQ=DAILY;UNTIL=20300308T225959Z"], "03-07, 03-08"),
    (&["DTSTART:20300307T100000|RDATE;VALUE=PERIOD:20300309T110000/P2D|EXDATE;VALUE=DATE:20300307"], "03-09 11:00 to 03-11"),
    (&["RECURRENCE-ID:20300308T090000Z|DTSTART:20300320T120000", "DTSTART:20300307T100000|RRULE:FREQ=DAILY;COUNT=3", "RECURRENCE-ID:20300309T100000|STATUS:CANCELLED"], "03-07 10:00, 03-20 12:00"),
    (&["DTSTART:20300307T100000|RRULE:FREQ=DAILY;COUNT=3", "RECURRENCE-ID;RANGE=THISANDFUTURE:20300308T100000|DTSTART:20300308T120000"], "03-07 10:00, 03-08 12:00, 03-09 12:00"),
    (&["DTSTART;TZID=\"(UTC+09:00) Osaka, Sapporo, Tokyo\":20300314T060000"], "03-13 22:00"),
    (&["DTSTART;TZID=Eastern Time (US & Canada):20300314T200000"], "03-15 01:00"),
    (&["DTSTART;TZID=GMT-0330:20300314T200000|RDATE;TZID=UTC+2:20300316T200000"], "03-15 00:30, 03-16 19:00"),
    (&["DTSTART;TZID=Customized Time Zone:20300314T000000|X-MICROSOFT-CDO-ALLDAYEVENT:TRUE"], "03-14"),
    (&["SEQUENCE:2|DTSTART:20300308", "SEQUENCE:1|DTSTART:20300307"], "03-08"),
    (&["DTSTART:20300307|RRULE:FREQ=DAILY;UNTIL=20300306"], ""),
    (&["DTSTART:20300307|CLASS:PRIVATE"], ""),
];

fn read(bytes: impl AsRef<[u8]>) -> Result<Reading, Unreadable> {
    ical::read(bytes.as_ref(), &TimeZone::get("Europe/Berlin").unwrap(), date(2030, 3, 1))
}

fn file(parts: &[&str]) -> String {
    let event = format!("UID:1|{}", parts.join("|END:VEVENT|BEGIN:VEVENT|UID:1|"));
    ics(&[&event]).replace("END:VCALENDAR", &OUTLOOK_ZONE.replace('|', "\r\n"))
}

#[test]
fn recurrence_exceptions_and_zones_give_the_right_days() {
    for (parts, expected) in CASES {
        let times = read(file(parts)).unwrap().events.into_iter().flat_map(|event| event.times).map(|time| {
            let start = time.start.map(|start| start.strftime(" %H:%M").to_string()).unwrap_or_default();
            let last = time.last_day.map(|last| last.strftime(" to %m-%d").to_string()).unwrap_or_default();
            format!("{}{start}{last}", time.day.strftime("%m-%d"))
        });
        assert_eq!(times.collect::<Vec<_>>().join(", "), *expected, "{parts:?}");
    }
}

#[test]
fn a_time_in_an_unknown_zone_is_reported_and_not_guessed() {
    let lost = "UID:lost|DTSTART;TZID=Customized Time Zone:20300314T230000";
    assert_eq!(read(ics(&[lost])), Err(Unreadable::UnknownZone));
    let mixed = read(ics(&[lost, JAZZ])).unwrap();
    assert_eq!((mixed.events.len(), mixed.unreadable.len()), (1, 1));
}

#[test]
fn texts_survive_folding_and_encodings_and_lose_dial_in_details() {
    let text = ics(&[
        "DTSTART:20300307|SUMMARY:Café\\, crè| me & <b>|DESCRIPTION:<b>Free</b><br>entry\\n____________\\nPIN 1",
    ]);
    let mut split = text.clone().into_bytes();
    let middle = text.find('é').unwrap() + 1;
    split.splice(middle..middle, *b"\r\n\t");
    let utf16 = format!("\u{FEFF}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let latin1 = text.chars().map(|letter| u8::try_from(letter).unwrap()).collect();
    for bytes in [split, utf16, latin1, text.replace('\n', "").into_bytes(), format!("\u{FEFF}{text}").into_bytes()] {
        let event = read(bytes).unwrap().events.remove(0);
        assert_eq!([event.title, event.description], ["Café, crème & <b>", "Free\nentry"]);
    }
}

#[test]
fn a_crowded_calendar_covers_fewer_months_and_an_endless_one_is_refused() {
    let crowded = read(ics(&["DTSTART:20300201T000000|RRULE:FREQ=HOURLY"])).unwrap();
    assert!(crowded.is_crowded);
    assert_eq!(crowded.until, date(2030, 9, 30));
    let every = |count: u8| (0..count).map(|number| number.to_string()).collect::<Vec<_>>().join(",");
    let rule = format!("|RRULE:FREQ=DAILY;COUNT=1;BYHOUR={};BYMINUTE={}", every(24), every(60));
    assert_eq!(read(ics(&[&format!("DTSTART:20300307T000000{}", rule.repeat(50))])), Err(Unreadable::TooManyEvents));
    assert_eq!(read(vec![b' '; ical::BYTES_MAX + 1]), Err(Unreadable::TooLarge));
}

#[test]
fn a_cut_file_is_always_refused_and_a_garbled_one_gives_only_days_in_range() {
    let whole = ics(&[JAZZ, QUIZ]);
    for length in 0..=whole.find("END:VCALENDAR").unwrap() {
        assert!(read(&whole.as_bytes()[..length]).is_err(), "{length}");
    }
    let mut random = fastrand::Rng::with_seed(7);
    for (parts, _) in CASES.iter().cycle().take(600) {
        let mut bytes = file(parts).into_bytes();
        for _ in 0..3 {
            let at = random.usize(..bytes.len());
            bytes[at] = random.choice(*b"0199-:;,=\"\\\n TZ\xC3").unwrap();
        }
        let zone = dates::updates::own_zone(&bytes, "Europe/Berlin", "2030-03-01T00:00:00Z".parse().unwrap());
        assert!(zone.is_none_or(|zone| TimeZone::get(&zone).is_ok()));
        let Ok(reading) = read(&bytes) else { continue };
        for time in reading.events.iter().flat_map(|event| &event.times) {
            assert!(time.day <= time.last().min(reading.until) && time.last() >= reading.from, "{time:?}");
        }
    }
}

#[test]
fn holidays_follow_the_country_the_region_and_the_language() {
    for (place, day, language, expected) in [
        ("US", date(2027, 11, 26), "en", "Black Friday"),
        ("US", date(2027, 7, 5), "en", ""),
        ("DE-BY", date(2027, 5, 27), "de", "Fronleichnam"),
        ("DE-BE", date(2027, 5, 27), "de", ""),
        ("FR", date(2027, 5, 30), "fr", "Fête des mères"),
        ("BR", date(2027, 6, 12), "pt-BR", "Dia dos Namorados"),
        ("JP", date(2027, 11, 3), "ja", "文化の日"),
        ("", date(2027, 1, 1), "en", ""),
    ] {
        let names: Vec<_> = holidays::between(place, day, day).iter().map(|holiday| holiday.name(language)).collect();
        assert_eq!(names.concat(), expected, "{place}");
    }
}
