//! A page's text is what a visitor sees as content, box by box.

use website::structured::Business;
use website::{Page, links, profile, site};

use crate::{page, url};

const RYE: &str = "<h2>Rye</h2><p>We mill it between two stones.</p>";
const RYE_TEXT: &str = "# Rye\nWe mill it between two stones.";

fn text(html: &str) -> String {
    page("/", html).text
}

#[test]
fn what_is_hidden_or_is_furniture_is_left_out() {
    for html in [
        "<div style='display: none'><h2>Moving sale</h2><p>Everything is half price.</p></div>",
        "<style>@media (min-width: 700px) { main > .old:not(.on) { display: none } }</style><main><p class=old>Closed today.</main>",
        "<style>.sr { position: absolute; left: -9999px }</style><p class=sr>Opens a new window.</p>",
        "<p hidden>Added to your bag.</p><p class=d-none>Sold out.</p>",
        "<dialog open><p>Join our list.</p></dialog><div role=dialog><p>Are you over 18?</p></div>",
        "<section><h2>Ask us</h2><p>Use the form below.</p><form><input type=email></form><div class=w-form-fail>Oops!</div></section>",
        "<section><h2>Tags</h2><p><span>Rye flour</span> <span>Oats</span> <span>Spelt</span> <span>Bran</span></section>",
        "<section><h2>Notes</h2><p>After a wet summer you will find that… <a href=/wet>Read on »</a></section>",
        "<section><h2>Pages</h2><p><a href=/tours>Mill tours</a></p></section>",
        "<footer><p>Theme by Acorn Studio</p><p>Fine flour for all</p><p>© 2027 The Mill</p></footer>",
        "<style>.twin { visibility: hidden }</style><h3 class=twin data-ux=Heading>Spelt</h3>",
        "<div><h4>Hours</h4><table><tr><td>Open today<td><span role=button aria-haspopup=menu>9:00 – 16:00</span></table></div>",
        "<div><img src=a.jpg><img src=b.jpg><p>1 / 2</p></div>",
        "<div><span>0</span><p>Sacks sold</p></div>",
        "<div><p>Total: £0.00</p><label><input type=checkbox> Gift wrap (+£2)</label></div>",
    ] {
        assert_eq!(text(&format!("<section>{RYE}</section>{html}")), RYE_TEXT, "{html}");
    }
}

#[test]
fn what_a_click_or_scrolling_shows_is_kept() {
    for html in [
        "<div role=tabpanel hidden>{}</div>",
        "<style>.tab-pane { display: none }</style><div class=tab-pane>{}</div>",
        "<style>.view { display: none } .view.active { display: block }</style><div class='view active'></div><div class=view>{}</div>",
        "<div class='wow fadeIn' style='visibility: hidden; opacity: 0'>{}</div>",
        "<style>@media (max-width: 600px) { div { display: none } } @media print { div { display: none } }</style><div>{}</div>",
        "<style>.hidden { display: none } @media (min-width: 48rem) { .md\\:flex { display: flex } }</style><div class='hidden md:flex'>{}</div>",
        "<style>[data-reveal] { visibility: hidden }</style><div data-reveal=up>{}</div>",
        "<div data-angle=0 style='visibility: hidden'>{}</div>",
        "<body style='display: none'>{}",
    ] {
        assert_eq!(text(&html.replace("{}", RYE)), RYE_TEXT, "{html}");
    }
    let accordion =
        "<button aria-expanded=false>Do you deliver?</button><div style='display: none'>Yes, on Fridays.</div>";
    assert_eq!(text(accordion), "# Do you deliver?\nYes, on Fridays.");
}

