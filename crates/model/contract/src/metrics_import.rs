//! Figures from the analytics files that networks offer for download.

use domain::id::AccountId;
use domain::network::Network;
use jiff::Timestamp;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::import::DateOrder;

/// Reads an analytics export into an account's figures. Importing the same file again changes nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ImportMetrics {
    /// May be left out if only one account is on the file's network.
    pub account: Option<AccountId>,
    /// The file's name, for error messages and the list of imports. The format is taken from the content.
    #[serde(default)]
    pub name: String,
    /// The file's bytes in Base64: CSV in any usual encoding, XLSX, XLS, ODS, or a ZIP of these. At most 20 MB and 50,000 rows.
    pub data: Option<String>,
    /// A CSV file as text. Leave it out when you send `data`.
    #[serde(default)]
    pub table: String,
    /// The encoding of a CSV file in `data`, such as `windows-1250`. Detected by default.
    pub encoding: Option<String>,
    /// The IANA zone of times that name none. By default, the known export's own, or else the workspace's.
    pub zone: Option<String>,
    /// Needed only if the reply has `needs_order`.
    pub order: Option<DateOrder>,
    /// The year of the latest day, for dates without a year. By default, the most recent one that fits.
    pub year: Option<i16>,
    /// Uses the columns that a preview suggests for a table with unknown names.
    #[serde(default)]
    pub accept_suggestions: bool,
    /// Also imports the replies and reposts in an export from X.
    #[serde(default)]
    pub include_replies: bool,
    /// Corrections to the recognised columns. They are remembered for tables with the same column names.
    #[serde(default)]
    pub columns: Vec<ColumnChoice>,
    /// Only says what would change.
    #[serde(default)]
    pub preview: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ColumnChoice {
    /// Positions in the reply's `tables` and in that table's `columns`, from 0.
    pub table: u32,
    pub column: u32,
    /// Absent to ignore the column.
    pub field: Option<MetricField>,
}

/// What a column holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MetricField {
    Date,
    PostId,
    Link,
    Text,
    Format,
    Account,
    Views,
    Reach,
    Likes,
    Replies,
    Reposts,
    Quotes,
    Saves,
    Clicks,
    Engagements,
    Followers,
    Follows,
    Unfollows,
    Dimension,
    Group,
    Share,
    /// A group's count, from which its share is calculated.
    GroupSize,
    /// New followers less lost ones.
    NetFollows,
    /// The time of day, where the date has a column of its own.
    Time,
}

impl MetricField {
    pub const ALL: [Self; 24] = [
        Self::Date,
        Self::PostId,
        Self::Link,
        Self::Text,
        Self::Format,
        Self::Account,
        Self::Views,
        Self::Reach,
        Self::Likes,
        Self::Replies,
        Self::Reposts,
        Self::Quotes,
        Self::Saves,
        Self::Clicks,
        Self::Engagements,
        Self::Followers,
        Self::Follows,
        Self::Unfollows,
        Self::Dimension,
        Self::Group,
        Self::Share,
        Self::GroupSize,
        Self::NetFollows,
        Self::Time,
    ];
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MetricsImported {
    /// Absent in a preview if no account on the file's network was chosen. All counts are then 0.
    pub account: Option<AccountId>,
    /// The network that the file comes from, if that can be told.
    pub network: Option<Network>,
    pub tables: Vec<MetricTable>,
    /// How dates such as 04/03/2031 were read; absent if the file has none.
    pub order: Option<DateOrder>,
    /// The file has such dates, and nothing tells their order.
    pub needs_order: bool,
    /// The earliest and the latest day in the file.
    pub from: Option<Date>,
    pub to: Option<Date>,
    pub posts: Changes,
    pub days: Changes,
    pub demographics: Changes,
    /// Posts that were matched to a post made in Sendoff.
    pub linked: u64,
    /// How many rows are left out, and the first 50 of them.
    pub skipped: u64,
    pub problems: Vec<SkippedRow>,
    /// For `undo_metrics_import`. Absent in a preview, and if nothing changed.
    pub import: Option<Uuid>,
    /// The networks that the file can be from; empty for any. Some of Meta's files fit both Facebook and Instagram.
    pub networks: Vec<Network>,
    /// The zone in which times without one are read.
    pub zone: String,
    /// The first such time; absent if the zone makes no difference.
    pub time_example: Option<TimeExample>,
    /// The year of the latest date that has none in the file.
    pub year: Option<i16>,
    /// The names of the columns with numbers that aren't imported.
    pub unused_columns: Vec<String>,
    /// Replies and reposts that are left out. They don't count as `skipped`.
    pub replies_left_out: u64,
    /// Those of them that an earlier import stored as posts, and that are now removed.
    pub replies_removed: u64,
    pub notes: Vec<ReadingNote>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimeExample {
    pub written: String,
    pub read_as: Timestamp,
}

/// An assumption or a calculation that the user should know about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReadingNote {
    /// Columns with unknown names were mapped by their position and values.
    SuggestedColumns,
    RememberedColumns,
    /// `zone` is the one that this kind of export always uses.
    ExportZone,
    GuessedEncoding,
    /// The posts' figures cover only the period that was exported.
    PeriodFigures,
    /// Several rows of one post or day were added up.
    RowsAdded,
    /// A post's organic and sponsored figures count together.
    SponsoredIncluded,
    /// Audience shares were calculated from counts.
    SharesCalculated,
}

/// The imports made on this computer that can be undone, newest first: up to 50 for each account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListMetricsImports {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MetricsImport {
    pub id: Uuid,
    pub account: AccountId,
    /// The file's name.
    pub name: String,
    pub at: Timestamp,
    pub posts: Changes,
    pub days: Changes,
    pub demographics: Changes,
}

/// Restores what an import changed, in an organisation for every member. Figures that arrived later stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UndoMetricsImport {
    pub import: Uuid,
}

/// Counts posts and days. An account's demographics count as one.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MetricsImportUndone {
    pub removed: u64,
    pub restored: u64,
    /// The import didn't change them, or newer figures replaced its own.
    pub kept: u64,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Changes {
    pub new: u64,
    pub changed: u64,
    pub same: u64,
}

/// A sheet, or one of the tables on it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MetricTable {
    /// Empty for a CSV file.
    pub sheet: String,
    /// Follows from the columns. Absent if the table is not imported.
    pub kind: Option<TableKind>,
    pub rows: u64,
    pub columns: Vec<MetricColumn>,
    /// The line above its header, if there is one.
    pub title: String,
    /// Why it has no `kind`.
    pub left_out: Option<LeftOut>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LeftOut {
    NoDates,
    /// None of its columns is a figure that Sendoff keeps.
    NoFigures,
    /// The file covers two networks, and this table is the other one's.
    OtherNetwork,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TableKind {
    /// A date, a figure, and a post's id, link or text.
    Posts,
    /// A date and a figure.
    Days,
    /// Groups of an audience, with their shares or sizes.
    Demographics,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MetricColumn {
    pub name: String,
    pub field: Option<MetricField>,
    /// The start of its first value.
    pub example: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SkippedRow {
    pub sheet: String,
    pub line: u32,
    pub column: String,
    pub value: String,
    pub reason: SkipReason,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SkipReason {
    NotADate,
    InTheFuture,
    NotACount,
    NotAShare,
    /// It has no id, link or text.
    NoPost,
    /// It has more fields than the header, so its values may be in the wrong columns.
    TooManyFields,
    /// The file covers several accounts, and this row is another one's.
    OtherAccount,
    /// An earlier row is about the same post or day.
    Repeated,
}
