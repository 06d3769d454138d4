//! Passages of a persona's facts, as they stand and under their headings.
//!
//! Code can't tell whether one makes a good post, so a person decides. Only a whole paragraph or row that the owner typed is finished.

use std::collections::{BTreeMap, BTreeSet};

use domain::assist::Source;
use domain::document::planned_draft::Topic;
use domain::document::website::WebsitePhoto;
use domain::id::MediaId;
use domain::post::{Card, Draft};
use facts::page_state::PageState;
use jiff::civil::Date;
use meaning::Kind;

use crate::links::References;
use crate::sentences::split;
use crate::topics::dates::names_past_year;
use crate::topics::phrases::Phrases;
use crate::topics::prose::{TITLE_MAX, is_generic};
use crate::topics::{Candidate, is_old_article, last_day};
use crate::words::{shortened, words};

/// Of more passages than this, as in a long price list, an even sample is read.
const PASSAGES_MAX: usize = 600;
/// A line that this many facts have is a header or a footer.
const REPEATED_FROM: usize = 3;
/// Characters of a passage with its heading, which is what X takes.
const LENGTH_MAX: usize = 280;
/// A shorter text needs a price or a weekday to be worth a post.
const LENGTH_MIN: usize = 40;
/// The words at the start of a passage by which its box is known.
const OPENING_WORDS: usize = 8;
const CELL_END: &str = " | ";

/// A whole fact, with the marks of its page's state.
#[derive(Debug, Clone, Copy)]
pub struct FactText<'a> {
    pub title: &'a str,
    /// Empty unless it is a page, or a file on a website.
    pub url: &'a str,
    /// The owner typed it, and it wasn't read from a page or a file.
    pub is_typed: bool,
    /// When it was last changed.
    pub stored: Date,
    pub text: &'a str,
}

impl FactText<'_> {
    /// A website's downloads are mostly forms, manuals and terms, so only their prices are used.
    fn is_download(&self) -> bool {
        self.url.split(['?', '#']).next().is_some_and(|path| path.to_ascii_lowercase().ends_with(".pdf"))
    }

    fn is_current(&self, day: Date) -> bool {
        let state = PageState::of(self.text);
        !state.is_small_print && !is_legal(self.title) && !is_old_article(&state, day)
    }
}

/// The lines between two headings, section ends or empty lines.
#[derive(Debug, Default)]
struct Block<'a> {
    /// Empty if it has none, or one such as "About us".
    heading: &'a str,
    lines: Vec<&'a str>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Extent {
    Row,
    Whole,
    /// Its block says more.
    Part,
}

#[derive(Debug)]
struct Passage<'a> {
    /// Empty if it has none.
    title: &'a str,
    text: String,
    extent: Extent,
}

/// The passages that are still current on `day`, in the facts' order and without reasons.
pub fn topics_of_facts(facts: &[FactText<'_>], language: &str, day: Date) -> Vec<Candidate> {
    let current = facts.iter().filter(|fact| fact.is_current(day));
    let texts: Vec<_> = current.map(|fact| (fact, PageState::own_words(fact.text))).collect();
    let mut facts_with = BTreeMap::<&str, usize>::new();
    // a price may well be on many pages
    let long_lines = |text| BTreeSet::from_iter(str::lines(text).map(str::trim).filter(|line| line.len() > LENGTH_MIN));
    for line in texts.iter().flat_map(|(_, text)| long_lines(text.as_str())) {
        *facts_with.entry(line).or_default() += 1;
    }
    let mut all = Vec::new();
    for (fact, text) in &texts {
        for mut block in blocks(fact, text) {
            block.lines.retain(|line| facts_with.get(line).is_none_or(|count| *count < REPEATED_FROM));
            let usable = passages(block, language).filter(|one| one.extent == Extent::Row || !fact.is_download());
            all.extend(usable.map(|passage| (*fact, passage)));
        }
    }
    let step = all.len().div_ceil(PASSAGES_MAX).max(1);
    all.into_iter().step_by(step).filter_map(|(fact, passage)| candidate(fact, passage, language, day)).collect()
}

fn is_legal(title: &str) -> bool {
    Phrases::of(title).has_listed("legal")
}

fn has_value(text: &str, kind: Kind, language: &str) -> bool {
    meaning::values(text, Some(language)).iter().any(|fact| fact.value.kind() == kind)
}

/// A note of one paragraph has its title as the heading.
fn blocks<'a>(fact: &FactText<'a>, text: &'a str) -> Vec<Block<'a>> {
    let mut blocks = Vec::new();
    let mut block = Block::default();
    for line in text.lines().map(str::trim) {
        let heading = match line {
            "" => block.heading,
            "---" => "",
            _ if line.starts_with('#') && line.trim_start_matches('#').starts_with(' ') => {
                line.trim_start_matches(['#', ' '])
            }
            _ => {
                block.lines.push(line.trim_matches(['|', ' ']));
                continue;
            }
        };
        blocks.push(std::mem::replace(&mut block, Block { heading, lines: Vec::new() }));
    }
    blocks.push(block);
    blocks.iter_mut().for_each(|block| block.lines.retain(|line| line.contains(char::is_alphanumeric)));
    blocks.retain(|block| !block.lines.is_empty() && !is_legal(block.heading));
    if let [only @ Block { heading: "", .. }] = blocks.as_mut_slice()
        && fact.is_typed
    {
        only.heading = fact.title;
    }
    for block in blocks.iter_mut().filter(|block| is_generic(block.heading)) {
        block.heading = "";
    }
    blocks
}

/// Each row with a price and each quotation is one. The other lines are one together, or else each is if they have no heading.
fn passages<'a>(Block { heading, mut lines }: Block<'a>, language: &str) -> impl Iterator<Item = Passage<'a>> {
    let is_row = |line: &mut &str| line.contains(CELL_END) && has_value(line, Kind::Money, language);
    let row = |row: &'a str| Passage {
        title: row.split(CELL_END).next().unwrap_or_default(),
        text: format!("{heading}\n{row}").trim().to_owned(),
        extent: Extent::Row,
    };
    let mut found: Vec<Passage<'a>> = lines.extract_if(.., is_row).map(row).collect();
    let quotations = lines.extract_if(.., |line| line.starts_with('“'));
    found.extend(quotations.map(|line| Passage { title: "", text: line.to_owned(), extent: Extent::Whole }));
    let room = LENGTH_MAX.saturating_sub(heading.chars().count() + 2);
    let text = lines.join("\n");
    let part = |text: &str| Passage { title: heading, text: opening(text, room), extent: Extent::Part };
    if text.chars().count() <= room {
        let extent = if found.is_empty() { Extent::Whole } else { Extent::Part };
        found.push(Passage { title: heading, text, extent });
    } else if heading.is_empty() {
        found.extend(lines.into_iter().map(part));
    } else {
        found.push(part(&text));
    }
    found.into_iter()
}

