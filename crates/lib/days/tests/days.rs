//! The examples of `examples.txt`, and what holds for any text.

use std::time::{Duration, Instant};

use days::{Answer, Closure, Direction, Form, Meaning, Period, guess, read};
use jiff::ToSpan as _;
use jiff::civil::{Date, date};

/// It is Wednesday.
const WRITTEN: Date = date(2030, 3, 6);
const EXAMPLES: &str = include_str!("examples.txt");

fn days(period: &Period) -> String {
    let short = |day: Date| day.strftime(if day.year() == 2030 { "%-d.%-m" } else { "%-d.%-m.%y" }).to_string();
    let [from, until] = [period.from, period.until].map(|day| day.map(short).unwrap_or_default());
    if from == until { from } else { format!("{from}-{until}") }
}

fn closure(closure: &Closure) -> String {
    let all = Vec::from_iter(closure.days.iter().copied());
    let runs = all.chunk_by(|one, next| one.tomorrow().is_ok_and(|day| day == *next));
    let runs = runs.map(|run| days(&Period { from: run.first().copied(), until: run.last().copied() }));
    let weekly = closure.weekly.iter().map(|weekday| format!("{weekday:?}"));
    let period = (!closure.weekly.is_empty()).then(|| days(&closure.period));
    Vec::from_iter(runs.chain(weekly).chain(period)).join(" ").trim().to_owned()
}

fn answer<T>(answer: &Answer<T>, show: fn(&T) -> String) -> String {
    match answer {
        Answer::None => "none".to_owned(),
        Answer::These(these) => show(these),
        Answer::Unclear(_) => "?".to_owned(),
    }
}

fn between(first: i8, last: i8) -> Period {
    Period { from: Some(date(2030, 3, first)), until: Some(date(2030, 3, last)) }
}

#[test]
fn the_examples_are_read_as_listed() {
    let mut wrong = Vec::new();
    for row in EXAMPLES.lines().filter(|row| !row.is_empty() && !row.starts_with('#')) {
        let [when, text, ref expected @ ..] = Vec::from_iter(row.split(" | "))[..] else { panic!("{row}") };
        let (day, language) = when.split_once(' ').map_or((when, None), |(day, tag)| (day, Some(tag)));
        let text = text.replace("\\n", "\n");
        let reading = read(&text, language, date(2030, 3, day.parse().unwrap()));
        let found = [
            answer(&reading.closed("Heron Lodge"), closure),
            answer(&reading.period(), days),
            answer(&reading.true_on(), days),
        ];
        if found != expected {
            wrong.push(format!("{row}\n  found: {}", found.join(" | ")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_mention_has_its_words_and_no_day_between_those_of_a_list() {
    let text = "Closed on 18 and 25 March. Back Tuesday! Buns every Saturday, as you saw yesterday.";
    let reading = read(text, None, WRITTEN);
    let found = reading.mentions().iter().map(|one| (text.get(one.span.clone()).unwrap(), one.meaning.clone()));
    let expected = [
        ("18", Meaning::Days(between(18, 18))),
        ("25 March", Meaning::Days(between(25, 25))),
        ("Tuesday", Meaning::Days(between(26, 26))),
        ("Saturday", Meaning::Habit),
        ("yesterday", Meaning::Past),
    ];
    assert_eq!(Vec::from_iter(found), expected);
    let are_relative = Vec::from_iter(reading.mentions().iter().map(|one| one.is_relative));
    assert_eq!(are_relative, [false, false, false, false, true]);
}

#[test]
fn a_question_offers_the_likeliest_days() {
    let choices = |text| read(text, None, WRITTEN).closed("");
    assert_eq!(choices("Closed next Friday."), Answer::Unclear(vec![between(8, 8), between(15, 15)]));
    assert_eq!(choices("Closed on Friday 14 March."), Answer::Unclear(vec![between(14, 14), between(15, 15)]));
    assert_eq!(choices("Closed Monday to Friday."), Answer::Unclear(vec![between(11, 15), between(6, 8)]));
}

#[test]
fn a_request_may_look_back_and_needs_no_word_before_its_day() {
    let first = |text, direction| guess(text, WRITTEN, direction).first().map(|one| (one.form, one.readings[0]));
    let may = (date(2029, 5, 1), date(2029, 5, 31));
    assert_eq!(first("May", Direction::Past), Some((Form::Month { has_year: false }, may)));
    assert_eq!(first("Fri", Direction::Past), Some((Form::Weekday, (date(2030, 3, 1), date(2030, 3, 1)))));
    assert_eq!(first("the last 7 days", Direction::Future), Some((Form::Length, (date(2030, 2, 28), WRITTEN))));
}

fn assert_in_order<T>(answer: Answer<T>, period: fn(T) -> Period, text: &str) {
    let periods = match answer {
        Answer::None => Vec::new(),
        Answer::These(these) => vec![period(these)],
        Answer::Unclear(choices) => choices,
    };
    assert!(periods.iter().all(|one| one.from.zip(one.until).is_none_or(|(from, until)| from <= until)), "{text}");
}

#[test]
fn any_text_gives_whole_characters_and_days_in_order() {
    let words = Vec::from_iter(EXAMPLES.split_whitespace().chain(["İ", "e\u{301}", "\n", "9999-12-31", "0000-01-01"]));
    let mut random = fastrand::Rng::with_seed(1);
    for _ in 0..5_000 {
        let mut text = String::new();
        for _ in 0..random.usize(1..6) {
            for word in words.iter().skip(random.usize(..words.len())).take(random.usize(1..5)) {
                text.extend([word, [" ", " ", " ", " ", "", "-"][random.usize(..6)]]);
            }
        }
        let written = WRITTEN + random.i32(0..1_500).days();
        let reading = read(&text, [None, Some("en-GB"), Some("de"), Some("pl")][random.usize(..4)], written);
        for mention in reading.mentions() {
            assert!(text.get(mention.span.clone()).is_some_and(|words| !words.is_empty()), "{text}");
            match mention.meaning.clone() {
                Meaning::Days(period) => assert_in_order(Answer::These(period), |period| period, &text),
                Meaning::Unclear(choices) => assert_in_order(Answer::Unclear(choices), |period| period, &text),
                Meaning::Habit | Meaning::Past => {}
            }
        }
        assert!(reading.mentions().is_sorted_by_key(|mention| mention.span.start), "{text}");
        assert_in_order(reading.period(), |period| period, &text);
        assert_in_order(reading.true_on(), |period| period, &text);
        assert_in_order(reading.closed(""), |closure| closure.period, &text);
        if let Answer::These(closure) = reading.closed("") {
            assert!(closure.days.iter().all(|day| *day >= written), "{text}");
        }
        let guesses = guess(&text, written, Direction::Past);
        assert!(guesses.iter().flat_map(|one| &one.readings).all(|(first, last)| first <= last), "{text}");
    }
}

#[test]
fn the_time_grows_with_the_length_and_no_faster() {
    for piece in ["Closed on Friday. ", "18, ", "closed 1 May and ", "Friday\n", "the ", "1/", "a-", "closed, "] {
        let time = |bytes: usize| {
            let text = piece.repeat(bytes / piece.len());
            let start = Instant::now();
            let reading = read(&text, None, WRITTEN);
            let _ = (reading.closed(""), reading.period(), reading.true_on());
            start.elapsed()
        };
        let limit = time(5_000) * 100 + Duration::from_secs(1);
        assert!(time(100_000) < limit, "{piece}");
    }
}
