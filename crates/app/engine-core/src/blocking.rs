//! Starts tasks. Tokio compiles its task machinery again for each type of future or closure, so these erase the type first.

use std::any::Any;

use contract::ApiError;
use futures::future::BoxFuture;
use tokio::task::JoinHandle;

use crate::errors::internal;

type Output = Box<dyn Any + Send>;

/// Starts `work` at once, on a thread that may block. A panic becomes an internal error.
pub fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> impl Future<Output = Result<T, ApiError>> {
    join(start(Box::new(|| Box::new(work()))))
}

fn start(work: Box<dyn FnOnce() -> Output + Send>) -> JoinHandle<Output> {
    tokio::task::spawn_blocking(work)
}

async fn join<T: 'static>(task: JoinHandle<Output>) -> Result<T, ApiError> {
    match task.await {
        Ok(output) => match output.downcast() {
            Ok(output) => Ok(*output),
            Err(_) => unreachable!("`blocking` boxed a value of this type"),
        },
        Err(error) => Err(internal(&error)),
    }
}

/// A task that outlives its caller. [`Host::spawn`](crate::host::Host::spawn) also ends it with the program.
pub fn spawn(work: impl Future<Output = ()> + Send + 'static) -> JoinHandle<()> {
    tokio::spawn::<BoxFuture<'static, ()>>(Box::pin(work))
}
