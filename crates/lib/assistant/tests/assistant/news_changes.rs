//! A price that changes on a day, and a closed day that a post invites people for.

use assistant::news::Reading;
use assistant::week::{Checker, Plan, Source};
use domain::days::Days;
use domain::document::news::{Item, Kind, News, ReadBy};
use domain::document::planned_draft::{Topic, TopicKind};
use facts::Index;
use jiff::civil::{Date, date};
use serde_json::json;

use crate::week_checks::week;

const WRITTEN: Date = date(2030, 1, 7);
const BEFORE: Date = date(2030, 1, 22);
const AFTER: Date = date(2030, 2, 4);
const RISE: &str = "From February 1 a haircut goes from $30 to $32.";

fn from_february(text: &str, until: Date) -> Reading {
    let days = Days { from: Some(date(2030, 2, 1)), until: Some(until) };
    Reading::new(News { text: text.to_owned(), item: Item::new(Kind::News, WRITTEN, days, ReadBy::Writer) })
}

const PRICES: &str = "Haircut: $30\nShave: $20\nColour: $60";

fn index(text: &str) -> Index {
    Index::new(&[facts::Source { text, ..facts::Source::default() }])
}

fn lasting(text: &str, known: &Index, earlier: &[&Reading]) -> Reading {
    from_february(text, Item::latest_end(WRITTEN)).after(earlier, || known)
}

/// The prices that the news wants in the post.
fn expected(news: &Reading, post: &str, day: Date) -> Vec<String> {
    let found = news.conflicts(post, day);
    assert!(found.iter().all(|one| one.closed_date.is_none()), "a price in news holds no scheduled post: {post}");
    found.into_iter().map(|one| one.expected.unwrap()).collect()
}

#[test]
fn only_the_new_price_holds_from_the_day_of_a_change() {
    let news = lasting(RISE, &index(PRICES), &[]);
    let rows = [
        ("A haircut is $30.", AFTER, Some("$32")),
        ("A haircut is $35.", AFTER, Some("$32")),
        ("From February 1 a haircut is $35.", AFTER, Some("$32")),
        ("From February 1 a haircut is $35.", BEFORE, Some("$32")),
        ("From February 1 a haircut is $30.", BEFORE, Some("$32")),
        ("A haircut is $30.", BEFORE, None),
        ("A haircut is $30 until January 31.", BEFORE, None),
        ("A haircut is $30. From February 1 it is $32.", BEFORE, None),
        ("A haircut is still $30, so book before February 1.", BEFORE, None),
        ("Get a haircut for $30 before the price goes up on February 1.", BEFORE, None),
        ("A haircut is $32.", AFTER, None),
        ("A haircut was $30, now $32.", AFTER, None),
        ("A haircut is now $32, up from $30.", AFTER, None),
        ("A shave is $30.", AFTER, None),
        ("A kids haircut is $30.", AFTER, None),
        (RISE, BEFORE, None),
        (RISE, AFTER, None),
    ];
    let wrong = rows.into_iter().filter(|(post, day, right)| expected(&news, post, *day) != right.as_slice());
    assert_eq!(Vec::from_iter(wrong), []);
}

