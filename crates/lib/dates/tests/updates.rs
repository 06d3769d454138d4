//! A newer copy of a calendar: which event is which, new titles, and its time zone.
#![expect(clippy::unwrap_used, reason = "a test fails by it")]

use std::collections::BTreeSet;

use dates::changes::{is_copy_of, updated};
use dates::ical::{self, Reading};
use dates::mentions::Text;
use dates::updates::{in_zone, moves, own_zone, renames};
use domain::document::event_calendar::{CalendarEvent, EventCalendar};
use jiff::Timestamp;
use jiff::civil::{Date, date};
use jiff::tz::TimeZone;

const TODAY: Date = date(2030, 3, 1);
const NOW: Timestamp = Timestamp::constant(1_898_586_000, 0);

/// Lines are separated by `|`.
fn file(head: &str, events: &[String]) -> Vec<u8> {
    let events: String = events.iter().map(|event| format!("BEGIN:VEVENT|{event}|END:VEVENT|")).collect();
    format!("BEGIN:VCALENDAR|{head}|{events}END:VCALENDAR|").replace('|', "\r\n").into_bytes()
}

/// At 19:00 on a day in March.
fn event(uid: &str, title: &str, day: u8) -> String {
    format!("UID:{uid}|SUMMARY:{title}|DTSTART:203003{day:02}T190000")
}

fn read_in(zone: &str, events: &[String]) -> Reading {
    ical::read(&file("", events), &TimeZone::get(zone).unwrap(), TODAY).unwrap()
}

fn update(old: &EventCalendar, events: &[String]) -> EventCalendar {
    updated(old, read_in("Europe/Berlin", events), &BTreeSet::new(), TODAY, NOW)
}

fn first(events: &[String]) -> EventCalendar {
    update(&EventCalendar::default(), events)
}

fn titled<'a>(calendar: &'a EventCalendar, title: &str) -> &'a CalendarEvent {
    calendar.events.iter().find(|event| event.title == title).unwrap()
}

/// What became of the jazz night: its title and its days.
fn jazz_after(old: &[String], new: &[String]) -> String {
    let old = first(old);
    let new = update(&old, new);
    assert_eq!(new.events.iter().map(|event| &event.id).collect::<BTreeSet<_>>().len(), new.events.len());
    let jazz = new.events.iter().find(|event| event.id == titled(&old, "Jazz night").id).unwrap();
    format!("{} {:?}", jazz.title, Vec::from_iter(jazz.times.iter().map(|time| time.day.day())))
}

#[test]
fn title_and_day_outrank_a_uid_that_is_only_a_position() {
    let numbered = |events: &[(&str, u8)]| -> Vec<String> {
        events.iter().enumerate().map(|(at, (title, day))| event(&format!("e{at}@site"), title, *day)).collect()
    };
    let old = numbered(&[("Wine tasting", 5), ("Jazz night", 14), ("Staff party", 17)]);
    for (new, expected) in [
        (&[("Jazz night", 14), ("Staff party", 17)][..], "Jazz night [14]"),
        (&[("Brunch", 3), ("Wine tasting", 5), ("Jazz night", 14), ("Staff party", 17)], "Jazz night [14]"),
        (&[("Wine tasting", 5), ("Staff party", 14), ("Jazz night", 17)], "Jazz night [17]"),
        (&[("Wine tasting", 5), ("Staff party", 17)], "Jazz night []"),
        (&[("Wine tasting", 5), ("Dentist", 15), ("Staff party", 17)], "Jazz night []"),
        (&[("Off: Jazz night", 14), ("Staff party", 17), ("Jazz night", 28)], "Off: Jazz night [14]"),
    ] {
        assert_eq!(jazz_after(&old, &numbered(new)), expected, "{new:?}");
    }
    let real = [event("jazz", "Jazz night", 14), event("quiz", "Quiz", 17)];
    assert_eq!(jazz_after(&real, &[event("jazz", "Blues evening", 15), real[1].clone()]), "Blues evening [15]");
}

#[test]
fn new_uids_change_nothing_even_among_namesakes_that_share_a_time() {
    let series = |prefix: &str| -> Vec<String> {
        let one = |count| format!("{}|RRULE:FREQ=DAILY;COUNT={count}", event(&format!("{prefix}{count}0"), "Yoga", 5));
        (1..7).map(one).collect()
    };
    let old = first(&series("a"));
    assert_eq!(update(&old, &series("b")), old);
}