/// As many of its first sentences as have room.
pub(super) fn opening(text: &str, room: usize) -> String {
    let mut opening = String::new();
    for sentence in split(text) {
        if opening.chars().count() + sentence.trim_end().chars().count() > room {
            break;
        }
        opening.push_str(sentence);
    }
    opening.trim_end().to_owned()
}

fn is_worth_a_post(Passage { title, text, .. }: &Passage<'_>, language: &str) -> bool {
    let length = text.chars().count();
    let is_prose = length >= LENGTH_MIN && text.contains(['.', '!', '?', '。', '！', '？']);
    let has_detail = || [Kind::Money, Kind::Weekday].into_iter().any(|kind| has_value(text, kind, language));
    let references = References::of(text);
    length <= LENGTH_MAX
        && (is_prose || (words(title).len() + words(text).len() > 2 && has_detail()))
        && references.links.is_empty()
        && references.mentions.is_empty()
        && !text.contains(facts::read::LOST)
        && !Phrases::of(text).has_listed("small print")
}

fn candidate(fact: &FactText<'_>, passage: Passage<'_>, language: &str, day: Date) -> Option<Candidate> {
    let Passage { title, text, extent } = Some(passage).filter(|passage| is_worth_a_post(passage, language))?;
    let last = [fact.title, title, &text].into_iter().filter_map(|text| last_day(text, language, fact.stored)).min();
    if last.is_some_and(|last| last < day) || names_past_year(&format!("{}\n{title}", fact.title), day) {
        return None;
    }
    let page = fact.url.split('#').next().filter(|url| url.len() <= Card::URL_MAX).unwrap_or_default();
    // what the owner puts on the home page matters most, and a few sentences make a better post than a few words
    let is_home = page.trim_end_matches('/').matches('/').count() == 2;
    let is_slight = extent == Extent::Row || text.chars().count() < LENGTH_MIN;
    let quality = 4 * (i32::from(is_home) - i32::from(is_slight));
    let title = match title {
        "" => shortened(text.lines().next().unwrap_or_default(), TITLE_MAX),
        _ => shortened(title, Draft::TITLE_MAX),
    };
    let topic = Topic {
        source: Source { title, text, link: page.to_owned() },
        origin: shortened(fact.title, Draft::TITLE_MAX),
        url: fact.url.to_owned(),
        is_passage: !fact.is_typed || extent == Extent::Part,
        ..Topic::default()
    };
    Some(Candidate { quality, last, ..Candidate::new(topic) })
}

/// The photo in a passage's own box on its page.
pub fn photo_of(topic: &Topic, photos: &[WebsitePhoto]) -> Option<MediaId> {
    let Source { title, text, .. } = &topic.source;
    let mut lines = text.lines().skip_while(|line| !line.starts_with(title.trim_end_matches('…'))).peekable();
    let from_title = match lines.peek() {
        Some(_) => Vec::from_iter(lines).join("\n"),
        None => format!("{title}\n{text}"),
    };
    let mut opening = words(&from_title);
    opening.truncate(OPENING_WORDS);
    let has_opening = |context: &str| {
        let mut starts = std::iter::once(context).chain(context.split_once('\n').map(|(_, below)| below));
        starts.any(|start| words(start).starts_with(&opening))
    };
    let mut on_page = photos.iter().filter(|photo| photo.page == topic.url && !opening.is_empty());
    on_page.find(|photo| has_opening(&photo.context)).map(|photo| photo.media)
}
