//! What a site announces above the content of its pages.

use crate::Page;
use crate::clutter::is_footer;
use crate::dom::{BODY, Dom, Node};
use crate::words::{self, CONTROLS};

/// What themes call a bar for announcements.
const BARS: &str = "announce* notice alert ticker notification_bar promo_bar";
/// In letters: the top of a page, and the longest notice.
const TOP: usize = 400;
const NOTICE_MAX: usize = 300;
/// The fewest words in a bar, and in a line that only its repetition marks as a notice.
const BAR_WORDS_MIN: usize = 2;
const STATEMENT_WORDS_MIN: usize = 5;
/// Fewer pages may start alike by chance.
const PAGES_MIN: usize = 3;
const NOTICES_MAX: usize = 3;

/// A paragraph at the top of a page.
#[derive(Debug, Clone)]
pub(super) struct TopLine {
    text: String,
    is_in_bar: bool,
}

/// Whether an element is called a bar for announcements, and is above the page's own content.
pub(crate) fn is_bar(dom: &Dom, at: usize, node: &Node) -> bool {
    let is_content = |node: &Node| node.is(&["main", "article", "form"]);
    at > BODY
        && (1..=NOTICE_MAX).contains(&node.letters)
        && node.is_called(BARS)
        && !node.is_called("cookie*")
        && !dom.ancestors(at).any(|(_, node)| is_content(node))
        && letters_before(dom, node) < TOP.max(node.letters_after)
}

fn letters_before(dom: &Dom, node: &Node) -> usize {
    dom.node(BODY).letters.saturating_sub(node.letters + node.letters_after)
}

/// Those in bars, and those above the first heading. `dom` is without its menus and banners.
pub(super) fn top_lines(dom: &Dom) -> Vec<TopLine> {
    let texts = dom.all().filter(|(_, node)| node.name.is_empty() && node.letters > 0);
    let top = texts.take_while(|(_, node)| letters_before(dom, node) < TOP);
    let mut blocks: Vec<usize> =
        top.filter_map(|(at, _)| Some(dom.ancestors(at).find(|(_, node)| !node.is_inline())?.0)).collect();
    blocks.dedup();
    let mut lines = Vec::new();
    let mut is_below_heading = false;
    for at in blocks.into_iter().filter(|at| dom.node(*at).letters <= NOTICE_MAX) {
        if dom.upwards(at).any(|(at, node)| is_footer(dom, at, node)) {
            break;
        }
        let is_in_bar = dom.upwards(at).any(|(at, node)| is_bar(dom, at, node));
        let is_in_header = dom.upwards(at).any(|(_, node)| node.name == "header");
        let is_heading = dom.node(at).heading_level().is_some();
        is_below_heading |= is_heading && !is_in_bar && !is_in_header;
        let is_slogan = is_heading || dom.upwards(at).take(3).any(|(_, node)| node.is_called("logo brand* tagline"));
        if is_in_bar || !(is_below_heading || is_slogan) {
            lines.push(TopLine { text: dom.text(dom.span(at), 2 * NOTICE_MAX), is_in_bar });
        }
    }
    lines
}

/// The home page's bars, and the statements that most pages start with. The first page is the home page.
pub(super) fn of_site(pages: &[Page]) -> Vec<String> {
    let Some(home) = pages.first() else { return Vec::new() };
    let is_everywhere = |text: &str| {
        let count = pages.iter().filter(|page| page.signs.top_lines.iter().any(|line| line.text == text)).count();
        count >= PAGES_MIN && count * 2 > pages.len()
    };
    let mut notices: Vec<String> = Vec::new();
    for TopLine { text, is_in_bar } in &home.signs.top_lines {
        let spaced = words::spaced(text);
        let is_slogan = home.title.contains(text) || home.description.contains(text);
        let is_notice = match is_in_bar {
            true => spaced.split_whitespace().count() >= BAR_WORDS_MIN,
            false => is_statement(text) && is_everywhere(text) && !is_slogan,
        };
        // a ticker repeats its words
        let is_known = notices.iter().any(|known| text.contains(known));
        if is_notice && !is_known && !words::has(&spaced, CONTROLS) {
            notices.push(text.clone());
        }
    }
    notices.truncate(NOTICES_MAX);
    notices
}

/// An address, a phone number or the hours are mostly names and numbers.
fn is_statement(text: &str) -> bool {
    let count = text.split_whitespace().count();
    let is_plain = |word: &&str| word.starts_with(|c: char| c.is_alphabetic() && !c.is_uppercase());
    let plain = text.split_whitespace().filter(is_plain).count();
    let is_shouted = !text.contains(|c: char| c.is_lowercase() || c.is_numeric());
    count >= STATEMENT_WORDS_MIN && !text.contains(['@', '|']) && (plain * 5 >= count * 2 || is_shouted)
}
