//! The parts of a page that aren't its content: what is hidden or struck out, menus, dialogs and forms.

use std::collections::HashSet;

use crate::dom::{BODY, Dom, Node};
use crate::words::{self, CONSENT, NEVER};
use crate::{css, page_state, text};

const BANNERS: &str = "cookie* consent* gdpr* cmplz onetrust cky cc_window borlabs";
/// A site with only one page has these as sections.
const SMALL_PRINT: &str = "privacy* legal imprint impressum datenschutz*";
const WIDGETS: &str = "breadcrumb* pagination pager tagcloud tag_cloud tag_list tags share sharing sharedaddy \
    cart_drawer cart_notification minicart mini_cart comments_area comment_respond facets preloader material_icons \
    material_symbols result_count";
const DIALOGS: &str = "modal popup lightbox offcanvas drawer toast";
const PHONES: &str = "mobile sm_none md_none lg_none hidden_desktop hidden_lg visible_xs";
/// What a click or a timer brings up in the page itself.
const PANELS: &str = "tab tabs pane tabpanel tabcontent accordion* collaps* slide slides slider* carousel* swiper* slick \
    owl faq* answer toggle* spoiler more";
/// What a script shows when it is scrolled to.
const ANIMATED: &str = "anim* invisible wow reveal* fade* aos scroll* appear*";
const ROLES: &[&str] =
    &["navigation", "dialog", "alertdialog", "search", "menu", "menubar", "tooltip", "toolbar", "tablist", "timer"];
/// In letters. A larger element is content, whatever it is called: some sites wrap everything in a form.
const SMALL: usize = 1_500;
/// The most letters of what introduces a form.
const INVITATION_MAX: usize = 300;
/// The average letters of a menu's links.
const MENU_LINK: usize = 25;
/// The siblings on each side that are looked at.
const SIBLINGS: usize = 30;
const FORMS_MAX: usize = 50;
/// In an icon's alt text.
pub(crate) const ICON_WORDS_MAX: usize = 2;

/// Empties what a visitor can't see, or sees crossed out.
pub(crate) fn hide_invisible(dom: &mut Dom) {
    let targets = ["aria-controls", "data-target", "data-bs-target", "data-tab"];
    let controlled: HashSet<String> = dom
        .elements()
        .filter(|(_, node)| node.letters > 0)
        .flat_map(|(_, node)| targets.map(|name| node.get(name).trim_start_matches('#').to_owned()))
        .filter(|id| !id.is_empty())
        .collect();
    dom.hide(|dom, at, node| {
        let is_offscreen = node.style.get("position") == "absolute"
            && (node.style.get("clip").starts_with("rect")
                || css::pixels(node.style.get("left")).is_some_and(|left| left <= -999.0));
        let is_invisible = node.style.get("visibility") == "hidden" && !is_animated(node);
        let is_struck = node.style.get("text-decoration").contains("line-through");
        let is_hidden = is_invisible || node.style.get("display") == "none";
        // some pages hide everything until they have loaded
        let is_page = is_most(dom, node) && dom.node(BODY).letters - node.letters < 100 && node.letters > 200;
        is_struck || is_offscreen || (is_hidden && !is_page && !can_be_opened(dom, at, node, &controlled))
    });
}

/// Whether a script will show it. Site builders give every element `data-` attributes, so one alone doesn't tell.
fn is_animated(node: &Node) -> bool {
    let is_set_inline = node.get("style").contains("visibility");
    let mut data = node.attributes.iter().filter_map(|(name, _)| name.strip_prefix("data-"));
    node.is_called(ANIMATED) || data.any(|name| is_set_inline || words::has(&words::spaced(name), ANIMATED))
}

fn is_most(dom: &Dom, node: &Node) -> bool {
    node.letters * 2 > dom.node(BODY).letters
}

/// A closed tab, an accordion's answer or a slide.
fn can_be_opened(dom: &Dom, at: usize, node: &Node, controlled: &HashSet<String>) -> bool {
    let is_translation = ["lang", "data-lang"].iter().any(|name| node.has(name)) || node.is_called("lang");
    let is_for_phones = node.is_called(PHONES) || node.classes().any(|class| class.ends_with(":hidden"));
    let is_message = node.is_called(DIALOGS) || node.is_called("error success");
    if is_translation || is_for_phones || is_message || node.is_inline() {
        return false;
    }
    let opens = |node: &Node| node.has("aria-expanded") || node.has("onclick") || node.is(&["button", "dt"]);
    let follows_control = node.previous.is_some_and(|before| {
        dom.node(before).letters > 0 && dom.within(dom.span(before)).take(4).any(|(_, node)| opens(node))
    });
    // one of several pages, of which a script marks the one that is shown
    let kind = node.classes().next();
    let before = std::iter::successors(node.previous, |at| dom.node(*at).previous).take(SIBLINGS);
    let mut siblings = before.map(|at| dom.node(at));
    let takes_turns = siblings.any(|other| other.classes().next() == kind && other.is_called("active current show"));
    let mut around = dom.upwards(at).take(3).filter(|(at, _)| *at > BODY);
    follows_control
        || takes_turns
        || node.get("role") == "tabpanel"
        || node.get("hidden") == "until-found"
        || controlled.contains(node.get("id"))
        || around.any(|(other, node)| node.is_called(PANELS) && (other == at || dom.node(at).letters >= 40))
}

