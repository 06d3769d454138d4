//! A writer's items against their note, and what a correction does to a post's words.

use assistant::items::{self, ReadItem, ReadNote, Rewording, quotes_instruction};
use assistant::week::notes::Note;
use assistant::week::{Plan, Unreadable, form};
use domain::days::Days;
use domain::document::instruction::Instruction;
use domain::document::news::{Item, Kind, News, ReadBy};
use jiff::civil::{Date, date};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use crate::week_checks::week;

/// The 4th is a Monday.
const fn march(day: i8) -> Date {
    date(2030, 3, day)
}

fn note(text: &str) -> Note {
    Note { id: "01234567-89ab-7def-8123-456789abcdef".parse().unwrap(), text: text.to_owned(), written: march(6) }
}

fn read(text: &str, answered: &Value) -> Option<ReadNote> {
    let plan = Plan::read(&json!({ "items": answered }).to_string()).ok()?;
    items::read(&note(text), &plan.items, Some("en"), "Quay Bakery")
}

/// The item of a note that is all one item.
fn item(words: &str, mut answered: Value) -> Item {
    answered["words"] = json!(words);
    match read(words, &json!([answered])).unwrap().items.remove(0).1 {
        ReadItem::ForCustomers(item) => item,
        ReadItem::Instruction(..) | ReadItem::Wish(_) => panic!("{words}"),
    }
}

#[test]
fn an_items_words_are_its_notes_own_and_the_rest_is_left_over() {
    let text = "Rye  is\n£5.50 and no emoji. Ring the plumber";
    let answered = json!([
        { "words": "rye is £5.50.", "kind": "offer" },
        { "words": "no emoji", "kind": "instruction" },
        { "words": "£5.50 and no emoji", "kind": "news" },
        { "words": "Rye is £5", "kind": "offer" },
        { "words": "Ring the plumber", "kind": "reminder" },
    ]);
    let found = read(text, &answered).unwrap();
    assert_eq!(
        Vec::from_iter(found.items.iter().map(|(place, _)| text.get(place.clone()).unwrap())),
        ["Rye  is\n£5.50", "no emoji"]
    );
    assert_eq!(
        Vec::from_iter(found.left_over.iter().map(|place| text.get(place.clone()).unwrap())),
        [". Ring the plumber"]
    );
}

#[test]
fn impossible_and_doubtful_days_become_a_question() {
    for (words, answered) in [
        ("Tasting soon", json!({ "kind": "event", "from": "2030-02-30" })),
        ("Tasting soon", json!({ "kind": "event", "from": "2030-03-20", "until": "2030-03-19" })),
        ("Tasting soon", json!({ "kind": "event", "until": "2032-03-20" })),
        ("Shut for the floor, Friday the 14th", json!({ "kind": "closure", "closed": ["2030-03-14"] })),
        ("Tasting on 21 March", json!({ "kind": "event", "from": "2030-03-22", "until": "2030-03-22" })),
        ("We are closed 18-22 March", json!({ "kind": "closure", "closed": ["2030-03-18", "2030-03-22"] })),
    ] {
        assert!(item(words, answered.clone()).question.is_some(), "{words} {answered}");
    }
}

#[test]
fn right_days_are_kept_and_a_missing_last_day_is_a_week_away_except_for_plain_news() {
    let closure = item("We are closed 18-22 March", json!({ "kind": "closure", "closed": ["2030-03-18/2030-03-22"] }));
    assert_eq!((closure.closed.len(), closure.days.until, closure.question), (5, Some(march(22)), None));
    assert_eq!(item("Noor has joined us", json!({ "kind": "news" })).days.until, Some(date(2031, 3, 6)));
    assert_eq!(item("Free buns", json!({ "kind": "offer" })).days.until, Some(march(12)));
    assert_eq!(item("Thanks for coming", json!({ "kind": "news", "until": "2030-03-02" })).days.until, Some(march(12)));
    assert_eq!(item("Tastings begin", json!({ "kind": "event", "from": "2030-03-18" })).days.until, Some(march(24)));
    assert_eq!(item("Best rye ever", json!({ "kind": "review", "until": "2030-03-18" })).days, Days::ALL);
}

#[test]
fn the_request_for_items_is_no_answer() {
    let mut week = week();
    week.notes = vec![note("Closed on Friday")];
    let brief = week.brief();
    assert!(brief.contains(&format!("{} (typed on Wednesday, 2030-03-06)", week.notes[0].label())));
    assert_eq!(Plan::read(&brief), Err(Unreadable::IsBrief));
}

