//! The brief's sources, cut by worth to the room that the rest of the brief leaves.
//!
//! A *section* runs from one heading to the next, and has one worth. A *passage* is a section, or a part of a long one, and is
//! kept or left out whole.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use domain::document::planned_draft::{Topic, TopicKind};
use facts::page_state::PageState;
use jiff::civil::Date;

use super::repeats::Used;
use super::support::tokens;
use super::{Source, Week};
use crate::prompt::fenced;
use crate::topics::dates::names_past_year;
use crate::topics::{is_old_article, last_day};
use crate::words::visible;

/// Characters of a passage. A source up to this long, such as an answer, has one topic.
const PASSAGE_MAX: usize = 600;
const GAP: &str = "[…]\n";
const BETWEEN_SOURCES: &str = "\n\n";
/// Of a supporting quotation's words, so many are enough to recognise its section.
const RECOGNISED: usize = 8;
/// Bytes of those words. Fewer could be in any section.
const RECOGNISED_MIN: usize = 21;
/// An event has its date in its heading or in the line below.
const DATE_LINES: usize = 2;

/// The last is the first to be left out.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Worth {
    /// News, a notice, what is sold out, what a slot must be about, and what describes the business.
    Essential,
    Current,
    Posted,
    /// Small print and old articles.
    Background,
    Over,
}

struct Passage {
    text: String,
    worth: Worth,
    /// Its section has a price, a time or another number.
    has_figures: bool,
    is_kept: bool,
}

/// A source that the writer is offered.
struct Listed {
    label: String,
    title: String,
    passages: Vec<Passage>,
}

pub(super) fn length(text: &str) -> usize {
    text.chars().count()
}

/// Each begins at a heading or a rule.
fn sections(text: &str) -> Vec<&str> {
    let mut starts = vec![0];
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        starts.extend((at > 0 && (line.starts_with('#') || line.trim() == "---")).then_some(at));
        at += line.len();
    }
    let ends = starts.iter().skip(1).copied().chain([text.len()]);
    starts.iter().zip(ends).filter_map(|(start, end)| text.get(*start..end)).collect()
}

/// Each ends with a line if it can, or else with a sentence or a word.
fn passages(section: &str) -> Vec<&str> {
    let mut found = Vec::new();
    let mut rest = section;
    while let Some((limit, _)) = rest.char_indices().nth(PASSAGE_MAX) {
        let (head, _) = rest.split_at(limit);
        let after = |mark: &str| Some(head.rfind(mark)? + mark.len());
        let (passage, next) = rest.split_at(["\n", ". ", "。", " "].into_iter().find_map(after).unwrap_or(limit));
        found.push(passage);
        rest = next;
    }
    found.push(rest);
    found
}

fn spaced(text: &str, most: usize) -> String {
    tokens(text).take(most).map(|(_, word)| word + " ").collect()
}

fn has_figures(text: &str) -> bool {
    text.contains(char::is_numeric)
}

/// `is_slots` marks news that stands in for a slot's own words.
fn label(at: usize, source: &Source, is_slots: bool) -> String {
    let own = if is_slots { "; the owner's own words" } else { "" };
    if let Some(start) = source.starts {
        let end = source.days.1.map(|last| format!(" until {last}")).unwrap_or_default();
        return format!(
            "S{} (the owner's news: it outranks all other material from {start}{end}. Before that the other material holds, \
            and a post that tells this news must say when it starts{own})",
            at + 1
        );
    }
    let topic = &source.topic;
    let kind = match topic.kind {
        _ if source.is_holiday => "a coming date: lead up to it, if it suits the business",
        _ if source.is_news => "the owner's news: it outranks all other material, so no post may contradict it",
        _ if topic.is_own() => "the owner's own words",
        TopicKind::Idea => "the owner's idea for a post, so prefer it",
        TopicKind::Campaign => "a campaign's internal brief: give it a post, but don't quote it",
        TopicKind::Article => "a new article",
        TopicKind::Trend => "somebody else's news, which interests the audience",
        TopicKind::TopPost => "an earlier post that did well: use new words",
        TopicKind::Fact | TopicKind::Audience if topic.url.is_empty() => "a note or a file",
        TopicKind::Fact | TopicKind::Audience => "a web page",
    };
    let days = match source.days {
        (Some(first), Some(last)) if first == last => format!("; only for {first}"),
        (Some(first), Some(last)) => format!("; only from {first} to {last}"),
        (None, Some(last)) => format!("; only until {last}"),
        _ if topic.url.is_empty() => format!("; written on {}", source.stored),
        _ => String::new(),
    };
    format!("S{} ({kind}{days}{own})", at + 1)
}

