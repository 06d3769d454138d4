//! Turns what a site or a text says into a proposal. It stores nothing.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::program::Language;
use contract::website::{PersonaProposal, PersonaProposed, ProposePersona, ProposedFact, SkippedPage, WebsiteProblem};
use contract::website_pages::{ReadWebsite, WebsiteRead};
use domain::Reject;
use domain::document::audience::Audience;
use domain::document::persona_brand::PersonaBrand;
use domain::document::website::Website;
use domain::document::website_reading::{UnreadPage, UnreadReason};
use domain::document::{Body as _, FieldError, Problem, field};
use domain::people::Persona;
use domain::queue::{Day, Queue, Slot};
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_core::texts::texts;
use jiff::civil::{Date, Time, time};
use url::Url;
use website::structured::{Business, Labels};
use website::{Page, colours, links, logo, page_state, profile, social, topics};

use super::crawl::{self, Reader, Site};
use super::found::Found;
use super::{audience_id, bio, free_accounts, highlights, personas, pictures, profiles};
use crate::ai::State;
use crate::ai::jobs::Job;

/// Bytes of one fact and of all. The proposal must fit into one request of the window.
const FACT_BYTES: usize = 100_000;
const FACTS_BYTES: usize = 600_000;
/// Characters of a profile's bio, whose short lines are no headings.
const BIO_MAX: usize = 256;
const SLOT_TIME: Time = time(10, 0, 0, 0);

/// Whether the logo, the colours and the photos are looked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Images {
    Load,
    Skip,
}

#[handler]
async fn propose_persona(call: &Call, command: ProposePersona) -> Result<PersonaProposed, ApiError> {
    let ProposePersona { url, text, persona, job } = command;
    Ok(Box::pin(propose(call, ReadWebsite { url, text, persona, job, ..ReadWebsite::default() })).await?.into())
}

#[handler]
async fn read_website(call: &Call, command: ReadWebsite) -> Result<WebsiteRead, ApiError> {
    Ok(Box::pin(propose(call, command)).await?.into())
}

async fn propose(call: &Call, command: ReadWebsite) -> Result<Found, ApiError> {
    let named = call.for_persona(command.persona).await?.chosen;
    let job = State::of(&call.engine).jobs.begin(command.job)?;
    let handle = ReadWebsite::profile_name(&command.url);
    let mut proposed = if command.text.trim().is_empty() {
        if handle.is_some() {
            let message = "Sendoff can’t read a social profile. Paste its bio as the text instead.".to_owned();
            return Err(ApiError { message, ..WebsiteProblem::Blocked.into() });
        }
        let url = links::typed(&command.url).ok_or(WebsiteProblem::BadUrl)?;
        let wanted = added_pages(&command.add)?;
        let images = if command.skip_images { Images::Skip } else { Images::Load };
        job.run(Box::pin(from_site(call, &job, &url, wanted, images))).await?
    } else {
        let text =
            field::text("text", &command.text, ReadWebsite::TEXT_MAX).map_err(|error| Reject::Field { error })?;
        let (t, is_bio) = (call.engine.texts(), handle.is_some() || command.url.trim().is_empty());
        let title = if is_bio { t.questions.bio() } else { t.website.pasted_text() };
        blocking(move || from_text(&text, title)).await??
    };
    if let Some(handle) = handle.filter(|_| proposed.proposal.name.is_empty()) {
        proposed.proposal.name = feeds::one_line(handle, Persona::NAME_MAX);
    }
    proposed.proposal.guessed_name.clone_from(&proposed.proposal.name);
    if handle.is_some() {
        proposed.profiles = profiles::of_links(links::typed(&command.url).as_slice(), "");
    }
    Box::pin(complete(&call.engine, &mut proposed.proposal, named.as_deref())).await?;
    Ok(proposed)
}

/// The URLs of a request's `add`.
pub(super) fn added_pages(urls: &[String]) -> Result<Vec<Url>, ApiError> {
    let limit = PersonaProposal::FACTS_MAX;
    if urls.len() > limit {
        return Err(Reject::Field { error: FieldError::new("add", Problem::TooMany { limit }) }.into());
    }
    urls.iter().map(|url| links::typed(url).ok_or_else(|| WebsiteProblem::BadUrl.into())).collect()
}

