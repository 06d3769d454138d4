//! How long the owner's news holds, what it contradicts, and what it makes true.

use assistant::news::{self, Reading};
use domain::days::Days;
use domain::document::fact::Fact;
use domain::document::news::{Item, Kind, News, ReadBy};
use jiff::civil::{Date, date};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

/// It is Monday.
const WRITTEN: Date = date(2030, 3, 4);

const fn march(day: i8) -> Date {
    date(2030, 3, day)
}

fn item(text: &str, language: &str) -> Item {
    news::read(text, Some(language), "", WRITTEN)
}

/// With the days that it gets by itself.
fn reading(text: &str) -> Reading {
    Reading::new(News { text: text.to_owned(), item: news::read(text, None, "", WRITTEN) })
}

/// Compares all rows, so that one run shows every wrong one.
fn assert_rows<T: PartialEq + std::fmt::Debug>(rows: impl IntoIterator<Item = (String, T, T)>) {
    let wrong: Vec<_> = rows.into_iter().filter(|(_, found, expected)| found != expected).collect();
    assert!(wrong.is_empty(), "found, then expected: {wrong:?}");
}

#[test]
fn news_holds_until_its_last_day_or_for_a_week() {
    let rows = [
        ("Noor has joined our kitchen team.", "en", 10),
        ("We're closed on Thursday. Sorry!", "en", 7),
        ("Half-price soup today", "en", 4),
        ("Soup and a roll for £6. We're closed on Thursday.", "en", 10),
        ("Tasting on Saturday, 23 March", "en", 23),
        ("Free coffee on Tuesday next week", "en", 12),
        ("Two for one until the end of the month", "en", 31),
        ("We won a prize on 2 March.", "en", 10),
        ("Am Donnerstag haben wir geschlossen.", "de", 7),
        ("Menú especial hasta el 15 de marzo", "es", 15),
        ("新しいスタッフが入りました", "ja", 10),
    ];
    assert_rows(rows.map(|(text, language, day)| (text.to_owned(), item(text, language).days.until, Some(march(day)))));
}

#[test]
fn only_whole_days_of_the_whole_business_are_closed() {
    let rows: &[(&str, &[i8])] = &[
        ("We're closed on Thursday", &[7]),
        ("Closed tomorrow for a wedding", &[5]),
        ("Because of a wedding we're closed on Friday and Saturday.", &[8, 9]),
        ("The shop is shut on Thursday, back on Friday", &[7]),
        ("Quiz on Friday, closed on Thursday", &[7]),
        ("New lunch deal for $8, and we close on Thursday, March 14", &[14]),
        ("Heads up: we're closed on Thursday, March 7.", &[7]),
        ("Unfortunately we're closed on Thursday", &[7]),
        ("Leider haben wir am Donnerstag geschlossen.", &[7]),
        ("Closed until Wednesday", &[4, 5, 6]),
        ("We are closed from 11 March to 13 March.", &[11, 12, 13]),
        ("Closed 11–13 March", &[11, 12, 13]),
        ("Am Donnerstag bleibt der Laden geschlossen.", &[7]),
        ("Wir haben am Donnerstag wegen Inventur geschlossen.", &[7]),
        ("El jueves estamos cerrados por una boda.", &[7]),
        ("Nous sommes fermés jeudi pour un mariage.", &[7]),
        ("The terrace is closed on Thursday", &[]),
        ("Registration closes on Friday", &[]),
        ("We close at 3pm on Thursday", &[]),
        ("We're not closed on Thursday after all", &[]),
    ];
    let closed = |text: &str| Vec::from_iter(reading(text).news.item.closed.iter().map(|day| day.day()));
    assert_rows(rows.iter().map(|(text, days)| ((*text).to_owned(), closed(text), days.to_vec())));
}

