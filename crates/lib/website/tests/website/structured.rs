//! JSON-LD.

use jiff::civil::date;
use serde_json::json;
use website::structured::{Business, Labels};

const LABELS: Labels<'_> =
    Labels { hours: "Hours", contact: "Contact", days: ["Mo", "Tu", "We", "Th", "Fr", "Sa", "Su"] };

#[test]
fn a_graph_is_followed_and_other_businesses_are_left_out() {
    let business = Business::read(&[json!({ "@graph": [
        { "@type": "Article", "author": { "@type": "Organization", "name": "An agency" }, "publisher": { "@id": "#mill" } },
        { "@type": ["Bakery"], "@id": "#mill", "name": "Stone &amp; Wheel", "logo": { "@id": "#logo" } },
        { "@type": "ImageObject", "@id": "#logo", "contentUrl": "/logo.png" },
        { "@type": "LocalBusiness", "name": "Another shop", "telephone": "1" },
        { "@type": "LocalBusiness", "address": { "addressLocality": "Saltmouth" } },
    ] })]);
    assert_eq!(
        [business.name, business.logo, business.town, business.telephone],
        ["Stone & Wheel", "/logo.png", "Saltmouth", ""]
    );
}

#[test]
fn details_are_what_the_pages_do_not_show_and_what_is_not_over() {
    let offer = json!({ "price": 4.5, "priceCurrency": "EUR" });
    let business = Business::read(&[json!([
        { "@type": "Store", "telephone": "+44 1632 960412", "openingHours": "Sa-Mo 09:00-12:00 14:00-16:00, We Closed" },
        { "@type": "Product", "name": "Rye flour", "offers": [offer] },
        { "@type": "Product", "name": "Spelt flour", "offers": offer },
        { "@type": "FoodEvent", "name": "Harvest day", "startDate": "2030-09-01" },
        { "@type": "Event", "name": "Open day", "startDate": "2031-05-01T10:00:00+01:00" },
    ])]);
    let details = |shown, has_hours| business.details(shown, has_hours, date(2031, 1, 1), LABELS);
    let rest = "# Rye flour\n4.50 €\n# Open day\n2031-05-01 10:00";
    assert_eq!(details("Spelt flour 5 €. Call 01632 960412.", true), rest);
    let hours = ["Mo", "Sa", "Su"].map(|day| format!("{day}: 09:00–12:00, 14:00–16:00\n")).concat();
    assert_eq!(details("Spelt flour", false), format!("# Hours\n{hours}# Contact\n+44 1632 960412\n{rest}"));
}

#[test]
fn linked_contacts_join_the_stated_ones_under_one_heading() {
    let business = Business::read(&[json!({ "@type": "Store", "telephone": "+44 1632 960412" })]);
    let pages = [crate::page("/", "<a href=tel:01632960412>Call</a><a href=mailto:ada@mill.example>Write</a>")];
    let details = website::contacts::details(&business, &pages, "", false, date(2031, 1, 1), LABELS);
    assert_eq!(details, "# Contact\nada@mill.example\n+44 1632 960412");
}

#[test]
fn a_price_is_written_as_on_a_label() {
    for (amount, shown) in
        [(json!(99.0), "$99"), (json!("99.00"), "$99.00"), (json!(9.5), "$9.50"), (json!(100), "$100")]
    {
        let offer = json!({ "price": amount, "priceCurrency": "USD" });
        let business = Business::read(&[json!({ "@type": "Product", "name": "Rye", "offers": offer })]);
        assert_eq!(business.items[0].price, shown);
    }
}
