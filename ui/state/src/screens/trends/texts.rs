use domain::document::trend_source::SourceKind;

use crate::i18n::TrendsTexts;

impl TrendsTexts {
    pub fn kind(&self, kind: SourceKind) -> &'static str {
        match kind {
            SourceKind::Feed => self.kind_feed(),
            SourceKind::Mastodon => self.kind_mastodon(),
            SourceKind::Hashtag => self.kind_hashtag(),
            SourceKind::Bluesky => self.kind_bluesky(),
            SourceKind::HackerNews => self.kind_hacker_news(),
            SourceKind::Wikipedia => self.kind_wikipedia(),
            SourceKind::Plugin => self.root().catalogue.plugin(),
        }
    }

    pub fn kind_hint(&self, kind: SourceKind) -> &'static str {
        match kind {
            SourceKind::Feed => self.kind_hint_feed(),
            SourceKind::Mastodon => self.kind_hint_mastodon(),
            SourceKind::Hashtag => self.kind_hint_hashtag(),
            SourceKind::Bluesky => self.kind_hint_bluesky(),
            SourceKind::HackerNews => self.kind_hint_hacker_news(),
            SourceKind::Wikipedia => self.kind_hint_wikipedia(),
            SourceKind::Plugin => self.root().catalogue.trend_hint(),
        }
    }
}
