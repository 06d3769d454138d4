//! A site's colours and its SVG logo.

use website::picture::Picture;
use website::structured::Business;
use website::{Manifest, colours, logo, svg};

use crate::page;

const BODY: &str = "<h1>The Mill</h1><p>We mill <a href=/rye>rye</a>.</p><a class=btn href=/order>Order</a>";

fn drawn(file: &[u8]) -> Option<Picture> {
    Picture::new(&svg::to_png(file)?, 600, 600)
}

/// What a site without styles takes from this logo.
fn colour_of(file: &[u8]) -> String {
    colours::of_site(&[page("/", BODY)], &Manifest::default(), drawn(file).as_ref()).remove(0)
}

fn square(content: &str) -> Vec<u8> {
    format!("<?xml version='1.0'?><svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 10 10'>{content}</svg>").into()
}

#[test]
fn the_main_colour_is_one_that_the_page_shows() {
    for (css, main) in [
        ("p{color:#333} .btn{background:#0d6efd} h1{color:#A33}", "#aa3333"),
        ("body{--preset:#020381} .has-preset{background:var(--preset)!important} h1{color:#a33}", "#aa3333"),
        (".btn{background:#a33} ::selection, mark, a:hover{background:#ff0}", "#aa3333"),
        (".btn{background:#33a} a.btn{background:#a33}", "#aa3333"),
        (".btn{background:#a33} @media (prefers-color-scheme: dark){.btn{background:#33a}}", "#aa3333"),
        (":root{--a:40,52,118;--fill:rgb(var(--a))} .btn{background:var(--none, var(--fill))}", "#283476"),
        (".btn{background:linear-gradient(90deg, hsl(120 100% 25%), white)} p{background:rgba(200,0,0,.1)}", "#008000"),
        ("@layer theme{:root{--p:oklch(51.975% 0.17686 142.495)}} h1{color:var(--p)}", "#008000"),
        ("h1{color:teal}", "#008080"),
    ] {
        let pages = [page("/", &format!("<style>{css}</style>{BODY}"))];
        assert_eq!(colours::of_site(&pages, &Manifest::default(), None), [main], "{css}");
    }
}

#[test]
fn the_logos_colour_decides_between_two() {
    let pages = [page("/", &format!("<style>.btn{{background:#33a}} h1{{color:#a33}}</style>{BODY}"))];
    let logo = drawn(&square("<circle cx='5' cy='5' r='4' fill='#b43030'/>"));
    assert_eq!(colours::of_site(&pages, &Manifest::default(), None), ["#3333aa", "#aa3333"]);
    assert_eq!(colours::of_site(&pages, &Manifest::default(), logo.as_ref()), ["#aa3333", "#3333aa"]);
}

#[test]
fn the_logos_colour_comes_before_that_of_many_links() {
    let pages = [page("/", &format!("<style>a{{color:#33a}}</style>{}", "<p><a href=/rye>Rye</a>".repeat(50)))];
    let logo = drawn(&square("<circle cx='5' cy='5' r='4' fill='#a33'/>"));
    assert_eq!(colours::of_site(&pages, &Manifest::default(), logo.as_ref()), ["#aa3333", "#3333aa"]);
}

#[test]
fn a_colour_that_the_logo_confirms_comes_before_a_more_frequent_one() {
    let buttons = "<a class=btn href=/order>Order</a>".repeat(9);
    let pages = [page("/", &format!("<style>.btn{{background:#33a}} h1{{color:#a33}}</style>{BODY}{buttons}"))];
    let logo = drawn(&square("<path d='M0 0h5v9H0z' fill='#a33'/><path d='M5 0h4v9H5z' fill='#3a3'/>"));
    assert_eq!(colours::of_site(&pages, &Manifest::default(), logo.as_ref())[..2], ["#aa3333", "#3333aa"]);
}

