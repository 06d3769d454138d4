//! Changes to single posts: the request that shows them with their wishes, and the rewrites in its answer.
//!
//! A *label* names a post in a request. A rewrite repeats it, so nothing about the request needs to be stored.

mod request;
mod rewrite;

use std::fmt;

use domain::document::planned_draft::Proposal;
use domain::document::post_wish::Wish;
use domain::id::{DocumentId, MediaId, PostId};
use domain::image_cards::{Fields, Slide};
use domain::post::Draft;
use jiff::civil::DateTime;
use serde_json::{Map, Value};

pub use self::request::follow_up;
pub(super) use self::rewrite::KEY;
pub use self::rewrite::{Answered, Completed, Outcome, Restyle, Stated};
use super::Plan;
use super::code::short_id;
use crate::links::{is_hashtag, split_tail};

/// Ends the code of a request for changes.
pub const CODE_END: &str = ".changes";

/// Each part is a [short id](short_id).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Label {
    post: String,
    /// Of the draft as the writer was shown it.
    pub version: String,
    wishes: Vec<String>,
}

impl Label {
    pub fn new(post: PostId, draft: &Draft, wishes: impl IntoIterator<Item = DocumentId>) -> Self {
        Self { post: short_id(post), version: version_of(draft), wishes: wishes.into_iter().map(short_id).collect() }
    }

    /// `None` unless it has a post and a version.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim().to_ascii_lowercase();
        let mut parts = text.strip_prefix('p')?.split('-').map(str::to_owned);
        let label = Self { post: parts.next()?, version: parts.next()?, wishes: parts.collect() };
        let is_id = |part: &String| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_hexdigit());
        let has_ids = [&label.post, &label.version].into_iter().chain(&label.wishes).all(is_id);
        has_ids.then_some(label)
    }

    pub fn is_of(&self, post: PostId) -> bool {
        self.post == short_id(post)
    }

    pub fn has(&self, wish: DocumentId) -> bool {
        self.wishes.contains(&short_id(wish))
    }
}

impl fmt::Display for Label {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "P{}-{}", self.post, self.version)?;
        self.wishes.iter().try_for_each(|wish| write!(f, "-{wish}"))
    }
}

/// [`Label::version`].
pub fn version_of(draft: &Draft) -> String {
    short_id(Proposal::hash_of(draft))
}

/// A post that a wish may be about.
#[derive(Debug, Clone)]
pub struct Planned {
    pub label: Label,
    pub local: DateTime,
    pub title: String,
}

/// A post as it is now.
#[derive(Debug, Clone, Default)]
pub struct Shown {
    /// The caption, then each account's own.
    pub texts: Vec<String>,
    /// The source's words that it rests on, one quotation a line.
    pub support: String,
    /// Those of its card. Empty if it has none.
    pub slides: Vec<Slide>,
    /// Bare, or on its first slide.
    pub photo: Option<MediaId>,
    /// What that photo shows. May be empty.
    pub alt: String,
    pub poll: Vec<String>,
    /// Its slides are played as a video.
    pub is_reel: bool,
    pub is_story: bool,
}

impl Shown {
    /// Without its closing link and hashtags.
    fn caption(&self) -> &str {
        self.texts.first().map_or("", |text| split_tail(text).0)
    }

    /// All that it says, also on its pictures.
    fn words(&self) -> String {
        let on_pictures = self.slides.iter().flat_map(|slide| slide.fields.values());
        Vec::from_iter(self.texts.iter().chain(on_pictures).chain(&self.poll).map(String::as_str)).join("\n")
    }

    fn tails(&self) -> impl Iterator<Item = &str> {
        self.texts.iter().flat_map(|text| split_tail(text).1.split_whitespace())
    }

    /// The one that closes it.
    pub fn link(&self) -> Option<&str> {
        self.tails().find(|word| !is_hashtag(word))
    }

    fn hashtags(&self) -> Vec<String> {
        let mut tags: Vec<String> = Vec::new();
        for tag in self.tails().filter(|word| is_hashtag(word)) {
            if !tags.iter().any(|known| known == tag) {
                tags.push(tag.to_owned());
            }
        }
        tags
    }

    /// In the fields that a writer gives.
    fn card(&self) -> Fields {
        let mut card = self.slides.first().map(|slide| slide.fields.clone()).unwrap_or_default();
        if let Some(question) = card.remove("label") {
            let answer = card.insert("headline".to_owned(), question);
            card.extend(answer.map(|answer| ("answer".to_owned(), answer)));
        }
        card.retain(|id, text| !text.is_empty() && (id != "items" || self.poll.is_empty()));
        card
    }

    /// The headline and the text of each slide after the first.
    fn points(&self) -> Vec<(String, String)> {
        let field = |slide: &Slide, id: &str| slide.fields.get(id).cloned().unwrap_or_default();
        self.slides.iter().skip(1).map(|slide| (field(slide, "headline"), field(slide, "text"))).collect()
    }

    /// Those after the first, on its first slide.
    fn more_photos(&self) -> impl Iterator<Item = MediaId> {
        self.slides.iter().take(1).flat_map(|slide| &slide.more_photos).copied()
    }

    pub fn photos(&self) -> impl Iterator<Item = MediaId> {
        self.photo
            .into_iter()
            .chain(self.more_photos())
            .chain(self.slides.iter().skip(1).filter_map(|slide| slide.photo))
    }
}

#[derive(Debug, Clone)]
pub struct Wanted {
    pub wish: Wish,
    /// It is a client's comment, and so states no fact.
    pub is_clients: bool,
    /// The whole note that it was read from. May be empty.
    pub note: String,
}

/// A post in a request, with the wishes that wait for it. Without any, only a note can ask to change it.
#[derive(Debug, Clone)]
pub struct Case {
    pub planned: Planned,
    pub shown: Shown,
    pub wishes: Vec<Wanted>,
}

impl Plan {
    /// In a whole conversation, a post's last rewrite counts.
    pub(super) fn add_rewrite(&mut self, fields: &Map<String, Value>) {
        let Some(rewrite) = Answered::of(fields) else { return };
        self.rewrites.retain(|earlier| earlier.label.post != rewrite.label.post);
        self.rewrites.push(rewrite);
    }

    /// Takes the `later` answer's rewrites of the `failed` posts.
    pub fn correct(&mut self, failed: &[Label], later: &[Answered]) {
        for earlier in self.rewrites.iter_mut().filter(|earlier| failed.contains(&earlier.label)) {
            if let Some(correction) = later.iter().find(|one| one.label.post == earlier.label.post) {
                earlier.correct(correction.outcome.clone());
            }
        }
    }

    /// Whether it answers a request for changes, and so may replace no draft that wasn't asked about.
    pub fn is_about_changes(&self) -> bool {
        !self.rewrites.is_empty() || self.code.as_ref().is_some_and(|code| code.trim().ends_with(CODE_END))
    }
}
