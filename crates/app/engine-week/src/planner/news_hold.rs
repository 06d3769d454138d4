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

/// Stands for all that the post says now.
fn shown_by(entry: &Entry, files: &FileTexts) -> ContentHash {
    ContentHash::of_request(shown::statements(&entry.post.draft, files).as_bytes())
}

impl Hold {
    /// The news that the finding quotes, if it is this hold of a post that shows this `now`.
    fn news(self, finding: &Finding, now: impl Fn() -> ContentHash) -> Option<&String> {
        match (self, finding) {
            (Self::Corrected, Finding::NewsCorrected { news, shown }) if *shown == now() => Some(news),
            (Self::Removed, Finding::NewsRemoved { news }) => Some(news),
            _ => None,
        }
    }

    /// Holds the post as it is now, and quotes the `news`. Returns what undoes it.
    #[boxed::boxed]
    pub(super) async fn put_on(self, engine: &Engine, entry: &Entry, news: &str) -> Result<Option<u64>, ApiError> {
        let shown = shown_by(entry, &engine.file_texts(&entry.post.draft.images()).await?);
        let quoted = shortened(news, QUOTED_MAX);
        let hold = match self {
            Self::Corrected => Finding::NewsCorrected { news: quoted.clone(), shown },
            Self::Removed => Finding::NewsRemoved { news: quoted.clone() },
        };
        let is_earlier = |finding: &Finding| confirms(finding, &quoted) || self.news(finding, || shown).is_some();
        Findings::of(entry).change(engine, is_earlier, vec![hold]).await
    }

    fn quoted<'a>(self, entry: &'a Entry, files: &FileTexts) -> Option<&'a String> {
        entry.findings().filter_map(|finding| self.news(finding, || shown_by(entry, files))).last()
    }

    /// The news that it quotes, if the post has this hold and nobody has confirmed it.
    pub(super) fn open<'a>(self, entry: &'a Entry, files: &FileTexts) -> Option<&'a String> {
        self.quoted(entry, files).filter(|quoted| !entry.findings().any(|finding| confirms(finding, quoted)))
    }

    /// A removal makes an earlier correction pointless.
    pub(super) fn warning(engine: &Engine, entry: &Entry, files: &FileTexts) -> Option<PlanWarning> {
        let t = engine.texts().questions;
        if entry.findings().any(|finding| matches!(finding, Finding::ReviewGone { .. })) {
            let why = Why::ReviewGone { reason: t.review_outdated().to_owned() };
            return Some(PlanWarning { why, words: None, fix: None, confirmed: false });
        }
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
