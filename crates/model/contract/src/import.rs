//! Posts from a file: read, shown before anything is written, then brought in together.

use domain::id::AccountId;
use domain::mutation::When;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::error::BadFile;

/// In which order a date is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DateOrder {
    YearFirst,
    DayFirst,
    MonthFirst,
}

/// What the columns of the table mean; each counts from 0.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Columns {
    pub text: Option<u32>,
    /// A date, or a date with a time.
    pub date: Option<u32>,
    pub time: Option<u32>,
    pub link: Option<u32>,
    pub title: Option<u32>,
    /// Names of accounts, separated by commas or semicolons.
    pub accounts: Option<u32>,
    /// Addresses of images and videos, separated by commas.
    pub media: Option<u32>,
    /// What they show, separated by `||`.
    pub alt: Option<u32>,
    /// Separated by commas.
    pub labels: Option<u32>,
    /// The name of one.
    pub persona: Option<u32>,
    /// The first comment.
    pub comment: Option<u32>,
    /// The content warning.
    pub warning: Option<u32>,
    /// The second part of a thread, and those behind it.
    pub parts: Vec<PartColumns>,
    /// A row names the columns. Title rows above it are skipped.
    pub header: bool,
    /// None: taken from the dates if they prove one, else asked about.
    pub order: Option<DateOrder>,
    /// Names of networks. They narrow down `accounts`, or stand in for it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub network: Option<u32>,
    /// Columns that are named after a network and say yes or no.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub network_flags: Vec<u32>,
    /// `Status`, `Draft` or `Approved` columns. A row that one of them does not mark as ready becomes a draft.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub status: Vec<u32>,
    /// The time zone of each row.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub zone: Option<u32>,
    /// More images and videos of the first part. Their `text` is not read.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub more_media: Vec<PartColumns>,
    /// More paragraphs of the first comment.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub more_comments: Vec<u32>,
    /// The type of post. Where it is `image` or `video`, the link is that file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<u32>,
    /// Columns that no [`Question`] should offer: the answer "none of these".
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub ignored: Vec<u32>,
}

/// What the columns of one part of a thread mean.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PartColumns {
    pub text: Option<u32>,
    pub media: Option<u32>,
    pub alt: Option<u32>,
}

impl Columns {
    /// Stops reading a column, and keeps questions from offering it.
    pub fn ignore(&mut self, column: u32) {
        let Self { text, date, time, link, title, accounts, media, alt, labels, persona, comment, warning, .. } = self;
        let ones = [text, date, time, link, title, accounts, media, alt, labels, persona, comment, warning];
        let parts = self.parts.iter_mut().chain(&mut self.more_media);
        let parts = parts.flat_map(|part| [&mut part.text, &mut part.media, &mut part.alt]);
        for one in ones.into_iter().chain([&mut self.network, &mut self.zone, &mut self.kind]).chain(parts) {
            one.take_if(|at| *at == column);
        }
        for list in [&mut self.network_flags, &mut self.status, &mut self.more_comments] {
            list.retain(|at| *at != column);
        }
        self.ignored.push(column);
    }

    /// Those that something is read from.
    pub fn used(&self) -> impl Iterator<Item = u32> {
        let Self { text, date, time, link, title, accounts, media, alt, labels, persona, comment, warning, .. } = self;
        let ones = [text, date, time, link, title, accounts, media, alt, labels, persona, comment, warning];
        let parts = self.parts.iter().chain(&self.more_media).flat_map(|part| [part.text, part.media, part.alt]);
        let lists = self.network_flags.iter().chain(&self.status).chain(&self.more_comments).copied();
        ones.into_iter().copied().chain([self.network, self.zone, self.kind]).chain(parts).flatten().chain(lists)
    }
}

/// Shows what a file would import. It changes nothing and downloads nothing.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreviewImport {
    /// The file as text: CSV, or JSON that Sendoff exported. Leave it out when you send `data`.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub table: String,
    /// The file's name, for error messages. The format is taken from the content.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// The file's bytes in Base64: CSV in any usual encoding, XLSX, XLS, ODS or exported JSON. At most 20 MB and 50,000 rows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub data: Option<String>,
    /// The name of the sheet to read. None: the one that has posts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sheet: Option<String>,
    /// The encoding of a CSV file in `data`, such as `windows-1250`. None: detected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub encoding: Option<String>,
    /// None: recognised from the file.
    pub columns: Option<Columns>,
    /// Where rows go that name no account.
    pub accounts: Vec<AccountId>,
    /// IANA name of the zone that the times are meant in.
    pub zone: String,
    /// Rows come in that say what an account gets within a day anyway.
    #[serde(default)]
    pub repeats: bool,
}

/// A kind of file that was recognised by its columns.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Layout {
    Buffer,
    Hootsuite,
    Publer,
    Metricool,
    SocialBee,
    VistaSocial,
    /// JSON that this program exported. It has no columns, and what is published already stays out.
    Sendoff,
    Other,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportPreview {
    pub layout: Layout,
    pub columns: Columns,
    /// The names of the columns, or their first values.
    pub names: Vec<String>,
    pub rows: Vec<ImportRow>,
    /// Rows that would come in.
    pub good: u32,
    /// Rows that say what an account gets within a day anyway, whether they come in or not.
    pub repeats: u32,
    /// Images and videos that are fetched when the good rows come in.
    pub files: u32,
    /// Good rows that `cards` would fetch a link card for.
    #[serde(default)]
    pub links: u32,
    /// What the file leaves open. No row that depends on an answer is scheduled without it.
    #[serde(default)]
    pub questions: Vec<Question>,
    #[serde(default)]
    pub notes: Vec<ImportNote>,
    /// The sheets of a spreadsheet, and the one that was read.
    #[serde(default)]
    pub sheets: Vec<String>,
    #[serde(default)]
    pub sheet: Option<String>,
}

