//! Posts: one base text, and per account a variant that inherits it until it is changed.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::account::Account;
use crate::approval::Review;
use crate::days::Days;
use crate::document::contact::Contact;
use crate::hash::ContentHash;
use crate::id::{AccountId, DocumentId, MediaId, PersonId, PersonaId, PostId};
use crate::language::LanguageCode;
use crate::link_tags::LinkTags;
use crate::network::options::Options;
use crate::owners::Owners;
use crate::schedule::Schedule;
use crate::series::Place;
use crate::short_links::ShortLinks;
use crate::text::heading::heading;

/// Who may see a post, on networks that know the difference. Of two audiences, the greater value is the smaller one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Visibility {
    /// Nobody chose one, so each account's own default applies. Only drafts have it.
    AccountDefault,
    #[default]
    Public,
    /// Visible to all, kept out of public timelines.
    Unlisted,
    /// Followers only.
    Private,
}

impl Visibility {
    pub const ALL: [Self; 4] = [Self::AccountDefault, Self::Public, Self::Unlisted, Self::Private];

    const fn account_default() -> Self {
        Self::AccountDefault
    }

    /// The chosen one, or else `default`.
    pub fn or(self, default: Self) -> Self {
        if self == Self::AccountDefault { default } else { self }
    }

    pub fn is_public(&self) -> bool {
        *self == Self::Public
    }

    /// As in JSON. The Mastodon API spells the three audiences the same way.
    pub const fn wire(self) -> &'static str {
        match self {
            Self::AccountDefault => "account_default",
            Self::Public => "public",
            Self::Unlisted => "unlisted",
            Self::Private => "private",
        }
    }
}

/// An image in a post: the stored bytes, and what it shows in words.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Image {
    pub media: MediaId,
    pub alt: String,
}

/// What stands below a text with a link. Bluesky shows what the post brings along; others read the page themselves.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Card {
    /// At most [`Card::URL_MAX`] characters.
    pub url: String,
    /// At most [`Card::TITLE_MAX`] characters.
    pub title: String,
    /// At most [`Card::DESCRIPTION_MAX`] characters.
    pub description: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<MediaId>,
}

impl Card {
    pub const URL_MAX: usize = 2_000;
    pub const TITLE_MAX: usize = 300;
    pub const DESCRIPTION_MAX: usize = 1_000;
}

/// One entry of a thread. A post that is no thread has one part.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Part {
    pub text: String,
    pub images: Vec<Image>,
    /// Seconds between the part before it and this one, at most [`Content::WAIT_MAX_S`]. Of the first part it means nothing:
    /// that one has the time of the post.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub wait_s: u32,
    /// Not shown beside images.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub card: Option<Card>,
}

/// What is left out where it says nothing.
#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde hands a reference")]
pub(crate) const fn is_zero(number: &u32) -> bool {
    *number == 0
}

/// What is said: complete for one account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Content {
    /// First the post, then the replies below it; never empty.
    pub parts: Vec<Part>,
    /// Shown instead of the text until the reader opens it; empty for none. Mastodon only.
    pub content_warning: String,
    /// Mastodon only. Leave it out for each account's own default.
    #[serde(default = "Visibility::account_default")]
    pub visibility: Visibility,
    /// The language that the writer chose. Without one, it is detected from the text when the post goes out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<LanguageCode>,
    /// What the same account says below it as soon as it is out; empty for nothing. Where a network knows only posts it is the
    /// last reply of the thread.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub first_comment: String,
    /// Fields that only one network has. They apply to the first post of a thread.
    #[serde(default, skip_serializing_if = "Options::is_empty")]
    pub options: Options,
}

/// One thing that a network gets: the post, a reply, or the first comment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Outgoing<'a> {
    pub text: &'a str,
    pub images: &'a [Image],
    pub card: Option<&'a Card>,
    /// Seconds after the one before it.
    pub wait_s: u32,
    /// It stands below the post: a reply, or a comment where the network [has no threads](crate::network::Network::has_threads).
    pub is_reply: bool,
    /// It is the first comment.
    pub is_comment: bool,
}

impl Default for Content {
    fn default() -> Self {
        Self {
            parts: vec![Part::default()],
            content_warning: String::new(),
            visibility: Visibility::AccountDefault,
            language: None,
            first_comment: String::new(),
            options: Options::default(),
        }
    }
}