#[test]
fn a_line_reads_as_it_is_shown() {
    for (html, shown) in [
        ("<style>.was { text-decoration: line-through }</style><p><span class=was>£9</span> <s>£8</s> £7", "£7"),
        ("<p>The wheel in winter (click to enlarge).", "The wheel in winter."),
        ("<p><span>Wel</span><span>come</span> in.", "Welcome in."),
        ("<p><span>Mondays</span><span>9–17</span>", "Mondays 9–17"),
        (
            "<p><span class=block>Slow</span><span class=block>milling</span> keeps it cool.",
            "Slow milling keeps it cool.",
        ),
        ("<div><p>We bake too.</p><div><h2>Rye</h2><p>Dark.</p></div></div>", "We bake too.\n# Rye\nDark."),
        ("<p>SLOW<mark style='margin-left: .3em'>MILLING</mark> pays.", "SLOW MILLING pays."),
        ("<p><span style='margin-right: 6px'>S</span>low milling pays.", "Slow milling pays."),
        (
            "<h2>How to keep it:</h2><h3>Pantry</h3><p>A month.</p><h3>Freezer</h3><p>A year.</p>",
            "# How to keep it:\nPantry: A month.\nFreezer: A year.",
        ),
        (
            "<h2>Our services:</h2><h3>Milling</h3><p>A day.</p><h3>Drying</h3><p>A week.</p>",
            "# Our services:\n# Milling\nA day.\n# Drying\nA week.",
        ),
        (
            "<div><p>2 of 2 shown</p><ul><li><h2>Rye</h2><p>£4<li><h2>Oats</h2><p>£5</ul></div>",
            "2 of 2 shown\n# Rye\n£4\n# Oats\n£5",
        ),
        ("<p>Rye 4<sup>50</sup>", "Rye 4.50"),
        ("<p>Write to <a data-cfemail=107150723e73>[email&#160;protected]</a>.", "Write to a@b.c."),
        ("<p>We deliver. Write to <a data-cfemail=00>[email&#160;protected]</a> today.", "We deliver."),
        ("<div><div>Rye flour</div><div>£4</div></div>", "Rye flour | £4"),
        ("<div class=flex><span>$</span><span>49</span><span>/month</span></div>", "$49/month"),
        ("<dl><dt>Saturday<dd>10–2<dt>Sunday<dd>Closed</dl>", "Saturday | 10–2\nSunday | Closed"),
        ("<div><p>Rye<p>£4<p>Oats<p>£5</div>", "Rye | £4\nOats | £5"),
        ("<div><div class=date><p>05<p>Apr</div><h3>Open day</h3></div>", "# Open day\n05 Apr"),
        ("<div><span>8</span><h4>Bread</h4><p>With butter.</p></div>", "# Bread\n8\nWith butter."),
        ("<table><tr><td>Rye<td><del>£5</del> £4</table>", "Rye | £4"),
    ] {
        assert_eq!(text(html), shown, "{html}");
    }
}

#[test]
fn a_box_keeps_its_heading_text_and_price_and_then_ends() {
    let step = |number: u8, name: &str| format!("<div><div>0{number}</div><h3>{name}</h3><p>It takes a day.</p></div>");
    assert_eq!(
        text(&format!("<div>{}{}</div><p>Ask for a tour.</p>", step(1, "Drying"), step(2, "Milling"))),
        "# Drying\nIt takes a day.\n# Milling\nIt takes a day.\n---\nAsk for a tour."
    );
    let card = |price: u8, name: &str| {
        format!("<div class=card><b>£{price}</b><div class=card-title>{name}</div><p>A sack of it.</p></div>")
    };
    assert_eq!(text(&(card(40, "Rye") + &card(50, "Oats"))), "# Rye\n£40\nA sack of it.\n# Oats\n£50\nA sack of it.");
    let menu = format!("<div><div class=title>Flour</div><div>{}{}</div></div>", card(40, "Rye"), card(50, "Oats"));
    assert!(text(&menu).starts_with("# Flour\n# Rye\n£40\n"));
    let tabs = "<ul role=tablist><li role=tab id=a>Lunch</ul><div role=tabpanel aria-labelledby=a><p>Soup £4</div>";
    assert_eq!(text(tabs), "# Lunch\nSoup £4");
    let footed = format!("<div><h3>Oats</h3><div class=product-footer>£4</div></div>{}", RYE.repeat(20));
    assert!(text(&footed).starts_with("# Oats\n£4\n"));
    let titled = "<section><ul><li>Home<li>Flour</ul><h2>Rye</h2></section><section><p>We mill it between two stones.";
    assert_eq!(text(titled), RYE_TEXT);
    let nested = "<div><div><h3>Rye</h3><span>£4</span></div><p>Dark.</p></div><div><h3>Oats</h3><p>Mild.</p></div>";
    assert_eq!(text(nested), "# Rye\n£4\nDark.\n# Oats\nMild.");
}

