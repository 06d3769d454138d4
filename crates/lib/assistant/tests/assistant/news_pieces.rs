//! A note that is about several periods.

use assistant::news::{Reading, pieces, read};
use domain::document::news::News;
use jiff::civil::{Date, date};

/// It is Monday.
const WRITTEN: Date = date(2030, 3, 4);
const BUSINESS: &str = "Heron Lodge";
const OFFER: &str = "Spring offer: 2 nights for £190 in April, book by 9 March.";
const CLOSURE: &str = "The lodge is closed 18-22 March while the roofer works.";

fn reading(text: &str) -> Reading {
    let item = read(text, Some("en"), BUSINESS, WRITTEN);
    Reading::of_business(News { text: text.to_owned(), item }, BUSINESS)
}

#[test]
fn a_closure_or_a_line_with_days_of_its_own_is_a_piece() {
    let supper = "Our harvest supper returns on 28 March.";
    for (first, gap, second) in [
        (OFFER, " ", CLOSURE),
        (CLOSURE, "\n", OFFER),
        (OFFER, " ", "We're closed on 18 March. Sorry!"),
        (OFFER, "\n\n", supper),
    ] {
        assert_eq!(pieces(&format!("{first}{gap}{second}"), Some("en"), BUSINESS, WRITTEN), [first, second]);
    }
}

#[test]
fn sentences_that_need_each_other_stay_together() {
    for text in [
        "Wine tasting on 23 March. Early tickets are on sale until 10 March.",
        "Wine tasting with Noor on 23 March.\nBook by 10 March.",
        "We're closed 18-22 March. We reopen with fresh paint on 25 March.",
        "A sedan wash is $90 until 31 March.\nA sedan wash is $100 from 1 April.",
        "Spring classes:\nGentle morning yoga on 12 March\nStrong evening pilates on 26 March",
        "",
    ] {
        assert_eq!(pieces(text, Some("en"), BUSINESS, WRITTEN), [text]);
    }
}

#[test]
fn the_end_of_its_name_means_the_whole_business() {
    assert_eq!(reading(CLOSURE).news.item.closed.len(), 5);
    for part in ["The garden lodge is closed on Friday.", "The sauna is closed on Friday."] {
        assert!(reading(part).news.item.closed.is_empty(), "{part}");
    }
}

#[test]
fn a_day_that_the_news_names_is_neither_wrong_nor_replaced() {
    let news = reading(&format!("{OFFER} {CLOSURE}"));
    let post = format!("{CLOSURE}\nBook by 9 March – A made bed");
    assert_eq!(news.conflicts(&post, WRITTEN), []);
    assert!(!news.allows_fix(&post, WRITTEN, "9 March", "22 March"));
}

#[test]
fn only_news_about_the_same_thing_corrects_a_day() {
    assert!(reading(OFFER).states_beside("9 March", &reading(CLOSURE)));
    assert!(!reading("The tasting is on 9 March.").states_beside("9 March", &reading("The tasting is on 16 March.")));
}
