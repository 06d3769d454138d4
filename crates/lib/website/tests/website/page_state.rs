//! A page keeps what its bars, badges, buttons and dates tell about its words.

use facts::page_state::PageState;
use jiff::civil::date;
use website::structured::Business;
use website::{Page, page_state, profile, site, topics};

use crate::page;

const RYE: &str = "<main><h1>Rye flour</h1><p>We mill it between two stones.</p></main>";

fn states(mut pages: Vec<Page>) -> Vec<PageState> {
    site::refine(&mut pages, &[], &|_| None);
    page_state::of_pages(&pages, date(2027, 5, 10))
}

/// Of a page that isn't the home page.
fn state(path: &str, html: &str) -> PageState {
    states(vec![page("/", ""), page(path, html)]).remove(1)
}

#[test]
fn a_bar_or_a_statement_above_every_page_is_a_notice_of_the_home_page() {
    for (top, notice) in [
        ("<div class=site-notice><a href=/news>Wheel under repair</a></div>", Some("Wheel under repair")),
        ("<div class=alert role=alert>No tours this week</div>", Some("No tours this week")),
        ("<div class=announcement><p>Free delivery</p> ✦ <p>Free delivery</p></div>", Some("Free delivery")),
        ("<div><p>Młyn jest nieczynny aż do odwołania</p></div>", Some("Młyn jest nieczynny aż do odwołania")),
        ("<div><p>4 Weir Lane, Saltmouth SM1 4QB, 01632 960 001</p></div>", None),
        ("<header><p class=tagline>Fine flour from the heart of the valley</p></header>", None),
        ("<div class=cookie-notice><p>This website stores data on your device. Accept</p></div>", None),
        ("<div class=notice hidden><p>The mill is closed for the winter</p></div>", None),
    ] {
        let read =
            |path: &str| page(path, &format!("{top}<main><h1>{path}</h1><p>We mill it all day long.</p></main>"));
        let found = states(["/", "/rye", "/oats"].map(read).into());
        assert_eq!(found[0].notices, Vec::from_iter(notice), "{top}");
        assert_eq!(found[1], PageState::default());
    }
    let only_here = page("/", &format!("<p>We have milled in this valley for a century</p>{RYE}"));
    assert!(states(vec![only_here, page("/a", RYE), page("/b", RYE)])[0].notices.is_empty());
}

#[test]
fn a_badge_a_button_or_structured_data_tells_what_is_sold_out() {
    let list = |sign: &str| format!("<h1>Flour</h1><ul><li><h3>Rye flour</h3>{sign}<p>£4<li><h3>Oats</h3><p>£5</ul>");
    let own_page = |sign: &str| format!("<main><div><h1>Rye flour</h1><p>£4</div>{sign}<h2>Uses</h2><p>Bread.</main>");
    let cart = |state: &str| format!("<form action=/cart/add><button type=submit {state}>Do koszyka</button></form>");
    let offers = |states: &[&str]| {
        let offers = Vec::from_iter(states.iter().map(|state| serde_json::json!({ "availability": state })));
        let product = serde_json::json!({ "@type": "Product", "name": "Rye flour", "offers": offers });
        format!("<script type=application/ld+json>{product}</script>")
    };
    for html in [
        list("<span>Ausverkauft</span>"),
        list("<span class=badge--sold-out>Wyprzedane</span>"),
        list("<button>Sold out</button>"),
        "<h2>Flour</h2><table><tr><td>Rye flour<td>Sold out<tr><td>Oats<td>£5</table>".to_owned(),
        own_page(&cart("disabled")),
        own_page(&offers(&["https://schema.org/OutOfStock"])),
        own_page("<meta property=product:availability content='out of stock'>"),
        format!("<div class='product outofstock'>{}</div>", own_page("")),
    ] {
        assert_eq!(state("/flour", &html).sold_out, ["Rye flour"], "{html}");
    }
    for html in [
        list("<span>Almost sold out</span>"),
        list("<span class=sold-out hidden>Sold out</span>"),
        list(&format!("<span>Sold out</span>{}", cart(""))),
        list("<label class=soldout>5 kg</label>"),
        own_page(&cart("")),
        own_page(&(cart("disabled") + &offers(&["OutOfStock", "InStock"]))),
    ] {
        assert_eq!(state("/flour", &html).sold_out, [""; 0], "{html}");
    }
}

#[test]
fn an_article_has_its_day_and_an_ordinary_page_has_none() {
    let declared = "<meta property=article:published_time content=2024-03-02T08:00:00Z>";
    let dateline = "<time class=published datetime=2024-03-02>2 March</time>";
    for (path, signs, day) in [
        ("/flood", format!("{declared}{dateline}"), Some("2024-03-02")),
        ("/blog/flood", declared.to_owned(), Some("2024-03-02")),
        ("/2024/03/flood", String::new(), Some("2024-03-01")),
        ("/services", declared.to_owned(), None),
        ("/open-day", "<time datetime=2024-03-02>2 March</time>".to_owned(), None),
    ] {
        assert_eq!(state(path, &format!("{signs}{RYE}")).published.as_deref(), day, "{path}");
    }
}

#[test]
fn a_box_that_leads_to_an_article_is_a_teaser_and_never_the_description() {
    let words = "Next month the river will be high enough for us to start the second wheel again.";
    let card = |link: &str, day: &str| format!("<div><h2><a href={link}>High water</a></h2>{day}<p>{words}</p></div>");
    let article = || page("/flood", "<body class=single-post><time pubdate datetime=2024-03-02>2 March</time>");
    for (html, is_teaser) in [
        (card("/flood", ""), true),
        (card("/news/high-water", ""), true),
        (card("/high-water", "<time datetime=2024-03-02>2 March</time>"), true),
        (card("/high-water", "<time datetime=2027-06-02>2 June</time>"), false),
        (card("/tours", ""), false),
        (format!("<section><h2>High water</h2><p>{words} <a href=/news/flood>More</a></section>"), false),
    ] {
        let found = states(vec![page("/", &format!("<h1>Mill</h1>{html}")), article()]);
        assert_eq!(found[0].teasers, Vec::from_iter(is_teaser.then_some("High water")), "{html}");
    }
    let pages = [page("/", &format!("<h1>Mill</h1>{}", card("/flood", ""))), article()];
    assert_eq!(profile::description_of_site(&pages, &Business::default()), "");
}

#[test]
fn a_mark_is_no_topic() {
    let text = "[Sold out] Spelt\nWe mill it between two stones.\n# Rye flour\nDark.";
    assert_eq!(topics::of_text(text, ""), ["Rye flour"]);
}

#[test]
fn terms_and_forms_are_known_by_their_shape() {
    let clause =
        |number: usize| format!("<p>2.{number} Kupujący płaci za towar w ciągu siedmiu dni od złożenia zamówienia.");
    assert!(state("/zasady", &(1..7).map(clause).collect::<String>()).is_small_print);
    let prose: String =
        (0..60).map(|number| format!("<p>Dane numer {number} przechowujemy tylko tak długo, jak trzeba.")).collect();
    for (part, is_small_print) in [("footer", true), ("nav", false)] {
        let home = page("/", &format!("{RYE}<{part}><a href=/dane>Dane</a></{part}>"));
        assert_eq!(states(vec![home, page("/dane", &prose)])[1].is_small_print, is_small_print);
    }
    assert!(page_state::is_blank_form("Imię ______ Nazwisko ______\nUlica ..........\n☐ Tak ☐ Nie\nOpłata 40 zł"));
    assert!(!page_state::is_blank_form(&"Rye flour ........ 4.50 €\n__________\n".repeat(9)));
}