/// Empties what a visitor sees, but not as content.
pub(crate) fn hide_furniture(dom: &mut Dom) {
    let forms: HashSet<usize> =
        dom.named("form").take(FORMS_MAX).filter_map(|(at, node)| around_form(dom, at, node)).collect();
    dom.hide(|dom, at, node| forms.contains(&at) || is_furniture(dom, at, node));
}

/// A form to fill in, with the heading and the text that invite to it. A shop's form around a product is content.
fn around_form(dom: &Dom, at: usize, form: &Node) -> Option<usize> {
    let is_field = |node: &Node| {
        node.name == "textarea"
            || (node.name == "input" && ["", "text", "email", "search", "password", "tel"].contains(&node.get("type")))
    };
    let is_whole_page = is_most(dom, form) && dom.inside(at).filter(|node| node.heading_level().is_some()).count() > 1;
    if form.unseen || is_whole_page || !dom.inside(at).any(is_field) || form.get("action").contains("cart") {
        return None;
    }
    let has_facts = |range| dom.within(range).any(|(_, node)| node.letters > 0 && has_value(&node.text));
    let mut chosen = at;
    for (outer, node) in dom.ancestors(at).take(8).take_while(|(at, node)| *at > BODY && node.end - at < 2_000) {
        let rest = [outer..at, form.end..node.end];
        let headings = rest.iter().flat_map(|range| dom.within(range.clone()));
        let headings = headings.filter(|(_, node)| node.letters > 0 && node.heading_level().is_some()).count();
        let has_photo = rest.iter().flat_map(|range| dom.within(range.clone())).any(|(_, node)| node.name == "img");
        if node.letters - form.letters > INVITATION_MAX || headings > 1 || has_photo || rest.into_iter().any(has_facts)
        {
            break;
        }
        chosen = outer;
        if headings == 1 {
            break;
        }
    }
    Some(chosen)
}

/// A number or an email address.
pub(crate) fn has_value(text: &str) -> bool {
    text.contains(|c: char| c.is_numeric() || c == '@')
}

fn is_furniture(dom: &Dom, at: usize, node: &Node) -> bool {
    let has_value = || dom.inside(at).any(|node| node.letters > 0 && has_value(&node.text));
    let has_title = || dom.inside(at).any(|node| node.name == "h1");
    let is_banner = || words::has(&words::spaced(&dom.text(dom.span(at), 1_000)), CONSENT);
    match node.name.as_str() {
        "main" | "article" => false,
        "dialog" | "cart-drawer" | "cart-notification" => true,
        _ if node.get("aria-modal") == "true" || ["dialog", "alertdialog"].contains(&node.get("role")) => true,
        _ if node.is_called(BANNERS) && is_banner() => !has_title(),
        _ if node.is_called(SMALL_PRINT) && is_small_print(dom, at) => true,
        _ if node.letters > SMALL || (is_most(dom, node) && node.letters > 200) => false,
        // Webflow's accordions are made of these
        "nav" => is_mostly_links(dom, at, node) || !dom.inside(at).any(|node| node.name == "p" || node.text.len() > 60),
        // some accordions call themselves that
        _ if node.get("role") == "tablist" && dom.inside(at).any(|node| node.name == "p") => false,
        _ if ROLES.contains(&node.get("role")) || node.get("rel").contains("tag") => true,
        _ if node.is_called(WIDGETS) && node.letters < 400 => !dom.inside(at).any(|node| node.name == "img"),
        _ if node.get("role") == "img" && (1..40).contains(&node.letters) => true,
        _ if node.is_called("placeholder") && (1..60).contains(&node.letters) => true,
        // what is kept from screen readers is an ornament, unless it is a title's animated copy
        _ if node.get("aria-hidden") == "true" && (1..15).contains(&node.letters) && !node.is_inline() => {
            !has_value() && !has_content(dom, at) && !dom.ancestors(at).any(|(_, node)| node.heading_level().is_some())
        }
        _ if page_state::is_bar(dom, at, node) => false,
        // messages that a script fills in or shows
        _ if ["alert", "status"].contains(&node.get("role")) && node.letters < 150 => !has_value(),
        _ if node.style.get("position") == "fixed" && node.letters > 0 => !has_title() && !has_value(),
        // an option's surcharge would pass for a price
        "label" if dom.inside(at).any(|node| node.text.contains('+')) => true,
        "label" => node.letters <= 40 && !has_value() && !is_title(dom, at, node),
        "button" => !has_value() && !is_title(dom, at, node) && !is_thumbnail(dom, at, node),
        "a" => {
            is_button(node) && node.letters <= 40 && !has_value() && !is_title(dom, at, node) && !has_content(dom, at)
        }
        // a table that is folded up to one row shows what holds at the moment, such as today's hours
        "table" if node.letters < 100 => {
            dom.inside(at).filter(|node| node.name == "tr").count() == 1
                && dom.inside(at).any(|node| node.has("aria-haspopup"))
        }
        "ul" | "div" | "p" => is_menu(dom, at, node) && !has_value() && !has_content(dom, at),
        _ => false,
    }
}

