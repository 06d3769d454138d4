//! What is read from pages, as site builders mark them up.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use website::structured::Business;
use website::{Manifest, images, links, logo, profile, topics};

use crate::{page, url};

#[test]
fn a_website_is_understood_as_people_type_it() {
    for (typed, meant) in [
        (" Mill.example ", "https://mill.example/"),
        ("www.mill.example/shop?utm_source=x#top", "https://www.mill.example/shop"),
        ("<http://mill.example>", "http://mill.example/"),
        ("mühle.example.", "https://xn--mhle-0ra.example/"),
        ("127.0.0.1:8000", "http://127.0.0.1:8000/"),
        ("localhost:8000/", "http://localhost:8000/"),
    ] {
        assert_eq!(links::typed(typed).map(String::from).as_deref(), Some(meant));
    }
    for typed in [
        "",
        "mill",
        "The Old Mill",
        "42",
        "ada@mill.example",
        "ftp://mill.example",
        "file:///etc",
        "https://a:b@mill.example",
    ] {
        assert_eq!(links::typed(typed), None, "{typed}");
    }
}

#[test]
fn menus_banners_and_forms_are_left_out_but_a_bakerys_cookies_are_not() {
    let html = r#"<body class="cookies-not-set"><form id="aspnetForm"><ul><li><a href="/a">Start</a><li><a href="/b">Shop</a></ul>
        <section id="cookies"><h2>Cookies</h2><p>Oat and raisin £1.20</section>
        <h3><button>Pies</button></h3><p>Pork &lt;b&gt; pie&#8203; £3</p><a class="btn" href="/c">Read more</a></form>
        <div class="cmplz-cookiebanner">To give the best experience, this website stores data.<p>Accept</div>
        <form><label>Your email <input type="email"></label></form><p>© 2026 The Mill</p>
        <section id="privacy"><h2>Privacy policy</h2><p>Our server keeps logs.</section>"#;
    let text = page("/", html).text;
    for kept in ["Cookies", "Oat and raisin £1.20", "Pies", "Pork <b> pie £3"] {
        assert!(text.contains(kept), "{kept} in {text}");
    }
    for dropped in ["Start", "Read more", "experience", "email", "2026", "logs"] {
        assert!(!text.contains(dropped), "{dropped} in {text}");
    }
}

#[test]
fn each_subject_gets_a_page_before_any_gets_another() {
    let links = "/about /about/team /contact /rooms /menu /index.html /privacy /cart /?add-to-cart=7 /de/karte /photo.jpg /menu/#top \
        https://other.example/menu https://files.example/menu.pdf https://files.example/manual.pdf mailto:a@mill.example \
        http://mill.example/events";
    let html: String = links.split_whitespace().map(|link| format!("<a href='{link}'>x</a>")).collect();
    let chosen = links::worth_reading(&[page("/", &html)], &[url("/contact/")]);
    let paths: Vec<&str> = chosen.iter().map(|link| link.url.path()).collect();
    assert_eq!(paths, ["/menu", "/menu.pdf", "/rooms", "/about", "/events", "/about/team"]);
}

#[test]
fn the_later_pages_of_a_list_are_read_last() {
    let html = "<a href=/shop>Shop</a><a href=/shop/p2>2</a><a href=/shop/page/3/>Next</a><a href=/shop?page=4>Last</a>\
        <a href=/questions>Questions</a>";
    let chosen: Vec<_> = links::worth_reading(&[page("/", html)], &[]).into_iter().map(|link| link.url).collect();
    assert_eq!((&chosen[..2], chosen.len()), (&["/shop", "/questions"].map(url)[..], 5));
}

#[test]
fn pages_that_share_a_title_are_called_by_their_headings() {
    let inner = |path, heading: &str| page(path, &format!("<title>Home</title><h1>{heading}</h1>"));
    let pages = [page("/", "<title>Stone Wheel</title>"), inner("/a", "Flours"), inner("/b", "Tours")];
    let titles = pages.each_ref().map(|page| profile::title(page, &pages, "Stone Wheel"));
    assert_eq!(titles, ["Stone Wheel", "Flours", "Tours"]);
}

