//! Groups lines under their headings, and drops what a page or a site repeats.

use std::collections::{HashMap, HashSet};

use super::{Kind, Line, within};
use crate::clutter::{self, has_value};
use crate::dom::{BODY, Dom, Node};

/// In bytes. A shorter line, such as a price, may rightly be there twice.
const REPEAT_MIN: usize = 60;
/// In bytes. A longer section is worth one copy, even if every page has it.
const SUBSTANTIAL: usize = 200;

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub(crate) struct Section {
    /// Empty if it has none.
    heading: String,
    lines: Vec<String>,
}

impl Section {
    pub(super) fn without_heading(lines: Vec<String>) -> Self {
        Self { heading: String::new(), lines }
    }

    fn has_value(&self) -> bool {
        self.lines.iter().any(|line| has_value(line))
    }
}

/// The position of each heading, and of the first line that isn't below it any more.
///
/// A heading reaches as far as the largest box that it starts, but not beyond a `section` or the like, nor to the next heading
/// of its rank.
pub(super) fn scopes(dom: &Dom, lines: &[Line]) -> Vec<(usize, usize)> {
    let level = |line: &Line| if let Kind::Heading(level) = line.kind { Some(level) } else { None };
    let headings: Vec<(usize, u8)> =
        lines.iter().enumerate().filter_map(|(place, line)| Some((place, level(line)?))).collect();
    // for each level, where the next heading of at least that rank is
    let (mut next_of_rank, mut scopes) = ([lines.len(); 8], Vec::new());
    for (place, level) in headings.into_iter().rev() {
        let rival = next_of_rank.get(usize::from(level)).copied().unwrap_or(place);
        next_of_rank.iter_mut().skip(usize::from(level)).for_each(|next| *next = place);
        let mut end = place + 1;
        for (at, node) in dom.upwards(lines.get(place).map_or(0, |line| line.at)) {
            let own = within(lines, dom.span(at));
            let above = lines.get(own.start..place).unwrap_or_default();
            let starts_it = above.len() <= 3 && above.iter().all(|line| line.is_short() && !line.is_heading());
            let is_alone = end == place + 1;
            if !is_alone && (!starts_it || own.end > rival || at <= BODY) {
                break;
            }
            // a bold line at the top of a paragraph heads the next paragraphs too
            if node.name == "p" && own.end <= rival {
                continue;
            }
            end = own.end.min(rival);
            if node.is(&["article", "li", "details", "footer", "aside"]) || (node.name == "section" && end > place + 1)
            {
                break;
            }
        }
        scopes.push((place, end));
    }
    scopes.reverse();
    scopes
}

pub(crate) fn sections(dom: &Dom, lines: &[Line]) -> Vec<Section> {
    let scopes: HashMap<usize, usize> = scopes(dom, lines).into_iter().collect();
    let footers: HashSet<usize> =
        dom.elements().filter(|(at, node)| clutter::is_footer(dom, *at, node)).map(|(at, _)| at).collect();
    // text that isn't in a heading's box still ends with its part of the page
    let part = |line: &Line| {
        let is_footer = dom.upwards(line.at).any(|(at, _)| footers.contains(&at));
        (is_footer, dom.upwards(line.at).find(|(_, node)| node.is(&["section", "article"])).map(|(at, _)| at))
    };
    let (mut found, mut end, mut last_part) = (Vec::<(bool, Section)>::new(), 0, None);
    for (place, line) in lines.iter().enumerate() {
        let (is_footer, part) = part(line);
        let is_new_part = last_part.replace(part) != Some(part);
        let is_apart = is_unpaired(line) || lines.get(place.wrapping_sub(1)).is_some_and(is_unpaired);
        let open = found.last().filter(|(was_footer, section)| {
            !is_apart && *was_footer == is_footer && if section.heading.is_empty() { !is_new_part } else { place < end }
        });
        if let Some(scope) = scopes.get(&place) {
            let is_title = *scope > place + 1 || !has_lost_its_content(dom, line, lines.get(place + 1));
            end = *scope;
            found.push((
                is_footer,
                Section { heading: if is_title { line.text.clone() } else { String::new() }, lines: Vec::new() },
            ));
            continue;
        }
        if open.is_none() {
            found.push((is_footer, Section::default()));
        }
        if let Some((_, section)) =
            found.last_mut().filter(|(_, section)| *section.lines.last().unwrap_or(&section.heading) != line.text)
        {
            section.lines.push(line.text.clone());
        }
    }
    // a footer is read for hours and contact details
    found.retain(|(is_footer, section)| {
        !is_footer || section.has_value() || section.lines.iter().any(|line| is_sentence(line))
    });
    // a stray label says nothing
    let is_stray = |section: &Section| {
        let is_label = |line: &String| line.len() < 40 && !line.ends_with(['.', '!', '”']) && !line.contains('|');
        section.heading.is_empty()
            && section.lines.len() <= 2
            && section.lines.iter().all(is_label)
            && !section.has_value()
    };
    if found.len() > 1 {
        found.retain(|(_, section)| !is_stray(section));
    }
    let mut sections: Vec<Section> = found.into_iter().map(|(_, section)| section).collect();
    // themes repeat a product's name, and let the style sheet show one copy
    sections.dedup_by(|next, section| {
        let is_same = !next.heading.is_empty()
            && next.heading == section.heading
            && section.lines.len() <= 1
            && (next != section || next.lines.is_empty());
        section.lines.extend(next.lines.drain(..if is_same { next.lines.len() } else { 0 }));
        is_same
    });
    drop_known(&mut sections, &mut Known::default());
    sections
}

