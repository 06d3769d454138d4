//! Finds each page's state: what its bars, badges, buttons and dates tell about its words.
//!
//! The signs are in the markup and in how the pages link to each other, which are alike in every language.

mod articles;
mod notices;
mod small_print;
mod stock;

use std::collections::HashSet;
use std::ops::Range;

use facts::page_state::PageState;
use jiff::civil::Date;
use serde_json::Value;
use url::Url;

pub(crate) use self::notices::is_bar;
pub use self::small_print::is_blank_form;
pub(crate) use self::stock::CartButtons;
use crate::dom::{BODY, Dom};
use crate::text::{self, Line};
use crate::{Page, links};

const PREVIEWS_MAX: usize = 200;

/// What one page shows of its state. Some of it only counts together with the other pages.
#[derive(Debug, Clone)]
pub(crate) struct Signs {
    top_lines: Vec<notices::TopLine>,
    stock: stock::Stock,
    published: Option<Date>,
    previews: Vec<articles::Preview>,
}

impl Signs {
    /// `dom` is without its furniture, so the `buttons` were read before.
    pub fn read(dom: &Dom, lines: &[Line], buttons: &CartButtons, json_ld: &[Value], base: &Url, url: &Url) -> Self {
        let cards = cards(dom, lines);
        Self {
            top_lines: notices::top_lines(dom),
            stock: stock::read(dom, &cards, buttons, json_ld),
            published: articles::published(dom, json_ld, url),
            previews: cards
                .iter()
                .filter_map(|card| articles::Preview::read(dom, card, base))
                .take(PREVIEWS_MAX)
                .collect(),
        }
    }
}

/// The largest box that has a heading and no other.
struct Card<'a> {
    heading: &'a Line,
    nodes: Range<usize>,
    lines: &'a [Line],
}

fn cards<'a>(dom: &Dom, lines: &'a [Line]) -> Vec<Card<'a>> {
    let headings: Vec<&Line> = lines.iter().filter(|line| line.is_heading()).collect();
    let card = |(place, heading): (usize, &&'a Line)| {
        let previous = headings.get(place.wrapping_sub(1)).map_or(BODY, |line| line.at);
        let next = headings.get(place + 1).map_or(dom.len(), |line| line.at);
        let (at, _) = dom.upwards(heading.at).take_while(|(at, node)| *at > previous && node.end <= next).last()?;
        Some(Card { heading, nodes: dom.span(at), lines: lines.get(text::within(lines, dom.span(at)))? })
    };
    headings.iter().enumerate().filter_map(card).collect()
}

/// The state of each page. The first is the home page, which gets the whole site's notices.
pub fn of_pages(pages: &[Page], today: Date) -> Vec<PageState> {
    let dated = pages.iter().skip(1).filter(|page| page.signs.published.is_some());
    let articles: HashSet<String> = dated.map(|page| links::identity(&page.url)).collect();
    let state = |(place, page): (usize, &Page)| {
        let Signs { stock, published, previews, .. } = &page.signs;
        let teasers = articles::teasers(previews, &page.url, &articles, today);
        if place == 0 {
            // its main heading and its date are the whole site's
            let sold_out = stock.items.clone();
            return PageState { notices: notices::of_site(pages), sold_out, teasers, ..PageState::default() };
        }
        PageState {
            notices: Vec::new(),
            sold_out: stock.names(),
            published: published.map(|day| day.to_string()),
            teasers,
            is_small_print: small_print::is_small_print(page, pages),
        }
    };
    pages.iter().enumerate().map(state).collect()
}
