//! Figures of posts and accounts: collecting, storing, sharing and summing them up (ADR 86, ADR 87).

mod background;
mod collect;
mod edit;
mod history;
mod imports;
mod insights;
mod link;
mod query;
mod search;
mod share;
mod status;
mod sums;
mod tables;
mod write;

use analytics::definitions::DEFINITIONS;
use contract::analytics::Definition;
use contract::program::Language;
use domain::network::descriptor::Words;

pub(crate) use self::background::keep;
pub(crate) use self::share::share_quietly;
pub(crate) use self::tables::{Changes, StoredDay};
pub(crate) use self::write::{Import, Readings};
use crate::engine::Engine;

impl Engine {
    pub(crate) async fn has_metrics(&self) -> Result<bool, contract::ApiError> {
        Ok(!self.metric_rows("SELECT 1 FROM bulk_metric_day LIMIT 1", Vec::new(), |_| Ok(())).await?.is_empty())
    }

    fn metric_words(&self, words: Words) -> String {
        match self.settings().language {
            Language::English => words.en,
            Language::German => words.de,
        }
        .to_owned()
    }

    fn metric_definitions(&self) -> Vec<Definition> {
        let translated = |definition: &analytics::definitions::Definition| Definition {
            figure: definition.figure.to_owned(),
            name: self.metric_words(definition.name),
            text: self.metric_words(definition.text),
        };
        DEFINITIONS.iter().map(translated).collect()
    }
}