fn from_text(text: &str, title: &str) -> Result<Found, WebsiteProblem> {
    let header = bio::Header::of(text);
    let text = profile::pasted(header.as_ref().map_or(text, |header| &header.rest));
    if !text.contains(char::is_alphanumeric) {
        return Err(WebsiteProblem::Empty);
    }
    let is_bio = text.chars().count() <= BIO_MAX && !text.contains("# ") && !text.contains("\n\n");
    let name = match &header {
        Some(header) => feeds::one_line(&header.name, Persona::NAME_MAX),
        None if is_bio => profile::name_in_text(bio::opening(&text)),
        None => bio::without_handle(&profile::name_in_text(&text)).to_owned(),
    };
    let mentioned = bio::own_mention(&text, &name).filter(|_| is_bio);
    let handle = header.as_ref().and_then(|header| header.handle).or(mentioned).unwrap_or_default().to_owned();
    let pinned = bio::place(&text).filter(|_| is_bio);
    let paragraph = profile::first_paragraph(&text);
    let proposal = PersonaProposal {
        description: if paragraph.is_empty() && is_bio { bio::description(&text, &name).to_owned() } else { paragraph },
        language: language("", &text),
        region: pinned.map_or_else(|| profile::town(&text), |place| feeds::one_line(place, Audience::NAME_MAX)),
        topics: if is_bio { Vec::new() } else { topics::of_text(&text, &name) },
        facts: vec![ProposedFact { title: title.to_owned(), text, url: String::new() }],
        name,
        ..PersonaProposal::default()
    };
    Ok(Found { proposal, handle, ..Found::default() })
}

pub(super) async fn from_site<'a>(
    call: &'a Call,
    job: &'a Job<'a>,
    url: &Url,
    wanted: Vec<Url>,
    images: Images,
) -> Result<Found, ApiError> {
    let engine = &*call.engine;
    let image_steps = if images == Images::Load { pictures::CANDIDATES_MAX } else { 0 };
    job.report(|progress| progress.total = (crawl::STEPS + image_steps) as u64);
    let (reader, home) = Reader::open(engine, job, url).await?;
    let mut site = reader.site(home, wanted).await?;
    let today = engine.now().to_zoned_datetime(engine.time_zone()).date();
    let described = blocking(move || {
        site.refine();
        describe(&site, today).map(|(proposed, logos)| (site, proposed, logos))
    });
    let (site, mut proposed, logos) = described.await??;
    if images == Images::Skip {
        return Ok(proposed);
    }
    let candidates = website::images::photos(&site.pages, &[]);
    job.report(|progress| progress.total = progress.done + 1 + candidates.len().min(pictures::CANDIDATES_MAX) as u64);
    let logo = pictures::logo(call, &reader, logos).await;
    let picture = logo.as_ref().map(|seen| &seen.picture);
    proposed.proposal.colours = colours::of_site(&site.pages, &site.manifest, picture);
    for (photo, seen) in pictures::photos(call, &reader, candidates, picture, &mut proposed.skipped).await {
        proposed.photo_sizes.insert(photo.url.clone(), seen.size);
        proposed.previews.insert(photo.url.clone(), seen.preview);
        proposed.proposal.photos.push(photo);
    }
    if let Some(seen) = logo {
        proposed.previews.insert(seen.url.to_string(), seen.preview);
        proposed.proposal.logo = Some(seen.url.into());
    }
    Ok(proposed)
}