#[test]
fn many_variables_do_not_keep_later_rules_from_hiding() {
    let variables: String = (0..1_000).map(|number| format!("--v{number}:0;")).collect();
    let html = format!(
        "<style>i{{{variables}}} .old{{display:none}}</style>{}{RYE}<p class=old>Half price.",
        "<i></i>".repeat(50)
    );
    assert_eq!(text(&html), RYE_TEXT);
}

#[test]
fn each_item_of_a_price_list_stays_apart_from_the_next() {
    for (item, shown) in [
        (
            "<div><p><b>NAME</b><p><b>Paino:</b> 2 kg<p><b>Hinta:</b> €PRICE</div><hr>",
            "# NAME\nPaino: 2 kg\nHinta: €PRICE",
        ),
        ("<div><p>NAME<p>Paino: 2 kg<p>Hinta: €PRICE</div>", "NAME | Paino: 2 kg | Hinta: €PRICE"),
        ("<p>PRICE zł<br>NAME<br>Ground on Mondays.</p>", "PRICE zł | NAME | Ground on Mondays."),
        ("<div><h5>NAME</h5><h1><sup>EUR</sup> <span>PRICE</span></h1><p>a sack</div>", "# NAME\nEUR PRICE\na sack"),
    ] {
        let items = |form: &str| {
            [("Rye", "14"), ("Oats", "25")].map(|(name, price)| form.replace("NAME", name).replace("PRICE", price))
        };
        assert_eq!(text(&items(item).concat()), items(shown).join("\n"), "{item}");
    }
}

#[test]
fn a_column_of_prices_is_paired_with_its_names_only_if_they_are_level() {
    let paired = "Rye | £4\nOats | £5\nBran | £6";
    let unpaired = "Rye\nOats\nBran\n---\n£4 · £5\n---\nAsk for a tour.";
    for columns in ["<table><tr><td>NAMES<td>PRICES</table>", "<div><div>NAMES</div><div>PRICES</div></div>"] {
        let read = |names: &str, prices: &str| {
            text(&format!("{}<p>Ask for a tour.", columns.replace("NAMES", names).replace("PRICES", prices)))
        };
        let titled = read("<b>Flours</b><br>Rye<br>Oats<br>Bran<br><br>", "<br>£4<br>£5<br>£6");
        assert!(titled.contains(paired), "{titled}");
        assert_eq!(read("Rye<br>Oats<br>Bran", "£4<br>£5"), unpaired, "{columns}");
    }
}

#[test]
fn a_page_in_two_languages_is_no_translation() {
    let english = "<p>We mill rye and spelt between two stones, as we have done for a hundred years.";
    let spanish: String = (1..6)
        .map(|day| format!("<p>Día {day}: molemos centeno y espelta entre dos piedras, como hace cien años."))
        .collect();
    let both = format!("{spanish}{english}{}", english.replace("rye", "oats"));
    let mut pages = vec![page("/", english), page("/about", &both), page("/sobre", &spanish)];
    site::refine(&mut pages, &[], &|text| Some(if text.contains("molemos") { "es" } else { "en" }.to_owned()));
    assert_eq!(pages.iter().map(|page| page.url.path()).collect::<Vec<_>>(), ["/", "/about"]);
}

