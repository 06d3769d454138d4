//! Remembers what a site's pages said, so that reading them again can tell the user's corrections from the site's changes.

use contract::ApiError;
use contract::facts::FactSaved;
use contract::website::ProposedFact;
use domain::Reject;
use domain::document::fact::Fact;
use domain::document::website_reading::{PageReading, UnreadPage, WebsiteReading};
use domain::document::{Body as _, Typed};
use domain::id::PersonaId;
use engine_core::blocking::blocking;
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use website::corrections::{Reading, carried_over, reading};

/// The readings of the facts that come from a page.
pub(super) fn of_facts(facts: &[ProposedFact]) -> Vec<PageReading> {
    let pages = facts.iter().filter(|fact| !fact.url.trim().is_empty());
    pages.map(|fact| PageReading { url: fact.url.trim().to_owned(), lines: reading(fact.text.trim()) }).collect()
}

/// Notes that a fact was replaced with a page's plain text. Otherwise, that text would pass for the user's correction.
pub async fn note_replaced(engine: &Engine, persona: PersonaId, url: &str, text: &str) -> Result<(), ApiError> {
    let mut readings = Readings::load(engine, persona).await?;
    if readings.has(url) {
        readings.put(PageReading { url: url.to_owned(), lines: reading(text.trim()) });
        readings.save(engine).await?;
    }
    Ok(())
}

/// One persona's document while it is changed.
#[derive(Debug)]
pub(super) struct Readings {
    stored: WebsiteReading,
    pub pages: Vec<PageReading>,
    pub unread: Vec<UnreadPage>,
}

impl Readings {
    pub async fn load(engine: &Engine, persona: PersonaId) -> Result<Self, ApiError> {
        let stored = engine.document::<WebsiteReading>(WebsiteReading::id_of(persona)).await?;
        let stored = stored.map_or_else(|| WebsiteReading::blank(persona), |stored| stored.text);
        Ok(Self { pages: stored.pages.clone(), unread: stored.unread.clone(), stored })
    }

    pub fn has(&self, url: &str) -> bool {
        self.pages.iter().any(|page| page.url == url)
    }

    /// What the page said when the document was loaded.
    pub fn earlier(&self, url: &str) -> Vec<Reading> {
        self.stored.pages.iter().filter(|page| page.url == url).map(|page| page.lines.clone()).collect()
    }

    /// A known page keeps its place, so that the pages are read in the same order each time.
    pub fn put(&mut self, page: PageReading) {
        let place = self.pages.iter().position(|known| known.url == page.url);
        self.pages.retain(|known| known.url != page.url);
        self.pages.insert(place.unwrap_or(self.pages.len()), page);
    }

    /// Saves a page's `new` fact in place of its `earlier` one, whose title and corrections stay.
    pub async fn save_fact(&self, call: &Call, new: Fact, earlier: Option<Typed<Fact>>) -> Result<FactSaved, ApiError> {
        let Some(old) = earlier.as_ref().map(|earlier| earlier.text.clone()) else {
            return crate::facts::commands::save(call, new, None).await;
        };
        let readings = self.earlier(&old.source);
        let merged = blocking(move || {
            let merged = carried_over(&readings, &old.text, &new.text);
            let is_usable = !merged.trim().is_empty() && !Fact::is_too_long(&merged);
            Fact { text: if is_usable { merged } else { new.text }, ..old }
        });
        crate::facts::commands::save(call, merged.await?, earlier).await
    }

    /// Call it after the facts are saved: a fact that is older than its reading would pass for a correction.
    ///
    /// Returns the number that undoes it, if anything changed.
    pub async fn save(self, engine: &Engine) -> Result<Option<u64>, ApiError> {
        let changed = WebsiteReading { persona: self.stored.persona, pages: self.pages, unread: self.unread };
        let changed = changed.checked().map_err(|error| Reject::Field { error })?;
        if changed == self.stored {
            return Ok(None);
        }
        Ok(engine.save_document(changed.derived_id(), &changed, Some(&self.stored)).await?.1)
    }
}