#[test]
fn news_contradicts_a_post_by_the_day_on_which_it_goes_out() {
    let closure = "We're closed on Thursday.";
    let price = "The seeded rye costs £4.50 this week.";
    let rows = [
        (closure, "Join our quiz on Thursday!", 5, Some("Thursday")),
        (closure, "Join our quiz on Thursday!", 8, None),
        (closure, "Join our quiz on 7 March!", 5, Some("7 March")),
        (closure, "Join our quiz on Thursday, 14 March!", 5, None),
        (closure, "Warm buns are waiting today.", 7, Some("today")),
        (closure, "Warm buns are waiting today.", 6, None),
        (closure, "Warm buns are waiting tomorrow.", 6, Some("tomorrow")),
        (closure, "We're open every day, 11am to 10pm.", 5, None),
        (closure, "We're open until 10pm.", 7, Some("10pm")),
        (closure, "We're open until 10pm.", 6, None),
        (closure, "Our bread is baked every day.", 5, None),
        (closure, "Quince tart is back this week.", 5, None),
        (closure, "No buns on Thursday: we're closed on Thursday.", 5, None),
        (closure, "Closed today, see you tomorrow!", 7, None),
        (price, "Our seeded rye costs £5.20.", 6, Some("£5.20")),
        (price, "Our seeded rye costs £4.50.", 6, None),
        (price, "A cardamom bun costs £3.80.", 6, None),
    ];
    assert_rows(rows.map(|(news, post, day, expected)| {
        let found = reading(news).conflicts(post, march(day)).first().and_then(|one| post.get(one.span.clone()));
        (format!("{post} on the {day}th"), found, expected)
    }));
    assert_eq!(reading(price).conflicts("Our seeded rye costs £5.20.", date(2030, 4, 1)), []);
}

#[test]
fn news_backs_its_own_values_and_nothing_else() {
    let news = reading("Lunch deal: a slice and a drink for $8. We're closed on Thursday.");
    let rows = [
        ("Our new lunch deal is just $8.", "$8", true),
        ("We'll be shut on Thursday, March 7.", "March 7", true),
        ("We're closed on Thursday.", "closed on Thursday", true),
        ("Our new lunch deal is just $6.", "$6", false),
        ("The tiramisu is $8.", "$8", false),
        ("We're closed on March 14.", "March 14", false),
        ("Our lunch deal is nut-free.", "nut-free", false),
        ("Join our lunch on Thursday.", "Thursday", false),
    ];
    assert_rows(
        rows.map(|(statement, words, expected)| (statement.to_owned(), news.backs(statement, words), expected)),
    );
}

#[test]
fn news_goes_out_before_its_day_and_its_relative_words_are_stale() {
    let days = ["Closed tomorrow", "Quiz on Monday", "Quiz on Friday", "Noor has joined us"];
    assert_eq!(days.map(|text| reading(text).post_by()), [4, 4, 5, 5].map(march));
}

const RISE: &str = "From April 1 the sedan wash goes up to $100.";

#[test]
fn a_start_is_no_end_and_a_new_price_stays() {
    let april = |day: i8| date(2030, 4, day);
    let stays = (Some(april(1)), date(2031, 3, 4));
    let rows = [
        (RISE, "en", stays),
        ("Starting Monday, 1 April, a wash is $100.", "en", stays),
        ("A wash is $100 as of next month.", "en", stays),
        ("New prices from April. A wash is $100.", "en", stays),
        ("From 1 April we open at 8am on Sundays.", "en", stays),
        ("Ab dem 1. April kostet die Wäsche 100 €.", "de", stays),
        ("A partir del 1 de abril el lavado cuesta 100 €.", "es", stays),
        ("À partir du 1er avril, le lavage coûte 100 €.", "fr", stays),
        ("A partir do dia 1 de abril, a lavagem custa R$ 100.", "pt", stays),
        ("Dal 1 aprile il lavaggio costa 100 €.", "it", stays),
        ("Vanaf 1 april kost een wasbeurt € 100.", "nl", stays),
        ("Noor joins us from 1 April.", "en", (Some(april(1)), april(7))),
        ("A wash is $50 from April 1 to April 14.", "en", (Some(april(1)), april(14))),
        ("Vom 1. bis 14. April kostet die Wäsche 50 €.", "de", (Some(april(1)), april(14))),
        ("A wash is $50 until April 14.", "en", (None, april(14))),
        ("Washes from $50 on Friday.", "en", (None, march(8))),
        ("Our course starts on 1 April and costs £120.", "en", stays),
    ];
    assert_rows(rows.map(|(text, language, expected)| {
        let Days { from, until } = item(text, language).days;
        // a single day is no start
        (text.to_owned(), (from.filter(|_| from != until), until.unwrap_or(WRITTEN)), expected)
    }));
}