impl Content {
    pub const PARTS_MAX: usize = 25;
    /// Characters of one part: far above every network, and small enough for one keystroke to be saved whole.
    pub const TEXT_MAX: usize = 65_000;
    pub const IMAGES_MAX: usize = 35;
    pub const ALT_MAX: usize = 5_000;
    pub const WARNING_MAX: usize = 500;
    /// A day.
    pub const WAIT_MAX_S: u32 = 24 * 60 * 60;

    pub fn text(text: impl Into<String>) -> Self {
        Self { parts: vec![Part { text: text.into(), ..Part::default() }], ..Self::default() }
    }

    pub fn is_blank(&self) -> bool {
        let empty = |part: &Part| part.text.trim().is_empty() && part.images.is_empty();
        self.parts.iter().all(empty) && self.first_comment.trim().is_empty()
    }

    /// The text of the parts and the first comment, one below the other.
    pub fn words(&self) -> String {
        self.outgoing().map(|outgoing| outgoing.text).collect::<Vec<_>>().join("\n")
    }

    /// Every file that it names, including covers, documents and captions.
    pub fn media(&self) -> impl Iterator<Item = MediaId> {
        self.pictures().chain(self.options.files())
    }

    /// Its images, videos, and the pictures of cards.
    pub fn pictures(&self) -> impl Iterator<Item = MediaId> {
        self.parts.iter().flat_map(|part| {
            let picture = part.card.as_ref().and_then(|card| card.picture);
            part.images.iter().map(|image| image.media).chain(picture)
        })
    }

    /// Everything that a network gets, in this order: the parts, then the first comment if there is one.
    pub fn outgoing(&self) -> impl Iterator<Item = Outgoing<'_>> {
        let parts = self.parts.iter().enumerate().map(|(place, part)| Outgoing {
            text: &part.text,
            images: &part.images,
            card: part.card.as_ref().filter(|_| part.images.is_empty()),
            wait_s: if place == 0 { 0 } else { part.wait_s },
            is_reply: place > 0,
            is_comment: false,
        });
        let comment = Some(self.first_comment.trim()).filter(|text| !text.is_empty());
        let last = |text| Outgoing { text, images: &[], card: None, wait_s: 0, is_reply: true, is_comment: true };
        parts.chain(comment.map(last))
    }
}

impl Content {
    /// Whether a reader would see the same post twice: the same words and images in the same parts, whatever the white space,
    /// the alt texts and the visibility. Nothing is like nothing else.
    pub fn says_the_same(&self, other: &Self) -> bool {
        let images = |part: &Part| part.images.iter().map(|image| image.media).collect::<Vec<_>>();
        !self.is_blank()
            && self.has_same_words(other)
            && self.parts.iter().map(images).eq(other.parts.iter().map(images))
    }

    /// As [`Content::says_the_same`], whatever images stand beside the words.
    pub fn has_same_words(&self, other: &Self) -> bool {
        let same = |one: &str, other: &str| one.split_whitespace().eq(other.split_whitespace());
        self.parts.len() == other.parts.len()
            && self.parts.iter().zip(&other.parts).all(|(one, other)| same(&one.text, &other.text))
            && same(&self.first_comment, &other.first_comment)
    }
}

/// One account that the post goes to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Target {
    pub account: AccountId,
    /// `None` inherits the base text.
    pub variant: Option<Content>,
}

/// What a person writes: everything of a post that editing may change.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Draft {
    /// An inner name, never published; empty shows the first line of the text.
    pub title: String,
    pub persona: Option<PersonaId>,
    pub base: Content,
    /// Without repeats, at most [`Draft::TARGETS_MAX`].
    pub targets: Vec<Target>,
    /// What its links tell about where a reader came from; those of the persona, unless they were turned off.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link_tags: Option<LinkTags>,
    #[serde(default, skip_serializing_if = "ShortLinks::is_empty")]
    pub short_links: ShortLinks,
    /// Copies of the contacts that its texts [mention](crate::mentions) as `@Name`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mentions: Vec<Contact>,
    /// What an organisation sorts its posts by, never published: "Campaign", "Paid partnership". At most [`Draft::LABELS_MAX`].
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub labels: BTreeSet<String>,
    /// The audience that it is written for; never published.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub audience: Option<DocumentId>,
    /// The days on which it is true, in the zone of its time; never published. It can't go out on any other day.
    #[serde(default, skip_serializing_if = "Days::is_all")]
    pub days: Days,
    /// The AI models that helped, each with the number of its suggestions that were accepted; never published.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub assisted_by: BTreeMap<String, u32>,
    /// Set if it answers a message in the inbox. Only [`Mutation::Reply`](crate::Mutation::Reply) sets it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<Box<crate::reply::ReplyTo>>,
    /// Set if it edits a published post. Only [`Mutation::EditPublished`](crate::Mutation::EditPublished) sets it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edit_of: Option<Box<crate::edit::EditOf>>,
    /// Set while the service that it was imported from may publish it too. Remove it once the original is dealt with.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub original: Option<Box<crate::original::Original>>,
}