impl Passage {
    /// The characters that it takes inside a fence, with a gap after it.
    fn cost(&self) -> usize {
        length(&fenced("", &self.text)) - length(&fenced("", "")) + length(GAP)
    }
}

impl Listed {
    /// The characters that it takes before any passage is kept.
    fn cost(&self) -> usize {
        length(&fenced(&self.label, &format!("{}\n{GAP}", self.title))) + length(BETWEEN_SOURCES)
    }

    /// `None` if nothing of it is kept.
    fn shown(&self) -> Option<String> {
        let mut text = format!("{}\n", self.title);
        for passage in &self.passages {
            if passage.is_kept {
                text.push_str(&passage.text);
            } else if !text.ends_with(GAP) {
                text.push_str(GAP);
            }
        }
        self.passages.iter().any(|passage| passage.is_kept).then(|| fenced(&self.label, text.trim()))
    }
}

/// Keeps passages by their worth while there is `room`. Of equal ones, each source gives its first ones in turn. Its figures and
/// its prose take separate turns, so that neither a long story nor a long price list crowds out the other.
fn keep(listed: &mut [Listed], mut room: usize) {
    let mut source_costs: BTreeMap<usize, usize> = listed.iter().map(Listed::cost).enumerate().collect();
    let mut queue = Vec::new();
    for (at, source) in listed.iter_mut().enumerate() {
        let mut depths: BTreeMap<(Worth, bool), usize> = BTreeMap::new();
        for passage in &mut source.passages {
            let takes_own_turn = passage.has_figures && passage.worth == Worth::Current;
            let depth = depths.entry((passage.worth, takes_own_turn)).or_default();
            *depth += passage.cost();
            queue.push((*depth, at, passage));
        }
    }
    queue.sort_by_key(|(depth, _, passage)| (passage.worth, *depth));
    for (_, at, passage) in queue {
        let cost = passage.cost() + source_costs.remove(&at).unwrap_or(0);
        let Some(left) = room.checked_sub(cost) else { return };
        room = left;
        passage.is_kept = true;
    }
}

impl Week {
    /// The fenced sources, in at most `room` characters. A source keeps its number wherever it stands.
    pub(super) fn material(&self, room: usize) -> String {
        let mut listed = self.listed();
        keep(&mut listed, room);
        listed.iter().filter_map(Listed::shown).collect::<Vec<_>>().join(BETWEEN_SOURCES)
    }

    /// The owner's news and notices come first. The rest are the least used first, and of those the newest.
    fn listed(&self) -> Vec<Listed> {
        let used = Used::new(&self.posted, self.today);
        let quotations = self.recent_quotations();
        let mut ranked = Vec::new();
        for (at, source) in self.sources.iter().enumerate().filter(|(at, source)| self.is_offered(*at, source)) {
            let text = visible(&source.topic.source.text);
            let state = PageState::of(&text);
            let draft = self.draft_of(source);
            let is_marked = self.is_piece || !(self.is_set(at) || draft.is_some());
            let mut all = Vec::new();
            let mut used_bytes = 0;
            for (section, worth) in self.weighed(at, source, &text, &state, &quotations) {
                let (shown, bytes) = if is_marked { used.marked(section) } else { (section.trim_end().to_owned(), 0) };
                let has_figures = has_figures(section);
                let passage = |text: &str| Passage { text: text.to_owned(), worth, has_figures, is_kept: false };
                all.extend(passages(&format!("{shown}\n")).into_iter().map(passage));
                used_bytes += bytes;
            }
            // the first source starts by describing the business
            if let Some(description) = all.first_mut().filter(|first| at == 0 && first.worth != Worth::Over) {
                description.worth = Worth::Essential;
            }
            let used_quarters = (4 * used_bytes).div_ceil(text.len().max(1));
            let label = label(draft.unwrap_or(at), source, draft.is_some());
            let listed = Listed { label, title: visible(&source.topic.source.title), passages: all };
            let place = (!source.is_news, state.notices.is_empty(), !self.is_set(at));
            ranked.push(((place, used_quarters, Reverse(source.stored)), listed));
        }
        ranked.sort_by_key(|(rank, _)| *rank);
        ranked.into_iter().map(|(_, listed)| listed).collect()
    }

