//! No input makes a parser panic, or lets anything but web URLs and visible text through.

use facts::page_state::PageState;
use jiff::civil::date;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};
use website::structured::{Business, Labels};
use website::{Manifest, Robots, colours, images, links, logo, looks, page_state, profile, svg, topics};

use crate::{page, url};

/// Texts that are made of these pieces and of any characters.
fn made_of(pieces: &'static str) -> impl Strategy<Value = String> {
    let piece = prop::sample::select(pieces.split('¦').collect::<Vec<_>>()).prop_map(str::to_owned);
    prop::collection::vec(prop_oneof![6 => piece, 1 => ".{0,3}"], 0..40).prop_map(|pieces| pieces.concat())
}

const HTML: &str = "<div>¦</div>¦<p>¦<h2>¦</h3>¦<a href='¦<img src='¦' srcset='¦'>¦<title>¦</title>¦<base href='¦<nav>¦<li>¦<table>¦\
    <td>¦<form>¦<figure>¦<script>¦</script>¦javascript:x¦file:///x¦//a:b@x/¦/menu.pdf¦a.jpg 2x,¦logo.png¦Rye bread ¦\u{202e}¦&#0;¦ä | ¦\
    <blockquote>¦<div class=testimonial>¦“¦” – ¦★★★★★¦£4¦02¦<br>¦<b>¦…¦(click)¦<footer>¦<svg class=logo>¦<noscript>¦<p hidden>¦\
    © 2027 ¦«¦»¦@¦<p data-x='¦-9x9.jpg?w=9¦<div class=notice>¦<b class=sold-out>¦<button>Sold out¦<article>¦\
    <time pubdate datetime='¦2021-05-04¦/2021/05/ä¦:¦/:/rs=w:9¦/media/a/v1/crop/w_0,h_65535/¦<p>£4<p>£5¦<p>Rye<p>Oats<p>Bran¦1/9¦\
    <select><option>Rye - £4¦<option>Oats ¦<optgroup label=";

const CSS: &str = "p{color:¦a{background:¦--brand:¦var(--brand)¦var(¦#¦a3¦f¦rgb(¦oklch(¦9,¦50% ¦1e99¦)¦;¦{¦}¦.a¦ > ¦:not(¦[¦]¦\\¦\
    /*¦@media (min-width:¦@import ¦url(¦\"¦ä¦!important¦::before¦h1{font:¦letter-spacing:";
const SVG: &str = "<g id=a>¦</g>¦<use href=#a />¦<rect width=1e9 height='1' ¦<path d='M0 0L9 1e30z' ¦mask='url(#a)' ¦/>¦<mask id=a>¦\
    <symbol id=a>¦<svg>¦transform='scale(0)' ¦<style>¦*{fill:url(#a)}¦<linearGradient id=a href=#a>";

/// Without the limits, these would overflow the stack or take exponential time.
#[test]
fn deep_and_repetitive_pages_are_read() {
    let rules = format!("<style>{}</style>", "p div div div div div div div div{color:red}".repeat(2_000));
    let variables = "<style>*{--a:var(--a) var(--a);color:var(--a)}</style>";
    for (start, piece) in [
        ("", "<div>a"),
        ("", "<blockquote><h2>a</h2>"),
        ("", "<table><td>a"),
        ("", "<form><input>a"),
        ("<div class=reviews>", "<img src=a.jpg><img src=b.jpg>"),
        ("<p>", "<b>.</b>"),
        ("<div>", "<h2>a</h2><img src=a.jpg>"),
        ("<p>", "<a href=/>a…</a><br>"),
        (&format!("{rules}<p></p>"), "<div>a"),
        (variables, "<b>a"),
    ] {
        page("/", &format!("{start}{}", piece.repeat(2_000)));
    }
}

