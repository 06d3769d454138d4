//! A Reel's script, and the video that was made from it.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::subtitles::Subtitles;
use super::{Body, FieldError, Problem, field};
use crate::hash::ContentHash;
use crate::id::{AccountId, DocumentId, MediaId, PersonaId, PostId};
use crate::image_cards::Slide;
use crate::looks::{Design, Look, Subject};
use crate::post::{Content, Draft, Image};
use crate::scope::Scope;
use crate::team::Right;

/// What a Reel shows and plays.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReelScript {
    /// Three to six. The first one's line is the hook.
    pub scenes: Vec<ReelScene>,
    pub closing: ClosingCard,
    pub sound: ReelSound,
    /// At most one for each photo. By default Sendoff looks for it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub subjects: Vec<Subject>,
}

/// A photo or a trimmed clip, with one line of text.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReelScene {
    /// A photo or a video in the library. Only a proposed script may lack it.
    pub media: Option<MediaId>,
    /// Up to 140 characters. It may be empty.
    pub line: String,
    /// The line's words to stress. By default they are chosen by their place.
    pub stress: String,
    /// Where a clip starts.
    pub start_ms: u32,
    /// Where a clip ends, at most 15 seconds later. By default it plays for up to 5 seconds.
    pub end_ms: Option<u32>,
}

/// The last picture. It also shows the persona's logo and name. Without a `line` or a `detail`, the Reel ends on its last scene.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ClosingCard {
    /// What viewers should do.
    pub line: String,
    /// In smaller type, such as a website or opening hours.
    pub detail: String,
    /// A photo in the library. By default the last one of the scenes.
    pub photo: Option<MediaId>,
}

impl ClosingCard {
    pub const fn has_words(&self) -> bool {
        !(self.line.is_empty() && self.detail.is_empty())
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReelSound {
    /// Each clip's own. Photos are silent.
    #[default]
    Clips,
    Silent,
    /// The sound of a file from `import_sound`, or of any video in the library, instead of the clips' own.
    File(MediaId),
}

impl ReelSound {
    pub const fn file(self) -> Option<MediaId> {
        match self {
            Self::File(file) => Some(file),
            Self::Clips | Self::Silent => None,
        }
    }
}

fn one_line(name: &str, text: &str) -> Result<String, FieldError> {
    // fonts lack the letters that stand for bold and italic
    let text = crate::text::style::plain(text);
    let words = text.split(|c: char| c == ' ' || c.is_control()).filter(|word| !word.is_empty());
    field::text(name, &words.collect::<Vec<_>>().join(" "), ReelScript::LINE_MAX)
}

impl ReelScene {
    /// Of a clip without an end.
    pub const CLIP_DEFAULT_MS: u32 = 5_000;
    pub const CLIP_MIN_MS: u32 = 500;
    pub const CLIP_MAX_MS: u32 = 15_000;

    fn checked(self) -> Result<Self, FieldError> {
        let length = self.end_ms.map(|end_ms| end_ms.saturating_sub(self.start_ms));
        if length.is_some_and(|length| !(Self::CLIP_MIN_MS..=Self::CLIP_MAX_MS).contains(&length)) {
            return Err(FieldError::new("end_ms", Problem::Invalid));
        }
        let line = one_line("line", &self.line)?;
        let stress = field::text("stress", &self.stress, Design::STRESS_MAX)?;
        Ok(Self { line, stress, ..self })
    }
}

impl ReelScript {
    pub const SCENES_MIN: usize = 3;
    pub const SCENES_MAX: usize = 6;
    /// Characters of a line.
    pub const LINE_MAX: usize = 140;

    /// With each text trimmed and on one line.
    ///
    /// # Errors
    /// The first field that is past its limit.
    pub fn checked(self) -> Result<Self, FieldError> {
        if self.scenes.len() > Self::SCENES_MAX {
            return Err(FieldError::new("scenes", Problem::TooMany { limit: Self::SCENES_MAX }));
        }
        let photos: BTreeSet<MediaId> = self.footage().collect();
        let subjects = photos.into_iter().filter_map(|photo| self.subject_of(photo)).collect();
        let scenes = self.scenes.into_iter().map(ReelScene::checked).collect::<Result<_, _>>()?;
        let line = one_line("line", &self.closing.line)?;
        let detail = one_line("detail", &self.closing.detail)?;
        Ok(Self { scenes, closing: ClosingCard { line, detail, ..self.closing }, sound: self.sound, subjects })
    }

    pub fn subject_of(&self, photo: MediaId) -> Option<Subject> {
        self.subjects.iter().copied().find(|subject| subject.within(photo).is_some())
    }

    /// Every text that it shows, in order.
    pub fn lines(&self) -> impl Iterator<Item = &str> {
        let scenes = self.scenes.iter().map(|scene| &scene.line);
        scenes.chain([&self.closing.line, &self.closing.detail]).map(String::as_str).filter(|line| !line.is_empty())
    }

    /// Its photos and clips.
    pub fn footage(&self) -> impl Iterator<Item = MediaId> {
        self.scenes.iter().filter_map(|scene| scene.media).chain(self.closing.photo)
    }

    /// Its photos, clips and sound.
    pub fn sources(&self) -> impl Iterator<Item = MediaId> {
        self.footage().chain(self.sound.file())
    }
}

/// Any change makes a new video, so these words are always those in it.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Reel {
    pub persona: Option<PersonaId>,
    /// Required.
    pub video: Option<MediaId>,
    /// A picture of the first scene.
    pub cover: Option<MediaId>,
    pub script: ReelScript,
    /// When each scene ends in the video, and last the closing card.
    pub scene_ends_ms: Vec<u32>,
    /// It has neither a sound file nor a clip's sound.
    pub is_silent: bool,
    pub look: Look,
    /// Of the name, logo, colours and fonts that it was drawn with.
    pub brand: Option<ContentHash>,
    /// The post that it was made for.
    pub post: Option<PostId>,
    /// The carousel or the photos that it replaced there.
    pub replaced: Vec<Image>,
    /// The same, for the accounts that had pictures of their own.
    pub replaced_for: BTreeMap<AccountId, Vec<Image>>,
    /// All of these files, which have the Reel's owners. It is set when the Reel is saved.
    pub media: Vec<MediaId>,
}

impl Reel {
    pub fn id_of(video: MediaId) -> DocumentId {
        let head = video.bytes().first_chunk().copied().unwrap_or_default();
        DocumentId::of("reel", Uuid::from_bytes(head))
    }

