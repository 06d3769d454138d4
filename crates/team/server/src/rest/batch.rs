//! Lets concurrent requests share a database round trip. Nothing is cached: a question is answered from a read that began after
//! it was asked.

use std::time::Duration;

use tokio::sync::{mpsc, oneshot};

use crate::error::{Code, Error};

const AT_ONCE: usize = 64;
/// A connection that went silent must not block everyone.
const TIMEOUT: Duration = Duration::from_secs(10);

type Waiting<Q, A> = (Q, oneshot::Sender<Result<A, Error>>);

#[derive(Debug)]
pub(super) struct Batcher<Q, A>(mpsc::Sender<Waiting<Q, A>>);

impl<Q: Send + 'static, A: Send + 'static> Batcher<Q, A> {
    /// `answer` returns one answer per question, in their order. The task ends when the batcher is dropped.
    pub(super) fn start<F>(answer: impl Fn(Vec<Q>) -> F + Send + 'static) -> Self
    where
        F: Future<Output = Result<Vec<A>, Error>> + Send + 'static,
    {
        let (sender, mut receiver) = mpsc::channel::<Waiting<Q, A>>(8 * AT_ONCE);
        tokio::spawn(async move {
            let mut waiting = Vec::new();
            while receiver.recv_many(&mut waiting, AT_ONCE).await > 0 {
                let (questions, replies): (Vec<_>, Vec<_>) = waiting.drain(..).unzip();
                let answers = tokio::time::timeout(TIMEOUT, answer(questions)).await;
                let mut answers = answers.unwrap_or_else(|_| Err(Code::Busy.into())).map(Vec::into_iter);
                for reply in replies {
                    let answer = answers.as_mut().map_err(|error| error.clone());
                    // fails only if the caller has gone
                    let _ = reply.send(answer.and_then(|rest| rest.next().ok_or(Code::Busy.into())));
                }
            }
        });
        Self(sender)
    }

    pub(super) async fn ask(&self, question: Q) -> Result<A, Error> {
        let (reply, answer) = oneshot::channel();
        self.0.send((question, reply)).await.map_err(|_| Code::Busy)?;
        answer.await.map_err(|_| Code::Busy)?
    }
}
