//! Who caused a request to the model. A ChatGPT plan may be spent only by its owner, and in the background only with consent.
//!
//! The cause belongs to the task, so no caller passes it on or can leave it out. A command sets [`Cause::User`], and a rule sets
//! its own. Everything else, a spawned task too, counts as [`Cause::Other`] until it says otherwise with [`Cause::scope`].

tokio::task_local! {
    static CAUSE: Cause;
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// The user asked, in the window or on the command line.
    User,
    /// The user's own timer or rule.
    Background,
    /// A colleague, a message, a webhook or an agent.
    Other,
}

impl Cause {
    pub fn current() -> Self {
        CAUSE.try_with(|cause| *cause).unwrap_or(Self::Other)
    }

    /// Runs `work` with this cause.
    pub fn scope<F: Future>(self, work: F) -> impl Future<Output = F::Output> {
        CAUSE.scope(self, work)
    }
}