    /// Whether it replaced pictures in this post. It may also be shown by others.
    pub fn has_way_back(&self, post: PostId) -> bool {
        self.post == Some(post) && !(self.replaced.is_empty() && self.replaced_for.is_empty())
    }

    /// What it replaced for this account, or in the shared content.
    pub fn replaced_by_account(&self, account: Option<AccountId>) -> &[Image] {
        account.and_then(|account| self.replaced_for.get(&account)).unwrap_or(&self.replaced)
    }

    /// The words in its video and on its cover, as those of a card are stored.
    pub fn texts(&self) -> Vec<Subtitles> {
        let shown = |file: MediaId, text: String| {
            let fields = [("text".to_owned(), text)].into_iter().collect();
            Subtitles::of_slide(file, &Slide { fields, ..Slide::default() })
        };
        let all = Vec::from_iter(self.script.lines()).join("\n");
        let hook = self.script.scenes.first().map(|scene| scene.line.clone()).unwrap_or_default();
        let video = self.video.map(|video| shown(video, all));
        video.into_iter().chain(self.cover.map(|cover| shown(cover, hook))).collect()
    }
}

impl Body for Reel {
    const RIGHT: Right = Right::Content;
    /// As many as the library has files.
    const COUNT_MAX: usize = usize::MAX;

    fn checked(self) -> Result<Self, FieldError> {
        let video = self.video.ok_or_else(|| FieldError::new("video", Problem::Empty))?;
        let lists = || self.replaced_for.values().chain([&self.replaced]);
        for (name, count, limit) in [
            ("scene_ends_ms", self.scene_ends_ms.len(), ReelScript::SCENES_MAX + 1),
            ("replaced", lists().map(Vec::len).max().unwrap_or(0), Content::IMAGES_MAX),
            ("replaced_for", self.replaced_for.len(), Draft::TARGETS_MAX),
        ] {
            if count > limit {
                return Err(FieldError::new(name, Problem::TooMany { limit }));
            }
        }
        for image in lists().flatten() {
            field::text("replaced", &image.alt, Content::ALT_MAX)?;
        }
        let script = self.script.clone().checked()?;
        let replaced = lists().flatten().map(|image| image.media);
        let media: BTreeSet<MediaId> = script.sources().chain(replaced).chain(self.cover).chain([video]).collect();
        Ok(Self { script, media: media.into_iter().collect(), ..self })
    }

    fn title(&self) -> String {
        self.script.lines().next().map(|line| line.chars().take(80).collect()).unwrap_or_default()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }

    fn derived_id(&self) -> Option<DocumentId> {
        self.video.map(Self::id_of)
    }
}
