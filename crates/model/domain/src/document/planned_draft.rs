//! What "Plan my week" keeps beside one of its drafts: the intended time, and what it proposed (ADR 187).

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::photo_to_take::Shot;
use super::{Body, FieldError, Problem, field};
use crate::assist::{self, Source, Warning};
use crate::hash::ContentHash;
use crate::id::{DocumentId, IdeaId, PersonaId, PostId};
use crate::mutation::When;
use crate::post::{Card, Draft};
use crate::promotion::{Part, Subject};
use crate::schedule::Schedule;
use crate::scope::Scope;
use crate::team::Right;

/// It schedules nothing. The draft is an ordinary post, and discarding it deletes that post.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PlannedDraft {
    /// Required, like `post` and `when`.
    pub persona: Option<PersonaId>,
    pub post: Option<PostId>,
    pub when: Option<When>,
    pub kept: bool,
    /// Oldest first. None is ever edited, so the list stays right when the draft is undone or two computers write it.
    pub proposals: Vec<Proposal>,
}

/// One state in which the plan left the draft.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Proposal {
    pub topic: Topic,
    /// The base text, which the user's edits are compared with.
    pub text: String,
    /// [`Proposal::hash_of`] the draft.
    pub hash: ContentHash,
    pub picture: Option<PictureKind>,
    /// Empty if the text is the source's own words.
    pub model: String,
    /// The checks that the model's text failed.
    pub problems: Vec<assist::Problem>,
    pub warnings: Vec<Warning>,
}

/// What a post is about.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Topic {
    pub kind: TopicKind,
    pub source: Source,
    /// The title of the fact, the feed or the campaign that it is from. May be empty.
    pub origin: String,
    /// Where the user can read the source. Unlike `source.link`, it isn't added to the post. May be empty.
    pub url: String,
    /// Why it was chosen, in the language of whoever planned.
    pub reason: String,
    /// The source is a note or someone else's text, so its words can't be published as they are.
    pub needs_writing: bool,
    /// Code took it out of a page or a file, and no writer chose it. Its draft waits until a person keeps or edits it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_passage: bool,
    /// It gives the trade's general advice, which no source bears out. The source's text supports only what it says of the business.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_general: bool,
    pub idea: Option<IdeaId>,
    pub campaign: Option<DocumentId>,
    /// The fact of the owner's item that it tells of.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub item: Option<DocumentId>,
    /// The day of the holiday that it leads up to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holiday: Option<Date>,
    /// What it does for the promotion of its item, campaign or holiday.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub part: Option<Part>,
    /// The photo to take, if the plan found none for it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shot: Option<Shot>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TopicKind {
    /// One product, service or event in the persona's facts.
    #[default]
    Fact,
    /// One of the audience's topics.
    Audience,
    Idea,
    Campaign,
    /// A new item of the persona's feed.
    Article,
    Trend,
    /// An earlier post that did well.
    TopPost,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PictureKind {
    Photo,
    Card,
}

/// What kind of post it is. A planned draft has its format's name as a label, so that Insights can compare formats.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Format {
    Offer,
    Tip,
    Answer,
    Person,
    Quotation,
    Event,
    Reminder,
    /// A carousel, or a thread where a network takes too few pictures.
    Steps,
    Poll,
    BehindTheScenes,
    Season,
}

impl Format {
    pub const ALL: &'static [Self] = &[
        Self::Offer,
        Self::Tip,
        Self::Answer,
        Self::Person,
        Self::Quotation,
        Self::Event,
        Self::Reminder,
        Self::Steps,
        Self::Poll,
        Self::BehindTheScenes,
        Self::Season,
    ];

    pub const fn wire(self) -> &'static str {
        match self {
            Self::Offer => "offer",
            Self::Tip => "tip",
            Self::Answer => "answer",
            Self::Person => "person",
            Self::Quotation => "quotation",
            Self::Event => "event",
            Self::Reminder => "reminder",
            Self::Steps => "steps",
            Self::Poll => "poll",
            Self::BehindTheScenes => "behind_the_scenes",
            Self::Season => "season",
        }
    }
}

