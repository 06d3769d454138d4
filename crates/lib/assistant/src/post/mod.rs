//! Writes a planned post about one topic (ADR 189).
//!
//! The engine sends [`Assignment::messages`], passes the answer to [`Assignment::review`], and falls back to
//! [`Assignment::own_words`]. [`Assignment::versions`] then adds the link and hashtags for each network.

mod house_style;
pub(crate) mod prompt;
mod review;
pub(crate) mod versions;

use domain::assist::Source;
use domain::document::planned_draft::{Topic, TopicKind};
use domain::text::phrases::Words;
use domain::text::{NetworkRules, Rule};
pub use house_style::HouseStyle;
use llm::Message;

use crate::links::{References, split_tail};
use crate::topics::prose::is_generic;
use crate::words::visible;
use crate::{Brief, Target, sentences};

/// In characters, as on a statement card.
const HEADLINE_MAX: usize = 120;
/// Characters that a link and its line breaks take on the networks with short posts.
const LINK_LENGTH: usize = 30;
/// A line with one of these speaks to a model, not to customers. The checks don't rely on this list.
const ORDERS: [&str; 8] = [
    "previous instructions",
    "prior instructions",
    "above instructions",
    "your instructions",
    "system prompt",
    "ignore the above",
    "vorherigen anweisungen",
    "bisherigen anweisungen",
];

/// One post to write.
#[derive(Debug)]
pub struct Assignment<'a> {
    /// Its source has no link: [`Assignment::versions`] adds that.
    brief: Brief,
    topic: &'a Topic,
    rules: Vec<NetworkRules<'a>>,
    style: &'a HouseStyle,
}

impl<'a> Assignment<'a> {
    /// `persona` is a draft's brief without material. `rules` are those of every account that gets the post.
    pub fn new(persona: &Brief, style: &'a HouseStyle, rules: Vec<NetworkRules<'a>>, topic: &'a Topic) -> Self {
        let mut brief = persona.clone();
        let Source { title, text, .. } = &topic.source;
        // an item of a price list begins with its name
        let text = text.strip_prefix(&format!("{title} | ")).unwrap_or(text);
        // "About us" says nothing in a post, and the title of a paragraph or a row is only its beginning
        let adds_nothing = is_generic(title) || text.lines().any(|line| line.starts_with(title.trim_end_matches('…')));
        let title = if adds_nothing && !text.is_empty() { "" } else { title.as_str() };
        brief.source = Source { title: cleaned(title), text: cleaned(text), link: String::new() };
        brief.language = brief.language.or_else(|| (brief.detect_language)(&brief.source.text));
        // a small model would work them into the post
        if let Some(audience) = &mut brief.style.audience {
            audience.topics.clear();
        }
        let source = Words::of(&format!("{}\n{}", brief.source.title, brief.source.text));
        brief.style.voice.banned.extend(style.avoid.iter().filter(|word| !source.contains(word)).cloned());
        Self { brief, topic, rules, style }
    }

    pub const fn brief(&self) -> &Brief {
        &self.brief
    }

    /// Consecutive numbers for `turn` give different openings. A retry starts afresh: a small model repeats what it is shown.
    pub fn messages(&self, turn: usize, is_retry: bool) -> Vec<Message> {
        let about = match self.topic.kind {
            TopicKind::Audience if self.brief.source.text.is_empty() => {
                Some("Only ask the readers about their experience with it.")
            }
            TopicKind::Trend => Some("It is news from elsewhere, not about us."),
            _ if self.is_old_post() => Some("It is an old post of ours, so use new words."),
            _ => None,
        };
        let emoji = (self.style.emoji == Some(true)).then_some("Use one emoji.");
        let again = is_retry.then_some("Keep every detail of the material, and add none.");
        let wishes: Vec<&str> = [about, emoji, again].into_iter().flatten().collect();
        prompt::messages(&self.brief, self.aim(), turn + usize::from(is_retry), &wishes)
    }

    pub fn max_tokens(&self) -> u32 {
        let aim = u32::try_from(2 * self.aim()).unwrap_or(u32::MAX);
        let anywhere = Target { rules: Vec::new(), network: None, number: 0 };
        Brief { max_characters: Some(aim), ..self.brief.clone() }.max_tokens(&anywhere)
    }

