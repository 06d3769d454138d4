//! The engine only queues a reply, so a command has to see that somebody sends it.

use contract::ApiError;
use contract::program::Publishing;
use contract::replies::{DecideReply, ListReplies, ReplyDecision, ReplyState, ReplyToConversation};
use contract::status::GetProgram;
use contract::vault::VaultState;
use domain::id::PostId;
use engine::Host;
use serde_json::{Value, json};

use crate::outcome::warn;
use crate::publish;

/// `sendoff call reply_to_conversation`. It also sends the conversation's earlier replies, which go first.
pub async fn call_reply(host: &Host, request: ReplyToConversation) -> Result<String, ApiError> {
    let list = ListReplies { conversation: Some(request.conversation) };
    let mut replied = host.run(request).await?;
    for reply in host.run(list.clone()).await?.replies {
        if matches!(reply.state, ReplyState::Queued | ReplyState::Sending) {
            send(host, reply.id).await?;
        }
    }
    let after = host.run(list).await?.replies.into_iter().find(|reply| reply.id == replied.reply);
    if let Some(after) = after {
        (replied.state, replied.reason) = (after.state, after.reason);
    }
    Ok(json!(replied).to_string())
}

/// `sendoff call decide_reply`, which can decide to retry.
pub async fn call_decide(host: &Host, request: DecideReply) -> Result<String, ApiError> {
    host.run(request.clone()).await?;
    if request.decision == ReplyDecision::Retry {
        send(host, request.reply).await?;
    }
    Ok(Value::Null.to_string())
}

pub async fn send(host: &Host, reply: PostId) -> Result<(), ApiError> {
    let program = host.run(GetProgram {}).await?;
    if program.publishing == Publishing::Sample {
        warn("Replies and edits in the sample are never sent.");
    } else if program.publishing == Publishing::NotRunning
        && !matches!(program.vault, VaultState::Open | VaultState::Unconfirmed)
    {
        warn("It is queued, because the vault is locked. It goes out when the app or `sendoff serve` runs.");
    } else if program.publishing != Publishing::Elsewhere
        && let Some(warning) = publish::attempt(host, reply).await?.warning
    {
        warn(&warning);
    }
    Ok(())
}