/// A gallery's button that enlarges its photo. An icon beside a label has no description of its own.
fn is_thumbnail(dom: &Dom, at: usize, button: &Node) -> bool {
    let is_described = |image: &Node| image.get("alt").split_whitespace().count() > ICON_WORDS_MAX;
    dom.inside(at).any(|node| node.name == "img" && (button.letters == 0 || is_described(node)))
}

pub(crate) fn is_button(node: &Node) -> bool {
    node.name == "button"
        || node.get("role") == "button"
        || (node.name == "input" && node.get("type") == "submit")
        || (node.name == "a" && node.is_called("btn button cta"))
}

/// The title of an accordion's section is a button too.
pub(crate) fn is_title(dom: &Dom, at: usize, node: &Node) -> bool {
    let is_question = || dom.text(dom.span(at), 200).trim_end_matches(|c: char| "+-−▼▾⌄ ".contains(c)).ends_with('?');
    let is_panel = |(_, node): (usize, &Node)| node.is_called("accordion* faq* question");
    let is_switch = node.previous.is_some_and(|at| ["checkbox", "radio"].contains(&dom.node(at).get("type")));
    let opens = node.has("aria-expanded") && !node.has("aria-haspopup") && node.letters > 8;
    node.letters > 0
        && node.get("role") != "tab"
        && (opens
            || dom.upwards(at).take(2).any(is_panel)
            || dom.ancestors(at).take(2).any(|(_, node)| node.heading_level().is_some())
            || ((node.name == "button" || is_switch) && is_question()))
}

/// The page's own footer, not that of a card or a quotation.
pub(crate) fn is_footer(dom: &Dom, at: usize, node: &Node) -> bool {
    let is_footer = match node.letters_after {
        0..SMALL if node.name == "footer" || node.get("role") == "contentinfo" => true,
        0..INVITATION_MAX => !is_most(dom, node) && node.is_called("footer colophon"),
        _ => false,
    };
    let is_card = |(at, node): (usize, &Node)| {
        at > BODY && (node.is(&["blockquote", "figure", "article", "li"]) || node.is_called("card item testimonial*"))
    };
    is_footer && at > BODY && !dom.upwards(at).take(4).any(is_card)
}

/// For each node, whether it is in the footer, a sidebar or somebody else's words.
pub(crate) fn margins(dom: &Dom) -> Vec<bool> {
    let mut end = 0;
    let is_in_margin = |(at, node): (usize, &Node)| {
        let is_element = at >= end && !node.name.is_empty();
        if is_element && (node.name == "aside" || is_footer(dom, at, node) || text::is_marked_as_quote(dom, at, node)) {
            end = node.end;
        }
        at < end
    };
    dom.all().map(is_in_margin).collect()
}

fn is_small_print(dom: &Dom, at: usize) -> bool {
    let heading = dom.within(dom.span(at)).find(|(_, node)| node.heading_level().is_some());
    heading.is_some_and(|(at, _)| words::has(&words::spaced(&dom.text(dom.span(at), 100)), NEVER))
}

fn has_content(dom: &Dom, at: usize) -> bool {
    dom.inside(at).any(|node| node.name == "img" || node.heading_level().is_some())
}

fn is_mostly_links(dom: &Dom, at: usize, node: &Node) -> bool {
    dom.inside(at).filter(|node| node.name == "a").map(|link| link.letters).sum::<usize>() * 2 >= node.letters
}

/// Several short links, and hardly anything else.
fn is_menu(dom: &Dom, at: usize, node: &Node) -> bool {
    let links = dom.inside(at).filter(|node| node.name == "a" && node.letters > 0);
    let (count, letters) = links.fold((0, 0), |(count, letters), link| (count + 1, letters + link.letters));
    count >= 2 && letters <= count * MENU_LINK && letters + count >= node.letters
}
