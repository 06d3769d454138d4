//! The posts that one client rejected. A rejection stays when its post changes, and also covers copies of it.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::client_decisions::Entry;
use super::client_review::{Answer, ShownPost};
use super::{Body, FieldError, Problem, field};
use crate::hash::ContentHash;
use crate::id::{DocumentId, PersonId, PersonaId, PostId};
use crate::post::{Content, Draft, Post};
use crate::repost::Original;
use crate::scope::Scope;
use crate::series::Place;
use crate::team::Right;
use crate::text::compare::Comparable;

/// The rules write it as answers are recorded. A command can only add rejections, for posts that it copies.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ClientRejections {
    pub persona: Option<PersonaId>,
    /// Oldest first.
    pub rejections: Vec<Rejection>,
    /// Only those that end a rejection.
    pub approvals: Vec<Approval>,
}

/// One version of a post, and what its copies are recognised by.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Version {
    pub post: PostId,
    pub place: Option<Place>,
    /// As in [`ShownPost`]. `None` for a post without accounts.
    pub hash: Option<ContentHash>,
    /// A hash of each of its texts, without links, case, spaces or punctuation. Empty if the texts are no longer known.
    pub words: BTreeSet<ContentHash>,
}

/// How an answer arrived.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "from", rename_all = "snake_case")]
pub enum Source {
    Review {
        review: DocumentId,
        number: u32,
    },
    Guest {
        person: PersonId,
    },
    /// With a post from another workspace.
    Carried,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rejection {
    /// The same for all copies of the post that it was passed on to.
    pub id: DocumentId,
    pub of: Version,
    pub source: Source,
    /// When the client was asked.
    pub sent_at: Timestamp,
    /// When the client answered.
    pub at: Timestamp,
    pub reported_by: Option<PersonId>,
    /// The client's own words; may be empty.
    pub comment: String,
    /// The post had already gone out to an account when this was recorded.
    pub late: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Approval {
    pub of: Version,
    pub source: Source,
    /// When the client was asked.
    pub sent_at: Timestamp,
}

impl Version {
    pub fn of(post: &Post) -> Self {
        Self { place: post.place.clone(), ..Self::of_draft(post.id, &post.draft) }
    }

    fn of_draft(post: PostId, draft: &Draft) -> Self {
        let mut contents: Vec<&Content> = draft.targets.iter().filter_map(|to| draft.content_for(to.account)).collect();
        if contents.is_empty() {
            contents.push(&draft.base);
        }
        contents.dedup();
        let words = contents.into_iter().filter_map(fingerprint).collect();
        Self { post, place: None, hash: ShownPost::hash_of(draft), words }
    }

    /// The version that a review showed. The post may have changed since.
    pub fn shown(&self, hash: ContentHash) -> Self {
        let words = if self.hash == Some(hash) { self.words.clone() } else { BTreeSet::new() };
        Self { post: self.post, place: self.place.clone(), hash: Some(hash), words }
    }

    pub(crate) fn is_same(&self, other: &Self) -> bool {
        match (self.hash, other.hash) {
            (Some(one), Some(other)) => one == other,
            _ => !self.words.is_empty() && self.words == other.words,
        }
    }

    pub(crate) fn shares_words(&self, other: &Self) -> bool {
        self.is_same(other) || !self.words.is_disjoint(&other.words)
    }

    /// Whether `post` is this post, a later occurrence of it or a repost of it, whatever it says by now.
    pub(crate) fn leads_to(&self, post: &Post) -> bool {
        let places = self.place.as_ref().zip(post.place.as_ref());
        self.post == post.id
            || places.is_some_and(|(first, later)| first.series == later.series && first.local <= later.local)
            || post.draft.original() == Some(Original::Post(self.post))
    }
}

/// A post without words is recognised by its pictures.
fn fingerprint(content: &Content) -> Option<ContentHash> {
    let mut bytes = Comparable::of(&content.words()).letters().into_bytes();
    if bytes.is_empty() {
        bytes.extend(content.pictures().flat_map(|picture| *picture.bytes()));
    }
    (!bytes.is_empty()).then(|| ContentHash::of_request(&bytes))
}

impl Source {
    pub const fn review(self) -> Option<DocumentId> {
        match self {
            Self::Review { review, .. } => Some(review),
            Self::Guest { .. } | Self::Carried => None,
        }
    }

    pub(crate) const fn of_entry(entry: &Entry) -> Self {
        Self::Review { review: entry.review, number: entry.number }
    }
}

impl Rejection {
    pub(crate) fn new(of: Version, source: Source, sent_at: Timestamp, at: Timestamp) -> Self {
        let origin = match source {
            Source::Review { review, .. } => review.uuid(),
            Source::Guest { person } => person.uuid(),
            Source::Carried => uuid::Uuid::nil(),
        };
        let id = DocumentId::of(&format!("client_rejection/{origin}/{}", at.as_nanosecond()), of.post.uuid());
        Self { id, of, source, sent_at, at, reported_by: None, comment: String::new(), late: false }
    }

    /// A request for changes as version 0.5 stored it, which has no time of its own.
    pub(crate) fn of_entry(current: &Version, entry: &Entry) -> Self {
        let rejection = Self::new(current.shown(entry.hash), Source::of_entry(entry), entry.sent_at, entry.sent_at);
        Self { reported_by: Some(entry.reported_by), ..rejection }
    }

    /// The same rejection for a copy in this workspace.
    #[must_use]
    pub fn for_copy(&self, copy: PostId, place: Option<Place>) -> Self {
        Self { of: Version { post: copy, place, ..self.of.clone() }, late: false, ..self.clone() }
    }

    /// For a post that arrives from another workspace, where its client rejected it at `at`.
    pub fn carried(post: PostId, draft: &Draft, at: Timestamp, comment: String) -> Self {
        Self { comment, ..Self::new(Version::of_draft(post, draft), Source::Carried, at, at) }
    }
}

impl ClientRejections {
    pub fn new(persona: PersonaId, rejections: Vec<Rejection>) -> Self {
        Self { persona: Some(persona), rejections, approvals: Vec::new() }
    }

    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("client_rejections", persona.uuid())
    }

    pub fn has(&self, source: Source) -> bool {
        self.rejections.iter().any(|rejection| rejection.source == source)
    }
}

impl Body for ClientRejections {
    const RIGHT: Right = Right::Content;

    fn checked(mut self) -> Result<Self, FieldError> {
        self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?;
        for rejection in &mut self.rejections {
            rejection.comment = field::text("comment", &rejection.comment, Answer::COMMENT_MAX)?;
        }
        self.rejections.sort_by_key(|rejection| (rejection.at, rejection.id, rejection.of.post));
        self.rejections.dedup();
        Ok(self)
    }

    fn title(&self) -> String {
        String::new()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }

    fn derived_id(&self) -> Option<DocumentId> {
        self.persona.map(Self::id_of)
    }
}
