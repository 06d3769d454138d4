use contract::ApiError;
use contract::export::{ExportPosts, ExportedPosts};
use contract::program::{ExportAll, Exported};
use contract::transfers::{CancelTransfer, TransferProgress, TransferState};
use domain::Mutation;
use domain::witness::Witnessed;

use crate::dispatch::{Call, Handle};
use crate::engine::Note;
use crate::export;
use crate::posts::reading::filter;

impl Handle<ExportAll> for Call {
    async fn handle(&self, _: ExportAll) -> Result<Exported, ApiError> {
        let running = self.engine.transfers.begin(self.caller);
        let exported = export::all(&self.engine, self.host.documents(), &running.transfer).await?;
        self.tell_exported(exported.posts).await?;
        Ok(exported)
    }
}

impl Handle<ExportPosts> for Call {
    async fn handle(&self, command: ExportPosts) -> Result<ExportedPosts, ApiError> {
        let ExportPosts { filter: wanted, format } = command;
        let running = self.engine.transfers.begin(self.caller);
        let exported =
            export::posts(&self.engine, self.host.documents(), &filter(wanted), format, &running.transfer).await?;
        self.tell_exported(exported.posts.into()).await?;
        Ok(exported)
    }
}

impl Handle<TransferProgress> for Call {
    async fn handle(&self, _: TransferProgress) -> Result<Option<TransferState>, ApiError> {
        Ok(self.engine.transfers.state(self.caller))
    }
}

impl Handle<CancelTransfer> for Call {
    async fn handle(&self, _: CancelTransfer) -> Result<(), ApiError> {
        self.engine.transfers.cancel(self.caller);
        Ok(())
    }
}

impl Call {
    /// Whoever checks an organisation has to know who took posts out of it.
    async fn tell_exported(&self, posts: u64) -> Result<(), ApiError> {
        if self.engine.team.is_some() {
            let told = Mutation::Witness { what: Witnessed::PostsExported { posts } };
            // refused only before the first exchange, when nobody is known to be a member
            drop(self.engine.try_mutate(&told, Note::default()).await?);
        }
        Ok(())
    }
}
