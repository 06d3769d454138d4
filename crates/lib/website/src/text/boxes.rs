//! Makes each box read on its own: it has a heading, and that comes first.

use std::collections::{HashMap, HashSet};
use std::iter::successors;

use super::sections::scopes;
use super::{Kind, Line, UNMARKED, boxes, values, within};
use crate::dom::{BODY, Dom, Node};
use crate::{clutter, links, words};

/// The most lines above a box's heading.
const ABOVE_MAX: usize = 3;
/// In characters. A longer heading is a paragraph in large letters.
const HEADING_MAX: usize = 120;
/// The most words of a label that names one of several ways.
const WAY_WORDS: usize = 2;
const WAYS_MAX: usize = 4;
/// The most empty elements between two boxes of a list.
const SPACERS_MAX: usize = 2;
const PAGE_HEADERS: &str = "top_bar topbar navbar masthead site_header announcement_bar";

/// Goes by the looks: many titles aren't marked up as headings, and many headings are prices or paragraphs.
pub(super) fn find_headings(dom: &Dom, lines: &mut [Line]) {
    for line in lines.iter_mut().filter(|line| line.is_heading()) {
        let is_sentence = !line.is_short() && line.text.ends_with('.');
        let is_price = facts::read::is_price(&line.text) && !line.text.contains(':');
        let is_value = is_price || (line.is_value() && !line.text.starts_with(char::is_alphabetic));
        // a footer's hours or address
        let is_detail =
            clutter::has_value(&line.text) && dom.upwards(line.at).any(|(at, node)| clutter::is_footer(dom, at, node));
        if is_value || is_detail || is_sentence || line.text.chars().count() > HEADING_MAX {
            (line.kind, line.stands_out) = (Kind::Text, false);
        }
    }
    values::join(dom, lines);
    let mut followers: HashMap<&str, HashSet<&str>> = HashMap::new();
    for (line, next) in lines.iter().zip(lines.iter().skip(1)) {
        followers.entry(&line.text).or_default().insert(&next.text);
    }
    // what many boxes start with is a badge, such as "New"
    let kind = |line: &Line, next: &Line| match followers.get(line.text.as_str()).map(HashSet::len) {
        Some(3..) if next.kind == Kind::Row || next.is_label() => Kind::Gone,
        Some(3..) => Kind::Text,
        _ => Kind::Heading(UNMARKED),
    };
    let found = (0..lines.len()).filter(|place| is_unmarked_heading(dom, lines, *place));
    let found: Vec<(usize, Kind)> =
        found.filter_map(|place| Some((place, kind(lines.get(place)?, lines.get(place + 1)?)))).collect();
    for (place, kind) in found {
        lines.get_mut(place).into_iter().for_each(|line| line.kind = kind);
    }
}

/// A heading's only subheading, right below it and in the same box, is a subtitle: a role, a date or a slogan.
pub(super) fn find_subtitles(dom: &Dom, lines: &mut [Line]) {
    let scopes = scopes(dom, lines);
    for (index, pair) in scopes.windows(2).enumerate() {
        let [(place, end), (second, second_end)] = *pair else { continue };
        let is_only =
            second == place + 1 && second < end && scopes.get(index + 2).is_none_or(|(third, _)| *third >= end);
        let (Some(title), Some(subtitle)) = (lines.get(place), lines.get(second)) else { continue };
        let below = lines.get(second + 1).filter(|_| second_end > second + 1);
        let shares_box = below.is_none_or(|below| {
            let around = dom.upwards(subtitle.at).find(|(_, node)| node.end > below.at);
            around.is_some_and(|(at, _)| at > BODY && at <= title.at) && title.kind != Kind::Heading(1)
        });
        if is_only && shares_box {
            lines.get_mut(second).into_iter().for_each(|line| line.kind = Kind::Text);
        }
    }
}

/// A heading such as "How to store it:" may lead to a few ways with a label each. They mean nothing without it, so they stay
/// below it as lines.
pub(super) fn join_ways(dom: &Dom, lines: &mut [Line]) {
    for (place, end) in scopes(dom, lines) {
        let Some([lead, ways @ ..]) = lines.get_mut(place..end) else { continue };
        // "Our services:" leads to subjects of their own
        let leads_in =
            lead.is_heading() && lead.text.ends_with(':') && links::subject(&words::spaced(&lead.text)).is_none();
        let is_way = |pair: &[Line]| match pair {
            [label, text] => {
                let is_label = label.is_heading() && !label.is_link && label.text.split(' ').count() <= WAY_WORDS;
                is_label && text.kind == Kind::Text && text.ends_sentence()
            }
            _ => false,
        };
        if !leads_in || ways.len() > 2 * WAYS_MAX || !ways.chunks(2).all(is_way) {
            continue;
        }
        for pair in ways.chunks_mut(2) {
            let [label, text] = pair else { continue };
            text.text = format!("{}: {}", label.text.trim_end_matches(':'), text.text);
            label.kind = Kind::Gone;
        }
    }
}

