//! The request for an AI chat. It is here because the commands that ask belong to several features.

use contract::ApiError;
use contract::chat_request::{ChatCommand, ChatRequest, GetChatRequest};
use engine_assistant::ai::{reply, suggest};
use engine_core::dispatch::{Call, handler};

#[handler]
async fn get_chat_request(call: &Call, GetChatRequest { command }: GetChatRequest) -> Result<ChatRequest, ApiError> {
    let task = match command {
        ChatCommand::SuggestText(task) => *task,
        ChatCommand::DraftReply(command) => Box::pin(reply::task(&call.engine, command)).await?,
        ChatCommand::SuggestPhotoLine(command) => engine_week::photos::line_task(call, command.group).await?,
        ChatCommand::ExportReport(command) => Box::pin(engine_reports::reports::summary_task(call, &command)).await?,
    };
    suggest::chat_request(&call.engine, task).await
}