#[test]
fn a_page_with_only_a_product_or_a_picture_is_complete() {
    assert!(page("/rye", "<h1>Rye flour</h1><p>£4.50").has_text());
    assert!(!page("/menu", "<script src=a.js></script><img src=menu.jpg>").may_need_scripts());
    assert!(page("/menu", "<script src=a.js></script><div id=root></div>").may_need_scripts());
}

#[test]
fn a_site_in_a_folder_of_a_shared_host_stays_in_it() {
    let home = page("/mill", "<a href='/mill/menu'>Menu</a><a href='/pricing'>Build your own site</a>");
    let chosen = links::worth_reading(&[home], &[]);
    assert_eq!(chosen.into_iter().map(|link| link.url).collect::<Vec<_>>(), [url("/mill/menu")]);
}

#[test]
fn the_real_file_is_found_behind_a_lazy_or_small_image() {
    for (html, file) in [
        (r#"<img src="data:image/gif;base64,R0" data-lazy-src="/a.jpg">"#, "/a.jpg"),
        (r#"<img src="/s.jpg" srcset="/s.jpg 300w,/m,1.jpg 2100w, /l.jpg 4000w">"#, "/m,1.jpg"),
        (r#"<img srcset="/one.jpg, /two.jpg 2x">"#, "/two.jpg"),
        (r#"<img data-src="//cdn.example/a_{width}x.jpg">"#, "https://cdn.example/a_2048x.jpg"),
        (r#"<img><noscript>Turn on scripts<img src="/a.jpg"></noscript>"#, "/a.jpg"),
        (r#"<picture><source srcset="/a.avif"><source srcset="/a.webp 800w"><img src="data:,"></picture>"#, "/a.webp"),
        (
            r#"<style>.hero { background: url(a.jpg) } .unused { background: url(b.jpg) }</style><p class=hero></p>"#,
            "/a.jpg",
        ),
        (r#"<img src="/s.jpg" srcset="/s.jpg 300w, /m.jpg 1200w, /l.jpg 1800w">"#, "/l.jpg"),
        (
            r#"<picture><source media="(max-width: 600px)" srcset="/s.jpg"><source srcset="/l.jpg"><img src="/m.jpg">"#,
            "/l.jpg",
        ),
        (r#"<img src="/a.avif" srcset="/m.jpg 1600w, /a.avif 4000w">"#, "/m.jpg"),
        (r#"<img src="/blank.gif" data-echo="/a.jpg">"#, "/a.jpg"),
        (r#"<img src="/s.jpg" data-large_image="/l.jpg">"#, "/l.jpg"),
        (r#"<div data-original="/a.jpg"></div>"#, "/a.jpg"),
        (
            r#"<style>.hero::before { background: url(a.jpg) } .hero { background: #000 }</style><p class=hero></p>"#,
            "/a.jpg",
        ),
        (r#"<div style="--cover: url(/a.jpg)"></div>"#, "/a.jpg"),
        (r#"<a href="/large.jpg"><span style="background: url(/thumb.jpg)"></span></a>"#, "/large.jpg"),
        (r#"<a href="/large.jpg"><img src="/thumb.jpg"></a>"#, "/large.jpg"),
        (r#"<div style="background-image: url('/cover.webp')"></div>"#, "/cover.webp"),
        (
            r#"<img src="data:," srcset="/placeholder.png/:/rs=w:9,h:9 900w" data-srclazy="/a.jpg/:/rs=w:600,h:400">"#,
            "/a.jpg/:/rs=w:600,h:400",
        ),
        (
            r#"<picture><source srcset="/placeholder.png/:/rs=w:9" data-srcsetlazy="/7/:/rs=w:6,m, /7/:/rs=w:12,m 2x"><img>"#,
            "/7/:/rs=w:12,m",
        ),
    ] {
        let decoration = r#"<img src="/t" width="1"><img src="/icon-phone.png"><img src="/shape.svg">"#;
        let photos = images::photos(&[page("/", &format!("{html}{decoration}"))], &[]);
        assert_eq!(photos.into_iter().map(|photo| photo.url).collect::<Vec<_>>(), [url(file)], "{html}");
    }
}

#[test]
fn a_photo_has_the_text_of_its_own_box_or_none() {
    for (html, alt, context) in [
        (
            "<div><img src=a.jpg alt='Buns | best buns'><h3>Buns</h3><p>Soft.</p></div><h3>Rye</h3>",
            "Buns",
            "Buns\nSoft.",
        ),
        ("<figure><img src=a.jpg><figcaption>A loaf</figcaption></figure><p>Dark.", "A loaf", "A loaf"),
        ("<h2>Rye</h2><img src=a.jpg alt=IMG_0042.JPG><p>Dark.</p><h2>Spelt</h2><p>Light.", "", "Rye\nDark."),
        ("<h2>Rye</h2><p>Dark.</p><img src=a.jpg alt=rye-loaf><h2>Spelt</h2><p>Light.", "", ""),
        ("<section><h2>Our mill</h2><div><img src=a.jpg></div><div><img src=b.jpg></div></section>", "", ""),
        ("<div><img src=a.jpg><h2>Rye</h2><p>Dark.</p><h2>Spelt</h2><p>Light.</p></div>", "", ""),
    ] {
        let photo = images::photos(&[page("/", html)], &[]).remove(0);
        assert_eq!([photo.alt, photo.context], [alt, context], "{html}");
        assert!(photo.heading.is_empty() || !context.is_empty());
    }
}

#[test]
fn the_logo_comes_before_icons_and_partners_are_left_out() {
    let html = r#"<link rel="icon" sizes="32x32" href="/32.png"><link rel="apple-touch-icon" href="/180.png">
        <header><img src="/tick.png"></header><div class="header-title-logo"><a href="/"><img src="/mark.png"></a></div>
        <a href="https://guide.example/"><img src="/guide-logo.png"></a>"#;
    let logos = logo::candidates(&page("/", html), &Business::default(), &Manifest::default());
    assert_eq!(
        logos.into_iter().map(|logo| logo.url).collect::<Vec<_>>(),
        ["/mark.png", "/180.png", "/32.png"].map(url)
    );
}

#[test]
fn the_name_is_the_part_of_the_title_that_is_no_slogan() {
    let name = |titles: &[&str]| {
        let pages: Vec<_> = titles.iter().map(|title| page("/", &format!("<title>{title}</title>"))).collect();
        profile::name(&pages, &Business::default())
    };
    assert_eq!(name(&["Home | Stone &amp; Wheel"]), "Stone & Wheel");
    assert_eq!(name(&["Fresh flour daily - Stone Wheel", "Prices - Stone Wheel"]), "Stone Wheel");
    assert_eq!(name(&["Fresh flour daily – MILL"]), "MILL");
    assert_eq!(name(&["Welcome to Stone Wheel"]), "Stone Wheel");
    assert_eq!(name(&["“Stone” Wheel"]), "“Stone” Wheel");
    assert_eq!(name(&["Home"]), "mill.example");
    for clue in [
        "<header><a href=/><img src=a.png alt='Stone Wheel logo'></a></header>",
        "<a class=navbar-brand>STONE WHEEL</a>",
        "<footer>© 2020–2027 Stone Wheel Ltd. All rights reserved.</footer>",
        "<a href=mailto:hello@stonewheel.example>Write to us</a>",
    ] {
        let home = page("/", &format!("<title>Flour in Saltmouth | Stone Wheel</title>{clue}"));
        assert_eq!(profile::name(&[home], &Business::default()), "Stone Wheel", "{clue}");
    }
}

#[test]
fn a_menu_item_and_a_town_are_not_the_name() {
    let name = |title: &str, body: &str| {
        profile::name(&[page("/", &format!("<title>{title}</title>{body}"))], &Business::default())
    };
    for menu in ["<ul><li><a href=/>More</a></ul>", "<div class=dropdown><a href=/><span>More</span></a></div>"] {
        assert_eq!(name("Stone Wheel", &format!("{menu}<p>More rye is on its way.")), "Stone Wheel", "{menu}");
    }
    assert_eq!(name("Fresh flour | Stone Wheel", "<ul><li><a href=/>Stone Wheel</a></ul>"), "Stone Wheel");
    for (title, said) in [("Stone Wheel in Saltmouth", "Stone Wheel"), ("A Mill in Kent", "A Mill in Kent")] {
        assert_eq!(name(title, &format!("<p>{said} is old. Come and see {said}.")), said);
    }
}

#[test]
fn topics_are_headings_that_name_something() {
    let text = "<p>There is enough to say about this for a post or two.</p>";
    let headings = "Welcome|Calendar|Our services|RYE FLOUR|Opening hours|Mill tours|Ready to bake?|Stone Wheel|Follow us|Rye flour|Since 1890";
    let html: String = headings.split('|').map(|heading| format!("<h2>{heading}</h2>{text}")).collect();
    let html = format!("{html}<h2>Oats</h2><div class=testimonials><h2>Ada Lovell</h2>{text}</div>");
    assert_eq!(topics::of_pages(&[page("/", &html)], &[], "Stone Wheel"), ["Rye Flour", "Mill tours"]);
}

#[test]
fn the_town_is_read_from_an_address() {
    for (text, town) in [
        ("Am Bach 3 · 79999 Bad Auenfeld", "Bad Auenfeld"),
        ("14 Quay Street, Saltmouth, SM1 4QB", "Saltmouth"),
        ("418 Alder Street, Cedar Bluff, OR 97999-1234", "Cedar Bluff"),
        ("12000 loaves a year", ""),
    ] {
        assert_eq!(profile::town(text), town);
    }
}

#[test]
fn a_trades_own_words_are_not_taken_for_a_sites_small_print() {
    let html = "<a href=/legal>Legal</a><a href=/tag/tax>Tax</a><a href=/account>Account</a>\
        <a href=/legal-advice>Legal advice</a><a href=/accounting>Accounting</a><img src=/logopaedie.jpg>";
    let pages = [page("/", html)];
    let chosen: Vec<_> = links::worth_reading(&pages, &[]).into_iter().map(|link| link.url).collect();
    assert_eq!(chosen, ["/legal-advice", "/accounting"].map(url));
    assert_eq!(images::photos(&pages, &[]).len(), 1);
}

#[test]
fn a_product_that_a_theme_repeats_is_read_once() {
    let html =
        "<h3>Rye</h3><p>New</p><h3>Rye</h3><p>£4</p><p>£4</p><h3>Oat</h3><p>£4</p><p hidden>Added to your bag</p>";
    assert_eq!(page("/", html).text, "# Rye\nNew\n£4\n# Oat\n£4");
}

#[test]
fn contacts_behind_links_are_read_unless_the_site_shows_them() {
    let unshown = |html: &str, shown: &str| website::contacts::unshown(&[page("/", html)], shown);
    let html = "<nav><a href='TEL:%2B1%20561-507-7747'><img src=phone.png></a></nav><a href=tel:5615077747>Call</a>\
        <a href='mailto: ada@mill.example?subject=Hi'>Email</a><a href='mailto:?subject=Look'>Share</a>\
        <a href=tel:123-456-7890>Call</a><a href=tel:2075550199>207 555 0142</a><a href='tel:<b>'>x</a>";
    assert_eq!(unshown(html, ""), ["+1 561-507-7747", "ada@mill.example"]);
    assert_eq!(unshown(html, "Ring (561) 507 7747 or write to Ada@mill.example"), [""; 0]);
    let staff: String = (0..5).map(|number| format!("<a href=mailto:{number}@mill.example>Write</a>")).collect();
    assert_eq!(unshown(&staff, ""), [""; 0]);
}

#[test]
fn a_heading_gives_the_town_where_there_is_no_address() {
    assert_eq!(profile::town("# Mobile Car Detailing in West Palm Beach, FL"), "West Palm Beach");
    assert_eq!(profile::town("# Detailing in Tioga, FL\n1 Main St, Gainesville, FL 32601"), "Gainesville");
    assert_eq!(profile::town("# Made in small batches, OK"), "");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_link_gives_at_most_one_plain_contact(link in "(tel|mailto):(207|5550142|ada@mill.example|%0A|%FF|[ +?<é@]){0,4}") {
        let found = website::contacts::unshown(&[page("/", &format!("<a href='{link}'>Call</a>"))], "");
        prop_assert!(found.len() <= 1 && found.iter().all(|one| !one.contains(['\n', '<', '?', '%'])), "{:?}", found);
    }
}