fn is_unpaired(line: &Line) -> bool {
    line.kind == Kind::Unpaired
}

fn is_sentence(line: &str) -> bool {
    line.len() >= REPEAT_MIN && line.ends_with(['.', '!'])
}

/// Whether a heading with no lines had only links, a form or the like. One in a list or beside a photo names something.
fn has_lost_its_content(dom: &Dom, heading: &Line, next: Option<&Line>) -> bool {
    let end = next.map_or(dom.len(), |next| next.at);
    let Some((at, around)) = dom.upwards(heading.at).take_while(|(_, node)| node.end <= end).last() else {
        return false;
    };
    let is_section = matches!(heading.kind, Kind::Heading(2));
    let is_item = !is_section && (around.name == "li" || dom.inside(at).any(|node| node.name == "img"));
    let is_dropped = |(_, node): (usize, &Node)| match node.name.as_str() {
        "" => !node.text.trim().is_empty(),
        _ => node.is(&["form", "iframe", "img"]),
    };
    let below = dom
        .upwards(heading.at)
        .find(|(_, node)| !node.name.is_empty() && !node.is_inline())
        .map_or(end, |(_, node)| node.end);
    let is_script = |(_, node): &(usize, &Node)| node.parent.is_some_and(|at| dom.node(at).is(&["script", "style"]));
    !is_item
        && heading.kind != Kind::Heading(1)
        && dom.within(below..end).filter(|node| !is_script(node)).any(is_dropped)
}

#[derive(Debug, Default)]
struct Known {
    sections: HashSet<Section>,
    /// Those of sections without a heading.
    lines: HashSet<String>,
}

/// Sliders copy their slides, and a page may have one version for phones and one for desktops.
fn drop_known(sections: &mut Vec<Section>, known: &mut Known) {
    sections.retain_mut(|section| {
        let is_empty = section.lines.is_empty();
        if !is_empty && !known.sections.insert(section.clone()) {
            return false;
        }
        let (is_loose, is_item) = (section.heading.is_empty(), section.lines.len() <= 3 && section.has_value());
        section.lines.retain(|line| {
            let may_repeat = line.len() < REPEAT_MIN || (!is_loose && (is_item || !line.starts_with('“')));
            known.lines.insert(line.clone()) || may_repeat
        });
        !section.lines.is_empty() || (is_empty && !is_loose)
    });
}

/// Keeps each section on the first page that has it. Of what most pages have, only hours, contact details and longer texts stay.
pub(crate) fn drop_repeats(pages: &mut [&mut Vec<Section>]) {
    let mut counts: HashMap<Section, usize> = HashMap::new();
    for section in pages.iter().flat_map(|page| page.iter().collect::<HashSet<_>>()) {
        *counts.entry(section.clone()).or_default() += 1;
    }
    let (most, mut known) = ((pages.len() / 2 + 1).max(3), Known::default());
    let mut everywhere: HashMap<String, usize> = HashMap::new();
    for line in pages.iter().flat_map(|page| page.iter().flat_map(|section| &section.lines).collect::<HashSet<_>>()) {
        *everywhere.entry(line.clone()).or_default() += 1;
    }
    // what the home page has above its first heading
    let top = pages.first().and_then(|home| home.first()).filter(|section| section.heading.is_empty());
    let header: HashSet<String> = top.into_iter().flat_map(|section| section.lines.iter().cloned()).collect();
    let mut kept: HashSet<String> = HashSet::new();
    for page in pages {
        page.retain(|section| {
            let is_substantial = section.lines.iter().map(String::len).sum::<usize>() >= SUBSTANTIAL;
            counts.get(section).is_none_or(|count| *count < most) || section.has_value() || is_substantial
        });
        drop_known(page, &mut known);
        // a header's or footer's line may end up in any section
        let is_repeat = |line: &String| everywhere.get(line).is_some_and(|count| *count >= most) && kept.contains(line);
        for (place, section) in page.iter_mut().enumerate() {
            let is_loose = section.heading.is_empty();
            let is_header = |line: &String| place == 0 && header.contains(line);
            section
                .lines
                .retain(|line| !(is_repeat(line) && (is_loose || is_header(line) || line.len() >= REPEAT_MIN)));
        }
        kept.extend(page.iter().flat_map(|section| section.lines.iter().cloned()));
    }
}

pub(crate) fn joined(sections: &[Section]) -> String {
    let mut lines: Vec<String> = Vec::new();
    for section in sections {
        if !section.heading.is_empty() {
            lines.push(format!("# {}", section.heading));
        } else if !lines.is_empty() && !section.lines.is_empty() {
            lines.push("---".to_owned());
        }
        lines.extend(section.lines.iter().cloned());
    }
    lines.join("\n")
}