impl Draft {
    pub const TITLE_MAX: usize = 200;
    pub const LABELS_MAX: usize = 20;
    /// Characters of one label.
    pub const LABEL_MAX: usize = 40;
    pub const TARGETS_MAX: usize = 50;
    pub const MODELS_MAX: usize = 20;
    /// Characters of a model's name.
    pub const MODEL_MAX: usize = 200;

    /// Records that a suggestion of this model was accepted.
    pub fn note_model(&mut self, model: &str) {
        let model: String = model.chars().take(Self::MODEL_MAX).collect();
        if self.assisted_by.len() < Self::MODELS_MAX || self.assisted_by.contains_key(&model) {
            let accepted = self.assisted_by.entry(model).or_default();
            *accepted = accepted.saturating_add(1);
        }
    }

    /// The models whose suggestions were accepted since the draft was `earlier`.
    pub fn models_since(&self, earlier: Option<&Self>) -> Vec<String> {
        let before = |model: &String| earlier.and_then(|draft| draft.assisted_by.get(model)).copied().unwrap_or(0);
        let newer = self.assisted_by.iter().filter(|(model, accepted)| **accepted > before(model));
        newer.map(|(model, _)| model.clone()).collect()
    }

    /// Every image that it names, in any variant.
    pub fn images(&self) -> BTreeSet<MediaId> {
        let contents = std::iter::once(&self.base).chain(self.targets.iter().filter_map(|t| t.variant.as_ref()));
        contents.flat_map(Content::media).collect()
    }

    /// What `account` would get, if it is a target.
    pub fn content_for(&self, account: AccountId) -> Option<&Content> {
        let target = self.targets.iter().find(|target| target.account == account)?;
        Some(target.variant.as_ref().unwrap_or(&self.base))
    }

    /// Exactly what `account` would get, with its link tags, short links, mentions and visibility; `None` if it is no target.
    pub fn sent_to(&self, account: &Account) -> Option<Cow<'_, Content>> {
        let mut content = self.short_links.shorten(self.tagged_for(account)?);
        if content.visibility == Visibility::AccountDefault {
            content.to_mut().visibility = account.default_visibility(None);
        }
        Some(crate::mentions::render_content(content, &self.mentions, account.rules()))
    }

    /// Whether both lead to the same being sent, to whatever accounts: what is never published makes no difference.
    pub fn sends_the_same(&self, other: &Self) -> bool {
        // taken apart by name, so that a new field cannot be forgotten here
        let Self {
            title: _,
            persona,
            base,
            targets,
            link_tags,
            short_links,
            mentions,
            labels: _,
            audience: _,
            days: _,
            assisted_by: _,
            original: _,
            edit_of,
            reply_to,
        } = self;
        *reply_to == other.reply_to
            && *edit_of == other.edit_of
            && *mentions == other.mentions
            && *short_links == other.short_links
            && (persona, base, targets, link_tags) == (&other.persona, &other.base, &other.targets, &other.link_tags)
    }

    /// The title, or the heading of the text; empty for an empty post.
    pub fn shown_title(&self) -> String {
        if !self.title.trim().is_empty() {
            return self.title.trim().to_owned();
        }
        let texts = self.base.parts.iter().map(|part| part.text.as_str());
        heading(self.base.options.article_title().into_iter().chain(texts))
    }
}

/// The one word that a post shows for its state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PostStatus {
    Draft,
    /// Scheduled, then changed, and waits for a new sign-off; or waits for those who have to agree.
    InReview,
    /// Somebody who has to agree asks for another text.
    ChangesRequested,
    /// Somebody who has to agree says that it should not go out.
    Rejected,
    Scheduled,
    /// Scheduled and signed off, and held back until somebody resumes it.
    Held,
    Publishing,
    Published,
    /// It is time, and somebody has to post it by hand.
    YourTurn,
    /// It may have gone out; a person decides.
    Unsure,
    /// Its time passed and nothing was sent.
    Missed,
    /// A network refused it.
    Failed,
}

