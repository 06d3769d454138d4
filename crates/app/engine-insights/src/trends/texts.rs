//! A trend's figures as a sentence.

use domain::document::trend_source::SourceKind;
use engine_core::texts::TrendsTexts;
use trends::burst::USUAL_MIN;
use trends::{Period, Signal};

/// "Four times the usual: " and the sentence, for a ratio from 2.
pub(crate) fn times_the_usual(t: TrendsTexts, ratio: f64, sentence: &str) -> String {
    t.with_multiple(&t.multiple(ratio.round().max(2.0)), sentence)
}

/// "Four times the usual: 212 accounts so far today, usually 53."
pub(super) fn evidence(t: TrendsTexts, signal: &Signal, kind: SourceKind) -> String {
    if kind == SourceKind::Plugin {
        let t = t.root().catalogue;
        return signal.count.map_or_else(|| t.popular().to_owned(), |count| t.popular_with_count(count));
    }
    let Some(count) = signal.count else { return t.no_history().to_owned() };
    let amount = match kind {
        SourceKind::Mastodon | SourceKind::Hashtag => t.accounts(count),
        SourceKind::Bluesky | SourceKind::Plugin => t.posts(count),
        SourceKind::Feed => t.articles(count),
        SourceKind::HackerNews => t.submitters(count),
        SourceKind::Wikipedia => t.views(count),
    };
    let activity = match signal.period {
        Period::Total => return t.on_bluesky(&amount),
        Period::Today => t.today(&amount),
        Period::LastDay => t.last_day(&amount),
        Period::Hours(hours) => t.in_hours(hours, &amount),
    };
    let sentence = match signal.usual {
        None => t.usual_unknown(&activity),
        Some(usual) if usual < USUAL_MIN => t.usually_none(&activity),
        // with one decimal if it is small: 7 is nine times 0.8, not nine times 1
        Some(usual) if usual < 10.0 => t.usually(&activity, (usual * 10.0).round() / 10.0),
        Some(usual) => t.usually(&activity, usual.round()),
    };
    match signal.ratio().filter(|_| signal.rising) {
        Some(ratio) => times_the_usual(t, ratio, &sentence),
        None => sentence,
    }
}
