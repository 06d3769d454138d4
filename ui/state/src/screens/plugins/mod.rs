use contract::plugins::{BUILT_IN, FILE, PluginKind, PluginView};

use crate::i18n::CatalogueTexts;

impl CatalogueTexts {
    pub fn kind(self, kind: PluginKind) -> &'static str {
        match kind {
            PluginKind::Destination => self.kind_destination(),
            PluginKind::Shortener => self.kind_shortener(),
            PluginKind::TrendSource => self.kind_trend_source(),
            PluginKind::Step => self.kind_step(),
        }
    }

    /// A catalogue goes by its URL, because it chooses its own name.
    pub fn source(self, source: &str) -> String {
        match source {
            BUILT_IN => self.source_built_in().to_owned(),
            FILE => self.source_file().to_owned(),
            url => self.source_catalogue(url.trim_start_matches("https://").trim_end_matches("/index.json")),
        }
    }

    pub fn origin(self, plugin: &PluginView) -> String {
        let author = if plugin.source == BUILT_IN { String::new() } else { plugin.author.clone() };
        let parts = [self.version(&plugin.version), author, self.source(&plugin.source)];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ")
    }
}