#[test]
fn an_unreadable_event_is_named_and_keeps_its_days_under_any_uid() {
    let broken = [event("b", "Quiz", 17), "UID:x|SUMMARY:Jazz night|DTSTART:soon".to_owned()];
    assert_eq!(jazz_after(&[event("a", "Jazz night", 14), broken[0].clone()], &broken), "Jazz night [14]");
    let private = "UID:p|SUMMARY:Doctor|CLASS:PRIVATE|DTSTART:soon".to_owned();
    let reading = read_in("UTC", &[&broken[..], &[private]].concat());
    assert_eq!(Vec::from_iter(reading.unreadable_titles), ["Jazz night"]);
    assert_eq!(reading.private, 1);
}

#[test]
fn no_part_of_a_date_is_ignored_without_being_named() {
    let read = |line: &str| read_in("UTC", &[event("a", "Quiz", 17), format!("{}|{line}", event("b", "Jazz", 14))]);
    for part in ["BYEASTER=1", "EXDATE=20300321", "COUNT=three", "BYDAY=TH;FR", "BYDAY=TH;BYDAY=FR"] {
        let reading = read(&format!("RRULE:FREQ=WEEKLY;{part}"));
        assert_eq!(Vec::from_iter(reading.unreadable_titles), ["Jazz"], "{part}");
    }
    for (line, ignored) in [
        ("RRULE:FREQ=WEEKLY;X-TERM=1", Some("X-TERM=1")),
        ("DTEND:late", Some("DTEND:late")),
        ("DTEND:20300314T010000", Some("DTEND:20300314T010000")),
        ("STATUS:TENTATIVE", Some("STATUS:TENTATIVE")),
        ("DTEND:20300314T190000|STATUS:CONFIRMED", None),
        ("RRULE;X-EVOLUTION-ENDDATE=20300321T190000Z:FREQ=WEEKLY;COUNT=2;", None),
        ("RRULE:RSCALE=GREGORIAN;FREQ=WEEKLY;BYSECOND=0;BYDAY=;COUNT=-1", None),
    ] {
        let reading = read(line);
        assert_eq!(reading.events.len(), 2, "{line}");
        assert_eq!(reading.ignored_parts.first().map(|(_, part)| part.as_str()), ignored, "{line}");
    }
}

#[test]
fn an_open_to_do_with_a_date_is_named_unless_it_is_private() {
    let tasks = [
        "Launch|DUE;VALUE=DATE:20300314",
        "Doctor|DUE:20300314|CLASS:PRIVATE",
        "Done|DUE:20300314|STATUS:COMPLETED",
        "Old|DUE:20200314",
        "Some day",
    ];
    let tasks = tasks.map(|task| format!("BEGIN:VTODO|SUMMARY:{task}|END:VTODO")).join("|");
    let reading = ical::read(&file(&tasks, &[event("a", "Quiz", 17)]), &TimeZone::UTC, TODAY).unwrap();
    assert_eq!(Vec::from_iter(reading.task_titles), ["Launch"]);
    assert_eq!(reading.private, 1);
}

#[test]
fn a_copy_is_known_by_its_events_and_not_by_their_uids() {
    let old = first(&[event("1", "Jazz night", 14), event("2", "Quiz", 17)]);
    for (new, expected) in [
        ([event("x", "Jazz night", 15), event("y", "Quiz", 17)], true),
        ([event("1", "Yoga", 4), event("2", "Pilates", 6)], false),
        ([event("x", "Jazz night", 28), event("y", "Quiz", 31)], false),
    ] {
        assert_eq!(is_copy_of(&read_in("Europe/Berlin", &new), &old), expected, "{new:?}");
    }
}

#[test]
fn any_new_title_outdates_a_text_until_the_text_follows_it() {
    let old = first(&[event("a", "Jazz night with Ana", 14)]);
    let announcement = Text::new("Jazz night with Ana is on 14 March!");
    for (title, follower) in [
        ("[CANCELLED] Jazz night with Ana", "Sorry, jazz night on 14 March is cancelled."),
        ("Jazz night with Ana (peruttu)", "Jazz night, 14 March: peruttu"),
        ("❌ Jazz night with Ana", "❌ Jazz night with Ana, 14 March"),
        ("Jazz night", "Jazz night is on 14 March!"),
        ("Blues evening", "Jazz night on 14 March is now a blues evening."),
    ] {
        let new = update(&old, &[event("a", title, 14)]);
        let rename = renames(&new.events[0]).next().unwrap();
        assert_eq!([rename.from, rename.to], ["Jazz night with Ana", title]);
        assert!(rename.old_name_in(&announcement).is_some() && rename.is_dated_in(&announcement), "{title}");
        assert!(!rename.is_followed_by(&announcement) && rename.is_followed_by(&Text::new(follower)), "{title}");
        assert_eq!(moves(&new.events[0]).count(), 0);
        assert_eq!(update(&new, &[event("a", title, 14)]), new, "a repeat keeps it");

        let back = update(&new, &[event("a", "Jazz night with Ana", 14)]);
        assert!(renames(&back.events[0]).all(|rename| rename.is_followed_by(&announcement)), "{title}");
    }
}

