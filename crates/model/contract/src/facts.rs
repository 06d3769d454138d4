//! A persona's facts, and the statements that contradict them.

use domain::document::fact::Fact;
pub use domain::document::fact::{FactKind, Passage};
use domain::document::news::{Item, News};
use domain::id::{DocumentId, PersonaId, PostId, SeriesId};
use domain::outdated::FactChange;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// The facts of one persona or of all, oldest first. Long texts are cut; `get_fact` returns the whole text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListFacts {
    pub persona: Option<PersonaId>,
}

/// One fact with its whole text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetFact {
    pub fact: DocumentId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FactView {
    pub id: DocumentId,
    pub persona: Option<PersonaId>,
    pub kind: FactKind,
    pub title: String,
    pub text: String,
    /// `text` is only the beginning.
    pub cut: bool,
    /// A file's name or a page's URL.
    pub source: String,
    pub updated_at: Timestamp,
    /// Set if it is the owner's news.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub item: Option<Item>,
}

impl FactView {
    /// Starts a line of the text that says what may have been read wrongly.
    pub const WARNING: &str = "[!] ";

    /// They stay until someone deletes their lines.
    pub fn warnings(&self) -> impl Iterator<Item = &str> {
        self.text.lines().filter_map(|line| line.strip_prefix(Self::WARNING))
    }

    /// `None` if it is no news.
    pub fn news(&self) -> Option<News> {
        News::of(&Fact { text: self.without_warnings(), item: self.item.clone(), ..Fact::default() })
    }

    pub fn without_warnings(&self) -> String {
        self.text.split_inclusive('\n').filter(|line| !line.starts_with(Self::WARNING)).collect()
    }
}

/// Adds a note or claims to avoid to `persona`, or edits `fact`. An edit keeps the fields that it leaves out.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SaveFact {
    pub fact: Option<DocumentId>,
    pub persona: Option<PersonaId>,
    /// `note` by default. With `avoid`, each line of the text is a claim to avoid.
    pub kind: Option<FactKind>,
    /// By default, the first words of the text.
    pub title: Option<String>,
    pub text: Option<String>,
    /// The text that the edit started from. With it, other people's edits are kept.
    pub base: Option<String>,
}

/// Adds the text of a file (`name` and `data`) or of a page (`url`). A new version updates the fact and keeps its corrections.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ImportFact {
    pub persona: PersonaId,
    /// The file's name.
    #[serde(default)]
    pub name: String,
    /// The file in Base64: text, Markdown, HTML, PDF, Word, CSV, a spreadsheet or a photo, up to 20 MB.
    #[serde(default)]
    pub data: String,
    #[serde(default)]
    pub url: String,
}

impl ImportFact {
    pub const BYTES_MAX: u32 = 20 * 1024 * 1024;
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FactSaved {
    pub fact: FactView,
    /// `None` if nothing changed.
    pub undo: Option<u64>,
}

/// Deletes a fact. It can be undone.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteFact {
    pub fact: DocumentId,
}

/// The passages of a persona's facts that best match a query: by its words, and by meaning if the search model is installed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SearchFacts {
    pub persona: PersonaId,
    pub query: String,
    /// 10 by default, and 50 at most.
    pub limit: Option<u32>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FactsFound {
    pub passages: Vec<Passage>,
}

/// Finds the statements of a text that contradict a persona's facts. It uses no model.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CheckFacts {
    pub persona: PersonaId,
    pub text: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FactCheck {
    /// No contradiction was found.
    pub ok: bool,
    pub contradictions: Vec<Contradiction>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ContradictionKind {
    /// Another price, time, date or amount.
    Value,
    /// The facts say the opposite.
    Opposite,
    /// A claim to avoid.
    Avoid,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contradiction {
    pub kind: ContradictionKind,
    /// The sentence that contains `found`.
    pub statement: String,
    /// Where `found` is in the text, in UTF-8 bytes.
    pub start: usize,
    pub end: usize,
    pub found: String,
    /// What the passage says instead. Empty for a claim to avoid.
    pub expected: String,
    pub passage: Passage,
    /// Set if a change of the facts certainly made it wrong. Only that puts a post on hold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub change: Option<FactChange>,
}

/// The scheduled and recurring posts that contradict their persona's facts, soonest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListOutdatedPosts {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutdatedPost {
    /// For a recurring post, its next occurrence with this text. `None` if none is in the calendar yet.
    pub post: Option<PostId>,
    pub series: Option<SeriesId>,
    pub title: String,
    pub due_at: Option<Timestamp>,
    pub contradictions: Vec<Contradiction>,
    /// The post or its occurrences that are on hold for this, soonest first. To send them anyway, resume them with `change_posts`.
    pub held: Vec<PostId>,
    /// Whether `correct_outdated_post` can correct the first of them.
    pub can_correct: bool,
}

/// Puts the new values into a post that a changed fact put on hold, and schedules it again. A recurring post's later occurrences follow.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CorrectOutdatedPost {
    pub post: PostId,
}

/// A post that a command put on hold by changing a fact, a closure or an event. Its reply lists them as `held_posts`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeldPost {
    pub post: PostId,
    pub title: String,
    pub due_at: Option<Timestamp>,
    pub contradictions: Vec<Contradiction>,
}

/// Why a file or a page can't become a fact.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SourceProblem {
    #[error("is larger than 20 MB, or unpacks to more than that. Add only the part that you need.")]
    TooLarge,
    #[error("has more than 450 KB of text, 500 pages, 50,000 rows or 256 columns. Split it into smaller parts.")]
    TooLong,
    #[error("has no readable text. Try another copy, or type its facts into a note.")]
    NoText,
    #[error("is protected by a password. Save a copy without one.")]
    Encrypted,
    #[error("is damaged or protected. Open it, save a new copy and add that.")]
    Damaged,
    #[error("isn’t a supported type of file. Save it as PDF, Word (.docx), text, CSV or a spreadsheet.")]
    Unsupported,
    #[error("couldn’t be loaded.")]
    Unreachable,
    #[error("is in Word’s old format. Save it as a .docx file or a PDF, and add that.")]
    OldWord,
    #[error(
        "is a scan or a photo, and its text couldn’t be read. Install Tesseract and Poppler to read it, or type its facts into a note."
    )]
    NeedsRecognition,
}
