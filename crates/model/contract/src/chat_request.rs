//! Any AI chat in place of a model, for the actions that are one request. Nothing is kept between the two steps.

use serde::{Deserialize, Serialize};

use crate::assistant::SuggestText;
use crate::photo_groups::SuggestPhotoLine;
use crate::replies::DraftReply;
use crate::reports::ExportReport;

/// What to paste into an AI chat for a command. Then run the same command with the chat's whole reply as its `answer`.
/// It needs no model, and is refused where only local models are allowed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetChatRequest {
    /// An object with the command's name as its only key, and that command's request as the value.
    pub command: ChatCommand,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChatCommand {
    SuggestText(Box<SuggestText>),
    DraftReply(DraftReply),
    SuggestPhotoLine(SuggestPhotoLine),
    /// For the summary of a PDF.
    ExportReport(Box<ExportReport>),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChatRequest {
    pub text: String,
    /// A `data:` URL of the image that the chat needs too.
    pub image: Option<String>,
}
