//! Drops the lines, and the parts of lines, that are about the page and not about the business.

use super::lines::UNREADABLE;
use super::{Kind, Line, within};
use crate::clutter::has_value;
use crate::dom::{Dom, Node};
use crate::words::{self, CONTROLS, CREDITS};

const HERE: &str = "here hier aquí aqui ici qui";
/// A row of at least so many capitalised labels is a list of tags.
const TAGS_MIN: usize = 4;

pub(super) fn lines(dom: &Dom, lines: &mut [Line]) {
    let count = lines.len();
    let has_excerpts = lines.iter().filter(|line| line.kind == Kind::Text && line.text.ends_with('…')).count() >= 3;
    for (place, line) in lines.iter_mut().enumerate() {
        line.text = without_controls(&line.text);
        if line.text.contains(UNREADABLE) {
            line.text = line.text.split_inclusive(". ").filter(|sentence| !sentence.contains(UNREADABLE)).collect();
        }
        if let Some(whole) = teaser(dom, line, has_excerpts) {
            line.text = whole;
        }
        // icon fonts have their glyphs in the private use area
        line.text = line.text.replace(|c| ('\u{e000}'..='\u{f8ff}').contains(&c), "");
        line.text =
            line.text.trim_start_matches(|c| "•·●▪■►▸✓✔✦→>*\u{200d} ".contains(c) && line.kind == Kind::Text).into();
        if line.is_heading() {
            line.text = line.text.trim_end_matches(|c| "+−▼▾⌄→›» ".contains(c)).replace(" | ", " – ");
        }
        line.text = line.text.trim().trim_start_matches("# ").to_owned();
        let spaced = words::spaced(line.text.get(..line.text.floor_char_boundary(200)).unwrap_or_default());
        let is_credit = place + 8 >= count && line.text.len() < 160 && words::has(&spaced, CREDITS);
        let is_control = line.text.len() < 100
            && !has_value(&line.text)
            && (words::has(&spaced, CONTROLS) || points_at_link(dom, line));
        let is_empty = !line.text.contains(|c: char| c.is_alphanumeric() || "€$£★⭐".contains(c));
        if is_empty
            || is_unset(&line.text)
            || is_counter(dom, line)
            || is_credit
            || is_control
            || is_notice(&line.text)
            || spaced.contains(" lorem ipsum ")
        {
            line.kind = Kind::Gone;
        }
    }
    for (at, _) in dom.elements().filter(|(at, node)| is_tag_list(dom, *at, node)) {
        let tags = within(lines, dom.span(at));
        lines.get_mut(tags).into_iter().flatten().for_each(|line| line.kind = Kind::Gone);
    }
}

/// An amount that a script fills in, such as an empty basket's total.
fn is_unset(text: &str) -> bool {
    text.len() < 30
        && ["0.00", "0,00"].iter().any(|zero| text.contains(zero))
        && !text.contains(|c| ('1'..='9').contains(&c))
}

/// A gallery's `1 / 12`.
fn is_counter(dom: &Dom, line: &Line) -> bool {
    let Some(("1", count)) = line.text.split_once('/').map(|(first, count)| (first.trim(), count.trim())) else {
        return false;
    };
    let own = dom.upwards(line.at).take_while(|(_, node)| node.letters <= line.text.len()).last();
    count.parse::<u8>().is_ok() && own.is_some_and(|(at, _)| dom.inside(at).any(|node| node.name == "img"))
}

/// As in `Get the form here`.
fn points_at_link(dom: &Dom, line: &Line) -> bool {
    let text = line.text.trim_end_matches(['.', '!', ')']);
    let Some((_, last)) = text.rsplit_once(' ').filter(|(_, last)| words::has(&words::spaced(last), HERE)) else {
        return false;
    };
    dom.within(line.at..line.at + 8).any(|(at, node)| node.name == "a" && dom.text(dom.span(at), 20).starts_with(last))
}

/// A copyright notice.
pub(crate) fn is_notice(line: &str) -> bool {
    line.len() < 200 && (line.contains('©') || line.to_lowercase().starts_with("copyright"))
}

/// Without remarks such as `(click to enlarge)`.
fn without_controls(text: &str) -> String {
    let mut parts = text.split('(');
    let mut kept = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part
            .split_once(')')
            .filter(|(remark, _)| remark.len() < 60 && words::has(&words::spaced(remark), CONTROLS))
        {
            Some((_, rest)) => {
                kept.truncate(kept.trim_end().len());
                kept.push_str(rest);
            }
            None => kept.extend(["(", part]),
        }
    }
    kept
}

/// The whole sentences of an excerpt that breaks off.
fn teaser(dom: &Dom, line: &Line, has_excerpts: bool) -> Option<String> {
    let (start, after) = ["[…]", "[...]", "…", "..."].iter().find_map(|dots| line.text.rsplit_once(dots))?;
    let (block, _) = dom.ancestors(line.at).find(|(_, node)| !node.is_inline())?;
    let after = after.trim();
    let links = dom.within(line.at..dom.node(block).end).take(50).filter(|(_, node)| node.name == "a");
    let ends_in_link = links.last().is_some_and(|(at, _)| dom.text(dom.span(at), 40).ends_with(after));
    let is_cut = if after.is_empty() { has_excerpts || start.len() > 150 } else { ends_in_link };
    let end = start
        .rmatch_indices(['.', '!', '?'])
        .find(|(at, _)| start.get(at + 1..).is_some_and(|rest| rest.starts_with(' ')));
    (is_cut && line.kind == Kind::Text).then(|| end.and_then(|(at, _)| start.get(..=at)).unwrap_or_default().to_owned())
}

fn is_tag_list(dom: &Dom, at: usize, node: &Node) -> bool {
    let items = || dom.children(at).filter(|(_, item)| item.letters > 0);
    let is_tag = |(at, item): (usize, &Node)| {
        item.is(&["span", "a"]) && item.letters <= 30 && {
            let text = dom.text(dom.span(at), 60);
            text.starts_with(|c: char| c.is_uppercase() || c == '#') && !has_value(&text) && !text.contains(['.', ':'])
        }
    };
    node.letters > 0
        && items().count() >= TAGS_MIN
        && items().all(is_tag)
        && !dom.upwards(at).take(3).any(|(_, node)| node.heading_level().is_some())
}

/// A short link on a line of its own only leads elsewhere. Stars and a counter's zero are ornaments.
pub(super) fn links(dom: &Dom, lines: &mut [Line]) {
    for line in lines.iter_mut().filter(|line| line.kind == Kind::Text) {
        let is_one_link =
            || dom.ancestors(line.at).any(|(_, node)| node.name == "a" && node.letters * 2 > line.text.len());
        let is_link = line.is_link
            && !has_value(&line.text)
            && ((line.is_short() && !line.text.ends_with('.')) || !is_one_link());
        if is_link || !line.text.contains(|c: char| c.is_alphanumeric() && c != '0') {
            line.kind = Kind::Gone;
        }
        line.text =
            line.text.strip_prefix("- ").or_else(|| line.text.strip_prefix("– ")).unwrap_or(&line.text).to_owned();
    }
}
