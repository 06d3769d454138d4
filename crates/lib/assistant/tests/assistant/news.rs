//! How long the owner's news holds, what it contradicts, and what it makes true.

use assistant::by_rules::news::{Reading, likely_end};
use domain::document::news::News;
use jiff::civil::{Date, date};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

/// It is Monday.
const WRITTEN: Date = date(2030, 3, 4);

const fn march(day: i8) -> Date {
    date(2030, 3, day)
}

fn reading(text: &str) -> Reading {
    Reading::new(News { text: text.to_owned(), written: WRITTEN, until: march(31) })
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
    assert_rows(rows.map(|(text, language, day)| (text.to_owned(), likely_end(text, language, WRITTEN), march(day))));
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
    let closed = |text: &str| Vec::from_iter(reading(text).closed.iter().map(|day| day.day()));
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
        (closure, "We're open every day, 11am to 10pm.", 5, Some("every day")),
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

fn any_text() -> impl Strategy<Value = String> {
    let word = "closed|until|Thursday|tomorrow|next week|31 February|3/4|9–12 March|2031|£4|3pm|the|and|é語|[,.?\n–]";
    prop::collection::vec(word, 1..14).prop_map(|words| words.join(" "))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_news_is_stored_whole_and_read_within_its_days(text in any_text(), post in any_text()) {
        let news = News { text: text.trim().to_owned(), written: WRITTEN, until: likely_end(&text, "en", WRITTEN) };
        prop_assert!((WRITTEN..=date(2031, 3, 4)).contains(&news.until));
        prop_assert_eq!(News::of(&news.marked()), Some(news.clone()));
        prop_assert_eq!(News::of(&text), None);
        let reading = Reading::new(news.clone());
        prop_assert!(reading.closed.iter().all(|day| (WRITTEN..=news.until).contains(day)));
        prop_assert!((WRITTEN..=news.until).contains(&reading.post_by()));
        for conflict in reading.conflicts(&post, WRITTEN) {
            prop_assert!(post.get(conflict.span).is_some() && post.get(conflict.sentence).is_some());
        }
    }
}