impl PostStatus {
    pub const ALL: [Self; 12] = [
        Self::Draft,
        Self::InReview,
        Self::ChangesRequested,
        Self::Rejected,
        Self::Scheduled,
        Self::Held,
        Self::Publishing,
        Self::Published,
        Self::YourTurn,
        Self::Unsure,
        Self::Missed,
        Self::Failed,
    ];

    /// Planned, and nothing of it has begun to go out. What was changed since is signed off before it moves ([`Post::is_planned`]).
    pub const AHEAD: [Self; 5] = [Self::Scheduled, Self::Held, Self::InReview, Self::ChangesRequested, Self::Rejected];

    /// One of [`PostStatus::AHEAD`].
    pub fn is_ahead(self) -> bool {
        Self::AHEAD.contains(&self)
    }

    /// It waits for somebody's word, its author's or that of those who have to agree, or was sent back.
    pub const fn is_in_review(self) -> bool {
        matches!(self, Self::InReview | Self::ChangesRequested | Self::Rejected)
    }

    pub const fn wire(self) -> &'static str {
        match self {
            Self::Draft => "draft",
            Self::InReview => "in_review",
            Self::ChangesRequested => "changes_requested",
            Self::Rejected => "rejected",
            Self::Scheduled => "scheduled",
            Self::Held => "held",
            Self::Publishing => "publishing",
            Self::Published => "published",
            Self::YourTurn => "your_turn",
            Self::Unsure => "unsure",
            Self::Missed => "missed",
            Self::Failed => "failed",
        }
    }
}

/// A person's word that exactly this may go out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignOff {
    pub by: PersonId,
    pub at: Timestamp,
    pub hash: ContentHash,
}

/// Two people changed the same words of a draft, each without the other's change ([`crate::merge`]): all that it takes to see what
/// came of it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Merge {
    /// Whoever came last.
    pub by: PersonId,
    pub at: Timestamp,
    /// What both had begun with.
    pub base: Draft,
    /// What the one who came last had made of it.
    pub mine: Draft,
    /// What stood there when they came.
    pub theirs: Draft,
    /// What others had written in earlier merges that nobody has read yet, oldest first, at most [`Merge::EARLIER_MAX`].
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub earlier: Vec<Draft>,
}

impl Merge {
    /// Two merges in a row that nobody read, and what of older ones does not stand in the text any more.
    pub const EARLIER_MAX: usize = 4;

    /// Every side that there is, the newest first.
    pub fn sides(&self) -> impl Iterator<Item = &Draft> {
        [&self.mine, &self.theirs].into_iter().chain(self.earlier.iter().rev())
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Post {
    pub id: PostId,
    pub author: PersonId,
    pub draft: Draft,
    pub schedule: Option<Schedule>,
    /// Where it stands in a series, whatever time it was moved to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<Place>,
    pub sign_off: Option<SignOff>,
    /// When it went out, if the user had it published after its time. `schedule` stays, because approvals are bound to it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub published_late_at: Option<Timestamp>,
    /// On hold: of its deliveries none begins, and those that are planned meanwhile wait with it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub held: bool,
    /// Set once a changed fact has put it on hold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outdated: Option<Box<crate::outdated::OutdatedHold>>,
    /// Nobody has read yet what came of two changes; until then it is not signed off.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub merge: Option<Box<Merge>>,
    /// Of an organisation: what was said about it, and who wrote in it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub review: Option<Box<Review>>,
    pub status: PostStatus,
    /// Grows by one with every change of the draft or the schedule; a writer names the one it read.
    pub version: u32,
    /// The accounts that have a job, in the order of their ids: targets of now and of earlier sign-offs.
    pub deliveries: Vec<AccountId>,
    /// The clients who keep their say in it, whatever its persona and accounts are now: they were asked about it, or rejected it.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub clients: BTreeSet<PersonaId>,
    /// A deleted post can be brought back; its jobs are cancelled.
    pub deleted: bool,
    #[serde(default, skip_serializing_if = "Owners::is_default")]
    pub owners: Owners,
    pub created_at: Timestamp,
    pub updated_at: Timestamp,
}

impl Post {
    /// Where calendars and lists show it.
    pub fn shown_at(&self) -> Option<Timestamp> {
        self.schedule.as_ref().map(|schedule| self.published_late_at.unwrap_or(schedule.at))
    }

    /// What a person who looks at it decides about: the whole draft, and its time.
    pub fn seen(&self) -> ContentHash {
        ContentHash::of_seen(&self.draft, self.schedule.as_ref().map(|schedule| schedule.at))
    }
}
