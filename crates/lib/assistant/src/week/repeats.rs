//! What has been posted: marked in the brief, and checked in the plan. A topic is known by the source's words behind it,
//! because a writer words and titles it differently each time.

use std::collections::{HashMap, HashSet};

use domain::assist::Problem;
use domain::document::planned_draft::{Format, Topic, TopicKind};
use domain::document::suggested_idea::IdeaKind;
use jiff::civil::Date;

use super::support::{spaced, tokens};
use super::{Post, Week};
use crate::topics::last_day;
use crate::words::{cut, is_near_copy};

/// Starts the mark after a line that has a post.
pub(super) const USED: &str = "[used ";
/// A topic may return after this many days.
const REST_DAYS: i32 = 21;
/// An offer or the way to book may return after this many, from a new angle.
const OFFER_REST_DAYS: i32 = 10;
/// After this many, followers have forgotten a post: its lines count as unused, and its advice may return.
const FORGOTTEN_DAYS: i32 = 60;
/// Words in a row that are compared.
const RUN: usize = 4;
/// So many shared runs are a quotation, however long the line is.
const QUOTED_FROM: usize = 6;
/// A text with fewer of its quotations' keywords takes only a place or a name from them.
const RETOLD_FROM: usize = 2;
/// Bytes. In a language without a list of stop words, shorter words are mostly those.
const KEYWORD_MIN: usize = 3;

/// Each run of words within a line. A shorter line is one run.
fn runs(text: &str) -> HashSet<String> {
    let mut found = HashSet::new();
    for line in text.lines() {
        let words: Vec<String> = tokens(line).map(|(_, word)| word).collect();
        found.extend(words.windows(words.len().clamp(1, RUN)).map(|run| run.join(" ")));
    }
    found
}

fn days_apart(one: Date, other: Date) -> i32 {
    one.until(other).map_or(i32::MAX, |span| span.get_days().abs())
}

fn keywords(text: &str, language: Option<&str>) -> HashSet<String> {
    let stems = meaning::keywords(text, language).into_iter().map(|(_, stem)| stem);
    stems.filter(|stem| stem.len() >= KEYWORD_MIN).collect()
}

/// Advice is, since its quotations only tie it to the business.
fn is_known_by_title(topic: &Topic, earlier: &Topic) -> bool {
    (topic.is_general || earlier.is_general) && !earlier.is_own()
}

/// Whether they share three quarters of their titles' keywords.
fn has_same_title(topic: &Topic, earlier: &Topic, language: Option<&str>) -> bool {
    let [ours, theirs] = [topic, earlier].map(|one| keywords(&one.source.title, language));
    !ours.is_empty() && 4 * ours.intersection(&theirs).count() >= 3 * ours.union(&theirs).count()
}

/// Whether a post has the words or the topic of another, whatever their days. The parts of a promotion share their topic.
pub fn is_repeat((text, topic): (&str, &Topic), (other_text, other): (&str, &Topic)) -> bool {
    let has_its_topic = || {
        if is_known_by_title(topic, other) {
            return has_same_title(topic, other, None);
        }
        let ours = runs(&topic.source.text);
        2 * ours.intersection(&runs(&other.source.text)).count() > ours.len()
    };
    is_near_copy(text, other_text) || (topic.part.is_none() && has_its_topic())
}

/// The last day on which each run of words was posted.
pub(super) struct Used(HashMap<String, Date>);

impl Used {
    /// General advice uses up none of the lines that tie it to the business.
    pub(super) fn new(posted: &[(Date, Topic)], today: Date) -> Self {
        let mut days = HashMap::new();
        let counts = |(day, topic): &&(Date, Topic)| {
            !topic.is_general && (*day > today || days_apart(*day, today) < FORGOTTEN_DAYS)
        };
        for (day, topic) in posted.iter().filter(counts) {
            for run in runs(&topic.source.text) {
                let last = days.entry(run).or_insert(*day);
                *last = (*last).max(*day);
            }
        }
        Self(days)
    }

    /// The text with a mark after each used line, and how many of its bytes are in such lines.
    pub(super) fn marked(&self, text: &str) -> (String, usize) {
        let (mut lines, mut used) = (Vec::new(), 0);
        for line in text.lines() {
            let own = runs(line);
            let days: Vec<Date> = own.iter().filter_map(|run| self.0.get(run)).copied().collect();
            let day = days.iter().max().filter(|_| days.len() >= QUOTED_FROM || 2 * days.len() > own.len());
            used += day.map_or(0, |_| line.len());
            lines.push(day.map_or_else(|| line.to_owned(), |day| format!("{line} {USED}{day}]")));
        }
        (lines.join("\n"), used)
    }
}

