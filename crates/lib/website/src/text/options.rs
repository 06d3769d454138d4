//! Reads a form's list of options as a price list, if they name things with their prices.

use facts::read::is_price;

use super::Section;
use crate::dom::{Dom, Node};

const LISTS_MAX: usize = 50;
const OPTIONS_MAX: usize = 200;
/// In characters.
const OPTION_MAX: usize = 150;
const SEPARATORS: [&str; 6] = [" - ", " – ", "—", ": ", "(", ")"];
/// The fewest items of a price list.
const ITEMS_MIN: usize = 2;
/// The same if only a space is between name and price, as it is at the two ends of a scale: `Under $500` and `Over $900`.
const UNSEPARATED_MIN: usize = 3;

struct Item {
    /// With its details, as the cells of a row.
    name: String,
    price: String,
    is_separated: bool,
}

/// A section for each list. The forms must not have been hidden yet.
pub(crate) fn price_lists(dom: &Dom) -> Vec<Section> {
    let is_shown =
        |node: &Node| node.style.get("display") != "none" && !node.parent.is_some_and(|at| dom.node(at).unseen);
    // a product's variants mean nothing apart from it
    let is_variant = |at| dom.ancestors(at).any(|(_, node)| node.name == "form" && node.get("action").contains("cart"));
    let lists = dom.named("select").filter(|(at, node)| is_shown(node) && !is_variant(*at)).take(LISTS_MAX);
    let mut sections = Vec::new();
    for section in lists.filter_map(|(at, _)| rows(dom, at)).map(Section::without_heading) {
        if !sections.contains(&section) {
            sections.push(section);
        }
    }
    sections
}

fn rows(dom: &Dom, list: usize) -> Option<Vec<String>> {
    let options = dom.within(dom.span(list)).filter(|(_, node)| node.name == "option" && !node.has("disabled"));
    let read = |(at, node): (usize, &Node)| {
        let item = item(&feeds::one_line(&dom.source(at), OPTION_MAX))?;
        let group = feeds::one_line(node.parent.map_or("", |at| dom.node(at).get("label")), OPTION_MAX);
        Some(if group.is_empty() { item } else { Item { name: format!("{} | {group}", item.name), ..item } })
    };
    let all: Vec<Item> = options.take(OPTIONS_MAX).filter_map(read).collect();
    // one name with several amounts, such as a gift card, leaves the price to the visitor
    let is_unique = |item: &&Item| all.iter().filter(|other| other.name == item.name).count() == 1;
    let items: Vec<&Item> = all.iter().filter(is_unique).collect();
    let separated = items.iter().filter(|item| item.is_separated).count();
    // a number in the name may start a range
    let plain = items.iter().filter(|item| !item.name.contains(char::is_numeric)).count();
    (separated >= ITEMS_MIN || plain >= UNSEPARATED_MIN)
        .then(|| items.iter().map(|item| format!("{} | {}", item.name, item.price)).collect())
}

/// A name with one price, which is neither the end of a range nor added to another price.
fn item(option: &str) -> Option<Item> {
    let row = SEPARATORS.iter().fold(option.to_owned(), |row, separator| row.replace(separator, "|"));
    let mut cells: Vec<&str> = row.split('|').map(str::trim).filter(|cell| !cell.is_empty()).collect();
    let is_amount = |text: &str| has_currency(text) && is_price(text);
    let own_cell = cells.iter().position(|cell| is_amount(cell));
    let (before, price) = if let Some(place) = own_cell {
        (cells.get(place.wrapping_sub(1)).copied().unwrap_or_default(), cells.remove(place))
    } else {
        let first = cells.first_mut()?;
        let mut splits = first.match_indices(' ').filter_map(|(at, _)| first.split_at_checked(at));
        let (name, price) = splits.find(|(_, rest)| is_amount(rest))?;
        *first = name;
        (name, price.trim())
    };
    let is_range = before.ends_with(char::is_numeric) && price.starts_with(char::is_numeric);
    let is_difference = before.ends_with('+') || price.starts_with(['+', '-', '–']);
    let name = cells.join(" | ");
    let is_item = name.contains(char::is_alphabetic) && !has_currency(&name) && !is_range && !is_difference;
    is_item.then(|| Item { name, price: price.to_owned(), is_separated: own_cell.is_some() })
}

/// Whether a word is a currency or has its sign. Without one, `10.30` may be a time.
fn has_currency(text: &str) -> bool {
    text.split(' ').any(|word| is_price(&format!("9 {word}")) || is_price(&word.replace(['.', ','], "")))
}
