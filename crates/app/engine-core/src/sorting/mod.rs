//! Sorts incoming messages on this computer, and watches for bursts of replies (`docs/inbox-sorting.md`).

mod bursts;

use std::collections::BTreeMap;

use contract::ApiError;
use domain::sorting::{Category, Reason, Sorting};
use meaning::sort::{Examples, Message, Signal};

use crate::engine::Engine;

/// The latest corrections that are learned from.
const CORRECTIONS_MAX: usize = 300;

#[derive(Debug)]
pub struct Sorter {
    examples: Examples<Category>,
    /// The latest correction of each handle's messages.
    senders: BTreeMap<String, Category>,
}

impl Engine {
    pub async fn sorter(&self) -> Result<Sorter, ApiError> {
        let corrected = self.corrected_messages(CORRECTIONS_MAX).await?;
        let examples = Examples::new(corrected.iter().map(|(text, _, category)| (text.as_str(), *category)));
        let senders = corrected.into_iter().rev().map(|(_, handle, category)| (handle, category));
        Ok(Sorter { examples, senders: senders.filter(|(handle, _)| !handle.is_empty()).collect() })
    }
}

impl Sorter {
    pub fn sort(&self, text: &str, handle: &str) -> Sorting {
        let message = Message::new(text);
        if let Some((category, words)) = self.examples.category(&message) {
            return Sorting { category, reason: Reason::Learned { words } };
        }
        let (category, reason) = match message.signal() {
            _ if self.senders.get(handle) == Some(&Category::Spam) => (Category::Spam, Reason::Sender),
            Some(Signal::Spam(words)) => (Category::Spam, Reason::Words { words }),
            Some(Signal::Complaint(words)) => (Category::Complaint, Reason::Words { words }),
            Some(Signal::Question) => (Category::NeedsAnswer, Reason::Question),
            Some(Signal::Request(words)) => (Category::NeedsAnswer, Reason::Words { words }),
            Some(Signal::Praise(words)) => (Category::Praise, Reason::Words { words }),
            None => (Category::Other, Reason::NoMatch),
        };
        Sorting { category, reason }
    }
}
