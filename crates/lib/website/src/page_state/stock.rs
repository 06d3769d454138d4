//! What a page shows as sold out: by a badge, a class, a cart button that is switched off, or structured data.

use std::ops::Range;

use serde_json::Value;

use super::Card;
use crate::clutter::is_button;
use crate::dom::{BODY, Dom, Node};
use crate::page::meta;
use crate::structured::{self, Availability};
use crate::text::Kind;
use crate::words::{self, SOLD_OUT};

const CLASSES: &str = "sold_out soldout out_of_stock outofstock";
/// In letters.
const BADGE_MAX: usize = 25;
/// In characters.
const NAME_MAX: usize = 80;
/// A card with more short lines that have a number lists several things.
const PRICES_MAX: usize = 2;
const NAMES_MAX: usize = 40;
const SIGNS_MAX: usize = 200;

#[derive(Debug, Clone)]
pub(super) struct Stock {
    /// The page's main heading, if the product that the page is about is sold out.
    title: Option<String>,
    /// The sold-out items of its lists.
    pub items: Vec<String>,
}

impl Stock {
    pub fn names(&self) -> Vec<String> {
        let title = self.title.iter().filter(|title| !self.items.contains(title));
        title.chain(&self.items).cloned().collect()
    }
}

/// The node of each button that buys something, and what it shows.
#[derive(Debug)]
pub(crate) struct CartButtons(Vec<(usize, Availability)>);

impl CartButtons {
    pub fn read(dom: &Dom) -> Self {
        let buttons = dom.elements().filter(|(_, node)| !node.unseen && is_button(node));
        let shown = buttons.filter_map(|(at, node)| {
            let is_in_cart_form =
                || dom.ancestors(at).any(|(_, node)| node.name == "form" && node.get("action").contains("cart/add"));
            let buys = node.is_called("add_to_cart") || (node.get("type") == "submit" && is_in_cart_form());
            if says_sold_out(&dom.text(dom.span(at), 2 * BADGE_MAX)) || (buys && node.has("disabled")) {
                return Some((at, Availability::SoldOut));
            }
            buys.then_some((at, Availability::InStock))
        });
        Self(shown.take(SIGNS_MAX).collect())
    }

    fn first_in(&self, nodes: &Range<usize>) -> Option<Availability> {
        self.0.iter().find(|(at, _)| nodes.contains(at)).map(|(_, shown)| *shown)
    }
}

/// These words and no others: "Almost sold out" is an advertisement, and "Out of stock (3)" a filter.
fn says_sold_out(text: &str) -> bool {
    let phrase = words::spaced(text).trim().replace(' ', "_");
    !text.contains(char::is_numeric) && SOLD_OUT.split_whitespace().any(|entry| entry == phrase)
}

fn is_badge(dom: &Dom, at: usize, node: &Node) -> bool {
    let is_own_element = node.parent.is_some_and(|parent| dom.node(parent).letters == node.letters);
    let has_words = node.name.is_empty() && node.letters <= BADGE_MAX && is_own_element && says_sold_out(&node.text);
    // one size may be sold out while the others aren't
    let is_option = || dom.upwards(at).take(3).any(|(_, node)| node.name == "label" || node.is_called("swatch* size*"));
    at > BODY && node.letters > 0 && (has_words || node.is_called(CLASSES)) && !is_option()
}

pub(super) fn read(dom: &Dom, cards: &[Card<'_>], buttons: &CartButtons, json_ld: &[Value]) -> Stock {
    let badges = dom.all().filter(|(at, node)| is_badge(dom, *at, node)).map(|(at, _)| at);
    let switched_off = buttons.0.iter().filter(|(_, shown)| *shown == Availability::SoldOut).map(|(at, _)| *at);
    let signs: Vec<usize> = badges.take(SIGNS_MAX).chain(switched_off).collect();
    let declared = structured::availability(json_ld);
    let is_in_stock = |name: &str| declared.iter().any(|(own, state)| own == name && *state == Availability::InStock);
    let main = cards.iter().find(|card| card.heading.kind == Kind::Heading(1));

    let shown = signs.iter().filter_map(|sign| name_at(dom, cards, buttons, *sign));
    let stated = declared.iter().filter(|(_, state)| *state == Availability::SoldOut).map(|(name, _)| name.clone());
    let mut items: Vec<String> = Vec::new();
    for name in shown.chain(stated).filter(|name| name.chars().count() <= NAME_MAX && !is_in_stock(name)) {
        if !items.contains(&name) && items.len() < NAMES_MAX {
            items.push(name);
        }
    }
    let title = main.filter(|main| {
        let is_shown = items.contains(&main.heading.text) || is_product_sold_out(dom, main, cards, buttons);
        is_shown && !is_in_stock(&main.heading.text)
    });
    let title = title.map(|main| main.heading.text.clone());
    items.retain(|name| Some(name) != title.as_ref());
    Stock { title, items }
}

/// What a badge or a button is about: its row of a list, or else its card.
fn name_at(dom: &Dom, cards: &[Card<'_>], buttons: &CartButtons, sign: usize) -> Option<String> {
    let card = cards.iter().find(|card| card.nodes.contains(&sign));
    let is_below_heading = |at: usize| card.is_none_or(|card| !dom.span(at).contains(&card.heading.at));
    let row = dom.upwards(sign).take_while(|(at, _)| is_below_heading(*at)).find(|(_, node)| node.is(&["li", "tr"]));
    let (name, nodes) = match row {
        Some((at, _)) => (first_label(dom, at)?, dom.span(at)),
        None => card.filter(|card| is_about_one(card)).map(|card| (card.heading.text.clone(), card.nodes.clone()))?,
    };
    // themes keep a badge in every product, and their style sheet may not have been loaded
    (buttons.first_in(&nodes) != Some(Availability::InStock)).then_some(name)
}

fn first_label(dom: &Dom, row: usize) -> Option<String> {
    let texts = dom.inside(row).filter(|node| node.name.is_empty() && node.letters > 2);
    let mut labels = texts.map(|node| feeds::one_line(&node.text, 2 * NAME_MAX));
    labels.find(|text| text.starts_with(char::is_alphabetic) && !says_sold_out(text))
}

fn is_about_one(card: &Card<'_>) -> bool {
    let numbers = card.lines.iter().filter(|line| line.text.len() <= NAME_MAX && line.text.contains(char::is_numeric));
    numbers.count() <= PRICES_MAX
}

/// The signs of a product's own page, which may be far from its main heading.
fn is_product_sold_out(dom: &Dom, main: &Card<'_>, cards: &[Card<'_>], buttons: &CartButtons) -> bool {
    let next_heading = cards.iter().map(|card| card.nodes.start).find(|start| *start >= main.nodes.end);
    let own_nodes = main.heading.at..next_heading.unwrap_or(dom.len());
    let own_button = buttons.first_in(&own_nodes).filter(|_| is_about_one(main));
    let mut around = dom.ancestors(main.heading.at).filter(|(at, _)| *at > BODY);
    let is_called_so = around.any(|(_, node)| node.is_called("product") && node.is_called(CLASSES));
    let declared = Availability::of(&meta(dom, &["product:availability", "og:availability"]));
    match declared.or(own_button) {
        Some(availability) => availability == Availability::SoldOut,
        None => is_called_so,
    }
}
