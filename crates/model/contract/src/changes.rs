//! What a person changed: taken back, and done again.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// Undoes the change with this number from `list_changes`, or redoes it if it was undone.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Undo {
    pub undo: u64,
}

/// Your changes of the last hour that can still be undone or redone.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListChanges {}

/// Both the newest first: in this order each can be taken back, or done again.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Changes {
    pub undo: Vec<Change>,
    /// Taken back, and nothing else was changed since.
    pub redo: Vec<Change>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    /// What [`Undo`] takes.
    pub undo: u64,
    pub kind: ChangeKind,
    /// The title of the post or the name of the persona or file; empty if there is none.
    pub subject: String,
    /// So many posts or files.
    pub count: u32,
    pub at: Timestamp,
}

/// What was done.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChangeKind {
    NamePerson,
    AddPersona,
    EditPersona,
    DeletePersona,
    SetGrace,
    RemoveAccount,
    CreatePost,
    EditPost,
    RestoreVersion,
    DeletePost,
    ImportPosts,
    SchedulePost,
    /// To another time.
    MovePost,
    UnschedulePost,
    SkipPost,
    MarkAsPosted,
    LeaveOnline,
    HoldPosts,
    ResumePosts,
    MovePosts,
    DeletePosts,
    UnschedulePosts,
    SetPersona,
    LabelPosts,
    /// Their accounts or their text.
    EditPosts,
    RepeatPost,
    EditSeries,
    StopSeries,
    AddQueue,
    EditQueue,
    DeleteQueue,
    AddSnippet,
    EditSnippet,
    DeleteSnippet,
    AddComment,
    EditComment,
    DeleteComment,
    ResolveComment,
    ReopenComment,
    AddIdea,
    EditIdea,
    MoveIdea,
    DeleteIdea,
    DraftIdea,
    AddColumn,
    RenameColumn,
    MoveColumn,
    DeleteColumn,
    AddEntry,
    EditEntry,
    DeleteEntry,
    /// Of any type; the subject is its title.
    AddDocument,
    EditDocument,
    DeleteDocument,
    ImportMedia,
    FitMedia,
    EditMedia,
    AssignPersona,
    DeleteMedia,
    RenameTeam,
    ChangeMember,
    GoAway,
    EditRole,
    DeleteRole,
    AddChain,
    EditChain,
    DeleteChain,
    /// Said something about a post.
    ReviewPost,
    UpdateConversations,
    /// A wish about a post was stored.
    AskForChange,
    /// A wish about a post was answered or dropped, and the post stayed as it was.
    UpdateWish,
}