/// Something that cannot be told from the file. Each names the request field that answers it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "question", rename_all = "snake_case")]
pub enum Question {
    /// Several sheets may hold the posts: `sheet`.
    Sheet { candidates: Vec<String> },
    /// There is too little text to be sure: `encoding`. `example` is a cell as it reads in the `suggested` encoding.
    Encoding { suggested: String, example: String },
    /// `columns.text`. The rows are shown with the first candidate.
    TextColumn { candidates: Vec<u32> },
    /// `columns.date` or `columns.ignored`. Until then, the rows are drafts.
    DateColumn { candidates: Vec<u32> },
    /// `columns.time` or `columns.ignored`.
    TimeColumn { candidates: Vec<u32> },
    /// `columns.order`. The rows are shown in the `suggested` order, which is the usual one in the request's time zone.
    DateOrder { line: u32, example: String, suggested: DateOrder },
}

/// How the file was read, where that is not plain from the rows.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "note", rename_all = "snake_case")]
pub enum ImportNote {
    /// The file is not Unicode. This encoding was detected.
    Encoding { name: String },
    /// Rows above the header were skipped.
    TitleRows { rows: u32 },
    /// Rows have a date and no time, and get 09:00.
    DefaultTime { rows: u32 },
    /// Rows have a date, and are drafts because of their status.
    KeptAsDrafts { rows: u32 },
    /// Rows name their own time zone or offset, and were converted to the request's zone.
    Converted { rows: u32 },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportRow {
    /// In the file, from 1; 0 where that is no table.
    pub line: u32,
    pub title: String,
    /// The first 300 characters of the text.
    #[serde(default)]
    pub text: String,
    pub accounts: Vec<AccountId>,
    /// None: a draft.
    pub when: Option<When>,
    /// Why it does not come in, each in a sentence; empty if it does.
    pub problems: Vec<RowProblem>,
}

/// What is wrong with a row.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "problem", rename_all = "snake_case")]
pub enum RowProblem {
    NoText,
    /// What stands there is no date that can be read.
    NoDate {
        found: String,
    },
    InThePast,
    /// No account of that name.
    UnknownAccount {
        found: String,
    },
    /// No persona of that name.
    UnknownPersona {
        found: String,
    },
    /// It has a time, and nowhere to go.
    NoAccount,
    TooLong,
    /// The account gets the same words at this time, within a day: from this profile, or from a row above.
    Repeats {
        account: AccountId,
        at: Timestamp,
    },
    /// What stands there is no address of an image or a video.
    NoAddress {
        found: String,
    },
    /// The file cannot be had from there.
    NoFile {
        found: String,
    },
    /// It can be had, and cannot be used.
    BadFile {
        found: String,
        file: BadFile,
    },
    /// This one post is larger than the server of a team accepts.
    TooMuch,
    /// It depends on the answer to one of the preview's `questions`.
    Unanswered,
    /// It has more cells than the header has columns, as when a text with a comma is not in quotes.
    ExtraCells,
    /// A cell has a failed formula, or bytes that are invalid in the file's encoding.
    Unreadable {
        found: String,
    },
    /// The link column has something that is not a link.
    NoLink {
        found: String,
    },
    BreaksRule {
        account: AccountId,
        violation: domain::text::Violation,
    },
    /// An option is missing or wrong, or the account's network or service refuses this kind of post.
    BadOption {
        account: AccountId,
        violation: domain::network::options::OptionViolation,
    },
}

/// Imports the rows that have no problems and downloads their files. One undo removes the posts, and the files stay in
/// the library.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ImportPosts {
    /// The file as text: CSV, or JSON that Sendoff exported. Leave it out when you send `data`.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub table: String,
    /// The file's name, for error messages. The format is taken from the content.
    /// If it is a full path, an export's images are also looked for beside it.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// The file's bytes in Base64: CSV in any usual encoding, XLSX, XLS, ODS or exported JSON. At most 20 MB and 50,000 rows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub data: Option<String>,
    /// The name of the sheet to read. None: the one that has posts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sheet: Option<String>,
    /// The encoding of a CSV file in `data`, such as `windows-1250`. None: detected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub encoding: Option<String>,
    /// None: recognised from the file.
    pub columns: Option<Columns>,
    pub accounts: Vec<AccountId>,
    pub zone: String,
    #[serde(default)]
    pub repeats: bool,
    /// Fetch a link card for each post that has a link and no media, from public servers only.
    #[serde(default)]
    pub cards: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Imported {
    pub posts: u32,
    /// Rows that were left out.
    pub left_out: u32,
    /// Those of them that the preview did not tell of: their files could not be had, or do not fit.
    pub failed: Vec<ImportRow>,
    /// The number to hand to `undo`.
    pub undo: Option<u64>,
    /// Posts that got a link card, and posts whose link gave none.
    #[serde(default)]
    pub cards: u32,
    #[serde(default)]
    pub cards_failed: u32,
}