    /// Whether a slot must be about this source.
    fn is_set(&self, at: usize) -> bool {
        self.slots.iter().any(|slot| slot.source == Some(at))
    }

    /// The source of a slot that is about this news in the same words. The news is listed once, under that source's number.
    fn draft_of(&self, news: &Source) -> Option<usize> {
        let repeats_it = |own: &Source| {
            // the days that it means are explained below its words
            let rest = news.topic.source.text.strip_prefix(&own.topic.source.text);
            own.topic.is_own() && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with("\n("))
        };
        let mut set = self.slots.iter().filter_map(|slot| slot.source).filter(|_| news.is_news);
        set.find(|at| self.sources.get(*at).is_some_and(repeats_it))
    }

    fn is_offered(&self, at: usize, source: &Source) -> bool {
        if self.is_set(at) && self.sources.iter().any(|news| self.draft_of(news) == Some(at)) {
            return false;
        }
        let names_it = |(_, posted): &(_, Topic)| posted.source.text.contains(&source.topic.source.title);
        let is_spent = source.is_holiday && self.posted.iter().any(names_it);
        self.is_set(at) || !(is_spent || self.is_for_later(source) || source.topic.is_own())
    }

    /// The first words of each recent topic's longest quotation.
    fn recent_quotations(&self) -> Vec<String> {
        let topics = self.used.iter().chain(self.posted.iter().map(|(_, topic)| topic));
        let topics = topics.filter(|topic| !topic.is_general);
        let lines = topics.filter_map(|topic| topic.source.text.lines().max_by_key(|line| line.len()));
        lines.map(|line| spaced(line, RECOGNISED)).filter(|words| words.len() >= RECOGNISED_MIN).collect()
    }

    /// The sections of a source's `text`, each with its worth. The first has the page's `state`.
    fn weighed<'a>(
        &self,
        at: usize,
        source: &Source,
        text: &'a str,
        state: &PageState,
        quotations: &[String],
    ) -> Vec<(&'a str, Worth)> {
        let sections = sections(text);
        if self.is_set(at) || source.is_news {
            return sections.into_iter().map(|section| (section, Worth::Essential)).collect();
        }
        let has_one_topic_each = sections.len() > 1 || length(text) <= PASSAGE_MAX;
        let is_posted = |section: &str| {
            let words = spaced(section, usize::MAX);
            quotations.iter().any(|quotation| words.contains(quotation))
        };
        // an article's date is no event's
        let may_be_over = source.topic.kind == TopicKind::Fact && state.published.is_none();
        let is_over = |section: &str| may_be_over && self.is_past_event(section, source.stored);
        let is_all_over = names_past_year(&source.topic.source.title, self.today)
            && sections.iter().copied().any(is_over)
            && self.last_day(text, source.stored).is_none_or(|day| day < self.today);
        let has_warning = !(state.notices.is_empty() && state.sold_out.is_empty());
        let is_background = state.is_small_print || is_old_article(state, self.today);
        let worth = |position: usize, section: &str| match () {
            () if position == 0 && has_warning => Worth::Essential,
            () if is_all_over || (has_one_topic_each && is_over(section)) => Worth::Over,
            () if is_background => Worth::Background,
            () if has_one_topic_each && is_posted(section) => Worth::Posted,
            () => Worth::Current,
        };
        sections.into_iter().enumerate().map(|(position, section)| (section, worth(position, section))).collect()
    }

    /// Whether a section opens with a date, and all of its dates have passed.
    fn is_past_event(&self, section: &str, stored: Date) -> bool {
        let opening: String = section.split_inclusive('\n').take(DATE_LINES).collect();
        let is_past = |text: &str| self.last_day(text, stored).is_some_and(|day| day < self.today);
        has_figures(&opening) && is_past(&opening) && is_past(section)
    }

    fn last_day(&self, text: &str, stored: Date) -> Option<Date> {
        last_day(text, self.language().unwrap_or("en"), stored)
    }
}