#[test]
fn a_new_title_of_one_occurrence_concerns_only_that_day_and_outlasts_the_next_one() {
    let series = format!("{}|RRULE:FREQ=WEEKLY;COUNT=3", event("q", "Pub quiz", 5));
    let with = |title| [series.clone(), format!("{}|RECURRENCE-ID:20300312T190000", event("q", title, 12))];
    let once = update(&first(std::slice::from_ref(&series)), &with("Pub quiz (full)"));
    let twice = update(&once, &with("No pub quiz"));
    let rename = renames(&twice.events[0]).find(|rename| rename.from == "Pub quiz").unwrap();
    assert_eq!(rename.to, "No pub quiz");
    assert_eq!(Vec::from_iter(rename.times().map(|time| time.day.day())), [12]);
}

#[test]
fn a_calendars_zone_is_that_of_most_events() {
    let at = |zone: &str| format!("DTSTART;TZID={zone}:20300314T210000");
    let utc = "DTSTART:20300314T210000Z".to_owned();
    let india = "BEGIN:VTIMEZONE|TZID:Own|BEGIN:STANDARD|DTSTART:16010101T000000|TZOFFSETFROM:+0530|TZOFFSETTO:+0530|\
                 END:STANDARD|END:VTIMEZONE";
    for (head, events, expected) in [
        ("X-WR-TIMEZONE:America/Denver", vec![utc.clone(), utc.clone(), at("Asia/Tokyo")], Some("America/Denver")),
        ("X-WR-TIMEZONE:America/Denver", vec![at("Asia/Tokyo")], Some("Asia/Tokyo")),
        ("", vec![at("Pacific Standard Time")], Some("America/Los_Angeles")),
        ("", vec![at("America/Toronto")], Some("America/New_York")),
        ("X-WR-TIMEZONE:UTC", vec![utc.clone(), at("Etc/UTC")], None),
        ("", vec!["DTSTART:20300314T210000".to_owned()], None),
    ] {
        assert_eq!(own_zone(&file(head, &events), "America/New_York", NOW).as_deref(), expected, "{head} {events:?}");
    }
    let defined = TimeZone::get(&own_zone(&file(india, &[at("Own")]), "UTC", NOW).unwrap()).unwrap();
    assert_eq!(defined.to_offset(NOW).seconds(), 19_800);
}

#[test]
fn another_zone_moves_no_event() {
    let late = "UID:a|SUMMARY:Jazz night|DTSTART;TZID=America/Los_Angeles:20300314T200000|DURATION:PT5H".to_owned();
    let events = [late, event("b", "Floating", 17), "UID:c|SUMMARY:Fair|DTSTART:20300320".to_owned()];
    let mut old =
        updated(&EventCalendar::default(), read_in("America/New_York", &events), &BTreeSet::new(), TODAY, NOW);
    old.zone = "America/New_York".to_owned();
    let reading = read_in("America/Los_Angeles", &events);
    let head = in_zone(&old, "America/Los_Angeles", &reading);
    assert_eq!(titled(&head, "Jazz night").times[0].start.unwrap().hour(), 20);
    assert_eq!(updated(&head, reading, &BTreeSet::new(), TODAY, NOW), head);
}

#[test]
fn a_repetition_that_ends_before_it_starts_is_named_unless_it_is_private_or_long_past() {
    let rule = "RRULE:FREQ=WEEKLY;UNTIL=20200101";
    let events = [
        format!("{}|{rule}", event("a", "Jazz", 14)),
        format!("{}|{rule}|CLASS:PRIVATE", event("b", "Doctor", 14)),
        format!("UID:c|SUMMARY:Quiz|DTSTART:20200102T190000|{rule}"),
    ];
    let reading = read_in("UTC", &events);
    assert!(reading.events.is_empty());
    assert_eq!(Vec::from_iter(reading.empty_series_titles), ["Jazz"]);
}
