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

    /// What happened and what to do, in English. `None` for [`Refusal::Other`].
    pub fn english(self, network: &str) -> Option<String> {
        Some(match self {
            Self::Duplicate => format!(
                "{network} refused this as a duplicate: the account recently posted the same text. Check the account, then change the text or skip this post."
            ),
            Self::UsageCap => format!(
                "{network} says that your app has reached its usage cap. Raise the cap in the developer console or wait for the next billing period, then try again."
            ),
            Self::NoCredits => format!(
                "{network} says that your app is out of credits. Add credits in the developer console, then try again."
            ),
            Self::Other => return None,
        })
    }

    /// As [`Refusal::english`], in German.
    pub fn german(self, network: &str) -> Option<String> {
        Some(match self {
            Self::Duplicate => format!(
                "{network} hat den Beitrag als Duplikat abgelehnt: Das Konto hat denselben Text vor Kurzem veröffentlicht. Sehen Sie dort nach, und ändern Sie den Text oder lassen Sie den Beitrag aus."
            ),
            Self::UsageCap => format!(
                "{network} meldet, dass Ihre App ihr Nutzungslimit erreicht hat. Erhöhen Sie es in der Entwicklerkonsole oder warten Sie auf den nächsten Abrechnungszeitraum, und versuchen Sie es dann erneut."
            ),
            Self::NoCredits => format!(
                "{network} meldet, dass Ihre App kein Guthaben mehr hat. Laden Sie es in der Entwicklerkonsole auf und versuchen Sie es dann erneut."
            ),
            Self::Other => return None,
        })
    }
}
