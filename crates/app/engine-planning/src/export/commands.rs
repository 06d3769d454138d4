use contract::ApiError;
use contract::export::{ExportPosts, ExportedPosts};
use contract::program::{ExportAll, Exported};
use contract::transfers::{CancelTransfer, TransferProgress, TransferState};
use domain::Mutation;
use domain::witness::Witnessed;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Note;

use crate::export;
use crate::posts::reading::filter;

#[handler]
async fn export_all(call: &Call, _: ExportAll) -> Result<Exported, ApiError> {
    let running = call.engine.transfers.begin(call.caller);
    let exported = export::all(&call.engine, call.host.documents(), &running.transfer).await?;
    tell_exported(call, exported.posts).await?;
    Ok(exported)
}

#[handler]
async fn export_posts(call: &Call, command: ExportPosts) -> Result<ExportedPosts, ApiError> {
    let ExportPosts { filter: wanted, format } = command;
    let running = call.engine.transfers.begin(call.caller);
    let exported =
        export::posts(&call.engine, call.host.documents(), &filter(call, wanted), format, &running.transfer).await?;
    tell_exported(call, exported.posts.into()).await?;
    Ok(exported)
}

#[handler]
async fn transfer_progress(call: &Call, _: TransferProgress) -> Result<Option<TransferState>, ApiError> {
    Ok(call.engine.transfers.state(call.caller))
}

#[handler]
async fn cancel_transfer(call: &Call, _: CancelTransfer) -> Result<(), ApiError> {
    call.engine.transfers.cancel(call.caller);
    Ok(())
}

/// Whoever checks an organisation has to know who took posts out of it.
async fn tell_exported(call: &Call, posts: u64) -> Result<(), ApiError> {
    if call.engine.team.is_some() {
        let told = Mutation::Witness { what: Witnessed::PostsExported { posts } };
        // refused only before the first exchange, when nobody is known to be a member
        drop(call.engine.try_mutate(&told, Note::default()).await?);
    }
    Ok(())
}
