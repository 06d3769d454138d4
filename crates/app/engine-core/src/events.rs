//! Lets background work wait for a change.

use contract::{Event, Tag};
use tokio::sync::broadcast::Receiver;
use tokio::sync::broadcast::error::RecvError;

/// Returns when one of `tags` was announced, or may have been.
pub async fn changed(events: &mut Receiver<Event>, tags: &[Tag]) {
    loop {
        match events.recv().await {
            Ok(Event::Changed(changed)) if changed.tags.iter().any(|tag| tags.contains(tag)) => return,
            Ok(_) => {}
            Err(RecvError::Lagged(_)) => return,
            Err(RecvError::Closed) => std::future::pending().await,
        }
    }
}
