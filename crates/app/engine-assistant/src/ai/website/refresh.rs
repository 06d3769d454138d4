//! Reads a persona's website again, and lists its unread pages.

use std::collections::HashSet;

use contract::ApiError;
use contract::website::{ProposedFact, WebsiteProblem};
use contract::website_pages::{GetWebsite, PageChange, RefreshWebsite, WebsiteRefreshed, WebsiteView};
use domain::Reject;
use domain::document::fact::Fact;
use domain::document::website::Website;
use domain::document::website_reading::{UnreadPage, UnreadReason};
use domain::id::PersonaId;
use domain::team::Right;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use url::Url;
use website::corrections::changes;
use website::links;

use super::accept::{self, Accepting};
use super::propose::{self, Images};
use super::readings::{self, Readings};
use crate::ai::jobs::Job;

#[handler]
async fn get_website(call: &Call, GetWebsite { persona }: GetWebsite) -> Result<Option<WebsiteView>, ApiError> {
    let engine = &*call.engine;
    let Some(url) = site_url(engine, persona).await? else { return Ok(None) };
    let readings = Readings::load(engine, persona).await?;
    let sources = sources(engine, persona).await?;
    let pages = readings.pages.into_iter().map(|page| page.url);
    let (read, left_out): (Vec<String>, Vec<String>) = pages.partition(|url| sources.contains(url));
    let left_out = left_out.into_iter().map(|url| UnreadPage { url, reason: UnreadReason::LeftOut });
    let was_added = |page: &UnreadPage| {
        matches!(page.reason, UnreadReason::NotChosen | UnreadReason::BlankForm) && sources.contains(&page.url)
    };
    let mut seen = HashSet::new();
    let unread = left_out.chain(readings.unread).filter(|page| !was_added(page) && seen.insert(page.url.clone()));
    Ok(Some(WebsiteView { url, read, unread: unread.collect() }))
}

#[handler]
async fn refresh_website(call: &Call, command: RefreshWebsite) -> Result<WebsiteRefreshed, ApiError> {
    let engine = &*call.engine;
    let RefreshWebsite { persona, add, job } = command;
    let url = site_url(engine, persona).await?.ok_or(Reject::NotFound)?;
    if engine.team.is_some() && !engine.may(Right::Personas).await? {
        return Err(Reject::NotPermitted.into());
    }
    let home = links::typed(&url).ok_or(WebsiteProblem::BadUrl)?;
    let sources = sources(engine, persona).await?;
    let pages = Readings::load(engine, persona).await?.pages.into_iter().map(|page| page.url);
    let kept: Vec<String> = pages.filter(|url| sources.contains(url)).collect();
    let mut wanted: Vec<Url> = kept.iter().filter_map(|url| links::resolve(url, None)).collect();
    wanted.extend(propose::added_pages(&add)?);

    let job = Job::begin(engine, job)?;
    let found = job.run(Box::pin(propose::from_site(call, &job, &home, wanted, Images::Skip))).await?;
    let unread = found.unread();
    let failed = failures(&kept, &add, &found.proposal.facts, &unread);

    let _alone = engine.state::<Accepting>().0.lock().await;
    let mut readings = Readings::load(engine, persona).await?;
    let mut refreshed = WebsiteRefreshed { changes: Vec::new(), failed, undo: Vec::new() };
    for page in &found.proposal.facts {
        let is_asked_for = add.iter().any(|url| is_same_page(url, &page.url));
        let new = accept::fact(persona, page, &found.proposal.name);
        if let Some((change, undo)) = Box::pin(update(call, &readings, persona, new, is_asked_for)).await? {
            refreshed.changes.push(change);
            refreshed.undo.push(undo);
        }
    }
    readings::of_facts(&found.proposal.facts).into_iter().for_each(|page| readings.put(page));
    readings.unread = unread;
    refreshed.undo.extend(readings.save(engine).await?);
    refreshed.undo.reverse();
    Ok(refreshed)
}

async fn site_url(engine: &Engine, persona: PersonaId) -> Result<Option<String>, ApiError> {
    engine.live_persona(persona).await?;
    let site = engine.document::<Website>(Website::id_of(persona)).await?;
    Ok(site.map(|site| site.text.url).filter(|url| !url.is_empty()))
}

async fn sources(engine: &Engine, persona: PersonaId) -> Result<HashSet<String>, ApiError> {
    Ok(crate::facts::stored(engine, persona).await?.into_iter().map(|fact| fact.text.source).collect())
}

/// The fact with the structured data differs from the home page's only by its fragment.
fn is_same_page(one: &str, other: &str) -> bool {
    let key = |url: &str| (links::typed(url).map(|url| links::identity(&url)), url.contains('#'));
    key(one) == key(other)
}

/// The pages that have a fact (`kept`) or were to be added, and that gave none now.
fn failures(kept: &[String], add: &[String], found: &[ProposedFact], unread: &[UnreadPage]) -> Vec<UnreadPage> {
    let failure = |url: &String| unread.iter().find(|page| is_same_page(&page.url, url)).cloned();
    let lost = kept.iter().filter(|url| found.iter().all(|fact| fact.url != **url));
    // without a failure, it has moved
    let lost =
        lost.map(|url| failure(url).unwrap_or_else(|| UnreadPage { url: url.clone(), reason: UnreadReason::NotFound }));
    lost.chain(add.iter().filter(|url| !kept.contains(url)).filter_map(failure)).collect()
}

/// Saves one page's fact, unless the user left it out. Returns what that changed, and the number that undoes it.
async fn update(
    call: &Call,
    readings: &Readings,
    persona: PersonaId,
    new: Fact,
    is_asked_for: bool,
) -> Result<Option<(PageChange, u64)>, ApiError> {
    let engine = &*call.engine;
    let earlier = crate::facts::stored(engine, persona).await?.into_iter().find(|old| old.text.source == new.source);
    let is_new = earlier.is_none();
    if is_new && readings.has(&new.source) && !is_asked_for {
        return Ok(None);
    }
    let before = earlier.as_ref().map(|earlier| earlier.text.text.clone()).unwrap_or_default();
    let saved = readings.save_fact(call, new, earlier).await?;
    let Some(undo) = saved.undo else { return Ok(None) };
    let after = engine.document::<Fact>(saved.fact.id).await?.ok_or(Reject::NotFound)?.text;
    let lines = changes(&readings.earlier(&after.source), &before, &after.text);
    let change = PageChange {
        fact: saved.fact.id,
        title: after.title,
        url: after.source,
        is_new,
        added: lines.added,
        removed: lines.removed,
        overruled: lines.overruled,
    };
    Ok(Some((change, undo)))
}
