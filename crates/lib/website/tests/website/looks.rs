//! The look that a site suggests, and the fonts that are its own.

use website::looks::{self, Look};

use crate::page;

fn suggested(css: &str, business: &str) -> Option<Look> {
    let data = format!(r#"<script type="application/ld+json">{{"@type":"{business}"}}</script>"#);
    looks::suggest(&page("/", &format!("<style>{css}</style>{data}<h1>The Mill</h1><a class=btn href=/a>Order</a>")))
}

#[test]
fn the_headings_type_suggests_a_look() {
    for (css, look) in [
        ("h1{font-family:'Mill Condensed',sans-serif}", Look::Poster),
        ("h1{font-family:'Bebas Neue',cursive}", Look::Poster),
        ("body{font-family:Mill,sans-serif} h1{text-transform:uppercase}", Look::Poster),
        (
            "h1{font-family:Mill,sans-serif;font-weight:400;letter-spacing:.2em;text-transform:uppercase}",
            Look::Editorial,
        ),
        ("h1{font-family:Mill,sans-serif;font-weight:300}", Look::Editorial),
        ("h1{font-family:'Playfair Display',serif}", Look::Editorial),
        ("h1{font-family:Mill,cursive}", Look::Soft),
        (":root{--h:Mill,serif} h1{font:2rem var(--h)}", Look::Classic),
    ] {
        assert_eq!(suggested(css, "WebSite"), Some(look), "{css}");
    }
}

#[test]
fn the_font_outweighs_the_kind_of_business_which_outweighs_the_colours() {
    let red = ".btn{background:#e21}";
    assert_eq!(suggested(red, "WebSite"), Some(Look::Poster));
    assert_eq!(suggested(".btn{background:#ffdd66}", "WebSite"), Some(Look::Poster));
    assert_eq!(suggested(red, "Bakery"), Some(Look::Soft));
    assert_eq!(suggested(&format!("{red} h1{{font-family:'Playfair Display'}}"), "Bakery"), Some(Look::Editorial));
    assert_eq!(suggested(".btn{background:#124} h1{color:#c9a227}", "WebSite"), Some(Look::Classic));
}

#[test]
fn a_font_that_clashes_with_the_main_colour_is_ignored() {
    assert_eq!(suggested(".btn{background:#601} h1{font-family:'Mill Condensed'}", "WebSite"), Some(Look::Editorial));
    assert_eq!(suggested(".btn{background:#f49} h1{font-family:Mill,serif}", "WebSite"), Some(Look::Soft));
}

#[test]
fn clean_needs_more_than_a_plain_font_or_blue() {
    let plain = "body{font-family:Arial,sans-serif}";
    let blue = ".btn{background:#17c}";
    assert_eq!([plain, blue, ""].map(|css| suggested(css, "WebSite")), [None; 3]);
    assert_eq!(suggested(&format!("{plain}{blue}"), "WebSite"), Some(Look::Clean));
    assert_eq!(suggested(plain, "Dentist"), Some(Look::Clean));
}

#[test]
fn a_fallback_is_not_a_sites_font() {
    let font = |stack: &str| page("/", &format!("<h1 style=\"font-family:{stack}\">The Mill</h1>")).fonts.headline;
    for stack in ["Arial,Lato", "'DejaVu Sans'", "system-ui", "Georgia,serif", "Inter,sans-serif"] {
        assert_eq!(font(stack), "", "{stack}");
    }
    assert_eq!(font("Lato,Arial"), "Lato");
}
