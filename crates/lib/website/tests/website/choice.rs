//! Pages are chosen by their place and content, in a language whose words are unknown.

use website::{choice, links};

use crate::{page, url};

#[test]
fn the_menus_links_come_first_and_the_footers_last() {
    let html =
        "<footer><a href=/dane>Dane</a></footer><p><a href=/rzeka>Rzeka</a></p><nav><a href=/o/maka>Mąka</a></nav>";
    let chosen = links::worth_reading(&[page("/", html)], &[]);
    assert_eq!(Vec::from_iter(chosen.iter().map(|link| link.url.path())), ["/o/maka", "/rzeka", "/dane"]);
}

#[test]
fn a_page_with_its_own_prices_takes_the_place_of_a_guess() {
    let shared = "<p>Dostawa kosztuje 9 zł.</p>";
    let menu =
        "<nav><a href=/rzeka>Rzeka</a><a href=/las>Las</a><a href=/kontakt>Kontakt</a><a href=/maka>Mąka</a></nav>";
    let own = [("/", menu), ("/rzeka", ""), ("/las", ""), ("/kontakt", ""), ("/maka", "<p>Worek kosztuje 40 zł.</p>")];
    let mut pages = Vec::from(own.map(|(path, html)| page(path, &format!("{html}{shared}"))));
    assert!(choice::has_guess(&pages));
    assert_eq!(choice::keep_best(&mut pages, 4, &|line| line.contains("zł")), [url("/las")]);
    assert_eq!(Vec::from_iter(pages.iter().map(|page| page.url.path())), ["/", "/rzeka", "/kontakt", "/maka"]);
}
