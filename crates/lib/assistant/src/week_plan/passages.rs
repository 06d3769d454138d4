//! Topics from a persona's facts: one product, service or event each.

use std::collections::{BTreeMap, BTreeSet};

use domain::assist::Source;
use domain::document::planned_draft::{Topic, TopicKind};
use domain::post::Draft;
use jiff::civil::Date;

use super::dates::{is_out_of_season, last_day};
use super::unfit::{is_unfit_text, is_unfit_title};
use super::{Candidate, keywords, shortened};

/// Characters of a topic's text. A longer section is split into its paragraphs.
const TEXT_MAX: usize = 600;
const TITLE_MAX: usize = 70;
/// Of more passages than this, as in a long price list, an even sample is read.
const PASSAGES_MAX: usize = 600;
/// A passage that this many facts have is a header or a footer.
const REPEATED_FROM: usize = 3;

/// A passage of a fact.
#[derive(Debug, Clone, Copy)]
pub struct Excerpt<'a> {
    /// The fact's title, and its URL if it is a page.
    pub title: &'a str,
    pub url: &'a str,
    /// When the fact was last changed.
    pub stored: Date,
    pub heading: &'a str,
    pub text: &'a str,
    /// Set for one item of a menu or price list.
    pub name: Option<&'a str>,
    pub is_hours: bool,
}

/// The topics that are still current on `day`, in the facts' order and without reasons.
pub fn from_facts(excerpts: &[Excerpt<'_>], language: &str, day: Date) -> Vec<Candidate> {
    let excerpts = &under_their_names(excerpts);
    let mut facts_with = BTreeMap::<&str, BTreeSet<&str>>::new();
    for excerpt in excerpts {
        facts_with.entry(excerpt.text).or_default().insert(excerpt.title);
    }
    let is_repeated = |text: &str| facts_with.get(text).is_some_and(|facts| facts.len() >= REPEATED_FROM);
    let step = excerpts.len().div_ceil(PASSAGES_MAX).max(1);
    let mut candidates = Vec::new();
    let sections =
        excerpts.chunk_by(|one, next| (one.title, one.url, one.heading) == (next.title, next.url, next.heading));
    for (number, section) in sections.enumerate() {
        // a short section is read whole or not at all, so that it keeps its dates
        let is_long = section.len() > 2 * step;
        let is_unfit = |first: &Excerpt<'_>| is_unfit_title(first.title) || is_unfit_title(first.heading);
        if (!is_long && !number.is_multiple_of(step)) || section.first().is_none_or(is_unfit) {
            continue;
        }
        let sample = section.iter().step_by(if is_long { step } else { 1 });
        let lines: Vec<Line<'_>> = sample
            .filter(|excerpt| !is_repeated(excerpt.text) && !is_unfit_text(excerpt.text, excerpt.name.is_some()))
            .map(|excerpt| Line::new(excerpt, language, day))
            .collect();
        candidates.extend(of_section(&lines, language, day));
    }
    candidates
}

/// A price below a heading is read as an item of that name. It belongs with the heading's other lines, which may have its date.
fn under_their_names<'a>(excerpts: &[Excerpt<'a>]) -> Vec<Excerpt<'a>> {
    let place = |(at, excerpt): (usize, &Excerpt<'a>)| {
        let mut neighbours = [at.wrapping_sub(1), at + 1].into_iter().filter_map(|at| excerpts.get(at));
        let named = neighbours.find(|other| Some(other.heading) == excerpt.name && other.title == excerpt.title);
        Excerpt { heading: named.unwrap_or(excerpt).heading, ..*excerpt }
    };
    excerpts.iter().enumerate().map(place).collect()
}

struct Line<'a> {
    excerpt: &'a Excerpt<'a>,
    /// Without the sentences whose dates have passed.
    current: String,
    last: Option<Date>,
}

impl<'a> Line<'a> {
    fn new(excerpt: &'a Excerpt<'a>, language: &str, day: Date) -> Self {
        let last = last_day(excerpt.text, language, excerpt.stored);
        let mut current = excerpt.text.to_owned();
        if last.is_some() {
            let sentences = meaning::sentences(excerpt.text).into_iter().filter_map(|span| excerpt.text.get(span));
            for past in sentences.filter(|one| last_day(one, language, excerpt.stored).is_some_and(|last| last < day)) {
                current = current.replacen(past, "", 1);
            }
        }
        Self { excerpt, current: current.trim().to_owned(), last }
    }
}