impl Post {
    /// Whether some of its support is from this text. Beside a longer quotation, a word or two could be from anywhere, unless they
    /// have a number or are half of the text's first line.
    pub fn quotes(&self, text: &str) -> bool {
        let (words, theirs) = (spaced(text), runs(text));
        let is_from_it = |quotation: &String| {
            let own = runs(quotation);
            !own.is_empty() && (words.contains(&spaced(quotation)) || 2 * own.intersection(&theirs).count() > own.len())
        };
        let count = |text: &str| super::support::tokens(text).count();
        let is_long = |quotation: &String| count(quotation) >= super::support::WORDS_MIN;
        let has_long = self.support.iter().any(is_long);
        let first_line = count(text.lines().next().unwrap_or_default());
        let is_telling = |quotation: &&String| {
            !has_long
                || is_long(quotation)
                || quotation.contains(char::is_numeric)
                || 2 * count(quotation) >= first_line
        };
        self.support.iter().filter(is_telling).any(is_from_it)
    }
}

impl Week {
    /// The problem, if an earlier plan's post within three weeks of `day` has this `topic`. The posts of one answer aren't
    /// compared: their writer saw them all, and a thin website has few lines to quote.
    ///
    /// A campaign has a post every week, an event may have a reminder, and a poll asks about what another post has told.
    pub fn repeat(&self, post: &Post, topic: &Topic, day: Date) -> Option<Problem> {
        let is_reminder = post.format == Some(Format::Reminder)
            && last_day(&topic.source.text, self.language().unwrap_or("en"), self.today).is_some();
        if is_reminder || !post.poll.is_empty() || topic.kind == TopicKind::Campaign {
            return None;
        }
        let has_own_subject = self.has_own_subject(post, topic);
        let sells = post.format == Some(Format::Offer)
            || self.idea_of(post).is_some_and(|idea| idea.suggestion.kind == IdeaKind::Again);
        let is_same = |(then, other): &&(Date, Topic)| {
            let apart = days_apart(*then, day);
            if is_known_by_title(topic, other) {
                return apart < FORGOTTEN_DAYS && has_same_title(topic, other, self.language());
            }
            let is_near =
                apart < OFFER_REST_DAYS || (apart < REST_DAYS && !(sells && self.has_new_angle(topic, other)));
            is_near && (other.is_own() || !has_own_subject) && self.is_same_topic(topic, other)
        };
        let (_, other) = self.posted.iter().find(is_same)?;
        Some(Problem::TooSimilar { to: cut(&other.source.title, 50) })
    }

    /// Whether its title names something that neither its quotations nor the earlier title do. News has no second angle.
    fn has_new_angle(&self, topic: &Topic, earlier: &Topic) -> bool {
        let known = &self.keywords(&topic.source.text) | &self.keywords(&earlier.source.title);
        let was_news = earlier.is_own() || earlier.item.is_some();
        !was_news
            && !has_same_title(topic, earlier, self.language())
            && !self.keywords(&topic.source.title).is_subset(&known)
    }

    /// An overview isn't repeated by a post about one of its items, and one sentence may name two topics. But the owner's own
    /// words get only one post.
    fn is_same_topic(&self, topic: &Topic, earlier: &Topic) -> bool {
        let ours = runs(&topic.source.text);
        let theirs = runs(&earlier.source.text);
        let shared = ours.intersection(&theirs).count();
        if 2 * shared <= ours.len() {
            return false;
        }
        let subjects = [topic, earlier].map(|one| self.subject(one));
        let is_other_subject = subjects.iter().all(|words| !words.is_empty()) && subjects[0].is_disjoint(&subjects[1]);
        earlier.is_own() || (2 * shared > theirs.len() && !is_other_subject)
    }

    /// Whether a post is about its photo, and neither its title nor its text retells its quotations. Any post may name the
    /// business and its region.
    fn has_own_subject(&self, post: &Post, topic: &Topic) -> bool {
        let quoted = &self.keywords(&topic.source.text) - &self.keywords(&self.own_names());
        let retold = self.keywords(&post.text).intersection(&quoted).count();
        post.photo.is_some() && self.subject(topic).is_empty() && retold < RETOLD_FROM
    }

    fn keywords(&self, text: &str) -> HashSet<String> {
        keywords(text, self.language())
    }

    /// The keywords that a topic's title takes from its quotations.
    fn subject(&self, topic: &Topic) -> HashSet<String> {
        &self.keywords(&topic.source.title) & &self.keywords(&topic.source.text)
    }
}