/// All that needs no further request, and the images that may be the logo.
fn describe(site: &Site, today: Date) -> Result<(Found, Vec<logo::Candidate>), WebsiteProblem> {
    let home = site.pages.first().ok_or(WebsiteProblem::Empty)?;
    let blocks: Vec<_> = site.pages.iter().flat_map(|page| &page.json_ld).cloned().collect();
    let business = Business::read(&blocks);
    let name = profile::name(&site.pages, &business);
    let lacking =
        |page: &Page| if page.may_need_scripts() { WebsiteProblem::NeedsJavascript } else { WebsiteProblem::Empty };
    let (mut found, mut skipped) = (Vec::new(), site.skipped.clone());
    let mut passed_over = site.passed_over.clone();
    // the marks of a page's state are English, and no words of the site
    let mut shown: Vec<&str> = Vec::new();
    for (page, state) in site.pages.iter().zip(page_state::of_pages(&site.pages, today)) {
        let url = page.url.to_string();
        let has_words = page.has_text() && page.text.lines().any(|line| !line.starts_with('#'));
        if has_words || !state.notices.is_empty() || !state.sold_out.is_empty() {
            found.push(ProposedFact {
                title: profile::title(page, &site.pages, &name),
                text: state.mark(&page.text),
                url,
            });
            shown.push(&page.text);
        } else if page.url != home.url && page.is_offer() {
            skipped.push(SkippedPage { url, problem: lacking(page) });
        } else {
            passed_over.push(UnreadPage { url, reason: UnreadReason::NoText });
        }
    }
    found.extend(site.files.iter().cloned());
    shown.extend(site.files.iter().map(|file| file.text.as_str()));
    let description = profile::description_of_site(&site.pages, &business);
    if found.is_empty() {
        // a page that a script draws may still describe the business in its head
        if !home.has_scripts || description.is_empty() {
            return Err(lacking(home));
        }
        passed_over.retain(|page| page.url != home.url.as_str());
        skipped.insert(0, SkippedPage { url: home.url.to_string(), problem: WebsiteProblem::NeedsJavascript });
        shown.push(&description);
    }
    let shown = shown.join("\n");
    let language = language(&home.language, &shown);
    found.extend(details(&business, &site.pages, &shown, &language, today));
    let profiles = profiles::of_links(&social::links(&site.pages), &name);
    let host = home.url.host_str().unwrap_or_default();
    let country = dates::holidays::country_of_site(&business.country, host, &language);
    let proposal = PersonaProposal {
        url: home.url.to_string(),
        country: country.unwrap_or_default().to_owned(),
        region: if business.town.is_empty() {
            profile::town(&shown)
        } else {
            feeds::one_line(&business.town, Audience::NAME_MAX)
        },
        audience: business.audience.clone(),
        topics: topics::of_pages(&site.pages, &business.topics, &name),
        feed: site.feed.as_ref().map(Url::to_string),
        facts: within_limits(found, &mut skipped),
        name,
        description,
        language,
        ..PersonaProposal::default()
    };
    let logos = logo::candidates(home, &business, &site.manifest);
    let highlights = highlights::of(&proposal.facts, &proposal.description);
    Ok((Found { proposal, skipped, passed_over, profiles, highlights, ..Found::default() }, logos))
}

/// What only the structured data and the links say.
fn details(business: &Business, pages: &[Page], shown: &str, language: &str, today: Date) -> Option<ProposedFact> {
    let home = &pages.first()?.url;
    let t = texts(Language::from_tag(language).unwrap_or_default());
    let days = [1, 2, 3, 4, 5, 6, 7].map(|day: u8| t.recommendations.weekday(day));
    let labels =
        Labels { hours: t.website.hours(), contact: t.website.contact(), days: days.each_ref().map(String::as_str) };
    let index = facts::Index::new(&[facts::Source { text: shown, ..facts::Source::default() }]);
    let has_hours = index.passages().iter().any(facts::Passage::is_hours);
    let text = website::contacts::details(business, pages, shown, has_hours, today, labels);
    (!text.is_empty()).then(|| ProposedFact {
        title: t.website.details().to_owned(),
        text,
        url: format!("{home}#details"),
    })
}

/// A page is left out whole: half a price list would pass for all of it.
fn within_limits(mut facts: Vec<ProposedFact>, skipped: &mut Vec<SkippedPage>) -> Vec<ProposedFact> {
    let mut room = FACTS_BYTES;
    facts.retain(|fact| {
        let fits = fact.text.len() <= room.min(FACT_BYTES);
        if fits {
            room -= fact.text.len();
        } else {
            skipped.push(SkippedPage { url: fact.url.clone(), problem: WebsiteProblem::TooLarge });
        }
        fits
    });
    facts
}