#[test]
fn somebody_elses_words_are_one_line_and_never_the_description() {
    let words = "The best flour that I have ever baked with, and it came the very next morning.";
    for (html, author) in [
        ("<div class=testimonial><p>{}</p><span>Joan</span></div>", " — Joan"),
        ("<div class=reviewCard><h4>Joan</h4><div>★★★★★</div><p>{}</p></div>", " — Joan"),
        ("<figure><blockquote>{}</blockquote><figcaption>– Joan, baker</figcaption></figure>", " — Joan, baker"),
        ("<div><p>\"{}\"</p><div><b>Joan</b><p>Baker</p></div></div>", " — Joan, Baker"),
        ("<p>“{}” - Joan</p>", " — Joan"),
        ("<blockquote><p>{}</p></blockquote>", ""),
        ("<div><blockquote>{}</blockquote><span>2016</span></div>", " — 2016"),
        ("<div class=testimonial><p>{}</p><p>Joan</p><p>03/04/2019</p></div>", " — Joan, 2019"),
    ] {
        let home = page("/", &html.replace("{}", words));
        assert_eq!(home.text, format!("“{words}”{author}"), "{html}");
        assert_eq!(profile::description(&home, &Business::default()), "");
    }
    let starred = format!("<div>{}<p>{words}</p><h4>Joan</h4></div>", "<i class='fa fa-star'></i>".repeat(5));
    assert_eq!(text(&starred.repeat(2)), format!("“{words}” — Joan"));
    let flat =
        format!("<h2>What our customers say</h2><p>{words}<p>Joan<p>I will gladly order from you again.<p>Tom{RYE}");
    assert_eq!(
        text(&flat),
        format!("# What our customers say\n“{words}” — Joan\n“I will gladly order from you again.” — Tom\n{RYE_TEXT}")
    );
}

#[test]
fn a_sites_style_sheets_count_and_what_its_pages_repeat_is_kept_once_or_not_at_all() {
    let html = |own: &str| {
        format!(
            "<link rel=stylesheet href=/site.css><section><h2>{own}</h2><p>We mill it.</p><p class=old>Half price.</p></section>\
             <section><h2>Hungry?</h2><p>Come and see us.</p></section><footer><h2>Hours</h2><p>Monday 9–17</p></footer>"
        )
    };
    let mut pages = vec![page("/", &html("Rye")), page("/oats", &html("Oats")), page("/bran", &html("Bran"))];
    let mut sheets = vec![(url("/site.css"), "@import 'parts/sale.css';".to_owned())];
    assert_eq!(site::style_sheets(&pages, &[]), [url("/site.css")]);
    assert_eq!(site::style_sheets(&pages, &sheets), [url("/parts/sale.css")]);
    sheets.push((url("/parts/sale.css"), "section .old { display: none }".to_owned()));
    site::refine(&mut pages, &sheets, &|_| None);
    let texts: Vec<&str> = pages.iter().map(|page| page.text.as_str()).collect();
    assert_eq!(texts, ["# Rye\nWe mill it.\n# Hours\nMonday 9–17", "# Oats\nWe mill it.", "# Bran\nWe mill it."]);
}

#[test]
fn a_line_of_the_sites_header_is_kept_once_and_a_shared_price_everywhere() {
    for (class, home) in [("top-bar", "<h1>Mill</h1><p>We are open.</p>"), ("strip", "<p>We are open.</p>")] {
        let read = |own: &str| {
            page("/", &format!("<div><div class={class}>$10 credit card minimum</div><main>{own}</main></div>"))
        };
        let products = ["Rye", "Oats", "Bran"];
        let mut pages = vec![read(home)];
        pages.extend(products.map(|name| read(&format!("<h1>{name}</h1><p>We mill it.</p><p>$4</p>"))));
        site::refine(&mut pages, &[], &|_| None);
        let texts: Vec<&str> = pages.iter().map(|page| page.text.as_str()).collect();
        let counts = ["$10", "$4"].map(|price| texts.concat().matches(price).count());
        assert_eq!(counts, [1, 3], "{texts:?}");
    }
}

#[test]
fn the_about_page_describes_the_business_better_than_a_side_topic_does() {
    let card = "FlourPay is a card that spreads the cost of a delivery over twelve months.";
    let about = "We mill rye and spelt between two stones, as we have done for a hundred years.";
    for (heading, expected) in [("<h2>We take FlourPay</h2>", about), ("", card)] {
        let home = page("/", &format!("<h1>Stone Wheel</h1>{heading}<p>{card}"));
        let pages = [home, page("/about", &format!("<p>{about}"))];
        assert_eq!(profile::description_of_site(&pages, &Business::default()), expected);
    }
}

