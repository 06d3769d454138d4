//! Refusals that need their own advice. They are derived from the stored status and text, so older clients can still read the job.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Refusal {
    /// The account has recently posted the same text.
    Duplicate,
    /// The app has used up its quota for the billing period.
    UsageCap,
    /// The app has no prepaid credits left.
    NoCredits,
    Other,
}

impl Refusal {
    /// Classifies a [`Reason::RefusedByNetwork`](super::Reason::RefusedByNetwork). An ordinary rate limit is never stored as a
    /// refusal, so 429 means a cap here.
    pub fn of(status: u16, detail: &str) -> Self {
        match status {
            402 => Self::NoCredits,
            429 => Self::UsageCap,
            403 if detail.to_lowercase().contains("duplicate") => Self::Duplicate,
            _ => Self::Other,
        }
    }
}
