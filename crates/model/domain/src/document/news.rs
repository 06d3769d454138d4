//! The owner's news is a [`Fact`](super::fact::Fact) whose first line gives its days: `[News] 2027-01-04/2027-01-10`.
//!
//! So it syncs and is exported like any fact, and a release that doesn't know the mark shows a note. The mark is a stored
//! format, and is the same in every language.

use jiff::civil::Date;

const MARK: &str = "[News]";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct News {
    /// The owner's words.
    pub text: String,
    /// The day from which words such as "on Thursday" are counted.
    pub written: Date,
    /// The last day on which it holds.
    pub until: Date,
}

impl News {
    /// Reads a fact's text. `None` if it is no news.
    pub fn of(marked: &str) -> Option<Self> {
        let (days, text) = marked.strip_prefix(MARK)?.split_once('\n')?;
        let (written, until) = days.split_once('/')?;
        Some(Self {
            text: text.trim().to_owned(),
            written: written.trim().parse().ok()?,
            until: until.trim().parse().ok()?,
        })
    }

    /// The text of its fact.
    pub fn marked(&self) -> String {
        format!("{MARK} {}/{}\n{}", self.written, self.until, self.text)
    }

    pub fn holds_on(&self, day: Date) -> bool {
        day <= self.until
    }
}
