//! The parts of a page that aren't its content: menus, cookie banners, forms and labels for screen readers.

use crate::dom::{Dom, Node};
use crate::words::{self, CONSENT, MARGIN, NEVER};

const BANNERS: &[&str] = &["cookie", "consent", "gdpr", "cmplz", "onetrust", "cky-", "cc-window", "borlabs"];
/// A site with only one page has these as sections.
const SMALL_PRINT: &[&str] = &["privacy", "legal", "imprint", "impressum", "datenschutz"];
const CLASSES: &[&str] = &[
    "skip-link",
    "screen-reader-text",
    "sr-only",
    "visually-hidden",
    "breadcrumb",
    "breadcrumbs",
    "cart-drawer",
    "cart-notification",
    "comments-area",
    "facets-container",
    "footer-block--newsletter",
];
/// In letters. A larger element is content, whatever it is called: some sites wrap everything in a form.
const SMALL: usize = 1_500;
/// The average letters of a menu's links.
const MENU_LINK: usize = 25;

pub(crate) fn is_clutter(dom: &Dom, at: usize, node: &Node) -> bool {
    let inside = || dom.within(dom.span(at)).map(|(_, node)| node);
    let has_digit = || inside().any(|node| !node.unseen && node.text.contains(char::is_numeric));
    let labels = node.labels();
    let is_banner = || words::has(&words::spaced(&dom.text(dom.span(at), 1_000)), CONSENT);
    match node.name.as_str() {
        "html" | "body" | "main" => false,
        "cart-drawer" | "cart-notification" => true,
        _ if BANNERS.iter().any(|name| labels.contains(name)) && is_banner() => !inside().any(|node| node.name == "h1"),
        _ if SMALL_PRINT.iter().any(|name| labels.contains(name)) && is_small_print(dom, at) => true,
        _ if node.letters > SMALL => false,
        "nav" => true,
        _ if node.get("role") == "navigation" || labels.split(' ').any(|class| CLASSES.contains(&class)) => true,
        // a message that a script shows later; a closed tab of a menu is longer, or has prices
        _ if (node.has("hidden") || labels.split(' ').any(|class| class == "hidden"))
            && (1..100).contains(&node.letters) =>
        {
            !has_digit() && !inside().any(|node| node.name == "img")
        }
        "form" => {
            inside().any(|node| node.name == "textarea" || ["email", "search", "password"].contains(&node.get("type")))
        }
        // the title of an accordion's section is a button too
        "button" => !has_digit() && node.get("aria-expanded").is_empty() && !is_in_heading(dom, at),
        "a" => {
            let is_button = labels.contains("btn") || labels.contains("button") || node.get("href").starts_with('#');
            is_button && node.letters <= MENU_LINK && !has_digit() && !is_in_heading(dom, at) && !has_content(dom, at)
        }
        "ul" | "div" | "p" => is_menu(dom, at, node) && !has_digit() && !has_content(dom, at),
        _ => false,
    }
}

/// Whether a node is in the footer, a sidebar, a review or the like.
pub(crate) fn is_in_margin(dom: &Dom, at: usize) -> bool {
    // the classes of the elements around everything describe the whole page
    dom.ancestors(at).any(|(_, node)| {
        ["footer", "aside", "blockquote"].contains(&node.name.as_str())
            || (node.letters <= SMALL && node.name != "body" && words::has(&words::spaced(&node.labels()), MARGIN))
    })
}

fn is_small_print(dom: &Dom, at: usize) -> bool {
    let heading = dom.within(dom.span(at)).find(|(_, node)| node.heading_level().is_some());
    heading.is_some_and(|(at, _)| words::has(&words::spaced(&dom.text(dom.span(at), 100)), NEVER))
}

fn is_in_heading(dom: &Dom, at: usize) -> bool {
    dom.ancestors(at).take(2).any(|(_, node)| node.heading_level().is_some())
}

fn has_content(dom: &Dom, at: usize) -> bool {
    dom.within(dom.span(at)).any(|(_, node)| node.name == "img" || node.heading_level().is_some())
}

/// Several short links, and hardly anything else.
fn is_menu(dom: &Dom, at: usize, node: &Node) -> bool {
    let links = dom.within(dom.span(at)).filter(|(_, node)| node.name == "a" && node.letters > 0);
    let (count, letters) = links.fold((0, 0), |(count, letters), (_, link)| (count + 1, letters + link.letters));
    count >= 2 && letters <= count * MENU_LINK && letters + count >= node.letters
}
