//! Everything that goes into one task, and into checking its result.

use domain::assist::{Source, Task};
use domain::document::audience::Audience;
use domain::document::voice::Voice;
use domain::language::LanguageCode;
use domain::link_tags::LinkTags;
use domain::network::Network;
use domain::text::{NetworkRules, Rule};

use crate::links::split_tail;

/// How a persona writes, and for whom.
#[derive(Debug, Clone, Default)]
pub struct Style {
    pub name: String,
    pub notes: String,
    pub audience_notes: String,
    pub voice: Voice,
    /// The owner's instructions that hold today, newest first.
    pub instructions: Vec<String>,
    pub audience: Option<Audience>,
    /// Published posts for the prompt. Never unpublished ones, which outside text could make the model repeat.
    pub examples: Vec<String>,
    /// Published and scheduled posts that a suggestion must not repeat. They aren't sent.
    pub recent: Vec<String>,
}

#[derive(Debug, Clone)]
pub struct Brief {
    pub task: Task,
    pub text: String,
    pub instruction: String,
    pub source: Source,
    /// Passages of the persona's facts that the result may draw on.
    pub facts: Vec<String>,
    /// The name and the brief of the post's campaign.
    pub campaign: String,
    pub style: Style,
    /// The language of the result, if it is known.
    pub language: Option<LanguageCode>,
    /// A planned post says the same again in this one.
    pub second_language: Option<LanguageCode>,
    pub max_characters: Option<u32>,
    pub content_warning: String,
    pub link_tags: Option<LinkTags>,
    /// A `data:` URL.
    pub image: Option<String>,
    /// `None` unless it is sure.
    pub detect_language: fn(&str) -> Option<LanguageCode>,
}

/// One of the suggestions that a task yields.
#[derive(Debug, Clone)]
pub struct Target<'a> {
    pub rules: Vec<NetworkRules<'a>>,
    /// Of a variant.
    pub network: Option<Network>,
    /// Which of the alternatives, from 0.
    pub number: usize,
}

impl Brief {
    pub fn new(task: Task, text: &str, detect_language: fn(&str) -> Option<LanguageCode>) -> Self {
        Self {
            task,
            text: text.trim().to_owned(),
            instruction: String::new(),
            source: Source::default(),
            facts: Vec::new(),
            campaign: String::new(),
            style: Style::default(),
            language: None,
            second_language: None,
            max_characters: None,
            content_warning: String::new(),
            link_tags: None,
            image: None,
            detect_language,
        }
    }

    /// `rules` are those of every account that gets the post.
    pub fn targets<'a>(&self, rules: &[NetworkRules<'a>]) -> Vec<Target<'a>> {
        let for_all = |number| Target { rules: rules.to_vec(), network: None, number };
        match self.task {
            Task::Alternatives => (0..3).map(for_all).collect(),
            Task::Variants => {
                let mut networks: Vec<Network> = rules.iter().map(|rules| rules.network()).collect();
                networks.sort_unstable();
                networks.dedup();
                let of = |network| rules.iter().copied().filter(|rules| rules.network() == network).collect();
                networks
                    .into_iter()
                    .map(|network| Target { rules: of(network), network: Some(network), number: 0 })
                    .collect()
            }
            Task::Review | Task::Summarise => vec![Target { rules: Vec::new(), network: None, number: 0 }],
            _ => vec![for_all(0)],
        }
    }

    /// The text that the model sees, and the links and hashtags that code appends to its answer.
    pub(crate) fn body_and_tail(&self) -> (&str, String) {
        if !self.task.writes_post() {
            return (&self.text, String::new());
        }
        let (body, tail) = split_tail(&self.text);
        let link = self.source.link.trim();
        let adds_link = self.task == Task::Draft && !link.is_empty() && !tail.contains(link);
        (body, if adds_link { format!("\n\n{link}{tail}") } else { tail.to_owned() })
    }

    pub(crate) fn banned(&self) -> impl Iterator<Item = &String> {
        self.style.voice.banned.iter().chain(self.style.audience.iter().flat_map(|audience| &audience.avoid))
    }

    /// The length to ask for, in characters. It leaves a margin, because models can't count.
    pub(crate) fn aim(&self, target: &Target<'_>) -> usize {
        let (body, tail) = self.body_and_tail();
        let length = body.chars().count();
        let usual = match self.task {
            Task::Draft => 600,
            Task::Shorten => length * 7 / 10,
            Task::Thread => 280,
            Task::Hashtags => 60,
            Task::AltText => 250,
            Task::Reply => 300,
            Task::Review => 400,
            Task::Summarise => 700,
            _ => length * 3 / 2 + 60,
        };
        let rule = if self.task == Task::AltText { Rule::AltTextLength } else { Rule::TextLength };
        let limits =
            target.rules.iter().filter_map(|rules| rules.row(rule)).map(|row| row.limit).chain(self.max_characters);
        let room = limits.min().map(|limit| (limit as usize).saturating_sub(tail.chars().count().min(100)) * 9 / 10);
        room.map_or(usual, |room| room.min(usual)).max(20)
    }

    /// Enough for an answer well beyond the aim, so that only a model that runs on is cut off.
    pub fn max_tokens(&self, target: &Target<'_>) -> u32 {
        let characters = if self.task == Task::Thread { self.text.chars().count() * 2 + 280 } else { self.aim(target) };
        // other scripts take about a token for each character
        let mut letters = self.text.chars().chain(self.instruction.chars()).chain(self.source.title.chars());
        let is_latin = !letters.any(|letter| letter.is_alphabetic() && letter > '\u{24f}')
            && self.language.is_none_or(|code| ["en", "de", "fr", "es", "it", "pt", "nl"].contains(&code.as_str()));
        let tokens = if is_latin { characters / 2 } else { characters * 2 };
        u32::try_from(tokens + 40).unwrap_or(u32::MAX).min(4_096)
    }
}