#[test]
fn a_site_in_black_and_white_is_black_unless_its_logo_has_a_colour() {
    let red = drawn(&square("<circle cx='5' cy='5' r='4' fill='#a33'/>"));
    for (css, logo, expected) in [
        ("h1{color:#121212} .btn{background:#121212;color:#fff}", None, &["#121212"][..]),
        (".btn{background:#000} p a{color:#c00}", None, &["#000000", "#cc0000"]),
        ("h1{color:#111} .btn{background:#c00}", None, &["#cc0000"]),
        ("h1{color:#111} .btn{background:#0d6efd}", red.as_ref(), &["#aa3333"]),
        (".btn{background:#dc3545}", red.as_ref(), &["#aa3333"]),
        ("p{color:#111}", None, &[]),
    ] {
        let pages = [page("/", &format!("<style>{css}</style>{BODY}"))];
        assert_eq!(colours::of_site(&pages, &Manifest::default(), logo), expected, "{css}");
    }
}

#[test]
fn an_svg_is_drawn_with_its_styles_gradients_and_symbols() {
    for content in [
        "<style><![CDATA[ .a { fill: #a33 } ]]></style><rect class='a' width='9' height='9'/>",
        "<linearGradient id='g'><stop stop-color='#a33'/></linearGradient><path d='M0 0h9v9z' style='fill:url(#g)'/>",
        "<symbol id='s' viewBox='0 0 1 1'><rect width='1' height='1'/></symbol><use xlink:href='#s' fill='#a33'/>",
        "<clipPath id='c'><rect width='3' height='9'/></clipPath><rect width='9' height='9' fill='#a33'/>\
         <rect width='9' height='9' fill='#33a' clip-path='url(#c)'/>",
    ] {
        assert!(svg::is_svg(&square(content)));
        assert_eq!(colour_of(&square(content)), "#aa3333", "{content}");
    }
}

#[test]
fn an_svg_that_needs_other_files_or_multiplies_itself_is_not_drawn() {
    let doubled: String =
        (0..30).map(|n| format!("<g id='{n}'><use href='#{0}'/><use href='#{0}'/></g>", n + 1)).collect();
    for content in ["<image href='photo.png'/>", "<text>Mill</text>", "<g id='a'><use href='#a'/></g>", &doubled] {
        assert_eq!(svg::to_png(&square(&format!("<rect width='9' height='9'/>{content}"))), None, "{content}");
    }
}

#[test]
fn a_logo_that_is_drawn_in_the_page_has_the_pages_colour() {
    let html = "<style>header { color: #a33 }</style><header>\
        <button><svg viewBox='0 0 9 9'><path d='M0 0h9v1z'/></svg></button>\
        <a href=/><svg viewBox='0 0 9 9' fill=currentColor><path d='M0 0h9v9z'/></svg></a></header>";
    let logos = logo::candidates(&page("/", html), &Business::default(), &Manifest::default());
    assert_eq!(logos.len(), 1);
    let file = svg::embedded(logos.first().unwrap().url.as_str()).unwrap();
    assert_eq!(colour_of(&file), "#aa3333");
}

#[test]
fn the_logo_of_a_review_site_or_an_association_is_not_the_sites_own() {
    let count = |html: &str| logo::candidates(&page("/", html), &Business::default(), &Manifest::default()).len();
    let mark = "<svg class=site_logo viewBox='0 0 9 9'><path d='M0 0h5v9H0z' fill='#a33'/></svg>";
    let text = "We fell, prune and plant trees. ".repeat(30);
    assert_eq!(count(&format!("<div>{mark}</div><p>{text}")), 1);
    assert_eq!(count(&format!("<a href=https://reviews.example/7><div>{mark}</div><p>{text}</p></a>")), 0);
    assert_eq!(count(&format!("<p>{text}</p><div><img src=guild.png alt='Guild logo'></div>")), 0);
}

#[test]
fn an_icon_that_opens_a_menu_is_no_logo() {
    let html =
        "<nav><a href=# role=button aria-haspopup=menu><svg viewBox='0 0 9 9'><path d='M0 0h9v9z'/></svg></a></nav>";
    assert_eq!(logo::candidates(&page("/", html), &Business::default(), &Manifest::default()), []);
}

#[test]
fn neither_a_remark_nor_a_themes_links_give_a_brand_colour() {
    for (css, main) in [
        (".btn{background:#c9d2bb} em{color:#f33}", "#c9d2bb"),
        (".btn{background:#d9a520} p a{color:#c36}", "#d9a520"),
    ] {
        let pages = [page("/", &format!("<style>{css}</style>{BODY}<p><em>Ring first.</em>"))];
        assert_eq!(colours::of_site(&pages, &Manifest::default(), None), [main], "{css}");
    }
}