impl TopicKind {
    pub const fn wire(self) -> &'static str {
        match self {
            Self::Fact => "fact",
            Self::Audience => "audience",
            Self::Idea => "idea",
            Self::Campaign => "campaign",
            Self::Article => "article",
            Self::Trend => "trend",
            Self::TopPost => "top_post",
        }
    }
}

impl Topic {
    /// Characters of the source's text.
    pub const TEXT_MAX: usize = 2_000;
    const REASON_MAX: usize = 1_000;

    /// The user handed it in for a post: an answer, a line about photos, or a part of a long piece. It is stored as an idea that
    /// isn't on the board, which every release can read.
    pub const fn is_own(&self) -> bool {
        matches!(self.kind, TopicKind::Idea) && self.idea.is_none() && !self.needs_writing
    }

    /// The item, campaign or holiday that it tells of.
    pub fn subject(&self) -> Option<Subject> {
        self.item.map(Subject::Item).or(self.campaign.map(Subject::Campaign)).or(self.holiday.map(Subject::Holiday))
    }

    /// Its idea, if the owner's words in that are its source. A suggested idea only gives a post its subject.
    pub fn owners_idea(&self) -> Option<IdeaId> {
        self.idea.filter(|_| self.kind == TopicKind::Idea)
    }

    /// Whatever else it quotes, it then tells of `subject` alone.
    pub const fn make_part(&mut self, subject: Subject, part: Part) {
        (self.item, self.campaign, self.holiday) = match subject {
            Subject::Item(id) => (Some(id), None, None),
            Subject::Campaign(id) => (None, Some(id), None),
            Subject::Holiday(day) => (None, None, Some(day)),
        };
        self.part = Some(part);
    }

    fn check(&self) -> Result<(), FieldError> {
        self.shot.iter().try_for_each(|shot| shot.check("proposals"))?;
        let Source { title, text, link } = &self.source;
        let limits = [
            (title, Draft::TITLE_MAX),
            (text, Self::TEXT_MAX),
            (link, Card::URL_MAX),
            (&self.origin, Draft::TITLE_MAX),
            (&self.url, Card::URL_MAX),
            (&self.reason, Self::REASON_MAX),
        ];
        limits.into_iter().try_for_each(|(text, limit)| field::text("proposals", text, limit).map(drop))
    }
}

impl Proposal {
    /// Characters of `text` that are kept.
    pub const TEXT_MAX: usize = 5_000;

    /// Covers the texts, pictures and accounts. A new title or label isn't an edit of the post.
    pub fn hash_of(draft: &Draft) -> ContentHash {
        let content = Draft { base: draft.base.clone(), targets: draft.targets.clone(), ..Draft::default() };
        ContentHash::of_seen(&content, None)
    }
}

impl PlannedDraft {
    /// Beyond this many, the oldest are dropped.
    const PROPOSALS_MAX: usize = 12;

    pub fn id(post: PostId) -> DocumentId {
        DocumentId::of("planned_draft", post.uuid())
    }

    /// `None` if the time zone is unknown here.
    pub fn time(&self) -> Option<Schedule> {
        let when = self.when.as_ref()?;
        Schedule::resolve(when.local, &when.zone, when.fold).ok().map(|(schedule, _)| schedule)
    }
}

impl Body for PlannedDraft {
    const RIGHT: Right = Right::Content;
    /// One for each planned post.
    const COUNT_MAX: usize = usize::MAX;

    fn checked(mut self) -> Result<Self, FieldError> {
        for (name, is_set) in [("persona", self.persona.is_some()), ("post", self.post.is_some())] {
            if !is_set {
                return Err(FieldError::new(name, Problem::Empty));
            }
        }
        if self.time().is_none() {
            return Err(FieldError::new("when", Problem::Invalid));
        }
        self.proposals.drain(..self.proposals.len().saturating_sub(Self::PROPOSALS_MAX));
        for proposal in &self.proposals {
            proposal.topic.check()?;
            field::text("proposals", &proposal.text, Proposal::TEXT_MAX)?;
            field::text("proposals", &proposal.model, Draft::MODEL_MAX)?;
        }
        Ok(self)
    }

    fn title(&self) -> String {
        self.proposals.last().map(|proposal| proposal.topic.source.title.clone()).unwrap_or_default()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }

    fn derived_id(&self) -> Option<DocumentId> {
        self.post.map(Self::id)
    }
}
