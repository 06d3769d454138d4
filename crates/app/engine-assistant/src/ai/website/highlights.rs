//! A few lines of the facts, which show the owner what was understood.

use std::collections::HashSet;

use assistant::shortened;
use contract::website::ProposedFact;
use contract::website_pages::Highlight;
use facts::{Index, Passage, Source};
use meaning::Kind;

const LINES_MAX: usize = 3;
/// Characters of a line.
const LINE_MAX: usize = 160;
/// Of the passages that share a line: a week's hours.
const JOINED_MAX: usize = 7;
/// A passage with fewer words may be a slogan or a button.
const PROSE_WORDS_MIN: usize = 10;

fn hours(passage: &Passage) -> Option<String> {
    passage.is_hours().then(|| passage.text().replace(" · ", " "))
}

/// An item's name and its first price, without its description. `fact` is the text that the passage is from.
fn price(passage: &Passage, fact: &str, sizes: &HashSet<&str>) -> Option<String> {
    let name = passage.name()?;
    let amount = amount(passage.text()).filter(|amount| belong_together(fact, name, amount))?;
    let name = if sizes.contains(name) { format!("{}, {name}", passage.heading()) } else { name.to_owned() };
    Some(format!("{name} {amount}"))
}

fn amount(text: &str) -> Option<&str> {
    let found = facts::values::read(text, None).into_iter().find(|fact| fact.value.kind() == Kind::Money)?;
    text.get(found.span)
}

/// Whether a text has them on one line, or the name as a heading with no other price below it.
fn belong_together(text: &str, name: &str, price: &str) -> bool {
    let below = text.lines().skip_while(|line| !(line.starts_with("# ") && line.contains(name))).skip(1);
    let section = below.take_while(|line| !line.starts_with("# ") && *line != "---");
    text.lines().any(|line| line.contains(name) && line.contains(price)) || section.filter_map(amount).eq([price])
}

fn prose(passage: &Passage) -> Option<String> {
    let text = passage.text();
    (text.split(' ').count() >= PROSE_WORDS_MIN && text.ends_with(['.', '!', '。'])).then(|| text.to_owned())
}

/// What `read` finds in the first fact that has any of it.
fn first_line(passages: &[&Passage], read: impl Fn(&Passage) -> Option<String>) -> Option<Highlight> {
    let fact = passages.iter().find(|passage| read(passage).is_some())?.source;
    let of_fact = passages.iter().filter(|passage| passage.source == fact);
    let mut parts = Vec::from_iter(of_fact.filter_map(|passage| read(passage)).take(JOINED_MAX));
    parts.dedup();
    Some(Highlight { fact, text: shortened(&parts.join(" · "), LINE_MAX) })
}

/// The opening hours, some prices, and then paragraphs, from different pages if there are enough. None repeats the `description`.
pub(super) fn of(facts: &[ProposedFact], description: &str) -> Vec<Highlight> {
    let sources = Vec::from_iter(facts.iter().map(|fact| Source { text: &fact.text, ..Source::default() }));
    let index = Index::new(&sources);
    // a page's state is marked in brackets
    let is_new = |passage: &&Passage| !passage.text().contains('[') && !description.contains(passage.text());
    let passages = Vec::from_iter(index.passages().iter().filter(is_new));
    let sizes = crate::facts::sizes(index.passages());
    let prices = first_line(&passages, |passage| price(passage, &facts.get(passage.source)?.text, &sizes));
    let mut lines = Vec::from_iter(first_line(&passages, hours).into_iter().chain(prices));
    for passage in passages {
        let has_turn = facts.len() < LINES_MAX || lines.iter().all(|line| line.fact != passage.source);
        if lines.len() < LINES_MAX && has_turn {
            let text = prose(passage).filter(|_| !passage.is_hours()).map(|text| shortened(&text, LINE_MAX));
            lines.extend(text.map(|text| Highlight { fact: passage.source, text }));
        }
    }
    lines
}