fn is_unmarked_heading(dom: &Dom, lines: &[Line], place: usize) -> bool {
    let Some((line, after)) = lines.get(place..).and_then(<[Line]>::split_first) else { return false };
    let is_question = line.stands_out && line.text.ends_with('?') && line.text.chars().count() <= HEADING_MAX;
    let is_amount = line
        .text
        .split(' ')
        .next()
        .is_some_and(|word| word.starts_with(char::is_numeric) && !word.ends_with(['.', ')']));
    if line.kind != Kind::Text || line.is_value() || is_amount || !(line.is_label() || is_question) {
        return false;
    }
    let Some(next) = after.iter().take(4).find(|next| next.kind != Kind::Gone) else { return false };
    let Some((at, _)) = dom.ancestors(line.at).find(|(_, node)| node.end > next.at) else { return false };
    let own = within(lines, dom.span(at));
    let above = lines.get(own.start..place).unwrap_or_default();
    let is_first = above.len() <= ABOVE_MAX && above.iter().all(|line| line.kind == Kind::Gone || line.is_value());
    let is_card = is_first && at > BODY && own.len() <= 8;
    let has_heading = is_card && lines.get(own).unwrap_or_default().iter().any(Line::is_heading);
    let follows_heading = place.checked_sub(1).and_then(|place| lines.get(place)).is_some_and(Line::is_heading);
    let is_prose = !next.is_short() || next.ends_sentence();
    match () {
        () if next.is_heading() || has_heading => false,
        () if is_card && has_twin(dom, at) => {
            (line.stands_out || line.is_link) && (is_prose || next.is_value() || !next.stands_out)
        }
        () => {
            line.stands_out
                && !line.is_link
                && !next.stands_out
                && (is_prose || next.kind == Kind::Row)
                && !follows_heading
        }
    }
}

/// Whether a box, or a wrapper that holds nothing else, has a neighbour of its kind. A rule or a spacer may be between them.
pub(super) fn has_twin(dom: &Dom, at: usize) -> bool {
    let letters = dom.node(at).letters;
    dom.upwards(at).take_while(|(_, node)| node.letters == letters).any(|(_, node)| {
        let before = successors(node.previous, |at| dom.node(*at).previous).map(|at| dom.node(at));
        let after = successors(Some(dom.node(node.end)), |next| Some(dom.node(next.end)));
        let mut after = after.take(2 * SPACERS_MAX + 2).take_while(|next| next.parent == node.parent);
        let neighbours =
            [before.take(SPACERS_MAX + 1).find(|other| other.letters > 0), after.find(|other| other.letters > 0)];
        let is_alike = |other: &Node| other.name == node.name && other.classes().next() == node.classes().next();
        !node.name.is_empty() && neighbours.into_iter().flatten().any(is_alike)
    })
}

/// What a box shows above its heading would seem to belong to the box before. An ornament goes, and the rest moves down.
pub(super) fn arrange(dom: &Dom, lines: &mut [Line]) {
    for (at, range) in boxes(dom, lines) {
        let mut headings =
            lines.get(range.clone()).unwrap_or_default().iter().take(30).filter(|line| line.is_heading());
        let is_list = headings
            .next()
            .is_some_and(|first| first.kind != Kind::Heading(1) && headings.any(|other| other.kind == first.kind));
        let first = lines.get_mut(range.clone()).unwrap_or_default().iter_mut().take(4 * ABOVE_MAX);
        let mut first: Vec<&mut Line> = first.filter(|line| line.kind != Kind::Gone).take(ABOVE_MAX + 1).collect();
        let Some(place) = first.iter().position(|line| line.is_heading()).filter(|place| *place > 0) else { continue };
        first.truncate(place + 1);
        let Some((heading, above)) = first.split_last_mut() else { continue };
        // the lines above must not be a box of their own, such as the page's header
        let is_apart = |line: &&mut Line| {
            dom.ancestors(line.at)
                .take_while(|(_, node)| node.end <= heading.at)
                .any(|(_, node)| node.is(&["header", "section"]) || node.is_called(PAGE_HEADERS))
        };
        if at <= BODY
            || !above.iter().all(|line| line.is_short() && !line.text.ends_with('.'))
            || above.iter().any(is_apart)
        {
            continue;
        }
        let is_section = matches!(heading.kind, Kind::Heading(1 | 2));
        for line in above.iter_mut() {
            let is_kicker = is_section && line.text.split(' ').count() <= 4 && !line.text.contains(char::is_numeric);
            if is_kicker || (line.text.chars().count() == 1 && !line.is_value()) {
                line.kind = Kind::Gone;
            }
        }
        // above the first of several cards, it is the title of all
        if is_list {
            let titles = above.iter_mut().filter(|line| line.kind == Kind::Text && line.stands_out && line.is_label());
            titles.for_each(|line| line.kind = Kind::Heading(UNMARKED));
            continue;
        }
        for line in above {
            std::mem::swap(*line, *heading);
        }
        // they are no longer where their elements are
        let last = first.iter().map(|line| line.at).max().unwrap_or(at);
        lines
            .iter_mut()
            .skip(range.start)
            .take_while(|line| line.at <= last)
            .take(4 * ABOVE_MAX)
            .for_each(|line| line.at = at);
    }
}