fn json_ld() -> impl Strategy<Value = Value> {
    let key = prop::sample::select(vec![
        "@type",
        "@id",
        "@graph",
        "name",
        "logo",
        "url",
        "address",
        "offers",
        "openingHours",
        "startDate",
    ]);
    let leaf = prop_oneof![
        made_of("Event¦Store¦#a¦Mo-Su ¦9:00-ä¦2031-01-01T").prop_map(Value::from),
        Just(json!("#a")),
        Just(json!("Store"))
    ];
    leaf.prop_recursive(4, 40, 5, move |inner| {
        let object = prop::collection::vec((key.clone(), inner.clone()), 0..5).prop_map(Value::from_iter);
        prop_oneof![object, prop::collection::vec(inner, 0..3).prop_map(Value::from)]
    })
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_page_gives_visible_text_and_web_urls(html in made_of(HTML)) {
        let (pages, business) = ([page("/", &html)], Business::default());
        let name = profile::name(&pages, &business);
        prop_assert!((1..=80).contains(&name.chars().count()));
        let texts = [name.clone(), pages[0].text.clone(), profile::description(&pages[0], &business), topics::of_pages(&pages, &[], &name).concat()];
        prop_assert!(!texts.concat().contains(['\u{202e}', '\0']), "{:?}", texts);
        let photos = images::photos(&pages, &[]).into_iter().map(|photo| photo.url);
        let linked = links::worth_reading(&pages, &[]).into_iter().map(|link| link.url);
        let photos = photos.flat_map(|url| looks::original(&url).into_iter().chain([url]));
        for url in photos.chain(linked).chain(logo::candidates(&pages[0], &business, &Manifest::default()).into_iter().map(|logo| logo.url)) {
            prop_assert!((url.scheme().starts_with("http") || svg::embedded(url.as_str()).is_some()) && url.username().is_empty(), "{}", url);
        }
    }

    #[test]
    fn any_pages_state_can_be_stored_in_its_text(home in made_of(HTML), other in made_of(HTML)) {
        let pages = [page("/", &home), page("/blog/a", &other)];
        for (page, state) in pages.iter().zip(page_state::of_pages(&pages, date(2030, 1, 1))) {
            let stored = PageState::of(&state.mark(&page.text));
            prop_assert_eq!((stored.notices, stored.sold_out, stored.published), (state.notices, state.sold_out, state.published));
            page_state::is_blank_form(&page.text);
        }
    }

    #[test]
    fn any_json_ld_gives_single_lines(block in json_ld()) {
        let business = Business::read(&[block]);
        prop_assert!(!business.name.contains('\n') && business.hours.iter().all(|(day, _)| *day < 7));
        let details = business.details("", false, date(2030, 1, 1), Labels { hours: "H", contact: "C", days: ["D"; 7] });
        prop_assert!(details.is_empty() || details.starts_with("# "));
    }

    #[test]
    fn any_css_gives_valid_colours(css in made_of(CSS)) {
        let pages = [page("/", &format!("<style>{css}</style><h1>Mill</h1><p class=a>Rye <a href=/ style='{css}'>bread</a>"))];
        looks::suggest(&pages[0]);
        let brand = colours::of_site(&pages, &Manifest::default(), None);
        prop_assert!(brand.len() <= 3 && brand.iter().all(|colour| colours::parse(colour).is_some() && colour.len() == 7));
    }

    #[test]
    fn any_svg_gives_a_png_or_nothing(shapes in made_of(SVG)) {
        let png = svg::to_png(format!("<svg viewBox='0 0 90 2'>{shapes}").as_bytes());
        prop_assert!(png.is_none_or(|png| png.starts_with(b"\x89PNG")));
    }

    #[test]
    fn a_path_that_robots_txt_spells_out_is_disallowed(path in "/[a-zä%0-9/?=]{0,12}", rest in made_of("Disallow: ¦\n¦*¦$¦%¦/¦#")) {
        let url = url(&format!("/x{path}"));
        let robots = Robots::parse(format!("User-agent: *\nDisallow: /x{path}$\n{rest}").as_bytes());
        prop_assert!(!robots.allows(&url));
    }

    #[test]
    fn a_typed_website_stays_as_it_is(typed in made_of("https://¦mill¦.example¦:80¦/¦?a¦#¦@¦127.0.0.1¦ ")) {
        if let Some(url) = links::typed(&typed) {
            prop_assert_eq!(links::resolve(url.as_str(), None), Some(url));
        }
    }
}
