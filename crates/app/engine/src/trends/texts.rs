//! A trend's figures as a sentence.

use domain::document::trend_source::SourceKind;
use trends::burst::USUAL_MIN;
use trends::{Period, Signal};

use crate::texts::TrendsTexts;

impl TrendsTexts {
    /// "Four times the usual: " and the sentence, for a ratio from 2.
    pub(crate) fn times_the_usual(self, ratio: f64, sentence: &str) -> String {
        self.with_multiple(&self.multiple(ratio.round().max(2.0)), sentence)
    }

    /// "Four times the usual: 212 accounts so far today, usually 53."
    pub(super) fn evidence(self, signal: &Signal, kind: SourceKind) -> String {
        if kind == SourceKind::Plugin {
            let t = self.root().catalogue;
            return signal.count.map_or_else(|| t.popular().to_owned(), |count| t.popular_with_count(count));
        }
        let Some(count) = signal.count else { return self.no_history().to_owned() };
        let amount = match kind {
            SourceKind::Mastodon | SourceKind::Hashtag => self.accounts(count),
            SourceKind::Bluesky | SourceKind::Plugin => self.posts(count),
            SourceKind::Feed => self.articles(count),
            SourceKind::HackerNews => self.submitters(count),
            SourceKind::Wikipedia => self.views(count),
        };
        let activity = match signal.period {
            Period::Total => return self.on_bluesky(&amount),
            Period::Today => self.today(&amount),
            Period::LastDay => self.last_day(&amount),
            Period::Hours(hours) => self.in_hours(hours, &amount),
        };
        let sentence = match signal.usual {
            None => self.usual_unknown(&activity),
            Some(usual) if usual < USUAL_MIN => self.usually_none(&activity),
            // with one decimal if it is small: 7 is nine times 0.8, not nine times 1
            Some(usual) if usual < 10.0 => self.usually(&activity, (usual * 10.0).round() / 10.0),
            Some(usual) => self.usually(&activity, usual.round()),
        };
        match signal.ratio().filter(|_| signal.rising) {
            Some(ratio) => self.times_the_usual(ratio, &sentence),
            None => sentence,
        }
    }
}