/// The declared language, unless the text is in another: templates come with `en`.
fn language(declared: &str, text: &str) -> String {
    let audience = Audience { name: "-".to_owned(), language: declared.to_owned(), ..Audience::default() };
    let declared = audience.checked().map(|audience| audience.language).unwrap_or_default();
    // sentences tell it better than the names of dishes
    let mut lines: Vec<&str> = text.lines().collect();
    lines.sort_by_key(|line| std::cmp::Reverse(line.len()));
    match networks::language::detect(&lines.join("\n")) {
        Some(detected) if declared.split('-').next() != Some(detected.as_str()) => detected.to_string(),
        _ => declared,
    }
}

/// Adds what depends on the workspace.
async fn complete(engine: &Engine, proposal: &mut PersonaProposal, named: Option<&Persona>) -> Result<(), ApiError> {
    let personas = personas(engine).await?;
    let identity = |url: &str| Url::parse(url).ok().map(|url| links::identity(&url));
    let mut sites = engine.documents::<Website>().await?;
    sites.retain(|site| !proposal.url.is_empty() && identity(&site.text.url) == identity(&proposal.url));
    let earlier = personas.iter().find(|persona| sites.iter().any(|site| site.text.persona == Some(persona.id)));
    let persona = named.or(earlier);
    proposal.key = engine.fresh_id()?.to_string();
    proposal.zone = engine.zone();
    proposal.accounts = free_accounts(engine, &personas).await?;
    let queues = engine.store.queues().await.map_err(storage)?;
    proposal.slots = slots(&queues, persona, proposal);
    if let Some(persona) = persona {
        keep_choices(engine, proposal, persona).await?;
    }
    if proposal.audience.is_empty() && !proposal.name.is_empty() {
        let t = engine.texts().website;
        let (name, region) = (&proposal.name, &proposal.region);
        proposal.audience = if region.is_empty() { t.audience(name) } else { t.local_audience(name, region) };
    }
    Ok(())
}

/// One slot on each day that no shared queue covers.
fn slots(queues: &[Queue], persona: Option<&Persona>, proposal: &PersonaProposal) -> Vec<Slot> {
    let id = persona.map(|persona| persona.id);
    let accounts =
        [persona.map_or(&[][..], |persona| persona.text.accounts.as_slice()), proposal.accounts.as_slice()].concat();
    let queues = || queues.iter().filter(|queue| !queue.deleted);
    let taken = queues().filter(|queue| queue.takes(id, &accounts)).flat_map(|queue| &queue.text.slots);
    let taken: BTreeSet<Day> = taken.flat_map(|slot| slot.days.iter().copied()).collect();
    let days: BTreeSet<Day> = Day::ALL.into_iter().filter(|day| !taken.contains(day)).collect();
    let has_queue = id.is_some() && queues().any(|queue| queue.text.persona == id);
    if has_queue || days.is_empty() { Vec::new() } else { vec![Slot { time: SLOT_TIME, days }] }
}

/// What people chose for an existing persona comes before what its site says.
async fn keep_choices(engine: &Engine, proposal: &mut PersonaProposal, persona: &Persona) -> Result<(), ApiError> {
    proposal.persona = Some(persona.id);
    proposal.name.clone_from(&persona.text.name);
    proposal.guessed_name.clear();
    if let Some(brand) = engine.document::<PersonaBrand>(PersonaBrand::id_of(persona.id)).await? {
        proposal.logo = proposal.logo.take().filter(|_| brand.text.logo.is_none());
        if !brand.text.colours.is_empty() {
            proposal.colours = brand.text.colours;
        }
    }
    if let Some(fact) = engine.document::<domain::document::fact::Fact>(Website::description_id(persona.id)).await? {
        proposal.description = fact.text.text;
    }
    if let Some(audience) = engine.document::<Audience>(audience_id(persona.id)).await? {
        let Audience { description, language, region, zone, topics, .. } = audience.text;
        let chosen = [description, language, region, zone];
        let fields = [&mut proposal.audience, &mut proposal.language, &mut proposal.region, &mut proposal.zone];
        for (field, chosen) in fields.into_iter().zip(chosen).filter(|(_, chosen)| !chosen.is_empty()) {
            *field = chosen;
        }
        let all = [topics.as_slice(), proposal.topics.as_slice()].concat();
        proposal.topics = field::list("topics", &all, Audience::ITEMS_MAX, Audience::ITEM_MAX).unwrap_or(topics);
    }
    Ok(())
}