#[test]
fn an_instruction_is_quoted_whole_or_by_a_clause() {
    let wish = "Only 3 posts this week please, and mention the apple pie.";
    assert!(quotes_instruction("Fresh rye! only 3 posts this week, please", wish));
    assert!(!quotes_instruction("Try the apple pie this week.", wish));
}

fn news(text: &str, days: Days) -> News {
    News { text: text.to_owned(), item: Item::new(Kind::Event, march(6), days, ReadBy::Person) }
}

/// The reworded post, and its outdated words.
fn reworded(old: &News, new: &News, post: &str) -> (String, Vec<String>) {
    let rewording = Rewording::new(old, new);
    let text = rewording.applied_to(post, march(7));
    assert_eq!(rewording.applied_to(&text, march(7)), text);
    (text, Vec::from_iter(rewording.outdated_in(post, march(7), march(7))))
}

#[test]
fn a_corrected_value_is_replaced_only_if_its_successor_is_certain() {
    for (old, new, post, expected, outdated) in [
        (
            "Pie £5 at 7pm",
            "Pie £6 at 8pm",
            "From 7pm: pie for £5, tea for £2",
            "From 8pm: pie for £6, tea for £2",
            vec![],
        ),
        ("Pie £5", "Pie £5.50", "Pie £5, or a tray: Pie £50", "Pie £5.50, or a tray: Pie £50", vec![]),
        ("Pie £5, tart £6", "Pie £6, tart £7", "A pie is £5", "A pie is £5", vec!["£5"]),
        ("Pie £5", "Pie is back", "Only £5", "Only £5", vec!["£5"]),
        ("Rye is new.", "Rye is new. Try it.", "Hello! Rye is new.", "Hello! Rye is new. Try it.", vec![]),
    ] {
        let (text, found) = reworded(&news(old, Days::ALL), &news(new, Days::ALL), post);
        assert_eq!((text.as_str(), Vec::from_iter(found.iter().map(String::as_str))), (expected, outdated));
    }
}

#[test]
fn a_corrected_day_is_respelled_and_a_relative_one_is_outdated() {
    let on = |day| news("Quiz night", Days::only(march(day)));
    let (text, outdated) = reworded(&on(21), &on(22), "Quiz on Thursday, March 21st");
    assert_eq!((text.as_str(), outdated.len()), ("Quiz on Friday, March 22nd", 0));
    assert_eq!(reworded(&on(8), &on(15), "Quiz tomorrow!").1, ["tomorrow"]);
}

#[test]
fn a_date_beside_tomorrow_is_replaced_only_if_they_agree_afterwards() {
    let on = |day| news("Quiz night", Days::only(march(day)));
    let rewording = Rewording::new(&on(8), &on(15));
    let post = "Tomorrow, March 8, is quiz night.";
    assert_eq!(rewording.moved_to(post, march(7), march(13)), post);
    assert_eq!(rewording.moved_to(post, march(7), march(14)), "Tomorrow, March 15, is quiz night.");
}

#[test]
fn only_spelling_and_replaced_values_leave_what_an_item_says() {
    let old = news("seats $50 each plus fabirc", Days::ALL);
    for (new, is_same) in [
        ("Seats: $55 each, plus fabric.", true),
        ("seats $50 per pair, fabric included", false),
        ("seats $50 plus fabirc", false),
        ("beats $50 each plus fabirc", false),
    ] {
        assert_eq!(items::says_the_same(&old, &news(new, Days::ALL)), is_same, "{new}");
    }
}

#[test]
fn a_weekday_is_replaced_only_where_it_means_the_corrected_day() {
    let on = |day| news("Quiz night", Days::only(march(day)));
    for post in ["We're closed Monday, March 18.", "Yoga is every Monday."] {
        assert_eq!(reworded(&on(11), &on(12), post), (post.to_owned(), vec![]));
    }
    assert_eq!(reworded(&on(11), &on(12), "Quiz on Monday!"), ("Quiz on Tuesday!".to_owned(), vec![]));
    let shared = Rewording::new(&on(11), &on(12)).beside([&on(11)]);
    assert_eq!(shared.applied_to("Closed on March 11", march(7)), "Closed on March 11");
    assert_eq!(Vec::from_iter(shared.outdated_in("Closed on March 11", march(7), march(7))), ["March 11"]);
}