#[test]
fn the_known_prices_tell_a_change_from_a_range_in_each_language() {
    // an item, another one, and a note and a post in which OLD and NEW stand for prices
    let languages = [
        ("Haircut", "Shave", "From February 1 a haircut goes from OLD to NEW.", "A haircut is OLD."),
        (
            "Haarschnitt",
            "Rasur",
            "Ab dem 1. Februar geht der Haarschnitt von OLD auf NEW.",
            "Der Haarschnitt kostet OLD.",
        ),
        (
            "Coupe homme",
            "Coupe enfant",
            "À partir du 1er février, la coupe homme passe de OLD à NEW.",
            "La coupe homme coûte OLD.",
        ),
        (
            "Corte de pelo",
            "Afeitado",
            "A partir del 1 de febrero el corte de pelo va de OLD a NEW.",
            "El corte de pelo cuesta OLD.",
        ),
        ("Taglio", "Barba", "Dal 1 febbraio il taglio passa da OLD a NEW.", "Il taglio costa OLD."),
    ];
    // the item's listed prices, the note's two, and whether that is a change. The other item costs 20 €
    let cases = [
        ("30 €", "30 €", "32 €", true),
        ("30 €", "30 €", "75 €", true),
        ("30 €", "30 €", "12 €", true),
        ("30 €", "30 €", "20 €", true),
        ("30 € | 35 €", "30 €", "35 €", false),
        ("32 €", "30 €", "35 €", false),
        ("35 €", "30 €", "35 €", false),
        ("30 €", "20 €", "22 €", false),
    ];
    let mut wrong = Vec::new();
    for (item, other, note, post) in languages {
        for (listed, old, new, is_change) in cases {
            let rows = listed.split(" | ").map(|price| format!("{item}: {price}"));
            let list = Vec::from_iter(rows.chain([format!("{other}: 20 €"), "Henna: 60 €".to_owned()])).join("\n");
            let note = note.replace("OLD", old).replace("NEW", new);
            let news = lasting(&note, &index(&list), &[]);
            let found = |price: &str, day: Date| expected(&news, &post.replace("OLD", price), day);
            let all = [found(old, AFTER), found(old, BEFORE), found(new, AFTER)];
            if all != [Vec::from_iter(is_change.then(|| new.to_owned())), Vec::new(), Vec::new()] {
                wrong.push(format!("{note} with {listed}: {all:?}"));
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn two_prices_change_nothing_unless_the_first_is_the_items_own() {
    let rows = [
        ("", RISE),
        ("Haircut: from $30\nShave: $20\nColour: $60", RISE),
        (PRICES, "From February 1 a haircut is $30 or $32."),
        (PRICES, "From February 1 a haircut is $30 instead of $28."),
        (PRICES, "From February 1 a haircut rises from $30 by $5."),
        (PRICES, "From February 1 a haircut is $30\n→ $45 with a shave"),
        (PRICES, "From February 1 a kids haircut goes from $30 to $32."),
        (PRICES, "From February 1 a gift card goes from $30 to $32."),
        (PRICES, "From February 1 a haircut is $30 and a massage is $32."),
    ];
    let warns = |(list, note): &(&str, &str)| {
        !expected(&lasting(note, &index(list), &[]), "A haircut is $30.", AFTER).is_empty()
    };
    assert_eq!(Vec::from_iter(rows.into_iter().filter(warns)), []);
}

#[test]
fn up_to_and_an_arrow_lead_to_a_new_price_but_a_dash_does_not() {
    let known = index("Cakes: $30\nPies: $20\nTarts: $60");
    let wanted = |prices: &str| {
        expected(&lasting(&format!("From February 1 cakes {prices}."), &known, &[]), "Cakes are $30.", AFTER).concat()
    };
    let notes = ["go from $30 up to $45", "$30 → $45", "$30 -> $45", "$30->$45", "$30-$45"];
    assert_eq!(notes.map(wanted), ["$45", "$45", "$45", "$45", ""]);
}

#[test]
fn the_amount_of_a_rise_is_no_price() {
    let known = index(PRICES);
    let wanted = |note: &str| expected(&lasting(note, &known, &[]), "A haircut is $32.", AFTER).concat();
    let notes = ["Putting the haircut up by $2 from February", "Putting the haircut up to $35 from February"];
    assert_eq!(notes.map(wanted), ["", "$35"]);
}

#[test]
fn earlier_news_and_an_edited_list_know_a_price_too() {
    let known = index(PRICES);
    let second = "From February 1 a haircut goes from $32 to $36.";
    let first = lasting(RISE, &known, &[]);
    assert_eq!(expected(&lasting(second, &known, &[&first]), "A haircut is $32.", AFTER), ["$36"]);
    assert_eq!(expected(&lasting(second, &known, &[]), "A haircut is $32.", AFTER), [""; 0]);

    let text = PRICES.replace("$30", "$32");
    let replaced = facts::replaced_values(facts::Source { text: PRICES, ..facts::Source::default() }, &text);
    let edited = Index::new(&[facts::Source { text: &text, replaced: &replaced, ..facts::Source::default() }]);
    assert_eq!(expected(&lasting(RISE, &edited, &[]), "A haircut is $30.", AFTER), ["$32"]);
}

#[test]
fn the_new_price_may_take_the_old_ones_place_once_it_holds() {
    let news = lasting(RISE, &index(PRICES), &[]);
    let allows = |day: Date| news.allows_fix("A haircut is $30.", day, "$30", "$32");
    assert_eq!([BEFORE, AFTER].map(allows), [false, true]);
    assert!(!news.allows_fix("A haircut is $32.", AFTER, "$32", "$30"));
}

#[test]
fn the_start_of_an_item_is_no_event_that_is_over() {
    let past = |until: Date, support: &[&str], source: &str| {
        let mut week = week();
        let item = from_february(RISE, until);
        let news = item.source("01234567-89ab-7def-8123-456789abcdef".parse().unwrap(), String::new());
        let mut own = Topic { kind: TopicKind::Idea, ..news.topic.clone() };
        RISE.clone_into(&mut own.source.text);
        week.sources.extend([news, Source::new(own, WRITTEN, (None, None))]);
        let post = json!({ "format": "offer", "text": "A haircut is $32.", "support": support, "source": source });
        Checker::new(&week).check(&Plan::read(&post.to_string()).unwrap().posts[0], AFTER, &[]).past
    };
    let with_page = [RISE, "Priya Nandakumar runs the ovens, and trained in Lyon."];
    let latest = Item::latest_end(WRITTEN);
    let ended = date(2030, 2, 3);
    // it rests mainly on a page, on the item, or on the draft in the owner's words
    for (support, source) in [(&with_page[..], "S2"), (&[RISE], "S3"), (&[RISE], "S4")] {
        assert_eq!([latest, ended].map(|until| past(until, support, source)), [None, Some(ended)], "{source}");
    }
    assert_eq!(past(latest, &[RISE, "The supper is on 3 October 2029."], "S1"), Some(date(2029, 10, 3)));
}

#[test]
fn a_post_that_says_open_of_a_closed_day_is_found_whatever_leads_to_the_day() {
    let closed = date(2030, 1, 21);
    let mut item = Item::new(Kind::Closure, WRITTEN, Days::only(closed), ReadBy::Writer);
    item.closed.insert(closed);
    let news = Reading::new(News { text: "We're closed Monday January 21 for MLK Day.".to_owned(), item });
    let rows = [
        ("Come by Monday January 21, we are open all day!", true),
        ("Stop by Monday January 21 – we're open!", true),
        ("We are open on Monday January 21.", true),
        ("Kommt am Montag, 21. Januar vorbei, wir haben geöffnet!", true),
        ("Ven el lunes 21 de enero, ¡abrimos todo el día!", true),
        ("Passez lundi 21 janvier, nous sommes ouverts !", true),
        ("Come by Tuesday January 22, we are open all day!", false),
        ("Book online by Monday January 21.", false),
        ("Book by Monday January 21, we are open on Saturday.", false),
        ("We are open until Monday January 21.", false),
        ("Until Monday January 21, we are open as usual.", false),
        ("Good news: until Monday January 21, we are open as usual.", false),
    ];
    let is_found = |post: &str| !news.conflicts(post, date(2030, 1, 16)).is_empty();
    assert_eq!(Vec::from_iter(rows.into_iter().filter(|(post, expected)| is_found(post) != *expected)), []);

    // only a date makes it certain enough to hold the post
    let held_for = |post: &str| news.conflicts(post, date(2030, 1, 17))[0].closed_date;
    let posts = [rows[0].0, rows[2].0, "We are open on Monday."];
    assert_eq!(posts.map(held_for), [Some(closed), Some(closed), None]);
}
