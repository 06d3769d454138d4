//! A price that changes on a day, and a closed day that a post invites people for.

use assistant::news::Reading;
use assistant::week::{Checker, Plan, Source};
use domain::days::Days;
use domain::document::news::{Item, Kind, News, ReadBy};
use domain::document::planned_draft::{Topic, TopicKind};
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

fn lasting(text: &str) -> Reading {
    from_february(text, Item::latest_end(WRITTEN))
}

#[test]
fn only_the_new_price_holds_from_the_day_of_a_change() {
    let de = "Ab dem 1. Februar steigt der Haarschnitt von 30 € auf 32 €.";
    let es = "A partir del 1 de febrero el corte de pelo pasa de 30 € a 32 €.";
    let fr = "À partir du 1er février, la coupe homme passe de 30 € à 32 €.";
    let pt = "A partir de 1 de fevereiro, o corte de cabelo sobe de R$ 30 para R$ 32.";
    let rows = [
        (RISE, "A haircut is $30.", AFTER, Some("$32")),
        (RISE, "A haircut is $35.", AFTER, Some("$32")),
        (RISE, "From February 1 a haircut is $35.", AFTER, Some("$32")),
        (RISE, "From February 1 a haircut is $35.", BEFORE, Some("$32")),
        (RISE, "From February 1 a haircut is $30.", BEFORE, Some("$32")),
        (RISE, "A haircut is $30.", BEFORE, None),
        (RISE, "A haircut is $30 until January 31.", BEFORE, None),
        (RISE, "A haircut is $30. From February 1 it is $32.", BEFORE, None),
        (RISE, "A haircut is still $30, so book before February 1.", BEFORE, None),
        (RISE, "Get a haircut for $30 before the price goes up on February 1.", BEFORE, None),
        (RISE, "A haircut is $32.", AFTER, None),
        (RISE, "A haircut was $30, now $32.", AFTER, None),
        (RISE, "A haircut is now $32, up from $30.", AFTER, None),
        (RISE, "A shave is $30.", AFTER, None),
        (RISE, "A kids haircut is $30.", AFTER, None),
        (RISE, RISE, BEFORE, None),
        (RISE, RISE, AFTER, None),
        ("From February 1 a haircut drops from $40 to $25.", "A haircut is $40.", AFTER, Some("$25")),
        ("From February 1 a haircut goes up from $30 to $45.", "A haircut is $30.", AFTER, Some("$45")),
        ("From February 1 haircuts go from $30 to $60.", "A haircut is $30.", AFTER, None),
        ("From February 1 haircuts range from $30 to $35.", "A haircut is $30.", AFTER, None),
        ("From February 1 a haircut costs from $30 to $35.", "A haircut is $30.", AFTER, None),
        ("From February 1 a haircut is $30 or $32.", "A haircut is $30.", AFTER, None),
        (de, "Der Haarschnitt kostet 30 €.", AFTER, Some("32 €")),
        (de, "Der Haarschnitt kostet 30 €.", BEFORE, None),
        (de, "Der Haarschnitt kostet 32 € statt 30 €.", AFTER, None),
        ("Ab dem 1. Februar kostet der Haarschnitt von 30 € bis 35 €.", "Der Haarschnitt kostet 30 €.", AFTER, None),
        (es, "El corte de pelo cuesta 30 €.", AFTER, Some("32 €")),
        (es, "El corte de pelo cuesta 30 €.", BEFORE, None),
        (es, "El corte de pelo costaba 30 €, ahora cuesta 32 €.", AFTER, None),
        (es, "El afeitado cuesta 30 €.", AFTER, None),
        (fr, "La coupe homme coûte 30 €.", AFTER, Some("32 €")),
        (fr, "La coupe homme coûte 32 €.", AFTER, None),
        (fr, "La coupe enfant coûte 30 €.", AFTER, None),
        (pt, "O corte de cabelo custa R$ 30.", AFTER, Some("R$ 32")),
        (pt, "O corte de cabelo custa R$ 32.", AFTER, None),
    ];
    let wrong = rows.into_iter().filter_map(|(news, post, day, expected)| {
        let found = Vec::from_iter(lasting(news).conflicts(post, day).into_iter().map(|one| one.expected));
        let is_right = found == Vec::from_iter(expected.map(|right| Some(right.to_owned())));
        (!is_right).then(|| format!("{news} / {post} on {day}: {found:?}"))
    });
    assert_eq!(Vec::from_iter(wrong), [""; 0]);
}

#[test]
fn the_new_price_may_take_the_old_ones_place_once_it_holds() {
    let news = lasting(RISE);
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
}