#[test]
fn an_items_words_name_its_corrected_days() {
    let until = |day| Days { from: None, until: Some(day) };
    let spelled = |days: Days| format!("until {}", days.until.unwrap());
    for (words, old, new, expected) in [
        ("pie £5 until apr 20", date(2030, 4, 20), date(2030, 6, 2), "pie £5 until jun 2"),
        ("pie £5 until Friday", march(8), march(9), "pie £5 until Saturday"),
        ("pie £5 until Friday", march(8), march(23), "pie £5 until 2030-03-23"),
        ("pie £5, tasting on March 12", march(20), march(23), "pie £5, tasting on March 12"),
    ] {
        assert_eq!(items::with_own_days(&news(words, until(old)), &news(words, until(new)), "en", &spelled), expected);
    }
}

#[test]
fn a_month_that_is_spelled_as_in_english_gets_no_english_successor() {
    let until = |day| news("Kuchen bis 30. April", Days { from: None, until: Some(day) });
    let old = until(date(2030, 4, 30));
    let new = until(date(2030, 5, 3));
    assert_eq!(items::with_own_days(&old, &new, "de", &|_| "bis 3. Mai".to_owned()), "Kuchen bis 3. Mai");
    let post = "Nur noch bis 30. April!";
    assert_eq!(Rewording::new(&old, &new).in_language("de").applied_to(post, march(7)), post);
}

fn january(day: i8) -> Date {
    date(2027, 1, day)
}

/// An offer from 14 January.
fn offer(text: &str, last: i8) -> News {
    let days = Days { from: Some(january(14)), until: Some(january(last)) };
    News { text: text.to_owned(), item: Item::new(Kind::Offer, january(9), days, ReadBy::Person) }
}

#[test]
fn an_italian_offer_and_its_posts_get_the_new_last_day_in_their_own_words() {
    let old = offer("Salsicce a 9 € al kg dal 14 al 20 gennaio.", 20);
    let new = offer(&items::with_own_days(&old, &offer(&old.text, 22), "it", &|_| String::new()), 22);
    assert_eq!(new.text, "Salsicce a 9 € al kg dal 14 al 22 gennaio.");
    assert!(items::says_the_same(&old, &new));
    let rewording = Rewording::new(&old, &new);
    for post in ["Salsicce in offerta dal 14 al 20 gennaio!", "Salsicce in offerta fino al 20 gennaio."] {
        assert_eq!(rewording.applied_to(post, january(12)), post.replace("20", "22"));
        assert_eq!(rewording.outdated_in(post, january(12), january(12)).len(), 0, "{post}");
    }
}

#[test]
fn the_number_of_a_day_that_has_not_moved_is_not_outdated() {
    let old = offer("Salsicce dal 14 al 20.", 20);
    let rewording = Rewording::new(&old, &offer("Salsicce 14 Jan 2027 – 22 Jan 2027.", 22));
    let outdated = rewording.outdated_in("Solo dal 14 al 20!", january(12), january(12));
    assert!(outdated.contains("20") && !outdated.contains("14"), "{outdated:?}");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_item_has_words_of_its_note_and_possible_days(
        text in "[aé語5£., \n*]{1,40}",
        skipped in 0..20_usize,
        days in prop::collection::vec("(20[23][0-9]-[01][0-9]-[0-3][0-9])?", 3),
        kind in prop::sample::select(vec!["offer", "closure", "event", "review", "instruction"]),
    ) {
        let words: String = text.chars().skip(skipped).collect();
        let answered = json!([{ "words": words, "kind": kind, "from": days[0], "until": days[1], "closed": [days[2]] }]);
        for (place, item) in read(&text, &answered).map(|found| found.items).unwrap_or_default() {
            prop_assert!(text.get(place).is_some_and(|words| words.contains(char::is_alphanumeric)));
            let ReadItem::ForCustomers(item) = item else { continue };
            prop_assert!(!item.days.is_empty() && !item.days.is_over(item.written));
            prop_assert!(item.closed.iter().all(|day| item.days.contains(*day)));
        }
    }

    #[test]
    fn any_notes_fit_the_short_form(notes in prop::collection::vec(("[aé語\"<| \n]{1,10}", 1..400_usize), 0..6)) {
        let mut week = week();
        week.notes = notes.iter().map(|(text, times)| note(&text.repeat(*times))).collect();
        week.instructions = week.notes.iter().map(|note| Instruction { text: note.text.clone(), ..Instruction::default() }).collect();
        form::shorten(&mut week);
        prop_assert!(week.brief().chars().count() <= 10_000);
    }
}