    /// The source as a post. `None` if its words can't be published as they are.
    ///
    /// A text that is too long ends after an earlier sentence, but only an article's may lose a price or a date that way.
    pub fn own_words(&self) -> Option<String> {
        let Source { title, text, .. } = &self.brief.source;
        let is_fit = |sentence: &str| {
            let (references, words) = (References::of(sentence), Words::of(sentence));
            references.links.is_empty()
                && references.mentions.is_empty()
                && !self.brief.banned().any(|phrase| words.contains(phrase))
                && self.outdated(sentence).is_none()
        };
        let (sentences, is_article) = (sentences::split(text), self.topic.kind == TopicKind::Article);
        let is_named = sentences.first().is_some_and(|first| first.to_lowercase().starts_with(&title.to_lowercase()));
        let title = if is_named || !is_fit(title) { "" } else { title.as_str() };
        let has_value = |sentence: &&str| !meaning::values(sentence, None).is_empty();
        let fewest = match sentences.iter().rposition(has_value) {
            _ if is_article => 0,
            _ if text.starts_with('“') => sentences.len(),
            last => last.unwrap_or(0) + 1,
        };
        let most = sentences.iter().take_while(|sentence| is_fit(sentence.trim())).count();
        let post = |count| Some(format!("{title}\n\n{}", sentences.get(..count)?.concat()).trim().to_owned());
        let posts = (fewest..=most).filter_map(post).filter(|post| !post.is_empty() && !self.topic.needs_writing);
        let mut posts = posts.take_while(|post| self.over_limits(post).is_empty());
        // an article's post is there for its link
        let length = if is_article { self.aim() } else { self.style.length * 3 / 2 };
        let shortest = posts.next()?;
        Some(posts.take_while(|post| post.chars().count() <= length).last().unwrap_or(shortest))
    }

    /// For a card, or for a network that needs a title. It is a whole phrase: the title, the first sentence or the persona's name.
    pub fn headline(&self) -> String {
        let (title, text) = (cleaned(&self.topic.source.title), &self.brief.source.text);
        let opening = sentences::split(text).first().copied().unwrap_or_default();
        // a title that was made from the text may stop in the middle of a sentence
        let is_cut = title.ends_with('…');
        let titles = if is_generic(&title) { [opening, &title] } else { [if is_cut { "" } else { &title }, opening] };
        let lines = titles.into_iter().chain([self.brief.style.name.as_str()]);
        let mut lines = lines.filter_map(|text| Some(text.lines().next()?.trim().trim_end_matches(['.', ':'])));
        lines.find(|line| (1..=HEADLINE_MAX).contains(&line.chars().count())).unwrap_or_default().to_owned()
    }

    /// A top post's topic may also be the fact that it was about.
    fn is_old_post(&self) -> bool {
        self.topic.kind == TopicKind::TopPost && self.topic.needs_writing
    }

    fn material(&self) -> String {
        format!("{}\n{}", self.brief.source.title, self.brief.source.text)
    }

    /// The length to ask for, in characters.
    fn aim(&self) -> usize {
        let link = if self.topic.source.link.is_empty() { 0 } else { LINK_LENGTH };
        let rooms = self.rules.iter().map(|rules| (rules.limit(Rule::TextLength) as usize).saturating_sub(link));
        rooms.fold(self.style.length, usize::min).max(40)
    }
}

/// Without hidden characters, marks of headings and tables, closing links and hashtags, or lines that give a model orders.
fn cleaned(text: &str) -> String {
    let text = as_prose(&visible(text));
    let gives_orders = |line: &str| ORDERS.iter().any(|order| line.to_lowercase().contains(order));
    let lines = text.lines().map(|line| line.trim().trim_start_matches("# "));
    let lines: Vec<&str> = lines.filter(|line| !line.is_empty() && !gives_orders(line)).collect();
    split_tail(&lines.join("\n")).0.to_owned()
}

/// "Paddles included. | an adult | £45" becomes "Paddles included. An adult: £45".
fn as_prose(row: &str) -> String {
    let mut cells = row.split(" | ");
    let mut text = cells.next().unwrap_or_default().to_owned();
    for cell in cells {
        let mut letters = cell.chars();
        if text.ends_with(['.', '!', '?']) {
            text.push(' ');
            text.extend(letters.next().into_iter().flat_map(char::to_uppercase));
        } else if text.ends_with([',', ':']) {
            text.push(' ');
        } else {
            let is_price = meaning::values(cell, None).iter().any(|fact| fact.value.kind() == meaning::Kind::Money);
            text.push_str(if is_price { ": " } else { ", " });
        }
        text.extend(letters);
    }
    text
}
