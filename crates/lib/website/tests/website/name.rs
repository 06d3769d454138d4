//! The business's name, in languages for which there are no word lists, and without a domain.

use url::Url;
use website::structured::Business;
use website::{Page, looks, profile};

/// Each page is its title and its body. The first is the home page.
fn name(pages: &[(&str, &str)]) -> String {
    let read = |(number, (title, body)): (usize, &(&str, &str))| {
        let path = if number == 0 { String::new() } else { format!("{number}.html") };
        let url = Url::parse(&format!("http://127.0.0.1:8000/{path}")).unwrap();
        Page::read(&format!("<title>{title}</title>{body}"), &url)
    };
    profile::name(&pages.iter().enumerate().map(read).collect::<Vec<_>>(), &Business::default())
}

#[test]
fn a_title_that_the_menu_has_as_a_label_is_a_pages_name() {
    for menu in [
        "<ul><li><a href=/>Etusivu</a><li><a href=/1.html>Hinnasto</a></ul>",
        "<ul><li class=active>Etusivu<li><a href=/1.html>Hinnasto</a></ul>",
        "<nav><a href=/>Etusivu</a> <a href=/1.html>Hinnasto</a></nav>",
    ] {
        let body = format!("{menu}<h1>Etusivu</h1><p>Leivomme ruisleipää joka aamu.<footer>© 2027 Kivimylly</footer>");
        assert_eq!(name(&[("Etusivu", &body)]), "Kivimylly", "{menu}");
    }
}

#[test]
fn links_to_another_site_are_no_menu() {
    let post =
        "Posted by <a href=https://social.example/1>Stone Wheel</a> on <a href=https://social.example/2>Monday</a>";
    let body = format!("<h1><a href=/ id=logo>Stone Wheel</a></h1><div>Wheel</div><p>{post}</p>");
    assert_eq!(name(&[("Stone Wheel", &body)]), "Stone Wheel");
}

#[test]
fn a_name_in_the_menu_stays_if_the_site_confirms_it() {
    let body = "<nav><a href=/>Kivimylly</a> <a href=/1.html>Hinnasto</a></nav><h1>Tuoretta Leipää</h1>";
    assert_eq!(name(&[("Kivimylly", body), ("Hinnasto | Kivimylly", "")]), "Kivimylly");
}

#[test]
fn a_short_title_that_nothing_repeats_loses_to_the_copyrights_holder() {
    let body = "<p>У пекарні «Старий млин» хліб печуть щоранку, на заквасці.</p><p>© ТОВ «СТАРИЙ МЛИН» 2027</p>";
    assert_eq!(name(&[("Головна", body)]), "Старий млин");
    assert_eq!(name(&[("golovna", "<p>© 2027</p><p>«Старий млин»</p><p>Сайт: Піксель</p>")]), "Старий млин");
    assert_eq!(name(&[("ホーム", "<p>石臼ベーカリー © 2027</p>")]), "石臼ベーカリー");
}

#[test]
fn the_designers_credit_is_not_the_name() {
    for footer in [
        "© 2027 Kőmalom<br>Készítette <a href=#>Pixel Műhely</a>",
        "© 2027 Kőmalom | Készítette: Pixel Műhely",
        "© 2027 Kőmalom <a href=https://pixel.example/>Pixel Műhely</a>",
        "Kőmalom © 2027 <a href=https://pixel.example/>Pixel Műhely</a>",
    ] {
        let body =
            format!("<p>Minden reggel friss rozskenyeret sütünk a kemencében, kovásszal.</p><div>{footer}</div>");
        assert_eq!(name(&[("Kezdőlap", &body)]), "Kőmalom", "{footer}");
    }
}

#[test]
fn a_title_that_every_page_has_doesnt_vote_for_its_slogan() {
    let page = ("Taş Değirmen | Her sabah taze ekmek", "");
    assert_eq!(name(&[page; 4]), "Taş Değirmen");
    assert_eq!(name(&[("Anasayfa", ""), ("Fiyatlar - Değirmen", ""), ("İletişim - Değirmen", "")]), "Değirmen");
}

#[test]
fn what_all_titles_start_with_is_the_name_whatever_follows_it() {
    assert_eq!(
        name(&[("Młyn Żarno- o nas", ""), ("Młyn Żarno- cennik", ""), ("Młyn Żarno- dojazd", "")]),
        "Młyn Żarno"
    );
}

