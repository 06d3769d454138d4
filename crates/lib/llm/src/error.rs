use egress::EgressError;

/// A failure of a model, its server or its download. The texts are details for the curious; they never hold a key.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("the URL is not a base URL")]
    BadUrl,
    #[error("{0}")]
    NotAllowed(String),
    #[error("{0}")]
    Unreachable(String),
    #[error("no answer in time")]
    Slow,
    #[error("{0}")]
    BadKey(String),
    #[error("{0}")]
    RateLimited(String),
    #[error("{0}")]
    WorkspaceKey(String),
    #[error("{0}")]
    NoCredit(String),
    /// The ChatGPT plan's limit, or the share of it that the user gave this app.
    #[error("{0}")]
    PlanUsedUp(String),
    /// The ChatGPT account's plan, workspace or region may not be used by other apps.
    #[error("{0}")]
    PlanIneligible(String),
    /// ChatGPT refused the access token. The login has ended, unless a refresh still succeeds.
    #[error("{0}")]
    LoginEnded(String),
    /// None of the model's providers at OpenRouter meets the data policy of the request or the account.
    #[error("{0}")]
    DataPolicy(String),
    /// OpenRouter's free requests for today.
    #[error("{0}")]
    DailyLimit(String),
    #[error("{0}")]
    Blocked(String),
    #[error("{0}")]
    Forbidden(String),
    #[error("{0}")]
    NotChat(String),
    #[error("the stream ended before the answer did")]
    Interrupted,
    #[error("{0}")]
    ContextFull(String),
    #[error("{0}")]
    UnknownModel(String),
    #[error("{0}")]
    NoVision(String),
    #[error("{0}")]
    NoTools(String),
    #[error("the model wrote a tool call that its server didn't recognise")]
    UnparsedToolCall,
    #[error("{0}")]
    Refused(String),
    #[error("{0}")]
    BadAnswer(String),
    #[error("{0}")]
    DidNotStart(String),
    #[error("{0}")]
    Download(String),
    #[error("the checksum differs")]
    Checksum,
    #[error(transparent)]
    Disk(#[from] std::io::Error),
}

impl From<EgressError> for Error {
    fn from(error: EgressError) -> Self {
        match error {
            _ if error.refused_here() => Self::NotAllowed(error.to_string()),
            EgressError::Timeout { sent: true, .. } => Self::Slow,
            EgressError::Io { sent: true, .. } => Self::Interrupted,
            EgressError::TooLarge { .. } | EgressError::BadJson { .. } => Self::BadAnswer(error.to_string()),
            _ => Self::Unreachable(error.to_string()),
        }
    }
}

impl Error {
    /// Whether the model may have worked on the request, so that its tokens count.
    pub const fn may_cost(&self) -> bool {
        matches!(self, Self::Slow | Self::Interrupted | Self::BadAnswer(_) | Self::UnparsedToolCall)
    }
}