#[test]
fn translated_pages_are_skipped() {
    let html = "<html lang=en><a href=/mlyn hreflang=pl>Polski</a><a href=/sv/>x</a><a href=/menu-fr.html>x</a>\
        <a href=/?lang=es>x</a><a href=/en/tours>x</a>";
    let chosen = links::worth_reading(&[page("/", html)], &[]);
    assert_eq!(chosen.into_iter().map(|link| link.url).collect::<Vec<_>>(), [url("/en/tours")]);

    let mut pages: Vec<Page> = ["en", "de", "en-GB"].map(|tag| page("/", &format!("<html lang={tag}>"))).into();
    site::refine(&mut pages, &[], &|_| None);
    assert_eq!(pages.iter().map(|page| &page.language).collect::<Vec<_>>(), ["en", "en-GB"]);
}

#[test]
fn hours_that_a_footer_marks_up_as_headings_are_read() {
    let html = "<div><h1>Flour from the valley!</h1><h3>12 Weir Lane, Otterby</h3></div>\
        <footer><div><h4>Hours:</h4><h4>Monday-Friday 9am-5pm</h4><h4>Saturday-Sunday 10am-2pm</h4></div></footer>";
    let home = page("/", html);
    assert!(home.text.ends_with("# Hours:\nMonday-Friday 9am-5pm\nSaturday-Sunday 10am-2pm"), "{}", home.text);
    assert!(home.has_text() && home.text.contains("12 Weir Lane"), "{}", home.text);
}

/// A booking form with a list of these options, which `¦` separates.
fn booking(options: &str) -> String {
    let options = options.replace('¦', "<option>");
    format!("<section>{RYE}</section><form><select><option>Choose…<option>{options}</select><input type=email></form>")
}

#[test]
fn options_that_name_things_with_prices_are_a_price_list() {
    for (options, rows) in [
        ("Tour - $30</option>¦Tour for two - $45</option>¦Other", "Tour | $30\nTour for two | $45"),
        ("Tour ($30)¦Baking class: from $45.50 (2 hours)", "Tour | $30\nBaking class | 2 hours | from $45.50"),
        ("Führung – 12,50 €¦Backkurs – 120 EUR", "Führung | 12,50 €\nBackkurs | 120 EUR"),
        ("Tour £8¦Tasting £8¦Baking class £40", "Tour | £8\nTasting | £8\nBaking class | £40"),
        ("$8 - Tour¦$9 - Tasting¦Gift card - $25¦Gift card - $50", "Tour | $8\nTasting | $9"),
        (
            "<optgroup label=Adults>¦Tour - $8<optgroup label=Children>¦Tour - $4<option disabled>Class - $9",
            "Tour | Adults | $8\nTour | Children | $4",
        ),
    ] {
        assert_eq!(text(&booking(options)), format!("{RYE_TEXT}\n---\n{rows}"), "{options}");
    }
}

#[test]
fn other_lists_of_options_are_left_out() {
    for options in [
        "France¦Spain (+34)¦United States - USD $¦Canada (CAD $)",
        "Monday - 10.30¦Tuesday - 11.30¦Friday - 9:00",
        "1¦2¦3 sacks¦Family - 4",
        "Under $500¦$500 - $1000¦$1000 to $5000¦Over $5000¦Not sure",
        "Small (under $500)¦Medium ($500 - $1000)¦Large ($1000-$5000)¦Huge (over $5000)",
        "Moins de 500 €¦De 500 à 1000 €¦De 1000 - 2000 €¦De 2000 - 3000 €¦Plus de 3000 €",
        "$25¦$50¦$100",
        "Gift card - $25¦Gift card - $50¦$75 gift card¦$100 gift card",
        "Gift wrap (+$2)¦Ribbon (+$1)¦Card + $1¦Box + $3¦Bag + $2",
    ] {
        assert_eq!(text(&booking(options)), RYE_TEXT, "{options}");
    }
    for form in ["<form hidden>", "<form action=/cart/add>"] {
        assert_eq!(text(&booking("Small - $4¦Large - $6").replace("<form>", form)), RYE_TEXT, "{form}");
    }
}