#[test]
fn a_word_of_the_name_that_starts_many_others_is_not_the_name() {
    let body = "<h1>SV Auenfeld - Tennis</h1><p>Tennisplätze, Tennisstunden, Tennisbälle und Tennisschuhe haben wir.";
    assert_eq!(name(&[("Tennis Auenfeld", body)]), "Tennis Auenfeld");
    let other = ("Tennis Auenfeld", "<p>Wer Tennis lernen will, kann bei uns Tennis spielen, denn Tennis hält jung.");
    assert_eq!(name(&[("Tennis Auenfeld", body), other]), "Tennis Auenfeld");
}

#[test]
fn an_address_finds_the_name_in_a_title_of_keywords() {
    for address in [
        "<a href=mailto:biuro@zarno.example>Napisz</a>",
        "<a href=https://social.example/zarno><img src=f.png></a>",
        "<img class=logo src=/zarno-logo.png>",
    ] {
        assert_eq!(name(&[("Żarno piekarnia chleb na zakwasie Kraków", address)]), "Żarno", "{address}");
    }
}

#[test]
fn a_legal_form_is_left_out() {
    let names = ["Stone Wheel GmbH", "Stone Wheel, S.L.", "Stone Wheel"];
    assert_eq!(names.map(looks::without_legal_form), ["Stone Wheel"; 3]);
}

#[test]
fn a_long_name_that_two_places_state_beats_a_part_of_it() {
    const WHOLE: &str = "Heron Valley Apple Orchard Farm";
    let body = format!(
        "<header><img class=logo src=logo.png alt='{WHOLE} Logo'></header><p>Heron Valley has grown apples for a century.\
         <p>The soil of Heron Valley keeps them crisp all winter.<p>Drive up Heron Valley and turn left at the mill.\
         <p>Welcome to {WHOLE}, open on every weekend.<footer>© 2027 {WHOLE}</footer>"
    );
    let html = format!("<title>Heron Apple Orchard | Heron Valley | Pick Your Own</title>{body}");
    let page = Page::read(&html, &Url::parse("http://127.0.0.1:8000/").unwrap());
    let mut business = Business::default();
    WHOLE.clone_into(&mut business.name);
    assert_eq!(profile::name(&[page], &business), WHOLE);
}

#[test]
fn a_site_that_signs_with_its_domain_is_not_named_after_its_trade() {
    let body = "<h1>KiviMylly.fi</h1><p>Leipomo on auki joka aamu kello kuudesta.<footer>© Kivimylly.fi 2027</footer>";
    assert_eq!(name(&[("Kivimylly.fi | Leipomo", body)]), "KiviMylly");
}

#[test]
fn the_heading_the_email_and_the_text_outvote_an_outdated_title() {
    let text = "<p>Leipomo Uusi Mylly on auki joka aamu kello kuudesta.".to_owned()
        + "<p>Uusi Mylly leipoo ruisleipää omasta juuresta.<p>Myös kakut tekee Uusi Mylly alusta asti itse."
        + "<p>Tilaukset toimittaa Uusi Mylly kotiovelle asti.";
    let body = format!("<h1>Uusi Mylly</h1>{text}<p><a href=mailto:uusimylly@mail.example>Posti</a>");
    assert_eq!(name(&[("Vanha Kivi | Etusivu", &body), ("Vanha Kivi | Hinnasto", "")]), "Uusi Mylly");
}

#[test]
fn neither_a_logos_file_nor_a_word_in_the_title_cuts_the_name() {
    let body = "<header><img src='river lodge 1.jpg' alt='Heronwick Welsh River Lodge Logo'></header>\
        <p>Guests say that Heronwick River Lodge is a quiet place.<p>Write to Heronwick Welsh River Lodge, Mill Lane, Powys.\
        <p><a href=https://social.example/heronwickriverlodge/><img src=i.png></a><p>© 2027 Heronwick River Lodge";
    assert_eq!(name(&[("Heronwick Welsh River Lodge - Holiday Home Wales", body)]), "Heronwick River Lodge");
}

#[test]
fn the_town_that_follows_the_name_everywhere_is_not_the_name() {
    const SITE: &str = "Kivimylly - Vanha Rauma";
    let body = format!(
        "<meta property=og:site_name content='{SITE}'><header><a href=/><img src=a.png alt='{SITE}'></a></header>\
         <p>Vanha Rauma herää, kun leipämme tulee uunista.<p>Koko Vanha Rauma tuoksuu silloin rukiilta."
    );
    let titles = ["Leipomo Vanha Rauma".to_owned(), format!("Hinnasto - {SITE}"), format!("Kakut - {SITE}")];
    assert_eq!(name(&titles.each_ref().map(|title| (title.as_str(), body.as_str()))), "Kivimylly");
}