fn of_section(lines: &[Line<'_>], language: &str, day: Date) -> Vec<Candidate> {
    let Some(first) = lines.first() else { return Vec::new() };
    let heading = first.excerpt.heading;
    let is_item = |line: &Line<'_>| line.excerpt.name.is_some_and(|name| name != heading) && !line.excerpt.is_hours;
    let is_event = |line: &Line<'_>| line.last.is_some() && keywords(line.excerpt.text, language).len() >= 3;
    let (items, events) = (lines.iter().filter(|line| is_item(line)), lines.iter().filter(|line| is_event(line)));
    let (items, events) = (items.count(), events.count());
    let length: usize = lines.iter().map(|line| line.current.chars().count()).sum();
    let is_one_topic = !heading.is_empty() && items < lines.len().min(2) && events < 2 && length <= TEXT_MAX;
    if is_one_topic || lines.iter().all(|line| line.excerpt.is_hours) {
        let title = if heading.is_empty() { first.excerpt.title } else { heading };
        let last = lines.iter().filter_map(|line| line.last).max();
        return Vec::from_iter(candidate(title, lines, last, language, day));
    }
    // one date, as in "Offers until 3 May", is that of the whole section
    let dated = lines.iter().filter(|line| !is_item(line) && !heading.is_empty() && events < 2);
    let last_of_all = dated.filter_map(|line| line.last).max();
    let alone = lines.iter().filter(|line| !line.excerpt.is_hours).filter_map(|line| {
        let title = line.excerpt.name.map_or_else(|| lead(&line.current, language), str::to_owned);
        // an introduction, such as "These are our prices:", says nothing by itself
        let is_whole = is_item(line) || !line.current.ends_with(':');
        candidate(&title, std::slice::from_ref(line), line.last.or(last_of_all), language, day).filter(|_| is_whole)
    });
    alone.collect()
}

/// A title for a paragraph: its label, or the start of its first sentence.
fn lead(text: &str, language: &str) -> String {
    let sentence = meaning::sentences(text).into_iter().next().and_then(|span| text.get(span)).unwrap_or(text);
    let labels = [": ", " | ", " – ", " - "].into_iter().filter_map(|mark| sentence.split_once(mark));
    let label = labels
        .map(|(label, _)| label)
        .filter(|label| !keywords(label, language).is_empty())
        .min_by_key(|label| label.len());
    label.unwrap_or(sentence).trim_end_matches('.').to_owned()
}

/// A row's cells as lines, without the title's. A lowercase cell goes on with the one before it.
fn readable(text: &str, title: &str) -> String {
    let text = text.replace(" | ", " · ");
    if !text.contains(" · ") {
        return text;
    }
    let mut lines = Vec::<String>::new();
    for cell in text.split(" · ").map(str::trim).filter(|cell| !cell.is_empty() && *cell != title) {
        let is_lowercase = |text: &str| text.starts_with(char::is_lowercase);
        match lines.last_mut() {
            Some(last) if is_lowercase(cell) && !last.ends_with(['.', '!', '?']) => *last = format!("{last}, {cell}"),
            // "a slice", "£4.20"
            Some(unit) if is_lowercase(unit) && unit.split_whitespace().count() <= 2 => {
                *unit = format!("{cell} {unit}")
            }
            _ => lines.push(cell.to_owned()),
        }
    }
    lines.join("\n")
}

fn candidate(title: &str, lines: &[Line<'_>], last: Option<Date>, language: &str, day: Date) -> Option<Candidate> {
    let excerpt = lines.first()?.excerpt;
    let texts = lines.iter().map(|line| readable(&line.current, title)).filter(|text| !text.is_empty());
    let text: String = texts.collect::<Vec<_>>().join("\n").chars().take(Topic::TEXT_MAX).collect();
    let titles = format!("{}\n{}\n{title}", excerpt.title, excerpt.heading);
    let last = last.into_iter().chain(last_day(excerpt.heading, language, excerpt.stored)).min();
    if last.is_some_and(|last| last < day) || is_out_of_season(&titles, &text, language, day) {
        return None;
    }
    let values = meaning::values(&text, Some(language));
    let has_price = values.iter().any(|fact| fact.value.kind() == meaning::Kind::Money);
    let details = keywords(&text, language).difference(&keywords(title, language)).count() + values.len().min(1);
    let is_hours = lines.iter().all(|line| line.excerpt.is_hours) || (excerpt.is_hours && last.is_none());
    let quality = match details {
        _ if is_hours => -20,
        0..=2 if values.is_empty() && excerpt.name.is_none() && last.is_none() => return None,
        0..=2 => -12,
        3..=5 => 0,
        _ => 8,
    };
    let topic = Topic {
        kind: TopicKind::Fact,
        source: Source { title: shortened(title, TITLE_MAX), text, link: String::new() },
        origin: shortened(excerpt.title, Draft::TITLE_MAX),
        url: excerpt.url.to_owned(),
        ..Topic::default()
    };
    let quality = quality + if has_price { 4 } else { 0 } - if excerpt.heading.is_empty() { 4 } else { 0 };
    Some(Candidate { quality, last, ..Candidate::new(topic) }).filter(|_| !title.trim().is_empty())
}