#[test]
fn news_contradicts_only_what_is_said_of_its_days() {
    let classes = "No classes on Thursday.";
    let off = "Classes on Thursday are off.";
    let april = date(2030, 4, 10);
    let rows = [
        (RISE, "The sedan wash is $90.", march(5), None),
        (RISE, "The sedan wash is still $90 in March.", march(5), None),
        (RISE, "The sedan wash is $90 until March 31 and $100 from April 1.", march(5), None),
        (RISE, "The sedan wash is $90 before it goes up on April 1.", march(5), None),
        (RISE, "From March 5 the sedan wash is $90.", march(5), None),
        (RISE, "The sedan wash is $100 on April 20.", april, None),
        (RISE, "From April 1 the sedan wash is $95.", march(5), Some("$95")),
        (RISE, "From May 1 the sedan wash is $100.", march(5), Some("May 1")),
        (RISE, "The sedan wash is $90.", april, Some("$90")),
        ("Ab dem 1. April kostet die Autowäsche 100 €.", "Die Autowäsche kostet im März noch 90 €.", march(5), None),
        ("Ab dem 1. April kostet die Autowäsche 100 €.", "Die Autowäsche kostet 90 €.", april, Some("90 €")),
        ("The seeded rye costs £4.50 this week.", "From 1 April our seeded rye costs £5.20.", march(5), None),
        (classes, "Join our classes on Thursday!", march(5), Some("Join our classes on Thursday!")),
        (classes, "Join our class today!", march(7), Some("Join our class today!")),
        (classes, "Join our class on 7 March!", march(5), Some("Join our class on 7 March!")),
        (classes, "Join our class today!", march(6), None),
        (classes, "Join our classes on Friday!", march(5), None),
        (classes, "Join our classes on Thursday, 14 March!", march(5), None),
        (classes, "Sorry, no classes on Thursday.", march(5), None),
        (classes, "Classes on Thursday are off.", march(5), None),
        (classes, "Classes will be off on Thursday.", march(5), None),
        (classes, "Our class on Thursday is off.", march(5), None),
        (classes, "Classes on Thursday are cancelled.", march(5), None),
        (classes, "Classes on Thursday are on.", march(5), Some("Classes on Thursday are on.")),
        (off, off, march(5), None),
        (off, classes, march(5), None),
        (classes, "Thursday's class moves to Friday.", march(5), None),
        (classes, "Classes run on Tuesday and Friday, but not on Thursday.", march(5), None),
        ("Quiz night on Friday at 7pm.", "No phones at quiz night on Friday.", march(5), None),
        (classes, "Come for a coffee on Thursday!", march(5), None),
        ("No classes on 7 March.", "Classes are on 14 March.", march(5), None),
        ("Am Donnerstag gibt es keinen Kurs.", "Heute ist wieder Kurs!", march(7), Some("Heute ist wieder Kurs!")),
        ("El jueves no hay clases.", "Hoy hay clases en el estudio", march(7), Some("Hoy hay clases en el estudio")),
        ("Pas de cours jeudi.", "Venez au cours demain", march(6), Some("Venez au cours demain")),
        ("Não há aulas na quinta-feira.", "Hoje temos aulas", march(7), Some("Hoje temos aulas")),
    ];
    assert_rows(rows.map(|(news, post, day, expected)| {
        let found = reading(news).conflicts(post, day).first().and_then(|one| post.get(one.span.clone()));
        (format!("{news} / {post} on {day}"), found, expected)
    }));
}

#[test]
fn a_later_price_is_backed_and_offered_only_for_its_days() {
    let news = reading(RISE);
    let april = date(2030, 4, 10);
    let rows = [
        ("The sedan wash is $100.", march(5), false),
        ("The sedan wash is $100 in March.", march(5), false),
        ("The sedan wash is $100.", april, true),
        ("The sedan wash is $100 from April.", march(5), true),
        ("Our prices change on April 1. The sedan wash will be $100.", march(5), true),
    ];
    assert_rows(rows.map(|(post, day, expected)| {
        let statement = post.rsplit(". ").next().unwrap();
        (post.to_owned(), news.backs_on(post, day, statement, "$100"), expected)
    }));
    let rows = [
        ("The sedan wash is $90 in March.", march(5), ("$90", "$100"), false),
        ("The sedan wash is $90 in March.", march(5), ("March", "April 1"), false),
        ("The sedan wash will be $100.", march(5), ("$100", "$90"), false),
        ("The sedan wash is $80.", march(5), ("$80", "$90"), true),
        ("The sedan wash is $90.", april, ("$90", "$100"), true),
        ("From May 1 the sedan wash is $100.", march(5), ("May 1", "April 1"), true),
    ];
    assert_rows(rows.map(|(post, day, (words, right), expected)| {
        (format!("{post} {right}"), news.allows_fix(post, day, words, right), expected)
    }));
}

