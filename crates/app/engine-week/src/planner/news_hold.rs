//! Holds a whole post whose news has changed, because code can't tell which of its words tell of that news.

use assistant::shortened;
use contract::ApiError;
use contract::plan_warnings::{PlanWarning, Why};
use domain::document::draft_checks::Finding;
use domain::hash::ContentHash;
use domain::shown::{self, FileTexts};
use engine_core::engine::Engine;

use super::findings::Findings;
use super::stored::Entry;

/// Characters of the news that a warning quotes.
const QUOTED_MAX: usize = 300;

/// A person settles either by confirming it.
#[derive(Debug, Clone, Copy)]
pub(super) enum Hold {
    /// It lasts while the post shows the same words.
    Corrected,
    /// It outlasts edits, and ends when the post is rewritten.
    Removed,
}

impl Hold {
    /// Its note is filed under the words that it lasts for, apart from the proposal's findings.
    fn place(self, entry: &Entry, files: &FileTexts) -> Findings {
        let subject = match self {
            Self::Corrected => format!("corrected\0{}", shown::statements(&entry.post.draft, files)),
            Self::Removed => format!("removed\0{}", entry.proposal.text),
        };
        Findings { proposal: ContentHash::of_request(subject.as_bytes()), ..Findings::of(entry) }
    }

    /// Holds the post as it is now, and quotes the `news`. Returns what undoes it, newest first.
    #[boxed::boxed]
    pub(super) async fn put_on(self, engine: &Engine, entry: &Entry, news: &str) -> Result<Vec<u64>, ApiError> {
        let files = engine.file_texts(&entry.post.draft.images()).await?;
        let quoted = shortened(news, QUOTED_MAX);
        let is_earlier = |finding: &Finding| confirms(finding, &quoted);
        let asked_again = Findings::of(entry).change(engine, is_earlier, Vec::new()).await?;
        let held =
            self.place(entry, &files).change(engine, |_| true, vec![Finding::Outdated { words: quoted }]).await?;
        Ok(held.into_iter().chain(asked_again).collect())
    }

    fn quoted<'a>(self, entry: &'a Entry, files: &FileTexts) -> Option<&'a String> {
        let place = self.place(entry, files).proposal;
        entry.notes.iter().rev().find_map(|note| match &note.finding {
            Finding::Outdated { words } if note.proposal == place => Some(words),
            _ => None,
        })
    }

    /// The news that it quotes, if the post has this hold and nobody has confirmed it.
    pub(super) fn open<'a>(self, entry: &'a Entry, files: &FileTexts) -> Option<&'a String> {
        self.quoted(entry, files).filter(|quoted| !entry.findings().any(|finding| confirms(finding, quoted)))
    }

    /// A removal makes an earlier correction pointless.
    pub(super) fn warning(engine: &Engine, entry: &Entry, files: &FileTexts) -> Option<PlanWarning> {
        let t = engine.texts().questions;
        let mut holds = [Self::Removed, Self::Corrected].into_iter();
        let (hold, quoted) = holds.find_map(|hold| Some((hold, hold.quoted(entry, files)?)))?;
        let reason = match hold {
            Self::Corrected => t.news_corrected(quoted),
            Self::Removed => t.news_removed(quoted),
        };
        let confirmed = hold.open(entry, files).is_none();
        Some(PlanWarning { why: Why::Note { reason }, words: Some(quoted.clone()), fix: None, confirmed })
    }
}

fn confirms(finding: &Finding, quoted: &str) -> bool {
    matches!(finding, Finding::Confirmed { words, .. } if words == quoted)
}
