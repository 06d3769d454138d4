//! Remembers what a site's pages said, so that reading them again can tell the user's corrections from the site's changes.
//!
//! The readings stay on this computer. Elsewhere, a new reading replaces the fact.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use contract::ApiError;
use contract::website::{PersonaProposal, ProposedFact};
use domain::document::fact::Fact;
use domain::id::PersonaId;
use engine_core::blocking::blocking;
use engine_core::engine::Engine;
use website::corrections::{Reading, carried_over, reading};

/// The one before the last is needed after an undo.
const READINGS_MAX: usize = 2;

/// The last proposal's key and its pages by URL, before the user corrected them in the review.
#[derive(Debug, Default)]
struct LastProposal(Mutex<(String, BTreeMap<String, Reading>)>);

fn last_proposal(engine: &Engine) -> MutexGuard<'_, (String, BTreeMap<String, Reading>)> {
    engine.state::<LastProposal>().0.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(super) fn remember(engine: &Engine, proposal: &PersonaProposal) {
    let pages = proposal.facts.iter().map(|fact| (fact.url.clone(), reading(fact.text.trim())));
    *last_proposal(engine) = (proposal.key.clone(), pages.collect());
}

/// The accepted readings of one persona's pages.
#[derive(Debug)]
pub(super) struct Readings {
    setting: String,
    /// By URL, the newest first.
    pages: BTreeMap<String, Vec<Reading>>,
}

impl Readings {
    pub async fn load(engine: &Engine, persona: PersonaId) -> Result<Self, ApiError> {
        let setting = format!("website_readings/{persona}");
        let pages = engine.setting(&setting).await?.unwrap_or_default();
        Ok(Self { setting, pages })
    }

    /// The `new` text of a stored fact's page, with the corrections that were made to the fact.
    pub async fn corrected(&self, stored: &Fact, new: String) -> Result<String, ApiError> {
        let earlier = self.pages.get(&stored.source).cloned().unwrap_or_default();
        let stored = stored.text.clone();
        blocking(move || {
            let merged = carried_over(&earlier, &stored, &new);
            if merged.trim().is_empty() || Fact::is_too_long(&merged) { new } else { merged }
        })
        .await
    }

    /// Adds an accepted page as it was proposed under `key`. If another process proposed it, only its accepted text is known.
    pub fn add(&mut self, engine: &Engine, key: &str, accepted: &ProposedFact) {
        let url = accepted.url.trim();
        if url.is_empty() {
            return;
        }
        let (last_key, proposed) = &*last_proposal(engine);
        let read = proposed.get(url).filter(|_| last_key == key).cloned();
        let read = read.unwrap_or_else(|| reading(accepted.text.trim()));
        let known = self.pages.entry(url.to_owned()).or_default();
        known.retain(|earlier| *earlier != read);
        known.insert(0, read);
        known.truncate(READINGS_MAX);
    }

    pub async fn save(&self, engine: &Engine) -> Result<(), ApiError> {
        if self.pages.is_empty() { Ok(()) } else { engine.put_setting(&self.setting, &self.pages).await }
    }
}