#[test]
fn days_that_cant_be_told_are_a_question_and_close_nothing() {
    for (text, language) in [
        ("We're closed on Tuesday the 11th.", "en"),
        ("A wash is $100 after March 31.", "en"),
        ("A wash is $90 until March 31 and $100 from April 1.", "en"),
        ("The wash goes up to $100 on April 1.", "en"),
        ("Am Samstag steigt unsere Party, Eintritt 5 €.", "de"),
    ] {
        let item = item(text, language);
        assert!(item.question.is_some() && item.closed.is_empty() && item.days.is_all(), "{text}: {item:?}");
    }
}

#[test]
fn news_of_version_0_6_keeps_its_last_day_and_asks_about_closed_days_that_cant_be_read() {
    let old = |text: &str| {
        let fact = Fact { text: format!("[News] 2030-03-04/2030-03-19\n{text}"), ..Fact::default() };
        news::of(&fact, "").unwrap()
    };
    let News { text, item } = old("We're closed 18-22 March.");
    assert_eq!(text, "We're closed 18-22 March.");
    assert_eq!(item.days.until, Some(march(19)));
    assert_eq!(Vec::from_iter(item.closed), [march(18), march(19)]);
    let unclear = old("We're closed on Tuesday the 11th.").item;
    assert!(unclear.question.is_some() && unclear.days.until == Some(march(19)));
}

#[test]
fn stored_days_count_whatever_the_words_say() {
    let mut item = Item::new(Kind::Closure, WRITTEN, Days::only(march(25)), ReadBy::Writer);
    item.closed.insert(march(25));
    let news = Reading::new(News { text: "25. nieczynne, nowa podłoga".to_owned(), item });
    let found = news.conflicts("Tasting on 25 March at 6pm.", march(20));
    assert_eq!(Vec::from_iter(found.iter().map(|one| one.closed_date)), [Some(march(25))]);
    let told = news.source("01234567-89ab-7def-8123-456789abcdef".parse().unwrap(), String::new()).topic.source.text;
    assert!(told.ends_with("(Closed: Monday, 25 March 2030)"), "{told}");
}

#[test]
fn news_is_repeated_only_while_all_of_its_words_hold() {
    let rows = [
        ("The Weir Trio plays on Saturday, March 23 at 9pm.", Some(march(22))),
        ("We're closed from 20 to 27 April.", Some(date(2030, 4, 19))),
        ("Soup is $4 this Thursday only, and the Weir Trio plays Saturday March 23.", None),
        ("We're closed tomorrow. The Weir Trio plays on March 23.", None),
    ];
    assert_rows(rows.map(|(text, eve)| (text.to_owned(), reading(text).reminder_day(), eve)));
}

fn any_text() -> impl Strategy<Value = String> {
    let word = "closed|until|from|after|goes up to|no|April|Thursday|tomorrow|next week|31 February|3/4|9–12 March|2031|£4|3pm|the|and|é語|[,.?\n–]";
    prop::collection::vec(word, 1..14).prop_map(|words| words.join(" "))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_news_is_read_within_its_days(text in any_text(), post in any_text()) {
        let item = item(&text, "en");
        let latest = Item::latest_end(WRITTEN);
        prop_assert!(item.question.is_some() || item.days.until.is_some_and(|until| (WRITTEN..=latest).contains(&until)));
        prop_assert!(!item.days.is_empty() && item.closed.iter().all(|day| *day >= WRITTEN && !item.days.is_over(*day)));
        let reading = Reading::new(News { text, item });
        prop_assert!(reading.post_by() >= WRITTEN && reading.news.holds_on(reading.post_by()));
        prop_assert!(!reading.backs_on(&post, WRITTEN, &post, "£4") || reading.backs(&post, "£4"));
        for conflict in reading.conflicts(&post, WRITTEN) {
            prop_assert!(post.get(conflict.span).is_some() && post.get(conflict.sentence).is_some());
        }
    }
}
