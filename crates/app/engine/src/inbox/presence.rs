//! Who else has a conversation open. It uses the presence of posts, with the conversation's id in the place of a post's.

use contract::ApiError;
use contract::inbox::{AttendConversation, ListConversationViewers, Viewer};
use contract::teams::{Attend, ListPresent, Present};
use domain::id::PostId;

use crate::dispatch::{Call, Handle};

impl Handle<AttendConversation> for Call {
    async fn handle(&self, request: AttendConversation) -> Result<(), ApiError> {
        self.handle(Attend { post: PostId::new(request.conversation.uuid()), open: request.open }).await?;
        if let Some(team) = self.engine.team.as_ref().filter(|_| request.open) {
            team.presence.set_typing(request.typing);
        }
        Ok(())
    }
}

impl Handle<ListConversationViewers> for Call {
    async fn handle(&self, request: ListConversationViewers) -> Result<Vec<Viewer>, ApiError> {
        let present = self.handle(ListPresent { post: PostId::new(request.conversation.uuid()) }).await?;
        let typing = self.engine.team.as_ref().map(|team| team.presence.typing.borrow().clone()).unwrap_or_default();
        let viewer = |Present { person, name }| Viewer { person, name, typing: typing.contains(&person) };
        Ok(present.into_iter().map(viewer).collect())
    }
}
